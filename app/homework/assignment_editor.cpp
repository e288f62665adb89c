#include "app/homework/assignment_editor.h"

#include <fmt/format.h>
#include <algorithm>
#include <nlohmann/json.hpp>
#include <random>
#include <set>

#include "app/homework/solution_filter.h"
#include "raft/file/scenario/format.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

using file::Json;

std::vector<DraftTask> tasks_in(const Assignment& assignment) {
    std::vector<DraftTask> tasks;
    Json source = Json::parse(assignment.source);
    for (Json& chapter : source["chapters"]) {
        Json steps = chapter["beats"];
        Json world = chapter["world"];
        chapter.erase("beats");
        chapter.erase("world");
        for (Json& step : steps) {
            if (step["world"].is_object()) world = step["world"];
            step.erase("world");
            step.erase("points");
            const Exercise& exercise = assignment.exercises[tasks.size()];
            tasks.push_back({exercise.id, exercise.points, step.dump(), world.dump(), chapter.dump()});
        }
    }
    return tasks;
}

// Groups the tasks into chapters. A task that was added, or moved away from its chapter, joins the chapter of the task
// before it.
Json chapters_json(std::span<const DraftTask> tasks, const Json& title) {
    Json chapters = Json::array();
    // Added tasks at the very beginning have no task before them, so they join the first chapter that follows.
    const auto first_with_chapter =
        std::ranges::find_if(tasks, [](const DraftTask& task) { return !task.chapter.empty(); });
    const std::string first_chapter = first_with_chapter == tasks.end() ? "" : first_with_chapter->chapter;
    std::set<std::string> begun_chapters;
    std::string world; // a step inherits it unless it has its own
    for (const DraftTask& task : tasks) {
        const std::string& chapter = chapters.empty() ? first_chapter : task.chapter;
        const bool is_new_chapter = !chapter.empty() && !begun_chapters.contains(chapter);
        if (chapters.empty() || is_new_chapter) {
            begun_chapters.insert(chapter);
            world = task.world;
            chapters.push_back(chapter.empty() ? Json{{"id", "tasks"}, {"title", title}} : Json::parse(chapter));
            chapters.back()["world"] = Json::parse(world);
        }
        Json step = Json::parse(task.step);
        step["id"] = task.id;
        if (task.points != 1) step["points"] = task.points;
        if (task.world != world) step["world"] = Json::parse(task.world);
        world = task.world;
        chapters.back()["beats"].push_back(std::move(step));
    }
    if (chapters.size() == 1) chapters.front()["title"] = title;
    return chapters;
}

void add_language(Json& root, const Json& language) {
    Json& languages = root["languages"];
    const auto is_same = [&](const Json& known) {
        return file::is_same_name(known.get<std::string>(), language.get<std::string>());
    };
    if (std::none_of(languages.begin(), languages.end(), is_same)) languages.push_back(language);
}

std::string write_draft(const std::string& base, const AssignmentDraft& draft) {
    Json root = Json::parse(base);
    if (root["languages"].empty()) add_language(root, draft.title.empty() ? "en" : draft.title.all().front().first);
    const auto in_each_language = [languages = root["languages"]](const lesson::Texts& texts) {
        Json object;
        for (const Json& language : languages)
            object[language.get<std::string>()] = texts.in(file::normalize_name(language.get<std::string>()));
        return object;
    };
    root["title"] = in_each_language(draft.title);
    const bool has_instructions =
        std::ranges::any_of(draft.instructions.all(), [](const auto& text) { return !text.second.empty(); });
    if (has_instructions) root["about"] = in_each_language(draft.instructions);
    root["sign_in"] = lesson::kSignInNames[static_cast<std::size_t>(draft.sign_in)];
    root["chapters"] = chapters_json(draft.tasks, in_each_language(draft.title));
    return indented_json(root);
}

// Returns `wanted`, with a number appended if one of the tasks has that id already.
std::string unused_id(const std::string& wanted, const auto& tasks) {
    std::string id = wanted;
    for (int number = 2; std::ranges::any_of(tasks, [&](const auto& task) { return task.id == id; }); ++number)
        id = fmt::format("{}-{}", wanted, number);
    return id;
}

} // namespace

AssignmentEditor::AssignmentEditor(const Assignment& shipped)
    : shipped_(&shipped), base_(Json{{"raftarium", file::kLessonFormat}, {"homework", true}}.dump()) {
    renew_id();
}

bool AssignmentEditor::is_complete() const {
    return !draft_.tasks.empty() && !file::normalize_text(draft_.title.in({})).empty();
}

void AssignmentEditor::open(const Assignment& assignment) {
    Json base = Json::parse(assignment.source);
    for (const char* key : {"title", "about", "sign_in", "chapters"})
        base.erase(key);
    // An older file is identified by its contents. Store that identity, so that its hand-ins still match after edits.
    if (!assignment.has_stored_identity()) {
        base["fingerprint"] = assignment.fingerprint;
        for (const Exercise& exercise : assignment.exercises)
            base["original_tasks"].push_back(exercise.digest);
    }
    base_ = base.dump();
    edit({assignment.title, assignment.instructions, assignment.settings.sign_in, tasks_in(assignment),
          draft_.worksheets});
    note_saved();
}

