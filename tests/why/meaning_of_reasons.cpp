#include "raft/core/message.h"
#include "raft/sim/logs.h"
#include "tests/why/meaning.h"

namespace why_tests {
namespace {

using raft::Message;
using raft::NodeEventKind;
using sim::MessageEvent;
using why::Condition;
using why::Hindrance;
using why::Need;
using why::Without;

// Checks the reason given for why the leader does not count a node's copy of an entry.
class CopyChecker {
  public:
    CopyChecker(const Moment& moment, NodeId leader, NodeId follower, raft::Index index)
        : moment_(moment), leader_(leader), follower_(follower), index_(index) {}

    std::string objection(Hindrance hindrance) const {
        if (!why::passes(hindrance) && follower_ != leader_ && is_counted_later()) return "and yet it is counted";
        const raft::Log& leader_log = moment_.server(leader_).node.log;
        const sim::EntryId entry{index_, leader_log.term_at(index_)};
        const bool has_entry = contains_entry(moment_.server(follower_).node.log, entry);
        const bool on_disk = contains_entry(moment_.server(follower_).disk.log, entry);
        const auto carries = [this](const Message& message) { return carries_entry(message); };
        const auto answers = [this](const Message& message) { return is_reply(message); };
        const auto either = [this](const Message& message) { return carries_entry(message) || is_reply(message); };
        switch (hindrance) {
            case Hindrance::Disk:
                return unless(moment_.waits_for_disk(answers) || (has_entry && !on_disk), "nothing waits for its disk");
            case Hindrance::InFlight: return unless(moment_.is_in_flight(either), "nothing is on the way");
            case Hindrance::IsThere: return unless(moment_.has_arrived(either), "nothing has arrived");
            case Hindrance::SendersDisk: return unless(moment_.waits_for_disk(carries), "nothing waits for that disk");
            case Hindrance::Unknown: return unless(on_disk, "it does not store it");
            case Hindrance::ToBeSent: {
                const bool may_end = moment_.is_changing_members() || moment_.server(leader_).paused ||
                                     moment_.has_node_event(When::Later, [this](const Moment::EventRecord& event) {
                                         return event.node == leader_ && event.kind == NodeEventKind::StepsDown;
                                     });
                if (has_entry) return "it has it";
                if (may_end) return {};
                if (moment_.is_in_flight(carries)) return "it has been sent";
                return unless(moment_.has_message_event(When::Later, MessageEvent::Kind::Sent, carries),
                              "it is never sent");
            }
            case Hindrance::EarlierTerm:
                return unless(moment_.term(follower_) < moment_.term(leader_), "it is in no earlier term");
            case Hindrance::Leads: return unless(moment_.leads(follower_), "it does not lead");
            case Hindrance::NotCounted:
            case Hindrance::RefusesAll:
            case Hindrance::NothingSent:
            case Hindrance::RuleOff:
                return unless(!moment_.now().config.options.disabled_rules.empty(), "no rule is switched off");
            default: return "this is no reason for a missing copy";
        }
    }

  private:
    bool carries_entry(const Message& message) const {
        const auto sent = raft::entries_sent_by(message.body);
        return sent && message.from == leader_ && message.to == follower_ && sent->prev_index < index_ &&
               sent->last_index() >= index_;
    }
    bool is_reply(const Message& message) const {
        return message.from == follower_ && message.to == leader_ &&
               raft::acknowledged_by(message.body).value_or(0) >= index_;
    }
    bool is_counted_later() const {
        return moment_.has_node_event(When::Later, [this](const Moment::EventRecord& event) {
            return event.kind == NodeEventKind::MatchAdvances && event.node == leader_ && event.peer == follower_ &&
                   event.index >= index_ && event.term == moment_.term(leader_);
        });
    }

    const Moment& moment_;
    NodeId leader_;
    NodeId follower_;
    raft::Index index_;
};

// Checks the reason given for why the candidate does not have a node's vote.
class VoteChecker {
  public:
    VoteChecker(const Moment& moment, NodeId candidate, NodeId voter)
        : moment_(moment), candidate_(candidate), voter_(voter), term_(moment.term(candidate)) {}

