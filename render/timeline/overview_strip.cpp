#include "render/timeline/overview_strip.h"

#include <algorithm>
#include <utility>

#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/timeline/mark_groups.h"

namespace render {

namespace {

// The vertical extent of a box, in fractions of the strip's height.
struct StripBand {
    float top = 0;
    float bottom = 0;
};
constexpr StripBand kTrackBand{0.3F, 0.7F};
constexpr StripBand kFaultBand{0.1F, 0.9F};
constexpr StripBand kCommitBand{0.78F, 0.98F};

// Draws a horizontal track that has a term's colour while that term has a leader. The marks of elections and faults
// cross the track, and those of commits lie below it.
class OverviewStripPainter {
  public:
    OverviewStripPainter(const Timeline& timeline, const View& view, Scene& scene, const OverviewStripOptions& options)
        : timeline_(timeline),
          theme_(*view.theme),
          catalog_(*view.catalog),
          scene_(scene),
          options_(options),
          rect_(overview_strip_area(scene.area, view.font_size)),
          em_(view.font_size) {}

    void draw_history() {
        draw_box(rect_.x, rect_.right(), kTrackBand, theme_.ring_track);
        draw_leaders();
        draw_marks();
        draw_commits();
    }

    void draw_position() {
        if (options_.visible_to > options_.visible_from) draw_visible_range();
        draw_bookmarks();
        scene_.shapes.emplace_back(Circle{{x_of(options_.now), rect_.center().y}, 0.5F * em_, theme_.text, {}});
    }

  private:
    float x_of(sim::Time at) const {
        const double fraction = static_cast<double>(std::clamp<sim::Time>(at, 0, options_.end)) /
                                static_cast<double>(std::max<sim::Time>(options_.end, 1));
        return rect_.x + static_cast<float>(fraction) * rect_.width;
    }

    void draw_box(float left, float right, StripBand band, Color color) {
        if (right <= left) return;
        scene_.shapes.emplace_back(Box{
            .rect = {left, rect_.y + band.top * rect_.height, right - left, (band.bottom - band.top) * rect_.height},
            .rounding = 0,
            .fill = color,
            .stroke = {}});
    }

    // Skips marks that are so close to the previous one that they would cover each other.
    class MarkSpacer {
      public:
        bool try_place(float x, float min_gap) {
            if (x - last_x_ < min_gap) return false;
            last_x_ = x;
            return true;
        }

      private:
        float last_x_ = -1e6F;
    };

    void draw_term_label(raft::Term term, float left, float right) {
        const bool is_strip_too_small = rect_.width < 16 * em_ || scene_.area.height < 3 * em_;
        if (is_strip_too_small || right - left < 3 * em_) return;
        Text label{.at = {left, rect_.y},
                   .text = catalog_.fill("stage.term", {{"term", std::to_string(term)}}),
                   .size = kSmallText * em_,
                   .color = theme_.muted_text};
        const Rect box = grown(text_box(label), em_ / 4);
        const bool covers_label = std::ranges::any_of(labels_, [&](const Rect& other) { return overlap(box, other); });
        if (box.right() > right || covers_label) return;
        labels_.push_back(box);
        scene_.shapes.emplace_back(std::move(label));
    }

    void draw_leaders() {
        for (raft::NodeId node = 0; node < timeline_.outline->node_count(); ++node) {
            float drawn_until = rect_.x;
            for (const history::RoleSpan& span : timeline_.outline->lane(node)) {
                if (span.role != raft::Role::Leader || !span.up) continue;
                const float left = std::max(drawn_until, x_of(span.from));
                const float right = std::max(x_of(std::min(span.to, timeline_.known_until)), left + 0.5F);
                if (right - drawn_until < 1) continue; // covered by what has already been drawn
                draw_box(left, std::min(right, rect_.right()), kTrackBand, term_fill(theme_, span.term));
                draw_term_label(span.term, left, right);
                drawn_until = right;
            }
        }
    }

    void draw_marks() {
        MarkSpacer faults;
        MarkSpacer elections;
        const float width = std::max(1.5F, 0.11F * em_);
        for (const history::Mark& mark : timeline_.outline->marks()) {
            const float x = x_of(mark.at);
            if (mark.kind == history::Mark::Kind::NewTerm) {
                if (elections.try_place(x, 1.5F * width)) draw_box(x, x + width, kTrackBand, theme_.candidate);
            } else if (mark.kind == history::Mark::Kind::ByUser && tone_of(mark.input) == InputTone::Fault) {
                if (faults.try_place(x, 1.5F * width)) draw_box(x, x + width, kFaultBand, theme_.trouble);
            }
        }
    }

    // Marks that touch become one box.
    void draw_commits() {
        float left = 0;
        float right = 0;
        const float width = std::max(1.0F, 0.08F * em_);
        for (const history::CommitBurst& burst : timeline_.outline->commits()) {
            const float x = x_of(burst.from);
            if (x > right) {
                draw_box(left, right, kCommitBand, theme_.muted_text);
                left = x;
            }
            right = x + width;
        }
        draw_box(left, right, kCommitBand, theme_.muted_text);
    }

    void draw_bookmarks() {
        const float size = 0.5F * em_;
        for (const sim::Bookmark& bookmark : options_.bookmarks) {
            const float x = x_of(bookmark.at());
            const float top = rect_.y - 0.12F * em_;
            scene_.shapes.emplace_back(Line{{x, top}, {x, rect_.bottom() + 0.12F * em_}, {theme_.accent, 0.12F * em_}});
            scene_.shapes.emplace_back(Polygon{.points = {{x, top}, {x - size, top + size / 2}, {x, top + size}},
                                               .fill = theme_.accent,
                                               .stroke = {}});
        }
    }

    void draw_visible_range() {
        const float min_width = 0.5F * em_;
        const float left = std::min(x_of(options_.visible_from), rect_.right() - min_width);
        const float right = std::max(x_of(options_.visible_to), left + min_width);
        const Rect window{left, rect_.y + 0.15F * em_, right - left, rect_.height - 0.15F * em_};
        scene_.shapes.emplace_back(
            Box{.rect = window, .rounding = 0.2F * em_, .fill = kNone, .stroke = {theme_.muted_text, 0.07F * em_}});
    }

    const Timeline& timeline_;
    const Theme& theme_;
    const Catalog& catalog_;
    std::vector<Rect> labels_;
    Scene& scene_;
    const OverviewStripOptions& options_;
    Rect rect_;
    float em_;
};

} // namespace

Rect overview_strip_area(Rect area, float font_size) {
    return rect_around(area.center(), area.width - 1.2F * font_size, 1.3F * font_size);
}

Scene overview_history_scene(const Timeline& timeline, const View& view, Rect area, sim::Time end) {
    Scene scene{.area = area, .shapes = {}, .hits = {}};
    OverviewStripPainter(timeline, view, scene, {.end = end}).draw_history();
    return scene;
}

Scene overview_position_scene(const Timeline& timeline, const View& view, Rect area,
                              const OverviewStripOptions& options) {
    Scene scene{.area = area, .shapes = {}, .hits = {}};
    OverviewStripPainter(timeline, view, scene, options).draw_position();
    return scene;
}

} // namespace render
