#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "render/timeline/arrows.h"
#include "render/timeline/timeline_scene.h"
#include "tests/picture/scene_checks.h"

namespace picture_tests {

namespace {

using namespace render;

class TimeAxis {
  public:
    TimeAxis(Rect lanes, sim::Time from, sim::Time to) : lanes_(lanes), from_(from), to_(to) {}

    float x_of(sim::Time at) const {
        const double fraction =
            static_cast<double>(at - from_) / static_cast<double>(std::max<sim::Time>(to_ - from_, 1));
        return lanes_.x + static_cast<float>(fraction * static_cast<double>(lanes_.width));
    }
    bool contains(sim::Time at) const { return at >= from_ && at <= to_; }

  private:
    Rect lanes_;
    sim::Time from_;
    sim::Time to_;
};

// Returns whether a vertical line or the center of a small shape is drawn at `x`.
bool is_drawn(const Scene& scene, float x) {
    return std::ranges::any_of(scene.shapes, [x](const Shape& shape) {
        if (const auto* line = std::get_if<Line>(&shape))
            return std::abs(line->from.x - x) < 0.6F && std::abs(line->to.x - x) < 0.6F;
        const auto* polygon = std::get_if<Polygon>(&shape);
        return polygon != nullptr && polygon->points.size() >= 4 && std::abs(polygon->points[1].x - x) < 0.6F;
    });
}

// Where marks are crowded, one mark represents those that follow it.
bool is_covered_by_earlier_mark(const Scene& scene, float x, float em) {
    constexpr float kCell = 8; // em
    return std::ranges::any_of(scene.hits, [&](const HitArea& area) {
        return std::holds_alternative<TimeTarget>(area.target) && area.a.x <= x && x - area.a.x <= kCell * em;
    });
}

void expect_marks(const Scene& scene, const Timeline& timeline, const TimeAxis& axis, float em) {
    for (const HitArea& area : scene.hits) {
        const auto* mark = std::get_if<TimeTarget>(&area.target);
        if (mark == nullptr) continue;
        const float x = axis.x_of(mark->at);
        EXPECT_NEAR(area.a.x, x, 0.6F) << "a mark is not at the position of its time";
        EXPECT_TRUE(is_drawn(scene, x)) << "a mark that is not drawn";
        const auto is_at_mark = [&](const auto& event) { return event.at == mark->at; };
        EXPECT_TRUE(std::ranges::any_of(timeline.outline->marks(), is_at_mark) ||
                    std::ranges::any_of(timeline.messages.commits, is_at_mark))
            << "a mark without an event";
    }
    for (const history::Mark& mark : timeline.outline->marks()) {
        if (mark.kind != history::Mark::Kind::Leader || !axis.contains(mark.at) || mark.at > timeline.to) continue;
        const float x = axis.x_of(mark.at);
        EXPECT_TRUE(is_drawn(scene, x) || is_covered_by_earlier_mark(scene, x, em)) << "a leader without a mark";
    }
}

// Returns the rows of the nodes, from top to bottom.
std::vector<Rect> rows_of(const Scene& scene) {
    std::vector<Rect> rows;
    for (const HitArea& area : scene.hits) {
        if (std::holds_alternative<NodeTarget>(area.target)) rows.push_back(area.rect.value());
    }
    return rows;
}

// The path of a message from where it was sent to where it arrived or was lost.
class ArrowPath {
  public:
    ArrowPath(const std::vector<Rect>& rows, const TimeAxis& axis, const MessageArrow& arrow) {
        const auto y_of = [&](raft::NodeId end, raft::NodeId other) {
            return end < rows.size() ? rows[end].center().y : rows[other].center().y - 0.42F * rows[other].height;
        };
        start_ = {axis.x_of(arrow.sent), y_of(arrow.from, arrow.to)};
        const float receiver_y = y_of(arrow.to, arrow.from);
        end_ = {axis.x_of(arrow.ended), start_.y + (receiver_y - start_.y) * arrow.end_fraction};
    }

    bool contains(const Line& line) const { return passes_through(line.from) && passes_through(line.to); }
    bool starts_with(const Line& line) const { return std::hypot(line.from.x - start_.x, line.from.y - start_.y) < 1; }
    Point end() const { return end_; }

