#include "app/practice/assignment_files.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <numeric>

#include "app/io/file_system.h"
#include "app/lesson/lesson_library.h"
#include "app/os/atomic_file.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/format.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/question_cases.h"
#include "raft/sim/logs.h"
#include "render/format.h"

namespace app {
namespace {

using file::Json;

constexpr std::size_t kMaxSubmissionBytes = std::size_t{1} << 20U;
constexpr int kMaxFolderDepth = 6;

Json json_of(const lesson::Texts& texts) {
    Json object = Json::object();
    for (const auto& [language, text] : texts.all())
        object[language] = text;
    return object;
}

std::string write_lesson(const lesson::Texts& title, bool is_homework, const Json& world, const Json& steps) {
    Json lesson{{"raftarium", file::kLessonFormat}, {"languages", Json::array()}, {"title", json_of(title)}};
    for (const auto& [language, text] : title.all())
        lesson["languages"].push_back(language);
    if (is_homework) lesson["homework"] = true;
    lesson["chapters"] =
        Json::array({Json{{"id", "tasks"}, {"title", json_of(title)}, {"world", world}, {"beats", steps}}});
    return lesson.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

void add_submissions(const std::filesystem::path& path, const std::filesystem::path& name, int depth,
                     std::span<const std::string> left_out, std::vector<practice::Submission>& submissions) {
    if (std::ranges::any_of(left_out, [&](const std::string& own) { return os::same_file(own, path.string()); }))
        return;
    std::error_code error;
    if (std::filesystem::is_directory(path, error) && depth < kMaxFolderDepth) {
        std::vector<std::filesystem::path> children;
        for_each_entry(path, [&](const std::filesystem::directory_entry& entry) {
            const std::string child = entry.path().filename().string();
            // macOS adds the folder __MACOSX to the archives that it packs.
            const bool is_listed = !child.starts_with('.') && child != "__MACOSX";
            if (is_listed && (entry.is_regular_file(error) || entry.is_directory(error)))
                children.push_back(entry.path());
            return true;
        });
        std::ranges::sort(children);
        for (const std::filesystem::path& child : children)
            add_submissions(child, name / child.filename(), depth + 1, left_out, submissions);
        return;
    }
    auto bytes = read_whole_file(path.string(), kMaxSubmissionBytes);
    std::string text = std::holds_alternative<std::string>(bytes) ? std::get<std::string>(std::move(bytes)) : "";
    if (!practice::contains_hand_in(text)) {
        auto decoded = file::decode_text(text); // perhaps UTF-16
        if (auto* plain = std::get_if<std::string>(&decoded)) text = std::move(*plain);
    }
    submissions.push_back({name.generic_string(), std::move(text)});
}

// A spreadsheet must show the text as it is. An apostrophe keeps it from being run as a formula. What would be read as
// a date, or lose digits as a number, is written as a constant string: ="007".
std::string csv_text(std::string_view text) {
    constexpr std::size_t kMaxShownDigits = 11;
    std::string plain = file::printable(text, 400);
    const std::string normalized = file::normalize_name(plain);
    const bool is_plain_number = plain.find_first_not_of("0123456789") == std::string::npos &&
                                 !plain.starts_with('0') && plain.size() <= kMaxShownDigits;
    const bool is_value = normalized == "true" || normalized == "false" ||
                          normalized.find_first_not_of("0123456789.,:/-e %") == std::string::npos;
    if (normalized.find_first_of("=+-@") == 0) {
        plain.insert(0, "'");
    } else if (is_value && !is_plain_number) {
        plain = "=\"" + plain + '"';
    }
    std::string cell = "\"";
    for (const char c : plain)
        cell.append(c == '"' ? 2 : 1, c);
    return cell + '"';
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
    return practice::assignment_of(std::get<LoadedLesson>(loaded).lesson, {});
}

LoadedAssignment assignment_of(const lesson::Lesson& lesson, const std::filesystem::path& assets) {
    LoadedAssignment shipped = load_challenges(assets);
    const auto* challenges = std::get_if<practice::Assignment>(&shipped);
    return challenges == nullptr ? shipped : practice::assignment_of(lesson, challenges->exercises);
}

// --- Writing ---

std::string write_assignment(const AssignmentDraft& draft, const practice::Assignment& shipped,
                             const Language& language) {
    Json steps = Json::array();
    for (const std::size_t index : draft.challenges) {
        const std::string& id = shipped.exercises[index].id;
        steps.push_back({{"id", id}, {"task", {{"challenge", id}}}});
    }
    for (std::size_t kind = 0; kind < draft.questions.size(); ++kind) {
        const std::string_view name = lesson::kQuestionKinds[kind];
        const std::vector<std::string_view> cases = practice::cases_of(static_cast<lesson::QuestionKind>(kind));
        const auto count = static_cast<std::size_t>(draft.questions[kind]);
        for (std::size_t i = 0; i < count; ++i) {
            // Each question takes the middle of its share of the cases.
            const Json task{{"question", name},
                            {"cases", Json::array({cases[(2 * i + 1) * cases.size() / (2 * count)]})}};
            steps.push_back({{"id", fmt::format("{}-{}", name, i + 1)}, {"task", task}});
        }
    }
    lesson::Texts title;
    title.add(language.code, draft.title);
    return write_lesson(title, true, Json::object(), steps);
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
        const std::string node = render::node_name(server.node.id);
        add("goal.leader", {{"leader", node}}, node);
    }
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        if (log.last_index() <= committed) continue;
        const std::string node = render::node_name(server.node.id);
        const Json entry{{"index", log.last_index()}, {"entry", file::write_entry_text(log.at(log.last_index()))}};
        add("goal.lose_entry", {{"not", {{"nodes", node}, {"holds", entry}}}}, node, log.last_index());
    }
    return goals;
}

std::string write_challenge(const ChallengeDraft& draft, const OfferedGoal& goal, file::Scenario start,
                            std::size_t par) {
    // A lesson does not group its inputs into actions.
    for (sim::TimedInput& input : start.inputs)
        input.same_action = false;
    Json world = Json::parse(file::write_scenario(start));
    world["begin"] = file::time_json(start.until.value_or(0));
    for (const char* key : {"raftarium", "name", "until", "now", "fingerprint"})
        world.erase(key);
    lesson::Texts title;
    for (const auto& [language, text] : goal.text.all())
        title.add(language, file::normalize_text(draft.title).empty() ? text : draft.title);
    Json task{{"title", json_of(title)}, {"moves", Json::array()}, {"par", par}};
    if (!goal.condition.empty())
        task["goals"] = Json::array({Json{{"when", Json::parse(goal.condition)}, {"text", json_of(goal.text)}}});
    for (const auto& [key, is_allowed] : lesson::kMoveKeys) {
        if (draft.moves.*is_allowed) task["moves"].push_back(key);
    }
    // Progress is kept by title and id, so another challenge of the same title needs another id.
    const std::string id =
        fmt::format("challenge-{}", practice::hash_of_text(0, file::one_line(world) + goal.condition) % 1'000'000);
    return write_lesson(title, false, world, Json::array({Json{{"id", id}, {"task", task}}}));
}

// --- Marking ---

std::vector<practice::Submission> read_submissions(const std::string& path, std::span<const std::string> left_out) {
    std::vector<practice::Submission> submissions;
    const std::filesystem::path given(path);
    add_submissions(given, given.has_filename() ? given.filename() : given.parent_path().filename(), 0, left_out,
                    submissions);
    return submissions;
}

std::string marks_csv(const practice::Assignment& assignment, std::span<const practice::MarkRow> rows,
                      const render::Catalog& catalog) {
    std::string csv = "\xEF\xBB\xBF" + csv_text(catalog.get("marks.student"));
    for (const practice::Exercise& exercise : assignment.exercises)
        csv += ',' + csv_text(exercise.id);
    for (const char* key : {"marks.total", "marks.note", "marks.file"})
        csv += ',' + csv_text(catalog.get(key));
    for (const practice::MarkRow& row : rows) {
        csv += "\r\n" + csv_text(row.student);
        for (const int percent : row.percents)
            csv += ',' + points_text(percent);
        csv += row.percents.empty() ? std::string(assignment.exercises.size() + 1, ',')
                                    : ',' + points_text(total_percent(row));
        csv += ',' + csv_text(status_text(row, catalog)) + ',' + csv_text(row.file);
    }
    return csv + "\r\n";
}

std::string marks_json(const practice::Assignment& assignment, std::span<const practice::MarkRow> rows) {
    std::string text;
    for (const practice::MarkRow& row : rows) {
        Json object{{"student", row.student.empty() ? Json() : Json(row.student)},
                    {"file", row.file},
                    {"status", practice::kMarkStatusNames[static_cast<std::size_t>(row.status)]},
                    {"tasks", nullptr},
                    {"total", nullptr}};
        for (std::size_t i = 0; i < row.percents.size(); ++i)
            object["tasks"][assignment.exercises[i].id] = row.percents[i] / 100.0;
        if (!row.percents.empty()) object["total"] = total_percent(row) / 100.0;
        text += (text.empty() ? "\n  " : ",\n  ") + file::one_line(object);
    }
    return '[' + text + "\n]\n";
}

std::string points_text(int percent) {
    return fmt::format("{}", percent / 100.0);
}

int total_percent(const practice::MarkRow& row) {
    return std::accumulate(row.percents.begin(), row.percents.end(), 0);
}

std::string_view status_text(const practice::MarkRow& row, const render::Catalog& catalog) {
    if (row.status == practice::MarkRow::Status::Marked) return {};
    return catalog.get("marks." + std::string(practice::kMarkStatusNames[static_cast<std::size_t>(row.status)]));
}

} // namespace app
