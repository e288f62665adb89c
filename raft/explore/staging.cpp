#include "raft/explore/staging.h"

#include <algorithm>

namespace explore::inline abi {
namespace {

// What a move did when it was played in the order of the search.
struct PlayedMove {
    std::uint32_t first_sent = 0; // its messages have the numbers in [first_sent, end_sent)
    std::uint32_t end_sent = 0;
    bool wins = false;
    bool appends = false;
    bool is_milestone = false; // a step ends with it
};

std::vector<PlayedMove> play_in_order(const sim::World& start, std::span<const Move> moves) {
    std::vector<PlayedMove> played(moves.size());
    MovePlayer player(start);
    for (std::size_t i = 0; i < moves.size(); ++i) {
        PlayedMove& move = played[i];
        const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
            const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
            if (acted == nullptr) return;
            using enum raft::NodeEventKind;
            const raft::NodeEventKind kind = acted->event.kind;
            move.wins |= kind == BecomesLeader;
            move.appends |= kind == AppendsRequest;
            move.is_milestone |= kind == Commits || kind == RemovesConflict || kind == ErasesVote;
        };
        move.first_sent = player.message_count();
        player.play(moves[i], sim::Listener(observe, raft::TraceLevel::Events), is_delivered_again(moves, i));
        move.end_sent = player.message_count();
        using enum Move::Kind;
        const Move::Kind kind = moves[i].kind;
        move.is_milestone |= move.wins || move.appends || kind == Read || kind == ChangeMembers || kind == Crash ||
                             kind == Kill || kind == Restart;
    }
    return played;
}

bool concerns_message(const Move& move) {
    return move.kind == Move::Kind::Deliver || move.kind == Move::Kind::Drop;
}

// Returns the indexes of the moves, by step. A step is a milestone and those of its causes that no earlier step has.
// Without `reorders`, every earlier move counts as a cause, so the moves keep their order.
std::vector<std::vector<std::size_t>> steps_of(std::span<const Move> moves, std::span<const PlayedMove> played,
                                               bool reorders) {
    const auto causes = [&](std::size_t earlier, std::size_t later) {
        const bool sent_it = concerns_message(moves[later]) && moves[later].message >= played[earlier].first_sent &&
                             moves[later].message < played[earlier].end_sent;
        const bool is_final_move = later + 1 == moves.size(); // its step takes all remaining moves
        return !reorders || is_final_move || sent_it || moves[earlier].node == moves[later].node;
    };
    std::vector<std::vector<std::size_t>> steps;
    std::vector<bool> has_step(moves.size());
    for (std::size_t last = 0; last < moves.size(); ++last) {
        if (!played[last].is_milestone && last + 1 < moves.size()) continue;
        std::vector<std::size_t> step{last};
        for (std::size_t i = last; i-- > 0;) {
            if (!has_step[i] && std::ranges::any_of(step, [&](std::size_t later) { return causes(i, later); }))
                step.insert(step.begin(), i);
        }
        for (const std::size_t i : step)
            has_step[i] = true;
        // A leader's entries belong to the step of its election, if it has done nothing else since.
        const auto is_own = [&](std::size_t i) { return moves[i].node == moves[last].node; };
        auto previous = steps.rbegin();
        while (reorders && previous != steps.rend() && std::ranges::none_of(*previous, is_own))
            ++previous;
        const auto is_own_win_or_append = [&](std::size_t i) {
            return is_own(i) && (played[i].wins || played[i].appends);
        };
        const bool is_lone_append = step.size() == 1 && played[last].appends;
        if (is_lone_append && previous != steps.rend() && is_own_win_or_append(previous->back())) {
            previous->push_back(last);
        } else {
            steps.push_back(std::move(step));
        }
    }
    return steps;
}

} // namespace

MovePlayer stage(const sim::World& start, std::span<const Move> moves, Ending ending) {
    const std::vector<PlayedMove> played = play_in_order(start, moves);
    MovePlayer player(start);
    // Reordering the moves changes the numbers of their messages. This maps the search's numbers to the player's.
    std::vector<std::uint32_t> new_numbers(played.empty() ? player.message_count() : played.back().end_sent);
    // Records the new numbers of the messages just sent. With `loses_unused`, it drops those that no move refers to.
    const auto renumber_messages = [&](std::uint32_t first, std::uint32_t end, bool loses_unused) {
        bool has_waited = false;
        for (std::uint32_t number = first; number < end; ++number) {
            new_numbers[number] = player.message_count() - (end - number);
            const auto uses = [&](const Move& move) { return concerns_message(move) && move.message == number; };
            if (!loses_unused || std::ranges::any_of(moves, uses)) continue;
            if (!has_waited) player.wait(kTimeBetweenMoves / 2);
            has_waited = true;
            player.play({.kind = Move::Kind::Drop, .message = new_numbers[number]});
        }
    };
    const auto wait_after = [&](sim::Time last_move, sim::Time pause) {
        player.wait(last_move + pause - player.world().now);
    };
    const bool is_verbatim = ending == Ending::Verbatim;
    sim::Time last_move = start.now;
    const bool loses_unused_at_start = !is_verbatim && (!moves.empty() || ending == Ending::WithoutMessages);
    renumber_messages(0, player.message_count(), loses_unused_at_start);
    const std::vector<std::vector<std::size_t>> steps = steps_of(moves, played, !is_verbatim);
    for (const std::vector<std::size_t>& step : steps) {
        for (const std::size_t i : step) {
            wait_after(last_move, i == step.front() ? kTimeBetweenSteps + kTimeBetweenMoves : kTimeBetweenMoves);
            last_move = player.world().now;
            Move move = moves[i];
            // A message does not exist if the move that should have sent it was not possible.
            if (concerns_message(move) && move.message < new_numbers.size()) move.message = new_numbers[move.message];
            player.play(move, {}, is_delivered_again(moves, i));
            const bool keeps_final_messages = i == steps.back().back() && ending == Ending::AtLastMove;
            renumber_messages(played[i].first_sent, played[i].end_sent, !is_verbatim && !keeps_final_messages);
        }
    }
    return player;
}

file::Scenario continued(file::Scenario opening, const MovePlayer& player) {
    opening.inputs.insert(opening.inputs.end(), player.inputs().begin(), player.inputs().end());
    opening.until = player.world().now;
    return opening;
}

} // namespace explore::inline abi