  private:
    bool passes_through(Point p) const {
        const float width = std::max(end_.x - start_.x, 0.001F);
        const float expected_y = start_.y + (end_.y - start_.y) * (p.x - start_.x) / width;
        const bool within = p.x >= start_.x - 1 && p.x <= end_.x + 1;
        return within && (std::abs(p.y - expected_y) < 1 || width < 2);
    }

    Point start_;
    Point end_;
};

bool is_slanted(const Line& line) {
    return std::abs(line.to.x - line.from.x) >= 0.6F && std::abs(line.to.y - line.from.y) >= 0.6F;
}

// Returns whether the line can be one of the two strokes that mark a lost message.
bool is_cross_stroke(const Line& line) {
    return std::abs(std::abs(line.to.x - line.from.x) - std::abs(line.to.y - line.from.y)) < 0.01F;
}

struct Cross {
    Point middle;
    float extent = 0;

    bool is_near(Point p, float factor) const {
        return std::hypot(middle.x - p.x, middle.y - p.y) < std::max(factor * extent, 0.1F);
    }
};

// A cross is two consecutive strokes that intersect at their midpoints.
std::vector<Cross> crosses_of(const Scene& scene) {
    std::vector<Cross> crosses;
    for (std::size_t i = 1; i < scene.shapes.size(); ++i) {
        const auto* first = std::get_if<Line>(&scene.shapes[i - 1]);
        const auto* second = std::get_if<Line>(&scene.shapes[i]);
        if (first == nullptr || second == nullptr || !is_cross_stroke(*first) || !is_cross_stroke(*second)) continue;
        const Point a = first->to - first->from;
        const Point b = second->to - second->from;
        if (std::abs(a.x * b.x + a.y * b.y) > 0.1F || std::abs(a.x) < 1) continue;
        const Cross cross{(first->from + first->to) * 0.5F, std::abs(first->to.x - first->from.x) / 2};
        if (cross.is_near((second->from + second->to) * 0.5F, 0)) crosses.push_back(cross);
    }
    return crosses;
}

// Crosses do not overlap. No message is lost on the lane of a node that it only passes, because it would seem to have
// arrived there.
void expect_crosses(const Scene& scene, const Timeline& timeline, const TimeAxis& axis) {
    const std::vector<Rect> rows = rows_of(scene);
    const std::vector<Cross> crosses = crosses_of(scene);
    for (std::size_t i = 0; i < crosses.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j)
            EXPECT_FALSE(crosses[i].is_near(crosses[j].middle, 2)) << "crosses lie on each other";
    }
    for (const MessageArrow& arrow : timeline.messages.arrows) {
        if (!arrow.lost || arrow.ended == sim::kNever || arrow.from >= rows.size() || arrow.to >= rows.size()) continue;
        const float y = ArrowPath(rows, axis, arrow).end().y;
        for (std::size_t node = 0; node < rows.size(); ++node) {
            if (node == arrow.from || node == arrow.to) continue;
            EXPECT_GT(std::abs(y - rows[node].center().y), 0.25F * rows[node].height)
                << "message " << arrow.id << " is lost on the lane of a node that it passes";
        }
    }
}

// Every partition is drawn as a dashed line for as long as it lasts.
void expect_partition_lines(const Scene& scene, const Timeline& timeline, const TimeAxis& axis) {
    const std::vector<Rect> rows = rows_of(scene);
    for (const history::PartitionLine& partition_line : timeline.outline->partition_lines()) {
        constexpr float kMinLength = 12; // in pixels; no dashes fit in a shorter line
        const sim::Time end = std::min(partition_line.to, timeline.to);
        if (!axis.contains(partition_line.from) || !axis.contains(end) ||
            axis.x_of(end) - axis.x_of(partition_line.from) < kMinLength)
            continue;
        const float y = rows[partition_line.above].bottom();
        EXPECT_TRUE(std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
            const auto* line = std::get_if<Line>(&shape);
            return line != nullptr && line->stroke.dash > 0 && std::abs(line->from.y - y) < 1 &&
                   std::abs(line->to.y - y) < 1 && std::abs(line->from.x - axis.x_of(partition_line.from)) < 1 &&
                   std::abs(line->to.x - axis.x_of(end)) < 1;
        })) << "a partition without a line";
    }
}

