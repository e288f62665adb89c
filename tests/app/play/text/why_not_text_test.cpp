// The wording of questions and answers.
#include <gtest/gtest.h>

#include "app/play/text/why_not_text.h"
#include "raft/history/run.h"
#include "tests/app/interface.h"

namespace {

// A leader accepts a request and commits it soon afterwards. Whether a node knows that is a different question from
// whether it is true.
TEST(WhyNotText, asks_what_a_node_knows_if_the_entry_is_not_committed_yet) {
    history::Run run({}, {{0, sim::Latency{sim::Range{5 * sim::kMillisecond, 5 * sim::kMillisecond}}},
                          {100 * sim::kMillisecond, sim::FireTimer{0}},
                          {150 * sim::kMillisecond, sim::Request{1, 0, {raft::Op::Set, 5}}}});
    const sim::World& world = run.at(167 * sim::kMillisecond);
    ASSERT_EQ(world.committed.index, 0U);
    for (const app::Language& language : app_tests::languages().all()) {
        const std::string known = app::question_text(why::KnowsCommitted{1, 1}, world, language.catalog);
        EXPECT_NE(known, app::question_text(why::Committed{1, 1}, world, language.catalog));
        EXPECT_NE(known.find("B"), std::string::npos) << known;
    }
}

} // namespace
