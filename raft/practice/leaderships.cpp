#include "raft/practice/leaderships.h"

#include <algorithm>

#include "raft/check/durability.h"
#include "raft/explore/staging.h"
#include "raft/history/run.h"

namespace practice {
RAFTARIUM_ABI_BEGIN
namespace {

using Kind = explore::Move::Kind;

constexpr sim::Time kMoveInterval = 2 * sim::kMillisecond;

// Makes the moves with which the engine does what a Leadership describes.
class LeadershipPlayer {
  public:
    explicit LeadershipPlayer(const sim::Config& config) : player_(sim::make_world(config)) {}

    const explore::MovePlayer& moves() const { return player_; }

    // Removes the voters that the leader does not need.
    bool play(Leadership& leadership) {
        const NodeId leader = leadership.leader;
        player_.wait(explore::kTimeBetweenSteps);
        if (!reach_term(leader, leadership.term)) return false;
        for (NodeId voter = 0; voter < player_.world().node_count(); ++voter) {
            if (node(leader).role == raft::Role::Leader) leadership.voters.remove(voter);
            if (leadership.voters.contains(voter) && deliver(leader, voter)) deliver(voter, leader);
        }
        if (node(leader).role != raft::Role::Leader) return false;
        for (Index index = node(leader).log.last_index(); index < leadership.log.size(); ++index) {
            drop_all();
            move({.kind = Kind::Write, .node = leader});
        }
        for (NodeId follower = 0; follower < player_.world().node_count(); ++follower) {
            const auto prefix =
                std::span(leadership.log).first(static_cast<std::size_t>(leadership.receives[follower]));
            if (!prefix.empty() && !replicate(leader, follower, prefix)) return false;
        }
        drop_all();
        return terms_of(node(leader).log) == leadership.log;
    }

    void reach_terms(const Logs& logs) {
        bool has_waited = false;
        for (NodeId id = 0; id < logs.size(); ++id) {
            if (logs[id].current_term <= node(id).current_term) continue;
            if (!std::exchange(has_waited, true)) player_.wait(explore::kTimeBetweenSteps);
            reach_term(id, *logs[id].current_term);
            drop_all();
        }
    }

  private:
    const raft::Node& node(NodeId id) const { return player_.world().servers[id].node; }

    void move(const explore::Move& move) {
        player_.wait(kMoveInterval);
        player_.play(move);
    }

    void drop_all() {
        for (; first_in_flight_ < player_.message_count(); ++first_in_flight_)
            player_.play({.kind = Kind::Drop, .message = first_in_flight_});
    }

    // Delivers the newest message on this link, and returns whether there is one.
    bool deliver(NodeId from, NodeId to) {
        for (std::uint32_t number = player_.message_count(); number-- > first_in_flight_;) {
            const sim::InFlight* in_flight = player_.find_message(number);
            if (in_flight == nullptr || in_flight->message.from != from || in_flight->message.to != to) continue;
            move({.kind = Kind::Deliver, .node = to, .message = number});
            return true;
        }
        return false;
    }

    // The node times out until it is a candidate in the term.
    bool reach_term(NodeId id, Term term) {
        if (node(id).current_term >= term) return false;
        while (node(id).current_term < term) {
            drop_all();
            if (node(id).role == raft::Role::Leader) move({.kind = Kind::Crash, .node = id});
            move({.kind = Kind::FireTimer, .node = id});
        }
        return true;
    }

    bool replicate(NodeId leader, NodeId follower, std::span<const Term> prefix) {
        // The leader backs up over each entry at most once, and sends each at most once.
        for (std::size_t round = 0; round < 2 * std::max<Index>(kMaxEntries, node(leader).log.last_index()) + 4;
             ++round) {
            if (!deliver(leader, follower)) {
                drop_all();
                move({.kind = Kind::FireTimer, .node = leader});
                deliver(leader, follower);
            }
            const raft::Log& log = node(follower).log;
            if (log.last_index() == prefix.size() && std::ranges::equal(terms_of(log), prefix)) return true;
            deliver(follower, leader);
        }
        return false;
    }

