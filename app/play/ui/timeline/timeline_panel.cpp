#include "app/play/ui/timeline/timeline_panel.h"

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/panel_data/why_data.h"
#include "app/play/text/safety_text.h"
#include "app/play/text/wrong_step_text.h"
#include "app/play/ui/shared/context_menus.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/shared/scene_view.h"
#include "raft/core/join.h"
#include "render/timeline/timeline_scene.h"

namespace app {
namespace {

constexpr float kMaxTimelineCardWidth = 30; // em
constexpr float kMinHintWidth = 18;         // em; a narrower space is left empty
constexpr float kNameHeight = 1.5F;         // em; height of the name above each of two timelines

// The smallest timeline has these heights, in em.
constexpr float kMinLaneHeight = 1.1F;
constexpr float kMinHeightAroundLanes = 3.2F;

void draw_sentence(const Style& style, const Sentence& sentence) {
    const float width = style.em * kMaxTimelineCardWidth;
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_wrapped(sentence.title, style.theme.text, width);
    }
    const TextStyle text_style(style, kSmall);
    for (const std::string& part : sentence.parts)
        text_wrapped(part, style.theme.muted_text, width);
    if (!sentence.detail.empty()) text_wrapped(sentence.detail, style.theme.text, width);
    if (!sentence.citation.empty()) text_wrapped(sentence.citation, style.theme.muted_text, width);
}

void card_content(const Style& style, const TimelineCard& card) {
    if (!card.title.empty()) {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(card.title, style.theme.text);
    }
    for (const Sentence& sentence : card.sentences)
        draw_sentence(style, sentence);
    const TextStyle text_style(style, kSmall);
    if (!card.sentences.empty()) text_colored(seconds_text(card.sentences.front().at), style.theme.muted_text);
    if (!card.lines.empty()) fact_table(style, card.lines);
    if (!card.remark.empty()) text_colored(card.remark, style.theme.muted_text);
}

// The tooltip card for the timeline item that is hovered or has the keyboard focus.
// `item_rect` is the item's rectangle on the screen.
void draw_card(const Style& style, const TimelineCard& card, const render::Rect& item_rect) {
    set_next_window_beside(style, item_rect);
    push_popup_style(style);
    if (ImGui::BeginTooltip()) {
        card_content(style, card);
        ImGui::EndTooltip();
    }
    pop_popup_style();
}

// A hint in the empty part of the timeline, after the playhead.
void draw_empty_hint(const Style& style, const RunContext& context, const render::Rect& lanes, ImVec2 corner) {
    const ViewState& view_state = context.view_state;
    const sim::Time now = context.session.now();
    if (now < view_state.visible_from || now >= view_state.visible_to) return;
    const auto fraction = static_cast<float>(now - view_state.visible_from) /
                          static_cast<float>(view_state.visible_to - view_state.visible_from);
    const TextStyle text_style(style, kSmall);
    const float left = lanes.x + lanes.width * fraction + style.em * 2;
    const float available_width = lanes.right() - style.em * 2 - left;
    if (available_width < style.em * kMinHintWidth) return;
    const std::string_view hint = style.text("panel.no_times");
    const float width = std::min(available_width, text_width(hint) + 1);
    draw_wrapped({corner.x + std::round(left + (available_width - width) / 2),
                  corner.y + std::round(lanes.center().y - wrapped_height(hint, width) / 2)},
                 width, hint, style.theme.muted_text);
}

struct TimelineSource {
    history::BranchId branch;
    const render::Timeline& timeline;
    const char* id;
    Picture picture; // the stage of the same branch
};

// Describes the message filter, with a button that shows all messages again.
void filter_line(const Style& style, const ViewState& view_state, Actions& actions) {
    if (!view_state.message_filter.is_active()) return;
    const TextStyle text_style(style, kSmall);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const render::MessageFilter& filter = view_state.message_filter;
    std::vector<std::string> parts;
    if (!filter.nodes.empty())
        parts.push_back(style.catalog.fill("timeline.only_of", {{"nodes", listed_names(filter.nodes, style.catalog)}}));
    if (!filter.show_heartbeats) parts.emplace_back(style.text("timeline.no_heartbeats"));
    const std::string label = raft::join(parts, " · ");
    const std::string button = style.imgui_label("timeline.all_messages", "all_messages");
    const float available_width = ImGui::GetContentRegionAvail().x - 3 * style.em -
                                  text_width(style.text("timeline.all_messages")) -
                                  2 * ImGui::GetStyle().FramePadding.x;
    ImGui::SetCursorScreenPos({corner.x + style.em, corner.y + std::round(style.em * 0.1F)});
    ImGui::AlignTextToFramePadding();
    text_colored(ellipsize(label, available_width), style.theme.text);
    ImGui::SameLine(0, style.em);
    if (flat_button(style, button.c_str())) actions.emplace_back(ShowAllMessages{});
    ImGui::SetCursorScreenPos({corner.x, corner.y + filter_height(style, view_state)});
}

// The mark on the timeline that has the keyboard focus. Keyboard navigation knows only its time.
std::optional<render::TimelineItem> mark_at(std::span<const render::TimelineItemArea> items,
                                            const render::Target& target) {
    const auto* time_target = std::get_if<render::TimeTarget>(&target);
    if (time_target == nullptr) return std::nullopt;
    const auto found = std::ranges::find_if(items, [&](const render::TimelineItemArea& item_area) {
        // The kinds from Commit on are Commit, Mark and Bookmark.
        const bool is_mark = item_area.item.kind >= render::TimelineItem::Kind::Commit;
        return is_mark && item_area.item.at == time_target->at;
    });
    return found == items.end() ? std::nullopt : std::optional(found->item);
}

// With keyboard navigation, the focused mark counts as hovered. Returns its rectangle on the screen.
std::optional<render::Rect> handle_keys(const Style& style, const RunContext& context, const DrawnTimeline& drawn,
                                        TimelineState& state, Actions& actions) {
    const KeyboardTargets keys =
        context.view_state.keyboard_focus
            ? navigate_timeline(style, drawn.scene, {drawn.corner.x, drawn.corner.y}, context.session.now())
            : KeyboardTargets{};
    if (keys.focused && menu_key_pressed()) actions.emplace_back(OpenMenu{keys.focused});
    if (keys.pressed) actions.emplace_back(GoTo{std::get<render::TimeTarget>(*keys.pressed).at});
    if (!keys.focused) {
        // The keyboard focus has moved away.
        const bool in_this_branch = state.hovered && state.hovered->branch == drawn.branch;
        if (in_this_branch && state.under_mouse != drawn.branch) state.hovered.reset();
        return std::nullopt;
    }
    if (const auto item = mark_at(drawn.items, *keys.focused)) state.hovered = {drawn.branch, *item};
    if (keys.focused != context.view_state.hovered) actions.emplace_back(Hover{keys.focused, Picture::Timeline});
    return keys.rect;
}

// The times at which the rule selected in the Code tab was applied; empty if there is none.
std::span<const render::Occurrence> occurrences_of(const RunContext& context) {
    if (!context.data.rules) return {};
    return context.data.rules->occurrences;
}

// The times when a property was first violated. Violations at the same time are one alarm with several names.
std::vector<render::Alarm> alarms_of(const Style& style, const Session& session) {
    std::vector<render::Alarm> alarms;
    const auto add = [&alarms](sim::Time at, const std::string& name) {
        const auto next = std::ranges::lower_bound(alarms, at, {}, &render::Alarm::at);
        if (next == alarms.end() || next->at != at) {
            alarms.insert(next, {at, "✗ " + name});
        } else {
            next->label += " · ✗ " + name;
        }
    };
    if (const auto& wrong_steps = session.history().wrong_steps(); !wrong_steps.empty())
        add(wrong_steps.front().at, name_of(wrong_steps.front(), style.catalog));
    for (const check::Violation* violation : session.history().first_violations())
        add(violation->at, std::string(style.text("safety." + std::string(check::id_of(*violation)))));
    if (const why::WrongAnswer* wrong = session.wrong_answer())
        alarms.push_back({wrong->answer.at, "✗ " + name_of(*wrong, style.catalog)});
    return alarms;
}

// Draws one timeline at ImGui's cursor, in this size.
void draw_timeline(const Style& style, const RunContext& context, const TimelineSource& source, ImVec2 size,
                   TimelineState& state, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const Session& session = context.session;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const bool is_highlighted = state.hovered && state.hovered->branch == source.branch;
    const TimelineCard* card = is_highlighted ? context.data.timeline_card : nullptr;
    render::View view = view_of(style, view_state, session.speed());
    if (context.data.comparison != nullptr) clear_foreign_message_highlights(source.picture, view_state, view);
    if (is_highlighted) view.hovered = state.hovered->item.target;
    std::vector<render::TimelineItemArea> items;
    std::span<const render::CausePoint> causes;
    if (card != nullptr) {
        causes = card->causes;
    } else if (source.picture == Picture::Stage && context.data.why != nullptr && context.data.why->event) {
        causes = context.data.why->event->path;
    }
    const bool is_current_branch = source.branch == session.branch();
    if (is_current_branch) view.violation = context.data.violation;
    const std::vector<render::Alarm> alarms =
        is_current_branch ? alarms_of(style, session) : std::vector<render::Alarm>();
    // There are hundreds of items, and only the pointer and the keyboard look for one.
    const bool needs_items =
        view_state.keyboard_focus || ImGui::IsMouseHoveringRect(corner, {corner.x + size.x, corner.y + size.y});
    const render::TimelineOptions options{
        .filter = view_state.message_filter,
        .bookmarks = context.policy.has_bookmarks ? session.bookmarks() : std::span<const sim::Bookmark>(),
        .alarms = alarms,
        .causes = causes,
        .occurrences = is_current_branch ? occurrences_of(context) : std::span<const render::Occurrence>(),
        .items = needs_items ? &items : nullptr};
    const render::Scene scene =
        render::timeline_scene(source.timeline, view, {0, 0, size.x, size.y}, view_state.visible_from,
                               view_state.visible_to, session.now(), options);
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});

    ImGui::InvisibleButton(
        source.id, size,
        ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight | ImGuiButtonFlags_MouseButtonMiddle);
    const DrawnTimeline drawn{source.branch, scene, items, corner, style.em, style.touch_size};
    handle_timeline_mouse(context, drawn, state, actions);
    const auto focused_rect = handle_keys(style, context, drawn, state, actions);

    const bool hover_delay_elapsed =
        view_state.hovered && view_state.hovered_in == Picture::Timeline && view_state.hovered_for >= kHoverDelay;
    if (card == nullptr || !hover_delay_elapsed || context.window.overlays.menu_open || ImGui::IsAnyMouseDown()) return;
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    draw_card(style, *card, focused_rect.value_or(render::Rect{mouse.x, mouse.y, 1, 1}));
}

