#include "raft/lesson/lesson_json.h"

#include <algorithm>

#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/format.h"
#include "raft/file/scenario/input_json.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/field.h"
#include "raft/file/text/typed_text.h"
#include "raft/lesson/condition_json.h"
#include "raft/lesson/field_readers.h"
#include "raft/lesson/task_json.h"

namespace lesson::inline abi {
namespace {

using file::Field;
using file::Fields;
using file::FirstProblem;

constexpr std::array<Keyword<Choice::Kind>, 2> kAnswers{{{"yes", Choice::Kind::Yes}, {"no", Choice::Kind::No}}};

// The parts of the lesson that are needed to read a step.
struct StepContext {
    const PartNames& parts;
    const std::vector<std::string>& languages;
    const std::vector<Note>& notes;
    int nodes;
    sim::Timing& current_timing; // the timing before the step; read_step updates it
    bool& lesson_has_log_view;   // a step can set it
};

// An object whose members can be read independently of each other, so that a problem in one does not hide those in the
// others.
class IndependentFields {
  public:
    IndependentFields(const Field& object, std::initializer_list<std::string_view> keys) : fields_(begin_part(object)) {
        is_object_ = !object.problem().found();
        fields_.allow_only(keys);
    }

    // If the value is not an object at all, its missing members are not worth naming.
    Field operator[](std::string_view key) const { return is_object_ ? begin_part(fields_[key]) : fields_[key]; }

  private:
    static Field begin_part(const Field& field) {
        field.problem().end_part();
        return field;
    }

