// Each sentence of an answer is literally true, in thousands of short lectures: plain, with extensions, and with rules
// disabled.
#include <gtest/gtest.h>

#include <string>

#include "raft/why/answers/conditions.h"
#include "raft/why/what_if/what_if.h"
#include "tests/why/all_claims.h"
#include "tests/why/lecture_scenario.h"
#include "tests/why/meaning.h"

namespace {

using why::Condition;
using why::Status;

std::string name_of(const Condition& condition) {
    return std::string(why::kNeedNames[static_cast<std::size_t>(condition.need)]);
}

// Checks the answers to all questions at that moment. Returns the number of sentences.
int check_answers(const why_tests::Lecture& lecture, const std::string& label) {
    const why_tests::Moment moment(lecture.scenario.config, lecture.scenario.inputs, lecture.asked_at,
                                   why::kTrialDuration);
    int sentences = 0;
    for (const why::Claim& claim : why_tests::all_claims(moment.now())) {
        if (why::is_true(claim, moment.now())) continue;
        const auto expect_no_objection = [&](const std::string& objection, const std::string& description) {
            ++sentences;
            EXPECT_EQ(objection, "") << label << ", " << why::name_of(claim) << ": " << description;
        };
        for (const Condition& condition : why::conditions_of(claim, moment.now())) {
            expect_no_objection(why_tests::objection_to(condition, moment), name_of(condition));
            if (condition.status == Status::Met) continue; // The answer then gives no reasons.
            for (const why::Without& missing : condition.without) {
                const std::string_view hindrance = why::kHindranceNames[static_cast<std::size_t>(missing.by)];
                expect_no_objection(
                    why_tests::objection_to(missing, condition, moment),
                    name_of(condition) + ", node " + std::to_string(missing.node) + ": " + std::string(hindrance));
            }
        }
    }
    return sentences;
}

template <class LectureOf>
void check_lectures(const std::string& kind, LectureOf lecture_of) {
    int sentences = 0;
    for (std::uint64_t seed = 1; seed <= why_tests::lecture_count() && !testing::Test::HasFailure(); ++seed)
        sentences += check_answers(lecture_of(seed), kind + " " + std::to_string(seed));
    EXPECT_GT(sentences, 10'000);
}

TEST(Sentences, of_a_lecture_are_true) {
    check_lectures("lecture", why_tests::lecture);
}

TEST(Sentences, are_true_with_extensions) {
    check_lectures("modern lecture", why_tests::lecture_with_extensions);
}

TEST(Sentences, are_true_with_rules_disabled) {
    check_lectures("lecture without rules", why_tests::lecture_without_rules);
}

} // namespace
