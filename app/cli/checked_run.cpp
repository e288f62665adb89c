#include "app/cli/checked_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "raft/check/trace_evidence.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/file/text/numbers.h"
#include "raft/sim/cursor.h"

namespace app {
namespace {

std::string_view describe_disorder(check::Disorder disorder) {
    switch (disorder) {
        case check::Disorder::CommitDecreased: return "its commit index decreased without a restart";
        case check::Disorder::CommitBeyondLog: return "its commit index is beyond the end of its log";
        case check::Disorder::AppliedDecreased: return "its applied index decreased without a restart";
        case check::Disorder::AppliedBeyondCommit: return "it applied an entry beyond its commit index";
        case check::Disorder::Progress: return "a matchIndex decreased or is out of range";
        case check::Disorder::Configuration: return "its configuration is not the newest one in its log";
    }
    return {};
}

} // namespace

CheckedRun run_checked(const file::Scenario& scenario, sim::Time until, sim::Listener listener, EventLimit limit,
                       const std::function<bool(sim::Time)>& should_continue) {
    sim::Cursor cursor(scenario.config);
    check::Monitor monitor(cursor.world());
    const bool has_listener = listener.trace_level() != raft::TraceLevel::Off;
    const auto on_event = [&](const sim::World& world, const sim::TraceEvent& event) {
        monitor.observe(world, event);
        if (has_listener) listener(world, event);
    };
    const raft::TraceLevel trace_level = has_listener ? listener.trace_level() : raft::TraceLevel::Events;
    const sim::Listener combined = sim::Listener(on_event, trace_level).with(listener.step_checks());

    const std::vector<sim::TimedInput> inputs = file::current_inputs(scenario);
    const sim::InputSequence sequence(inputs);
    std::optional<sim::Time> differs_at;
    auto checkpoint = scenario.checkpoints.begin();
    while (!should_continue || should_continue(cursor.now())) {
        if (!should_continue) show_playing(cursor.now(), until);
        const bool has_checkpoint = checkpoint != scenario.checkpoints.end() && checkpoint->at <= until;
        const bool reached =
            cursor.play_some(sequence, has_checkpoint ? checkpoint->at : until, kEventsPerCheck, combined);
        limit.check(cursor, sequence, until);
        if (!reached) continue;
        if (!has_checkpoint) break;
        if (!differs_at && file::fingerprint(cursor.world()) != checkpoint->hash) differs_at = checkpoint->at;
        ++checkpoint;
    }
    return {cursor.world(), monitor.violations(), differs_at};
}

std::string describe_held_properties(const sim::Config& config) {
    const std::size_t total = check::kPropertyIds.size();
    std::vector<std::string_view> unchecked;
    for (std::size_t i = 0; i < total; ++i) {
        if (!check::can_judge(static_cast<check::Property>(i), config)) unchecked.push_back(check::kPropertyIds[i]);
    }
    if (unchecked.empty()) return fmt::format("all {} properties held", total);
    return fmt::format("{} of {} properties held as far as the trace reports (it has too little data for {})",
                       total - unchecked.size(), total, fmt::join(unchecked, ", "));
}

std::string describe(const check::Violation& violation) {
    std::string text =
        fmt::format("{} at {} ms (event {}, node {})", check::id_of(violation), file::write_milliseconds(violation.at),
                    violation.event, raft::name_of(violation.node));
    if (violation.erased) {
        text += fmt::format(": its vote for {} in term {} is gone", raft::name_of(violation.other), violation.term);
    } else if (violation.votes > 0) {
        text += fmt::format(": it leads term {} with {} of the reported votes", violation.term, violation.votes);
    } else if (violation.property == check::Property::StoredByMajority) {
        text += fmt::format(": entry {} is committed, but not in the logs of a majority", violation.index);
    } else if (violation.property == check::Property::NodeInOrder) {
        text += fmt::format(": {}", describe_disorder(violation.disorder));
    }
    return text;
}

} // namespace app
