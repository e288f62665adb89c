#include "app/lesson/lesson_library.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/io/assets.h"
#include "app/io/file_system.h"
#include "app/lesson/lesson_focus.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

// A translation is stored next to its lesson: "walkthrough.de.json" belongs to "walkthrough.json".
bool is_translation(const std::filesystem::path& path) {
    return path.extension() == ".json" && !path.stem().extension().empty();
}

std::vector<std::filesystem::path> translations_of(const std::filesystem::path& lesson) {
    const auto folder = lesson.has_parent_path() ? lesson.parent_path() : std::filesystem::path(".");
    std::vector<std::filesystem::path> files = json_files(folder);
    std::erase_if(files, [&](const std::filesystem::path& file) {
        return !is_translation(file) || file.stem().stem() != lesson.stem();
    });
    return files;
}

std::optional<file::Problem> translate(lesson::Lesson& lesson, const std::filesystem::path& path) {
    const auto in_file = [&](const file::Problem& problem) {
        return file::Problem{path.filename().string(), problem.location + ": " + problem.message};
    };
    const auto text = read_text_file(path.string());
    if (const auto* problem = std::get_if<file::Problem>(&text)) return in_file(*problem);
    const auto problem = lesson::add_translation(lesson, std::get<std::string>(text));
    return problem ? std::optional(in_file(*problem)) : std::nullopt;
}

// The menu's order: lessons without a topic come first.
std::ptrdiff_t topic_order(const lesson::Lesson& lesson) {
    return lesson.topic.empty() ? -1 : std::ranges::find(lesson::kTopics, lesson.topic) - lesson::kTopics.begin();
}

struct BundledLesson {
    std::filesystem::path path;
    lesson::Lesson lesson;
};

constexpr std::size_t kMaxSteps = 100'000; // a higher count means that the file is damaged

LessonPosition parse_position(const nlohmann::json& json) {
    LessonPosition position;
    if (!json.is_object()) return position;
    if (const auto step = json.find("beat"); step != json.end() && step->is_string()) position.step = *step;
    const auto seen = json.find("seen");
    if (seen == json.end() || !seen->is_object()) return position;
    for (const auto& [chapter, count] : seen->items()) {
        if (count.is_number_unsigned()) position.seen[chapter] = std::min(count.get<std::size_t>(), kMaxSteps);
    }
    return position;
}

constexpr std::size_t kMaxProgressFileBytes = std::size_t{1} << 20U;

std::filesystem::path file_of_lesson(const std::filesystem::path& assets, std::string_view name) {
    return assets / "lessons" / (std::string(name) + ".json");
}

LibraryLesson summarize(const std::filesystem::path& path, const lesson::Lesson& lesson) {
    LibraryLesson summary{.path = path.string(),
                          .name = path.stem().string(),
                          .title = lesson.title,
                          .about = lesson.about,
                          .topic = lesson.topic,
                          .chapters = {}};
    for (const lesson::Chapter& chapter : lesson.chapters)
        summary.chapters.push_back({chapter.id, chapter.title, chapter.steps.size()});
    return summary;
}

// The lessons that come with the program and can be read, in the order of the menu: the walkthrough first.
std::vector<BundledLesson> bundled_lessons(const std::filesystem::path& assets) {
    std::vector<BundledLesson> lessons;
    for (const std::filesystem::path& file : json_files(assets / "lessons")) {
        if (is_translation(file)) continue;
        auto loaded = load_lesson(file.string());
        if (auto* found = std::get_if<LoadedLesson>(&loaded)) lessons.push_back({file, std::move(found->lesson)});
    }
    std::ranges::sort(lessons, {}, [](const BundledLesson& bundled) {
        return std::tuple(topic_order(bundled.lesson), bundled.lesson.order, bundled.path);
    });
    return lessons;
}

} // namespace

std::string lesson_path(const std::string& path_or_name) {
    std::error_code error;
    const bool is_name = path_or_name.find_first_of("/.") == std::string::npos && path_or_name != "-";
    if (!is_name || std::filesystem::is_regular_file(path_or_name, error)) return path_or_name;
    const auto assets = find_assets();
    if (!assets) return path_or_name;
    const std::filesystem::path bundled = *assets / "lessons" / (path_or_name + ".json");
    return std::filesystem::is_regular_file(bundled, error) ? bundled.string() : path_or_name;
}

std::variant<LoadedLesson, file::Problem> read_lesson(std::string_view text, const std::string& path) {
    auto parsed = lesson::read_lesson(text, lesson_parts());
    if (auto* problem = std::get_if<file::Problem>(&parsed)) return std::move(*problem);
    LoadedLesson loaded{std::get<lesson::Lesson>(std::move(parsed)), {}};
    if (path == "-") return loaded;
    for (const auto& translation : translations_of(path)) {
        if (auto problem = translate(loaded.lesson, translation)) loaded.skipped.push_back(*std::move(problem));
    }
    return loaded;
}

