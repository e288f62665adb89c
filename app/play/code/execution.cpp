#include "app/play/code/execution.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>
#include <variant>

#include "app/play/code/coverage.h"
#include "raft/core/replication.h"
#include "raft/history/decision.h"

namespace app {
namespace {

// The value of an operand, as Python prints it.
struct Operand {
    // NOLINTBEGIN(google-explicit-constructor): a condition lists values of any of these types
    Operand(std::uint64_t number) : text(std::to_string(number)) {}
    Operand(std::optional<raft::Term> term) : text(term ? std::to_string(*term) : "None") {}
    Operand(raft::Role role) : text(std::array{"follower", "candidate", "leader"}.at(static_cast<std::size_t>(role))) {}
    Operand(std::string value) : text(std::move(value)) {}
    // NOLINTEND(google-explicit-constructor)

    std::string text;
};

Operand tuple_operand(const Operand& first, const Operand& second) {
    return "(" + first.text + ", " + second.text + ")";
}

std::optional<raft::Term> term_or_none(const raft::Log& log, raft::Index index) {
    return index <= log.last_index() ? std::optional(log.term_at(index)) : std::nullopt;
}

// Walks through the listing as the step did. Each function mirrors the method with the same name. It names the lines
// of all variants, and those that this listing lacks are skipped.
class ExecutionBuilder {
  public:
    ExecutionBuilder(const Listing& listing, const NodeStep& step, const sim::NodeNames& names)
        : listing_(listing),
          step_(step),
          names_(names),
          message_(step.message),
          before_(step.before),
          after_(step.after) {}

    Execution build() && {
        const std::string_view handler = handler_of(step_);
        run(handler);
        if (handler == "start") start();
        if (handler == "election") on_election_timeout();
        if (handler == "heartbeat") on_heartbeat_timeout();
        if (step_.trigger == NodeStep::Trigger::Message)
            std::visit([this](const auto& body) { on_message(body); }, message_.body);
        return std::move(execution_);
    }

  private:
    using Rule = raft::Rule;
    using Role = raft::Role;
    using Kind = raft::NodeEventKind;

    // --- Recording lines ---

    ExecutedLine* record(std::string_view id) {
        const std::optional<std::size_t> line = listing_.find(id);
        if (!line) return nullptr;
        const auto found = std::ranges::find(execution_, *line, &ExecutedLine::line);
        return found != execution_.end() ? &*found : &execution_.emplace_back(ExecutedLine{*line});
    }

    // Returns whether the listing has the line.
    bool run(std::string_view id) { return record(id) != nullptr; }

    void run_all(std::initializer_list<std::string_view> ids) {
        for (const std::string_view id : ids)
            run(id);
    }

    // Returns whether the listing has the condition, and it is true.
    bool check(std::string_view id, bool result, std::initializer_list<Operand> operands = {}) {
        ExecutedLine* executed = record(id);
        if (executed != nullptr && executed->result != true) {
            executed->result = result;
            executed->operands.clear();
            for (const Operand& operand : operands)
                executed->operands.push_back(operand.text);
        }
        return executed != nullptr && result;
    }

    // --- What the engine has reported ---

    const raft::NodeEvent* event(Kind kind) const {
        const auto found = std::ranges::find(step_.events, kind, &raft::NodeEvent::kind);
        return found == step_.events.end() ? nullptr : &*found;
    }
    bool happened(Kind kind) const { return event(kind) != nullptr; }

    // Returns the first judgement of the rule, or null.
    const raft::Judgement* judgement(Rule rule) const {
        const auto found = std::ranges::find(step_.judgements, rule, &raft::Judgement::rule);
        return found == step_.judgements.end() ? nullptr : &*found;
    }
    bool held(Rule rule) const { return judgement(rule) != nullptr && judgement(rule)->held; }
    static std::uint64_t fact(const raft::Judgement& judged, raft::Fact key) {
        return raft::value_of(judged, key).value_or(0);
    }

    // Returns the event in which the rule has made the node refuse or ignore the message, or null.
    const raft::NodeEvent* refusal(Rule rule) const {
        const auto found = std::ranges::find_if(step_.events, [&](const raft::NodeEvent& event) {
            return raft::info(event.kind).is(raft::NodeEventInfo::Refuses) && event.reason.rule == rule;
        });
        return found == step_.events.end() ? nullptr : &*found;
    }
    bool refused(Rule rule) const { return refusal(rule) != nullptr; }

