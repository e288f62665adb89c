// A feature, such as the laboratory, tells the program in one table what it offers. The top bar, Find, links,
// the course and the opening of files read these tables. app/program/features.cpp lists the features.
#pragma once

#include <memory>
#include <span>

#include "app/framework/action.h"
#include "app/framework/course_item.h"
#include "app/framework/workspace.h"

namespace app {

class Service;

// An entry of the top bar.
struct Place {
    std::string id; // in links; the catalog has "place.ID" and "place.ID.about"
    std::shared_ptr<Screen> (*make_screen)(const Workspace&);
    bool is_kept = true; // the program keeps the first screen; otherwise it calls make_screen for each visit
};

// A command without a keyboard shortcut. All shortcuts are in command_table.h, so that none is taken twice.
struct FeatureCommand {
    std::string label; // a catalog key; LABEL.about may describe the command
    Action action;
    // The id of a place that shows the command in addition to Find. For "play", it is in the menu of a run.
    std::string_view place = {};
    bool needs_simulated_run = false;               // it is unavailable while the last run is an imported trace
    bool (*is_offered)(const Workspace&) = nullptr; // null: always
};

// The link "#NAME=ID" opens the course's item of the kind NAME.
struct LinkKey {
    std::string_view name;
    // Returns the file that "#NAME=all" opens. It is null unless all items of the kind are tasks in one shipped file.
    std::filesystem::path (*task_file)(const std::filesystem::path& assets) = nullptr;
};

// Each function returns the action that opens its argument, or nullopt if the feature does not handle such content.
// Like every action, the result goes to the top screen first.
struct FileTypes {
    using Opening = std::variant<Action, file::Problem>;

    // This one is asked before the window opens, about a file of the command line that is neither a run nor a lesson.
    // Later, a feature takes OpenFile and OpenDropped in Feature::apply, where it need not answer at once.
    std::optional<Action> (*from_paths)(std::span<const std::string> paths) = nullptr;
    // This one is asked before the program tries to read a text as a run or a lesson.
    std::optional<Action> (*from_pasted_text)(std::string_view text) = nullptr;
    // This one is asked about a text that is neither a run nor a lesson.
    std::optional<Opening> (*from_unknown_text)(std::string_view text, const std::string& path) = nullptr;
    // This one is asked before a lesson is played. `path` is empty for a lesson without a file.
    std::optional<Action> (*from_lesson)(const Workspace&, const lesson::Lesson&, const std::string& path) = nullptr;
};

// Unfinished work that a place offers to continue.
struct Reminder {
    std::string id; // a part of the ids of its buttons
    std::string text;
    Action open;
    std::optional<Action> dismiss = {};
};

// Every member may be empty or null.
struct Feature {
    // Adds the feature's state to Workspace::shared, once at the start. Returns a notice if something cannot be read.
    std::optional<Notice> (*set_up)(const Workspace&) = nullptr;
    std::vector<Place> places = {};
    std::vector<std::unique_ptr<ItemKind> (*)(const Workspace&)> item_kinds = {};
    std::vector<FeatureCommand> commands = {};
    std::vector<LinkKey> link_keys = {};
    // Returns whether one of the feature's screens reads this parameter of a link; see ApplyLinkParameters.
    bool (*is_screen_parameter)(std::string_view name) = nullptr;
    // Plays up to the moment that a link opens, for a picture. Returns nullopt if the link has no such moment.
    std::optional<sim::World> (*world_of_link)(const Workspace&, std::string_view link) = nullptr;
    FileTypes file_types = {};
    std::vector<Reminder> (*reminders)(const Workspace&, std::string_view place) = nullptr;
    // Returns whether the feature holds work that it never stores. A browser then asks before it leaves the page.
    bool (*has_work_in_memory)(const Workspace&) = nullptr;
    // Returns the actions that resume what a crash has interrupted, if anything. It is called at a start without a file
    // or a link.
    Actions (*resume)(const Workspace&) = nullptr;
    // Like Screen::apply, for the actions that the top screen has not taken. `top` is null before the first screen
    // opens.
    bool (*apply)(const Workspace&, const Screen* top, const Action&, Actions& consequences) = nullptr;
    // The program calls this once, after it has set up all features.
    std::unique_ptr<Service> (*make_service)(const Workspace&) = nullptr;
};
using Features = std::span<const Feature>;

// --- For writing a feature ---

template <class T>
std::shared_ptr<Screen> make_screen(const Workspace& workspace) {
    return std::make_shared<T>(workspace);
}

template <class T>
std::unique_ptr<ItemKind> make_item_kind(const Workspace& workspace) {
    return std::make_unique<T>(workspace);
}

// --- For asking all features ---

// Returns the commands that are offered now: all of them, or those of one place.
std::vector<FeatureCommand> offered_commands(const Workspace& workspace, std::optional<std::string_view> place = {});

// Calls one function of FileTypes for each feature that has it, and returns the first result.
template <class Function, class... Arguments>
std::invoke_result_t<Function, const Arguments&...> find_opening(Features features, Function FileTypes::*member,
                                                                 const Arguments&... arguments) {
    for (const Feature& feature : features) {
        const Function function = feature.file_types.*member;
        if (function == nullptr) continue;
        if (auto opening = function(arguments...)) return opening;
    }
    return std::nullopt;
}

} // namespace app
