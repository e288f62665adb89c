// The search reduces its states in many ways. None of that may change what is reachable, or in how many moves.
#include "raft/explore/state_search.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <map>
#include <numeric>
#include <set>

#include "raft/explore/flaws.h"

namespace explore {
namespace {

// What the nodes know, under the renaming that makes it smallest.
using View = std::vector<std::uint64_t>;

View view_of(const std::vector<const raft::Node*>& nodes) {
    std::vector<NodeId> order(nodes.size());
    std::iota(order.begin(), order.end(), NodeId{0});
    std::optional<View> smallest;
    do {
        View view;
        for (const NodeId id : order) {
            const raft::Node& node = *nodes[id];
            view.insert(view.end(), {node.current_term, static_cast<std::uint64_t>(node.role), node.commit_index,
                                     node.log.last_index()});
            for (const raft::Entry& entry : node.log.entries())
                view.push_back(entry.term);
            for (const NodeId peer : order) {
                view.insert(view.end(), {node.voted_for == peer, node.votes_granted.contains(peer),
                                         node.next_index[peer], node.match_index[peer]});
            }
        }
        smallest = std::min(smallest.value_or(view), view);
    } while (std::ranges::next_permutation(order).found);
    return *smallest;
}

// A breadth-first search with nothing but raft::step, whole nodes, and every message that was ever sent.
class PlainEnumeration {
  public:
    PlainEnumeration(const raft::Options& options, const Bounds& bounds) : bounds_(bounds) {
        State start;
        for (NodeId node = 0; node < options.nodes; ++node)
            start.nodes.push_back(number_in(nodes_, raft::start_from({}, node, options)));
        add(start, 0);
        for (; !queue_.empty(); queue_.pop_front())
            expand(queue_.front().first, queue_.front().second + 1);
    }

    // The fewest moves to each view.
    const std::map<View, std::size_t>& distances() const { return distances_; }

  private:
    struct State {
        std::vector<std::size_t> nodes;
        std::set<std::size_t> messages;
        bool operator<(const State& other) const {
            return std::tie(nodes, messages) < std::tie(other.nodes, other.messages);
        }
    };

    template <class Value>
    static std::size_t number_in(std::deque<Value>& values, const Value& value) {
        const auto number = static_cast<std::size_t>(std::ranges::find(values, value) - values.begin());
        if (number == values.size()) values.push_back(value);
        return number;
    }

    void add(const State& state, std::size_t distance) {
        if (!seen_.insert(state).second) return;
        std::vector<const raft::Node*> nodes;
        for (const std::size_t number : state.nodes)
            nodes.push_back(&nodes_[number]);
        distances_.emplace(view_of(nodes), distance);
        queue_.emplace_back(state, distance);
    }

    void step(State state, raft::Node node, const raft::Event& event, std::size_t distance) {
        raft::Effects effects;
        raft::step(node, event, effects);
        if (node.current_term > bounds_.terms || node.log.last_index() > bounds_.log) return;
        state.nodes[node.id] = number_in(nodes_, node);
        for (const raft::Message& message : effects.messages) {
            if (message.to != raft::kClientSide) state.messages.insert(number_in(messages_, message));
        }
        add(state, distance);
    }

    void expand(const State& state, std::size_t distance) {
        for (const std::size_t number : state.messages)
            step(state, nodes_[state.nodes[messages_[number].to]], raft::Received{messages_[number]}, distance);
        for (const std::size_t number : state.nodes) {
            const raft::Node& node = nodes_[number];
            step(state, node, raft::TimerFired{}, distance);
            const auto client = static_cast<raft::ClientId>(10 * node.current_term + node.log.last_index());
            const raft::Message write{raft::kClientSide, node.id, 0, 0,
                                      raft::ClientRequest{client, 1, {raft::Op::Set, 1}}};
            if (node.role == raft::Role::Leader) step(state, node, raft::Received{write}, distance);
            if (!bounds_.crashes) continue;
            const raft::Disk disk{node.current_term, node.voted_for, node.log, {}};
            step(state, raft::start_from(disk, node.id, node.options), raft::Started{}, distance);
        }
    }

    Bounds bounds_;
    std::deque<raft::Node> nodes_;
    std::deque<raft::Message> messages_;
    std::set<State> seen_;
    std::deque<std::pair<State, std::size_t>> queue_;
    std::map<View, std::size_t> distances_;
};

void expect_same_as_plain_enumeration(const Bounds& bounds, const Flaws& flaws = {}) {
    sim::Config config = with_flaws({}, flaws);
    config.options.nodes = static_cast<std::uint8_t>(bounds.nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    config.time_mode = sim::TimeMode::Manual;
    StateSearch search({.start = sim::make_world(config), .bounds = bounds});
    ASSERT_EQ(search.advance(~std::uint64_t{0}), Search::Status::Exhausted);
    std::map<View, std::size_t> distances;
    for (const StateSet::Position position : search.states_with_distinct_nodes())
        distances.emplace(view_of(search.nodes_in(position)), search.moves_to(position).size());

    const PlainEnumeration plain(config.options, bounds);
    EXPECT_GT(distances.size(), 20U);
    EXPECT_EQ(distances.size(), plain.distances().size());
    EXPECT_TRUE(distances == plain.distances());
}

TEST(StateSearch, reaches_the_same_states_with_three_nodes_and_an_entry) {
    expect_same_as_plain_enumeration({.nodes = 3, .terms = 1, .log = 1});
}

TEST(StateSearch, reaches_the_same_states_with_stale_messages_and_crashes) {
    expect_same_as_plain_enumeration({.nodes = 2, .terms = 2, .log = 1, .crashes = true});
}

TEST(StateSearch, reaches_the_same_states_over_three_terms) {
    expect_same_as_plain_enumeration({.nodes = 2, .terms = 3, .log = 0});
}

TEST(StateSearch, reaches_the_same_states_when_stale_requests_get_votes) {
    expect_same_as_plain_enumeration({.nodes = 2, .terms = 2, .log = 1}, {raft::Rule::VoteOnlyInCurrentTerm});
}

} // namespace
} // namespace explore
