// A class of any size, as Moodle would deliver it, for tests and benchmarks.
#pragma once

#include <fmt/format.h>

#include "app/homework/assignment/hand_in.h"
#include "app/system/file_system.h"
#include "app/system/zip.h"
#include "raft/practice/attempt.h"

namespace app_tests {

// The right answer. It runs the explorer for a challenge.
inline app::Answer right_answer(const app::Assignment& assignment, const app::Exercise& exercise,
                                std::string_view student) {
    app::Answer answer;
    for (const practice::Quiz& quiz : app::quizzes_of(assignment, exercise, student))
        answer.push_back(quiz.correct);
    const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what);
    if (challenge == nullptr) return answer;
    answer = practice::solve(practice::Attempt(*challenge, exercise.setup)).value().moves;
    if (!challenge->code.empty()) answer.insert(answer.begin(), app::write_line(challenge->wrong_line));
    for (const raft::Mistake suspect : challenge->suspects) {
        if (exercise.setup.config.options.mistakes.contains(suspect)) answer.push_back(app::write_suspect(suspect));
    }
    return answer;
}

// Takes the answers to challenges from `solved`, if it has them.
inline app::HandIn perfect_hand_in(const app::Assignment& assignment, const std::string& student,
                                   const app::Answers& solved = {}) {
    app::HandIn hand_in{student, assignment.fingerprint, solved};
    for (const app::Exercise& exercise : assignment.exercises) {
        hand_in.digests.push_back(exercise.digest);
        if (!solved.contains(exercise.id) || !std::holds_alternative<lesson::Challenge>(exercise.task.what))
            hand_in.answers[exercise.id] = right_answer(assignment, exercise, student);
    }
    return hand_in;
}

// Writes the zip file and the grading worksheet, and returns their paths. Students are numbered from 1. Every tenth
// hands in nothing, and every odd one leaves out the first task.
inline std::vector<std::string> write_sample_class(const app::Assignment& assignment, int size,
                                                   const std::filesystem::path& folder) {
    const app::Answers solved = perfect_hand_in(assignment, "").answers;
    app::ZipWriter archive;
    std::string worksheet = "Identifier,Full name,Grade,Maximum grade,Last modified (grade)\n";
    for (int student = 1; student <= size; ++student) {
        worksheet += fmt::format("Participant {0},Student {0},,100.00,-\n", student);
        if (student % 10 == 0) continue;
        app::HandIn hand_in = perfect_hand_in(assignment, fmt::format("Student {}", student), solved);
        if (student % 2 == 1) hand_in.answers.erase(assignment.exercises.front().id);
        archive.add(fmt::format("Student {0}_{0}_assignsubmission_file/answers.txt", student),
                    app::write_hand_in(hand_in));
    }
    std::vector paths{(folder / "moodle.zip").string(), (folder / "worksheet.csv").string()};
    app::write_whole_file(paths[0], archive.finish());
    app::write_whole_file(paths[1], worksheet);
    return paths;
}

} // namespace app_tests
