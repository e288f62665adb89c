// The colors, texts, fonts and sizes that every panel needs for drawing.
#pragma once

#include <imgui.h>

#include <string>
#include <string_view>

#include "app/framework/text/languages.h"
#include "app/framework/ui/accessibility.h"
#include "render/paint/paint.h"
#include "render/scene/catalog.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"

namespace app {

struct Style {
    const render::Theme& theme;
    const Languages& languages;
    std::string_view language; // language code
    const render::Catalog& catalog;
    const render::PaintFonts& fonts;
    float em = 16;        // font size of ordinary text in pixels; other sizes are relative to it
    float text_scale = 1; // text size relative to the default for this window
    float touch_size = 0; // smallest size of a touch target in pixels; 0 with a mouse
    bool reduced_motion = false;
    bool presenting = false; // for a projector: no text is smaller than the em

    std::string_view text(std::string_view key) const { return catalog.get(key); }

    // Returns an ImGui label: the text, then "###" and an id that does not depend on the language.
    std::string imgui_label(std::string_view key, std::string_view id) const;
};

// Text sizes relative to the em.
inline constexpr float kSmall = render::kSmallText;
inline constexpr float kNormal = render::kNormalText;
inline constexpr float kTitle = render::kLargeText;

// Sets the text size and weight while the object exists. In presentation mode small text has normal size.
class TextStyle {
  public:
    TextStyle(const Style& style, float size, render::Weight weight = render::Weight::Regular);
    TextStyle(const TextStyle&) = delete;
    TextStyle& operator=(const TextStyle&) = delete;
    ~TextStyle();
};

ImU32 to_u32(render::Color color);
ImVec4 to_vec4(render::Color color);

void text_colored(std::string_view text, render::Color color);
// Draws one line of a longer text, which the caller passes to accessible_text() as a whole.
void text_line(std::string_view line, render::Color color);
float text_width(std::string_view text);

// Returns the rectangle of the last item on the screen.
render::Rect item_rect();

// Shortens the text to this width if necessary, ending it with an ellipsis.
std::string ellipsize(std::string_view text, float width);

// Loads the program's fonts into the current ImGui context.
render::PaintFonts load_fonts();

// Sets the colors and sizes of ImGui's own widgets. `touch_size` is as in Style.
void set_style(const render::Theme& theme, float em, float touch_size);
// Returns the padding of buttons and fields that set_style() sets.
ImVec2 frame_padding(float em, float touch_size);

// The settings from which em_for() computes the font size of ordinary text. Larger windows have larger text.
struct TextSizeSettings {
    int percent = 100;
    bool presenting = false;
    bool touch = false;
};
float em_for(float width, float height, float content_scale, const TextSizeSettings& settings);

} // namespace app
