// What the program keeps by itself between two starts is still understood when a later version finds it.
#include <gtest/gtest.h>
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "app/framework/lesson_library.h"
#include "app/framework/user_files.h"
#include "app/framework/user_settings.h"
#include "app/homework/teaching_file.h"
#include "app/play/files/autosave.h"
#include "app/play/files/open_document.h"
#include "app/practice/practice_progress.h"
#include "app/practice/setup_draft.h"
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
    for (const auto& [key, value] : before.items()) {
        // The table of logs is no longer a tab, and the panel shows its first one instead.
        const json expected = key == "tab" && value == "logs" ? json("events") : value;
        EXPECT_EQ(after.value(key, json()), expected) << key;
    }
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
    const app::Assignment no_challenges;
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
    EXPECT_EQ(scenario.bookmarks.at(1).at(), 250 * sim::kMillisecond);
    EXPECT_EQ(scenario.current_branch, 2U);
}

// The program was killed while it added an input to last.json.
TEST(Stored, a_recording_that_was_broken_off_has_all_inputs_before) {
    const auto whole = app::load_scenario(kept("last.json").string());
    const auto broken_off = app::AutosaveFile(kept("last.broken")).load_last();
    ASSERT_TRUE(broken_off);
    EXPECT_EQ(broken_off->inputs, std::get<file::Scenario>(whole).inputs);
}

// Does further work in a copy of each kept file whose name begins with `name`. The work must be stored, and the file
// must not be taken for a damaged one. `open` returns the SharedFile, and `work` changes each record of it.
template <class Open, class Work>
void expect_work_can_go_on(const std::string& name, Open open, Work work) {
    const fs::path folder = fs::path(testing::TempDir()) / ("raftarium-kept-" + name + std::to_string(::getpid()));
    for (const fs::path& path : all_kept(name)) {
        SCOPED_TRACE(path.string());
        const fs::path copy = folder / path.filename();
        fs::create_directory(folder);
        fs::copy_file(path, copy);
        auto file = open(copy);
        work(file);
        file.sync();
        EXPECT_FALSE(file.problem());
        EXPECT_FALSE(file.take_set_aside());
        EXPECT_NE(json::parse(stored::text_of(copy)), json::parse(stored::text_of(path)));
        EXPECT_EQ(stored::files(folder), std::vector{copy});
        fs::remove_all(folder);
    }
}

template <class File>
File open_as(const fs::path& path) {
    return File(path);
}

TEST(FurtherWork, every_kind_of_kept_file_has_a_test) {
    // tests/app/program/user_files_test.cpp continues the recordings, whose names begin with "last".
    const std::set<std::string> kinds{"last",   "lecture",  "lessons", "plans",   "practice",
                                      "recent", "settings", "setup",   "teaching"};
    for (const fs::path& path : all_kept("")) {
        const std::string name = path.filename().string();
        EXPECT_TRUE(kinds.contains(name.substr(0, name.find_first_of(".-")))) << path;
    }
}

TEST(FurtherWork, in_settings) {
    const auto languages = std::get<app::Languages>(app::Languages::load(tests::source_folder() / "assets"));
    const auto open = [&](const fs::path& path) {
        const app::Settings saved = app::read_settings(stored::text_of(path), {}, languages);
        return app::SettingsFile(saved, saved, path);
    };
    expect_work_can_go_on("settings", open, [&](app::SettingsFile& file) {
        const std::vector<app::SettingsAction> changes{
            app::SwitchLanguage{}, app::SwitchTheme{},     app::TextLarger{},  app::TogglePresenting{},
            app::TogglePanels{},   app::ToggleTimeline{},  app::RememberTab{}, app::WindowGeometry{},
            app::ToggleAskFirst{}, app::SetReadingSpeed{}, app::KeepTab{}};
        for (const app::SettingsAction& change : changes)
            EXPECT_FALSE(file.apply(change, languages));
    });
}

TEST(FurtherWork, in_the_set_up) {
    expect_work_can_go_on("setup", open_as<app::SetupDraft>, [](app::SetupDraft& draft) {
        EXPECT_EQ(draft.form.nodes[0].log, "1(x<-3) 2(y<-1) 4(x<-5)");
        EXPECT_TRUE(draft.form.nodes[0].is_leader);
        EXPECT_TRUE(std::holds_alternative<app::Setup>(app::read_setup_form(draft.form)));
        draft.form = app::SetupForm();
    });
}

TEST(FurtherWork, in_recent_files) {
    expect_work_can_go_on("recent", open_as<app::RecentFiles>, [](app::RecentFiles& files) {
        for (std::size_t number = 0; number < app::kMaxRecentFiles; ++number)
            EXPECT_FALSE(files.add("/" + std::to_string(number) + ".json"));
    });
}

TEST(FurtherWork, in_lessons) {
    const fs::path assets = tests::source_folder() / "assets";
    const auto lesson =
        std::get<lesson::CompiledLesson>(app::open_file((assets / "lessons/walkthrough.json").string()));
    const auto open = [&](const fs::path& path) { return app::LessonLibrary(assets, path); };
    expect_work_can_go_on("lessons", open, [&](app::LessonLibrary& library) {
        const app::LessonProgress before = library.progress();
        for (const auto& [name, position] : before.positions())
            library.save_progress(name, lesson, 1);
        library.save_item("lesson=walkthrough", true);
    });
}

TEST(FurtherWork, in_practice) {
    expect_work_can_go_on("practice", open_as<app::PracticeProgress>, [](app::PracticeProgress& progress) {
        const json before = json::parse(stored::text_of(progress.path()));
        for (const auto& [key, stored_work] : before.at("work").items()) {
            app::Work& work = progress.edit(key);
            for (auto& [id, answer] : work.answers)
                answer.emplace_back("yes");
            for (auto& [id, score] : work.scores)
                ++score.asked;
            work.answers["new"] = {"no"};
            progress.sync();
            progress.edit(key).answers.clear();
        }
        progress.set_homework({"/newest.json"});
        progress.set_exam({.number = progress.exam().number + 1});
    });
}

TEST(FurtherWork, in_drafts) {
    expect_work_can_go_on("teaching", open_as<app::TeachingFile>, [](app::TeachingFile& file) {
        for (auto& [key, draft] : file.drafts)
            draft.title += " again";
        file.sync();
        file.drafts.clear();
        file.challenges.clear();
        file.lessons.clear();
    });
}

TEST(FurtherWork, in_lecture_plans) {
    expect_work_can_go_on("plans", open_as<app::PlanLibrary>, [](app::PlanLibrary& library) {
        const std::map<std::string, app::LecturePlan> before = library.plans();
        for (const auto& [id, plan] : before)
            library.remove(id);
    });
}

TEST(FurtherWork, in_the_last_lecture) {
    expect_work_can_go_on("lecture", open_as<app::LastLecture>, [](app::LastLecture& lecture) {
        app::LecturePosition next = lecture.position().value();
        ++next.item;
        lecture.store(next, true);
        lecture.store(std::nullopt, false);
    });
}

} // namespace
