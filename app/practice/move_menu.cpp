#include "app/practice/move_menu.h"

#include <algorithm>

namespace app {
namespace {

using practice::PlayerMove;
using MoveKind = explore::Move::Kind;

// The order of a node's local moves. Those that stay possible longest come first, so that they keep their positions:
// any node can crash, whereas the last member cannot leave.
enum class MenuRank { Crash, Other, LeaveCluster };

MenuRank rank_in_menu(const PlayerMove& local) {
    const explore::Move& move = local.move;
    if (move.kind == MoveKind::Crash || move.kind == MoveKind::Kill) return MenuRank::Crash;
    if (move.kind == MoveKind::ChangeMembers && !move.members.contains(move.node)) return MenuRank::LeaveCluster;
    return MenuRank::Other;
}

} // namespace

std::size_t NodeMoves::message_count() const {
    const auto count = std::ranges::count_if(exchanges, [](const auto& move) { return move.has_value(); });
    return static_cast<std::size_t>(count) + other_messages.size();
}

bool is_about_message(const PlayerMove& move) {
    return move.move.kind == MoveKind::Deliver || move.move.kind == MoveKind::Drop;
}

bool expects_reply(const raft::Message& message) {
    return !is_reply(message.body) && !std::holds_alternative<raft::TimeoutNow>(message.body);
}

raft::NodeId owner_of(const PlayerMove& move, const practice::Attempt& attempt) {
    if (!is_about_message(move)) return move.move.node;
    const raft::Message& message = attempt.message_of(move)->message;
    return is_reply(message.body) ? message.to : message.from;
}

MoveMenu move_menu(const practice::Attempt& attempt, const MoveMenu& previous) {
    MoveMenu menu{std::vector<NodeMoves>(attempt.world().servers.size()), attempt.message_count()};
    for (const PlayerMove& move : attempt.possible_moves()) {
        const MoveKind kind = move.move.kind;
        const raft::NodeId owner = owner_of(move, attempt);
        NodeMoves& moves = menu.nodes[owner];
        if (kind == MoveKind::FireTimer || kind == MoveKind::Restart) {
            moves.timer = move;
        } else if (!is_about_message(move)) {
            moves.local_moves.push_back(move);
        } else if (kind == MoveKind::Deliver && !move.keeps_message) {
            const raft::Message& message = attempt.message_of(move)->message;
            const raft::NodeId peer = message.from == owner ? message.to : message.from;
            const bool is_new = move.move.message >= previous.messages_sent;
            if (is_new) {
                // A new request always takes the peer's slot, but a new reply only takes a free one.
                if (!is_reply(message.body) || !moves.exchanges[peer]) moves.exchanges[peer] = move;
            } else if (previous.nodes[owner].exchanges[peer] == move) {
                moves.exchanges[peer] = move; // an older message keeps the slot that it had
            }
            moves.other_messages.push_back(move); // removed below if it ends up in a slot
        }
    }
    for (NodeMoves& moves : menu.nodes) {
        std::ranges::stable_sort(moves.local_moves, {}, rank_in_menu);
        std::erase_if(moves.other_messages, [&](const PlayerMove& move) {
            return std::ranges::count(moves.exchanges, std::optional(move)) > 0;
        });
    }
    return menu;
}

} // namespace app
