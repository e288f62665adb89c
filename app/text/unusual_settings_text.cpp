#include "app/text/unusual_settings_text.h"

#include <algorithm>
#include <cstdint>
#include <iterator>

#include "app/text/short_text.h"
#include "raft/core/rules.h"
#include "raft/why/deciding_members.h"
#include "render/short_words.h"

namespace app {
namespace {

std::string_view key_of(const sim::TimingDoubt& doubt) {
    switch (doubt.kind) {
        case sim::TimingDoubtKind::NobodyIsElected: return "setup.doubt_nobody";
        case sim::TimingDoubtKind::VotesMayBeLate: return "setup.doubt_votes";
        case sim::TimingDoubtKind::HeartbeatsLate: return "setup.doubt_heartbeats";
        case sim::TimingDoubtKind::OneLossIsEnough: return "setup.doubt_one_loss";
        case sim::TimingDoubtKind::TimeoutsAlike: return doubt.waits == 0 ? "setup.doubt_equal" : "setup.doubt_alike";
    }
    return {};
}

using render::Words;

constexpr std::size_t kNamedLinks = 2; // if there are more, only their number is shown

struct DirectedLink {
    raft::NodeId from;
    raft::NodeId to;
};

// The links between nodes for which `wanted` returns true.
template <class Wanted>
std::vector<DirectedLink> links_where(const sim::World& world, Wanted wanted) {
    std::vector<DirectedLink> links;
    for (int from = 0; from < world.node_count(); ++from) {
        for (int to = 0; to < world.node_count(); ++to) {
            const DirectedLink link{static_cast<raft::NodeId>(from), static_cast<raft::NodeId>(to)};
            if (from != to && wanted(link)) links.push_back(link);
        }
    }
    return links;
}

// "B → C", "B → C, C → B", "5 links".
std::string link_names(const std::vector<DirectedLink>& links, const Words& words) {
    if (links.size() > kNamedLinks) {
        return words.fill("conditions.links", {{"count", std::to_string(links.size())}});
    }
    std::string text;
    for (const DirectedLink& link : links) {
        if (!text.empty()) text += ", ";
        text += node_name(link.from, words) + " → " + node_name(link.to, words);
    }
    return text;
}

void add_loss(const sim::World& world, const Words& words, std::vector<std::string>& texts) {
    const sim::Network& network = world.network;
    const auto loss_of = [&](const DirectedLink& link) { return network.link(link.from, link.to).loss_percent; };
    const auto lossy = links_where(world, [&](const DirectedLink& link) { return loss_of(link) > 0; });
    const std::uint8_t of_clients = network.client_loss_percent;
    if (lossy.empty() && of_clients == 0) return;
    const int first = lossy.empty() ? 0 : loss_of(lossy.front());
    const int count = world.node_count() * (world.node_count() - 1);
    const bool all_equal = std::ranges::all_of(lossy, [&](const DirectedLink& link) { return loss_of(link) == first; });
    const auto percent = [](int value) {
        return std::pair<std::string, std::string>("percent", std::to_string(value));
    };
    if (std::ssize(lossy) == count && all_equal && (count == 0 || first == of_clients)) {
        texts.push_back(words.fill("conditions.loss", {percent(of_clients)}));
        return;
    }
    if (!lossy.empty() && all_equal) {
        texts.push_back(words.fill("conditions.loss_on", {percent(first), {"links", link_names(lossy, words)}}));
    } else if (!lossy.empty()) {
        texts.push_back(words.fill("conditions.losses", {{"links", link_names(lossy, words)}}));
    }
    if (of_clients > 0) texts.push_back(words.fill("conditions.loss_of_clients", {percent(of_clients)}));
}

void add_timing(const sim::World& world, const Words& words, std::vector<std::string>& texts) {
    const sim::Timing& timing = world.config.timing;
    const sim::Timing usual;
    const auto add = [&](std::string_view key, const std::string& time) {
        texts.push_back(words.fill(key, {{"time", time}}));
    };
    if (timing.election != usual.election) add("conditions.election", render::milliseconds(timing.election));
    if (timing.heartbeat != usual.heartbeat) add("conditions.heartbeat", render::milliseconds(timing.heartbeat));
    if (timing.latency != usual.latency) add("conditions.latency", render::milliseconds(timing.latency));
    if (timing.disk > 0) add("conditions.disk", render::milliseconds(timing.disk));
}

void add_slow_links(const sim::World& world, const Words& words, std::vector<std::string>& texts) {
    const auto special = links_where(world, [&](const DirectedLink& link) {
        const sim::Range* range = world.network.latency(link.from, link.to);
        return range != nullptr && *range != world.config.timing.latency;
    });
    if (special.empty()) return;
    const sim::Range first = *world.network.latency(special.front().from, special.front().to);
    const bool all_equal = std::ranges::all_of(
        special, [&](const DirectedLink& link) { return *world.network.latency(link.from, link.to) == first; });
    if (all_equal) {
        texts.push_back(words.fill("conditions.latency_on",
                                   {{"time", render::milliseconds(first)}, {"links", link_names(special, words)}}));
    } else {
        texts.push_back(words.fill("conditions.latencies", {{"links", link_names(special, words)}}));
    }
}

void add_rules(const sim::World& world, const Words& words, std::vector<std::string>& texts) {
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!world.config.options.switched_off.contains(rule.rule)) continue;
        texts.push_back(
            words.fill("conditions.rule_off", {{"rule", std::string(words.get("rule." + std::string(rule.id)))}}));
    }
}

