// Draws the timeline's marks and places their labels.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "render/timeline/canvas.h"

namespace render {

// Places the labels of marks: in one of the rows at the top, directly to the right of the mark or, if that spot is
// taken, further right with a connector. Labels keep their distance from each other and from each other's lines.

class LabelPlacer {
  public:
    explicit LabelPlacer(const TimelineCanvas& canvas) : canvas_(canvas) {}

    // Places the label of a mark at `x` and returns its index for rect(), or nullopt if there is no space nearby. Call
    // rect() only after the last add(), because labels may still move up a row to make space for others.
    std::optional<std::size_t> add(float x, float width);
    const Rect& rect(std::size_t index) const { return labels_[index].box; }

  private:
    struct Label {
        float stem = 0; // x coordinate of the line from the lanes to the label
        int row = 0;    // 0: the lowest row, next to the lanes
        Rect box;
        bool is_adjacent = true; // directly to the right of its mark
    };
    Rect box_at(float x, float width, int row) const;
    const Label* find_conflict(const Label& label, const Label* ignored) const;
    bool make_space(const Label& label);

    const TimelineCanvas& canvas_;
    std::vector<Label> labels_;
};

// Draws the line from a mark to a label that is not directly beside it.
void draw_label_connector(const TimelineCanvas& canvas, float x, const Rect& label, Color color);

// The upper end of a line through the lanes at `x`, which stays below any label there.
float top_of_line(const TimelineCanvas& canvas, float x, const std::vector<Rect>& labels);

// Draws the marks on the timeline: terms and leaders, faults and requests, bookmarks and alarms; commits and snapshots.

// Returns the rectangles of the marks' labels.
std::vector<Rect> draw_marks(const TimelineCanvas& canvas);

// Draws a commit on the lane of the leader, and smaller marks where followers learn of it.
void draw_commits(const TimelineCanvas& canvas);

// Draws a small snapshot icon on a node's lane where it takes or installs a snapshot, as many as fit.
void draw_snapshots(const TimelineCanvas& canvas);

} // namespace render
