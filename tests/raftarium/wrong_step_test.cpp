// The judge of steps names what Figure 2 forbids, and accuses nothing that a correct program could have written.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "raft/core/join.h"
#include "raft/step_check/wrong_step.h"
#include "raftarium/raftarium.h"
#include "tests/raftarium/wrong_step_cases.h"

namespace {

using testing::HasSubstr;

raftarium::Verdict verdict_after_first_commit(const std::string& script) {
    return raftarium::judge_trace(tests::trace_after_first_commit(script));
}

TEST(WrongSteps, each_has_a_trace_that_names_it_first) {
    const std::vector<tests::WrongStepCase> cases = tests::wrong_step_cases();
    for (const step_check::SlipInfo& slip : step_check::all_slips()) {
        const auto found = std::ranges::find(cases, slip.id, &tests::WrongStepCase::slip);
        ASSERT_NE(found, cases.end()) << slip.id;
        const raftarium::Verdict verdict = verdict_after_first_commit(found->script);
        if (!slip.fails_check()) {
            EXPECT_THAT(raft::join(verdict.warnings, "; "), HasSubstr(std::string(found->sentence))) << verdict.text;
            continue;
        }
        if (verdict.violations.empty()) {
            ADD_FAILURE() << slip.id << ": " << verdict.text;
            continue;
        }
        const raftarium::Violation& first = verdict.violations.front();
        EXPECT_THAT(first.text, HasSubstr(std::string(found->sentence)));
        EXPECT_EQ(first.property, slip.has_rule() ? "wrong_step" : "no_progress");
        EXPECT_EQ(first.rule, slip.has_rule() ? raft::info(slip.rule).id : "");
    }
}

TEST(WrongSteps, that_lose_a_promise_also_violate_its_property) {
    const std::string restart = "event=kill node=B; event=restart node=B;";
    EXPECT_THAT(verdict_after_first_commit(restart + "B term=0 role=follower").text, HasSubstr("; terms_only_grow at"));
    EXPECT_THAT(verdict_after_first_commit(restart + "B term=1 voted_for=null").text, HasSubstr("; vote_erased at"));
}

TEST(WrongSteps, include_a_cluster_in_which_nothing_ever_happens) {
    const std::string trace =
        tests::expand_trace_script("event=cluster nodes=1; A term=0 role=follower; at=4000 event=end");
    EXPECT_THAT(raftarium::judge_trace(trace).text, HasSubstr("No node has led for 4000 ms"));
}

TEST(WrongSteps, include_an_entry_that_only_heartbeats_show_to_stay_uncommitted) {
    const std::string heartbeat = "A-B AppendEntries at=4900 term=1 leader_commit=1; at=5000 event=end";
    EXPECT_THAT(verdict_after_first_commit(std::string(tests::kCommitsWhenItSaves) + heartbeat).text,
                HasSubstr("its entry 2 of that term has stayed uncommitted"));
}

TEST(WrongSteps, include_a_lack_of_leaders_that_only_messages_show) {
    EXPECT_THAT(verdict_after_first_commit(R"(event=cluster nodes=3; A-B AppendEntries term=1; event=kill node=A
        B-C RequestVote term=2; C-B RequestVote term=2; at=5000 event=end)")
                    .text,
                HasSubstr("No node has led since"));
}

TEST(WrongSteps, come_with_their_line_and_before_the_property_that_they_break) {
    const std::string trace = "starting\n" + tests::expand_trace_script(R"(event=cluster nodes=["alpha","bravo"]
        node=alpha term=1 role=leader log=[1] commit=0; node=bravo term=1 role=follower log=[1] commit=0
        node=alpha commit=1; node=bravo log=[])");
    EXPECT_EQ(
        raftarium::judge_trace(trace).text,
        "violated: remove_conflicts at 4 ms (line 6, node bravo): bravo removed entry 1, although nothing conflicted "
        "with it (AppendEntries, rule 3); stored_by_majority at 4 ms (line 6, node bravo): it removed entry 1, "
        "which is committed");
}

TEST(WrongSteps, are_not_found_in_what_a_correct_program_may_write) {
    const std::string b_asks =
        "B term=2 role=candidate voted_for=B; B>C RequestVote term=2 last_log_index=1 last_log_term=1;";
    const std::string b_leads = b_asks + R"(C term=2 voted_for=B; C>B RequestVoteReply term=2 vote_granted=true;
                                            B role=leader commit=0 match={"A":0,"C":0};)";
    const std::string sends_to_c = "A>C AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=[1];";
    const std::string sends_second =
        "A log=[1,1] commit=1; A>B AppendEntries term=1 prev_log_index=1 prev_log_term=1 entries=[1]; B log=[1,1];";
    const std::vector<std::pair<std::string, std::string>> scripts{
        {"nothing more", ""},
        {"it refuses a fit candidate", b_asks + "C>B RequestVoteReply term=1 vote_granted=false"},
        {"the reply is written before the state",
         sends_to_c + "C>A AppendEntriesReply term=1 success=true match_index=1; C log=[1]"},
        {"the reply is written after a later step",
         sends_to_c + "C log=[1];" + b_asks + "C term=2; C>A AppendEntriesReply term=1 success=true match_index=1"},
        {"requests are handled out of order",
         b_asks + "A>C RequestVote term=1; C term=2 voted_for=B; C>B RequestVoteReply term=2 vote_granted=true"},
        {"the reply has the term from before the request",
         b_asks + "C term=2 voted_for=B; C>B RequestVoteReply term=1 vote_granted=true; B role=leader"},
        {"deliveries are written after their effects",
         "B term=2 role=candidate voted_for=B; C term=2 voted_for=B; B>C RequestVote term=2; B role=leader;"
         "C>B RequestVoteReply term=2 vote_granted=true"},
        {"the delivery has the time of its effect",
         b_asks + "C term=2 voted_for=B; C-B RequestVoteReply term=2 vote_granted=true; B at=90 role=leader;"
                  "C<B RequestVoteReply at=90 term=2 vote_granted=true"},
        {"only the deliveries of replies are written after their effects",
         b_asks + "C term=2 voted_for=B; C-B RequestVoteReply term=2 vote_granted=true; B at=90 role=leader;"
                  "C<B RequestVoteReply at=90.1 term=2 vote_granted=true"},
        {"the voter's clock is ahead, and its reply has the earlier term",
         "B term=2 role=candidate voted_for=B; B-C RequestVote term=2; C<B RequestVoteReply term=1 vote_granted=true; "
         "B role=leader;"
         "B<C RequestVote term=2; C term=2 voted_for=B; C-B RequestVoteReply term=1 vote_granted=true"},
        {"the follower's clock is ahead, and its reply has no index",
         R"(A log=[1,1] commit=1; A-B AppendEntries term=1 prev_log_index=1 entries=[1]; B<A AppendEntriesReply term=1 success=true
            A commit=2 match={"B":2,"C":0}; A<B AppendEntries term=1 prev_log_index=1 entries=[1]; B log=[1,1])"},
        {"the reply has no index",
         sends_second + R"(B>A AppendEntriesReply term=1 success=true; A commit=2 match={"B":2,"C":0})"},
        {"match is reported later",
         sends_second +
             R"(B>A AppendEntriesReply term=1 success=true match_index=2; A commit=2; A match={"B":2,"C":0})"},
        {"a rejection shows how far the logs agree",
         sends_second + R"(B>A AppendEntriesReply term=1 success=false; A commit=2 match={"B":2,"C":0})"},
        {"every server stores the old entry",
         sends_to_c + "C log=[1];" + b_leads + R"(B>A AppendEntries term=2; A term=2; B>C AppendEntries term=2
            A>B AppendEntriesReply term=2 success=true match_index=1; C>B AppendEntriesReply term=2 success=true match_index=1
            B commit=1 match={"A":1,"C":1})"},
        {"it removes early what its leader lacks",
         "A log=[1,1];" + b_leads + "B>A AppendEntries term=2; A term=2 log=[1]"},
        {"it tells a stale leader its term as etcd does",
         b_asks + "C term=2; A>C AppendEntries term=1; C>A AppendEntriesReply term=2 success=true match_index=0"},
        {"it notes the leader as its vote", b_leads + "B>A AppendEntries term=2; A term=2 voted_for=B"},
        {"one line hides a whole leadership",
         b_asks + "C term=2 voted_for=B; C>B RequestVoteReply term=2 vote_granted=true; B role=follower log=[1,2]; B-C "
                  "AppendEntries term=2"},
        {"a snapshot arrives unreported", "C snapshot=1 log=[] commit=1; A match={\"B\":1,\"C\":1}"},
        {"it lowers its commit index by rule 5", "B commit=1 applied=1; B commit=0"},
        {"a crash loses an entry that it has not acknowledged",
         sends_to_c + "C log=[1]; event=kill node=C; event=restart node=C; C term=1 log=[]"},
        {"a crash loses a term that it has sent to nobody",
         "B term=2 role=candidate voted_for=B; B-C RequestVote term=2; event=kill node=B; event=restart node=B; B "
         "term=1 voted_for=A"},
        {"a crash loses a vote that it has sent to nobody",
         b_asks +
             "C term=2; C voted_for=B; C-B RequestVoteReply term=2 vote_granted=true; event=kill node=C; event=restart "
             "node=C;"
             "C term=2 voted_for=null; A term=2 role=candidate voted_for=A; A>C RequestVote term=2; C voted_for=A"},
        {"it asks for pre-votes with the next term, and restarts",
         "B>C RequestPreVote term=2; event=kill node=B; event=restart node=B; B term=1 voted_for=A; B>C RequestPreVote "
         "term=2"},
        {"the new process repeats a reply that the old one has lost",
         sends_to_c +
             "C log=[1]; C-A AppendEntriesReply term=1 success=true match_index=1; event=kill node=C; event=restart "
             "node=C;"
             "C term=1 log=[];" +
             sends_to_c + "C log=[1]; C>A AppendEntriesReply term=1 success=true match_index=1"},
        {"it replaces an entry after a restart, and writes its reply first",
         "A log=[1,1];" + b_leads + R"(B log=[1,2]; B>A AppendEntries term=2; A term=2; event=restart node=A
            B>A AppendEntries term=2 prev_log_index=1 prev_log_term=1 entries=[2]
            A>B AppendEntriesReply term=2 success=true match_index=2; A term=2 log=[1,2])"},
        {"it omits its own vote, which is the same as in the term before",
         b_asks + "B term=3 role=candidate; B>C RequestVote term=3; B at=300 voted_for=null; B at=300 term=4"},
        {"an election is in progress at the end", "B at=4900 term=2 role=candidate; A term=2; at=5000 event=end"},
        {"only a follower reports the last commit",
         sends_second + R"(B>A AppendEntriesReply term=1 success=true match_index=2
            A>B AppendEntries term=1; B commit=2; at=5000 event=end)"},
        {"only a message reports the last commit",
         sends_second + "A-B AppendEntries term=1 leader_commit=2; at=5000 event=end"},
        {"only a message reports the victory",
         b_asks + "C term=2 voted_for=B; C>B RequestVoteReply term=2 vote_granted=true; B-C AppendEntries term=2; "
                  "at=5000 event=end"},
        {"its lines have no role",
         R"(event=cluster nodes=2; A term=1 role=leader; B term=1; event=kill node=A; event=restart node=A
            B term=2 voted_for=B; A term=2 voted_for=B; B-A AppendEntries term=2; at=5000 event=end)"},
        {"it writes a line only when it saves", std::string(tests::kCommitsWhenItSaves) + "at=5000 event=end"},
        {"the leader's entry is new at the end", "A at=4900 log=[1,1]; at=5000 event=end"},
    };
    for (const auto& [reason, script] : scripts) {
        const raftarium::Verdict verdict = verdict_after_first_commit(script);
        EXPECT_TRUE(verdict.passed()) << reason << ": " << verdict.text;
    }
}

