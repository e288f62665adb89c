#include "app/play/ui/shared/labels.h"

#include <array>
#include <string>

#include "app/framework/text/short_text.h"
#include "app/play/text/client_text.h"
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

} // namespace app
