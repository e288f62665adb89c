// Runs in which a flawed cluster makes no progress, although the network is perfect and a correct cluster would.
#pragma once

#include <memory>
#include <optional>

#include "raft/explore/state_search.h"
#include "raft/file/scenario/scenario.h"

namespace explore::inline abi {

enum class Stall : std::uint8_t {
    NoAnswer,         // the last request is never answered
    NodeLagsBehind,   // it is answered, but a running node never applies it
    EndlessElections, // the cluster keeps electing leaders
};

// How long a scenario shows a stall. It must last ten times as long to count.
inline constexpr sim::Time kStallDuration = 2 * sim::kSecond;

// Plays the scenario for `duration` after its last input, which must be a request.
std::optional<Stall> stall_of(const sim::Config& config, std::span<const sim::TimedInput> inputs,
                              sim::Time duration = kStallDuration);

// Tries the states of a small search one after the other: it lets time run, and sends a request. The first state from
// which the flawed cluster stalls, while a correct one does not, is the result. If there is none, it tries them all
// again with one node stopped, and then also with one slow clock. If the last server is not a member, the first
// round also adds it while it and one member are stopped.
class StallSearch {
  public:
    // `opening` leads to the start of the task.
    StallSearch(file::Scenario opening, const SearchTask& task);

    Search::Status advance(std::uint64_t work);

    // After Found.
    const file::Scenario& scenario() const { return found_; }
    std::size_t move_count() const { return move_count_; }

  private:
    bool try_next();

    file::Scenario opening_;
    sim::World start_;
    StateSearch states_;
    std::vector<StateSet::Position> candidates_;
    std::vector<std::vector<std::vector<sim::Input>>> rounds_; // for each round, its combinations of faults
    std::size_t round_ = 0;
    std::size_t next_ = 0; // an index into `candidates_`
    file::Scenario found_;
    std::size_t move_count_ = 0;
};

} // namespace explore::inline abi
