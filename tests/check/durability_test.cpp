// Whether an entry can still be lost.
#include <gtest/gtest.h>
#include <set>

#include "raft/check/durability.h"
#include "raft/sim/logs.h"
#include "tests/milliseconds.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace {

// An entry of a run, and the time since which it has had no threats.
struct SafeEntry {
    sim::EntryId entry;
    sim::Time since = 0;
};

constexpr raft::NodeId kA = 0;
constexpr raft::NodeId kB = 1;
constexpr raft::NodeId kC = 2;

// A leads from the start, and no other node times out by itself.
sim::World led_by_a(std::uint8_t nodes, std::vector<sim::TimedInput> inputs, sim::Time until) {
    sim::Config config{.options = {.nodes = nodes, .replicate = raft::Replicate::AtOnce}};
    config.timing.election = {5000 * kMs, 6000 * kMs};
    inputs.insert(inputs.begin(), {{0, sim::FireTimer{kA}}, {100 * kMs, sim::Request{1, kA, {raft::Op::Set, 1}}}});
    sim::Cursor cursor(config);
    cursor.play(sim::InputSequence(inputs), until);
    return cursor.world();
}

// A's newest entry obliges it to ask B, which refuses. To get rid of that entry, A must follow B into term 2, and then
// it no longer accepts the entries of term 1 with which C would elect it.
TEST(Threats, a_node_does_not_return_to_the_entries_of_an_earlier_term) {
    const sim::World world = led_by_a(3,
                                      {{300 * kMs, sim::Isolate{kA}},
                                       {310 * kMs, sim::Request{2, kA, {raft::Op::Set, 2}}},
                                       {350 * kMs, sim::ChangeMembers{{kB, kC}}},
                                       {400 * kMs, sim::FireTimer{kB}},
                                       {500 * kMs, sim::Isolate{kB}},
                                       {510 * kMs, sim::Request{3, kB, {raft::Op::Set, 3}}}},
                                      600 * kMs);
    ASSERT_EQ(world.servers[kA].node.role, raft::Role::Leader);
    ASSERT_EQ(world.servers[kA].node.configuration_index, 3U);
    ASSERT_EQ(world.servers[kB].node.log.last_position(), (raft::LogPosition{2, 2}));
    EXPECT_TRUE(check::threats_to(world, {2, 2}).empty());
}

// Each waiting message repeats all entries that C has missed, so their total size grows with the square.
TEST(Threats, take_work_in_proportion_to_the_backlog_of_a_paused_node) {
    const auto work_after = [](raft::ClientId requests) {
        std::vector<sim::TimedInput> inputs{{200 * kMs, sim::Pause{kC}}};
        for (raft::ClientId client = 2; client < 2 + requests; ++client)
            inputs.push_back({inputs.back().at + 10 * kMs, sim::Request{client, kA, {raft::Op::Add, 1}}});
        inputs.push_back({inputs.back().at + 100 * kMs, sim::Kill{kA}});
        const sim::World world = led_by_a(3, inputs, inputs.back().at);
        EXPECT_GE(world.servers[kC].backlog.size(), requests);
        const sim::EntryId last{requests + raft::Index{1}, 1};
        EXPECT_TRUE(check::threats_to(world, last).empty());
        return check::work_to_find_threats(world, last);
    };
    const std::size_t work = work_after(50);
    EXPECT_GT(work, 50U);
    EXPECT_LE(work_after(200), 5 * work);
}

TEST(Threats, an_entry_without_threats_is_in_the_log_of_every_later_leader) {
    std::size_t safe_entries = 0;
    std::size_t early = 0; // entries that no node knew to be committed
    for (std::uint64_t seed = 1; seed <= 270 && !HasFailure(); ++seed) {
        const sim::testing::VariedRun scenario = sim::testing::run_without_mistakes(seed);
        if (!scenario.config.options.disabled_rules.empty()) continue;
        const sim::InputSequence inputs(scenario.inputs);
        sim::Cursor cursor(scenario.config);
        std::vector<SafeEntry> safe;
        int moment = 0;
        for (sim::Time next = cursor.next_time(inputs); next <= sim::testing::kScenarioLength;
             next = cursor.next_time(inputs)) {
            cursor.play(inputs, next);
            const sim::World& world = cursor.world();
            for (const sim::Server& server : world.servers) {
                if (!server.up || server.node.role != raft::Role::Leader || server.role_since != world.now) continue;
                for (const SafeEntry& known : safe) {
                    EXPECT_TRUE(sim::contains_entry(server.node.log, known.entry))
                        << "entry " << known.entry.index << " of term " << known.entry.term << ", safe since "
                        << known.since << ", is lost at " << world.now << " with seed " << seed;
                }
            }
            if (++moment % 5 != 0) continue;
            for (const sim::Server& server : world.servers) {
                const raft::Log& log = sim::log_of(server);
                if (log.last_index() == 0) continue;
                const sim::EntryId last{log.last_index(), log.last_term()};
                const auto same = [&](const SafeEntry& known) { return known.entry == last; };
                if (std::ranges::any_of(safe, same) || !check::threats_to(world, last).empty()) continue;
                safe.push_back({last, world.now});
                if (last.index > world.committed.index) ++early;
            }
        }
        safe_entries += safe.size();
    }
    EXPECT_GT(safe_entries, 200U);
    EXPECT_GT(early, 20U);
}

