#include "app/play/text/message_checks.h"

#include <algorithm>
#include <utility>

#include "app/framework/text/short_text.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// Fields have the names of Figure 2 in every language.
std::string field_text(std::string_view name, std::uint64_t value) {
    return std::string(name) + ' ' + std::to_string(value);
}

// Parentheses mark a field that the paper's replies do not have.
std::string extra_field_text(std::string_view name, std::uint64_t value) {
    return '(' + field_text(name, value) + ')';
}

std::string flag_text(std::string_view name, bool value) {
    return std::string(name) + (value ? " true" : " false");
}

std::string transition_text(const std::string& before, const std::string& after) {
    return before == after ? before : before + " → " + after;
}

std::string variable_text(const std::string& name, std::uint64_t before, std::uint64_t after) {
    return name + ' ' + transition_text(std::to_string(before), std::to_string(after));
}

// Returns 0 if the log has no such entry, or an imported trace does not report its term.
raft::Term term_in_log(const raft::Node& node, raft::Index index) {
    return index <= node.log.last_index() ? node.log.term_at(index) : 0;
}

// Looks up what the receiver has judged and done. Before the landing it finds nothing, and every verdict is None.
class StepVerdicts {
  public:
    using Verdict = render::Verdict;

    explicit StepVerdicts(const history::MessageHandling* handling) : handling_(handling) {}

    // Returns the first judgement of the rule, or null.
    const raft::Judgement* judgement(raft::Rule rule) const {
        if (handling_ == nullptr) return nullptr;
        const auto found = std::ranges::find(handling_->judgements, rule, &raft::Judgement::rule);
        return found == handling_->judgements.end() ? nullptr : &*found;
    }

    const raft::NodeEvent* event(raft::NodeEventKind kind) const {
        if (handling_ == nullptr) return nullptr;
        const auto found = std::ranges::find(handling_->events, kind, &raft::NodeEvent::kind);
        return found == handling_->events.end() ? nullptr : &*found;
    }

    bool is_refused_by(raft::Rule rule) const {
        return handling_ != nullptr && handling_->refusal && handling_->refusal->rule == rule;
    }

    Verdict condition(raft::Rule rule) const { return verdict(rule, Verdict::Passed, Verdict::Failed); }
    Verdict obstacle(raft::Rule rule) const { return verdict(rule, Verdict::Failed, Verdict::Passed); }
    Verdict action(raft::Rule rule) const { return verdict(rule, Verdict::Acted, Verdict::NoAction); }

    Verdict verdict(raft::Rule rule, Verdict if_held, Verdict otherwise) const {
        if (handling_ == nullptr) return Verdict::None;
        const raft::Judgement* found = judgement(rule);
        if (found == nullptr) return Verdict::NotChecked;
        const auto ignores_it = [rule](const raft::NodeEvent& event) { return event.ignored.contains(rule); };
        if (std::ranges::any_of(handling_->events, ignores_it)) return Verdict::Flawed;
        return found->held ? if_held : otherwise;
    }

  private:
    const history::MessageHandling* handling_;
};

// A visitor of the body of a message to a node. It adds the rows in the order of raft/core.
class CheckRows {
  public:
    CheckRows(render::MessageCard& card, const history::MessageHandling* handling, const sim::World& world,
              const render::Catalog& catalog)
        : card_(card),
          message_(card.message),
          catalog_(catalog),
          known_(world),
          step_(handling),
          now_(world.servers[message_.to].node),
          before_(handling != nullptr ? handling->before : now_),
          after_(handling != nullptr ? handling->after : now_) {}

    void operator()(const raft::RequestVote& request) {
        if (before_.options.extensions.contains(Rule::DisregardCandidates)) {
            if (request.leadership_transfer) {
                add({flag_text("leadershipTransfer", true)}, {}, step_.condition(Rule::AnswerTransferee));
            } else {
                add_leader_stickiness();
            }
        }
        add_term(Rule::VoteOnlyInCurrentTerm);
        add({"candidateId " + sender()}, {vote()}, step_.condition(Rule::VoteOncePerTerm));
        add_last_entry(request.last_log_index, request.last_log_term);
    }

    void operator()(const raft::RequestPreVote& request) {
        add_term(Rule::VoteOnlyInCurrentTerm);
        if (known_.knows_all_rules()) add_leader_stickiness();
        add_last_entry(request.last_log_index, request.last_log_term);
    }