    Fields fields_;
    bool is_object_ = false;
};

// Reads the id of a chapter, a step or a note.
std::string read_id(const Field& field) {
    constexpr std::string_view kExpected = "a name such as \"first-election\"";
    std::string id = normalize_id(field.text(kExpected));
    if (id.empty()) field.reject(kExpected);
    return id;
}

Choice read_choice(const Field& field, const StepContext& context) {
    const Fields fields(field);
    fields.allow_only({"node", "entry", "answer", "text", "right_when"});
    Choice choice;
    if (fields["node"].present()) {
        choice.kind = Choice::Kind::Node;
        choice.node = fields["node"].node(context.nodes);
    } else if (fields["entry"].present()) {
        const Fields entry(fields["entry"]);
        entry.allow_only({"node", "index"});
        choice.kind = Choice::Kind::Entry;
        choice.node = entry["node"].node(context.nodes);
        choice.index = static_cast<raft::Index>(entry["index"].integer(1, 1'000'000));
    } else if (fields["answer"].present()) {
        choice.kind = read_keyword(fields["answer"], kAnswers);
    } else {
        choice.text = read_texts(fields["text"], context.languages);
    }
    choice.correct_when = read_condition(fields["right_when"], context.nodes);
    return choice;
}

Question read_question(const Field& field, const StepContext& context, const std::string& step_id) {
    const IndependentFields fields(field, {"question", "choices", "decided_at", "why"});
    Question question;
    question.text = read_texts(fields["question"], context.languages);
    const Field choices = fields["choices"];
    for_each_element(choices, "a list of choices",
                     [&](const Field& choice) { question.choices.push_back(read_choice(choice, context)); });
    if (question.choices.size() < 2) choices.reject("a list of at least two choices");
    question.decided_at = fields["decided_at"].present() ? read_id(fields["decided_at"]) : step_id;
    question.explanation = read_texts(fields["why"], context.languages);
    return question;
}

// Reads a time in ms, or { "when": condition, "then": ms, "within": ms }.
Until read_until(const Field& field, int nodes) {
    Until until;
    if (field.present() && file::number_in(*field.value())) {
        until.time = field.time(0, kMaxStepDuration);
        return until;
    }
    if (field.present() && !std::holds_alternative<file::JsonValue::Object>(field.value()->value))
        field.reject(R"(a number of ms, or an object with "when")");
    const Fields fields(field);
    fields.allow_only({"when", "then", "within"});
    until.condition = read_condition(fields["when"], nodes);
    if (fields["then"].present()) until.extra_time = fields["then"].time(0, kMaxStepDuration);
    if (fields["within"].present()) until.within = fields["within"].time(sim::kMillisecond, kMaxStepDuration);
    return until;
}

// Reads the names of parts to show or to hide.
std::vector<std::string> read_parts(const Field& field, const PartNames& parts) {
    std::vector<std::string> names;
    for_each_element(field, "a list of parts of the window",
                     [&](const Field& name) { names.push_back(read_name(name, parts.to_hide)); });
    return names;
}

Subject read_subject(const Field& field, int nodes) {
    constexpr std::string_view kExpected = "nodes such as \"AB\", or a command such as \"SET 5\"";
    Subject subject;
    for_each_element(field, "a list of nodes and commands", [&](const Field& item) {
        if (const std::optional<raft::Command> command = file::parse_typed_command(item.text(kExpected))) {
            subject.commands.push_back(*command);
        } else {
            subject.groups.push_back(read_group(item, nodes));
        }
    });
    return subject;
}

Marks read_marks(const Field& field) {
    constexpr std::array<Keyword<bool Marks::*>, 4> kMarks{{{"votes", &Marks::votes},
                                                            {"replica_count", &Marks::replica_count},
                                                            {"commit_index", &Marks::commit_index},
                                                            {"match_index", &Marks::match_index}}};
    Marks marks;
    for_each_element(field, "a list of marks", [&](const Field& name) {
        bool Marks::*const mark = read_keyword(name, kMarks);
        marks.*mark = true;
    });
    return marks;
}

std::string read_kept_label(const Field& field) {
    constexpr std::string_view kExpected = "a short label such as \"(a)\"";
    const std::string& label = field.text(kExpected);
    if (label.empty() || label.size() > kMaxKeptLabelBytes) field.reject(kExpected);
    return label;
}

// Reads a list of ids, each of which must be that of one of the notes.
std::vector<std::string> read_note_ids(const Field& field, const std::vector<Note>& notes, std::string_view expected) {
    std::vector<std::string> ids;
    for_each_element(field, "a list of the ids of notes", [&](const Field& id) {
        ids.push_back(read_id(id));
        if (std::ranges::count(notes, ids.back(), &Note::id) == 0) id.reject(expected);
    });
    return ids;
}

Step read_step(const Field& field, const StepContext& context, bool dims_by_default) {
    const IndependentFields fields(
        field, {"id",     "world",  "text",      "point",   "dim_rest", "log_view", "camera", "speed",
                "inputs", "until",  "waits_for", "goes_on", "show",     "hide",     "expect", "ask",
                "task",   "points", "subject",   "marks",   "keep_as",  "open",     "notes",  "same_number"});
    Step step;
    if (fields["id"].present()) step.id = read_id(fields["id"]);
    if (fields["task"].present()) step.task = read_task(fields["task"], context.nodes, context.languages);
    if (fields["points"].present()) step.points = static_cast<int>(fields["points"].integer(0, kMaxPoints));
    if (!step.task || fields["text"].present()) step.text = read_texts(fields["text"], context.languages);
    for_each_element(fields["point"], "a list of pointers", [&](const Field& pointer) {
        step.pointers.push_back(read_pointer(pointer, context.nodes, context.parts));
    });
    step.dim_rest = fields["dim_rest"].present() ? fields["dim_rest"].boolean() : dims_by_default;
    if (fields["subject"].present()) step.subject = read_subject(fields["subject"], context.nodes);
    if (fields["marks"].present()) step.marks = read_marks(fields["marks"]);
    if (fields["keep_as"].present()) step.keep_as = read_kept_label(fields["keep_as"]);
    if (fields["open"].present()) step.open = read_message_pattern(fields["open"], context.nodes);
    step.notes = read_note_ids(fields["notes"], context.notes, "the id of one of the lesson's notes");
    if (fields["same_number"].present()) step.has_same_number = fields["same_number"].boolean();
    if (fields["camera"].present()) step.camera = read_group(fields["camera"], context.nodes);
    if (fields["log_view"].present() && fields["log_view"].boolean()) {
        context.lesson_has_log_view = true; // a lesson keeps one layout
        step.camera.reset();                // the table is an overview
    }
    if (fields["speed"].present()) step.speed = fields["speed"].integer(1, 4000);
    step.inputs = file::read_relative_inputs(fields["inputs"], context.nodes, context.current_timing);
    if (fields["until"].present()) step.until = read_until(fields["until"], context.nodes);
    if (fields["waits_for"].present()) step.waits_for = read_texts(fields["waits_for"], context.languages);
    if (fields["goes_on"].present()) step.auto_advance = fields["goes_on"].boolean();
    step.show = read_parts(fields["show"], context.parts);
    step.hide = read_parts(fields["hide"], context.parts);
    for_each_element(fields["expect"], "a list of conditions",
                     [&](const Field& claim) { step.expect.push_back(read_condition(claim, context.nodes)); });
    if (fields["ask"].present()) step.question = read_question(fields["ask"], context, step.id);
    return step;
}

// Reads language codes: "en", "zh", "pt-br".
void read_languages(const Field& field, std::vector<std::string>& languages) {
    const std::size_t count = field.list("a list of languages such as [\"en\", \"zh\"]").size();
    if (count == 0) field.reject("a list of at least one language");
    for (std::size_t i = 0; i < count; ++i) {
        const std::string language = read_language(field.element(i));
        if (std::ranges::find(languages, language) != languages.end()) field.element(i).reject("each language once");
        languages.push_back(language);
    }
}

WorldSetup read_world_setup(const Field& field, sim::Timing& current_timing) {
    const Fields fields(field);
    fields.allow_only({"nodes", "seed", "timing", "replicate", "snapshot_every", "snapshot_parts", "rules_off",
                       "mistakes", "additions", "members", "spare_servers", "pace", "disks", "leader", "commit_index",
                       "inputs", "begin"});
    WorldSetup setup;
    setup.config = file::read_config(fields);
    // If the cluster is unknown, the steps may name any node.
    if (field.problem().found()) setup.config.options.nodes = raft::kMaxNodes;
    current_timing = setup.config.timing;
    setup.inputs = file::read_inputs(fields["inputs"].with_names(setup.config.names), setup.config.options.nodes,
                                     current_timing, file::kLessonFormat);
    if (fields["begin"].present())
        setup.begin = read_until(fields["begin"].with_names(setup.config.names), setup.config.options.nodes);
    return setup;
}

// Checks that ids are unique.
class UniqueIds {
  public:
    void add(const Field& field, const std::string& id) {
        if (id.empty()) return;
        field.problem().end_part();
        const auto first = std::ranges::find(used_, id, &UsedId::id);
        if (first != used_.end()) field.reject("a unique name: " + first->path + " already has it");
        used_.push_back({id, field.path()});
    }

