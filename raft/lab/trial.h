// Plays one trial of a plan. A trial acts on its world only through inputs, so it is also an ordinary scenario.
#pragma once

#include <limits>
#include <map>

#include "raft/file/scenario/scenario.h"
#include "raft/lab/plan.h"
#include "raft/lab/prober.h"

namespace lab::inline abi {

// An election has failed if its term had no leader, and a later term began.
struct TrialCounts {
    int split_votes = 0;   // failed elections with several candidates
    int lone_failures = 0; // failed elections with one candidate
    int hopeless = 0;      // failed elections, not counted above, whose last candidate found no majority up
    int leaders = 0;       // elections that were won
    int crashes = 0;
    int unheard = 0; // failed elections, not counted above, in which no RequestVote arrived
};

struct Recording {
    file::Scenario scenario; // plays the trial
    Outcome outcome;
    bool has_begun = false; // false: Plan::begin never held, and the rest describes the wait for it
    sim::Range measurement; // its start and its end
    sim::Range highlight;   // the longest series of probes that missed their deadline, or else the measurement

    TrialCounts counts;          // within the measurement
    bool lacks_majority = false; // at the end, no majority of the members is up
    int missed_in_a_row = 0;     // the length of that series of probes
};

class Trial {
  public:
    // The plan must outlive the trial. Unless the trial `records`, it keeps nothing of its past.
    Trial(const Plan& plan, TrialNumber number, bool records = false);

    // Plays about this many events. Returns whether the trial is over. The outcome does not depend on `max_events`.
    bool play(std::uint64_t max_events = std::numeric_limits<std::uint64_t>::max());

    // These two require that the trial is over. recording() also requires that the trial records.
    Outcome outcome() const { return outcome_; }
    Recording recording() const;

  private:
    enum class Phase : std::uint8_t {
        Electing,  // waits for the first leader
        Preparing, // waits for Plan::begin
        WarmingUp, // waits for Plan::warm_up
        Offset,    // waits for a random part of the heartbeat interval
        Measuring,
        Over,
    };
    // A node that crashes and restarts at random.
    struct Machine {
        raft::NodeId node = 0;
        sim::Random random;
        bool is_up = true;
        sim::Time changes_at = 0;
    };
    struct Election {
        int candidates = 0;
        bool is_won = false;
        bool is_heard = false; // a RequestVote has arrived
        bool lacks_majority = false;
    };
    struct Observer {
        void operator()(const sim::World& world, const sim::TraceEvent& event);
        void count_oldest_election();

        lesson::EventCounter counter;
        bool records = false;
        std::map<raft::Term, Election> elections; // the recent ones, which are not counted yet
        TrialCounts counts;
    };

    bool holds(const lesson::Condition& condition) const;
    bool has_reached_goal() const;
    void enter(Phase phase, sim::Time max_length);
    void end_phase();
    void cut_replies();
    void restore_links();
    void start_losses();
    void start_crashes_and_probes();
    void start_measuring();
    Amount measured_value();

    sim::Listener listener();
    sim::Time next_input_time() const;
    void advance();
    void apply(const sim::Input& input);
    void apply_due_inputs();
    void schedule_change(Machine& machine) const;

    const Plan* plan_;
    Outcome outcome_;
    sim::World world_;
    sim::Random random_;
    Observer observer_;
    sim::StepChecks step_checks_{.enabled = false}; // a build with assertions would be too slow for a thousand runs
    std::vector<sim::TimedInput> recorded_;

    Phase phase_ = Phase::Electing;
    sim::Time phase_end_ = 0; // the latest time at which the current phase ends
    sim::Time ready_by_ = 0;  // the end of all waiting for Plan::begin
    bool needs_warm_up_;
    std::optional<sim::Time> begin_;   // of the measurement
    std::size_t next_preparation_ = 0; // indexes into the plan's inputs
    std::size_t next_input_ = 0;
    std::vector<sim::Cut> cuts_; // made by cut_replies(), and restored when Phase::Offset ends
    std::vector<Machine> machines_;

    sim::Time time_held_ = 0; // how long the condition of Measure::Kind::TimeWhile has held
    detail::Prober prober_;
};

// These play a whole trial.
Outcome play_trial(const Plan& plan, TrialNumber number);
Recording record_trial(const Plan& plan, TrialNumber number);

} // namespace lab::inline abi
