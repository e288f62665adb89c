// The table of logs that a question shows, before and after its answer.
#pragma once

#include "raft/practice/quiz.h"
#include "render/logs/term_table.h"

namespace app {

render::TermTable table_of(const practice::Logs& logs);
// Adds, to the row of each node that could win an election, the nodes that would vote for it.
void add_voters(render::TermTable& table, const practice::Logs& logs);

// The logs that a question is about, without anything that answers it.
render::TermTable table_of(const practice::Quiz& quiz);
// Also highlights the entries that decide the answer, and shows the result of the node's step.
render::TermTable answered_table_of(const practice::Quiz& quiz);

// The table, the facts and the question in one line, where no picture can be shown.
std::string question_as_text(const practice::Quiz& quiz, const render::Catalog& catalog);

} // namespace app
