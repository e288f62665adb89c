// Finds what would have made a claim true, by playing alternative runs one after another.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "raft/why/answers/outlook.h"

namespace why {

struct Finding {
    enum class Kind : std::uint8_t {
        ByItself, // Without any further input.
        Now,      // With these inputs at the time in question.
        Without,  // Without this fault, which the user caused.
        InTime,   // With these inputs at `inputs_at`, when they still help.
        Later,    // With this fault moved to `inputs_at`, when it does no harm.
    };
    Kind kind = Kind::ByItself;
    std::vector<sim::Input> inputs;
    sim::Time inputs_at = 0;          // For Without: the time of the fault.
    Variation variation;              // the inputs that were tried
    bool by_now = false;              // The claim is already true at the time in question; since when is unknown.
    bool term_ended = false;          // For Leads: the node is leader only in a term that has ended by then.
    NodeId leader = raft::kNobody;    // For HasLeadersLog: the leader whose log it has, if not the one in question.
    bool entry_lost = false;          // For IsSafe: the goal is not reached, and no log has the entry any more.
    std::optional<sim::Time> reached; // When the claim becomes true; nullopt if not within kTrialDuration.
    // For InTime: one step later was also tried and does not help. For Later: one step earlier does harm. With random
    // timeouts, the inputs may help again beyond that.
    bool is_boundary = false;
};

// How long after the time in question each alternative is played before giving up.
inline constexpr sim::Time kTrialDuration = 5 * sim::kSecond;
// The precision of InTime and Later.
inline constexpr sim::Time kTrialStep = sim::kMillisecond;

class WhatIf {
  public:
    // The claim must be applicable and false at the position. Inputs planned after the position are omitted from all
    // alternatives.
    WhatIf(const history::Run& run, history::BranchTime position, const Claim& claim);

    // Plays about `events` more events. Returns true if everything has been tried.
    bool advance(const history::Run& run, std::uint64_t events);

    // All results so far, in the order in which they were tried.
    std::span<const Finding> findings() const { return findings_; }

    // Returns what happens if the user does nothing more, once that is known. This case is tried first.
    const std::optional<Outlook>& outlook() const { return outlook_; }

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
    std::optional<NodeId> leader_; // The newest leader at the position.
    std::optional<Goal> goal_;
    std::optional<Outlook> outlook_;
    std::vector<sim::TimedInput> original_inputs_;
    std::vector<Finding> to_try_;           // the next one is last
    std::optional<Finding> working_remedy_; // A remedy that helps, while it is being retried with fewer inputs.
    std::size_t needed_inputs_ = 0;         // The number of its leading inputs that cannot be omitted.
    std::vector<Search> searches_;
    std::optional<Finding> current_;
    std::unique_ptr<Trial> trial_;
    bool searches_planned_ = false;
    std::vector<Finding> findings_;
};

} // namespace why
