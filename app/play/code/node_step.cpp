#include "app/play/code/node_step.h"

#include "raft/history/decision.h"
#include "raft/history/replay.h"

namespace app {

StepRecorder::StepRecorder(const sim::World& world, std::function<void(NodeStep&&)> take) : take_(std::move(take)) {
    for (const sim::Server& server : world.servers)
        nodes_.push_back(server.node);
}

// A step begins with the state that the node's previous step has left. A crash also changes that state, but the step
// after a crash is a start, whose lines do not depend on NodeStep::before.
void StepRecorder::on_step(const sim::World& world, const sim::StepReport& report) {
    const raft::Node& node = world.servers[report.node].node;
    const auto* received = std::get_if<raft::Received>(&report.event);
    const raft::Effects& effects = report.effects;
    take_({.trigger = static_cast<NodeStep::Trigger>(report.event.index()),
           .message = received != nullptr ? received->message : raft::Message(),
           .before = std::exchange(nodes_[report.node], node),
           .after = node,
           .judgements = effects.judgements,
           .events = effects.events,
           .sent = effects.messages,
           .at = world.now,
           .cause = report.cause,
           // The step's events are the newest, so the last of them has the number `world.events`.
           .first_event = world.events + 1 - effects.events.size()});
}

std::vector<NodeStep> first_steps(const sim::World& world) {
    std::vector<NodeStep> steps;
    for (const sim::Server& server : world.servers)
        steps.push_back({.before = server.node, .after = server.node});
    return steps;
}

std::vector<NodeStep> steps_between(const history::Run& run, history::BranchId branch, sim::Range times) {
    sim::Cursor cursor = history::replay_before(run, {branch, times.min});
    std::vector<NodeStep> steps;
    StepRecorder recorder(cursor.world(), [&](NodeStep&& step) { steps.push_back(std::move(step)); });
    cursor.play(run.inputs(branch), times.max, recorder.listener());
    return steps;
}

NodeStep step_of(const history::MessageJourney& journey) {
    const history::MessageHandling& handling = *journey.handling;
    const auto decision = history::decision_of(handling.events, handling.judgements);
    return {.trigger = NodeStep::Trigger::Message,
            .message = journey.in_flight.message,
            .before = handling.before,
            .after = handling.after,
            .judgements = handling.judgements,
            .events = handling.events,
            .sent = handling.sent,
            .at = journey.ended_at,
            .first_event = decision ? journey.main_event - decision->position : 0};
}

} // namespace app
