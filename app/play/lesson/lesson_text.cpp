#include "app/play/lesson/lesson_text.h"

#include <algorithm>
#include <utility>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

void add_paragraphs(CardBody& body, const lesson::Texts& texts, const CardLanguages& languages) {
    const std::string first = localized_text(texts, languages.first);
    if (first.empty()) return;
    body.paragraphs.push_back({.text = first});
    if (languages.second.empty()) return;
    std::string second = localized_text(texts, languages.second);
    // If the lesson lacks the second language, the text would be the same: show it once.
    if (second != first) body.paragraphs.push_back({.text = std::move(second), .muted = true});
}

// A question with its compiled step, which holds the log entries that the user chooses from.
struct QuestionContext {
    const lesson::Question& definition;
    const lesson::CompiledStep& compiled;
};

QuestionContext question_at(const lesson::CompiledLesson& lesson, std::size_t step) {
    return {*lesson.step(step).question, lesson.steps[step]};
}

std::string name_of_entry(const lesson::Choice& choice, const std::optional<raft::Command>& command,
                          const render::Catalog& catalog) {
    const std::string index = std::to_string(choice.index);
    const std::string node = node_name(choice.node, catalog);
    if (!command) return catalog.fill("facts.entry_n", {{"index", index}, {"node", node}});
    return catalog.fill("lesson.entry",
                        {{"node", node}, {"index", index}, {"op", command_text(*command, catalog.names())}});
}

std::string choice_name(const QuestionContext& question, std::size_t number, const render::Catalog& catalog,
                        const CardLanguages& languages) {
    const lesson::Choice& choice = question.definition.choices[number];
    switch (choice.kind) {
        case lesson::Choice::Kind::Node: return node_name(choice.node, catalog);
        case lesson::Choice::Kind::Entry:
            return name_of_entry(choice, question.compiled.choice_commands[number], catalog);
        case lesson::Choice::Kind::Yes: return std::string(catalog.get("lesson.yes"));
        case lesson::Choice::Kind::No: return std::string(catalog.get("lesson.no"));
        case lesson::Choice::Kind::Text: break;
    }
    return localized_text(choice.text, languages.first);
}

CardBody question_body(const QuestionContext& question, const render::Catalog& catalog,
                       const CardLanguages& languages) {
    CardBody body;
    add_paragraphs(body, question.definition.text, languages);
    for (std::size_t i = 0; i < question.definition.choices.size(); ++i) {
        const lesson::Choice& choice = question.definition.choices[i];
        body.choices.push_back(choice_name(question, i, catalog, languages));
        const bool on_stage = choice.kind == lesson::Choice::Kind::Node || choice.kind == lesson::Choice::Kind::Entry;
        body.has_stage_choices = body.has_stage_choices || on_stage;
    }
    return body;
}

std::string answer_outcome_text(const QuestionContext& question, std::optional<std::size_t> chosen, std::size_t correct,
                                const render::Catalog& catalog, const CardLanguages& languages) {
    const std::string correct_name = choice_name(question, correct, catalog, languages);
    if (!chosen) return catalog.fill("lesson.outcome", {{"right", correct_name}});
    const std::string chosen_name = choice_name(question, *chosen, catalog, languages);
    if (chosen == correct) return catalog.fill("lesson.outcome_right", {{"choice", chosen_name}});
    return catalog.fill("lesson.outcome_other", {{"choice", chosen_name}, {"right", correct_name}});
}

// Adds the question's explanation, and begins its first paragraph with the outcome in bold.
void add_outcome(CardBody& body, const QuestionContext& question, std::optional<std::size_t> chosen,
                 std::size_t correct, const render::Catalog& catalog, const CardLanguages& languages) {
    const std::string outcome = answer_outcome_text(question, chosen, correct, catalog, languages);
    const std::size_t index = body.paragraphs.size();
    add_paragraphs(body, question.definition.explanation, languages);
    if (body.paragraphs.size() == index) body.paragraphs.emplace_back();
    std::string& explanation = body.paragraphs[index].text;
    // Chinese has no space between sentences.
    const bool needs_space = !outcome.ends_with("。") && !render::is_chinese(render::first_character(explanation).code);
    explanation = "**" + outcome + "**" + (needs_space ? " " : "") + explanation;
}

