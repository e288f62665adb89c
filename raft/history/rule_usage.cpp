#include "raft/history/rule_usage.h"

namespace history {
namespace {

using raft::NodeEventKind;
using raft::Rule;
using raft::RuleSet;

// Returns the guards that a node passed before it judged the deciding rule.
RuleSet passed_before(NodeEventKind kind, Rule rule) {
    switch (kind) {
        case NodeEventKind::GrantsVote: return RuleSet{Rule::VoteOnlyInCurrentTerm, Rule::VoteOncePerTerm};
        case NodeEventKind::RefusesVote:
            if (rule == Rule::VoteOnlyIfUpToDate) return RuleSet{Rule::VoteOnlyInCurrentTerm, Rule::VoteOncePerTerm};
            return rule == Rule::VoteOncePerTerm ? RuleSet{Rule::VoteOnlyInCurrentTerm} : RuleSet();
        case NodeEventKind::GrantsPreVote: return RuleSet{Rule::VoteOnlyInCurrentTerm};
        case NodeEventKind::RefusesPreVote:
            return rule == Rule::VoteOnlyInCurrentTerm ? RuleSet() : RuleSet{Rule::VoteOnlyInCurrentTerm};
        case NodeEventKind::AppendsRequest:
            if (rule == Rule::CatchUpBeforeVoting) {
                return RuleSet{Rule::AppendOnlyAsLeader, Rule::CommitBeforeChange, Rule::ChangeOneAtATime};
            }
            if (rule == Rule::ChangeOneAtATime || rule == Rule::EndJointConsensus) {
                return RuleSet{Rule::AppendOnlyAsLeader, Rule::CommitBeforeChange};
            }
            return RuleSet{Rule::AppendOnlyAsLeader};
        case NodeEventKind::RefusesRequest:
        case NodeEventKind::RecognizesRetry: return RuleSet{Rule::AppendOnlyAsLeader};
        case NodeEventKind::RemovesConflict:
        case NodeEventKind::AppendsEntries:
        case NodeEventKind::SkipsEntries:
        case NodeEventKind::AcceptsHeartbeat:
            return RuleSet{Rule::AppendOnlyFromCurrentTerm, Rule::AppendOnlyIfPreviousMatches};
        case NodeEventKind::RejectsEntries:
            return rule == Rule::AppendOnlyIfPreviousMatches ? RuleSet{Rule::AppendOnlyFromCurrentTerm} : RuleSet();
        case NodeEventKind::MatchAdvances:
        case NodeEventKind::BacksUp: return RuleSet{Rule::CountOnlyCurrentReplies};
        case NodeEventKind::ReceivesPart:
        case NodeEventKind::InstallsSnapshot:
        case NodeEventKind::NeedsNoSnapshot: return RuleSet{Rule::InstallOnlyFromCurrentTerm};
        case NodeEventKind::Commits: return RuleSet{Rule::CommitOnlyOnMajority};
        case NodeEventKind::KeepsUncommitted:
            return rule == Rule::CommitOnlyCurrentTerm ? RuleSet{Rule::CommitOnlyOnMajority} : RuleSet();
        default: return {};
    }
}

void add_to(RuleUse& total, const RuleUse& use) {
    total.held += use.held;
    total.failed += use.failed;
    total.ignored += use.ignored;
    total.last_held = std::max(total.last_held, use.last_held);
    total.last_failed = std::max(total.last_failed, use.last_failed);
}

} // namespace

JudgedRules RuleReader::read(const Page& page, const Record& record) {
    if (record.kind != Record::Kind::NodeEvent || !record.has_rule()) return {};
    const std::uint64_t cause = record.cause_distance == 0 ? 0 : page.number_of(record) - record.cause_distance;
    const RuleSet ignored = record.is(Record::kIgnored) ? page.node_event_of(record).ignored : RuleSet();
    const auto kind = static_cast<NodeEventKind>(record.subkind);
    return read(record.node, cause,
                EventFields{kind, record.term, record.peer, record.rule, record.is(Record::kHeld), ignored});
}

bool RuleReader::answers_transferee(raft::NodeId node, const EventFields& event) {
    if (event.kind == NodeEventKind::StartsElection && event.rule == Rule::CampaignOnTimeoutNow) {
        transferee_ = node;
        transferee_term_ = event.term;
    }
    const bool answers = event.kind == NodeEventKind::GrantsVote || event.kind == NodeEventKind::RefusesVote;
    return disregards_candidates_ && answers && event.peer == transferee_ && event.term == transferee_term_;
}

JudgedRules RuleReader::read(raft::NodeId node, std::uint64_t cause, const EventFields& event) {
    // The leader only records what it was asked to do: there is no client request, and no entry yet.
    if (event.kind == NodeEventKind::ChangesMembers || event.kind == NodeEventKind::TransfersLeadership) return {};
    const Rule deciding_rule = event.rule;
    const RuleSet ignored = event.ignored;
    if (node != node_ || cause != cause_) {
        node_ = node;
        cause_ = cause;
        returned_ = {};
    }
    JudgedRules judged{.held = {}, .failed = {}, .ignored = ignored};
    // A node that adopts a term and steps down judges the rule only once for both events.
    const bool returned_before = event.kind == NodeEventKind::StepsDown && returned_.contains(deciding_rule);
    if (!returned_before) (event.held ? judged.held : judged.failed).insert(deciding_rule);
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (ignored.empty()) break;
        if (!ignored.contains(rule.rule) || rule.rule == deciding_rule) continue;
        // A guard that was ignored would have stopped the node, an ignored trigger would have made it act.
        (rule.kind == raft::RuleKind::Guard ? judged.failed : judged.held).insert(rule.rule);
    }
    returned_.insert_all(judged.all());
    if (!knows_all_rules_) return judged;
    if (answers_transferee(node, event)) judged.held.insert(Rule::AnswerTransferee);
    const RuleSet passed = passed_before(event.kind, deciding_rule).without(returned_);
    judged.held.insert_all(passed);
    returned_.insert_all(passed);
    return judged;
}

void RuleUses::add(raft::NodeId node, sim::Time at, const JudgedRules& judged) {
    const std::size_t first = static_cast<std::size_t>(node) * raft::kAllRules.size();
    for (std::uint64_t remaining = judged.all().bits(); remaining != 0; remaining &= remaining - 1) {
        const auto rule = static_cast<raft::Rule>(__builtin_ctzll(remaining));
        RuleUse& use = uses_[first + static_cast<std::size_t>(rule)];
        if (judged.held.contains(rule)) {
            ++use.held;
            use.last_held = at;
        }
        if (judged.failed.contains(rule)) {
            ++use.failed;
            use.last_failed = at;
        }
        if (judged.ignored.contains(rule)) ++use.ignored;
    }
}

RuleUse RuleUses::use_of(raft::Rule rule, std::optional<raft::NodeId> node) const {
    const auto rule_index = static_cast<std::size_t>(rule);
    if (node) {
        const std::size_t i = static_cast<std::size_t>(*node) * raft::kAllRules.size() + rule_index;
        return i < uses_.size() ? uses_[i] : RuleUse();
    }
    RuleUse total;
    for (std::size_t i = rule_index; i < uses_.size(); i += raft::kAllRules.size())
        add_to(total, uses_[i]);
    return total;
}

} // namespace history
