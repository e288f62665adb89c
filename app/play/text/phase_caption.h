// The caption of a phase whose messages arrive together and have two outcomes: "B and C vote for A; D refuses."
#pragma once

#include <functional>

#include "app/play/text/caption_text.h"

namespace app {

// Writes the caption of events that share a topic.
using TopicWriter = std::function<Caption(const history::Stops::Contents&)>;

// `stop` must have events. Without a second outcome at their time, the result is that of `write` alone.
Caption caption_of_phase(const history::Stops::Contents& stop, const history::History& history,
                         const TopicWriter& write, const render::Catalog& catalog);

} // namespace app
