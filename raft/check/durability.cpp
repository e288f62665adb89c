#include "raft/check/durability.h"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "raft/core/membership.h"
#include "raft/sim/logs.h"

namespace check::inline abi {
namespace {

using raft::Index;
using raft::Log;
using raft::NodeId;
using raft::NodeSet;
using Prerequisite = Threat::Prerequisite;

// Stands for the term of a future election, which is later than all present terms.
constexpr raft::Term kNewTerm = std::numeric_limits<raft::Term>::max();

Log prefix_of(Log log, Index length) {
    if (length < log.last_index()) log.remove_from(length + 1);
    return log;
}

// Returns the index of the first entries that differ, or 0 if one log is a prefix of the other.
Index conflict_index(const Log& a, const Log& b) {
    const Index index = first_difference(a, b);
    return index <= std::min(a.last_index(), b.last_index()) ? index : 0;
}

// Returns the members among `voters` if they elect the node with this log, and otherwise nobody.
NodeSet winning_votes(const sim::World& world, NodeId id, const Log& log, NodeSet voters) {
    raft::Configuration configuration{initial_members(world.config.options), {}};
    // Building a node is skipped in the common case: an initial member whose log has no configuration entry.
    if (log.may_have_configuration() || !configuration.contains(id)) {
        const raft::Node node = raft::start_from({.log = log}, id, world.config.options);
        if (!can_campaign(node)) return {};
        configuration = node.configuration;
    }
    voters = voters.union_with({id}).intersection_with(configuration.members.union_with(configuration.old_members));
    return configuration.quorum(voters).is_reached() ? voters : NodeSet();
}

// The pending messages with entries that one leader has sent to one node. A leader only appends in its term, so they
// are all parts of one log.
struct Backlog {
    NodeId receiver;
    raft::Term term;
    std::vector<raft::SentEntries> messages; // sorted by their last indexes
};

// Leaves out the messages of a node that still leads their term, because it can send any of its entries again.
std::vector<Backlog> backlogs_of_former_leaders(const sim::World& world,
                                                const std::vector<const raft::Message*>& messages) {
    std::map<std::tuple<NodeId, raft::Term, NodeId>, std::vector<raft::SentEntries>> groups;
    for (const raft::Message* message : messages) {
        const std::optional<raft::SentEntries> sent = raft::entries_sent_by(message->body);
        if (!sent || sent->entries.empty()) continue;
        const raft::Node& sender = world.servers[message->from].node;
        if (sender.role == raft::Role::Leader && sender.current_term == message->term) continue;
        groups[{message->to, message->term, message->from}].push_back(*sent);
    }
    std::vector<Backlog> backlogs;
    for (auto& [key, group] : groups) {
        std::ranges::stable_sort(group, {}, &raft::SentEntries::last_index);
        const auto& [receiver, term, sender] = key;
        backlogs.push_back({receiver, term, std::move(group)});
    }
    return backlogs;
}

// Collects the logs that each node can have, round by round, until no new log appears or a node without the entry can
// be elected. A node may vote with any of its logs, although not all combinations can occur together. So no threat is
// missed.
class PossibleLogs {
  public:
    PossibleLogs(const sim::World& world, const sim::EntryId& entry)
        : world_(world),
          entry_(entry),
          messages_(sim::pending_messages(world)),
          backlogs_(backlogs_of_former_leaders(world, messages_)) {
        versions_.reserve(4 * world.servers.size());
        for (const sim::Server& server : world.servers) {
            const raft::Term term = server.up ? server.node.current_term : server.disk.current_term;
            add(server.node.id, sim::log_of(server), term, Prerequisite::None);
            add(server.node.id, server.disk.log, server.disk.current_term, Prerequisite::Crash);
        }
        for (const sim::DiskWrite& write : world.writes) {
            if (!write.written) add(write.node, write.contents.log, write.contents.current_term, Prerequisite::Crash);
        }
    }

    std::vector<Threat> threats() {
        const auto has_entry = [&](const Log& log) { return sim::contains_entry(log, entry_); };
        while (has_grown_) {
            has_grown_ = false;
            for (const sim::Server& server : world_.servers)
                lead_current_term(server.node);
            for (NodeId node = 0; node < world_.node_count(); ++node)
                campaign(node);
            if (!threats_.empty()) break;
            // Delivering adds versions, which may move the vector, so deliver() gets a copy of its version.
            for (const Backlog& backlog : backlogs_) {
                for (std::size_t i = 0, count = versions_.size(); i < count; ++i)
                    deliver(backlog, Version(versions_[i]));
            }
            if (std::ranges::all_of(versions_, has_entry, &Version::log)) break;
            for (const Leader& leader : std::exchange(leaders_, {}))
                replicate(leader);
        }
        return std::move(threats_);
    }

