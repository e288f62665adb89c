// The caption of something that is done to the cluster, such as a crash or a partition.
#pragma once

#include "app/play/text/caption_text.h"

namespace app {

// `first_input` is the number of the first event of an input group. `effect` is the caption of what the nodes do in the
// same moment, and may be empty. `world` is the world after both.
Caption caption_of_action(const history::History& history, std::uint64_t first_input, const Caption& effect,
                          const sim::World& world, const render::Catalog& catalog);

} // namespace app
