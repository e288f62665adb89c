#include "raft/sim/set_pieces.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "raft/core/reads.h"
#include "raft/sim/choices.h"
#include "raft/sim/free_client.h"
#include "raft/sim/groups.h"

namespace sim {
namespace {

using Found = std::optional<std::vector<Input>>;

// More happens in no vote of nine servers.
constexpr int kLongestVote = 10'000;

// A copy of the world on which it is tried, and what was done to it.
class Rehearsal {
  public:
    explicit Rehearsal(const World& world) : world_(world) {}

    const World& world() const { return world_; }
    const raft::Node& node(NodeId id) const { return world_.servers[id].node; }
    std::vector<Input> take_inputs() { return std::move(inputs_); }

    void act(const Input& input) {
        if (!changes(world_, input)) return;
        apply(world_, input);
        inputs_.push_back(input);
    }

    // The newest message in flight that is as wanted; nullptr: there is none.
    template <class Wanted>
    const InFlight* newest(Wanted wanted) const {
        const InFlight* found = nullptr;
        for (const InFlight* one : world_.network.in_flight()) {
            if (!one->lost && wanted(one->message)) found = one;
        }
        return found;
    }

    // The candidate's request for this vote; nullptr where it is lost, or has not left yet.
    const InFlight* request_for_vote(NodeId candidate, NodeId voter) const {
        return newest([&](const raft::Message& message) {
            return message.from == candidate && message.to == voter &&
                   std::holds_alternative<raft::RequestVote>(message.body);
        });
    }

    // Delivers the newest message that is as wanted. Is there one?
    template <class Wanted>
    bool deliver(Wanted wanted) {
        const InFlight* const message = newest(wanted);
        if (message == nullptr) return false;
        act(Deliver{message->id});
        return true;
    }

