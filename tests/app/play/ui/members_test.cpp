// What the interface shows for servers that join, leave or are not members.
#include <gmock/gmock.h>

#include "app/play/commands/cluster_commands.h"
#include "app/play/panel_data/rules_data.h"
#include "app/play/text/membership_text.h"
#include "app/play/text/safety_text.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using testing::HasSubstr;

// A, B and C are the members of four nodes. A leads and has committed an entry.
app::Session session_at(sim::Time now, const std::string& inputs) {
    const auto read = file::read_scenario(R"({"raftarium": 9, "nodes": 4, "members": "ABC", "seed": 3, "inputs": [
        {"at": 10, "do": "timeout", "node": "A"},
        {"at": 100, "do": "request", "client": 1, "to": "A", "op": "SET 1"}, )" +
                                          inputs + "]}");
    app::Session session(std::get<file::Scenario>(read));
    app_tests::seek_to(session, now * kMs);
    return session;
}

std::string why_it_holds(check::Property property, const app::Session& session) {
    app::SafetyCache cache;
    const app::SafetyData& data = app::safety_data(cache, session);
    return app::why_it_holds(property, session.world(), data.win ? &*data.win : nullptr,
                             app_tests::languages().get("en").catalog);
}

TEST(Members, learner_can_be_removed) {
    const app::Session session = session_at(500, R"({"at": 300, "do": "isolate", "node": "D"},
        {"at": 310, "do": "members", "members": "ABCD"})");
    EXPECT_TRUE(app::includes_target_member(session.world(), {3}));
    EXPECT_EQ(app::join_or_leave(session.world(), {3}), (app::Inputs{sim::ChangeMembers{{0, 1, 2}}}));
}

TEST(Members, stage_names_a_silent_learner_until_it_is_withdrawn) {
    const std::string inputs = R"({"at": 300, "do": "kill", "node": "D"},
        {"at": 310, "do": "members", "members": "ABCD"}, {"at": 900, "do": "members", "members": "ABC"})";
    const auto texts_at = [&](sim::Time now) {
        return app::pending_change_text(session_at(now, inputs).world(), app_tests::languages().get("en").catalog);
    };
    EXPECT_THAT(texts_at(800), HasSubstr("waits for D"));
    EXPECT_THAT(texts_at(1000), testing::IsEmpty());
}

TEST(Members, leader_that_is_removing_itself_cannot_be_added) {
    const app::Session session = session_at(305, R"({"at": 300, "do": "members", "members": "BC"})");
    EXPECT_TRUE(app::join_or_leave(session.world(), {0}).empty());
}

TEST(Members, configuration_ignores_a_leader_that_missed_a_committed_change) {
    const app::Session session = session_at(810, R"({"at": 200, "do": "isolate", "node": "A"},
        {"at": 250, "do": "timeout", "node": "B"}, {"at": 400, "do": "members", "members": "ABCD"},
        {"at": 800, "do": "kill", "node": "B"})");
    EXPECT_TRUE(sim::configuration_of(session.world()).contains(3));
}

TEST(Members, own_vote_of_a_non_member_leader_is_not_listed) {
    const app::Session session = session_at(650, R"({"at": 500, "do": "members", "members": "BC"},
        {"at": 500, "do": "isolate", "node": "A"}, {"at": 600, "do": "kill", "node": "A"},
        {"at": 610, "do": "restart", "node": "A"}, {"at": 610, "do": "heal"}, {"at": 620, "do": "timeout", "node": "A"})");
    EXPECT_THAT(why_it_holds(check::Property::ElectionSafety, session), HasSubstr("with the votes of B and C."));
}

} // namespace
