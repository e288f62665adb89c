// Computes the current positions of messages in flight.
#pragma once

#include <vector>

#include "render/stage/canvas.h"
#include "render/stage/client_picture.h"
#include "render/stage/links_picture.h"
#include "render/stage/partition_picture.h"

namespace render {

struct MessagePosition {
    const sim::InFlight* message = nullptr;
    Point at;
    Point heading;           // unit vector from sender to receiver
    float progress = 0;      // fraction of its path, 0 to 1; a lost message is at 1 where it is lost
    bool is_waiting = false; // manual mode: waits until the user delivers it
    bool just_lost = false;  // was lost here a moment ago and is no longer in flight
    // It was sent into a cut link that works again. No cut explains its loss any more, so it must look lost itself.
    bool is_lost_on_restored_link = false;
    float since_bend = 0; // pixels since the last bend
};

// The positions at which messages are lost between the groups of a partition.
struct PartitionCuts {
    Groups groups;
    CutPositions positions;
};

// The parts of the stage, other than nodes and clients, that determine the paths of messages.
struct PathContext {
    Rect area;
    std::vector<PartitionCuts> cuts; // for each partition in which a visible message was lost
    Rect caption;                    // of a partition; empty if there is none
    const Motion* motion = nullptr;  // nullptr: a still picture
    bool reduced_motion = false;
};

// Returns the positions sorted by message number, with the messages that were just lost last. In manual mode messages
// stay where they are, with some distance between those on the same path; messages that have not left yet queue
// near their sender.
std::vector<MessagePosition> place_messages(const sim::World& world, const StageLayout& layout,
                                            const std::vector<ClientPosition>& clients, const PathContext& context);

} // namespace render
