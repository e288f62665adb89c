// Test helpers that find the user inputs among the causes of an event.
#pragma once

#include <gtest/gtest.h>

#include <set>

#include "raft/why/causes/causes.h"

namespace why_tests {

// Returns the kinds of inputs among the causes of the last event for which `matches(record)` is true.
template <class Predicate>
std::set<std::size_t> causing_inputs_of_last(history::Run& run, Predicate matches, sim::Time until) {
    run.at(until);
    why::EventAt event{};
    for (const history::RecordedEvent recorded : run.history(0).events(0, until)) {
        if (matches(recorded.record)) event = {{0, recorded.record.at}, recorded.number()};
    }
    EXPECT_NE(event.number, 0U) << "there is no such event";
    std::set<std::size_t> input_kinds;
    why::each_cause(run, event, 0, [&](const history::RecordedEvent& recorded, std::uint64_t) {
        if (recorded.record.kind == history::Record::Kind::Input)
            input_kinds.insert(recorded.page.input_of(recorded.record).index());
    });
    return input_kinds;
}

inline std::set<std::size_t> causing_inputs(history::Run& run, raft::NodeEventKind kind, sim::Time until) {
    return causing_inputs_of_last(
        run, [kind](const history::Record& record) { return record.is(kind); }, until);
}

template <class Kind>
bool has(const std::set<std::size_t>& input_kinds) {
    return input_kinds.contains(sim::Input(Kind{}).index());
}

} // namespace why_tests
