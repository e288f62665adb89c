// Labels for the states of nodes and clients.
#pragma once

#include <string>

#include "app/framework/ui/style.h"
#include "raft/sim/client.h"
#include "raft/sim/world.h"

namespace app {

// The text and the color for a node's current state, as on the stage.
render::Color role_text_color(const render::Theme& theme, const sim::Server& server);
std::string role_label(const Style& style, const sim::World& world, raft::NodeId node);

// The icon and text of a client's state, and their color.
struct ClientStateLabel {
    std::string text;
    render::Color color;
};
ClientStateLabel client_state_label(const Style& style, sim::Client::State state);

} // namespace app
