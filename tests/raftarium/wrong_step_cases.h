// The smallest trace for each wrong step and warning, with the sentence that must describe it.
#pragma once

#include <algorithm>
#include <cctype>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace tests {

// Expands a script into lines of a trace. Its lines are separated by semicolons or line ends:
//
//   B term=1 log=[1]                    a line of state
//   A>B AppendEntries term=1 entries=[] a message that is sent and delivered
//   A-B …, A<B …                        one that is only sent, or only delivered
//   event=kill node=B                   any other line
inline std::string expand_trace_script(std::string script) {
    std::ranges::replace(script, ';', '\n');
    std::string trace;
    std::istringstream lines(script);
    for (std::string line; std::getline(lines, line);) {
        std::istringstream words(line);
        std::string members;
        std::string route;
        const auto add = [&members](const std::string& key, const std::string& value) {
            const bool is_text =
                std::isalpha(value.front()) != 0 && value != "true" && value != "false" && value != "null";
            members += (members.empty() ? "\"" : ", \"") + key + "\": " + (is_text ? '"' + value + '"' : value);
        };
        for (std::string word; words >> word;) {
            const std::size_t equals = word.find('=');
            if (equals != std::string::npos) {
                add(word.substr(0, equals), word.substr(equals + 1));
            } else if (word.size() == 3) {
                route = word;
                add("from", word.substr(0, 1));
                add("to", word.substr(2));
            } else {
                add(route.empty() ? "node" : "type", word);
            }
        }
        if (route.empty() && !members.empty()) trace += '{' + members + "}\n";
        if (!route.empty() && route[1] != '<') trace += R"({"event": "message_sent", )" + members + "}\n";
        if (!route.empty() && route[1] != '-') trace += R"({"event": "message_delivered", )" + members + "}\n";
    }
    return trace;
}

// A leads term 1 and has committed entry 1, which B has too. C has voted for A, and has an empty log. The script
// follows, and then enough time that no line can be missing. A script with a first line of its own stands alone.
inline std::string trace_after_first_commit(const std::string& script) {
    if (script.starts_with("event=cluster")) return expand_trace_script(script);
    return expand_trace_script(R"(event=cluster nodes=3
        A term=0 role=follower voted_for=null log=[] commit=0
        B term=0 role=follower voted_for=null log=[] commit=0
        C term=0 role=follower voted_for=null log=[] commit=0
        A term=1 role=candidate voted_for=A
        A>B RequestVote term=1 last_log_index=0 last_log_term=0; B term=1 voted_for=A
        A>C RequestVote term=1 last_log_index=0 last_log_term=0; C term=1 voted_for=A
        B>A RequestVoteReply term=1 vote_granted=true; A role=leader match={"B":0,"C":0}
        A>B AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=[] leader_commit=0
        A log=[1] commit=0
        A>B AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=[1] leader_commit=0; B log=[1] commit=0
        B>A AppendEntriesReply term=1 success=true match_index=1; A commit=1 match={"B":1,"C":0}
        )" + script + (script.ends_with("event=end") ? "" : "; C at=1500"));
}

// The nodes write a line only when they save their state, so no line shows that entry 2 is committed.
inline constexpr std::string_view kCommitsWhenItSaves = R"(event=cluster nodes=2
    A term=1 role=leader log=[1] commit=0; B term=1 role=follower log=[1] commit=0
    A log=[1,1] commit=1; B log=[1,1] commit=1;)";

struct WrongStepCase {
    std::string_view slip;
    std::string script;
    std::string_view sentence;
};

