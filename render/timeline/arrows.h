// Draws the timeline's messages as arrows, ticks or density bands, depending on the zoom.
#pragma once

#include <vector>

#include "render/timeline/canvas.h"

namespace render {

bool is_reply(const MessageArrow& arrow);

// The point where a message was lost.
struct Loss {
    Point at;
    sim::Time time = 0;
    bool is_dimmed = false; // dimmed, like its message
};

// Draws messages between the lanes, from the time and lane of sending to those of arrival. With little space, a tick on
// the sender's lane replaces the arrows of a whole round; with even less, a band shows the message density.
// Returns the points where the drawn messages were lost.
std::vector<Loss> draw_arrows(const TimelineCanvas& canvas);

// Draws a cross at each loss, or one cross for several that are close to each other.
void draw_losses(const TimelineCanvas& canvas, std::vector<Loss> losses);

} // namespace render
