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
