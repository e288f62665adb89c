// The search of possibility.h, for a sequence of leaderships that ends in a given state.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <vector>

#include "raft/practice/leaderships.h"
#include "raft/practice/search/commit_flow.h"

namespace practice::inline abi::detail {

// An extra leader is the leader of a term that the state does not show. If their number is unlimited, the search is
// relaxed: they may also append hidden entries. That covers more than Raft can do, so only Impossible is then reliable.
inline constexpr int kUnlimitedLeaders = 1000;

struct SearchOptions {
    int extra_leaders = 0;
    std::size_t effort = 0; // the number of states to visit
    // A hidden log gets no vote from a log of a later term. The search then proves more logs impossible, but visits
    // more states.
    bool limits_hidden_terms = false;
    // If it is set, it gets each sequence that is found, and the search goes on until it returns true.
    std::function<bool(const std::vector<Leadership>&)> is_last = {};
};

struct SearchOutcome {
    enum class Result : std::uint8_t { Found, Impossible, GaveUp };
    Result result = Result::GaveUp;
    std::size_t elected_count = 0; // the number of known terms, from the first on, that got a leader
    std::size_t visited_count = 0;
};

// `tree` must be that of `state`, whose logs have at most kMaxEntries + 1 entries.
SearchOutcome search_leaderships(const ClusterState& state, const LogTree& tree, const CommitGoal& goal,
                                 const SearchOptions& options);

// A state whose logs are short enough for the search. Longer ones begin with common entries of term 1 (see
// possibility_of), and no answer depends on how many of those there are.
class ShortState {
  public:
    explicit ShortState(ClusterState state);

    const ClusterState& state() const { return state_; }
    Index omitted_count() const { return omitted_; }

    // These translate the results of a search back to the whole logs.
    Index restored(Index index) const { return index == 0 ? 0 : index + omitted_; }
    Index restored_commit_bound(Index index) const;
    std::vector<Leadership> restored(std::vector<Leadership> leaderships) const;

  private:
    ClusterState state_;
    std::size_t omitted_ = 0;
    // By node: its given commit index, if the first entry that remains stands for it; otherwise 0.
    std::array<Index, raft::kMaxNodes> early_commit_indexes_{};
};

} // namespace practice::inline abi::detail
