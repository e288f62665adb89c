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

EventListPlan plan_event_list(const history::History& history, const EventListView& view,
                              const render::Catalog& catalog) {
    history::RowsAround rows;
    if (view.every_message) {
        rows = moments_around(history, view.now, view.limits);
    } else {
        rows =
            history::rows_around(history.highlights(), view.now, view.limits.before, view.limits.after, view.expanded);
    }
    // Without later rows, the later part of the current row is dropped too.
    if (view.limits.after == 0) rows.rows.resize(rows.past);

    EventListPlan plan{.inputs_identity = history.identity(),
                       .rows = std::move(rows),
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
        event.sentences = std::move(text.sentences);
        event.details = std::move(text.other_titles);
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
    } else {
        event.sentences = std::move(text.sentences);
        event.details = std::move(text.other_titles);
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

EventListData build_list(const history::History& history, const EventListPlan& plan, const sim::World* world,
                         const render::Catalog& catalog) {
    EventListData data{.rows = {}, .past_count = plan.rows.past};
    for (const history::EventRow& row : plan.rows.rows)
        data.rows.push_back(make_row(history, row, plan.every_message, catalog));
    for (std::size_t i = 0; i < plan.headings.size(); ++i)
        data.rows[i].heading = plan.headings[i];
    if (plan.has_stories) {
        add_story_lines(data, std::span(plan.rows.rows).first(data.past_count), history, *world, plan.expanded,
                        catalog);
    } else {
        for (std::size_t i = 0; i < data.past_count; ++i) {
            data.lines.push_back(data.rows[i]);
            data.current_line = i;
        }
    }
    data.past_line_count = data.lines.size();
    add_later_lines(data, plan.expanded, catalog);
    // Minor events are listed under the current line. If newer lines follow it, they would be out of order.
    if (plan.detailed_at < 0 || data.current_line + 1 != data.past_line_count) return data;
    for (const Sentence& sentence :
         text_of_moment(history, plan.detailed_at, /*include_minor=*/true, catalog).sentences)
        data.lines[data.current_line].details.push_back(seconds_text(sentence.at) + "  " + sentence.title);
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
    return cache.get(plan, [&] { return build_list(history, plan, view.world, catalog); });
}

} // namespace app
