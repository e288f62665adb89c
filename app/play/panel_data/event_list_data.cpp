#include "app/play/panel_data/event_list_data.h"

#include <algorithm>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/panel_data/event_stories.h"
#include "app/play/text/event_list_text.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// Returns the rows around `now`: one for each time at which an event happened.
history::RowsAround moments_around(const history::History& history, sim::Time now, const RowLimits& limits) {
    history::RowsAround found;
    const auto add = [&](sim::Time at) {
        if (found.rows.empty() || found.rows.back().to != at) found.rows.push_back({.from = at, .to = at, .count = 1});
    };
    const std::uint64_t next = history.first_event_at(now + 1);
    const history::EventRange before(history, 1, next);
    for (auto event = before.end(); event != before.begin() && found.rows.size() <= limits.before;) {
        --event;
        add((*event).record.at);
    }
    if (found.rows.size() > limits.before) found.rows.pop_back();
    std::ranges::reverse(found.rows);
    found.past = found.rows.size();
    for (const auto& [page, record] : history::EventRange(history, next, history.event_count() + 1)) {
        add(record.at);
        if (found.rows.size() > found.past + limits.after) {
            found.rows.pop_back();
            break;
        }
    }
    return found;
}

// Returns a heading for each past row: the leadership if the row is the first of its period, else empty.
std::vector<std::string> headings_of(const history::History& history, const history::RowsAround& rows, sim::Time now,
                                     const render::Catalog& catalog) {
    const history::Highlights& highlights = history.highlights();
    const int nodes = history.newest_world().node_count();
    std::vector<std::string> headings(rows.past);
    std::optional<std::size_t> previous_period;
    for (std::size_t i = 0; i < rows.past; ++i) {
        const std::size_t period = highlights.periods().index_at(rows.rows[i].from);
        if (period != previous_period) headings[i] = leadership_text(highlights, period, now, nodes, catalog);
        previous_period = period;
    }
    return headings;
}

bool has_stories(const EventListView& view) {
    return !view.every_message && view.world != nullptr && sim::Capabilities(*view.world).knows_all_events();
}

history::RowsAround rows_of(const history::History& history, const EventListView& view) {
    if (view.every_message) return moments_around(history, view.now, view.limits);
    return history::rows_around(history.highlights(), view.now, view.limits.before, view.limits.after, view.expanded);
}

// Appends the row of the current time once more, for its actions that are still to come, and then the later rows.
void add_pending_rows(history::RowsAround& rows, const history::History& whole, const EventListView& view) {
    rows.rows.push_back({.from = view.now, .to = view.now, .count = 1});
    const history::RowsAround all = rows_of(whole, view);
    rows.rows.insert(rows.rows.end(), all.rows.begin() + static_cast<std::ptrdiff_t>(all.past), all.rows.end());
    rows.rows.resize(std::min(rows.rows.size(), rows.past + view.limits.after));
}

EventListPlan plan_event_list(const history::History& history, const EventListView& view,
                              const render::Catalog& catalog) {
    history::RowsAround rows = rows_of(history, view);
    // Without later rows, the later part of the current row is dropped too.
    if (view.limits.after == 0) rows.rows.resize(rows.past);
    const bool has_pending_row =
        view.limits.after > 0 && view.whole_history != nullptr && view.whole_history != &history;
    if (has_pending_row) add_pending_rows(rows, *view.whole_history, view);

    EventListPlan plan{.inputs_identity = history.identity(),
                       .rows = std::move(rows),
                       .has_pending_row = has_pending_row,
                       .headings = {},
                       .language = std::string(view.language),
                       .every_message = view.every_message,
                       .has_stories = has_stories(view),
                       .expanded = view.expanded};
    if (!plan.has_stories) plan.headings = headings_of(history, plan.rows, view.now, catalog);

    // A run that is paused between two rows lists the minor events of that moment.
    const bool shows_details = view.paused && !view.every_message && plan.rows.past > 0;
    if (shows_details && plan.rows.rows[plan.rows.past - 1].to != view.now) plan.detailed_at = view.now;
    // More events may still be added at the last known time, so a plan that lists it depends on their number.
    const bool at_end = !plan.rows.rows.empty() && plan.rows.rows.back().to == history.known_until();
    if (at_end || plan.detailed_at == history.known_until()) plan.event_count = history.event_count();
    return plan;
}

