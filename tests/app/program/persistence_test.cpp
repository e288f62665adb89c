// Tests of what the program stores on disk: the autosave file, the settings, and their folders.
#include <gtest/gtest.h>

#include <fstream>

#include "app/framework/user_settings.h"
#include "app/play/commands/cluster_commands.h"
#include "app/play/files/autosave.h"
#include "app/system/file_system.h"
#include "tests/app/full_disk.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

file::Scenario autosaved_scenario(Interface& ui) {
    const auto last = app::AutosaveFile(ui.folder() / "state" / "last.json").load_last();
    if (!last) ADD_FAILURE() << "nothing was autosaved";
    return last.value_or(file::Scenario{});
}

TEST(AutosaveFile, is_complete_after_every_input) {
    Interface ui;
    EXPECT_FALSE(std::filesystem::exists(ui.folder() / "state" / "last.json"));
    ui.pause_at(600 * kMs);
    ui.type("1");
    for (int i = 0; i < 4; ++i) {
        ui.key(ImGuiKey_K);
        EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), app_tests::inputs_of(ui.session()));
    }
    EXPECT_EQ(autosaved_scenario(ui).config, ui.session().run().config());
}

TEST(AutosaveFile, new_input_is_appended_but_an_input_in_the_past_rewrites_the_file) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("1");
    ui.key(ImGuiKey_K);
    const auto written_by = [&ui](ImGuiKey key) {
        const std::uint64_t before = ui.autosave().writer().bytes_written();
        ui.key(key);
        EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), app_tests::inputs_of(ui.session()));
        return ui.autosave().writer().bytes_written() - before;
    };
    const auto file_size = std::filesystem::file_size(ui.folder() / "state" / "last.json");
    ui.pause_at(700 * kMs);
    EXPECT_LT(written_by(ImGuiKey_K), file_size / 2);
    ui.pause_at(800 * kMs);
    EXPECT_LT(written_by(ImGuiKey_Z), file_size / 2);
    ui.pause_at(650 * kMs);
    EXPECT_GT(written_by(ImGuiKey_I), file_size / 2);
    ui.click("bring_back");
    EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), app_tests::inputs_of(ui.session()));
    ui.pause_at(900 * kMs);
    EXPECT_LT(written_by(ImGuiKey_H) + written_by(ImGuiKey_I), file_size);
}

TEST(AutosaveFile, starts_over_when_a_scenario_is_opened) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("1");
    ui.key(ImGuiKey_K);
    ui.program().apply(app::OpenFile{app_tests::assets() / "scenarios" / "story.json"});
    ui.pause_at(100 * kMs);
    ui.type("2");
    ui.key(ImGuiKey_K);
    EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), app_tests::inputs_of(ui.session()));
    EXPECT_EQ(autosaved_scenario(ui).config, ui.session().run().config());
}

TEST(AutosaveFile, leaves_no_other_file_behind) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("1");
    ui.key(ImGuiKey_K);
    int files = 0;
    for (const auto& entry : std::filesystem::directory_iterator(ui.folder() / "state")) {
        EXPECT_EQ(entry.path().filename(), "last.json");
        ++files;
    }
    EXPECT_EQ(files, 1);
}

TEST(AutosaveFile, is_offered_at_the_next_start_and_continues_where_it_was) {
    app_tests::TempFolder folder;
    std::vector<sim::TimedInput> inputs;
    {
        Interface ui({.scenario = app_tests::quiet_scenario(), .folder = folder.path()});
        ui.click("place_learn");
        EXPECT_FALSE(ui.exists("continue_last"));
        ui.click("back");
        ui.pause_at(600 * kMs);
        ui.type("2");
        ui.key(ImGuiKey_K);
        inputs = app_tests::inputs_of(ui.session());
    }
    Interface ui({.scenario = app_tests::quiet_scenario(), .offers_last_run = true, .folder = folder.path()});
    ui.choose({"place_learn", "continue_last"});
    EXPECT_EQ(app_tests::inputs_of(ui.session()), inputs);
    EXPECT_GE(ui.session().now(), 600 * kMs);
    EXPECT_FALSE(ui.world().servers[1].up);
    ui.click("place_learn");
    EXPECT_FALSE(ui.exists("continue_last"));
}

