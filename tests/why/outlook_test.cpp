// What an answer lists as missing agrees with what happens without further inputs.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>

#include "raft/why/safety/failures.h"
#include "raft/why/answers/outlook.h"
#include "raft/why/what_if/what_if.h"
#include "tests/why/all_claims.h"
#include "tests/why/find_condition.h"
#include "tests/why/lecture_scenario.h"
#include "tests/why/small_clusters.h"
#include "tests/why/varied_scenario.h"

namespace {

using why::Condition;
using why::Hindrance;
using why::Need;
using why::Status;

constexpr std::uint64_t kEnough = 1'000'000;

// Hindrances that only an input can end, or that settle the matter for this term.
bool lasts(Hindrance by) {
    return by == Hindrance::Stopped || by == Hindrance::Paused || by == Hindrance::Cut || by == Hindrance::CutLater ||
           by == Hindrance::OtherVote || by == Hindrance::TooLate;
}

// Plays on without further inputs, as long as `node` stays in its term, and calls `on_moment` after each moment.
template <class OnMoment>
void play_on_in_term(sim::Cursor cursor, const sim::InputSequence& known, raft::NodeId node, OnMoment on_moment) {
    const raft::Term term = cursor.world().servers[node].node.current_term;
    const sim::Time latest = cursor.now() + sim::kSecond;
    for (sim::Time at = cursor.next_time(known); at <= latest; at = cursor.next_time(known)) {
        cursor.play(known, at);
        const raft::Node& now = cursor.world().servers[node].node;
        if (!cursor.world().servers[node].up || now.current_term != term) return;
        on_moment(now);
    }
}

TEST(Outlook, a_lasting_hindrance_really_blocks_the_vote_or_copy) {
    int votes = 0;
    int copies = 0;
    for (std::uint64_t seed = 1; seed <= 200 && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = why_tests::varied_scenario(seed);
        const sim::InputSequence line(scenario.inputs);
        sim::Cursor cursor(scenario.config);
        int moment = 0;
        for (sim::Time next = cursor.next_time(line); next <= sim::testing::kScenarioLength;
             next = cursor.next_time(line)) {
            cursor.play(line, next);
            if (++moment % 61 != 0) continue;
            const sim::World& world = cursor.world();
            for (const sim::Server& server : world.servers) {
                const raft::Node& node = server.node;
                const bool leads = node.role == raft::Role::Leader && node.log.last_index() > 0;
                if (!server.up || server.paused || (!leads && node.role != raft::Role::Candidate)) continue;
                const raft::Index last = node.log.last_index();
                const why::Claim claim = leads ? why::Claim(why::Committed{node.id, last}) : why::Leads{node.id};
                raft::NodeSet kept_away;
                for (const Condition& one : why::conditions_of(claim, world)) {
                    const bool counts = one.need == Need::StoredByMajority || one.need == Need::HasVotes;
                    if (!counts || one.node != node.id) continue;
                    for (const why::Without& other : one.without) {
                        if (lasts(other.by)) kept_away.insert(other.node);
                    }
                }
                if (kept_away.empty()) continue;
                (leads ? copies : votes) += kept_away.size();
                play_on_in_term(cursor, line.until(world.now), node.id, [&](const raft::Node& later) {
                    for (const sim::Server& other : world.servers) {
                        const raft::NodeId peer = other.node.id;
                        const bool counted = leads ? later.match_index[peer] >= last && later.role == raft::Role::Leader
                                                   : later.votes_granted.contains(peer);
                        EXPECT_FALSE(counted && kept_away.contains(peer))
                            << "node " << int{peer} << " is counted by node " << int{node.id} << " after " << world.now
                            << " with seed " << seed;
                    }
                });
            }
        }
    }
    EXPECT_GT(votes, 100);
    EXPECT_GT(copies, 100);
}

// A node that starts no election also counts as a reason.
bool names_a_reason(const Condition& instead) {
    return instead.node != raft::kNobody || instead.elections.all > 0 || instead.lost_messages > 0;
}

TEST(Outlook, an_answer_lists_something_as_missing_exactly_if_it_does_not_happen_by_itself) {
    std::map<std::string_view, int> happens;
    std::map<std::string_view, int> never;
    for (std::uint64_t seed = 1; seed <= 40 && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = why_tests::varied_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        const sim::Time now = (200 + static_cast<sim::Time>(seed) * 67) * sim::kMillisecond;
        const sim::World world = run.at(now);
        history::Run alone(scenario.config,
                           sim::InputSequence(scenario.inputs).until(now).to_vector()); // no further inputs
        for (const why::Claim& claim : why_tests::all_claims(world)) {
            if (why::is_true(claim, world)) continue;
            const auto outlook = why::outlook_of(run, {0, now}, claim, kEnough);
            if (!outlook) continue;
            std::vector<Condition> conditions = why::conditions_of(claim, world);
            why::settle(conditions, *outlook);
            const bool missing = std::ranges::any_of(
                conditions, [](const Condition& one) { return one.status == Status::Missing && !one.resolves; });
            EXPECT_EQ(missing, !outlook->reached) << why::name_of(claim) << " at " << now << " with seed " << seed;
            const Condition* instead = why_tests::find(conditions, Need::ComesByItself);
            EXPECT_TRUE(instead == nullptr || names_a_reason(*instead)) << why::name_of(claim) << " with seed " << seed;
            ++(outlook->reached ? happens : never)[why::name_of(claim)];
            // The prediction comes true in the run itself, at that time and not before.
            const bool names_nothing =
                std::holds_alternative<why::HasLeader>(claim) || std::holds_alternative<why::HasLeadersLog>(claim);
            if (!names_nothing) continue;
            const auto is_so = [&](sim::Time at) {
                const sim::World& later = alone.at(at);
                return why::is_applicable(claim, later) && why::is_true(claim, later);
            };
            EXPECT_EQ(is_so(outlook->reached.value_or(now + why::kTrialDuration)), outlook->reached.has_value());
            if (outlook->reached) {
                EXPECT_FALSE(is_so(*outlook->reached - 1)) << why::name_of(claim);
            }
        }
    }
    for (const std::string_view name : {"committed", "leader", "voted", "accepted", "answered", "arrived"}) {
        EXPECT_GT(happens[name], 0) << name;
        EXPECT_GT(never[name], 0) << name;
    }
}

// What clients and followers wait for.
TEST(Outlook, what_is_never_sent_or_answered_has_a_reason) {
    constexpr std::array kAsked{"committed", "known_committed", "accepted", "up_to_date", "answered"};
    int answers = 0;
    for (std::uint64_t seed = 1; seed <= 900 && !HasFailure(); ++seed) {
        const why_tests::Lecture lecture = why_tests::lecture(seed);
        history::Run run(lecture.scenario.config, lecture.scenario.inputs);
        const sim::World world = run.at(lecture.asked_at);
        for (const why::Claim& claim : why_tests::all_claims(world)) {
            if (std::ranges::find(kAsked, why::name_of(claim)) == kAsked.end() || why::is_true(claim, world)) continue;
            const auto outlook = why::outlook_of(run, {0, lecture.asked_at}, claim, kEnough);
            ASSERT_TRUE(outlook);
            if (outlook->reached) continue;
            std::vector<Condition> conditions = why::conditions_of(claim, world);
            why::settle(conditions, *outlook);
            const Condition* instead = why_tests::find(conditions, Need::ComesByItself);
            EXPECT_TRUE(instead == nullptr || names_a_reason(*instead)) << why::name_of(claim) << " with seed " << seed;
            ++answers;
        }
    }
    EXPECT_GT(answers, 500);
}

// The first condition that is not met.
Condition first_open(history::Run& run, sim::Time at, const why::Claim& claim) {
    const std::vector<Condition> all = why::conditions_of(claim, run.at(at));
    const auto open = std::ranges::find_if(all, [](const Condition& one) { return one.status != Status::Met; });
    return open == all.end() ? Condition{} : *open;
}

using why_tests::kMs;

// Node 0 leads from 110 ms on, every message takes 5 ms, and a client asks at 200 ms.
std::vector<sim::TimedInput> leader_with_request() {
    return {{0, sim::Latency{{5 * kMs, 5 * kMs}}},
            {100 * kMs, sim::FireTimer{0}},
            {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}};
}

sim::Config at_once(int nodes = 5) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    return config;
}

