#include "app/practice/misconceptions.h"

#include <algorithm>
#include <array>
#include <functional>

#include "app/homework/assignment/assignment.h"
#include "app/system/text_hash.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

// The answers of students who hold a misconception. Each relies on the case for which the table below lists it:
// in "vote-once", for example, only an earlier vote can be a reason to refuse.

using practice::Quiz;
using raft::Index;
using std::to_string;

std::string yes_if(bool condition) {
    return condition ? "yes" : "no";
}

std::string always_yes(const Quiz& /*quiz*/) {
    return "yes";
}

std::string always_no(const Quiz& /*quiz*/) {
    return "no";
}

// Returns the highest index that at least this many logs reach.
Index index_with_copies(std::vector<Index> last_indexes, std::size_t copies) {
    std::ranges::sort(last_indexes, std::greater());
    return last_indexes[copies - 1];
}

Index index_on_majority(const std::vector<Index>& last_indexes) {
    return index_with_copies(last_indexes, last_indexes.size() / 2 + 1);
}

// --- Terms and votes ---

Index candidate_length(const Quiz& quiz) {
    return std::get<raft::RequestVote>(quiz.message.body).last_log_index;
}

std::string needs_equal_term(const Quiz& quiz) {
    return yes_if(quiz.message.term == quiz.node.current_term);
}

std::string needs_higher_term(const Quiz& quiz) {
    return yes_if(quiz.message.term > quiz.node.current_term);
}

std::string keeps_its_vote(const Quiz& quiz) {
    return yes_if(quiz.node.voted_for == quiz.message.from);
}

std::string needs_longer_log(const Quiz& quiz) {
    return yes_if(candidate_length(quiz) > quiz.node.log.last_index());
}

std::string accepts_any_longer_log(const Quiz& quiz) {
    return candidate_length(quiz) > quiz.node.log.last_index() ? "yes" : quiz.correct;
}

// --- A follower gets AppendEntries ---

const raft::AppendEntries& request_of(const Quiz& quiz) {
    return std::get<raft::AppendEntries>(quiz.message.body);
}

Index last_sent_index(const Quiz& quiz) {
    return request_of(quiz).prev_log_index + request_of(quiz).entries.size();
}

bool is_rejected(const Quiz& quiz) {
    return quiz.decision.judgement.rule == raft::Rule::AppendOnlyIfPreviousMatches;
}

std::string removes_nothing(const Quiz& /*quiz*/) {
    return "0";
}

std::string removes_on_rejection(const Quiz& quiz) {
    return is_rejected(quiz) ? to_string(request_of(quiz).prev_log_index) : quiz.correct;
}

std::string removes_after_previous(const Quiz& quiz) {
    return to_string(request_of(quiz).prev_log_index + 1);
}

std::string ends_with_the_message(const Quiz& quiz) {
    return to_string(last_sent_index(quiz));
}

std::string never_shrinks(const Quiz& quiz) {
    return to_string(std::max(quiz.node.log.last_index(), last_sent_index(quiz)));
}

std::string copies_leader_commit(const Quiz& quiz) {
    return is_rejected(quiz) ? quiz.correct : to_string(request_of(quiz).leader_commit);
}

std::string commits_all_received(const Quiz& quiz) {
    return is_rejected(quiz) ? quiz.correct : to_string(last_sent_index(quiz));
}

std::string commits_own_log(const Quiz& quiz) {
    return to_string(std::min(request_of(quiz).leader_commit, quiz.after.log.last_index()));
}

std::string commits_on_rejection(const Quiz& quiz) {
    return is_rejected(quiz) ? commits_own_log(quiz) : quiz.correct;
}

// --- A leader gets a reply ---

// Returns, for each node, the last index that the leader knows it to store once the reply has arrived.
std::vector<Index> known_last_indexes(const Quiz& quiz) {
    std::vector<Index> indexes(quiz.node.options.nodes);
    for (raft::NodeId node = 0; node < indexes.size(); ++node)
        indexes[node] = quiz.node.match_index[node];
    indexes[quiz.node.id] = quiz.node.log.last_index();
    indexes[quiz.message.from] = std::get<raft::AppendEntriesReply>(quiz.message.body).match_index;
    return indexes;
}

std::string commit_up_to(const Quiz& quiz, Index index) {
    return to_string(std::max(quiz.node.commit_index, index));
}

std::string sends_next_index(const Quiz& quiz) {
    return to_string(quiz.retry->prev_log_index + 1);
}

std::string sends_term_at_next_index(const Quiz& quiz) {
    return to_string(quiz.node.log.term_at(quiz.retry->prev_log_index + 1));
}

std::string sends_current_term(const Quiz& quiz) {
    return to_string(quiz.node.current_term);
}

std::string counts_only_followers(const Quiz& quiz) {
    std::vector<Index> indexes = known_last_indexes(quiz);
    indexes[quiz.node.id] = 0;
    return commit_up_to(quiz, index_on_majority(indexes));
}

