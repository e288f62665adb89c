// A search over whole worlds, for goals about events, messages and clients. It is a hundred times slower than
// StateSearch, duplicates no message, and tells states apart by a hash, so it proves nothing.
#pragma once

#include <vector>

#include "raft/explore/search.h"
#include "raft/explore/tables.h"

namespace explore::inline abi {

class WorldSearch final : public Search {
  public:
    // The task must have a goal.
    explicit WorldSearch(SearchTask task);

    Status advance(std::uint64_t work) override;
    std::vector<Move> moves() override { return moves_to(states_.size() - 1); }
    std::uint64_t state_count() const override { return states_.size(); }
    std::size_t depth() const override { return depth_; }
    std::size_t bytes() const override { return states_.capacity() * sizeof(State) + seen_.bytes(); }
    bool proves() const override { return false; }

  private:
    // A world is too large to keep, so it is played again when it is expanded.
    struct State {
        std::size_t parent = 0;
        Move move;
    };

    std::vector<Move> moves_to(std::size_t state) const;
    std::vector<Move> possible_moves(const MovePlayer& player) const;
    std::size_t expand(std::size_t state);

    SearchTask task_;
    GoalTraits traits_;
    std::vector<State> states_{State{}};
    Memo seen_;
    std::size_t next_ = 0;
    std::size_t depth_ = 0;
    Status status_ = Status::Running;
};

} // namespace explore::inline abi
