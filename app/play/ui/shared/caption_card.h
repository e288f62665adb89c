// The card under the ring that shows a caption, for runs and for challenges.
#pragma once

#include <functional>

#include "app/framework/ui/style.h"
#include "app/play/text/caption_text.h"

namespace app {

struct CaptionCardPlan {
    ImVec2 size;             // it stays the same for all captions, so that nothing around the card moves
    bool is_compact = false; // less padding, and a smaller note
    // A subtitle is centered vertically, and omits a note that does not fit. It keeps space at its right for
    // the button "Why?". Any other caption scrolls.
    bool is_subtitle = false;
};

// Draws at ImGui's cursor. The text is as large as fits, except on a projector. `draw_buttons` adds a row of buttons
// below it. Returns whether "Why?" was pressed.
bool caption_card(const Style& style, const Caption& caption, const CaptionCardPlan& plan,
                  const std::function<void()>& draw_buttons = {});

} // namespace app
