#include "app/pages/learn_screen.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/pages/core_path_card.h"
#include "app/play/commands/cluster_commands.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/play_state.h"
#include "app/play/ui/stage/stage_gesture.h"

namespace app {
namespace {

struct PlayWithCluster : ScreenAction {};

std::string continue_item_text(const Style& style, const Workspace& workspace, const CourseItem& item) {
    const std::size_t step = item.kind == kLessonKind ? workspace.lessons.resume_step(item.id) : 0;
    const std::string title = workspace.course.title(item, workspace.language());
    if (step == 0) return style.catalog.fill("course.continue", {{"title", title}});
    const std::string position = workspace.lessons.find(item.id)->position_text(step, style.catalog);
    return style.catalog.fill("course.continue_at", {{"title", title}, {"position", position}});
}

// If nothing is left to continue, the main button offers the last item of the core path again.
const CourseItem* item_of_main_button(const Course& course) {
    if (const CourseItem* item = course.item_to_continue()) return item;
    const std::vector<const CourseItem*> path = course.core_path().items();
    return path.empty() ? course.find(item_key(kLessonKind, kFirstLesson)) : path.back();
}

std::string main_button_text(const Style& style, const Workspace& workspace) {
    const CourseItem* item = item_of_main_button(workspace.course);
    const bool is_new_user = workspace.lessons.progress().find(kFirstLesson) == nullptr;
    if (const std::string_view idea = item != nullptr ? workspace.course.idea_to_revise(*item) : ""; !idea.empty())
        return style.catalog.fill("course.revise", {{"idea", style.text("idea." + std::string(idea))}});
    if (item == nullptr || (item->id == kFirstLesson && is_new_user)) return std::string(style.text("course.start"));
    if (!workspace.course.is_done(*item)) return continue_item_text(style, workspace, *item);
    return style.catalog.fill("course.again", {{"title", workspace.course.title(*item, workspace.language())}});
}

// The heading also offers the run of the last session.
void topics_heading(const Style& style, const Workspace& workspace, Actions& actions) {
    {
        const TextStyle text_style(style, kTitle, render::Weight::Bold);
        ImGui::AlignTextToFramePadding();
        text_colored(style.text("course.topics"), style.theme.text);
    }
    if (play_state(workspace).autosave.offered() == nullptr) return;
    const std::string label = style.imgui_label("course.last_run", "continue_last");
    const float left = ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x - button_width(style, label);
    const bool fits_beside_heading = left > ImGui::GetItemRectMax().x + style.em;
    if (fits_beside_heading) ImGui::SameLine(left);
    if (ImGui::Button(label.c_str())) actions.emplace_back(ContinueLastRun{});
}

void introduction_buttons(const Style& style, const Workspace& workspace, float width, Actions& actions) {
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding,
                        {ImGui::GetFontSize(), std::max(style.em * 0.9F, ImGui::GetStyle().FramePadding.y)});
    const std::string arrow = " ▸";
    const std::string text = ellipsize(main_button_text(style, workspace), width - button_width(style, arrow));
    if (primary_button(style, (text + arrow + "###continue_path").c_str())) actions.emplace_back(PageNext{});
    const std::string play = style.imgui_label("course.play", "play_with_cluster");
    if (ImGui::GetItemRectSize().x + style.em + button_width(style, play) <= width) ImGui::SameLine();
    if (ImGui::Button(play.c_str())) actions.emplace_back(PlayWithCluster{});
    ImGui::PopStyleVar();
}

// It looks like the field of Find, which it opens.
void ask_button(const Style& style, float width, Actions& actions) {
    const TextStyle text_style(style, kNormal);
    const ImVec2 size{width, std::max(ImGui::GetFrameHeight(), std::round(style.em * 2.5F))};
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    if (ImGui::InvisibleButton(style.imgui_label("find.ask", "ask").c_str(), size, ImGuiButtonFlags_EnableNav))
        actions.emplace_back(ShowDialog{Dialog::Find});
    if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_TextInput);
    const render::Scene frame{.shapes = {card_frame(style, size, ImGui::IsItemHovered(), false)}};
    render::paint(frame, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    const float middle = corner.y + size.y / 2;
    const float indent = std::round(style.em * 2.4F);
    draw_find_icon(style, {corner.x + style.em * 1.3F, middle}, style.theme.muted_text);
    ImGui::GetWindowDrawList()->AddText({corner.x + indent, std::round(middle - ImGui::GetTextLineHeight() / 2)},
                                        to_u32(style.theme.muted_text),
                                        ellipsize(style.text("find.ask"), width - indent - style.em / 2).c_str());
}

} // namespace

LearnScreen::LearnScreen(const Workspace& workspace) : Screen(workspace), cluster_({}) {
    constexpr sim::Time kAfterFirstElection = 400 * sim::kMillisecond;
    cluster_.apply(GoTo{kAfterFirstElection});
}

// Without a graphics card, drawing the cluster takes a whole core. So it stops when nobody seems to be there.
bool LearnScreen::is_resting() const {
    constexpr double kSecondsUntilRest = 60;
    return seconds_without_input_ >= kSecondsUntilRest;
}

// If the user prefers reduced motion, the cluster stands still until they first change it by a click.
bool LearnScreen::is_running() const {
    const bool was_clicked = cluster_.undo_history().can_undo();
    const bool is_wanted = !workspace().settings.reduced_motion || was_clicked;
    return is_wanted && !is_resting() && workspace().overlays.dialog == Dialog::None;
}

