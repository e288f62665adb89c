#include "raft/check/trace_progress.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "raft/sim/cuts.h"
#include "raft/sim/disk_check.h"

namespace check::inline abi::detail {
namespace {

std::uint64_t whole_milliseconds(sim::Time duration) {
    return static_cast<std::uint64_t>(duration / sim::kMillisecond);
}

class ProgressWalk {
  public:
    ProgressWalk(const sim::ImportedTrace& trace, const MessageTable& messages, bool judges_timers)
        : trace_(trace), messages_(messages), nodes_(trace.names.size()) {
        for (raft::NodeId id = 0; id < nodes_.size(); ++id) {
            const std::vector<sim::StateReport>& reports = trace.state_reports.at(id);
            if (!reports.empty()) nodes_[id].configuration = trace.states[reports.front().state_index].configuration;
        }
        auto end = trace.ends.begin();
        for (const sim::ImportedEvent& event : trace.events) {
            for (; end != trace.ends.end() && end->at < event.at; ++end)
                judge_end(*end);
            std::visit([&](const auto& payload) { follow(event, payload); }, event.payload);
        }
        for (; end != trace.ends.end(); ++end)
            judge_end(*end);
        if (judges_timers) judge_timers();
    }

    const std::vector<StepFinding>& findings() const { return findings_; }

  private:
    struct Node {
        const raft::Node* state = nullptr; // null: it has not changed since its start
        raft::Configuration configuration;
        bool is_running = true;
        bool has_won = false; // it is a candidate by its last line, but has sent AppendEntries since
        sim::Time commit_shown_at = 0;
        sim::Time timer_since = 0;
        raft::Term heard_term = 0; // the highest term of a leader that it has heard from
        // While it leads: each length that its log has reached, with the time at which it did.
        std::vector<std::pair<raft::Index, sim::Time>> appends;

        bool leads() const { return is_running && state != nullptr && (state->role == raft::Role::Leader || has_won); }
    };

    void follow(const sim::ImportedEvent& event, const sim::ImportedStep& step) {
        Node& node = nodes_[event.node];
        const raft::Node& after = trace_.states[step.state_index];
        const raft::Node* before = node.state;
        const bool is_new_term = before == nullptr || before->current_term != after.current_term;
        const bool is_new_role = before == nullptr || before->role != after.role;
        const bool votes = after.voted_for != raft::kNobody && (is_new_term || before->voted_for != after.voted_for);
        if (before != nullptr && after.role == raft::Role::Candidate && is_new_term && !has_pre_votes_)
            waits_.push_back(event.at - node.timer_since);
        if (is_new_term || is_new_role || votes || before->configuration != after.configuration)
            restart_timer(event.node, event);
        if (is_new_term || is_new_role) {
            node.appends.clear();
            node.has_won = false;
        }
        if (before != nullptr && after.commit_index > before->commit_index) {
            has_commits_ = true;
            reports_commits_alone_ |= !is_new_term && !votes && before->log == after.log &&
                                      before->snapshot.last_index() == after.snapshot.last_index();
        }
        committed_ = std::max({committed_, after.commit_index, after.last_applied});
        node.commit_shown_at = event.at;
        node.state = &after;
        node.configuration = after.configuration;
        if (node.leads() && (node.appends.empty() || node.appends.back().first < after.log.last_index()))
            node.appends.emplace_back(after.log.last_index(), event.at);
        if (is_new_term || is_new_role) update_leader(event.at);
    }

    void follow(const sim::ImportedEvent& event, const sim::ImportedSend& send) {
        has_sends_ = true;
        // With Pre-Vote the timeout ends with a round of these requests, and an election follows them at once.
        if (std::holds_alternative<raft::RequestPreVote>(send.message.body)) {
            has_pre_votes_ = true;
            waits_.push_back(event.at - nodes_[event.node].timer_since);
        }
        if (!raft::is_reply(send.message.body)) restart_timer(event.node, event); // it leads, or it campaigns
        follow_message(++message_count_, event.at);
    }

    void follow(const sim::ImportedEvent& event, const sim::ImportedMessageEnd& end) {
        if (end.unreported.from != raft::kNobody) follow_message(++message_count_, event.at);
        const raft::Message& message = messages_.message(end.message);
        const bool is_from_leader = std::holds_alternative<raft::AppendEntries>(message.body) ||
                                    std::holds_alternative<raft::InstallSnapshot>(message.body);
        if (!is_from_leader || end.lost) return;
        Node& node = nodes_[event.node];
        node.heard_term = std::max(node.heard_term, message.term);
        if (!node.leads() && (node.state == nullptr || message.term >= node.state->current_term))
            restart_timer(event.node, event);
    }

