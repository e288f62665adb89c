// An accusation needs evidence that no late line can overturn.
#include <gmock/gmock.h>

#include "raft/check/verdict.h"
#include "tests/file/import/conversion_helpers.h"

namespace file {
namespace {

using check::Property;
using enum check::Status;

// A leads term 2 and has one entry. B has a conflicting one, and C has none.
constexpr std::string_view kStart = R"({"at": 1, "node": "A", "term": 2, "role": "leader", "log": [2]}
{"at": 1, "node": "B", "term": 2, "log": [1]} {"at": 1, "node": "C", "term": 2, "log": []})";
constexpr std::string_view kCommitted = R"({"at": 5, "node": "C", "log": [2]} {"at": 10, "node": "A", "commit": 1})";

check::Status status_after(Property property, std::initializer_list<std::string_view> lines) {
    std::string text(kStart);
    for (const std::string_view line : lines)
        text += '\n' + std::string(line);
    const Scenario scenario = load_trace(three_node_trace(replace_all(text, "} {", "}\n{")));
    sim::Cursor cursor(scenario.config);
    check::Judge judge(cursor.world());
    cursor.play({}, scenario.until.value(), judge);
    return judge.verdict().status_of(property);
}

TEST(LateLines, commit_lacks_a_majority_only_if_the_followers_report_afterwards) {
    const auto with = [](std::string_view lines) {
        return status_after(Property::StoredByMajority, {R"({"at": 10, "node": "A", "commit": 1})", lines});
    };
    EXPECT_EQ(with(""), Unknown);
    EXPECT_EQ(with(R"({"at": 20, "node": "C", "commit": 1})"), Holds);
    EXPECT_EQ(with(R"({"at": 20, "node": "C", "term": 3, "commit": 1})"), Unknown);
    EXPECT_EQ(with(R"({"at": 20, "node": "C", "log": []})"), Unknown);
    EXPECT_EQ(with(R"({"at": 20, "node": "C", "log": []} {"at": 20, "node": "B", "log": [1]})"), Violated);
    EXPECT_EQ(with(R"({"at": 20, "node": "C", "event": "kill"} {"at": 2000, "node": "B", "term": 3})"), Violated);
}

TEST(LateLines, are_at_most_a_second_late) {
    const auto with_logs_at = [](const std::string& time, const std::string& time_of_copy) {
        const std::string logs = R"({"at": T, "node": "C", "log": []} {"at": T, "node": "B", "log": [1]})";
        return status_after(Property::StoredByMajority,
                            {R"({"at": 10, "node": "A", "commit": 1})", replace_all(logs, "T", time),
                             replace_all(R"({"at": T, "node": "C", "log": [2]})", "T", time_of_copy)});
    };
    EXPECT_EQ(with_logs_at("1000", "1005"), Holds);
    EXPECT_EQ(with_logs_at("1000", "3000"), Unknown);
    EXPECT_EQ(with_logs_at("1100", "3000"), Violated);
}

TEST(LateLines, do_not_excuse_the_removal_of_a_committed_entry) {
    const auto with = [](std::string_view before, std::string_view after) {
        return status_after(Property::StoredByMajority,
                            {kCommitted, before, R"({"at": 30, "node": "C", "log": []})", after});
    };
    const std::string third_copy = R"({"at": 20, "node": "B", "log": [2]})";
    const std::string restart = R"({"at": 30, "node": "C", "event": "restart"})";
    EXPECT_EQ(with("", R"({"at": 31, "node": "C", "log": [2]})"), Violated);
    EXPECT_EQ(with(third_copy, ""), Violated);
    EXPECT_EQ(with(restart, R"({"at": 31, "node": "C", "log": [2]} {"at": 31, "node": "B", "log": [1]})"), Violated);
    EXPECT_EQ(with(third_copy + ' ' + restart, ""), Holds) << "C may not have stored its copy yet";
    EXPECT_EQ(with(third_copy + R"( {"at": 21, "node": "A", "match": {"C": 1}} )" + restart, ""), Violated);
    EXPECT_EQ(
        with(third_copy + R"( {"at": 21, "node": "C", "event": "restart"} {"at": 21, "node": "C", "log": [2]})", ""),
        Violated);
}

TEST(LateLines, may_show_the_entries_that_a_node_kept_after_a_snapshot) {
    EXPECT_EQ(
        status_after(Property::StoredByMajority,
                     {R"({"at": 5, "node": "C", "log": [2, 2]} {"at": 6, "node": "A", "log": [2, 2], "commit": 2})",
                      R"({"at": 7, "node": "C", "event": "installs_snapshot", "peer": "A", "index": 1})",
                      R"({"at": 8, "node": "C", "snapshot": 1, "log": [2]})"}),
        Holds);
}

TEST(LateLines, deposed_leader_may_overwrite_a_copy_that_no_commit_has_counted) {
    EXPECT_EQ(status_after(Property::StoredByMajority,
                           {R"({"at": 5, "node": "C", "log": [2]} {"at": 6, "node": "B", "term": 4, "log": [2, 4]})",
                            R"({"at": 7, "node": "A", "term": 4, "role": "leader", "log": [2, 4], "commit": 2})",
                            R"({"at": 8, "node": "C", "term": 3, "log": [3]})"}),
              Holds);
}

TEST(LateLines, commit_beyond_the_log_waits_for_the_next_log) {
    const auto with = [](std::string_view lines) {
        return status_after(Property::NodeInOrder, {kCommitted, R"({"at": 30, "node": "A", "commit": 2})", lines});
    };
    EXPECT_EQ(with(""), Unknown);
    EXPECT_EQ(with(R"({"at": 40, "node": "A", "log": [2, 2]})"), Holds);
    EXPECT_EQ(with(R"({"at": 40, "node": "C", "log": [2, 2]})"), Holds);
    EXPECT_EQ(with(R"({"at": 40, "node": "B", "log": [1, 1]})"), Unknown);
    EXPECT_EQ(with(R"({"at": 2000, "node": "A", "log": [2]})"), Violated);
}

TEST(LateLines, may_be_all_that_justifies_the_commit_of_an_old_entry) {
    const auto with = [](std::string_view before) {
        return status_after(Property::LeaderCompleteness,
                            {before, R"({"at": 30, "node": "C", "term": 3, "role": "leader", "log": [2]})",
                             R"({"at": 40, "node": "C", "commit": 1})"});
    };
    EXPECT_EQ(with(""), Unknown);
    EXPECT_EQ(with(kCommitted), Holds);
    EXPECT_EQ(with(R"({"at": 5, "node": "B", "log": [2]})"), Holds) << "every server stores it";
}

TEST(LateLines, leader_is_judged_by_a_log_of_its_own_term) {
    const auto with = [](Property property, std::string_view lines) {
        return status_after(property, {kCommitted, R"({"at": 30, "node": "B", "term": 3, "role": "leader"})", lines});
    };
    EXPECT_EQ(with(Property::LeaderCompleteness, ""), Unknown);
    EXPECT_EQ(with(Property::LeaderCompleteness, R"({"at": 35, "node": "B", "log": [2, 3]})"), Holds);
    EXPECT_EQ(with(Property::LeaderCompleteness, R"({"at": 35, "node": "B", "log": [1, 3]})"), Violated);
    EXPECT_EQ(with(Property::LeaderAppendOnly, R"({"at": 30, "node": "B", "log": [2]})"), Holds);
    EXPECT_EQ(with(Property::LeaderAppendOnly, R"({"at": 35, "node": "B", "log": [2]})"), Unknown);
    EXPECT_EQ(
        with(Property::LeaderAppendOnly, R"({"at": 30, "node": "B", "log": [1]} {"at": 35, "node": "B", "log": [2]})"),
        Violated);
}

TEST(LateLines, may_have_a_term) {
    constexpr std::string_view kNewTerm = R"({"at": 30, "node": "B", "term": 3})";
    EXPECT_EQ(status_after(Property::TermsOnlyGrow, {kNewTerm, R"({"at": 29, "node": "B", "term": 2})"}), Unknown);
    EXPECT_EQ(status_after(Property::TermsOnlyGrow, {kNewTerm, R"({"at": 30, "node": "B", "term": 2})"}), Violated);
    EXPECT_EQ(status_after(Property::ElectionSafety, {R"({"at": 30, "node": "B", "role": "leader"})", kNewTerm}),
              Unknown);
    EXPECT_EQ(status_after(Property::ElectionSafety, {R"({"at": 29, "node": "B", "role": "leader"})", kNewTerm}),
              Violated);
}

TEST(LateLines, cannot_overturn_a_line_that_has_its_own_log) {
    constexpr std::string_view kRepaired = R"({"at": 30, "node": "B", "log": [2]})";
    for (const Property property :
         {Property::StateMachineSafety, Property::LeaderCompleteness, Property::LeaderAppendOnly}) {
        EXPECT_EQ(
            status_after(property, {kCommitted,
                                    R"({"at": 30, "node": "B", "term": 3, "role": "leader", "commit": 1, "log": [1]})",
                                    kRepaired}),
            Violated)
            << id_of(property);
    }
}

TEST(LateLines, follower_may_report_its_commit_before_the_entry) {
    const auto with = [](std::string_view lines) {
        return status_after(Property::StateMachineSafety,
                            {kCommitted, R"({"at": 30, "node": "B", "commit": 1})", lines});
    };
    EXPECT_EQ(with(""), Unknown);
    EXPECT_EQ(with(R"({"at": 30, "node": "B", "log": [2]})"), Holds);
    EXPECT_EQ(with(R"({"at": 30, "node": "B", "log": [1]})"), Violated);
    EXPECT_EQ(with(R"({"at": 5000, "node": "B", "log": [2]})"), Violated);
}

} // namespace
} // namespace file