TEST(WrongSteps, are_not_found_between_the_assignments_of_a_new_term) {
    struct Change {
        std::string start;
        std::string node;
        std::array<std::string, 3> from; // term, role and vote
        std::array<std::string, 3> to;
    };
    const std::array<std::string, 3> leader{"term=1", "role=leader", "voted_for=A"};
    const std::array<std::string, 3> follower{"term=1", "role=follower", "voted_for=A"};
    const std::string b_asks = "B term=2 role=candidate voted_for=B; B>A RequestVote term=2; B>C RequestVote term=2;";
    const std::array<std::string, 3> without_vote{"term=2", "role=follower", "voted_for=null"};
    const std::string b_asks_again = "C term=2; B term=3 role=candidate voted_for=B; B>C RequestVote term=3;";
    const std::string b_wins =
        b_asks + "C term=2 voted_for=B; C>B RequestVoteReply term=2 vote_granted=true; B role=leader;";
    for (const auto& [start, node, from, to] :
         {Change{b_wins, "A", leader, {"term=2", "role=follower", "voted_for=null"}},
          Change{b_asks, "A", leader, {"term=2", "role=follower", "voted_for=B"}},
          Change{b_asks, "C", follower, {"term=2", "role=follower", "voted_for=null"}},
          Change{b_asks, "C", follower, {"term=2", "role=follower", "voted_for=B"}},
          Change{b_asks_again, "C", without_vote, {"term=3", "role=follower", "voted_for=B"}},
          Change{"", "B", follower, {"term=2", "role=candidate", "voted_for=B"}}}) {
        std::array<std::size_t, 3> order{0, 1, 2};
        do {
            std::string whole = start;
            std::string changes = start;
            std::array state = from;
            int tenths = 0;
            for (const std::size_t key : order) {
                state.at(key) = to.at(key);
                const std::string line = node + " at=100." + std::to_string(++tenths) + ' ';
                const std::string other_thread = ";A-B AppendEntries at=100 term=1; A at=100 event=timer_fires;";
                whole += line + raft::join(state, " ") + other_thread;
                changes += line + to.at(key) + other_thread;
            }
            for (const std::string& script : {whole, changes}) {
                const raftarium::Verdict verdict = verdict_after_first_commit(script);
                EXPECT_TRUE(verdict.passed()) << script << ": " << verdict.text;
            }
        } while (std::ranges::next_permutation(order).found);
    }
}