    explore::MovePlayer player_;
    std::uint32_t first_in_flight_ = 0;
};

Leadership election_of(const Logs& logs, NodeId leader, raft::NodeSet voters, Term term) {
    voters.remove(leader);
    return {term, leader, voters, logs[leader].terms, std::vector<Index>(logs.size())};
}

Leadership appending_one_entry(Leadership leadership) {
    leadership.log.push_back(leadership.term);
    return leadership;
}

} // namespace

std::optional<PlayedRun> play_leaderships(sim::Config config, std::vector<Leadership> leaderships,
                                          const Logs& final_terms) {
    config.time_mode = sim::TimeMode::Manual;
    config.options.replicate = raft::Replicate::AtOnce;
    // To get only a part of the leader's log, a follower must get it entry by entry.
    for (const Leadership& leadership : leaderships) {
        const auto is_part = [&](Index length) { return length != 0 && length < leadership.log.size(); };
        if (std::ranges::any_of(leadership.receives, is_part)) config.timing.max_entries = 1;
    }
    LeadershipPlayer player(config);
    for (Leadership& leadership : leaderships) {
        if (!player.play(leadership)) return std::nullopt;
    }
    player.reach_terms(final_terms);
    PlayedRun run{std::move(leaderships), explore::continued({.config = config}, player.moves()), {}};
    for (const sim::Server& server : player.moves().world().servers)
        run.logs.push_back({terms_of(server.node.log), server.node.current_term});
    return run;
}

Terms safe_entries(const Logs& logs) {
    const sim::World world = sim::make_world(cluster_with(logs));
    // The most up-to-date log can be elected, so it has every safe entry.
    Terms safe = std::ranges::max_element(logs, {}, [](const LogRow& row) { return last_position(row.terms); })->terms;
    while (!safe.empty() && !check::threats_to(world, {safe.size(), safe.back()}).empty())
        safe.pop_back();
    return safe;
}

std::optional<PlayedRun> run_that_loses(const Logs& logs, NodeId node, Index index) {
    const sim::World world = sim::make_world(cluster_with(logs));
    const raft::Log& log = world.servers[node].node.log;
    const sim::EntryId entry{index, index <= log.last_index() ? log.term_at(index) : 0};
    if (check::threats_to(world, entry).empty()) return std::nullopt;
    std::vector<Leadership> leaderships;
    Logs present = logs;
    for (const check::Takeover& takeover : check::find_loss(world, entry)) {
        leaderships.push_back(
            election_of(present, takeover.leader, takeover.voters, highest_term(logs) + leaderships.size() + 1));
        leaderships.back().receives = takeover.receives;
        for (NodeId other = 0; other < logs.size(); ++other) {
            const auto first = leaderships.back().log.begin();
            if (const auto length = static_cast<std::ptrdiff_t>(takeover.receives[other]))
                present[other].terms.assign(first, first + length);
        }
    }
    if (leaderships.empty()) return std::nullopt;
    Leadership& last = leaderships.back();
    last = appending_one_entry(last);
    for (NodeId other = 0; other < logs.size(); ++other) {
        if (common_prefix_length(logs[node].terms, present[other].terms) >= index)
            last.receives[other] = last.log.size();
    }
    return play_leaderships(world.config, std::move(leaderships));
}

std::optional<Repair> repair_of(const Logs& logs, NodeId leader, NodeId follower) {
    return repair_of(logs, leader, follower, raft::BackUp::ByOne);
}

std::optional<Repair> repair_of(const Logs& logs, NodeId leader, NodeId follower, raft::BackUp back_up) {
    if (!can_reach(logs, leader, follower) || leader == follower) return std::nullopt;
    Leadership leadership =
        appending_one_entry(election_of(logs, leader, voters_of(logs, leader), highest_term(logs) + 1));
    leadership.receives[follower] = leadership.log.size();
    sim::Config config = cluster_with(logs);
    config.timing.back_up = back_up;
    std::optional<PlayedRun> run = play_leaderships(config, {leadership});
    if (!run) return std::nullopt;
    // Nodes that are down get no message in this run, so stopping them changes nothing else.
    std::vector<sim::TimedInput>& inputs = run->scenario.inputs;
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (logs[node].is_down) inputs.insert(inputs.begin(), {0, sim::Kill{node}});
    }
    Repair repair{.kept = common_prefix_length(logs[leader].terms, logs[follower].terms), .run = std::move(*run)};
    history::Run played(repair.run.scenario.config, repair.run.scenario.inputs);
    const sim::Time end = played.at(*repair.run.scenario.until).now;
    for (const auto& [page, record] : played.history(0).events(0, end)) {
        if (record.is(raft::NodeEventKind::RejectsEntries)) repair.rejected.push_back(record.last);
    }
    // The leader's first heartbeat and the message with its first entry have the same prevLogIndex.
    repair.rejected.erase(std::unique(repair.rejected.begin(), repair.rejected.end()), repair.rejected.end());
    return repair;
}

RAFTARIUM_ABI_END
} // namespace practice
