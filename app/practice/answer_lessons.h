// The lessons that "Show me" opens. Each plays the run that answers a question.
#pragma once

#include "app/framework/text/languages.h"
#include "raft/lesson/compile.h"
#include "raft/practice/leaderships.h"
#include "raft/practice/quiz.h"

namespace app {

// Shows the run with a step for each leader or rejection, in the log view. The last step has the `ending`, which
// answers the question that the run was played for.
lesson::CompiledLesson played_run_lesson(const practice::PlayedRun& run, practice::Quiz::Kind question,
                                         const lesson::Texts& ending, const Languages& languages);

// Plays the answer to a question. Requires its `run` (practice::run_of) or its Quiz::scenario.
lesson::CompiledLesson answer_lesson(const practice::Quiz& quiz, const std::optional<practice::PlayedRun>& run,
                                     const Languages& languages);

} // namespace app