    // Some programs write a line only when they save their state. Then only AppendEntries shows a victory or a commit.
    void follow_message(sim::MessageId id, sim::Time at) {
        const raft::Message& message = messages_.message(id);
        const auto* append = std::get_if<raft::AppendEntries>(&message.body);
        if (append == nullptr) return;
        has_heartbeats_ |= append->entries.empty();
        committed_ = std::max(committed_, append->leader_commit);
        Node& sender = nodes_[message.from];
        if (sender.state == nullptr || sender.state->current_term != message.term) return;
        if (messages_.given(id).leader_commit) sender.commit_shown_at = at;
        if (sender.state->role == raft::Role::Candidate && !std::exchange(sender.has_won, true)) update_leader(at);
    }

    void follow(const sim::ImportedEvent&, const sim::ImportedTimer&) {}

    void follow(const sim::ImportedEvent& event, const sim::ImportedInput& imported) {
        const sim::Input& input = imported.input;
        last_fault_ = event.at;
        if (const auto cuts = sim::cuts_after(cuts_, static_cast<int>(nodes_.size()), input)) {
            cuts_ = *cuts;
        } else {
            Node& node = nodes_[event.node];
            const bool keeps_state =
                std::holds_alternative<sim::Pause>(input) || std::holds_alternative<sim::Resume>(input);
            if (!keeps_state) node.state = nullptr;
            node.is_running = std::holds_alternative<sim::Restart>(input) || std::holds_alternative<sim::Resume>(input);
            node.timer_since = event.at;
        }
        update_leader(event.at);
    }

    // --- The event "end" ---

    // Returns whether the node reaches a majority that has not moved on to a term above this one.
    bool has_majority(raft::NodeId id, raft::Term term) const {
        raft::NodeSet reached;
        for (raft::NodeId peer = 0; peer < nodes_.size(); ++peer) {
            const Node& node = nodes_[peer];
            const bool has_moved_on = node.state != nullptr && node.state->current_term > term;
            if (node.is_running && !has_moved_on && !cuts_[id][peer] && !cuts_[peer][id]) reached.insert(peer);
        }
        return nodes_[id].is_running && nodes_[id].configuration.quorum(reached).is_reached();
    }

    void update_leader(sim::Time at) {
        if (leader_) leaderless_since_ = at;
        leader_.reset();
        for (raft::NodeId id = 0; id < nodes_.size(); ++id) {
            if (nodes_[id].leads() && has_majority(id, nodes_[id].state->current_term)) leader_ = id;
        }
    }

    // Returns whether the trace would show it if the node led. If a node reports no state, its role is inferred from
    // what it sends.
    bool would_show_leadership(raft::NodeId id) const {
        const std::vector<sim::StateReport>& reports = trace_.state_reports.at(id);
        if (reports.empty()) return has_heartbeats_ && trace_.known_from.at(id) != sim::kNever;
        return std::ranges::any_of(reports, &sim::StateReport::gives_role);
    }

    void judge_end(const sim::TraceEnd& end) {
        using step_check::Slip;
        const auto add = [&](step_check::WrongStep step, sim::Time since) {
            step.duration = whole_milliseconds(end.at - since);
            findings_.push_back({.step = step, .at = end.at, .line = end.line});
        };
        const sim::Time calm_since = last_fault_.value_or(0);
        if (last_fault_ && end.at - calm_since < end.calm) return add({.slip = Slip::EarlyEnd}, calm_since);
        if (!leader_) {
            bool is_connected = false;
            for (raft::NodeId id = 0; id < nodes_.size(); ++id) {
                if (nodes_[id].is_running && !would_show_leadership(id))
                    return add({.slip = Slip::UnreportedRole, .node = id}, calm_since);
                is_connected = is_connected || has_majority(id, sim::kMaxTerm);
            }
            if (!is_connected) return add({.slip = Slip::EndWithoutMajority}, calm_since);
            // An election may be in progress at any moment, so a short time without a leader means nothing.
            if (end.at - leaderless_since_ < end.calm) return;
            const bool is_since_fault = last_fault_ && leaderless_since_ <= calm_since;
            return add({.slip = is_since_fault ? Slip::NoLeaderSinceFault : Slip::NoLeader},
                       std::max(calm_since, leaderless_since_));
        }
        const Node& node = nodes_[*leader_];
        const raft::Node& leader = *node.state;
        if (!trace_.nodes_reporting(sim::Detail::Commit).contains(leader.id)) {
            if (leader.log.last_index() > committed_ || messages_.has_entries())
                add({.slip = Slip::UnreportedCommits}, calm_since);
            return;
        }
        for (const auto& [index, at] : node.appends) {
            if (index <= committed_ ||
                leader.log.term_at(std::min(index, leader.log.last_index())) != leader.current_term)
                continue;
            if (end.at - at < end.calm) return;
            if (has_commits_ && !reports_commits_alone_ && node.commit_shown_at - at < end.calm)
                return add({.slip = Slip::UnreportedCommits}, at);
            return add({.slip = Slip::NotCommitted, .node = leader.id, .term = leader.current_term, .index = index},
                       std::max(at, calm_since));
        }
    }

