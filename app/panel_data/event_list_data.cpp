#include "app/panel_data/event_list_data.h"

#include <algorithm>
#include <utility>

#include "app/text/event_group_text.h"
#include "app/text/leadership_text.h"
#include "app/text/moment_text.h"
#include "app/text/short_text.h"

namespace app {
namespace {

// Every moment at which anything happened is a row.
sim::RowsAround moments_around(const sim::History& history, sim::Time now, const Reach& reach) {
    sim::RowsAround found;
    const auto add = [&](sim::Time at) {
        if (found.rows.empty() || found.rows.back().to != at) found.rows.push_back({.from = at, .to = at, .count = 1});
    };
    const std::uint64_t next = history.first_event_at(now + 1);
    const sim::EventRange before(history, 1, next);
    for (auto event = before.end(); event != before.begin() && found.rows.size() <= reach.before;)
        add((*--event).record.at);
    if (found.rows.size() > reach.before) found.rows.pop_back();
    std::ranges::reverse(found.rows);
    found.past = found.rows.size();
    for (const auto& [page, record] : sim::EventRange(history, next, history.event_count() + 1)) {
        add(record.at);
        if (found.rows.size() > found.past + reach.after) {
            found.rows.pop_back();
            break;
        }
    }
    return found;
}

// A period without a row says nothing that its neighbours do not say.
std::vector<std::string> headings_of(const sim::History& history, const sim::RowsAround& rows, sim::Time now,
                                     const render::Words& words) {
    const sim::Highlights& highlights = history.highlights();
    const int nodes = history.newest_world().node_count();
    std::vector<std::string> headings(rows.past);
    std::optional<std::size_t> last;
    for (std::size_t i = 0; i < rows.past; ++i) {
        const std::size_t period = highlights.periods().at(rows.rows[i].from);
        if (period != last) headings[i] = leadership_text(highlights, period, now, nodes, words);
        last = period;
    }
    return headings;
}

EventListPlan plan(const sim::History& history, const EventListView& view, const render::Words& words) {
    EventListPlan plan{.line = history.identity(),
                       .rows = view.every_message ? moments_around(history, view.now, view.reach)
                                                  : sim::rows_around(history.highlights(), view.now, view.reach.before,
                                                                     view.reach.after, view.unfolded),
                       .headings = {},
                       .language = std::string(view.language),
                       .every_message = view.every_message};
    plan.headings = headings_of(history, plan.rows, view.now, words);
    const bool tells_more = view.stands && !view.every_message && plan.rows.past > 0;
    if (tells_more && plan.rows.rows[plan.rows.past - 1].to != view.now) plan.told_at = view.now;
    const bool at_end = !plan.rows.rows.empty() && plan.rows.rows.back().to == history.known_until();
    if (at_end || plan.told_at == history.known_until()) plan.newest = history.event_count();
    return plan;
}

ListedEvent listed(const sim::History& history, const sim::EventRow& row, bool every_message,
                   const render::Words& words) {
    ListedEvent event{.at = row.to};
    if (row.count == 0) {
        event.id = 2 * static_cast<std::uint64_t>(row.from) + 1;
        event.said = {sentence_of_rounds(row, words)};
        event.weight = ListedEvent::Weight::Quiet;
        event.rounds = true;
        return event;
    }
    event.id = 2 * static_cast<std::uint64_t>(row.from);
    event.tells_all = every_message;
    if (every_message) {
        MomentText text = text_of_moment(history, row.from, true, words);
        event.weight = text.has_input ? ListedEvent::Weight::Heavy : ListedEvent::Weight::Normal;
        event.said = std::move(text.said);
        event.also = std::move(text.also);
        return event;
    }
    const sim::Highlights& highlights = history.highlights();
    const sim::Highlight& first = highlights.all()[row.first];
    const bool serves_load = first.alike == sim::SimilarStep::LoadReplication;
    const bool is_entry = serves_load && row.part_of_row; // its commit says what came of it
    MomentText text = text_of_moment(history, is_entry ? row.to : row.from, false, words);
    event.weight = text.has_input ? ListedEvent::Weight::Heavy : ListedEvent::Weight::Normal;
    if (row.count > 1 && !is_entry) {
        event.said = {sentence_of_group(highlights, row, text, words)};
    } else {
        event.said = std::move(text.said);
        event.also = std::move(text.also);
    }
    if ((first.is(sim::EventKind::Commit) && !serves_load) || first.wins) event.weight = ListedEvent::Weight::Heavy;
    if (row.count > 1 || row.part_of_row) {
        event.steps = serves_load ? highlights.committed_between(first.row, row.first + row.count)
                                  : highlights.end_of_row(first.row) - first.row;
        if (event.steps > 0 || row.part_of_row) event.folds = highlights.all()[first.row].number;
        event.of_entries = serves_load;
        event.unfolded = row.part_of_row;
    }
    return event;
}

EventListData list(const sim::History& history, const EventListPlan& plan, const render::Words& words) {
    EventListData data{.rows = {}, .past = plan.rows.past};
    for (const sim::EventRow& row : plan.rows.rows)
        data.rows.push_back(listed(history, row, plan.every_message, words));
    for (std::size_t i = 0; i < plan.headings.size(); ++i)
        data.rows[i].heading = plan.headings[i];
    if (plan.told_at < 0) return data;
    for (const Sentence& said : text_of_moment(history, plan.told_at, true, words).said)
        data.rows[data.past - 1].also.push_back(seconds_text(said.at) + "  " + said.title);
    return data;
}

} // namespace

const EventListData& list_events(EventListCache& cache, const sim::History& history, const EventListView& view,
                                 const render::Words& words) {
    EventListPlan rows = plan(history, view, words);
    return cache.get(rows, [&] { return list(history, rows, words); });
}

} // namespace app
