// The drawing context that all parts of the timeline share: its options, coordinates and interactive items.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/core/node.h"
#include "raft/sim/bookmark.h"
#include "raft/sim/time.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "render/timeline/timeline.h"

namespace render {

// A safety violation on the timeline: a line through all lanes, with a label.
struct Alarm {
    sim::Time at = 0;
    std::string label;
};

// The user's choice of messages on the timeline: which are shown, and which of them are dimmed.
struct MessageFilter {
    raft::NodeSet nodes; // emphasise messages to and from these nodes and dim the others; empty: no message is dimmed
    bool show_heartbeats = true; // includes their replies

    bool is_active() const { return !nodes.empty() || !show_heartbeats; }
    // True if a message between these endpoints is dimmed. One of them may be a client.
    bool is_dimmed(raft::NodeId from, raft::NodeId to) const { return !nodes.empty() && !has(from) && !has(to); }

    friend bool operator==(const MessageFilter&, const MessageFilter&) = default;

  private:
    bool has(raft::NodeId node) const { return node < raft::kMaxNodes && nodes.contains(node); }
};

// An item on the timeline that reacts to the mouse.
struct TimelineItem {
    // In painting order: later kinds are on top of earlier ones.
    enum class Kind : std::uint8_t { PartitionLine, Message, Request, Commit, Mark, Bookmark };
    Kind kind = Kind::Mark;
    sim::Time at = 0;               // when it happened or began
    sim::Time ended = sim::kNever;  // kNever if not known; for a mark the same as `at`
    std::uint64_t number = 0;       // Mark: the number of the event
    std::uint32_t merged_count = 0; // Mark, Request: the number of other marks or requests merged into this one
    Target target = TimeTarget{};   // the related target on the stage

    friend bool operator==(const TimelineItem&, const TimelineItem&) = default;
};

struct TimelineItemArea {
    TimelineItem item;
    HitArea area;
};

// The item under a point: the nearest one of the topmost kind. `touch_size` is the width of a fingertip in pixels, 0
// for a mouse. If a touch hits nothing directly, returns the nearest item under the fingertip.
std::optional<TimelineItem> item_at(std::span<const TimelineItemArea> areas, Point at, float touch_size = 0);

// The data that every part of the timeline needs to draw itself, and the coordinates of times and lanes.
struct TimelineCanvas {
    const Timeline& timeline;
    const View& view;
    const Theme& theme;
    const Catalog& catalog;
    Scene& scene;
    Rect lanes;                  // the area of the lanes; its left and right end are `from` and `to`
    int label_rows = 0;          // number of rows for the labels of marks, at the top of `lanes`
    float operations_height = 0; // height below `lanes` that is reserved for the clients' requests
    sim::Time from = 0;
    sim::Time to = 1;
    sim::Time now = 0;    // the current time
    float font_size = 16; // of ordinary text, in pixels
    MessageFilter filter{};
    std::span<const sim::Bookmark> bookmarks{};
    std::span<const Alarm> alarms{};
    std::vector<TimelineItemArea>* items = nullptr; // if set, receives the areas that react to the mouse

    float em(float count = 1) const { return count * font_size; }
    float label_row_height() const { return em(1.15F); } // height of a row of text
    // The height of all rows of labels.
    float labels_height() const { return static_cast<float>(label_rows) * label_row_height(); }
    // The vertical distance between two lanes.
    float pitch() const {
        return (lanes.height - labels_height()) /
               static_cast<float>(std::max<std::size_t>(timeline.outline->node_count(), 1));
    }
    // The minimum distance at which lanes can be distinguished and, when presenting, their names are readable.
    float min_pitch() const { return em(view.presenting ? 1.06F : 0.5F); }
    // True if the lanes keep this distance with one more row of text above them.
    bool fits_another_row() const {
        return pitch() -
                   label_row_height() / static_cast<float>(std::max<std::size_t>(timeline.outline->node_count(), 1)) >=
               min_pitch();
    }
    float x_of(sim::Time at) const {
        const double fraction = static_cast<double>(at - from) / static_cast<double>(to - from);
        return lanes.x + static_cast<float>(fraction * static_cast<double>(lanes.width));
    }
    float clamped_x(sim::Time at) const { return x_of(std::clamp(at, from, to)); }
    float y_of(raft::NodeId node) const {
        return lanes.y + labels_height() + (static_cast<float>(node) + 0.5F) * pitch();
    }
    // The y coordinate of one end of a message: the node's lane or, for a client, slightly above the other end.
    float y_of(raft::NodeId end, raft::NodeId other) const {
        return end < timeline.outline->node_count() ? y_of(end) : y_of(other) - 0.42F * pitch();
    }
    // Convert between a duration and its width in pixels.
    float width_of(sim::Time time) const {
        return static_cast<float>(static_cast<double>(time) * static_cast<double>(lanes.width) /
                                  static_cast<double>(to - from));
    }
    sim::Time time_of(float width) const {
        return static_cast<sim::Time>(static_cast<double>(width) * static_cast<double>(to - from) /
                                      static_cast<double>(lanes.width));
    }
    void add_item(const TimelineItem& item, Point a, Point b, float radius) const {
        if (items != nullptr) items->push_back({item, {item.target, a, b, radius, {}}});
    }
    void add_item(const TimelineItem& item, const Rect& rect) const {
        if (items != nullptr) items->push_back({item, {item.target, {}, {}, 0, rect}});
    }
    bool is_visible(sim::Time at) const { return at >= from && at <= to && at <= timeline.to; }
};

} // namespace render
