#include "app/play/files/open_link.h"

#include <algorithm>
#include <utility>

#include "app/play/lesson/counterexample.h"

namespace app {
namespace {

// Says why the link's file could not be opened. A missing file is reported as a wrong name in the link.
file::Problem link_problem(const ShareLink& link, const std::string& path, const file::Problem& problem) {
    if (problem.location != "reading")
        return {(path.empty() ? "link: run" : path) + ": " + problem.location, problem.message};
    const auto missing = [](const std::string& key, const std::string& name) {
        return file::Problem{"link: " + key, "there is no \"" + name + "\""};
    };
    if (!link.counterexample.empty()) return missing("breaks", link.counterexample);
    if (!link.scenario.empty()) return missing("scenario", link.scenario);
    return missing("lesson", link.lesson);
}

// Returns the index of the step that the link names, and rewrites the link as the program would name that step. A
// number is clamped to the lesson's range. `lesson` may be null.
std::optional<std::size_t> resolve_step(ShareLink& link, const lesson::CompiledLesson* lesson) {
    if (!link.step && link.step_id.empty()) return std::nullopt;
    std::optional<std::size_t> index;
    if (lesson != nullptr && !lesson->steps.empty() && link.step) {
        const std::uint64_t number = std::clamp<std::uint64_t>(*link.step, 1, lesson->last_number());
        index = lesson->first_with_number(static_cast<std::size_t>(number));
    } else if (lesson != nullptr && !link.step) {
        index = lesson->find_step(link.step_id);
    }
    const bool is_found = index && (!link.step || link.step == lesson->number_of(*index));
    const std::string key(link.task ? link.task->key.name : "beat");
    if (!is_found) link.ignored.push_back(key + '=' + (link.step ? std::to_string(*link.step) : link.step_id));
    const ShareLink normalized = index ? link_to_lesson_step(*lesson, *index) : ShareLink{};
    link.step = normalized.step;
    link.step_id = normalized.step_id;
    return index;
}

} // namespace

std::string file_of(const ShareLink& link, const std::filesystem::path& assets) {
    if (!link.run.empty() || !link.page.empty()) return {};
    if (link.task) return link.task->key.task_file(assets).string();
    if (!link.counterexample.empty()) return counterexample_path(assets, link.counterexample).string();
    if (!link.scenario.empty()) return (assets / "scenarios" / (link.scenario + ".json")).string();
    if (std::string carried = carried_file(assets); link.lesson.empty() && !carried.empty()) return carried;
    const std::string lesson = link.lesson.empty() ? std::string(kFirstLesson) : link.lesson;
    return (assets / "lessons" / (lesson + ".json")).string();
}

std::variant<OpenedShareLink, file::Problem> open_link(std::string_view text, const std::filesystem::path& assets,
                                                       const Languages& languages, Features features) {
    auto parsed = read_link(text, features);
    if (auto* problem = std::get_if<file::Problem>(&parsed)) return std::move(*problem);
    auto& link = std::get<ShareLink>(parsed);
    const std::string path = file_of(link, assets);
    OpenedFile opened;
    if (link.page.empty()) opened = path.empty() ? open_text(link.run, features) : open_file(path, features);
    if (const auto* problem = std::get_if<file::Problem>(&opened)) return link_problem(link, path, *problem);
    if (link.run.empty() && !link.counterexample.empty()) convert_to_lesson(opened, languages, CodeLibrary(assets));

    // A file of tasks is a lesson with a step for each task.
    if (link.task && link.task->id != kAllTasks) link.step_id = link.task->id;
    const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened);
    std::optional<std::size_t> step = resolve_step(link, lesson);
    if (link.task && step && link.run.empty()) {
        // The task is opened by itself, so that Back does not lead to the list of all tasks.
        link.page = item_key(link.task->key.name, lesson->step(*step).id);
        link.step.reset();
        step.reset();
    }

    if (!link.language.empty() && languages.find(link.language) == nullptr) {
        link.ignored.push_back("lang=" + link.language);
        link.language.clear();
    }
    return OpenedShareLink{std::move(link), path, std::move(opened), step};
}

} // namespace app
