#include "raft/sim/situations.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "raft/core/client.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/choices.h"
#include "raft/sim/network.h"
#include "raft/sim/world.h"

namespace sim::inline abi {
namespace {

using MaybeInputs = std::optional<std::vector<Input>>;

// No election among nine nodes takes more steps than this.
constexpr int kMaxElectionSteps = 10'000;

// A copy of the world for trying out inputs, and the inputs applied to it so far.
class DryRun {
  public:
    explicit DryRun(const World& world) : world_(world) {}

    const World& world() const { return world_; }
    const raft::Node& node(NodeId id) const { return world_.servers[id].node; }
    std::vector<Input> take_inputs() { return std::move(inputs_); }

    void add(const Input& input) {
        if (!has_effect(world_, input)) return;
        apply(world_, input);
        inputs_.push_back(input);
    }

    // Returns the newest matching message in flight, or nullptr.
    template <class Predicate>
    const InFlight* newest_message(Predicate matches) const {
        const InFlight* found = nullptr;
        for (const InFlight* in_flight : world_.network.in_flight()) {
            if (!in_flight->lost && matches(in_flight->message)) found = in_flight;
        }
        return found;
    }

    // Returns the candidate's request to this voter, or nullptr if it is lost or has not been sent yet.
    const InFlight* vote_request(NodeId candidate, NodeId voter) const {
        return newest_message([&](const raft::Message& message) {
            return message.from == candidate && message.to == voter &&
                   std::holds_alternative<raft::RequestVote>(message.body);
        });
    }

    // Delivers the newest matching message. Returns whether there was one.
    template <class Predicate>
    bool deliver(Predicate matches) {
        const InFlight* const message = newest_message(matches);
        if (message == nullptr) return false;
        add(Deliver{message->id});
        return true;
    }

