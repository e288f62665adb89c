// The probes of Measure::Kind::Requests: requests at a fixed rate, none of which waits for another.
#pragma once

#include <vector>

#include "raft/lab/plan.h"

namespace lab::inline abi::detail {

class Prober {
  public:
    // Consecutive probes that missed their deadline.
    struct Outage {
        int probes = 0;
        sim::Range time; // from the first one's start to the last one's deadline
    };

    // The plan must outlive the prober.
    explicit Prober(const Plan& plan) : plan_(&plan) {}

    void start(sim::Time first_probe) { next_time_ = first_probe; }
    // From the next probe on, those that are sent before `end` count. Requires start(), and at least one such probe.
    void count_until(sim::Time end);

    // Returns sim::kNever before start().
    sim::Time next_time() const { return next_time_; }
    // Returns the probe that is due at next_time(). The caller must apply it to the world.
    sim::Request take_next(const sim::World& world);

    // Returns the percentage of the counted probes that were answered in time. All their deadlines must have passed.
    Amount finish(const sim::World& world);
    // Requires finish().
    Outage longest_outage() const;

  private:
    void note_answer(const sim::Client* client);

    const Plan* plan_;
    sim::Time next_time_ = sim::kNever;
    sim::Time first_counted_ = sim::kNever;
    std::vector<bool> is_answered_; // for each counted probe: whether it met its deadline
};

} // namespace lab::inline abi::detail
