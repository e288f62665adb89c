#include "raft/history/event_rows.h"

#include <algorithm>

namespace history::inline abi {
namespace {

// Computes the rows and steps from one to the next.
struct Rows {
    const Highlights& highlights;
    const ExpandedRows& expanded;

    const SharedList<Highlight>& all() const { return highlights.all(); }
    std::size_t size() const { return all().size(); }

    // The row to which a highlight belongs.
    EventRow row_of(std::size_t highlight) const {
        const std::size_t row = all()[highlight].row;
        const std::size_t end = highlights.end_of_row(row);
        const bool replicates_load = all()[row].similar_step == SimilarStep::LoadReplication;
        if (end - row > 1 && expanded.contains(all()[row].number)) {
            if (replicates_load) return load_entry_row(highlight, row, end);
            const sim::Time at = all()[highlight].at;
            return {.from = at, .to = at, .first = highlight, .count = 1, .is_child = true};
        }
        return {.from = all()[row].at,
                .to = all()[end - 1].at,
                .first = row,
                .count = end - row,
                .open = end == size() && (replicates_load || all()[row].similar_step == SimilarStep::FutileElection)};
    }

    // One entry of a steady load: the highlights after a commit, up to and including the next commit.
    EventRow load_entry_row(std::size_t highlight, std::size_t row, std::size_t end) const {
        std::size_t first = highlight;
        while (first > row && !all()[first - 1].is(EventKind::Commit))
            --first;
        std::size_t last = highlight;
        while (last + 1 < end && !all()[last].is(EventKind::Commit))
            ++last;
        return {.from = all()[first].at,
                .to = all()[last].at,
                .first = first,
                .count = last + 1 - first,
                .is_child = true,
                .open = last + 1 == size() && !all()[last].is(EventKind::Commit)};
    }

    // The row of heartbeat rounds just before a highlight, or (for size()) at the end of what is known; nullopt if
    // there are too few rounds for a row.
    std::optional<EventRow> rounds_before(std::size_t highlight) const {
        const bool in_row = highlight > 0 && highlight < size() && all()[highlight].row == all()[highlight - 1].row;
        if (in_row) return std::nullopt;
        const sim::Time from = highlight == 0 ? -1 : all()[highlight - 1].at;
        const auto rounds = highlights.rounds_between(from, highlight == size() ? sim::kNever : all()[highlight].at);
        if (rounds.size() < kMinRoundsPerRow) return std::nullopt;
        return EventRow{.from = rounds[kMinRoundsPerRow - 1],
                        .to = rounds.back(),
                        .first = highlight,
                        .rounds = rounds.size(),
                        .open = highlight == size()};
    }

    std::optional<EventRow> next(const EventRow& row) const {
        const std::size_t after = row.first + row.count;
        if (row.count > 0) {
            if (auto rounds = rounds_before(after)) return rounds;
        }
        if (after == size()) return std::nullopt;
        return row_of(after);
    }

    std::optional<EventRow> previous(const EventRow& row) const {
        if (row.count > 0) {
            if (auto rounds = rounds_before(row.first)) return rounds;
        }
        if (row.first == 0) return std::nullopt;
        return row_of(row.first - 1);
    }

    // The last row that begins at or before a time.
    std::optional<EventRow> at(sim::Time now) const {
        const std::size_t after = highlights.first_after(now);
        const auto rounds = rounds_before(after);
        if (rounds && rounds->from <= now) return rounds;
        if (after == 0) return std::nullopt;
        return row_of(after - 1);
    }

    std::optional<EventRow> first() const {
        if (auto rounds = rounds_before(0)) return rounds;
        if (size() == 0) return std::nullopt;
        return row_of(0);
    }

    // The part of a row up to and including a time; the row must have begun by then.
    EventRow part_until(EventRow row, sim::Time now) const {
        if (row.to <= now) return row;
        if (row.count == 0) {
            const auto later = highlights.rounds_between(now, row.to + 1);
            row.rounds -= later.size();
            row.to = highlights.rounds_between(row.from - 1, now + 1).back();
        } else {
            row.count = highlights.first_after(now) - row.first;
            row.to = all()[row.first + row.count - 1].at;
        }
        return row;
    }

    // The part of a row after a time.
    EventRow part_after(EventRow row, sim::Time now) const {
        const EventRow before = part_until(row, now);
        if (row.count == 0) {
            row.rounds -= before.rounds;
            row.from = highlights.rounds_between(now, sim::kNever).front();
        } else {
            row.first += before.count;
            row.count -= before.count;
            row.from = all()[row.first].at;
        }
        return row;
    }
};

} // namespace

RowsAround rows_around(const Highlights& highlights, sim::Time now, std::size_t before, std::size_t after,
                       const ExpandedRows& expanded) {
    const Rows rows{highlights, expanded};
    RowsAround found;
    const std::optional<EventRow> current = rows.at(now);
    std::optional<EventRow> later = current ? rows.next(*current) : rows.first();
    if (current) {
        found.rows.push_back(rows.part_until(*current, now));
        for (auto row = rows.previous(*current); row && found.rows.size() < before; row = rows.previous(*row))
            found.rows.push_back(*row);
        std::ranges::reverse(found.rows);
        found.past = found.rows.size();
        if (current->to > now && !current->open) found.rows.push_back(rows.part_after(*current, now));
    }
    for (; later && found.rows.size() - found.past < after; later = rows.next(*later))
        found.rows.push_back(*later);
    return found;
}

std::optional<EventRow> row_after(const Highlights& highlights, sim::Time now, const ExpandedRows& expanded) {
    const Rows rows{highlights, expanded};
    const std::optional<EventRow> row = rows.at(now);
    if (!row) return rows.first();
    return row->to > now ? row : rows.next(*row);
}

std::optional<EventRow> row_before(const Highlights& highlights, sim::Time now, const ExpandedRows& expanded) {
    const Rows rows{highlights, expanded};
    const std::optional<EventRow> current = rows.at(now);
    if (current && (current->open || current->count == 0)) return rows.previous(*current);
    std::optional<EventRow> row = rows.at(now - 1);
    if (row && row->to >= now) row = rows.previous(*row);
    return row;
}

} // namespace history::inline abi
