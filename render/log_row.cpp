#include "render/log_row.h"

#include <algorithm>

#include "raft/sim/capabilities.h"
#include "render/format.h"
#include "render/stage/emphasis.h"

namespace render {
namespace {

// If a rule is disabled, a committed entry can be overwritten. The node's commit index then covers an entry that the
// node has neither committed nor applied.
bool replaces_committed_entry(const sim::Server& server, raft::Index index) {
    const sim::RecentRemoval& removal = server.recent.removal;
    const bool was_committed =
        removal.first <= index && index <= removal.commit_index && index - removal.first < removal.entries.size();
    return was_committed && removal.at >= server.up_since &&
           removal.entries.entries()[index - removal.first] != sim::log_of(server).at(index);
}

bool is_committed_somewhere(const sim::World& world, raft::Index index, const raft::Entry& entry) {
    return std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        return index <= std::min(server.node.commit_index, sim::log_of(server).last_index()) &&
               sim::log_of(server).at(index) == entry && !replaces_committed_entry(server, index);
    });
}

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

LogRow::Removed removed_entries(const sim::World& world, const View& view, raft::NodeId node) {
    constexpr std::size_t kMaxEntries = 8;
    constexpr double kSeconds = 6;                          // of real time
    constexpr sim::Time kMinTime = 300 * sim::kMillisecond; // so that slowing down does not hide them
    const sim::Server& server = world.servers[node];
    const sim::RecentRemoval& removal = server.recent.removal;
    const sim::Time duration = std::max(kMinTime, static_cast<sim::Time>(kSeconds * view.speed * sim::kSecond));
    if (removal.first == 0 || world.now - removal.at > duration) return {};
    const bool is_dimmed = !is_emphasized(view, world, NodeTarget{node});
    if (view.narration && (is_dimmed || removal.at < view.narration->changes_since)) return {};
    const raft::EntryRange entries = removal.entries.entries();
    const raft::Log& log = sim::log_of(server);
    const bool is_back = removal.first <= log.last_index() && log.at(removal.first) == entries[0];
    if (is_back) return {};

    LogRow::Removed removed{.first = removal.first,
                            .count = entries.size(),
                            .is_dimmed = is_dimmed,
                            .is_overwritten = removal.first <= log.last_index() && removal.at > server.up_since};
    for (std::size_t i = 0; i < std::min(entries.size(), kMaxEntries); ++i) {
        const raft::Index index = removal.first + i;
        // A crash makes the node forget its commit index, so the others are asked too.
        const bool was_committed = index <= removal.commit_index || is_committed_somewhere(world, index, entries[i]);
        removed.entries.push_back(symbol_of(entries[i], was_committed ? EntryBorder::Solid : EntryBorder::Dashed));
    }
    return removed;
}

LogCell cell_of(const sim::World& world, const View& view, const sim::AuthoritativeLog& logs,
                const EntryTarget& target) {
    const sim::Server& server = world.servers[target.node];
    const raft::Index index = target.index;
    LogCell cell{.entry = symbol_of(sim::log_of(server).at(index), border_of(world, logs, target)),
                 .is_dimmed = !is_emphasized(view, world, target),
                 .has_halo = has_halo(view, world, target)};
    cell.entry.is_applied = server.up && index <= server.node.last_applied && !replaces_committed_entry(server, index);
    if (const sim::RecentCommit& commit = server.recent.commit; commit.first <= index && index <= commit.last)
        cell.entry.flash = 1 - effect_progress(view, world.now, commit.at, kCommitDuration);
    if (is_highlighted(view, target)) cell.need = CommandNeed::Preferred;
    const auto names_it = [&](const ViolationMarks::Fact& fact) {
        return contains_words(fact.text, cell.entry.command);
    };
    if (cell.entry.is_configuration || std::ranges::any_of(view.violation.facts, names_it) ||
        view.names(cell.entry.command))
        cell.need = CommandNeed::Required;
    if (!view.narration && logs.differs(target.node, index)) cell.underline = view.theme->trouble;
    return cell;
}

} // namespace

EntryBorder border_of(const sim::World& world, const sim::AuthoritativeLog& logs, const EntryTarget& entry) {
    if (logs.commitments().status_of(entry.node, entry.index) == sim::Commitment::NotCommitted)
        return EntryBorder::Dashed;
    const bool is_committed =
        !logs.differs(entry.node, entry.index) ||
        is_committed_somewhere(world, entry.index, sim::log_of(world.servers[entry.node]).at(entry.index));
    return is_committed ? EntryBorder::Solid : EntryBorder::Dashed;
}

LogRow log_row_of(const sim::World& world, const View& view, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    LogRow row{.node = symbol_of(world, node),
               .last = sim::log_of(server).last_index(),
               .removed = removed_entries(world, view, node),
               .focus = focused_index(world, view),
               .is_dimmed = !is_emphasized(view, world, NodeTarget{node}),
               .has_halo = !view.dim_rest && !view.narration && is_highlighted(view, node, NodePart::Log),
               .node_has_halo = has_halo(view, world, NodeTarget{node})};
    row.cell_at = [&world, &view, node, logs = sim::AuthoritativeLog(world)](raft::Index index) {
        return cell_of(world, view, logs, {node, index});
    };
    if (const raft::Snapshot& snapshot = sim::snapshot_of(server)) {
        row.snapshot = {snapshot.last_index(), snapshot.last_term(), snapshot_text(world, snapshot),
                        !is_emphasized(view, world, EntryTarget{node, snapshot.last_index()})};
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