std::variant<LoadedLesson, file::Problem> load_lesson(const std::string& path_or_name) {
    const std::string path = lesson_path(path_or_name);
    const auto text = read_text_file(path);
    if (const auto* problem = std::get_if<file::Problem>(&text)) return *problem;
    return read_lesson(std::get<std::string>(text), path);
}

const LessonPosition* LessonProgress::find(std::string_view lesson) const {
    const auto position = positions_.find(lesson);
    return position == positions_.end() ? nullptr : &position->second;
}

std::size_t LessonProgress::seen(std::string_view lesson, std::string_view chapter) const {
    const LessonPosition* position = find(lesson);
    if (position == nullptr) return 0;
    const auto count = position->seen.find(chapter);
    return count == position->seen.end() ? 0 : count->second;
}

bool LessonProgress::record_step(std::string_view lesson, const lesson::CompiledLesson& compiled, std::size_t step) {
    LessonPosition& position = positions_[std::string(lesson)];
    const LessonPosition before = position;
    position.step = compiled.step(step).id;
    std::size_t& seen = position.seen[compiled.chapter_of(step).id];
    seen = std::max(seen, compiled.steps[step].index_in_chapter + 1);
    return position != before;
}

LessonProgress LessonProgress::read(std::string_view json) {
    LessonProgress progress;
    const auto root = nlohmann::json::parse(json, nullptr, false);
    if (!root.is_object()) return progress;
    const auto lessons = root.find("lessons");
    if (lessons == root.end() || !lessons->is_object()) return progress;
    for (const auto& [lesson, position] : lessons->items())
        progress.positions_[lesson] = parse_position(position);
    return progress;
}

std::string LessonProgress::write() const {
    nlohmann::ordered_json lessons = nlohmann::ordered_json::object();
    for (const auto& [lesson, position] : positions_) {
        nlohmann::ordered_json seen = nlohmann::ordered_json::object();
        for (const auto& [chapter, count] : position.seen)
            seen[chapter] = count;
        lessons[lesson] = {{"beat", position.step}, {"seen", seen}};
    }
    // The name of a lesson from a file may not be UTF-8; without `replace`, dump() would throw.
    return nlohmann::ordered_json{{"lessons", lessons}}.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) +
           "\n";
}

LessonLibrary::LessonLibrary(const std::filesystem::path& assets, std::filesystem::path progress_file)
    : assets_(assets), file_(std::move(progress_file)) {
    if (file_.empty()) return;
    const auto text = read_whole_file(file_.string(), kMaxProgressFileBytes);
    if (const auto* bytes = std::get_if<std::string>(&text)) progress_ = LessonProgress::read(*bytes);
}

const std::vector<LibraryLesson>& LessonLibrary::lessons() const {
    if (!lessons_) {
        lessons_.emplace();
        for (const BundledLesson& bundled : bundled_lessons(assets_))
            lessons_->push_back(summarize(bundled.path, bundled.lesson));
    }
    return *lessons_;
}

bool LessonLibrary::has(std::string_view name) const {
    std::error_code error;
    return std::filesystem::is_regular_file(file_of_lesson(assets_, name), error);
}

std::string LessonLibrary::name_of(const std::string& path) const {
    const std::string name = std::filesystem::path(path).stem().string();
    std::error_code error;
    return std::filesystem::equivalent(file_of_lesson(assets_, name), path, error) ? name : path;
}

const LibraryLesson* LessonLibrary::after(std::string_view name) const {
    const auto lesson = std::ranges::find(lessons(), name, &LibraryLesson::name);
    if (lesson == lessons().end() || lesson + 1 == lessons().end()) return nullptr;
    return &*(lesson + 1);
}

std::size_t LessonLibrary::resume_step(std::string_view name, const lesson::CompiledLesson& lesson) const {
    const LessonPosition* entry = progress_.find(name);
    return entry == nullptr ? 0 : lesson.find_step(entry->step).value_or(0);
}

std::optional<FileProblem> LessonLibrary::save_progress(std::string_view name, const lesson::CompiledLesson& lesson,
                                                        std::size_t step) {
    if (!progress_.record_step(name, lesson, step) || file_.empty()) return std::nullopt;
    auto problem = write_user_file(file_, progress_.write());
    // Report the problem only once.
    if (problem && std::exchange(problem_reported_, true)) return std::nullopt;
    return problem;
}

} // namespace app
