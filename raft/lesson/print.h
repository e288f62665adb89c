// Writes a lesson as plain text, step by step, for reading and printing.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "raft/lesson/compile.h"

namespace lesson::inline abi {

// The labels that do not come from the lesson itself. The defaults are English.
struct PrintLabels {
    std::string question = "Ask first: ";
    std::string choices = " ({choices})"; // after the question
    std::string misconception = "Often believed, and wrong: ";
    std::string answer = "Answer: ";
    std::string yes = "yes";
    std::string no = "no";
    std::string entry = "{node}’s entry {index}: {op}";
    std::string no_entry = "Entry {index} of {node}"; // if the log has no such entry
};

struct Answer {
    std::size_t asked_at = 0; // index of the step that asks the question
    std::size_t correct = 0;  // index of the correct choice
};

// Returns the answers that become known at the end of this step. Only a faulty lesson has more than one.
std::vector<Answer> answers_at(const CompiledLesson& compiled, std::size_t step);

// Returns the text of one choice of the question of step `i`.
std::string choice_text(const CompiledLesson& compiled, std::size_t i, std::size_t choice, const PrintLabels& labels,
                        std::string_view language);

// Numbers the steps from 1 across all chapters, as `shot --beat` does. As in the window, a question comes before
// the text of its step, and the answer after the text of the step that decides it.
std::string print(const CompiledLesson& compiled, std::string_view language, const PrintLabels& labels = {});

} // namespace lesson::inline abi
