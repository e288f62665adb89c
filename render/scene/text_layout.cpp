#include "render/scene/text_layout.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "render/scene/draw.h"
#include "third_party/fonts/font_metrics.h"

namespace render {

// --- Measurement and sizes ---

namespace {

fonts::Face face_of(Weight weight) {
    switch (weight) {
        case Weight::Regular: return fonts::Face::Regular;
        case Weight::SemiBold: return fonts::Face::SemiBold;
        case Weight::Bold: return fonts::Face::Bold;
    }
    return fonts::Face::Regular;
}

} // namespace

bool is_chinese(char32_t code) {
    const bool is_common = code >= 0x2E80 && code <= 0x9FFF; // radicals, punctuation and ideographs
    const bool is_compatibility_ideograph = code >= 0xF900 && code <= 0xFAFF;
    const bool is_full_width_form = code >= 0xFF00 && code <= 0xFFEF;
    const bool is_rare_ideograph = code >= 0x20000 && code <= 0x3FFFF;
    return is_common || is_compatibility_ideograph || is_full_width_form || is_rare_ideograph;
}

float text_width(std::string_view utf8, float size, Weight weight) {
    return fonts::width(face_of(weight), utf8) * size;
}

float crisp_size(float size) {
    return fonts::crisp_em(size);
}

Rect text_box(const Text& text) {
    const float width = text_width(text.text, text.size, text.weight);
    const float shift = text.align == Align::Left ? 0 : text.align == Align::Center ? width / 2 : width;
    return {text.at.x - shift, text.at.y - 0.8F * text.size, width, text.size};
}

float presenting_em(float em, float height) {
    const float min_size = kMinNormalTextFraction * height;
    // Crisp sizes are less than a pixel apart.
    constexpr float kStep = 0.25F;
    for (float candidate = std::max(em, min_size);; candidate += kStep) {
        if (crisp_size(candidate) >= min_size) return crisp_size(candidate);
    }
}

// --- Line breaking ---

namespace {

constexpr float kLineHeight = 1.5F; // distance between lines, in em

Weight font_weight(bool strong) {
    return strong ? Weight::SemiBold : Weight::Regular;
}

// True for punctuation that must not begin a line, because it belongs to the text before it.
bool is_closing_punctuation(char32_t code) {
    constexpr std::u32string_view kClosing = U"，。、；：？！）」』”’》】…—⋯⸺,.;:?!)%";
    return kClosing.find(code) != std::u32string_view::npos;
}

bool is_opening_punctuation(char32_t code) {
    constexpr std::u32string_view kOpening = U"（「『“‘《【(";
    return kOpening.find(code) != std::u32string_view::npos;
}

bool is_digit(char32_t code) {
    return code >= U'0' && code <= U'9';
}

// True if a line may end between the characters `before` and `after`. A number stays with the word before it: SET 3,
// term 2. `last_non_space` is the last character that was not a space.
bool may_break(char32_t last_non_space, char32_t before, char32_t after) {
    if (before == U' ') return after != U' ' && (!is_digit(after) || is_digit(last_non_space));
    if (!is_chinese(before) && !is_chinese(after)) return false;
    return after != U' ' && !is_closing_punctuation(after) && !is_opening_punctuation(before);
}

// A part of the text that is not broken, with the spaces after it.
struct Word {
    std::vector<TextRun> pieces;
    float trimmed_width = 0;  // width without the spaces at its end, which may extend beyond the edge
    float full_width = 0;     // width with these spaces
    bool starts_line = false; // must begin a line: the first character of a word that is wider than a line
};

// True if `next` directly follows `piece` in memory and has the same weight. The two then stay one piece, which
// preserves the character spacing.
template <class Piece>
bool continues(const Piece& piece, const TextRun& next) {
    return piece.strong == next.strong && piece.symbol == Mention::Kind::None && next.symbol == Mention::Kind::None &&
           piece.text.data() + piece.text.size() == next.text.data();
}

// Removes the first character or the whole symbol from `run`, and returns it.
TextRun take_first(TextRun& run) {
    TextRun first = run;
    if (run.symbol == Mention::Kind::None) first.text = run.text.substr(0, first_character(run.text).bytes);
    run.text.remove_prefix(first.text.size());
    return first;
}

// Returns one view of both texts. `next` must directly follow `text` in memory.
std::string_view joined_views(std::string_view text, std::string_view next) {
    return {text.data(), text.size() + next.size()};
}

std::string_view trim_trailing_spaces(std::string_view text) {
    while (text.ends_with(' '))
        text.remove_suffix(1);
    return text;
}

void add_piece(Word& word, const TextRun& piece) {
    if (!word.pieces.empty() && continues(word.pieces.back(), piece)) {
        word.pieces.back().text = joined_views(word.pieces.back().text, piece.text);
    } else {
        word.pieces.push_back(piece);
    }
}

void measure_word(Word& word, const Measure& width_of) {
    for (const TextRun& piece : word.pieces) {
        word.trimmed_width = word.full_width + width_of({trim_trailing_spaces(piece.text), piece.strong, piece.symbol});
        word.full_width += width_of(piece);
    }
}

// Splits a word that is wider than a line into characters, so that each line takes as many as fit.
void add_characters(std::vector<Word>& words, const Word& word, const Measure& width_of) {
    bool first = true;
    for (const TextRun& piece : word.pieces) {
        for (TextRun rest = piece; !rest.text.empty();) {
            Word character{.pieces = {take_first(rest)}, .starts_line = first};
            first = false;
            measure_word(character, width_of);
            words.push_back(std::move(character));
        }
    }
}

std::vector<Word> split_words(const std::vector<TextRun>& runs, float width, const Measure& width_of) {
    std::vector<Word> words;
    words.reserve(16);
    Word word;
    const auto end_word = [&] {
        if (word.pieces.empty()) return;
        measure_word(word, width_of);
        if (word.trimmed_width > width) {
            add_characters(words, word, width_of);
        } else {
            words.push_back(std::move(word));
        }
        word = {};
    };
    char32_t last_non_space = 0; // the last character that was not a space
    char32_t before = 0;
    for (const TextRun& run : runs) {
        for (TextRun rest = run; !rest.text.empty();) {
            const Character next = first_character(rest.text);
            if (before != 0 && may_break(last_non_space, before, next.code)) end_word();
            add_piece(word, take_first(rest));
            before = next.code;
            if (before != U' ') last_non_space = before;
        }
    }
    end_word();
    return words;
}

// The index of the first word of each line, with as many words on each line as fit.
std::vector<std::size_t> break_greedily(const std::vector<Word>& words, float width) {
    std::vector<std::size_t> line_starts;
    float x = 0;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const bool fits = x == 0 || (x + words[i].trimmed_width <= width && !words[i].starts_line);
        if (line_starts.empty() || !fits) {
            line_starts.push_back(i);
            x = 0;
        }
        x += words[i].full_width;
    }
    return line_starts;
}

// True if the word has a space inside, as in "term 2". Such a word may be alone on a line.
bool contains_space(const Word& word) {
    char32_t before = 0;
    for (const TextRun& piece : word.pieces) {
        for (std::string_view rest = piece.text; !rest.empty();) {
            const Character next = first_character(rest);
            if (before == U' ' && next.code != U' ') return true;
            before = next.code;
            rest.remove_prefix(next.bytes);
        }
    }
    return false;
}

float width_of_line(const std::vector<Word>& words, std::size_t from, std::size_t to) {
    float width = 0;
    for (std::size_t i = from; i + 1 < to; ++i)
        width += words[i].full_width;
    return from < to ? width + words[to - 1].trimmed_width : 0;
}

// If the last line is too short, moves words into it from the previous line, as long as it stays the shorter of the
// two.
void lengthen_last_line(std::vector<std::size_t>& line_starts, const std::vector<Word>& words, float em, float width) {
    if (line_starts.size() < 2) return;
    constexpr float kMinWidthFraction = 0.15F; // of the paragraph's width
    constexpr float kMinCharacters = 4;        // Chinese characters
    const std::size_t previous_start = line_starts[line_starts.size() - 2];
    std::size_t& last_start = line_starts.back();
    const std::size_t end = words.size();
    const auto is_too_short = [&] {
        const float line_width = width_of_line(words, last_start, end);
        if (end - last_start == 1 && !contains_space(words[last_start])) return true;
        return line_width < std::max(kMinWidthFraction * width, std::min(kMinCharacters * em, width / 3));
    };
    while (last_start - previous_start > 1 && is_too_short()) {
        const float extended_width = width_of_line(words, last_start - 1, end);
        if (extended_width > width) break;
        if (end - last_start > 1 && extended_width > width_of_line(words, previous_start, last_start - 1)) break;
        --last_start;
    }
}

std::vector<std::size_t> break_lines(const std::vector<Word>& words, float em, float width) {
    std::vector<std::size_t> line_starts = break_greedily(words, width);
    lengthen_last_line(line_starts, words, em, width);
    return line_starts;
}

// Places words on lines and joins adjacent ones of the same weight into one piece.
class LineBuilder {
  public:
    LineBuilder(Paragraph& paragraph, const Measure& width_of) : paragraph_(paragraph), width_of_(width_of) {}

