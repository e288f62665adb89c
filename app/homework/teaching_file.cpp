#include "app/homework/teaching_file.h"

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"

namespace app {
namespace {

std::string text_in(const nlohmann::json& value) {
    return value.is_string() ? value.get<std::string>() : "";
}

nlohmann::json write_run_drafts(const RunDrafts& drafts) {
    nlohmann::json object = nlohmann::json::object();
    for (const auto& [key, draft] : drafts) {
        object[key] = {{"title", draft.title}, {"run", draft.run}};
        if (!draft.goal.empty()) object[key]["goal"] = draft.goal;
        if (!draft.moves.empty()) object[key]["moves"] = draft.moves;
    }
    return object;
}

RunDrafts read_run_drafts(const nlohmann::json& object) {
    RunDrafts drafts;
    for (const auto& [key, draft] : object.items()) {
        if (!member_of(draft, "run").is_string()) continue;
        drafts[key] = {.title = text_in(member_of(draft, "title")),
                       .run = text_in(member_of(draft, "run")),
                       .goal = text_in(member_of(draft, "goal")),
                       .moves = strings_in(member_of(draft, "moves"))};
    }
    return drafts;
}

} // namespace

nlohmann::json TeachingFile::to_json() const {
    nlohmann::json root{{"drafts", nlohmann::json::object()},
                        {"challenges", write_run_drafts(challenges)},
                        {"lessons", write_run_drafts(lessons)},
                        {"choices", choices}};
    for (const auto& [key, draft] : drafts) {
        root["drafts"][key] = {{"title", draft.title},
                               {"fingerprint", draft.fingerprint},
                               {"text", draft.text},
                               {"saved_text", draft.saved_text},
                               {"has_tasks", draft.has_tasks}};
    }
    return root;
}

void TeachingFile::load(const nlohmann::json& root) {
    drafts.clear();
    for (const auto& [key, draft] : member_of(root, "drafts").items()) {
        if (!member_of(draft, "text").is_string()) continue;
        drafts[key] = {.title = text_in(member_of(draft, "title")),
                       .fingerprint = text_in(member_of(draft, "fingerprint")),
                       .text = text_in(member_of(draft, "text")),
                       .saved_text = text_in(member_of(draft, "saved_text")),
                       .has_tasks = member_of(draft, "has_tasks") != nlohmann::json(false)};
    }
    challenges = read_run_drafts(member_of(root, "challenges"));
    lessons = read_run_drafts(member_of(root, "lessons"));
    choices.clear();
    for (const auto& [hand_in, chosen] : member_of(root, "choices").items())
        choices[hand_in] = text_in(chosen);
}

nlohmann::json TeachingFile::merge(const JsonVersions& root) const {
    return merge_members(root);
}

} // namespace app
