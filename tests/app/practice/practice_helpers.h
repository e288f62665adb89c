// What the tests of the practice screen and of homework share.
#pragma once

#include <gtest/gtest.h>

#include <fstream>

#include "app/homework/ui/assignment_screen.h"
#include "app/homework/ui/editor_screen.h"
#include "app/homework/ui/marks_screen.h"
#include "app/homework/ui/new_challenge_screen.h"
#include "app/homework/ui/review_screen.h"
#include "app/play/ui/dialogs/cluster_dialog.h"
#include "app/practice/ui/challenge_screen.h"
#include "app/practice/ui/exam_screen.h"
#include "app/practice/ui/question_screen.h"
#include "app/practice/ui/setup_screen.h"
#include "raft/practice/question_cases.h"
#include "tests/app/interface.h"

namespace app_tests::practice_helpers {

// Returns whether the top screen is a T.
template <class T>
bool is_on(Interface& ui) {
    return dynamic_cast<const T*>(&ui.program().screen()) != nullptr;
}

// Throws if the top screen is of another kind.
template <class T>
const T& screen_as(Interface& ui) {
    return dynamic_cast<const T&>(ui.program().screen());
}

inline const app::ChallengePlayer& challenge_of(Interface& ui) {
    return screen_as<app::ChallengeScreen>(ui).player();
}

inline const app::QuizPlayer& quiz_of(Interface& ui) {
    return screen_as<app::QuestionScreen>(ui).player();
}

inline const app::ExamScreen& exam_of(Interface& ui) {
    return screen_as<app::ExamScreen>(ui);
}

// A student's first try at the exam has a random number, so a test begins with a stored one.
inline void store_exam_try(const TempFolder& folder, int number) {
    std::filesystem::create_directory(folder.path() / "state");
    std::ofstream(folder.path() / "state" / "practice.json")
        << R"({"exam": {"number": )" << number << R"(, "edition": )" << app::kExamEdition << "}}";
}

// Returns the ids of the buttons that give the right answer. A set of nodes takes several.
inline std::vector<std::string> right_buttons(const practice::Quiz& quiz) {
    if (quiz.kind != practice::Quiz::Kind::Electable) return {"choice_" + quiz.correct};
    std::vector<std::string> ids;
    for (const char node : quiz.correct)
        ids.push_back(std::string("choice_") + node);
    return ids;
}

inline std::vector<std::string> right_buttons(const app::ExamQuestion& question) {
    if (const auto* quiz = std::get_if<practice::Quiz>(&question.what)) return right_buttons(*quiz);
    return {"choice_" + question.correct_answer()};
}

inline void wait_until_idle(Interface& ui) {
    const auto is_busy = [&ui] {
        const auto* screen = ui.program().screen().as<app::Animated>();
        return screen != nullptr && screen->seconds_until_change() == 0;
    };
    while (is_busy())
        ui.run_frames(1);
    ui.run_frames();
}

inline Setup phone(const std::filesystem::path& folder = {}) {
    return {.scenario = quiet_scenario(),
            .size = {393, 660},
            .folder = folder,
            .pointing_device = app::PointingDevice::Touch};
}

inline void save_as(Interface& ui, std::string_view button, const std::filesystem::path& path) {
    ui.click(button);
    while (ui.program().is_working())
        ui.run_frames(1);
    ASSERT_EQ(ui.overlays().dialog, app::Dialog::SaveText);
    ui.apply(app::SaveTextFile{path.string()});
    ui.apply(app::DismissNotice{});
}

// Returns the challenges that come with the program.
inline const app::Assignment& shipped_challenges() {
    static const auto kChallenges = std::get<app::Assignment>(app::load_challenges(assets()));
    return kChallenges;
}

// `id` names a kind of question or a shipped challenge. The result is empty if that challenge is no drill.
inline std::vector<std::string> cases_of_drill(std::string_view id) {
    const auto kind = std::ranges::find(lesson::kQuestionKinds, id) - lesson::kQuestionKinds.begin();
    if (kind == std::ssize(lesson::kQuestionKinds))
        return std::ranges::find(shipped_challenges().exercises, id, &app::Exercise::id)->task.cases;
    const std::vector<std::string_view> cases = practice::cases_of(static_cast<lesson::QuestionKind>(kind));
    return {cases.begin(), cases.end()};
}

// Starts with the answers that an earlier version has stored in this folder of tests/compatibility.
inline void copy_stored_practice(const TempFolder& folder, const std::string& name) {
    std::filesystem::copy(assets().parent_path() / "tests" / "compatibility" / name / "kept", folder.path() / "state");
}

// Returns what the item's card says about the student's result.
inline std::string card_score(Interface& ui, std::string_view key) {
    const app::Course& course = ui.program().course();
    return course.kind_of(*course.find(key)).rating_text(*course.find(key));
}

inline void fill_field(Interface& ui, std::string_view field, std::string_view text) {
    ui.click(field);
    ui.type(text);
}

} // namespace app_tests::practice_helpers