    // --- Timers ---

    // A leader's timer restarts when it sends, and another node's when it hears a leader, votes or enters a term.
    void restart_timer(raft::NodeId id, const sim::ImportedEvent& event) {
        Node& node = nodes_[id];
        const sim::Time duration = event.at - std::exchange(node.timer_since, event.at);
        if (node.state == nullptr || !node.is_running || !node.state->configuration.contains(id)) return;
        if (node.state->configuration.members.size() < 2) return;
        if (node.leads() && node.heard_term > node.state->current_term)
            return; // no line shows that it has stepped down
        std::optional<StepFinding>& longest = node.leads() ? longest_silence_ : longest_wait_;
        if (longest && longest->step.duration >= whole_milliseconds(duration)) return;
        longest = {.step = {.slip = node.leads() ? step_check::Slip::LongSilence : step_check::Slip::LongWait,
                            .node = id,
                            .term = node.state->current_term,
                            .duration = whole_milliseconds(duration)},
                   .at = event.at,
                   .line = event.line};
    }

    // A trace does not say what its timeouts are, so the measure is the median wait before an election.
    void judge_timers() {
        for (raft::NodeId id = 0; id < nodes_.size(); ++id)
            restart_timer(id, trace_.events.back());
        constexpr sim::Time kShortestTimeout =
            20 * sim::kMillisecond; // a shorter wait lies within one round of requests
        std::erase_if(waits_, [](sim::Time wait) { return wait < kShortestTimeout; });
        constexpr std::size_t kMinWaits = 5;
        sim::Time usual = 2 * sim::kSecond;
        if (waits_.size() >= kMinWaits) {
            const auto middle = waits_.begin() + static_cast<std::ptrdiff_t>(waits_.size() / 2);
            std::ranges::nth_element(waits_, middle);
            usual = *middle;
        }
        if (longest_wait_ && longest_wait_->step.duration > whole_milliseconds(3 * usual))
            findings_.push_back(*longest_wait_);
        if (has_sends_ && longest_silence_ && longest_silence_->step.duration > whole_milliseconds(usual))
            findings_.push_back(*longest_silence_);
    }

    const sim::ImportedTrace& trace_;
    const MessageTable& messages_;
    std::vector<Node> nodes_;
    sim::MessageId message_count_ = 0;
    raft::Index committed_ = 0; // the highest commit index that any line has shown
    bool has_commits_ = false;
    bool reports_commits_alone_ = false; // some line raises a commit index, and changes nothing that is saved
    bool has_sends_ = false;
    bool has_heartbeats_ = false;
    bool has_pre_votes_ = false;
    sim::Cuts cuts_{};
    std::optional<sim::Time> last_fault_; // or repair
    std::optional<raft::NodeId> leader_;
    sim::Time leaderless_since_ = 0;
    std::vector<sim::Time> waits_; // that have ended in an election
    std::optional<StepFinding> longest_wait_;
    std::optional<StepFinding> longest_silence_;
    std::vector<StepFinding> findings_;
};

} // namespace

std::vector<StepFinding> judge_progress(const sim::ImportedTrace& trace, const MessageTable& messages,
                                        bool has_all_heartbeats) {
    if (trace.ends.empty() && !has_all_heartbeats) return {};
    return ProgressWalk(trace, messages, has_all_heartbeats).findings();
}

} // namespace check::inline abi::detail
