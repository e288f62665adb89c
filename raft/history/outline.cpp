#include "raft/history/outline.h"

#include <algorithm>
#include <limits>
#include <utility>
#include <variant>

#include "raft/sim/capabilities.h"
#include "raft/sim/input_group.h"
#include "raft/sim/lease.h"
#include "raft/sim/membership.h"
#include "raft/sim/world.h"

namespace history::inline abi {
namespace {

// Commits within this window are merged, as they are indistinguishable when zoomed out.
constexpr sim::Time kCommitBurstWindow = 100 * sim::kMillisecond;

// A traffic bucket spans this many heartbeat intervals, but at least kMinBucketDuration.
constexpr sim::Time kHeartbeatsPerBucket = 2;
constexpr sim::Time kMinBucketDuration = 10 * sim::kMillisecond;

constexpr std::uint16_t kMaxCount = std::numeric_limits<std::uint16_t>::max();

// Returns the counter that a sent message increments.
std::uint16_t Traffic::NodeCounts::*counter_of(const raft::Body& body) {
    using NodeCounts = Traffic::NodeCounts;
    if (const auto* append = std::get_if<raft::AppendEntries>(&body)) {
        return append->entries.empty() ? &NodeCounts::heartbeats : &NodeCounts::entries;
    }
    return &NodeCounts::others;
}

// A stopped node shows what is on its disk.
RoleSpan span_of(const sim::World& world, const sim::Server& server) {
    return {.from = world.now,
            .term = server.node.current_term,
            .role = server.up ? server.node.role : raft::Role::Follower,
            .up = server.up,
            .paused = server.paused,
            .member = sim::is_member(world, server.node.id),
            .observed = sim::Capabilities(world.config).knows_state(server.node.id)};
}

bool is_same_state(const RoleSpan& a, const RoleSpan& b) {
    return a.term == b.term && a.role == b.role && a.up == b.up && a.paused == b.paused && a.member == b.member;
}

// Returns whether the event can change the cluster's configuration.
bool may_change_members(const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    if (acted == nullptr) return std::holds_alternative<sim::InputApplied>(event.payload);
    switch (acted->event.kind) {
        case raft::NodeEventKind::AppendsRequest: return acted->event.entry.command.op == raft::Op::Members;
        case raft::NodeEventKind::UsesMembers:
        case raft::NodeEventKind::BecomesLeader:
        case raft::NodeEventKind::StepsDown: return true;
        default: return false;
    }
}

} // namespace

Outline::Outline(const sim::World& start)
    : snapshots_(start.servers.size()),
      leases_(start.servers.size()),
      configuration_(sim::configuration_of(start)),
      time_mode_(start.config.time_mode) {
    for (const sim::Server& server : start.servers)
        lanes_.emplace_back().push_back(span_of(start, server));
    timings_.push_back({start.now, start.config.timing, sim::election_timeouts(start)});
    update_groups(sim::groups_of(start), start.now);
}

void Outline::add(const sim::World& world, const sim::TraceEvent& event) {
    if (world.config.options.extensions.contains(raft::Rule::ReadByLease)) update_leases(world, event);
    if (const auto* message = std::get_if<sim::MessageEvent>(&event.payload)) return add_message(world, *message);
    if (const auto* applied = std::get_if<sim::InputApplied>(&event.payload)) add_input(world, event, *applied);
    if (may_change_members(event)) update_configuration(world);
    if (event.node < lanes_.size()) update_state(world, event.node);
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    if (acted == nullptr) return;
    const auto add_mark = [&](Mark::Kind kind) {
        marks_.push_back({.kind = kind,
                          .at = event.at,
                          .number = event.number,
                          .node = event.node,
                          .term = world.servers[event.node].node.current_term});
    };
    switch (acted->event.kind) {
        case raft::NodeEventKind::StartsElection: return add_mark(Mark::Kind::NewTerm);
        case raft::NodeEventKind::BecomesLeader:
            add_mark(Mark::Kind::Leader);
            add_successor(event.node, {marks_.back().term, event.at});
            return add_win({marks_.back().term, event.at});
        case raft::NodeEventKind::IsNamedLeader: return add_mark(Mark::Kind::Leader);
        case raft::NodeEventKind::Commits: return add_commit(event, acted->event);
        case raft::NodeEventKind::TakesSnapshot:
        case raft::NodeEventKind::InstallsSnapshot: return snapshots_[event.node].push_back(event.at);
        default: return;
    }
}

// In an imported trace, the event of one node can change the membership of all.
void Outline::update_configuration(const sim::World& world) {
    const raft::Configuration configuration = sim::configuration_of(world);
    if (std::exchange(configuration_, configuration) == configuration) return;
    for (const sim::Server& server : world.servers)
        update_state(world, server.node.id);
}

void Outline::update_state(const sim::World& world, raft::NodeId node) {
    SharedList<RoleSpan>& lane = lanes_[node];
    const RoleSpan next = span_of(world, world.servers[node]);
    if (is_same_state(lane.back(), next)) return;
    // Drop a span of zero length, which would be invisible.
    if (lane.back().from == world.now && lane.size() > 1) lane.pop_back();
    lane.mutable_back().to = world.now;
    lane.push_back(next);
}

void Outline::add_input(const sim::World& world, const sim::TraceEvent& event, const sim::InputApplied& applied) {
    if (sim::traits_of(applied.input).acts_on == sim::ActsOn::Timing)
        timings_.push_back({event.at, world.config.timing, sim::election_timeouts(world)});
    update_groups(sim::groups_of(world), event.at);
    marks_.push_back({.kind = Mark::Kind::ByUser,
                      .at = event.at,
                      .number = event.number,
                      .node = event.node,
                      .term = event.node < lanes_.size() ? world.servers[event.node].node.current_term : 0,
                      .input = applied.input,
                      .groups = groups_,
                      .same_action = applied.same_action,
                      .in_manual_mode = time_mode_ == sim::TimeMode::Manual});
    time_mode_ = world.config.time_mode;
}

void Outline::update_groups(const sim::Groups& groups, sim::Time at) {
    groups_ = groups;
    for (std::size_t lane = 0; lane + 1 < lanes_.size(); ++lane) {
        std::size_t line = partition_lines_.size();
        while (line > 0 && partition_lines_[line - 1].above != lane)
            --line;
        const bool is_open = line > 0 && partition_lines_[line - 1].to == sim::kNever;
        const bool split = groups.by_node[lane] != groups.by_node[lane + 1];
        if (is_open && !split) partition_lines_.mutable_at(line - 1).to = at;
        if (!is_open && split) partition_lines_.push_back({.above = static_cast<raft::NodeId>(lane), .from = at});
    }
}

// A node may renew its lease in a step without events. The next event reveals that, and the step took place at the time
// of the previous event, which triggered it.
void Outline::update_leases(const sim::World& world, const sim::TraceEvent& event) {
    const sim::Time previous = std::exchange(previous_event_at_, event.at);
    const sim::Time changed_at = std::holds_alternative<sim::InputApplied>(event.payload) ? event.at : previous;
    for (const sim::Server& server : world.servers) {
        SharedList<LeaseSpan>& spans = leases_[server.node.id];
        const bool leads = server.up && server.node.role == raft::Role::Leader;
        const sim::Time expiry =
            leads && !server.node.reads.lease_revoked ? sim::lease_expiry(world, server.node.id) : 0;
        if (!spans.empty() && spans.back().to > changed_at) {
            const sim::Time end = std::max(expiry, changed_at);
            if (spans.back().to != end) spans.mutable_back().to = end;
        } else if (expiry > changed_at) {
            spans.push_back({.from = changed_at, .to = expiry, .term = server.node.current_term});
        }
    }
}

void Outline::add_successor(raft::NodeId node, const Win& win) {
    for (SharedList<LeaseSpan>& spans : leases_) {
        if (spans.empty()) continue;
        const LeaseSpan& lease = spans.back();
        if (lease.to <= win.at || lease.term >= win.term || lease.successor != raft::kNobody) continue;
        spans.mutable_back().successor = node;
        spans.mutable_back().succeeded_at = win.at;
    }
}

// A higher term may have been won earlier, because late votes still count.
void Outline::add_win(const Win& win) {
    std::vector<Win> higher;
    while (!wins_.empty() && wins_.back().term > win.term) {
        higher.push_back(wins_.back());
        wins_.pop_back();
    }
    if (wins_.empty() || wins_.back().term != win.term) wins_.push_back(win);
    for (; !higher.empty(); higher.pop_back())
        wins_.push_back(higher.back());
}

const sim::Timing& Outline::timing_at(sim::Time at) const {
    const auto after = std::ranges::upper_bound(timings_, at, {}, &TimingChange::from);
    return std::prev(after)->timing;
}

sim::Range Outline::election_timeouts_at(sim::Time at) const {
    return std::prev(std::ranges::upper_bound(timings_, at, {}, &TimingChange::from))->election_timeouts;
}

sim::Time Outline::longest_heartbeat(sim::Time from, sim::Time to) const {
    sim::Time longest = timing_at(from).heartbeat;
    for (const TimingChange& change : timings_) {
        if (change.from > from && change.from <= to) longest = std::max(longest, change.timing.heartbeat);
    }
    return longest;
}

sim::Time Outline::won_at(raft::Term term) const {
    const auto win = std::ranges::lower_bound(wins_, term, {}, &Win::term);
    return win != wins_.end() && win->term == term ? win->at : sim::kNever;
}

void Outline::add_commit(const sim::TraceEvent& event, const raft::NodeEvent& node_event) {
    const raft::Index first = node_event.first != 0 ? node_event.first : node_event.index;
    const auto entries = static_cast<std::uint32_t>(node_event.index - first + 1);
    const bool extends_burst =
        !commits_.empty() && commits_.back().node == event.node && event.at < commits_.back().from + kCommitBurstWindow;
    if (!extends_burst)
        return commits_.push_back({event.at, event.at, event.number, node_event.index, entries, event.node});
    CommitBurst& last = commits_.mutable_back();
    last.to = event.at;
    last.last = node_event.index;
    last.entries += entries;
}

void Outline::add_message(const sim::World& world, const sim::MessageEvent& event) {
    if (event.kind == sim::MessageEvent::Kind::Delivered) return;
    const raft::Message& message = event.in_flight.message;
    const raft::NodeId node = message.from < world.servers.size() ? message.from : message.to;
    const bool sent = event.kind == sim::MessageEvent::Kind::Sent;
    const auto counter = sent ? counter_of(message.body) : &Traffic::NodeCounts::lost;
    const bool fits_in_bucket =
        !traffic_.empty() && world.now < bucket_end_ && traffic_.back().nodes[node].*counter < kMaxCount;
    if (!fits_in_bucket) {
        bucket_end_ = world.now + std::max(kMinBucketDuration, kHeartbeatsPerBucket * world.config.timing.heartbeat);
        traffic_.push_back({.from = world.now, .to = world.now, .sent_before = sent_count_});
    }
    Traffic& traffic = traffic_.mutable_back();
    ++(traffic.nodes[node].*counter);
    traffic.to = world.now;
    if (sent) ++sent_count_;
}

std::uint64_t Outline::messages_before(sim::Time t) const {
    const auto after = std::ranges::lower_bound(traffic_, t, {}, &Traffic::from);
    return after == traffic_.end() ? sent_count_ : after->sent_before;
}

std::uint64_t Outline::message_count(sim::Time from, sim::Time to) const {
    return from < to ? messages_before(to) - messages_before(from) : 0;
}

} // namespace history::inline abi
