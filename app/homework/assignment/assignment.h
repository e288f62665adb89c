// A lesson whose steps are tasks, a student's answers to it, and how they are marked.
#pragma once

#include <map>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "app/system/resumable.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/lesson.h"
#include "raft/practice/quiz.h"

namespace app {

// A task, with the text of its step and the world and title of its chapter.
struct Exercise {
    std::string id;
    lesson::Task task; // never a ShippedTask
    lesson::Texts text;
    lesson::WorldSetup setup;
    lesson::Texts chapter_title;
    int points = 1;
    // Only in homework: a hash of the id and of everything that decides a mark, but not of texts, points, or
    // the additional lines of code that a challenge accepts as answers.
    std::string digest = {};
};

struct Assignment {
    lesson::Texts title;
    bool is_homework = false; // each student gets a variant without feedback, and hands in the answers
    std::vector<Exercise> exercises;
    // Seeds the variants, and each hand-in repeats it. Unless the settings give it, it is a hash of the title and the
    // exercises' ids and cases.
    std::string fingerprint;
    lesson::HomeworkSettings settings = {};
    lesson::Texts instructions = {};
    std::string source = {}; // see lesson::Lesson::source

    // Without a stored identity, editing the file may change the fingerprint.
    bool has_stored_identity() const { return !settings.id.empty() || !settings.fingerprint.empty(); }
};

bool has_tasks(const lesson::Lesson& lesson);

// `shipped` has the exercises that the lesson may refer to by id. Every step must be a task.
std::variant<Assignment, file::Problem> assignment_of(const lesson::Lesson& lesson, std::span<const Exercise> shipped);

// Finds challenges that are solved from the start, or that the explorer cannot solve at their par.
std::vector<lesson::Defect> defects_of(const Assignment& assignment);

// For a challenge: "line N" if it has code, its moves (write_move), and "name ID" if it has suspects. Otherwise one
// choice for each quiz.
using Answer = std::vector<std::string>;
using Answers = std::map<std::string, Answer, std::less<>>; // by exercise

std::string write_suspect(raft::Mistake mistake);
// Lines count from 1. read_line returns nullopt unless the text names a line of the challenge's code.
std::string write_line(std::size_t line);
std::optional<std::size_t> read_line(const lesson::Challenge& challenge, std::string_view text);

// Returns the name as it seeds the variant, which ignores spacing and letter case. An assignment without an id ignores
// the case of ASCII letters only, so that it keeps its existing variants.
std::string variant_name(const Assignment& assignment, std::string_view student);

// Returns the student's variant of an exercise, after the student has started again `restarts` times; empty for a
// challenge. Restarts change only a task with cases, and never in homework.
std::vector<practice::Quiz> quizzes_of(const Assignment& assignment, const Exercise& exercise, std::string_view student,
                                       std::uint32_t restarts = 0);
Resumable<std::vector<practice::Quiz>> quizzes_in_steps(const Assignment& assignment, const Exercise& exercise,
                                                        std::string_view student, std::uint32_t restarts = 0);

} // namespace app
