// Text layout without a window: sizes, measurement and line breaking.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "raft/core/utf8.h"
#include "render/scene/mentions.h"
#include "render/scene/scene.h"

namespace render {

using raft::Character;
using raft::first_character;

// True for Chinese characters and full-width punctuation.
bool is_chinese(char32_t code);

// --- Measurement ---

// Height of capitals and digits, in em.
inline constexpr float kCapHeight = 0.727F;

// The width in pixels of one line of UTF-8. `size`: font size in pixels.
float text_width(std::string_view utf8, float size, Weight weight);

// The nearest font size at which the screen shows sharp glyphs with exactly the width that text_width returns.
float crisp_size(float size);

// The rectangle of a line of text, from ascenders to descenders.
Rect text_box(const Text& text);

// --- Sizes ---

// The four text sizes as multiples of the em (the ordinary font size). All text on screen and in pictures has one of
// these sizes, except numbers that fill a circle.
inline constexpr float kSmallText = 0.875F; // index and term, the time left on a timer, the numbers of an axis
inline constexpr float kNormalText = 1;
inline constexpr float kLargeText = 1.25F; // names and titles
inline constexpr float kHugeText = 1.625F;

// The minimum sizes when presenting, as fractions of the picture's height: readable from the last row of a lecture
// hall.
inline constexpr float kMinNormalTextFraction = 0.022F;
inline constexpr float kMinSmallTextFraction = 0.018F;

// The em for presenting in a picture of this height. `em`: the ordinary font size, which is the minimum.
float presenting_em(float em, float height);

// --- Line breaking ---

// A text in one font weight. The characters must outlive the paragraph.
struct TextRun {
    std::string_view text;
    bool strong = false;
    Mention::Kind symbol = Mention::Kind::None; // a symbol is never broken; see sentence.h
};

struct Paragraph {
    struct Piece {
        std::string_view text;
        bool strong = false;
        float x = 0; // from the left edge
        int line = 0;
        Mention::Kind symbol = Mention::Kind::None;
    };
    std::vector<Piece> pieces;
    int line_count = 0;
    float size = 0;  // font size in pixels
    float pitch = 0; // distance between lines in pixels
    float height() const { return static_cast<float>(line_count) * pitch; }
};

// Breaks a text with some bold words into lines. English is broken between words, Chinese between characters except
// where punctuation forbids it. Avoids a last line with only one word, one number or very few characters.
//
// Uses the crisp font size nearest to `size`. Adjacent runs from the same text are laid out like a single one.
Paragraph layout_paragraph(const std::vector<TextRun>& runs, float size, float width);

// The same, with a custom function that measures the width of a text.
using Measure = std::function<float(const TextRun& run)>;
Paragraph layout_paragraph(const std::vector<TextRun>& runs, float size, float width, const Measure& width_of);

// Draws the paragraph, except its symbols, with its top left corner at `corner`.
void write(Scene& scene, const Paragraph& paragraph, Point corner, Color color);

} // namespace render
