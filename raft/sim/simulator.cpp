#include "raft/sim/simulator.h"

#include <algorithm>
#include <cassert>
#include <string_view>
#include <utility>
#include <variant>

#include "raft/core/foreign_command.h"
#include "raft/sim/cuts.h"
#include "raft/sim/lease.h"
#include "raft/sim/world.h"
#include "raft/step_check/step_check.h"

namespace sim::inline abi {

std::uint32_t heartbeats_in_timeout(const World& world, NodeId node) {
    return heartbeats_in_timeout(
        {.election = election_timeout(world, node), .heartbeat = world.config.timing.heartbeat});
}

NodeTimer earliest_timer(const World& world) {
    NodeTimer earliest;
    for (const Server& server : world.servers) {
        if (server.timer_due < earliest.due && !server.paused) earliest = {server.timer_due, server.node.id};
    }
    return earliest;
}

namespace {

// Returns the part of a node's state that is not on its disk, not counting messages.
UnsavedState unsaved_state_of(const Server& server) {
    const raft::Node& node = server.node;
    const raft::Disk& disk = server.disk;
    UnsavedState unsaved;
    if (node.current_term != disk.current_term) unsaved.term = node.current_term;
    // If the term is unsaved, the disk's vote belongs to an earlier term, so the current vote is unsaved even if it is
    // for the same node. The exception is a node that writes its votes but never its term.
    const bool has_older_vote = unsaved.term != 0 && !node.options.mistakes.has(raft::MistakeInfo::WritesNoTerm);
    if (has_older_vote || node.voted_for != disk.voted_for) unsaved.voted_for = node.voted_for;
    const raft::Index min_last_index = std::min(node.log.last_index(), disk.log.last_index());
    raft::Index common_length = min_last_index;
    while (common_length > 0 && node.log.term_at(common_length) != disk.log.term_at(common_length))
        --common_length; // two logs of the same node differ only after their common prefix
    if (common_length < node.log.last_index()) {
        unsaved.first = common_length + 1;
        unsaved.last = node.log.last_index();
    }
    if (common_length < disk.log.last_index()) {
        unsaved.restored_first = common_length + 1;
        unsaved.restored_last = disk.log.last_index();
    }
    return unsaved;
}

// Records how the node responded to a vote request.
void record_vote_request(const raft::Event& event, const raft::Effects& effects, Recent& recent) {
    const auto* received = std::get_if<raft::Received>(&event);
    if (received == nullptr || !std::holds_alternative<raft::RequestVote>(received->message.body)) return;
    RecentVoteRequest& request = recent.vote_requests[received->message.from];
    if (received->message.term < request.term) return; // an older request that was overtaken
    request = {.term = received->message.term};
    for (const raft::Message& message : effects.messages) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
        if (reply == nullptr) continue;
        request.answered = true;
        request.refused_by = reply->refused_by;
    }
}

bool is_timeout_now(const raft::Event& event) {
    const auto* received = std::get_if<raft::Received>(&event);
    return received != nullptr && std::holds_alternative<raft::TimeoutNow>(received->message.body);
}

// Returns the votes with which the node won after this event. If it starts and wins an election in one step, it has
// only its own.
RecentElection election_won_by(const raft::Event& event, NodeId node, RecentElection votes) {
    const auto* received = std::get_if<raft::Received>(&event);
    const auto* reply = received == nullptr ? nullptr : std::get_if<raft::RequestVoteReply>(&received->message.body);
    if (reply == nullptr) {
        if (std::holds_alternative<raft::TimerFired>(event)) votes = {};
        votes.decided_by = node;
        votes.granted.insert(node);
        return votes;
    }
    votes.decided_by = received->message.from;
    if (reply->vote_granted) {
        votes.granted.insert(votes.decided_by);
    } else {
        votes.refused.insert(votes.decided_by);
    }
    return votes;
}

} // namespace

// Records which entries of `before` the server's log has lost. A log loses entries only from its end, so most calls
// compare at most the last entry.
void Simulator::record_removal(Server& server, const raft::Log& before, raft::Index commit_index) {
    const raft::Log& log = server.node.log;
    if (shared_until(log, before) == before.last_index()) return;
    const auto is_kept = [&](raft::Index index) {
        return index <= log.last_index() && raft::may_be_same(log.at(index), before.at(index));
    };
    if (is_kept(before.last_index())) return;
    raft::Index first = std::min(before.last_index(), log.last_index() + 1);
    while (first > 1 && !is_kept(first - 1))
        --first;
    server.recent.removal = {world_.now, first, before.slice_from(first), commit_index};
}