inline std::vector<WrongStepCase> wrong_step_cases() {
    const std::string b_stands = "B term=2 role=candidate voted_for=B log=[1];";
    const std::string b_asks_c = b_stands + "B>C RequestVote term=2 last_log_index=1 last_log_term=1;";
    const std::string b_leads = b_asks_c +
                                "C term=2 voted_for=B; C>B RequestVoteReply term=2 vote_granted=true;"
                                R"(B role=leader commit=0 match={"A":0,"C":0};)";
    // A has a second entry of term 1, where B has one of term 2.
    const std::string logs_differ = "A log=[1,1];" + b_leads + "B log=[1,2];";
    const std::string c_asks_b =
        "C term=2 role=candidate voted_for=C; C>B RequestVote term=2 last_log_index=0 last_log_term=0;";
    const std::string a_leads_again =
        "A term=2 role=candidate voted_for=A; A>C RequestVote term=2; C term=2 voted_for=A;"
        "C>A RequestVoteReply term=2 vote_granted=true;";
    const std::string restart_b = "event=kill node=B; event=restart node=B;";
    return {
        {"second_vote", "B voted_for=C", "B voted for C in term 1, although it had already voted for A"},
        {"erased_vote", "B voted_for=null", "B erased its vote for A within term 1"},
        {"unrecorded_vote", b_asks_c + "C term=2 voted_for=null; C>B RequestVoteReply term=2 vote_granted=true",
         "C granted its vote to B in term 2 without recording it in votedFor"},
        {"no_own_vote", "B term=2 role=candidate voted_for=null; B>C RequestVote term=2",
         "B asked for votes in term 2 without voting for itself"},
        {"stale_candidate", b_asks_c + "C term=2; A>C RequestVote term=1; C voted_for=A",
         "C voted for A in term 2, although the request was of term 1"},
        {"outdated_candidate", c_asks_b + "B term=2 voted_for=C",
         "B voted for C, whose log is behind its own: it ends at index 0 in term 0, against index 1 in term 1"},
        {"overstated_log", b_stands + "B>C RequestVote term=2 last_log_index=1 last_log_term=2",
         "B asked for votes with lastLogTerm 2, although its log ends in term 1"},
        {"ignored_term",
         b_leads + "B>A AppendEntries term=2 prev_log_index=1 prev_log_term=1 entries=[];"
                   "A>B AppendEntriesReply term=1 success=true match_index=1",
         "A accepted a message of term 2 from B, but stayed in term 1"},
        {"kept_vote", b_asks_c + "C term=2 voted_for=A", "C entered term 2, but kept its vote for A from term 1"},
        {"kept_leadership", b_stands + "B>A RequestVote term=2; A term=2 role=leader",
         "A went from term 1 to term 2, but remained leader"},
        {"stale_vote",
         "A term=2 role=candidate voted_for=A; C>A RequestVoteReply term=1 vote_granted=true; A role=leader",
         "A became leader of term 2 by counting a vote of term 1 from C"},
        {"repeated_vote",
         "A members=[\"A\",\"B\",\"C\"] old_members=[\"A\",\"B\"];" + a_leads_again +
             "C<A RequestVoteReply term=2 vote_granted=true; A role=leader",
         "A became leader of term 2 with 1 of the 2 votes that it needs, after the vote of C had arrived twice"},
        {"too_few_votes", b_stands + "B role=leader", "B became leader of term 2 with 1 of the 2 votes that it needs"},
        {"stayed_candidate",
         b_leads + "A term=2 role=candidate voted_for=A; B>A AppendEntries term=2 prev_log_index=1 prev_log_term=1 "
                   "entries=[];"
                   "A role=candidate; A>B AppendEntriesReply term=2 success=true match_index=1",
         "A accepted AppendEntries from B, the leader of term 2, but remained a candidate"},
        {"sent_as_follower", "B>C AppendEntries term=1", "B sent AppendEntries in term 1, which it does not lead"},
        {"appended_as_follower", R"(B log=[1,{"term":1,"op":"x"}])",
         "B appended entry 2 in term 1, although it is not the leader and no leader has sent that entry"},
        {"sent_other_entry", "A>B AppendEntries term=1 prev_log_index=1 prev_log_term=7",
         "A sent B term 7 for entry 1, although that entry has term 1 in its own log"},
        {"stale_entries",
         b_asks_c + "C term=2; A>C AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=[1]; C log=[1];"
                    "C>A AppendEntriesReply term=2 success=true match_index=1",
         "C accepted AppendEntries of term 1 from A, although it was in term 2"},
        {"missing_previous",
         "A>C AppendEntries term=1 prev_log_index=1 prev_log_term=1 entries=[]; C>A AppendEntriesReply term=1 "
         "success=true match_index=1",
         "C accepted AppendEntries from A, although it lacks the previous entry 1"},
        {"other_previous",
         logs_differ + "B log=[1,2,2]; B>A AppendEntries term=2 prev_log_index=2 prev_log_term=2 entries=[2]; A term=2 "
                       "log=[1,1,2]",
         "A accepted AppendEntries from B, although its entry 2 has term 1 and the leader’s has term 2"},
        {"kept_conflict",
         logs_differ + "B>A AppendEntries term=2 prev_log_index=1 prev_log_term=1 entries=[2]; A term=2 log=[1,1];"
                       "A>B AppendEntriesReply term=2 success=true match_index=2",
         "A kept entry 2 of term 1, although it conflicts with the one of term 2 from B"},
        {"kept_after_conflict",
         "A log=[1,1,1];" + b_leads +
             "B log=[1,2]; B>A AppendEntries term=2 prev_log_index=1 prev_log_term=1 entries=[2];"
             "A term=2; A log=[1,1,1]; A log=[1,2,1]",
         "A replaced the conflicting entry 2, but kept entry 3, which followed it"},
        {"removed_without_conflict", "A>B AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=[]; B log=[]",
         "B removed entry 1, although nothing conflicted with it"},
        {"removed_after_snapshot",
         "A log=[1,1]; A>B AppendEntries term=1 prev_log_index=1 prev_log_term=1 entries=[1]; B log=[1,1]; B "
         "snapshot=1 log=[]",
         "B removed entry 2, although it follows the snapshot and nothing conflicted with it"},
        {"acknowledged_missing",
         "A>C AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=[1]; C>A AppendEntriesReply term=1 "
         "success=true match_index=1",
         "C acknowledged entry 1 of A, which it does not have"},
        {"stored_other_entry", "A>B AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=[1]; B log=[1,1]",
         "B stored an entry at index 2 that its leader does not have there"},
        {"committed_other_entry",
         logs_differ + "B>A AppendEntries term=2 prev_log_index=1 prev_log_term=1 entries=[] leader_commit=2; A term=2 "
                       "log=[1,1] commit=2",
         "A committed its entry 2 of term 1, which its leader B does not have"},
        {"commit_beyond_leader",
         "A log=[1,1]; A>B AppendEntries term=1 prev_log_index=1 prev_log_term=1 entries=[1] leader_commit=1; B "
         "log=[1,1] commit=2",
         "B raised its commit index to 2, although the highest leaderCommit that it has received is 1"},
        {"commit_beyond_log", "C log=[] commit=0; C log=[] commit=1",
         "C raised its commit index to 1, although its log ends at index 0"},
        {"stale_reply",
         a_leads_again +
             R"(A role=leader commit=1 match={"B":0,"C":0}; B<A AppendEntriesReply term=1 success=true match_index=1;)"
             R"(A match={"B":1,"C":0})",
         "A leads term 2, but counted a reply of term 1 from B for entry 1"},
        {"unacknowledged_match", R"(A log=[1,1] commit=1; A match={"B":2,"C":0})",
         "A raised the matchIndex of B to 2, although B has acknowledged no more than 1"},
        {"initial_match",
         "A log=[1,1];" + a_leads_again + R"(A role=leader commit=1 match={"B":2,"C":2}; A match={"B":2,"C":2})",
         "A began to lead term 2 with the matchIndex of B at 2 instead of 0"},
        {"commit_without_majority", R"(A log=[1,1] commit=2 match={"B":1,"C":0})",
         "A committed entry 2 without a majority: it knows of 1 of the 2 copies that it needs"},
        {"old_term_commit",
         b_leads + "B>A AppendEntries term=2 prev_log_index=1 prev_log_term=1 entries=[]; A term=2;"
                   R"(A>B AppendEntriesReply term=2 success=true match_index=1; B commit=1 match={"A":1,"C":0})",
         "B leads term 2, but committed entry 1 of term 1 without knowing that every server stores it"},
        {"lost_term", restart_b + "B term=0 role=follower",
         "B restarted in term 0, although it had sent a message of term 1"},
        {"lost_vote", restart_b + "B term=1 voted_for=null", "B restarted without its vote for A in term 1"},
        {"lost_entry", restart_b + "B term=1; B log=[]", "B restarted without entry 1, which it had acknowledged"},
        {"no_leader", "A at=1000 role=follower; at=5000 event=end",
         "No node has led for 4000 ms, although a majority is connected"},
        {"no_leader_since_fault", "at=100 event=kill node=A; at=1000 event=heal; at=5000 event=end",
         "No node has led since the last fault or repair, 4000 ms ago, although a majority is connected"},
        {"not_committed", "A at=1000 log=[1,1]; at=5000 event=end",
         "A leads term 1, but its entry 2 of that term has stayed uncommitted for 4000 ms, although a majority is "
         "connected"},
        {"lowered_commit", "B commit=1 applied=1; B commit=0",
         "B lowered its commit index from 1 to 0, as it may if it takes this rule literally or has restarted"},
        {"long_wait",
         "at=100 event=kill node=A; at=100 event=kill node=B; at=100 event=restart node=C; C at=100 term=1 leader=A;"
         "C at=9100 term=2 role=candidate voted_for=C; at=9100 calm=9000 event=end",
         "C started no election for 9000 ms, although it neither heard from a leader nor granted a vote"},
        {"long_silence", "A-B AppendEntries term=1 at=100; A-B AppendEntries term=1 at=3100; at=3100 event=end",
         "A led term 1 for 3000 ms without sending AppendEntries"},
        {"end_without_majority", "event=kill node=A; event=isolate node=B; at=5000 event=end",
         "Progress was not judged, because the trace’s own faults leave no majority connected at “end”"},
        {"early_end", "at=1000 event=heal; at=1200 event=end",
         "Progress was not judged, because the trace reports a fault or repair only 200 ms before “end”"},
        {"unreported_role", "event=cluster nodes=2; A term=1 role=follower; at=5000 event=end",
         "Progress was not judged, because the trace does not show whether B leads"},
        {"unreported_commits", std::string(kCommitsWhenItSaves) + "at=5000 event=end",
         "Progress was not judged, because the trace does not report each change of the commit index"},
    };
}

} // namespace tests
