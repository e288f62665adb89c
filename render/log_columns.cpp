#include "render/log_columns.h"

#include <algorithm>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/sim/logs.h"
#include "render/format.h"
#include "render/text_layout.h"

namespace render {

namespace {

constexpr float kMinCommandWidth = 2.8F; // in font sizes; ordinary commands get equally wide columns

const EntryTarget* entry_of(const sim::TextTarget& highlighted) {
    const auto* target = std::get_if<Target>(&highlighted);
    return target == nullptr ? nullptr : std::get_if<EntryTarget>(target);
}

// Returns the index that must be visible, or 0 if there is none. It is the selected or the first highlighted index or,
// while a whole log is highlighted, the first index at which logs conflict. The latter does not depend on which log is
// highlighted, so that the columns do not move while a lesson compares several logs.
raft::Index focused_index(const sim::World& world, const View& view) {
    if (const auto* selected = view.selected ? std::get_if<EntryTarget>(&*view.selected) : nullptr) {
        return selected->index;
    }
    raft::Index first = 0;
    bool is_comparing_logs = false;
    for (const sim::TextTarget& highlighted : view.highlighted) {
        const auto* part = std::get_if<PartTarget>(&highlighted);
        is_comparing_logs = is_comparing_logs || (part != nullptr && part->part == NodePart::Log);
        const EntryTarget* entry = entry_of(highlighted);
        if (entry != nullptr && (first == 0 || entry->index < first)) first = entry->index;
    }
    return first == 0 && is_comparing_logs ? sim::first_conflict(world) : first;
}

class ColumnLayout {
  public:
    ColumnLayout(const sim::World& world, const View& view, const LogColumnsOptions& options)
        : world_(world), view_(view), options_(options), newest_(newest_index(world)) {}

    std::vector<LogColumn> columns() const {
        if (newest_ == 0) return {};
        if (static_cast<float>(newest_) * options_.min_width <= options_.width) {
            for (const bool all_commands : {true, false}) {
                if (auto all = all_columns(all_commands)) return *all;
            }
        }
        return window();
    }

  private:
    // Calls `visit` for each entry at the index that no snapshot has replaced.
    template <class Visitor>
    void for_each_entry(raft::Index index, const Visitor& visit) const {
        for (const sim::Server& server : world_.servers) {
            const raft::Log& log = sim::log_of(server);
            if (sim::snapshot_of(server).last_index() < index && index <= log.last_index()) visit(log.at(index));
        }
    }

    bool needs_command(raft::Index index) const {
        bool is_configuration = false;
        for_each_entry(index, [&](const raft::Entry& entry) {
            is_configuration = is_configuration || entry.command.op == raft::Op::Members;
        });
        return is_configuration || std::ranges::any_of(view_.highlighted, [&](const sim::TextTarget& highlighted) {
                   const EntryTarget* entry = entry_of(highlighted);
                   return entry != nullptr && entry->index == index;
               });
    }

    // Returns the column at its minimum width, without a position.
    LogColumn measure(raft::Index index, bool shows_command) const {
        float width = options_.min_width;
        for_each_entry(index, [&](const raft::Entry& entry) {
            if (!shows_command) return;
            const float size = crisp_size(options_.command_size);
            const float command = text_width(short_command(entry.command), size, Weight::Bold);
            const float min_command = entry.command.op == raft::Op::Members ? 0 : kMinCommandWidth * size;
            width = std::max(width, std::max(command, min_command) + options_.command_padding);
        });
        return {.index = index, .x = 0, .width = width, .shows_command = shows_command};
    }

    void place(std::vector<LogColumn>& columns, float x) const {
        for (LogColumn& column : columns) {
            column.x = x;
            x += column.width + options_.gap;
        }
    }

    std::optional<std::vector<LogColumn>> all_columns(bool all_commands) const {
        std::vector<LogColumn> columns;
        float spare = options_.width + options_.gap;
        for (raft::Index index = 1; index <= newest_; ++index) {
            columns.push_back(measure(index, all_commands || needs_command(index)));
            spare -= columns.back().width + options_.gap;
        }
        if (spare < 0) return std::nullopt;
        const auto is_narrow = [&](const LogColumn& column) { return column.width < options_.max_width; };
        const float share = spare / std::max(1.0F, static_cast<float>(std::ranges::count_if(columns, is_narrow)));
        for (LogColumn& column : columns) {
            if (is_narrow(column)) column.width = std::min(column.width + share, options_.max_width);
        }
        place(columns, options_.x);
        return columns;
    }

    // The space for a number of hidden entries. It depends only on the number of digits.
    float count_width(raft::Index count) const {
        if (count == 0) return 0;
        const std::string widest =
            view_.catalog->fill("stage.more_entries", {{"count", std::string(std::to_string(count).size(), '0')}});
        return text_width(widest, crisp_size(options_.count_size), Weight::SemiBold) + 0.4F * options_.count_size;
    }

    // A column in a window is never narrower than its index, because the first columns no longer tell it.
    LogColumn measure_in_window(raft::Index index) const {
        LogColumn column = measure(index, needs_command(index));
        const float index_width = text_width(std::to_string(index), crisp_size(options_.count_size), Weight::Bold);
        column.width = std::max(column.width, index_width + 0.2F * options_.count_size);
        return column;
    }

    // The first index from which all entries up to the newest fit.
    raft::Index first_of_last_page() const {
        float used = measure_in_window(newest_).width;
        raft::Index first = newest_;
        for (; first > 1; --first) {
            used += measure_in_window(first - 1).width + options_.gap;
            if (used + count_width(first - 2) > options_.width) break;
        }
        return first;
    }

    std::vector<LogColumn> window_from(raft::Index first, bool is_last_page) const {
        const float before = count_width(first - 1);
        float spare = options_.width + options_.gap - before;
        std::vector<LogColumn> columns;
        for (raft::Index index = first; index <= newest_; ++index) {
            const LogColumn column = measure_in_window(index);
            spare -= column.width + options_.gap;
            if (spare < count_width(newest_ - index) && !is_last_page && !columns.empty()) break;
            columns.push_back(column);
        }
        // A single column may be wider than the whole space.
        const float max_width = options_.width - before - count_width(newest_ - first);
        columns.front().width = std::min(columns.front().width, std::max(max_width, options_.min_width));
        place(columns, options_.x + before);
        return columns;
    }

    std::vector<LogColumn> window() const {
        const raft::Index last_page = first_of_last_page();
        const auto from = [&](raft::Index first) {
            return window_from(std::min(first, last_page), first >= last_page);
        };
        if (options_.from > 0) return from(options_.from);
        const raft::Index focused = focused_index(world_, view_);
        if (focused == 0 || focused >= last_page) return from(last_page);
        // If there is space, also show the entry before the focused one, for comparison.
        constexpr std::size_t kMinColumnsForContext = 6;
        std::vector<LogColumn> columns = from(std::max<raft::Index>(1, focused - 1));
        return columns.size() >= kMinColumnsForContext ? columns : from(focused);
    }

    const sim::World& world_;
    const View& view_;
    const LogColumnsOptions& options_;
    raft::Index newest_;
};

} // namespace

raft::Index newest_index(const sim::World& world) {
    raft::Index newest = 0;
    for (const sim::Server& server : world.servers)
        newest = std::max(newest, sim::log_of(server).last_index());
    return newest;
}

std::vector<LogColumn> log_columns(const sim::World& world, const View& view, const LogColumnsOptions& options) {
    return ColumnLayout(world, view, options).columns();
}

} // namespace render