void LearnScreen::tick(const Style& /*style*/, double seconds) {
    const bool has_input = !ImGui::GetCurrentContext()->InputEventsTrail.empty();
    seconds_without_input_ = has_input ? 0 : seconds_without_input_ + seconds;
    if (is_running()) cluster_.tick(seconds);
}

bool LearnScreen::apply(const Action& action, Actions& consequences) {
    if (const auto* inputs = action.get_if<ApplyInputs>()) {
        cluster_.apply(*inputs);
    } else if (action.is<PageNext>()) {
        const Course& course = workspace().course;
        if (const CourseItem* item = item_of_main_button(course)) consequences = course.actions_to_continue(*item);
    } else if (action.is<PlayWithCluster>()) {
        consequences.emplace_back(PlayOn{cluster_.run().config(), current_inputs(cluster_.scenario()), cluster_.now()});
    } else {
        return false;
    }
    return true;
}

void LearnScreen::draw_cluster(const Style& style, ImVec2 size, Actions& actions) {
    const sim::World& world = cluster_.world();
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const bool is_clicked = ImGui::InvisibleButton("###cluster", size);
    const render::Point mouse{ImGui::GetIO().MousePos.x, ImGui::GetIO().MousePos.y};
    render::View view = plain_view(style);
    view.reduced_motion = style.reduced_motion;
    view.visible = {.values = false, .logs = false, .clients = false, .client_column = false, .log_space = false};
    if (ImGui::IsItemHovered()) view.hovered = render::hit_test(stage_, mouse, style.touch_size);
    stage_ = render::stage_scene(world, view, {corner.x, corner.y, size.x, size.y}, node_positions_);
    std::erase_if(stage_.hits,
                  [](const auto& hit) { return std::holds_alternative<render::MessageTarget>(hit.target); });
    if (view.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    // If nothing is hovered, TimeTarget serves as a placeholder that matches neither case below.
    const render::Target target = view.hovered.value_or(render::TimeTarget{});
    if (const auto* link = std::get_if<render::LinkTarget>(&target)) {
        if (style.touch_size <= 0) draw_link_tool(style, world, *link, mouse, stage_);
        if (is_clicked) actions.emplace_back(ApplyInputs{toggle_link(world, link->from, link->to)});
    } else if (const auto* node = std::get_if<render::NodeTarget>(&target); node != nullptr && is_clicked) {
        actions.emplace_back(ApplyInputs{kill_or_restart(world, {node->node})});
    }
    render::paint(stage_, *ImGui::GetWindowDrawList(), style.fonts, {0, 0});
}

// The cluster is to the right of the text or, in a narrow window, between the text and the buttons.
void LearnScreen::draw_introduction(const Style& style, Actions& actions) {
    constexpr float kHeadlineWidth = 15.6F; // in multiples of its text size
    const bool stacks = is_stacked(style);
    const float width = std::round(ImGui::GetContentRegionAvail().x * (stacks ? 1 : 0.52F));
    const float height = std::round(std::clamp(ImGui::GetWindowHeight() - style.em * 30, style.em * 19, style.em * 44));
    const ImVec2 corner = ImGui::GetCursorPos();
    if (!stacks) ImGui::SetCursorPosY(corner.y + std::round(height / 2 - style.em * 9.5F));
    {
        const TextStyle text_style(style, width / kHeadlineWidth / style.em, render::Weight::Bold);
        text_wrapped(style.text("place.learn.about"), style.theme.text, width);
    }
    const TextStyle text_style(style, width < style.em * 36 ? kNormal : kTitle);
    ImGui::Spacing();
    const bool waits = is_resting() || (style.reduced_motion && !cluster_.undo_history().can_undo());
    text_wrapped(style.text(waits ? "course.cluster_waits" : "course.cluster_runs"), style.theme.muted_text, width);
    text_wrapped(style.text("course.click_cluster"), style.theme.muted_text, width);
    if (stacks) {
        draw_cluster(style, {width, std::min(width * 0.66F, height)}, actions);
    } else {
        ImGui::Dummy({0, style.em / 2});
    }
    introduction_buttons(style, workspace(), width, actions);
    ImGui::Spacing();
    ask_button(style, std::min(width, style.em * 32), actions);
    if (stacks) return;
    const float text_height = ImGui::GetCursorPosY() - corner.y;
    ImGui::SetCursorPos({corner.x + width, corner.y - style.em});
    draw_cluster(style, {ImGui::GetContentRegionAvail().x, std::max(height, text_height) + style.em}, actions);
}

ScreenLayout LearnScreen::draw(const Style& style, const WindowContext& context, Actions& actions) {
    draw_column(style, "###learn", kPageWidth, [&] {
        // The cluster reaches above the introduction, so it needs a gap below a reminder.
        if (reminder_rows(style, workspace(), place(), /*max_count=*/1, actions)) ImGui::Dummy({0, style.em});
        draw_introduction(style, actions);
        core_path_card(style, context.course, actions);
        topics_heading(style, workspace(), actions);
        std::vector<Card> cards = topic_cards(style, context.course, place());
        for (std::size_t i = 0; i < cards.size(); ++i)
            cards[i].title.insert(0, std::to_string(i + 1) + " ");
        card_grid(style, context.course, "", cards, actions);
    });
    return {};
}

} // namespace app
