#include "render/timeline/input_labels.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "raft/sim/input_group.h"
#include "render/scene/format.h"
#include "render/stage/partition_picture.h"

namespace render {

namespace {

class InputLabeler {
  public:
    InputLabeler(int nodes, const Catalog& catalog) : nodes_(nodes), catalog_(catalog) {}

    std::string operator()(const sim::Kill& input) const { return with_node("timeline.kill", input.node); }
    std::string operator()(const sim::Restart& input) const {
        return with_node(input.fault == sim::StorageFault::None ? "timeline.restart" : "timeline.restart_damaged",
                         input.node);
    }
    std::string operator()(const sim::Pause& input) const { return with_node("timeline.pause", input.node); }
    std::string operator()(const sim::Resume& input) const { return with_node("timeline.resume", input.node); }
    std::string operator()(const sim::FireTimer& input) const { return with_node("timeline.timeout", input.node); }
    std::string operator()(const sim::Isolate& input) const { return with_node("timeline.isolate", input.node); }
    std::string operator()(const sim::Cut& input) const {
        return with_link(input.both ? "timeline.cut" : "timeline.cut_one_way", input.from, input.to);
    }
    std::string operator()(const sim::RestoreLink& input) const {
        return with_link(input.both ? "timeline.mend" : "timeline.mend_one_way", input.from, input.to);
    }
    std::string operator()(const sim::Partition& input) const {
        // Renumber the groups from 0, in the order of their first nodes.
        Groups groups;
        groups.count = 0;
        for (int node = 0; node < nodes_; ++node) {
            const auto index = static_cast<std::size_t>(node);
            const auto* const same = std::find(input.group.begin(), input.group.begin() + node, input.group[index]);
            const auto first_member = static_cast<std::size_t>(same - input.group.begin());
            if (first_member < index) {
                groups.by_node[index] = groups.by_node[first_member];
            } else {
                groups.by_node[index] = groups.count;
                ++groups.count;
            }
        }
        return catalog_.fill("timeline.partition", {{"groups", group_names(groups, nodes_, catalog_.names())}});
    }
    std::string operator()(const sim::Heal&) const { return std::string(catalog_.get("timeline.heal")); }
    std::string operator()(const sim::Loss& input) const {
        const bool none = input.percent == 0;
        if (!input.from && !input.to) return percent(none ? "timeline.no_loss" : "timeline.loss", input.percent);
        return catalog_.fill(none ? "timeline.no_loss_link" : "timeline.loss_link",
                             {{"link", link_text(input)}, {"percent", std::to_string(input.percent)}});
    }
    std::string operator()(const sim::Duplicate& input) const {
        return percent(input.percent == 0 ? "timeline.no_duplicate" : "timeline.duplicate", input.percent);
    }
    std::string operator()(const sim::Latency& input) const {
        if (!input.range) return catalog_.fill("input.cluster_latency", {{"where", link_text(input)}});
        if (input.from || input.to) {
            return catalog_.fill("timeline.latency_link",
                                 {{"link", link_text(input)}, {"range", milliseconds(*input.range)}});
        }
        return catalog_.fill("timeline.latency", {{"range", milliseconds(*input.range)}});
    }
    std::string operator()(const sim::Deliver&) const { return std::string(catalog_.get("timeline.deliver")); }
    std::string operator()(const sim::Delay& input) const {
        return catalog_.fill("timeline.delay", {{"time", milliseconds(input.by)}});
    }
    std::string operator()(const sim::Copy&) const { return std::string(catalog_.get("timeline.copy")); }
    std::string operator()(const sim::Drop&) const { return std::string(catalog_.get("timeline.drop")); }
    std::string operator()(const sim::Request& input) const {
        return catalog_.fill("timeline.request", {{"op", short_command(input.command)}});
    }
    std::string operator()(const sim::Load& input) const {
        return catalog_.fill(input.per_second == 0 ? "timeline.end_load" : "timeline.load",
                             {{"client", std::to_string(input.client)}, {"rate", std::to_string(input.per_second)}});
    }
    std::string operator()(const sim::Retry&) const { return std::string(catalog_.get("timeline.retry")); }
    std::string operator()(const sim::SetOwnTimeout& input) const {
        return own_timing_text(name(input.node), input, catalog_);
    }
    std::string operator()(const sim::SetOwnDiskTime& input) const {
        return own_timing_text(name(input.node), input, catalog_);
    }
    std::string operator()(const sim::SetTiming& input) const {
        return catalog_.fill("timeline.timing", {{"election", milliseconds(input.timing.election)},
                                                 {"heartbeat", milliseconds(input.timing.heartbeat)},
                                                 {"latency", milliseconds(input.timing.latency)}});
    }