    void operator()(const raft::RequestVoteReply& reply) {
        add_term(Rule::CountOnlyCurrentVotes);
        add_tally(reply.vote_granted, before_.votes_granted, Event::CountsVote);
        add_majority(Rule::LeadWithMajority, Fact::Votes, text("opened.has_majority"));
    }

    void operator()(const raft::RequestPreVoteReply& reply) {
        add({field_text("term", message_.term)}, {current_term()}, step_.action(Rule::StepDownOnHigherTerm));
        if (is_complete()) {
            const char* const key = is_pre_candidate(before_) ? "opened.asks_pre_votes" : "opened.asks_no_pre_votes";
            add({field_text("askedIn", reply.request_term)}, {known_.knows_all_rules() ? text(key) : ""},
                step_.condition(Rule::CountOnlyCurrentVotes));
        }
        add_tally(reply.vote_granted, before_.pre_votes.granted, Event::CountsPreVote);
        add_majority(Rule::PreVote, Fact::PreVotes, text("opened.has_majority"));
    }

    void operator()(const raft::AppendEntries& request) {
        add_term(Rule::AppendOnlyFromCurrentTerm);
        add_leader_id();
        if (!is_complete()) return;
        const raft::Index prev = request.prev_log_index;
        add({field_text("prevLogIndex", prev), field_text("prevLogTerm", request.prev_log_term)}, {entry_at(prev)},
            step_.condition(Rule::AppendOnlyIfPreviousMatches));
        compare({prev, "opened.prev"}, request.prev_log_term, prev);
        add_entries(request);

        Verdict verdict = step_.action(Rule::CommitWhatLeaderCommitted);
        const bool is_limited = verdict == Verdict::Acted && after_.commit_index < request.leader_commit;
        if (is_limited && after_.commit_index == before_.commit_index) verdict = Verdict::NoAction;
        add({field_text("leaderCommit", request.leader_commit)},
            {commit_index(), is_limited ? text("opened.commit_limited") : ""}, verdict);
    }

    void operator()(const raft::AppendEntriesReply& reply) {
        add_term(Rule::CountOnlyCurrentReplies);
        Texts fields{flag_text("success", reply.success)};
        if (reply.success) {
            if (is_complete()) fields.push_back(extra_field_text("matchIndex", reply.match_index));
            add_acknowledgment(std::move(fields));
            return;
        }
        if (is_complete() && !reply.refuses_term()) {
            fields.push_back(extra_field_text("prevLogIndex", reply.prev_log_index));
            // A leader that only decrements reads neither of the hints.
            if (before_.options.back_up != raft::BackUp::Decrement) add_hints(reply, fields);
        }
        const Verdict verdict = step_.action(Rule::BackUpOnMismatch);
        add(std::move(fields), {next_index(), verdict == Verdict::NoAction ? text("opened.outdated") : ""}, verdict);
    }

    void operator()(const raft::InstallSnapshot& request) {
        add_term(Rule::InstallOnlyFromCurrentTerm);
        add_leader_id();
        if (!is_complete()) return;
        if (request.parts > 1) {
            const raft::Judgement* stored = step_.judgement(Rule::InstallOnlyWhenComplete);
            add({field_text("part", request.part), field_text("parts", request.parts)},
                {stored == nullptr ? "" : count_text(*value_of(*stored, Fact::PartsStored), request.parts)},
                step_.condition(Rule::InstallOnlyWhenComplete));
        }
        const raft::Index last = request.snapshot.last_index();
        const raft::Term term = request.snapshot.last_term();
        Texts fields{field_text("lastIncludedIndex", last)};
        if (term != 0) fields.push_back(field_text("lastIncludedTerm", term)); // a trace may not report it
        // A mismatch is no failure here, but the reason to install the snapshot.
        const Verdict verdict = step_.verdict(Rule::KeepLogAfterSnapshot, Verdict::NoAction, Verdict::Acted);
        add(std::move(fields), {entry_at(last), verdict == Verdict::Acted ? text("opened.replaces_log") : ""}, verdict);
        compare({last, "opened.last"}, term, last);
        if (!known_.knows_snapshot_contents()) return;
        add({"data " + std::to_string(request.snapshot.machine().value)}, {commit_index()},
            step_.event(Event::InstallsSnapshot) != nullptr ? Verdict::Acted : Verdict::None);
    }

    void operator()(const raft::InstallSnapshotReply& reply) {
        add_term(Rule::CountOnlyCurrentReplies);
        if (!is_complete()) return;
        if (reply.next_part != 0) {
            add({extra_field_text("nextPart", reply.next_part)}, {}, Verdict::None);
        } else {
            add_acknowledgment({extra_field_text("matchIndex", reply.match_index)});
        }
    }

