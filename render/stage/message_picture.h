// Draws the messages in flight and their labels.
#pragma once

#include <vector>

#include "render/stage/message_positions.h"
#include "render/stage/message_text.h"

namespace render {

// Draws the text next to messages, and arrows to highlighted ones. A label must be nearer to its own message than to
// any other and must not cover anything; otherwise it is left out. All messages of a kind use the same form, full or
// brief, and repeated text of several similar messages is written once.

// A visible message and the text for it.
struct LabeledMessage {
    const MessagePosition* position = nullptr;
    float radius = 0; // of its dot in pixels
    Color color;
    MessageTexts texts;
    bool focused = false;  // highlighted, selected or under the mouse
    bool is_minor = false; // has no label unless `focused`
};

void draw_message_labels(const StageCanvas& canvas, const std::vector<LabeledMessage>& messages);

// Draws messages in flight in the colour of the sender's role. Requests are filled, replies are hollow with + or −,
// heartbeats are smaller. Lost messages fade and end in a cross.

void draw_messages(const StageCanvas& canvas, const std::vector<MessagePosition>& messages);

} // namespace render
