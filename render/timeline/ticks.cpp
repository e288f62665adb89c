#include "render/timeline/ticks.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <vector>

#include "render/color.h"

namespace render {

namespace {

constexpr float kFaint = 0.45F;     // opacity of heartbeat ticks
constexpr float kBand = 0.25F;      // opacity of the band into which they merge
constexpr float kLeastBand = 3;     // pixels
constexpr float kStepsBack = 0.25F; // opacity of dimmed messages

// The height of ticks above and below the lane, in pixels. Those of heartbeats are the lowest.
float half_height(const TimelineCanvas& canvas, Sort sort) {
    return canvas.pitch() * (sort == Sort::Heartbeat ? 0.27F : 0.4F);
}

Color color_of(const TimelineCanvas& canvas, Sort sort) {
    switch (sort) {
        case Sort::Vote: return canvas.theme.candidate;
        case Sort::Client: return canvas.theme.client;
        case Sort::Entries: return canvas.theme.leader;
        case Sort::Heartbeat: return faded(canvas.theme.leader, kFaint);
    }
    return kNone;
}

void draw_bar(const TimelineCanvas& canvas, float left, float right, float top, float bottom, Color color) {
    canvas.scene.shapes.emplace_back(
        Box{.rect = {left, top, right - left, bottom - top}, .rounding = 0, .fill = color, .stroke = {}});
}

} // namespace

MessageTicks::MessageTicks(const TimelineCanvas& canvas) : canvas_(canvas) {
    for (Places& places : last_) {
        for (auto& lanes : places)
            lanes.fill(canvas.scene.area.x - canvas.lanes.width);
    }
}

void MessageTicks::draw(const MessageArrow& arrow) {
    const raft::NodeId node = arrow.from < canvas_.timeline.outline->node_count() ? arrow.from : arrow.to;
    if (!canvas_.shows(arrow.sent) || is_mere_reply(arrow)) return;
    const Sort sort = sort_of(arrow);
    const float width = std::max(1.0F, canvas_.em(sort == Sort::Heartbeat ? 0.07F : 0.11F));
    const float x = canvas_.x_of(arrow.sent);
    const bool is_dimmed = canvas_.filter.is_dimmed(arrow.from, arrow.to);
    float& last = last_[is_dimmed ? 1 : 0][static_cast<std::size_t>(sort)][node];
    if (x - last < width) return;
    last = x;
    const float y = canvas_.y_of(node);
    const float half = half_height(canvas_, sort);
    // Ticks of clients are only above the lane.
    draw_bar(canvas_, x - width / 2, x + width / 2, y - half, sort == Sort::Client ? y : y + half,
             faded(color_of(canvas_, sort), is_dimmed ? kStepsBack : 1));
}

namespace {

struct Sent {
    std::uint64_t heartbeats = 0;
    std::uint64_t entries = 0;
    std::uint64_t lost = 0;

    void add(const sim::Traffic::OfNode& node) {
        heartbeats += node.heartbeats;
        entries += node.entries;
        lost += node.lost;
    }
};

// The strength of a band in few steps, so that parts with nearly the same strength become one band.
struct Level {
    bool sent = false;
    int entries = 0; // from 0 to kSteps
    int lost = 0;

    friend bool operator==(const Level&, const Level&) = default;
};
constexpr int kSteps = 8;

// The step for a number of messages per heartbeat interval. Any message gives at least step 1; twice as many are one
// step more.
int step_of(std::uint64_t count, double intervals) {
    if (count == 0) return 0;
    const double steps = 3 + std::log2(static_cast<double>(count) / std::max(intervals, 1.0));
    return static_cast<int>(std::lround(std::clamp(steps, 1.0, static_cast<double>(kSteps))));
}

// Draws the band of one lane from left to right and joins parts of the same level.
class Band {
  public:
    void add(const TimelineCanvas& canvas, raft::NodeId node, float left, float right, Level level) {
        if (level != level_ || left > right_ + 0.01F) {
            end(canvas, node);
            left_ = left;
            level_ = level;
        }
        right_ = right;
    }

