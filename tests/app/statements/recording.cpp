#include "tests/app/statements/recording.h"

#include <algorithm>
#include <utility>

namespace app_tests::statements {
namespace {

class Recorder final : public sim::StepObserver {
  public:
    explicit Recorder(const sim::World& start) { remember_nodes(start); }

    sim::Listener listener() { return sim::Listener(*this).with(*this); }

    void operator()(const sim::World& world, const sim::TraceEvent& reported) {
        Event event{reported.at, reported.number, reported.cause, reported.node, {}, {}};
        std::visit([&](const auto& payload) { fill(event, world, payload); }, reported.payload);
        recording_.events.push_back(std::move(event));
    }

    void on_step(const sim::World& world, const sim::StepReport& report) override {
        Step& step = *current_step();
        step.node = report.node;
        step.cause = report.cause;
        step.repeat = step_with(report.event);
        if (const auto* received = std::get_if<raft::Received>(&report.event)) step.message = received->message;
        step.timer_fired = std::holds_alternative<raft::TimerFired>(report.event);
        step.before = std::exchange(nodes_[report.node], world.servers[report.node].node);
        step.before.options = nodes_[report.node].options; // they also change between steps
        step.world = world;
        step.sent = report.effects.messages;
        step.waits_for_disk = report.waits_for_disk;
        recording_.steps.push_back(std::exchange(step_, nullptr));
    }

    Recording finish(const sim::World& world) {
        recording_.end = world;
        return std::move(recording_);
    }

  private:
    // The events of a step are reported before the step itself, which on_step() fills in afterwards.
    const std::shared_ptr<Step>& current_step() {
        if (!step_) step_ = std::make_shared<Step>();
        return step_;
    }

    void remember_nodes(const sim::World& world) {
        nodes_.clear();
        for (const sim::Server& server : world.servers)
            nodes_.push_back(server.node);
    }

    void fill(Event& event, const sim::World& world, const sim::NodeActed& acted) {
        event.payload = Acted{acted.event, current_step()};
        event.world = std::shared_ptr<const sim::World>(step_, &step_->world);
        if (!world.config.imported) return;
        // A trace reports no steps, so each change of a node counts as one.
        const raft::Node& node = world.servers[event.node].node;
        *step_ = {.node = event.node, .before = std::exchange(nodes_[event.node], node), .world = world};
        recording_.steps.push_back(std::exchange(step_, nullptr));
    }

    static void fill(Event& event, const sim::World& world, const sim::MessageEvent& message) {
        event.payload = Transmitted{message.kind, message.in_flight};
        if (message.kind == sim::MessageEvent::Kind::Lost) event.world = std::make_shared<sim::World>(world);
    }

    void fill(Event& event, const sim::World& world, const sim::InputApplied& input) {
        Applied applied{.input = input.input, .same_action = input.same_action, .timing_before = input.timing_before};
        if (input.message != nullptr) applied.message = *input.message;
        if (event.node < raft::kMaxNodes) applied.node_before = nodes_[event.node];
        event.payload = std::move(applied);
        event.world = std::make_shared<sim::World>(world);
        remember_nodes(world);
    }

    static void fill(Event& event, const sim::World& world, const auto& payload) {
        event.payload = payload;
        event.world = std::make_shared<sim::World>(world);
    }

    Recording recording_;
    std::vector<raft::Node> nodes_; // as of their latest steps
    std::shared_ptr<Step> step_;
};

} // namespace

// A received event only refers to its message, so the function keeps a copy of that.
std::function<void(raft::Node&, raft::Effects&)> step_with(const raft::Event& event) {
    const auto* received = std::get_if<raft::Received>(&event);
    if (received == nullptr) return [event](raft::Node& node, raft::Effects& out) { raft::step(node, event, out); };
    return [message = received->message, elapsed = received->election_timeout_elapsed, lease = received->lease](
               raft::Node& node, raft::Effects& out) {
        raft::step(node, raft::Received{.message = message, .election_timeout_elapsed = elapsed, .lease = lease}, out);
    };
}

std::span<const Event> Recording::between(sim::Time from, sim::Time to) const {
    const auto first = std::ranges::lower_bound(events, from, {}, &Event::at);
    return {first, std::ranges::upper_bound(first, events.end(), to, {}, &Event::at)};
}

Recording record(const sim::Config& config, std::span<const sim::TimedInput> inputs, sim::Time until) {
    sim::Cursor cursor(config);
    Recorder recorder(cursor.world());
    cursor.play(sim::InputSequence(inputs), until, recorder.listener());
    return recorder.finish(cursor.world());
}

Recording record_future(const sim::World& world, sim::Time duration, std::span<const sim::Input> inputs) {
    sim::World played = world;
    Recorder recorder(played);
    for (const sim::Input& input : inputs)
        sim::apply(played, input, recorder.listener());
    sim::advance(played, played.now + duration, recorder.listener());
    return recorder.finish(played);
}

} // namespace app_tests::statements
