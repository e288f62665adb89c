#include "app/cli/checked_run.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "raft/check/trial.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/file/text/command_text.h"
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

std::string describe_violation(const check::Violation& violation) {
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

// Example: "not_linearizable at 700 ms (event 226, client 1): 5 for GET".
std::string describe_wrong_answer(const check::WrongAnswer& wrong) {
    return fmt::format("{} at {} ms (event {}, client {}): {} for {}{}", check::kNotLinearizable,
                       file::write_milliseconds(wrong.at), wrong.event, wrong.answer.client, wrong.answer.result,
                       file::write_command(wrong.answer.command),
                       wrong.is_proved ? "" : " (by the order of the log; there are too many other orders to search)");
}

std::string describe_held_properties(const check::Verdict& verdict) {
    const std::size_t total = check::kPropertyIds.size();
    if (verdict.unjudged.empty()) return fmt::format("all {} properties held", total);
    std::vector<std::string_view> ids;
    ids.reserve(verdict.unjudged.size());
    for (const check::Property property : verdict.unjudged)
        ids.push_back(check::id_of(property));
    return fmt::format("{} of {} properties held as far as the trace reports (it has too little data for {})",
                       total - ids.size(), total, fmt::join(ids, ", "));
}

} // namespace

CheckedRun run_checked(const file::Scenario& scenario, sim::Time until, sim::Listener listener, EventLimit limit,
                       const std::function<bool(sim::Time)>& should_continue) {
    sim::Cursor cursor(scenario.config);
    check::Judge judge(cursor.world());
    const bool has_listener = listener.trace_level() != raft::TraceLevel::Off;
    const auto on_event = [&](const sim::World& world, const sim::TraceEvent& event) {
        judge(world, event);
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
    return {cursor.world(), judge.verdict(), differs_at};
}

std::string describe(const check::Verdict& verdict) {
    std::vector<std::string> violated;
    if (!verdict.violations.empty()) violated.push_back(describe_violation(verdict.violations.front()));
    if (!verdict.breaches.empty() && verdict.breaches.front() != verdict.violations.front())
        violated.push_back(describe_violation(verdict.breaches.front()));
    if (verdict.wrong_answer) violated.push_back(describe_wrong_answer(*verdict.wrong_answer));
    if (!violated.empty()) return fmt::format("violated: {}", fmt::join(violated, "; "));
    if (verdict.has_judged_nothing()) {
        return "nothing could be judged: the trace has too little reliable data; docs/your-raft.md shows how to write "
               "terms, roles and logs";
    }
    std::string undecided;
    for (const check::Violation& suspicion : verdict.suspicions) {
        undecided +=
            fmt::format("{} is undecided at {} ms (node {}), where a line may be late or missing; ",
                        check::id_of(suspicion), file::write_milliseconds(suspicion.at), raft::name_of(suspicion.node));
    }
    const bool is_linearizable = verdict.linearizability == check::Status::Holds;
    return undecided + describe_held_properties(verdict) +
           (is_linearizable            ? ", the answers to clients are linearizable"
            : verdict.unjudged.empty() ? ", but it is undecided whether the answers to clients are linearizable"
                                       : ", answers to clients were not checked");
}

} // namespace app
