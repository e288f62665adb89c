// The page on which a teacher turns a moment of a run into a challenge.
#include <imgui.h>

#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/practice/ui/practice_screen.h"

namespace app {
namespace {

void draft_buttons(const PracticeContext& context, bool is_ready) {
    constexpr auto kWhat = ExportPractice::What::Challenge;
    action_button(context, {.key = "teacher.save", .is_enabled = is_ready, .is_primary = true, .begins_row = true},
                  ExportPractice{kWhat});
    if (context.window.can_share)
        action_button(context, {"teacher.share", is_ready}, ExportPractice{kWhat, ExportPractice::To::Link});
    action_button(context, {"teacher.try", is_ready}, TryDraft{});
}

void draw_status(const PracticeContext& context, const ChallengeMaker& maker) {
    using enum ChallengeMaker::Status;
    const Style& style = context.style;
    // In the order of ChallengeMaker::Status.
    constexpr std::array kKeys{"teacher.unsuitable", "teacher.already_reached", "practice.searching", "teacher.no_way",
                               "teacher.ready"};
    const ChallengeMaker::Status status = maker.status();
    tinted_box(
        style,
        status == Ready       ? style.theme.leader
        : status == Searching ? style.theme.accent
                              : style.theme.trouble,
        [&] {
            prose(style,
                  style.catalog.fill(kKeys[static_cast<std::size_t>(status)], {{"par", std::to_string(maker.par())}}),
                  style.theme.text);
            if (status == Searching) ImGui::ProgressBar(maker.progress(), {-1, std::round(style.em * 0.4F)}, "");
        });
}

void challenge_form(const PracticeContext& context, const ChallengeMaker& maker) {
    const Style& style = context.style;
    ChallengeDraft draft = maker.draft();
    prose(style, style.text("teacher.challenge_about"), style.theme.muted_text, kSmall);
    if (auto title = text_field("###title", style.text("teacher.name"), draft.title)) draft.title = std::move(*title);
    section_heading(style, style.text("practice.goal"));
    if (begin_combo(style, "###goal", context.text(maker.goals()[draft.goal].text).c_str(),
                    ImGui::GetContentRegionAvail().x)) {
        for (std::size_t i = 0; i < maker.goals().size(); ++i) {
            if (combo_item(context.text(maker.goals()[i].text) + "###goal" + std::to_string(i), i == draft.goal))
                draft.goal = i;
        }
        end_combo();
    }
    draw_status(context, maker);
    action_button(context,
                  {.key = "teacher.add_to_assignment",
                   .is_enabled = maker.status() == ChallengeMaker::Status::Ready,
                   .begins_row = true},
                  EditAssignment{EditAssignment::Which::WithChallenge});
    section_heading(style, style.text("teacher.allowed"));
    for (const auto& [name, is_allowed] : lesson::kMoveKeys) {
        const std::string key = "teacher.allow_" + std::string(name);
        checkbox(style, style.imgui_label(key, key).c_str(), &(draft.moves.*is_allowed));
    }
    if (draft != maker.draft()) context.actions.emplace_back(draft);
}

} // namespace

void new_challenge_page(const PracticeContext& context) {
    const ChallengeMaker& maker = context.practice.challenge_maker();
    const auto picture = [&] {
        render::View view = plain_view(context.style);
        view.visible = {.values = false, .rings = false, .clients = false, .client_column = false};
        const ImVec2 space = ImGui::GetContentRegionAvail();
        scene_item(context.style,
                   render::stage_scene(maker.world(), view, {0, 0, space.x, space.y}, context.memory.node_positions));
    };
    draw_panes(context.style, "new_challenge",
               {picture, [&] { challenge_form(context, maker); },
                [&] { draft_buttons(context, maker.status() == ChallengeMaker::Status::Ready); },
                ImGui::GetIO().DisplaySize.y * 0.35F});
}

} // namespace app