    Operand node_operand(raft::NodeId node) const { return node == raft::kNobody ? "None" : names_.of(node); }
    std::uint64_t member_count() const { return static_cast<std::uint64_t>(after_.configuration.members.size()); }
    std::uint64_t majority() const { return member_count() / 2 + 1; }
    std::uint64_t half() const { return (member_count() + 1) / 2; }
    bool has_peers() const { return member_count() > 1; }

    // --- Terms and elections ---

    void start() {
        run_all({"start.names", "start.majority", "start.half", "start.term", "start.vote", "start.log", "start.commit",
                 "start.role", "start.votes", "start.timer"});
    }

    void persist(std::string_view call) {
        if (run(call)) run_all({"persist", "persist.term", "persist.vote", "persist.log"});
    }

    // The first two lines of each handler of a message. Returns whether the node has adopted the term.
    bool adopt_term(std::string_view condition, std::string_view call) {
        if (!check(condition, happened(Kind::AdoptsTerm), {message_.term, before_.current_term})) return false;
        run_all({call, "adopt", "adopt.term", "adopt.vote"});
        if (check("adopt.steps_down", happened(Kind::StepsDown), {before_.role, Role::Follower})) run("adopt.votes");
        run("adopt.role");
        persist("adopt.persist");
        return true;
    }

    void on_election_timeout() {
        run_all({"election.role", "election.term", "election.vote", "election.votes", "election.counter"});
        persist("election.persist");
        run("election.timer");
        if (run("election.each") && has_peers()) run("election.send");
        if (run("election.count")) count_votes(1);
    }

    void on_message(const raft::RequestVote& request) {
        const bool adopts = adopt_term("vote.higher", "vote.adopt");
        run("vote.early_timer");
        if (check("vote.stale", refused(Rule::VoteOnlyInCurrentTerm), {message_.term, after_.current_term}))
            return run_all({"vote.refuse_stale"});
        const raft::NodeId vote = adopts && listing_.find("adopt.vote") ? raft::kNobody : before_.voted_for;
        if (check("vote.taken", refused(Rule::VoteOncePerTerm),
                  {node_operand(vote), tuple_operand(node_operand(raft::kNobody), node_operand(message_.from))})) {
            return run_all({"vote.refuse_taken"});
        }
        run_all({"vote.theirs", "vote.theirs_by_length", "vote.ours", "vote.ours_by_length"});
        const auto position = [&](raft::Term term, raft::Index index) {
            return listing_.find("vote.ours_by_length") ? tuple_operand(index, term) : tuple_operand(term, index);
        };
        if (check("vote.outdated", refused(Rule::VoteOnlyIfUpToDate),
                  {position(request.last_log_term, request.last_log_index),
                   position(before_.log.last_term(), before_.log.last_index())})) {
            return run_all({"vote.refuse_outdated"});
        }
        run("vote.record");
        persist("vote.persist");
        run_all({"vote.timer", "vote.grant"});
    }

    void on_message(const raft::RequestVoteReply& reply) {
        if (adopt_term("tally.higher", "tally.adopt")) return;
        // The engine also ignores a refusal that answers an earlier election. Its judgement then names the candidate.
        // The listing does not count refusals, so it needs no such check.
        const raft::NodeEvent* ignoring = refusal(Rule::CountOnlyCurrentVotes);
        const bool is_stale = ignoring != nullptr && !raft::value_of(ignoring->reason, raft::Fact::Candidate);
        const auto votes = static_cast<std::uint64_t>(before_.votes_granted.size());
        const auto check_election = [&](std::string_view id, bool result) {
            return check(id, result, {before_.role, Role::Candidate, message_.term, before_.current_term});
        };
        if (check_election("tally.old_election", is_stale && before_.role == Role::Candidate))
            return run_all({"tally.ignore_old"});
        if (check_election("tally.stale", is_stale) || check("tally.no_votes", votes == 0, {votes, std::uint64_t{0}}) ||
            check("tally.leads", before_.role == Role::Leader, {before_.role, Role::Leader})) {
            return run_all({"tally.ignore"});
        }
        if (!check("tally.granted", reply.vote_granted)) return;
        const bool counts_repeated_votes = run("tally.increment");
        run_all({"tally.add", "tally.count"});
        const bool adds_one = counts_repeated_votes || !before_.votes_granted.contains(message_.from);
        count_votes(votes + before_.repeated_votes + (adds_one ? 1 : 0));
    }

