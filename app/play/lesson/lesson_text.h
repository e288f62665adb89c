// The text of a lesson's card at one step, in one or two languages.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/framework/text/languages.h"
#include "app/play/lesson/lesson_player.h"

namespace app {

// The codes of the languages that the card shows.
struct CardLanguages {
    std::string first;
    std::string second; // empty: only one language

    friend bool operator==(const CardLanguages&, const CardLanguages&) = default;
};

// If `both` is set, adds the next language that the lesson is available in.
CardLanguages card_languages(const Languages& languages, const lesson::Lesson& lesson, std::string_view first,
                             bool both);

struct CardParagraph {
    enum class Kind {
        Text,
        Translation,   // the paragraph before it, in the second language
        PendingAnswer, // what the user chose, until the run decides the question
        RightAnswer,   // the verdict on the user's choice
        WrongAnswer,
    };
    std::string text; // **double stars** mark bold text
    Kind kind = Kind::Text;
};

struct CardBody {
    std::vector<CardParagraph> paragraphs;
    std::vector<std::string> choices; // one button each, below the paragraphs
    bool has_stage_choices = false;   // some choices can also be clicked on the stage
};

// The text that the card shows now.
CardBody body_of(const LessonPlayer& lesson, const render::Catalog& catalog, const CardLanguages& languages);

// Returns all paragraphs as one text, to compute the reading time.
std::string card_text(const LessonPlayer& lesson, const render::Catalog& catalog, const CardLanguages& languages);

// Returns every text that the card can show at any step, to find the largest.
std::vector<CardBody> all_bodies(const lesson::CompiledLesson& lesson, const render::Catalog& catalog,
                                 const CardLanguages& languages);

} // namespace app
