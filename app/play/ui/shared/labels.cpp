#include "app/play/ui/shared/labels.h"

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
    const std::string text(style.text(client_state_key(state)));
    switch (state) {
        case sim::Client::State::Waiting: return {"… " + text, style.theme.muted_text};
        case sim::Client::State::Done: return {"✓ " + text, style.theme.leader_text};
        case sim::Client::State::Failed: return {"✗ " + text, style.theme.trouble_text};
        case sim::Client::State::Unknown: break;
    }
    return {"? " + text, style.theme.trouble_text};
}

} // namespace app
