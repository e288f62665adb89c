// The event list around the current time. It has rows and lines:
//
// * A row is one moment, or several in which nodes take the same step (raft/history/event_rows.h).
// * A line is what the Events tab shows. Usually it summarizes the rows of one story (event_stories.h), and a last line
//   unfolds the later events if they are known.
//
// There are no stories if the list shows every message, or if the run is an imported trace, which may omit any part of
// a story. Each row is then a line, under headings that summarize each period.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/cached.h"
#include "app/play/text/event_text.h"
#include "raft/history/event_rows.h"
#include "raft/history/history.h"
#include "render/scene/catalog.h"

namespace app {

// A row or a line of the list.
struct ListedEvent {
    enum class Weight { Quiet, Normal, Heavy };

    std::uint64_t id = 0;    // stable for the lifetime of the row
    sim::Time at = 0;        // the last time of a row, or since when the line of a story is true
    std::uint64_t event = 0; // the one at that time to which a click goes, and which "Why?" explains; 0: there is none
    std::string heading;     // of the period that starts with this row; may be empty
    std::vector<Sentence> sentences;
    std::vector<std::string> details; // other events at the same time
    bool always_shows_details = false;
    Weight weight = Weight::Normal;
    std::uint64_t expand_key = 0; // the number that identifies the row for expanding and collapsing; 0: not expandable
    std::size_t step_count = 0;   // the number of steps in an expandable row
    bool steps_are_entries = false; // each step is a committed entry
    bool is_child = false;          // the row is one of the steps of an expanded row
    bool is_heartbeats = false;     // the row summarizes rounds of heartbeats
    // Not 0 if the line summarizes other lines. Those are listed while ExpandedRows contains this key.
    std::uint64_t fold_key = 0;
    bool is_in_story = false; // the line is one of the events of an unfolded story
};

// The fold_key of the line that stands for the later events.
inline constexpr std::uint64_t kLaterEventsKey = ~std::uint64_t{0};

// The maximum number of rows to list up to the current time, and after it.
struct RowLimits {
    std::size_t before = 120;
    std::size_t after = 60;
    friend bool operator==(const RowLimits&, const RowLimits&) = default;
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
    // If the history ends before some actions of `now` (Session::past()), the later rows come from this one.
    const history::History* whole_history = nullptr;
};

// Determines which rows the list has. Their texts stay the same as long as the plan does.
struct EventListPlan {
    history::Identity inputs_identity;
    history::RowsAround rows;
    bool has_pending_row = false;      // the first later row has the actions of the current time that are still to come
    std::vector<std::string> headings; // of the rows up to now; an empty string means no heading
    std::string language;
    bool every_message = false;
    bool has_stories = false;
    history::ExpandedRows expanded;
    sim::Time detailed_at = -1;    // all events at this time are listed in a line of their own; -1: none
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

// What a plan is made from. Between two events, only the durations in its headings change.
struct EventListSource {
    history::Identity inputs_identity;
    std::uint64_t event_count = 0;
    std::uint64_t next_event = 0; // the number of the first event after the current time
    sim::Time time = 0;           // exact during a pause; otherwise it changes only as often as the headings must
    std::string language;
    bool every_message = false;
    bool paused = false;
    history::ExpandedRows expanded;
    RowLimits limits;
    friend bool operator==(const EventListSource&, const EventListSource&) = default;
};

struct EventListCache : Cached<EventListPlan, EventListData> {
    EventListSource planned_for;
};

const EventListData& list_events(EventListCache& cache, const history::History& history, const EventListView& view,
                                 const render::Catalog& catalog);

} // namespace app
