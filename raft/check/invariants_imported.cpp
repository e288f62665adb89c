// The checks that only an imported trace needs. It may end, or leave out nodes, before a bug breaks a property of
// Figure 3, so these look at what a single node does.
#include <algorithm>
#include <functional>

#include "raft/check/invariants.h"
#include "raft/check/trace_evidence.h"
#include "raft/sim/capabilities.h"

namespace check::inline abi {

const StepFindings& Monitor::steps() const {
    static const StepFindings kNone;
    return steps_ ? *steps_ : kNone;
}

void Monitor::check_reported_event(const sim::World& world, const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    if (acted == nullptr) return;
    if (acted->event.kind == raft::NodeEventKind::HasLostEntries) {
        report({world, event.at, event.number}, {.property = Property::StoredBeforeSent,
                                                 .node = event.node,
                                                 .term = acted->event.term,
                                                 .index = acted->event.index,
                                                 .circumstance = Circumstance::LostEntries});
    }
    // A restored cluster uses its terms again, so its leaders are no rivals of the earlier ones.
    if (acted->event.kind == raft::NodeEventKind::StartsFromBackup) leaders_.clear();
}

// The node has removed the committed entry at `index`. Only the leader of a term before the commit can make a correct
// follower do that, because all later leaders have the entry (§5.4).
bool Monitor::check_removal(const Context& context, const raft::Node& node, raft::Index index) {
    const CommittedLog::FirstCommit commit = committed_.first_commit(index);
    if (node.current_term < commit.in_term) return false;
    const std::size_t count_before = violations_.size();
    report(context, {.property = Property::StoredByMajority,
                     .node = node.id,
                     .other = commit.node,
                     .term = node.current_term,
                     .index = index,
                     .expected = committed_.at(index),
                     .found = index <= node.log.last_index() ? node.log.at(index) : raft::Entry{},
                     .circumstance = Circumstance::RemovedEntry});
    return violations_.size() > count_before;
}

// The node has raised its commit index. A suspicion is not repeated for each commit, because that would use up the
// limit of reports and hide a later violation.
void Monitor::check_reported_commit(const Context& context, const raft::Node& node) {
    const raft::Index index = node.commit_index;
    Violation violation{.node = node.id, .term = node.current_term, .index = index};
    if (index > node.log.last_index()) {
        if (is_log_up_to_date(context.world, node.id)) return; // check_order() has reported it
        violation.property = Property::NodeInOrder;
        violation.disorder = Disorder::CommitBeyondLog;
        if (!is_suspected(violation.property)) report(context, violation);
        return;
    }
    // A leader may commit an entry of an earlier term by counting only if every server stores it (§5.4.2).
    const NodeState& previous = states_[node.id];
    const bool has_counted = node.role == raft::Role::Leader && previous.role == raft::Role::Leader &&
                             previous.term == node.current_term && index > committed_.size();
    const raft::Entry& entry = node.log.at(index);
    if (!has_counted || entry.term == 0 || entry.term >= node.current_term) return;
    const auto lacks_entry = [&](const sim::Server& server) {
        const raft::Log& log = server.node.log;
        return node.configuration.contains(server.node.id) &&
               sim::Capabilities(context.world).knows_log(server.node.id) &&
               (index > log.last_index() || !raft::may_be_same(log.at(index), entry));
    };
    if (std::ranges::none_of(context.world.servers, lacks_entry)) return;
    violation.property = Property::LeaderCompleteness;
    violation.expected = entry;
    violation.circumstance = Circumstance::OldTermCommit;
    if (!is_suspected(violation.property)) report(context, violation);
}

void Monitor::report_in_trace(const Context& context, Violation violation) {
    using detail::Evidence;
    if (violation.property == Property::TermsOnlyGrow && context.world.servers[violation.node].up_since == context.at)
        violation.circumstance = Circumstance::AfterRestart;
    Evidence evidence = detail::weigh(violation, context.world, std::bind_front(&Monitor::is_quorum, this));
    violation.may_be_snapshot = evidence != Evidence::Overturned && detail::may_be_snapshot(violation, context.world);
    if (violation.may_be_snapshot) {
        // One snapshot may replace many entries, which must not use up the limit of reports.
        if (is_suspected(violation.property)) return;
        evidence = Evidence::Open;
    }
    if (evidence == Evidence::Open && !is_suspected(violation.property)) suspicions_.push_back(violation);
    if (evidence != Evidence::Overturned) ++counts_[static_cast<std::size_t>(violation.property)];
    if (evidence == Evidence::Conclusive) violations_.push_back(violation);
}

bool Monitor::is_suspected(Property property) const {
    return std::ranges::count(suspicions_, property, &Violation::property) > 0;
}

} // namespace check::inline abi
