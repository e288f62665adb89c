// Arranges the possible moves of a challenge by node, so that each keeps its position from one move to the next.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "raft/practice/attempt.h"

namespace app {

// A request and its reply both belong to the node that sent the request. Messages are listed by their deliveries.
struct NodeMoves {
    std::optional<practice::PlayerMove> timer; // fires the node's timer, or restarts the node if it is stopped
    // One slot for each peer. It holds the newest request to that peer, and later the reply to it.
    std::array<std::optional<practice::PlayerMove>, raft::kMaxNodes> exchanges;
    std::vector<practice::PlayerMove> local_moves;    // the other moves that involve no message, such as a crash
    std::vector<practice::PlayerMove> other_messages; // the messages without a slot, the oldest first

    std::size_t message_count() const;
};

struct MoveMenu {
    std::vector<NodeMoves> nodes;
    std::uint32_t messages_sent = 0; // so far in the attempt; the next menu recognizes new messages by it
};

// `previous` is the menu before the attempt's last move.
MoveMenu move_menu(const practice::Attempt& attempt, const MoveMenu& previous = {});

bool is_about_message(const practice::PlayerMove& move);
bool expects_reply(const raft::Message& message);
// Returns the node under which the menu lists a possible move.
raft::NodeId owner_of(const practice::PlayerMove& move, const practice::Attempt& attempt);

} // namespace app
