// A student who holds a misconception fails the drill on that idea, and the exam names the idea. The students here
// work from what a question shows, and share no code with the program's own table of misconceptions.
#include "app/practice/misconceptions.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/practice/drill.h"
#include "tests/app/practice/practice_helpers.h"
#include "tests/sweep.h"

namespace app_tests::misconceptions {
namespace {

using practice::Quiz;
using raft::Index;
using namespace practice_helpers;

std::uint64_t seed_count() {
    return tests::run_count(10, 200);
}

// Follows the paper, except for one belief.
class Student {
  public:
    explicit Student(std::string_view belief) : belief_(belief) {}

    std::string answer(const Quiz& quiz) const {
        const auto word = [](bool is_yes) { return is_yes ? "yes" : "no"; };
        switch (quiz.kind) {
            case Quiz::Kind::Vote: return word(votes(quiz));
            case Quiz::Kind::Accept: return word(accepts(quiz));
            case Quiz::Kind::Quorum: return word(has_quorum(quiz));
            case Quiz::Kind::Possible: return word(can_occur(quiz));
            case Quiz::Kind::Electable: return raft::names_of(winners(quiz.logs));
            case Quiz::Kind::Safe: return std::to_string(last_safe_index(quiz.logs));
            case Quiz::Kind::Repair: return std::to_string(kept_entries(quiz));
            case Quiz::Kind::RetryTerm: return std::to_string(next_prev_log_term(quiz));
            case Quiz::Kind::Commit:
                return std::to_string(quiz.is_about_reply() ? leader_commit(quiz) : follower_commit(quiz));
            default: return quiz.correct; // none of the beliefs is about the other kinds
        }
    }

  private:
    bool believes(std::string_view belief) const { return belief_ == belief; }

    bool accepts_term(const Quiz& quiz) const {
        if (quiz.message.term < quiz.node.current_term) return believes("term_ignored");
        return quiz.message.term == quiz.node.current_term || !believes("higher_term_refused");
    }

    bool is_up_to_date(raft::LogPosition candidate, raft::LogPosition voter) const {
        if (believes("longer_log_wins") || candidate.term == voter.term) return candidate.index >= voter.index;
        return candidate.term > voter.term;
    }

    bool votes(const Quiz& quiz) const {
        const raft::Node& node = quiz.node;
        const auto& request = std::get<raft::RequestVote>(quiz.message.body);
        const bool forgets_vote = quiz.message.term > node.current_term && !believes("vote_is_forever");
        const bool is_free = node.voted_for == raft::kNobody || node.voted_for == quiz.message.from || forgets_vote;
        return accepts_term(quiz) && (is_free || believes("votes_twice")) &&
               is_up_to_date({request.last_log_term, request.last_log_index},
                             {node.log.last_term(), node.log.last_index()});
    }

    bool accepts(const Quiz& quiz) const {
        const raft::Log& log = quiz.node.log;
        const auto& request = std::get<raft::AppendEntries>(quiz.message.body);
        if (!accepts_term(quiz) || request.prev_log_index > log.last_index()) return false;
        if (believes("conflict_refused") && request.prev_log_index < log.last_index()) return false;
        return believes("prev_term_ignored") || log.term_at(request.prev_log_index) == request.prev_log_term;
    }

    Index follower_commit(const Quiz& quiz) const {
        const auto& request = std::get<raft::AppendEntries>(quiz.message.body);
        if (!accepts(quiz)) return quiz.node.commit_index;
        if (believes("copies_leader_commit")) return request.leader_commit;
        return std::min<Index>(request.leader_commit, request.prev_log_index + request.entries.size());
    }

    raft::Term next_prev_log_term(const Quiz& quiz) const {
        const Index next_index = quiz.node.next_index[quiz.message.from] - 1;
        return quiz.node.log.term_at(believes("prev_term_is_next") ? next_index : next_index - 1);
    }