  private:
    World world_;
    std::vector<Input> inputs_;
};

std::vector<NodeId> running_nodes(const World& world) {
    std::vector<NodeId> nodes;
    for (int i = 0; i < world.node_count(); ++i) {
        const auto node = static_cast<NodeId>(i);
        if (world.servers[node].up && !world.servers[node].paused) nodes.push_back(node);
    }
    return nodes;
}

// --- a split vote ---------------------------------------------------------------------------------------------------

std::vector<NodeId> running_members(const World& world) {
    std::vector<NodeId> nodes = running_nodes(world);
    std::erase_if(nodes, [members = configuration_of(world)](NodeId node) { return !members.contains(node); });
    return nodes;
}

bool has_later_term(const World& world, raft::Term term) {
    return std::ranges::any_of(world.servers,
                               [&](const Server& server) { return server.up && server.node.current_term > term; });
}

// Returns whether some node is a candidate in this term.
bool has_candidate_in_term(const World& world, raft::Term term) {
    return std::ranges::any_of(world.servers, [&](const Server& server) {
        return server.up && server.node.current_term == term && server.node.role == raft::Role::Candidate;
    });
}

// Returns how many members can still vote in this term, including those that have not reached it yet.
int votes_left(const World& world, raft::Term term) {
    const raft::NodeSet members = configuration_of(world).members;
    return static_cast<int>(std::ranges::count_if(world.servers, [&](const Server& server) {
        const raft::Node& node = server.node;
        if (!members.contains(node.id)) return false;
        return node.current_term < term || (node.current_term == term && node.voted_for == raft::kNobody);
    }));
}

// Plays the election in this term on a copy of the world. Returns whether no leader is elected and fewer than a
// majority of the members can still vote in the term.
bool ends_without_leader(World world, raft::Term term) {
    bool elected = false;
    const auto listener = [&](const World&, const TraceEvent& event) {
        const auto* acted = std::get_if<NodeActed>(&event.payload);
        if (acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader) elected = true;
    };
    for (int i = 0; i < kMaxElectionSteps && !elected && has_candidate_in_term(world, term); ++i) {
        if (next_due(world) != kNever) {
            advance(world, next_due(world), listener);
            continue;
        }
        const std::vector<Choice> next = choices(world); // manual mode
        if (next.empty() || !is_in_progress(next.front())) break;
        apply(world, next.front().input, listener);
    }
    return !elected && votes_left(world, term) < raft::majority_of(configuration_of(world).members.size());
}

// Tries a split vote with this many candidates. The nodes with the most up-to-date logs become candidates, so that no
// vote is refused because of a log (§5.4.1), and the other votes are divided among them.
MaybeInputs try_split_vote(DryRun dry_run, std::size_t candidate_count) {
    std::vector<NodeId> voters = running_members(dry_run.world());
    const auto rank = [&](NodeId id) { return dry_run.node(id).log.last_position(); };
    std::ranges::stable_sort(voters, std::greater{}, rank);
    const auto is_leader = [&](NodeId id) { return dry_run.node(id).role == raft::Role::Leader; };
    std::stable_partition(voters.begin(), voters.end(), [&](NodeId id) { return !is_leader(id); });
    if (candidate_count > voters.size() || is_leader(voters[candidate_count - 1])) return std::nullopt;

    for (std::size_t i = 0; i < candidate_count; ++i)
        dry_run.add(FireTimer{voters[i]});
    const raft::Term term = dry_run.node(voters.front()).current_term;
    for (std::size_t i = 0; i < candidate_count; ++i) {
        const raft::Node& node = dry_run.node(voters[i]);
        if (node.role != raft::Role::Candidate || node.current_term != term) return std::nullopt;
    }
    if (has_later_term(dry_run.world(), term)) return std::nullopt;
    const bool manual = dry_run.world().config.time_mode == TimeMode::Manual;
    for (std::size_t i = candidate_count; i < voters.size(); ++i) {
        const InFlight* preferred_request = dry_run.vote_request(voters[i % candidate_count], voters[i]);
        if (preferred_request == nullptr) continue;
        if (manual) {
            dry_run.add(Deliver{preferred_request->id});
            continue;
        }
        // Delay the other candidates' requests until after the preferred one, by at least 1 ms. input_group_of()
        // recognises the situation by these delays.
        const Time due = preferred_request->due;
        for (std::size_t other = 0; other < candidate_count; ++other) {
            const InFlight* request = dry_run.vote_request(voters[other], voters[i]);
            if (other == i % candidate_count || request == nullptr) continue;
            dry_run.add(Delay{request->id, std::max<Time>(0, due - request->due) + kMillisecond});
        }
    }
    if (!ends_without_leader(dry_run.world(), term)) return std::nullopt;
    return dry_run.take_inputs();
}

MaybeInputs split_vote(const World& world) {
    const auto majority = static_cast<std::size_t>(raft::majority_of(configuration_of(world).members.size()));
    DryRun dry_run(world);
    for (;;) {
        const std::size_t voters = running_members(dry_run.world()).size();
        if (voters < std::max<std::size_t>(majority, 2)) return std::nullopt; // there is no majority to split
        for (std::size_t candidates = 2; candidates <= voters; ++candidates) {
            if (MaybeInputs found = try_split_vote(dry_run, candidates)) return found;
        }
        const auto leader = current_leader(dry_run.world());
        if (!leader) return std::nullopt;
        dry_run.add(Kill{*leader});
    }
}

// --- the leader's last copy -----------------------------------------------------------------------------------------

bool has_entry(const raft::Node& node, raft::Index index, raft::Term term) {
    return node.log.last_index() >= index && node.log.term_at(index) == term;
}

bool carries_entry(const raft::Message& message, NodeId from, raft::Index index) {
    const auto* append = std::get_if<raft::AppendEntries>(&message.body);
    return append != nullptr && message.from == from && append->prev_log_index < index &&
           index <= append->prev_log_index + append->entries.size();
}

// Returns how many nodes other than the leader have its newest entry.
int count_copies(const DryRun& dry_run, NodeId leader) {
    const raft::Node& node = dry_run.node(leader);
    int count = 0;
    for (int i = 0; i < dry_run.world().node_count(); ++i) {
        const auto id = static_cast<NodeId>(i);
        if (id != leader && has_entry(dry_run.node(id), node.log.last_index(), node.log.last_term())) ++count;
    }
    return count;
}

void send_client_request(DryRun& dry_run, NodeId leader, bool retries) {
    const raft::ClientId client = free_client(dry_run.world());
    if (client == 0) return;
    const auto number = static_cast<std::int64_t>(dry_run.node(leader).log.last_index() + 1);
    dry_run.add(Request{client, leader, {raft::Op::Set, number}, retries});
    dry_run.deliver([&](const raft::Message& message) {
        const auto* request = std::get_if<raft::ClientRequest>(&message.body);
        return request != nullptr && request->client == client && message.to == leader;
    });
}

MaybeInputs kill_after_copy_to(DryRun dry_run, NodeId leader, NodeId follower) {
    const raft::Index index = dry_run.node(leader).log.last_index();
    const auto deliver = [&] {
        return dry_run.deliver([&](const raft::Message& message) {
            return message.to == follower && carries_entry(message, leader, index);
        });
    };
    if (!deliver()) {
        dry_run.add(FireTimer{leader}); // sends the new entries
        if (!deliver()) return std::nullopt;
    }
    std::vector<MessageId> others;
    for (const InFlight* message : dry_run.world().network.in_flight()) {
        if (carries_entry(message->message, leader, index)) others.push_back(message->id);
    }
    for (const MessageId message : others)
        dry_run.add(Drop{message});
    if (count_copies(dry_run, leader) != 1) return std::nullopt;
    dry_run.add(Kill{leader});
    return dry_run.take_inputs();
}

MaybeInputs kill_after_first_copy(const World& world, bool retries) {
    const auto leader = current_leader(world);
    if (!leader) return std::nullopt;
    DryRun dry_run(world);
    const raft::Node& node = dry_run.node(*leader);
    const bool has_unreplicated_entry = node.log.last_index() > node.commit_index &&
                                        node.log.last_term() == node.current_term &&
                                        count_copies(dry_run, *leader) == 0;
    if (!has_unreplicated_entry) send_client_request(dry_run, *leader, retries);
    if (node.log.last_index() == node.commit_index || count_copies(dry_run, *leader) != 0) return std::nullopt;
    for (const NodeId follower : running_nodes(world)) {
        if (follower == *leader) continue;
        if (MaybeInputs found = kill_after_copy_to(dry_run, *leader, follower)) return found;
    }
    return std::nullopt;
}

// --- two changes of members -----------------------------------------------------------------------------------------

// Starts an election and delivers its vote requests and replies until the candidate wins.
void elect(DryRun& dry_run, NodeId candidate) {
    dry_run.add(FireTimer{candidate});
    const auto is_vote_message = [&](const raft::Message& message) {
        const bool is_request = message.from == candidate && std::holds_alternative<raft::RequestVote>(message.body);
        return is_request || (message.to == candidate && std::holds_alternative<raft::RequestVoteReply>(message.body));
    };
    while (dry_run.node(candidate).role == raft::Role::Candidate && dry_run.deliver(is_vote_message)) {
    }
}

// The leader removes a node and is isolated before any other node learns of that. The next leader removes the old one.
MaybeInputs two_changes_with(DryRun dry_run, NodeId leader, NodeId next_leader, NodeId removed) {
    const raft::NodeSet members = dry_run.node(leader).configuration.members;
    dry_run.add(ChangeMembers{members.without({removed})});
    if (dry_run.node(leader).configuration.contains(removed)) return std::nullopt;
    while (const InFlight* in_flight =
               dry_run.newest_message([&](const raft::Message& message) { return message.from == leader; }))
        dry_run.add(Drop{in_flight->id});
    dry_run.add(Isolate{leader});
    elect(dry_run, next_leader);
    if (current_leader(dry_run.world()) != next_leader) return std::nullopt; // it may lead an earlier term
    dry_run.add(ChangeMembers{members.without({leader})});
    return dry_run.take_inputs();
}

MaybeInputs two_changes(const World& world) {
    const auto leader = current_leader(world);
    if (!leader) return std::nullopt;
    const raft::Configuration& configuration = world.servers[*leader].node.configuration;
    for (const NodeId next_leader : running_nodes(world)) {
        for (const NodeId removed : running_nodes(world)) {
            const bool are_distinct = next_leader != *leader && removed != *leader && next_leader != removed;
            if (!are_distinct || configuration.is_joint() || !configuration.contains(removed) ||
                !configuration.contains(next_leader))
                continue;
            if (MaybeInputs found = two_changes_with(DryRun(world), *leader, next_leader, removed)) return found;
        }
    }
    return std::nullopt;
}

// Needs an odd number of members: with an even number, removing two turns no minority into a majority.
MaybeInputs remove_two_at_once(const World& world) {
    const auto leader = current_leader(world);
    if (!leader) return std::nullopt;
    const raft::Node& node = world.servers[*leader].node;
    const raft::NodeSet members = node.configuration.members;
    const bool is_settled = node.target_members.empty() && !node.configuration.is_joint() &&
                            node.configuration_index <= node.commit_index && !is_transferring(node);
    const bool has_suitable_members = members.contains(*leader) && members.size() >= 3 && members.size() % 2 == 1;
    if (!is_settled || !has_suitable_members || !has_committed_own_entry(node)) return std::nullopt;
    const Partition partition = partition_members(members, *leader, members.size() / 2, world.node_count());
    const ChangeMembers change{members_from(members, *leader, members.size() - 2)};
    DryRun dry_run(world);
    dry_run.add(partition);
    dry_run.add(change);
    return dry_run.take_inputs();
}

// --- all messages in flight -----------------------------------------------------------------------------------------

MaybeInputs drop_in_flight(const World& world) {
    std::vector<MessageId> messages;
    for (const InFlight* message : world.network.in_flight())
        messages.push_back(message->id);
    DryRun dry_run(world);
    for (const MessageId message : messages)
        dry_run.add(Drop{message});
    std::vector<Input> inputs = dry_run.take_inputs();
    if (inputs.empty()) return std::nullopt;
    return inputs;
}

} // namespace

MaybeInputs inputs_for(Situation situation, const World& world, bool retries) {
    if (!Capabilities(world).accepts_inputs()) return std::nullopt;
    switch (situation) {
        case Situation::SplitVote: return split_vote(world);
        case Situation::KillAfterFirstCopy: return kill_after_first_copy(world, retries);
        case Situation::DropInFlight: return drop_in_flight(world);
        case Situation::TwoChanges: return two_changes(world);
        case Situation::RemoveTwoAtOnce: return remove_two_at_once(world);
    }
    return std::nullopt;
}

} // namespace sim::inline abi
