// The results of a class: a bar for each task, and a row for each hand-in.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/homework/marking.h"

namespace app {

// Shows one student's work on one task.
struct ReviewWork : ScreenAction {
    std::size_t row = 0; // of Marking::rows()
    std::size_t task = 0;
};

// What the tables keep between frames.
struct MarksTablesState {
    std::string searched_student;
    bool shows_task_bars = false; // instead of the students, where both do not fit
};

// Requires that the marking has rows.
void marks_tables(const PageContext& context, const Marking& marking, MarksTablesState& state);

} // namespace app
