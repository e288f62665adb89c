#include "app/program/startup.h"

#include <utility>

#include "app/framework/lesson_library.h"
#include "app/framework/share_link.h"
#include "app/framework/user_json.h"
#include "app/play/files/open_link.h"
#include "app/play/files/start_actions.h"
#include "app/program/features.h"
#include "app/program/program.h"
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

// Each of the following functions that can fail returns one line that says what is wrong.
using StartupError = std::optional<std::string>;

void start_with(Startup& startup, const std::string& path, OpenedFile opened) {
    startup.file = path;
    if (auto* scenario = std::get_if<file::Scenario>(&opened)) startup.scenario = std::move(*scenario);
    if (auto* run = std::get_if<EventFileRun>(&opened)) {
        startup.scenario = std::move(run->scenario);
        startup.file.clear(); // saving must not replace that file
    }
    if (auto* lesson = std::get_if<lesson::CompiledLesson>(&opened)) startup.lesson = std::move(*lesson);
    if (auto* action = std::get_if<Action>(&opened)) startup.opening = std::move(*action);
}

// The link's step and time go into the request, unless the command line has given its own.
StartupError start_with_link(Startup& startup, StartupRequest& request) {
    auto result = open_link(*request.file, startup.assets, startup.languages, features());
    if (const auto* problem = std::get_if<file::Problem>(&result)) return problem_line("", *problem);
    auto& [link, path, opened, step] = std::get<OpenedShareLink>(result);
    start_with(startup, path, std::move(opened));
    apply_link(link, startup.settings);
    startup.page = link.page;
    startup.screen_parameters = link.screen_parameters;
    startup.question = link.question;
    startup.notice = notice_about(link);
    startup.step = step;
    if (!request.at && !startup.lesson && link.position) request.at = link.position->at;
    return std::nullopt;
}

StartupError start_with_file(Startup& startup, const std::string& path) {
    OpenedFile opened = open_file(path, features());
    if (const auto* problem = std::get_if<file::Problem>(&opened)) {
        startup.opening = find_opening(features(), &FileTypes::from_paths, std::span(&path, 1));
        if (!startup.opening) return problem_line(path, *problem);
    }
    start_with(startup, path, std::move(opened));
    return std::nullopt;
}

StartupError choose_first_screen(Startup& startup, StartupRequest& request) {
    if (request.file && is_link(*request.file, features())) return start_with_link(startup, request);
    if (request.file) return start_with_file(startup, lesson_path(*request.file));
    const bool skips_home_page = request.step || request.at || request.picture || request.present ||
                                 request.is_embedded || !carried_file(startup.assets).empty();
    if (skips_home_page) return start_with_file(startup, file_of({}, startup.assets));
    startup.page = "place=learn";
    return std::nullopt;
}

StartupError override_settings(Startup& startup, const StartupRequest& request) {
    if (request.language) {
        const Language* language = startup.languages.find(*request.language);
        if (language == nullptr) {
            return "--lang: \"" + *request.language + "\" is not understood, expected " + startup.languages.codes() +
                   ", see raftarium --help";
        }
        startup.settings.language = language->code;
    }
    if (request.dark) startup.settings.dark = *request.dark;
    if (request.present) startup.settings.presenting = true;
    return std::nullopt;
}

StartupError choose_first_moment(Startup& startup, const StartupRequest& request) {
    const bool is_file = request.file && !is_link(*request.file, features());
    const std::string path = is_file ? lesson_path(*request.file) : startup.file;
    if (request.at && !request.picture) {
        if (startup.lesson) return path + ": --at: is for a scenario, expected --beat for a lesson";
        startup.at = request.at;
    }
    if (request.step) {
        const std::size_t steps = startup.lesson ? startup.lesson->last_number() : 0;
        if (*request.step < 1 || *request.step > steps) {
            const std::string range = steps > 0 ? ", from 1 to " + std::to_string(steps) : "";
            return path + ": --beat: is " + std::to_string(*request.step) + ", expected a step of a lesson" + range;
        }
        startup.step = startup.lesson->first_with_number(static_cast<std::size_t>(*request.step));
    }
    return std::nullopt;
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

    Startup startup{.assets = *assets, .languages = std::get<Languages>(std::move(languages))};
    const UserFolders folders = user_folders(os::environment_variable);
    if (!request.picture) startup.folders = folders; // taking a picture must not change the user's files
    startup.lacks_user_folder = !request.picture && folders.state.empty();
    startup.settings = stored_settings(folders, startup.languages, request);
    startup.saved_settings = startup.settings;
    startup.platform.is_embedded = request.is_embedded;
    startup.run_before_reload = request.run_before_reload;

    if (const StartupError error = choose_first_screen(startup, request)) return *error;
    if (const StartupError error = override_settings(startup, request)) return *error;
    if (const StartupError error = choose_first_moment(startup, request)) return *error;
    startup.may_resume =
        !request.file && !request.step && !request.at && !request.is_embedded && carried_file(startup.assets).empty();
    startup.offers_last_run = (!request.file || !startup.page.empty()) && !request.picture;
    return startup;
}

std::vector<FindEntry> list_find_entries(const std::filesystem::path& assets, const Languages& languages,
                                         const std::string& language) {
    Startup startup{.assets = assets, .languages = languages, .page = "place=learn"};
    startup.settings.language = language;
    const Program program(std::move(startup));
    std::vector<FindEntry> entries = program.find_entries();
    for (FindEntry& entry : entries)
        entry.actions.clear(); // they may refer to the program
    return entries;
}

Action take_opening_action(Startup& startup) {
    if (startup.page == "place=play") return OpenPlay{{}, startup.run_before_reload};
    if (!startup.page.empty()) return ShowPage{startup.page};
    if (startup.opening) return *startup.opening;
    if (startup.lesson)
        return OpenFirstFile{{}, std::make_shared<OpenedFile>(std::move(*startup.lesson)), startup.file};
    if (startup.at) startup.scenario.now.reset();
    return OpenFirstFile{{}, std::make_shared<OpenedFile>(std::move(startup.scenario)), startup.file};
}

Actions actions_after_opening(const Startup& startup) {
    Actions actions{AddRecentFile{{}, startup.file}};
    if (!startup.screen_parameters.empty()) actions.emplace_back(ApplyLinkParameters{{}, startup.screen_parameters});
    if (startup.step) actions.emplace_back(GoToStep{*startup.step});
    if (startup.at) actions.emplace_back(PauseAt{{}, *startup.at});
    if (startup.question) actions.emplace_back(AskWhyNot{startup.question});
    return actions;
}

} // namespace app
