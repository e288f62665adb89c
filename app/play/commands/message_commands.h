// The commands that open the card of a message, let the message land, and follow its exchange.
#pragma once

#include "app/play/commands/command_table.h"

namespace app {

// Opens the card and pauses, or the message would arrive before the user has read it.
Actions open_message(sim::MessageId message, const Session& session, const RunPolicy& policy);

// Opens the next of the messages in flight. If a node is selected, only its own messages count.
Outcome open_next_message(const CommandState& state);

// Returns when the open message is next sent, lands or is read, or kNever.
sim::Time next_change_of_message(const CommandState& state);

// Returns whether the open message is still on its way, or a later message continues its exchange. An exchange ends
// with a loss, and with any reply except one after which the leader sends the next probe or part.
bool exchange_goes_on(const CommandState& state);

// The highlighted button of the card. It lets the message land, and then opens the one that continues the exchange.
struct CardButton {
    std::string_view key; // of its label
    Actions actions;      // empty if the button is disabled
};
// Requires CommandState::message.
CardButton main_card_button(const CommandState& state);

} // namespace app
