// Finds what would have made a claim true, by playing alternative runs one after another.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "raft/why/answers/answer.h"
#include "raft/why/what_if/trial.h"

namespace why::inline abi {

// A change of the run that makes the claim true.
struct Finding {
    // In the order in which findings are preferred.
    enum class Kind : std::uint8_t {
        Now,     // With these inputs at the time in question.
        InTime,  // With these inputs at `inputs_at`, when they still help.
        Without, // Without this fault, which the user caused.
        Later,   // With this fault moved to `inputs_at`, when it does no harm.
    };
    Kind kind = Kind::Now;
    std::vector<sim::Input> inputs;
    sim::Time inputs_at = 0;          // For Without: the time of the fault.
    Variation variation;              // the inputs that were tried
    bool by_now = false;              // The claim is already true at the time in question; since when is unknown.
    NodeId leader = raft::kNobody;    // The newest leader when the claim becomes true.
    std::optional<sim::Time> reached; // When the claim becomes true; nullopt if not within kTrialDuration.
};

inline constexpr std::size_t kMaxFindings = 2;

// A change counts only if the claim becomes true sooner than by itself, by more than this.
inline constexpr sim::Time kMinImprovement = 50 * sim::kMillisecond;

// The precision of InTime and Later.
inline constexpr sim::Time kTrialStep = sim::kMillisecond;

class WhatIf {
  public:
    // `answer` is the answer to the claim at the position. Inputs planned after the position are omitted from all
    // alternatives.
    WhatIf(const history::Run& run, history::BranchTime position, const Claim& claim, const Answer& answer);

    // Plays about `events` more events. Returns true if the search is complete.
    bool advance(const history::Run& run, std::uint64_t events);

    // Returns the best changes that worked, at most kMaxFindings.
    std::vector<Finding> findings() const;

  private:
    // A binary search for a time at which the inputs help, while one step later or earlier they do not.
    struct Search {
        Finding::Kind kind;
        std::vector<sim::Input> inputs;
        std::size_t first = 0; // The index and count of the fault's inputs in the original sequence; unused for InTime.
        std::size_t size = 0;
        sim::Time helps_at = 0; // A time at which the inputs help.
        sim::Time fails_at = 0; // A time at which they do not.
        std::optional<Finding> best = {};
        // Returns the next time to try, or nullopt if none is left between the two.
        std::optional<sim::Time> next() const;
    };

    void plan_next(const history::Run& run);
    void plan_searches(const history::Run& run);
    void add_result(Finding result);
    void add_remedy_result(Finding result);
    Finding applied_now(const std::vector<sim::Input>& inputs) const;
    Finding variant(const Search& search, sim::Time at) const;

    history::BranchTime position_;
    Claim claim_;
    std::optional<Goal> goal_;
    std::optional<sim::Time> reached_by_itself_;
    std::vector<sim::TimedInput> original_inputs_;
    std::vector<Finding> to_try_;           // the next one is last
    std::optional<Finding> working_remedy_; // A remedy that helps, while it is being retried with fewer inputs.
    std::size_t needed_inputs_ = 0;         // The number of its leading inputs that cannot be omitted.
    std::vector<Search> searches_;
    std::optional<Finding> current_;
    std::unique_ptr<Trial> trial_;
    bool searches_planned_ = false;
    std::vector<Finding> results_; // those that failed too
};

} // namespace why::inline abi
