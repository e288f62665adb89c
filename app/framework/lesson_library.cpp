#include "app/framework/lesson_library.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/framework/lesson_parts.h"
#include "app/framework/user_files.h"
#include "app/framework/user_json.h"
#include "app/framework/web_page.h"
#include "app/system/assets.h"
#include "app/system/file_system.h"
#include "app/system/text_hash.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

std::optional<file::Problem> translate(lesson::Lesson& lesson, const std::filesystem::path& path) {
    const auto in_file = [&](const file::Problem& problem) {
        return file::Problem{path.filename().string(), problem.location + ": " + problem.message};
    };
    const auto text = read_text_file(path.string());
    if (const auto* problem = std::get_if<file::Problem>(&text)) return in_file(*problem);
    const auto problem = lesson::add_translation(lesson, std::get<std::string>(text));
    return problem ? std::optional(in_file(*problem)) : std::nullopt;
}

constexpr std::size_t kMaxStoredSteps = 100'000; // a higher count means that the file is damaged

LessonPosition parse_position(const nlohmann::json& json) {
    LessonPosition position;
    if (const nlohmann::json& step = member_of(json, "beat"); step.is_string()) position.step = step;
    const nlohmann::json& seen = member_of(json, "seen");
    if (!seen.is_object()) return position;
    for (const auto& [chapter, count] : seen.items()) {
        if (count.is_number_unsigned()) position.seen[chapter] = std::min(count.get<std::size_t>(), kMaxStoredSteps);
    }
    return position;
}

std::filesystem::path file_of_lesson(const std::filesystem::path& assets, std::string_view name) {
    return assets / "lessons" / (std::string(name) + ".json");
}

LibraryLesson summarize_lesson(const std::filesystem::path& path, const lesson::Lesson& lesson) {
    LibraryLesson summary{path.string(), lesson.title, lesson.about, lesson.topic, lesson.order, {}, {}};
    for (const lesson::Chapter& chapter : lesson.chapters) {
        for (std::size_t i = 0; i < chapter.steps.size(); ++i) {
            const lesson::Step& step = chapter.steps[i];
            summary.steps.push_back(
                {step.id, step.task ? lesson::Texts() : step.text, summary.chapters.size(), i, step.has_same_number});
        }
        summary.chapters.push_back({chapter.id, chapter.numbers_in_first(chapter.steps.size())});
    }
    return summary;
}

} // namespace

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
    const std::optional<WebPageContent> page = read_web_page(text);
    if (page && !lesson::is_lesson(page->text))
        return file::Problem{"reading", "is a web page that holds no lesson file, expected a lesson or an assignment"};
    auto parsed = lesson::read_lesson(page ? std::string_view(page->text) : text, lesson_parts());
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

std::string LibraryLesson::position_text(std::size_t step, const render::Catalog& catalog) const {
    const std::string number = std::to_string(steps[step].index_in_chapter + 1);
    if (chapters.size() == 1) return catalog.fill("lesson.position", {{"step", number}});
    return catalog.fill("lesson.position_in_chapter",
                        {{"chapter", std::to_string(steps[step].chapter + 1)}, {"step", number}});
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
    const std::size_t numbers = compiled.chapter_of(step).numbers_in_first(compiled.steps[step].index_in_chapter + 1);
    const bool is_last_with_number = step == compiled.last_with_number(compiled.number_of(step));
    seen = std::max(seen, is_last_with_number ? numbers : numbers - 1);
    return position != before;
}

LessonProgress LessonProgress::read(const nlohmann::json& root) {
    LessonProgress progress;
    if (const nlohmann::json& last = member_of(root, "last"); last.is_string()) progress.last_item = last;
    for (const std::string& key : strings_in(member_of(root, "done")))
        progress.done_items.insert(key);
    for (const std::string& idea : strings_in(member_of(root, "revise")))
        progress.ideas_to_revise.insert(idea);
    const nlohmann::json& lessons = member_of(root, "lessons");
    if (!lessons.is_object()) return progress;
    for (const auto& [lesson, position] : lessons.items())
        progress.positions_[lesson] = parse_position(position);
    return progress;
}

nlohmann::json LessonProgress::write() const {
    nlohmann::json lessons = nlohmann::json::object();
    for (const auto& [lesson, position] : positions_)
        lessons[lesson] = {{"beat", position.step}, {"seen", position.seen}};
    return {{"lessons", lessons}, {"last", last_item}, {"done", done_items}, {"revise", ideas_to_revise}};
}

LessonLibrary::LessonLibrary(const std::filesystem::path& assets, std::filesystem::path progress_file)
    : SharedFile(std::move(progress_file)), assets_(assets) {
    sync();
}

std::vector<std::string> LessonLibrary::names() const {
    std::set<std::string> all;
    for (const std::filesystem::path& file : json_files(assets_ / "lessons")) {
        if (!is_translation(file)) all.insert(file.stem().string());
    }
    for (const auto& [name, position] : progress_.positions())
        all.insert(name);
    return {all.begin(), all.end()};
}

