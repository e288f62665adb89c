// Searches for a run that breaks a cluster, or that reaches a goal. It runs several searches in turns and widens their
// bounds as they finish. Work is counted instead of timed, so the result is the same on every machine.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "raft/explore/completeness.h"
#include "raft/explore/flaws.h"
#include "raft/explore/search.h"
#include "raft/file/scenario/scenario.h"

namespace explore::inline abi {

class StallSearch;

// A moment of a run, from which to search.
struct Moment {
    sim::Config config; // not of an imported trace
    std::vector<sim::TimedInput> inputs;
    sim::Time at = 0;
    // If false, the search first heals all links and resumes paused nodes, because it decides itself what arrives.
    bool keeps_network = false;
    // If false, a run that is broken by this moment is itself the finding of a search without a goal.
    bool ignores_past_breakage = false;
};

struct Request {
    Flaws flaws;                                // they replace those of `from`
    std::optional<Moment> from = {};            // nullopt: a new cluster with at least three nodes
    std::optional<lesson::Condition> goal = {}; // nullopt: anything that breaks
    // Bounds that are not given are widened, unless both `terms` and `log` are given.
    std::optional<int> nodes = {};
    std::optional<raft::Term> terms = {};
    std::optional<raft::Index> log = {};
    std::optional<bool> crashes = {};
    bool changes = false; // also set by a disabled rule of membership changes
    AllowedMoves allowed = {};
    bool accepts_stalls = true;                    // without a goal, a cluster that stays stuck counts as broken
    std::size_t max_bytes = std::size_t{1} << 30U; // at most 4 GiB
};

struct Finding {
    file::Scenario scenario; // see staging.h and story.h
    std::vector<Move> moves; // from the start, in the order of the search; empty for a stall
    std::size_t move_count = 0;
    Bounds bounds;
    bool is_shortest = false; // within the bounds
};

// How far a search with the complete network model got.
struct Coverage {
    Bounds bounds;
    std::uint64_t states = 0;
    std::optional<std::size_t> depth; // all runs up to this many moves were searched; nullopt: all runs
};

class Explorer {
  public:
    enum class Status : std::uint8_t {
        Running,
        Found,
        Proved,     // nothing is found within the bounds, all of which were given
        NotFound,   // every search has ended, but none of them proves anything
        OutOfMemory // every search that is left would exceed `max_bytes`
    };

    explicit Explorer(Request request);
    Explorer(Explorer&&) noexcept;
    Explorer& operator=(Explorer&&) noexcept;
    ~Explorer();

    // Does about this much more work; see Search::advance.
    Status advance(std::uint64_t work);
    Status status() const { return status_; }
    const Request& request() const { return request_; }

    // May be set while the status is still Running, because the explorer then looks for a shorter run.
    const std::optional<Finding>& finding() const { return finding_; }

    // The number of states of all searches so far.
    std::uint64_t state_count() const;
    // The widest bounds within which nothing can be found, and the unfinished search with the bounds that were given.
    std::vector<Coverage> coverage() const;
    // Why the search cannot prove that there is no run, however long it takes; nullopt if it can.
    std::optional<ProofGap> proof_gap() const { return proof_gap_; }
    // Returns whether the finding is the given run, which was broken before the search began.
    bool was_broken() const { return past_.is_broken && stages_.empty(); }

  private:
    // One search, with its own bounds and network model.
    struct Stage {
        Bounds bounds;
        NetworkModel model = NetworkModel::Complete;
        std::uint64_t work = 0; // done so far, including that for the narrower bounds
        std::unique_ptr<Search> search = {};
        enum class State : std::uint8_t { Open, Exhausted, Abandoned, OutOfMemory } state = State::Open;
        Coverage coverage = {}; // as of the latest turn
        bool proves = false;    // Search::proves(), kept after the search is freed
    };

    void play_opening(const Moment& from);
    void choose_narrowest_bounds();
    void start_stall_search();
    SearchTask task_for(const Bounds& bounds, NetworkModel model) const;
    std::vector<Bounds> neighbors(const Bounds& bounds, int direction) const;
    Stage* find_stage(const Bounds& bounds, NetworkModel model);
    Stage* next_stage();
    void take_turn(Stage& stage, std::uint64_t work);
    void widen(Bounds bounds, NetworkModel model);
    void on_found(Stage& stage);
    void limit_memory();
    void advance_stall_search(std::uint64_t work);
    void finish();

    Request request_;
    file::Scenario opening_; // leads to `start_`
    sim::World start_;
    Bounds narrowest_;
    Bounds stall_bounds_;
    Past past_;
    std::optional<ProofGap> proof_gap_;
    std::vector<Stage> stages_;
    std::unique_ptr<StallSearch> stall_search_;
    std::optional<Finding> finding_;
    std::uint64_t work_left_for_shorter_run_ = 0;
    Status status_ = Status::Running;
};

} // namespace explore::inline abi
