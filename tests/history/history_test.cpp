// A history contains the events that playing emits, and its derived data is the same however it was computed.
#include "raft/history/history.h"

#include <tuple>

#include "raft/history/replay.h"
#include "raft/history/run.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"
#include "tests/sweep.h"

namespace sim::testing {
namespace {

// Converts a record to an ObservedEvent.
ObservedEvent observed_record_of(const history::Page& page, const history::Record& record) {
    ObservedEvent observed{
        .at = record.at, .number = page.number_of(record), .cause = page.cause_of(record), .node = record.node};
    switch (record.kind) {
        case history::Record::Kind::NodeEvent:
            observed.name = name_of(static_cast<raft::NodeEventKind>(record.subkind));
            break;
        case history::Record::Kind::Message: {
            const bool sent = record.is(MessageEvent::Kind::Sent);
            observed.name = sent                                       ? "message_sent"
                            : record.is(MessageEvent::Kind::Delivered) ? "message_delivered"
                                                                       : "message_lost";
            observed.message = page.message_of(record);
            observed.from = sent ? record.node : record.peer;
            observed.to = sent ? record.peer : record.node;
            if (observed.node == raft::kClientSide) observed.node = raft::kNobody;
            if (sent) observed.due = page.due_of(record);
            observed.duplicate = record.is(history::Record::kDuplicate);
            break;
        }
        case history::Record::Kind::Timer: observed.name = "timer_fires"; break;
        case history::Record::Kind::Disk: observed.name = "disk_written"; break;
        case history::Record::Kind::Client: {
            const ClientEvent event = page.client_event_of(record);
            observed.name = name_of(TraceEvent{.payload = event});
            observed.client = event.client;
            observed.to = event.node;
            break;
        }
        case history::Record::Kind::Input: observed.name = name_of(page.input_of(record)); break;
    }
    return observed;
}

// Returns the events that playing the branch emits between two times, without the fields that a record omits.
std::vector<ObservedEvent> played_events(const history::Run& run, history::BranchId branch, Time from, Time to) {
    std::vector<ObservedEvent> all;
    Cursor(run.config()).play(run.inputs(branch), to, [&](const World&, const TraceEvent& event) {
        if (event.at < from) return;
        ObservedEvent observed = testing::observed_event_of(event);
        if (observed.name != "message_sent") observed.due = 0;
        observed.will_be_lost = false;
        all.push_back(std::move(observed));
    });
    return all;
}

std::vector<ObservedEvent> recorded_events(const history::History& history, Time from, Time to) {
    std::vector<ObservedEvent> all;
    for (const auto& [page, record] : history.events(from, to))
        all.push_back(observed_record_of(page, record));
    return all;
}

TEST(History, has_exactly_the_events_that_playing_emits) {
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
        SCOPED_TRACE(seed);
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        Random random(seed);
        // Play in steps, seek backwards in between, and fork another branch.
        run.at(random.between(0, kScenarioLength));
        run.at(random.between(0, kScenarioLength));
        run.record({0, random.between(0, kScenarioLength)}, Heal{});
        run.at(kScenarioLength);
        for (int i = 0; i < 5; ++i) {
            Time from = random.between(0, kScenarioLength);
            Time to = random.between(0, kScenarioLength);
            if (from > to) std::swap(from, to);
            if (i == 0) from = 0;
            ASSERT_EQ(recorded_events(run.history(0), from, to), played_events(run, 0, from, to))
                << from << " to " << to;
        }
    }
}

TEST(History, branch_has_the_events_of_its_parent_and_then_its_own) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        SCOPED_TRACE(seed);
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        Random random(seed);
        const Time fork_time = random.between(0, kScenarioLength - 1);
        const history::BranchId other = run.record({0, fork_time}, random_input(random, scenario.config.options.nodes));
        run.at(history::BranchTime{other, kScenarioLength});
        for (const Time from : {Time{0}, fork_time})
            ASSERT_EQ(recorded_events(run.history(other), from, kScenarioLength),
                      played_events(run, other, from, kScenarioLength));
    }
}

