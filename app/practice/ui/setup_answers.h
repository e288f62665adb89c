// The questions that exams ask about logs, on the set-up screen. Each answer is folded until the user asks for it.
#pragma once

#include "app/practice/ui/setup_view.h"

namespace app {

// Requires an editor that is_readable().
void draw_setup_answers(const PageContext& context, const SetupEditor& editor, SetupView& view);

// Returns the main sentences of an answer. They may contain **bold** words.
std::string setup_answer_text(const SetupEditor& editor, LogsQuestion question, const render::Catalog& catalog);

} // namespace app