    raft::NodeSet holders(const Quiz& quiz, Index index) const {
        raft::NodeSet nodes{quiz.node.id};
        for (raft::NodeId node = 0; node < quiz.node.options.nodes; ++node) {
            if (quiz.node.match_index[node] >= index) nodes.insert(node);
        }
        if (std::get<raft::AppendEntriesReply>(quiz.message.body).match_index >= index) nodes.insert(quiz.message.from);
        if (believes("own_copy_ignored")) nodes.remove(quiz.node.id);
        return nodes;
    }

    bool is_enough(raft::NodeSet nodes, raft::NodeSet members) const {
        const int count = nodes.intersection_with(members).size();
        return believes("needs_all") ? count == members.size() : 2 * count > members.size();
    }

    Index leader_commit(const Quiz& quiz) const {
        const raft::Node& node = quiz.node;
        for (Index index = node.log.last_index(); index > node.commit_index; --index) {
            const bool may_count = node.log.term_at(index) == node.current_term || believes("majority_is_commit");
            if (may_count && is_enough(holders(quiz, index), node.configuration.members)) return index;
        }
        return node.commit_index;
    }

    bool has_quorum(const Quiz& quiz) const {
        const raft::NodeSet nodes = holders(quiz, quiz.node.configuration_index);
        const bool has_old = is_enough(nodes, raft::initial_members(quiz.node.options));
        if (believes("old_members_suffice")) return has_old;
        return is_enough(nodes, quiz.node.configuration.members) && (has_old || !quiz.node.configuration.is_joint());
    }

    bool can_occur(const Quiz& quiz) const {
        if (!quiz.possibility.obstacle) return !believes("logs_never_conflict");
        return believes("prefixes_may_differ") &&
               quiz.possibility.obstacle->kind == practice::Obstacle::Kind::LogMatching;
    }

    raft::NodeSet winners(const practice::Logs& logs) const {
        raft::NodeSet nodes;
        for (raft::NodeId node = 0; node < logs.size(); ++node) {
            const auto vote_count = std::ranges::count_if(logs, [&](const practice::LogRow& voter) {
                return is_up_to_date(practice::last_position(logs[node].terms), practice::last_position(voter.terms));
            });
            if (believes("only_best_wins") ? vote_count == std::ssize(logs) : 2 * vote_count > std::ssize(logs))
                nodes.insert(node);
        }
        return nodes;
    }

    Index last_safe_index(const practice::Logs& logs) const {
        const raft::NodeSet electable = winners(logs);
        Index safe = 0;
        for (const practice::LogRow& row : logs) {
            for (Index index = safe + 1; index <= row.terms.size(); ++index) {
                raft::NodeSet copies;
                for (raft::NodeId node = 0; node < logs.size(); ++node) {
                    if (practice::common_prefix_length(row.terms, logs[node].terms) >= index) copies.insert(node);
                }
                const bool is_safe = believes("majority_is_commit") ? practice::is_majority(logs, copies)
                                                                    : electable.without(copies).empty();
                if (is_safe) safe = index;
            }
        }
        return safe;
    }

    Index kept_entries(const Quiz& quiz) const {
        const practice::Terms& own = quiz.logs[quiz.follower].terms;
        return believes("never_removes") ? own.size()
                                         : practice::common_prefix_length(own, quiz.logs[quiz.leader].terms);
    }

