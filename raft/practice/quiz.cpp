#include "raft/practice/quiz.h"

#include <algorithm>

#include "raft/explore/tables.h"

namespace practice {
namespace {

using Kind = Quiz::Kind;

constexpr int kNodes = 5;
constexpr int kMaxTries = 300;
constexpr std::size_t kEffort = 3000;

std::vector<std::string> numbers_up_to(Index last) {
    std::vector<std::string> numbers;
    for (Index number = 0; number <= last; ++number)
        numbers.push_back(std::to_string(number));
    return numbers;
}

// --- What a node does with a message ---

void add_quizzes(raft::Node& node, const raft::Message& message, std::vector<Quiz>& quizzes) {
    const raft::Node before = node;
    raft::Effects effects(raft::TraceLevel::Judgements);
    raft::step(node, raft::Received{message}, effects);
    const auto add = [&](Kind kind, std::vector<std::string> choices, std::string correct, raft::Rule rule) {
        const auto judged = std::ranges::find(effects.judgements, rule, &raft::Judgement::rule);
        const raft::Judgement reason =
            effects.refusal.value_or(judged == effects.judgements.end() ? effects.judgements.back() : *judged);
        quizzes.push_back({.kind = kind,
                           .choices = std::move(choices),
                           .correct = std::move(correct),
                           .node = before,
                           .message = message,
                           .reason = reason});
    };
    const char* const agrees = effects.refusal ? "no" : "yes";
    const auto* request = std::get_if<raft::AppendEntries>(&message.body);
    if (request == nullptr) return add(Kind::Vote, {"yes", "no"}, agrees, raft::Rule::VoteOnlyIfUpToDate);
    add(Kind::Accept, {"yes", "no"}, agrees, raft::Rule::AppendOnlyIfPreviousMatches);
    // Whether the next questions are asked must not depend on the answer to the first, or it would reveal that.
    if (before.log.last_index() > request->prev_log_index) {
        const auto removal =
            std::ranges::find(effects.events, raft::NodeEventKind::RemovesConflict, &raft::NodeEvent::kind);
        add(Kind::Truncate, numbers_up_to(before.log.last_index()),
            std::to_string(removal == effects.events.end() ? 0 : removal->index), raft::Rule::RemoveConflicts);
    }
    if (request->leader_commit != before.commit_index) {
        add(Kind::Commit,
            numbers_up_to(std::max({request->leader_commit, before.commit_index, before.log.last_index()})),
            std::to_string(node.commit_index), raft::Rule::CommitWhatLeaderCommitted);
    }
}

// --- Generated questions ---

class Generator {
  public:
    explicit Generator(std::uint64_t seed) : seed_(seed) {}

    // From 0 to count - 1.
    std::size_t below(std::size_t count) { return static_cast<std::size_t>(explore::hash_of(seed_, ++draws_) % count); }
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
            log.insert(log.end(), log.size() >= 6 ? 0 : 1 + below(3), term);
            for (LogRow& row : logs) {
                const std::size_t length = below(2) == 0 ? log.size() : 1 + below(log.size());
                const bool is_reached = below(10) < (term == 1 ? 8U : 2U);
                if (is_reached && common_prefix_length(row.terms, log) < length)
                    row.terms.assign(log.begin(), log.begin() + static_cast<std::ptrdiff_t>(length));
            }
        }
        return logs;
    }

  private:
    std::uint64_t seed_;
    std::uint64_t draws_ = 0;
};

Index longest(const Logs& logs) {
    Index length = 0;
    for (const LogRow& row : logs)
        length = std::max<Index>(length, row.terms.size());
    return length;
}

bool has_conflict(const Terms& a, const Terms& b) {
    return common_prefix_length(a, b) < std::min(a.size(), b.size());
}

// A generated question. The generator tries again until one is hard.
struct Candidate {
    std::vector<Quiz> quizzes;
    bool is_hard = false;
};

// One log gets an entry of a new term, so that the logs may have become impossible for a reason that takes elections to
// see. All nodes are in that term; otherwise leaders without entries would make nearly any logs possible.
Candidate possible_question(Generator& generator, bool wants_yes) {
    Logs logs = generator.logs();
    const Term term = highest_term(logs) + 1;
    Terms& terms = logs[generator.any_node()].terms;
    terms.resize(generator.below(terms.size() + 1));
    terms.push_back(term);
    for (LogRow& row : logs)
        row.current_term = term;
    const auto forks = [&](const LogRow& row) { return has_conflict(row.terms, terms); };
    // At first sight, two other logs could have kept the node from winning.
    Possibility possibility =
        std::ranges::count_if(logs, forks) < 2 ? Possibility{} : detail::possibility_for_quiz(logs, kEffort);
    const std::optional<bool> answer = possibility.is_possible();
    if (!answer) return {};
    return {{{.kind = Kind::Possible,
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
    Candidate candidate{{{.kind = Kind::Electable, .correct = raft::names_of(electable), .logs = logs}}};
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
    Candidate candidate{{{Kind::Safe, numbers_up_to(longest(logs)), std::to_string(safe), logs}}};
    for (const LogRow& row : logs) {
        const auto has_next = [&](const LogRow& other) { return common_prefix_length(row.terms, other.terms) > safe; };
        candidate.is_hard |= wants_figure_8 ? std::ranges::count_if(logs, has_next) > kNodes / 2
                                            : safe > 1 && has_conflict(row.terms, logs[0].terms);
    }
    // The answer is certain only if a run loses the next entry of every log.
    for (NodeId node = 0; candidate.is_hard && node < kNodes; ++node) {
        if (logs[node].terms.size() > safe && !run_that_loses(logs, node, safe + 1)) return {};
    }
    return candidate;
}

Candidate repair_question(Generator& generator) {
    const Logs logs = generator.logs();
    const raft::NodeSet electable = electable_nodes(logs);
    NodeId leader = generator.any_node();
    while (!electable.contains(leader))
        leader = generator.any_node();
    const auto follower = static_cast<NodeId>((leader + 1 + generator.below(kNodes - 1)) % kNodes);
    const Terms& terms = logs[follower].terms;
    const Index kept = common_prefix_length(logs[leader].terms, terms);
    return {{{Kind::Repair, numbers_up_to(terms.size()), std::to_string(kept), logs, leader, follower}},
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

std::vector<Quiz> generate_quizzes(lesson::QuestionKind kind, std::uint64_t seed) {
    Generator generator(seed);
    const bool coin = generator.below(2) == 0;
    Candidate candidate;
    for (int tries = 0; candidate.quizzes.empty() || (tries < kMaxTries && !candidate.is_hard); ++tries) {
        switch (kind) {
            case lesson::QuestionKind::Possible: candidate = possible_question(generator, coin); break;
            case lesson::QuestionKind::Electable: candidate = electable_question(generator); break;
            case lesson::QuestionKind::Safe: candidate = safe_question(generator, coin); break;
            case lesson::QuestionKind::Repair: candidate = repair_question(generator); break;
            case lesson::QuestionKind::Reply: candidate = reply_question(generator, coin); break;
        }
    }
    return std::move(candidate.quizzes);
}

} // namespace practice