// A row of heartbeats may begin at the same time as another row, so it gets an odd id, and all others get even ones.
std::uint64_t listed_row_id(const history::EventRow& row) {
    const bool is_heartbeats = row.count == 0;
    return 2 * static_cast<std::uint64_t>(row.from) + (is_heartbeats ? 1 : 0);
}

// Makes a row for one moment, or a part of it, from these sentences.
void set_sentences(ListedEvent& row, std::vector<Sentence> sentences) {
    row.sentences = std::move(sentences);
    row.details = other_titles_of(row.sentences);
    if (!row.sentences.empty()) row.event = row.sentences.back().number;
}

ListedEvent make_row(const history::History& history, const history::EventRow& row, bool every_message,
                     const render::Catalog& catalog) {
    ListedEvent event{.id = listed_row_id(row), .at = row.to, .is_heartbeats = row.count == 0};
    if (event.is_heartbeats) {
        event.sentences = {sentence_of_rounds(row, catalog)};
        event.weight = ListedEvent::Weight::Quiet;
        return event;
    }
    event.always_shows_details = every_message;
    if (every_message) {
        MomentText text = text_of_moment(history, row.from, /*include_minor=*/true, catalog);
        event.weight = text.has_input ? ListedEvent::Weight::Heavy : ListedEvent::Weight::Normal;
        set_sentences(event, std::move(text.sentences));
        return event;
    }
    const history::Highlights& highlights = history.highlights();
    const history::Highlight& first = highlights.all()[row.first];
    const bool replicates_load = first.similar_step == history::SimilarStep::LoadReplication;
    const bool is_load_entry = replicates_load && row.is_child; // its text is that of its commit, at `row.to`
    MomentText text = text_of_moment(history, is_load_entry ? row.to : row.from, /*include_minor=*/false, catalog);
    event.weight = text.has_input ? ListedEvent::Weight::Heavy : ListedEvent::Weight::Normal;
    if (row.count > 1 && !is_load_entry) {
        event.sentences = {sentence_of_grouped_row(history, row, text, catalog)};
        event.event = highlights.all()[row.first + row.count - 1].number;
    } else {
        set_sentences(event, std::move(text.sentences));
    }
    if ((first.is(history::EventKind::Commit) && !replicates_load) || first.wins_election)
        event.weight = ListedEvent::Weight::Heavy;
    if (row.count > 1 || row.is_child) {
        event.step_count = replicates_load ? highlights.committed_between(first.row, row.first + row.count)
                                           : highlights.end_of_row(first.row) - first.row;
        if (event.step_count > 0 || row.is_child) event.expand_key = highlights.all()[first.row].number;
        event.steps_are_entries = replicates_load;
        event.is_child = row.is_child;
    }
    return event;
}

// Later events would give away what a class is asked to predict, so they are folded.
void add_later_lines(EventListData& data, const history::ExpandedRows& expanded, const render::Catalog& catalog) {
    if (data.rows.size() == data.past_count) return;
    data.lines.push_back({.id = kLaterEventsKey,
                          .sentences = {{.title = std::string(catalog.get("panel.still_to_come"))}},
                          .weight = ListedEvent::Weight::Quiet,
                          .fold_key = kLaterEventsKey});
    if (!expanded.contains(kLaterEventsKey)) return;
    for (std::size_t i = data.past_count; i < data.rows.size(); ++i)
        data.lines.push_back(data.rows[i]);
}