// Leaders follow each other quickly, each reaches only some nodes, and their messages are delayed for a long time
// (Figure 8).
sim::testing::RandomScenario rapid_leader_changes(std::uint64_t seed) {
    sim::Random random(seed);
    sim::testing::RandomScenario scenario;
    sim::Config& config = scenario.config;
    config.seed = seed;
    config.options.nodes = random.chance(30) ? 3 : 5;
    config.options.replicate = raft::Replicate::AtOnce;
    config.timing = {.election = {900 * kMs, 1000 * kMs}, .latency = {kMs, 4 * kMs}};
    config.timing.max_entries = random.chance(30) ? 1 : 0;
    config.timing.disk = random.chance(25) ? 3 * kMs : 0;
    const auto random_node = [&] { return static_cast<raft::NodeId>(random.between(0, config.options.nodes - 1)); };
    sim::Time at = 0;
    const auto add = [&](const sim::Input& input) {
        scenario.inputs.push_back({at += random.between(0, 6 * kMs), input});
    };
    for (raft::ClientId round = 1; round <= 10; ++round) {
        const raft::NodeId node = random_node();
        if (random.chance(60)) add(sim::Heal{});
        add(sim::FireTimer{node});
        at += random.between(0, 25 * kMs);
        if (random.chance(70)) add(sim::testing::random_partition(random));
        if (random.chance(40)) add(sim::Pause{random_node()});
        if (const raft::NodeId to = random_node(); to != node && random.chance(40))
            add(sim::Latency{sim::Range{50 * kMs, 200 * kMs}, node, to});
        if (random.chance(60)) add(sim::Request{round, node, {raft::Op::Set, round}});
        if (seed % 2 == 0 && random.chance(40))
            add(sim::ChangeMembers{{random_node(), random_node(), random_node()}, random.chance(50)});
        add(sim::Resume{random_node()});
        if (const raft::NodeId victim = random_node(); random.chance(20)) {
            add(sim::Kill{victim});
            add(sim::Restart{victim});
        }
    }
    return scenario;
}

// Few runs actually lose an entry that could be lost, but many reach a state in which the threat is visible.
TEST(Threats, never_appear_for_an_entry_that_had_none) {
    std::size_t early = 0; // entries that no node knew to be committed
    for (std::uint64_t seed = 1; seed <= tests::run_count(300, 3000) && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = rapid_leader_changes(seed);
        const sim::InputSequence inputs(scenario.inputs);
        sim::Cursor cursor(scenario.config);
        std::vector<SafeEntry> safe;
        while (cursor.now() < scenario.inputs.back().at) {
            cursor.play(inputs, cursor.next_time(inputs));
            const sim::World& world = cursor.world();
            for (const SafeEntry& known : safe) {
                EXPECT_TRUE(check::threats_to(world, known.entry).empty())
                    << "entry " << known.entry.index << " of term " << known.entry.term << ", safe since "
                    << known.since << ", at " << world.now << " with seed " << seed;
            }
            std::set<raft::LogPosition> examined;
            for (const sim::Server& server : world.servers) {
                const raft::Log& log = sim::log_of(server);
                for (raft::Index index = 1; index <= log.last_index(); ++index) {
                    const sim::EntryId entry{index, log.term_at(index)};
                    if (!examined.insert({entry.term, index}).second ||
                        std::ranges::count(safe, entry, &SafeEntry::entry) > 0 ||
                        !check::threats_to(world, entry).empty())
                        continue;
                    safe.push_back({entry, world.now});
                    if (index > world.committed.index) ++early;
                }
            }
        }
    }
    EXPECT_GT(early, tests::by_size(10U, 100U));
}

TEST(Threats, do_not_exist_for_a_committed_entry) {
    int entries = 0;
    for (std::uint64_t seed = 1; seed <= 200 && !HasFailure(); ++seed) {
        const sim::testing::VariedRun scenario = sim::testing::run_without_mistakes(seed);
        if (!scenario.config.options.disabled_rules.empty()) continue;
        const sim::InputSequence inputs(scenario.inputs);
        sim::Cursor cursor(scenario.config);
        int moment = 0;
        for (sim::Time next = cursor.next_time(inputs); next <= sim::testing::kScenarioLength;
             next = cursor.next_time(inputs)) {
            cursor.play(inputs, next);
            const sim::World& world = cursor.world();
            const raft::Log* committed = sim::Commitments(world).log();
            if (++moment % 11 != 0 || committed == nullptr || world.committed.index == 0) continue;
            ++entries;
            for (const raft::Index index : {raft::Index{1}, (world.committed.index + 1) / 2, world.committed.index}) {
                EXPECT_TRUE(check::threats_to(world, {index, committed->term_at(index)}).empty())
                    << "entry " << index << " at " << world.now << " with seed " << seed;
            }
        }
    }
    EXPECT_GT(entries, 1000);
}

} // namespace
