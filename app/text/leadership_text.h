// The headings of the event list. Each describes a period with one leader, without a leader, or with an election.
#pragma once

#include <string>

#include "raft/history/highlights.h"
#include "render/text.h"

namespace app {

// `period`: index of a period that began before `now`. Later events do not influence the text.
std::string leadership_text(const sim::Highlights& highlights, std::size_t period, sim::Time now, int nodes,
                            const render::Words& words);

} // namespace app
