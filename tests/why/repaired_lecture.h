// Lectures in which most faults are repaired soon, and a collector for the errors found in them.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "raft/history/run.h"
#include "raft/sim/input_group.h"
#include "raft/why/causes/causes.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace why_tests {

inline sim::Input repair_of(const sim::Input& fault) {
    const auto* kill = std::get_if<sim::Kill>(&fault);
    const auto* pause = std::get_if<sim::Pause>(&fault);
    if (kill != nullptr && kill->node != sim::kTheLeader) return sim::Restart{kill->node};
    if (pause != nullptr && pause->node != sim::kTheLeader) return sim::Resume{pause->node};
    if (const auto* loss = std::get_if<sim::Loss>(&fault)) return sim::Loss{0, loss->from, loss->to};
    return sim::Heal{};
}

// A short varied run with all rules enabled, in which most faults are repaired soon. It starts with empty logs, has no
// steady load and stays in timed mode. No two inputs are equal, so that each can be identified.
inline sim::testing::VariedRun repaired_lecture(std::uint64_t seed) {
    constexpr std::size_t kMaxInputs = 8; // each list of causes replays the run for many of them
    sim::testing::VariedRun lecture = sim::testing::run_without_mistakes(seed);
    lecture.config.options.disabled_rules = {};
    lecture.config.disks = {};
    lecture.config.time_mode = sim::TimeMode::Timed;
    std::vector<sim::TimedInput>& inputs = lecture.inputs;
    std::erase_if(inputs, [&](const sim::TimedInput& input) {
        return input.at > lecture.moment || std::holds_alternative<sim::SetTimeMode>(input.input) ||
               std::holds_alternative<sim::Load>(input.input);
    });
    if (inputs.size() > kMaxInputs) inputs.resize(kMaxInputs);
    sim::Random random(seed);
    for (std::size_t i = inputs.size(); i-- > 0;) {
        const bool is_fault = sim::traits_of(inputs[i].input).meaning == sim::InputMeaning::Fault;
        if (!is_fault || random.chance(30)) continue;
        const sim::Time at = inputs[i].at + random.between(20, 500) * sim::kMillisecond;
        if (at < lecture.moment) inputs.push_back({at, repair_of(inputs[i].input)});
    }
    std::ranges::stable_sort(inputs, {}, &sim::TimedInput::at);
    std::int64_t number = 0;
    for (sim::TimedInput& input : inputs) {
        input.at += ++number;
        input.same_action = false;
        if (auto* request = std::get_if<sim::Request>(&input.input)) request->command.number = number;
    }
    return lecture;
}

// Calls `visit(seed, lecture, run)` for each lecture, with the run played up to its moment.
template <class Visitor>
void each_lecture(Visitor visit) {
    constexpr std::uint64_t kMaxEvents = 900; // a few busy runs would take most of the time
    for (std::uint64_t seed = 1; seed <= tests::run_count(60, 250); ++seed) {
        const sim::testing::VariedRun lecture = repaired_lecture(seed);
        history::Run run(lecture.config, lecture.inputs);
        run.at(lecture.moment);
        if (run.history(0).event_count() <= kMaxEvents) visit(seed, lecture, run);
    }
}

// Returns the newest node event of each kind.
inline std::vector<why::EventAt> newest_node_events(const history::History& history, sim::Time until) {
    std::map<std::uint8_t, why::EventAt> newest;
    for (const history::RecordedEvent event : history.events(0, until)) {
        if (event.record.kind == history::Record::Kind::NodeEvent)
            newest[event.record.subkind] = {{0, event.record.at}, event.number()};
    }
    std::vector<why::EventAt> node_events;
    for (const auto& [kind, event] : newest)
        node_events.push_back(event);
    return node_events;
}

// Collects errors by kind, with a count and the first examples.
class Findings {
  public:
    void add(const std::string& kind, std::uint64_t seed, sim::Time at) {
        Found& found = all_[kind];
        if (++found.count <= 3)
            found.examples += " [seed " + std::to_string(seed) + " at " + std::to_string(at) + " µs]";
    }
    ~Findings() {
        for (const auto& [kind, found] : all_)
            ADD_FAILURE() << found.count << "  " << kind << found.examples;
    }

  private:
    struct Found {
        int count = 0;
        std::string examples;
    };
    std::map<std::string, Found> all_;
};

} // namespace why_tests