    void operator()(const raft::TimeoutNow&) { add_term(Rule::CampaignOnTimeoutNow); }

    void operator()(const raft::ClientRequest& request) {
        if (!is_complete()) return;
        const Verdict as_leader = step_.condition(Rule::AppendOnlyAsLeader);
        const bool bypasses_log = as_leader == Verdict::NotChecked;
        if (step_.judgement(Rule::ReadByLease) != nullptr)
            add({text("opened.has_lease")}, {}, step_.condition(Rule::ReadByLease));
        add({command_text(request.command)}, {role()}, bypasses_log ? Verdict::None : as_leader);
        if (bypasses_log) add_majority(Rule::ReadIndex, Fact::Answered, text("opened.may_read"));
        if (step_.judgement(Rule::RefuseDuringTransfer) != nullptr)
            add({text("opened.despite_transfer")}, {}, step_.obstacle(Rule::RefuseDuringTransfer));
        add({catalog_.fill("opened.is_new_request", {{"request", std::to_string(request.request)}})}, {},
            step_.condition(Rule::AppendRequestOnce));
    }

    void operator()(const raft::ClientReply&) {} // it never goes to a node

  private:
    using Event = raft::NodeEventKind;
    using Fact = raft::Fact;
    using Rule = raft::Rule;
    using Texts = std::vector<std::string>;
    using Verdict = render::Verdict;

    std::string text(std::string_view key) const { return std::string(catalog_.get(key)); }
    std::string entry_text(std::string_view key, raft::Index index, raft::Term term = 0) const {
        return catalog_.fill(key, {{"index", std::to_string(index)}, {"term", std::to_string(term)}});
    }
    std::string range_text(std::string_view key, raft::Index first, raft::Index last) const {
        const std::string range = std::to_string(first) + (first == last ? "" : "–" + std::to_string(last));
        return catalog_.fill(key, {{"range", range}, {"count", std::to_string(last - first + 1)}});
    }
    std::string count_text(std::uint64_t counted, std::uint64_t needed) const {
        return catalog_.fill("opened.counted",
                             {{"counted", std::to_string(counted)}, {"needed", std::to_string(needed)}});
    }
    std::string sender() const { return node_name(message_.from, catalog_); }
    bool is_complete() const { return known_.knows_all_fields(card_.id); }

    // --- The receiver's state. Each text is empty if an imported trace does not report its subject. ---

    std::string current_term() const {
        if (!known_.knows_term(now_.id)) return {};
        return variable_text("currentTerm", before_.current_term, after_.current_term);
    }

    std::string role() const {
        if (!known_.knows_role(now_.id)) return {};
        return transition_text(role_name(before_.role, catalog_), role_name(after_.role, catalog_));
    }

    // A higher term clears the vote before it is checked, so there may be three values.
    std::string vote() const {
        if (!known_.knows(sim::Detail::VotedFor, now_.id)) return {};
        raft::NodeId checked = before_.voted_for;
        if (const raft::Judgement* judgement = step_.judgement(Rule::VoteOncePerTerm))
            checked = static_cast<raft::NodeId>(*value_of(*judgement, Fact::VotedFor));
        std::string values = transition_text(node_name(before_.voted_for, catalog_), node_name(checked, catalog_));
        if (after_.voted_for != checked) values += " → " + node_name(after_.voted_for, catalog_);
        return "votedFor " + values;
    }

    std::string commit_index() const {
        if (!known_.knows(sim::Detail::Commit, now_.id)) return {};
        return variable_text("commitIndex", before_.commit_index, after_.commit_index);
    }

    bool tracks_sender(sim::Detail detail) const {
        return before_.role == raft::Role::Leader && after_.role == raft::Role::Leader && known_.knows(detail, now_.id);
    }
    std::string next_index() const {
        if (!tracks_sender(sim::Detail::Next)) return {};
        return variable_text("nextIndex[" + sender() + ']', before_.next_index[message_.from],
                             after_.next_index[message_.from]);
    }
    std::string match_index() const {
        if (!tracks_sender(sim::Detail::Match)) return {};
        return variable_text("matchIndex[" + sender() + ']', before_.match_index[message_.from],
                             after_.match_index[message_.from]);
    }

