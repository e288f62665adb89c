// The search reduces its states in many ways. None of that may change what is reachable, or in how many moves.
#include "raft/explore/state_search.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <numeric>
#include <set>

#include "raft/explore/flaws.h"
#include "tests/sweep.h"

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
            start.nodes[node] = number_in(nodes_, raft::start_from({}, node, options));
        add(start, 0);
        for (; !queue_.empty(); queue_.pop_front())
            expand(queue_.front().first, queue_.front().second + 1);
    }

    // The fewest moves to each view.
    const std::map<View, std::size_t>& distances() const { return distances_; }

  private:
    using Messages = std::array<std::uint64_t, 4>; // a bit for each message
    struct State {
        std::array<std::size_t, 3> nodes{};
        Messages messages{};
        auto operator<=>(const State&) const = default; // NOLINT(modernize-use-nullptr): it compares with 0
    };
    struct Result {
        std::size_t node = 0;
        Messages sent{};
    };

    template <class Value>
    static std::size_t number_in(std::deque<Value>& values, const Value& value) {
        const auto number = static_cast<std::size_t>(std::ranges::find(values, value) - values.begin());
        if (number == values.size()) values.push_back(value);
        return number;
    }

    void add(const State& state, std::size_t distance) {
        if (!seen_.insert(state).second) return;
        queue_.emplace_back(state, distance);
        if (!seen_nodes_.insert(state.nodes).second) return;
        std::vector<const raft::Node*> nodes;
        for (int node = 0; node < bounds_.nodes; ++node)
            nodes.push_back(&nodes_[state.nodes[static_cast<std::size_t>(node)]]);
        distances_.emplace(view_of(nodes), distance);
    }

    // Moves from 0 on deliver that message.
    enum Move { Timeout = -1, Write = -2, Crash = -3 };

    std::optional<Result> step(raft::Node node, int move) {
        const auto client = static_cast<raft::ClientId>(10 * node.current_term + node.log.last_index());
        const raft::Message write{raft::kClientSide, node.id, 0, 0, raft::ClientRequest{client, 1, {raft::Op::Set, 1}}};
        raft::Effects effects;
        if (move >= 0) raft::step(node, raft::Received{messages_[static_cast<std::size_t>(move)]}, effects);
        if (move == Timeout) raft::step(node, raft::TimerFired{}, effects);
        if (move == Write) raft::step(node, raft::Received{write}, effects);
        if (move == Crash)
            node = raft::start_from({node.current_term, node.voted_for, node.log, {}}, node.id, node.options);
        if (node.current_term > bounds_.terms || node.log.last_index() > bounds_.log) return std::nullopt;
        Result result{number_in(nodes_, node)};
        for (const raft::Message& message : effects.messages) {
            if (message.to == raft::kClientSide) continue;
            const std::size_t number = number_in(messages_, message);
            result.sent.at(number / 64) |= std::uint64_t{1} << number % 64;
        }
        return result;
    }

    void make(State state, NodeId node, int move, std::size_t distance) {
        const std::pair key(state.nodes[node], move);
        auto known = results_.find(key);
        if (known == results_.end()) known = results_.emplace(key, step(nodes_[key.first], move)).first;
        if (!known->second) return;
        const State before = state;
        state.nodes[node] = known->second->node;
        for (std::size_t i = 0; i < state.messages.size(); ++i)
            state.messages[i] |= known->second->sent[i];
        if (state != before) add(state, distance);
    }

    void expand(const State& state, std::size_t distance) {
        for (std::size_t number = 0; number < messages_.size(); ++number) {
            if ((state.messages[number / 64] >> number % 64 & 1U) != 0)
                make(state, messages_[number].to, static_cast<int>(number), distance);
        }
        for (NodeId node = 0; node < bounds_.nodes; ++node) {
            make(state, node, Timeout, distance);
            make(state, node, Write, distance);
            if (bounds_.crashes) make(state, node, Crash, distance);
        }
    }

    Bounds bounds_;
    std::deque<raft::Node> nodes_;
    std::deque<raft::Message> messages_;
    std::map<std::pair<std::size_t, int>, std::optional<Result>> results_;
    std::set<State> seen_;
    std::set<std::array<std::size_t, 3>> seen_nodes_;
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
    EXPECT_GT(distances.size(), 10U);
    EXPECT_EQ(distances.size(), plain.distances().size());
    EXPECT_TRUE(distances == plain.distances());
}

TEST(StateSearch, reaches_the_same_states_with_three_nodes) {
    expect_same_as_plain_enumeration({.nodes = 3, .terms = 1, .log = tests::by_size<raft::Index>(0, 1)});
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
