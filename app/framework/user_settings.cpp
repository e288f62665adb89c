#include "app/framework/user_settings.h"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"
#include "raft/core/reflection.h"

namespace app {
namespace {

constexpr int kMinTextPercent = 50;
constexpr int kMaxTextPercent = 300;
constexpr int kTextStep = 10;
constexpr int kMaxWordsPerMinute = 1000;

int clamp_text_percent(int percent) {
    return std::clamp(percent, kMinTextPercent, kMaxTextPercent);
}

// The file stores the theme as a word.
constexpr auto kTheme = &Settings::dark;
constexpr const char* kLight = "light";
constexpr const char* kDark = "dark";

// The settings whose defaults come from the system.
constexpr std::array kSystemSettings{"language", "theme", "reduced_motion"};

constexpr const char* kMaximized = "maximised";
constexpr const char* kFullScreen = "full_screen";

// Each overload of read_member() sets one member from its JSON value, and leaves it unchanged if the value is invalid.
void read_member(Settings& settings, std::string Settings::*language, const nlohmann::json& json,
                 const Languages& languages) {
    if (!json.is_string()) return;
    if (const Language* known = languages.find(json.get<std::string>())) settings.*language = known->code;
}

void read_member(Settings& settings, bool Settings::*flag, const nlohmann::json& json, const Languages&) {
    if (flag != kTheme) {
        if (json.is_boolean()) settings.*flag = json.get<bool>();
    } else if (json == kLight || json == kDark) {
        settings.*flag = json == kDark;
    }
}

void read_member(Settings& settings, int Settings::*number, const nlohmann::json& json, const Languages&) {
    if (!json.is_number_integer()) return;
    const bool is_text_percent = number == &Settings::text_percent;
    const std::int64_t lowest = is_text_percent ? kMinTextPercent : 0;
    const std::int64_t highest = is_text_percent ? kMaxTextPercent : kMaxWordsPerMinute;
    settings.*number = static_cast<int>(std::clamp(json.get<std::int64_t>(), lowest, highest));
}

void read_member(Settings& settings, Tab Settings::*tab, const nlohmann::json& json, const Languages&) {
    const auto name = json.is_string() ? std::ranges::find(kTabNames, json.get<std::string>()) : kTabNames.end();
    if (name != kTabNames.end()) settings.*tab = static_cast<Tab>(name - kTabNames.begin());
}

void read_member(Settings& settings, TabSet Settings::*tabs, const nlohmann::json& json, const Languages&) {
    if (!json.is_array()) return;
    settings.*tabs = {};
    for (const nlohmann::json& name : json) {
        const auto tab = name.is_string() ? std::ranges::find(kTabNames, name.get<std::string>()) : kTabNames.end();
        if (tab != kTabNames.end()) (settings.*tabs).insert(static_cast<Tab>(tab - kTabNames.begin()));
    }
}

// {"at": [x, y, width, height], "state": "maximised" or "full_screen", if the window is either}
void read_member(Settings& settings, WindowGeometry Settings::*window, const nlohmann::json& json, const Languages&) {
    constexpr int kMaxCoordinate = 100'000;
    if (!json.is_object() || !json.contains("at") || !json["at"].is_array() || json["at"].size() != 4) return;
    std::array<int, 4> at{};
    for (std::size_t i = 0; i < at.size(); ++i) {
        if (!json["at"][i].is_number_integer()) return;
        at[i] = static_cast<int>(
            std::clamp<std::int64_t>(json["at"][i].get<std::int64_t>(), -kMaxCoordinate, kMaxCoordinate));
    }
    if (at[2] <= 0 || at[3] <= 0) return;
    const nlohmann::json state = json.contains("state") ? json["state"] : nlohmann::json();
    settings.*window = {.x = at[0],
                        .y = at[1],
                        .width = at[2],
                        .height = at[3],
                        .maximized = state == kMaximized,
                        .full_screen = state == kFullScreen};
}

nlohmann::ordered_json json_of(const Settings& settings, Tab Settings::*tab) {
    return kTabNames[static_cast<std::size_t>(settings.*tab)];
}

nlohmann::ordered_json json_of(const Settings& settings, TabSet Settings::*tabs) {
    nlohmann::ordered_json json = nlohmann::ordered_json::array();
    for (int tab = 0; tab < kTabCount; ++tab) {
        if ((settings.*tabs).contains(static_cast<Tab>(tab))) json.push_back(kTabNames[static_cast<std::size_t>(tab)]);
    }
    return json;
}

nlohmann::ordered_json json_of(const Settings& settings, WindowGeometry Settings::*window) {
    const WindowGeometry& geometry = settings.*window;
    nlohmann::ordered_json json{{"at", {geometry.x, geometry.y, geometry.width, geometry.height}}};
    if (geometry.full_screen || geometry.maximized) json["state"] = geometry.full_screen ? kFullScreen : kMaximized;
    return json;
}

nlohmann::ordered_json json_of(const Settings& settings, bool Settings::*flag) {
    if (flag == kTheme) return settings.*flag ? kDark : kLight;
    return settings.*flag;
}

template <class Value>
nlohmann::ordered_json json_of(const Settings& settings, Value Settings::*member) {
    return settings.*member;
}

// Calls `callback(name, member)` for each setting, with its name in the file.
template <class Callback>
void for_each_setting(Callback callback) {
    callback("language", &Settings::language);
    callback("theme", &Settings::dark);
    callback("text_percent", &Settings::text_percent);
    callback("presenting", &Settings::presenting);
    callback("reduced_motion", &Settings::reduced_motion);
    callback("slow_elections", &Settings::slow_motion);
    callback("pointer_halo", &Settings::pointer_halo);
    callback("pressed_keys", &Settings::pressed_keys);
    callback("folded", &Settings::panels_hidden);
    callback("timeline", &Settings::timeline);
    callback("tabs", &Settings::tabs);
    callback("tab", &Settings::tab);
    callback("window", &Settings::window);
    callback("both_languages", &Settings::both_languages);
    callback("ask_first", &Settings::ask_first);
    callback("words_per_minute", &Settings::words_per_minute);
    callback("has_written", &Settings::has_written);
    callback("has_cut", &Settings::has_cut);
    callback("has_partitioned", &Settings::has_partitioned);
}

nlohmann::ordered_json json_of(const Settings& settings) {
    nlohmann::ordered_json root;
    for_each_setting([&](const char* name, auto member) { root[name] = json_of(settings, member); });
    return root;
}

std::string settings_file_text(const nlohmann::ordered_json& root) {
    return root.dump(2) + "\n";
}

} // namespace

void apply_first_run_layout(Settings& settings) {
    settings.timeline = false;
    settings.tabs = {};
    settings.tabs.insert(Tab::Events);
    settings.tabs.insert(Tab::Why);
}

void apply(Settings& settings, const SettingsAction& action, const Languages& languages) {
    std::visit(raft::Overloaded{
                   [&](SwitchLanguage) { settings.language = languages.next_after(settings.language).code; },
                   [&](SwitchTheme) { settings.dark = !settings.dark; },
                   [&](TextLarger) { settings.text_percent = clamp_text_percent(settings.text_percent + kTextStep); },
                   [&](TextSmaller) { settings.text_percent = clamp_text_percent(settings.text_percent - kTextStep); },
                   [&](TextNormal) { settings.text_percent = 100; },
                   [&](TogglePresenting) { settings.presenting = !settings.presenting; },
                   [&](ToggleReducedMotion) { settings.reduced_motion = !settings.reduced_motion; },
                   [&](ToggleSlowMotion) { settings.slow_motion = !settings.slow_motion; },
                   [&](TogglePanels) { settings.panels_hidden = !settings.panels_hidden; },
                   [&](ToggleTimeline) { settings.timeline = !settings.timeline; },
                   [&](TogglePointerHalo) { settings.pointer_halo = !settings.pointer_halo; },
                   [&](TogglePressedKeys) { settings.pressed_keys = !settings.pressed_keys; },
                   [&](const RememberTab& remember) { settings.tab = remember.tab; },
                   [&](const KeepTab& keep) { settings.tabs.insert(keep.tab); },
                   [&](const WindowGeometry& geometry) { settings.window = geometry; },
                   [&](ToggleBothLanguages) { settings.both_languages = !settings.both_languages; },
                   [&](ToggleAskFirst) { settings.ask_first = !settings.ask_first; },
                   [&](const RememberGesture& used) {
                       if (used.gesture == Gesture::Write) settings.has_written = true;
                       if (used.gesture == Gesture::Cut) settings.has_cut = true;
                       if (used.gesture == Gesture::Partition) settings.has_partitioned = true;
                   },
                   [&](const SetReadingSpeed& speed) {
                       settings.words_per_minute = std::clamp(speed.words_per_minute, 0, kMaxWordsPerMinute);
                   },
               },
               action);
}

Settings read_settings(std::string_view json, const Settings& defaults, const Languages& languages) {
    Settings settings = defaults;
    const nlohmann::json root = parse_user_json(json);
    for_each_setting([&](const char* name, auto member) {
        if (root.contains(name)) read_member(settings, member, root[name], languages);
    });
    return settings;
}

std::string write_settings(const Settings& settings) {
    return settings_file_text(json_of(settings));
}

// A setting that follows the system is written only if the user has chosen it, now or in an earlier session.
std::string SettingsFile::text_to_save() const {
    const nlohmann::json old = read_user_json(file_);
    nlohmann::ordered_json root = json_of(saved_);
    for (const char* name : kSystemSettings) {
        if (chosen_.contains(name)) continue;
        if (old.contains(name) && old[name].is_primitive()) {
            root[name] = old[name];
        } else {
            root.erase(name);
        }
    }
    return settings_file_text(root);
}

std::optional<FileProblem> SettingsFile::apply(const SettingsAction& action, const Languages& languages) {
    const Settings before = current_;
    app::apply(current_, action, languages);
    if (std::holds_alternative<RememberGesture>(action) && current_ == before) return std::nullopt;
    // Save only the setting that the user changed, not those from the command line or a link.
    for_each_setting([&](const char* name, auto member) {
        if (current_.*member == before.*member) return;
        saved_.*member = current_.*member;
        chosen_.insert(name);
    });
    if (file_.empty()) return std::nullopt;
    return write_user_file(file_, text_to_save());
}

} // namespace app