    std::string_view belief_;
};

struct Belief {
    std::string id;
    std::string idea;
    std::vector<std::string> drills;
};

std::vector<Belief> beliefs() {
    return {{"term_ignored", "terms", {"grant-a-vote", "accept-entries"}},
            {"higher_term_refused", "terms", {"grant-a-vote", "accept-entries"}},
            {"votes_twice", "terms", {"grant-a-vote"}},
            {"vote_is_forever", "terms", {"grant-a-vote"}},
            {"longer_log_wins", "up-to-date", {"electable", "compare-logs"}},
            {"only_best_wins", "electable", {"electable"}},
            {"prev_term_ignored", "log-matching", {"accept-entries"}},
            {"conflict_refused", "log-matching", {"accept-entries"}},
            {"prev_term_is_next", "next-index", {"after-a-rejection"}},
            {"never_removes", "repair", {"repair"}},
            {"prefixes_may_differ", "possible-logs", {"possible"}},
            {"logs_never_conflict", "possible-logs", {"possible"}},
            {"copies_leader_commit", "commit-index", {"follow-the-commit"}},
            {"own_copy_ignored", "commit-index", {"count-the-copies"}},
            {"majority_is_commit", "old-terms", {"safe", "commit-after-an-election"}},
            {"old_members_suffice", "membership", {"whose-majority"}},
            {"needs_all", "membership", {"whose-majority"}}};
}

std::vector<Quiz> round_after(const std::vector<Quiz>& round, const Student& student, std::uint32_t seed) {
    app::Answer answers;
    for (const Quiz& quiz : round)
        answers.push_back(student.answer(quiz));
    return app::next_drill_round(round, answers, seed);
}

TEST(Misconceptions, each_fails_its_drill_and_also_the_questions_that_come_back) {
    std::map<std::string, std::vector<std::string>> beliefs_by_drill;
    for (const Belief& belief : beliefs()) {
        for (const std::string& drill : belief.drills)
            beliefs_by_drill[drill].push_back(belief.id);
    }
    for (const auto& [drill, ids] : beliefs_by_drill) {
        for (std::uint32_t seed = 1; seed <= seed_count(); ++seed) {
            const std::vector<Quiz> first = app::first_drill_round(cases_of_drill(drill), seed);
            ASSERT_TRUE(round_after(first, Student("nothing wrong"), seed).empty()) << drill << ' ' << seed;
            for (const std::string& id : ids) {
                const Student student(id);
                const auto is_missed = [&](const Quiz& quiz) { return student.answer(quiz) != quiz.correct; };
                ASSERT_TRUE(std::ranges::any_of(round_after(first, student, seed), is_missed))
                    << drill << ' ' << id << ' ' << seed;
            }
        }
    }
}

TEST(Misconceptions, each_loses_a_point_of_its_idea_in_the_exam_and_the_review_begins_with_it) {
    const render::Catalog& catalog = languages().get("en").catalog;
    for (std::uint32_t seed = 1; seed <= seed_count(); ++seed) {
        // Without a source, the exam has only its generated questions.
        const auto questions = app::exam_questions({}, {.number = seed, .edition = app::kExamEdition});
        for (const Belief& belief : beliefs()) {
            const auto names_belief = [&](const app::ExamQuestion& question) {
                if (question.idea != belief.idea) return false;
                const std::string given = Student(belief.id).answer(std::get<Quiz>(question.what));
                return given != question.correct_answer() &&
                       app::review_exam_answer(question, given, languages())
                           .by_language.at("en")
                           .reason.starts_with(catalog.get("misconception." + belief.id));
            };
            ASSERT_TRUE(std::ranges::any_of(questions, names_belief)) << belief.id << ' ' << seed;
        }
    }
}

// The students get every written question right, which is the best that they could do.
TEST(Misconceptions, either_of_the_two_classic_ones_fails_the_exam_and_a_correct_student_passes) {
    const auto source = std::get<app::ExamSource>(app::load_exam_source(assets()));
    for (std::uint32_t seed = 1; seed <= seed_count(); ++seed) {
        app::ExamTry exam{.number = seed, .edition = app::kExamEdition};
        const auto questions = app::exam_questions(source, exam);
        const auto result_of = [&](std::string_view belief) {
            for (const app::ExamQuestion& question : questions) {
                const auto* quiz = std::get_if<Quiz>(&question.what);
                exam.answers[question.id] = quiz != nullptr ? Student(belief).answer(*quiz) : question.correct_answer();
            }
            return app::mark_exam(questions, exam);
        };
        const app::ExamResult correct = result_of("nothing wrong");
        ASSERT_TRUE(correct.is_passed()) << seed;
        ASSERT_EQ(correct.total.right, questions.size()) << seed;
        for (const auto& [belief, idea] :
             {std::pair("longer_log_wins", "up-to-date"), std::pair("majority_is_commit", "old-terms")}) {
            const app::ExamResult result = result_of(belief);
            ASSERT_FALSE(result.is_passed()) << belief << ' ' << seed;
            ASSERT_THAT(result.failed_key_ideas, testing::ElementsAre(idea)) << seed;
            ASSERT_EQ(result.by_idea.at(idea).asked, 3U);
        }
    }
}

// An engine without the commit rule holds the misconception.
TEST(Misconceptions, majority_is_commit_changes_the_answer_to_each_written_question_on_old_terms) {
    lesson::Lesson situations = std::get<app::ExamSource>(app::load_exam_source(assets())).situations;
    std::erase_if(situations.chapters, [](const auto& chapter) { return !chapter.id.starts_with("old-terms-"); });
    ASSERT_EQ(situations.chapters.size(), 3U);
    const lesson::CompiledLesson correct = lesson::compile(situations);
    for (lesson::Chapter& chapter : situations.chapters)
        chapter.episodes.front().setup.config.options.disabled_rules.insert(raft::Rule::CommitOnlyCurrentTerm);
    const lesson::CompiledLesson mistaken = lesson::compile(situations);
    for (std::size_t i = 1; i < correct.steps.size(); i += 2)
        EXPECT_NE(mistaken.steps[i].question.value().correct, correct.steps[i].question.value().correct) << i;
}

TEST(Misconceptions, a_drill_offers_its_lesson_after_the_same_error_twice) {
    Interface ui({.page = "challenge=compare-logs"});
    std::map<std::string_view, int> errors;
    const auto answer_and_count = [&] {
        const std::string given = Student("longer_log_wins").answer(quiz_of(ui).quiz());
        const std::string_view misconception = app::misconception_behind(quiz_of(ui).quiz(), given);
        ui.click("choice_" + given);
        return given == quiz_of(ui).quiz().correct ? 0 : ++errors[misconception];
    };
    while (answer_and_count() < 2) {
        EXPECT_FALSE(ui.exists("drill_lesson"));
        ui.click("practice.next");
    }
    const std::size_t number = quiz_of(ui).number();
    ui.choose({"drill_lesson"});
    EXPECT_EQ(ui.course_item()->key(), "lesson=vote-refused");
    ui.apply(app::GoBack{});
    EXPECT_EQ(quiz_of(ui).number(), number);
}

TEST(Misconceptions, every_case_has_a_lesson_to_offer) {
    Interface ui({.page = "place=learn"});
    for (const std::string_view kind : lesson::kQuestionKinds) {
        for (const std::string& case_id : cases_of_drill(kind))
            EXPECT_NE(ui.program().course().lesson_about(app::idea_of_case(case_id)), nullptr) << case_id;
    }
}

TEST(Misconceptions, each_has_a_text_and_leads_to_an_answer_that_the_question_offers) {
    for (const std::string_view kind : lesson::kQuestionKinds) {
        for (const std::string& case_id : cases_of_drill(kind)) {
            for (const app::Misconception& row : app::misconceptions_of(case_id)) {
                EXPECT_TRUE(languages().get("en").catalog.contains("misconception." + std::string(row.id))) << row.id;
                for (std::uint64_t seed = 0; seed < 5; ++seed) {
                    const Quiz quiz = app::question_exposing(case_id, {row}, seed);
                    EXPECT_TRUE(app::is_offered(quiz, row.answer(quiz))) << case_id << ' ' << row.id;
                }
            }
        }
    }
}

TEST(Misconceptions, a_student_who_never_looks_at_terms_gets_no_tick_and_is_told_why) {
    Interface ui({.page = "challenge=accept-entries"});
    const app::CourseItem& item = *ui.course_item();
    std::vector<std::string> feedback;
    for (int i = 0; i < 12; ++i) {
        ui.click("choice_" + Student("prev_term_ignored").answer(quiz_of(ui).quiz()));
        feedback.push_back(ui.program().screen_reader_text());
        ui.click("practice.next");
    }
    EXPECT_FALSE(ui.program().course().is_done(item));
    EXPECT_THAT(feedback,
                testing::Contains(testing::StartsWith(
                    "Not quite. You answered: Yes. Your answer would be right if any entry at prevLogIndex")));
}

} // namespace
} // namespace app_tests::misconceptions