// Dims the part of the timeline that both branches have in common, and draws a dashed line where they diverge.
void dim_common_part(const Style& style, const RunContext& context, const Comparison& comparison, ImVec2 corner,
                     ImVec2 size) {
    const ViewState& view_state = context.view_state;
    // Nothing is known until the comparison is ready.
    const sim::Time known_equal_until = comparison.caught_up ? context.session.now() : 0;
    const sim::Time diverges_at = comparison.divergence ? comparison.divergence->at : known_equal_until;
    if (diverges_at < view_state.visible_from) return;
    const render::Rect lanes = render::lanes_area({0, 0, size.x, size.y}, style.em);
    const double fraction = static_cast<double>(diverges_at - view_state.visible_from) /
                            static_cast<double>(view_state.visible_to - view_state.visible_from);
    const float x = std::round(corner.x + lanes.x + lanes.width * static_cast<float>(std::min(fraction, 1.0)));
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    render::Color cover = style.theme.background;
    cover.a = 150;
    draw_list.AddRectFilled({corner.x + lanes.x, corner.y + lanes.y}, {x, corner.y + lanes.bottom()}, to_u32(cover));
    if (!comparison.divergence || fraction > 1) return;
    const float dash = style.em * 0.3F;
    for (float y = corner.y + lanes.y; y < corner.y + lanes.bottom(); y += 2 * dash) {
        draw_list.AddLine({x, y}, {x, std::min(y + dash, corner.y + lanes.bottom())}, to_u32(style.theme.text),
                          std::max(1.0F, style.em * 0.09F));
    }
}

