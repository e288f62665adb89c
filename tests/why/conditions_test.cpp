// The conditions that "why not" reports are those by which the engine decides: in random runs, an event happens exactly
// if all its conditions are met.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "raft/sim/logs.h"
#include "raft/why/answers/conditions.h"
#include "tests/why/all_claims.h"
#include "tests/why/varied_scenario.h"

namespace {

using why::Condition;
using why::Need;
using why::Status;

bool all_met(const std::vector<Condition>& conditions) {
    return std::ranges::all_of(conditions, [](const Condition& one) { return one.status == Status::Met; });
}

// Calls `on_moment(world)` after each moment of a random run in which something happens.
template <class OnMoment>
void each_moment(std::uint64_t seed, OnMoment on_moment) {
    const sim::testing::RandomScenario scenario = why_tests::varied_scenario(seed);
    const sim::InputSequence line(scenario.inputs);
    sim::Cursor cursor(scenario.config);
    for (sim::Time next = cursor.next_time(line); next <= sim::testing::kScenarioLength;
         next = cursor.next_time(line)) {
        cursor.play(line, next);
        on_moment(cursor.world());
    }
}

TEST(WhyNot, a_false_claim_has_an_unmet_condition) {
    std::map<std::string_view, int> asked;
    for (std::uint64_t seed = 1; seed <= 60 && !HasFailure(); ++seed) {
        int moment = 0;
        each_moment(seed, [&](const sim::World& world) {
            if (++moment % 50 != 0 || HasFailure()) return; // each answer needs a slow simulation
            for (const why::Claim& claim : why_tests::all_claims(world)) {
                if (why::is_true(claim, world)) continue;
                ++asked[why::name_of(claim)];
                const std::vector<Condition> conditions = why::conditions_of(claim, world);
                EXPECT_FALSE(conditions.empty());
                EXPECT_FALSE(all_met(conditions)) << why::name_of(claim) << " at " << world.now << " with seed " << seed
                                                  << ", and nothing is missing";
            }
        });
    }
    for (const std::string_view name : why::kClaimNames)
        EXPECT_GT(asked[name], 0) << name;
}

TEST(WhyNot, what_a_leader_has_committed_lacked_nothing) {
    int committed = 0;
    for (std::uint64_t seed = 1; seed <= 60 && !HasFailure(); ++seed) {
        std::vector<raft::Index> known(raft::kMaxNodes);
        each_moment(seed, [&](const sim::World& world) {
            for (const sim::Server& server : world.servers) {
                const raft::Node& node = server.node;
                const bool leads = server.up && !server.paused && node.role == raft::Role::Leader;
                // As a follower it learned it from others, without counting.
                const bool counted = leads && server.role_since < world.now && node.commit_index > known[node.id];
                known[node.id] = node.commit_index;
                // It may have appended a new configuration since, and counts by that.
                if (!counted || node.configuration_index > node.commit_index) continue;
                const auto needs = why::conditions_of(why::Committed{node.id, node.commit_index}, world);
                // They may be those of a newer leader who has the entry as well.
                if (std::ranges::find(needs, node.id, &Condition::node) == needs.end()) continue;
                ++committed;
                EXPECT_TRUE(all_met(needs)) << "at " << world.now << " with seed " << seed;
            }
        });
    }
    EXPECT_GT(committed, 100);
}

// Compares the conditions just before a node receives a message with what the node then does.
class Foresight {
  public:
    void operator()(const sim::World& world, const sim::TraceEvent& event) {
        if (const auto* message = std::get_if<sim::MessageEvent>(&event.payload)) {
            if (message->kind == sim::MessageEvent::Kind::Delivered) foresee(world, event.number, message->in_flight);
        } else if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
            compare(acted->event.kind, event);
        }
    }

    int votes = 0;
    int entries = 0;

  private:
    void foresee(const sim::World& world, std::uint64_t number, const sim::InFlight& in_flight) {
        const raft::Message& message = in_flight.message;
        if (message.to >= world.node_count() || message.from >= world.node_count()) return;
        if (world.servers[message.to].paused) return;
        const raft::Node& from = world.servers[message.from].node;
        const bool still = world.servers[message.from].up && from.current_term == message.term;
        if (!still) return;
        if (std::holds_alternative<raft::RequestVote>(message.body) && from.role == raft::Role::Candidate) {
            const auto conditions = why::conditions_of(why::VotesFor{message.to, message.from}, world);
            // No rule is reported for a voter that refused the first copy of the request and has since moved on.
            const bool refused = world.servers[message.to].node.current_term > message.term &&
                                 std::ranges::count(conditions, Need::VoteIsGranted, &Condition::need) > 0;
            if (!refused) expected_[number] = rules_are_met(conditions);
        }
        const auto* append = std::get_if<raft::AppendEntries>(&message.body);
        const bool newest = append != nullptr && from.role == raft::Role::Leader &&
                            sim::current_leader(world) == message.from && replicates_to(from, message.to) &&
                            append->prev_log_index + 1 == from.next_index[message.to];
        if (newest) expected_[number] = rules_are_met(why::conditions_of(why::HasLeadersLog{message.to}, world));
    }

    static bool rules_are_met(const std::vector<Condition>& conditions) {
        return std::ranges::all_of(conditions, [](const Condition& one) {
            switch (one.need) {
                case Need::CandidateNotBehind:
                case Need::VoteIsFree:
                case Need::CandidateUpToDate:
                case Need::LeaderNotBehind:
                case Need::PreviousMatches: return one.status == Status::Met;
                default: return true;
            }
        });
    }

    void compare(raft::NodeEventKind did, const sim::TraceEvent& event) {
        using enum raft::NodeEventKind;
        const auto expected = expected_.find(event.cause);
        if (expected == expected_.end()) return;
        if (did == GrantsVote || did == RefusesVote) {
            ++votes;
            EXPECT_EQ(expected->second, did == GrantsVote) << "event " << event.number;
        }
        if (did == RejectsEntries || did == AppendsEntries || did == AcceptsHeartbeat) {
            ++entries;
            EXPECT_EQ(expected->second, did != RejectsEntries) << "event " << event.number;
        }
    }

    std::map<std::uint64_t, bool> expected_; // by the number of the delivery
};

TEST(WhyNot, conditions_of_votes_and_entries_are_those_by_which_nodes_decide) {
    int votes = 0;
    int entries = 0;
    for (std::uint64_t seed = 1; seed <= 150 && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = why_tests::varied_scenario(seed);
        Foresight foresight;
        sim::Cursor cursor(scenario.config);
        cursor.play(sim::InputSequence(scenario.inputs), sim::testing::kScenarioLength, foresight);
        votes += foresight.votes;
        entries += foresight.entries;
        if (HasFailure()) ADD_FAILURE() << "seed " << seed;
    }
    EXPECT_GT(votes, 500);
    EXPECT_GT(entries, 5000);
}

} // namespace
