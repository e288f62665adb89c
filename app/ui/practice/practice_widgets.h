// The layouts and widgets that the pages of the practice screen share.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "app/actions/action.h"
#include "app/practice/practice.h"
#include "app/session/message_motion.h"
#include "app/ui/shared/style.h"
#include "render/stage_scene.h"

namespace app {

// The state that the pages keep between frames.
struct PracticeMemory {
    render::LayoutCache node_positions;
    std::optional<render::Target> hovered; // what the move under the mouse concerns
    std::string chosen_nodes;              // of a question whose answer is a set
    bool hides_answers = false;            // about typed logs
    MessageMotion messages;                // of a challenge
    std::string challenge;                 // the id of that challenge
    bool shows_messages = false;           // in this frame
};

struct PracticeContext {
    const Style& style;
    const Practice& practice;
    PracticeMemory& memory;
    Actions& actions;
    bool can_share = false;    // as a link
    bool can_simulate = false; // the open run

    std::string text(const lesson::Texts& texts) const { return localized_text(texts, style.language); }
};

// --- Layouts. Each fills the rest of the window. A new `id` scrolls back to the top. ---

// Returns whether the panel is below the picture, as on a phone.
bool is_stacked(const Style& style);

struct Panes {
    std::function<void()> picture; // may scroll
    std::function<void()> panel;   // scrolls
    std::function<void()> buttons; // one row below the panel
    float picture_height = 0;      // in pixels, if stacked
};
void draw_panes(const Style& style, const std::string& id, const Panes& panes);

// A centered column that scrolls. `width` is in em.
void draw_column(const Style& style, const char* id, float width, const std::function<void()>& contents);

// --- Widgets ---

// Wrapped text with **bold** words.
void prose(const Style& style, std::string_view text, render::Color color, float size = kNormal);
void title_text(const Style& style, std::string_view text);
// With space above it. `remark` is at its right end.
void section_heading(const Style& style, std::string_view text, std::string_view remark = {});
// Draws the contents on a pale background of this color.
void tinted_box(const Style& style, render::Color color, const std::function<void()>& contents);

// Puts the next button beside the last item if it fits there.
void continue_row(const Style& style, std::string_view label);

enum class CheckMark : std::uint8_t { None, Open, Done };
// Draws at the cursor, in a square as high as a line of text, and stays on that line.
void check_mark(const Style& style, CheckMark mark);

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

// Adds the action if the button is pressed. It continues the row of the last item, unless `begins_row`.
struct ActionButton {
    std::string_view key; // the catalog key of its label, and its id
    bool is_enabled = true;
    bool is_primary = false;
    bool begins_row = false;
};
void action_button(const PracticeContext& context, const ActionButton& button, const Action& action);

// Returns the new text if the user has changed it.
std::optional<std::string> text_field(const char* id, std::string_view hint, std::string text);

// Paints the scene at the cursor, centered in the available width. Returns the target that is clicked.
std::optional<render::Target> scene_item(const Style& style, const render::Scene& scene);
render::View plain_view(const Style& style);

} // namespace app
