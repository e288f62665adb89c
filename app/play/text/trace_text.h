// The texts that lead from an imported trace back to its log: names, clock times and the converter's notes.
#pragma once

#include <optional>
#include <string>

#include "raft/check/verdict.h"
#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

// Formats the times of a run as the clock of its log showed them.
class LogClock {
  public:
    LogClock() = default;
    explicit LogClock(const sim::World& world);

    bool is_known() const { return start_.has_value(); }
    // "23:03:02.041", or "6.506 s" if the clock is unknown.
    std::string brief(sim::Time time) const;
    // "6.506 s · 12-26 23:03:02.041", or "6.506 s". Some logs have no year.
    std::string full(sim::Time time) const;

  private:
    std::optional<sim::Time> start_;
};

// "etcd-1 (6ac4abb069c510ed)". Empty if the trace knows the node only by the name that it has in `names`.
std::string name_in_trace(const sim::World& world, raft::NodeId node, const sim::NodeNames& names);

// "A = etcd-4 (128a7dedef703705), B = …". Empty if no node has another name.
std::string trace_names_text(const sim::World& world, const render::Catalog& catalog);

// Says when an imported trace violates a property, or seems to, and what the node did.
std::string finding_text(const check::Violation& finding, bool is_proved, const sim::World& world,
                         const render::Catalog& catalog);

// Returns the first finding of the verdict, or a remark if no property can be judged, and then the notes of the import.
// Returns "" for a simulated run.
std::string trace_notes_text(const sim::World& world, const check::Verdict& verdict, const render::Catalog& catalog);

} // namespace app
