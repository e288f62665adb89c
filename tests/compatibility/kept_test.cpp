// What the program keeps by itself between two starts is still understood when a later version finds it.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "app/framework/lesson_library.h"
#include "app/framework/user_files.h"
#include "app/framework/user_settings.h"
#include "app/homework/teaching_file.h"
#include "app/play/files/autosave.h"
#include "app/play/files/open_document.h"
#include "app/teach/plan_library.h"
#include "tests/compatibility/stored.h"

namespace {

namespace fs = std::filesystem;
using nlohmann::json;

fs::path kept(const std::string& name) {
    return tests::source_folder() / "tests" / "compatibility" / "1" / "kept" / name;
}

// A later version may keep more than was there.
void expect_all_of(const json& before, const json& after) {
    for (const auto& [key, value] : before.items())
        EXPECT_EQ(after.value(key, json()), value) << key;
}

// Those of all folders whose names begin so.
std::vector<fs::path> all_kept(const std::string& name) {
    std::vector<fs::path> found;
    for (const fs::path& folder : stored::folders()) {
        for (const fs::path& path : stored::files(folder)) {
            const bool is_kept = path.parent_path().filename() == "kept";
            if (is_kept && path.filename().string().starts_with(name)) found.push_back(path);
        }
    }
    EXPECT_FALSE(found.empty()) << name;
    return found;
}

TEST(Stored, settings_are_still_in_force) {
    const auto languages = app::Languages::load(tests::source_folder() / "assets");
    for (const fs::path& path : all_kept("settings")) {
        const std::string text = stored::text_of(path);
        const app::Settings read = app::read_settings(text, {}, std::get<app::Languages>(languages));
        expect_all_of(json::parse(text), json::parse(app::write_settings(read)));
    }
}

TEST(Stored, places_in_lessons_are_still_known) {
    for (const fs::path& path : all_kept("lessons")) {
        const std::string text = stored::text_of(path);
        const auto read = app::LessonProgress::read(json::parse(text)).write();
        expect_all_of(json::parse(text).at("lessons"), read.at("lessons"));
    }
}

TEST(Stored, drafts_of_assignments_still_open) {
    const practice::Assignment no_challenges;
    for (const fs::path& path : all_kept("teaching")) {
        const app::TeachingFile file(path);
        ASSERT_FALSE(file.drafts.empty());
        for (const auto& [key, draft] : file.drafts) {
            app::AssignmentEditor editor(no_challenges);
            ASSERT_TRUE(editor.restore(draft));
            EXPECT_EQ(json::parse(editor.text()), json::parse(draft.text));
        }
    }
}

TEST(Stored, drafts_of_challenges_and_lessons_still_open) {
    const app::TeachingFile teaching(kept("../../run-drafts/kept/teaching.json"));
    ASSERT_EQ(teaching.challenges.size(), 1U);
    const app::RunDraft& challenge = teaching.challenges.begin()->second;
    EXPECT_EQ(challenge.title, "Two leaders");
    EXPECT_EQ(challenge.goal, R"({"leaders":2})");
    EXPECT_EQ(challenge.moves, (std::vector<std::string>{"timeout", "write", "restart"}));
    ASSERT_EQ(teaching.lessons.size(), 1U);
    const auto run = file::read_scenario(teaching.lessons.begin()->second.run);
    EXPECT_EQ(std::get<file::Scenario>(run).bookmarks.at(0).name, "Healed");
}

TEST(Stored, lecture_plans_still_open) {
    for (const fs::path& path : all_kept("plans")) {
        const app::PlanLibrary library(path);
        const json texts = json::parse(stored::text_of(path)).at("plans");
        ASSERT_EQ(library.plans().size(), texts.size());
        for (const auto& [id, plan] : library.plans())
            EXPECT_EQ(json::parse(app::write_plan(plan)), json::parse(texts.at(id).get<std::string>()));
    }
}

TEST(Stored, recent_files_are_still_listed) {
    const fs::path copy = fs::path(testing::TempDir()) / "raftarium-recent.json";
    for (const fs::path& path : all_kept("recent")) {
        fs::copy_file(path, copy, fs::copy_options::overwrite_existing);
        EXPECT_FALSE(app::RecentFiles(copy).add("/newest.json"));
        json expected = json::parse(stored::text_of(path)).at("files");
        expected.insert(expected.begin(), "/newest.json");
        EXPECT_EQ(json::parse(stored::text_of(copy)).at("files"), expected);
    }
    fs::remove(copy);
}

TEST(Stored, earlier_runs_are_still_found) {
    const auto runs = app::earlier_runs(kept("last.json"), true);
    ASSERT_EQ(runs.size(), 3U);
    EXPECT_EQ(runs[2].path, kept("last.2.json"));
}

TEST(Stored, futures_and_moments_still_have_their_names) {
    const auto read = app::load_scenario(kept("../futures.json").string());
    const auto& scenario = std::get<file::Scenario>(read);
    EXPECT_EQ(scenario.branches.at(0).name, "B stops instead");
    EXPECT_EQ(scenario.bookmarks.at(1).name, "B is back soon");
    EXPECT_EQ(scenario.bookmarks.at(1).at, 250 * sim::kMillisecond);
    EXPECT_EQ(scenario.current_branch, 2U);
}

// The program was killed while it added an input to last.json.
TEST(Stored, a_recording_that_was_broken_off_has_all_inputs_before) {
    const auto whole = app::load_scenario(kept("last.json").string());
    const auto broken_off = app::AutosaveFile(kept("last.broken")).load_last();
    ASSERT_TRUE(broken_off);
    EXPECT_EQ(broken_off->inputs, std::get<file::Scenario>(whole).inputs);
}

} // namespace