    std::string operator()(const sim::TakeSnapshot& input) const { return with_node("timeline.snapshot", input.node); }
    std::string operator()(const sim::SetSnapshotEvery& input) const {
        return catalog_.fill(input.count == 0 ? "timeline.snapshots_by_hand" : "timeline.snapshot_every",
                             {{"count", std::to_string(input.count)}});
    }
    std::string operator()(const sim::SetClock& input) const {
        return catalog_.fill("timeline.clock",
                             {{"node", name(input.node)}, {"percent", std::to_string(input.percent)}});
    }
    std::string operator()(const sim::ChangeMembers& input) const {
        return catalog_.fill("timeline.members", {{"members", catalog_.names().compact(input.members)}});
    }
    std::string operator()(const sim::TransferLeadership& input) const {
        return with_node("timeline.hand_over", input.to);
    }
    std::string operator()(const sim::EndWrite& input) const { return with_node("timeline.written", input.node); }
    std::string operator()(const sim::SetTimeMode& input) const {
        return std::string(
            catalog_.get(input.time_mode == sim::TimeMode::Manual ? "timeline.by_hand" : "timeline.timed"));
    }

  private:
    std::string with_node(std::string_view key, raft::NodeId node) const {
        return catalog_.fill(key, {{"node", name(node)}});
    }
    std::string with_link(std::string_view key, raft::NodeId from, raft::NodeId to) const {
        return catalog_.fill(key, {{"from", name(from)}, {"to", name(to)}});
    }
    // "A→B", "A–B" for both directions, or "A→" for all of A's outgoing links.
    std::string link_text(const auto& input) const {
        return (input.from ? name(*input.from) : std::string()) + (input.both ? "–" : "→") +
               (input.to ? name(*input.to) : std::string());
    }
    // An unresolved reference to the current leader is shown as "the leader".
    std::string name(raft::NodeId node) const {
        return node == sim::kTheLeader ? std::string(catalog_.get("app.the_leader")) : catalog_.names().of(node);
    }
    std::string percent(std::string_view key, int percent) const {
        return catalog_.fill(key, {{"percent", std::to_string(percent)}});
    }

    int nodes_;
    const Catalog& catalog_;
};

} // namespace

std::string own_timing_text(const std::string& node, const sim::SetOwnTimeout& input, const Catalog& catalog) {
    if (!input.election) return catalog.fill("input.cluster_timeout", {{"node", node}});
    return catalog.fill("input.own_timeout", {{"node", node}, {"time", milliseconds(*input.election)}});
}

std::string own_timing_text(const std::string& node, const sim::SetOwnDiskTime& input, const Catalog& catalog) {
    if (!input.time) return catalog.fill("input.cluster_disk_time", {{"node", node}});
    return catalog.fill("input.own_disk_time", {{"node", node}, {"time", milliseconds(*input.time)}});
}

std::string input_label(const sim::Input& input, int nodes, const Catalog& catalog) {
    return std::visit(InputLabeler(nodes, catalog), input);
}

std::string input_group_label(std::span<const sim::Input> inputs, int nodes, const sim::Groups& after,
                              const Catalog& catalog) {
    using Kind = sim::InputGroup::Kind;
    const sim::InputGroup input_group = sim::input_group_of(inputs, nodes, after);
    const std::string names = catalog.names().spaced(input_group.nodes);
    const auto with_nodes = [&](std::string_view key) { return catalog.fill(key, {{"node", names}}); };
    const auto with_count = [&](std::string_view key) {
        return catalog.fill(key, {{"count", std::to_string(inputs.size())}});
    };
    switch (input_group.kind) {
        case Kind::Single: return input_label(inputs.front(), nodes, catalog);
        case Kind::Split:
            return catalog.fill("timeline.partition", {{"groups", group_names(after, nodes, catalog.names())}});
        case Kind::CutLinks: return with_count("timeline.cuts");
        case Kind::Rejoin: return with_nodes("timeline.rejoin");
        case Kind::RestoreLinks: return with_count("timeline.mends");
        case Kind::Kill: return with_nodes("timeline.kill_several");
        case Kind::Restart: return with_nodes("timeline.restart_several");
        case Kind::Resume: return with_nodes("timeline.resume_several");
        case Kind::RestartAndResume: return with_nodes("timeline.run_again");
        case Kind::Pause: return with_nodes("timeline.pause_several");
        case Kind::FireTimers: return with_nodes("timeline.timeout_several");
        case Kind::TakeSnapshots: return with_nodes("timeline.snapshot");
        case Kind::Deliver: return with_count("timeline.deliver_several");
        case Kind::Drop: return with_count("timeline.drop_several");
        case Kind::Delay: return with_count("timeline.delay_several");
        case Kind::Copy: return with_count("timeline.copy_several");
        case Kind::StartLoads: return with_count("timeline.begin_loads");
        case Kind::StopLoads: return with_count("timeline.end_loads");
        case Kind::SplitVote:
            if (input_group.killed == raft::kNobody) return with_nodes("timeline.timeout_several");
            return catalog.fill("timeline.split_vote",
                                {{"killed", catalog.names().of(input_group.killed)}, {"node", names}});
        case Kind::KillAfterFirstCopy: return with_nodes("timeline.kill_after_copy");
        case Kind::TwoChanges: return with_nodes("timeline.two_changes");
        case Kind::SetUp: return std::string(catalog.get("timeline.set_up"));
    }
    return {};
}

} // namespace render