    std::string entry_at(raft::Index index) const {
        if (index == 0) return text("opened.start");
        if (!known_.knows_log(now_.id)) return {};
        if (index > before_.log.last_index()) return entry_text("opened.no_entry", index);
        if (index < before_.snapshot.last_index()) return entry_text("opened.in_snapshot", index);
        const raft::Term term = term_in_log(before_, index);
        return term == 0 ? std::string() : entry_text("opened.entry_term", index, term);
    }

    std::string end_of_log(bool with_term) const {
        if (!known_.knows_log(now_.id)) return {};
        const raft::LogPosition last = before_.log.last_position();
        if (last.index == 0) return text("opened.empty_log");
        return entry_text(with_term && last.term != 0 ? "opened.last_entry" : "opened.log_ends", last.index, last.term);
    }

    // --- Rows ---

    void add(Texts fields, Texts state, Verdict verdict) {
        std::erase(state, "");
        if (verdict == Verdict::NotChecked) state = {text("opened.not_checked")};
        if (card_.state_header.empty()) state.clear();
        card_.rows.push_back({std::move(fields), std::move(state), verdict});
    }

    // Outlines the two entries that the row added last compares.
    void compare(render::NamedEntry named, raft::Term term, raft::Index receiver_index) {
        const Verdict verdict = card_.rows.back().verdict;
        const bool is_compared = !card_.rows.back().state.empty() && verdict != Verdict::NotChecked;
        const bool is_unchanged = term_in_log(now_, receiver_index) == term_in_log(before_, receiver_index);
        card_.comparison = {named, term, is_compared && is_unchanged ? receiver_index : 0, verdict};
    }

    // Some rules require more than an equal term. Returns the key of the question about the rest.
    std::string_view other_condition_key(Rule rule) const {
        if (rule == Rule::CountOnlyCurrentReplies) return "opened.is_leader";
        if (rule == Rule::CampaignOnTimeoutNow) return "opened.may_campaign";
        return before_.role == raft::Role::Candidate ? "opened.is_for_this_election" : "opened.is_candidate";
    }

    // Every node first adopts a higher term. After that it drops a reply without reaching `rule`.
    void add_term(Rule rule) {
        const Verdict adoption = step_.action(Rule::StepDownOnHigherTerm);
        Verdict verdict = step_.condition(rule);
        if (adoption == Verdict::Flawed || verdict == Verdict::NotChecked) verdict = adoption;
        const bool role_matters = raft::is_reply(message_.body) ||
                                  (before_.role != after_.role && before_.current_term != after_.current_term);
        if (message_.term == 0 && !known_.knows_all_rules()) return; // the trace does not report it
        if (verdict == Verdict::Failed && message_.term == before_.current_term) {
            add({field_text("term", message_.term)}, {current_term()}, Verdict::Passed);
            add({text(other_condition_key(rule))}, {role()}, verdict);
        } else {
            add({field_text("term", message_.term)}, {current_term(), role_matters ? role() : ""}, verdict);
        }
    }

    // Adds what accepting a leader does. That is nothing, unless the receiver wants to lead this term itself, or errs.
    void add_leader_id() {
        const bool is_refused = step_.is_refused_by(Rule::FollowLeaderOfThisTerm);
        const bool is_rival = before_.role != raft::Role::Follower && before_.current_term == message_.term;
        if (step_.event(Event::ErasesVote) != nullptr) {
            add({"leaderId " + sender()}, {is_rival ? role() : "", vote()}, Verdict::Flawed);
        } else if (is_rival || is_refused) {
            add({"leaderId " + sender()}, {role()},
                is_refused ? Verdict::Failed : step_.action(Rule::FollowLeaderOfThisTerm));
        }
    }

    void add_leader_stickiness() {
        add({text("opened.hears_no_leader")},
            {catalog_.fill("opened.last_leader", {{"node", node_name(before_.leader, catalog_)}})},
            step_.obstacle(Rule::DisregardCandidates));
    }

    void add_last_entry(raft::Index index, raft::Term term) {
        if (!is_complete()) return;
        add({field_text("lastLogIndex", index), field_text("lastLogTerm", term)}, {end_of_log(/*with_term=*/true)},
            step_.condition(Rule::VoteOnlyIfUpToDate));
        compare({index, "opened.last"}, term, before_.log.last_index());
    }