// Every slanted line lies on the path of a message.
void expect_arrows(const Scene& scene, const Timeline& timeline, const TimeAxis& axis) {
    const std::vector<Rect> rows = rows_of(scene);
    ASSERT_EQ(rows.size(), timeline.outline->node_count());
    for (const Shape& shape : scene.shapes) {
        const auto* line = std::get_if<Line>(&shape);
        if (line == nullptr || !is_slanted(*line) || is_cross_stroke(*line)) continue;
        EXPECT_TRUE(std::ranges::any_of(timeline.messages.arrows, [&](const MessageArrow& arrow) {
            return arrow.ended != sim::kNever && ArrowPath(rows, axis, arrow).contains(*line);
        })) << "an arrow without a message";
    }
}

// Heartbeats and successful replies are routine: a sample of them is as informative as all of them.
bool is_routine(const MessageArrow& arrow) {
    const raft::Body append = raft::AppendEntries{};
    const raft::Body reply = raft::AppendEntriesReply{};
    return (arrow.body == append.index() && !arrow.carries_entries) || (arrow.body == reply.index() && arrow.positive);
}

// Returns whether the lane has a tick at `x`. Ticks represent messages that are too close together for arrows.
bool has_tick(const Scene& scene, const Rect& row, float x) {
    return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* box = std::get_if<Box>(&shape);
        return box != nullptr && box->rect.width < 3 && std::abs(box->rect.center().x - x) < 2.5F &&
               box->rect.y < row.center().y && box->rect.bottom() >= row.center().y - 0.5F;
    });
}

// A message that is not routine is never omitted, however many there are: it has an arrow or a tick, and a cross if it
// was lost. The tick of a request also represents its reply.
void expect_non_routine_messages(const Scene& scene, const Timeline& timeline, const TimeAxis& axis) {
    const std::vector<Rect> rows = rows_of(scene);
    const std::vector<Cross> crosses = crosses_of(scene);
    const auto any_line = [&](const auto& predicate) {
        return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
            const auto* line = std::get_if<Line>(&shape);
            return line != nullptr && predicate(*line);
        });
    };
    const auto has_request_tick = [&](const MessageArrow& reply) {
        return is_reply(reply) && std::ranges::any_of(timeline.messages.arrows, [&](const MessageArrow& request) {
                   if (request.from != reply.to || request.to != reply.from || request.ended > reply.sent) return false;
                   const Rect& row = rows[request.from < rows.size() ? request.from : request.to];
                   return has_tick(scene, row, axis.x_of(request.sent));
               });
    };
    for (const MessageArrow& arrow : timeline.messages.arrows) {
        if (is_routine(arrow) || arrow.ended == sim::kNever) continue;
        if (!axis.contains(arrow.sent) || !axis.contains(arrow.ended) || arrow.ended > timeline.to) continue;
        const ArrowPath path(rows, axis, arrow);
        const Rect& row = rows[arrow.from < rows.size() ? arrow.from : arrow.to];
        EXPECT_TRUE(any_line([&](const Line& line) { return path.contains(line) && path.starts_with(line); }) ||
                    has_tick(scene, row, axis.x_of(arrow.sent)) || has_request_tick(arrow))
            << "message " << arrow.id << " is not drawn";
        if (!arrow.lost) continue;
        // One cross represents several messages that are lost close together.
        EXPECT_TRUE(
            std::ranges::any_of(crosses, [&](const Cross& candidate) { return candidate.is_near(path.end(), 3.1F); }))
            << "message " << arrow.id << " was lost and has no cross";
    }
}

} // namespace

void expect_timeline(const Scene& scene, const Timeline& timeline, const View& view, sim::Time from, sim::Time to,
                     sim::Time now) {
    const Rect lanes = lanes_area(scene.area, view.font_size);
    const TimeAxis axis(lanes, from, to);
    expect_marks(scene, timeline, axis, view.font_size);
    expect_arrows(scene, timeline, axis);
    expect_non_routine_messages(scene, timeline, axis);
    expect_crosses(scene, timeline, axis);
    expect_partition_lines(scene, timeline, axis);
    if (now >= from && now <= to) {
        EXPECT_TRUE(is_drawn(scene, axis.x_of(now))) << "no playhead";
    }
}

} // namespace picture_tests
