#include "raft/step_check/extensions.h"

#include <algorithm>
#include <array>
#include <functional>

namespace step_check::inline abi {
namespace {

// --- Configurations ---

// Returns whether every majority of one configuration overlaps every majority of the next (thesis 4.1 and 4.3).
bool may_follow(const raft::Configuration& previous, const raft::Configuration& next) {
    if (previous.is_joint()) return next == raft::Configuration{previous.members, {}};
    if (next.is_joint()) return next.old_members == previous.members;
    return next.members.without(previous.members).size() + previous.members.without(next.members).size() <= 1;
}

std::string_view check_appended_configurations(const ObservedStep& step) {
    const raft::Node& node = step.after;
    const raft::RuleSet disabled = node.options.disabled_rules;
    raft::ConfigurationAt previous{step.before.configuration_index, step.before.configuration};
    for (raft::Index index = step.before.log.last_index() + 1; index <= node.log.last_index(); ++index) {
        const raft::Command& command = node.log.at(index).command;
        if (command.op != raft::Op::Members) continue;
        const raft::Configuration next = raft::configuration_of(command);
        if (!may_follow(previous.configuration, next)) return "two consecutive configurations have disjoint majorities";
        if (!disabled.contains(raft::Rule::ChangeOneAtATime) && previous.index > node.commit_index)
            return "a leader appended a configuration before the previous one was committed";
        if (!disabled.contains(raft::Rule::CommitBeforeChange) &&
            node.log.term_at(std::min(node.commit_index, index - 1)) != node.current_term) {
            return "a leader appended a configuration before committing an entry of its term";
        }
        previous = {index, next};
    }
    return {};
}

// Requires a snapshot that the node took in this step.
bool has_covered_configuration(const ObservedStep& step) {
    const raft::Snapshot& snapshot = step.after.snapshot;
    raft::ConfigurationAt newest = step.before.snapshot.configuration();
    for (raft::Index index = step.before.snapshot.last_index() + 1; index <= snapshot.last_index(); ++index) {
        const raft::Command& command = snapshot.covered().at(index).command;
        if (command.op == raft::Op::Members) newest = {index, raft::configuration_of(command)};
    }
    const raft::ConfigurationAt recorded = snapshot.configuration();
    return recorded.index == newest.index && (newest.index == 0 || recorded.configuration == newest.configuration);
}

// --- Evidence of leadership ---

// Returns whether the step handles a follower's reply from the leader's own term.
bool receives_current_reply(const ObservedStep& step) {
    return step.message != nullptr && raft::is_replication_reply(step.message->body) &&
           step.message->term == step.before.current_term;
}

// Such a reply carries the follower's term, but answers a message from an earlier one.
bool receives_refusal_of_term(const ObservedStep& step) {
    if (const auto* reply = step.received<raft::AppendEntriesReply>()) return reply->refuses_term();
    const auto* reply = step.received<raft::InstallSnapshotReply>();
    return reply != nullptr && reply->match_index == 0 && reply->next_part == 0;
}

// These apply to a node that remains the leader.
constexpr std::array kLeadershipChecks{
    StepCheck{"a round counts as confirmed without a reply to a message of this term",
              {raft::Rule::CountOnlyCurrentReplies},
              [](const ObservedStep& s) {
                  auto confirmed = s.before.reads.confirmed;
                  if (receives_current_reply(s) && !receives_refusal_of_term(s))
                      confirmed[s.message->from] = std::max(confirmed[s.message->from], s.message->round);
                  return std::ranges::equal(s.after.reads.confirmed, confirmed, std::less_equal());
              }},
    StepCheck{"a new read relies on a round that began before it arrived",
              {},
              [](const ObservedStep& s) {
                  return std::ranges::all_of(s.after.reads.waiting, [&](const raft::WaitingRead& read) {
                      return read.round > s.before.reads.round ||
                             std::ranges::any_of(s.before.reads.waiting, [&](const raft::WaitingRead& known) {
                                 return known.client == read.client && known.request == read.request &&
                                        known.round == read.round;
                             });
                  });
              }},
    StepCheck{"a leader keeps or regains its lease after sending TimeoutNow",
              {},
              [](const ObservedStep& s) {
                  const bool sent = s.after.transfer.timeout_now_sent || s.before.reads.lease_revoked;
                  return !sent || !s.is_enabled(raft::Rule::ReadByLease) || s.after.reads.lease_revoked;
              }},
    StepCheck{"CheckQuorum does not count exactly the nodes that replied since its last check",
              {raft::Rule::CountOnlyCurrentReplies},
              [](const ObservedStep& s) {
                  if (!s.is_enabled(raft::Rule::CheckQuorum)) return true;
                  raft::NodeSet replied = s.checks_quorum() ? raft::NodeSet{} : s.before.recently_active;
                  if (receives_current_reply(s)) replied.insert(s.message->from);
                  return s.after.recently_active == replied;
              }},
};

} // namespace

std::string_view check_configurations(const ObservedStep& step) {
    if (kConsistencyRules.without(raft::kMembershipGuards).has_any(step.before.options.disabled_rules)) return {};
    if (step.received<raft::InstallSnapshot>() != nullptr) return {};
    if (step.after.snapshot.last_index() > step.before.snapshot.last_index() && !has_covered_configuration(step))
        return "a snapshot does not record the newest configuration that it covers";
    return step.received<raft::AppendEntries>() != nullptr ? "" : check_appended_configurations(step);
}

std::string_view check_leadership(const ObservedStep& step) {
    if (step.before.options.extensions.empty() || !step.remains_leader()) return {};
    return first_failure(kLeadershipChecks, step);
}

} // namespace step_check::inline abi
