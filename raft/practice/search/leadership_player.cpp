#include "raft/practice/search/leadership_player.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "raft/core/foreign_command.h"
#include "raft/explore/staging.h"
#include "raft/sim/initial_state.h"
#include "raft/sim/logs.h"

namespace practice::inline abi::detail {
namespace {

using MoveKind = explore::Move::Kind;

constexpr sim::Time kMoveInterval = 2 * sim::kMillisecond;

class LeadershipPlayer {
  public:
    explicit LeadershipPlayer(const sim::Config& config) : config_(config), player_(sim::make_world(config)) {}

    const raft::Node& node(NodeId id) const { return player_.world().servers[id].node; }

    // Removes the voters that the leader does not need.
    bool play(Leadership& leadership) {
        const NodeId leader = leadership.leader;
        player_.wait(explore::kTimeBetweenSteps);
        if (!elect(leadership)) return false;
        append_up_to(leader, leadership.log.size());
        for (NodeId follower = 0; follower < node_count(); ++follower) {
            const auto prefix =
                std::span(leadership.log).first(static_cast<std::size_t>(leadership.receives[follower]));
            if (!prefix.empty() && !replicate(leader, follower, prefix)) return false;
        }
        drop_all();
        return terms_of(node(leader).log) == leadership.log;
    }

    // Like play(), but the commit indexes follow the leadership's plan. For that, the leader gets only the replies that
    // it needs, and each follower's last message is one that was held back since the leader had the right commit index.
    bool play_with_commits(Leadership& leadership) {
        const NodeId leader = leadership.leader;
        const CommitPlan& plan = leadership.commit_plan;
        player_.wait(explore::kTimeBetweenSteps);
        if (plan.inherits > 0) {
            step_down(leader, leadership.term - 1, leadership.voters);
        } else if (!leadership.length_at_start) {
            forget_commit_index(leader);
        }
        if (!elect(leadership)) return false;
        const auto first_own =
            static_cast<Index>(std::ranges::lower_bound(leadership.log, leadership.term) - leadership.log.begin()) + 1;
        for (NodeId follower = 0; follower < node_count(); ++follower) {
            if (plan.keeps.contains(follower)) send_up_to(leader, follower, leadership.receives[follower]);
        }
        // The leader's commit index rises in steps, so that each follower can learn its own.
        const auto announced_for = [&](Index learned) {
            return learned <= plan.inherits ? plan.inherits : std::max(learned, first_own);
        };
        std::set<Index> steps{plan.commits};
        for (const Index learned : plan.learns)
            steps.insert(announced_for(learned));
        std::array<std::optional<std::uint32_t>, raft::kMaxNodes> announcements;
        for (const Index index : steps) {
            if (index >= first_own) commit(leadership, index);
            for (NodeId follower = 0; follower < node_count(); ++follower) {
                if (plan.learns[follower] == 0 || announced_for(plan.learns[follower]) != index) continue;
                announcements[follower] = prepare_message(leader, follower, plan.learns[follower]);
                if (announcements[follower]) held_.insert(*announcements[follower]);
            }
        }
        append_up_to(leader, leadership.log.size());
        for (NodeId follower = 0; follower < node_count(); ++follower) {
            const Index last = leadership.receives[follower];
            if (!sim::contains_entry(node(follower).log, {last, node(leader).log.term_at(last)}))
                send_up_to(leader, follower, last);
            if (!announcements[follower]) continue;
            if (node(follower).commit_index > plan.learns[follower]) forget_commit_index(follower);
            move({.kind = MoveKind::Deliver, .node = follower, .message = *announcements[follower]});
        }
        held_.clear();
        drop_all();
        return terms_of(node(leader).log) == leadership.log;
    }

    void forget_commit_index(NodeId id) {
        if (node(id).commit_index > 0) move({.kind = MoveKind::Crash, .node = id});
    }