TEST(History, events_can_be_visited_in_both_directions_and_by_number) {
    const RandomScenario scenario = random_scenario(3);
    history::Run run(scenario.config, scenario.inputs);
    run.at(kScenarioLength);
    const history::History& history = run.history(0);
    const history::EventRange all = history.events(0, kScenarioLength);
    ASSERT_EQ(all.size(), history.event_count());
    std::uint64_t number = 0;
    for (const history::RecordedEvent event : all) {
        ASSERT_EQ(event.number(), ++number);
        ASSERT_EQ(&history.event(number).record, &event.record);
    }
    for (auto event = all.end(); event != all.begin(); --number)
        ASSERT_EQ((*--event).number(), number);
    EXPECT_EQ(number, 0U);
}

// Converts derived data to values that can be compared.
template <class T, class AsTuple>
auto values(const history::SharedList<T>& list, AsTuple as_tuple) {
    std::vector<decltype(as_tuple(list[0]))> all;
    for (const T& element : list)
        all.push_back(as_tuple(element));
    return all;
}

void expect_same(const history::Outline& actual, const history::Outline& other) {
    const auto span = [](const history::RoleSpan& s) {
        return std::tuple(s.from, s.to, s.term, s.role, s.up, s.paused);
    };
    const auto partition_line = [](const history::PartitionLine& line) {
        return std::tuple(line.above, line.from, line.to);
    };
    const auto mark = [](const history::Mark& m) {
        return std::tuple(m.kind, m.at, m.number, m.node, m.term, m.input, m.groups, m.in_manual_mode);
    };
    const auto burst = [](const history::CommitBurst& b) {
        return std::tuple(b.from, b.to, b.number, b.last, b.entries, b.node);
    };
    const auto bucket = [](const history::Traffic& t) { return std::tuple(t.from, t.to, t.sent_before, t.nodes); };
    ASSERT_EQ(actual.node_count(), other.node_count());
    for (std::size_t node = 0; node < actual.node_count(); ++node) {
        const auto id = static_cast<NodeId>(node);
        EXPECT_TRUE(values(actual.lane(id), span) == values(other.lane(id), span)) << "roles of " << raft::name_of(id);
    }
    EXPECT_TRUE(values(actual.partition_lines(), partition_line) == values(other.partition_lines(), partition_line))
        << "partitions";
    EXPECT_TRUE(values(actual.marks(), mark) == values(other.marks(), mark)) << "marks";
    EXPECT_TRUE(values(actual.commits(), burst) == values(other.commits(), burst)) << "commits";
    EXPECT_TRUE(values(actual.traffic(), bucket) == values(other.traffic(), bucket)) << "traffic";
}

void expect_same(const history::Operations& actual, const history::Operations& other) {
    ASSERT_EQ(actual.clients().size(), other.clients().size());
    for (std::size_t i = 0; i < actual.clients().size(); ++i) {
        const history::ClientOperations& a = actual.clients()[i];
        const history::ClientOperations& b = other.clients()[i];
        EXPECT_EQ(a.client, b.client);
        EXPECT_TRUE(std::ranges::equal(a.all, b.all)) << "operations of client " << a.client;
        EXPECT_TRUE(std::ranges::equal(a.unsuccessful, b.unsuccessful))
            << "unsuccessful operations of client " << a.client;
    }
}

void expect_same(const history::Highlights& actual, const history::Highlights& other) {
    const auto highlight = [](const history::Highlight& h) {
        return std::tuple(h.at, h.number, h.row, h.term, h.first, h.last, h.committed, h.node, h.peer, h.similar_step,
                          h.kinds, h.starts_election, h.wins_election);
    };
    const auto period = [](const history::LeadershipPeriod& p) {
        std::vector<std::tuple<Time, raft::Term, raft::NodeId, int>> wins;
        for (const history::LeadershipPeriod::Win& win : p.wins)
            wins.emplace_back(win.at, win.term, win.node, win.votes);
        return std::tuple(p.start_time, p.election_term, p.newest_term, p.leadership, p.groups_changed, p.groups,
                          p.has_cuts, p.committed, wins);
    };
    EXPECT_TRUE(values(actual.all(), highlight) == values(other.all(), highlight)) << "highlights";
    EXPECT_TRUE(values(actual.periods().all(), period) == values(other.periods().all(), period)) << "periods";
    EXPECT_TRUE(std::ranges::equal(actual.rounds_between(-1, kNever), other.rounds_between(-1, kNever)))
        << "heartbeats";
}

