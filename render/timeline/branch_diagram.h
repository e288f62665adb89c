// Draws the branches of a run as lines above the timeline, on the same time axis. A branch starts on the line of its
// parent and ends at the last time that has been simulated.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "raft/sim/time.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"

namespace render {

// The line of one branch.
struct BranchLine {
    std::string name;
    std::string outcome; // a summary of its result; may be empty
    // Index of the parent branch, smaller than this branch's index; nullopt: no parent.
    std::optional<std::size_t> parent;
    sim::Time fork_time = 0;   // the time at which it forks from its parent
    sim::Time known_until = 0; // the last time that has been simulated
    bool is_current = false;   // this is the branch that the stage shows
};

struct BranchDiagramOptions {
    Rect area;             // as wide as the timeline below it, with the height from branch_diagram_height
    float title_width = 0; // pixels to keep free at the left for a title
    // The times at the left and right end of the timeline's lanes, and the current time.
    sim::Time from = 0;
    sim::Time to = 0;
    sim::Time now = 0;
};

// `em`: font size in pixels.
float branch_diagram_height(std::size_t line_count, float em);

// The row of one branch, including its text.
Rect branch_row_rect(const Rect& area, std::size_t line, float em);

Scene branch_diagram_scene(std::span<const BranchLine> lines, const View& view, const BranchDiagramOptions& options);

} // namespace render