    std::size_t work() const { return work_; }

  private:
    // A log that a node can have.
    struct Version {
        NodeId node;
        Log log;
        raft::LogPosition position;
        raft::Term min_term; // While the node has this log, it rejects the leaders of earlier terms.
        Prerequisite needs;
    };
    // A possible leader, with the range of terms in which it can lead.
    struct Leader {
        Log log;
        raft::Term min_term;
        raft::Term max_term; // kNewTerm if its election has not begun yet
        Prerequisite needs;
    };

    // Adds a version. If it is known already, it keeps the weaker conditions.
    void add(NodeId node, const Log& log, raft::Term min_term, Prerequisite needs) {
        const raft::LogPosition position = log.last_position();
        work_ += versions_.size();
        for (Version& known : versions_) {
            if (known.node != node || known.position != position || known.log != log) continue;
            has_grown_ |= min_term < known.min_term;
            known.min_term = std::min(known.min_term, min_term);
            known.needs = std::min(known.needs, needs);
            return;
        }
        versions_.push_back({node, log, position, min_term, needs});
        has_grown_ = true;
    }

    // Returns the nodes that can have a log which is not more up to date than the candidate's, if `allowed` may happen
    // first.
    NodeSet voters_for(raft::LogPosition candidate, Prerequisite allowed) const {
        NodeSet voters;
        for (const Version& version : versions_) {
            if (version.needs <= allowed && version.position <= candidate) voters.insert(version.node);
        }
        return voters;
    }

    // Returns the weakest prerequisite for which `wins` returns true.
    static std::optional<Prerequisite> min_prerequisite(const auto& wins) {
        for (const Prerequisite allowed : {Prerequisite::None, Prerequisite::Crash, Prerequisite::Overwrite}) {
            if (wins(allowed)) return allowed;
        }
        return std::nullopt;
    }

    // Counts the votes that the candidate has, and those that pending messages can still bring. No others can come,
    // because a candidate asks each node only once in its term.
    bool can_win_current_term(const raft::Node& candidate, Prerequisite allowed) const {
        const NodeSet by_log = voters_for(candidate.log.last_position(), allowed);
        NodeSet votes = candidate.votes_granted.union_with({candidate.id});
        for (const raft::Message* message : messages_) {
            if (message->term != candidate.current_term) continue;
            const auto* reply = std::get_if<raft::RequestVoteReply>(&message->body);
            if (reply != nullptr && reply->vote_granted && message->to == candidate.id) votes.insert(message->from);
            if (message->from != candidate.id || !std::holds_alternative<raft::RequestVote>(message->body)) continue;
            const auto can_vote = [&](const auto& state) {
                const bool is_free = state.voted_for == raft::kNobody || state.voted_for == candidate.id;
                return state.current_term < message->term || (state.current_term == message->term && is_free);
            };
            const sim::Server& voter = world_.servers[message->to];
            // After a crash, the voter remembers only what is on its disk.
            const bool has_vote = allowed == Prerequisite::None ? can_vote(voter.node) : can_vote(voter.disk);
            if (has_vote && by_log.contains(message->to)) votes.insert(message->to);
        }
        return candidate.configuration.quorum(votes).is_reached();
    }

    // A leader goes on with a membership change once its configuration and an entry of its term are committed.
    bool can_continue_change(const raft::Node& leader) const {
        // `index` becomes the entry that must be committed for that.
        Index index = std::max(leader.configuration_index, leader.commit_index);
        while (index <= leader.log.last_index() && leader.log.term_at(index) < leader.current_term)
            ++index;
        // A node counts as a replica if it can still accept this leader's entries, or has already acknowledged the
        // entry.
        NodeSet replicas;
        for (const sim::Server& server : world_.servers) {
            if (server.disk.current_term <= leader.current_term || leader.match_index[server.node.id] >= index)
                replicas.insert(server.node.id);
        }
        for (const raft::Message* reply : messages_) {
            if (reply->to == leader.id && reply->term == leader.current_term &&
                raft::acknowledged_by(reply->body) >= index)
                replicas.insert(reply->from);
        }
        return index <= leader.commit_index || leader.configuration.quorum(replicas).is_reached();
    }