    std::string objection(Hindrance hindrance) const {
        const sim::Server& voter = moment_.server(voter_);
        const auto answers = [this](const Message& message) { return is_reply(message); };
        const auto either = [this](const Message& message) { return is_request(message) || is_reply(message); };
        const auto happens_later = [this](auto predicate) { return moment_.has_node_event(When::Later, predicate); };
        using Kind = MessageEvent::Kind;
        switch (hindrance) {
            case Hindrance::InFlight: return unless(moment_.is_in_flight(either), "nothing is on the way");
            case Hindrance::IsThere: return unless(moment_.has_arrived(either), "nothing has arrived");
            case Hindrance::Lost: {
                const bool lost = moment_.has_message_event(When::Before, Kind::Lost, either) ||
                                  moment_.has_message_event(When::Later, Kind::Lost, either) || voter.up_since > 0;
                return unless(lost, "nothing was lost");
            }
            case Hindrance::OtherVote: {
                const bool voted = voter.node.current_term >= term_ && voter.node.voted_for != raft::kNobody &&
                                   voter.node.voted_for != candidate_;
                const bool refused = moment_.has_node_event(When::Before, [this](const Moment::EventRecord& event) {
                    return event.kind == NodeEventKind::RefusesVote && event.node == voter_ && event.peer == candidate_;
                });
                return unless(voted || refused, "it has voted for no other");
            }
            case Hindrance::OtherAsks:
                return unless(happens_later([this](const Moment::EventRecord& event) {
                                  const bool votes =
                                      event.kind == NodeEventKind::GrantsVote && event.peer != candidate_;
                                  return event.node == voter_ && (votes || event.kind == NodeEventKind::StartsElection);
                              }),
                              "it votes for no other");
            case Hindrance::NewerLog: {
                const auto end = [](const raft::Log& log) { return std::pair(log.last_term(), log.last_index()); };
                const bool newer = end(voter.node.log) > end(moment_.server(candidate_).node.log);
                return unless(newer, "its log is not newer");
            }
            case Hindrance::TooLate: {
                const bool counted = happens_later([this](const Moment::EventRecord& event) {
                    return event.kind == NodeEventKind::CountsVote && event.node == candidate_ &&
                           event.peer == voter_ && event.term == term_;
                });
                if (counted) return "it is counted in time";
                return unless(moment_.has_message_event(When::Later, Kind::Delivered, either), "no late answer comes");
            }
            case Hindrance::Disk: {
                const bool written = voter.disk.current_term == term_ && voter.disk.voted_for == candidate_;
                const bool is_own_unwritten_vote = voter_ == candidate_ && !written;
                return unless(is_own_unwritten_vote || moment_.waits_for_disk(answers), "nothing waits for its disk");
            }
            case Hindrance::SendersDisk:
                return unless(moment_.waits_for_disk([this](const Message& message) { return is_request(message); }),
                              "nothing waits for that disk");
            case Hindrance::SlowDisk: return unless(voter_ == candidate_, "it is another node's disk");
            case Hindrance::HearsLeader: {
                const sim::Time recent = moment_.now().config.timing.election.max * 100 / voter.clock_percent;
                return unless(moment_.now().now - voter.timer_armed <= recent, "it heard none for long");
            }
            case Hindrance::Leads: return unless(moment_.leads(voter_), "it does not lead");
            default: return {};
        }
    }

  private:
    bool is_request(const Message& message) const {
        return message.from == candidate_ && message.to == voter_ && message.term == term_ &&
               std::holds_alternative<raft::RequestVote>(message.body);
    }
    bool is_reply(const Message& message) const {
        return message.from == voter_ && message.to == candidate_ && message.term >= term_ &&
               std::holds_alternative<raft::RequestVoteReply>(message.body);
    }

    const Moment& moment_;
    NodeId candidate_;
    NodeId voter_;
    raft::Term term_;
};

} // namespace

std::string objection_to(const Without& stated, const Condition& condition, const Moment& moment) {
    const NodeId node = stated.node;
    const NodeId other = condition.node == node ? condition.peer : condition.node;
    if (node >= moment.now().node_count()) return {}; // The reason is not about a particular node.
    const bool linked = other < moment.now().node_count();
    const auto loses_all = [&](NodeId from, NodeId to) {
        return moment.now().network.link(from, to).loss_percent == 100;
    };
    const bool later = linked && moment.term(node) > moment.term(other);
    if (stated.link == Hindrance::Cut && linked && !moment.is_cut(other, node)) return "its link is not cut";
    switch (stated.by) {
        case Hindrance::Stopped: return unless(!moment.server(node).up, "it runs");
        case Hindrance::Paused: return unless(moment.server(node).up && moment.server(node).paused, "it is not paused");
        case Hindrance::Cut: return unless(!linked || moment.is_cut(other, node), "no link is cut");
        case Hindrance::Lossy:
            return unless(!linked || loses_all(other, node) || loses_all(node, other), "its link does not lose all");
        case Hindrance::CutLater: return unless(moment.is_cut(other, node) && later, "it is not cut off or not later");
        case Hindrance::LaterTerm: return unless(later, "it is in no later term");
        default: break;
    }
    switch (condition.need) {
        case Need::StoredByMajority:
            return CopyChecker(moment, condition.node, node, condition.index).objection(stated.by);
        case Need::HasVotes: return VoteChecker(moment, condition.node, node).objection(stated.by);
        case Need::IsAsked: return VoteChecker(moment, condition.peer, node).objection(stated.by);
        default: return {};
    }
}

} // namespace why_tests
