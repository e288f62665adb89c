#include "app/homework/solution_filter.h"

#include <nlohmann/json.hpp>

#include "raft/file/text/json_value.h"
#include "raft/lesson/field_readers.h"

namespace app {
namespace {

using file::Json;

// `step` is from the assignment or from a translation, which have the same keys.
void remove_solution(Json& step, const lesson::Task& task) {
    Json kept = Json::object();
    for (const char* key : {"id", "world", "text", "points", "task"}) {
        if (step.contains(key) && !step[key].is_null()) kept[key] = step[key];
    }
    step = std::move(kept);
    if (!step.contains("task")) return;

    // The copy keeps a hint or an explanation only if students can see it during the homework. That is never so for a
    // question. For a challenge, these conditions must agree with ChallengePlayer::has_more_hints() and
    // may_show_solution().
    const auto* challenge = std::get_if<lesson::Challenge>(&task.what);
    const bool shows_hint = challenge != nullptr && challenge->code.empty();
    const bool shows_explanation = shows_hint && challenge->suspects.empty();
    if (!shows_hint) step["task"].erase("hint");
    if (shows_explanation) return;
    for (const char* key : {"why", "section", "wrong_line", "other_wrong_lines"})
        step["task"].erase(key);
}

// People may type the keys of a translation, and the ids among them, in any letter case.
Json with_keys_as_ids(const Json& json) {
    if (!json.is_object()) return json;
    Json object = Json::object();
    for (const auto& [key, value] : json.items()) {
        if (!value.is_null()) object[lesson::normalize_id(key)] = with_keys_as_ids(value);
    }
    return object;
}

} // namespace

Json source_for_students(const Assignment& assignment) {
    Json root = Json::parse(assignment.source);
    root["for_students"] = true;
    root.erase("misconceptions");
    auto exercise = assignment.exercises.begin();
    for (Json& chapter : root["chapters"]) {
        for (Json& step : chapter["beats"]) {
            remove_solution(step, exercise->task);
            // Hand-ins repeat the digest, which cannot be computed without the faulty line.
            if (step["task"].value("code", Json()).is_array()) step["task"]["digest"] = exercise->digest;
            ++exercise;
        }
    }
    return root;
}

std::string translation_for_students(const Assignment& assignment, std::string_view translation) {
    const std::string strict = file::compact_json(std::get<file::JsonValue>(file::parse_json(translation)));
    Json root = with_keys_as_ids(Json::parse(strict));
    root.erase("misconceptions");
    for (Json& chapter : root["chapters"]) {
        Json& steps = chapter["beats"];
        for (const Exercise& exercise : assignment.exercises) {
            if (steps.contains(exercise.id)) remove_solution(steps[exercise.id], exercise.task);
        }
    }
    return root.dump();
}

} // namespace app
