#include "raft/history/judged_rules.h"

namespace sim {
namespace {

using raft::NodeEventKind;
using raft::Rule;
using raft::RuleSet;

// The guards that a node had passed before it judged the rule that decided the event.
RuleSet passed_before(NodeEventKind deed, Rule by) {
    switch (deed) {
        case NodeEventKind::GrantsVote: return RuleSet{Rule::VoteOnlyInCurrentTerm, Rule::VoteOncePerTerm};
        case NodeEventKind::RefusesVote:
            if (by == Rule::VoteOnlyIfUpToDate) return RuleSet{Rule::VoteOnlyInCurrentTerm, Rule::VoteOncePerTerm};
            return by == Rule::VoteOncePerTerm ? RuleSet{Rule::VoteOnlyInCurrentTerm} : RuleSet();
        case NodeEventKind::GrantsPreVote: return RuleSet{Rule::VoteOnlyInCurrentTerm};
        case NodeEventKind::RefusesPreVote:
            return by == Rule::VoteOnlyInCurrentTerm ? RuleSet() : RuleSet{Rule::VoteOnlyInCurrentTerm};
        case NodeEventKind::AppendsRequest:
            if (by == Rule::CatchUpBeforeVoting) {
                return RuleSet{Rule::AppendOnlyAsLeader, Rule::CommitBeforeChange, Rule::ChangeOneAtATime};
            }
            if (by == Rule::ChangeOneAtATime || by == Rule::EndJointConsensus) {
                return RuleSet{Rule::AppendOnlyAsLeader, Rule::CommitBeforeChange};
            }
            return RuleSet{Rule::AppendOnlyAsLeader};
        case NodeEventKind::RefusesRequest:
        case NodeEventKind::RecognisesRetry: return RuleSet{Rule::AppendOnlyAsLeader};
        case NodeEventKind::RemovesConflict:
        case NodeEventKind::AppendsEntries:
        case NodeEventKind::LeavesEntriesOut:
        case NodeEventKind::AcceptsHeartbeat:
            return RuleSet{Rule::AppendOnlyFromCurrentTerm, Rule::AppendOnlyIfPreviousMatches};
        case NodeEventKind::RejectsEntries:
            return by == Rule::AppendOnlyIfPreviousMatches ? RuleSet{Rule::AppendOnlyFromCurrentTerm} : RuleSet();
        case NodeEventKind::MatchAdvances:
        case NodeEventKind::BacksUp: return RuleSet{Rule::CountOnlyCurrentReplies};
        case NodeEventKind::ReceivesPart:
        case NodeEventKind::InstallsSnapshot:
        case NodeEventKind::NeedsNoSnapshot: return RuleSet{Rule::InstallOnlyFromCurrentTerm};
        case NodeEventKind::Commits: return RuleSet{Rule::CommitOnlyOnMajority};
        case NodeEventKind::KeepsUncommitted:
            return by == Rule::CommitOnlyCurrentTerm ? RuleSet{Rule::CommitOnlyOnMajority} : RuleSet();
        default: return {};
    }
}

} // namespace

JudgedRules RuleReader::read(const Page& page, const Record& record) {
    if (record.kind != Record::Kind::Deed || !record.says_why()) return {};
    const std::uint64_t cause = record.cause_back == 0 ? 0 : page.number_of(record) - record.cause_back;
    const RuleSet ignored = record.is(Record::kIgnored) ? page.deed_of(record).ignored : RuleSet();
    const auto kind = static_cast<NodeEventKind>(record.what);
    return read(record.node, cause,
                Deed{kind, record.term, record.peer, record.rule, record.is(Record::kHeld), ignored});
}

bool RuleReader::answers_successor(raft::NodeId node, const Deed& deed) {
    if (deed.kind == NodeEventKind::StartsElection && deed.by == Rule::StandWhenTold) {
        successor_ = node;
        successors_term_ = deed.term;
    }
    const bool answers = deed.kind == NodeEventKind::GrantsVote || deed.kind == NodeEventKind::RefusesVote;
    return disregards_candidates_ && answers && deed.peer == successor_ && deed.term == successors_term_;
}

JudgedRules RuleReader::read(raft::NodeId node, std::uint64_t cause, const Deed& deed) {
    // The leader only takes note of a wish: there is no request, and no entry yet.
    if (deed.kind == NodeEventKind::ChangesMembers || deed.kind == NodeEventKind::HandsOver) return {};
    const Rule by = deed.by;
    const RuleSet ignored = deed.ignored;
    if (node != node_ || cause != cause_) {
        node_ = node;
        cause_ = cause;
        returned_ = {};
    }
    JudgedRules judged{.held = {}, .failed = {}, .ignored = ignored};
    // A node that adopts a term and steps down judges the rule only once for both events.
    const bool returned_before = deed.kind == NodeEventKind::StepsDown && returned_.contains(by);
    if (!returned_before) (deed.held ? judged.held : judged.failed).insert(by);
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (ignored.empty()) break;
        if (!ignored.contains(rule.rule) || rule.rule == by) continue;
        // A guard that was ignored would have stopped the node, an ignored trigger would have made it act.
        (rule.kind == raft::RuleKind::Guard ? judged.failed : judged.held).insert(rule.rule);
    }
    returned_.insert_all(judged.all());
    if (!engine_) return judged;
    if (answers_successor(node, deed)) judged.held.insert(Rule::AnswerSuccessor);
    const RuleSet passed = passed_before(deed.kind, by).without(returned_);
    judged.held.insert_all(passed);
    returned_.insert_all(passed);
    return judged;
}

} // namespace sim
