#include "raft/practice/leaderships.h"

#include <algorithm>
#include <set>

#include "raft/explore/staging.h"
#include "raft/history/run.h"

namespace practice {
namespace {

using Kind = explore::Move::Kind;

constexpr sim::Time kTimeBetweenMoves = 2 * sim::kMillisecond;

class Director {
  public:
    explicit Director(const sim::Config& config) : player_(sim::make_world(config)) {}

    const explore::MovePlayer& player() const { return player_; }

    bool play(const Leadership& leadership) {
        const NodeId leader = leadership.leader;
        player_.wait(explore::kTimeBetweenSteps);
        if (!reach_term(leader, leadership.term)) return false;
        for (NodeId voter = 0; voter < player_.world().node_count(); ++voter) {
            if (leadership.voters.contains(voter) && deliver(leader, voter)) deliver(voter, leader);
        }
        if (node(leader).role != raft::Role::Leader) return false;
        while (node(leader).log.last_index() < leadership.log.size()) {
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
        player_.wait(kTimeBetweenMoves);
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
        for (std::size_t round = 0; round < 2 * kMaxEntries + 4; ++round) {
            if (!deliver(leader, follower)) {
                drop_all();
                move({.kind = Kind::FireTimer, .node = leader});
                deliver(leader, follower);
            }
            if (std::ranges::equal(terms_of(node(follower).log), prefix)) return true;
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

// The order in which voters compare logs (§5.4.1). The searches need it too often to ask the engine, which then plays
// what they find.
std::pair<Term, std::size_t> rank_of(const Terms& terms) {
    return {terms.empty() ? 0 : terms.back(), terms.size()};
}

// Returns what a follower has after the leader's first conflicting entry, if there is one. That may be less up to date
// than before.
std::optional<Terms> after_first_conflict(const Terms& follower, const Terms& leader) {
    const auto length = static_cast<std::size_t>(common_prefix_length(follower, leader) + 1);
    if (length > std::min(follower.size(), leader.size())) return std::nullopt;
    return Terms(leader.begin(), leader.begin() + static_cast<std::ptrdiff_t>(length));
}

// Returns every log that a future leader may be elected with, or a longer one. It may return more, because it lets a
// node vote with any log that the node can have at some time.
std::set<Terms> logs_of_future_leaders(const Logs& logs) {
    std::vector<std::set<Terms>> reachable;
    for (const LogRow& row : logs)
        reachable.push_back({row.terms});
    std::set<Terms> leaders;
    for (bool has_grown = true; std::exchange(has_grown, false);) {
        for (const LogRow& row : logs) {
            const auto can_vote = [&](const std::set<Terms>& own) {
                return rank_of(*std::ranges::min_element(own, {}, rank_of)) <= rank_of(row.terms);
            };
            if (std::ranges::count_if(reachable, can_vote) < raft::majority_of(static_cast<int>(logs.size()))) continue;
            has_grown |= leaders.insert(row.terms).second;
            Terms with_own_entry = row.terms;
            with_own_entry.push_back(kMaxTerm + 1);
            for (std::set<Terms>& own : reachable) {
                for (const Terms& log : std::set(own)) {
                    if (auto after = after_first_conflict(log, with_own_entry))
                        has_grown |= own.insert(std::move(*after)).second;
                }
            }
        }
    }
    return leaders;
}

// Searches breadth first for leaders that overwrite logs until a node without the entry can win, which is the last.
std::optional<std::vector<Leadership>> leaderships_that_lose(const Logs& start, const Terms& log, Index index) {
    constexpr std::size_t kMaxStates = 3000;
    struct State {
        Logs logs;
        std::vector<Leadership> leaderships;
    };
    std::vector<State> states{{start, {}}};
    std::set<std::string> seen;
    const auto add = [&](State state) {
        if (seen.insert(write_logs(state.logs) + raft::name_of(state.leaderships.back().leader)).second)
            states.push_back(std::move(state));
    };
    for (std::size_t next = 0; next < std::min(states.size(), kMaxStates); ++next) {
        const State state = states[next];
        for (NodeId node = 0; node < start.size(); ++node) {
            const Terms& own = state.logs[node].terms;
            raft::NodeSet voters;
            for (NodeId voter = 0; voter < start.size(); ++voter) {
                if (rank_of(state.logs[voter].terms) <= rank_of(own)) voters.insert(voter);
            }
            if (is_majority(start, voters)) {
                State elected = state;
                elected.leaderships.push_back(
                    election_of(state.logs, node, voters, highest_term(start) + state.leaderships.size() + 1));
                if (common_prefix_length(own, log) < index) return elected.leaderships;
                add(std::move(elected));
            }
            if (auto after = state.leaderships.empty() ? std::nullopt
                                                       : after_first_conflict(own, state.leaderships.back().log)) {
                State overwritten = state;
                overwritten.leaderships.back().receives[node] = after->size();
                overwritten.logs[node].terms = std::move(*after);
                add(std::move(overwritten));
            }
        }
    }
    return std::nullopt;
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
    Director director(config);
    for (const Leadership& leadership : leaderships) {
        if (!director.play(leadership)) return std::nullopt;
    }
    director.reach_terms(final_terms);
    PlayedRun run{std::move(leaderships), explore::continued({.config = config}, director.player()), {}};
    for (const sim::Server& server : director.player().world().servers)
        run.logs.push_back({terms_of(server.node.log), server.node.current_term});
    return run;
}

Terms safe_entries(const Logs& logs) {
    const std::set<Terms> leaders = logs_of_future_leaders(logs);
    Terms safe = *leaders.begin();
    safe.resize(static_cast<std::size_t>(common_prefix_length(safe, *leaders.rbegin())));
    return safe;
}

std::optional<PlayedRun> run_that_loses(const Logs& logs, NodeId node, Index index) {
    const std::set<Terms> leaders = logs_of_future_leaders(logs);
    const auto has_entry = [&](const Terms& terms) { return common_prefix_length(logs[node].terms, terms) >= index; };
    auto leaderships =
        std::ranges::all_of(leaders, has_entry) ? std::nullopt : leaderships_that_lose(logs, logs[node].terms, index);
    if (!leaderships) return std::nullopt;
    Logs before_last = logs;
    for (const Leadership& leadership : *leaderships) {
        for (NodeId other = 0; other < logs.size(); ++other) {
            const auto length = static_cast<std::ptrdiff_t>(leadership.receives[other]);
            if (length > 0) before_last[other].terms.assign(leadership.log.begin(), leadership.log.begin() + length);
        }
    }
    Leadership& last = leaderships->back();
    last = appending_one_entry(last);
    for (NodeId other = 0; other < logs.size(); ++other) {
        if (has_entry(before_last[other].terms)) last.receives[other] = last.log.size();
    }
    return play_leaderships(cluster_with(logs), std::move(*leaderships));
}

std::optional<Repair> repair_of(const Logs& logs, NodeId leader, NodeId follower) {
    Leadership leadership =
        appending_one_entry(election_of(logs, leader, voters_of(logs, leader), highest_term(logs) + 1));
    leadership.receives[follower] = leadership.log.size();
    std::optional<PlayedRun> run =
        leader == follower ? std::nullopt : play_leaderships(cluster_with(logs), {leadership});
    if (!run) return std::nullopt;
    Repair repair{.kept = common_prefix_length(logs[leader].terms, logs[follower].terms), .run = std::move(*run)};
    history::Run played(repair.run.scenario.config, repair.run.scenario.inputs);
    const sim::Time end = played.at(*repair.run.scenario.until).now;
    for (const auto& [page, record] : played.history(0).events(0, end)) {
        if (record.is(raft::NodeEventKind::RejectsEntries)) repair.rejected.push_back(record.last);
    }
    // The leader sends its first heartbeat and its first entry after the same entry.
    repair.rejected.erase(std::unique(repair.rejected.begin(), repair.rejected.end()), repair.rejected.end());
    return repair;
}

} // namespace practice
