#include "raft/history/outline.h"

#include <algorithm>
#include <limits>
#include <utility>
#include <variant>

#include "raft/sim/world.h"

namespace sim {
namespace {

// Commits that follow each other sooner are kept as one: from afar they are.
constexpr Time kTogether = 100 * kMillisecond;

// So many intervals of heartbeats are one piece of traffic, but no less time than this.
constexpr Time kIntervals = 2;
constexpr Time kShortestTraffic = 10 * kMillisecond;

constexpr std::uint16_t kFull = std::numeric_limits<std::uint16_t>::max();

// Which number a message counts in when it is sent.
std::uint16_t Traffic::OfNode::*counter_of(const raft::Body& body) {
    using OfNode = Traffic::OfNode;
    if (const auto* append = std::get_if<raft::AppendEntries>(&body)) {
        return append->entries.empty() ? &OfNode::heartbeats : &OfNode::entries;
    }
    return &OfNode::others;
}

// A stopped node shows what is on its disk.
RoleSpan span_of(const Server& server, const raft::Configuration& members, Time from) {
    return {.from = from,
            .term = server.node.current_term,
            .role = server.up ? server.node.role : raft::Role::Follower,
            .up = server.up,
            .paused = server.paused,
            .member = members.contains(server.node.id)};
}

bool is_same_state(const RoleSpan& a, const RoleSpan& b) {
    return a.term == b.term && a.role == b.role && a.up == b.up && a.paused == b.paused && a.member == b.member;
}

// Can another configuration be in force after this event?
bool may_change_members(const TraceEvent& event) {
    const auto* acted = std::get_if<NodeActed>(&event.what);
    if (acted == nullptr) return std::holds_alternative<InputTaken>(event.what);
    switch (acted->event.kind) {
        case raft::NodeEventKind::AppendsRequest: return acted->event.entry.command.op == raft::Op::Members;
        case raft::NodeEventKind::UsesMembers:
        case raft::NodeEventKind::BecomesLeader:
        case raft::NodeEventKind::StepsDown: return true;
        default: return false;
    }
}

} // namespace

Outline::Outline(const World& start)
    : snapshots_(start.servers.size()), members_(configuration_of(start)), pace_(start.config.pace) {
    for (const Server& server : start.servers)
        lanes_.emplace_back().push_back(span_of(server, members_, start.now));
    timings_.push_back({start.now, start.config.timing});
    note_groups(groups_of(start), start.now);
}

void Outline::take(const World& world, const TraceEvent& event) {
    if (const auto* message = std::get_if<MessageEvent>(&event.what)) return note_message(world, *message);
    if (const auto* taken = std::get_if<InputTaken>(&event.what)) note_input(world, event, *taken);
    if (may_change_members(event)) note_members(world);
    if (event.node < lanes_.size()) note_state(world, event.node);
    const auto* acted = std::get_if<NodeActed>(&event.what);
    if (acted == nullptr) return;
    const auto add = [&](Mark::Kind kind) {
        marks_.push_back({.kind = kind,
                          .at = event.at,
                          .number = event.number,
                          .node = event.node,
                          .term = world.servers[event.node].node.current_term});
    };
    switch (acted->event.kind) {
        case raft::NodeEventKind::StartsElection: return add(Mark::Kind::NewTerm);
        case raft::NodeEventKind::BecomesLeader:
            add(Mark::Kind::Leader);
            return note_win({marks_.back().term, event.at});
        case raft::NodeEventKind::Commits: return note_commit(event, acted->event);
        case raft::NodeEventKind::TakesSnapshot:
        case raft::NodeEventKind::InstallsSnapshot: return snapshots_[event.node].push_back(event.at);
        default: return;
    }
}

void Outline::note_members(const World& world) {
    const raft::Configuration members = configuration_of(world);
    if (std::exchange(members_, members) == members) return;
    for (const Server& server : world.servers)
        note_state(world, server.node.id);
}

void Outline::note_state(const World& world, NodeId node) {
    SharedList<RoleSpan>& lane = lanes_[node];
    const RoleSpan next = span_of(world.servers[node], members_, world.now);
    if (is_same_state(lane.back(), next)) return;
    // A state that ends in the moment in which it began would not be seen.
    if (lane.back().from == world.now && lane.size() > 1) lane.pop_back();
    lane.change_back().to = world.now;
    lane.push_back(next);
}

void Outline::note_input(const World& world, const TraceEvent& event, const InputTaken& taken) {
    if (world.config.timing != timings_.back().timing) timings_.push_back({event.at, world.config.timing});
    note_groups(groups_of(world), event.at);
    marks_.push_back({.kind = Mark::Kind::ByUser,
                      .at = event.at,
                      .number = event.number,
                      .node = event.node,
                      .term = event.node < lanes_.size() ? world.servers[event.node].node.current_term : 0,
                      .input = taken.input,
                      .groups = groups_,
                      .same_action = taken.same_action,
                      .in_manual_mode = pace_ == Pace::ByHand});
    pace_ = world.config.pace;
}

void Outline::note_groups(const Groups& groups, Time at) {
    groups_ = groups;
    for (std::size_t lane = 0; lane + 1 < lanes_.size(); ++lane) {
        std::size_t wall = walls_.size();
        while (wall > 0 && walls_[wall - 1].above != lane)
            --wall;
        const bool stands = wall > 0 && walls_[wall - 1].to == kNever;
        const bool split = groups.of[lane] != groups.of[lane + 1];
        if (stands && !split) walls_.change(wall - 1).to = at;
        if (!stands && split) walls_.push_back({.above = static_cast<NodeId>(lane), .from = at});
    }
}

// A higher term may have been won before: late votes still count.
void Outline::note_win(const Win& win) {
    std::vector<Win> higher;
    while (!wins_.empty() && wins_.back().term > win.term) {
        higher.push_back(wins_.back());
        wins_.pop_back();
    }
    if (wins_.empty() || wins_.back().term != win.term) wins_.push_back(win);
    for (; !higher.empty(); higher.pop_back())
        wins_.push_back(higher.back());
}

const Timing& Outline::timing_at(Time at) const {
    const auto after = std::ranges::upper_bound(timings_, at, {}, &TimingInForce::from);
    return std::prev(after)->timing;
}

Time Outline::longest_heartbeat(Time from, Time to) const {
    Time longest = timing_at(from).heartbeat;
    for (const TimingInForce& one : timings_) {
        if (one.from > from && one.from <= to) longest = std::max(longest, one.timing.heartbeat);
    }
    return longest;
}

Time Outline::won_at(raft::Term term) const {
    const auto win = std::ranges::lower_bound(wins_, term, {}, &Win::term);
    return win != wins_.end() && win->term == term ? win->at : kNever;
}

void Outline::note_commit(const TraceEvent& event, const raft::NodeEvent& deed) {
    const raft::Index first = deed.first != 0 ? deed.first : deed.index;
    const auto entries = static_cast<std::uint32_t>(deed.index - first + 1);
    const bool joins =
        !commits_.empty() && commits_.back().node == event.node && event.at < commits_.back().from + kTogether;
    if (!joins) return commits_.push_back({event.at, event.at, event.number, deed.index, entries, event.node});
    CommitBurst& last = commits_.change_back();
    last.to = event.at;
    last.last = deed.index;
    last.entries += entries;
}

void Outline::note_message(const World& world, const MessageEvent& event) {
    if (event.kind == MessageEvent::Kind::Delivered) return;
    const raft::Message& message = event.in_flight.message;
    const NodeId node = message.from < world.servers.size() ? message.from : message.to;
    const bool sent = event.kind == MessageEvent::Kind::Sent;
    const auto counter = sent ? counter_of(message.body) : &Traffic::OfNode::lost;
    const bool goes_on = !traffic_.empty() && world.now < traffic_ends_ && traffic_.back().nodes[node].*counter < kFull;
    if (!goes_on) {
        traffic_ends_ = world.now + std::max(kShortestTraffic, kIntervals * world.config.timing.heartbeat);
        traffic_.push_back({.from = world.now, .to = world.now, .before = sent_});
    }
    Traffic& traffic = traffic_.change_back();
    ++(traffic.nodes[node].*counter);
    traffic.to = world.now;
    if (sent) ++sent_;
}

std::uint64_t Outline::messages_before(Time t) const {
    const auto after = std::ranges::lower_bound(traffic_, t, {}, &Traffic::from);
    return after == traffic_.end() ? sent_ : after->before;
}

std::uint64_t Outline::messages(Time from, Time to) const {
    return from < to ? messages_before(to) - messages_before(from) : 0;
}

} // namespace sim
