// The user's settings, and how settings.json stores them.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "app/framework/settings_actions.h"
#include "app/framework/shared_file.h"
#include "app/framework/text/languages.h"
#include "app/system/file_system.h"

namespace app {

struct Settings {
    std::string language = "en"; // language code
    bool dark = false;
    int text_percent = 100;  // 50 to 300
    bool presenting = false; // large text for a projector
    bool reduced_motion = false;
    bool slow_motion = true; // see slow_motion.h
    bool pointer_halo = false;
    bool pressed_keys = false;

    // The layout of the window.
    bool panels_hidden = false; // hides the side panel and the timeline
    bool timeline = true;
    // The tabs that the user has opened. Once Safety is among them, the side panel keeps showing its summary.
    TabSet tabs = TabSet::all();
    Tab tab{};
    WindowGeometry window;

    // For lessons.
    bool both_languages = false; // show each text in a second language as well
    bool ask_first = true;       // questions wait for an answer before the lesson shows it
    int words_per_minute = 0;    // reading speed at which a lesson advances automatically; 0: the user presses a key

    // The gestures that the user has used. The stage shows hints for the others.
    bool has_written = false;
    bool has_cut = false;
    bool has_partitioned = false;

    friend bool operator==(const Settings&, const Settings&) = default;
};

// Changes the settings for this session only.
struct OverrideSettings : ScreenAction {
    std::function<void(Settings&)> change;
};

// Applies a new user's layout, which has no timeline and no summary of the safety properties until they are opened.
void apply_first_run_layout(Settings& settings);

void apply(Settings& settings, const SettingsAction& action, const Languages& languages);

// Values that are missing or invalid in the text are taken from `defaults`, because a damaged settings file must not
// prevent the program from starting.
Settings read_settings(std::string_view json, const Settings& defaults, const Languages& languages);
std::string write_settings(const Settings& settings);

// The current settings and those stored in settings.json. They differ if the command line or a link overrides a
// setting, which lasts for one session only. The language, the theme and reduced motion follow the system until the
// user chooses them, so the file leaves them out until then.
//
// A window does not take over what another one stores, because one of them may be on a projector.
class SettingsFile final : public SharedFile {
  public:
    // `saved` holds the settings in the file. With an empty path, nothing is persisted.
    SettingsFile(Settings current, Settings saved, std::filesystem::path file);
    ~SettingsFile() override;

    const Settings& current() const { return current_; }

    // Replaces the current settings without saving them.
    void override_with(Settings current) { current_ = std::move(current); }

    std::optional<FileProblem> apply(const SettingsAction& action, const Languages& languages);

  private:
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override;
    nlohmann::json merge(const JsonVersions& root) const override;

    Settings current_;
    Settings initial_; // supplies the settings that the file lacks
    std::unique_ptr<nlohmann::json> stored_;
};

} // namespace app
