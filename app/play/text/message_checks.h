// The rows of a message's card: for each kind of message, which rule examines which fields, and against which state.
#pragma once

#include "raft/history/message_journey.h"
#include "render/stage/message_card.h"

namespace app {

// Adds the rows and the comparison of `card.message`, which must go to a node. `handling` is null until the receiver
// has handled the message; the rows then have its state in `world`, and no verdicts.
void add_checks(render::MessageCard& card, const history::MessageHandling* handling, const sim::World& world,
                const render::Catalog& catalog);

} // namespace app
