// The text of the conditions in an answer.
#include <gtest/gtest.h>

#include "app/text/condition_text.h"
#include "tests/app/interface.h"

namespace {

TEST(ConditionText, blames_only_settings_that_can_keep_something_from_happening) {
    sim::Config config;
    config.options.snapshot_every = 4;
    config.options.extensions.insert(raft::Rule::BeginTermWithNoOp);
    sim::World world = sim::make_world(config);
    sim::apply(world, sim::Loss{60, {}, {}});
    const why::Condition never{.need = why::Need::ComesByItself, .status = why::Status::Missing};
    EXPECT_EQ(app::text_of(never, world, app_tests::languages().get("en").catalog).detail,
              "unusual here: 60 % message loss");
}

TEST(ConditionText, names_the_reasons_of_elections_without_a_winner) {
    why::Condition never{.need = why::Need::ComesByItself, .status = why::Status::Missing};
    never.elections = {.all = 7, .without = {2, 0, 5}};
    const sim::World world = sim::make_world({});
    const app::ConditionText text = app::text_of(never, world, app_tests::languages().get("en").catalog);
    EXPECT_EQ(text.title, "In the next 5 s nobody wins an election");
    EXPECT_EQ(text.detail,
              "elections that ended: 7 · because votes went to others: 5 · because votes came too late: 2");
}

} // namespace
