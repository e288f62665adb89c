#include "app/homework/teaching_file.h"

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"

namespace app {

nlohmann::json TeachingFile::to_json() const {
    nlohmann::json root{{"drafts", nlohmann::json::object()}, {"choices", choices}};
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
    const auto text_in = [](const nlohmann::json& value) { return value.is_string() ? value.get<std::string>() : ""; };
    drafts.clear();
    for (const auto& [key, draft] : member_of(root, "drafts").items()) {
        if (!member_of(draft, "text").is_string()) continue;
        drafts[key] = {.title = text_in(member_of(draft, "title")),
                       .fingerprint = text_in(member_of(draft, "fingerprint")),
                       .text = text_in(member_of(draft, "text")),
                       .saved_text = text_in(member_of(draft, "saved_text")),
                       .has_tasks = member_of(draft, "has_tasks") != nlohmann::json(false)};
    }
    choices.clear();
    for (const auto& [hand_in, chosen] : member_of(root, "choices").items())
        choices[hand_in] = text_in(chosen);
}

nlohmann::json TeachingFile::merge(const JsonVersions& root) const {
    return merge_members(root);
}

} // namespace app
