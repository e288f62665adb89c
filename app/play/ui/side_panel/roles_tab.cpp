#include "app/play/ui/side_panel/roles_tab.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/context_menus.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/shared/scene_view.h"
#include "render/figures/role_diagram.h"

namespace app {
namespace {

void handle_diagram_mouse(const ViewState& view_state, const render::Scene& scene, ImVec2 corner, bool under_mouse,
                          Actions& actions) {
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const auto target = under_mouse ? render::hit_test(scene, {mouse.x - corner.x, mouse.y - corner.y}) : std::nullopt;
    update_hover(view_state, Picture::Roles, under_mouse, target, actions);
    if (!under_mouse) return;
    const bool opens_menu = ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    // A click on empty space clears the selection.
    if (opens_menu || ImGui::IsMouseClicked(ImGuiMouseButton_Left)) actions.emplace_back(Select{target});
    if (opens_menu && target) actions.emplace_back(OpenMenu{*target});
}

void handle_diagram_keys(const Style& style, const ViewState& view_state, const render::Scene& scene, ImVec2 corner,
                         Actions& actions) {
    if (!view_state.keyboard_focus) return;
    ImGui::PushID("###roles");
    const KeyboardTargets keys = navigate_scene(style, scene, {corner.x, corner.y}, view_state.hovered);
    ImGui::PopID();
    if (keys.focused && keys.focused != view_state.hovered) actions.emplace_back(Hover{keys.focused, Picture::Roles});
    if (keys.focused && menu_key_pressed()) actions.emplace_back(OpenMenu{keys.focused});
    if (keys.pressed) actions.emplace_back(Select{keys.pressed});
}

// Shows a tooltip beside the hovered token, the disc that stands for a node in the role diagram.
void show_token_tooltip(const Style& style, const RunContext& context, const render::Scene& scene, ImVec2 corner) {
    const ViewState& view_state = context.view_state;
    const bool hovered_long_enough =
        view_state.hovered && view_state.hovered_in == Picture::Roles && view_state.hovered_for >= kHoverDelay;
    if (!hovered_long_enough || context.window.overlays.menu_open) return;
    const auto token = std::ranges::find(scene.hits, *view_state.hovered, &render::HitArea::target);
    if (token == scene.hits.end()) return;
    const float radius = token->radius;
    set_next_window_beside(style,
                           {corner.x + token->a.x - radius, corner.y + token->a.y - radius, 2 * radius, 2 * radius});
    fact_tooltip(style, *view_state.hovered, context.world);
}

} // namespace

void roles_tab(const Style& style, const RunContext& context, Actions& actions) {
    const RolesData& roles = *context.data.roles;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const float height = std::round(render::role_diagram_height(context.world.node_count(), width, style.em));
    const render::Scene scene = render::role_diagram(
        context.world, view_of(style, context.view_state, context.session.speed()),
        {.area = {0, 0, width, height}, .role_changes = roles.transitions, .highlighted = roles.node});
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    ImGui::InvisibleButton("###roles", {width, height},
                           ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight);
    const bool under_mouse = ImGui::IsItemHovered();
    handle_diagram_keys(style, context.view_state, scene, corner, actions);
    handle_diagram_mouse(context.view_state, scene, corner, under_mouse, actions);
    show_token_tooltip(style, context, scene, corner);

    const TextStyle text_style(style, kSmall);
    if (roles.node) {
        const Sentence& sentence = roles.explanation;
        const std::string text =
            sentence.detail.empty()
                ? sentence.title
                : style.catalog.fill("roles.why", {{"deed", sentence.title}, {"why", sentence.detail}});
        text_wrapped(seconds_text(sentence.at) + "  " + text, style.theme.text);
    } else {
        text_wrapped(style.text("roles.all_begin"), style.theme.muted_text);
    }
}

} // namespace app
