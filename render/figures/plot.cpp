#include "render/figures/plot.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "render/scene/draw.h"
#include "render/scene/theme.h"

namespace render {
namespace {

class PlotPainter {
  public:
    PlotPainter(const Plot& plot, const View& view, Rect area)
        : plot_(plot),
          theme_(*view.theme),
          em_(view.font_size),
          text_size_(crisp_size(em_ * (view.presenting ? kNormalText : kSmallText))),
          line_height_(std::round(1.45F * text_size_)),
          scene_{.area = area} {}

    PlotScene paint() && {
        const float legend_bottom = draw_legend();
        lay_out(legend_bottom);
        draw_axes();
        std::vector<Point> dots = draw_dots();
        // The first curve is drawn last, on top of the others.
        for (auto curve = plot_.curves.rbegin(); curve != plot_.curves.rend(); ++curve)
            draw_curve(*curve);
        draw_references();
        draw_selected_dots(dots);
        if (plot_.has_columns) {
            draw_value_labels();
        } else {
            draw_curve_labels();
        }
        return {std::move(scene_), std::move(dots)};
    }

  private:
    // A part of a curve, or one of its error bars.
    struct Segment {
        Point from;
        Point to;
        const Plot::Curve* curve = nullptr;
    };

    // Converts the plot's coordinates, 0 to 1, to pixels in `rect`.
    static Point point_in(const Rect& rect, Point at) {
        return {rect.x + at.x * rect.width, rect.bottom() - at.y * rect.height};
    }
    float width_of(const std::string& text) const { return text_width(text, text_size_, Weight::Regular); }

    // Strong colours have meanings of their own, so the other curves differ in their grey and their dashes.
    Stroke stroke_of(const Plot::Curve& curve) const {
        if (curve.is_tail) return {theme_.accent, 0.09F * em_, 0.3F * em_, 0.25F * em_};
        if (curve.style == 0) return {theme_.accent, 0.2F * em_};
        constexpr std::array kDashes{0.0F, 0.5F, 0.14F, 1.0F};
        const std::size_t index = curve.style - 1;
        // Dark and pale curves alternate. When the dashes repeat, each gets the other grey.
        const std::size_t repetition = index / kDashes.size();
        const bool is_dark = (index + repetition) % 2 == 1;
        return {.color = is_dark ? theme_.text : theme_.muted_text,
                .width = (is_dark ? 0.13F : 0.09F) * em_,
                .dash = kDashes[index % kDashes.size()] * em_,
                .gap = 0.22F * em_};
    }

    void draw_dot(Point at, bool is_unfinished, float radius, float opacity) {
        if (is_unfinished) {
            draw_cross(scene_, at, radius, {theme_.trouble, 0.09F * em_});
        } else {
            scene_.shapes.emplace_back(Circle{at, radius, faded(theme_.accent, opacity), {}});
        }
    }

    // Draws a diamond for a theoretical value, and otherwise a circle. Both are hollow, so that a curve which meets
    // them stays visible.
    void draw_reference_mark(Point at, bool is_theory, bool stands_out = true) {
        const Stroke stroke = stands_out ? Stroke{theme_.text, 0.12F * em_} : Stroke{theme_.muted_text, 0.07F * em_};
        const float r = (stands_out ? 0.55F : 0.36F) * em_;
        if (is_theory) {
            scene_.shapes.emplace_back(
                Polygon{{{at.x, at.y - r}, {at.x + r, at.y}, {at.x, at.y + r}, {at.x - r, at.y}}, kNone, stroke});
        } else {
            scene_.shapes.emplace_back(Circle{at, 0.66F * r, kNone, stroke});
        }
    }

    // The name of the dots stands beside the title of the x axis if there is space, and otherwise in the legend.
    bool names_dots_below() const {
        return 2 * width_of(plot_.dot_name) + width_of(plot_.x_title) + 8 * em_ < scene_.area.width;
    }

