#include "app/homework/homework_files.h"

#include "app/framework/file_types.h"
#include "app/practice/practice_state.h"
#include "app/system/os/atomic_file.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

constexpr std::size_t kMaxLessonBytes = std::size_t{1} << 20U;

bool is_lesson_file(const std::string& path) {
    const auto status = os::status_of(path);
    if (!status || status->kind != os::FileStatus::Kind::Regular || status->size > kMaxLessonBytes) return false;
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

Resumable<SortedPaths> find_assignment_among(std::span<const std::string> paths) {
    SortedPaths sorted;
    for (const std::string& path : paths) {
        // Among several files, a page is more likely what a student has handed in by mistake.
        if (!sorted.assignment && (paths.size() == 1 ? is_one_assignment(paths) : is_lesson_file(path))) {
            sorted.assignment = path;
        } else {
            sorted.others.push_back(path);
        }
        const std::uint64_t size = os::status_of(path).value_or(os::FileStatus{}).size;
        co_await Effort{kRowEffort.amount + static_cast<std::size_t>(size > kMaxLessonBytes ? 0 : size / 8)};
    }
    co_return sorted;
}

std::vector<std::string> fingerprints_in(const Download& found) {
    std::vector<std::string> first;
    for (const HandInRow& row : found.rows) {
        if (row.has_hand_in() && first.size() < kPeekedHandIns) first.push_back(row.hand_in.fingerprint);
    }
    std::erase(first, "");
    std::ptrdiff_t highest_count = 0;
    for (const std::string& fingerprint : first)
        highest_count = std::max(highest_count, std::ranges::count(first, fingerprint));
    std::vector<std::string> commonest;
    std::ranges::copy_if(first, std::back_inserter(commonest), [&](const std::string& fingerprint) {
        return std::ranges::count(first, fingerprint) == highest_count;
    });
    return commonest;
}

// Returns the hand-in if it is the only thing that was found, and may be the user's own.
// Only a teacher has a gradebook, a form, or hand-ins in a folder.
std::optional<HandIn> lone_hand_in(const Download& found) {
    if (found.gradebook || found.rows.size() != 1) return std::nullopt;
    const HandInRow& row = found.rows.front();
    const bool is_in_form = row.line != 0;
    const bool is_in_folder = row.file.find('/') != std::string::npos;
    if (!row.has_hand_in() || is_in_form || is_in_folder) return std::nullopt;
    return row.hand_in;
}

} // namespace

std::optional<Action> hand_ins_in_files(std::span<const std::string> paths) {
    return peek_at_hand_ins({paths.begin(), paths.end()}, /*are_for_marking=*/false).finish();
}

std::optional<Action> hand_ins_in_text(std::string_view text) {
    Download found;
    for (std::optional<HandIn>& hand_in : read_hand_ins(text, kPeekedHandIns).finish())
        found.rows.push_back({.hand_in = std::move(hand_in).value_or(HandIn{})});
    if (found.rows.empty()) return std::nullopt;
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

bool is_one_assignment(std::span<const std::string> paths) {
    return paths.size() == 1 && (is_page_with_lesson(paths.front()) || is_lesson_file(paths.front()));
}

Resumable<std::optional<OpenHandIns>> peek_at_hand_ins(std::vector<std::string> paths, bool are_for_marking) {
    SortedPaths sorted = co_await find_assignment_among(paths);
    const Download found = co_await peek(sorted.others);
    if (found.rows.empty() && !found.gradebook && !are_for_marking) co_return std::nullopt;
    OpenHandIns open{{}, std::move(sorted), "", fingerprints_in(found), lone_hand_in(found)};
    co_return open;
}

} // namespace app
