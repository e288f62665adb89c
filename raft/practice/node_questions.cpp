// The cases of the questions about what one node does with a message. Each plays a run up to that message, so correct
// Raft reaches the state that it shows. A case returns nullopt if its random draws do not give the wanted answer.
#include <algorithm>

#include "raft/explore/staging.h"
#include "raft/practice/question_generators.h"

namespace practice::inline abi::detail {
namespace {

using raft::NodeSet;
using raft::Rule;
using MessageNumber = std::uint32_t; // see explore::Move
using MoveKind = explore::Move::Kind;

constexpr NodeId kLeader = 0;   // the student, as a leader
constexpr NodeId kReceiver = 2; // the student, as a follower
constexpr NodeSet kEveryNode = NodeSet::first(5);
constexpr NodeSet kFollowers = kEveryNode.without({kLeader});
constexpr NodeSet kSenders = kEveryNode.without({kReceiver});
constexpr std::size_t kLongestLog = 6; // the length of the longest log that reachable_logs() returns
constexpr std::size_t kAllEntries = 0; // a value of max_entries: messages have no limit

sim::Config in_manual_mode(sim::Config config) {
    config.time_mode = sim::TimeMode::Manual;
    return config;
}

// A run in which a message arrives only if the case delivers it.
class Script {
  public:
    explicit Script(sim::Config config)
        : config_(in_manual_mode(std::move(config))), player_(sim::make_world(config_)) {}

    const raft::Node& node(NodeId id) const { return player_.world().servers[id].node; }
    const raft::Message& message(MessageNumber number) const { return player_.find_message(number)->message; }

    void apply(const sim::Input& input) { player_.apply(input); }
    void play(MoveKind kind, NodeId id, Index times = 1) {
        for (; times > 0; --times)
            move({.kind = kind, .node = id});
    }

    // Fires the sender's timer, and returns the number of its newest RequestVote or AppendEntries for `to`.
    MessageNumber send(NodeId from, NodeId to, Index times = 1) {
        play(MoveKind::FireTimer, from, times);
        return newest_for(to);
    }

    // If the message is a request, the result is the number of its reply.
    MessageNumber deliver(MessageNumber number, bool keeps_copy = false) {
        move({.kind = MoveKind::Deliver, .node = message(number).to, .message = number}, keeps_copy);
        return player_.message_count() - 1;
    }

    // Delivers the leader's next AppendEntries to the follower. The reply stays in flight.
    MessageNumber reply_of(NodeId follower, NodeId leader = kLeader) { return deliver(send(leader, follower)); }

    // Requires a node that can win.
    void elect(NodeId id, Index timeouts = 1) {
        play(MoveKind::FireTimer, id, timeouts);
        for (NodeId voter = 0; node(id).role != raft::Role::Leader; ++voter) {
            if (voter == id || !node(id).configuration.contains(voter)) continue;
            const MessageNumber reply = deliver(newest_for(voter));
            deliver(reply);
        }
    }

    void replicate(NodeSet followers, NodeId leader = kLeader) {
        const Index last = node(leader).log.last_index();
        for (NodeId id = 0; id < raft::kMaxNodes; ++id) {
            while (followers.contains(id) && node(leader).match_index[id] < last)
                deliver(reply_of(id, leader));
        }
    }

    // Ends the run with this message, if the question about it has the wanted answer.
    std::optional<Quiz> ask(Quiz::Kind kind, MessageNumber number, const Wanted& wanted) {
        Quiz quiz = quiz_about(kind, node(message(number).to), message(number));
        if (quiz.correct != wanted.answer) return std::nullopt;
        for (MessageNumber other = 0; other < player_.message_count(); ++other) {
            if (other != number) player_.play({.kind = MoveKind::Drop, .message = other});
        }
        // The icons of the lost messages fade meanwhile.
        player_.wait(sim::kSecond);
        const sim::Time now = player_.world().now;
        player_.wait(explore::kTimeBetweenMoves);
        deliver(number);
        player_.wait(explore::kTimeBetweenMoves);
        quiz.scenario = explore::continued({.config = config_}, player_);
        quiz.scenario->now = now;
        return quiz;
    }

