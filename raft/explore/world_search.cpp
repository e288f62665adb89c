#include "raft/explore/world_search.h"

#include <algorithm>

#include "raft/explore/processes.h"

namespace explore::inline abi {
namespace {

constexpr std::uint64_t kWorkPerMove = 30;

std::uint64_t hash_of_world(const sim::World& world, const lesson::EventCounter& events) {
    std::uint64_t hash = 0;
    for (const sim::Server& server : world.servers)
        hash = hash_of(hash, hash_of_node(server.node), server.up, sim::count_held_messages(world, server.node.id));
    std::uint64_t messages = 0; // a sum, so that their order does not matter
    for (const sim::InFlight* in_flight : world.network.in_flight())
        messages += hash_of_message(in_flight->message);
    for (const sim::Client& client : world.clients)
        hash = hash_of(hash, client.id, client.state, client.result);
    for (const int count : events.capped_counts())
        hash = hash_of(hash, count);
    return hash_of(hash, messages, world.writes.size(), world.committed.index);
}

bool is_within_bounds(const Bounds& bounds, const raft::Node& node) {
    return node.current_term <= bounds.terms && node.log.last_index() <= bounds.log;
}

} // namespace

WorldSearch::WorldSearch(SearchTask task) : task_(std::move(task)), traits_(traits_of(task_.goal)) {
    traits_.needs_stopped_nodes = true;
    if (lesson::holds(*task_.goal, {task_.start, {}})) status_ = Status::Found;
}

std::vector<Move> WorldSearch::moves_to(std::size_t state) const {
    std::vector<Move> moves;
    for (; state != 0; state = states_[state].parent)
        moves.push_back(states_[state].move);
    std::ranges::reverse(moves);
    return moves;
}

std::vector<Move> WorldSearch::possible_moves(const MovePlayer& player) const {
    std::vector<Move> moves;
    for (std::uint32_t number = 0; number < player.message_count(); ++number) {
        const sim::InFlight* in_flight = player.find_message(number);
        if (in_flight == nullptr) continue;
        moves.push_back({.kind = Move::Kind::Deliver, .node = in_flight->message.to, .message = number});
        if (task_.model == NetworkModel::Complete)
            moves.push_back({.kind = Move::Kind::Drop, .node = in_flight->message.to, .message = number});
    }
    for (const sim::Server& server : player.world().servers)
        add_local_moves(task_, traits_, server.node, server.up, moves);
    return moves;
}

// Returns the number of moves that it played.
std::size_t WorldSearch::expand(std::size_t state) {
    lesson::EventCounter events;
    events.listen_for(*task_.goal);
    MovePlayer player(task_.start);
    const std::vector<Move> path = moves_to(state);
    for (const Move& move : path)
        player.play(move, sim::Listener(events, raft::TraceLevel::Events));
    depth_ = path.size();

    const std::vector<Move> moves = possible_moves(player);
    for (const Move& move : moves) {
        MovePlayer next = player;
        lesson::EventCounter next_events = events;
        if (!next.play(move, sim::Listener(next_events, raft::TraceLevel::Events))) continue;
        if (!is_within_bounds(task_.bounds, next.world().servers[move.node].node)) continue;
        const auto number = static_cast<std::uint32_t>(states_.size());
        if (seen_.get(hash_of_world(next.world(), next_events), [&] { return number; }) != number) continue;
        states_.push_back({state, move});
        if (!lesson::holds(*task_.goal, {next.world(), next_events})) continue;
        status_ = Status::Found;
        break;
    }
    return path.size() + moves.size() + 1;
}

Search::Status WorldSearch::advance(std::uint64_t work) {
    for (std::uint64_t done = 0; done < work && status_ == Status::Running;) {
        done += kWorkPerMove * expand(next_++);
        if (status_ == Status::Running && next_ == states_.size()) status_ = Status::Exhausted;
    }
    return status_;
}

} // namespace explore::inline abi
