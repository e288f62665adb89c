#include "raft/practice/quiz.h"

#include <algorithm>

#include "raft/practice/question_cases.h"
#include "raft/practice/question_generators.h"
#include "raft/practice/quiz_attempts.h"

namespace practice::inline abi {
namespace {

using detail::has_conflict;
using detail::longest;
using detail::numbers_up_to;
using QuizKind = Quiz::Kind;

constexpr int kNodes = 5;
constexpr int kMaxTries = 300;        // to generate a hard question; after that, any question will do
constexpr std::size_t kEffort = 3000; // the number of states that possibility_for_quiz may visit

// --- What a node does with a message ---

// A node may decide several things about one message. Returns the rule that this kind of question is about, or nullopt
// if it is about the node's main decision.
std::optional<raft::Rule> rule_asked_about(QuizKind kind) {
    switch (kind) {
        case QuizKind::Accept: return raft::Rule::AppendOnlyIfPreviousMatches;
        case QuizKind::Truncate:
        case QuizKind::Length: return raft::Rule::RemoveConflicts;
        case QuizKind::Commit: return raft::Rule::CommitWhatLeaderCommitted;
        case QuizKind::Read: return raft::Rule::ReadIndex;
        default: return std::nullopt;
    }
}

void set_answer(Quiz& quiz, const raft::Effects& effects) {
    const auto answer_yes_if = [&](bool holds) {
        quiz.choices = {"yes", "no"};
        quiz.correct = holds ? "yes" : "no";
    };
    const auto answer_number = [&](Index value, Index max) {
        quiz.choices = numbers_up_to(std::max(value, max));
        quiz.correct = std::to_string(value);
    };
    constexpr Index kOfferedLength = 6; // the choices for a length go at least this far
    const Index last = quiz.node.log.last_index();
    const auto* request = std::get_if<raft::AppendEntries>(&quiz.message.body);
    const auto removal =
        std::ranges::find(effects.events, raft::NodeEventKind::RemovesConflict, &raft::NodeEvent::kind);
    const raft::AppendEntries retry = quiz.retry.value_or(raft::AppendEntries());
    switch (quiz.kind) {
        case QuizKind::Truncate: return answer_number(removal == effects.events.end() ? 0 : removal->index, last);
        case QuizKind::Commit:
            return answer_number(quiz.after.commit_index,
                                 std::max(last, request == nullptr ? 0 : request->leader_commit));
        case QuizKind::Length: return answer_number(quiz.after.log.last_index(), std::max<Index>(last, kOfferedLength));
        case QuizKind::Retry: return answer_yes_if(quiz.retry.has_value());
        case QuizKind::RetryIndex: return answer_number(retry.prev_log_index, last);
        case QuizKind::RetryTerm: return answer_number(retry.prev_log_term, quiz.node.current_term);
        case QuizKind::RetryEntries: return answer_number(retry.entries.size(), last);
        case QuizKind::Read:
            return answer_yes_if(
                std::ranges::count(effects.events, raft::NodeEventKind::AnswersRead, &raft::NodeEvent::kind) > 0);
        case QuizKind::Quorum: return answer_yes_if(quiz.after.commit_index >= quiz.node.configuration_index);
        default: return answer_yes_if(!effects.refusal);
    }
}

// Adds the questions about the message, and advances `node` to its state after the message.
void add_quizzes(raft::Node& node, const raft::Message& message, std::vector<Quiz>& quizzes) {
    const auto add = [&](QuizKind kind) { quizzes.push_back(detail::quiz_about(kind, node, message)); };
    const auto* request = std::get_if<raft::AppendEntries>(&message.body);
    add(request == nullptr ? QuizKind::Vote : QuizKind::Accept);
    // Whether the next questions are asked must not depend on the answer to the first, or it would reveal that.
    if (request != nullptr && node.log.last_index() > request->prev_log_index) add(QuizKind::Truncate);
    if (request != nullptr && request->leader_commit != node.commit_index) add(QuizKind::Commit);
    node = quizzes.back().after;
}

// --- The questions of a task without cases. Changing any random draw would invalidate stored hand-ins. ---

class Generator : public detail::Draws {
  public:
    using Draws::Draws;