  private:
    void move(const explore::Move& move, bool keeps_copy = false) {
        player_.wait(sim::kMillisecond);
        player_.play(move, {}, keeps_copy);
    }

    MessageNumber newest_for(NodeId to) const {
        MessageNumber number = player_.message_count() - 1;
        while (player_.find_message(number) == nullptr || message(number).to != to)
            --number;
        return number;
    }

    sim::Config config_;
    explore::MovePlayer player_;
};

// Random logs, and two random nodes other than the student's: the sender of the message, and a third node.
struct Peers {
    explicit Peers(Draws& draws)
        : logs(reachable_logs(draws)),
          sender(draws.node_of(kSenders)),
          third(draws.node_of(kSenders.without({sender}))) {}

    const Terms& student_log() const { return logs[kReceiver].terms; }
    const Terms& sender_log() const { return logs[sender].terms; }
    Index shared() const { return common_prefix_length(student_log(), sender_log()); }
    bool is_up_to_date(NodeId node) const { return gets_vote(logs[node].terms, student_log()); }
    bool sender_can_lead() const {
        return sender_log().size() < kLongestLog && is_majority(logs, voters_of(logs, sender));
    }

    Logs logs;
    NodeId sender;
    NodeId third;
};

std::optional<Quiz> vote_by_logs(const Peers& peers, const Wanted& wanted) {
    if (peers.is_up_to_date(peers.sender) != wanted.is_yes()) return std::nullopt;
    Script script(cluster_with(peers.logs));
    return script.ask(Quiz::Kind::Vote, script.send(peers.sender, kReceiver), wanted);
}

// The sender is elected, and appends an entry.
Script led_by_sender(const Peers& peers, std::size_t max_entries, Index timeouts = 1) {
    sim::Config config = cluster_with(peers.logs);
    config.timing.max_entries = static_cast<std::uint32_t>(max_entries);
    Script script(std::move(config));
    script.elect(peers.sender, timeouts);
    script.play(MoveKind::Write, peers.sender);
    return script;
}

// Lets the leader back up, and returns its first AppendEntries with at most this prevLogIndex.
MessageNumber probe_at(Script& script, const Peers& peers, Index index) {
    while (script.node(peers.sender).next_index[kReceiver] > index + 1)
        script.deliver(script.reply_of(kReceiver, peers.sender));
    return script.send(peers.sender, kReceiver);
}

// Asks about an AppendEntries with the entries after `previous`, up to `last`. Raft allows any such slice, but the
// simulated leader never sends this one, so the question has no run.
Quiz ask_about_slice(Quiz::Kind kind, const Script& script, const Peers& peers, Index previous, Index last) {
    const raft::Node& leader = script.node(peers.sender);
    const raft::AppendEntries request{previous, leader.log.term_at(previous), leader.commit_index,
                                      leader.log.slice(previous + 1, last)};
    return quiz_about(kind, script.node(kReceiver), {leader.id, kReceiver, 0, leader.current_term, request});
}

// Asks what the leader does after a rejection. It uses only follower logs that are long enough for the simulated leader
// to back up by exactly one entry, as in Figure 2.
std::optional<Quiz> rejection_quiz(Draws& draws, const Wanted& wanted, Quiz::Kind kind) {
    const Logs logs = reachable_logs(draws);
    const NodeId follower = draws.node_of(kFollowers);
    const Terms& leader_log = logs[kLeader].terms;
    const auto shared = static_cast<std::size_t>(common_prefix_length(leader_log, logs[follower].terms));
    const std::size_t max_rejected = std::min(leader_log.size(), logs[follower].terms.size() + 1);
    if (shared >= max_rejected || !electable_nodes(logs).contains(kLeader)) return std::nullopt;
    const std::size_t rejected = draws.between(shared + 1, max_rejected); // the prevLogIndex that is rejected
    // The answer is the term at index `rejected - 1`. The term at `rejected` must differ, so that a student who
    // confuses them is wrong. Indexes count from 1, and the vector from 0.
    if (kind == Quiz::Kind::RetryTerm) {
        if (leader_log[rejected - 2] != wanted.number()) return std::nullopt;
        if (leader_log[rejected - 1] == wanted.number()) return std::nullopt;
    }
    Script script(cluster_with(logs));
    script.elect(kLeader);
    if (leader_log.size() < kLongestLog) script.play(MoveKind::Write, kLeader, draws.below(2));
    while (script.node(kLeader).next_index[follower] > rejected + 1)
        script.deliver(script.reply_of(follower));
    if (script.node(kLeader).next_index[follower] != rejected + 1) return std::nullopt;
    // Two timeouts put the follower into a later term, so that the leader steps down.
    if (wanted.answer == "no") script.play(MoveKind::FireTimer, follower, 2);
    return script.ask(kind, script.reply_of(follower), wanted);
}

// All members have the same log of this length.
sim::Config agreeing_cluster(Draws& draws, std::size_t length, NodeSet members = kEveryNode) {
    Terms terms;
    for (Term term = 1; terms.size() < length; term += draws.below(2))
        terms.push_back(term);
    sim::Config config = cluster_with(Logs(static_cast<std::size_t>(members.size()), {terms}));
    config.options.nodes = static_cast<std::uint8_t>(kEveryNode.size());
    config.disks.resize(config.options.nodes);
    if (members != kEveryNode) config.options.initial_members = members;
    return config;
}

// The student is elected, and commits one entry on all members.
Script led_by_student(Draws& draws, sim::Config config) {
    Script script(std::move(config));
    script.elect(kLeader, draws.between(1, 2));
    script.play(MoveKind::Write, kLeader);
    script.replicate(script.node(kLeader).configuration.members);
    return script;
}

// A candidate deposes the student, who keeps the commit index and wins the next term.
void elect_again(Script& script) {
    script.deliver(script.send(kReceiver, kLeader));
    script.elect(kLeader);
}

// The leader appends entries up to `last`, and the followers acknowledge random prefixes of its log. One reply arrives
// late, and the question asks for the commit index after it.
std::optional<Quiz> commit_quiz(Draws& draws, const Wanted& wanted, Script& script, std::size_t last) {
    const auto first = static_cast<std::size_t>(script.node(kLeader).log.last_index());
    const NodeId late_follower = draws.node_of(kFollowers);
    std::array<Index, kEveryNode.size()> stored{}; // by follower: the last index that it will acknowledge
    for (NodeId id = 1; id < stored.size(); ++id) {
        const bool gets_nothing_new = id != late_follower && draws.below(3) == 0;
        stored[id] = gets_nothing_new ? first : draws.between(first, last);
    }
    // One follower stays silent: an entry that every node stores could be committed whatever its term (§5.4.2).
    stored[draws.node_of(kFollowers.without({late_follower}))] = 0;
    MessageNumber reply = 0;
    for (Index length = first; length <= last; ++length) {
        if (length > first) script.play(MoveKind::Write, kLeader);
        for (NodeId id = 1; id < stored.size(); ++id) {
            if (stored[id] == length && id != late_follower) script.replicate({id});
        }
        if (stored[late_follower] == length) reply = script.reply_of(late_follower);
    }
    if (stored[late_follower] <= script.node(kLeader).commit_index) return std::nullopt;
    return script.ask(Quiz::Kind::Commit, reply, wanted);
}

Script reading_cluster(Draws& draws) {
    sim::Config config = agreeing_cluster(draws, draws.below(3));
    config.options.extensions = {Rule::ReadIndex};
    config.timing.max_entries = 1;
    return led_by_student(draws, std::move(config));
}

// The leader has appended the configuration entry. With the reply, at least `min_copies` nodes are known to store it.
std::optional<Quiz> change_quiz(Draws& draws, const Wanted& wanted, NodeSet old_members,
                                const sim::ChangeMembers& change, std::size_t min_copies) {
    Script script = led_by_student(draws, agreeing_cluster(draws, draws.between(1, 3), old_members));
    script.apply(change);
    script.replicate(change.members.without(old_members));
    const raft::Node& leader = script.node(kLeader);
    const Index entry = leader.configuration_index;
    NodeSet waiting = change.members.union_with(leader.configuration.old_members).without({kLeader});
    // Two of the copies are those of the leader and of the follower whose reply the question is about.
    for (std::size_t copies = draws.between(min_copies, min_copies + 1); copies > 2; --copies) {
        const NodeId follower = draws.node_of(waiting);
        waiting.remove(follower);
        script.replicate({follower});
        if (leader.commit_index >= entry) return std::nullopt;
    }
    return script.ask(Quiz::Kind::Quorum, script.reply_of(draws.node_of(waiting)), wanted);
}

} // namespace

// --- RequestVote ---

// A candidate with an outdated log has raised the student's term without getting the vote.
std::optional<Quiz> vote_term(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    if (!peers.is_up_to_date(peers.sender) || peers.is_up_to_date(peers.third)) return std::nullopt;
    Script script(cluster_with(peers.logs));
    script.deliver(script.send(peers.third, kReceiver, draws.between(2, 3)));
    const MessageNumber request = script.send(peers.sender, kReceiver, draws.between(1, 3));
    return script.ask(Quiz::Kind::Vote, request, wanted);
}

// The student has voted: for another node in this term, for another in an earlier term, or for the same node.
std::optional<Quiz> vote_once(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    if (!peers.is_up_to_date(peers.sender) || !peers.is_up_to_date(peers.third)) return std::nullopt;
    Script script(cluster_with(peers.logs));
    const bool is_repeated = wanted.is_yes() && wanted.has_trap;
    const bool is_in_later_term = wanted.is_yes() && !is_repeated;
    const MessageNumber request = script.send(peers.sender, kReceiver, is_in_later_term ? 2 : 1);
    if (is_repeated) {
        script.deliver(request, /*keeps_copy=*/true);
    } else {
        script.deliver(script.send(peers.third, kReceiver));
    }
    return script.ask(Quiz::Kind::Vote, request, wanted);
}

std::optional<Quiz> vote_length(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    return peers.student_log().back() == peers.sender_log().back() ? vote_by_logs(peers, wanted) : std::nullopt;
}

// The lengths alone would give the wrong answer.
std::optional<Quiz> vote_last_term(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    const bool is_shorter = peers.sender_log().size() < peers.student_log().size();
    if (is_shorter != wanted.is_yes()) return std::nullopt;
    return vote_by_logs(peers, wanted);
}

// --- AppendEntries ---

std::optional<Quiz> append_term(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    if (!peers.sender_can_lead() || peers.student_log() != peers.sender_log()) return std::nullopt;
    Script script = led_by_sender(peers, kAllEntries, draws.between(1, 2));
    script.deliver(script.send(peers.third, kReceiver, draws.between(1, 2)));
    return script.ask(Quiz::Kind::Accept, script.send(peers.sender, kReceiver), wanted);
}

std::optional<Quiz> append_gap(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    if (!peers.sender_can_lead() || peers.shared() < peers.student_log().size()) return std::nullopt;
    Script script = led_by_sender(peers, kAllEntries);
    const Index max_previous = wanted.is_yes() ? peers.shared() : kMaxEntries;
    return script.ask(Quiz::Kind::Accept, probe_at(script, peers, max_previous), wanted);
}

std::optional<Quiz> append_match(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    if (!peers.sender_can_lead() || !has_conflict(peers.student_log(), peers.sender_log())) return std::nullopt;
    Script script = led_by_sender(peers, /*max_entries=*/2);
    const Index previous = wanted.is_yes() ? peers.shared() : peers.shared() + 1;
    return script.ask(Quiz::Kind::Accept, probe_at(script, peers, previous), wanted);
}

// A message that fails the consistency check removes nothing.
std::optional<Quiz> remove_conflict(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    const bool is_rejected = wanted.number() == 0;
    if (!peers.sender_can_lead() || !has_conflict(peers.student_log(), peers.sender_log())) return std::nullopt;
    if (!is_rejected && peers.shared() + 1 != wanted.number()) return std::nullopt;
    Script script = led_by_sender(peers, /*max_entries=*/2);
    const Index previous = is_rejected ? peers.shared() + 1 : peers.shared();
    return script.ask(Quiz::Kind::Truncate, probe_at(script, peers, previous), wanted);
}

// The message begins with entries that the student has.
std::optional<Quiz> remove_overlap(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    const Index shared = peers.shared();
    const bool conflicts = wanted.number() > 0;
    if (!peers.sender_can_lead() || shared < 2 || shared == peers.student_log().size()) return std::nullopt;
    if (conflicts && shared + 1 != wanted.number()) return std::nullopt;
    const Index previous = draws.between(1, static_cast<std::size_t>(shared) - 1);
    const Index last = conflicts ? peers.sender_log().size() + 1 : shared;
    return ask_about_slice(Quiz::Kind::Truncate, led_by_sender(peers, kAllEntries), peers, previous, last);
}

// The message ends before the student's log does. It conflicts, or later messages have overtaken it.
std::optional<Quiz> remove_late(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    const Index end = peers.shared() + 1;
    // No conflict can shorten a log to the greatest length, so that answer needs a late message.
    const bool is_late = wanted.has_trap || wanted.number() == kLongestLog;
    const bool fits = is_late ? peers.sender_log().size() + 1 == wanted.number() && end < wanted.number()
                              : end == wanted.number() && end < peers.student_log().size();
    if (!fits || !peers.sender_can_lead()) return std::nullopt;
    Script script = led_by_sender(peers, /*max_entries=*/1);
    const MessageNumber request = probe_at(script, peers, peers.shared());
    if (is_late) script.replicate({kReceiver}, peers.sender);
    return script.ask(Quiz::Kind::Length, request, wanted);
}

// The message ends before leaderCommit or after it, or is rejected.
std::optional<Quiz> follow_commit(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    const bool is_rejected = wanted.number() == 0;
    // The new commit index is limited by the message's last index in the trap, and by leaderCommit otherwise.
    const Index limit = (wanted.has_trap ? peers.shared() : peers.sender_log().size()) + 1;
    if (!peers.sender_can_lead() || (!is_rejected && limit != wanted.number())) return std::nullopt;
    if ((is_rejected || wanted.has_trap) && peers.shared() == peers.sender_log().size()) return std::nullopt;
    Script script = led_by_sender(peers, wanted.has_trap ? 1 : kAllEntries);
    script.replicate(kSenders.without({peers.third}), peers.sender);
    if (!wanted.has_trap) script.play(MoveKind::Write, peers.sender);
    return script.ask(Quiz::Kind::Commit, probe_at(script, peers, is_rejected ? kMaxEntries : peers.shared()), wanted);
}

// The student has entries after those that the message confirms, and leaderCommit reaches them.
std::optional<Quiz> follow_heartbeat(Draws& draws, const Wanted& wanted) {
    const Peers peers(draws);
    const Index shared = peers.shared();
    if (shared != wanted.number() || shared == peers.student_log().size() || !peers.sender_can_lead())
        return std::nullopt;
    Script script = led_by_sender(peers, kAllEntries);
    script.replicate(kSenders.without({peers.third}), peers.sender);
    return ask_about_slice(Quiz::Kind::Commit, script, peers, wanted.has_trap ? shared - 1 : shared, shared);
}

// --- A leader gets a rejection ---

std::optional<Quiz> retry_index(Draws& draws, const Wanted& wanted) {
    return rejection_quiz(draws, wanted, Quiz::Kind::RetryIndex);
}

std::optional<Quiz> retry_term(Draws& draws, const Wanted& wanted) {
    return rejection_quiz(draws, wanted, Quiz::Kind::RetryTerm);
}

std::optional<Quiz> retry_entries(Draws& draws, const Wanted& wanted) {
    return rejection_quiz(draws, wanted, Quiz::Kind::RetryEntries);
}

std::optional<Quiz> retry_or_step_down(Draws& draws, const Wanted& wanted) {
    return rejection_quiz(draws, wanted, Quiz::Kind::Retry);
}

// --- A leader commits ---

std::optional<Quiz> commit_majority(Draws& draws, const Wanted& wanted) {
    const std::size_t length = draws.below(std::min<std::size_t>(wanted.number(), 3));
    Script script = led_by_student(draws, agreeing_cluster(draws, length));
    return commit_quiz(draws, wanted, script, draws.between(5, 6));
}

// A majority stores uncommitted entries of an earlier term. In the trap, it stores none of the leader's term.
std::optional<Quiz> commit_old_term(Draws& draws, const Wanted& wanted) {
    const std::size_t committed = wanted.has_trap ? wanted.number() : draws.between(1, wanted.number() - 2);
    const std::size_t last_of_old_term = committed + (committed < 4 ? draws.between(1, 2) : 1);
    Script script = led_by_student(draws, agreeing_cluster(draws, committed - 1));
    script.play(MoveKind::Write, kLeader, last_of_old_term - committed);
    for (NodeId follower = 1; kFollowers.contains(follower); ++follower)
        script.reply_of(follower); // never delivered, so the entries stay uncommitted
    elect_again(script);
    std::optional<Quiz> quiz =
        commit_quiz(draws, wanted, script, std::max<std::size_t>(last_of_old_term + 1, kLongestLog));
    return quiz && quiz->node.commit_index == committed ? quiz : std::nullopt;
}

// --- A leader answers a read ---

// The read needs replies from two followers. The question is about the first reply, or about a second one, which may
// come from the same follower.
std::optional<Quiz> read_majority(Draws& draws, const Wanted& wanted) {
    Script script = reading_cluster(draws);
    script.play(MoveKind::Read, kLeader);
    if (wanted.is_yes() || wanted.has_trap) script.deliver(script.reply_of(draws.node_of(kFollowers)));
    return script.ask(Quiz::Kind::Read, script.reply_of(draws.node_of(kFollowers)), wanted);
}

// An uncommitted write does not delay the read, but a reply to an earlier message does not count.
std::optional<Quiz> read_late_reply(Draws& draws, const Wanted& wanted) {
    Script script = reading_cluster(draws);
    const NodeId follower = draws.node_of(kFollowers);
    const MessageNumber earlier = script.reply_of(follower);
    script.play(MoveKind::Read, kLeader);
    script.deliver(script.reply_of(draws.node_of(kFollowers.without({follower}))));
    const MessageNumber reply = wanted.is_yes() ? script.reply_of(follower) : earlier;
    script.play(MoveKind::Write, kLeader, draws.below(3));
    return script.ask(Quiz::Kind::Read, reply, wanted);
}

// The leader commits in its term before the read arrives or not at all. In between, implementations differ.
std::optional<Quiz> read_new_leader(Draws& draws, const Wanted& wanted) {
    Script script = reading_cluster(draws);
    script.play(MoveKind::Write, kLeader);
    elect_again(script);
    script.play(MoveKind::Write, kLeader);
    const NodeId first = draws.node_of(kFollowers);
    const NodeId second = draws.node_of(kFollowers.without({first}));
    script.replicate({first});
    script.deliver(script.reply_of(second));
    if (wanted.is_yes()) script.replicate({second});
    script.play(MoveKind::Read, kLeader);
    script.deliver(script.reply_of(first));
    return script.ask(Quiz::Kind::Read, script.reply_of(second), wanted);
}

// --- A leader changes the members ---

std::optional<Quiz> single_change(Draws& draws, const Wanted& wanted) {
    const NodeSet members = NodeSet::first(static_cast<int>(draws.between(3, 4)));
    const NodeId server = draws.node_of(kEveryNode);
    const NodeSet changed = members.contains(server) ? members.without({server}) : members.union_with({server});
    return changed.size() < 3 ? std::nullopt : change_quiz(draws, wanted, members, {changed}, /*min_copies=*/2);
}

// At least three of the five nodes store the entry, so the answer depends on the separate majorities of the old and the
// new members.
std::optional<Quiz> joint_change(Draws& draws, const Wanted& wanted) {
    const NodeSet members = NodeSet::first(3);
    const NodeSet changed = kEveryNode.without(members).union_with({draws.node_of(members)});
    return change_quiz(draws, wanted, members, {.members = changed, .one_at_a_time = false}, /*min_copies=*/3);
}

} // namespace practice::inline abi::detail