// Replaces the node's memory with the contents of its disk.
void Simulator::load_from_disk(NodeId node) {
    Server& server = world_.servers[node];
    const raft::Node before = std::exchange(server.node, raft::start_from(server.disk, node, options_of(world_, node)));
    // Clears all records except those of removed entries and of a lost vote.
    server.recent = {.removal = server.recent.removal, .lost_vote = server.recent.lost_vote};
    record_removal(server, before.log, before.commit_index);
    const bool keeps_vote =
        before.current_term == server.node.current_term && before.voted_for == server.node.voted_for;
    if (before.voted_for != raft::kNobody && !keeps_vote)
        server.recent.lost_vote = {before.current_term, before.voted_for};
}

void Simulator::boot(NodeId node) {
    Server& server = world_.servers[node];
    load_from_disk(node);
    server.up = true;
    server.up_since = server.role_since = world_.now;
}

void Simulator::start(NodeId node) {
    step(node, raft::Started{}, cause_);
}

// The process loses its memory. From now on the node shows the state on its disk.
UnsavedState Simulator::stop(NodeId node) {
    Server& server = world_.servers[node];
    UnsavedState unsaved = unsaved_state_of(server);
    server.up = false;
    server.paused = false;
    server.backlog = {};
    unsaved.messages = drop_writes(node); // the held messages are dropped too
    server.timer = raft::Timer::Election;
    server.timer_due = kNever;
    server.frozen_timer = {};
    server.up_since = server.role_since = world_.now;
    load_from_disk(node);
    return unsaved;
}

void Simulator::set_loss_cause(NodeId node) {
    // A stopped node has no timer, so this field holds the cause of the messages that are lost at it.
    world_.servers[node].timer_cause = cause_;
}

// Runs everything that the process missed, in the order in which it was due.
void Simulator::catch_up(NodeId node) {
    while (!catch_up_some(node)) {
    }
}

bool Simulator::catch_up_some(NodeId node) {
    Server& server = world_.servers[node];
    const bool has_more = server.backlog.is_shared();
    const Backlog::Block missed = server.backlog.take_oldest();
    for (const Backlog::Entry& late : *missed) {
        // If all three were due at once, the order is: the finished write, the message, the timer.
        handle_overdue(node, late.arrived, late.arrived - 1);
        step(node, make_received(node, late.in_flight.message), late.cause);
    }
    if (has_more) return false;
    handle_overdue(node, world_.now, world_.now);
    return true;
}

// Handles the finished writes and the timer of a resumed node, as far as they were due by these times.
void Simulator::handle_overdue(NodeId node, Time writes_until, Time timer_until) {
    while (true) {
        const Time timer_due = world_.servers[node].timer_due;
        if (unhandled_write_time(node) <= std::min(writes_until, timer_due)) {
            handle_finished_write(node);
        } else if (timer_due <= timer_until) {
            fire_timer(node);
        } else {
            return;
        }
    }
}

raft::Received Simulator::make_received(NodeId node, const raft::Message& message) const {
    const bool uses_leases = world_.servers[node].node.options.extensions.contains(raft::Rule::ReadByLease);
    return {.message = message,
            .election_timeout_elapsed = has_election_timeout_elapsed(world_, node),
            .lease = uses_leases && has_lease(world_, node)};
}

void Simulator::fire_timer(NodeId node) {
    fire_timer(node, /*manual=*/false, world_.servers[node].timer_cause);
}

void Simulator::fire_timer_manually(NodeId node) {
    fire_timer(node, /*manual=*/true, cause_);
}

void Simulator::take_snapshot(NodeId node) {
    step(node, raft::SnapshotRequested{}, cause_);
}

void Simulator::change_members(NodeId leader, const raft::MembershipChangeRequested& request) {
    step(leader,
         raft::MembershipChangeRequested{request.members, request.one_at_a_time, heartbeats_in_timeout(world_, leader)},
         cause_);
}

void Simulator::transfer_leadership(NodeId leader, NodeId to) {
    step(leader, raft::TransferRequested{to, heartbeats_in_timeout(world_, leader)}, cause_);
}

// Timers and leases keep their progress and continue at the new speed.
void Simulator::set_clock(NodeId node, int percent) {
    Server& server = world_.servers[node];
    const int before = std::exchange(server.clock_percent, percent);
    const auto at_new_speed = [&](Time time) { return time * before / percent; };
    const auto rescale = [&](Time moment) {
        return moment == kNever ? kNever : world_.now + at_new_speed(moment - world_.now);
    };
    server.timer_armed = rescale(server.timer_armed);
    server.timer_due = rescale(server.timer_due);
    server.frozen_timer.elapsed = at_new_speed(server.frozen_timer.elapsed);
    if (server.frozen_timer.has_started()) server.frozen_timer.remaining = at_new_speed(server.frozen_timer.remaining);
    server.lease.heard_at = rescale(server.lease.heard_at);
    server.lease.since = rescale(server.lease.since);
    server.lease.renewal_sent_at = rescale(server.lease.renewal_sent_at);
}