TEST(Outlook, an_acknowledgement_in_flight_counts_though_its_sender_has_stopped) {
    std::vector<sim::TimedInput> inputs = leader_with_request();
    for (raft::NodeId node = 1; node < 5; ++node)
        inputs.push_back({212 * kMs, sim::Kill{node}});
    history::Run run(at_once(), inputs);
    const Condition stored = first_open(run, 213 * kMs, why::Committed{0, 1});
    EXPECT_EQ(stored.need, Need::StoredByMajority);
    EXPECT_EQ(stored.status, Status::Waits);
    for (const why::Without& one : stored.without)
        EXPECT_EQ(one.by, Hindrance::InFlight);
}

TEST(Outlook, an_answer_in_flight_counts_though_the_leader_has_stopped) {
    std::vector<sim::TimedInput> inputs = leader_with_request();
    inputs.push_back({217 * kMs, sim::Kill{0}});
    history::Run run(at_once(), inputs);
    const Condition comes = first_open(run, 218 * kMs, why::IsAnswered{1});
    EXPECT_EQ(comes.need, Need::AnswerComes);
    EXPECT_EQ(comes.status, Status::Waits);
}

TEST(Outlook, a_vote_remains_given_when_the_voter_moves_on_to_a_later_term) {
    history::Run run({}, {{0, sim::Latency{{5 * kMs, 5 * kMs}}},
                          {0, sim::Latency{{60 * kMs, 60 * kMs}, 2, 1}},
                          {0, sim::Latency{{100 * kMs, 100 * kMs}, 0, 1}},
                          {100 * kMs, sim::FireTimer{1}},
                          {110 * kMs, sim::FireTimer{0}}});
    const sim::World& world = run.at(118 * kMs);
    ASSERT_EQ(world.servers[2].node.current_term, 2U);
    EXPECT_FALSE(why::is_true(why::VotesFor{2, 4}, world));
    EXPECT_TRUE(why::is_true(why::VotesFor{2, 0}, world));
    EXPECT_TRUE(why::is_true(why::VotesFor{2, 1}, world)) << "in term 1, and the answer is in flight";
}

