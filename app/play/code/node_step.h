// One step of a node with all that the engine reports about it, and the means to collect such steps from a run.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "raft/core/node.h"
#include "raft/history/message_journey.h"
#include "raft/history/run.h"
#include "raft/sim/trace.h"

namespace app {

struct NodeStep {
    enum class Trigger : std::uint8_t { Message, Timer, Start, Write, Snapshot, Members, Transfer }; // as raft::Event

    Trigger trigger = Trigger::Start;
    raft::Message message = {}; // if that is the trigger
    raft::Node before;          // its options may be outdated
    raft::Node after;
    std::vector<raft::Judgement> judgements = {};
    std::vector<raft::NodeEvent> events = {};
    std::vector<raft::Message> sent = {};
    sim::Time at = 0;
    std::uint64_t cause = 0;       // the number of the event that triggered the step; 0 at the start of the run
    std::uint64_t first_event = 0; // the number of events[0]; the others follow it

    bool has_event(std::uint64_t number) const { return number >= first_event && number < first_event + events.size(); }
};

// Passes on the steps of a world that is played with listener().
class StepRecorder final : public sim::StepObserver {
  public:
    // `world` is where the playing begins.
    StepRecorder(const sim::World& world, std::function<void(NodeStep&&)> take);

    sim::Listener listener() { return sim::Listener(*this).with(*this); }

    void operator()(const sim::World&, const sim::TraceEvent&) const {}
    void on_step(const sim::World& world, const sim::StepReport& report) override;

  private:
    std::vector<raft::Node> nodes_; // each as its latest step has left it
    std::function<void(NodeStep&&)> take_;
};

// Returns the steps in which the nodes of a new world have started.
std::vector<NodeStep> first_steps(const sim::World& world);

// Returns the steps of a known part of a branch, in order. It replays them from the keyframe before that part.
std::vector<NodeStep> steps_between(const history::Run& run, history::BranchId branch, sim::Range times);

// Returns the step in which the receiver handles the message. Requires MessageJourney::handling.
NodeStep step_of(const history::MessageJourney& journey);

} // namespace app
