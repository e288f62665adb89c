#include "app/play/text/spoken_text.h"

#include <algorithm>

#include "app/play/text/target_facts.h"
#include "raft/core/join.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "render/format.h"

namespace app {
namespace {

constexpr raft::Index kMaxSpokenEntries = 5; // a listener could not remember a longer list

std::string log_text(const sim::Server& server, const render::Catalog& catalog) {
    const raft::Log& log = sim::log_of(server);
    const raft::Index last = log.last_index();
    const raft::Index snapshot_index = sim::snapshot_of(server).last_index();
    const raft::Index last_omitted = std::max(snapshot_index, last - std::min(last, kMaxSpokenEntries));
    std::vector<std::string> entries;
    for (raft::Index index = last_omitted + 1; index <= last; ++index)
        entries.push_back(render::short_command(log.at(index).command, catalog.names()));
    std::string text;
    if (snapshot_index > 0) text = ". " + catalog.fill("spoken.snapshot", {{"index", std::to_string(snapshot_index)}});
    if (!entries.empty()) text += ". " + catalog.fill("spoken.log", {{"entries", raft::join(entries, ", ")}});
    return text;
}

} // namespace

std::string spoken_timer(const sim::Server& server, sim::Time now, const render::Catalog& catalog) {
    if (!server.up || server.paused || server.timer_due == sim::kNever || server.timer_due < now) return {};
    const bool leads = server.node.role == raft::Role::Leader;
    const std::string ms = std::to_string((server.timer_due - now) / sim::kMillisecond);
    return ", " + catalog.fill(leads ? "stage.heartbeat_in" : "stage.election_in", {{"ms", ms}});
}

std::string spoken_facts(const render::Target& target, const sim::World& world, const render::Catalog& catalog) {
    const std::vector<FactLine> facts = facts_of(target, world, catalog);
    if (facts.empty()) return {};
    std::string text = raft::join(facts, ", ", [](const FactLine& fact) { return fact.name + " " + fact.value; });
    const auto* node = std::get_if<render::NodeTarget>(&target);
    if (node == nullptr) return text;
    const sim::Server& server = world.servers[node->node];
    if (sim::Capabilities(world).knows_timing()) text += spoken_timer(server, world.now, catalog);
    if (sim::Capabilities(world).knows_log(node->node)) text += log_text(server, catalog);
    return text;
}

std::string spoken_text(const render::Target& target, const sim::World& world, const render::Catalog& catalog) {
    const std::string facts = spoken_facts(target, world, catalog);
    return facts.empty() ? "" : title_of(target, world, catalog) + ": " + facts;
}

std::string spoken_text(const AnswerText& answer) {
    std::vector<std::string> parts{answer.title};
    if (!answer.because.empty()) parts.push_back(answer.because);
    if (!answer.details.empty()) parts.push_back(answer.details);
    for (const ReasonText& reason : answer.reasons)
        parts.push_back(reason.text);
    if (!answer.outcome.empty()) parts.push_back(answer.outcome);
    return raft::join(parts, " ");
}

} // namespace app
