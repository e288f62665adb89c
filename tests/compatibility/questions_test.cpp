// Marking derives a student's questions again, so a stored assignment must keep them.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>

#include "app/framework/lesson_library.h"
#include "app/practice/assignment_files.h"
#include "raft/practice/question_cases.h"
#include "tests/compatibility/stored.h"
#include "tests/golden.h"

namespace {

std::string situation_of(const practice::Quiz& quiz) {
    std::string text;
    for (const practice::LogRow& row : quiz.logs)
        text += practice::write_logs({row}) + " / ";
    if (!quiz.is_about_message()) return text + raft::name_of(quiz.leader) + raft::name_of(quiz.follower);
    const raft::Node& node = quiz.node;
    text = fmt::format("{} @{}, commit {}, from {} @{}", practice::write_terms(practice::terms_of(node.log)),
                       node.current_term, node.commit_index, raft::name_of(quiz.message.from), quiz.message.term);
    if (const auto* vote = std::get_if<raft::RequestVote>(&quiz.message.body))
        return text + fmt::format(", last {} of {}", vote->last_log_index, vote->last_log_term);
    if (const auto sent = raft::entries_sent_by(quiz.message.body))
        return text + fmt::format(", after {} of {} to {}", sent->prev_index, sent->prev_term, sent->last_index());
    text += ", match";
    for (raft::NodeId id = 0; id < node.options.nodes; ++id)
        text += fmt::format(" {}", quiz.after.match_index[id]);
    return text;
}

std::string questions_in(const std::filesystem::path& file) {
    const lesson::Lesson lesson = std::get<app::LoadedLesson>(app::load_lesson(file.string())).lesson;
    const auto assignment = std::get<app::Assignment>(app::load_assignment(lesson, tests::source_folder() / "assets"));
    std::string text;
    for (const char* student : {"1", "2", "3"}) {
        for (const app::Exercise& exercise : assignment.exercises) {
            for (const practice::Quiz& quiz : app::quizzes_of(assignment, exercise, student))
                text += fmt::format("{} {} {}: {}: {}\n", student, exercise.id, quiz.case_id, situation_of(quiz),
                                    quiz.correct);
        }
    }
    return text;
}

TEST(Stored, assignments_have_every_case_and_keep_their_questions) {
    std::string all;
    for (const std::filesystem::path& folder : stored::folders()) {
        if (stored::text_of(folder / "assignment.json").find("\"cases\"") == std::string::npos) continue;
        const std::filesystem::path table = folder / "questions.txt";
        const std::string questions = questions_in(folder / "assignment.json");
        if (!exists(table) && std::getenv("RAFTARIUM_WRITE_GOLDENS") != nullptr) std::ofstream(table) << questions;
        const std::string expected = stored::text_of(table);
        EXPECT_TRUE(expected == questions) << table << '\n' << golden::difference(expected, questions);
        all += expected;
    }
    for (std::size_t kind = 0; kind < lesson::kQuestionKinds.size(); ++kind) {
        for (const std::string_view id : practice::cases_of(static_cast<lesson::QuestionKind>(kind)))
            EXPECT_NE(all.find(fmt::format(" {}:", id)), std::string::npos) << "add " << id << " in a new folder";
    }
}

} // namespace