// Returns the row of what the actions that are still to come add to this time.
ListedEvent pending_row(const history::History& past, const history::History& whole, bool every_message,
                        const render::Catalog& catalog) {
    const sim::Time now = past.known_until();
    std::vector<Sentence> sentences = text_of_moment(whole, now, /*include_minor=*/true, catalog).sentences;
    std::erase_if(sentences, [&](const Sentence& sentence) {
        const auto [page, record] = whole.event(sentence.number);
        const bool is_listed =
            every_message || record.kind == history::Record::Kind::Input || !history::is_minor(page, record);
        return sentence.number <= past.event_count() || !is_listed;
    });
    // No row of heartbeats begins at the time of an action, so its id is free.
    ListedEvent row{.id = listed_row_id({.from = now}), .at = now, .weight = ListedEvent::Weight::Heavy};
    set_sentences(row, std::move(sentences));
    return row;
}

// The events of a moment without a row get a line while the run is paused there.
void add_line_of_minor_events(EventListData& data, const history::History& history, sim::Time at,
                              const render::Catalog& catalog) {
    ListedEvent line{.id = listed_row_id({.from = at, .count = 1}), .at = at, .weight = ListedEvent::Weight::Quiet};
    set_sentences(line, text_of_moment(history, at, /*include_minor=*/true, catalog).sentences);
    if (line.sentences.empty()) return;
    for (Sentence& sentence : line.sentences) {
        sentence.detail.clear();
        sentence.citation.clear();
    }
    line.details.clear();
    data.current_line = data.lines.size();
    data.lines.push_back(std::move(line));
}

EventListData build_list(const history::History& history, const EventListPlan& plan, const EventListView& view,
                         const render::Catalog& catalog) {
    EventListData data{.rows = {}, .past_count = plan.rows.past};
    for (const history::EventRow& row : plan.rows.rows) {
        if (!plan.has_pending_row || data.rows.size() < data.past_count) {
            data.rows.push_back(make_row(history, row, plan.every_message, catalog));
        } else if (data.rows.size() == data.past_count) {
            data.rows.push_back(pending_row(history, *view.whole_history, plan.every_message, catalog));
        } else {
            data.rows.push_back(make_row(*view.whole_history, row, plan.every_message, catalog));
        }
    }
    for (std::size_t i = 0; i < plan.headings.size(); ++i)
        data.rows[i].heading = plan.headings[i];
    if (plan.has_stories) {
        add_story_lines(data, std::span(plan.rows.rows).first(data.past_count), history, *view.world, plan.expanded,
                        catalog);
    } else {
        for (std::size_t i = 0; i < data.past_count; ++i) {
            data.lines.push_back(data.rows[i]);
            data.current_line = i;
        }
    }
    if (plan.detailed_at >= 0) add_line_of_minor_events(data, history, plan.detailed_at, catalog);
    data.past_line_count = data.lines.size();
    add_later_lines(data, plan.expanded, catalog);
    return data;
}

} // namespace

const EventListData& list_events(EventListCache& cache, const history::History& history, const EventListView& view,
                                 const render::Catalog& catalog) {
    constexpr sim::Time kHeadingInterval = 10 * sim::kMillisecond;
    const sim::Time heading_time = has_stories(view) ? 0 : view.now / kHeadingInterval; // stories have no headings
    EventListSource source{.inputs_identity = history.identity(),
                           .event_count = history.event_count(),
                           .next_event = history.first_event_at(view.now + 1),
                           .time = view.paused ? view.now : heading_time,
                           .language = std::string(view.language),
                           .every_message = view.every_message,
                           .paused = view.paused,
                           .expanded = view.expanded,
                           .limits = view.limits};
    if (source == cache.planned_for) return cache.value();
    cache.planned_for = std::move(source);
    EventListPlan plan = plan_event_list(history, view, catalog);
    return cache.get(plan, [&] { return build_list(history, plan, view, catalog); });
}

} // namespace app