// The new timeout counts from the start of the running timer. If it has already elapsed, the timer fires in the next
// tick.
void Simulator::change_own_timeout(NodeId node, std::optional<Range> election) {
    Server& server = world_.servers[node];
    server.own_timeout = election;
    if (server.timer != raft::Timer::Election) return;
    if (server.frozen_timer.has_started()) {
        server.frozen_timer.remaining = std::max<Time>(timer_duration(server) - server.frozen_timer.elapsed, 1);
    } else if (server.timer_due != kNever && server.timer_due > world_.now) {
        server.timer_due = std::max(server.timer_armed + timer_duration(server), world_.now + 1);
    }
}

void Simulator::fire_timer(NodeId node, bool manual, std::uint64_t cause) {
    const std::uint64_t fired = emit(node, TimerFiredEvent{world_.servers[node].timer, manual}, cause);
    step(node, raft::TimerFired{}, fired);
}

[[gnu::noinline]] void Simulator::step(Server& server, NodeId id, const raft::Event& event, std::uint64_t cause) {
    // Local references are faster than the members, which the compiler would load again after most stores.
    World& world = world_;
    raft::Effects& effects = world.scratch.effects;
    cause_ = cause;
    const raft::Role role_before = server.node.role;
    const RecentElection votes_before{server.node.votes_granted, server.node.votes_refused};
    const raft::Index commit_before = server.node.commit_index;
    const std::int64_t value_before = server.node.machine.value;
    const raft::Log log_before = server.node.log;
    const raft::Round round_before = server.node.reads.round;
    if (StepChecks* checks = listener_.step_checks()) [[unlikely]] {
        step_with(*checks, server.node, event);
    } else {
        step_check::asserted_step(server.node, event, effects);
    }
    if (server.node.options.extensions.contains(raft::Rule::ReadByLease)) [[unlikely]] {
        update_lease(world, event, id, round_before);
    }

    record_vote_request(event, effects, server.recent);
    if (!shares_storage(log_before, server.node.log)) record_removal(server, log_before, commit_before);
    if (effects.persist && server.node.options.slow_disk) [[unlikely]] {
        queue_write(server);
    } else if (effects.persist) {
        if (!server.node.options.mistakes.has(raft::MistakeInfo::WritesNoTerm))
            server.disk.current_term = server.node.current_term;
        server.disk.voted_for = raft::persisted_vote(server.node);
        server.disk.log = server.node.log;
        server.disk.snapshot = server.node.snapshot;
    }
    const raft::Index commit_index = server.node.commit_index;
    if (commit_index > commit_before) server.recent.commit = {world.now, commit_before + 1, commit_index, value_before};
    if (commit_index > world.committed.index) {
        world.committed = {commit_index, server.node.log.term_at(commit_index)};
    }
    if (effects.arm_timer) arm(server, effects.timer);
    if (server.node.role != role_before) {
        server.role_since = world.now;
        if (server.node.role == raft::Role::Leader) server.recent.election = election_won_by(event, id, votes_before);
        if (is_timeout_now(event)) server.recent.transfer_term = server.node.current_term;
    }
    const bool waits_for_disk = !world.writes.empty() && has_writes(world, id) &&
                                !server.node.options.mistakes.has(raft::MistakeInfo::SendsBeforeWrite);
    if (observed_) {
        const bool sends_entries_early = waits_for_disk && sends_while_writing(id);
        for (const raft::NodeEvent& node_event : effects.events) {
            const bool sent_early =
                sends_entries_early && raft::info(node_event.kind).is(raft::NodeEventInfo::SendsEntries);
            emit(id, NodeActed{node_event, waits_for_disk && !sent_early}, cause);
        }
        if (StepObserver* observer = listener_.step_observer())
            observer->on_step(world, {id, cause, event, effects, waits_for_disk});
    } else {
        world.events += effects.event_count;
    }
    if (waits_for_disk) [[unlikely]] {
        return hold_messages(id);
    }
    for (raft::Message& message : effects.messages)
        send_from(&server, std::move(message));
}

void Simulator::step_with(StepChecks& checks, raft::Node& node, const raft::Event& event) {
    if (!checks.enabled || checks.failure) return raft::step(node, event, effects_);
    const std::string_view error = step_check::checked_step(node, event, effects_);
    if (!error.empty()) checks.failure = {.at = world_.now, .event = cause_, .node = node.id, .error = error};
}