    // Lets a leader hear of a later term, up to `max_term`. If no node is in such a term, one of `helpers` times out.
    void step_down(NodeId id, Term max_term, raft::NodeSet helpers) {
        const Term term = node(id).current_term;
        const auto leads = [&](NodeId other) { return node(other).role == raft::Role::Leader; };
        for (NodeId other = 0; other < node_count() && leads(id); ++other) {
            if (node(other).current_term <= term || node(other).current_term > max_term) continue;
            send_heartbeat(id);
            if (deliver(id, other)) deliver(other, id);
        }
        for (NodeId other = 0; other < node_count() && leads(id) && term < max_term; ++other) {
            if (helpers.contains(other) && !leads(other) && reach_term(other, term + 1)) deliver(other, id);
        }
    }

    // Lets the nodes time out until they have their current terms. A leader has to restart for that, unless it is in
    // `keep_commit_index` and can hear of a later term.
    void reach_terms(const Logs& logs, raft::NodeSet keep_commit_index = {}) {
        const auto is_behind = [&](NodeId id) { return logs[id].current_term > node(id).current_term; };
        bool has_waited = false;
        const auto begin_step = [&] {
            if (!std::exchange(has_waited, true)) player_.wait(explore::kTimeBetweenSteps);
        };
        for (NodeId id = 0; id < logs.size(); ++id) {
            if (!keep_commit_index.contains(id) || !is_behind(id)) continue;
            raft::NodeSet helpers;
            for (NodeId other = 0; other < logs.size(); ++other) {
                if (logs[other].current_term.value_or(kMaxTerm) > node(id).current_term) helpers.insert(other);
            }
            begin_step();
            step_down(id, *logs[id].current_term, helpers);
        }
        for (NodeId id = 0; id < logs.size(); ++id) {
            if (!is_behind(id)) continue;
            begin_step();
            reach_term(id, *logs[id].current_term);
            drop_all();
        }
    }

    PlayedRun finished_run(std::vector<Leadership> leaderships) const {
        PlayedRun run{std::move(leaderships), explore::continued({.config = config_}, player_), {}};
        for (const sim::Server& server : player_.world().servers)
            run.logs.push_back({terms_of(server.node.log), server.node.current_term});
        return run;
    }

  private:
    // --- Messages ---

    int node_count() const { return player_.world().node_count(); }

    void move(const explore::Move& move) {
        player_.wait(kMoveInterval);
        player_.play(move);
    }

    void drop_all() {
        for (; first_in_flight_ < player_.message_count(); ++first_in_flight_) {
            if (!held_.contains(first_in_flight_)) player_.play({.kind = MoveKind::Drop, .message = first_in_flight_});
        }
    }

    std::optional<std::uint32_t> newest_message(NodeId from, NodeId to) const {
        for (std::uint32_t number = player_.message_count(); number-- > first_in_flight_;) {
            const sim::InFlight* in_flight = player_.find_message(number);
            if (in_flight == nullptr || held_.contains(number)) continue;
            if (in_flight->message.from == from && in_flight->message.to == to) return number;
        }
        return std::nullopt;
    }

    // Delivers the newest message on this link, and returns whether there is one.
    bool deliver(NodeId from, NodeId to) {
        const std::optional<std::uint32_t> number = newest_message(from, to);
        if (number) move({.kind = MoveKind::Deliver, .node = to, .message = *number});
        return number.has_value();
    }

    void send_heartbeat(NodeId leader) {
        drop_all();
        move({.kind = MoveKind::FireTimer, .node = leader});
    }

    // --- Terms ---

    // The node times out until it is a candidate in the term.
    bool reach_term(NodeId id, Term term) {
        if (node(id).current_term >= term) return false;
        while (node(id).current_term < term) {
            drop_all();
            if (node(id).role == raft::Role::Leader) move({.kind = MoveKind::Crash, .node = id});
            move({.kind = MoveKind::FireTimer, .node = id});
        }
        return true;
    }

    bool elect(Leadership& leadership) {
        const NodeId leader = leadership.leader;
        if (leadership.length_at_start) return true;
        if (!reach_term(leader, leadership.term)) return false;
        for (NodeId voter = 0; voter < node_count(); ++voter) {
            if (node(leader).role == raft::Role::Leader) leadership.voters.remove(voter);
            if (leadership.voters.contains(voter) && deliver(leader, voter)) deliver(voter, leader);
        }
        return node(leader).role == raft::Role::Leader;
    }

