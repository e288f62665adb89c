// What answers quote in situations that are easy to work out. tests/app/statements checks that every sentence is true.
#include "raft/why/answers/answer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "raft/file/import/trace_json.h"
#include "raft/why/answers/idle_input.h"
#include "raft/why/answers/present_reasons.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"
#include "tests/why/answers/all_claims.h"
#include "tests/why/small_clusters.h"

namespace why_tests {
namespace {

using raft::NodeSet;
using raft::Rule;
using Kind = why::Statement::Kind;
using Inputs = std::vector<sim::TimedInput>;

// Every message takes 10 ms, and A leads from 20 ms on.
history::Run led_by_a(Inputs inputs, sim::Config config = three_nodes()) {
    config.timing.latency = {10 * kMs, 10 * kMs};
    inputs.insert(inputs.begin(), {0, sim::FireTimer{kA}});
    return history::Run(config, inputs);
}

why::Answer ask(history::Run run, sim::Time at, const why::Claim& claim) {
    EXPECT_TRUE(why::is_applicable(claim, run.at(at)));
    EXPECT_FALSE(why::is_true(claim, run.at(at)));
    return why::answer_to(run, {0, at}, claim);
}

// Returns the nodes that all statements of a kind name.
NodeSet nodes_in(const why::Answer& answer, Kind kind) {
    NodeSet nodes;
    for (const why::Statement& statement : answer.statements) {
        if (statement.kind == kind) nodes = nodes.union_with(statement.nodes);
    }
    return nodes;
}

why::Statement first(const why::Answer& answer, Kind kind) {
    const auto found = std::ranges::find(answer.statements, kind, &why::Statement::kind);
    EXPECT_NE(found, answer.statements.end()) << name_of(kind);
    return found == answer.statements.end() ? why::Statement{} : *found;
}

sim::Config with(raft::RuleSet extensions) {
    sim::Config config = three_nodes();
    config.options.extensions = extensions;
    return config;
}

constexpr sim::Request kWrite{1, kA, {raft::Op::Set, 5}};

TEST(Answers, an_entry_of_a_leader_that_is_cut_off_lacks_a_majority) {
    auto [run, leader, other] = cut_off_leader();
    const why::Answer answer = ask(std::move(run), 2000 * kMs, why::Committed{leader, 1});
    EXPECT_EQ(answer.statements.at(0).kind, Kind::NeverCommitted);
    EXPECT_EQ(nodes_in(answer, Kind::Copies), (NodeSet{leader, other}));
    EXPECT_EQ(nodes_in(answer, Kind::RequestCut), NodeSet::first(5).without({leader, other}));
}

TEST(Answers, a_new_entry_waits_for_the_next_heartbeat) {
    const why::Answer answer =
        ask(led_by_a({{75 * kMs, kWrite}, {76 * kMs, sim::Kill{kC}}}), 90 * kMs, why::Committed{kA, 1});
    EXPECT_EQ(answer.reached, 140 * kMs);
    EXPECT_EQ(nodes_in(answer, Kind::RequestLater), NodeSet{kB});
    EXPECT_TRUE(nodes_in(answer, Kind::Stopped).empty()) << "C is not needed";
}

TEST(Answers, an_entry_of_an_earlier_term_needs_one_of_the_leaders_term) {
    const Inputs inputs{{50 * kMs, kWrite}, {85 * kMs, sim::Kill{kA}}, {90 * kMs, sim::FireTimer{kB}}};
    EXPECT_EQ(first(ask(led_by_a(inputs), 200 * kMs, why::Committed{kB, 1}), Kind::OldTermAlone).node, kB);
}

TEST(Answers, a_split_vote_names_the_other_candidate) {
    sim::Config config;
    config.options.nodes = 4;
    const Inputs inputs{{0, sim::Latency{sim::Range{10 * kMs, 10 * kMs}}},
                        {0, sim::Latency{sim::Range{kMs, kMs}, kA, kB}},
                        {0, sim::Latency{sim::Range{kMs, kMs}, kC, kD}},
                        {0, sim::FireTimer{kA}},
                        {0, sim::FireTimer{kC}}};
    const why::Answer answer = ask(history::Run(config, inputs), 30 * kMs, why::Leads{kA});
    EXPECT_EQ(nodes_in(answer, Kind::Votes), (NodeSet{kA, kB}));
    EXPECT_EQ(first(answer, Kind::SplitVote).term, 1U);
    EXPECT_EQ(nodes_in(answer, Kind::VotedForItself), NodeSet{kC});
    EXPECT_EQ(nodes_in(answer, Kind::Refused), NodeSet{kD});
    EXPECT_EQ(value_of(first(answer, Kind::Refused).judgement, raft::Fact::VotedFor), kC);
}

// The others have more votes, but A is the only one that could collect enough.
TEST(Answers, the_only_node_that_reaches_a_majority_has_an_old_log) {
    Inputs inputs{{0, sim::Kill{kE}}, {50 * kMs, kWrite}, {200 * kMs, sim::Kill{kA}}, {200 * kMs, sim::Restart{kE}}};
    for (const auto& [from, to] : {std::pair(kB, kC), std::pair(kB, kD), std::pair(kC, kD)})
        inputs.push_back({200 * kMs, sim::Cut{from, to}});
    const why::Answer answer = ask(led_by_a(inputs, {}), 1000 * kMs, why::HasLeader{});
    EXPECT_FALSE(answer.reached);
    EXPECT_EQ(first(answer, Kind::OnlyOneHeard).node, kE);
    EXPECT_EQ(first(answer, Kind::Refused).judgement.rule, Rule::VoteOnlyIfUpToDate);
}

TEST(Answers, a_follower_that_hears_its_leader_gets_its_election_in_a_branch) {
    const why::Answer answer = ask(led_by_a({}, with({Rule::PreVote})), 200 * kMs, why::Leads{kB});
    EXPECT_EQ(first(answer, Kind::TimerReset).peer, kA);
    EXPECT_EQ(first(answer, Kind::IfTimerFired).node, kB);
    EXPECT_EQ(first(answer, Kind::Refused).judgement.rule, Rule::DisregardCandidates);
}

TEST(Answers, a_read_of_a_leader_that_is_cut_off_lacks_confirmations) {
    const Inputs inputs{{95 * kMs, sim::Isolate{kA}}, {100 * kMs, sim::Request{1, kA, {raft::Op::Get, 0}}}};
    const why::Answer answer =
        ask(led_by_a(inputs, with({Rule::BeginTermWithNoOp, Rule::ReadIndex})), 150 * kMs, why::IsAnswered{1});
    EXPECT_EQ(nodes_in(answer, Kind::Confirmations), NodeSet{kA});
    EXPECT_EQ(nodes_in(answer, Kind::RequestCut), (NodeSet{kB, kC}));
}

TEST(Answers, a_joining_server_that_is_stopped_does_not_catch_up) {
    sim::Config config = three_nodes();
    config.options.initial_members = {kA, kB};
    const Inputs inputs{{30 * kMs, sim::Kill{kC}}, {50 * kMs, sim::ChangeMembers{NodeSet::first(3)}}};
    const why::Answer answer = ask(led_by_a(inputs, config), 300 * kMs, why::HasVote{kC});
    EXPECT_EQ(first(answer, Kind::ChangeWaits).judgement.rule, Rule::CatchUpBeforeVoting);
    EXPECT_EQ(nodes_in(answer, Kind::Stopped), NodeSet{kC});
}

TEST(Answers, an_old_leader_steps_down_only_with_check_quorum) {
    const Inputs inputs{{100 * kMs, sim::Isolate{kA}}, {100 * kMs, sim::FireTimer{kB}}};
    const why::Answer stays = ask(led_by_a(inputs), 130 * kMs, why::HasSteppedDown{kA});
    EXPECT_FALSE(stays.reached);
    EXPECT_EQ(nodes_in(stays, Kind::LaterTerm), (NodeSet{kB, kC}));
    const why::Answer leaves = ask(led_by_a(inputs, with({Rule::CheckQuorum})), 130 * kMs, why::HasSteppedDown{kA});
    EXPECT_TRUE(leaves.reached);
    EXPECT_EQ(nodes_in(leaves, Kind::Followers), NodeSet{kA});
}

TEST(Answers, name_each_disabled_rule_that_stops_replication) {
    for (const Rule rule : {Rule::HeartbeatWhenDue, Rule::AppendMissing, Rule::MatchWhatIsAcknowledged}) {
        const why::Answer answer =
            ask(led_by_a({{50 * kMs, kWrite}}, three_nodes({rule})), 65 * kMs, why::Committed{kA, 1});
        EXPECT_EQ(first(answer, Kind::RuleDisabled).judgement.rule, rule);
    }
}

TEST(Answers, in_manual_mode_quote_only_the_past) {
    const Inputs inputs{{50 * kMs, kWrite}, {75 * kMs, sim::SetTimeMode{sim::TimeMode::Manual}}};
    const why::Answer answer = ask(led_by_a(inputs), 75 * kMs, why::Committed{kA, 1});
    EXPECT_EQ(answer.statements.at(0).kind, Kind::TimeStopped);
    EXPECT_EQ(nodes_in(answer, Kind::RequestInFlight), (NodeSet{kB, kC}));
}

TEST(Answers, in_a_trace_without_messages_compare_terms_votes_and_logs) {
    const auto scenario = std::get<file::Scenario>(file::read_trace(R"({ "event": "cluster", "nodes": 5 }
{ "node": "A", "role": "candidate", "term": 2, "voted_for": "A", "log": [1] }
{ "node": "B", "role": "follower", "term": 2, "voted_for": "C", "log": [1] }
{ "node": "C", "role": "follower", "term": 3, "log": [1] }
{ "node": "D", "role": "follower", "term": 1, "log": [1, 1] }
)"));
    const why::Answer answer = ask(history::Run(scenario.config), *scenario.until, why::Leads{kA});
    EXPECT_EQ(nodes_in(answer, Kind::VotedForOther), NodeSet{kB});
    EXPECT_EQ(nodes_in(answer, Kind::LaterTerm), NodeSet{kC});
    EXPECT_EQ(nodes_in(answer, Kind::NewerLog), NodeSet{kD});
    EXPECT_EQ(nodes_in(answer, Kind::NotReported), NodeSet{kE});
}

TEST(Answers, in_a_trace_begin_with_the_logs_that_deny_a_majority) {
    const auto scenario = std::get<file::Scenario>(file::read_trace(R"({ "event": "cluster", "nodes": 3 }
{ "node": "A", "role": "candidate", "term": 2, "voted_for": "A", "log": [1] }
{ "node": "B", "role": "follower", "term": 2, "log": [1, 1] }
{ "node": "C", "role": "follower", "term": 2, "log": [1, 1] }
)"));
    history::Run run(scenario.config);
    const sim::World world = run.at(*scenario.until);
    const history::BranchTime end{0, *scenario.until};
    const why::Answer present{
        why::present_reasons(run, end, world, why::Leads{kA}, why::answer_to(run, end, why::Leads{kA})), {}};
    EXPECT_EQ(present.statements.at(0).kind, Kind::NewerLog)
        << "a trace's nodes may break the rule, so nothing is predicted";
    EXPECT_EQ(nodes_in(present, Kind::NewerLog), (NodeSet{kB, kC}));
}

std::vector<why::Claim> one_false_claim_of_each_kind(const sim::World& world) {
    std::vector<why::Claim> claims;
    std::set<std::size_t> kinds;
    for (const why::Claim& claim : all_claims(world)) {
        if (!why::is_true(claim, world) && kinds.insert(claim.index()).second) claims.push_back(claim);
    }
    return claims;
}

auto contents_of(const why::Statement& said) {
    return std::tie(said.kind, said.node, said.nodes, said.peer, said.client, said.term, said.index, said.time,
                    said.message, said.judgement.rule, said.judgement.held, said.judgement.facts, said.members,
                    said.group, said.is_final, said.mistake);
}

// Some claims come true, some stay false, and for some the limit on events ends the future.
TEST(Answers, are_the_same_in_slices) {
    constexpr std::uint64_t kMaxEvents = 400;
    int reached_in_slices = 0;
    int not_reached_in_slices = 0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const sim::testing::VariedRun varied = sim::testing::varied_run(seed);
        history::Run run(varied.config, varied.inputs);
        const sim::World world = run.at(varied.moment);
        for (const why::Claim& claim : one_false_claim_of_each_kind(world)) {
            SCOPED_TRACE("seed " + std::to_string(seed) + ", " + std::string(name_of(claim)));
            const why::Answer whole = why::answer_to(run, {0, varied.moment}, claim, kMaxEvents);
            why::Inquiry inquiry(run, {0, varied.moment}, claim, kMaxEvents);
            std::optional<why::Answer> sliced;
            int slices = 0;
            for (; !sliced; ++slices)
                sliced = inquiry.advance(run, 1 + seed % 7);
            EXPECT_EQ(sliced->reached, whole.reached);
            EXPECT_TRUE(std::ranges::equal(whole.statements, sliced->statements, {}, contents_of, contents_of));
            if (slices > 1) ++(whole.reached ? reached_in_slices : not_reached_in_slices);
        }
    }
    EXPECT_GT(reached_in_slices, 10);
    EXPECT_GT(not_reached_in_slices, 10);
}

TEST(Answers, nearly_always_give_a_reason) {
    int answers = 0;
    std::vector<std::string> without_reason;
    for (std::uint64_t seed = 1; seed <= tests::run_count(25, 100); ++seed) {
        const sim::testing::VariedRun varied = sim::testing::varied_run(seed);
        history::Run run(varied.config, varied.inputs);
        const sim::World world = run.at(varied.moment);
        for (const why::Claim& claim : one_false_claim_of_each_kind(world)) {
            ++answers;
            const why::Answer answer = why::answer_to(run, {0, varied.moment}, claim);
            const auto is_reason = [](const why::Statement& statement) { return statement.kind > Kind::TimeStopped; };
            if (std::ranges::none_of(answer.statements, is_reason))
                without_reason.push_back(std::to_string(seed) + " " + std::string(name_of(claim)));
        }
    }
    EXPECT_LT(std::ssize(without_reason), answers / 50) << testing::PrintToString(without_reason);
}

TEST(IdleInputs, have_a_reason) {
    using Reason = why::IdleInput::Reason;
    sim::Config config = three_nodes();
    config.options.initial_members = {kA, kB};
    const auto reason_for = [&](const sim::Input& input, sim::Time at = 100 * kMs) {
        history::Run run = led_by_a({{at, input}}, config);
        run.at(200 * kMs);
        const auto idle = why::newest_input_if_idle(run, {0, 200 * kMs});
        return idle ? std::optional(idle->reason) : std::nullopt;
    };
    EXPECT_EQ(reason_for(sim::TransferLeadership{kB}), std::nullopt);
    EXPECT_EQ(reason_for(sim::TransferLeadership{kC}), Reason::NotMember);
    EXPECT_EQ(reason_for(sim::TransferLeadership{kA}), Reason::AlreadyLeader);
    EXPECT_EQ(reason_for(sim::Kill{sim::kTheLeader}, kMs), Reason::NoLeader);
    EXPECT_EQ(reason_for(sim::FireTimer{kC}), Reason::NotMember);
    EXPECT_EQ(reason_for(sim::TakeSnapshot{kA}), Reason::NothingApplied);
    EXPECT_EQ(reason_for(sim::Drop{1U}), Reason::NoMessage);
    EXPECT_EQ(reason_for(sim::Heal{}), Reason::NothingToChange);
}

} // namespace
} // namespace why_tests
