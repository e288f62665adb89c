// The keys "disks" and "rules_off" of a scenario.
#include "raft/file/scenario/config_json.h"

#include <gtest/gtest.h>

#include "raft/file/scenario/initial_state_json.h"
#include "raft/file/scenario/scenario.h"

namespace {

file::Scenario read_with_keys(const std::string& keys) {
    const auto result = file::read_scenario("{ \"raftarium\": 1, \"nodes\": 3, " + keys + " }");
    if (const auto* problem = std::get_if<file::Problem>(&result)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return {};
    }
    return std::get<file::Scenario>(result);
}

std::string error_of(const std::string& keys) {
    const auto result = file::read_scenario("{ \"raftarium\": 1, \"nodes\": 3, " + keys + " }");
    const auto* problem = std::get_if<file::Problem>(&result);
    return problem == nullptr ? "fine" : problem->location + ": " + problem->message;
}

TEST(DisksJson, gives_each_node_its_term_vote_and_log) {
    const file::Scenario scenario = read_with_keys(R"("disks": {
        "A": { "term": 3, "voted_for": "B", "log": ["1: SET 5", "2: ADD -2"] },
        "B": { "term": 3, "voted_for": "B", "log": ["1: SET 5", "2: ADD -2"] } })");
    ASSERT_EQ(scenario.config.disks.size(), 3U);
    const raft::Disk& a = scenario.config.disks[0];
    EXPECT_EQ(a.current_term, 3U);
    EXPECT_EQ(a.voted_for, 1);
    ASSERT_EQ(a.log.last_index(), 2U);
    EXPECT_EQ(a.log.at(2), (raft::Entry{.term = 2, .command = {raft::Op::Add, -2}}));
    EXPECT_EQ(scenario.config.disks[2], raft::Disk{});
}

TEST(DisksJson, term_defaults_to_that_of_the_last_entry) {
    const file::Scenario scenario =
        read_with_keys(R"("disks": { "B": { "term": 4 }, "C": { "log": ["1: SET 5", "4: GET"] } })");
    EXPECT_EQ(scenario.config.disks[2].current_term, 4U);
}

TEST(DisksJson, votes_default_to_what_a_real_run_would_have_left) {
    const auto votes = [](const file::Scenario& scenario) {
        std::string text;
        for (const raft::Disk& disk : scenario.config.disks)
            text += disk.voted_for == raft::kNobody ? '-' : raft::name_of(disk.voted_for);
        return text;
    };
    const std::string disk = R"({ "log": ["1: SET 5"] })";
    EXPECT_EQ(votes(read_with_keys(R"("disks": { "A": )" + disk + R"(, "B": )" + disk + R"(, "C": )" + disk + " }")),
              "AAA");
    // Only C can have been leader, and B's log was too far ahead for B to vote for it.
    EXPECT_EQ(
        votes(read_with_keys(R"("disks": { "A": { "term": 3 }, "B": { "term": 3, "log": ["1: SET 5", "2: SET 6"] },
                            "C": { "log": ["1: SET 5", "3: SET 7"] } })")),
        "C-C");
    EXPECT_EQ(votes(read_with_keys(R"("disks": { "B": { "term": 9 } })")), "-B-");
    EXPECT_EQ(votes(read_with_keys(R"("disks": { "A": { "term": 9, "voted_for": "C" }, "C": { "term": 9 } })")), "C-C");
}

TEST(DisksJson, survive_a_round_trip) {
    const file::Scenario scenario = read_with_keys(
        R"("disks": { "A": { "log": ["1: SET 5"] }, "B": { "term": 9, "voted_for": "B" }, "C": { "term": 2, "voted_for": null } },
           "rules_off": ["commit_only_current_term", "vote_once_per_term"])");
    EXPECT_EQ(std::get<file::Scenario>(file::read_scenario(file::write_scenario(scenario))), scenario);
}

TEST(DisksJson, are_not_written_if_the_scenario_has_none) {
    const std::string text = file::write_scenario(file::Scenario{});
    EXPECT_EQ(text.find("disks"), std::string::npos);
    EXPECT_EQ(text.find("rules_off"), std::string::npos);
}

TEST(DisksJson, rejects_malformed_disks) {
    EXPECT_EQ(error_of(R"("disks": { "D": {} })"), "disks.D: unknown key, expected A to C");
    EXPECT_EQ(error_of(R"("disks": [])"), "disks: is a list, expected an object");
    EXPECT_EQ(error_of(R"("disks": { "A": { "value": 1 } })"),
              "disks.A.value: unknown key, expected one of term, voted_for, log");
    EXPECT_EQ(error_of(R"("disks": { "A": { "log": ["SET 5"] } })"),
              "disks.A.log[0]: is \"SET 5\", expected an entry such as \"1: SET 5\", its term from 1 to 1000000000000 "
              "and its command");
    EXPECT_EQ(error_of(R"("disks": { "A": { "voted_for": "D" } })"),
              "disks.A.voted_for: is \"D\", expected a node, A to C");
}

TEST(DisksJson, rejects_terms_that_could_overflow) {
    EXPECT_EQ(error_of(R"("disks": { "A": { "term": 18446744073709551615 } })"),
              "disks.A.term: is 18446744073709551615, expected an integer from 0 to 1000000000000");
    EXPECT_EQ(error_of(R"("disks": { "A": { "log": ["18446744073709551615: GET"] } })").substr(0, 70),
              "disks.A.log[0]: is \"18446744073709551615: GET\", expected an entry such");
}

struct InvalidDisks {
    const char* disks;
    const char* problem;
};

class DisksNoRunLeaves : public testing::TestWithParam<InvalidDisks> {};