std::string commits_with_one_follower(const Quiz& quiz) {
    return commit_up_to(quiz, index_with_copies(known_last_indexes(quiz), 2));
}

std::string commits_any_term(const Quiz& quiz) {
    return commit_up_to(quiz, index_on_majority(known_last_indexes(quiz)));
}

std::string commits_nothing(const Quiz& quiz) {
    return to_string(quiz.node.commit_index);
}

std::string waits_for_writes(const Quiz& quiz) {
    return quiz.after.commit_index < quiz.node.log.last_index() ? "no" : quiz.correct;
}

// --- A leader changes the members ---

raft::NodeSet holders_of_configuration(const Quiz& quiz) {
    const std::vector<Index> indexes = known_last_indexes(quiz);
    raft::NodeSet holders;
    for (raft::NodeId node = 0; node < indexes.size(); ++node) {
        if (indexes[node] >= quiz.node.configuration_index) holders.insert(node);
    }
    return holders;
}

bool is_stored_by_majority_of(const Quiz& quiz, raft::NodeSet members) {
    return raft::Configuration{members}.quorum(holders_of_configuration(quiz)).is_reached();
}

std::string accepts_old_majority(const Quiz& quiz) {
    return is_stored_by_majority_of(quiz, raft::initial_members(quiz.node.options)) ? "yes" : quiz.correct;
}

std::string needs_old_majority(const Quiz& quiz) {
    return is_stored_by_majority_of(quiz, raft::initial_members(quiz.node.options)) ? quiz.correct : "no";
}

std::string accepts_new_majority(const Quiz& quiz) {
    return yes_if(is_stored_by_majority_of(quiz, quiz.node.configuration.members));
}

std::string always_counts_the_leader(const Quiz& quiz) {
    const raft::NodeSet members = quiz.node.configuration.members;
    const raft::NodeSet counted = holders_of_configuration(quiz).intersection_with(members).union_with({quiz.node.id});
    return yes_if(counted.size() >= raft::majority_of(members.size()));
}

// --- The logs of a whole cluster ---

// Returns the nodes that get enough votes if a voter compares two logs by `rank` alone.
std::string winners_by(const Quiz& quiz, const auto& rank, std::size_t needed_votes) {
    raft::NodeSet winners;
    for (raft::NodeId node = 0; node < quiz.logs.size(); ++node) {
        const auto grants_vote = [&](const practice::LogRow& voter) {
            return rank(voter.terms) <= rank(quiz.logs[node].terms);
        };
        if (static_cast<std::size_t>(std::ranges::count_if(quiz.logs, grants_vote)) >= needed_votes)
            winners.insert(node);
    }
    return raft::names_of(winners);
}

std::string elects_by_length(const Quiz& quiz) {
    return winners_by(quiz, std::ranges::size, quiz.logs.size() / 2 + 1);
}

std::string elects_by_last_term(const Quiz& quiz) {
    const auto last_term = [](const practice::Terms& terms) { return practice::last_position(terms).term; };
    return winners_by(quiz, last_term, quiz.logs.size() / 2 + 1);
}

std::string elects_only_the_best(const Quiz& quiz) {
    return winners_by(quiz, practice::last_position, quiz.logs.size());
}

// Returns the highest index at which this many logs have the same entry.
Index last_entry_with_copies(const practice::Logs& logs, std::size_t copies) {
    Index last = 0;
    for (const practice::LogRow& row : logs) {
        std::vector<Index> shared;
        for (const practice::LogRow& other : logs)
            shared.push_back(practice::common_prefix_length(row.terms, other.terms));
        last = std::max(last, index_with_copies(shared, copies));
    }
    return last;
}

std::string trusts_only_all_copies(const Quiz& quiz) {
    return to_string(last_entry_with_copies(quiz.logs, quiz.logs.size()));
}

std::string trusts_any_majority(const Quiz& quiz) {
    return to_string(last_entry_with_copies(quiz.logs, quiz.logs.size() / 2 + 1));
}

std::string trusts_the_lengths(const Quiz& quiz) {
    std::vector<Index> lengths;
    for (const practice::LogRow& row : quiz.logs)
        lengths.push_back(row.terms.size());
    return to_string(index_on_majority(lengths));
}

std::string keeps_all_entries(const Quiz& quiz) {
    return to_string(quiz.logs[quiz.follower].terms.size());
}

std::string keeps_the_leaders_length(const Quiz& quiz) {
    return to_string(quiz.logs[quiz.leader].terms.size());
}

