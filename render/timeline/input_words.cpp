#include <algorithm>

#include "render/short_words.h"
#include "render/stage/partition.h"
#include "render/timeline/act_words.h"

namespace render {

namespace {

class Speaker {
  public:
    Speaker(int nodes, const Words& words) : nodes_(nodes), words_(words) {}

    std::string operator()(const sim::Kill& i) const { return of_node("timeline.kill", i.node); }
    std::string operator()(const sim::Restart& i) const { return of_node("timeline.restart", i.node); }
    std::string operator()(const sim::Pause& i) const { return of_node("timeline.pause", i.node); }
    std::string operator()(const sim::Resume& i) const { return of_node("timeline.resume", i.node); }
    std::string operator()(const sim::FireTimer& i) const { return of_node("timeline.timeout", i.node); }
    std::string operator()(const sim::Isolate& i) const { return of_node("timeline.isolate", i.node); }
    std::string operator()(const sim::Cut& i) const {
        return of_link(i.both ? "timeline.cut" : "timeline.cut_one_way", i.from, i.to);
    }
    std::string operator()(const sim::Mend& i) const {
        return of_link(i.both ? "timeline.mend" : "timeline.mend_one_way", i.from, i.to);
    }
    std::string operator()(const sim::Partition& i) const {
        Groups groups;
        groups.count = 0;
        for (int node = 0; node < nodes_; ++node) {
            const auto at = static_cast<std::size_t>(node);
            const auto* const same = std::find(i.group.begin(), i.group.begin() + node, i.group[at]);
            const auto first = static_cast<std::size_t>(same - i.group.begin());
            groups.of[at] = first < at ? groups.of[first] : groups.count++;
        }
        return words_.fill("timeline.partition", {{"groups", group_names(groups, nodes_)}});
    }
    std::string operator()(const sim::Heal&) const { return std::string(words_.get("timeline.heal")); }
    std::string operator()(const sim::Loss& i) const {
        const bool none = i.percent == 0;
        if (!i.from && !i.to) return percent(none ? "timeline.no_loss" : "timeline.loss", i.percent);
        return words_.fill(none ? "timeline.no_loss_link" : "timeline.loss_link",
                           {{"link", way(i)}, {"percent", std::to_string(i.percent)}});
    }
    std::string operator()(const sim::Duplicate& i) const {
        return percent(i.percent == 0 ? "timeline.no_duplicate" : "timeline.duplicate", i.percent);
    }
    std::string operator()(const sim::Latency& i) const {
        if (i.from || i.to) {
            return words_.fill("timeline.latency_link", {{"link", way(i)}, {"range", milliseconds(i.range)}});
        }
        return words_.fill("timeline.latency", {{"range", milliseconds(i.range)}});
    }
    std::string operator()(const sim::Deliver&) const { return std::string(words_.get("timeline.deliver")); }
    std::string operator()(const sim::Delay& i) const {
        return words_.fill("timeline.delay", {{"time", milliseconds(i.by)}});
    }
    std::string operator()(const sim::Copy&) const { return std::string(words_.get("timeline.copy")); }
    std::string operator()(const sim::Drop&) const { return std::string(words_.get("timeline.drop")); }
    std::string operator()(const sim::Request& i) const {
        return words_.fill("timeline.request", {{"op", short_command(i.command)}});
    }
    std::string operator()(const sim::Load& i) const {
        return words_.fill(i.per_second == 0 ? "timeline.end_load" : "timeline.load",
                           {{"client", std::to_string(i.client)}, {"rate", std::to_string(i.per_second)}});
    }
    std::string operator()(const sim::Retry&) const { return std::string(words_.get("timeline.retry")); }
    std::string operator()(const sim::SetTiming& i) const {
        return words_.fill("timeline.timing", {{"election", milliseconds(i.timing.election)},
                                               {"heartbeat", milliseconds(i.timing.heartbeat)},
                                               {"latency", milliseconds(i.timing.latency)}});
    }

    std::string operator()(const sim::TakeSnapshot& i) const { return of_node("timeline.snapshot", i.node); }
    std::string operator()(const sim::SetSnapshotEvery& i) const {
        return words_.fill(i.count == 0 ? "timeline.snapshots_by_hand" : "timeline.snapshot_every",
                           {{"count", std::to_string(i.count)}});
    }
    std::string operator()(const sim::SetClock& i) const {
        return words_.fill("timeline.clock", {{"node", name(i.node)}, {"percent", std::to_string(i.percent)}});
    }
    std::string operator()(const sim::ChangeMembers& i) const {
        return words_.fill("timeline.members", {{"members", names_of(i.members)}});
    }
    std::string operator()(const sim::HandOver& i) const { return of_node("timeline.hand_over", i.to); }
    std::string operator()(const sim::EndWrite& i) const { return of_node("timeline.written", i.node); }
    std::string operator()(const sim::SetPace& i) const {
        return std::string(words_.get(i.pace == sim::Pace::ByHand ? "timeline.by_hand" : "timeline.timed"));
    }

  private:
    std::string of_node(std::string_view key, raft::NodeId node) const {
        return words_.fill(key, {{"node", name(node)}});
    }
    std::string of_link(std::string_view key, raft::NodeId from, raft::NodeId to) const {
        return words_.fill(key, {{"from", name(from)}, {"to", name(to)}});
    }
    // "A→B", or "A→" for all that A sends.
    std::string way(const auto& input) const {
        return (input.from ? name(*input.from) : std::string()) + "→" + (input.to ? name(*input.to) : std::string());
    }
    // If the leader of that moment was not looked up, it stays "the leader".
    std::string name(raft::NodeId node) const {
        return node == sim::kTheLeader ? std::string(words_.get("app.the_leader")) : node_name(node);
    }
    std::string percent(std::string_view key, int percent) const {
        return words_.fill(key, {{"percent", std::to_string(percent)}});
    }

    int nodes_;
    const Words& words_;
};

} // namespace

std::string input_words(const sim::Input& input, int nodes, const Words& words) {
    return std::visit(Speaker(nodes, words), input);
}

} // namespace render