TEST(AutosaveFile, new_run_sets_the_previous_one_aside) {
    app_tests::TempFolder folder;
    const auto kill_node = [&](Interface& ui, const char* node) {
        ui.pause_at(600 * kMs);
        ui.type(node);
        ui.key(ImGuiKey_K);
        return app_tests::inputs_of(ui.session());
    };
    const app_tests::Setup setup{
        .scenario = app_tests::quiet_scenario(), .offers_last_run = true, .folder = folder.path()};
    std::vector<sim::TimedInput> first;
    {
        Interface ui(setup);
        first = kill_node(ui, "2");
    }
    std::vector<sim::TimedInput> second;
    {
        Interface ui(setup);
        second = kill_node(ui, "3");
        EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), second);
        // The offer still refers to the first run, which becomes the autosaved run once it is accepted.
        ui.choose({"place_learn", "continue_last"});
        EXPECT_EQ(app_tests::inputs_of(ui.session()), first);
        EXPECT_FALSE(ui.session().playing());
        EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), first);
        ASSERT_EQ(ui.autosave().earlier().size(), 2U);
        ui.program().apply(app::ContinueEarlierRun{ui.autosave().earlier()[0].path});
        EXPECT_EQ(app_tests::inputs_of(ui.session()), second);
        EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), second);
    }
    // At most nine earlier runs are kept.
    for (int i = 0; i < 12; ++i) {
        Interface ui(setup);
        kill_node(ui, "1");
        EXPECT_LE(ui.autosave().earlier().size(), 9U);
    }
    Interface ui(setup);
    EXPECT_EQ(ui.autosave().earlier().size(), 9U);
}

TEST(AutosaveFile, continued_run_keeps_its_file_and_its_inputs_can_be_undone) {
    app_tests::TempFolder folder;
    const app_tests::Setup setup{
        .scenario = app_tests::quiet_scenario(), .offers_last_run = true, .folder = folder.path()};
    {
        Interface ui(setup);
        ui.pause_at(600 * kMs);
        ui.type("2");
        ui.key(ImGuiKey_K);
        ui.pause_at(700 * kMs);
        ui.type("3");
        ui.key(ImGuiKey_K);
    }
    Interface ui(setup);
    ui.choose({"place_learn", "continue_last"});
    EXPECT_TRUE(ui.autosave().earlier().empty());
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), 1U);
    EXPECT_EQ(ui.session().now(), 700 * kMs);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_TRUE(app_tests::inputs_of(ui.session()).empty());
    ui.key(ImGuiKey_Y, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_Y, ImGuiMod_Ctrl);
    EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), 2U);
    EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), app_tests::inputs_of(ui.session()));
}

TEST(AutosaveFile, run_replaced_by_another_can_be_continued_without_a_restart) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("2");
    ui.key(ImGuiKey_K);
    ui.pause_at(900 * kMs);
    const auto inputs = app_tests::inputs_of(ui.session());
    EXPECT_TRUE(ui.autosave().earlier().empty()) << "the current run is not listed";
    ui.program().apply(app::OpenFile{app_tests::assets() / "scenarios" / "story.json"});
    ASSERT_EQ(ui.autosave().earlier().size(), 1U);
    ui.program().apply(app::ContinueEarlierRun{ui.autosave().earlier()[0].path});
    EXPECT_EQ(app_tests::inputs_of(ui.session()), inputs);
    EXPECT_EQ(ui.session().now(), 900 * kMs) << "the time at which the run was left";
    EXPECT_TRUE(ui.autosave().earlier().empty());
    EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), inputs);
}

TEST(AutosaveFile, is_not_offered_if_a_file_was_named_and_opens_at_the_link_to_play) {
    app_tests::TempFolder folder;
    std::filesystem::create_directories(folder.path() / "state");
    app::AutosaveFile(folder.path() / "state" / "last.json").save(app_tests::quiet_scenario());
    {
        Interface ui({.scenario = app_tests::quiet_scenario(), .offers_last_run = false, .folder = folder.path()});
        ui.click("place_learn");
        EXPECT_FALSE(ui.exists("continue_last"));
    }
    Interface ui({.scenario = app_tests::quiet_scenario(),
                  .offers_last_run = true,
                  .folder = folder.path(),
                  .page = "place=play"});
    EXPECT_EQ(ui.session().name(), "Quiet");
    ui.click("place_learn");
    EXPECT_FALSE(ui.exists("continue_last"));
    EXPECT_TRUE(std::filesystem::exists(folder.path() / "state" / "last.json"));
}

TEST(UserFolders, are_created_accessible_only_to_the_user) {
    const app_tests::TempFolder folder;
    const auto state = folder.path() / ".local" / "state";
    EXPECT_FALSE(app::create_user_folder(state / "raftarium"));
    EXPECT_FALSE(app::create_user_folder(state / "raftarium")) << "it exists already";
    for (const auto& path : {state.parent_path(), state, state / "raftarium"})
        EXPECT_EQ(std::filesystem::status(path).permissions(), std::filesystem::perms::owner_all) << path;
    std::ofstream(folder.path() / "file") << "no folder";
    std::filesystem::create_symlink("elsewhere/kept", folder.path() / "link");
    EXPECT_FALSE(app::create_user_folder(folder.path() / "link"));
    EXPECT_TRUE(std::filesystem::is_directory(folder.path() / "elsewhere" / "kept"));
    EXPECT_TRUE(app::create_user_folder(folder.path() / "file" / "raftarium"));
    EXPECT_TRUE(app::create_user_folder(folder.path() / "file"));
}