    void add_entries(const raft::AppendEntries& request) {
        Texts state;
        if (const raft::NodeEvent* removal = step_.event(Event::RemovesConflict))
            state.push_back(range_text("opened.removes", removal->index, before_.log.last_index()));
        if (const raft::NodeEvent* appended = step_.event(Event::AppendsEntries))
            state.push_back(range_text("opened.appends", appended->first, appended->index));
        if (state.empty()) state = {end_of_log(/*with_term=*/false)};
        const raft::Index prev = request.prev_log_index;
        const std::string entries =
            request.entries.empty()
                ? text(known_.knows_all_entries() ? "opened.no_entries" : "opened.no_entries_reported")
                : range_text("opened.carries", prev + 1, prev + request.entries.size());
        // A conflict always leaves something to append, so the verdict of AppendMissing covers the removal too.
        const bool is_flawed = step_.action(Rule::RemoveConflicts) == Verdict::Flawed;
        add({entries}, std::move(state), is_flawed ? Verdict::Flawed : step_.action(Rule::AppendMissing));
    }

    // `voters` are those before the step, because a winner forgets them.
    void add_tally(bool is_granted, raft::NodeSet voters, Event counts_vote) {
        const bool is_counted = step_.event(counts_vote) != nullptr;
        const auto names = [&](raft::NodeSet nodes) {
            return nodes.empty() ? text("app.nobody") : catalog_.names().spaced(nodes);
        };
        const std::string tally =
            transition_text(names(voters), names(is_counted ? voters.union_with({message_.from}) : voters));
        const bool has_tally = known_.knows_all_events() && (is_counted || !voters.empty());
        Verdict verdict = step_.condition(Rule::CountOnlyCurrentVotes);
        if (verdict == Verdict::Failed) verdict = Verdict::NotChecked;
        if (verdict == Verdict::Passed || verdict == Verdict::Flawed)
            verdict = is_counted ? Verdict::Acted : Verdict::NoAction;
        add({flag_text("voteGranted", is_granted)},
            {has_tally ? catalog_.fill("opened.votes", {{"voters", tally}}) : ""}, verdict);
    }

    // Adds a row only if the receiver has counted. In joint consensus, the engine reports the harder of two majorities.
    void add_majority(Rule rule, Fact counted, std::string question) {
        const raft::Judgement* judgement = step_.judgement(rule);
        if (judgement == nullptr) return;
        std::uint64_t needed = value_of(*judgement, Fact::Needed).value_or(0);
        for (const Fact group : {Fact::Members, Fact::OldMembers, Fact::NewMembers}) {
            if (const auto members = value_of(*judgement, group))
                needed = static_cast<std::uint64_t>(raft::majority_of(static_cast<int>(*members)));
        }
        Texts state;
        if (const auto count = value_of(*judgement, counted)) state.push_back(count_text(*count, needed));
        if (value_of(*judgement, Fact::OldMembers)) state.push_back(text("opened.of_old_members"));
        if (value_of(*judgement, Fact::NewMembers)) state.push_back(text("opened.of_new_members"));
        add({std::move(question)}, std::move(state), step_.condition(rule));
    }

    static void add_hints(const raft::AppendEntriesReply& rejection, Texts& fields) {
        fields.push_back(extra_field_text("lastLogIndex", rejection.last_log_index));
        if (rejection.conflict_term == 0) return;
        fields.push_back(extra_field_text("conflictTerm", rejection.conflict_term));
        fields.push_back(extra_field_text("conflictIndex", rejection.conflict_index));
    }

    void add_acknowledgment(Texts fields) {
        add(std::move(fields), {match_index(), next_index()}, step_.action(Rule::MatchWhatIsAcknowledged));
        if (const raft::Judgement* copies = step_.judgement(Rule::CommitOnlyOnMajority)) {
            add_majority(copies->rule, Fact::Stored,
                         entry_text("opened.is_on_majority", *value_of(*copies, Fact::EntryIndex)));
        }
        if (const raft::Judgement* age = step_.judgement(Rule::CommitOnlyCurrentTerm)) {
            const std::string entry =
                entry_text("opened.entry_term", *value_of(*age, Fact::EntryIndex), *value_of(*age, Fact::EntryTerm));
            add({text("opened.is_of_this_term")}, {entry, commit_index()}, step_.condition(age->rule));
        }
    }

    render::MessageCard& card_;
    const raft::Message& message_;
    const render::Catalog& catalog_;
    sim::Capabilities known_;
    StepVerdicts step_;
    const raft::Node& now_;
    const raft::Node& before_;
    const raft::Node& after_;
};

} // namespace

void add_checks(render::MessageCard& card, const history::MessageHandling* handling, const sim::World& world,
                const render::Catalog& catalog) {
    std::visit(CheckRows(card, handling, world, catalog), card.message.body);
}

} // namespace app
