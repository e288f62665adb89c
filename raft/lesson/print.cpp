#include "raft/lesson/print.h"

#include "raft/core/join.h"
#include "raft/file/text/command_text.h"

namespace lesson::inline abi {
namespace {

std::string replace_first(std::string text, std::string_view placeholder, const std::string& value) {
    const auto at = text.find(placeholder);
    return at == std::string::npos ? text : text.replace(at, placeholder.size(), value);
}

std::string entry_text(const Choice& choice, const std::string& node, const std::optional<raft::Command>& command,
                       const PrintLabels& labels) {
    const std::string& pattern = command ? labels.entry : labels.no_entry;
    const std::string name =
        replace_first(replace_first(pattern, "{node}", node), "{index}", std::to_string(choice.index));
    return command ? replace_first(name, "{op}", file::write_command(*command)) : name;
}

// A step begins with its right-aligned number and two blanks.
constexpr std::size_t kStepNumberWidth = 3;
constexpr std::size_t kIndent = kStepNumberWidth + 2;

std::string question_line(const CompiledLesson& compiled, std::size_t i, std::string_view language,
                          const PrintLabels& labels) {
    const Question& question = *compiled.step(i).question;
    std::vector<std::string> choices(question.choices.size());
    for (std::size_t choice = 0; choice < question.choices.size(); ++choice)
        choices[choice] = choice_text(compiled, i, choice, labels, language);
    return labels.question + strip_markup(question.text.in(language)) +
           replace_first(labels.choices, "{choices}", raft::join(choices, " / ")) + '\n';
}

std::string answer_line(const CompiledLesson& compiled, const Answer& answer, std::string_view language,
                        const PrintLabels& labels) {
    return labels.answer + choice_text(compiled, answer.asked_at, answer.correct, labels, language) + " — " +
           strip_markup(compiled.step(answer.asked_at).question->explanation.in(language)) + '\n';
}

} // namespace

std::vector<Answer> answers_at(const CompiledLesson& compiled, std::size_t step) {
    std::vector<Answer> answers;
    for (std::size_t i = 0; i <= step; ++i) {
        const std::optional<CompiledQuestion>& question = compiled.steps[i].question;
        if (question && question->decided_at == step) answers.push_back({.asked_at = i, .correct = question->correct});
    }
    return answers;
}

std::string choice_text(const CompiledLesson& compiled, std::size_t i, std::size_t choice, const PrintLabels& labels,
                        std::string_view language) {
    const Choice& selected = compiled.step(i).question->choices[choice];
    const sim::NodeNames& names = compiled.episodes[compiled.steps[i].episode].config.names;
    switch (selected.kind) {
        case Choice::Kind::Node: return names.of(selected.node);
        case Choice::Kind::Entry:
            return entry_text(selected, names.of(selected.node), compiled.steps[i].choice_commands[choice], labels);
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
        const std::string number = compiled.step(i).has_same_number ? "" : std::to_string(compiled.number_of(i));
        const std::string indent(kIndent, ' ');
        const std::size_t padding = number.size() < kStepNumberWidth ? kStepNumberWidth - number.size() : 0;
        text += std::string(padding, ' ') + number + "  ";
        if (compiled.step(i).question) text += question_line(compiled, i, language, labels) + indent;
        text += strip_markup(compiled.step(i).text.in(language)) + '\n';
        for (const Note* note : notes_of(lesson, compiled.step(i))) {
            text += indent + "[" + strip_markup(note->title.in(language)) + "]";
            text += (note->reason.empty() ? "" : " ") + strip_markup(note->reason.in(language)) + '\n';
        }
        for (const Answer& answer : answers_at(compiled, i))
            text += indent + answer_line(compiled, answer, language, labels);
    }
    return text;
}

} // namespace lesson::inline abi
