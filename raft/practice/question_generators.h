// The generators behind question_cases.h. Each makes one try, and returns nullopt if that does not fit its case.
#pragma once

#include "raft/explore/tables.h"
#include "raft/practice/quiz.h"

namespace practice::inline abi::detail {

// Compilers evaluate arguments and operands in different orders, so an expression must draw at most once.
class Draws {
  public:
    explicit Draws(std::uint64_t seed) : seed_(seed) {}

    // From 0 to count - 1.
    std::size_t below(std::size_t count) { return static_cast<std::size_t>(explore::hash_of(seed_, ++draws_) % count); }
    std::size_t between(std::size_t min, std::size_t max) { return min + below(max - min + 1); }
    NodeId node_of(raft::NodeSet nodes) {
        const std::string names = raft::names_of(nodes);
        return static_cast<NodeId>(names[below(names.size())] - raft::name_of(0));
    }

  private:
    std::uint64_t seed_;
    std::uint64_t draws_ = 0;
};

// The seed fixes the outcome before the first try. Otherwise the outcomes that are easy to generate would prevail.
struct Wanted {
    std::string answer;
    bool has_trap = false; // chooses between the two situations of a case that look alike

    bool is_yes() const { return answer == "yes"; }
    std::size_t number() const { return static_cast<std::size_t>(answer.front() - '0'); }
};

using CaseGenerator = std::optional<Quiz>(Draws& draws, const Wanted& wanted);

// In log_questions.cpp.
CaseGenerator term_order, log_matching, one_leader, election;
CaseGenerator by_length, by_last_term, rival_logs;
CaseGenerator on_majority, with_conflicts, figure_8;
CaseGenerator short_log, long_log, several_terms;

// In node_questions.cpp.
CaseGenerator vote_term, vote_once, vote_length, vote_last_term;
CaseGenerator append_term, append_gap, append_match;
CaseGenerator remove_conflict, remove_overlap, remove_late;
CaseGenerator follow_commit, follow_heartbeat;
CaseGenerator retry_index, retry_term, retry_entries, retry_or_step_down;
CaseGenerator commit_majority, commit_old_term;
CaseGenerator read_majority, read_late_reply, read_new_leader;
CaseGenerator single_change, joint_change;

// Returns logs that a few leaders leave behind, each of which reaches only some of its followers.
Logs reachable_logs(Draws& draws, std::size_t nodes = 5);

bool has_conflict(const Terms& a, const Terms& b);
Index longest(const Logs& logs);
std::vector<std::string> numbers_up_to(Index last);

// Takes the answer and its reason from the node's real step.
Quiz quiz_about(Quiz::Kind kind, const raft::Node& node, const raft::Message& message);

} // namespace practice::inline abi::detail
