// Gathers the rows of the event list into stories: one line for a request, an election or the repair of logs.
#pragma once

#include <span>

#include "app/play/panel_data/event_list_data.h"

namespace app {

// Appends a line to `data.lines` for each story in the past rows of `data`, and for each event that belongs to no
// story. A line is dated and sorted by the event that has made it true. `ranges` has the highlights of each past row.
// `world` is that of the current time. It determines the state of each story, so that no line reveals later events.
void add_story_lines(EventListData& data, std::span<const history::EventRow> ranges, const history::History& history,
                     const sim::World& world, const history::ExpandedRows& expanded, const render::Catalog& catalog);

} // namespace app