    void count_votes(std::uint64_t votes) {
        run("count");
        const std::uint64_t needed = listing_.find("start.half") ? half() : majority();
        if (check("count.too_few", !happened(Kind::BecomesLeader), {votes, needed})) return run_all({"count.wait"});
        run_all({"count.role", "count.clear_votes", "count.last", "count.next", "count.match"});
        if (check("no_op.needed", held(Rule::BeginTermWithNoOp), {before_.log.last_term(), after_.current_term})) {
            run("no_op.append");
            persist("no_op.persist");
            advance_commit("no_op.commit", after_.log.last_index());
        }
        if (run("count.heartbeat")) on_heartbeat_timeout();
        replicate_to_all("count.each", "count.send");
    }

    // --- The leader ---

    void on_message(const raft::ClientRequest&) {
        const bool refuses = happened(Kind::RedirectsClient);
        if (check("command.role", refuses, {before_.role, Role::Leader}) ||
            check("command.no_term", refuses, {before_.current_term, std::uint64_t{0}})) {
            return run_all({"command.refuse"});
        }
        run("command.append");
        persist("command.persist");
        if (check("command.follows", !held(Rule::AppendOnlyAsLeader), {before_.role, Role::Leader}))
            return run_all({"command.keep"});
        advance_commit("command.commit", after_.log.last_index());
        replicate_to_all("eager.each", "eager.send");
    }

    void on_heartbeat_timeout() {
        run_all({"heartbeat", "heartbeat.nothing"});
        replicate_to_all("heartbeat.each", "heartbeat.send");
    }

    void replicate_to_all(std::string_view loop, std::string_view call) {
        if (run(loop) && has_peers()) replicate(call);
    }

    void replicate(std::string_view call) {
        run_all({call, "replicate", "replicate.prev", "replicate.send", "batch.entries", "batch.send"});
    }

    void on_message(const raft::AppendEntriesReply& reply) {
        if (adopt_term("ack.higher", "ack.adopt")) return;
        if (check("ack.stale", before_.role != Role::Leader || refused(Rule::CountOnlyCurrentReplies),
                  {before_.role, Role::Leader, message_.term, before_.current_term})) {
            return run_all({"ack.ignore"});
        }
        if (!check("ack.success", reply.success)) return back_up(reply);
        run("ack.nothing");
        const raft::Index last = before_.log.last_index();
        const raft::Index stored = run("ack.own_log") ? last : reply.match_index;
        const raft::Index old_match = before_.match_index[message_.from];
        if (!check("ack.news", happened(Kind::MatchAdvances) && stored > old_match, {stored, old_match})) return;
        run_all({"ack.match", "clamp.last", "clamp.match", "ack.next"});
        const raft::Index match = after_.match_index[message_.from];
        advance_commit("ack.commit", match);
        if (check("batch.left", raft::should_send_remaining_entries(after_, message_.from), {match, last}))
            replicate("batch.next");
    }

    // The end of on_AppendEntriesReply. The engine judges its two conditions as one.
    void back_up(const raft::AppendEntriesReply& reply) {
        const raft::Index probe = before_.next_index[message_.from] - 1;
        if (!check("ack.latest", reply.prev_log_index == probe, {reply.prev_log_index, probe}) ||
            !check("ack.unmatched", held(Rule::BackUpOnMismatch),
                   {reply.prev_log_index, before_.match_index[message_.from]})) {
            return;
        }
        run_all({"ack.decrement", "skip.short"});
        if (check("by_term.conflict", reply.conflict_term != 0, {reply.conflict_term, std::uint64_t{0}}))
            run_all({"by_term.theirs", "by_term.later", "by_term.shared", "by_term.skip"});
        run_all({"skip.limit", "skip.next"});
        replicate("ack.retry");
    }

