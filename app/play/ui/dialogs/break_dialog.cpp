#include "app/play/ui/dialogs/break_dialog.h"

#include <imgui.h>

#include <array>
#include <cmath>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/live_search.h"
#include "app/play/session/run_actions.h"
#include "app/play/text/flaw_text.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// In em.
constexpr float kListWidth = 78;
constexpr float kSearchWidth = 38;
constexpr float kMinColumnWidth = 20;

struct FlawGroup {
    std::string_view heading_key;
    std::size_t column; // 0, 1 or 2
    bool (*contains)(const explore::Flaw&);
};

template <raft::Damage Damage>
bool is_rule_with(const explore::Flaw& flaw) {
    return std::holds_alternative<raft::Rule>(flaw) && explore::damage_of(flaw) == Damage;
}

template <class Kind>
bool is_a(const explore::Flaw& flaw) {
    return std::holds_alternative<Kind>(flaw);
}

constexpr std::array kFlawGroups{FlawGroup{"break.safety_rules", 0, is_rule_with<raft::Damage::Safety>},
                                 FlawGroup{"break.mistakes", 1, is_a<raft::Mistake>},
                                 FlawGroup{"break.progress_rules", 2, is_rule_with<raft::Damage::Progress>},
                                 FlawGroup{"break.other_rules", 2, is_rule_with<raft::Damage::Cost>},
                                 FlawGroup{"break.faults", 2, is_a<sim::StorageFault>}};

void search_status(const Style& style, const LiveSearch& search, Actions& actions) {
    const explore::Explorer& explorer = search.explorer();
    {
        const DialogBody body(style);
        if (search.is_running()) {
            ImGui::PushStyleColor(ImGuiCol_PlotHistogram, to_u32(style.theme.accent));
            ImGui::ProgressBar(search.progress(), {-1, std::round(style.em * 0.5F)}, "");
            ImGui::PopStyleColor();
            text_wrapped(style.catalog.fill(explorer.finding() ? "break.shortening" : "break.searching",
                                            {{"states", grouped_number(explorer.state_count())}}),
                         style.theme.text);
        } else {
            for (const std::string& line : verdict_of(explorer, style.catalog))
                text_wrapped(line, style.theme.text);
        }
    }
    if (ImGui::Button(style.imgui_label(search.is_running() ? "file.cancel" : "lesson.back", "cancel_search").c_str()))
        actions.emplace_back(CancelSearch{});
}

} // namespace

void BreakDialog::flaw_row(const Style& style, const Course& course, const explore::Flaw& flaw, Actions& actions) {
    const std::string id(explore::id_of(flaw));
    const std::string name = flaw_name(flaw, style.catalog);
    const std::string card = lesson::strip_markup(card_text(flaw, style.catalog));
    const bool breaks = explore::damage_of(flaw) != raft::Damage::Cost;
    const float padding = std::round(style.em * 0.45F);
    const float indent = std::round(style.em * 1.35F);
    const float width =
        ImGui::GetContentRegionAvail().x - ImGui::GetFrameHeight() - ImGui::GetStyle().ItemSpacing.x - padding;
    const float text_height = wrapped_height(name, width - indent);
    const float height = std::max(ImGui::GetFrameHeight(), text_height + padding);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    if (ImGui::InvisibleButton(("###break_" + id).c_str(), {width, height}, ImGuiButtonFlags_EnableNav)) {
        if (breaks) {
            actions.emplace_back(ShowWhatBreaks{{flaw}});
            expanded_.reset();
        } else if (expanded_ == flaw) {
            expanded_.reset();
        } else {
            expanded_ = flaw;
        }
    }
    if (!breaks) mark_item_expanded(expanded_ == flaw);
    const bool is_hovered = ImGui::IsItemHovered();
    if (expanded_ != flaw) item_tooltip(style, card);

    // The triangle points right if the row plays a run, and down if it opens a card. A check mark replaces it once the
    // user has watched that run.
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddRectFilled(corner, {corner.x + width, corner.y + height},
                       to_u32(is_hovered ? style.theme.border : style.theme.sunken), style.em * 0.3F);
    const float radius = style.em * 0.26F;
    const ImVec2 center{corner.x + padding + radius, corner.y + height / 2};
    if (const CourseItem* item = course.find(item_key(kCounterexampleKind, id)); item && course.is_done(*item)) {
        draw_check_mark(style, center, CheckMark::Done);
    } else if (breaks) {
        draw.AddTriangleFilled({center.x - radius, center.y - radius}, {center.x + radius, center.y},
                               {center.x - radius, center.y + radius}, to_u32(style.theme.muted_text));
    } else {
        draw.AddTriangleFilled({center.x - radius, center.y - radius}, {center.x + radius, center.y - radius},
                               {center.x, center.y + radius}, to_u32(style.theme.muted_text));
    }
    draw_wrapped({corner.x + indent, std::round(center.y - text_height / 2)}, width - indent, name, style.theme.text);

    ImGui::SameLine();
    bool is_ticked = explore::contains(*ticked_, flaw);
    if (checkbox(style, ("###tick_" + id).c_str(), &is_ticked)) explore::toggle(*ticked_, flaw);
    name_item(name);
    if (expanded_ == flaw) text_wrapped(card, style.theme.text);
}

