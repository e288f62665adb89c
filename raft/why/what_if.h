// Finds what would have made a claim true, by playing other futures one after the other.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "raft/why/outlook.h"

namespace why {

struct Finding {
    enum class Kind : std::uint8_t {
        ByItself, // without any further act
        Now,      // with this act at the time in question
        Without,  // without this fault, which the user caused
        InTime,   // with this act at `act_at`, when it still helps
        Later,    // with that fault moved to `act_at`, when it does no harm
    };
    Kind kind = Kind::ByItself;
    std::vector<sim::Input> act;
    sim::Time act_at = 0;             // Without: when the fault was caused
    Variation variation;              // the inputs that were tried
    bool by_now = false;              // true already at the time in question; since when is not known
    bool over = false;                // Leads: only in a term that is over by then
    NodeId leader = raft::kNobody;    // HasLeadersLog: whose log, if not that of the leader in question
    bool gone = false;                // IsSafe: not reached, and no log has the entry any more
    std::optional<sim::Time> reached; // when the claim becomes true; nullopt: not within kTried after that time
    // InTime: one step later it was tried too, and does not help; Later: one step earlier it does harm. With random
    // timeouts an act may help again beyond that.
    bool edge = false;
};

// How long after the time in question each future is played before giving up.
inline constexpr sim::Time kTried = 5 * sim::kSecond;
// The precision of InTime and Later.
inline constexpr sim::Time kTrialStep = sim::kMillisecond;

class WhatIf {
  public:
    // The claim must make sense at the place and be false. Inputs planned after the place are left out of all futures.
    WhatIf(const sim::Run& run, sim::Place place, const Claim& claim);

    // Plays about `events` more events. Returns true if everything has been tried.
    bool look(const sim::Run& run, std::uint64_t events);

    // All results so far, in the order in which they were tried.
    std::span<const Finding> found() const { return found_; }

    // What comes if the user does nothing more, once that is known. It is tried first.
    const std::optional<Outlook>& outlook() const { return outlook_; }

  private:
    // A binary search for a time at which an act helps, while one step later, or earlier, it does not.
    struct Search {
        Finding::Kind kind;
        std::vector<sim::Input> act;
        std::size_t first = 0; // index and number of the fault's inputs in the line; InTime: none
        std::size_t size = 0;
        sim::Time helps = 0; // a time at which the act helps
        sim::Time fails = 0; // a time at which it does not
        std::optional<Finding> best = {};
        // What to try next; nullopt: nothing is left between the two.
        std::optional<sim::Time> next() const;
    };

    void plan_next(const sim::Run& run);
    void plan_searches(const sim::Run& run);
    void take(Finding tried);
    void take_remedy(Finding tried);
    Finding done_now(const std::vector<sim::Input>& act) const;
    Finding variant(const Search& search, sim::Time at) const;

    sim::Place place_;
    Claim claim_;
    std::optional<NodeId> leader_; // the newest one at that place
    std::optional<Goal> goal_;
    std::optional<Outlook> outlook_;
    std::vector<sim::TimedInput> line_;
    std::vector<Finding> to_try_;  // the next one is last
    std::optional<Finding> whole_; // a remedy that helps, while it is tried with fewer inputs
    std::size_t needed_ = 0;       // so many of its first inputs cannot be left out
    std::vector<Search> searches_;
    std::optional<Finding> trying_;
    std::unique_ptr<Trial> trial_;
    bool searches_planned_ = false;
    std::vector<Finding> found_;
};

} // namespace why