    void end(const TimelineCanvas& canvas, raft::NodeId node) {
        const bool is_dimmed = canvas.filter.is_dimmed(node, node);
        const Color leader = faded(canvas.theme.leader, is_dimmed ? kStepsBack : 1);
        const float y = canvas.y_of(node);
        if (level_.sent) draw_around(canvas, y, half_height(canvas, Sort::Heartbeat), faded(leader, kBand));
        const float most = half_height(canvas, Sort::Entries);
        if (level_.entries > 0) draw_around(canvas, y, most * part_of(level_.entries), faded(leader, 2 * kBand));
        if (level_.lost > 0) {
            const float edge = y + 0.46F * canvas.pitch();
            draw_bar(canvas, left_, right_, edge - 0.4F * most * part_of(level_.lost), edge,
                     faded(canvas.theme.trouble, is_dimmed ? kStepsBack : 1));
        }
        level_ = {};
    }

  private:
    static float part_of(int steps) { return static_cast<float>(steps) / kSteps; }
    void draw_around(const TimelineCanvas& canvas, float y, float half, Color color) const {
        draw_bar(canvas, left_, right_, y - half, y + half, color);
    }

    float left_ = 0;
    float right_ = 0;
    Level level_;
};

// How many pieces of traffic are drawn as one. Pieces are always grouped from the start of the run, so the picture does
// not change when the timeline is scrolled. Each piece is about two heartbeat intervals long.
std::size_t pieces_at_once(const TimelineCanvas& canvas) {
    const float each = canvas.width_of(2 * canvas.timeline.outline->timing_at(canvas.from).heartbeat);
    std::size_t count = 1;
    while (static_cast<float>(count) * each < kLeastBand)
        count *= 2;
    return count;
}

} // namespace

void draw_density(const TimelineCanvas& canvas) {
    const sim::SharedList<sim::Traffic>& traffic = canvas.timeline.outline->traffic();
    const std::size_t step = pieces_at_once(canvas);
    const sim::Time end = std::min(canvas.to, canvas.timeline.to);
    std::array<Band, raft::kMaxNodes> bands{};
    const auto after = std::ranges::upper_bound(traffic, canvas.from, {}, &sim::Traffic::from);
    std::size_t first = static_cast<std::size_t>(after - traffic.begin());
    first = (first > 0 ? first - 1 : 0) / step * step;
    for (; first < traffic.size() && traffic[first].from <= end; first += step) {
        const std::size_t next = std::min(first + step, traffic.size());
        std::array<Sent, raft::kMaxNodes> sent{};
        for (std::size_t i = first; i < next; ++i) {
            for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node)
                sent[node].add(traffic[i].nodes[node]);
        }
        // Extend the band to the next piece, unless nothing was sent for a while.
        const sim::Time interval = canvas.timeline.outline->timing_at(traffic[first].from).heartbeat;
        const sim::Time gap = traffic[next - 1].to + 2 * interval;
        const sim::Time until = next < traffic.size() ? std::min(traffic[next].from, gap) : traffic[next - 1].to;
        const float left = canvas.clamped_x(traffic[first].from);
        const float right = canvas.clamped_x(std::min(until, end));
        if (right <= left) continue;
        const double intervals = static_cast<double>(until - traffic[first].from) / static_cast<double>(interval);
        for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node) {
            const Sent& one = sent[node];
            const Level level{(canvas.filter.heartbeats ? one.heartbeats : 0) + one.entries > 0,
                              step_of(one.entries, intervals), step_of(one.lost, intervals)};
            bands[node].add(canvas, static_cast<raft::NodeId>(node), left, right, level);
        }
    }
    for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node)
        bands[node].end(canvas, static_cast<raft::NodeId>(node));
}

} // namespace render