// Each reason to refuse a message has a row that overlooks it, and each surprising reason to accept one has a row that
// refuses. Stored tries derive their questions from this table; see docs/recipes.md before you change it.
constexpr auto kMisconceptions = std::to_array<Misconception>({
    {"vote-term", "term_ignored", always_yes},
    {"vote-term", "higher_term_refused", needs_equal_term},
    {"vote-term", "equal_term_refused", needs_higher_term},
    {"vote-once", "votes_twice", always_yes},
    {"vote-once", "repeat_refused", needs_higher_term},
    {"vote-once", "vote_is_forever", keeps_its_vote},
    {"vote-length", "length_ignored", always_yes},
    {"vote-length", "equal_log_refused", needs_longer_log},
    {"vote-last-term", "longer_log_wins", accepts_any_longer_log},
    {"vote-last-term", "shorter_log_loses", always_no},

    {"append-term", "term_ignored", always_yes},
    {"append-term", "higher_term_refused", needs_equal_term},
    {"append-gap", "gap_ignored", always_yes},
    {"append-match", "prev_term_ignored", always_yes},
    {"append-match", "conflict_refused", always_no},
    {"remove-conflict", "never_removes", removes_nothing},
    {"remove-conflict", "rejection_removes", removes_on_rejection},
    {"remove-overlap", "always_truncates", removes_after_previous},
    {"remove-late", "always_truncates", ends_with_the_message},
    {"remove-late", "only_overwrites", never_shrinks},
    {"follow-commit", "copies_leader_commit", copies_leader_commit},
    {"follow-commit", "commits_all_received", commits_all_received},
    {"follow-commit", "rejection_commits", commits_on_rejection},
    {"follow-heartbeat", "commits_own_log", commits_own_log},

    {"retry-index", "prev_index_is_next", sends_next_index},
    {"retry-term", "prev_term_is_next", sends_term_at_next_index},
    {"retry-term", "prev_term_is_current", sends_current_term},
    {"retry-or-step-down", "reply_term_ignored", always_yes},
    {"retry-or-step-down", "gives_up", always_no},
    {"commit-majority", "own_copy_ignored", counts_only_followers},
    {"commit-majority", "one_reply_suffices", commits_with_one_follower},
    {"commit-old-term", "majority_is_commit", commits_any_term},
    {"commit-old-term", "old_entries_block", commits_nothing},
    {"read-majority", "one_reply_suffices", always_yes},
    {"read-majority", "needs_all", always_no},
    {"read-late-reply", "old_reply_confirms", always_yes},
    {"read-late-reply", "write_delays_read", waits_for_writes},
    {"read-new-leader", "new_leader_reads", always_yes},
    {"single-change", "old_members_suffice", accepts_old_majority},
    {"single-change", "old_members_needed", needs_old_majority},
    {"single-change", "removed_leader_counts", always_counts_the_leader},
    {"joint-change", "old_members_suffice", accepts_old_majority},
    {"joint-change", "new_members_suffice", accepts_new_majority},
    {"joint-change", "needs_all", always_no},

    {"term-order", "terms_may_decrease", always_yes},
    {"log-matching", "prefixes_may_differ", always_yes},
    {"log-matching", "logs_never_conflict", always_no},
    {"one-leader", "two_leaders", always_yes},
    {"one-leader", "logs_never_conflict", always_no},
    {"election", "anyone_can_lead", always_yes},
    {"election", "logs_never_conflict", always_no},
    {"by-length", "only_best_wins", elects_only_the_best},
    {"by-length", "length_ignored", elects_by_last_term},
    {"by-last-term", "longer_log_wins", elects_by_length},
    {"rival-logs", "longer_log_wins", elects_by_length},
    {"on-majority", "needs_all", trusts_only_all_copies},
    {"with-conflicts", "same_index_same_entry", trusts_the_lengths},
    {"figure-8", "majority_is_commit", trusts_any_majority},
    {"short-log", "never_removes", keeps_all_entries},
    {"long-log", "same_index_same_entry", keeps_the_leaders_length},
    {"several-terms", "never_removes", keeps_all_entries},
});

// The choices for a follower's commitIndex may end at leaderCommit. A student who would commit the whole message must
// be able to say so.
void offer_all_sent_indexes(practice::Quiz& quiz) {
    if (quiz.kind != practice::Quiz::Kind::Commit || quiz.is_about_reply()) return;
    while (quiz.choices.size() <= last_sent_index(quiz))
        quiz.choices.push_back(std::to_string(quiz.choices.size()));
}

} // namespace

Misconceptions misconceptions_of(std::string_view case_id) {
    Misconceptions found;
    for (const Misconception& row : kMisconceptions) {
        if (row.case_id == case_id) found.push_back(row);
    }
    return found;
}

std::string_view misconception_behind(const practice::Quiz& quiz, std::string_view given) {
    if (given == quiz.correct) return {};
    for (const Misconception& misconception : misconceptions_of(quiz.case_id)) {
        if (misconception.answer(quiz) == given) return misconception.id;
    }
    return {};
}

practice::Quiz question_exposing(std::string_view case_id, const Misconceptions& misconceptions, std::uint64_t seed) {
    while (true) {
        seed = hash_of_text(seed, case_id);
        practice::Quiz quiz = practice::quiz_of_case(case_id, seed);
        offer_all_sent_indexes(quiz);
        if (std::ranges::all_of(misconceptions, [&](const Misconception& row) { return row.is_exposed_by(quiz); }))
            return quiz;
    }
}

} // namespace app