// No line of these nodes changes more than one value, so a step of theirs may take up to 100 ms.
const std::string kVotesByAssignments = R"(event=cluster nodes=3
    A term=1 role=follower voted_for=null; B term=1 role=follower voted_for=null; C term=1 role=follower voted_for=null
    A role=candidate; A voted_for=A; B voted_for=A; A role=leader;)";

TEST(WrongSteps, are_not_found_between_slow_assignments) {
    for (const std::string script :
         {"B at=100 voted_for=null; B at=199 term=2", "B at=100 term=2 voted_for=A; B at=199 voted_for=null",
          "A at=100 term=2 role=candidate voted_for=A; B at=101 term=2 voted_for=A; A at=102 role=leader;"
          "B at=150 voted_for=C; B at=151 term=3 voted_for=C; C at=152 term=2 voted_for=null"}) {
        const raftarium::Verdict verdict = verdict_after_first_commit(kVotesByAssignments + script);
        EXPECT_TRUE(verdict.passed()) << script << ": " << verdict.text;
    }
}

TEST(WrongSteps, are_found_in_a_state_that_lasts_or_that_others_have_seen) {
    EXPECT_THAT(verdict_after_first_commit("B at=100 term=2 voted_for=A; B at=110 voted_for=C").text,
                HasSubstr("; one_vote_per_term at"))
        << "this program has shown that it writes whole steps";
    const std::vector<std::pair<std::string, std::string>> scripts{
        {"B at=100 voted_for=null; B at=200 term=2", "B erased its vote for A within term 1"},
        {"B voted_for=null; B at=200 term=2", "B erased its vote for A within term 1"},
        {"B voted_for=null; event=kill node=B; B term=2", "B erased its vote for A within term 1"},
        {"B voted_for=null; B voted_for=C; B term=2", "B erased its vote for A within term 1"},
        {"B voted_for=C; B-C RequestVoteReply term=1 vote_granted=true; B term=2", "B voted for C in term 1"},
        {"event=restart node=B; B term=1 voted_for=null; B term=2", "vote_erased"},
        {"A term=2 role=candidate voted_for=A; A<B RequestVote term=2; A voted_for=B", "A voted for B in term 2"},
    };
    for (const auto& [script, sentence] : scripts)
        EXPECT_THAT(verdict_after_first_commit(kVotesByAssignments + script).text, HasSubstr(sentence)) << script;
}

