#include "app/homework/teaching.h"

#include <algorithm>
#include <chrono>

#include "app/homework/feedback.h"
#include "app/homework/marks_files.h"
#include "app/homework/worksheet.h"

namespace app {

// --- Editing ---

bool Teaching::edits_marked_assignment() const {
    return marking_.assignment() != nullptr && marking_.assignment()->fingerprint == editor_.assignment().fingerprint;
}

// As long as no hand-ins are open, the assignment that was saved or opened last is the one to mark.
void Teaching::update_marks() {
    const bool is_wanted = marking_.assignment() == nullptr || marking_.received().empty();
    if (edits_marked_assignment() || (is_wanted && editor_.is_saved()))
        change_marking().set_assignment(editor_.assignment());
}

void Teaching::keep_for_undo() {
    constexpr std::size_t kMaxUndoSteps = 100;
    has_replaced_changes_ = false;
    earlier_editors_.push_back(editor_);
    if (earlier_editors_.size() > kMaxUndoSteps) earlier_editors_.pop_front();
}

void Teaching::undo() {
    has_replaced_changes_ = false;
    editor_ = std::move(earlier_editors_.back());
    earlier_editors_.pop_back();
    update_marks();
}

void Teaching::open_in_editor(const practice::Assignment& assignment) {
    if (editor_.has_unsaved_tasks()) keep_for_undo();
    has_replaced_changes_ = editor_.has_unsaved_tasks();
    editor_.open(assignment);
    update_marks();
}

void Teaching::edit(EditAssignment::Which which) {
    using enum EditAssignment::Which;
    if (which == New && !editor_.has_unsaved_tasks()) editor_ = AssignmentEditor(*shipped_);
    if (which == Marked && !edits_marked_assignment()) open_in_editor(*marking_.assignment());
    if (which != Copy) return;
    keep_for_undo();
    editor_.renew_id();
}

void Teaching::edit(const AssignmentDraft& draft) {
    if (draft.tasks != editor_.draft().tasks) keep_for_undo();
    editor_.edit(draft);
    update_marks();
}

void Teaching::add_tasks_of(const practice::Assignment& other) {
    keep_for_undo();
    editor_.add_tasks_of(other);
    update_marks();
}

void Teaching::note_saved(std::string_view text) {
    if (text != editor_.text()) return;
    editor_.note_saved();
    // An earlier state would claim to be the saved one.
    earlier_editors_.clear();
    has_replaced_changes_ = false;
    update_marks();
}

// --- Marking ---

Marking& Teaching::change_marking() {
    feedback_.reset();
    return marking_;
}

void Teaching::mark_with(const practice::Assignment& assignment) {
    change_marking().set_assignment(assignment);
    if (edits_marked_assignment()) open_in_editor(assignment);
}

bool Teaching::open_review(ReviewWork position) {
    if (position.row >= marking_.rows().size() || position.task >= marking_.assignment()->exercises.size())
        return false;
    const auto& students = marking_.results().students;
    const auto student =
        std::ranges::find_if(students, [&](const auto& rows) { return std::ranges::count(rows, position.row) > 0; });
    review_ = {position, static_cast<std::size_t>(student - students.begin()), {}};
    if (reviewed_row().tasks.empty()) return true;
    for (const Language& language : languages_->all()) {
        review_.by_language[language.code] =
            review_task(*marking_.assignment(), reviewed_row(), position.task, language);
    }
    return true;
}

// --- Files ---

std::string Teaching::marked_stem(const Language& language) const {
    return file_stem(marking_.assignment()->title.in(language.code));
}

std::optional<ExportedText> Teaching::export_text(ExportPractice::What what, const Language& language) {
    using What = ExportPractice::What;
    const std::string stem = file_stem(editor_.draft().title.in(language.code));
    switch (what) {
        case What::TeacherCopy: return {{stem + "-teacher.json", editor_.text()}};
        case What::StudentCopy: return {{stem + "-students.json", student_copy(editor_.assignment())}};
        case What::Worksheets:
        case What::Key:
            return {{stem + (what == What::Key ? "-key.html" : "-worksheets.html"),
                     worksheets_html(editor_.assignment(), editor_.draft().worksheets, what == What::Key, language)}};
        case What::Marks:
        case What::MarksWithDecimalComma:
            return {{marked_stem(language) + "-marks.csv", marks_csv(marking_, language.catalog, what != What::Marks)}};
        case What::Gradebook:
            return {{marked_stem(language) + "-grades.csv", marking_.filled_gradebook(language.code)}};
        case What::ReviewedFeedback: return feedback_page(marking_, review_.student, language);
        case What::Feedback: feedback_.emplace(language); break;
        case What::Challenge:
        case What::HandIn: break; // Practice exports these
    }
    return std::nullopt;
}

void Teaching::write_next_feedback() {
    if (feedback_->next_student < marking_.results().students.size()) {
        const ExportedText page = feedback_page(marking_, feedback_->next_student++, *feedback_->language);
        return feedback_->archive.add(page.file_name, page.text);
    }
    finished_feedback_ = {marked_stem(*feedback_->language) + "-feedback.zip", feedback_->archive.finish()};
    feedback_.reset();
}

float Teaching::progress() const {
    const std::size_t done = feedback_ ? feedback_->next_student : marking_.marked_count();
    const std::size_t total = feedback_ ? marking_.results().students.size() : marking_.received().size();
    return static_cast<float>(done) / static_cast<float>(total + 1);
}

void Teaching::tick() {
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(10);
    while (is_busy()) {
        marking_.is_busy() ? marking_.step() : write_next_feedback();
        if (std::chrono::steady_clock::now() >= end) return;
    }
}

} // namespace app
