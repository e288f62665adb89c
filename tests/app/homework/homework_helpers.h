// What the tests of homework in the window share.
#pragma once

#include "tests/app/practice/practice_helpers.h"

namespace app_tests::practice_helpers {

inline std::string stored_file(const std::string& name) {
    return (assets().parent_path() / "tests" / "compatibility" / name).string();
}

inline std::string teacher_copy() {
    return stored_file("assignment-id/assignment.json");
}

inline app::Assignment assignment_in(const std::filesystem::path& path) {
    return std::get<app::Assignment>(app::read_assignment(read_text_file(path), shipped_challenges()));
}

inline void open_as_file(Interface& ui, const std::string& name, const std::string& text) {
    app::write_whole_file((ui.folder() / name).string(), text);
    ui.apply(app::OpenFile{(ui.folder() / name).string()});
}

inline void enter_name(Interface& ui, std::string_view name) {
    ui.click("student");
    ui.type(name);
    ui.press("Enter");
}

// Signs in on a device that nobody else uses.
inline void sign_in(Interface& ui, std::string_view name) {
    enter_name(ui, name);
    if (ui.exists("sign_in.own")) ui.click("sign_in.own");
}

inline const app::Answers& open_answers(Interface& ui) {
    return screen_as<app::AssignmentScreen>(ui).work().stored().answers;
}

inline std::vector<std::optional<int>> totals_of(Interface& ui) {
    wait_until_idle(ui);
    const app::Marking& marking = screen_as<app::MarksScreen>(ui).marking();
    std::vector<std::optional<int>> totals;
    for (const app::HandInRow& row : marking.rows())
        totals.push_back(total_points(*marking.assignment(), row));
    return totals;
}

} // namespace app_tests::practice_helpers
