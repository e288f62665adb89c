#include "raft/explore/moves.h"

#include <algorithm>

#include "raft/explore/retries.h"
#include "raft/sim/logs.h"

namespace explore::inline abi {

bool is_deliverable(const sim::InFlight& in_flight) {
    return !in_flight.lost && in_flight.message.from != raft::kClientSide && in_flight.message.to != raft::kClientSide;
}

MovePlayer::MovePlayer(sim::World start) : world_(std::move(start)) {
    for (const sim::InFlight* in_flight : world_.network.in_flight()) {
        if (is_deliverable(*in_flight)) ids_.push_back(in_flight->id);
    }
    constexpr std::int64_t kMaxReadableValue = 1000;
    for (const sim::Server& server : world_.servers) {
        for (const raft::Entry& entry : sim::log_of(server).entries()) {
            if (entry.command.op == raft::Op::Set && entry.command.number < kMaxReadableValue)
                next_value_ = std::max(next_value_, entry.command.number + 1);
        }
    }
}

const sim::InFlight* MovePlayer::find_message(std::uint32_t number) const {
    return number < ids_.size() ? world_.network.find(ids_[number]) : nullptr;
}

sim::Input MovePlayer::first_input_of(const Move& move) const {
    using enum Move::Kind;
    const sim::MessageId id = move.message < ids_.size() ? ids_[move.message] : 0;
    switch (move.kind) {
        case Deliver: return sim::Deliver{id};
        case Drop: return sim::Drop{id};
        case FireTimer: return sim::FireTimer{move.node};
        case Write: {
            const raft::Command command = move.command.value_or(raft::Command{raft::Op::Set, next_value_});
            if (const raft::ClientId client = sim::free_client(world_)) return sim::Request{client, move.node, command};
            // Every client is waiting for an answer, so the last one gives up its request.
            return sim::Request{.client = sim::kMaxClientId, .to = move.node, .command = command, .waits = false};
        }
        case Read: return sim::Request{sim::free_client(world_), move.node, {raft::Op::Get, 0}};
        case ChangeMembers: return sim::ChangeMembers{move.members};
        case EndWrite: return sim::EndWrite{move.node};
        case Crash:
        case Kill: return sim::Kill{move.node};
        case Retry: {
            const sim::Client* client = detail::client_retrying_at(world_, move.node);
            return sim::Retry{client == nullptr ? raft::ClientId{0} : client->id};
        }
        case Restart: break;
    }
    return sim::Restart{move.node, move.fault};
}

bool MovePlayer::is_possible(const Move& move) const {
    return sim::has_effect(world_, first_input_of(move)) &&
           (move.kind != Move::Kind::ChangeMembers || sim::current_leader(world_) == move.node);
}

bool MovePlayer::play(const Move& move, sim::Listener listener, bool keeps_message) {
    if (!is_possible(move)) return false;
    const sim::Input input = first_input_of(move);
    if (keeps_message) {
        const sim::MessageId copy = world_.network.next_id();
        apply(sim::Copy{std::exchange(ids_[move.message], copy)}, listener);
    }
    const sim::MessageId first_new = world_.network.next_id();
    apply(input, listener);
    if (move.kind == Move::Kind::Crash) apply(sim::Restart{move.node, move.fault}, listener);
    if (move.kind == Move::Kind::Write && !move.command) ++next_value_;
    if (std::holds_alternative<sim::Request>(input)) apply(sim::Deliver{first_new}, listener);
    if (const auto* retry = std::get_if<sim::Retry>(&input)) {
        // The client picks a node at random. Its attempts at other nodes are lost.
        while (sim::find_client(world_, retry->client)->target != move.node)
            apply(input, listener);
        apply(sim::Deliver{world_.network.next_id() - 1}, listener);
    }
    finish_move(first_new, listener);
    return true;
}

// Numbers the new messages, and delivers those for clients. What a client sends in response is lost: that would be a
// move of its own.
void MovePlayer::finish_move(sim::MessageId first_new, sim::Listener listener) {
    for (sim::MessageId id = first_new; id < world_.network.next_id(); ++id) {
        const sim::InFlight* in_flight = world_.network.find(id);
        if (in_flight == nullptr || in_flight->lost) continue;
        if (is_deliverable(*in_flight)) {
            ids_.push_back(id);
        } else if (in_flight->message.to == raft::kClientSide) {
            apply(sim::Deliver{id}, listener);
        } else {
            apply(sim::Drop{id}, listener);
        }
    }
}

void MovePlayer::wait(sim::Time duration, sim::Listener listener) {
    sim::advance(world_, world_.now + duration, listener);
}

void MovePlayer::apply(const sim::Input& input, sim::Listener listener) {
    const bool same_action = !inputs_.empty() && inputs_.back().at == world_.now;
    inputs_.push_back({world_.now, input, same_action});
    sim::apply(world_, input, listener, same_action);
}

void take_control(MovePlayer& player, bool keeps_network, sim::Listener listener) {
    std::vector<sim::Input> inputs{sim::SetTimeMode{sim::TimeMode::Manual}, sim::Loss{0, {}, {}}, sim::Duplicate{0}};
    if (!keeps_network) inputs.emplace_back(sim::Heal{});
    for (const sim::Server& server : player.world().servers)
        inputs.emplace_back(sim::Resume{server.node.id});
    for (const sim::InFlight* in_flight : player.world().network.in_flight()) {
        if (!in_flight->lost && !is_deliverable(*in_flight)) inputs.emplace_back(sim::Deliver{in_flight->id});
    }
    for (const sim::Input& input : inputs) {
        if (sim::has_effect(player.world(), input)) player.apply(input, listener);
    }
}

bool is_delivered_again(std::span<const Move> moves, std::size_t i) {
    const auto is_same_delivery = [&](const Move& other) {
        return other.kind == Move::Kind::Deliver && other.message == moves[i].message;
    };
    return is_same_delivery(moves[i]) && std::ranges::any_of(moves.subspan(i + 1), is_same_delivery);
}

} // namespace explore::inline abi