TEST_P(DisksNoRunLeaves, are_rejected_with_reason_and_location) {
    EXPECT_EQ(error_of("\"disks\": { " + std::string(GetParam().disks) + " }"), GetParam().problem);
}

INSTANTIATE_TEST_SUITE_P(
    Each, DisksNoRunLeaves,
    testing::Values(
        InvalidDisks{R"("A": { "log": ["2: SET 5", "1: SET 6"] })",
                     "disks.A.log[1]: is \"1: SET 6\", expected a term no lower than the previous entry's"},
        InvalidDisks{R"("A": { "term": 1, "log": ["2: SET 5"] })",
                     "disks.A.term: is 1, expected at least the term of the log's last entry"},
        InvalidDisks{R"("A": { "voted_for": "B" })",
                     "disks.A.voted_for: is \"B\", but term 0 has no candidates, expected null or a term from 1"},
        InvalidDisks{R"("A": { "term": 3, "voted_for": "B" }, "B": { "term": 2 }, "C": { "term": 3 })",
                     "disks.A.voted_for: is \"B\", which never reached term 3, expected a candidate of that term"},
        InvalidDisks{
            R"("A": { "term": 3, "voted_for": "B" }, "B": { "term": 3, "voted_for": "C" }, "C": { "term": 3 })",
            "disks.A.voted_for: is \"B\", which did not vote for itself in term 3, expected a candidate of that term"},
        InvalidDisks{R"("A": { "term": 3, "voted_for": null }, "B": { "term": 2 })",
                     "disks.A.voted_for: no node was a candidate in term 3, the highest, expected a node in that term "
                     "that voted for itself"},
        InvalidDisks{
            R"("A": { "log": ["1: SET 5"] }, "B": { "log": ["1: SET 6"] })",
            "disks.B.log[0]: has the index and term of an entry on A, but it or an earlier entry differs, expected "
            "logs that a single run could produce"},
        InvalidDisks{R"("A": { "log": ["1: SET 5", "3: SET 6"] }, "B": { "log": ["3: SET 6"] }, "C": { "term": 3 })",
                     "disks.B.log[0]: has a different predecessor than the first entry of its term on A, expected one "
                     "leader per term, "
                     "which only appends"},
        InvalidDisks{
            R"("A": { "term": 2, "log": [2] }, "B": { "term": 2, "log": [2] }, "C": { "log": ["3: SET 9"] })",
            "disks.C.log[0]: is from term 3, which 1 of 3 nodes reached, expected a majority of 2 that elected its "
            "leader"}));

TEST(DisksJson, accepts_disks_that_a_disabled_rule_makes_possible) {
    const std::string two_leaders =
        R"("disks": { "A": { "log": ["1: SET 5"] }, "B": { "log": ["1: SET 6"] }, "C": { "term": 1 } })";
    EXPECT_EQ(error_of(two_leaders + R"(, "rules_off": ["vote_once_per_term"])"), "fine");
    EXPECT_EQ(error_of(two_leaders + R"(, "rules_off": ["lead_with_majority"])"), "fine");
    const std::string entry_from_later_term = R"("disks": { "A": { "term": 1, "log": ["2: SET 5"] } })";
    EXPECT_EQ(error_of(entry_from_later_term + R"(, "rules_off": ["step_down_on_higher_term"])"), "fine");
    const std::string outdated = R"("disks": { "A": { "term": 3, "log": ["2: SET 1"] },
        "B": { "term": 3, "log": ["2: SET 1"] }, "C": { "log": ["3: SET 9"] } })";
    EXPECT_EQ(error_of(outdated + R"(, "rules_off": ["vote_only_if_up_to_date"])"), "fine");
}

TEST(DisksJson, rejects_disks_if_the_disabled_rule_is_unrelated) {
    const std::string two_leaders =
        R"("disks": { "A": { "log": ["1: SET 5"] }, "B": { "log": ["1: SET 6"] }, "C": { "term": 1 } })";
    EXPECT_NE(error_of(two_leaders + R"(, "rules_off": ["commit_only_current_term"])"), "fine");
    EXPECT_NE(error_of(two_leaders + R"(, "rules_off": ["vote_only_if_up_to_date"])"), "fine");
}

TEST(RulesOffJson, disables_the_named_rules) {
    const raft::RuleSet disabled =
        read_with_keys(R"("rules_off": ["commit_only_current_term"])").config.options.disabled_rules;
    EXPECT_TRUE(disabled.contains(raft::Rule::CommitOnlyCurrentTerm));
    EXPECT_FALSE(disabled.contains(raft::Rule::CommitOnlyOnMajority));
}

TEST(RulesOffJson, rejects_unknown_rules) {
    EXPECT_EQ(error_of(R"("rules_off": ["gravity"])"),
              "rules_off[0]: is \"gravity\", expected a rule's id such as \"commit_only_current_term\"");
}

TEST(EntryText, consists_of_term_and_command) {
    EXPECT_EQ(file::write_entry_text({.term = 4, .command = {raft::Op::Add, 2}}), "4: ADD 2");
    EXPECT_EQ(file::parse_entry("4: ADD 2"), (raft::Entry{.term = 4, .command = {raft::Op::Add, 2}}));
    EXPECT_EQ(file::parse_entry(" 4:add 2"), file::parse_entry("4: ADD 2")) << "as people type it";
    for (const char* invalid :
         {"", "4", "ADD 2", "0: ADD 2", "x: ADD 2", "-1: ADD 2", "1000000000001: ADD 2", "4: SUB 2", "4 : GET"})
        EXPECT_FALSE(file::parse_entry(invalid)) << invalid;
}

} // namespace
