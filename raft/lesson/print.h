// Writes a lesson as plain text, step by step, for reading and printing.
#pragma once

#include <string>
#include <string_view>

#include "raft/lesson/compile.h"

namespace lesson {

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

// Returns the text of one choice of the question of step `i`.
std::string choice_text(const CompiledLesson& compiled, std::size_t i, std::size_t choice, const PrintLabels& labels,
                        std::string_view language);

// Numbers the steps from 1 across all chapters, as `shot --beat` does.
std::string print(const CompiledLesson& compiled, std::string_view language, const PrintLabels& labels = {});

} // namespace lesson