    // --- Entries ---

    void append_up_to(NodeId leader, Index last) {
        for (Index index = node(leader).log.last_index(); index < last; ++index) {
            drop_all();
            move({.kind = MoveKind::Write, .node = leader});
        }
    }

    bool replicate(NodeId leader, NodeId follower, std::span<const Term> prefix) {
        // The leader backs up over each entry at most once, and sends each at most once.
        for (std::size_t round = 0; round < 2 * std::max<Index>(kMaxEntries, node(leader).log.last_index()) + 4;
             ++round) {
            if (!deliver(leader, follower)) {
                send_heartbeat(leader);
                deliver(leader, follower);
            }
            const raft::Log& log = node(follower).log;
            if (log.last_index() == prefix.size() && std::ranges::equal(terms_of(log), prefix)) return true;
            deliver(follower, leader);
        }
        return false;
    }

    void limit_entries(std::uint32_t max_entries) {
        sim::Timing timing = player_.world().config.timing;
        if (std::exchange(timing.max_entries, max_entries) == max_entries) return;
        player_.wait(kMoveInterval);
        player_.apply(sim::SetTiming{timing});
    }

    // Returns an AppendEntries in flight that the follower accepts, that has the leader's commit index, and that ends
    // at `last` unless the leader has backed up too little for that.
    std::optional<std::uint32_t> prepare_message(NodeId leader, NodeId follower, Index last) {
        const raft::Node& sender = node(leader);
        const auto previous = [&] { return sender.next_index[follower] - 1; };
        while (!sim::contains_entry(node(follower).log, {previous(), sender.log.term_at(previous())})) {
            const Index rejected = previous();
            send_heartbeat(leader);
            if (deliver(leader, follower)) deliver(follower, leader);
            if (sender.role != raft::Role::Leader || previous() == rejected) return std::nullopt;
        }
        const auto fits = [&](std::uint32_t number) {
            const auto* request = std::get_if<raft::AppendEntries>(&player_.find_message(number)->message.body);
            return request != nullptr && request->prev_log_index == previous() &&
                   previous() + request->entries.size() == last && request->leader_commit == sender.commit_index;
        };
        if (const auto newest = newest_message(leader, follower); newest && fits(*newest)) return newest;
        const Index count = last > previous() ? last - previous() : 1;
        limit_entries(previous() + count >= sender.log.last_index() ? 0 : static_cast<std::uint32_t>(count));
        send_heartbeat(leader);
        return newest_message(leader, follower);
    }

    // Gives the follower the leader's entries up to `last`, unless that is 0. Its reply stays in flight.
    void send_up_to(NodeId leader, NodeId follower, Index last) {
        if (last == 0) return;
        append_up_to(leader, last);
        if (const auto number = prepare_message(leader, follower, last))
            move({.kind = MoveKind::Deliver, .node = follower, .message = *number});
    }

    // Lets followers acknowledge the entries up to `index` until they are committed. A follower that must end with a
    // lower commit index is asked last, because the message could raise it.
    void commit(const Leadership& leadership, Index index) {
        const NodeId leader = leadership.leader;
        const CommitPlan& plan = leadership.commit_plan;
        append_up_to(leader, index);
        for (const bool must_stay_lower : {false, true}) {
            for (NodeId follower = 0; follower < node_count() && node(leader).commit_index < index; ++follower) {
                const bool learns_less = plan.learns[follower] > 0 && plan.learns[follower] < index;
                if (leadership.receives[follower] < index ||
                    must_stay_lower != (learns_less || plan.keeps.contains(follower)))
                    continue;
                send_up_to(leader, follower, index);
                deliver(follower, leader);
            }
        }
    }

