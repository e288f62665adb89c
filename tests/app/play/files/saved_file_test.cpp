// The user's own files: saving, opening recent ones, dropping them on the window, and a run on the clipboard.
#include <gtest/gtest.h>

#include <fstream>

#include "raft/file/export/events_json.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

void kill(Interface& ui, std::string_view node, sim::Time at) {
    ui.pause_at(at);
    ui.type(node);
    ui.key(ImGuiKey_K);
}

std::vector<sim::TimedInput> inputs_in(const std::filesystem::path& path) {
    const auto read = file::read_scenario(app_tests::read_text_file(path));
    return std::holds_alternative<file::Scenario>(read) ? file::current_inputs(std::get<file::Scenario>(read))
                                                        : std::vector<sim::TimedInput>{};
}

TEST(Save, asks_for_a_name_once_and_then_writes_immediately) {
    Interface ui;
    kill(ui, "3", 600 * kMs);
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save);
    const auto path = ui.folder() / "mine.json";
    ui.apply(app::SaveScenario{path.string()});
    kill(ui, "2", 700 * kMs);
    EXPECT_TRUE(ui.program().window_title().starts_with("• "));
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_EQ(ui.overlays().notice->key, "app.saved");
    EXPECT_EQ(inputs_in(path), app_tests::inputs_of(ui.session()));
    EXPECT_FALSE(ui.program().window_title().starts_with("• "));
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl | ImGuiMod_Shift);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save) << "Save As always asks for a name";
}

TEST(Save, does_not_overwrite_changes_of_another_program) {
    Interface ui;
    const auto path = ui.folder() / "mine.json";
    ui.apply(app::SaveScenario{path.string()});
    std::ofstream(path) << "{\"my\": \"grades\"}";
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save);
    EXPECT_EQ(ui.overlays().notice->key, "app.changed_meanwhile");
    ui.run_frames(3);
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(app_tests::read_text_file(path), "{\"my\": \"grades\"}") << "overwriting needs a confirmation";
    ui.key(ImGuiKey_Enter);
    EXPECT_NE(app_tests::read_text_file(path).find("raftarium"), std::string::npos);
}

TEST(Save, asks_once_before_it_drops_comments_or_shortens_commands) {
    for (const std::string text :
         {"{ \"raftarium\": 9 // for week 3\n}",
          R"({"raftarium": 9, "nodes": 1, "disks": {"A": {"log": [{"term": 1, "command": "put key value"}]}}})"}) {
        Interface ui;
        const auto path = ui.folder() / "mine.json";
        std::ofstream(path) << text;
        ui.apply(app::OpenFile{path.string()});
        ui.press("Ctrl S");
        EXPECT_EQ(ui.overlays().notice.value().key, "app.written_by_hand");
        ui.key(ImGuiKey_Enter);
        EXPECT_EQ(app_tests::read_text_file(path), text);
        ui.key(ImGuiKey_Enter);
        EXPECT_NE(app_tests::read_text_file(path), text);
        ui.apply(app::OpenFile{path.string()});
        ui.press("Ctrl S");
        EXPECT_EQ(ui.overlays().notice.value().key, "app.saved");
    }
}

TEST(Save, never_overwrites_bundled_files_or_event_files) {
    Interface ui;
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "story.json").string()});
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save);
    ui.key(ImGuiKey_Escape);

    const auto events = ui.folder() / "events.jsonl";
    file::Scenario run = app_tests::quiet_scenario();
    run.inputs = {{300 * kMs, sim::Kill{2}}};
    std::ofstream(events) << file::write_events_header(run, 500 * kMs);
    ui.apply(app::OpenFile{events.string()});
    EXPECT_EQ(app_tests::inputs_of(ui.session()), run.inputs);
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save);
}

TEST(RecentFiles, appear_in_the_menu_after_a_restart_unless_deleted) {
    app_tests::TempFolder folder;
    const std::string first = (folder.path() / "first.json").string();
    const std::string second = (folder.path() / "second.json").string();
    {
        Interface ui({.scenario = app_tests::quiet_scenario(), .folder = folder.path()});
        ui.choose({"main_menu", "file"});
        EXPECT_FALSE(ui.exists("recent_files"));
        ui.key(ImGuiKey_Escape);
        ui.apply(app::SaveScenario{first});
        ui.apply(app::SaveScenario{second});
        ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "story.json").string()});
    }
    Interface ui({.scenario = app_tests::quiet_scenario(9), .folder = folder.path()});
    ui.choose({"main_menu", "file"});
    ui.click("recent_files");
    EXPECT_TRUE(ui.exists(second));
    ui.click(first);
    EXPECT_EQ(ui.world().node_count(), 5);
    std::filesystem::remove(second);
    ui.choose({"main_menu", "file"});
    ui.click("recent_files");
    EXPECT_TRUE(ui.exists(first));
    EXPECT_FALSE(ui.exists(second));
}

