// Whether an entry can still be lost.
#include <gtest/gtest.h>

#include "raft/sim/commitment.h"
#include "raft/sim/log_of.h"
#include "raft/why/threats.h"
#include "tests/why/varied_scenario.h"

namespace {

// An entry of a run, and since when nothing threatens it.
struct Safe {
    sim::EntryId entry;
    sim::Time since = 0;
};

TEST(Threats, an_entry_without_threats_is_in_the_log_of_every_later_leader) {
    std::size_t safe_entries = 0;
    std::size_t early = 0; // entries that no node knew to be committed
    for (std::uint64_t seed = 1; seed <= 270 && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = why_tests::varied_scenario(seed);
        const sim::Line line(scenario.inputs);
        sim::Cursor cursor(scenario.config);
        std::vector<Safe> safe;
        int moment = 0;
        for (sim::Time next = cursor.next(line); next <= sim::testing::kScenarioLength; next = cursor.next(line)) {
            cursor.play(line, next);
            const sim::World& world = cursor.world();
            for (const sim::Server& server : world.servers) {
                if (!server.up || server.node.role != raft::Role::Leader || server.role_since != world.now) continue;
                for (const Safe& one : safe) {
                    EXPECT_TRUE(sim::holds(server.node.log, one.entry))
                        << "entry " << one.entry.index << " of term " << one.entry.term << ", safe since " << one.since
                        << ", is lost at " << world.now << " with seed " << seed;
                }
            }
            if (++moment % 5 != 0) continue;
            for (const sim::Server& server : world.servers) {
                const raft::Log& log = sim::log_of(server);
                if (log.last_index() == 0) continue;
                const sim::EntryId last{log.last_index(), log.last_term()};
                const auto same = [&](const Safe& one) { return one.entry == last; };
                if (std::ranges::any_of(safe, same) || !why::threats_to(world, last).empty()) continue;
                safe.push_back({last, world.now});
                if (last.index > world.committed.index) ++early;
            }
        }
        safe_entries += safe.size();
    }
    EXPECT_GT(safe_entries, 200U);
    EXPECT_GT(early, 20U);
}

TEST(Threats, do_not_exist_to_a_committed_entry) {
    int entries = 0;
    for (std::uint64_t seed = 1; seed <= 200 && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = why_tests::varied_scenario(seed);
        const sim::Line line(scenario.inputs);
        sim::Cursor cursor(scenario.config);
        int moment = 0;
        for (sim::Time next = cursor.next(line); next <= sim::testing::kScenarioLength; next = cursor.next(line)) {
            cursor.play(line, next);
            const sim::World& world = cursor.world();
            const raft::Log* committed = sim::Commitments(world).log();
            if (++moment % 11 != 0 || committed == nullptr || world.committed.index == 0) continue;
            ++entries;
            for (const raft::Index index : {raft::Index{1}, (world.committed.index + 1) / 2, world.committed.index}) {
                EXPECT_TRUE(why::threats_to(world, {index, committed->term_at(index)}).empty())
                    << "entry " << index << " at " << world.now << " with seed " << seed;
            }
        }
    }
    EXPECT_GT(entries, 1000);
}

} // namespace
