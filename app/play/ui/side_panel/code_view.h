// Draws lines of the listing: those that have run are lit, a condition has its values and its result, and a line that a
// flaw has changed is marked.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/framework/ui/style.h"
#include "app/play/panel_data/code_data.h"

namespace app {

// All lengths are in pixels, from the top left corner of the code.
struct CodeLayout {
    struct Span {
        enum class Kind : std::uint8_t { Plain, Keyword, Faint, Values };
        std::string text;
        Kind kind = Kind::Plain;
        ImVec2 position;
        float width = 0;
    };
    struct Line {
        std::size_t index = 0; // in Listing::lines()
        float top = 0;
        float bottom = 0;
        bool has_run = false;
        bool is_decisive = false; // it is the deciding line, or has run because of it
        std::string values = {};  // of its condition, with the result
        std::vector<Span> spans = {};
    };

    std::vector<Line> lines;
    float width = 0;
    float height = 0;
    float row_height = 0;

    // Returns null if the line is not shown.
    const Line* find(std::size_t index) const;
};

// Breaks long lines to fit the width.
CodeLayout lay_out_code(const Style& style, const CodeData& code, float width);

// Draws at ImGui's cursor. If `is_selectable`, it returns the line that the user has chosen in this frame.
std::optional<std::size_t> draw_code(const Style& style, const CodeData& code, const CodeLayout& layout,
                                     bool is_selectable);

} // namespace app
