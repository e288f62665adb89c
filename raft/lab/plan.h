// A plan is an experiment with fixed settings: everything that its trials have in common.
#pragma once

#include "raft/lab/experiment.h"
#include "raft/lesson/condition.h"

namespace lab::inline abi {

struct Measure {
    enum class Kind : std::uint8_t {
        TimeUntil, // the time until `until` holds
        Whether,   // whether `condition` holds when `until` does
        TimeWhile, // the share of the duration in which `condition` holds
        Count,     // the number of events that `condition` describes, within the duration
        Requests,  // the share of the probes with `command` that are answered within the deadline
    };
    Kind kind = Kind::TimeUntil;
    lesson::Condition condition;
    std::optional<lesson::Condition> until; // without it, the measurement takes the duration
    raft::Command command;

    Unit unit() const;
};

// Measure::Kind::Requests sends a request, called a probe, at this interval, whatever the duration is.
inline constexpr sim::Time kProbeInterval = 100 * sim::kMillisecond;

// A trial with more events, besides those of its probes, counts as unfinished. Any shorter one fits into a
// history::Run, also in a browser.
inline constexpr std::uint64_t kMaxTrialEvents = 1'500'000;

// A plan and its trials must stay on one thread, because their logs share storage.
struct Plan {
    Settings settings;
    sim::Config config;
    bool elects_leader = false;               // a leader is elected before the measurement
    bool has_different_logs = false;          // the logs differ, and must stay so until the measurement
    raft::NodeSet running;                    // the nodes that are not down all the time
    std::vector<sim::TimedInput> preparation; // sorted by time
    std::optional<lesson::Condition> begin;   // the measurement waits for it
    std::vector<sim::TimedInput> inputs;      // sorted by time, which counts from the start of the measurement
    // The number of crashes at time 0 with which `inputs` begins. They are applied before the inputs that the settings
    // add at the same time, so that the timeline labels that moment with the crashes.
    std::size_t first_crashes = 0;
    Measure measure;
    // They send the requests of Measure::Kind::Requests: each time the first that is not waiting for an answer. There
    // is at least one, and no input uses their ids.
    std::vector<raft::ClientId> clients = {1};
    // How long the losses, the random crashes and the probes go on before the measurement. If it is 0, the losses are
    // in force from time 0, and the others begin with the measurement.
    sim::Time warm_up = 0;
    std::vector<sim::Loss> losses = {};
    // The nodes that the settings treat unlike the first leader: by region, by slow links or by bad links.
    raft::NodeSet unlike_first_leader = {};
    std::uint64_t max_events = kMaxTrialEvents; // with an allowance for the probes
};

// A setting whose value does not go with the others.
struct Conflict {
    enum class Reason : std::uint8_t {
        Cluster, // it exceeds Settings::max_of()
        Timers,  // with timers this short, it would make a trial too large
        Fixed,   // the experiment allows only one value
    };
    Setting setting;
    Reason reason;
    Value allowed; // the highest value, or the only one
};

// With a conflict, the location is the name of its setting. Otherwise it is a place in the experiment's file.
struct Refusal : file::Problem {
    std::optional<Conflict> conflict = {};
};

// Refuses settings that contradict each other or the experiment, or that would make a trial too large.
std::variant<Plan, Refusal> make_plan(const Experiment& experiment, const Settings& settings);

} // namespace lab::inline abi
