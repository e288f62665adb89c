// A run as a tree of branches, and where two branches diverge.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/history/history.h"
#include "raft/sim/input.h"

namespace history::inline abi {

// Branches are numbered in the order in which they were created; branch 0 is the one that the run was created with.
using BranchId = std::size_t;

struct BranchTime {
    BranchId branch = 0;
    sim::Time at = 0;

    friend bool operator==(const BranchTime&, const BranchTime&) = default;
};

// A run: a tree of branches that share the same start. Each branch is a list of inputs. Undo, redo, inputs in the past,
// a lesson's "what if" and the comparison of branches all refer to positions in this tree.
class Run {
  public:
    struct Branch {
        std::string name;
        std::optional<BranchId> parent;      // nullopt: the branch starts at time 0
        sim::Time forked_at = 0;             // the branch shares all of its parent's past up to and including this time
        std::size_t inherited = 0;           // number of inputs in that shared past
        std::vector<sim::TimedInput> inputs; // the branch's own inputs, sorted by time
        bool deleted = false;                // deleted by the user; undo restores it
        Identity identity;
        std::optional<History> history; // from time 0 on, shared past included; created when it is first needed
    };

    // Sorts the inputs by time; inputs at the same time keep their order.
    explicit Run(const sim::Config& config, std::vector<sim::TimedInput> inputs = {});

    const sim::Config& config() const { return config_; }

    // Returns a separate run with these inputs, sorted by time, which reuses the past that it shares with this branch.
    Run with_inputs(BranchId branch, std::vector<sim::TimedInput> new_inputs) const;

    // Returns a separate run with the branch's inputs up to a known position. It is played up to there, even if this
    // run is full.
    Run until(BranchId branch, sim::Position position) const;

    // Returns a separate run with the same branches and identities. The two share the memory of what is known so far.
    Run clone() const;

    // Adds a spare server to all branches, which then have the same past apart from its presence. In each partition it
    // is in the group of `neighbor`. The known parts are played again, and get new identities. See with_spare_server.
    void add_server(raft::NodeId neighbor);

    // The tree.
    std::size_t branch_count() const { return branches_.size(); }
    const Branch& branch(BranchId id) const { return *branches_[id]; }
    // True if the branch exists and is not deleted.
    bool has(BranchId id) const { return id < branches_.size() && !branches_[id]->deleted; }
    // The inputs of the branch, the inherited ones included. Valid until an input is added.
    sim::InputSequence inputs(BranchId id) const;
    const Identity& identity(BranchId id) const { return branches_[id]->identity; }

    // Creates a branch with all inputs up to and including `from`, followed by `inputs`.
    BranchId fork(BranchTime from, std::vector<sim::TimedInput> inputs = {}, std::string name = {});
    // Creates a branch that starts at time 0 and shares nothing but the initial state with the others.
    BranchId add_root(std::vector<sim::TimedInput> inputs, std::string name = {});
    // Creates a copy of the branch in which input number `input` and all later ones are replaced by `replacement`.
    BranchId fork_before(BranchId branch, std::size_t input, std::vector<sim::TimedInput> replacement = {});
    // Removes a branch if it is the newest, so that no other branch can depend on it. Branch 0 stays.
    bool drop_newest(BranchId branch);

    void rename(BranchId id, std::string name) { branches_[id]->name = std::move(name); }

    // Returns the branch whose own part (not the inherited one) contains the fork point. This is an ancestor of the
    // parent if the fork is earlier than the parent's own fork. Returns nullopt for a branch that starts at time 0.
    std::optional<BranchId> forked_from(BranchId id) const;

    // Returns a branch and all branches forked from it, directly or not, sorted by id and without deleted ones.
    std::vector<BranchId> with_descendants(BranchId id) const;
    // Marks branches as deleted, so that lists and files omit them. They keep their ids and can be restored.
    void mark_deleted(const std::vector<BranchId>& branches) { set_deleted(branches, true); }
    void restore(const std::vector<BranchId>& branches) { set_deleted(branches, false); }

    // Returns the time up to and including which two branches share their past: kNever if they are the same branch, -1
    // if they do not even share their start.
    sim::Time common_until(BranchId a, BranchId b) const;

    // Adds an input at a position. If nothing is known or planned after it, the branch continues with the input;
    // otherwise a new branch starts there. Returns the branch that has the input. For `same_action` see TimedInput; the
    // previous input must then have been recorded at the same position.
    BranchId record(BranchTime position, const sim::Input& input, bool same_action = false);

