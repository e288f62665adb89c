#include "app/text/spoken_text.h"

#include <algorithm>

#include "app/text/thing_text.h"
#include "raft/sim/log_of.h"
#include "raft/sim/next_heartbeat.h"
#include "raft/sim/told_run.h"
#include "render/short_words.h"

namespace app {
namespace {

constexpr raft::Index kMostEntries = 5; // a longer list could not be remembered

std::string log_text(const sim::Server& server, const render::Words& words) {
    const raft::Log& log = sim::log_of(server);
    std::string entries;
    const raft::Index last = log.last_index();
    const raft::Index covered = sim::snapshot_of(server).last_index();
    for (raft::Index i = std::max(covered, last - std::min<raft::Index>(last, kMostEntries)) + 1; i <= last; ++i)
        entries += (entries.empty() ? "" : ", ") + render::short_command(log.at(i).command);
    std::string text;
    if (covered > 0) text = ". " + words.fill("spoken.snapshot", {{"index", std::to_string(covered)}});
    return entries.empty() ? text : text + ". " + words.fill("spoken.log", {{"entries", entries}});
}

} // namespace

std::string spoken_timer(const sim::Server& server, sim::Time now, const render::Words& words) {
    if (!server.up || server.paused || server.timer_due == sim::kNever || server.timer_due < now) return {};
    const bool leads = server.node.role == raft::Role::Leader;
    const std::string ms = std::to_string((server.timer_due - now) / sim::kMillisecond);
    const std::string_view beat = sim::would_send_heartbeat(server.node) ? "stage.heartbeat_in" : "stage.timer_in";
    return ", " + words.fill(leads ? beat : "stage.election_in", {{"ms", ms}});
}

std::string spoken_text(const render::Target& target, const sim::World& world, const render::Words& words) {
    const std::vector<FactLine> facts = facts_of(target, world, words);
    if (facts.empty()) return {};
    std::string text = title_of(target, world, words) + ": ";
    for (const FactLine& fact : facts)
        text += (&fact == &facts.front() ? "" : ", ") + fact.name + " " + fact.value;
    const auto* node = std::get_if<render::NodeTarget>(&target);
    if (node == nullptr) return text;
    const sim::Server& server = world.servers[node->node];
    if (!world.config.told) text += spoken_timer(server, world.now, words);
    if (sim::is_log_known(world, node->node)) text += log_text(server, words);
    return text;
}

std::string spoken_text(const Answer& answer) {
    std::string text = answer.title + (answer.about.empty() ? "" : " " + answer.about);
    for (const ConditionText& one : answer.conditions) {
        const bool asks = text.ends_with('?') || text.ends_with("？");
        text += (asks ? " " : ". ") + one.title + (one.detail.empty() ? "" : ", " + one.detail);
    }
    return text;
}

} // namespace app