std::string LessonLibrary::path_of(std::string_view name) const {
    return has(name) ? file_of_lesson(assets_, name).string() : std::string(name);
}

const LibraryLesson* LessonLibrary::find(std::string_view name) const {
    const auto [entry, is_new] = lessons_.try_emplace(std::string(name));
    // The progress may name standard input or a pipe, which cannot be read again.
    if (std::error_code error; is_new && std::filesystem::is_regular_file(path_of(name), error)) {
        const auto loaded = load_lesson(path_of(name));
        if (const auto* found = std::get_if<LoadedLesson>(&loaded))
            entry->second = summarize_lesson(path_of(name), found->lesson);
    }
    return entry->second ? &*entry->second : nullptr;
}

bool LessonLibrary::has(std::string_view name) const {
    std::error_code error;
    return std::filesystem::is_regular_file(file_of_lesson(assets_, name), error);
}

std::string LessonLibrary::name_of(const std::string& path) const {
    std::string name = std::filesystem::path(path).stem().string();
    std::error_code error;
    if (std::filesystem::equivalent(file_of_lesson(assets_, name), path, error)) return name;
    if (!std::filesystem::is_regular_file(path, error)) return path;
    // The progress may spell the path in another way.
    for (const auto& [known, position] : progress_.positions()) {
        if (std::filesystem::equivalent(known, path, error)) return known;
    }
    return absolute_path(path);
}

std::string LessonLibrary::keep_copy(const std::string& path) const {
    if (is_copy(path) || path.starts_with((assets_ / "").string())) return path;
    const auto read = read_text_file(path);
    const auto* text = std::get_if<std::string>(&read);
    if (text == nullptr) return path;
    const std::optional<WebPageContent> page = read_web_page(*text);
    const WebPageContent content = lesson_page_content("", page ? page->text : *text, path);
    const std::string stem =
        (copies_folder() / std::to_string(hash_of_text(0, content.text)) / std::filesystem::path(path).stem()).string();
    for (const auto& [ending, translation] : content.translations) {
        if (write_user_file(stem + ending, translation)) return path;
    }
    return write_user_file(stem + ".json", content.text) ? path : stem + ".json";
}

bool LessonLibrary::is_copy(const std::string& name) const {
    return std::filesystem::path(name).parent_path().parent_path() == copies_folder();
}

void LessonLibrary::remove_copy(const std::string& name) {
    std::error_code ignored;
    for (const std::filesystem::path& translation : translations_of(name))
        std::filesystem::remove(translation, ignored);
    std::filesystem::remove(name, ignored);
    forget(name);
    progress_.remove(name);
    sync();
}

bool LessonLibrary::is_finished(std::string_view name) const {
    const auto is_seen = [&](const auto& chapter) { return progress_.seen(name, chapter.id) >= chapter.number_count; };
    return progress_.find(name) != nullptr && find(name) != nullptr &&
           std::ranges::all_of(find(name)->chapters, is_seen);
}

std::size_t LessonLibrary::resume_step(std::string_view name) const {
    if (progress_.find(name) == nullptr || find(name) == nullptr) return 0;
    const std::vector<LibraryLesson::Step>& steps = find(name)->steps;
    const auto found = std::ranges::find(steps, progress_.find(name)->step, &LibraryLesson::Step::id);
    if (found == steps.end() || found + 1 == steps.end()) return 0;
    // The last step may have been divided since the user finished the lesson.
    if (is_finished(name) && std::all_of(found + 1, steps.end(), std::mem_fn(&LibraryLesson::Step::has_same_number)))
        return 0;
    return static_cast<std::size_t>(found - steps.begin());
}

std::size_t LessonLibrary::resume_step(std::string_view name, const lesson::CompiledLesson& lesson) const {
    const LessonPosition* entry = progress_.find(name);
    return entry == nullptr ? 0 : lesson.find_step(entry->step).value_or(0);
}

void LessonLibrary::save_progress(std::string_view name, const lesson::CompiledLesson& lesson, std::size_t step) {
    if (progress_.record_step(name, lesson, step)) sync();
}

void LessonLibrary::save_item(const std::string& key, bool is_done) {
    const bool is_newly_done = is_done && progress_.done_items.insert(key).second;
    if (own_last_item_ == key && !is_newly_done) return;
    own_last_item_ = key;
    progress_.last_item = key;
    sync();
}

void LessonLibrary::save_ideas_to_revise(std::set<std::string> ideas) {
    if (ideas == progress_.ideas_to_revise) return;
    progress_.ideas_to_revise = std::move(ideas);
    sync();
}

nlohmann::json LessonLibrary::to_json() const {
    return progress_.write();
}

nlohmann::json LessonLibrary::merge(const JsonVersions& root) const {
    nlohmann::json merged = merge_members(root);
    merged["done"] = merge_string_lists(root.member("done"));
    merged["revise"] = merge_string_lists(root.member("revise"));
    for (const auto& [name, position] : merged["lessons"].items()) {
        if (position.is_object()) position["seen"] = merge_maxima(root.member("lessons").member(name).member("seen"));
    }
    return merged;
}

} // namespace app