TEST(WrongSteps, are_found_in_states_alone) {
    const auto first_rule = [](const std::string& script) {
        const raftarium::Verdict verdict = raftarium::judge_trace(tests::expand_trace_script(
            "event=cluster nodes=3; B term=1 role=follower log=[1] commit=0; C term=1 role=follower log=[] commit=0;"
            "A term=2 role=leader log=[1] commit=0;" +
            script + "; C at=1500"));
        return verdict.violations.empty() ? "" : verdict.violations.front().rule;
    };
    EXPECT_EQ(first_rule("A commit=1; C log=[]; C term=2 log=[1]"), "commit_only_current_term");
    EXPECT_EQ(first_rule("A commit=1; C term=2 log=[1]"), ""); // its copy may have been reported late
    EXPECT_EQ(first_rule(R"(A log=[1,2] commit=2; A match={"B":1,"C":0})"), "commit_only_on_majority");
    EXPECT_EQ(first_rule(R"(B term=2 log=[1,2]; A log=[1,2] commit=2; A match={"B":2,"C":0})"), "");
    EXPECT_EQ(
        first_rule(
            "B term=3 role=candidate; C term=3 role=candidate; B-A AppendEntries term=3; C-A AppendEntries term=3"),
        "append_only_as_leader");
    EXPECT_EQ(first_rule("B term=3 role=candidate; B-A AppendEntries term=3"), ""); // it may not report its victory
    EXPECT_EQ(first_rule("C term=3 role=candidate; B term=3 voted_for=C"), "vote_only_if_up_to_date");
    EXPECT_EQ(first_rule("C term=3 role=candidate; B term=3 voted_for=C; C log=[1]"), "");
}

} // namespace