TEST(AutosaveFile, damaged_file_is_not_offered) {
    app_tests::TempFolder folder;
    std::filesystem::create_directories(folder.path() / "state");
    std::ofstream(folder.path() / "state" / "last.json") << "{\"raftarium\": 1, \"inp";
    Interface ui({.scenario = app_tests::quiet_scenario(), .offers_last_run = true, .folder = folder.path()});
    ui.click("place_learn");
    EXPECT_FALSE(ui.exists("continue_last"));
}

TEST(AutosaveFile, write_error_is_reported_once_and_the_run_continues) {
    app_tests::TempFolder folder;
    std::ofstream(folder.path() / "state") << "a file where the folder should be";
    Interface ui({.scenario = app_tests::quiet_scenario(), .folder = folder.path()});
    ui.pause_at(600 * kMs);
    ui.type("1");
    ui.key(ImGuiKey_K);
    EXPECT_FALSE(ui.world().servers[0].up);
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.overlays().notice->key, "error.recording");
    ui.click("dismiss");
    ui.key(ImGuiKey_K);
    EXPECT_FALSE(ui.overlays().notice);
}

TEST(AutosaveFile, old_run_is_offered_if_the_next_one_could_not_be_written) {
    const app_tests::TempFolder folder;
    const app_tests::Setup setup{
        .scenario = app_tests::quiet_scenario(), .offers_last_run = true, .folder = folder.path()};
    const std::vector<sim::TimedInput> old_inputs{{600 * kMs, sim::Kill{1}}};
    {
        Interface ui(setup);
        ui.pause_at(600 * kMs);
        ui.apply(app::ApplyInputs{sim::Kill{1}});
    }
    {
        Interface ui(setup);
        const app_tests::FullDisk full(0);
        ui.apply(app::ApplyInputs{sim::Kill{2}});
        ui.program().close();
    }
    Interface ui(setup);
    ui.choose({"place_learn", "continue_last"});
    EXPECT_EQ(app_tests::inputs_of(ui.session()), old_inputs);
    EXPECT_EQ(autosaved_scenario(ui).inputs, old_inputs);
    EXPECT_TRUE(ui.autosave().earlier().empty()) << "the run is kept once";
}

TEST(AutosaveFile, continued_run_has_its_scenario_title_in_every_language) {
    app_tests::TempFolder folder;
    const auto story = app_tests::assets() / "scenarios" / "story.json";
    std::string title;
    {
        Interface ui({.scenario = {}, .folder = folder.path()});
        ui.program().apply(app::OpenFile{story.string()});
        title = ui.program().window_title();
        ui.program().apply(app::ApplyInputs{sim::Kill{0}});
    }
    Interface ui({.scenario = {}, .offers_last_run = true, .folder = folder.path()});
    ui.choose({"place_learn", "continue_last"});
    EXPECT_EQ(ui.program().window_title(), title);
    EXPECT_EQ(ui.session().name(), "The whole story") << "the name in the file";
    ui.key(ImGuiKey_L);
    EXPECT_NE(ui.program().window_title().find("完整的故事"), std::string::npos);
}

TEST(Program, scenario_can_start_paused_at_a_given_time) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 700 * kMs});
    EXPECT_EQ(ui.session().now(), 700 * kMs);
    EXPECT_FALSE(ui.session().playing());
}

TEST(Settings, are_saved_and_read_back) {
    Interface ui;
    ui.key(ImGuiKey_D);
    ui.key(ImGuiKey_L);
    ui.key(ImGuiKey_Equal, ImGuiMod_Ctrl);
    const auto loaded = app::read_settings(app_tests::read_text_file(ui.folder() / "config" / "settings.json"), {},
                                           app_tests::languages());
    EXPECT_EQ(loaded, ui.program().settings());
    EXPECT_TRUE(loaded.dark);
    EXPECT_EQ(loaded.language, "zh");
    EXPECT_EQ(loaded.text_percent, 110);
}

TEST(Settings, remember_window_geometry_and_tab) {
    app_tests::TempFolder folder;
    const app::WindowGeometry geometry{.x = -20, .y = 30, .width = 900, .height = 700, .full_screen = true};
    {
        Interface ui({.scenario = app_tests::quiet_scenario(), .folder = folder.path()});
        ui.click("tab_node");
        ui.program().apply(geometry);
        ui.program().close();
    }
    const auto saved = app::read_settings(app_tests::read_text_file(folder.path() / "config" / "settings.json"), {},
                                          app_tests::languages());
    EXPECT_EQ(saved.window, geometry);
    EXPECT_EQ(saved.tab, app::Tab::Node);
    const Interface ui({.scenario = app_tests::quiet_scenario(), .settings = saved, .folder = folder.path()});
    EXPECT_EQ(ui.view_state().tab, app::Tab::Node);
}

