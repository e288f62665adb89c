#include <algorithm>
#include <bit>
#include <utility>

#include "raft/sim/cuts.h"
#include "raft/sim/imported_trace.h"
#include "raft/sim/simulator.h"
#include "raft/sim/vote_request.h"

namespace sim::inline abi {
namespace {

// Returns the first event after the current time; all earlier ones have been applied.
auto first_pending_event(const World& world) {
    const auto& events = world.config.imported->events;
    return std::ranges::upper_bound(events, world.now, {}, &ImportedEvent::at);
}

// Returns a candidate's votes, and which of them was counted last.
RecentElection votes_of(const raft::Node& before, const raft::Node& after) {
    const unsigned new_votes = after.votes_granted.bits() & ~unsigned{before.votes_granted.bits()};
    const auto decided_by = new_votes == 0 ? after.id : static_cast<NodeId>(std::countr_zero(new_votes));
    return {after.votes_granted, after.votes_refused, decided_by};
}

// Returns whether the follower has lost an election of the newest term, and knows no leader.
bool has_campaigned_in_vain(const World& world, NodeId node) {
    using enum raft::NodeEventKind;
    const ImportedTrace& trace = *world.config.imported;
    const raft::Term term = world.servers[node].node.current_term;
    if (world.servers[node].node.leader != raft::kNobody) return false;
    for (auto event = std::make_reverse_iterator(first_pending_event(world)); event != trace.events.rend(); ++event) {
        const auto* step = std::get_if<ImportedStep>(&event->payload);
        if (step == nullptr) continue;
        const raft::Node& state = trace.states[step->state_index];
        if (state.current_term > term) return false;
        if (event->node != node) continue;
        if (state.current_term < term) return false;
        for (const ImportedStep::ReportedEvent& reported : step->node_events) {
            if (reported.event.kind == StartsElection || reported.event.kind == RequestsPreVotes) return true;
        }
        if (state.role == raft::Role::Leader) return false;
    }
    return false;
}

} // namespace

bool operator==(const SharedTrace& a, const SharedTrace& b) {
    return a.trace_ == b.trace_ || (a && b && a->text == b->text);
}

Time next_imported_time(const World& world) {
    const auto next = first_pending_event(world);
    return next == world.config.imported->events.end() ? kNever : next->at;
}

std::optional<VoteRequest> last_vote_request(const World& world, NodeId candidate) {
    if (!world.config.imported) return std::nullopt;
    const ImportedTrace& trace = *world.config.imported;
    std::optional<VoteRequest> last;
    std::size_t message_index = 0; // counts all messages, in the order of their ids
    const auto observe = [&](const raft::Message& message) {
        const bool is_complete = trace.given_fields[message_index].all;
        ++message_index;
        const auto* request = std::get_if<raft::RequestVote>(&message.body);
        if (request == nullptr || message.from != candidate || message.term == 0) return;
        if (!last || message.term > last->term) last = VoteRequest{message.term, std::nullopt};
        if (is_complete && message.term == last->term)
            last->last_entry = EntryId{request->last_log_index, request->last_log_term};
    };
    std::for_each(trace.events.begin(), first_pending_event(world), [&](const ImportedEvent& event) {
        if (const auto* send = std::get_if<ImportedSend>(&event.payload)) observe(send->message);
        // A message whose sending is not reported first appears when it arrives or is lost.
        const auto* end = std::get_if<ImportedMessageEnd>(&event.payload);
        if (end != nullptr && end->unreported.from != raft::kNobody) observe(end->unreported);
    });
    return last;
}

std::optional<raft::NodeEvent> reported_refusal(const World& world, NodeId voter, NodeId candidate) {
    using enum raft::NodeEventKind;
    if (!world.config.imported) return std::nullopt;
    const auto& events = world.config.imported->events;
    const raft::Node& candidate_state = world.servers[candidate].node;
    const bool knows_candidate_term = Capabilities(world).knows_term(candidate);
    const bool is_follower = candidate_state.role == raft::Role::Follower && !is_pre_candidate(candidate_state);
    if (knows_candidate_term && is_follower && !has_campaigned_in_vain(world, candidate)) return std::nullopt;
    // Goes back from the present to the start of the candidate's election.
    for (auto event = std::make_reverse_iterator(first_pending_event(world)); event != events.rend(); ++event) {
        const auto* step = std::get_if<ImportedStep>(&event->payload);
        if (step == nullptr) continue;
        for (const auto& [node_event, has_rule] : step->node_events) {
            if (event->node == candidate && (node_event.kind == StartsElection || node_event.kind == RequestsPreVotes))
                return std::nullopt;
            if (event->node != voter) continue;
            // If the candidate's term is unknown, the search covers only the voter's current term.
            if (!knows_candidate_term && node_event.term < world.servers[voter].node.current_term) return std::nullopt;
            if (node_event.peer != candidate) continue;
            if (node_event.kind == GrantsVote || node_event.kind == GrantsPreVote) return std::nullopt;
            const bool refuses = node_event.kind == RefusesVote || node_event.kind == RefusesPreVote ||
                                 node_event.kind == DisregardsCandidate;
            if (refuses && has_rule) return node_event;
        }
    }
    return std::nullopt;
}

void Simulator::replay_imported(Time until) {
    const auto end = world_.config.imported->events.end();
    for (auto next = first_pending_event(world_); next != end && next->at <= until; ++next) {
        world_.now = next->at;
        cause_ = next->cause;
        std::visit([&](const auto& payload) { apply_imported(next->node, payload); }, next->payload);
    }
    world_.now = until;
}

// All persistent state is assumed to be on disk. If a crash loses some of it, the crash or a later report says so.
void Simulator::apply_imported(NodeId id, const ImportedStep& step) {
    Server& server = world_.servers[id];
    const raft::Node& after = world_.config.imported->states[step.state_index];
    const raft::Node before = std::exchange(server.node, after);
    server.disk = {after.current_term, after.voted_for, after.log};
    record_removal(server, before.log, before.commit_index);
    // A faulty node may report a commit index beyond its log.
    const raft::Index committed = std::min(after.commit_index, after.log.last_index());
    if (committed > before.commit_index) {
        server.recent.commit = {world_.now, before.commit_index + 1, committed, before.machine.value};
    }
    if (committed > world_.committed.index) world_.committed = {committed, after.log.term_at(committed)};
    if (after.role == raft::Role::Candidate) server.recent.election = votes_of(before, after);
    if (after.role != before.role) {
        server.role_since = world_.now;
        // A leader's votes are shown only if the trace reports a majority of them.
        const bool majority_reported = after.configuration.quorum(server.recent.election.granted).is_reached();
        if (after.role == raft::Role::Leader && !majority_reported) server.recent.election = {};
    }
    for (const ImportedStep::ReportedEvent& reported : step.node_events) {
        const bool falls_silent = reported.event.kind == raft::NodeEventKind::FallsSilent;
        if (falls_silent || reported.event.kind == raft::NodeEventKind::IsHeardAgain) {
            server.silent = falls_silent;
            server.up = !falls_silent;
            server.up_since = world_.now;
        }
        emit(id, NodeActed{reported.event, /*waits_for_disk=*/false, reported.has_rule}, cause_);
    }
}

void Simulator::apply_imported(NodeId node, const ImportedSend& sent) {
    Network& network = world_.network;
    InFlight& in_flight =
        network.send(raft::Message(sent.message), world_.now, sent.due, sent.lost, /*duplicate=*/false);
    in_flight.cut = sent.cut;
    in_flight.sender_role = world_.servers[node].node.role;
    if (sent.cut) in_flight.groups = groups_of(world_);
    in_flight.cause = emit_message(MessageEvent::Kind::Sent, node, in_flight, cause_);
    // If the trace reports no arrival or loss, the message's position is unknown, so it is not kept in flight.
    if (sent.due == kNever) network.take(in_flight.id);
}

void Simulator::apply_imported(NodeId node, const ImportedMessageEnd& end) {
    Network& network = world_.network;
    const bool send_reported = end.unreported.from == raft::kNobody;
    const MessageId id =
        send_reported
            ? end.message
            : network.send(raft::Message(end.unreported), world_.now, kNever, end.lost, /*duplicate=*/false).id;
    const InFlight in_flight = *network.take(id);
    if (end.lost) return lose(in_flight, end.lost_by, send_reported ? in_flight.cause : cause_);
    emit_message(MessageEvent::Kind::Delivered, node, in_flight, send_reported ? in_flight.cause : cause_);
}

void Simulator::apply_imported(NodeId node, const ImportedTimer& fired) {
    emit(node, TimerFiredEvent{fired.timer}, cause_);
}

// The input has no automatic consequences: a process takes no first step, and messages on cut links are not lost.
void Simulator::apply_imported(NodeId node, const ImportedInput& imported) {
    const Input& input = imported.input;
    if (const auto cuts = cuts_after(cuts_of(world_), world_.node_count(), input)) {
        for (NodeId from = 0; from < world_.node_count(); ++from) {
            for (NodeId to = 0; to < world_.node_count(); ++to)
                world_.network.link(from, to).cut = (*cuts)[from][to];
        }
    } else if (std::holds_alternative<Kill>(input)) {
        world_.servers[node].silent = false;
        if (imported.disk) world_.servers[node].disk = *imported.disk;
        stop(node);
    } else if (std::holds_alternative<Restart>(input)) {
        world_.servers[node].silent = false;
        boot(node);
    } else {
        world_.servers[node].paused = std::holds_alternative<Pause>(input);
    }
    emit_input(node, {.input = input, .same_action = imported.same_action});
    if (std::holds_alternative<Kill>(input)) set_loss_cause(node);
}

} // namespace sim::inline abi
