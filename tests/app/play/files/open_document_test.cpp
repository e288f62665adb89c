// Opening, saving and exporting in the window: errors are reported and leave the world unchanged.
#include <gtest/gtest.h>

#include <fstream>

#include "raft/file/export/events_json.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

TEST(Files, saved_run_opens_again) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.type("3");
    ui.key(ImGuiKey_K);
    const auto inputs = app_tests::inputs_of(ui.session());
    const std::string path = (ui.folder() / "mine.json").string();
    ui.apply(app::SaveScenario{path});
    EXPECT_EQ(ui.overlays().notice->key, "app.saved");
    ui.choose({"title_menu", "scenarios", "scenario=story"});
    EXPECT_NE(app_tests::inputs_of(ui.session()), inputs);
    ui.apply(app::OpenFile{path});
    EXPECT_EQ(app_tests::inputs_of(ui.session()), inputs);
    EXPECT_EQ(ui.session().now(), 600 * kMs) << "the moment that was shown when it was saved";
    EXPECT_FALSE(ui.session().playing());
}

// Encodes the text as a Windows shell or editor would.
std::string in_utf16(std::string_view ascii) {
    std::string bytes = "\xFF\xFE";
    for (const char c : ascii)
        bytes.append({c, '\0'});
    return bytes;
}

TEST(Files, scenarios_and_events_open_from_utf16_too) {
    Interface ui;
    const auto open = [&](const std::string& name, const std::string& text) {
        const std::string path = (ui.folder() / name).string();
        std::ofstream(path, std::ios::binary) << in_utf16(text);
        ui.apply(app::OpenFile{path});
        EXPECT_FALSE(ui.overlays().notice && ui.overlays().notice->is_error) << name;
    };
    open("mine.json", "{\"raftarium\": 1, \"nodes\": 4}\r\n");
    EXPECT_EQ(ui.world().node_count(), 4);
    open("events.jsonl", file::write_events_header(app_tests::quiet_scenario(3), kMs) + "{\"event\": \"starts\"}\r\n");
    EXPECT_EQ(ui.world().node_count(), 3);
    open("trace.jsonl", "{\"event\": \"cluster\", \"nodes\": 2}\r\n{\"node\": \"A\", \"role\": \"leader\"}\r\n");
    EXPECT_EQ(ui.world().node_count(), 2);
}

TEST(Files, file_in_a_legacy_encoding_is_reported_by_name_and_changes_nothing) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto before = sim::digest(ui.world());
    const std::string path = (ui.folder() / "gbk.json").string();
    std::ofstream(path, std::ios::binary) << "{\"raftarium\": 1, \"name\": \"\xCD\xF8\xC2\xE7\xB7\xD6\xC7\xF8\"}";
    ui.apply(app::OpenFile{path});
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_NE(text_of(*ui.overlays().notice, ui.program().catalog()).find("is not UTF-8"), std::string::npos);
    EXPECT_EQ(sim::digest(ui.world()), before);
}

TEST(Files, file_that_cannot_be_opened_is_reported_and_changes_nothing) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const std::string broken = (ui.folder() / "broken.json").string();
    std::ofstream(broken) << "{\"raftarium\": 1, \"nodes\": 99}";
    const auto before = sim::digest(ui.world());
    for (const std::string& path : {broken, (ui.folder() / "missing.json").string(), ui.folder().string()}) {
        ui.apply(app::OpenFile{path});
        ASSERT_TRUE(ui.overlays().notice) << path;
        EXPECT_TRUE(ui.overlays().notice->is_error);
        EXPECT_EQ(sim::digest(ui.world()), before);
        EXPECT_FALSE(ui.session().playing());
    }
}

TEST(Files, file_that_cannot_be_written_is_reported) {
    Interface ui;
    const std::vector<app::Action> actions{app::SaveScenario{(ui.folder() / "no" / "folder.json").string()},
                                           app::ExportPicture{(ui.folder() / "no" / "folder.svg").string()},
                                           app::ExportPicture{(ui.folder() / "picture.bmp").string()}};
    for (const app::Action& action : actions) {
        ui.apply(action);
        ASSERT_TRUE(ui.overlays().notice);
        EXPECT_TRUE(ui.overlays().notice->is_error);
    }
    EXPECT_FALSE(std::filesystem::exists(ui.folder() / "picture.bmp"));
}

TEST(Files, exports_a_picture_of_the_current_time) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto path = ui.folder() / "picture.svg";
    ui.apply(app::ExportPicture{path.string()});
    EXPECT_EQ(ui.overlays().notice->key, "app.exported");
    EXPECT_NE(app_tests::read_text_file(path).find("<svg"), std::string::npos);
}

TEST(Files, save_dialog_uses_the_typed_name) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::SaveScenario{(ui.folder() / "first.json").string()});
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl | ImGuiMod_Shift);
    ui.run_frames(5);
    ASSERT_TRUE(ImGui::GetIO().WantTextInput);
    ui.key(ImGuiKey_A, ImGuiMod_Ctrl);
    ui.type((ui.folder() / "typed.json").string());
    ui.click("accept");
    EXPECT_TRUE(std::filesystem::exists(ui.folder() / "typed.json"));
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
}

TEST(Files, existing_file_is_replaced_only_after_a_second_confirmation) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto path = ui.folder() / "grades.json";
    std::ofstream(path) << "{\"my\": \"grades\"}";
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    ui.run_frames(5);
    ui.key(ImGuiKey_A, ImGuiMod_Ctrl);
    ui.type(path.string());
    ui.key(ImGuiKey_Enter);
    ui.run_frames(5);
    EXPECT_EQ(app_tests::read_text_file(path), "{\"my\": \"grades\"}");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save);
    ui.key(ImGuiKey_Enter);
    ui.run_frames(5);
    EXPECT_NE(app_tests::read_text_file(path).find("raftarium"), std::string::npos);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);

    // From now on the file belongs to this document, so no confirmation is needed.
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl | ImGuiMod_Shift);
    ui.run_frames(5);
    ui.click("accept");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
}

TEST(Files, open_dialog_lists_the_folder) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::SaveScenario{(ui.folder() / "first.json").string()});
    std::ofstream(ui.folder() / "slides.pdf") << "not a scenario";
    std::ofstream(ui.folder() / "test.LOG") << "000100 TERM S1 Converting to Candidate T:1";
    ui.key(ImGuiKey_O, ImGuiMod_Ctrl);
    ui.run_frames(5);
    EXPECT_FALSE(ui.enabled("accept"));
    EXPECT_FALSE(ui.exists("file_slides.pdf"));
    EXPECT_TRUE(ui.exists("file_test.LOG"));
    ui.click("file_first.json");
    ui.click("accept");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_EQ(ui.session().now(), 600 * kMs);
}

} // namespace
