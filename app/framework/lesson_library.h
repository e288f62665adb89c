// Loading lessons, the library of bundled lessons, and the user's progress in them.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/framework/shared_file.h"
#include "app/system/file_system.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/compile.h"
#include "raft/lesson/lesson.h"
#include "render/scene/catalog.h"

namespace app {

// --- Loading ---

// Returns the path of the bundled lesson with this name ("walkthrough"), or the argument itself if there is none.
std::string lesson_path(const std::string& path_or_name);

// A translation is stored next to its lesson: "walkthrough.de.json" belongs to "walkthrough.json".
bool is_translation(const std::filesystem::path& path);
std::vector<std::filesystem::path> translations_of(const std::filesystem::path& lesson);

// A lesson with its translations. A translation with an error is skipped and reported in `skipped`; the lesson still
// opens.
struct LoadedLesson {
    lesson::Lesson lesson;
    std::vector<file::Problem> skipped;
};

// Parses the text of the lesson file at `path`, and reads the translations next to it. "-" has no translations.
std::variant<LoadedLesson, file::Problem> read_lesson(std::string_view text, const std::string& path);

// Reads a lesson from a path, from "-" (standard input), or by the name of a bundled lesson. If the file cannot be
// read, the problem's `location` is "reading".
std::variant<LoadedLesson, file::Problem> load_lesson(const std::string& path_or_name);

// --- Progress ---

struct LessonPosition {
    std::string step; // id of the step where the lesson resumes
    // The number of steps seen in each chapter, counted from the first and keyed by chapter id. Steps that share a
    // number (lesson::Step::has_same_number) count as one, once the last of them is seen.
    std::map<std::string, std::size_t, std::less<>> seen;

    friend bool operator==(const LessonPosition&, const LessonPosition&) = default;
};

// The user's progress in each lesson, persisted across launches.
class LessonProgress {
  public:
    // nullptr if the lesson was never opened.
    const LessonPosition* find(std::string_view lesson) const;

    // Returns the number of steps of a chapter that the user has seen.
    std::size_t seen(std::string_view lesson, std::string_view chapter) const;

    // Records that the user is at this step. Returns whether anything changed.
    bool record_step(std::string_view lesson, const lesson::CompiledLesson& compiled, std::size_t step);

    void remove(const std::string& lesson) { positions_.erase(lesson); }

    // Skips invalid parts, because a damaged file must not prevent the program from starting.
    static LessonProgress read(const nlohmann::json& root);
    nlohmann::json write() const;

    friend bool operator==(const LessonProgress&, const LessonProgress&) = default;
    const auto& positions() const { return positions_; }

    // These hold the CourseItem::key() of the item that was opened last, and of the items that the user has finished.
    std::string last_item;
    std::set<std::string> done_items;
    // The ideas that the user has missed in the latest exam, and has not revised since; see CourseItem::teaches.
    std::set<std::string> ideas_to_revise;

  private:
    std::map<std::string, LessonPosition, std::less<>> positions_;
};

// --- The library ---

struct LibraryLesson {
    struct Chapter {
        std::string id;
        std::size_t number_count = 0; // see lesson::Chapter::numbers_in_first()
    };
    struct Step {
        std::string id;
        lesson::Texts text; // empty for a task, so that Find shows no part of one
        std::size_t chapter = 0;
        std::size_t index_in_chapter = 0;
        bool has_same_number = false;
    };
    std::string path;
    lesson::Texts title;
    lesson::Texts about;
    std::string topic; // one of lesson::kTopics, or empty
    std::int64_t order = 0;
    std::vector<Chapter> chapters;
    std::vector<Step> steps;

    // Returns "chapter 2, step 3", as the lesson's card counts.
    std::string position_text(std::size_t step, const render::Catalog& catalog) const;
};

// The lesson with which the course begins.
inline constexpr std::string_view kFirstLesson = "walkthrough";

// The lessons that come with the program, and the user's progress in each.
class LessonLibrary final : public SharedFile {
  public:
    // With an empty `progress_file`, progress is not persisted.
    LessonLibrary(const std::filesystem::path& assets, std::filesystem::path progress_file);

    // Returns the names of the bundled lessons, and of the others that the user has opened. See name_of().
    std::vector<std::string> names() const;
    std::string path_of(std::string_view name) const;
    // Reads the lesson on the first call, which keeps startup fast. Returns nullptr if it cannot be read.
    const LibraryLesson* find(std::string_view name) const;
    // Makes find() read the lesson again.
    void forget(const std::string& name) { lessons_.erase(name); }
    const LessonProgress& progress() const { return progress_; }

    // Returns whether a lesson of this name comes with the program.
    bool has(std::string_view name) const;

    // The key of a lesson in the progress: its name if it comes with the program, else a path of its file.
    std::string name_of(const std::string& path) const;

    // A browser forgets the files that the user has opened, so the library keeps copies of such lessons beside the
    // progress. This returns the path of the copy, which has the translations too. Lessons that differ get different
    // copies. It returns `path` if that lasts already, or if no copy can be written.
    std::string keep_copy(const std::string& path) const;
    bool is_copy(const std::string& name) const;
    // Deletes a copy, and the user's progress in it.
    void remove_copy(const std::string& name);

    // Returns whether the user has reached the end of every chapter.
    bool is_finished(std::string_view name) const;

    // Returns the step where the user left the lesson, or 0 for a new lesson.
    std::size_t resume_step(std::string_view name, const lesson::CompiledLesson& lesson) const;
    // This overload is for a lesson that is not open. It also returns 0 if the user left at the last step.
    std::size_t resume_step(std::string_view name) const;

    // Records that the user has reached this step.
    void save_progress(std::string_view name, const lesson::CompiledLesson& lesson, std::size_t step);
    // Records that the user is at this item of the course.
    void save_item(const std::string& key, bool is_done);
    void save_ideas_to_revise(std::set<std::string> ideas);

  private:
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override { progress_ = LessonProgress::read(root); }
    nlohmann::json merge(const JsonVersions& root) const override;

    std::filesystem::path copies_folder() const { return path().parent_path() / "lessons"; }

    std::filesystem::path assets_;
    mutable std::map<std::string, std::optional<LibraryLesson>> lessons_;
    LessonProgress progress_;
    std::string own_last_item_; // the last item of this window; that of the progress may come from another one
};

} // namespace app
