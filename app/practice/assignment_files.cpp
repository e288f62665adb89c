#include "app/practice/assignment_files.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

#include "app/framework/lesson_library.h"
#include "app/play/lesson/run_as_lesson.h"
#include "app/system/text_hash.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/format.h"
#include "raft/file/scenario/initial_state_json.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/logs.h"
#include "render/scene/format.h"

namespace app {
namespace {

using file::Json;

Json texts_json(const lesson::Texts& texts) {
    Json object = Json::object();
    for (const auto& [language, text] : texts.all())
        object[language] = text;
    return object;
}

} // namespace

// --- Reading ---

std::filesystem::path challenges_path(const std::filesystem::path& assets) {
    return assets / "challenges" / "challenges.json";
}

LoadedAssignment load_challenges(const std::filesystem::path& assets) {
    const std::string path = challenges_path(assets).string();
    const auto loaded = load_lesson(path);
    if (const auto* problem = std::get_if<file::Problem>(&loaded))
        return file::Problem{path + ": " + problem->location, problem->message};
    return assignment_of(std::get<LoadedLesson>(loaded).lesson, {});
}

LoadedAssignment load_assignment(const lesson::Lesson& lesson, const std::filesystem::path& assets) {
    LoadedAssignment shipped = load_challenges(assets);
    const auto* challenges = std::get_if<Assignment>(&shipped);
    return challenges == nullptr ? shipped : assignment_of(lesson, challenges->exercises);
}

LoadedAssignment read_assignment(std::string_view text, const Assignment& shipped) {
    const auto loaded = read_lesson(text, "-");
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return *problem;
    return assignment_of(std::get<LoadedLesson>(loaded).lesson, shipped.exercises);
}

// --- Writing ---

std::string indented_json(const Json& json) {
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

std::vector<OfferedGoal> offered_goals(const sim::World& world, const Languages& languages) {
    std::vector<OfferedGoal> goals;
    const auto add = [&](std::string_view key, const Json& condition, const std::string& node = {},
                         raft::Index index = 0) {
        const auto text = [&](const render::Catalog& catalog) {
            return catalog.fill(key, {{"node", node}, {"index", std::to_string(index)}});
        };
        goals.push_back({in_all_languages(languages, text), condition.is_null() ? "" : condition.dump()});
    };
    if (!world.config.options.is_correct_raft()) add("practice.break_property", nullptr);
    raft::Index committed = 0;
    for (const sim::Server& server : world.servers)
        committed = std::max(committed, server.node.commit_index);
    add("goal.two_leaders", {{"leaders", 2}});
    add("goal.two_candidates", {{"candidates", 2}});
    add("goal.commit", {{"nodes", "majority"}, {"committed", committed + 1}}, "", committed + 1);
    add("goal.logs_agree", {{"logs", "agree"}});
    for (const sim::Server& server : world.servers) {
        const std::string node = world.config.names.of(server.node.id);
        add("goal.leader", {{"leader", node}}, node);
    }
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        if (log.last_index() <= committed) continue;
        const std::string node = world.config.names.of(server.node.id);
        const Json entry{{"index", log.last_index()}, {"entry", file::write_entry_text(log.at(log.last_index()))}};
        add("goal.lose_entry", {{"not", {{"nodes", node}, {"holds", entry}}}}, node, log.last_index());
    }
    return goals;
}

std::string write_challenge(const ChallengeDraft& draft, const OfferedGoal& goal, file::Scenario start,
                            std::size_t par) {
    const Json world = lesson_world_json(std::move(start));
    lesson::Texts title;
    for (const auto& [language, text] : goal.text.all())
        title.add(language, file::normalize_text(draft.title).empty() ? text : draft.title);
    Json task{{"title", texts_json(title)}, {"moves", Json::array()}, {"par", par}};
    if (!goal.condition.empty())
        task["goals"] = Json::array({Json{{"when", Json::parse(goal.condition)}, {"text", texts_json(goal.text)}}});
    for (const auto& [key, is_allowed] : lesson::kMoveKeys) {
        if (draft.moves.*is_allowed) task["moves"].push_back(key);
    }
    // Progress is kept by title and id, so another challenge of the same title needs another id.
    const std::string id =
        fmt::format("challenge-{}", hash_of_text(0, file::one_line(world) + goal.condition) % 1'000'000);
    Json lesson{{"raftarium", file::kLessonFormat}, {"languages", Json::array()}, {"title", texts_json(title)}};
    for (const auto& [language, text] : title.all())
        lesson["languages"].push_back(language);
    const Json steps = Json::array({Json{{"id", id}, {"task", task}}});
    lesson["chapters"] =
        Json::array({Json{{"id", "tasks"}, {"title", texts_json(title)}, {"world", world}, {"beats", steps}}});
    return indented_json(lesson);
}

} // namespace app
