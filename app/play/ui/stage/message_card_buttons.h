// The buttons on the card of a message, and its text for screen readers. The card itself is a part of the stage's
// scene.
#pragma once

#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// Adds the open message to the view. A card that a lesson has opened gets no space for buttons.
void add_message_card(render::View& view, const RunContent& context);

// `corner` is that of the scene on the screen.
void message_card_buttons(const Style& style, const RunContext& context, const render::CardAreas& card, ImVec2 corner,
                          Actions& actions);

} // namespace app
