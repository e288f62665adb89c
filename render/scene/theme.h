// Colour arithmetic, and the light and dark themes.
#pragma once

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>

#include "render/scene/scene.h"

namespace render {

// The colour with its alpha multiplied by `opacity` (0 to 1).
inline Color faded(Color color, float opacity) {
    const float a = static_cast<float>(color.a) * std::clamp(opacity, 0.0F, 1.0F);
    color.a = static_cast<std::uint8_t>(std::lround(a));
    return color;
}

// Blends `color` into `background`; `weight` (0 to 1) is the proportion of `color`, whose alpha is kept. Unlike
// transparency, this looks the same on screen and in SVG files.
inline Color mixed(Color color, Color background, float weight) {
    const auto mix_channel = [weight](std::uint8_t a, std::uint8_t b) {
        return static_cast<std::uint8_t>(
            std::lround(weight * static_cast<float>(a) + (1 - weight) * static_cast<float>(b)));
    };
    return {mix_channel(color.r, background.r), mix_channel(color.g, background.g), mix_channel(color.b, background.b),
            color.a};
}

// Relative luminance, and the contrast ratio of two colours, from WCAG 2.1: 1 for equal colours, 21 for black on white.
inline double luminance(Color color) {
    const auto linear = [](std::uint8_t channel) {
        const double value = channel / 255.0;
        return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.r) + 0.7152 * linear(color.g) + 0.0722 * linear(color.b);
}

inline double contrast(Color a, Color b) {
    const double luminance_a = luminance(a) + 0.05;
    const double luminance_b = luminance(b) + 0.05;
    return luminance_a > luminance_b ? luminance_a / luminance_b : luminance_b / luminance_a;
}

// The colours of a theme. Roles, faults and clients also differ in shape, so nothing depends on colour alone. Icons
// have a contrast of at least 3:1 to their surroundings, and text at least 4.5:1. Selected items have an outline in the
// text colour.
struct Theme {
    bool dark = false;

    Color background; // the stage
    Color surface;    // bars, panels, cards
    Color sunken;     // inactive buttons, the part of the timeline after the current time
    Color border;
    Color text;
    Color muted_text;
    Color link;       // a working link
    Color ring_track; // behind a progress ring

    Color follower;
    Color candidate;
    Color leader;
    Color stopped;
    Color follower_fill;
    Color candidate_fill;
    Color leader_fill;
    Color stopped_fill;
    Color client;
    Color trouble; // cuts, losses, partitions
    Color accent;  // focus and highlights

    // Text variants of the colours above, with a contrast of at least 4.5:1 on `background` and `surface`.
    Color follower_text;
    Color candidate_text;
    Color leader_text;
    Color client_text;
    Color trouble_text;

    Color entry_border;
    // The fills of terms 1, 2, …, repeating cyclically. The digits on them have the colour `text` and identify the
    // term; the fill only helps.
    std::array<Color, 8> terms;
};

const Theme& light_theme();
const Theme& dark_theme();

// Term 0, which also stands for an unknown term, is grey.
Color term_fill(const Theme& theme, raft::Term term);

} // namespace render
