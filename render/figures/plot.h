// Draws a plot of measurements: axes, curves, reference values, a dot for each trial, and a legend.
#pragma once

#include <string>
#include <vector>

#include "render/scene/scene.h"
#include "render/scene/text_layout.h"
#include "render/scene/view.h"

namespace render {

// The number of curves that look different.
inline constexpr std::size_t kCurveStyles = 9;

// All coordinates run from 0 to 1, to the right and upwards.
struct Plot {
    struct Tick {
        float at = 0;
        std::string label;
    };
    struct Vertex {
        Point at;
        float low = 0; // the ends of a vertical error bar
        float high = 0;
        std::string label = {};
        bool follows_gap = false; // no line leads to it
    };
    struct Curve {
        std::string name;      // for the legend, and beside the curve if there is space; may be empty
        std::size_t style = 0; // less than kCurveStyles; style 0 is the highlighted curve
        bool is_tail = false;  // drawn as a thin, dashed companion of the highlighted curve
        std::vector<Vertex> vertices = {};
    };
    struct Mark {
        Point at;
        bool has_rule = false;  // a vertical line, for a value without a height
        bool stands_out = true; // the mark belongs to the highlighted curve
    };
    // Values from another source than the trials.
    struct Reference {
        std::string name;
        bool is_theory = false;
        std::vector<Mark> marks = {};
    };
    struct Dot {
        Point at;
        bool is_unfinished = false;
        bool is_selected = false;
    };

    // If true, the curves have a few marked vertices, and the dots lie behind them. If false, the curves are cumulative
    // distributions, the dots lie in a strip below the x axis, and a dot's y is relative to that strip.
    bool has_columns = false;
    std::string x_title;
    std::string y_title;
    std::vector<Tick> x_ticks;
    std::vector<Tick> y_ticks;
    std::vector<Curve> curves;
    std::vector<Reference> references;
    std::vector<Dot> dots;
    // What the legend calls the dots of finished and of unfinished trials. Either may be empty.
    std::string dot_name;
    std::string unfinished_name;
};

struct PlotScene {
    Scene scene;
    std::vector<Point> dots; // in pixels, in the order of Plot::dots
};

// The scene is higher than `area` if the legend would leave too little for the curves.
PlotScene plot_scene(const Plot& plot, const View& view, Rect area);

// A plot for slides and handouts, between a heading and notes in small text. It fills the area.
Scene plot_picture(const Plot& plot, const std::vector<TextRun>& heading, const std::vector<std::string>& notes,
                   View view, Rect area);

} // namespace render
