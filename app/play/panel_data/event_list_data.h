// The event list around the current time. Its rows are the steps that the arrow keys take. The Events tab shows lines
// that are made of them: one for each story (event_stories.h), and one that unfolds the later events if they are known.
// With every message, and for an imported trace, which may omit any part of a story, each row is a line, under headings
// that summarize each period.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "app/framework/cached.h"
#include "app/play/text/event_text.h"
#include "raft/history/event_rows.h"
#include "raft/history/history.h"
#include "render/catalog.h"

namespace app {

// A row or a line of the list.
struct ListedEvent {
    enum class Weight { Quiet, Normal, Heavy };

    std::uint64_t id = 0; // stable for the lifetime of the row
    sim::Time at = 0;     // a click goes there: the last time of a row, or the first of a story
    std::string heading;  // of the period that starts with this row; may be empty
    std::vector<Sentence> sentences;
    std::vector<std::string> details; // other events at the same time
    bool always_shows_details = false;
    Weight weight = Weight::Normal;
    std::uint64_t expand_key = 0; // the number that identifies the row for expanding and collapsing; 0: not expandable
    std::size_t step_count = 0;   // the number of steps in an expandable row
    bool steps_are_entries = false; // each step is a committed entry
    bool is_child = false;          // the row is one of the steps of an expanded row
    bool is_heartbeats = false;     // the row summarizes rounds of heartbeats
    std::uint64_t fold_key = 0; // of a line that stands for others, which are listed if ExpandedRows has it; 0: none
    bool is_in_story = false;   // the line is one of the events of an unfolded story
};

// The fold_key of the line that stands for the later events.
inline constexpr std::uint64_t kLaterEventsKey = ~std::uint64_t{0};

// The maximum number of rows to list up to the current time, and after it.
struct RowLimits {
    std::size_t before = 120;
    std::size_t after = 60;
};

// The view settings of the list.
struct EventListView {
    sim::Time now = 0;
    std::string_view language;  // the catalog's language code
    bool every_message = false; // list each moment with all its events, without grouping rows
    const history::ExpandedRows& expanded;
    RowLimits limits = {};
    bool paused = false;               // if true, even the minor events of the current moment are listed
    const sim::World* world = nullptr; // at `now`; stories need it
};

// Determines which rows the list has. Their texts stay the same as long as the plan does.
struct EventListPlan {
    history::Identity inputs_identity;
    history::RowsAround rows;
    std::vector<std::string> headings; // of the rows up to now; an empty string means no heading
    std::string language;
    bool every_message = false;
    bool has_stories = false;
    history::ExpandedRows expanded;
    sim::Time detailed_at = -1;    // all events at this time are listed below the current line; -1: none
    std::uint64_t event_count = 0; // set at the end of the known history, where more may still happen at the same time

    friend bool operator==(const EventListPlan&, const EventListPlan&) = default;
};

struct EventListData {
    std::vector<ListedEvent> rows; // the oldest first
    std::size_t past_count = 0;    // the number of rows up to the current time
    std::vector<ListedEvent> lines = {};
    std::size_t past_line_count = 0;
    std::size_t current_line = 0; // the past line that has the newest event; it need not be the last
};
struct EventListCache : Cached<EventListPlan, EventListData> {
    // What the plan was made from. Between two events, only the durations in its headings change.
    std::tuple<history::Identity, std::uint64_t, std::uint64_t, sim::Time, std::string, bool, bool,
               history::ExpandedRows, std::size_t, std::size_t>
        planned_for;
};

const EventListData& list_events(EventListCache& cache, const history::History& history, const EventListView& view,
                                 const render::Catalog& catalog);

} // namespace app
