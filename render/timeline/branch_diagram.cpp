#include "render/timeline/branch_diagram.h"

#include <algorithm>
#include <array>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/timeline/timeline_scene.h"

namespace render {
namespace {

// In em.
constexpr float kBranchRowHeight = 1.55F;
constexpr float kVerticalMargin = 0.35F; // margin above and below all lines
constexpr float kBendRadius = 0.45F;     // radius of the bend where a line forks from its parent
constexpr float kBranchLabelGap = 0.45F; // distance between text and lines or dots

// Holds what the drawing functions share, and converts rows and times to coordinates.
struct BranchStrip {
    Scene& scene;
    const Theme& theme;
    const BranchDiagramOptions& options;
    float em;
    float left; // the x coordinate for lines that start before the visible range
    float right;
    Rect lanes; // of the timeline; only x and width are used

    float y(std::size_t line) const { return branch_row_rect(options.area, line, em).center().y; }
    float x(sim::Time at) const {
        const double span = static_cast<double>(std::max<sim::Time>(options.to - options.from, 1));
        const double fraction = static_cast<double>(at - options.from) / span;
        const float x = lanes.x + lanes.width * static_cast<float>(std::clamp(fraction, -1.0, 2.0));
        return std::clamp(x, left, right);
    }
    bool is_visible(sim::Time at) const { return at >= options.from && at <= options.to && x(at) > left; }
    Stroke stroke(const BranchLine& line) const {
        return line.is_current ? Stroke{theme.text, em * 0.19F} : Stroke{theme.muted_text, std::max(1.0F, em * 0.09F)};
    }
};

// The x coordinate after the bend, where the line's own row begins.
float row_start_x(const BranchStrip& strip, const BranchLine& line) {
    return line.parent ? strip.x(line.fork_time) + strip.em * kBendRadius : strip.left;
}

// Draws the connection from the parent's line to this branch's row.
void draw_connection(const BranchStrip& strip, std::size_t i, const BranchLine& line) {
    const float x = strip.x(line.fork_time);
    const float y = strip.y(i);
    const float bend = strip.em * kBendRadius;
    // These points form a quarter circle of radius 1, in steps of 30 degrees.
    constexpr std::array<Point, 4> kArc{{{0, 1}, {0.134F, 0.5F}, {0.5F, 0.134F}, {1, 0}}};
    std::vector<Point> path{{x, strip.y(*line.parent)}};
    for (const Point offset : kArc)
        path.push_back({x + offset.x * bend, y - offset.y * bend});
    strip.scene.shapes.emplace_back(Polyline{std::move(path), strip.stroke(line)});
}

// Draws the line up to its last simulated time. For the current branch, the part after the current time is dashed.
void draw_branch_line(const BranchStrip& strip, std::size_t i, const BranchLine& line) {
    const float y = strip.y(i);
    const float start_x = row_start_x(strip, line);
    const float known_x = std::max(start_x, strip.x(line.known_until));
    const float now_x = std::clamp(strip.x(strip.options.now), start_x, known_x);
    const Stroke stroke = strip.stroke(line);
    const float end_x = line.is_current ? now_x : known_x;
    if (end_x > start_x) strip.scene.shapes.emplace_back(Line{{start_x, y}, {end_x, y}, stroke});
    if (line.is_current && known_x > now_x) {
        Stroke dashed = stroke;
        dashed.dash = strip.em * 0.2F;
        dashed.gap = strip.em * 0.2F;
        strip.scene.shapes.emplace_back(Line{{now_x, y}, {known_x, y}, dashed});
    }
    const sim::Time end_time = line.is_current ? strip.options.now : line.known_until;
    if (!strip.is_visible(end_time)) return;
    strip.scene.shapes.emplace_back(Circle{.center = {end_x, y},
                                           .radius = strip.em * (line.is_current ? 0.3F : 0.2F),
                                           .fill = stroke.color,
                                           .stroke = {}});
}

// Draws a circle at each fork.
void draw_forks(const BranchStrip& strip, std::span<const BranchLine> lines) {
    for (const BranchLine& line : lines) {
        if (!line.parent || !strip.is_visible(line.fork_time)) continue;
        strip.scene.shapes.emplace_back(Circle{.center = {strip.x(line.fork_time), strip.y(*line.parent)},
                                               .radius = strip.em * 0.26F,
                                               .fill = strip.theme.background,
                                               .stroke = {strip.theme.text, strip.em * 0.12F}});
    }
}

// The x coordinates of all dots in a line's row, sorted: the forks of its children, and its end.
std::vector<float> dot_positions(const BranchStrip& strip, std::span<const BranchLine> lines, std::size_t i) {
    const BranchLine& line = lines[i];
    std::vector<float> dots{
        std::max(row_start_x(strip, line), strip.x(line.is_current ? strip.options.now : line.known_until))};
    for (const BranchLine& other : lines) {
        if (other.parent == i && strip.is_visible(other.fork_time)) dots.push_back(strip.x(other.fork_time));
    }
    std::ranges::sort(dots);
    return dots;
}

// The leftmost x coordinate in the row at which a label of this width covers no dot.
std::optional<float> find_label_x(const BranchStrip& strip, const BranchLine& line, const std::vector<float>& dots,
                                  float width) {
    const float text_gap = strip.em * kBranchLabelGap;
    // A line without a parent has no bend before its label.
    float x = row_start_x(strip, line) + (line.parent ? text_gap : strip.em * 0.3F);
    for (const float dot : dots) {
        if (x + width + text_gap <= dot) return x;
        x = std::max(x, dot + text_gap + strip.em * 0.3F);
    }
    return x + width <= strip.right ? std::optional(x) : std::nullopt;
}

// Writes the name and the outcome on the line. The outcome is omitted if it would push the label further right than the
// name alone. A name that does not fit goes to the left of the line's start.
void draw_branch_label(const BranchStrip& strip, std::span<const BranchLine> lines, std::size_t i) {
    const BranchLine& line = lines[i];
    const float em = strip.em;
    const Weight weight = line.is_current ? Weight::Bold : Weight::SemiBold;
    const float size = crisp_size(em * kSmallText);
    const float name_width = text_width(line.name, size, weight);
    const float gap = em * 0.6F;
    const float full_width = name_width + gap + text_width(line.outcome, size, Weight::Regular);
    const std::vector<float> dots = dot_positions(strip, lines, i);
    auto x = find_label_x(strip, line, dots, name_width);
    const bool with_outcome = !line.outcome.empty() && x && x == find_label_x(strip, line, dots, full_width);
    const float width = with_outcome ? full_width : name_width;
    if (!x && line.parent) x = strip.x(line.fork_time) - em * kBranchLabelGap - width;
    if (!x || *x < strip.left)
        x = std::max(strip.left, std::min(row_start_x(strip, line) + em * kBranchLabelGap, strip.right - width));
    const Rect row = branch_row_rect(strip.options.area, i, em);
    const Rect background{*x - em * 0.3F, row.y + em * 0.15F, width + em * 0.6F, row.height - em * 0.3F};
    strip.scene.shapes.emplace_back(Box{.rect = background, .fill = strip.theme.background, .stroke = {}});
    const float baseline = row.center().y + 0.5F * kCapHeight * size;
    const Theme& theme = strip.theme;
    write(strip.scene, {*x, baseline}, line.name,
          {em * kSmallText, weight, Align::Left, line.is_current ? theme.text : theme.muted_text});
    if (!with_outcome) return;
    write(strip.scene, {*x + name_width + gap, baseline}, line.outcome,
          {em * kSmallText, Weight::Regular, Align::Left, theme.muted_text});
}

} // namespace

float branch_diagram_height(std::size_t line_count, float em) {
    return em * (2 * kVerticalMargin + kBranchRowHeight * static_cast<float>(line_count));
}

Rect branch_row_rect(const Rect& area, std::size_t line, float em) {
    return {area.x, area.y + em * (kVerticalMargin + kBranchRowHeight * static_cast<float>(line)), area.width,
            em * kBranchRowHeight};
}

Scene branch_diagram_scene(std::span<const BranchLine> lines, const View& view, const BranchDiagramOptions& options) {
    Scene scene{.area = options.area, .shapes = {}, .hits = {}, .halos = {}};
    const Rect lanes = lanes_area(options.area, view.font_size);
    const BranchStrip strip{.scene = scene,
                            .theme = *view.theme,
                            .options = options,
                            .em = view.font_size,
                            .left = std::max(lanes.x, options.area.x + options.title_width),
                            .right = lanes.right(),
                            .lanes = lanes};
    // Draw the current branch last, on top of the others.
    for (const bool is_current : {false, true}) {
        for (std::size_t i = 0; i < lines.size(); ++i) {
            if (lines[i].is_current != is_current) continue;
            if (lines[i].parent) draw_connection(strip, i, lines[i]);
            draw_branch_line(strip, i, lines[i]);
        }
    }
    draw_forks(strip, lines);
    for (std::size_t i = 0; i < lines.size(); ++i)
        draw_branch_label(strip, lines, i);
    return scene;
}

} // namespace render