// The last simulated time in the visible part of the timeline.
sim::Time last_known_in_view(const Session& session, const ViewState& view_state) {
    return std::clamp(session.history().known_until(), view_state.visible_from, view_state.visible_to);
}

} // namespace

float filter_height(const Style& style, const ViewState& view_state) {
    if (!view_state.message_filter.is_active()) return 0;
    return std::round(style.em * 1.2F + 2 * ImGui::GetStyle().FramePadding.y);
}

TimelinePlan plan_timeline(const Style& style, int nodes, float window_height) {
    // A single lane alone leaves too little height for the clients' requests.
    const float preferred = style.em * std::max(3.6F + 2.5F * static_cast<float>(nodes), 7.4F);
    const float min_height = style.em * (kMinHeightAroundLanes + kMinLaneHeight * static_cast<float>(nodes));
    // When presenting, the nodes need the space, and lanes of the minimum height are already readable.
    const float max_height = style.presenting ? 0 : window_height * 0.26F;
    return {.height = std::round(std::min(preferred, std::max(min_height, max_height)))};
}

void timeline(const Style& style, const RunContext& context, TimelineState& state, Actions& actions) {
    filter_line(style, context.view_state, actions);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 size = ImGui::GetContentRegionAvail();
    const Session& session = context.session;
    draw_timeline(style, context, {session.branch(), context.data.timeline, "###times", Picture::Stage}, size, state,
                  actions);
    const bool is_empty =
        context.data.events->past_count == 0 && last_known_in_view(session, context.view_state) <= session.now();
    if (is_empty) {
        draw_empty_hint(style, context, render::lanes_area({0, 0, size.x, size.y}, style.em), corner);
    }
}

