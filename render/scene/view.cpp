#include "render/scene/view.h"

#include <algorithm>

#include "raft/sim/client.h"

namespace render {

std::vector<NodeVariables> variables_of(const sim::World& world) {
    std::vector<NodeVariables> variables;
    variables.reserve(world.servers.size());
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        variables.push_back({node.current_term, node.voted_for, node.commit_index, node.machine.value});
    }
    return variables;
}

bool can_be_hidden(const sim::Client& client) {
    return client.state != sim::Client::State::Waiting && client.queued.empty() && !client.load.is_active();
}

bool is_hidden(std::span<const HiddenClient> hidden_clients, const sim::Client& client) {
    return can_be_hidden(client) &&
           std::ranges::find(hidden_clients, HiddenClient{client.id, client.request}) != hidden_clients.end();
}

bool View::is_about(std::string_view command) const {
    return step && std::ranges::find(step->commands, command) != step->commands.end();
}

float effect_progress(const View& view, sim::Time now, sim::Time since, double duration) {
    // The state at time 0 is not a change.
    if (view.reduced_motion || since <= 0 || now < since || view.speed <= 0) return 1;
    double seconds_paused = view.seconds_paused;
    if (view.motion) {
        const Pause& pause = view.motion->pause;
        const bool has_resumed = now > pause.at;
        // An effect that a pause has finished does not begin again.
        const sim::Time finished_until = has_resumed ? pause.at : pause.settled_until;
        if (since <= finished_until) return 1;
        seconds_paused = has_resumed ? 0 : pause.seconds;
    }
    const double simulated = static_cast<double>(now - since) / static_cast<double>(sim::kSecond);
    const double real_seconds = simulated / view.speed + seconds_paused;
    return eased(static_cast<float>(std::min(real_seconds / duration, 1.0)));
}

float eased(float progress) {
    const float remaining = 1 - progress;
    return 1 - remaining * remaining * remaining;
}

} // namespace render
