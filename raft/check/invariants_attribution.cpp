// Finds the event of a step that caused a violation.
#include <cstddef>
#include <variant>
#include <vector>

#include "raft/check/invariants.h"

namespace check::inline abi {
namespace {

// Returns whether this event of the node caused the violation.
bool is_cause_of(NodeId node, const raft::NodeEvent& node_event, const Violation& violation) {
    using enum raft::NodeEventKind;
    const auto is = [&](auto... kinds) { return ((node_event.kind == kinds) || ...); };
    // A leader of a higher term may lack an entry that is committed only after its election. In that case the commit is
    // the event that violates the property.
    const bool is_other_node = node == violation.other && node != violation.node;
    if (violation.property == Property::LeaderCompleteness && is_other_node)
        return is(Commits, LearnsCommit, InstallsSnapshot);
    if (node != violation.node) return false;
    switch (violation.property) {
        case Property::ElectionSafety:
        case Property::ElectedByMajority:
        case Property::LeaderCompleteness: return is(BecomesLeader, IsNamedLeader);
        case Property::LeaderAppendOnly: return is(RemovesConflict, AppendsEntries, AppendsRequest);
        case Property::LogMatching: return is(AppendsEntries, AppendsRequest, InstallsSnapshot);
        case Property::StateMachineSafety:
            return (is(Applies, AppliesWithoutEffect) && node_event.index == violation.index) || is(InstallsSnapshot);
        case Property::OneVotePerTerm: return violation.erased ? is(ErasesVote) : is(GrantsVote, StartsElection);
        case Property::TermsOnlyGrow: return is(AdoptsTerm, StartsElection, StartsFromBackup);
        case Property::StoredByMajority:
            return is(Commits, LearnsCommit) || (is(RemovesConflict) && node_event.index <= violation.index);
        case Property::StoredBeforeSent:
        case Property::NodeInOrder: return false;
    }
    return false;
}

} // namespace

// A node has already completed its step when the step's first event is reported, so every violation is detected at that
// event. This function attributes each violation to the first event of the step that can have caused it.
void Monitor::attribute_violations(const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    next_step_event_ = acted != nullptr ? event.number + 1 : 0;
    step_cause_ = event.cause;
    if (acted == nullptr) return;
    std::erase_if(unattributed_, [&](std::size_t i) {
        if (!is_cause_of(event.node, acted->event, violations_[i])) return false;
        violations_[i].event = event.number;
        return true;
    });
}

} // namespace check::inline abi