// The candidate is in its next term when the request arrives, and in the one after that when the reply does.
TEST(Outlook, a_vote_that_comes_too_late_to_count_is_given_all_the_same) {
    sim::Config config = why_tests::three_nodes();
    config.timing.disk = 200 * kMs;
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}}});
    run.at(200 * kMs);
    const auto outlook = why::outlook_of(run, {0, 200 * kMs}, why::VotesFor{1, 0}, kEnough);
    ASSERT_TRUE(outlook && outlook->reached);
    run.at(*outlook->reached);
    sim::Time first = sim::kNever;
    for (const history::RecordedEvent event : run.history(0).events(0, *outlook->reached)) {
        const bool votes = event.record.is(raft::NodeEventKind::GrantsVote) && event.record.node == 1;
        if (votes) first = std::min(first, event.record.at);
    }
    EXPECT_EQ(*outlook->reached, first);
}

// It leads only a term that is over, and would be compared with itself.
TEST(Outlook, an_old_leader_is_not_asked_about_the_log_of_the_leader) {
    history::Run run(why_tests::three_nodes(), {{100 * kMs, sim::FireTimer{0}},
                                                {300 * kMs, sim::Isolate{0}},
                                                {600 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 3}}},
                                                {800 * kMs, sim::Kill{sim::kTheLeader}}});
    EXPECT_FALSE(why::is_applicable(why::HasLeadersLog{0}, run.at(801 * kMs)));
}

TEST(Outlook, a_value_is_not_old_because_a_read_is_not_applied) {
    std::vector<sim::TimedInput> inputs = leader_with_request();
    inputs.push_back({400 * kMs, sim::Request{1, 0, {raft::Op::Get, 0}}});
    history::Run run(at_once(), inputs);
    const sim::World& world = run.at(418 * kMs);
    ASSERT_EQ(world.committed.index, 2U);
    ASSERT_EQ(world.servers[1].node.last_applied, 1U);
    EXPECT_TRUE(why::is_true(why::IsUpToDate{1}, world));
}

TEST(Outlook, one_of_two_leaders_learns_of_the_later_term_when_its_link_is_repaired) {
    auto [run, leader, other] = why_tests::cut_off_leader();
    const sim::World& world = run.at(1500 * kMs);
    const auto newest = sim::current_leader(world);
    ASSERT_TRUE(newest && *newest != leader);
    const why::Claim claim = why::HasSteppedDown{leader};
    ASSERT_TRUE(why::is_applicable(claim, world));
    EXPECT_FALSE(why::is_true(claim, world));
    EXPECT_EQ(first_open(run, 1500 * kMs, claim).need, Need::HearsOfLaterTerm);
    EXPECT_EQ(first_open(run, 1500 * kMs, claim).status, Status::Missing);
}

TEST(Outlook, a_cluster_of_five_survives_two_failures_and_no_third) {
    history::Run run({}, {{500 * kMs, sim::Kill{0}}, {600 * kMs, sim::Kill{1}}, {700 * kMs, sim::Kill{2}}});
    EXPECT_TRUE(why::is_true(why::SurvivesFailure{}, run.at(550 * kMs)));
    EXPECT_FALSE(why::is_true(why::SurvivesFailure{}, run.at(650 * kMs)));
    EXPECT_EQ(why::failures_survived(run.at(450 * kMs)), 2);
    EXPECT_EQ(why::failures_survived(run.at(750 * kMs)), -1);
}

} // namespace
