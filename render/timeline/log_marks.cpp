#include "render/timeline/log_marks.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/symbols.h"
#include "render/scene/theme.h"

namespace render {

// --- Commits ---

namespace {

// Draws commits: a large mark on the leader's lane, and a smaller one on a follower's lane when it learns of the
// commit. Marks that would overlap become one, from the first to the last.
class CommitPainter {
  public:
    explicit CommitPainter(const TimelineCanvas& canvas)
        : canvas_(canvas), half_size_(std::clamp(0.17F * canvas.pitch(), 2.0F, canvas.em(0.42F))) {}

    void add(raft::NodeId node, sim::Time from, sim::Time to, raft::Index index, bool by_follower) {
        if (node >= canvas_.timeline.outline->node_count() || to < canvas_.from ||
            !canvas_.is_visible(std::max(from, canvas_.from)))
            return;
        std::optional<Mark>& mark = marks_[node];
        const float half = half_size_of(by_follower);
        // Do not join marks before and after the current time: the past must look the same in every branch.
        const bool continues = mark && mark->by_follower == by_follower &&
                               (mark->to > canvas_.now) == (from > canvas_.now) &&
                               canvas_.width_of(from - mark->to) < 1.5F * half;
        if (!continues) {
            flush(node);
            mark = Mark{std::max(from, canvas_.from), from, by_follower, index};
        }
        mark->to = std::min({to, canvas_.to, canvas_.timeline.to});
    }

    void flush(raft::NodeId node) {
        if (marks_[node]) draw(node, *marks_[node]);
        marks_[node].reset();
    }

  private:
    struct Mark {
        sim::Time from = 0;
        sim::Time to = 0;
        bool by_follower = false;
        raft::Index index = 0;
    };

    float half_size_of(bool by_follower) const { return by_follower ? 0.72F * half_size_ : half_size_; }

    void draw(raft::NodeId node, const Mark& mark) const {
        const float half = half_size_of(mark.by_follower);
        const Point a{canvas_.x_of(mark.from), canvas_.y_of(node)};
        const Point b{canvas_.x_of(mark.to), a.y};
        const bool is_range = b.x - a.x > 0.5F;
        // Several commits are a thin line inside the lane's band, which remains visible.
        const float half_height = (is_range ? 0.3F : 1.15F) * half;
        std::vector<Point> points{{a.x - half, a.y}, {a.x, a.y - half_height}};
        if (is_range) points.push_back({b.x, b.y - half_height});
        points.push_back({b.x + half, b.y});
        if (is_range) points.push_back({b.x, b.y + half_height});
        points.push_back({a.x, a.y + half_height});
        canvas_.scene.shapes.emplace_back(Polygon{.points = std::move(points),
                                                  .fill = faded(canvas_.theme.text, mark.from > canvas_.now ? 0.4F : 1),
                                                  .stroke = {canvas_.theme.surface, (is_range ? 0 : 0.34F) * half}});
        canvas_.scene.hits.push_back(
            {.target = TimeTarget{mark.from}, .a = a, .b = b, .radius = 1.5F * half, .rect = {}});
        canvas_.add_item({.kind = TimelineItem::Kind::Commit,
                          .at = mark.from,
                          .ended = mark.to,
                          .target = EntryTarget{node, mark.index}},
                         a, b, 1.5F * half);
    }

    const TimelineCanvas& canvas_;
    float half_size_;
    std::array<std::optional<Mark>, raft::kMaxNodes> marks_{};
};

// Adds the leaders' commits from the outline. These are the only ones available if there are too many messages.
void add_from_outline(const TimelineCanvas& canvas, CommitPainter& commits) {
    const auto& bursts = canvas.timeline.outline->commits();
    auto burst = std::ranges::lower_bound(bursts, canvas.from, {}, &history::CommitBurst::to);
    for (; burst != bursts.end() && burst->from <= canvas.to; ++burst)
        commits.add(burst->node, burst->from, burst->to, burst->last, false);
}

} // namespace

void draw_commits(const TimelineCanvas& canvas) {
    CommitPainter commits(canvas);
    for (const CommitMark& mark : canvas.timeline.messages.commits)
        commits.add(mark.node, mark.at, mark.at, mark.index, mark.by_follower);
    if (!canvas.timeline.detailed) add_from_outline(canvas, commits);
    for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node)
        commits.flush(static_cast<raft::NodeId>(node));
}

// --- Snapshots ---

void draw_snapshots(const TimelineCanvas& canvas) {
    const float height = std::min(0.8F * canvas.pitch(), canvas.em(0.9F));
    const float width = 1.25F * height;
    const sim::Time min_interval = std::max<sim::Time>(canvas.time_of(1.5F * width), 1);
    for (std::size_t i = 0; i < canvas.timeline.outline->node_count(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const auto& times = canvas.timeline.outline->snapshots(node);
        const auto first_from = [&](sim::Time at) { return std::ranges::lower_bound(times, at); };
        for (auto time = first_from(canvas.from); time != times.end() && canvas.is_visible(*time);
             time = first_from(*time + min_interval)) {
            const Point at{canvas.x_of(*time), canvas.y_of(node)};
            // Offset the icon, because a commit mark is often at the same time.
            const float left = std::min(at.x + 0.4F * height, canvas.lanes.right() - width);
            const Rect box{left, at.y - height / 2, width, height};
            draw_card_stack(canvas.scene, box, faded(canvas.theme.text, *time > canvas.now ? 0.4F : 1),
                            canvas.theme.surface);
            canvas.scene.hits.push_back({.target = TimeTarget{*time}, .a = at, .b = at, .radius = width, .rect = {}});
        }
    }
}

} // namespace render
