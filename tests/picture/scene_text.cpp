#include "tests/picture/scene_text.h"

#include <cmath>
#include <string_view>

#include "tests/picture/color_names.h"

namespace picture_tests {

namespace {

using namespace render;

class Printer {
  public:
    Printer(std::string& out, const Theme& theme) : out_(out), names_(theme) {}

    void operator()(const Line& line) {
        append("line");
        point(line.from);
        append(" →");
        point(line.to);
        stroke(line.stroke);
    }

    // For a long polyline, prints only the number of points and its ends.
    void operator()(const Polyline& line) {
        constexpr std::size_t kMaxPrintedPoints = 8;
        append("polyline");
        if (line.points.size() > kMaxPrintedPoints) {
            number(static_cast<float>(line.points.size()));
            append(" points");
            point(line.points.front());
            append(" …");
            point(line.points.back());
        } else {
            for (const Point p : line.points)
                point(p);
        }
        stroke(line.stroke);
    }

    void operator()(const Polygon& polygon) {
        append("polygon");
        for (const Point p : polygon.points)
            point(p);
        fill(polygon.fill);
        stroke(polygon.stroke);
    }

    void operator()(const Circle& circle) {
        append("circle");
        point(circle.center);
        append(" r");
        number(circle.radius);
        fill(circle.fill);
        stroke(circle.stroke);
        if (circle.hatched) append(" hatched");
    }

    void operator()(const Arc& arc) {
        append("arc");
        point(arc.center);
        append(" r");
        number(arc.radius);
        append(" from");
        number(arc.from * 100);
        append("% to");
        number(arc.to * 100);
        append("%");
        stroke(arc.stroke);
    }

    void operator()(const Box& box) {
        append("box");
        rect(box.rect);
        fill(box.fill);
        stroke(box.stroke);
        if (box.hatched) append(" hatched");
    }

    void operator()(const Text& text) {
        append("text");
        point(text.at);
        append(text.align == Align::Left ? " left" : text.align == Align::Center ? " center" : " right");
        append(text.weight == Weight::Regular ? " regular" : text.weight == Weight::SemiBold ? " semibold" : " bold");
        number(text.size);
        fill(text.color);
        append(" \"");
        append(text.text);
        append("\"");
    }

    void hit(const HitArea& area) {
        append("hit ");
        std::visit([this](const auto& target) { name(target); }, area.target);
        if (area.rect) {
            rect(*area.rect);
            return;
        }
        point(area.a);
        if (area.b != area.a) point(area.b);
        append(" reach");
        number(area.radius);
    }

  private:
    void append(std::string_view text) { out_ += text; }

    // Rounds up only from slightly above one half, so that ties round the same way with every implementation of sine.
    static long rounded(float value) { return std::lround(static_cast<double>(value) - 0.01); }

    void number(float value) {
        out_ += ' ';
        out_ += std::to_string(rounded(value));
    }

    // Prints a value in tenths, for the widths of strokes.
    void decimal(float value) {
        const long tenths = std::lround(static_cast<double>(value) * 10 - 0.01);
        out_ += ' ';
        out_ += std::to_string(tenths / 10);
        if (tenths % 10 == 0) return;
        out_ += '.';
        out_ += std::to_string(tenths % 10);
    }

    void point(Point p) {
        number(p.x);
        append(",");
        number(p.y);
    }

    void rect(const Rect& r) {
        point({r.x, r.y});
        append(" size");
        point({r.width, r.height});
    }

    void color(Color c) {
        out_ += ' ';
        out_ += names_.find(c).value_or("a colour of no theme");
        if (c.a == 255) return;
        out_ += '/';
        out_ += std::to_string((c.a * 100 + 127) / 255);
        out_ += '%';
    }

    void fill(Color c) {
        if (c.a > 0) color(c);
    }

    void stroke(const Stroke& s) {
        if (s.width <= 0 || s.color.a == 0) return;
        append(" stroke");
        decimal(s.width);
        color(s.color);
        if (s.dash > 0) append(" dashed");
    }

    void name(const NodeTarget& t) { append(std::string("node ") + raft::name_of(t.node)); }
    void name(const LinkTarget& t) { append(std::string("link ") + raft::name_of(t.from) + raft::name_of(t.to)); }
    void name(const MessageTarget& t) { append("message " + std::to_string(t.message)); }
    void name(const ClientTarget& t) { append("client " + std::to_string(t.client)); }
    void name(const EntryTarget& t) { append(std::string("entry ") + raft::name_of(t.node) + std::to_string(t.index)); }
    void name(const TimeTarget& t) { append("time " + std::to_string(t.at)); }

    std::string& out_;
    ColorNames names_;
};

} // namespace

std::string scene_text(const Scene& scene, const Theme& theme) {
    std::string out;
    Printer printer(out, theme);
    for (const Shape& shape : scene.shapes) {
        std::visit(printer, shape);
        out += '\n';
    }
    for (const HitArea& area : scene.hits) {
        printer.hit(area);
        out += '\n';
    }
    return out;
}

} // namespace picture_tests