void expect_same(const history::History& actual, const history::History& other) {
    ASSERT_EQ(actual.known_until(), other.known_until());
    EXPECT_EQ(actual.newest_world(), other.newest_world());
    EXPECT_TRUE(recorded_events(actual, 0, actual.known_until()) == recorded_events(other, 0, other.known_until()))
        << "events";
    expect_same(actual.outline(), other.outline());
    expect_same(actual.operations(), other.operations());
    expect_same(actual.highlights(), other.highlights());
    for (NodeId node = 0; node < actual.newest_world().node_count(); ++node)
        EXPECT_TRUE(std::ranges::equal(actual.roles().for_node(node), other.roles().for_node(node))) << "role changes";
    EXPECT_EQ(actual.roles().highest_win(kNever), other.roles().highest_win(kNever));
    EXPECT_EQ(actual.rules(), other.rules());
    EXPECT_EQ(actual.violations(), other.violations());
}

// Returns a run with the same inputs, played from the beginning in one go.
history::Run replay_from_start(const history::Run& run, history::BranchId branch) {
    history::Run straight(run.config(), run.inputs(branch).to_vector());
    straight.at(run.known_until(branch));
    return straight;
}

// A third of the scenarios disable a rule, so that properties are violated; another third use manual mode at times.
RandomScenario any_scenario(std::uint64_t seed) {
    RandomScenario scenario = seed % 3 == 0 ? random_manual_scenario(seed) : random_scenario(seed);
    if (seed % 3 == 1)
        scenario.config.options.disabled_rules.insert(static_cast<raft::Rule>(seed / 3 % raft::kFigure2RuleCount));
    return scenario;
}

// Covers everything that a fork inherits from its parent, at any time and depth.
TEST(History, any_branch_derives_the_same_data_as_a_straight_run) {
    std::size_t violations = 0;
    for (std::uint64_t seed = 0; seed < tests::run_count(30, 90); ++seed) {
        SCOPED_TRACE(seed);
        Random random(seed);
        const RandomScenario scenario = any_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        for (history::BranchId branch = 0; branch < 3; ++branch) {
            // Half of the branches fork at exactly the time of an event.
            Time fork_time = random.between(0, kScenarioLength);
            if (random.chance(50)) fork_time = run.history(branch).event_before(fork_time);
            const history::BranchId other = run.fork({branch, fork_time});
            run.at({other, fork_time});
            expect_same(run.history(other), replay_from_start(run, other).history(0));
            run.record({other, fork_time}, random_input(random, scenario.config.options.nodes));
            run.at({other, kScenarioLength});
            expect_same(run.history(other), replay_from_start(run, other).history(0));
            ASSERT_FALSE(HasFailure()) << "branch " << other << " forks at " << fork_time;
            violations += run.history(other).violations().size();
        }
    }
    EXPECT_GT(violations, tests::by_size(6U, 20U));
}

// With many keyframes: the data that they share must not change when one of the branches continues.
TEST(History, long_run_is_unchanged_by_forks) {
    Config config = config_for(9);
    config.timing.heartbeat = 5 * kMillisecond;
    std::vector<TimedInput> inputs{{0, Loss{5, {}, {}}}};
    for (Time t = kSecond; t < 10 * kSecond; t += 100 * kMillisecond)
        inputs.push_back({t, Request{1, std::nullopt, {raft::Op::Add, 1}}});
    history::Run run(config, inputs);
    run.at(10 * kSecond);
    ASSERT_GT(run.history(0).keyframe_count(), 5U);
    for (const Time fork_time : {9 * kSecond, kSecond, 5 * kSecond}) {
        const history::BranchId other = run.record({0, fork_time}, Kill{A});
        run.at({other, 10 * kSecond});
        expect_same(run.history(other), replay_from_start(run, other).history(0));
    }
    expect_same(run.history(0), replay_from_start(run, 0).history(0));
}

// Many keyframes, with inputs on every page.
RandomScenario busy_scenario() {
    RandomScenario scenario;
    scenario.config = config_for(9);
    scenario.config.timing.heartbeat = 5 * kMillisecond;
    scenario.inputs = {{0, Loss{5, {}, {}}}};
    Random random(1);
    for (Time t = 500 * kMillisecond; t < 5 * kSecond; t += 100 * kMillisecond) {
        scenario.inputs.push_back({t, Request{1, std::nullopt, {raft::Op::Add, 1}}});
        const auto node = static_cast<NodeId>(random.between(0, 8));
        scenario.inputs.push_back({t + 20 * kMillisecond, Kill{node}});
        scenario.inputs.push_back({t + 40 * kMillisecond, Restart{node}});
    }
    return scenario;
}

