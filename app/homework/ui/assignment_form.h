// The form of the editor: the assignment's texts and tasks, and beside them the tasks that can be added.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/homework/assignment_editor.h"

namespace app {

struct ChangeAssignment : ScreenAction {
    AssignmentDraft draft;
};

enum class AssignmentFile : std::uint8_t { TeacherCopy, StudentCopy, Worksheets, Key };
struct SaveAssignmentFile : ScreenAction {
    AssignmentFile which{};
};

void assignment_form(const PageContext& context, const AssignmentEditor& editor);

} // namespace app