    // Returns an id such as "step-3" for a part that has none. Call it after all ids of the file have been added.
    std::string make(std::string_view kind, std::size_t number) {
        std::string id = std::string(kind) + '-' + std::to_string(number);
        while (std::ranges::find(used_, id, &UsedId::id) != used_.end())
            id += "-b";
        used_.push_back({id, {}});
        return id;
    }

  private:
    struct UsedId {
        std::string id;
        std::string path;
    };
    std::vector<UsedId> used_;
};

void read_notes(const Field& field, Lesson& lesson) {
    UniqueIds ids;
    for_each_element(field, "a list of notes", [&](const Field& element) {
        const Fields fields(element);
        fields.allow_only({"id", "title", "reason", "follows_from"});
        Note note;
        note.id = read_id(fields["id"]);
        note.title = read_texts(fields["title"], lesson.languages);
        if (fields["reason"].present()) note.reason = read_texts(fields["reason"], lesson.languages);
        note.follows_from = read_note_ids(fields["follows_from"], lesson.notes, "the id of an earlier note");
        lesson.notes.push_back(std::move(note));
        ids.add(fields["id"], lesson.notes.back().id);
    });
    if (lesson.notes.size() > kMaxNotes) field.reject("at most " + std::to_string(kMaxNotes) + " notes");
}

// `lesson` has its languages and notes already.
Chapter read_chapter(const Field& field, Lesson& lesson, const PartNames& part_names, bool dims_by_default,
                     UniqueIds& step_ids) {
    const IndependentFields fields(field, {"id", "title", "world", "hide", "beats"});
    Chapter chapter;
    if (fields["id"].present()) chapter.id = read_id(fields["id"]);
    chapter.title = read_texts(fields["title"], lesson.languages);
    for (std::string& name : read_parts(fields["hide"], part_names))
        chapter.hidden.insert(std::move(name));

    sim::Timing current_timing;
    chapter.episodes.push_back({read_world_setup(fields["world"], current_timing), 0});
    const Field steps = fields["beats"];
    const std::size_t count = steps.list("a list of steps").size();
    if (count == 0) steps.reject("at least one step");
    for (std::size_t i = 0; i < count && !field.problem().found(); ++i) {
        const Field step = steps.element(i);
        const Fields step_fields(step);
        if (field.problem().found()) {
            field.problem().end_part();
            continue;
        }
        if (const Field world = step_fields["world"]; world.present()) {
            if (i == 0) world.problem().add(world.path(), "is in a chapter's first step, expected it in the chapter");
            chapter.episodes.push_back({read_world_setup(world, current_timing), i});
        }
        const sim::Config& config = chapter.episodes.back().setup.config;
        chapter.steps.push_back(read_step(
            step.with_names(config.names),
            {part_names, lesson.languages, lesson.notes, config.options.nodes, current_timing, lesson.log_view},
            dims_by_default));
        const bool needs_own_number = chapter.episodes.back().first_step == i || chapter.steps.back().task;
        if (chapter.steps.back().has_same_number && needs_own_number)
            step_fields["same_number"].reject("false in a task, and in the first step of a chapter or world");
        step_ids.add(step_fields["id"], chapter.steps.back().id);
        field.problem().end_part();
    }
    return chapter;
}

void add_missing_ids(Lesson& lesson, UniqueIds& chapter_ids, UniqueIds& step_ids) {
    std::size_t chapter_number = 0;
    std::size_t step_number = 0;
    for (Chapter& chapter : lesson.chapters) {
        ++chapter_number;
        if (chapter.id.empty()) chapter.id = chapter_ids.make("chapter", chapter_number);
        for (Step& step : chapter.steps) {
            if (!step.has_same_number) ++step_number;
            if (step.id.empty()) step.id = step_ids.make("step", step_number);
            if (step.question && step.question->decided_at.empty()) step.question->decided_at = step.id;
        }
    }
}

void read_misconceptions(const Field& field, Lesson& lesson) {
    if (!field.present()) return;
    const std::size_t count = field.list("a list of texts").size();
    for (std::size_t i = 0; i < count; ++i)
        lesson.misconceptions.push_back(read_texts(field.element(i), lesson.languages));
}

HomeworkSettings read_homework_settings(const IndependentFields& fields) {
    HomeworkSettings settings;
    if (fields["id"].present()) settings.id = read_id(fields["id"]);
    if (const Field fingerprint = fields["fingerprint"]; fingerprint.present()) {
        settings.fingerprint = std::to_string(fingerprint.unsigned_integer(0));
        if (!settings.id.empty()) fingerprint.reject("no fingerprint in an assignment with an id");
    }
    for_each_element(fields["original_tasks"], "a list of digests",
                     [&](const Field& digest) { settings.original_tasks.push_back(digest.text("a digest")); });
    if (fields["sign_in"].present()) {
        const std::string name = read_name(fields["sign_in"], kSignInNames);
        settings.sign_in = raft::value_named<SignIn>(kSignInNames, name).value_or(SignIn::NameOrNumber);
    }
    settings.is_for_students = fields["for_students"].present() && fields["for_students"].boolean();
    return settings;
}

// Normalizes the keys at every depth. A key of one letter is the name of a node, and keeps its case.
file::JsonValue with_normalized_keys(file::JsonValue json) {
    if (auto* list = std::get_if<file::JsonValue::List>(&json.value)) {
        for (file::JsonValue& element : *list)
            element = with_normalized_keys(std::move(element));
    } else if (auto* object = std::get_if<file::JsonValue::Object>(&json.value)) {
        for (auto& [key, value] : *object) {
            if (key.size() > 1) key = file::normalize_name(key);
            value = with_normalized_keys(std::move(value));
        }
    }
    return json;
}

void check_format(const Field& format, FirstProblem& problem) {
    if (format.integer(1, 1'000'000) > file::kLessonFormat) {
        problem.add(format.path(),
                    "is a newer format than this program knows, expected " + std::to_string(file::kLessonFormat));
    }
}

// The result is meaningless after a problem.
Lesson read_lesson_object(const file::JsonValue& root, const PartNames& parts, FirstProblem& problem) {
    if (!std::holds_alternative<file::JsonValue::Object>(root.value)) {
        problem.add("lesson", "is " + file::describe(root) + ", expected an object");
        return {};
    }
    const Field object(&root, "", problem);
    const Field format = Fields(object)["raftarium"];
    check_format(format, problem);
    if (format.present() && problem.found()) return {}; // the rest may be right in that format
    const IndependentFields fields(object, {"raftarium", "languages", "title", "about", "misconceptions", "topic",
                                            "order", "homework", "dim_rest", "symbols", "log_view", "id", "fingerprint",
                                            "original_tasks", "sign_in", "for_students", "notes", "chapters"});
    Lesson lesson;
    read_languages(fields["languages"], lesson.languages);
    // Without the languages, every text would be reported. So the check goes on with those of the program.
    if (problem.found()) lesson.languages = {"en", "zh"};
    lesson.title = read_texts(fields["title"], lesson.languages);
    if (fields["about"].present()) lesson.about = read_texts(fields["about"], lesson.languages);
    read_misconceptions(fields["misconceptions"], lesson);
    read_notes(fields["notes"], lesson);
    if (fields["topic"].present()) lesson.topic = read_name(fields["topic"], kTopics);
    if (fields["order"].present()) lesson.order = fields["order"].integer(0, 1'000'000);

    if (fields["homework"].present()) lesson.is_homework = fields["homework"].boolean();
    lesson.homework = read_homework_settings(fields);
    if (fields["symbols"].present()) lesson.has_symbols = fields["symbols"].boolean();
    if (fields["log_view"].present()) lesson.log_view = fields["log_view"].boolean();
    const bool dims_by_default = fields["dim_rest"].present() && fields["dim_rest"].boolean();
    const Field chapters = fields["chapters"];
    const std::size_t count = chapters.list("a list of chapters").size();
    if (count == 0) chapters.reject("at least one chapter");
    UniqueIds chapter_ids;
    UniqueIds step_ids;
    for (std::size_t i = 0; i < count && !problem.found(); ++i) {
        lesson.chapters.push_back(read_chapter(chapters.element(i), lesson, parts, dims_by_default, step_ids));
        chapter_ids.add(Fields(chapters.element(i))["id"], lesson.chapters.back().id);
        problem.end_part();
    }
    add_missing_ids(lesson, chapter_ids, step_ids);
    return lesson;
}

} // namespace

std::vector<file::Problem> find_problems(std::string_view json_text, const PartNames& parts) {
    const auto parsed = file::parse_json(json_text);
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) return {*problem};
    // If the file is something else, one problem says enough.
    std::vector<file::Problem> problems;
    FirstProblem last = is_lesson(json_text) ? FirstProblem(problems) : FirstProblem();
    read_lesson_object(std::get<file::JsonValue>(parsed), parts, last);
    if (last.found()) problems.push_back(*last.get());
    return problems;
}

std::variant<Lesson, file::Problem> read_lesson(std::string_view json_text, const PartNames& parts) {
    const auto parsed = file::parse_json(json_text);
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) return *problem;
    const auto& root = std::get<file::JsonValue>(parsed);
    FirstProblem problem;
    Lesson lesson = read_lesson_object(root, parts, problem);
    if (problem.found()) return *problem.get();
    const bool begins_with_task = static_cast<bool>(lesson.chapters.front().steps.front().task);
    if (begins_with_task) lesson.source = file::compact_json(with_normalized_keys(root));
    return lesson;
}

bool is_lesson(std::string_view json_text) {
    const auto parsed = file::parse_json(json_text);
    const auto* root = std::get_if<file::JsonValue>(&parsed);
    const auto* object = root == nullptr ? nullptr : std::get_if<file::JsonValue::Object>(&root->value);
    return object != nullptr && file::find_key(*object, "chapters") != object->end();
}

} // namespace lesson::inline abi
