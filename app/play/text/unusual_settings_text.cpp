#include "app/play/text/unusual_settings_text.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>

#include "app/framework/text/short_text.h"
#include "app/play/text/flaw_text.h"
#include "app/play/text/trace_text.h"
#include "raft/core/join.h"
#include "raft/core/rules.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/presets.h"
#include "raft/why/safety/voters.h"
#include "render/scene/format.h"

namespace app {
namespace {

std::string_view warning_key(const sim::TimingWarning& warning) {
    switch (warning.kind) {
        case sim::TimingWarningKind::NobodyIsElected: return "setup.doubt_nobody";
        case sim::TimingWarningKind::VotesMayBeLate: return "setup.doubt_votes";
        case sim::TimingWarningKind::HeartbeatsLate: return "setup.doubt_heartbeats";
        case sim::TimingWarningKind::OneLossCausesTimeout: return "setup.doubt_one_loss";
        case sim::TimingWarningKind::TimeoutsTooClose:
            return warning.timeout == 0 ? "setup.doubt_equal" : "setup.doubt_alike";
    }
    return {};
}

using render::Catalog;

constexpr std::size_t kMaxNamedLinks = 2; // if there are more, only their number is shown

struct DirectedLink {
    raft::NodeId from;
    raft::NodeId to;
};

// Returns the links between nodes that satisfy `predicate`.
template <class Predicate>
std::vector<DirectedLink> links_where(const sim::World& world, Predicate predicate) {
    std::vector<DirectedLink> links;
    for (int from = 0; from < world.node_count(); ++from) {
        for (int to = 0; to < world.node_count(); ++to) {
            const DirectedLink link{static_cast<raft::NodeId>(from), static_cast<raft::NodeId>(to)};
            if (from != to && predicate(link)) links.push_back(link);
        }
    }
    return links;
}

// "B → C", "B → C, C → B", "5 links".
std::string link_names(const std::vector<DirectedLink>& links, const Catalog& catalog) {
    if (links.size() > kMaxNamedLinks) {
        std::set<std::pair<raft::NodeId, raft::NodeId>> pairs; // both directions are one line on the stage
        for (const DirectedLink& link : links)
            pairs.emplace(std::minmax(link.from, link.to));
        return catalog.fill("conditions.links", {{"count", std::to_string(pairs.size())}});
    }
    return raft::join(links, ", ", [&](const DirectedLink& link) {
        return node_name(link.from, catalog) + " → " + node_name(link.to, catalog);
    });
}

void add_loss(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    const sim::Network& network = world.network;
    const auto loss_of = [&](const DirectedLink& link) { return network.link(link.from, link.to).loss_percent; };
    const auto lossy = links_where(world, [&](const DirectedLink& link) { return loss_of(link) > 0; });
    const std::uint8_t client_loss = network.client_loss_percent;
    if (lossy.empty() && client_loss == 0) return;
    const int first_loss = lossy.empty() ? 0 : loss_of(lossy.front());
    const int link_count = world.node_count() * (world.node_count() - 1);
    const bool all_equal =
        std::ranges::all_of(lossy, [&](const DirectedLink& link) { return loss_of(link) == first_loss; });
    const auto percent = [](int value) {
        return std::pair<std::string, std::string>("percent", std::to_string(value));
    };
    const bool is_same_on_all_links = std::ssize(lossy) == link_count && all_equal;
    const bool is_same_for_clients = link_count == 0 || first_loss == client_loss;
    if (is_same_on_all_links && is_same_for_clients) {
        texts.push_back(catalog.fill("conditions.loss", {percent(client_loss)}));
        return;
    }
    if (!lossy.empty() && all_equal) {
        texts.push_back(
            catalog.fill("conditions.loss_on", {percent(first_loss), {"links", link_names(lossy, catalog)}}));
    } else if (!lossy.empty()) {
        texts.push_back(catalog.fill("conditions.losses", {{"links", link_names(lossy, catalog)}}));
    }
    if (client_loss > 0) texts.push_back(catalog.fill("conditions.loss_of_clients", {percent(client_loss)}));
}

void add_unusual_timing(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    const sim::Timing& timing = world.config.timing;
    const sim::Timing defaults;
    const auto add = [&](std::string_view key, const std::string& time) {
        texts.push_back(catalog.fill(key, {{"time", time}}));
    };
    if (timing.election != defaults.election) add("conditions.election", render::milliseconds(timing.election));
    if (timing.heartbeat != defaults.heartbeat) add("conditions.heartbeat", render::milliseconds(timing.heartbeat));
    if (timing.latency != defaults.latency && timing.latency != sim::kLatencyOfSetUp)
        add("conditions.latency", render::milliseconds(timing.latency));
    if (timing.disk > 0) add("conditions.disk", render::milliseconds(timing.disk));
}

void add_own_disk_times(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const sim::Time time = sim::disk_time(world, node);
        if (time == world.config.timing.disk) continue;
        texts.push_back(catalog.fill("conditions.own_disk",
                                     {{"node", node_name(node, catalog)}, {"time", render::milliseconds(time)}}));
    }
}

void add_link_latencies(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    const auto custom_links = links_where(world, [&](const DirectedLink& link) {
        const sim::Range* range = world.network.latency(link.from, link.to);
        return range != nullptr && *range != world.config.timing.latency;
    });
    if (custom_links.empty()) return;
    const sim::Range first_latency = *world.network.latency(custom_links.front().from, custom_links.front().to);
    const bool all_equal = std::ranges::all_of(custom_links, [&](const DirectedLink& link) {
        return *world.network.latency(link.from, link.to) == first_latency;
    });
    if (all_equal) {
        texts.push_back(catalog.fill("conditions.latency_on", {{"time", render::milliseconds(first_latency)},
                                                               {"links", link_names(custom_links, catalog)}}));
    } else {
        texts.push_back(catalog.fill("conditions.latencies", {{"links", link_names(custom_links, catalog)}}));
    }
}

void add_rules(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!world.config.options.disabled_rules.contains(rule.rule)) continue;
        texts.push_back(
            catalog.fill("conditions.rule_off", {{"rule", std::string(catalog.get("rule." + std::string(rule.id)))}}));
    }
}

