#include "raft/why/causes/lacked_entry.h"

#include <optional>
#include <utility>

#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/why/causes/causing_inputs.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using history::Record;
using raft::Fact;
using raft::NodeEventKind;

// The entry whose lack decides; index 0: the event has nothing to do with one.
raft::Index lacked_in(const history::Run& run, history::BranchId branch, const history::RecordedEvent& event) {
    const Record& record = event.record;
    if (record.is(NodeEventKind::SendsSnapshot)) return record.last;
    if (record.kind != Record::Kind::NodeEvent || record.is(Record::kHeld)) return 0;
    const bool refuses = record.is(NodeEventKind::RefusesVote) || record.is(NodeEventKind::RefusesPreVote);
    if (refuses && record.rule == raft::Rule::VoteOnlyIfUpToDate) return first_newer_entry(run, branch, event);
    if (record.is(NodeEventKind::RejectsEntries) && record.rule == raft::Rule::AppendOnlyIfPreviousMatches)
        return value_of(event.page.node_event_of(record).reason, Fact::PrevIndex).value_or(0);
    return 0;
}

// When a leader appended the newest entry with this index.
std::optional<sim::Time> begin_of(const Past& past, std::uint64_t before, raft::Index index) {
    std::optional<sim::Time> begin;
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        if (event.record.is(NodeEventKind::AppendsRequest) && event.record.last == index) begin = event.record.at;
        return begin.has_value();
    });
    return begin;
}

// Does the act keep messages of a leader away from the node?
bool may_keep_away(const sim::Input& input, raft::NodeId node) {
    const auto* wish = std::get_if<sim::ChangeMembers>(&input);
    const bool removes = wish != nullptr && !wish->members.contains(node);
    const auto* timer = std::get_if<sim::FireTimer>(&input); // in a later term it rejects what the leader sends
    const bool stands = timer != nullptr && timer->node == node;
    return removes || stands || is_fault_or_timing(input);
}

} // namespace

raft::Index first_newer_entry(const history::Run& run, history::BranchId branch,
                              const history::RecordedEvent& refusal) {
    const raft::Judgement by = refusal.page.node_event_of(refusal.record).reason;
    raft::Index first = value_of(by, Fact::LastIndex).value_or(0);
    if (!sim::Capabilities(run.config()).knows_all_entries()) return first; // the log is not known at all times
    const std::pair candidate(value_of(by, Fact::CandidateTerm).value_or(0),
                              value_of(by, Fact::CandidateIndex).value_or(0));
    const sim::Cursor then = history::replay(run, {branch, refusal.record.at});
    const raft::Node& voter = then.world().servers[refusal.record.node].node;
    if (first > voter.log.last_index()) return first;
    while (first > voter.snapshot.last_index() + 1 && std::pair(voter.log.term_at(first - 1), first - 1) > candidate)
        --first;
    return first;
}

std::vector<std::uint64_t> reasons_for_lacked_entry(const history::Run& run, history::BranchId branch, const Past& past,
                                                    const history::RecordedEvent& event) {
    const Record record = event.record;
    const raft::Index index = lacked_in(run, branch, event);
    const std::optional<sim::Time> begin = index == 0 ? std::nullopt : begin_of(past, event.number(), index);
    if (!begin) return {};
    const auto happens = [record](const sim::TraceEvent& one) {
        const auto* acted = std::get_if<sim::NodeActed>(&one.payload);
        return acted != nullptr && one.node == record.node && acted->event.peer == record.peer &&
               record.is(acted->event.kind) && acted->event.reason.rule == record.rule;
    };
    const raft::NodeId who = record.is(NodeEventKind::RejectsEntries) ? record.node : record.peer; // it lacks the entry
    const InputSearch search{.position = {branch, record.at},
                             .matches = happens,
                             .not_before = *begin,
                             .may_be_cause = [=](const sim::Input& input) { return may_keep_away(input, who); },
                             .since = *begin};
    std::vector<std::uint64_t> acts = find_causing_inputs_and_faults(run, past, search, *begin);
    return acts.empty() ? find_causing_settings(run, past, search, acts) : acts;
}

} // namespace why