TEST(RecentFiles, with_the_same_name_are_distinguished_by_folder) {
    app_tests::TempFolder folder;
    app::RecentFiles recent(folder.path() / "recent.json");
    for (const char* name : {"monday", "tuesday"}) {
        std::filesystem::create_directories(folder.path() / name);
        const auto path = folder.path() / name / "run.json";
        std::ofstream(path) << "{}";
        EXPECT_FALSE(recent.add(path.string()));
    }
    ASSERT_EQ(recent.existing().size(), 2U);
    EXPECT_EQ(recent.existing()[0].name, "tuesday/run.json");
    EXPECT_EQ(recent.existing()[1].name, "monday/run.json");
}

TEST(Drop, opens_the_first_file_and_says_so) {
    Interface ui;
    const std::string first = (ui.folder() / "first.json").string();
    std::ofstream(first) << file::write_scenario(app_tests::quiet_scenario(3));
    ui.apply(app::OpenDropped{{first, (ui.folder() / "second.json").string()}});
    EXPECT_EQ(ui.world().node_count(), 3);
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.overlays().notice->key, "app.first_of");
}

TEST(Drop, invalid_file_is_reported_and_changes_nothing) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto before = sim::digest(ui.world());
    const std::string picture = (ui.folder() / "picture.png").string();
    std::ofstream(picture) << "\x89PNG\r\n\x1a\n" << std::string(100, '\0');
    ui.apply(app::OpenDropped{{picture}});
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_TRUE(ui.overlays().notice->is_error);
    EXPECT_EQ(sim::digest(ui.world()), before);
}

TEST(Clipboard, carries_a_run_with_all_its_branches) {
    Interface ui;
    kill(ui, "3", 900 * kMs);
    kill(ui, "2", 600 * kMs); // starts another branch
    const file::Scenario before = ui.session().scenario();
    ASSERT_FALSE(before.branches.empty());
    ui.key(ImGuiKey_C, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().notice->key, "app.copied");
    ui.apply(app::OpenFile{(app_tests::assets() / "scenarios" / "story.json").string()});
    ui.key(ImGuiKey_V, ImGuiMod_Ctrl);
    const file::Scenario after = ui.session().scenario();
    EXPECT_EQ(after.inputs, before.inputs);
    EXPECT_EQ(after.branches, before.branches);
    EXPECT_EQ(after.current_branch, before.current_branch);
}

TEST(Clipboard, opens_lessons_and_event_files_and_rejects_other_text) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto paste = [&](const std::string& text) {
        ImGui::SetClipboardText(text.c_str());
        ui.key(ImGuiKey_V, ImGuiMod_Ctrl);
    };
    const auto before = sim::digest(ui.world());
    paste("see you at four");
    EXPECT_EQ(ui.overlays().notice->key, "error.no_run");
    paste("{\"raftarium\": 1, \"nodes\": 99}");
    EXPECT_EQ(ui.overlays().notice->key, "error.paste");
    EXPECT_EQ(sim::digest(ui.world()), before);
    paste("\n  " + file::write_events_header(app_tests::quiet_scenario(3), kMs));
    EXPECT_EQ(ui.world().node_count(), 3);
    paste("```json\n// from the course page\n{\"raftarium\": 1, \"nodes\": 4,}\n```\n");
    EXPECT_EQ(ui.world().node_count(), 4);
    paste(app_tests::read_text_file(app_tests::assets() / "lessons" / "log-repair.json"));
    EXPECT_NE(ui.lesson(), nullptr);
}

TEST(Clipboard, paste_goes_to_the_focused_text_field) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ImGui::SetClipboardText("17");
    ui.key(ImGuiKey_C);
    ASSERT_TRUE(ImGui::GetIO().WantTextInput);
    ui.key(ImGuiKey_V, ImGuiMod_Ctrl);
    EXPECT_FALSE(ui.overlays().notice) << ui.overlays().notice->key;
}

} // namespace
