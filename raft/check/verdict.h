// The answer to "is this run broken?": what was violated, and what could not be judged.
#pragma once

#include <optional>
#include <vector>

#include "raft/check/client_monitor.h"
#include "raft/check/invariants.h"

namespace check::inline abi {

// Holds means that no event of this run violated it. That says nothing about other runs.
enum class Status : std::uint8_t { Holds, Violated, Unknown };

struct Verdict {
    std::vector<Violation> violations; // of all properties, in order
    std::vector<Violation> breaches;   // those of them for which is_breach() is true
    std::optional<WrongAnswer> wrong_answer;
    std::vector<Property> unjudged; // an imported trace reports too little for these
    // It is Unknown for an imported trace, and if a search for an order gave up.
    Status linearizability = Status::Holds;
    std::vector<Violation> suspicions = {}; // see Monitor::suspicions(); their properties are among `unjudged`
    bool compares_only_terms = false;       // an imported trace has entries, but no commands
    StepFindings steps = {};                // of an imported trace

    bool is_broken() const { return !breaches.empty() || wrong_answer || !steps.wrong_steps.empty(); }
    bool has_judged_nothing() const {
        return violations.empty() && steps.wrong_steps.empty() && unjudged.size() == kPropertyIds.size();
    }
    Status status_of(Property property) const;
};

// Returns whether the violation breaks the run. In a simulated run, only one of Figure 3 does: the other properties
// merely show a flaw at work that the user chose. In an imported trace, every violation is a bug.
bool is_breach(const Violation& violation, const sim::Config& config);

// Judges the events in a period of simulated time. Only the first wrong answer of the whole run can count.
Verdict verdict_of(const Monitor& nodes, const ClientMonitor& clients, const sim::Config& config, sim::Range period);

// A sim::Listener that judges a run, which it must observe from time 0 on.
class Judge {
  public:
    explicit Judge(const sim::World& start) : config_(start.config), nodes_(start) {}

    void operator()(const sim::World& world, const sim::TraceEvent& event) {
        nodes_.observe(world, event);
        if (const auto* client = std::get_if<sim::ClientEvent>(&event.payload)) clients_.observe(world, *client);
    }

    // Judges the events from this time on.
    Verdict verdict(sim::Time from = 0) const { return verdict_of(nodes_, clients_, config_, {from, sim::kNever}); }

  private:
    sim::Config config_;
    Monitor nodes_;
    ClientMonitor clients_;
};

} // namespace check::inline abi
