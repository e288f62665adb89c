// Reads the translation files of lessons. lesson_json.h declares add_translation().
#include <algorithm>

#include "raft/file/text/field.h"
#include "raft/file/text/typed_text.h"
#include "raft/lesson/field_readers.h"
#include "raft/lesson/lesson_json.h"

namespace lesson::inline abi {
namespace {

using file::Field;
using file::Fields;

class TranslationReader {
  public:
    TranslationReader(Lesson& lesson, std::string language) : lesson_(lesson), language_(std::move(language)) {}

    void read(const Fields& fields) const {
        add(fields["title"], lesson_.title);
        add(fields["about"], lesson_.about);
        read_list(fields["misconceptions"], "no more texts than the lesson has", lesson_.misconceptions.size(),
                  [this](std::size_t i, const Field& text) { add(text, lesson_.misconceptions[i]); });
        read_by_id(fields["notes"], "note", [this](const std::string& id, const Field& field) {
            const auto note = std::ranges::find(lesson_.notes, id, &Note::id);
            if (note == lesson_.notes.end()) return false;
            const Fields texts(field);
            texts.allow_only({"title", "reason"});
            add(texts["title"], note->title);
            add(texts["reason"], note->reason);
            return true;
        });
        read_by_id(fields["chapters"], "chapter", [this](const std::string& id, const Field& field) {
            const auto chapter = std::ranges::find(lesson_.chapters, id, &Chapter::id);
            if (chapter == lesson_.chapters.end()) return false;
            read_chapter(field, *chapter);
            return true;
        });
    }

  private:
    void add(const Field& field, Texts& texts) const {
        if (field.present()) texts.add(language_, field.text("a text"));
    }

    // Reads an object whose keys are ids. `read_one` returns false if the lesson has no such id.
    template <class ReadOne>
    void read_by_id(const Field& field, std::string_view kind_name, const ReadOne& read_one) const {
        if (!field.present()) return;
        const Fields fields(field);
        const auto* members = std::get_if<file::JsonValue::Object>(&field.value()->value);
        if (members == nullptr) return;
        for (const file::JsonMember& member : *members) {
            if (read_one(normalize_id(member.key), fields[member.key])) continue;
            field.problem().add(field.path() + '.' + file::printable(member.key),
                                "unknown key, expected the id of a " + std::string(kind_name));
        }
    }

    // Reads a list of at most `max_count` texts, in order.
    template <class ReadOne>
    static void read_list(const Field& field, std::string_view expected, std::size_t max_count,
                          const ReadOne& read_one) {
        if (!field.present()) return;
        const std::size_t count = field.list("a list of texts").size();
        for (std::size_t i = 0; i < std::min(count, max_count); ++i)
            read_one(i, field.element(i));
        if (count > max_count) field.element(max_count).reject(expected);
    }

    void read_chapter(const Field& field, Chapter& chapter) const {
        const Fields fields(field);
        fields.allow_only({"title", "beats"});
        add(fields["title"], chapter.title);
        read_by_id(fields["beats"], "step of this chapter", [&](const std::string& id, const Field& step_field) {
            const auto step = std::ranges::find(chapter.steps, id, &Step::id);
            if (step == chapter.steps.end()) return false;
            read_step(step_field, *step);
            return true;
        });
    }

    void read_step(const Field& field, Step& step) const {
        const Fields fields(field);
        fields.allow_only({"text", "waits_for", "question", "why", "choices", "task"});
        add(fields["text"], step.text);
        add(fields["waits_for"], step.waits_for);
        if (const Field task = fields["task"]; task.present()) {
            if (step.task) {
                read_task(task, *step.task);
            } else {
                task.reject("nothing: this step has no task");
            }
        }
        for (const std::string_view key : {"question", "why", "choices"}) {
            if (!step.question && fields[key].present())
                return fields[key].reject("nothing: this step has no question");
        }
        if (!step.question) return;
        add(fields["question"], step.question->text);
        add(fields["why"], step.question->explanation);
        read_choices(fields["choices"], step.question->choices);
    }

    void read_task(const Field& field, Task& task) const {
        const Fields fields(field);
        fields.allow_only({"title", "hint", "why", "goals"});
        add(fields["title"], task.title);
        add(fields["hint"], task.hint);
        add(fields["why"], task.why);
        // The list "goals" translates the goals (or the milestones, if there are no goals), and then the violation.
        std::vector<Texts*> goals;
        if (auto* challenge = std::get_if<Challenge>(&task.what)) {
            for (Challenge::Goal& goal : challenge->goals.empty() ? challenge->milestones : challenge->goals)
                goals.push_back(&goal.text);
            if (!challenge->violation.empty()) goals.push_back(&challenge->violation);
        }
        read_list(fields["goals"], "no more texts than the task has goals", goals.size(),
                  [&](std::size_t i, const Field& text) { add(text, *goals[i]); });
    }

    // Reads the translations of those choices that are texts, in order.
    void read_choices(const Field& field, std::vector<Choice>& choices) const {
        std::vector<Choice*> text_choices;
        for (Choice& choice : choices) {
            if (choice.kind == Choice::Kind::Text) text_choices.push_back(&choice);
        }
        read_list(field, "no more texts than the question has", text_choices.size(),
                  [&](std::size_t i, const Field& text) { add(text, text_choices[i]->text); });
    }

    Lesson& lesson_;
    std::string language_;
};

} // namespace

std::optional<file::Problem> add_translation(Lesson& lesson, std::string_view json_text) {
    const auto parsed = file::parse_json(json_text);
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) return *problem;
    file::FirstProblem problem;
    const Fields fields(Field(&std::get<file::JsonValue>(parsed), "", problem));
    fields.allow_only({"raftarium", "language", "title", "about", "misconceptions", "notes", "chapters"});
    fields["raftarium"].integer(1, 1); // reports a problem unless the format is 1
    const std::string language = read_language(fields["language"]);
    if (std::ranges::find(lesson.languages, language) != lesson.languages.end()) {
        fields["language"].reject("a language that the lesson does not have yet");
    }
    Lesson translated = lesson;
    translated.languages.push_back(language);
    if (!problem.found()) TranslationReader(translated, language).read(fields);
    if (problem.found()) return *problem.get();
    lesson = std::move(translated);
    return std::nullopt;
}

} // namespace lesson::inline abi
