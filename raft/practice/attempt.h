// A student's attempt at a challenge: the moves so far, those that are possible, and whether the goal is reached.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/check/verdict.h"
#include "raft/explore/explorer.h"
#include "raft/lesson/lesson.h"

namespace practice::inline abi {

struct PlayerMove {
    explore::Move move;
    bool keeps_message = false; // the network duplicates the message, and delivers one of the two

    friend bool operator==(const PlayerMove&, const PlayerMove&) = default;
};

// The stable form in which answers are stored and handed in: "timeout A", "deliver 3".
std::string write_move(const PlayerMove& move);

class Attempt {
  public:
    Attempt(lesson::Challenge challenge, const lesson::WorldSetup& setup);

    const lesson::Challenge& challenge() const { return challenge_; }
    const sim::World& world() const { return player_.world(); }
    // Messages are numbered from 0 as they are sent; see explore::Move.
    std::uint32_t message_count() const { return player_.message_count(); }
    // For a move that delivers or drops.
    const sim::InFlight* message_of(const PlayerMove& move) const { return player_.find_message(move.move.message); }

    // Returns the moves that the challenge allows and that change something; none once the goal is reached.
    std::vector<PlayerMove> possible_moves() const;
    // Returns the possible move for which write_move() gives this text.
    std::optional<PlayerMove> find_move(std::string_view text) const;

    // Makes the possible move that write_move writes like this. Returns false if there is none.
    bool play(std::string_view move);

    // Losing a message does not count.
    std::size_t move_count() const { return move_count_; }
    // For each of Challenge::conditions(), whether it has held at some time.
    const std::vector<bool>& reached() const { return reached_; }
    bool is_solved() const { return is_solved_; }

    // Counts only the events that the challenge's own conditions name.
    bool holds(const lesson::Condition& condition) const { return lesson::holds(condition, {world(), events_}); }

    // The run so far, from time 0.
    file::Scenario scenario() const;

    // Asks the explorer for a path from here to the goal.
    explore::Request search_request() const;

  private:
    // Like possible_moves(), but only for the messages whose numbers are in [begin, end), and for the nodes.
    std::vector<PlayerMove> moves_with_messages(std::uint32_t begin, std::uint32_t end) const;
    void observe(const sim::World& world, const sim::TraceEvent& event);
    void check_goals();

    lesson::Challenge challenge_;
    file::Scenario opening_;
    check::Judge judge_;
    lesson::EventCounter events_;
    explore::MovePlayer player_;
    std::size_t move_count_ = 0;
    std::vector<bool> reached_;
    bool is_solved_ = false;
};

struct Solution {
    std::vector<std::string> moves; // see write_move
    std::size_t move_count = 0;     // without lost messages
};

// Plays what the explorer has found for the attempt's search_request. Returns nullopt if that does not solve it.
std::optional<Solution> solution_of(Attempt attempt, const explore::Finding& finding);

// Returns a short solution, or nullopt if the explorer finds none in about ten seconds' worth of work.
std::optional<Solution> solve(const Attempt& start);

} // namespace practice::inline abi
