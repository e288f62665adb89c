// The card that shows a notice in front of any screen.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/overlays.h"
#include "app/framework/ui/style.h"

namespace app {

struct NoticeButton {
    std::string_view key; // the catalog key of its label
    std::string_view id;
    Actions actions;
};

struct NoticeContent {
    std::string text; // empty: there is no card
    bool is_error = false;
    std::vector<NoticeButton> buttons = {};
    std::optional<float> progress = {}; // from 0 to 1; a card that shows progress cannot be dismissed
};

// Returns the content for the notice of the overlays. Its only button is that of an UndoOffer.
NoticeContent notice_content(const Style& style, const Overlays& overlays);

struct NoticePlan {
    float text_scale = 1; // text size, relative to Style::em
    float wrap_width = 0; // width at which the text wraps
    float text_height = 0;
    bool button_below = false; // the buttons are below the text
    float card_width = 0;
    float card_height = 0;
};

inline constexpr float kNoticeMargin = 0.15F; // em, above the card

// Returns whether notices cover a bar. They do on a phone, where the nodes need all the space between the bars.
bool notice_covers_bar(const Style& style, ImVec2 window_size);

// Returns the height of a card with one line, together with the margin above it.
float short_notice_height(const Style& style);

// Returns nullopt if there is no card. `width` is that of the area in which it hangs.
std::optional<NoticePlan> plan_notice(const Style& style, const NoticeContent& content, float width,
                                      ImVec2 window_size);

// Draws the card, centered horizontally below the point `anchor`.
void notice_card(const Style& style, const Overlays& overlays, const NoticeContent& content, const NoticePlan& plan,
                 ImVec2 anchor, Actions& actions);

} // namespace app