    NodeId any_node() { return static_cast<NodeId>(below(kNodes)); }

    // Logs that a few leaders leave behind, each of which reaches only some of its followers.
    Logs logs() {
        Logs logs(kNodes);
        const Term last_term = 3 + below(3);
        for (Term term = 1; term <= last_term; ++term) {
            const raft::NodeSet electable = electable_nodes(logs);
            NodeId leader = any_node();
            while (!electable.contains(leader))
                leader = any_node();
            Terms& log = logs[leader].terms;
            const std::size_t new_entries = log.size() >= 6 ? 0 : 1 + below(3);
            log.insert(log.end(), new_entries, term);
            for (LogRow& row : logs) {
                const std::size_t length = below(2) == 0 ? log.size() : 1 + below(log.size());
                // The first leader reaches most nodes and later ones few, so the logs begin alike and then diverge.
                const bool is_reached = below(10) < (term == 1 ? 8U : 2U);
                if (is_reached && common_prefix_length(row.terms, log) < length)
                    row.terms.assign(log.begin(), log.begin() + static_cast<std::ptrdiff_t>(length));
            }
        }
        return logs;
    }
};

// A generated question. The generator tries again until one is hard.
struct Candidate {
    std::vector<Quiz> quizzes;
    bool is_hard = false;
};

// One log gets an entry of a new term, so that the logs may have become impossible for a reason that takes elections to
// see. All nodes are in that term; otherwise leaders without entries would make nearly any logs possible.
Candidate possible_question(Generator& generator, bool wants_yes, bool must_be_hard) {
    Logs logs = generator.logs();
    const Term term = highest_term(logs) + 1;
    Terms& terms = logs[generator.any_node()].terms;
    terms.resize(generator.below(terms.size() + 1));
    terms.push_back(term);
    for (LogRow& row : logs)
        row.current_term = term;
    const auto forks = [&](const LogRow& row) { return has_conflict(row.terms, terms); };
    // The question is worth a search only if at least two nodes look as if they could have refused their votes.
    if (std::ranges::count_if(logs, forks) < 2) return {};
    if (must_be_hard && !wants_yes && !detail::may_have_obstacle(logs, kEffort)) return {};
    Possibility possibility = detail::possibility_for_quiz(logs, kEffort);
    const std::optional<bool> answer = possibility.is_possible();
    if (!answer) return {};
    return {{{.kind = QuizKind::Possible,
              .choices = {"yes", "no"},
              .correct = *answer ? "yes" : "no",
              .logs = logs,
              .possibility = std::move(possibility)}},
            *answer == wants_yes};
}

// The question is hard if the node with the longest log cannot win.
Candidate electable_question(Generator& generator) {
    const Logs logs = generator.logs();
    const raft::NodeSet electable = electable_nodes(logs);
    Candidate candidate{{{.kind = QuizKind::Electable, .correct = raft::names_of(electable), .logs = logs}}};
    for (NodeId node = 0; node < kNodes; ++node) {
        candidate.quizzes[0].choices.emplace_back(1, raft::name_of(node));
        candidate.is_hard |= !electable.contains(node) && logs[node].terms.size() == longest(logs);
    }
    return candidate;
}

// With `wants_figure_8`, the question is hard if a majority stores an unsafe entry; otherwise, if the logs conflict.
Candidate safe_question(Generator& generator, bool wants_figure_8) {
    const Logs logs = generator.logs();
    const Index safe = safe_entry_count(logs);
    Candidate candidate{{{QuizKind::Safe, numbers_up_to(longest(logs)), std::to_string(safe), logs}}};
    for (const LogRow& row : logs) {
        const auto has_next = [&](const LogRow& other) { return common_prefix_length(row.terms, other.terms) > safe; };
        candidate.is_hard |= wants_figure_8 ? std::ranges::count_if(logs, has_next) > kNodes / 2
                                            : safe > 1 && has_conflict(row.terms, logs[0].terms);
    }
    // The answer is certain only if a run loses the next entry of every log.
    for (NodeId node = 0; candidate.is_hard && node < kNodes; ++node) {
        if (logs[node].terms.size() > safe && !run_that_loses({logs}, node, safe + 1)) return {};
    }
    return candidate;
}

// The question is hard if the logs conflict, and the follower keeps some entries and loses at least two.
Candidate repair_question(Generator& generator) {
    const Logs logs = generator.logs();
    const raft::NodeSet electable = electable_nodes(logs);
    NodeId leader = generator.any_node();
    while (!electable.contains(leader))
        leader = generator.any_node();
    const auto follower = static_cast<NodeId>((leader + 1 + generator.below(kNodes - 1)) % kNodes);
    const Terms& terms = logs[follower].terms;
    const Index kept = common_prefix_length(logs[leader].terms, terms);
    return {{{QuizKind::Repair, numbers_up_to(terms.size()), std::to_string(kept), logs, leader, follower}},
            kept > 0 && kept + 1 < terms.size() && has_conflict(logs[leader].terms, terms)};
}

// The question is hard if the sender's log conflicts with the receiver's.
Candidate reply_question(Generator& generator, bool asks_for_vote) {
    const Logs logs = generator.logs();
    const NodeId to = generator.any_node();
    const auto from = static_cast<NodeId>((to + 1 + generator.below(kNodes - 1)) % kNodes);
    const raft::Log log = log_of(logs[from].terms);
    const Term term = highest_term(logs) + 1;
    // The receiver's term is usually at most the sender's, and sometimes higher.
    Term own_term = generator.below(3) == 0 ? term - 1 : term;
    if (generator.below(8) == 0) ++own_term;
    raft::Node node = raft::start_from({.current_term = own_term, .log = log_of(logs[to].terms)}, to, {});
    raft::Message message{from, to, 0, term, raft::RequestVote{log.last_index(), log.last_term()}};
    if (!asks_for_vote) {
        const Index previous = generator.below(logs[from].terms.size() + 1);
        const Index last = std::min<Index>(log.last_index(), previous + generator.below(3));
        message.body = raft::AppendEntries{previous, log.term_at(previous),
                                           generator.below(logs[from].terms.size() + 1), log.slice(previous + 1, last)};
    }
    Candidate candidate{.is_hard = has_conflict(logs[from].terms, logs[to].terms) &&
                                   (asks_for_vote || electable_nodes(logs).contains(from))};
    add_quizzes(node, message, candidate.quizzes);
    return candidate;
}

} // namespace

std::vector<Quiz> quizzes_of(const lesson::Decisions& decisions, raft::Node node) {
    std::vector<Quiz> quizzes;
    for (const raft::Message& message : decisions.messages)
        add_quizzes(node, message, quizzes);
    return quizzes;
}

QuizAttempts quiz_attempts(lesson::QuestionKind kind, std::uint64_t seed) {
    Generator generator(seed);
    // Some kinds have two variants. The coin is tossed once, so that retries do not favor either.
    const bool coin = generator.below(2) == 0;
    return [=, tries = 0]() mutable -> std::optional<std::vector<Quiz>> {
        const bool must_be_hard = ++tries < kMaxTries;
        Candidate candidate;
        switch (kind) {
            case lesson::QuestionKind::Possible: candidate = possible_question(generator, coin, must_be_hard); break;
            case lesson::QuestionKind::Electable: candidate = electable_question(generator); break;
            case lesson::QuestionKind::Safe: candidate = safe_question(generator, coin); break;
            case lesson::QuestionKind::Repair: candidate = repair_question(generator); break;
            case lesson::QuestionKind::Reply: candidate = reply_question(generator, coin); break;
            case lesson::QuestionKind::Lead: return std::vector{quiz_of_case("commit-old-term", seed)};
        }
        if (candidate.quizzes.empty() || (must_be_hard && !candidate.is_hard)) return std::nullopt;
        return std::move(candidate.quizzes);
    };
}

std::vector<Quiz> generate_quizzes(lesson::QuestionKind kind, std::uint64_t seed) {
    for (const QuizAttempts attempt = quiz_attempts(kind, seed);;) {
        if (auto quizzes = attempt()) return std::move(*quizzes);
    }
}

std::optional<NodeId> holder_of_next_entry(const Logs& logs, const Terms& safe) {
    const auto copies = [&](const LogRow& row) {
        return std::ranges::count_if(logs, [&](const LogRow& other) {
            return common_prefix_length(row.terms, safe) == safe.size() &&
                   common_prefix_length(row.terms, other.terms) > safe.size();
        });
    };
    const auto holder = std::ranges::max_element(logs, {}, copies);
    if (copies(*holder) == 0) return std::nullopt;
    return static_cast<NodeId>(holder - logs.begin());
}

std::optional<PlayedRun> run_of(const Quiz& quiz) {
    const Logs& logs = quiz.logs;
    if (quiz.kind == QuizKind::Safe) {
        const Terms safe = safe_entries({logs});
        const std::optional<NodeId> holder = holder_of_next_entry(logs, safe);
        return holder ? run_that_loses({logs}, *holder, safe.size() + 1) : std::nullopt;
    }
    if (quiz.kind == QuizKind::Repair) {
        std::optional<Repair> repair = repair_of(logs, quiz.leader, quiz.follower);
        return repair ? std::optional(std::move(repair->run)) : std::nullopt;
    }
    if (quiz.kind != QuizKind::Electable) return quiz.possibility.run;
    // No leader appends an entry, so each election is about the same logs.
    std::vector<Leadership> elections;
    for (NodeId node = 0; node < logs.size(); ++node) {
        const raft::NodeSet voters = voters_of(logs, node);
        if (!is_majority(logs, voters)) continue;
        elections.push_back({highest_term(logs) + elections.size() + 1, node, voters.without({node}), logs[node].terms,
                             std::vector<Index>(logs.size())});
    }
    return play_leaderships(cluster_with(logs), std::move(elections));
}

} // namespace practice::inline abi