    // Draws the title of the y axis and the legend as flowing text, and returns their lower edge.
    float draw_legend() {
        const Rect& area = scene_.area;
        Point at{area.x, area.y};
        float bottom = at.y;
        // Appends an item, on a new line if necessary. The item without an icon is the title, which is bold.
        const auto add_item = [&](const std::string& name, float icon_width,
                                  const std::function<void(Point)>& draw_icon) {
            if (name.empty()) return;
            const float indent = draw_icon ? icon_width + 0.35F * em_ : 0;
            const float width = indent + text_width(name, text_size_, draw_icon ? Weight::Regular : Weight::Bold);
            if (at.x + width > area.right()) at = {area.x, bottom};
            const Paragraph text =
                layout_paragraph({{name, !draw_icon}}, text_size_, std::max(em_, area.width - indent));
            if (draw_icon) draw_icon({at.x + icon_width / 2, at.y + text.pitch / 2});
            write(scene_, text, {at.x + indent, at.y}, theme_.muted_text);
            bottom = at.y + text.height();
            at.x += width + 1.1F * em_;
        };
        add_item(plot_.y_title, 0, {});
        for (const Plot::Curve& curve : plot_.curves) {
            const Point half{0.85F * em_, 0};
            add_item(curve.name, 2 * half.x, [&](Point center) {
                scene_.shapes.emplace_back(Line{center - half, center + half, stroke_of(curve)});
            });
        }
        for (const Plot::Reference& reference : plot_.references) {
            add_item(reference.name, 1.1F * em_,
                     [&](Point center) { draw_reference_mark(center, reference.is_theory); });
        }
        if (!names_dots_below())
            add_item(plot_.dot_name, 0.5F * em_, [&](Point center) { draw_dot(center, false, 0.2F * em_, 0.7F); });
        add_item(plot_.unfinished_name, 0.6F * em_, [&](Point center) { draw_dot(center, true, 0.22F * em_, 1); });
        return bottom;
    }

    // Positions the frame of the curves and the area of the dots. The scene grows if the frame would be too low.
    void lay_out(float legend_bottom) {
        constexpr float kMinFrameHeight = 5; // em
        Rect& area = scene_.area;
        float y_label_width = 0;
        for (const Plot::Tick& tick : plot_.y_ticks)
            y_label_width = std::max(y_label_width, width_of(tick.label));
        frame_.x = area.x + y_label_width + 0.6F * em_;
        frame_.y = legend_bottom + 0.8F * em_;
        frame_.width = std::max(em_, area.width - y_label_width - 1.3F * em_);

        // Each column needs its label, so wide ones alternate between two rows.
        const float column_width = frame_.width / static_cast<float>(std::max<std::size_t>(1, plot_.x_ticks.size()));
        const auto is_wide = [&](const Plot::Tick& tick) { return width_of(tick.label) + 0.4F * em_ > column_width; };
        tick_rows_ = plot_.has_columns && std::ranges::any_of(plot_.x_ticks, is_wide) ? 2 : 1;
        x_title_ = layout_paragraph({{plot_.x_title, true}}, text_size_, frame_.width);

        const float dot_strip_height = plot_.has_columns ? 0 : std::clamp(0.14F * area.height, 2 * em_, 4 * em_);
        const float height_below_frame =
            dot_strip_height + 0.4F * em_ + static_cast<float>(tick_rows_) * line_height_ + x_title_.height();
        area.height = std::max(area.height, frame_.y - area.y + kMinFrameHeight * em_ + height_below_frame);
        frame_.height = area.bottom() - height_below_frame - frame_.y;
        const Rect dot_strip{frame_.x, frame_.bottom() + 0.5F * em_, frame_.width, dot_strip_height - 0.7F * em_};
        dot_area_ = plot_.has_columns ? frame_ : dot_strip;
    }

    // Returns the label's rectangle, or nullopt if it is left out because it would touch an earlier one.
    std::optional<Rect> reserve_label(Point center, float width) {
        const Rect& area = scene_.area;
        center.x = std::max(area.x + width / 2, std::min(center.x, area.right() - width / 2));
        const Rect rect = rect_around(center, width + 0.3F * em_, 1.25F * text_size_);
        if (std::ranges::any_of(occupied_, [&](const Rect& other) { return overlap(rect, other); }))
            return std::nullopt;
        return occupied_.emplace_back(rect);
    }

