// The space that a message takes, and how messages in opposite directions pass each other.
#pragma once

#include <span>

#include "render/stage/message_positions.h"

namespace render {

// A message is a disc, or a row of the entries that it carries.
struct MessageOutline {
    MessagePosition position;
    Point half_size;
    bool is_disc = true;

    Rect bounds() const { return rect_around(position.at, 2 * half_size.x, 2 * half_size.y); }
    // Returns how far the outline reaches in the direction of a unit vector.
    float extent(Point towards) const;
    // Returns the point at which the message's path leaves the outline.
    Point front() const;
};

// Moves messages that meet on a path aside, as far as they need to pass each other. They swerve gradually, and return
// to their path afterwards.
void pass_oncoming(std::span<MessageOutline> messages, float em);

} // namespace render