void add_additions(const sim::World& world, raft::RuleSet but, const Words& words, std::vector<std::string>& texts) {
    for (const raft::RuleInfo& rule : raft::kAdditions) {
        const bool told = world.config.options.additions.contains(rule.rule) && !but.contains(rule.rule);
        if (told) texts.emplace_back(words.get("setup." + std::string(rule.id)));
    }
}

void add_clocks(const sim::World& world, const Words& words, std::vector<std::string>& texts) {
    for (const sim::Server& server : world.servers) {
        if (server.clock == 100) continue;
        texts.push_back(words.fill("conditions.clock", {{"node", node_name(server.node.id, words)},
                                                        {"percent", std::to_string(server.clock)}}));
    }
}

// "client 3: 20 requests/s", "4 clients: 50 requests/s".
void add_loads(const sim::World& world, const Words& words, std::vector<std::string>& texts) {
    int clients = 0;
    int rate = 0;
    raft::ClientId last = 0;
    for (const sim::Client& client : world.clients) {
        if (!client.load.on()) continue;
        ++clients;
        rate += client.load.per_second;
        last = client.id;
    }
    if (clients == 0) return;
    texts.push_back(words.fill(
        clients == 1 ? "conditions.load" : "conditions.loads",
        {{"client", std::to_string(last)}, {"count", std::to_string(clients)}, {"rate", std::to_string(rate)}}));
}

} // namespace

std::string doubt_text(const sim::TimingDoubt& doubt, const render::Words& words) {
    return words.fill(key_of(doubt),
                      {{"takes", render::milliseconds(doubt.takes)}, {"waits", render::milliseconds(doubt.waits)}});
}

bool has_own_latencies(const sim::World& world) {
    return !links_where(world, [&](const DirectedLink& link) {
                return world.network.latency(link.from, link.to) != nullptr;
            }).empty();
}

std::vector<sim::TimingDoubt> doubts_in(const sim::World& world, const sim::Timing& timing) {
    const bool usual_clocks =
        std::ranges::all_of(world.servers, [](const sim::Server& one) { return one.clock == 100; });
    const bool decides = usual_clocks && !has_own_latencies(world) && world.config.pace == sim::Pace::Timed &&
                         world.config.options.switched_off.empty();
    int members = world.node_count(); // a single one waits for no other
    for (const why::MembersInLogs& some : why::members_in_logs(world))
        members = std::min(members, some.configuration.members.size());
    return decides ? sim::doubts_about(timing, members) : std::vector<sim::TimingDoubt>();
}

std::vector<std::string> conditions(const sim::World& world, const Words& words) {
    std::vector<std::string> texts;
    if (world.config.told) return {std::string(words.get("conditions.told"))};
    add_rules(world, words, texts);
    add_additions(world, {}, words, texts);
    if (const std::uint32_t every = world.config.options.snapshot_every; every > 0) {
        texts.push_back(words.fill(every == 1 ? "conditions.snapshots_one" : "conditions.snapshots",
                                   {{"count", std::to_string(every)}}));
    }
    if (const std::uint32_t parts = world.config.options.snapshot_parts; parts > 1) {
        texts.push_back(words.fill("conditions.snapshot_parts", {{"count", std::to_string(parts)}}));
    }
    if (world.config.pace == sim::Pace::ByHand) {
        texts.emplace_back(words.get("conditions.by_hand"));
    } else {
        add_timing(world, words, texts);
        add_slow_links(world, words, texts);
        add_clocks(world, words, texts);
    }
    add_loss(world, words, texts);
    if (const int percent = world.network.duplicate_percent; percent > 0) {
        texts.push_back(words.fill("conditions.duplicates", {{"percent", std::to_string(percent)}}));
    }
    add_loads(world, words, texts);
    return texts;
}

std::vector<std::string> hampering_conditions(const sim::World& world, bool elections, const Words& words) {
    std::vector<std::string> texts;
    // A leader that may step down unheard need not have done so.
    constexpr raft::RuleSet kHarmless{raft::Rule::BeginTermWithNoOp, raft::Rule::SendWhileWriting,
                                      raft::Rule::ReadByAsking, raft::Rule::ReadByLease, raft::Rule::StepDownUnheard};
    add_rules(world, words, texts);
    if (elections) add_additions(world, kHarmless, words, texts);
    if (!sim::doubts_about(world.config.timing, world.node_count()).empty()) add_timing(world, words, texts);
    add_slow_links(world, words, texts);
    add_clocks(world, words, texts);
    add_loss(world, words, texts);
    return texts;
}

} // namespace app