    // Adds what the node can do as the leader of its current term. It appends entries even if the others have moved on
    // to later terms, and so gets a more up-to-date log.
    void lead_current_term(const raft::Node& node) {
        if (node.role == raft::Role::Follower) return;
        const std::optional<Prerequisite> needs = min_prerequisite([&](Prerequisite allowed) {
            return node.role == raft::Role::Leader || can_win_current_term(node, allowed);
        });
        if (!needs) return;
        const raft::Term term = node.current_term;
        const auto append = [&](const raft::Command& command) {
            Log log = node.log;
            log.append({term, command});
            add(node.id, log, term, std::max(*needs, Prerequisite::Append));
            leaders_.push_back({std::move(log), term, term, *needs});
        };
        if (node.log.last_term() == term) {
            leaders_.push_back({node.log, term, term, *needs});
        } else {
            append({raft::Op::NoOp, 0});
        }

        // The leader may also append the next configuration of a membership change.
        const NodeSet members = node.configuration.members;
        const bool is_changing_members = node.configuration.is_joint() || !node.target_members.empty();
        if (!is_changing_members || !can_continue_change(node)) return;
        if (node.configuration.is_joint()) return append(raft::command_of({members, {}}));
        if (node.use_joint_consensus) return; // a joint configuration needs no fewer votes than the present one
        for (NodeId server = 0; server < world_.node_count(); ++server) {
            if (members.contains(server) == node.target_members.contains(server)) continue;
            const NodeSet next_members =
                members.contains(server) ? members.without({server}) : members.union_with({server});
            append(raft::command_of({next_members, {}}));
        }
    }

    // Tries an election with each of the node's logs. A winner with the entry is a possible leader, and one without it
    // is a threat.
    void campaign(NodeId node) {
        std::optional<Threat> threat;
        for (const Version& own : versions_) {
            if (own.node != node) continue;
            NodeSet votes;
            const std::optional<Prerequisite> for_votes = min_prerequisite([&](Prerequisite allowed) {
                votes = winning_votes(world_, node, own.log, voters_for(own.position, allowed));
                return !votes.empty();
            });
            if (!for_votes) continue;
            const Prerequisite needs = std::max(own.needs, *for_votes);
            const Leader leader{own.log, own.min_term + 1, kNewTerm, needs};
            const auto covers_it = [&](const Leader& other) {
                return other.max_term == kNewTerm && other.min_term <= leader.min_term && other.needs <= needs &&
                       other.log == own.log;
            };
            if (sim::contains_entry(own.log, entry_)) {
                if (std::ranges::none_of(leaders_, covers_it)) leaders_.push_back(leader);
            } else if (!threat || needs < threat->prerequisite) {
                threat = {node, votes, needs, own.log.last_configuration_index(0, own.position.index)};
            }
        }
        if (threat) threats_.push_back(*threat);
    }

    // Adds the logs that the node can have after it accepts some of these messages. Each is a prefix of the sender's
    // log. Only a few prefixes can matter, so the number of logs does not grow with the backlog.
    void deliver(const Backlog& backlog, const Version& own) {
        if (own.node != backlog.receiver || backlog.term < own.min_term) return;
        Log log;                 // the node's log after it has accepted all messages that fit
        std::vector<Index> ends; // its length after each of them
        for (const raft::SentEntries& sent : backlog.messages) {
            ++work_;
            // The first message to be accepted must bring something new, and pass the consistency check.
            if (ends.empty()) {
                const sim::EntryId last{sent.last_index(), sent.entries[sent.entries.size() - 1].term};
                if (sim::contains_entry(own.log, last)) continue;
                if (!sim::contains_entry(own.log, {sent.prev_index, sent.prev_term})) continue;
                log = prefix_of(own.log, sent.prev_index);
            }
            if (sent.prev_index > log.last_index()) continue;
            for (const raft::Entry& entry : sent.entries.without_first(log.last_index() - sent.prev_index)) {
                log.append(entry);
                ++work_;
            }
            ends.push_back(log.last_index());
        }
        if (ends.empty()) return;
        const auto receive = [&](Index length) {
            add(own.node, prefix_of(log, length), backlog.term, std::max(own.needs, Prerequisite::Delivery));
        };
        // Adds the longest of these logs that ends before `index`, if there is one.
        const auto receive_until_before = [&](Index index) {
            const auto next = std::ranges::lower_bound(ends, index);
            if (next != ends.begin()) receive(*std::prev(next));
        };
        // These are the prefixes that make the best voter and the best candidates; see replicate().
        if (conflict_index(own.log, log) != 0) receive(ends.front());
        receive(ends.back());
        if (sim::contains_entry(log, entry_)) receive_until_before(entry_.index);
        for (Index change = log.last_configuration_index(ends.front(), ends.back()); change != 0;
             change = log.last_configuration_index(ends.front(), change - 1))
            receive_until_before(change);
    }