    void new_line() {
        x_ = 0;
        ++paragraph_.line_count;
    }

    void add_word(const Word& word) {
        for (const TextRun& run : word.pieces) {
            const int line = paragraph_.line_count - 1;
            auto& pieces = paragraph_.pieces;
            const bool same_line = !pieces.empty() && pieces.back().line == line;
            if (same_line && continues(pieces.back(), run)) {
                pieces.back().text = joined_views(pieces.back().text, run.text);
            } else {
                pieces.push_back({run.text, run.strong, x_, line, run.symbol});
            }
            x_ += width_of_(run);
        }
    }

  private:
    Paragraph& paragraph_;
    const Measure& width_of_;
    float x_ = 0;
};

} // namespace

Paragraph layout_paragraph(const std::vector<TextRun>& runs, float size, float width) {
    const float crisp = crisp_size(size);
    return layout_paragraph(runs, size, width, [crisp](const TextRun& run) {
        return text_width(run.text, crisp, font_weight(run.strong));
    });
}

Paragraph layout_paragraph(const std::vector<TextRun>& runs, float size, float width, const Measure& width_of) {
    Paragraph paragraph{.size = crisp_size(size), .pitch = std::round(size * kLineHeight)};
    float total_width = 0;
    for (const TextRun& run : runs)
        total_width += width_of(run);
    LineBuilder builder(paragraph, width_of);
    // A text that fits into one line need not be split into words.
    if (0 < total_width && total_width <= width) {
        builder.new_line();
        builder.add_word({runs});
        return paragraph;
    }
    const std::vector<Word> words = split_words(runs, width, width_of);
    const std::vector<std::size_t> line_starts = break_lines(words, size, width);
    auto next_line = line_starts.begin();
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (next_line != line_starts.end() && *next_line == i) {
            builder.new_line();
            ++next_line;
        }
        builder.add_word(words[i]);
    }
    return paragraph;
}

void write(Scene& scene, const Paragraph& paragraph, Point corner, Color color) {
    const float baseline = (paragraph.pitch + kCapHeight * paragraph.size) / 2;
    for (const Paragraph::Piece& piece : paragraph.pieces) {
        if (piece.symbol != Mention::Kind::None) continue;
        const Point at{std::round(corner.x + piece.x),
                       std::round(corner.y + baseline + static_cast<float>(piece.line) * paragraph.pitch)};
        write(scene, at, std::string(trim_trailing_spaces(piece.text)),
              {paragraph.size, font_weight(piece.strong), Align::Left, color});
    }
}

} // namespace render