  private:
    World world_;
    std::vector<Input> inputs_;
};

std::vector<NodeId> running(const World& world) {
    std::vector<NodeId> nodes;
    for (int i = 0; i < world.node_count(); ++i) {
        const auto node = static_cast<NodeId>(i);
        if (world.servers[node].up && !world.servers[node].paused) nodes.push_back(node);
    }
    return nodes;
}

// --- a split vote ---------------------------------------------------------------------------------------------------

std::vector<NodeId> running_members(const World& world) {
    std::vector<NodeId> nodes = running(world);
    std::erase_if(nodes, [members = configuration_of(world)](NodeId node) { return !members.contains(node); });
    return nodes;
}

bool has_later_term(const World& world, raft::Term term) {
    return std::ranges::any_of(world.servers,
                               [&](const Server& server) { return server.up && server.node.current_term > term; });
}

// Does a candidate of this term exist?
bool has_candidate(const World& world, raft::Term term) {
    return std::ranges::any_of(world.servers, [&](const Server& server) {
        return server.up && server.node.current_term == term && server.node.role == raft::Role::Candidate;
    });
}

// How many may still vote in that term, those that hear of it later included.
int votes_left(const World& world, raft::Term term) {
    const raft::NodeSet members = configuration_of(world).members;
    return static_cast<int>(std::ranges::count_if(world.servers, [&](const Server& server) {
        const raft::Node& node = server.node;
        if (!members.contains(node.id)) return false;
        return node.current_term < term || (node.current_term == term && node.voted_for == raft::kNobody);
    }));
}

// Does the vote of that term end without a leader? Where a candidate is paused or nothing ever ends it, it does not.
bool ends_without_leader(World world, raft::Term term) {
    bool elected = false;
    const auto watching = [&](const World&, const TraceEvent& event) {
        const auto* acted = std::get_if<NodeActed>(&event.what);
        if (acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader) elected = true;
    };
    for (int i = 0; i < kLongestVote && !elected && has_candidate(world, term); ++i) {
        if (next_due(world) != kNever) {
            advance(world, next_due(world), watching);
            continue;
        }
        const std::vector<Choice> next = choices(world); // by hand
        if (next.empty() || !is_under_way(next.front())) break;
        apply(world, next.front().input, watching);
    }
    return !elected && votes_left(world, term) < raft::majority_of(configuration_of(world).members.size());
}

// With so many candidates: those with the most up-to-date logs stand, so that no vote is refused for a log (§5.4.1),
// and the others' votes are divided among them.
Found split_among(Rehearsal rehearsal, std::size_t candidates) {
    std::vector<NodeId> voters = running_members(rehearsal.world());
    const auto rank = [&](NodeId id) {
        const raft::Node& node = rehearsal.node(id);
        return std::pair(node.log.last_term(), node.log.last_index());
    };
    std::ranges::stable_sort(voters, std::greater{}, rank);
    const auto leads = [&](NodeId id) { return rehearsal.node(id).role == raft::Role::Leader; };
    std::stable_partition(voters.begin(), voters.end(), [&](NodeId id) { return !leads(id); });
    if (candidates > voters.size() || leads(voters[candidates - 1])) return std::nullopt;

    for (std::size_t i = 0; i < candidates; ++i)
        rehearsal.act(FireTimer{voters[i]});
    const raft::Term term = rehearsal.node(voters.front()).current_term;
    for (std::size_t i = 0; i < candidates; ++i) {
        const raft::Node& node = rehearsal.node(voters[i]);
        if (node.role != raft::Role::Candidate || node.current_term != term) return std::nullopt;
    }
    if (has_later_term(rehearsal.world(), term)) return std::nullopt;
    const bool by_hand = rehearsal.world().config.pace == Pace::ByHand;
    for (std::size_t i = candidates; i < voters.size(); ++i) {
        const InFlight* first = rehearsal.request_for_vote(voters[i % candidates], voters[i]);
        if (first == nullptr) continue;
        if (by_hand) {
            rehearsal.act(Deliver{first->id});
            continue;
        }
        // The others' requests come later than that one, if only a little: by these delays the act is known again.
        const Time due = first->due;
        for (std::size_t other = 0; other < candidates; ++other) {
            const InFlight* request = rehearsal.request_for_vote(voters[other], voters[i]);
            if (other == i % candidates || request == nullptr) continue;
            rehearsal.act(Delay{request->id, std::max<Time>(0, due - request->due) + kMillisecond});
        }
    }
    if (!ends_without_leader(rehearsal.world(), term)) return std::nullopt;
    return rehearsal.take_inputs();
}

Found split_vote(const World& world) {
    const auto majority = static_cast<std::size_t>(raft::majority_of(configuration_of(world).members.size()));
    Rehearsal rehearsal(world);
    for (;;) {
        const std::size_t voters = running_members(rehearsal.world()).size();
        if (voters < std::max<std::size_t>(majority, 2)) return std::nullopt; // there is no majority to be split
        for (std::size_t candidates = 2; candidates <= voters; ++candidates) {
            if (Found found = split_among(rehearsal, candidates)) return found;
        }
        const auto leader = current_leader(rehearsal.world());
        if (!leader) return std::nullopt;
        rehearsal.act(Kill{*leader});
    }
}

// --- the leader's last copy -----------------------------------------------------------------------------------------

bool stores(const raft::Node& node, raft::Index index, raft::Term term) {
    return node.log.last_index() >= index && node.log.term_at(index) == term;
}

bool carries(const raft::Message& message, NodeId from, raft::Index index) {
    const auto* append = std::get_if<raft::AppendEntries>(&message.body);
    return append != nullptr && message.from == from && append->prev_log_index < index &&
           index <= append->prev_log_index + append->entries.size();
}

// How many other disks than the leader's have its newest entry.
int copies(const Rehearsal& rehearsal, NodeId leader) {
    const raft::Node& node = rehearsal.node(leader);
    int count = 0;
    for (int i = 0; i < rehearsal.world().node_count(); ++i) {
        const auto id = static_cast<NodeId>(i);
        if (id != leader && stores(rehearsal.node(id), node.log.last_index(), node.log.last_term())) ++count;
    }
    return count;
}

void let_a_client_ask(Rehearsal& rehearsal, NodeId leader) {
    const raft::ClientId client = free_client(rehearsal.world());
    if (client == 0) return;
    const auto number = static_cast<std::int64_t>(rehearsal.node(leader).log.last_index() + 1);
    rehearsal.act(Request{client, leader, {raft::Op::Set, number}});
    rehearsal.deliver([&](const raft::Message& message) {
        const auto* request = std::get_if<raft::ClientRequest>(&message.body);
        return request != nullptr && request->client == client && message.to == leader;
    });
}

Found kill_after_copy_to(Rehearsal rehearsal, NodeId leader, NodeId follower) {
    const raft::Index index = rehearsal.node(leader).log.last_index();
    const auto deliver = [&] {
        return rehearsal.deliver(
            [&](const raft::Message& message) { return message.to == follower && carries(message, leader, index); });
    };
    if (!deliver()) {
        rehearsal.act(FireTimer{leader}); // sends what is new
        if (!deliver()) return std::nullopt;
    }
    std::vector<MessageId> others;
    for (const InFlight* message : rehearsal.world().network.in_flight()) {
        if (carries(message->message, leader, index)) others.push_back(message->id);
    }
    for (const MessageId message : others)
        rehearsal.act(Drop{message});
    if (copies(rehearsal, leader) != 1) return std::nullopt;
    rehearsal.act(Kill{leader});
    return rehearsal.take_inputs();
}

Found kill_after_first_copy(const World& world) {
    const auto leader = current_leader(world);
    if (!leader) return std::nullopt;
    Rehearsal rehearsal(world);
    const raft::Node& node = rehearsal.node(*leader);
    const bool has_one_alone = node.log.last_index() > node.commit_index && node.log.last_term() == node.current_term &&
                               copies(rehearsal, *leader) == 0;
    if (!has_one_alone) let_a_client_ask(rehearsal, *leader);
    if (node.log.last_index() == node.commit_index || copies(rehearsal, *leader) != 0) return std::nullopt;
    for (const NodeId follower : running(world)) {
        if (follower == *leader) continue;
        if (Found found = kill_after_copy_to(rehearsal, *leader, follower)) return found;
    }
    return std::nullopt;
}

// --- two changes of members -----------------------------------------------------------------------------------------

// Lets every vote for the candidate come in, until it leads.
void elect(Rehearsal& rehearsal, NodeId candidate) {
    rehearsal.act(FireTimer{candidate});
    const auto votes = [&](const raft::Message& message) {
        const bool asks = message.from == candidate && std::holds_alternative<raft::RequestVote>(message.body);
        return asks || (message.to == candidate && std::holds_alternative<raft::RequestVoteReply>(message.body));
    };
    while (rehearsal.node(candidate).role == raft::Role::Candidate && rehearsal.deliver(votes)) {
    }
}

// The leader removes a node and is cut off before anybody hears of that. The next one removes the leader.
Found two_changes_with(Rehearsal rehearsal, NodeId leader, NodeId next, NodeId removed) {
    const raft::NodeSet members = rehearsal.node(leader).configuration.members;
    rehearsal.act(ChangeMembers{members.without({removed})});
    if (rehearsal.node(leader).configuration.contains(removed)) return std::nullopt;
    while (const InFlight* copy =
               rehearsal.newest([&](const raft::Message& message) { return message.from == leader; }))
        rehearsal.act(Drop{copy->id});
    rehearsal.act(Isolate{leader});
    elect(rehearsal, next);
    if (rehearsal.node(next).role != raft::Role::Leader) return std::nullopt;
    rehearsal.act(ChangeMembers{members.without({leader})});
    return rehearsal.take_inputs();
}

Found two_changes(const World& world) {
    const auto leader = current_leader(world);
    if (!leader) return std::nullopt;
    const raft::Configuration& members = world.servers[*leader].node.configuration;
    for (const NodeId next : running(world)) {
        for (const NodeId removed : running(world)) {
            const bool differ = next != *leader && removed != *leader && next != removed;
            if (!differ || members.is_joint() || !members.contains(removed) || !members.contains(next)) continue;
            if (Found found = two_changes_with(Rehearsal(world), *leader, next, removed)) return found;
        }
    }
    return std::nullopt;
}

// Of an even number of members, no minority becomes a majority by that.
Found two_at_once(const World& world) {
    const auto leader = current_leader(world);
    if (!leader) return std::nullopt;
    const raft::Node& node = world.servers[*leader].node;
    const raft::NodeSet members = node.configuration.members;
    const bool is_settled = node.wanted.empty() && !node.configuration.is_joint() &&
                            node.configuration_index <= node.commit_index && !hands_over(node);
    const bool fits = members.contains(*leader) && members.size() >= 3 && members.size() % 2 == 1;
    if (!is_settled || !fits || !has_committed_own_entry(node)) return std::nullopt;
    const Partition apart = members_apart(members, *leader, members.size() / 2, world.node_count());
    const ChangeMembers change{members_from(members, *leader, members.size() - 2)};
    Rehearsal rehearsal(world);
    rehearsal.act(apart);
    rehearsal.act(change);
    return rehearsal.take_inputs();
}

// --- everything under way -------------------------------------------------------------------------------------------

Found drop_in_flight(const World& world) {
    std::vector<MessageId> messages;
    for (const InFlight* message : world.network.in_flight())
        messages.push_back(message->id);
    Rehearsal rehearsal(world);
    for (const MessageId message : messages)
        rehearsal.act(Drop{message});
    std::vector<Input> inputs = rehearsal.take_inputs();
    if (inputs.empty()) return std::nullopt;
    return inputs;
}

} // namespace

Found inputs_for(SetPiece piece, const World& world) {
    if (world.config.told) return std::nullopt;
    switch (piece) {
        case SetPiece::SplitVote: return split_vote(world);
        case SetPiece::KillAfterFirstCopy: return kill_after_first_copy(world);
        case SetPiece::DropInFlight: return drop_in_flight(world);
        case SetPiece::TwoChanges: return two_changes(world);
        case SetPiece::TwoAtOnce: return two_at_once(world);
    }
    return std::nullopt;
}

} // namespace sim
