#include "app/program/startup.h"

#include <utility>

#include "app/framework/lesson_library.h"
#include "app/framework/share_link.h"
#include "app/framework/user_json.h"
#include "app/homework/download_reader.h"
#include "app/play/files/open_document.h"
#include "app/system/assets.h"
#include "app/system/file_system.h"
#include "app/system/os/system.h"

namespace app {
namespace {

Settings stored_settings(const UserFolders& folders, const Languages& languages, const StartupRequest& request) {
    Settings settings{.dark = request.prefers_dark, .reduced_motion = request.prefers_reduced_motion};
    settings.language = languages.of_locale(os::system_locale()).code;
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        const std::string locale = os::environment_variable(name);
        if (locale.empty()) continue;
        settings.language = languages.of_locale(locale).code;
        break;
    }
    if (folders.config.empty()) return settings;
    if (const auto text = read_user_file(folders.settings_file())) return read_settings(*text, settings, languages);
    apply_first_run_layout(settings);
    return settings;
}

std::string error_line(const std::string& name, const file::Problem& problem) {
    return (name.empty() ? std::string() : name + ": ") + problem.location + ": " + problem.message;
}

} // namespace

std::variant<Startup, std::string> prepare_startup(StartupRequest request) {
    const auto assets = find_assets();
    if (!assets) {
        return "assets: not found next to the program, expected their folder there (unpack the whole archive first) or "
               "in $RAFTARIUM_ASSETS";
    }
    auto languages = Languages::load(*assets);
    if (auto* error = std::get_if<std::string>(&languages)) return std::move(*error);
    auto& known_languages = std::get<Languages>(languages);
    const UserFolders folders = user_folders(os::environment_variable);
    const Settings saved_settings = stored_settings(folders, known_languages, request);
    Settings settings = saved_settings;
    std::string path;
    std::string page;
    std::string lab_parameters;
    OpenedFile opened;
    std::optional<why::Claim> question;
    std::optional<Notice> notice;
    if (request.file && is_link(*request.file)) {
        auto result = open_link(*request.file, *assets, known_languages);
        if (const auto* problem = std::get_if<file::Problem>(&result)) return error_line("", *problem);
        OpenedShareLink& link = std::get<OpenedShareLink>(result);
        path = std::move(link.path);
        opened = std::move(link.opened);
        // Options of the command line take precedence over the link.
        apply_link(link.link, settings);
        page = link.link.page;
        lab_parameters = link.link.lab_parameters;
        question = link.link.question;
        notice = notice_about(link.link);
        if (!request.step) request.step = link.link.step;
        const bool is_scenario = !std::holds_alternative<lesson::CompiledLesson>(opened);
        if (!request.at && is_scenario) request.at = link.link.at;
    } else if (!request.file && !request.step && !request.at && !request.picture && !request.present &&
               !request.is_embedded) {
        page = "place=learn";
    } else {
        path = request.file ? lesson_path(*request.file) : file_of({}, *assets);
        opened = open_file(path);
        const auto* problem = std::get_if<file::Problem>(&opened);
        if (problem != nullptr && peek({&path, 1}).rows.empty()) return error_line(path, *problem);
    }
    if (request.language) {
        const Language* language = known_languages.find(*request.language);
        if (language == nullptr) {
            return "--lang: \"" + *request.language + "\" is not understood, expected " + known_languages.codes() +
                   ", see raftarium --help";
        }
        settings.language = language->code;
    }
    settings.dark = request.dark.value_or(settings.dark);
    if (request.present) settings.presenting = true;
    Startup startup{.assets = *assets,
                    .languages = std::move(known_languages),
                    // Taking a picture must not change the user's files.
                    .folders = request.picture ? UserFolders{} : folders,
                    .settings = std::move(settings),
                    .file = path,
                    .scenario = {},
                    .offers_last_run = (!request.file || !page.empty()) && !request.picture,
                    .paint_png = {}};
    startup.saved_settings = saved_settings;
    startup.is_embedded = request.is_embedded;
    startup.page = std::move(page);
    startup.lab_parameters = std::move(lab_parameters);
    startup.has_hand_ins = std::holds_alternative<file::Problem>(opened);
    startup.question = question;
    startup.notice = std::move(notice);
    if (auto* scenario = std::get_if<file::Scenario>(&opened)) startup.scenario = std::move(*scenario);
    if (auto* run = std::get_if<EventFileRun>(&opened)) {
        startup.scenario = std::move(run->scenario);
        startup.file.clear();
    }
    if (auto* lesson = std::get_if<lesson::CompiledLesson>(&opened)) startup.lesson = std::move(*lesson);
    if (auto* experiment = std::get_if<lab::Experiment>(&opened)) startup.experiment = std::move(*experiment);
    if (request.at && !request.picture) {
        if (startup.lesson) return path + ": --at: is for a scenario, expected --beat for a lesson";
        startup.at = request.at;
    }
    if (request.step) {
        const std::size_t steps = startup.lesson ? startup.lesson->steps.size() : 0;
        if (*request.step < 1 || *request.step > steps) {
            return path + ": --beat: is " + std::to_string(*request.step) + ", expected a step of a lesson" +
                   (steps > 0 ? ", from 1 to " + std::to_string(steps) : "");
        }
        startup.step = *request.step - 1;
    }
    return startup;
}

} // namespace app
