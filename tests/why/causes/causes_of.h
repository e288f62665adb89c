// Test helpers that return the causes of an event as copies that outlive the run.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "raft/why/causes/causes.h"

namespace why_tests {

using history::Record;
using raft::NodeEventKind;

// A copy of one reported cause.
struct Cause {
    Record record;
    std::uint64_t number;
    std::uint64_t led_to;
    std::optional<sim::Input> input;
};

inline std::vector<Cause> causes_of(history::Run& run, const why::EventAt& event) {
    std::vector<Cause> causes;
    why::each_cause(run, event, 0, [&](const history::RecordedEvent& cause, std::uint64_t led_to) {
        const bool is_input = cause.record.kind == Record::Kind::Input;
        causes.push_back({cause.record, cause.number(), led_to,
                          is_input ? std::optional(cause.page.input_of(cause.record)) : std::nullopt});
    });
    return causes;
}

// Returns all node events of a kind up to `until`.
inline std::vector<why::EventAt> events_of_kind(history::Run& run, NodeEventKind kind, sim::Time until) {
    run.at(until);
    std::vector<why::EventAt> found;
    for (const history::RecordedEvent event : run.history(0).events(0, until)) {
        if (event.record.is(kind)) found.push_back({{0, event.record.at}, event.number()});
    }
    return found;
}

// Returns the nodes that have an event of this kind among the causes.
inline std::set<raft::NodeId> nodes_with(const std::vector<Cause>& causes, NodeEventKind kind) {
    std::set<raft::NodeId> nodes;
    for (const Cause& cause : causes) {
        if (cause.record.is(kind)) nodes.insert(cause.record.node);
    }
    return nodes;
}

template <class Input>
bool has_input(const std::vector<Cause>& causes) {
    return std::ranges::any_of(
        causes, [](const Cause& cause) { return cause.input && std::holds_alternative<Input>(*cause.input); });
}

// Returns the times of the inputs of this kind among the causes.
template <class Input>
std::vector<sim::Time> times_of(const std::vector<Cause>& causes) {
    std::vector<sim::Time> times;
    for (const Cause& cause : causes) {
        if (cause.input && std::holds_alternative<Input>(*cause.input)) times.push_back(cause.record.at);
    }
    return times;
}

// Returns the causes of the node's last event of this kind.
inline std::vector<Cause> causes_of_last(const std::vector<sim::TimedInput>& inputs, NodeEventKind kind,
                                         raft::NodeId node, sim::Time until, int nodes = 3,
                                         std::optional<raft::Rule> extension = {}) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    if (extension) config.options.extensions.insert(*extension);
    history::Run run(config, inputs);
    std::vector<Cause> causes;
    for (const why::EventAt& event : events_of_kind(run, kind, until)) {
        auto found = causes_of(run, event);
        if (found.front().record.node == node) causes = std::move(found);
    }
    return causes;
}

} // namespace why_tests