TEST(Settings, do_not_include_options_of_the_command_line) {
    app_tests::TempFolder folder;
    const auto file = folder.path() / "settings.json";
    app::SettingsFile settings_file({.language = "zh", .dark = true}, {.language = "en", .dark = false}, file);
    EXPECT_TRUE(settings_file.current().dark);
    const auto saved = [&] { return app::read_settings(app_tests::read_text_file(file), {}, app_tests::languages()); };
    settings_file.apply(app::TextLarger{}, app_tests::languages());
    EXPECT_EQ(saved(), (app::Settings{.language = "en", .dark = false, .text_percent = 110}));
    settings_file.apply(app::SwitchTheme{}, app_tests::languages());
    settings_file.apply(app::SwitchTheme{}, app_tests::languages());
    EXPECT_TRUE(saved().dark) << "a setting that the user changed is saved";
}

TEST(Settings, follow_the_system_until_the_user_chooses) {
    app_tests::TempFolder folder;
    const auto file = folder.path() / "settings.json";
    const app::Settings day{.language = "en", .dark = false, .reduced_motion = false};
    const app::Settings night{.language = "zh", .dark = true, .reduced_motion = true};
    const auto start = [&](const app::Settings& system) {
        return app::read_settings(app_tests::read_text_file(file), system, app_tests::languages());
    };
    app::SettingsFile first(night, night, file);
    first.apply(app::TextLarger{}, app_tests::languages());
    EXPECT_EQ(start(day), (app::Settings{.text_percent = 110}));

    first.apply(app::SwitchTheme{}, app_tests::languages());
    first.apply(app::TextLarger{}, app_tests::languages());
    EXPECT_FALSE(start(night).dark);

    app::SettingsFile second(start(day), start(day), file);
    second.apply(app::TextLarger{}, app_tests::languages());
    EXPECT_FALSE(start(night).dark) << "a choice stays even while the system agrees with it";
    EXPECT_TRUE(start(night).reduced_motion);
}

TEST(Settings, invalid_values_are_ignored_individually) {
    const app::Settings defaults{.language = "zh", .dark = true, .text_percent = 120};
    for (const char* text : {"", "{", "[]", "null", "{\"theme\": 7, \"language\": \"fr\", \"text_percent\": \"big\"}",
                             "{\"tab\": \"attic\", \"window\": {\"at\": [1, 2, -3, 4], \"state\": 5}}",
                             "{\"window\": {\"at\": \"there\"}}"}) {
        EXPECT_EQ(app::read_settings(text, defaults, app_tests::languages()), defaults) << text;
    }
    EXPECT_FALSE(app::read_settings("{\"theme\": \"light\", \"language\": 1}", defaults, app_tests::languages()).dark);
    EXPECT_EQ(app::read_settings("{\"text_percent\": 99999999999}", defaults, app_tests::languages()).text_percent,
              300);
}

TEST(UserFolders, follow_the_base_directory_specification) {
    const auto folders_in = [](std::map<std::string, std::string> variables) {
        return app::user_folders([variables](const char* name) {
            const auto found = variables.find(name);
            return found == variables.end() ? std::string() : found->second;
        });
    };
    EXPECT_EQ(folders_in({{"HOME", "/home/ada"}}).autosave_file(), "/home/ada/.local/state/raftarium/last.json");
    EXPECT_EQ(folders_in({{"HOME", "/home/ada"}}).settings_file(), "/home/ada/.config/raftarium/settings.json");
    EXPECT_EQ(folders_in({{"HOME", "/home/ada"}, {"XDG_STATE_HOME", "/s"}}).autosave_file(), "/s/raftarium/last.json");
    EXPECT_EQ(folders_in({{"HOME", "/home/ada"}, {"XDG_STATE_HOME", "s"}}).state, "/home/ada/.local/state/raftarium");
    EXPECT_TRUE(folders_in({}).state.empty());
}

TEST(BranchNotice, offers_to_restore_the_replaced_branch) {
    Interface ui;
    ui.pause_at(900 * kMs);
    ui.type("1");
    ui.key(ImGuiKey_K);
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_Z);
    ASSERT_TRUE(ui.exists("bring_back"));
    ui.click("bring_back");
    ASSERT_EQ(app_tests::inputs_of(ui.session()).size(), 1U);
    EXPECT_EQ(app_tests::inputs_of(ui.session())[0].at, 900 * kMs);
    EXPECT_FALSE(ui.exists("bring_back"));
    EXPECT_EQ(file::current_inputs(autosaved_scenario(ui)), app_tests::inputs_of(ui.session()));
}

} // namespace