void add_mistakes(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    const raft::Options& options = world.config.options;
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        if (options.mistakes.contains(mistake.mistake)) texts.push_back(flaw_title(mistake.mistake, catalog));
    }
    if (!options.undermined_rules.empty()) texts.emplace_back(catalog.get("break.disk_lost_data"));
}

void add_extensions(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    for (const raft::RuleInfo& rule : raft::kExtensions) {
        const bool is_listed = world.config.options.extensions.contains(rule.rule);
        if (is_listed) texts.emplace_back(catalog.get("setup." + std::string(rule.id)));
    }
}

void add_clocks(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    for (const sim::Server& server : world.servers) {
        if (server.clock_percent == 100) continue;
        texts.push_back(catalog.fill("conditions.clock", {{"node", node_name(server.node.id, catalog)},
                                                          {"percent", std::to_string(server.clock_percent)}}));
    }
}

// An imported trace has no settings. It shows the clock of its log and the names of its nodes instead.
std::vector<std::string> imported_trace_settings(const sim::World& world, const Catalog& catalog) {
    std::vector<std::string> texts;
    texts.emplace_back(catalog.get("conditions.told"));
    if (const LogClock clock(world); clock.is_known()) texts.push_back(clock.brief(world.now));
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const std::string name = name_in_trace(world, node, catalog.names());
        const bool is_labelled_on_stage =
            !catalog.names().are_letters() || !sim::Capabilities(world).label(node).empty();
        if (!name.empty() && !is_labelled_on_stage) texts.push_back(catalog.names().of(node) + " = " + name);
    }
    return texts;
}

// "client 3: 20 requests/s", "4 clients: 50 requests/s".
void add_loads(const sim::World& world, const Catalog& catalog, std::vector<std::string>& texts) {
    int client_count = 0;
    int rate = 0;
    raft::ClientId last_client = 0;
    for (const sim::Client& client : world.clients) {
        if (!client.load.is_active()) continue;
        ++client_count;
        rate += client.load.per_second;
        last_client = client.id;
    }
    if (client_count == 0) return;
    texts.push_back(catalog.fill(client_count == 1 ? "conditions.load" : "conditions.loads",
                                 {{"client", std::to_string(last_client)},
                                  {"count", std::to_string(client_count)},
                                  {"rate", std::to_string(rate)}}));
}

} // namespace

std::string timing_warning_text(const sim::TimingWarning& warning, const render::Catalog& catalog) {
    return catalog.fill(warning_key(warning), {{"takes", render::milliseconds(warning.duration)},
                                               {"waits", render::milliseconds(warning.timeout)}});
}

bool has_link_latencies(const sim::World& world) {
    const auto has_own_latency = [&](const DirectedLink& link) {
        return world.network.latency(link.from, link.to) != nullptr;
    };
    return !links_where(world, has_own_latency).empty();
}

std::vector<sim::TimingWarning> timing_warnings(const sim::World& world, const sim::Timing& timing) {
    const bool nodes_are_alike = std::ranges::all_of(world.servers, [](const sim::Server& server) {
        return server.clock_percent == 100 && !server.own_timeout && !server.own_disk_time;
    });
    const bool timing_decides = nodes_are_alike && !has_link_latencies(world) &&
                                world.config.time_mode == sim::TimeMode::Timed &&
                                world.config.options.is_correct_raft();
    // Use the smallest configuration in any log, because a cluster with a single member waits for no other node.
    int members = world.node_count();
    for (const why::MembersInLogs& view : why::members_in_logs(world))
        members = std::min(members, view.configuration.members.size());
    return timing_decides ? sim::timing_warnings(timing, members) : std::vector<sim::TimingWarning>();
}

std::vector<std::string> unusual_settings(const sim::World& world, const Catalog& catalog) {
    if (!sim::Capabilities(world).accepts_inputs()) return imported_trace_settings(world, catalog);
    std::vector<std::string> texts;
    add_rules(world, catalog, texts);
    add_mistakes(world, catalog, texts);
    add_extensions(world, catalog, texts);
    if (const std::uint32_t every = world.config.options.snapshot_every; every > 0) {
        texts.push_back(catalog.fill("conditions.snapshots", {{"count", std::to_string(every)}}));
    }
    if (const std::uint32_t parts = world.config.options.snapshot_parts; parts > 1) {
        texts.push_back(catalog.fill("conditions.snapshot_parts", {{"count", std::to_string(parts)}}));
    }
    if (world.config.time_mode == sim::TimeMode::Manual) {
        texts.emplace_back(catalog.get("conditions.by_hand"));
    } else {
        add_unusual_timing(world, catalog, texts);
        add_own_disk_times(world, catalog, texts);
        add_link_latencies(world, catalog, texts);
        add_clocks(world, catalog, texts);
    }
    add_loss(world, catalog, texts);
    if (const int percent = world.network.duplicate_percent; percent > 0) {
        texts.push_back(catalog.fill("conditions.duplicates", {{"percent", std::to_string(percent)}}));
    }
    add_loads(world, catalog, texts);
    return texts;
}

} // namespace app
