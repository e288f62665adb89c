#include "raft/check/trace_overview.h"

#include <algorithm>
#include <array>

namespace check::inline abi::detail {

MessageTable::MessageTable(const sim::ImportedTrace& trace) : trace_(trace) {
    std::array<bool, std::variant_size_v<raft::Body>> has_delivered{};
    bool has_heartbeats = false;
    bool are_exact = true;
    for (const sim::ImportedEvent& event : trace.events) {
        if (const auto* send = std::get_if<sim::ImportedSend>(&event.payload)) messages_.push_back(&send->message);
        const auto* end = std::get_if<sim::ImportedMessageEnd>(&event.payload);
        if (end == nullptr) continue;
        if (end->unreported.from != raft::kNobody) messages_.push_back(&end->unreported);
        if (end->lost) continue;
        const raft::Message& message = *messages_[end->message - 1];
        are_exact = are_exact && !end->is_guessed && given(end->message).term;
        receivers_.insert(message.to);
        has_delivered[message.body.index()] = true;
        if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
            has_heartbeats = has_heartbeats || append->entries.empty();
            has_entries_ = has_entries_ || !append->entries.empty();
        }
    }
    const auto has = [&has_delivered](const raft::Body& body) { return has_delivered[body.index()]; };
    traced_.elections = are_exact && has(raft::RequestVote{}) && has(raft::RequestVoteReply{});
    traced_.replication = are_exact && has_heartbeats && has(raft::AppendEntriesReply{});
}

step_check::Letter MessageTable::letter(sim::MessageId id) const {
    const sim::GivenFields& fields = given(id);
    return {.message = *messages_[id - 1],
            .has_prev_log_index = fields.prev_log_index,
            .has_prev_log_term = fields.prev_log_term,
            .has_leader_commit = fields.leader_commit,
            .has_last_log = fields.last_log,
            .has_match_index = fields.match_index};
}

std::map<raft::Term, step_check::TermFacts> facts_of_terms(const std::vector<ReportedStates>& nodes,
                                                           const MessageTable& messages) {
    std::map<raft::Term, step_check::TermFacts> terms;
    const auto raise = [&](raft::Term term, raft::NodeId candidate, raft::LogPosition position) {
        std::optional<raft::LogPosition>& best = terms[term].candidate_logs.at(candidate);
        best = std::max(best.value_or(position), position);
    };
    for (raft::NodeId node = 0; node < nodes.size(); ++node) {
        raft::Term highest = 0;
        for (std::size_t number = 0; number < nodes[node].size(); ++number) {
            const step_check::NodeState& state = nodes[node].state(number);
            highest = std::max(highest, state.term);
            if (state.role == raft::Role::Candidate || state.voted_for == node)
                terms[state.term].candidates.insert(node);
            if (!state.role || state.role == raft::Role::Follower) continue;
            const raft::Log* late =
                nodes[node].report(number).gives_log ? state.log : nodes[node].if_reported_late(number).log;
            if (state.role == raft::Role::Leader) {
                step_check::TermFacts& facts = terms[state.term];
                facts.leaders.insert(node);
                // A term is led twice if the files of two runs are mixed, or if a node has lost its term.
                if (facts.leaders.size() > 1 || state.term < highest) {
                    facts.leader_log = nullptr;
                } else if (late != nullptr && *late == *state.log) {
                    facts.leader_log = state.log;
                }
            } else if (late != nullptr) {
                for (const raft::Log* log : {state.log, late}) {
                    const bool is_unknown = log->last_index() > 0 && log->last_term() == 0;
                    raise(state.term, node, {is_unknown ? step_check::kNoTerm : log->last_term(), log->last_index()});
                }
            }
        }
    }
    for (sim::MessageId id = 1; id <= messages.size(); ++id) {
        if (!messages.given(id).term) continue;
        const raft::Message& message = messages.message(id);
        if (std::holds_alternative<raft::AppendEntries>(message.body)) terms[message.term].senders.insert(message.from);
        if (!messages.given(id).last_log) continue;
        const auto& request = std::get<raft::RequestVote>(message.body);
        raise(message.term, message.from, {request.last_log_term, request.last_log_index});
    }
    return terms;
}

} // namespace check::inline abi::detail