TEST(History, unlimited_run_keeps_only_the_events_that_are_read) {
    const RandomScenario scenario = busy_scenario();
    history::Run run(scenario.config, scenario.inputs);
    run.set_max_events(history::Run::kUnlimited);
    run.at(5 * kSecond);
    const history::History& history = run.history(0);
    ASSERT_GT(history.keyframe_count(), 5U);
    const std::uint64_t before = history.stored_event_count();
    EXPECT_LT(before, history.event_count() / 4);
    EXPECT_EQ(recorded_events(history, kSecond, kSecond + kMillisecond),
              played_events(run, 0, kSecond, kSecond + kMillisecond));
    EXPECT_GT(history.stored_event_count(), before);
    EXPECT_LT(history.stored_event_count(), history.event_count() / 2);
    EXPECT_EQ(history.rules_at(3 * kSecond), replay_from_start(run, 0).history(0).rules_at(3 * kSecond));
    expect_same(history, replay_from_start(run, 0).history(0));
}

TEST(History, runs_and_branches_made_from_an_unlimited_run_keep_as_little) {
    const RandomScenario scenario = busy_scenario();
    history::Run run(scenario.config, scenario.inputs);
    run.set_max_events(history::Run::kUnlimited);
    run.at(5 * kSecond);
    const history::BranchId branch = run.record({0, 3 * kSecond}, Isolate{A});
    run.at({branch, 5 * kSecond});
    std::vector<TimedInput> fewer = scenario.inputs;
    std::erase_if(fewer, [](const TimedInput& input) { return input.at == 2 * kSecond; });
    history::Run reduced = run.with_inputs(0, fewer);
    reduced.at(5 * kSecond);
    EXPECT_LT(reduced.history(0).stored_event_count(), reduced.history(0).event_count() / 4);
    EXPECT_LT(run.history(branch).stored_event_count(), run.history(branch).event_count() / 4);
    expect_same(reduced.history(0), replay_from_start(reduced, 0).history(0));
    expect_same(run.history(branch), replay_from_start(run, branch).history(0));
}

TEST(History, rules_at_a_moment_are_those_of_a_run_that_ends_there) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        history::Run shorter(scenario.config, scenario.inputs);
        for (Time at = 0; at <= kScenarioLength; at += 301 * kMillisecond) {
            shorter.at(at);
            ASSERT_EQ(run.history(0).rules_at(at), shorter.history(0).rules()) << seed << " at " << at;
        }
    }
}

TEST(History, reports_the_first_violation_of_each_property) {
    int violated = 0;
    for (std::uint64_t seed = 1; seed < 90; seed += 3) {
        const RandomScenario scenario = any_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        const history::History& history = run.history(0);
        for (const check::Violation* first : history.first_violations()) {
            ++violated;
            EXPECT_EQ(history.first_violation(first->property, first->at), first);
            EXPECT_EQ(history.first_violation(first->property, first->at - 1), nullptr);
            for (const check::Violation& other : history.violations())
                EXPECT_TRUE(other.property != first->property || other.at >= first->at);
        }
    }
    EXPECT_GT(violated, 2);
}

// With VoteOncePerTerm disabled, two leaders can be elected in one term.
TEST(History, playing_stops_at_each_violation) {
    Config config = config_for(5);
    config.options.disabled_rules.insert(raft::Rule::VoteOncePerTerm);
    history::Run run(config, {{10 * kMillisecond, FireTimer{A}}, {10 * kMillisecond, FireTimer{B}}});
    while (!run.play_towards({0, kSecond}, 1'000'000))
        ASSERT_EQ(run.known_until(0), run.history(0).violations().back().at);
    EXPECT_NE(run.history(0).first_violation(check::Property::ElectionSafety, kSecond), nullptr);
}

TEST(History, replayed_to_a_moment_gives_the_world_of_that_moment) {
    const RandomScenario scenario = random_scenario(8);
    history::Run run(scenario.config, scenario.inputs);
    run.at(kScenarioLength);
    for (Time at = 0; at <= kScenarioLength; at += 97 * kMillisecond)
        ASSERT_EQ(history::replay(run, {0, at}).world(), play(scenario, at)) << at;
}

} // namespace
} // namespace sim::testing