namespace practice::inline abi::detail {

std::vector<std::string> numbers_up_to(Index last) {
    std::vector<std::string> numbers;
    for (Index number = 0; number <= last; ++number)
        numbers.push_back(std::to_string(number));
    return numbers;
}

Index longest(const Logs& logs) {
    Index length = 0;
    for (const LogRow& row : logs)
        length = std::max<Index>(length, row.terms.size());
    return length;
}

bool has_conflict(const Terms& a, const Terms& b) {
    return common_prefix_length(a, b) < std::min(a.size(), b.size());
}

Quiz quiz_about(QuizKind kind, const raft::Node& node, const raft::Message& message) {
    Quiz quiz{.kind = kind, .node = node, .message = message, .after = node};
    raft::Effects effects(raft::TraceLevel::Judgements);
    raft::step(quiz.after, raft::Received{message}, effects);
    const std::optional<history::Decision> decision = history::decision_about(node, message, rule_asked_about(kind));
    // If the step has no event, its last judgement explains it.
    quiz.decision = decision.value_or(history::Decision{.event = {}, .judgement = effects.judgements.back()});
    if (quiz.is_about_rejection() && !effects.messages.empty())
        quiz.retry = std::get<raft::AppendEntries>(effects.messages.front().body);
    set_answer(quiz, effects);
    return quiz;
}

} // namespace practice::inline abi::detail
