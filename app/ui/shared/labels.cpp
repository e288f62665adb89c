#include "app/ui/shared/labels.h"

#include <array>
#include <string>

#include "app/text/client_text.h"
#include "app/text/short_text.h"
#include "app/ui/shared/rich_text.h"
#include "raft/sim/logs.h"
#include "render/log_view.h"
#include "render/stage/node_picture.h"

namespace app {

render::Color role_text_color(const render::Theme& theme, const sim::Server& server) {
    if (!server.up) return theme.muted_text;
    switch (server.node.role) {
        case raft::Role::Leader: return theme.leader_text;
        case raft::Role::Candidate: return theme.candidate_text;
        case raft::Role::Follower: break;
    }
    return theme.follower_text;
}

std::string role_label(const Style& style, const sim::World& world, raft::NodeId node) {
    std::string text(style.text(render::role_label_key(world, node)));
    if (world.servers[node].paused) text += " · " + std::string(style.text("facts.paused"));
    return text;
}

ClientStateLabel client_state_label(const Style& style, sim::Client::State state) {
    struct StateStyle {
        std::string_view icon;
        render::Color color;
    };
    const std::array<StateStyle, 4> states{{{"… ", style.theme.muted_text},
                                            {"✓ ", style.theme.leader_text},
                                            {"✗ ", style.theme.trouble_text},
                                            {"? ", style.theme.trouble_text}}};
    const StateStyle& state_style = states.at(static_cast<std::size_t>(state));
    return {std::string(state_style.icon) + std::string(style.text(client_state_key(state))), state_style.color};
}

namespace {

void legend_line(const Style& style, render::LogMarker symbol, const std::string& text) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    render::Scene scene;
    render::draw_log_marker(scene, style.theme, symbol, {style.em * 0.6F, ImGui::GetTextLineHeight() / 2}, style.em);
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + style.em * 1.7F);
    text_wrapped(text, style.theme.muted_text);
}

} // namespace

void log_legend(const Style& style, const sim::World& world, bool shows_progress) {
    using render::LogMarker;
    const TextStyle text_style(style, kSmall);
    ImGui::Dummy({0, style.em * 0.3F});
    const auto has = [&](LogMarker marker) { return render::has_log_marker(world, marker); };
    text_wrapped(style.text("logs.key_commit"), style.theme.muted_text);
    if (has(LogMarker::Conflict)) legend_line(style, LogMarker::Conflict, std::string(style.text("logs.key_conflict")));
    const auto leader = sim::leader_even_if_paused(world);
    if (!shows_progress || !leader || !has(LogMarker::Match)) return;
    const std::string name = node_name(*leader, style.catalog);
    legend_line(style, LogMarker::Match, style.catalog.fill("logs.key_match", {{"leader", name}}));
    if (!has(LogMarker::Next)) return;
    legend_line(style, LogMarker::Next, style.catalog.fill("logs.key_next", {{"leader", name}}));
}

} // namespace app
