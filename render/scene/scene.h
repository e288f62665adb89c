// Scenes: pictures as plain data, and hit testing on them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/sim/target.h"
#include "render/scene/geometry.h"

namespace render {

struct Color {
    std::uint8_t r = 0;
    std::uint8_t g = 0;
    std::uint8_t b = 0;
    std::uint8_t a = 255;

    friend bool operator==(const Color&, const Color&) = default;
};

inline constexpr Color kNone{0, 0, 0, 0};

// An outline. Width 0: none. Dash 0: solid; otherwise `dash` and `gap` are lengths in pixels.
struct Stroke {
    Color color = kNone;
    float width = 0;
    float dash = 0;
    float gap = 0;

    friend bool operator==(const Stroke&, const Stroke&) = default;
};

// The distance between the lines of a hatched shape, which depends on their width.
inline float hatch_pitch(const Stroke& stroke) {
    return 4.5F * stroke.width;
}

struct Line {
    Point from;
    Point to;
    Stroke stroke;

    friend bool operator==(const Line&, const Line&) = default;
};

struct Polyline {
    std::vector<Point> points;
    Stroke stroke;

    friend bool operator==(const Polyline&, const Polyline&) = default;
};

struct Polygon {
    std::vector<Point> points;
    Color fill;
    Stroke stroke;

    friend bool operator==(const Polygon&, const Polygon&) = default;
};

struct Circle {
    Point center;
    float radius = 0;
    Color fill = kNone;
    Stroke stroke;
    bool hatched = false; // fill with diagonal lines in the stroke's color instead of an outline: a stopped node

    friend bool operator==(const Circle&, const Circle&) = default;
};

// A part of a circle's outline, clockwise from the top. `from` and `to` are fractions of a full turn, 0 to 1.
struct Arc {
    Point center;
    float radius = 0;
    float from = 0;
    float to = 1;
    Stroke stroke;

    friend bool operator==(const Arc&, const Arc&) = default;
};

struct Box {
    Rect rect;
    float rounding = 0;
    Color fill = kNone;
    Stroke stroke;
    bool hatched = false; // fill with diagonal lines in the stroke's color instead of an outline

    friend bool operator==(const Box&, const Box&) = default;
};

enum class Weight : std::uint8_t { Regular, SemiBold, Bold };
enum class Align : std::uint8_t { Left, Center, Right };

// One line of text. `at` is on the baseline, at the left end, the middle or the right end. May mix Latin and Chinese.
struct Text {
    Point at;
    std::string text; // UTF-8
    float size = 0;   // font size in pixels
    Weight weight = Weight::Regular;
    Align align = Align::Left;
    Color color;

    friend bool operator==(const Text&, const Text&) = default;
};

using Shape = std::variant<Line, Polyline, Polygon, Circle, Arc, Box, Text>;

// The targets that a hit area can represent.
using sim::ClientTarget;
using sim::EntryTarget;
using sim::LinkTarget;
using sim::MessageTarget;
using sim::NodeTarget;
using sim::Target;
using sim::TimeTarget;

// An area that reacts to the mouse: a disc (a == b), a thick line, or a rectangle.
struct HitArea {
    Target target;
    Point a;
    Point b;
    float radius = 0; // the maximum distance from the line a–b; unused with a rectangle
    std::optional<Rect> rect;
    // For a disc that is hard to hit: a click within this radius selects it, unless it directly hits something other
    // than a line.
    float aim_radius = 0;

    friend bool operator==(const HitArea&, const HitArea&) = default;
};

// The part of the logs that a table shows.
struct LogWindow {
    Rect area = {}; // of the table; empty if there is none
    // The visible indexes; first > last if there are no entries.
    raft::Index first = 1;
    raft::Index last = 0;
    raft::Index newest = 0; // the highest index in any log

    bool hides_entries() const { return first > 1 || last < newest; }

    friend bool operator==(const LogWindow&, const LogWindow&) = default;
};

// Where the card of a message is, and where it leaves space for the window's buttons. All are empty without a card.
struct CardAreas {
    Rect area = {};
    Rect close_button = {};
    Rect buttons = {};

    friend bool operator==(const CardAreas&, const CardAreas&) = default;
};

// A picture as plain data: shapes in painting order, and areas that react to the mouse. The layouts create scenes;
// svg.h and paint/ output them.
struct Scene {
    Rect area;
    std::vector<Shape> shapes;
    std::vector<HitArea> hits;     // in painting order: the last one that contains a point wins
    std::vector<Rect> halos;       // the rectangles of the halos around highlighted targets, in painting order
    std::vector<Rect> struck = {}; // the entries and votes that are struck through
    Rect heal_button = {};         // empty unless there is a partition and View::interactive is set
    LogWindow logs = {};
    CardAreas card = {};
    bool has_ring = true; // of a stage; see StageAreas::has_ring()

    friend bool operator==(const Scene&, const Scene&) = default;
};

// The distance of a point from the centre of an area, or nullopt if the point is outside. `touch_size` is the width of
// a fingertip in pixels, 0 for a mouse. Smaller areas are enlarged to that size.
std::optional<float> distance_within(const HitArea& area, Point at, float touch_size = 0);

// Returns whether distance `a` is less than `b`. Both come from distance_within; nullopt counts as infinitely far.
bool is_nearer(std::optional<float> a, std::optional<float> b);

// Returns the topmost target at a point. If there is none, or only a line, returns the nearest target that is in range
// once it is enlarged to its aiming radius or to `touch_size`.
std::optional<Target> hit_test(const Scene& scene, Point at, float touch_size = 0);

} // namespace render
