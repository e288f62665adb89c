// Exports a lesson as a web page, with the text and picture of each step. The page needs no script, so it can be
// printed, read aloud and indexed.
#pragma once

#include <string>

#include "app/text/languages.h"
#include "raft/lesson/compile.h"
#include "raft/lesson/print.h"

namespace app {

// Returns the labels of a printed lesson in this language.
lesson::PrintLabels print_labels(const Language& language);

// `program` is the URL of this lesson in the program, such as "index.html#lesson=timing", and is used for a link at
// each step. If it is empty, there are no links.
std::string lesson_page(const lesson::CompiledLesson& lesson, const Language& language,
                        const std::string& program = {});

} // namespace app