void AssignmentEditor::renew_id() {
    Json base = Json::parse(base_);
    base.erase("fingerprint");
    base.erase("original_tasks");
    base["id"] = random_id();
    base_ = base.dump();
    saved_text_.clear();
    edit(draft_);
}

void AssignmentEditor::edit(AssignmentDraft draft) {
    std::string text = write_draft(base_, draft);
    LoadedAssignment loaded = draft.tasks.empty() ? Assignment{} : read_assignment(text, *shipped_);
    // Every task was valid in its own file, so only a limit of the reader can refuse the change.
    if (std::holds_alternative<file::Problem>(loaded)) return;
    assignment_ = std::get<Assignment>(std::move(loaded));
    draft_ = std::move(draft);
    text_ = std::move(text);
}

void AssignmentEditor::add_tasks_of(const Assignment& other) {
    Json base = Json::parse(base_);
    Json source = Json::parse(other.source);
    for (const Json& language : source["languages"])
        add_language(base, language);
    base_ = base.dump();
    AssignmentDraft draft = draft_;
    for (DraftTask& task : tasks_in(other)) {
        task.id = unused_id(task.id, draft.tasks);
        task.chapter.clear();
        draft.tasks.push_back(std::move(task));
    }
    edit(std::move(draft));
}

void AssignmentEditor::discard_changes() {
    if (!restore({.text = saved_text_, .saved_text = saved_text_, .has_tasks = true})) edit({});
}

StoredDraft AssignmentEditor::to_stored() const {
    std::string readable = text_;
    if (draft_.tasks.empty()) { // the reader needs a task
        AssignmentDraft padded = draft_;
        padded.tasks = {another_question(assignment_, lesson::QuestionKind::Electable)};
        readable = write_draft(base_, padded);
    }
    return {.title = std::string(draft_.title.in({})),
            .fingerprint = assignment_.fingerprint,
            .text = std::move(readable),
            .saved_text = saved_text_,
            .has_tasks = !draft_.tasks.empty()};
}

bool AssignmentEditor::restore(const StoredDraft& stored) {
    const LoadedAssignment loaded = read_assignment(stored.text, *shipped_);
    if (!std::holds_alternative<Assignment>(loaded)) return false;
    open(std::get<Assignment>(loaded));
    // open() counts the text as saved. If it is, keep that result, whose keys may be in another order.
    if (stored.saved_text != stored.text) saved_text_ = stored.saved_text;
    if (!stored.has_tasks) edit({draft_.title, draft_.instructions, draft_.sign_in});
    return true;
}

std::string random_id() {
    std::random_device random;
    return fmt::format("{:08x}-{:08x}", random(), random());
}

std::string student_copy(const Assignment& assignment) {
    return indented_json(source_for_students(assignment));
}

WebPageContent student_page(const Assignment& assignment, std::string_view language) {
    return {std::string(assignment.title.in(language)),
            assignment.is_homework ? student_copy(assignment) : assignment.source};
}

DraftTask shipped_task(const std::string& id) {
    return {.id = id, .step = Json{{"id", id}, {"task", {{"challenge", id}}}}.dump()};
}

DraftTask another_question(const Assignment& assignment, lesson::QuestionKind kind) {
    const std::vector<std::string_view> cases = practice::cases_of(kind);
    const auto level_of = [&](std::string_view id) { return std::ranges::find(cases, id) - cases.begin(); };
    const auto count = std::ssize(cases);
    // Prefers the case that is used least, then the one farthest from all used cases, then the one nearest the middle.
    const auto cost_of = [&](std::string_view candidate) {
        int uses = 0;
        auto distance = count;
        for (const Exercise& exercise : assignment.exercises) {
            for (const std::string& used : exercise.task.cases) {
                if (used == candidate) ++uses;
                const bool is_same_kind = level_of(used) < count;
                if (is_same_kind) distance = std::min(distance, std::abs(level_of(used) - level_of(candidate)));
            }
        }
        const auto closeness_to_used_cases = -distance;
        const auto distance_from_middle = std::abs(level_of(candidate) - count / 2);
        return std::tuple(uses, closeness_to_used_cases, distance_from_middle);
    };
    const std::string_view chosen = *std::ranges::min_element(cases, {}, cost_of);
    const std::string_view name = lesson::kQuestionKinds[static_cast<std::size_t>(kind)];
    const std::string id = unused_id(fmt::format("{}-{}", name, chosen), assignment.exercises);
    return {.id = id,
            .step = Json{{"id", id}, {"task", {{"question", name}, {"cases", Json::array({chosen})}}}}.dump()};
}

lesson::Texts with_text(const lesson::Texts& texts, const std::string& language, const std::string& text) {
    lesson::Texts result;
    if (texts.empty()) result.add(language, text);
    for (const auto& [its_language, old] : texts.all())
        result.add(its_language, old == texts.in(language) ? text : old);
    return result;
}

} // namespace app
