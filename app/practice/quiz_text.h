// The texts of questions, and the reasons for their answers. They may contain **bold** words.
#pragma once

#include <string>
#include <vector>

#include "raft/practice/quiz.h"
#include "render/catalog.h"

namespace app {

// For a question about a message: the state of the node and the message. Otherwise empty.
std::vector<std::string> quiz_facts(const practice::Quiz& quiz, const render::Catalog& catalog);
std::string quiz_question(const practice::Quiz& quiz, const render::Catalog& catalog);
// How to read the question's table.
std::string_view quiz_legend(const practice::Quiz& quiz, const render::Catalog& catalog);
// `choice` is one of the quiz's, or an answer that joins several.
std::string choice_text(const practice::Quiz& quiz, const std::string& choice, const render::Catalog& catalog);

// What decides the answer.
// `given` is the student's answer, if there is one.
std::string quiz_reason(const practice::Quiz& quiz, const render::Catalog& catalog, std::string_view given = {});
// The rule behind that reason, or the full answer. It may be empty, and may run the engine.
std::string quiz_details(const practice::Quiz& quiz, const render::Catalog& catalog);

} // namespace app