    void advance_commit(std::string_view call, raft::Index stored) {
        run_all({call, "advance"});
        const raft::Judgement* on_majority = judgement(Rule::CommitOnlyOnMajority);
        if (check("advance.known", on_majority == nullptr, {stored, before_.commit_index}) || on_majority == nullptr)
            return run_all({"advance.done"});
        run("advance.first");
        raft::Index n = before_.commit_index + 1;
        if (check_copies("advance.too_few", !on_majority->held, n, majority())) {
            if (check_copies("advance.below_half", !storage_quorum(stored).is_half(), stored, half()))
                return run_all({"advance.wait"});
            if (run("advance.half")) {
                n = stored;
            } else if (run("advance.all")) {
                n = after_.log.last_index();
            } else {
                return run_all({"advance.wait"});
            }
        }
        const bool commits = happened(Kind::Commits);
        if (check("advance.old_first", !commits, {term_or_none(after_.log, n), after_.current_term}))
            return run_all({"advance.give_up"});
        const raft::Index highest = on_majority->held ? fact(*on_majority, raft::Fact::EntryIndex) : n;
        if (check_copies("advance.further", highest > n, n + 1, majority())) run("advance.next");
        if (check("advance.own_term", commits, {term_or_none(after_.log, highest), after_.current_term}))
            commit("advance.commit");
        commit("advance.any_term");
    }

    raft::Quorum storage_quorum(raft::Index index) const {
        return after_.configuration.quorum(raft::nodes_storing(after_, index));
    }

    // Like check(), for a condition that calls copies().
    bool check_copies(std::string_view id, bool result, raft::Index index, std::uint64_t needed) {
        const bool is_true = check(id, result, {storage_quorum(index).agreeing, needed});
        if (listing_.find(id)) run_all({"copies", "copies.ends", "copies.count"});
        return is_true;
    }

    void commit(std::string_view call) {
        if (!run(call)) return;
        run_all({"commit", "commit.index"});
        const raft::Judgement* pending = judgement(Rule::ApplyWhatIsCommitted);
        const raft::Index committed =
            pending != nullptr ? fact(*pending, raft::Fact::CommitIndex) : after_.commit_index;
        if (check("commit.pending", held(Rule::ApplyWhatIsCommitted), {committed, before_.last_applied}))
            run_all({"commit.next", "commit.apply"});
    }

    // --- The follower ---

    void on_message(const raft::AppendEntries& request) {
        const bool adopts = adopt_term("append.higher", "append.adopt");
        if (check("append.stale", refused(Rule::AppendOnlyFromCurrentTerm), {message_.term, after_.current_term}))
            return run_all({"append.reject_stale"});
        if (check("append.candidate", held(Rule::FollowLeaderOfThisTerm) && before_.role == Role::Candidate,
                  {adopts ? Role::Follower : before_.role, Role::Candidate})) {
            run_all({"append.votes", "append.concede"});
        }
        if (check("rival.check", after_.role == Role::Leader, {after_.role, Role::Leader}))
            return run_all({"rival.ignore"});
        run("append.clear_vote");
        persist("append.persist_vote");
        run_all({"append.timer", "append.index"});
        const raft::Index previous = request.prev_log_index;
        const bool mismatches = refused(Rule::AppendOnlyIfPreviousMatches);
        if (check("append.mismatch", mismatches, {term_or_none(before_.log, previous), request.prev_log_term}) ||
            check("append.beyond", mismatches, {previous, before_.log.last_index()})) {
            return run_all(
                {"append.reject_mismatch", "skip.reject", "by_term.term", "by_term.first", "by_term.reject"});
        }

        // The engine judges the leader's commit index once more if a mistake makes it commit before the loop.
        const auto is_about_commit = [](const raft::Judgement& judged) {
            return judged.rule == Rule::CommitWhatLeaderCommitted;
        };
        run("append.own");
        if (check("append.unchecked", std::ranges::count_if(step_.judgements, is_about_commit) > 1,
                  {std::min(request.leader_commit, before_.log.last_index()),
                   std::max(before_.commit_index, previous)})) {
            commit("append.commit_own");
        }
        run("append.each");
        if (!request.entries.empty()) merge_entries(request);
        run_all({"append.end", "append.truncate"});
        persist("append.persist");
        const auto news = std::find_if(step_.judgements.rbegin(), step_.judgements.rend(), is_about_commit);
        if (news != step_.judgements.rend() &&
            check("append.news", news->held, {request.leader_commit, fact(*news, raft::Fact::CommitIndex)})) {
            commit("append.commit");
        }
        run("append.accept");
    }

