// Fills the card of a message. Every verdict is a judgement that the engine has reported; nothing is decided here.
#pragma once

#include <string>

#include "raft/history/message_journey.h"
#include "render/stage/message_card.h"

namespace app {

// Returns the card at the time of `world`, without anything that the journey knows about later times. `history` must be
// known up to that time.
render::MessageCard message_card_of(const history::MessageJourney& journey, const history::History& history,
                                    const sim::World& world, const render::Catalog& catalog);

// The whole card in sentences, for screen readers.
std::string spoken_text(const render::MessageCard& card, const render::Catalog& catalog);

} // namespace app