void BreakDialog::flaw_list(const Style& style, const Course& course, Actions& actions) {
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.text("break.about"), style.theme.muted_text);
    const bool has_columns = dialog_columns(style, kMinColumnWidth, 3) == 3;
    if (!ImGui::BeginTable("###flaws", has_columns ? 3 : 1)) return;
    if (has_columns) {
        setup_columns({1, 1, 1});
    } else {
        setup_columns({1});
    }
    // With a mouse the rows are compact, so that all of them fit in a small window.
    const ImVec2 padding = ImGui::GetStyle().FramePadding;
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {padding.x, style.touch_size > 0 ? padding.y : style.em * 0.3F});
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {style.em * 0.2F, std::round(style.em * 0.2F)});
    ImGui::TableNextRow();
    for (const FlawGroup& group : kFlawGroups) {
        if (!has_columns || ImGui::TableGetColumnIndex() != static_cast<int>(group.column)) ImGui::TableNextColumn();
        ImGui::Dummy({0, style.em * 0.2F});
        {
            const TextStyle heading(style, kSmall, render::Weight::Bold);
            text_wrapped(style.text(group.heading_key), style.theme.text);
            mark_text_as(AccessibleNode::Role::Heading);
        }
        for (const explore::Flaw& flaw : explore::all_flaws()) {
            if (group.contains(flaw)) flaw_row(style, course, flaw, actions);
        }
    }
    ImGui::PopStyleVar(2);
    ImGui::EndTable();
}

void BreakDialog::buttons(const Style& style, const DialogContext& context, Actions& actions) const {
    const explore::Flaws& flaws = *ticked_;
    const sim::Config& config = context.session.run().config();
    const bool can_simulate = sim::Capabilities(config).can_simulate();
    const bool changes_cluster = explore::with_flaws(config, flaws) != config;
    // On a phone the buttons would take the space of the list.
    if (flaws.empty() && !changes_cluster && style.touch_size > 0) {
        ImGui::Dummy({0, 0});
        return;
    }
    if (primary_button(style, style.imgui_label("break.show", "accept").c_str(), !flaws.empty()))
        actions.emplace_back(ShowWhatBreaks{flaws});
    const auto button = [&](std::string_view key, const char* id, bool enabled) {
        same_line_if_fits(button_width(style, style.text(key)));
        ImGui::BeginDisabled(!enabled);
        const bool pressed = ImGui::Button(style.imgui_label(key, id).c_str());
        ImGui::EndDisabled();
        return pressed;
    };
    if (button("break.from_here", "from_here", can_simulate && !flaws.empty()))
        actions.emplace_back(ShowWhatBreaks{flaws, true});
    item_tooltip(style, style.text("help.from_here"));
    if (button("break.replay", "replay_with_flaws", can_simulate && changes_cluster))
        actions.emplace_back(ReplayWithFlaws{flaws});
    item_tooltip(style, style.text("help.replay_with_flaws"));
}

void BreakDialog::classics(const Style& style, const Course& course, Actions& actions) {
    std::vector<Card> cards;
    for (const CourseItem* item : course.topic("classics")->items()) {
        cards.push_back(tool_card(style, "classic." + item->id, {course.action_to_open(*item)}));
        cards.back().picture = item->key();
    }
    {
        const DialogBody body(style);
        text_wrapped(style.text("topic.classics.about"), style.theme.muted_text);
        card_grid(style, course, "", cards, actions);
    }
    shows_all_ = ImGui::Button(style.imgui_label("break.all", "all_flaws").c_str());
}

void BreakDialog::show(const Style& style, const DialogContext& context, Actions& actions) {
    if (!ticked_) ticked_ = explore::flaws_of(context.session.run().config());
    const bool searches = context.search != nullptr;
    if (!begin_dialog(style, style.text("break.title"), "break_window", searches ? kSearchWidth : kListWidth, actions))
        return;
    if (searches) {
        search_status(style, *context.search, actions);
    } else if (!shows_all_ && context.window.course.topic("classics") != nullptr) {
        classics(style, context.window.course, actions);
    } else {
        {
            const DialogBody body(style);
            flaw_list(style, context.window.course, actions);
        }
        buttons(style, context, actions);
    }
    end_dialog();
}

} // namespace app
