// The layouts and widgets that pages share.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "app/framework/ui/style.h"
#include "render/stage/stage_scene.h"

namespace app {

// --- Layouts. Each fills the rest of the window. A new `id` scrolls back to the top. ---

// Returns whether the panel is below the picture, as on a phone.
bool is_stacked(const Style& style);

// Sets the narrow spacing between the items of a task's page. The caller ends it with ImGui::PopStyleVar().
void push_task_spacing(const Style& style);

struct Panes {
    std::function<void()> picture; // may scroll; if empty, the panel fills the window
    std::function<void()> panel;   // scrolls
    std::function<void()> buttons; // one row below the panel
    float picture_height = 0;      // in pixels, if stacked
    float left_panel_width = 0;    // in em; 0: the panel is on the right
    float panel_share = 0;         // of the width, for a panel on the right; 0: a usual width for text
};
void draw_panes(const Style& style, const std::string& id, const Panes& panes);

inline constexpr float kPageWidth = 82; // em; of the grid that all places share
// A centered column that scrolls. `width` is in em.
void draw_column(const Style& style, const char* id, float width, const std::function<void()>& contents);
// Within such a column: two parts side by side, each of which scrolls. `left_share` is from 0 to 1.
void draw_side_by_side(const Style& style, float left_share, const std::function<void()>& left,
                       const std::function<void()>& right);

// --- Widgets ---

// A framed box of this height, whose contents scroll.
void card_pane(const Style& style, const char* id, float height, const std::function<void()>& contents);

// Wrapped text with **bold** words.
void prose(const Style& style, std::string_view text, render::Color color, float size = kNormal,
           float max_width = FLT_MAX);
void title_text(const Style& style, std::string_view text);
// The title and the text below it that begin a page, from the catalog keys KEY and KEY.about.
void page_heading(const Style& style, const std::string& key);
// Draws a small heading with space above it. `remark` is at its right end.
void section_heading(const Style& style, std::string_view text, std::string_view remark = {});
// Draws the contents on a pale background of this color.
void tinted_box(const Style& style, render::Color color, const std::function<void()>& contents);

// Puts the next button beside the last item if it fits there.
void continue_row(const Style& style, std::string_view label);

enum class CheckMark : std::uint8_t { None, Open, Done };
// Draws at the cursor, in a square as high as a line of text, and stays on that line.
void check_mark(const Style& style, CheckMark mark);

void draw_check_mark(const Style& style, ImVec2 center, CheckMark mark);

struct ListRow {
    std::string id;
    std::string text;
    std::string remark = {};
    CheckMark mark = CheckMark::None;
    bool is_highlighted = false;
    float reserved_width = 0; // for items to its right
};
// A wide button whose text wraps.
bool list_row(const Style& style, const ListRow& row);

// Returns the new text if the user has changed it.
std::optional<std::string> text_field(const char* id, std::string_view hint, std::string text);

// Paints the scene at the cursor, centered in the available width. Returns the target that is clicked.
std::optional<render::Target> scene_item(const Style& style, const render::Scene& scene);
render::View plain_view(const Style& style);

} // namespace app