void add_choice(CardBody& body, const QuestionContext& question, std::size_t chosen, const render::Catalog& catalog,
                const CardLanguages& languages) {
    const std::string name = choice_name(question, chosen, catalog, languages);
    body.paragraphs.push_back({.text = catalog.fill("lesson.you_said", {{"choice", name}}), .small = true});
}

// The choice with the longest name, other than `excluded`.
std::size_t longest_choice(const QuestionContext& question, std::optional<std::size_t> excluded,
                           const render::Catalog& catalog, const CardLanguages& languages) {
    const std::size_t choices = question.definition.choices.size();
    const bool skips_first = excluded == 0U && choices > 1;
    std::size_t longest = skips_first ? 1 : 0;
    const auto length = [&](std::size_t choice) { return choice_name(question, choice, catalog, languages).size(); };
    for (std::size_t i = 0; i < choices; ++i) {
        if (i != excluded && length(i) > length(longest)) longest = i;
    }
    return longest;
}

} // namespace

CardLanguages card_languages(const Languages& languages, const lesson::Lesson& lesson, std::string_view first,
                             bool both) {
    CardLanguages result{std::string(first), {}};
    if (!both) return result;
    const Language* next = &languages.next_after(first);
    while (next->code != first && std::ranges::find(lesson.languages, next->code) == lesson.languages.end())
        next = &languages.next_after(next->code);
    if (next->code != first) result.second = next->code;
    return result;
}

CardBody body_of(const LessonPlayer& lesson, const render::Catalog& catalog, const CardLanguages& languages) {
    if (lesson.phase() == LessonPlayer::Phase::Asking) {
        return question_body(question_at(lesson.lesson(), lesson.step()), catalog, languages);
    }
    CardBody body;
    // While the outcome is pending, keep showing the question, because the step's text gives away the answer.
    add_paragraphs(body, lesson.expects_answer() ? lesson.content().question->text : lesson.content().text, languages);
    if (const auto choice = lesson.pending_choice()) {
        add_choice(body, question_at(lesson.lesson(), choice->asked_at), choice->chosen, catalog, languages);
    }
    if (const auto outcome = lesson.outcome()) {
        add_outcome(body, question_at(lesson.lesson(), outcome->asked_at), outcome->chosen, outcome->correct, catalog,
                    languages);
    }
    return body;
}

std::string card_text(const LessonPlayer& lesson, const render::Catalog& catalog, const CardLanguages& languages) {
    std::string all;
    for (const CardParagraph& paragraph : body_of(lesson, catalog, languages).paragraphs)
        all += paragraph.text + " ";
    return all;
}

std::vector<CardBody> all_bodies(const lesson::CompiledLesson& lesson, const render::Catalog& catalog,
                                 const CardLanguages& languages) {
    std::vector<CardBody> bodies;
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        CardBody body;
        add_paragraphs(body, lesson.step(step).text, languages);
        bodies.push_back(std::move(body));
    }
    // The outcome of a question appears below the text of the step that decides it.
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        const auto& compiled_question = lesson.steps[step].question;
        if (!compiled_question) continue;
        const QuestionContext question = question_at(lesson, step);
        bodies.push_back(question_body(question, catalog, languages));
        CardBody decided = bodies[compiled_question->decided_at];
        add_outcome(decided, question, longest_choice(question, compiled_question->correct, catalog, languages),
                    compiled_question->correct, catalog, languages);
        bodies.push_back(std::move(decided));
        // Until that step, the card shows what the user chose.
        const std::size_t longest = longest_choice(question, std::nullopt, catalog, languages);
        for (std::size_t pending = step; pending <= compiled_question->decided_at; ++pending) {
            CardBody waiting = bodies[pending];
            if (pending == compiled_question->decided_at && pending == step) {
                // A step that decides its own question shows the question in place of its text.
                waiting = {};
                add_paragraphs(waiting, question.definition.text, languages);
            }
            add_choice(waiting, question, longest, catalog, languages);
            bodies.push_back(std::move(waiting));
        }
    }
    return bodies;
}

} // namespace app