    sim::Config config_;
    explore::MovePlayer player_;
    std::uint32_t first_in_flight_ = 0;
    std::set<std::uint32_t> held_; // messages that stay in flight for later
};

sim::Config for_manual_play(sim::Config config) {
    config.time_mode = sim::TimeMode::Manual;
    config.options.replicate = raft::Replicate::AtOnce;
    return config;
}

// To get only a part of the leader's log, a follower must get it entry by entry.
sim::Config with_limit_of_entries(sim::Config config, std::span<const Leadership> leaderships) {
    for (const Leadership& leadership : leaderships) {
        const auto is_part = [&](Index length) { return length != 0 && length < leadership.log.size(); };
        if (std::ranges::any_of(leadership.receives, is_part)) config.timing.max_entries = 1;
    }
    return config;
}

// Makes the run begin after the first leader has appended this many entries.
void skip_first_entries(sim::Config& config, Leadership& first, Index count) {
    config.disks.resize(config.options.nodes);
    config.initial_states.resize(config.options.nodes);
    for (NodeId node = 0; node < config.options.nodes; ++node) {
        if (node == first.leader || first.voters.contains(node))
            config.disks[node] = {.current_term = first.term, .voted_for = first.leader};
    }
    for (Index index = 1; index <= count; ++index)
        config.disks[first.leader].log.append({first.term, raft::kOmittedCommand});
    config.initial_states[first.leader].is_leader = true;
    sim::complete_commit_indexes(config, {});
    first.length_at_start = count;
}

bool is_in_state(const LeadershipPlayer& player, const ClusterState& state) {
    for (NodeId id = 0; id < state.logs.size(); ++id) {
        const raft::Node& node = player.node(id);
        const LogRow& row = state.logs[id];
        const VolatileState given = state.state_of(id);
        const bool matches = terms_of(node.log) == row.terms &&
                             row.current_term.value_or(node.current_term) == node.current_term &&
                             given.commit_index.value_or(node.commit_index) == node.commit_index &&
                             (!given.is_leader || node.role == raft::Role::Leader);
        if (!matches) return false;
    }
    return true;
}

} // namespace

std::optional<PlayedRun> play_from(sim::Config config, std::vector<Leadership> leaderships, const Logs& final_terms) {
    LeadershipPlayer player(with_limit_of_entries(for_manual_play(std::move(config)), leaderships));
    for (Leadership& leadership : leaderships) {
        if (!player.play(leadership)) return std::nullopt;
    }
    player.reach_terms(final_terms);
    return player.finished_run(std::move(leaderships));
}

std::optional<PlayedRun> play_to_state(std::vector<Leadership> leaderships, const ClusterState& state,
                                       Index assumed_entries) {
    sim::Config config = for_manual_play({});
    config.options.nodes = static_cast<std::uint8_t>(state.logs.size());
    // Writing so many entries, and sending them one by one, would take long and show nothing.
    constexpr Index kMaxWrittenEntries = 50;
    const bool is_long = assumed_entries > kMaxWrittenEntries;
    if (is_long) skip_first_entries(config, leaderships.front(), assumed_entries);
    const bool follows_plans = is_long || !state.nodes_with_commit_index().empty();
    LeadershipPlayer player(follows_plans ? config : with_limit_of_entries(config, leaderships));
    raft::NodeSet keep_commit_index;
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        if (state.state_of(node).commit_index > 0U) keep_commit_index.insert(node);
    }
    for (Leadership& leadership : leaderships) {
        // An old leader may have to end in a term below the new leader's. It can learn that term only now, while the
        // new leader passes through it as a candidate.
        for (NodeId node = 0; node < state.logs.size(); ++node) {
            const Term final_term = state.logs[node].current_term.value_or(leadership.term);
            if (keep_commit_index.contains(node) && final_term < leadership.term)
                player.step_down(node, final_term, {leadership.leader});
        }
        if (!(follows_plans ? player.play_with_commits(leadership) : player.play(leadership))) return std::nullopt;
    }
    for (NodeId node = 0; node < state.logs.size(); ++node) {
        if (state.state_of(node).commit_index == 0U) player.forget_commit_index(node);
    }
    player.reach_terms(state.logs, keep_commit_index);
    return is_in_state(player, state) ? std::optional(player.finished_run(std::move(leaderships))) : std::nullopt;
}

} // namespace practice::inline abi::detail
