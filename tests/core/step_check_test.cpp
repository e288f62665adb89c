// Tests of the step checks. Each test injects one mistake into a correct step and expects the checks to report it.
#include "raft/step_check/step_check.h"

#include "tests/core/node_setup.h"

namespace raft::testing {
namespace {

Message message_from(NodeId from, Term term, Body body) {
    return {.from = from, .to = A, .term = term, .body = std::move(body)};
}

// Runs a step, applies `mistake` to its result, and returns the error that the checks report.
template <class Mistake>
std::string_view error_after(const Node& before, const Event& event, Mistake mistake) {
    Node after = before;
    Effects out(TraceLevel::Facts);
    step(after, event, out);
    EXPECT_EQ(step_check::check_node(before, event, after), "") << "without the mistake";
    EXPECT_EQ(step_check::check_effects(before, event, after, out), "") << "without the mistake";
    mistake(after, out);
    const std::string_view error = step_check::check_node(before, event, after);
    return error.empty() ? step_check::check_effects(before, event, after, out) : error;
}

template <class Mistake>
std::string_view error_after(const Node& before, const Message& message, Mistake mistake) {
    return error_after(before, Event{Received{message}}, mistake);
}

Node with_commit_index(Node node, Index index) {
    node.commit_index = node.last_applied = index;
    return node;
}

TEST(CheckNode, correct_steps_pass) {
    Node node = follower(1);
    receive(node, B, 2, append_entries(0, 0, 1, {1, 2}));
    receive(node, C, 3, RequestVote{2, 2});
    fire_timer(node);
    for (const NodeId voter : {B, C})
        receive(node, voter, 4, RequestVoteReply{true});
    send_request(node, 1);
    for (const NodeId follower : {B, C})
        receive(node, follower, 4, AppendEntriesReply{.success = true, .match_index = 3});
    EXPECT_EQ(node.commit_index, 3U);
}

TEST(CheckNode, forgotten_term_or_vote_is_detected) {
    const Message request = message_from(B, 3, RequestVote{});
    EXPECT_EQ(error_after(follower(3), request, [](Node& node, Effects&) { node.current_term = 2; }),
              "current_term decreased");
    Node voted = follower(3);
    voted.voted_for = C;
    EXPECT_EQ(error_after(voted, request, [](Node& node, Effects&) { node.voted_for = B; }),
              "the node voted twice in one term");
    EXPECT_EQ(error_after(voted, request, [](Node& node, Effects&) { node.voted_for = kNobody; }),
              "the node voted twice in one term");
}

TEST(CheckNode, vote_for_a_shorter_log_is_detected) {
    EXPECT_EQ(error_after(follower(3, {1, 1}), message_from(B, 3, RequestVote{1, 1}),
                          [](Node& node, Effects&) { node.voted_for = B; }),
              "the node voted for a candidate whose log is behind, or refused one whose log is up to date");
}

TEST(CheckNode, leader_without_a_majority_is_detected) {
    EXPECT_EQ(error_after(candidate(3), message_from(B, 3, RequestVoteReply{true}),
                          [](Node& node, Effects&) { node = leader(3); }),
              "the node became leader without a majority of votes");
}

TEST(CheckNode, leader_that_removes_an_entry_is_detected) {
    EXPECT_EQ(error_after(leader(3, {1, 3}), message_from(B, 3, AppendEntriesReply{.success = true, .match_index = 1}),
                          [](Node& node, Effects&) { node.log.remove_from(2); }),
              "a leader overwrote or removed its own entries");
}

TEST(CheckNode, decreasing_commit_index_is_detected) {
    EXPECT_EQ(error_after(with_commit_index(follower(1, {1, 1}), 2), message_from(B, 1, append_entries(0, 0, 3, {1})),
                          [](Node& node, Effects&) { node.commit_index = 1; }),
              "commit_index decreased");
}

TEST(CheckNode, commit_index_beyond_what_the_leader_sent_is_detected) {
    EXPECT_EQ(error_after(follower(1, {1, 1}), message_from(B, 1, append_entries(0, 0, 2, {1})),
                          [](Node& node, Effects&) { node.commit_index = node.last_applied = 2; }),
              "a follower did not advance commit_index to min(leader_commit, last new entry)");
}

TEST(CheckNode, commit_of_entry_from_earlier_term_is_detected) {
    Node leader_with_old_entry = leader(3, {1});
    leader_with_old_entry.match_index[B] = 1;
    EXPECT_EQ(
        error_after(leader_with_old_entry, message_from(C, 3, AppendEntriesReply{.success = true, .match_index = 1}),
                    [](Node& node, Effects&) { node.commit_index = node.last_applied = 1; }),
        "a leader committed by counting an entry of another term");
}

TEST(CheckNode, commit_without_majority_is_detected) {
    EXPECT_EQ(error_after(leader(3, {3}), message_from(B, 3, AppendEntriesReply{.success = true, .match_index = 1}),
                          [](Node& node, Effects&) { node.commit_index = node.last_applied = 1; }),
              "a leader committed an entry that no majority stores");
}

TEST(CheckNode, match_index_that_decreases_or_is_set_by_a_rejection_is_detected) {
    Node informed_leader = leader(3, {3, 3});
    informed_leader.match_index[B] = 2;
    informed_leader.next_index[B] = 3;
    EXPECT_EQ(error_after(informed_leader, message_from(B, 3, AppendEntriesReply{.success = true, .match_index = 1}),
                          [](Node& node, Effects&) { node.match_index[B] = 1; }),
              "match_index decreased within a leader's term");
    EXPECT_EQ(
        error_after(leader(3, {3, 3}),
                    message_from(B, 3, AppendEntriesReply{.success = false, .prev_log_index = 2, .last_log_index = 1}),
                    [](Node& node, Effects&) { node.match_index[B] = 1; }),
        "match_index is not what this follower acknowledged in this term");
}

TEST(CheckNode, removal_of_matching_entries_is_detected) {
    EXPECT_EQ(error_after(follower(1, {1, 1, 1}), message_from(B, 1, append_entries(1, 1, 0, {1, 1})),
                          [](Node& node, Effects&) { node.log.remove_from(3); }),
              "matching entries were removed, or conflicting ones kept");
}

TEST(CheckNode, removal_of_committed_entry_is_detected) {
    EXPECT_EQ(
        error_after(with_commit_index(follower(2, {1, 1}), 2), message_from(B, 2, append_entries(2, 1, 2, {1, 1})),
                    [](Node& node, Effects&) { node.log.remove_from(2); }),
        "a committed entry was removed");
}

TEST(CheckNode, log_that_changed_without_a_request_is_detected) {
    EXPECT_EQ(error_after(follower(1), message_from(B, 1, RequestVote{}),
                          [](Node& node, Effects&) { node.log.append(entry_of(1, 1)); }),
              "the log changed without a cause");
}

TEST(CheckNode, pending_request_without_its_entry_is_detected) {
    Node former_leader = follower(2, {1});
    former_leader.pending_requests.push_back({1, 0, 0});
    EXPECT_EQ(error_after(former_leader, message_from(B, 2, append_entries(0, 0, 0, {2})),
                          [](Node& node, Effects&) {
                              node.pending_requests.push_back({1, kClient, 1});
                          }),
              "a pending request is not in the log");
}

TEST(CheckNode, checks_that_require_a_disabled_rule_are_skipped) {
    Node voted = with_disabled(Rule::VoteOncePerTerm, follower(3));
    voted.voted_for = C;
    receive(voted, B, 3, RequestVote{});
    EXPECT_EQ(voted.voted_for, B);

    // Still a candidate, it learns from the leader that it is the only member.
    Node stubborn_candidate = with_disabled(Rule::FollowLeaderOfThisTerm, candidate(3));
    Log log;
    log.append({.term = 3, .command = command_of({stubborn_candidate.votes_granted, {}})});
    receive(stubborn_candidate, B, 3, AppendEntries{.entries = log.slice_from(1)});
    EXPECT_EQ(stubborn_candidate.role, Role::Candidate);
    EXPECT_EQ(stubborn_candidate.configuration.members, stubborn_candidate.votes_granted);
}

TEST(CheckEffects, change_that_is_not_persisted_is_detected) {
    EXPECT_EQ(
        error_after(follower(3), message_from(B, 3, RequestVote{}), [](Node&, Effects& out) { out.persist = false; }),
        "term, vote, log or snapshot changed but is not persisted");
}

TEST(CheckEffects, unrecorded_vote_is_detected) {
    Node voted = follower(3);
    voted.voted_for = C;
    EXPECT_EQ(error_after(voted, message_from(B, 3, RequestVote{}),
                          [](Node&, Effects& out) { out.messages[0].body = RequestVoteReply{true}; }),
              "grants a vote without recording it");
}

TEST(CheckEffects, acknowledgment_of_more_than_was_sent_is_detected) {
    EXPECT_EQ(
        error_after(follower(1, {1, 1}), message_from(B, 1, append_entries(0, 0, 0, {1})),
                    [](Node&, Effects& out) { std::get<AppendEntriesReply>(out.messages[0].body).match_index = 2; }),
        "acknowledges entries that were not sent");
}

TEST(CheckEffects, answer_to_a_client_before_its_entry_is_applied_is_detected) {
    EXPECT_EQ(error_after(leader(1), message_from(kClientSide, 0, ClientRequest{kClient, 1, {Op::Set, 5}}),
                          [](Node&, Effects& out) {
                              out.send(A, kClientSide, 1, ClientReply{.client = kClient, .request = 1});
                          }),
              "reports an unapplied request as done");
}

// A mistake that appends a configuration with these members.
auto appends_members(NodeSet members) {
    return [members](Node& node, Effects&) {
        node.log.append({node.current_term, command_of({members, {}})});
        node.match_index[A] = node.log.last_index();
    };
}

TEST(CheckNode, unsafe_configuration_entry_is_detected) {
    const Event change = MembershipChangeRequested{NodeSet{A, B, C, D}};
    EXPECT_EQ(error_after(leader(3, {3}), change, appends_members({A, B, C, D})),
              "a leader appended a configuration before committing an entry of its term");
    EXPECT_EQ(error_after(leader_with({}), change, appends_members({A, B, C})),
              "a leader appended a configuration before the previous one was committed");
    EXPECT_EQ(error_after(leader_with({}), change, appends_members({A, B})),
              "two consecutive configurations have disjoint majorities");
}

TEST(CheckNode, snapshot_with_an_uncommitted_configuration_is_detected) {
    Node node = leader_with({});
    checked_step(node, MembershipChangeRequested{NodeSet{A, B, C, D}});
    const auto mistake = [](Node& after, Effects&) {
        after.snapshot = Snapshot(after.log, 1, after.machine, {after.configuration_index, after.configuration});
    };
    EXPECT_EQ(error_after(node, Event{SnapshotRequested{}}, mistake),
              "a snapshot does not record the newest configuration that it covers");
}

TEST(CheckNode, read_that_relies_on_an_old_round_is_detected) {
    Message refusal = message_from(B, 3, AppendEntriesReply{});
    refusal.round = 9;
    EXPECT_EQ(
        error_after(leader_with({Rule::ReadIndex}), refusal, [](Node& node, Effects&) { node.reads.confirmed[B] = 9; }),
        "a round counts as confirmed without a reply to a message of this term");
    EXPECT_EQ(error_after(leader_with({Rule::ReadIndex}),
                          message_from(kClientSide, 0, ClientRequest{kClient, 1, {Op::Get, 0}}),
                          [](Node& node, Effects&) { --node.reads.waiting[0].round; }),
              "a new read relies on a round that began before it arrived");
}

TEST(CheckNode, lease_that_survives_a_transfer_is_detected) {
    EXPECT_EQ(error_after(leader_with({Rule::ReadByLease, Rule::DisregardCandidates}), Event{TransferRequested{B, 3}},
                          [](Node& node, Effects&) { node.reads.lease_revoked = false; }),
              "a leader keeps or regains its lease after sending TimeoutNow");
}

TEST(CheckNode, quorum_check_that_never_forgets_is_detected) {
    EXPECT_EQ(error_after(leader_with({Rule::CheckQuorum}), Event{TimerFired{}},
                          [](Node& node, Effects&) {
                              node.recently_active = {B, C};
                          }),
              "CheckQuorum does not count exactly the nodes that replied since its last check");
}

TEST(CheckNode, election_on_a_stale_timeout_now_is_detected) {
    EXPECT_EQ(
        error_after(follower(3), message_from(B, 2, TimeoutNow{}), [](Node& node, Effects&) { node = candidate(4); }),
        "a node started an election on a TimeoutNow from an earlier term");
}

TEST(CheckEffects, timer_that_is_not_armed_is_detected) {
    EXPECT_EQ(error_after(follower(1), message_from(B, 1, append_entries(0, 0, 0, {})),
                          [](Node&, Effects& out) { out.arm_timer = false; }),
              "does not arm its timer");
}

} // namespace
} // namespace raft::testing
