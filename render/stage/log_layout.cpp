#include "render/stage/log_layout.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "raft/sim/logs.h"
#include "render/format.h"
#include "render/log_columns.h"
#include "render/stage/canvas.h"
#include "render/stage/entry_picture.h"
#include "render/stage/tally_picture.h"
#include "render/text_layout.h"

namespace render {

namespace {

constexpr float kGap = 0.25F;        // em, between entries in the full form and next to the numbers of hidden ones
constexpr float kCompactGap = 0.06F; // em

constexpr float kShrunkWidth = 1.15F; // em, of an entry without its command in the full form
// The widths to try: the first with which all logs fit is used, the last if none does.
constexpr std::array kCompactWidths{1.9F, 1.6F, 1.4F, 1.2F, 1.05F, 0.92F}; // em

raft::Index log_start_of(const sim::Server& server) {
    return std::max<raft::Index>(1, sim::snapshot_of(server).last_index());
}

// Returns the width of an entry in the full form: enough for its command, and for the index and term below it. A
// snapshot needs the width of its value and of the range of entries that it covers.
float full_width(const StageCanvas& canvas, const sim::Server& server, raft::Index index) {
    constexpr float kPadding = 0.55F; // em
    const raft::Entry& entry = log_of(server).at(index);
    const raft::Snapshot& snapshot = sim::snapshot_of(server);
    const bool is_snapshot = index == snapshot.last_index();
    const float size = crisp_size(canvas.em(kNormalText * canvas.layout.lines.entry_text_scale));
    const float command_width = text_width(
        is_snapshot ? snapshot_text(canvas.world, snapshot) + "  " : short_command(entry.command), size, Weight::Bold);
    const float caption_width =
        text_width(is_snapshot ? covered_text(index) : std::to_string(index) + "·t" + std::to_string(entry.term),
                   crisp_size(small_text_size(canvas)), Weight::Regular);
    return std::max(command_width + canvas.em(kPadding), caption_width + canvas.em(0.1F));
}

float shrunk_width(const StageCanvas& canvas, const sim::Server& server, raft::Index index) {
    const std::string widest = std::to_string(std::max<std::uint64_t>(index, log_of(server).term_at(index)));
    const float width = text_width(widest, crisp_size(canvas.em(kNormalText)), Weight::Bold) + canvas.em(0.2F);
    return std::max(width, canvas.em(kShrunkWidth));
}

// Returns the number of compact entries that fit in the given width.
std::size_t fitting_count(const LogLayout& layout, float pixels) {
    return static_cast<std::size_t>(std::max(0.0F, (pixels + layout.gap) / (layout.entry_width + layout.gap)));
}

float counter_width(const StageCanvas& canvas, const std::string& text) {
    return text_width(text, crisp_size(small_text_size(canvas)), Weight::SemiBold) + 2 * canvas.em(kGap);
}

// The newest entries in the full form, as many as fit, but at least one.
LogWindow newest_full_window(const StageCanvas& canvas, const sim::Server& server, float gap, float available_width) {
    const raft::Index last = log_of(server).last_index();
    LogWindow window{.log_start = log_start_of(server), .first = std::max<raft::Index>(last, 1), .widths = {}};
    float used = 0;
    for (raft::Index i = last; i >= window.log_start; --i) {
        const float width = full_width(canvas, server, i) + (window.widths.empty() ? 0 : gap);
        const float leading_width =
            i == window.log_start ? 0 : counter_width(canvas, earlier_entries_text(canvas, i - 1));
        if (!window.widths.empty() && used + width + leading_width > available_width) break;
        used += width;
        window.widths.insert(window.widths.begin(), full_width(canvas, server, i));
        window.first = i;
    }
    if (window.earlier_count() > 0 && last > 0)
        window.leading_width = counter_width(canvas, earlier_entries_text(canvas, window.earlier_count()));
    window.visible_count = window.widths.size();
    return window;
}

LogWindow newest_compact_window(const StageCanvas& canvas, const LogLayout& layout, raft::Index log_start,
                                raft::Index last, float available_width) {
    const std::size_t count = last + 1 - std::min(log_start, last + 1);
    LogWindow window{.log_start = log_start, .first = log_start, .visible_count = count};
    if (fitting_count(layout, available_width) >= count) return window;
    window.leading_width = counter_width(canvas, earlier_entries_text(canvas, last));
    window.visible_count =
        std::clamp<std::size_t>(fitting_count(layout, available_width - window.leading_width), 1, count);
    window.first = last - window.visible_count + 1;
    return window;
}

// Returns the newest entries, or an earlier window that contains the focused entries. If these do not all fit, the
// window contains the last of them.
LogWindow window_containing(const StageCanvas& canvas, const LogLayout& layout, raft::Index log_start, raft::Index last,
                            float available_width, std::optional<EntryRange> focused) {
    LogWindow newest = newest_compact_window(canvas, layout, log_start, last, available_width);
    if (!focused || focused->first >= newest.first) return newest;
    LogWindow window = newest;
    window.trailing_width = counter_width(canvas, later_entries_text(canvas, last));
    window.visible_count =
        std::max<std::size_t>(fitting_count(layout, available_width - window.leading_width - window.trailing_width), 1);
    window.first =
        std::max(focused->first, focused->last - std::min<raft::Index>(focused->last, window.visible_count) + 1);
    if (window.first == log_start) {
        window.leading_width = 0;
        window.visible_count = std::max<std::size_t>(fitting_count(layout, available_width - window.trailing_width), 1);
    }
    window.later_count = last - (window.first + window.visible_count - 1);
    return window.later_count == 0 ? newest : window;
}

// Makes equal logs look equal: if one log shows only its newest entries, the others omit the same older entries.
void align_window_starts(const StageCanvas& canvas, LogLayout& layout) {
    raft::Index first = 1;
    for (const LogWindow& window : layout.windows) {
        if (window.earlier_count() > 0) first = std::max(first, window.first);
    }
    for (LogWindow& window : layout.windows) {
        while (window.first < first && window.visible_count > 1) {
            window.widths.erase(window.widths.begin());
            ++window.first;
            --window.visible_count;
            window.leading_width = counter_width(canvas, earlier_entries_text(canvas, window.earlier_count()));
        }
    }
}

// Returns the layout that shows all entries and as many commands as possible, or nullopt if there is none.
std::optional<LogLayout> unfolded_layout(const StageCanvas& canvas) {
    const raft::Index newest = newest_index(canvas.world);
    for (std::size_t i = 0; i < canvas.layout.nodes.size(); ++i) {
        const sim::Server& server = canvas.world.servers[i];
        const auto count = static_cast<float>(sim::count_entries(log_of(server), sim::snapshot_of(server)));
        if (count * canvas.em(kShrunkWidth) > canvas.layout.nodes[i].label.width) return std::nullopt;
    }
    LogLayout layout{.gap = canvas.em(kGap), .windows = {}};
    for (std::size_t i = 0; i < canvas.layout.nodes.size();) {
        const auto node = static_cast<raft::NodeId>(i);
        const sim::Server& server = canvas.world.servers[i];
        const raft::Index last = log_of(server).last_index();
        LogWindow window{.log_start = log_start_of(server), .first = log_start_of(server), .widths = {}};
        for (raft::Index index = window.first; index <= last; ++index) {
            window.widths.push_back(layout.shows_command(canvas, {node, index}) ? full_width(canvas, server, index)
                                                                                : shrunk_width(canvas, server, index));
        }
        window.visible_count = window.widths.size();
        if (layout.width(window) <= canvas.layout.nodes[i].label.width) {
            layout.windows.push_back(std::move(window));
            ++i;
            continue;
        }
        // Shrink the entries at one more index in all logs, so that equal logs look equal.
        layout.commands_from = std::max(layout.commands_from, window.first) + 1;
        if (layout.commands_from > std::min(newest, last + 1)) return std::nullopt;
        layout.windows.clear();
        i = 0;
    }
    return layout;
}

bool hides_important_entry(const StageCanvas& canvas, const LogLayout& full) {
    raft::Index first = 1; // from this index on, all logs are visible
    bool is_comparing_logs = false;
    for (std::size_t i = 0; i < full.windows.size(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const LogWindow& window = full.windows[i];
        is_comparing_logs = is_comparing_logs || canvas.is_highlighted(node, NodePart::Log);
        if (window.earlier_count() == 0) continue;
        const std::optional<EntryRange> focused = focused_entries(canvas, node);
        if (focused && focused->first < window.first) return true;
        first = std::max(first, window.first);
    }
    if (first == 1 || is_comparing_logs) return first > 1;
    const raft::Index conflict = sim::first_conflict(canvas.world);
    return conflict > 0 && conflict < first;
}

float compact_width(const StageCanvas& canvas) {
    raft::Term max_term = 0;
    for (const sim::Server& server : canvas.world.servers)
        max_term = std::max(max_term, log_of(server).last_term());
    const float term_width = text_width(std::to_string(max_term), crisp_size(canvas.em(kNormalText)), Weight::Bold);
    const float min_width = std::max(canvas.em(kCompactWidths.back()), term_width + canvas.em(0.2F));
    const auto shows_all = [&](float cell_width) {
        const LogLayout layout{
            .compact = true, .entry_width = cell_width, .gap = canvas.em(kCompactGap), .windows = {}};
        for (std::size_t i = 0; i < canvas.layout.nodes.size(); ++i) {
            const sim::Server& server = canvas.world.servers[i];
            const raft::Index last = log_of(server).last_index();
            if (fitting_count(layout, canvas.layout.nodes[i].label.width) + log_start_of(server) < last + 1)
                return false;
        }
        return true;
    };
    for (const float cell_width : kCompactWidths) {
        if (canvas.em(cell_width) > min_width && shows_all(canvas.em(cell_width))) return canvas.em(cell_width);
    }
    return min_width;
}

} // namespace

std::string earlier_entries_text(const StageCanvas& canvas, std::size_t count) {
    return canvas.catalog.fill("stage.more_entries", {{"count", std::to_string(count)}});
}

std::string later_entries_text(const StageCanvas& canvas, std::size_t count) {
    return canvas.catalog.fill("stage.later_entries", {{"count", std::to_string(count)}});
}

std::optional<EntryRange> focused_entries(const StageCanvas& canvas, raft::NodeId node) {
    std::optional<EntryRange> focused;
    const auto include = [&](const Target& target) {
        const auto* entry = std::get_if<EntryTarget>(&target);
        const raft::Index last = log_of(canvas.world.servers[node]).last_index();
        const raft::Index log_start = log_start_of(canvas.world.servers[node]);
        if (entry == nullptr || entry->node != node || entry->index < log_start || entry->index > last) return;
        if (!focused) focused = EntryRange{entry->index, entry->index};
        focused = EntryRange{std::min(focused->first, entry->index), std::max(focused->last, entry->index)};
    };
    for (const auto& highlighted : canvas.view.highlighted) {
        if (const auto* target = std::get_if<Target>(&highlighted)) include(*target);
    }
    if (canvas.view.selected) include(*canvas.view.selected);
    return focused;
}

bool LogLayout::shows_command(const StageCanvas& canvas, const EntryTarget& entry) const {
    if (compact) return false;
    const sim::Server& server = canvas.world.servers[entry.node];
    return entry.index >= commands_from || entry.index == sim::snapshot_of(server).last_index() ||
           log_of(server).at(entry.index).command.op == raft::Op::Members || canvas.is_highlighted(entry) ||
           has_tally(canvas, entry.node, entry.index);
}

float LogLayout::width_of(const LogWindow& window, raft::Index index) const {
    return compact ? entry_width : window.widths[index - window.first];
}

float LogLayout::left_of(const LogWindow& window, raft::Index index) const {
    if (compact) return static_cast<float>(index - window.first) * (entry_width + gap);
    float left = 0;
    for (raft::Index i = window.first; i < index; ++i)
        left += width_of(window, i) + gap;
    return left;
}

float LogLayout::width(const LogWindow& window) const {
    return window.leading_width + left_of(window, window.first + window.visible_count) - gap + window.trailing_width;
}

LogLayout layout_logs(const StageCanvas& canvas) {
    if (std::optional<LogLayout> unfolded = unfolded_layout(canvas)) return std::move(*unfolded);
    LogLayout layout{.compact = false, .gap = canvas.em(kGap), .windows = {}};
    const auto available_width = [&](std::size_t node) { return canvas.layout.nodes[node].label.width; };
    const auto last = [&](std::size_t node) { return log_of(canvas.world.servers[node]).last_index(); };
    const std::size_t nodes = canvas.layout.nodes.size();
    for (std::size_t i = 0; i < nodes; ++i)
        layout.windows.push_back(newest_full_window(canvas, canvas.world.servers[i], layout.gap, available_width(i)));
    align_window_starts(canvas, layout);
    if (!hides_important_entry(canvas, layout)) return layout;

    layout = {.compact = true, .entry_width = compact_width(canvas), .gap = canvas.em(kCompactGap), .windows = {}};
    for (std::size_t i = 0; i < nodes; ++i) {
        const std::optional<EntryRange> focused = focused_entries(canvas, static_cast<raft::NodeId>(i));
        const raft::Index log_start = log_start_of(canvas.world.servers[i]);
        layout.windows.push_back(window_containing(canvas, layout, log_start, last(i), available_width(i), focused));
    }
    return layout;
}

} // namespace render
