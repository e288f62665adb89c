#include "render/logs/log_row.h"

#include <algorithm>
#include <utility>

#include "raft/sim/capabilities.h"
#include "render/scene/emphasis.h"
#include "render/scene/format.h"

namespace render {
namespace {

// Returns the selected or the first highlighted index or, while a whole log is highlighted, the first index at which
// logs conflict. It is the same for all logs, so that they can be compared.
raft::Index focused_index(const sim::World& world, const View& view) {
    if (const auto* selected = view.selected ? std::get_if<EntryTarget>(&*view.selected) : nullptr)
        return selected->index;
    raft::Index first = 0;
    for (const sim::TextTarget& highlighted : view.highlighted) {
        const auto* entry = std::get_if<EntryTarget>(std::get_if<Target>(&highlighted));
        if (entry != nullptr && (first == 0 || entry->index < first)) first = entry->index;
    }
    return first == 0 && highlights_logs(view) ? sim::first_conflict(world) : first;
}

// Returns the opacity of entries that a log has lost at this time. They fade with simulated time alone, so that a
// change of speed cannot bring them back. In a lesson they stay for as long as its steps show that change.
float opacity_of_removed(const sim::World& world, const View& view, sim::Time removed_at) {
    constexpr sim::Time kVisibleTime = 100 * sim::kMillisecond;
    constexpr sim::Time kFadeTime = 30 * sim::kMillisecond; // the last part of kVisibleTime
    if (view.step) return removed_at >= view.step->changes_since ? 1 : 0;
    const sim::Time time_left = std::clamp<sim::Time>(removed_at + kVisibleTime - world.now, 0, kFadeTime);
    return static_cast<float>(time_left) / kFadeTime;
}

LogRow::Removed removed_entries(const sim::World& world, const View& view, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    const sim::RecentRemoval& removal = server.recent.removal;
    const float opacity = opacity_of_removed(world, view, removal.at);
    if (removal.first == 0 || opacity <= 0) return {};
    const raft::Log& log = sim::log_of(server);
    const bool is_restored = removal.first <= log.last_index() && log.at(removal.first) == removal.entries.entries()[0];
    if (is_restored) return {};
    const auto entry_at = [&removal, &world](raft::Index index) {
        return symbol_of(removal.entries.entries()[index - removal.first], world.config.names,
                         index <= removal.commit_index ? EntryBorder::Solid : EntryBorder::Dashed);
    };
    return {.first = removal.first,
            .last = removal.first + removal.entries.size() - 1,
            .entry_at = entry_at,
            .fall = view.motion ? effect_progress(view, world.now, removal.at) : 1,
            .opacity = opacity,
            .is_dimmed = !is_emphasized(view, world, NodeTarget{node}),
            .is_overwritten = removal.first <= log.last_index() && removal.at > server.up_since};
}

LogCell cell_of(const sim::World& world, const View& view, const sim::AuthoritativeLog& logs,
                const EntryTarget& target) {
    const sim::Server& server = world.servers[target.node];
    const raft::Index index = target.index;
    LogCell cell{.entry = symbol_of(sim::log_of(server).at(index), world.config.names, border_of(world, logs, target)),
                 .is_dimmed = !is_emphasized(view, world, target),
                 .has_halo = has_halo(view, world, target)};
    if (const sim::RecentCommit& commit = server.recent.commit; commit.first <= index && index <= commit.last)
        cell.entry.flash = 1 - effect_progress(view, world.now, commit.at, kCommitDuration);
    if (is_highlighted(view, target)) cell.need = CommandNeed::Preferred;
    const bool is_named_by_violation = std::ranges::any_of(view.violation.facts, [&](const ViolationMarks::Fact& fact) {
        return contains_words(fact.text, cell.entry.command);
    });
    if (cell.entry.is_configuration || is_named_by_violation || view.is_about(cell.entry.command))
        cell.need = CommandNeed::Required;
    if (!view.step && logs.differs(target.node, index)) cell.underline = view.theme->trouble;
    return cell;
}

// Implements LogRow::cell_at. It caches the cells, because each is needed several times: to try out widths, to draw it
// and to draw its markers.
class CellSource {
  public:
    CellSource(const sim::World& world, const View& view, raft::NodeId node)
        : world_(world), view_(view), logs_(world), node_(node) {}

    const LogCell& operator()(raft::Index index) {
        if (cells_.empty()) cells_.resize(std::min(kMaxCells, sim::log_of(world_.servers[node_]).last_index()));
        auto& [cached_index, cell] = cells_[index % cells_.size()];
        if (cached_index != index) {
            cached_index = index;
            cell = cell_of(world_, view_, logs_, {node_, index});
        }
        return cell;
    }

  private:
    static constexpr raft::Index kMaxCells = 32; // as many as a wide table shows

    const sim::World& world_;
    const View& view_;
    sim::AuthoritativeLog logs_;
    raft::NodeId node_;
    std::vector<std::pair<raft::Index, LogCell>> cells_; // an index is cached at `index % size()`
};

} // namespace

LogRow log_row_of(const sim::World& world, const View& view, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    LogRow row{.node = symbol_of(world, node),
               .last = sim::log_of(server).last_index(),
               .removed = removed_entries(world, view, node),
               .focus = focused_index(world, view),
               .is_dimmed = !is_emphasized(view, world, NodeTarget{node}),
               .has_halo = !view.dim_rest && !view.step && is_highlighted(view, node, NodePart::Log),
               .node_has_halo = has_halo(view, world, NodeTarget{node})};
    row.cell_at = CellSource(world, view, node);
    if (const raft::Snapshot& snapshot = sim::snapshot_of(server)) {
        row.snapshot = {.last = snapshot.last_index(),
                        .term = snapshot.last_term(),
                        .text = snapshot_text(world, snapshot),
                        .is_dimmed = !is_emphasized(view, world, EntryTarget{node, snapshot.last_index()})};
    }
    return row;
}

std::string snapshot_text(const sim::World& world, const raft::Snapshot& snapshot) {
    if (!sim::Capabilities(world).knows(sim::Detail::Value)) return "…";
    return "= " + short_number(snapshot.machine().value);
}

raft::Index newest_index(const sim::World& world) {
    raft::Index newest = 0;
    for (const sim::Server& server : world.servers)
        newest = std::max(newest, sim::log_of(server).last_index());
    return newest;
}

} // namespace render