    // The loop of on_AppendEntries.
    void merge_entries(const raft::AppendEntries& request) {
        const raft::Index last = request.prev_log_index + request.entries.size();
        const raft::NodeEvent* removal = held(Rule::RemoveConflicts) ? event(Kind::RemovesConflict) : nullptr;
        const raft::Index compared = removal != nullptr ? removal->index : last;
        const raft::Term term = request.entries.entries()[compared - request.prev_log_index - 1].term;
        run("append.next");
        if (check("append.conflict", removal != nullptr,
                  {term_or_none(before_.log, compared), tuple_operand(std::optional<raft::Term>(), term)})) {
            run("append.delete");
        }
        const raft::NodeEvent* appended = event(Kind::AppendsEntries);
        if (appended == nullptr) {
            check("append.missing", false, {last, before_.log.last_index()});
            return;
        }
        check("append.missing", true, {std::max(appended->first, request.prev_log_index + 1), appended->first - 1});
        run("append.store");
    }

    // The listing has no handler for any other message.
    void on_message(const auto&) {}

    const Listing& listing_;
    const NodeStep& step_;
    const sim::NodeNames& names_;
    const raft::Message& message_;
    const raft::Node& before_;
    const raft::Node& after_;
    Execution execution_;
};

// Returns the operators of the row that stand between the operands of its condition, with their spaces.
std::vector<std::string_view> operators_of(std::string_view row) {
    constexpr std::array<std::string_view, 9> kOperators{
        " < ", " > ", " <= ", " >= ", " == ", " != ", " not in ", " or ", " and "};
    std::vector<std::string_view> operators;
    for (; !row.empty(); row.remove_prefix(1)) {
        const auto* found = std::ranges::find_if(kOperators, [&](std::string_view op) { return row.starts_with(op); });
        if (found != kOperators.end()) operators.push_back(*found);
    }
    return operators;
}

// Returns a line that the flaw has added and that ran, or one that it has removed from a method that ran. A line of the
// broken rule comes first, and then an added one.
std::optional<std::size_t> line_of_flaw(const Listing& listing, const Execution& execution, const explore::Flaw& flaw,
                                        raft::Rule rule) {
    std::optional<std::size_t> best;
    int best_rank = 0;
    for (std::size_t i = 0; i < listing.lines().size(); ++i) {
        const CodeLine& line = listing.lines()[i];
        if (line.change == CodeLine::Change::None || line.flaw != flaw) continue;
        if (find_executed(execution, line.is_removed() ? listing.method_of(i) : i) == nullptr) continue;
        const int rank = 1 + (line.rule == rule ? 2 : 0) + (line.is_removed() ? 0 : 1);
        if (rank > best_rank) best = i;
        best_rank = std::max(best_rank, rank);
    }
    return best;
}

} // namespace

const ExecutedLine* find_executed(const Execution& execution, std::size_t line) {
    const auto found = std::ranges::find(execution, line, &ExecutedLine::line);
    return found == execution.end() ? nullptr : &*found;
}

Execution execution_of(const Listing& listing, const NodeStep& step, const sim::NodeNames& names) {
    return ExecutionBuilder(listing, step, names).build();
}

std::string condition_with_values(const CodeLine& line, const ExecutedLine& executed) {
    const std::vector<std::string_view> operators = operators_of(line.rows.front());
    if (operators.empty() || operators.size() >= executed.operands.size()) return {};
    std::string text = executed.operands.front();
    for (std::size_t i = 0; i < operators.size(); ++i)
        text.append(operators[i]).append(executed.operands[i + 1]);
    return text;
}

std::size_t deciding_line(const Listing& listing, const NodeStep& step, const Execution& execution,
                          std::optional<std::size_t> event) {
    const std::optional<history::Decision> decision = event ? history::decision_of(step.events[*event], step.judgements)
                                                            : history::decision_of(step.events, step.judgements);
    if (decision && decision->broken_rule) {
        const std::optional<raft::Mistake> mistake = decision->event.mistakes.first();
        const explore::Flaw flaw = mistake ? explore::Flaw(*mistake) : explore::Flaw(*decision->broken_rule);
        if (const auto line = line_of_flaw(listing, execution, flaw, *decision->broken_rule)) return *line;
    }
    if (decision) {
        const auto found = std::ranges::find_if(execution, [&](const ExecutedLine& executed) {
            return listing.lines()[executed.line].rule == decision->judgement.rule;
        });
        if (found != execution.end()) return found->line;
    }
    const auto last_condition = std::find_if(execution.rbegin(), execution.rend(),
                                             [](const ExecutedLine& executed) { return executed.result.has_value(); });
    return last_condition != execution.rend() ? last_condition->line : execution.front().line;
}

} // namespace app
