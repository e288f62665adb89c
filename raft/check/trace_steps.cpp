#include "raft/check/trace_steps.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include "raft/check/trace_overview.h"
#include "raft/check/trace_progress.h"
#include "raft/check/trace_states.h"
#include "raft/check/trial.h"
#include "raft/sim/imported_trace.h"
#include "raft/step_check/figure2.h"

namespace check::inline abi {
namespace {

using detail::MessageTable;
using detail::ReportedStates;
using detail::TracedMessages;
using step_check::Letter;
using step_check::NodeState;
using step_check::Slip;
using step_check::WrongStep;

bool is_delivered(const sim::ImportedSend& send) {
    return send.due != sim::kNever && !send.lost;
}

// Returns the length of the prefix in which the logs may agree. By Log Matching, one entry speaks for all before it.
raft::Index agreement(const raft::Log& a, const raft::Log& b) {
    raft::Index low = 0;
    for (raft::Index high = std::min(a.last_index(), b.last_index()); low < high;) {
        const raft::Index middle = high - (high - low) / 2;
        if (raft::may_be_same(a.at(middle), b.at(middle))) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    return low;
}

// Returns the number of the event of this step that shows the slip best.
std::uint64_t event_showing(Slip slip, const sim::ImportedEvent& event) {
    using enum raft::NodeEventKind;
    const auto shows = [rule = step_check::info(slip).rule](raft::NodeEventKind kind) {
        switch (rule) {
            case raft::Rule::RemoveConflicts:
            case raft::Rule::KeepLogAfterSnapshot: return kind == RemovesConflict;
            case raft::Rule::CommitWhatLeaderCommitted:
            case raft::Rule::CommitOnlyOnMajority:
            case raft::Rule::CommitOnlyCurrentTerm: return kind == Commits || kind == LearnsCommit;
            default: return kind != AdoptsTerm && kind != StepsDown;
        }
    };
    const auto& events = std::get<sim::ImportedStep>(event.payload).node_events;
    if (events.empty()) return 0;
    const auto found = std::ranges::find_if(events, [&](const auto& reported) { return shows(reported.event.kind); });
    return event.number + (found == events.end() ? 0 : static_cast<std::uint64_t>(found - events.begin()));
}

void add_if_first(const StepFinding& finding, StepFindings& findings) {
    std::vector<StepFinding>& list = finding.info().fails_check() ? findings.wrong_steps : findings.warnings;
    const auto is_alike = [&](const StepFinding& other) {
        return id_of(other) == id_of(finding) && other.info().kind == finding.info().kind;
    };
    if (std::ranges::none_of(list, is_alike)) list.push_back(finding);
}

// Follows a trace once.
class TraceWalk {
  public:
    TraceWalk(const sim::ImportedTrace& trace, const std::vector<ReportedStates>& states, const MessageTable& messages,
              std::map<raft::Term, step_check::TermFacts> terms, TracedMessages traced)
        : trace_(trace),
          states_(states),
          messages_(messages),
          traced_(traced),
          terms_(std::move(terms)),
          nodes_(states.size()) {
        for (raft::NodeId id = 0; id < nodes_.size(); ++id)
            open_mailbox(id);
        for (position_ = 0; position_ <= trace.events.size(); ++position_) {
            for (raft::NodeId id = 0; id < nodes_.size(); ++id)
                follow_reports(id);
            if (position_ < trace.events.size()) follow_event(trace.events[position_]);
        }
        // If most steps that lack a cause get it a moment later, the program writes deliveries after it handles them.
        if (explained_at_once_ > 0 && explained_at_once_ >= unexplained_)
            traced_.elections = traced_.replication = false;
    }

    // Returns which messages the trace has turned out to have. A node that acts on a message without a delivery shows
    // that it has fewer than the constructor was given.
    TracedMessages traced() const { return traced_; }
    const StepFindings& findings() const { return findings_; }

  private:
    struct Node {
        step_check::Mailbox mailbox;
        step_check::Mailbox::Promises promised_before_restart;
        std::size_t reports = 0;         // how many have been followed
        std::size_t delivered_until = 0; // the deliveries before this position are in the mailbox
        sim::Time restarted_at = -sim::kLatest;
        // The newest term in which AppendEntries has arrived, and the value of `reports` at its first arrival.
        std::pair<raft::Term, std::size_t> first_heard;
        const sim::ImportedEvent* last_send = nullptr;
        std::uint32_t last_arrival_line = 0;
        // For each peer, the newest term in which the node has sent it entries, and the highest index sent in that
        // term.
        std::array<raft::LogPosition, raft::kMaxNodes> sent_up_to{};
        bool is_down = false;
        bool has_restarted = false; // since its last report
    };
    // The values of Letter that depend on the moment at which a reply was sent. Replies that look alike may overtake
    // each other unnoticed, so they share the highest values of any of them.
    struct ReplyContext {
        raft::Term latest_term = 0;
        raft::Index implied_match = 0;
    };
    using ReplyKey = std::tuple<raft::NodeId, raft::NodeId, std::size_t, raft::Term, bool>;
    static ReplyKey key_of(const raft::Message& reply) {
        const auto* vote = std::get_if<raft::RequestVoteReply>(&reply.body);
        const bool agrees = vote != nullptr ? vote->vote_granted : raft::acknowledged_by(reply.body).has_value();
        return {reply.from, reply.to, reply.body.index(), reply.term, agrees};
    }

    // The messages of the term in which a node first appears may have arrived before the trace began.
    void open_mailbox(raft::NodeId id) {
        const ReportedStates& states = states_[id];
        if (states.size() == 0 || !messages_.receivers().contains(id)) return;
        const NodeState& first = states.state(0);
        const bool begins_term =
            first.role == raft::Role::Candidate || (first.term == 0 && states.report(0).gives_term);
        const raft::Term from = begins_term ? first.term : first.term + 1;
        if (traced_.elections) nodes_[id].mailbox.has_elections_from = from;
        if (traced_.replication) nodes_[id].mailbox.has_replication_from = from;
    }

    // Returns an unknown state if the node has reported none since it started.
    const NodeState& current(raft::NodeId id) const {
        static constexpr NodeState kUnknown;
        const Node& node = nodes_[id];
        return node.reports == 0 || node.is_down || node.has_restarted ? kUnknown : states_[id].state(node.reports - 1);
    }

    step_check::Step step(raft::NodeId id, const NodeState& before, const NodeState& after) const {
        return {id, before, nodes_[id].mailbox, after, {}, terms_, committed_};
    }

    void follow_event(const sim::ImportedEvent& event) {
        if (const auto* send = std::get_if<sim::ImportedSend>(&event.payload)) {
            follow_send(event, *send, ++message_count_);
        } else if (const auto* end = std::get_if<sim::ImportedMessageEnd>(&event.payload)) {
            if (end->unreported.from != raft::kNobody) describe_reply(++message_count_, event.at);
            if (position_ >= nodes_[event.node].delivered_until) deliver(event);
        } else if (const auto* input = std::get_if<sim::ImportedInput>(&event.payload)) {
            const bool restarts = std::holds_alternative<sim::Restart>(input->input);
            if (!restarts && !std::holds_alternative<sim::Kill>(input->input)) return;
            Node& node = nodes_[event.node];
            node.is_down = !restarts;
            node.has_restarted = true;
            node.promised_before_restart = node.mailbox.promises();
            node.restarted_at = event.at;
        }
    }

    // --- Messages ---

    Letter letter(sim::MessageId id) const {
        Letter found = messages_.letter(id);
        if (!raft::is_reply(found.message.body)) return found;
        const auto context = replies_.find(key_of(found.message));
        found.latest_term = context == replies_.end() ? 0 : context->second.latest_term;
        found.implied_match = context == replies_.end() ? step_check::kAnyIndex : context->second.implied_match;
        return found;
    }

    void describe_reply(sim::MessageId id, sim::Time at) {
        const Letter reply = messages_.letter(id);
        if (!raft::is_reply(reply.message.body)) return;
        ReplyContext& context = replies_[key_of(reply.message)];
        context.latest_term = std::max(context.latest_term, newest_answered_term(reply.message, at));
        context.implied_match = std::max(context.implied_match, implied_match(reply, context.latest_term));
        const bool agrees = std::get<bool>(key_of(reply.message));
        if (agrees && (context.latest_term > reply.message.term || reply.message.term == 0))
            traced_.reply_terms = false;
    }

    // Returns the highest term of a request that the reply may answer.
    raft::Term newest_answered_term(const raft::Message& reply, sim::Time at) const {
        const Node& sender = nodes_[reply.from];
        const raft::Term requested = sender.mailbox.highest_request_from(reply.to);
        const raft::Term knows_requests_from = raft::is_replication_reply(reply.body)
                                                   ? sender.mailbox.has_replication_from
                                                   : sender.mailbox.has_elections_from;
        if (knows_requests_from != step_check::kNoTerm) return requested;
        const ReportedStates& states = states_[reply.from];
        const bool has_next =
            sender.reports < states.size() && states.report(sender.reports).at <= at + sim::kMaxClockSkew;
        return std::max({requested, current(reply.from).term, has_next ? states.state(sender.reports).term : 0});
    }

    raft::Index implied_match(const Letter& reply, raft::Term latest_term) const {
        const raft::Message& message = reply.message;
        const bool is_success = raft::acknowledged_by(message.body).has_value();
        if (!std::holds_alternative<raft::AppendEntriesReply>(message.body) || is_success) return 0;
        const raft::Term term = std::max(message.term, latest_term);
        // With a faster back-up, a rejection may tell the leader how far the logs agree.
        const auto facts = terms_.find(term);
        const raft::Log* log = current(message.from).log;
        if (log == nullptr || facts == terms_.end() || facts->second.leader_log == nullptr)
            return step_check::kAnyIndex;
        return agreement(*log, *facts->second.leader_log);
    }

    // Adds the terms and indexes that the reply may stand for. They are taken from the receiver's lines, because the
    // sender's clock may differ and so its lines may still be to come.
    Letter as_received(Letter reply) const {
        const raft::Message& message = reply.message;
        if (!raft::is_reply(message.body)) return reply;
        if (!traced_.reply_terms || states_[message.from].size() == 0)
            reply.latest_term = std::max(reply.latest_term, current(message.to).term);
        // The reply of Figure 2 has no index, because its receiver knows what it has sent.
        const bool is_success =
            raft::acknowledged_by(message.body) || std::holds_alternative<raft::InstallSnapshotReply>(message.body);
        if (is_success && !reply.has_match_index) {
            const raft::LogPosition sent = nodes_[message.to].sent_up_to.at(message.from);
            reply.implied_match = messages_.has_entries() && sent.term >= message.term && sent.term != 0
                                      ? sent.index
                                      : step_check::kAnyIndex;
        }
        return reply;
    }

    void note_sent_entries(const Letter& sent) {
        const raft::Message& message = sent.message;
        const auto* append = std::get_if<raft::AppendEntries>(&message.body);
        if (append == nullptr && !std::holds_alternative<raft::InstallSnapshot>(message.body)) return;
        const bool is_placed = append != nullptr && (sent.has_prev_log_index || append->entries.empty());
        raft::LogPosition& highest = nodes_[message.from].sent_up_to.at(message.to);
        highest = std::max(highest, {message.term, is_placed ? append->prev_log_index + append->entries.size()
                                                             : step_check::kAnyIndex});
    }

    void deliver(const sim::ImportedEvent& event) {
        const auto* end = std::get_if<sim::ImportedMessageEnd>(&event.payload);
        if (end == nullptr || end->lost) return;
        Node& node = nodes_[event.node];
        node.last_arrival_line = event.line;
        const Letter received = as_received(letter(end->message));
        node.mailbox.receive(received, current(event.node).term);
        if (std::holds_alternative<raft::AppendEntries>(received.message.body) &&
            received.message.term > node.first_heard.first)
            node.first_heard = {received.message.term, node.reports};
    }

    // The lines of one handler may be in any order, so the node may already have what is delivered a moment later.
    void deliver_simultaneous(raft::NodeId id, sim::Time at) {
        constexpr sim::Time kHandlerDuration = sim::kMillisecond / 2;
        std::size_t& position = nodes_[id].delivered_until;
        for (position = std::max(position, position_); position < trace_.events.size(); ++position) {
            const sim::ImportedEvent& event = trace_.events[position];
            if (event.at > at + kHandlerDuration) break;
            if (event.node == id) deliver(event);
        }
    }

    void follow_send(const sim::ImportedEvent& event, const sim::ImportedSend& send, sim::MessageId id) {
        describe_reply(id, event.at);
        note_sent_entries(messages_.letter(id));
        Node& node = nodes_[event.node];
        // A test may keep a crashed instance running for a moment, and drop its messages.
        const bool may_be_old_instance = node.is_down || event.at <= node.restarted_at + sim::kMaxClockSkew;
        // The network's copy of a message is no further answer of the node.
        const sim::ImportedEvent* previous = std::exchange(node.last_send, &event);
        const bool is_copy = previous != nullptr && previous->at == event.at &&
                             std::get<sim::ImportedSend>(previous->payload).message == send.message;
        if (!messages_.given(id).term || (may_be_old_instance && !is_delivered(send))) return;
        const Letter sent = letter(id);
        const raft::Term term = sent.message.term;
        const auto judge = [&](const NodeState& before, const NodeState& after) {
            step_check::Step sending = step(event.node, before, after);
            sending.sent = {&sent, 1};
            return step_check::judge_messages(sending);
        };
        // If the node has moved on to a later term, the trace may never have shown the state that sent the message.
        const NodeState unknown;
        NodeState before = current(event.node).term > term ? unknown : current(event.node);
        if (before.role && !states_[event.node].has_given_vote(node.reports - 1)) before.voted_for = std::nullopt;
        if (!is_copy && judge(before, before)) {
            deliver_simultaneous(event.node, event.at);
            const NodeState after = before.role ? states_[event.node].after_sending(
                                                      node.reports - 1, std::max(term, sent.latest_term), event.at)
                                                : unknown;
            if (const auto wrong = judge(before, after); wrong && is_confirmed(*wrong))
                add_finding({*wrong, event.at, event.number, event.line});
        }
        if (!is_copy) node.mailbox.answer(sent);
        // A message that arrives after its sender's restart promises nothing, because the restarted node may have sent
        // an identical one, and the trace cannot tell which of the two has arrived.
        if (is_delivered(send) && !node.is_down && send.due <= states_[event.node].next_restart(position_))
            node.mailbox.promise(sent);
    }

    // A program that writes its lines only when it saves its state does not show that a candidate has stepped down.
    bool is_confirmed(const WrongStep& wrong) const {
        const Node& node = nodes_[wrong.node];
        return wrong.slip != Slip::StayedCandidate ||
               (node.first_heard.first == wrong.term && node.first_heard.second < node.reports);
    }

    void add_finding(const StepFinding& finding) {
        // A follower that accepts a request wrongly may commit a wrong entry at once. Its reply then shows the cause.
        std::vector<StepFinding>& found = findings_.wrong_steps;
        const bool is_cause = finding.step.slip == Slip::OtherPrevious || finding.step.slip == Slip::KeptConflict;
        if (is_cause && !found.empty() && found.back().step.slip == Slip::CommittedOtherEntry &&
            found.back().step.node == finding.step.node &&
            found.back().line > nodes_[finding.step.node].last_arrival_line)
            found.pop_back();
        add_if_first(finding, findings_);
    }

    // --- States ---

    void follow_reports(raft::NodeId id) {
        const ReportedStates& states = states_[id];
        Node& node = nodes_[id];
        while (node.reports < states.size() && states.report(node.reports).position <= position_) {
            const std::size_t number = node.reports;
            const NodeState& state = states.state(number);
            if (number > 0 && (states.report(number).has_step || states.follows_restart(number)))
                judge_report(id, number);
            ++node.reports;
            node.has_restarted = false;
            committed_ = std::max(committed_, state.commit.value_or(0));
            if (state.role == raft::Role::Leader) terms_[state.term].elected.insert(id);
            if (std::ranges::count(configurations_, state.configuration) == 0)
                configurations_.push_back(state.configuration);
        }
    }

    // Returns whether the line may be out of order among those of its node, or may belong to the term of the next.
    bool is_doubtful(raft::NodeId id, std::size_t number) const {
        const sim::StateReport& report = states_[id].report(number);
        return report.is_late ||
               (report.has_step && trace_.doubtful_events.contains(trace_.events[report.position].number));
    }

    void judge_report(raft::NodeId id, std::size_t number) {
        const ReportedStates& states = states_[id];
        const sim::StateReport& report = states.report(number);
        if (is_doubtful(id, number) || is_doubtful(id, number - 1)) return;
        NodeState before = states.state(number - 1);
        const NodeState& after = states.state(number);
        std::optional<WrongStep> wrong;
        if (states.follows_restart(number) || states.is_first_log(number))
            wrong = step_check::judge_restart(step(id, before, after), nodes_[id].promised_before_restart);
        if (!wrong && !states.follows_restart(number)) {
            if (states.is_first_log(number)) before.log = nullptr;
            // The node may have learnt earlier of what others have committed, and say so only now.
            if (before.commit && after.commit > before.commit && !states.report(number - 1).gives_commit)
                before.commit = std::clamp(committed_, *before.commit, *after.commit);
            look_for_untraced_messages(id, before, after);
            wrong = judge_change(id, number, before);
        }
        if (!wrong) return;
        const std::uint64_t event = report.has_step ? event_showing(wrong->slip, trace_.events[report.position]) : 0;
        add_if_first({*wrong, report.at, event, report.line}, findings_);
    }

    std::optional<WrongStep> judge_change(raft::NodeId id, std::size_t number, const NodeState& before) {
        const ReportedStates& states = states_[id];
        const sim::Time at = states.report(number).at;
        const auto judge = [&](const NodeState& after) {
            step_check::Step change = step(id, before, after);
            if (after.role == raft::Role::Leader && after.commit > before.commit) {
                change.lacking = nodes_lacking_commit(id, after, at);
                change.later_match = states.match_by_then(number);
            }
            return step_check::judge_step(change);
        };
        if (!judge(states.state(number))) return std::nullopt;
        deliver_simultaneous(id, at);
        const std::optional<WrongStep> wrong = judge(states.state(number));
        if (!wrong) ++explained_at_once_;
        if (wrong && step_check::info(wrong->slip).fails_check()) ++unexplained_;
        const std::optional<WrongStep> if_late = judge(states.if_reported_late(number));
        if (!wrong || !if_late || if_late->slip != wrong->slip || may_be_snapshot(*wrong)) return std::nullopt;
        if (states.reports_members()) return wrong;
        NodeState after = states.state(number);
        for (const raft::Configuration& configuration : configurations_) {
            after.configuration = configuration;
            if (!judge(after)) return std::nullopt;
        }
        return wrong;
    }

    // Returns whether a snapshot that the trace does not report may have replaced the entry (sim::UnlistedCommit).
    bool may_be_snapshot(const WrongStep& wrong) const {
        if (wrong.slip != Slip::CommittedOtherEntry && wrong.slip != Slip::OtherPrevious) return false;
        const std::vector<sim::UnlistedCommit>& commits = trace_.unlisted_commits.at(wrong.node);
        const auto commit = std::ranges::lower_bound(commits, wrong.index, {}, &sim::UnlistedCommit::last);
        return commit != commits.end() && commit->first <= wrong.index;
    }

    // Matters only if the leader commits an entry of an earlier term.
    raft::NodeSet nodes_lacking_commit(raft::NodeId id, const NodeState& after, sim::Time at) const {
        const raft::Index index = after.commit.value_or(0);
        raft::NodeSet lacking;
        if (after.log == nullptr || index == 0 || index > after.log->last_index() ||
            after.log->term_at(index) >= after.term)
            return lacking;
        for (raft::NodeId peer = 0; peer < nodes_.size(); ++peer) {
            const std::size_t reports = nodes_[peer].reports;
            if (peer != id && reports > 0 &&
                states_[peer].certainly_lacks(reports - 1, at, after.term, index, after.log->at(index)))
                lacking.insert(peer);
        }
        return lacking;
    }

    // No bug lets a node guess another's term or entry. If it knows one that was not delivered, then the trace omits
    // deliveries or writes them late.
    void look_for_untraced_messages(raft::NodeId id, const NodeState& before, const NodeState& after) {
        const step_check::Mailbox& mailbox = nodes_[id].mailbox;
        if (!messages_.receivers().contains(id) || !before.role || after.role != raft::Role::Follower) return;
        if (after.term > before.term && after.term > mailbox.highest_term() && after.voted_for != id)
            traced_.elections = traced_.replication = false;
        if (before.log == nullptr || after.log == nullptr || after.log->last_position() == before.log->last_position())
            return;
        const auto [term, index] = after.log->last_position();
        const auto facts = terms_.find(term);
        if (facts == terms_.end() || facts->second.leaders.contains(id) || index <= after.snapshot) return;
        const raft::Log* leader_log = facts->second.leader_log;
        const auto has_entry = [&, index = index](const raft::Log* log) {
            return log != nullptr && index <= log->last_index() &&
                   raft::may_be_same(log->at(index), after.log->at(index));
        };
        if (has_entry(leader_log) && !has_entry(before.log) && !mailbox.has_received_entry(index, term))
            traced_.replication = false;
    }

    const sim::ImportedTrace& trace_;
    const std::vector<ReportedStates>& states_;
    const MessageTable& messages_;
    TracedMessages traced_;
    std::map<raft::Term, step_check::TermFacts> terms_;
    std::vector<Node> nodes_;
    std::map<ReplyKey, ReplyContext> replies_;
    std::size_t position_ = 0; // in the trace's events
    sim::MessageId message_count_ = 0;
    raft::Index committed_ = 0;                       // the highest commit index so far
    std::vector<raft::Configuration> configurations_; // all that some node has had so far
    // How many steps that seemed wrong were, or were not, explained by deliver_simultaneous().
    std::size_t explained_at_once_ = 0;
    std::size_t unexplained_ = 0;
    StepFindings findings_;
};

} // namespace

StepFindings judge_steps(const sim::Config& config) {
    if (!config.imported) return {};
    const sim::ImportedTrace& trace = *config.imported;
    if (trace.source.doubts_leaders || trace.source.doubts_states) return {};
    std::vector<ReportedStates> states;
    states.reserve(config.options.nodes);
    for (raft::NodeId node = 0; node < config.options.nodes; ++node)
        states.emplace_back(trace, node);
    const MessageTable messages(trace);
    const auto terms = detail::facts_of_terms(states, messages);

    const TraceWalk walk(trace, states, messages, terms, messages.traced());
    const bool was_right = walk.traced() == messages.traced();
    StepFindings findings =
        was_right ? walk.findings() : TraceWalk(trace, states, messages, terms, walk.traced()).findings();
    for (const StepFinding& finding : detail::judge_progress(trace, messages, walk.traced().replication))
        add_if_first(finding, findings);
    std::ranges::stable_sort(findings.wrong_steps, {}, &StepFinding::at);
    std::ranges::stable_sort(findings.warnings, {}, &StepFinding::at);
    return findings;
}

std::string_view property_of(const StepFinding& finding) {
    return finding.info().has_rule() ? kWrongStep : id_of(finding);
}

std::string_view id_of(const StepFinding& finding) {
    return finding.info().has_rule() ? raft::info(finding.info().rule).id : "no_progress";
}

} // namespace check::inline abi