    void draw_axes() {
        const Stroke grid{theme_.border, std::max(1.0F, 0.06F * em_)};
        const auto write_label = [&](Point center, const std::string& text) {
            if (const auto rect = reserve_label(center, width_of(text))) {
                write_centered(scene_, rect->center(), text,
                               {text_size_, Weight::Regular, Align::Center, theme_.muted_text});
            }
        };
        const float title_top = scene_.area.bottom() - x_title_.height();
        for (std::size_t i = 0; i < plot_.x_ticks.size(); ++i) {
            const float x = std::round(point_in(frame_, {plot_.x_ticks[i].at, 0}).x);
            if (!plot_.has_columns)
                scene_.shapes.emplace_back(Line{{x, frame_.y}, {x, dot_area_.bottom() + 0.4F * em_}, grid});
            const auto rows_above_title = static_cast<float>(tick_rows_ - i % tick_rows_);
            write_label({x, title_top - (rows_above_title - 0.5F) * line_height_}, plot_.x_ticks[i].label);
        }
        for (const Plot::Tick& tick : plot_.y_ticks) {
            const float y = std::round(point_in(frame_, {0, tick.at}).y);
            scene_.shapes.emplace_back(Line{{frame_.x, y}, {frame_.right(), y}, grid});
            write_label({frame_.x - 0.6F * em_ - width_of(tick.label) / 2, y}, tick.label);
        }
        const float indent = std::max(0.0F, frame_.width - text_width(plot_.x_title, text_size_, Weight::Bold)) / 2;
        write(scene_, x_title_, {frame_.x + indent, title_top}, theme_.muted_text);
        if (!names_dots_below()) return;
        write_centered(scene_, {frame_.right(), title_top + x_title_.pitch / 2}, plot_.dot_name,
                       {text_size_, Weight::Regular, Align::Right, theme_.muted_text});
    }

    std::vector<Point> draw_dots() {
        std::vector<Point> centers;
        for (const Plot::Dot& dot : plot_.dots) {
            centers.push_back(point_in(dot_area_, dot.at));
            draw_dot(centers.back(), dot.is_unfinished, 0.15F * em_, plot_.has_columns ? 0.25F : 0.45F);
        }
        return centers;
    }

    void draw_selected_dots(const std::vector<Point>& centers) {
        for (std::size_t i = 0; i < centers.size(); ++i) {
            if (!plot_.dots[i].is_selected) continue;
            scene_.shapes.emplace_back(Circle{centers[i], 0.55F * em_, theme_.surface, {theme_.text, 0.11F * em_}});
            draw_dot(centers[i], plot_.dots[i].is_unfinished, 0.3F * em_, 1);
            occupied_.push_back(rect_around(centers[i], 1.2F * em_, 1.2F * em_));
        }
    }

    void draw_curve(const Plot::Curve& curve) {
        const Stroke stroke = stroke_of(curve);
        std::vector<Point> path;
        const auto end_path = [&] {
            if (path.size() > 1) scene_.shapes.emplace_back(Polyline{path, stroke});
            path.clear();
        };
        for (const Plot::Vertex& vertex : curve.vertices) {
            if (vertex.follows_gap) end_path();
            const Point at = point_in(frame_, vertex.at);
            // Segments that are shorter than the line is wide would make it ragged.
            if (path.empty() || distance(path.back(), at) > stroke.width) {
                if (!path.empty()) segments_.push_back({path.back(), at, &curve});
                path.push_back(at);
            }
            if (!plot_.has_columns) continue;
            // Mark the vertex with its error bar and a circle.
            const Point low = point_in(frame_, {vertex.at.x, vertex.low});
            const Point high = point_in(frame_, {vertex.at.x, vertex.high});
            segments_.push_back({low, high, &curve});
            scene_.shapes.emplace_back(Line{low, high, {stroke.color, 0.1F * em_}});
            scene_.shapes.emplace_back(Circle{at, 0.1F * em_ + 0.8F * stroke.width, stroke.color, {}});
        }
        end_path();
    }

    void draw_references() {
        for (const Plot::Reference& reference : plot_.references) {
            for (const Plot::Mark& mark : reference.marks) {
                const Point at = point_in(frame_, mark.at);
                if (mark.has_rule && mark.stands_out)
                    scene_.shapes.emplace_back(Line{at, {at.x, frame_.y}, {theme_.muted_text, 0.06F * em_}});
                draw_reference_mark(at, reference.is_theory, mark.stands_out);
                occupied_.push_back(rect_around(at, 1.1F * em_, 1.1F * em_));
            }
        }
    }

    bool touches_curve(const Rect& rect, const Plot::Curve* except = nullptr) const {
        return std::ranges::any_of(segments_, [&](const Segment& segment) {
            return segment.curve != except && line_touches(rect, segment.from, segment.to);
        });
    }

