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

constexpr const char* kTabsKey = "tabs";
constexpr const char* kWindowKey = "window";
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

nlohmann::json json_of(const Settings& settings, Tab Settings::*tab) {
    return kTabNames[static_cast<std::size_t>(settings.*tab)];
}

nlohmann::json json_of(const Settings& settings, TabSet Settings::*tabs) {
    nlohmann::json json = nlohmann::json::array();
    for (int tab = 0; tab < kTabCount; ++tab) {
        if ((settings.*tabs).contains(static_cast<Tab>(tab))) json.push_back(kTabNames[static_cast<std::size_t>(tab)]);
    }
    return json;
}

nlohmann::json json_of(const Settings& settings, WindowGeometry Settings::*window) {
    const WindowGeometry& geometry = settings.*window;
    nlohmann::json json{{"at", {geometry.x, geometry.y, geometry.width, geometry.height}}};
    if (geometry.full_screen || geometry.maximized) json["state"] = geometry.full_screen ? kFullScreen : kMaximized;
    return json;
}

nlohmann::json json_of(const Settings& settings, bool Settings::*flag) {
    if (flag == kTheme) return settings.*flag ? kDark : kLight;
    return settings.*flag;
}

template <class Value>
nlohmann::json json_of(const Settings& settings, Value Settings::*member) {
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
    callback(kTabsKey, &Settings::tabs);
    callback("tab", &Settings::tab);
    callback(kWindowKey, &Settings::window);
    callback("both_languages", &Settings::both_languages);
    callback("ask_first", &Settings::ask_first);
    callback("words_per_minute", &Settings::words_per_minute);
    callback("has_written", &Settings::has_written);
    callback("has_cut", &Settings::has_cut);
    callback("has_partitioned", &Settings::has_partitioned);
}

nlohmann::json json_of(const Settings& settings) {
    nlohmann::json root;
    for_each_setting([&](const char* name, auto member) { root[name] = json_of(settings, member); });
    return root;
}

// Adds the settings that `root` lacks, except for those that follow the system.
nlohmann::json completed_settings(const nlohmann::json& root, const Settings& defaults) {
    nlohmann::json completed = json_of(defaults);
    for (const char* name : kSystemSettings)
        completed.erase(name);
    if (root.is_object()) completed.update(root);
    return completed;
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
    return json_of(settings).dump(2) + "\n";
}

SettingsFile::SettingsFile(Settings current, Settings saved, std::filesystem::path file)
    : SharedFile(std::move(file), Layout::Indented),
      current_(std::move(current)),
      initial_(std::move(saved)),
      stored_(std::make_unique<nlohmann::json>(completed_settings(nullptr, initial_))) {
    sync();
}

SettingsFile::~SettingsFile() = default;

nlohmann::json SettingsFile::to_json() const {
    return *stored_;
}

void SettingsFile::load(const nlohmann::json& root) {
    *stored_ = completed_settings(root, initial_);
}

nlohmann::json SettingsFile::merge(const JsonVersions& root) const {
    // Two tabs may both have created the file. The defaults that they have written are not changes.
    const nlohmann::json base = completed_settings(root.base, initial_);
    const nlohmann::json stored = completed_settings(root.stored, initial_);
    const JsonVersions versions{base, root.own, stored};
    nlohmann::json merged = merge_members(versions);
    if (const JsonVersions tabs = versions.member(kTabsKey); tabs.has_own_change())
        merged[kTabsKey] = merge_string_lists(tabs);
    // The position of one window does not go with the state of another.
    if (const JsonVersions window = versions.member(kWindowKey); window.has_own_change())
        merged[kWindowKey] = window.own;
    return merged;
}

std::optional<FileProblem> SettingsFile::apply(const SettingsAction& action, const Languages& languages) {
    const Settings before = current_;
    app::apply(current_, action, languages);
    if (current_ == before) return std::nullopt;
    // The new value counts as a change only if it differs from what was read last, so that must be up to date.
    if (has_changed_on_disk()) sync();
    // Save only the setting that the user changed, not those from the command line or a link.
    for_each_setting([&](std::string_view name, auto member) {
        if (current_.*member == before.*member) return;
        const nlohmann::json chosen = json_of(current_, member);
        nlohmann::json& stored = (*stored_)[std::string(name)];
        // The tabs that another window has opened stay in the list.
        stored = name == kTabsKey ? merge_string_lists({nlohmann::json(), chosen, stored}) : chosen;
    });
    sync();
    return problem();
}

} // namespace app
