// The texts of questions, and the reasons for their answers. They may contain **bold** words.
#pragma once

#include <string>
#include <vector>

#include "raft/practice/quiz.h"
#include "render/scene/catalog.h"

namespace app {

// For a question about a message: the state of the node and the message. Otherwise empty.
std::vector<std::string> quiz_facts(const practice::Quiz& quiz, const render::Catalog& catalog);
std::string quiz_question(const practice::Quiz& quiz, const render::Catalog& catalog);
// How to read the question's table.
std::string_view quiz_legend(const practice::Quiz& quiz, const render::Catalog& catalog);
// Returns the label of one of the quiz's choices, or of an answer that combines several, such as "AC".
std::string choice_text(const practice::Quiz& quiz, const std::string& choice, const render::Catalog& catalog);

// Says what is wrong with the student's answer, such as the misconception that leads to it. The text is empty if the
// answer is right, or if quiz_reason() is all that can be said.
std::string error_text(const practice::Quiz& quiz, const std::string& given, const render::Catalog& catalog);

// The method for "Can these logs occur?", which the lesson possible-logs teaches. Other questions have none.
std::vector<std::string> quiz_checklist(const practice::Quiz& quiz, const render::Catalog& catalog);
// Names the item of that checklist that decides the answer, or returns an empty text.
std::string deciding_check_text(const practice::Quiz& quiz, const render::Catalog& catalog);

// Explains why the correct answer is correct.
// `given` is the student's answer, if there is one.
std::string quiz_reason(const practice::Quiz& quiz, const render::Catalog& catalog, std::string_view given = {});
// Returns the rule behind quiz_reason(), or the full solution, or an empty text. It may run the engine.
std::string quiz_details(const practice::Quiz& quiz, const render::Catalog& catalog);

} // namespace app