    // Draws the label if it covers nothing, and returns whether it did. If it is the name of the curve `named`, it also
    // keeps a distance from the other curves.
    bool try_label(Point center, const std::string& text, Color color, const Plot::Curve* named = nullptr) {
        const float width = text_width(text, text_size_, Weight::SemiBold);
        const Rect rect = rect_around(center, width + 0.3F * em_, 1.25F * text_size_);
        const bool is_inside = frame_.contains({rect.x, rect.y}) && frame_.contains({rect.right(), rect.bottom()});
        if (!is_inside || touches_curve(rect)) return false;
        if (named != nullptr && touches_curve(grown(rect, 0.9F * em_), named)) return false;
        if (!reserve_label(center, width)) return false;
        scene_.shapes.emplace_back(Box{rect, 0.25F * em_, theme_.background, {}});
        write_centered(scene_, center, text, {text_size_, Weight::SemiBold, Align::Center, color});
        return true;
    }

    // Writes the value at the first free position around the vertex. If there is none, the label is left out.
    void draw_value_label(Point vertex, const std::string& text) {
        const float width = text_width(text, text_size_, Weight::SemiBold);
        for (const float side : {0.0F, 1.0F, -1.0F}) {
            for (const float offset : {1.2F, -1.2F, 2.0F, -2.0F}) {
                if (try_label(vertex + Point{side * (width + em_) / 2, offset * em_}, text, theme_.text)) return;
            }
        }
    }

    void draw_value_labels() {
        for (const Plot::Curve& curve : plot_.curves) {
            for (const Plot::Vertex& vertex : curve.vertices) {
                if (!vertex.label.empty()) draw_value_label(point_in(frame_, vertex.at), vertex.label);
            }
        }
    }

    // A distribution rises to the right, so its name fits above to the left, or below to the right. Near another curve
    // it would be ambiguous. If there is no such place, only the legend names the curve.
    void draw_curve_label(const Plot::Curve& curve) {
        const Point offset{text_width(curve.name, text_size_, Weight::SemiBold) / 2 + 0.6F * em_, 0.9F * text_size_};
        const Color color = curve.style == 0 ? theme_.accent : theme_.muted_text;
        for (const float height : {0.7F, 0.6F, 0.8F, 0.4F, 0.3F, 0.2F}) {
            const auto vertex = std::ranges::find_if(curve.vertices, [&](const auto& v) { return v.at.y >= height; });
            if (vertex == curve.vertices.end()) continue;
            const Point at = point_in(frame_, {vertex->at.x, height});
            if (touches_curve(rect_around(at, em_, em_), &curve)) continue;
            if (try_label(at - offset, curve.name, color, &curve) || try_label(at + offset, curve.name, color, &curve))
                return;
        }
    }

    void draw_curve_labels() {
        for (const Plot::Curve& curve : plot_.curves) {
            if (!curve.name.empty()) draw_curve_label(curve);
        }
    }

    const Plot& plot_;
    const Theme& theme_;
    float em_;
    float text_size_;
    float line_height_;
    Scene scene_;
    Rect frame_; // the area of the curves
    Rect dot_area_;
    std::size_t tick_rows_ = 1; // the number of rows of labels below the x axis
    Paragraph x_title_;
    std::vector<Rect> occupied_; // the labels and marks that a new label must not cover
    std::vector<Segment> segments_;
};

} // namespace

PlotScene plot_scene(const Plot& plot, const View& view, Rect area) {
    return PlotPainter(plot, view, area).paint();
}

Scene plot_picture(const Plot& plot, const std::vector<TextRun>& heading, const std::vector<std::string>& notes,
                   View view, Rect area) {
    const float em = view.font_size;
    const Rect inner = grown(area, -1.5F * em);
    const Paragraph title = layout_paragraph(heading, kLargeText * em, inner.width);
    std::vector<Paragraph> paragraphs;
    const float note_size = (view.presenting ? kNormalText : kSmallText) * em;
    float notes_top = inner.bottom();
    for (const std::string& note : notes) {
        paragraphs.push_back(layout_paragraph({{note}}, note_size, inner.width));
        notes_top -= paragraphs.back().height();
    }
    const float plot_top = inner.y + title.height() + 0.6F * em;
    Scene scene = plot_scene(plot, view, {inner.x, plot_top, inner.width, notes_top - plot_top - em}).scene;

    // If the plot has grown into the notes, try again with smaller text.
    constexpr float kMinFontSize = 5;
    if (scene.area.bottom() > notes_top && em > kMinFontSize) {
        view.font_size *= 0.9F;
        return plot_picture(plot, heading, notes, std::move(view), area);
    }
    scene.area = area;
    write(scene, title, {inner.x, inner.y}, view.theme->text);
    float y = notes_top;
    for (const Paragraph& paragraph : paragraphs) {
        write(scene, paragraph, {inner.x, y}, view.theme->muted_text);
        y += paragraph.height();
    }
    return scene;
}

} // namespace render
