// The cases of the questions about the logs of a whole cluster.
#include <algorithm>

#include "raft/practice/question_generators.h"

namespace practice::inline abi::detail {
namespace {

constexpr std::size_t kMaxLogLength = 6; // the choices then fit one row on a phone
constexpr std::size_t kSearchEffort = 3000;

std::ptrdiff_t count_conflicting_logs(const Logs& logs, const Terms& terms) {
    return std::ranges::count_if(logs, [&](const LogRow& row) { return has_conflict(row.terms, terms); });
}

bool has_conflicts(const Logs& logs) {
    return std::ranges::any_of(logs, [&](const LogRow& row) { return count_conflicting_logs(logs, row.terms) > 0; });
}

// Asks whether the logs can occur. A known obstacle proves that they cannot, which saves the search.
std::optional<Quiz> possible_quiz(Logs logs, const std::optional<Obstacle>& known_obstacle = {}) {
    // The question puts every node into the highest term of any entry. If later terms were allowed, their leaders could
    // overwrite entries without appending any, and nearly all logs could occur.
    const Term term = highest_term(logs);
    for (LogRow& row : logs)
        row.current_term = term;
    Possibility possibility =
        known_obstacle ? Possibility{std::nullopt, known_obstacle} : possibility_for_quiz(logs, kSearchEffort);
    const auto appends_nothing = [](const Leadership& leadership) {
        return last_position(leadership.log).term != leadership.term;
    };
    if (!possibility.run && !possibility.obstacle) return std::nullopt; // the search gave up
    if (possibility.run && std::ranges::any_of(possibility.run->leaderships, appends_nothing)) return std::nullopt;
    return Quiz{.kind = Quiz::Kind::Possible,
                .choices = {"yes", "no"},
                .correct = possibility.run ? "yes" : "no",
                .logs = std::move(logs),
                .possibility = std::move(possibility)};
}

// Asks whether conflicting logs can occur. For the answer "no", it changes one entry of possible logs to create an
// obstacle of this kind, so that the questions look alike for both answers.
std::optional<Quiz> obstacle_quiz(Draws& draws, const Wanted& wanted, std::size_t nodes, Obstacle::Kind kind) {
    Logs logs = reachable_logs(draws, nodes);
    if (!has_conflicts(logs)) return std::nullopt;
    if (!wanted.is_yes()) {
        Terms& terms = logs[draws.below(nodes)].terms;
        const Term term = draws.between(1, static_cast<std::size_t>(highest_term(logs)));
        terms[draws.below(terms.size())] = term;
        const std::optional<Obstacle> obstacle = plain_obstacle(logs);
        if (!obstacle || obstacle->kind != kind) return std::nullopt;
    }
    return possible_quiz(std::move(logs));
}

Logs electable_logs(const Logs& logs) {
    Logs electable;
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (is_majority(logs, voters_of(logs, node))) electable.push_back(logs[node]);
    }
    return electable;
}

// Returns whether no node with a longest log can be elected.
bool longest_logs_all_lose(const Logs& logs) {
    return longest(electable_logs(logs)) < longest(logs);
}

std::optional<Quiz> electable_quiz(const Logs& logs) {
    Quiz quiz{.kind = Quiz::Kind::Electable, .correct = raft::names_of(electable_nodes(logs)), .logs = logs};
    const bool is_every_node_electable = quiz.correct.size() == logs.size();
    if (is_every_node_electable) return std::nullopt;
    for (NodeId node = 0; node < logs.size(); ++node)
        quiz.choices.emplace_back(1, raft::name_of(node));
    return quiz;
}

// Returns whether a majority of the logs agree up to and including this index.
bool majority_stores(const Logs& logs, Index index) {
    return std::ranges::any_of(logs, [&](const LogRow& row) {
        const auto agrees_with_row = [&](const LogRow& other) {
            return common_prefix_length(row.terms, other.terms) >= index;
        };
        return 2 * std::ranges::count_if(logs, agrees_with_row) > std::ssize(logs);
    });
}

// Accepts only logs in which the safe entries are exactly those that all electable nodes share. A single election is
// then enough to lose any other entry.
std::optional<Quiz> safe_quiz(const Logs& logs, const Wanted& wanted) {
    const Logs electable = electable_logs(logs);
    Index shared = kMaxLogLength;
    for (const LogRow& row : electable)
        shared = std::min(shared, common_prefix_length(row.terms, electable.front().terms));
    if (shared != wanted.number()) return std::nullopt;
    const bool all_electable_logs_are_equal = shared == longest(electable);
    if (all_electable_logs_are_equal) return std::nullopt;
    const bool shared_entries_are_the_safe_ones = safe_entry_count(logs) == shared;
    if (!shared_entries_are_the_safe_ones) return std::nullopt;
    return Quiz{Quiz::Kind::Safe, numbers_up_to(longest(logs)), std::to_string(shared), logs};
}

// Asks how many entries a follower keeps. `fits` decides whether a follower suits the case: it receives the leader's
// and the follower's entries after their common prefix.
std::optional<Quiz> repair_quiz(Draws& draws, const Wanted& wanted, const auto& fits) {
    const Logs logs = reachable_logs(draws);
    const NodeId leader = draws.node_of(electable_nodes(logs));
    for (NodeId follower = 0; follower < logs.size(); ++follower) {
        const Terms& terms = logs[follower].terms;
        const auto kept = static_cast<std::size_t>(common_prefix_length(logs[leader].terms, terms));
        if (kept == wanted.number() &&
            fits(std::span(logs[leader].terms).subspan(kept), std::span(terms).subspan(kept))) {
            return Quiz{Quiz::Kind::Repair, numbers_up_to(longest(logs)), std::to_string(kept), logs, leader, follower};
        }
    }
    return std::nullopt;
}

} // namespace

