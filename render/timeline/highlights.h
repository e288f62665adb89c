// Highlights on the timeline: the causes of an event, and the applications of a rule.
#pragma once

#include <cstddef>
#include <span>

#include "raft/core/types.h"
#include "raft/sim/time.h"

namespace render {

struct TimelineCanvas;

struct CausePoint {
    sim::Time at = 0;
    raft::NodeId node = raft::kNobody;  // its lane; kClientSide: a client
    raft::NodeId other = raft::kNobody; // for a client: the node beside whose lane the point is drawn
    std::size_t effect = 0;             // index of the later point that this one caused; unused for the first point

    friend bool operator==(const CausePoint&, const CausePoint&) = default;
};

// Draws the causes of an event: lines back through messages and nodes to timers and the user's inputs. Connects each
// point to the one that it caused, and draws a dot at each point that has no cause itself. The points must be sorted,
// the newest first.
void draw_causes(const TimelineCanvas& canvas, std::span<const CausePoint> causes);

// An event at which the selected rule of the paper was applied.
struct Occurrence {
    sim::Time from = 0;
    sim::Time to = 0; // the same as `from`, or later if several events are merged
    raft::NodeId node = 0;
    bool condition_held = false; // the rule's condition was true

    friend bool operator==(const Occurrence&, const Occurrence&) = default;
};

// Draws occurrences on the lanes, filled if the condition was true and hollow if not. They must be sorted by time;
// those that would touch are drawn as one.
void draw_occurrences(const TimelineCanvas& canvas, std::span<const Occurrence> occurrences);

} // namespace render