void Simulator::arm(Server& server, raft::Timer timer) {
    server.timer = timer;
    server.timer_armed = world_.now;
    server.timer_cause = cause_;
    server.frozen_timer = {};
    const bool never_fires = world_.config.time_mode == TimeMode::Manual || !has_timer(server);
    server.timer_due = never_fires ? kNever : world_.now + timer_duration(server);
    update_next_timer({server.timer_due, server.node.id});
}

Time Simulator::timer_duration(Server& server) {
    const Timing& timing = world_.config.timing;
    if (server.timer == raft::Timer::Heartbeat) return from_node_time(server, timing.heartbeat);
    const Draw drawn =
        draw(DrawPurpose::ElectionTimeout, DrawSubject::node(server.node.id), server.timeout_draws.next(world_.now, 0));
    const Range timeout = election_timeout(world_, server.node.id);
    return from_node_time(server, drawn.between(timeout.min, timeout.max));
}

// Most timers are armed for later than the next one, so a full scan is rare.
void Simulator::update_next_timer(NodeTimer armed) {
    if (armed.node == next_timer_.node) {
        next_timer_ = earliest_timer(world_);
    } else if (armed.due < next_timer_.due || (armed.due == next_timer_.due && armed.node < next_timer_.node)) {
        next_timer_ = armed;
    }
}

Server* Simulator::sender_of(const raft::Message& message) {
    return message.from == raft::kClientSide ? nullptr : &world_.servers[message.from];
}

void Simulator::send(raft::Message&& message) {
    Server* const sender = sender_of(message);
    send_from(sender, std::move(message));
}

// This is the hottest function of a run. Most routes have no faults, and that case is compiled separately.
[[gnu::flatten, gnu::noinline]] void Simulator::send_from(Server* sender, raft::Message&& message) {
    const Route route = route_of(sender, message);
    if (route.cut || route.loss_percent > 0 || route.duplicate_percent > 0) [[unlikely]] {
        return send_with_faults(std::move(message), route);
    }
    transmit(std::move(message), route);
}

[[gnu::noinline]] void Simulator::send_with_faults(raft::Message&& message, Route route) {
    if (route.duplicate_percent > 0 && draw(DrawPurpose::Duplicate, route).chance(route.duplicate_percent)) {
        transmit(raft::Message(message), route);
        route.duplicate = true;
    }
    transmit(std::move(message), route);
}

void Simulator::send_copy(raft::Message&& message) {
    Route route = route_of(sender_of(message), message);
    route.duplicate = true;
    route.loss_percent = 0;
    transmit(std::move(message), route);
}

[[gnu::flatten]] Simulator::Route Simulator::route_of(Server* sender, const raft::Message& message) {
    if (sender == nullptr || message.to == raft::kClientSide) [[unlikely]] {
        Route route = client_route_of(message);
        if (sender != nullptr) route.sender_role = sender->node.role;
        return route;
    }
    const Network& network = world_.network;
    const Link& link = network.link(message.from, message.to);
    return {.subject = DrawSubject::link(message.from, message.to),
            .earlier_count = sender->send_draws.next(world_.now, message.to),
            .cut = link.cut,
            .loss_percent = link.loss_percent,
            .duplicate_percent = network.duplicate_percent,
            .sender_role = sender->node.role,
            .latency = network.latency(message.from, message.to)};
}

// Clients and nodes talk over connections, which can lose messages but never duplicate them.
Simulator::Route Simulator::client_route_of(const raft::Message& message) {
    const std::uint8_t loss = world_.network.client_loss_percent;
    if (const auto* request = std::get_if<raft::ClientRequest>(&message.body)) {
        Client& client = client_for(request->client);
        return {.subject = DrawSubject::request_of(client.id, message.to),
                .earlier_count = client.request_draws.next(world_.now, message.to),
                .loss_percent = loss};
    }
    Client& client = client_for(std::get<raft::ClientReply>(message.body).client);
    return {.subject = DrawSubject::reply_to(client.id, message.from),
            .earlier_count = client.reply_draws.next(world_.now, message.from),
            .loss_percent = loss};
}

Draw Simulator::draw(DrawPurpose purpose, DrawSubject subject, std::uint32_t count) {
    if (draw_seed_.at() != world_.now) draw_seed_ = DrawSeed(world_.config.seed, world_.now);
    return Draw(draw_seed_, purpose, subject, count);
}