Logs reachable_logs(Draws& draws, std::size_t nodes) {
    Logs logs(nodes);
    const Term last_term = draws.between(3, 5);
    for (Term term = 1; term <= last_term; ++term) {
        Terms& log = logs[draws.node_of(electable_nodes(logs))].terms;
        const std::size_t new_entries = draws.between(1, term == 1 ? 3 : 2);
        log.resize(std::min(kMaxLogLength, log.size() + new_entries), term);
        // The leader reaches each node with a probability of `reach` in 4. The first leader reaches all.
        const std::size_t reach = term == 1 ? 4 : draws.below(4);
        for (LogRow& row : logs) {
            const std::size_t length = draws.below(2) == 0 ? log.size() : draws.between(1, log.size());
            if (draws.below(4) < reach && common_prefix_length(row.terms, log) < length)
                row.terms.assign(log.begin(), log.begin() + static_cast<std::ptrdiff_t>(length));
        }
    }
    return logs;
}

// --- Can these logs occur? ---

std::optional<Quiz> term_order(Draws& draws, const Wanted& wanted) {
    return obstacle_quiz(draws, wanted, /*nodes=*/3, Obstacle::Kind::TermsDecrease);
}

std::optional<Quiz> log_matching(Draws& draws, const Wanted& wanted) {
    return obstacle_quiz(draws, wanted, /*nodes=*/3, Obstacle::Kind::LogMatching);
}

std::optional<Quiz> one_leader(Draws& draws, const Wanted& wanted) {
    return obstacle_quiz(draws, wanted, /*nodes=*/5, Obstacle::Kind::TwoLeaders);
}

// A node appends an entry of a new term, whether or not it could be elected.
std::optional<Quiz> election(Draws& draws, const Wanted& wanted) {
    Logs logs = reachable_logs(draws);
    const auto node = static_cast<NodeId>(draws.below(logs.size()));
    const raft::NodeSet voters = voters_of(logs, node);
    if (is_majority(logs, voters) != wanted.is_yes()) return std::nullopt;
    logs[node].terms.push_back(highest_term(logs) + 1);
    // A term that no log shows would make the student guess what its leader did.
    for (Term term = 1; term < logs[node].terms.back(); ++term) {
        const auto has_term = [&](const LogRow& row) { return std::ranges::binary_search(row.terms, term); };
        if (std::ranges::none_of(logs, has_term)) return std::nullopt;
    }
    const Terms& terms = logs[node].terms;
    // Whatever the answer, several nodes must look as if they could have refused their votes.
    constexpr std::ptrdiff_t kMinConflictingLogs = 2;
    if (count_conflicting_logs(logs, terms) < kMinConflictingLogs) return std::nullopt;
    if (wanted.is_yes()) return possible_quiz(logs);
    // This needs no search. After a vote in the last term, a node gets entries only from that term's leader, so a node
    // with a more up-to-date log already had it in the election.
    return possible_quiz(logs,
                         Obstacle{.kind = Obstacle::Kind::NoElection,
                                  .node = node,
                                  .index = terms.size() - 1,
                                  .term = terms.back(),
                                  .refusers = raft::NodeSet::first(static_cast<int>(logs.size())).without(voters)});
}

// --- Who can be elected? ---

std::optional<Quiz> by_length(Draws& draws, const Wanted& /*wanted*/) {
    const Logs logs = reachable_logs(draws);
    return has_conflicts(logs) ? std::nullopt : electable_quiz(logs);
}

std::optional<Quiz> by_last_term(Draws& draws, const Wanted& /*wanted*/) {
    const Logs logs = reachable_logs(draws);
    return longest_logs_all_lose(logs) && !has_conflicts(electable_logs(logs)) ? electable_quiz(logs) : std::nullopt;
}

std::optional<Quiz> rival_logs(Draws& draws, const Wanted& wanted) {
    const Logs logs = reachable_logs(draws);
    const bool fits = has_conflicts(electable_logs(logs)) && longest_logs_all_lose(logs) == wanted.has_trap;
    return fits ? electable_quiz(logs) : std::nullopt;
}

// --- Which entries are safe? ---

std::optional<Quiz> on_majority(Draws& draws, const Wanted& wanted) {
    const Logs logs = reachable_logs(draws);
    return has_conflicts(logs) ? std::nullopt : safe_quiz(logs, wanted);
}

std::optional<Quiz> with_conflicts(Draws& draws, const Wanted& wanted) {
    const Logs logs = reachable_logs(draws);
    return has_conflicts(logs) && !majority_stores(logs, wanted.number() + 1) ? safe_quiz(logs, wanted) : std::nullopt;
}

std::optional<Quiz> figure_8(Draws& draws, const Wanted& wanted) {
    const Logs logs = reachable_logs(draws);
    return majority_stores(logs, wanted.number() + 1) ? safe_quiz(logs, wanted) : std::nullopt;
}

// --- How is a log repaired? ---

std::optional<Quiz> short_log(Draws& draws, const Wanted& wanted) {
    return repair_quiz(draws, wanted, [&](auto leader, auto follower) {
        const bool has_conflicting_entries = !follower.empty();
        return !leader.empty() && follower.size() <= leader.size() && has_conflicting_entries == wanted.has_trap;
    });
}

std::optional<Quiz> long_log(Draws& draws, const Wanted& wanted) {
    return repair_quiz(draws, wanted, [](auto leader, auto follower) { return follower.size() > leader.size(); });
}

std::optional<Quiz> several_terms(Draws& draws, const Wanted& wanted) {
    return repair_quiz(draws, wanted, [](auto leader, auto follower) {
        return !leader.empty() && !follower.empty() && follower.front() != follower.back();
    });
}

} // namespace practice::inline abi::detail
