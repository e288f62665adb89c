#include "app/homework/homework_files.h"

#include "app/framework/file_types.h"
#include "app/practice/practice_state.h"
#include "app/system/os/atomic_file.h"
#include "app/system/text_hash.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

bool is_lesson_file(const std::string& path) {
    constexpr std::size_t kMaxBytes = std::size_t{1} << 20U;
    const auto status = os::status_of(path);
    if (!status || status->kind != os::FileStatus::Kind::Regular || status->size > kMaxBytes) return false;
    const auto text = read_text_file(path);
    return std::holds_alternative<std::string>(text) && lesson::is_lesson(std::get<std::string>(text));
}

bool is_page_with_lesson(const std::string& path) {
    if (!normalized_extension(path).starts_with(".htm")) return false;
    const auto text = read_text_file(path);
    const auto* html = std::get_if<std::string>(&text);
    const std::optional<WebPageContent> page = html == nullptr ? std::nullopt : read_web_page(*html);
    return page && lesson::is_lesson(page->text);
}

std::vector<std::string> fingerprints_in(const Download& found) {
    std::vector<std::string> fingerprints;
    for (const HandInRow& row : found.rows) {
        if (row.has_hand_in() && !row.hand_in.fingerprint.empty()) fingerprints.push_back(row.hand_in.fingerprint);
    }
    return fingerprints;
}

} // namespace

std::optional<Action> hand_ins_in_files(std::span<const std::string> paths) {
    const Download found = peek(find_assignment_among(paths).others);
    if (found.rows.empty() && !found.gradebook) return std::nullopt;
    return OpenHandIns{{}, {paths.begin(), paths.end()}, "", fingerprints_in(found), lone_hand_in(found)};
}

std::optional<Action> hand_ins_in_text(std::string_view text) {
    if (!contains_hand_in(text)) return std::nullopt;
    const Download found = read_pasted_hand_ins(text, "");
    return OpenHandIns{{}, {}, std::string(text), fingerprints_in(found), lone_hand_in(found)};
}

std::optional<Action> assignment_in_lesson(const Workspace& workspace, const lesson::Lesson& lesson,
                                           const std::string& path) {
    if (!has_tasks(lesson)) return std::nullopt;
    auto assignment = assignment_of(lesson, shipped_challenges(workspace).exercises);
    if (const auto* problem = std::get_if<file::Problem>(&assignment))
        return ShowNotice{error_notice("error.open", problem_line(path, *problem))};
    return OpenAssignment{{}, std::get<Assignment>(std::move(assignment)), path};
}

SortedPaths find_assignment_among(std::span<const std::string> paths) {
    // Among several files, a page is more likely what a student has handed in by mistake.
    if (paths.size() == 1 && is_page_with_lesson(paths.front())) return {paths.front(), {}};
    SortedPaths sorted;
    for (const std::string& path : paths) {
        if (!sorted.assignment && is_lesson_file(path)) {
            sorted.assignment = path;
        } else {
            sorted.others.push_back(path);
        }
    }
    return sorted;
}

Download read_pasted_hand_ins(std::string_view text, const std::string& file_name) {
    // The hash stands for a path, so that pasting the same text twice adds no rows.
    const std::string path = std::to_string(hash_of_text(0, text));
    Download pasted;
    add_rows({.file = file_name, .path = path}, text, pasted.rows);
    return pasted;
}

// Only a teacher has a gradebook, a form, or hand-ins in a folder.
std::optional<HandIn> lone_hand_in(const Download& found) {
    if (found.gradebook || found.rows.size() != 1) return std::nullopt;
    const HandInRow& row = found.rows.front();
    const bool is_in_form = row.line != 0;
    const bool is_in_folder = row.file.find('/') != std::string::npos;
    if (!row.has_hand_in() || is_in_form || is_in_folder) return std::nullopt;
    return row.hand_in;
}

} // namespace app