// A fixed latency needs no random draw.
Time Simulator::latency_of(const Route& route) {
    const Range& range = route.latency != nullptr ? *route.latency : world_.config.timing.latency;
    return range.min == range.max ? range.min : draw(DrawPurpose::Latency, route).between(range.min, range.max);
}

[[gnu::flatten]] void Simulator::transmit(raft::Message&& message, const Route& route) {
    const bool lost =
        route.cut || (route.loss_percent > 0 && draw(DrawPurpose::Loss, route).chance(route.loss_percent));
    Time due = kNever;
    if (world_.config.time_mode == TimeMode::Timed) {
        const Time latency = latency_of(route);
        // A lost message disappears halfway.
        due = world_.now + (lost ? latency / 2 : latency);
    } else if (lost) {
        due = world_.now;
    }
    const NodeId sender = message.from;
    InFlight& in_flight = world_.network.send(std::move(message), world_.now, due, lost, route.duplicate);
    in_flight.cut = route.cut;
    in_flight.sender_role = route.sender_role;
    if (route.cut) in_flight.groups = groups_of(world_);
    in_flight.cause = emit_message(MessageEvent::Kind::Sent, sender, in_flight, cause_);
}

void Simulator::arrive(InFlight& in_flight) {
    if (in_flight.lost) return lose(in_flight, in_flight.cut ? LostBy::Cut : LostBy::Chance, in_flight.cause);
    const NodeId to = in_flight.message.to;
    if (to == raft::kClientSide) {
        cause_ = emit_message(MessageEvent::Kind::Delivered, to, in_flight, in_flight.cause);
        return handle_reply(in_flight.message, std::get<raft::ClientReply>(in_flight.message.body));
    }
    Server& server = world_.servers[to];
    if (!server.up) return lose(in_flight, LostBy::Stopped, server.timer_cause);
    const std::uint64_t delivered = emit_message(MessageEvent::Kind::Delivered, to, in_flight, in_flight.cause);
    if (server.paused) {
        server.backlog.push_back({world_.now, delivered, std::move(in_flight)});
    } else {
        step(server, to, make_received(to, in_flight.message), delivered);
    }
}

// g++ flattens recursively, so the large functions that this reaches are marked as noinline.
[[gnu::flatten]] void Simulator::run(Time until) {
    while (true) {
        const Time message_due = world_.network.next_due();
        const NodeTimer timer = next_timer();
        const Time retry_due = world_.retries.next_due();
        const NodeTimer write = next_write();
        const Time next = std::min({message_due, timer.due, retry_due, write.due});
        if (next > until || next == kNever) break;

        world_.now = next;
        // The order of these branches decides between events that are due at the same time.
        if (write.due == next) [[unlikely]] {
            end_write(write.node);
        } else if (message_due == next) {
            arrive(world_.network.take_next());
        } else if (timer.due == next) {
            fire_timer(timer.node);
        } else {
            on_retry_timer(world_.retries.next_client());
        }
    }
    world_.now = until;
}

void Simulator::drop(const InFlight& in_flight) {
    lose_now(in_flight, LostBy::User);
}

// Loses a message while it is in flight, because of the newest input.
void Simulator::lose_now(const InFlight& in_flight, LostBy reason) {
    if (world_.losses.at != world_.now) world_.losses = {.at = world_.now, .messages = {}};
    world_.losses.messages.push_back(in_flight);
    lose(in_flight, reason, cause_);
}

void Simulator::lose(const InFlight& in_flight, LostBy reason, std::uint64_t cause) {
    emit_message(MessageEvent::Kind::Lost, in_flight.message.to, in_flight, cause, reason);
}

void Simulator::lose_on_cut_links() {
    std::vector<MessageId> lost_ids;
    for (const InFlight* in_flight : world_.network.in_flight()) {
        const raft::Message& message = in_flight->message;
        if (message.from == raft::kClientSide || message.to == raft::kClientSide) continue;
        if (!in_flight->lost && world_.network.link(message.from, message.to).cut) lost_ids.push_back(in_flight->id);
    }
    for (const MessageId id : lost_ids)
        lose_now(*world_.network.take(id), LostBy::Cut);
}

void Simulator::emit_input(NodeId node, const InputApplied& applied) {
    cause_ = emit(node, applied, /*cause=*/0);
}

// Message events are by far the most frequent, so they are built only if there is a listener.
std::uint64_t Simulator::emit_message(MessageEvent::Kind kind, NodeId node, const InFlight& in_flight,
                                      std::uint64_t cause, LostBy lost_by) {
    if (!observed_) return ++world_.events;
    return emit(node == raft::kClientSide ? raft::kNobody : node, MessageEvent{kind, in_flight, lost_by}, cause);
}

} // namespace sim::inline abi