TimelinePlan plan_comparison_timelines(const Style& style, int nodes, float height) {
    struct Choice {
        int count;
        float max_fraction; // of the height
    };
    for (const auto [count, max_fraction] : {Choice{2, 0.42F}, Choice{1, 0.25F}}) {
        const float unit = static_cast<float>(count) * style.em;
        const float min_height =
            unit * (kNameHeight + kMinHeightAroundLanes + kMinLaneHeight * static_cast<float>(nodes));
        const float preferred = unit * (kNameHeight + 3.4F + 1.7F * static_cast<float>(nodes));
        if (min_height <= max_fraction * height)
            return {.height = std::round(std::min(preferred, max_fraction * height)), .count = count};
    }
    return {};
}

void comparison_timelines(const Style& style, const RunContext& context, const TimelinePlan& plan, TimelineState& state,
                          Actions& actions) {
    const Comparison& comparison = *context.data.comparison;
    filter_line(style, context.view_state, actions);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 size = ImGui::GetContentRegionAvail();
    const float name_height = std::round(style.em * kNameHeight);
    const float height_each = std::floor(size.y / static_cast<float>(plan.count));
    const auto draw_branch = [&](const std::string& label, const TimelineSource& source, float y) {
        {
            const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
            ImGui::SetCursorScreenPos({corner.x + style.em, y + std::round(style.em * 0.3F)});
            text_colored(ellipsize(label, size.x - 2 * style.em), style.theme.text);
        }
        ImGui::SetCursorScreenPos({corner.x, y + name_height});
        draw_timeline(style, context, source, {size.x, height_each - name_height}, state, actions);
        dim_common_part(style, context, comparison, {corner.x, y + name_height}, {size.x, height_each - name_height});
    };
    draw_branch(comparison.current_name, {context.session.branch(), context.data.timeline, "###times", Picture::Stage},
                corner.y);
    if (plan.count < 2) return;
    draw_branch(comparison.other_name,
                {comparison.branch, context.data.comparison_timeline, "###times_beside", Picture::ComparisonStage},
                corner.y + height_each);
}

} // namespace app