    // A follower can get any prefix of the leader's log. It is the best voter if the prefix ends at their first
    // conflict, and the best candidate if it ends just before the entry or before a change of the members.
    void replicate(const Leader& leader) {
        for (std::size_t i = 0, count = versions_.size(); i < count; ++i) {
            const Version own = versions_[i];
            if (leader.max_term < own.min_term) continue;
            const raft::Term term = std::max(own.min_term, leader.min_term);
            const Index common = first_difference(own.log, leader.log) - 1;
            const auto receive = [&](Index length) {
                if (length > common) {
                    add(own.node, prefix_of(leader.log, length), term,
                        std::max({own.needs, leader.needs, Prerequisite::Delivery}));
                }
            };
            receive(conflict_index(own.log, leader.log));
            receive(leader.log.last_index());
            // The leader's next entry removes all entries beyond its log.
            if (common == leader.log.last_index()) add(own.node, leader.log, term, Prerequisite::Overwrite);
            // Adds the prefix just before the entry, and those just before each earlier configuration entry.
            Index end = sim::contains_entry(leader.log, entry_) ? entry_.index : leader.log.last_index() + 1;
            for (; end > common; end = leader.log.last_configuration_index(common, end - 1))
                receive(end - 1);
        }
    }

    const sim::World& world_;
    sim::EntryId entry_;
    std::vector<const raft::Message*> messages_;
    std::vector<Backlog> backlogs_;
    std::vector<Version> versions_;
    std::vector<Leader> leaders_; // of the present round
    std::vector<Threat> threats_;
    bool has_grown_ = false;
    std::size_t work_ = 0;
};

} // namespace

std::vector<Threat> threats_to(const sim::World& world, const sim::EntryId& entry) {
    return PossibleLogs(world, entry).threats();
}

std::size_t work_to_find_threats(const sim::World& world, const sim::EntryId& entry) {
    PossibleLogs logs(world, entry);
    logs.threats();
    return logs.work();
}

// A breadth-first search. In each step a node is elected, or the newest leader replaces a follower's first conflicting
// entry, after which the follower's log may be less up to date than before.
std::vector<Takeover> find_loss(const sim::World& world, const sim::EntryId& entry) {
    constexpr std::size_t kMaxLossStates = 3000;
    struct Cluster {
        std::vector<Log> logs;
        std::vector<Takeover> takeovers;
    };
    std::vector<Cluster> states(1);
    for (const sim::Server& server : world.servers)
        states[0].logs.push_back(sim::log_of(server));
    std::set<std::vector<Index>> seen;
    const auto enqueue = [&](Cluster state) {
        // A state is identified by its newest leader and by the last term and index of each log.
        std::vector<Index> key{state.takeovers.back().leader};
        for (const Log& log : state.logs)
            key.insert(key.end(), {log.last_term(), log.last_index()});
        if (seen.insert(std::move(key)).second) states.push_back(std::move(state));
    };
    for (std::size_t next = 0; next < std::min(states.size(), kMaxLossStates); ++next) {
        const Cluster state = states[next];
        for (NodeId node = 0; node < world.node_count(); ++node) {
            const Log& own = state.logs[node];
            NodeSet voters;
            for (NodeId voter = 0; voter < world.node_count(); ++voter) {
                if (state.logs[voter].last_position() <= own.last_position()) voters.insert(voter);
            }
            voters = winning_votes(world, node, own, voters);
            if (!voters.empty()) {
                Cluster elected = state;
                elected.takeovers.push_back({node, voters, own, std::vector<Index>(state.logs.size())});
                if (!sim::contains_entry(own, entry)) return elected.takeovers;
                if (world.config.options.extensions.contains(raft::Rule::BeginTermWithNoOp)) {
                    // This term is later than all real ones, and than those of earlier takeovers.
                    const raft::Term term = kNewTerm - kMaxLossStates + next;
                    elected.logs[node].append({term, {raft::Op::NoOp, 0}});
                }
                enqueue(std::move(elected));
            }
            if (state.takeovers.empty()) continue;
            const Index conflict = conflict_index(own, state.takeovers.back().log);
            if (conflict != 0) {
                Cluster overwritten = state;
                overwritten.takeovers.back().receives[node] = conflict;
                overwritten.logs[node] = prefix_of(state.takeovers.back().log, conflict);
                enqueue(std::move(overwritten));
            }
        }
    }
    return {};
}

} // namespace check::inline abi
