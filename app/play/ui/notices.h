// Notifications: a card at a fixed position below the top bar.
#pragma once

#include <optional>
#include <string>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/view_state.h"
#include "app/play/ui/shared/run_context.h"
#include "raft/file/scenario/scenario.h"

namespace app {

struct NoticeContext {
    const Overlays& overlays;
    const RunContext* run = nullptr; // null on a page
};

// The layout of a notice, or of the progress display during a long seek.
struct NoticePlan {
    std::string text;
    float text_scale = 1; // text size, relative to Style::em
    float wrap_width = 0; // width at which the text wraps
    float text_height = 0;
    bool button_below = false; // the button is below the text
    float card_width = 0;
    float card_height = 0;
};

// Returns whether notices cover a bar. They do on a phone, where the nodes need all the space between the bars.
bool notice_covers_bar(const Style& style);

// Returns the height that the stage reserves at its top, so that a one-line notice covers no node. It is 0 on touch
// screens, in a lesson (which rarely has notices) and in a comparison (whose titles are there).
float reserved_notice_height(const Style& style, const RunContext& context);

// Returns nullopt if there is no notice. `width` is the width of the stage.
std::optional<NoticePlan> plan_notice(const Style& style, const NoticeContext& context, float width);

// Draws the card, which disappears after a while. It is centered horizontally below the point `anchor`.
void notice_card(const Style& style, const NoticeContext& context, const NoticePlan& plan, ImVec2 anchor,
                 Actions& actions);

} // namespace app
