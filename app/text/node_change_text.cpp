#include "app/text/node_change_text.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "app/text/short_text.h"
#include "raft/sim/told_run.h"
#include "render/short_words.h"

namespace app {
namespace {

using render::Words;

// "3" or "3 to 5".
std::string entry_range(raft::Index first, raft::Index last, const Words& words) {
    return words.fill(first == last ? "undone.entry" : "undone.entries",
                      {{"first", std::to_string(first)}, {"last", std::to_string(last)}});
}

std::string change_of_log(const raft::Log& before, const raft::Log& after, const Words& words) {
    const raft::Index told = before.last_index() == 0 ? sim::untold_at_start(after) : 0;
    const raft::Index first_changed = std::max(raft::first_difference(before, after), told + 1);
    std::string text;
    if (first_changed <= before.last_index()) text = "− " + entry_range(first_changed, before.last_index(), words);
    if (first_changed > after.last_index()) return text;
    return text + (text.empty() ? "" : ", ") + "+ " + entry_range(first_changed, after.last_index(), words);
}

std::string state_of(const sim::Server& server, const Words& words) {
    if (!server.up) return std::string(words.get("facts.stopped"));
    return server.paused ? std::string(words.get("facts.paused")) : role_name(server.node.role, words);
}

} // namespace

std::vector<FactLine> node_change_lines(const why::Change& change, const Words& words) {
    const raft::Node& before = change.before.node;
    const raft::Node& after = change.after.node;
    std::vector<FactLine> lines;
    const auto add = [&](const std::string& name, const std::string& from, const std::string& to) {
        if (from != to) lines.push_back({name, from + " → " + to});
    };
    const auto number = [&](const std::string& name, auto from, auto to) {
        add(name, std::to_string(from), std::to_string(to));
    };
    add(std::string(words.get("facts.role")), state_of(change.before, words), state_of(change.after, words));
    number("currentTerm", before.current_term, after.current_term);
    add("votedFor", node_name(before.voted_for, words), node_name(after.voted_for, words));
    const raft::Index covered = after.snapshot.last_index();
    const bool replaced = covered > before.snapshot.last_index() && after.log == after.snapshot.covered();
    if (covered > before.snapshot.last_index())
        lines.push_back({std::string(words.get("facts.snapshot")), render::covered_text(covered)});
    // Where a snapshot takes the place of the log, what it covers is no new entry.
    const raft::Index same = raft::first_difference(before.log, after.log) - 1;
    if (replaced && same < before.log.last_index()) {
        lines.push_back({"log[]", "− " + entry_range(same + 1, before.log.last_index(), words)});
    } else if (std::string text = change_of_log(before.log, after.log, words); !replaced && !text.empty()) {
        lines.push_back({"log[]", std::move(text)});
    }
    number("commitIndex", before.commit_index, after.commit_index);
    number("lastApplied", before.last_applied, after.last_applied);
    number(std::string(words.get("facts.value")), before.machine.value, after.machine.value);
    // Only a leader has matchIndex and nextIndex. Their initial values are no change worth showing.
    if (before.role != raft::Role::Leader || after.role != raft::Role::Leader) return lines;
    for (raft::NodeId peer = 0; peer < after.options.nodes; ++peer) {
        const std::string of = "[" + node_name(peer, words) + "]";
        number("matchIndex" + of, before.match_index[peer], after.match_index[peer]);
        number("nextIndex" + of, before.next_index[peer], after.next_index[peer]);
    }
    return lines;
}

void remove_unknown(const sim::World& world, raft::NodeId node, sim::Time at, std::vector<FactLine>& lines) {
    const bool is_first = world.config.told && node < raft::kMaxNodes && world.config.told->known_from.at(node) >= at;
    if (is_first) return lines.clear(); // what it was before is not known
    using sim::Detail;
    constexpr std::array kDetails{std::pair(std::string_view("votedFor"), Detail::VotedFor),
                                  std::pair(std::string_view("commitIndex"), Detail::Commit),
                                  std::pair(std::string_view("lastApplied"), Detail::Applied),
                                  std::pair(std::string_view("matchIndex"), Detail::Match),
                                  std::pair(std::string_view("nextIndex"), Detail::Next)};
    std::erase_if(lines, [&](const FactLine& line) {
        return std::ranges::any_of(kDetails, [&](const auto& one) {
            return line.name.starts_with(one.first) && !sim::is_known(world, one.second, node);
        });
    });
}

} // namespace app
