// Wrapped text, with tooltips for glossary terms and clickable URLs.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <imgui.h>

#include "app/framework/action.h"
#include "app/framework/text/languages.h"
#include "app/framework/ui/sentence_symbols.h"
#include "app/framework/ui/style.h"
#include "render/scene/geometry.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"

namespace app {

// Shows a tooltip that explains a technical term when the term is hovered in any text of the window.
class GlossaryTooltip {
  public:
    // Call before each frame. `catalog` must be that of `language`.
    void begin_frame(std::string_view language, const render::Catalog& catalog);

    // Call for each line of text that is drawn, with its top left corner. Uses the current font.
    void track_line(ImVec2 corner, std::string_view line);

    // Advances the hover timer by `seconds` of real time.
    void advance(double seconds) { hover_seconds_ += seconds; }

    // Shows the tooltip. Call at the end of the frame.
    void show(const Style& style);

    // Returns the seconds until the tooltip appears without further input, or infinity if none is pending.
    double seconds_until_change() const;

  private:
    std::string language_;
    Glossary glossary_;
    std::string term_;      // id of the hovered term; empty if there is none
    std::string last_term_; // in the last frame
    render::Rect anchor_;
    double hover_seconds_ = 0;
};

// ImGuiIO::UserData points to this object, so that every function that draws text can reach it.
struct TextState {
    GlossaryTooltip glossary;
    SymbolState symbols;

    // Call before each frame. `catalog` must be that of `language`.
    void begin_frame(std::string_view language, const render::Catalog& catalog);
};

// Returns null before the first begin_frame() in the current ImGui context.
TextState* current_text_state();

// Wraps the text in the current font, by the same rules as in the lesson card. The returned lines point into `text`,
// which must outlive them.
std::vector<std::string_view> wrapped_lines(std::string_view text, float width);

float wrapped_height(std::string_view text, float width);

// `corner` is the top left corner on the screen. Reserves no space in ImGui's layout.
void draw_wrapped(ImVec2 corner, float width, std::string_view text, render::Color color);

// Draws at ImGui's cursor, in the available width.
void text_wrapped(std::string_view text, render::Color color);
// Draws at ImGui's cursor, in this width.
void text_wrapped(std::string_view text, render::Color color, float width);

// Draws the result of render::layout_sentence() for `markup`. Reserves no space in ImGui's layout.
void draw_paragraph(const Style& style, std::string_view markup, const render::Paragraph& paragraph, ImVec2 corner,
                    render::Color color);

// Makes the URLs in a drawn paragraph clickable and reachable with the keyboard. `corner` is the paragraph's top left
// corner on the screen. `count` is the number of links in the window so far, which makes their ids unique.
void url_links(const Style& style, const render::Paragraph& paragraph, ImVec2 corner, int& count, Actions& actions);

} // namespace app
