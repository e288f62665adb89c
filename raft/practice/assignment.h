// A lesson whose steps are tasks, a student's answers to it, and how they are marked.
#pragma once

#include <map>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "raft/file/text/problem.h"
#include "raft/lesson/lesson.h"
#include "raft/practice/quiz.h"

namespace practice {

// A task with all that its step and chapter say.
struct Exercise {
    std::string id;
    lesson::Task task; // never a ShippedTask
    lesson::Texts text;
    lesson::WorldSetup setup;
    lesson::Texts chapter_title;
};

struct Assignment {
    lesson::Texts title;
    bool is_homework = false; // each student has a variant, gets no feedback on questions, and hands in
    std::vector<Exercise> exercises;
    std::string fingerprint; // of the title and the exercises' ids; hand-ins name it
};

// Variants and hand-ins depend on this hash, so it must never change.
std::uint64_t hash_of_text(std::uint64_t hash, std::string_view text);

bool has_tasks(const lesson::Lesson& lesson);

// `shipped` has the exercises that the lesson may refer to by id. Every step must be a task.
std::variant<Assignment, file::Problem> assignment_of(const lesson::Lesson& lesson, std::span<const Exercise> shipped);

// Finds challenges that doing nothing solves, or that the explorer cannot solve at their par.
std::vector<lesson::Defect> defects_of(const Assignment& assignment);

// For a challenge, its moves (write_move), and then "name ID" if it has suspects. Otherwise one choice for each quiz.
using Answer = std::vector<std::string>;
using Answers = std::map<std::string, Answer, std::less<>>; // by exercise

std::string write_suspect(raft::Mistake mistake);

// Returns the form in which names are compared: letter case and spacing do not matter.
std::string normalized_student(std::string_view name);

// Returns the student's variant of an exercise; empty for a challenge.
std::vector<Quiz> quizzes_of(const Assignment& assignment, const Exercise& exercise, std::string_view student);

struct Mark {
    double score = 0;              // from 0 to 1
    bool has_illegal_move = false; // the score is then 0
    std::size_t move_count = 0;    // of a challenge
};

// Plays the answer again, and trusts nothing else.
Mark mark(const Assignment& assignment, const Exercise& exercise, std::string_view student, const Answer& answer);

} // namespace practice
