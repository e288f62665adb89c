#include "app/play/lesson/lesson_text.h"

#include <algorithm>
#include <utility>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"

namespace app {
namespace {

using Kind = CardParagraph::Kind;

void add_paragraphs(CardBody& body, const lesson::Texts& texts, const CardLanguages& languages) {
    const std::string first = localized_text(texts, languages.first);
    if (first.empty()) return;
    body.paragraphs.push_back({.text = first});
    if (languages.second.empty()) return;
    std::string second = localized_text(texts, languages.second);
    // If the lesson lacks the second language, the text would be the same: show it once.
    if (second != first) body.paragraphs.push_back({.text = std::move(second), .kind = Kind::Translation});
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

// A question that was skipped gets its answer, without a judgement.
CardParagraph verdict_of(const QuestionContext& question, std::optional<std::size_t> chosen,
                         const render::Catalog& catalog, const CardLanguages& languages) {
    const auto bold = [](const std::string& text) { return "**" + text + "**"; };
    const std::size_t correct = question.compiled.question->correct;
    const std::string correct_name = choice_name(question, correct, catalog, languages);
    if (!chosen) return {bold(catalog.fill("lesson.outcome", {{"right", correct_name}}))};
    if (chosen == correct)
        return {bold(catalog.fill("lesson.outcome_right", {{"choice", correct_name}})), Kind::RightAnswer};
    const std::string chosen_name = choice_name(question, *chosen, catalog, languages);
    return {bold(catalog.fill("lesson.outcome_other", {{"choice", chosen_name}, {"right", correct_name}})),
            Kind::WrongAnswer};
}

// The verdict comes first. The explanation comes last, because its author wrote it to follow the text of the step.
void add_outcome(CardBody& body, const QuestionContext& question, std::optional<std::size_t> chosen,
                 const render::Catalog& catalog, const CardLanguages& languages) {
    body.paragraphs.insert(body.paragraphs.begin(), verdict_of(question, chosen, catalog, languages));
    add_paragraphs(body, question.definition.explanation, languages);
}

void add_choice(CardBody& body, const QuestionContext& question, std::size_t chosen, const render::Catalog& catalog,
                const CardLanguages& languages) {
    const std::string name = choice_name(question, chosen, catalog, languages);
    body.paragraphs.push_back(
        {.text = catalog.fill("lesson.you_said", {{"choice", name}}), .kind = Kind::PendingAnswer});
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
        add_outcome(body, question_at(lesson.lesson(), outcome->asked_at), outcome->chosen, catalog, languages);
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
    for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
        if (!lesson.steps[step].question) continue;
        const std::size_t decided_at = lesson.steps[step].question->decided_at;
        const QuestionContext question = question_at(lesson, step);
        bodies.push_back(question_body(question, catalog, languages));
        for (std::size_t choice = 0; choice < question.definition.choices.size(); ++choice) {
            // Until the question is decided, the card shows what the user chose.
            for (std::size_t pending = step; pending <= decided_at; ++pending) {
                CardBody waiting;
                // A step that decides its own question shows the question in place of its text.
                add_paragraphs(waiting, decided_at == step ? question.definition.text : lesson.step(pending).text,
                               languages);
                add_choice(waiting, question, choice, catalog, languages);
                bodies.push_back(std::move(waiting));
            }
            CardBody decided = bodies[decided_at];
            add_outcome(decided, question, choice, catalog, languages);
            bodies.push_back(std::move(decided));
        }
    }
    return bodies;
}

} // namespace app
