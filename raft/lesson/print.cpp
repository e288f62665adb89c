#include "raft/lesson/print.h"

#include "raft/file/text/command_text.h"

namespace lesson {
namespace {

std::string replace_first(std::string text, std::string_view placeholder, const std::string& value) {
    const auto at = text.find(placeholder);
    return at == std::string::npos ? text : text.replace(at, placeholder.size(), value);
}

std::string entry_text(const Choice& choice, const std::optional<raft::Command>& command, const PrintLabels& labels) {
    const std::string node(1, raft::name_of(choice.node));
    const std::string& pattern = command ? labels.entry : labels.no_entry;
    const std::string name =
        replace_first(replace_first(pattern, "{node}", node), "{index}", std::to_string(choice.index));
    return command ? replace_first(name, "{op}", file::write_command(*command)) : name;
}

std::string print_question(const CompiledLesson& compiled, std::size_t i, std::string_view language,
                           const PrintLabels& labels) {
    const Question& question = *compiled.step(i).question;
    const CompiledStep& step = compiled.steps[i];
    std::string choices;
    for (std::size_t choice = 0; choice < question.choices.size(); ++choice)
        choices += (choice == 0 ? "" : " / ") + choice_text(compiled, i, choice, labels, language);
    std::string text = "     " + labels.question + strip_markup(question.text.in(language)) +
                       replace_first(labels.choices, "{choices}", choices) + '\n';
    if (!step.question) return text; // the lesson has a defect: no step decides the question
    return text + "     " + labels.answer + choice_text(compiled, i, step.question->correct, labels, language) + " — " +
           strip_markup(question.explanation.in(language)) + '\n';
}

} // namespace

std::string choice_text(const CompiledLesson& compiled, std::size_t i, std::size_t choice, const PrintLabels& labels,
                        std::string_view language) {
    const Choice& selected = compiled.step(i).question->choices[choice];
    switch (selected.kind) {
        case Choice::Kind::Node: return std::string(1, raft::name_of(selected.node));
        case Choice::Kind::Entry: return entry_text(selected, compiled.steps[i].choice_commands[choice], labels);
        case Choice::Kind::Yes: return labels.yes;
        case Choice::Kind::No: return labels.no;
        case Choice::Kind::Text: return strip_markup(selected.text.in(language));
    }
    return {};
}

std::string print(const CompiledLesson& compiled, std::string_view language, const PrintLabels& labels) {
    const Lesson& lesson = compiled.lesson;
    std::string text = strip_markup(lesson.title.in(language)) + '\n';
    if (!lesson.about.empty()) text += strip_markup(lesson.about.in(language)) + '\n';
    for (const Texts& misconception : lesson.misconceptions)
        text += labels.misconception + strip_markup(misconception.in(language)) + '\n';
    for (std::size_t i = 0; i < compiled.steps.size(); ++i) {
        const CompiledStep& step = compiled.steps[i];
        if (step.index_in_chapter == 0) {
            text += '\n' + std::to_string(step.chapter + 1) + ". " +
                    strip_markup(compiled.chapter_of(i).title.in(language)) + "\n\n";
        }
        const std::string number = std::to_string(i + 1);
        text += std::string(number.size() < 3 ? 3 - number.size() : 0, ' ') + number + "  " +
                strip_markup(compiled.step(i).text.in(language)) + '\n';
        if (compiled.step(i).question) text += print_question(compiled, i, language, labels);
    }
    return text;
}

} // namespace lesson