    // Adds a group of inputs one microsecond after a position, without playing them. It starts a new branch like
    // record(), except that the group may follow a resume that is still being played. Returns the branch.
    BranchId plan(BranchTime position, const std::vector<sim::Input>& group);

    // Adds inputs to the end of a branch, without playing them. They must be sorted by time, and later than its other
    // inputs and than all that is known of it.
    void append_inputs(BranchId branch, const std::vector<sim::TimedInput>& later);

    // Returns whether a long resume follows the position at once, is partly played, and has no later inputs after it.
    bool is_resuming_after(BranchTime position) const;

    // The number of the branch's inputs after a position.
    std::size_t inputs_after(BranchTime position) const;

    // The number of the branch's inputs that have taken effect at a known position. If actions follow at the same time,
    // this replays the branch from a keyframe.
    std::size_t inputs_applied_at(BranchId branch, sim::Position position) const;

    // The branch must have been played or viewed before.
    const History& history(BranchId id) const { return *branches_[id]->history; }
    // The time up to which the branch is known. If it has no history yet, this is as much of the shared past as its
    // ancestors know.
    sim::Time known_until(BranchId id) const;
    // The time of the next event or input after a known position; kNever: nothing will ever happen again.
    sim::Time next_event(BranchTime position) const;

    // Plays towards a position, for at most `max_events` events. Returns true if the position is known afterwards.
    bool play_towards(BranchTime position, std::uint64_t max_events);
    // The world at a position, after all events and inputs up to and including that time. Plays further if the position
    // is not known yet. The reference is valid until the next non-const call.
    const sim::World& at(BranchTime position);
    const sim::World& at(sim::Time t) { return at(BranchTime{0, t}); } // on branch 0

    // Returns the latest stored cursor from which a known position can be replayed. It is valid like the result of
    // at().
    const sim::Cursor& nearest_cursor(BranchTime position) const;

    // Prepares the run for a window, in which no call may take long: its worlds share long backlogs
    // (sim::share_long_backlogs), and play_towards() spreads a resume over several calls.
    void share_long_backlogs() { shares_backlogs_ = true; }

    // A run keeps every event of all its branches. At this number it is full and cannot be played further. An event
    // takes about 110 bytes, so this is a gigabyte, or 200 MB with 32-bit addresses (in a browser). Five nodes with
    // three requests a second produce about 2.8 million events in an hour.
    static constexpr std::uint64_t kMaxEvents = sizeof(void*) > 4 ? 10'000'000 : 2'000'000;
    // A run with this limit is never full. It keeps only its keyframes and derived data, and replays the events that
    // are read, which then stay in memory. That suits a reader of a few moments of a long run.
    static constexpr std::uint64_t kUnlimited = ~std::uint64_t{0};
    void set_max_events(std::uint64_t max_events) { max_events_ = max_events; }
    bool full() const { return remaining_capacity() == 0; }

  private:
    BranchId add(Branch branch);
    // Returns whether nothing is known, planned or forked after the position.
    bool is_end_of_branch(BranchTime position) const;
    void set_deleted(const std::vector<BranchId>& branches, bool deleted);
    // The number of a branch's inputs up to and including a position.
    std::size_t inputs_until(BranchTime position) const;
    // The history of a branch. If there is none yet, creates it from what other branches know of the shared past.
    History& ensure_history(BranchId id);
    // How many events may still be recorded.
    std::uint64_t remaining_capacity() const;

    sim::Config config_;
    std::vector<std::unique_ptr<Branch>> branches_;
    // The last position returned by at(), if it lies in the known past. The next call is often for a slightly later
    // one.
    struct View {
        BranchId branch;
        sim::Cursor cursor;
    };
    std::optional<View> view_;
    std::uint64_t max_events_ = kMaxEvents;
    bool shares_backlogs_ = false;
};

// The first event that only one of the branches has. An input without effect is not an event.
struct Divergence {
    sim::Time at = 0;
    // The event's number in each branch; nullopt if only the other branch has an event at that time.
    std::optional<std::uint64_t> in_first;
    std::optional<std::uint64_t> in_second;

    friend bool operator==(const Divergence&, const Divergence&) = default;
};

// Finds where two branches of a run differ first. A random choice does not depend on earlier ones, so all
// differences follow from different inputs.
// Compares up to and including `until`, as far as both branches are known. nullopt: there is no difference.
std::optional<Divergence> find_divergence(const Run& run, BranchId first, BranchId second, sim::Time until);

} // namespace history::inline abi
