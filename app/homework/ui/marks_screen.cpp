#include "app/homework/ui/marks_screen.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/marks_files.h"
#include "app/homework/review.h"
#include "app/homework/ui/assignment_screen.h"
#include "app/homework/ui/background_jobs.h"
#include "app/homework/ui/editor_screen.h"
#include "app/homework/ui/encoding_choice.h"
#include "app/homework/ui/review_screen.h"
#include "raft/core/join.h"

namespace app {
namespace {

struct ChooseGradeColumn : ScreenAction {
    std::string header; // see Marking::choose_column
};
struct ReplaceGrades : ScreenAction {
    bool replaces = false;
};
struct CloseMoodleSteps : ScreenAction {};
struct ClearHandIns : ScreenAction {};
struct EditMarkedAssignment : ScreenAction {};
struct SaveMarksFile : ScreenAction {
    MarksFile::Kind kind{};
};

void checklist_line(const Style& style, CheckMark mark, std::string_view text) {
    check_mark(style, mark);
    text_wrapped(text, style.theme.text);
}

MarksCounts counts_of(const Marking& marking) {
    const Marking::Results& results = marking.results();
    // The table leaves out second copies, such as the online texts that the worksheet repeats.
    const auto hand_ins =
        std::ranges::count_if(results.rows.empty() ? marking.received() : results.rows, &HandInRow::has_hand_in);
    return {.has_rows = !results.rows.empty(),
            .is_anonymous = results.is_anonymous,
            .hand_ins = static_cast<std::size_t>(hand_ins),
            .graded = results.grades.size(),
            .undecided = results.undecided_count,
            .differing = results.differing_grades.size()};
}

void draw_hand_ins_input(const Style& style, const Marking& marking, const MarksCounts& counts) {
    if (counts.hand_ins > 0) {
        checklist_line(style, CheckMark::Done,
                       style.catalog.fill("marks.files", {{"count", std::to_string(counts.hand_ins)}}));
        if (counts.is_anonymous) checklist_line(style, CheckMark::Done, style.text("marks.anonymous"));
    } else {
        checklist_line(style, CheckMark::Open,
                       style.text(marking.is_reading() ? "marks.searching" : "marks.needs_files"));
    }
}

void draw_column_choice(const PageContext& context, const Marking& marking) {
    const Style& style = context.style;
    const auto label = [&](const std::string& header) {
        return style.catalog.fill(header.empty() ? "marks.new_column" : "marks.column", {{"name", header}});
    };
    const std::string chosen = marking.column();
    if (!begin_combo(style, "###column", label(chosen).c_str(),
                     std::min(style.em * 30, ImGui::GetContentRegionAvail().x)))
        return;
    std::vector<std::string> headers = marking.gradebook()->assignments();
    headers.emplace_back(); // an empty header stands for a new column
    for (std::size_t i = 0; i < headers.size(); ++i) {
        if (combo_item(label(headers[i]) + "###column" + std::to_string(i), headers[i] == chosen))
            context.actions.emplace_back(ChooseGradeColumn{{}, headers[i]});
    }
    end_combo();
}

void draw_differing_grades(const PageContext& context, const Marking& marking, std::size_t count) {
    const Style& style = context.style;
    if (count == 0) return;
    bool replaces = marking.replaces_grades();
    tinted_box(style, style.theme.candidate, [&] {
        text_wrapped(style.catalog.fill(replaces ? "marks.grades_replaced" : "marks.grades_kept",
                                        {{"count", std::to_string(count)}}),
                     style.theme.text);
        if (checkbox(style, style.imgui_label("marks.replace_grades", "marks.replace_grades").c_str(), &replaces))
            context.actions.emplace_back(ReplaceGrades{{}, replaces});
    });
}

void draw_moodle_steps(const PageContext& context) {
    const Style& style = context.style;
    tinted_box(style, style.theme.leader, [&] {
        for (std::size_t i = 0; i < kMoodleUploadSteps.size(); ++i) {
            text_wrapped(std::to_string(i + 1) + ". " + std::string(style.text(kMoodleUploadSteps[i])),
                         style.theme.text);
        }
        action_button(context, {.key = "marks.close_steps", .is_primary = true, .begins_row = true},
                      CloseMoodleSteps{});
    });
}

void draw_gradebook_input(const PageContext& context, const Marking& marking, const MarksCounts& counts) {
    const Style& style = context.style;
    const Gradebook* book = marking.gradebook();
    if (book == nullptr) {
        checklist_line(style, CheckMark::Open, style.text("marks.needs_gradebook"));
    } else if (marking.find_undecoded_table() != nullptr) {
        checklist_line(style, CheckMark::Open, style.text("marks.gradebook_needs_encoding"));
    } else if (book->problem()) {
        check_mark(style, CheckMark::Open);
        text_wrapped(problem_line(book->file(), *book->problem()), style.theme.trouble_text);
    } else {
        checklist_line(style, CheckMark::Done,
                       style.catalog.fill(book->is_moodle() ? "marks.moodle" : "marks.canvas",
                                          {{"count", std::to_string(book->students().size())},
                                           {"part", std::to_string(counts.graded)}}));
        if (counts.has_rows && !book->is_moodle()) draw_column_choice(context, marking);
        if (counts.undecided > 0) {
            checklist_line(style, CheckMark::Open,
                           style.catalog.fill("marks.undecided", {{"count", std::to_string(counts.undecided)}}));
        }
        draw_differing_grades(context, marking, counts.differing);
    }
}

void save_marks_items(const PageContext& context, const Marking& marking) {
    const auto item = [&](const char* key, MarksFile::Kind kind, bool is_possible) {
        const bool is_enabled = is_possible && !marking.rows().empty();
        if (ImGui::MenuItem(context.style.imgui_label(key, key).c_str(), nullptr, false, is_enabled))
            context.actions.emplace_back(SaveMarksFile{{}, kind});
    };
    item("marks.save_gradebook", MarksFile::Kind::Gradebook, marking.can_fill_gradebook());
    item("marks.save_feedback", MarksFile::Kind::Feedback, !marking.results().students.empty());
    item("marks.save_table", MarksFile::Kind::Table, true);
    item("marks.save_comma", MarksFile::Kind::TableWithDecimalComma, true);
}

} // namespace

void MarksScreen::enter() {
    teaching_.make_current(job_);
    teaching_.apply_choices(job_);
}

std::string MarksScreen::spoken_text() const {
    std::string steps = spoken_encoding_choices(marking(), workspace().language().catalog);
    if (shows_moodle_steps_) {
        for (const char* step : kMoodleUploadSteps)
            steps += catalog_text(step) + ' ';
    }
    constexpr std::size_t kMaxRows = 50; // the text is composed in each frame
    const std::span rows(marking().results().attention_first);
    return steps + raft::join(rows.first(std::min(rows.size(), kMaxRows)), " ", [&](std::size_t row) {
               return spoken_mark(marking(), row, workspace().language().catalog);
           });
}

OfferTextFile MarksScreen::offer(MarksFile file) {
    std::string name = file_stem(marking().assignment()->title.in(workspace().settings.language));
    if (file.kind == MarksFile::Kind::Gradebook) {
        name += "-grades.csv";
        has_offered_moodle_file_ = marking().gradebook()->is_moodle();
    } else if (file.kind == MarksFile::Kind::Feedback) {
        name += "-feedback.zip";
        has_offered_moodle_file_ = is_from_moodle(marking());
    } else {
        name += "-marks.csv";
        has_offered_moodle_file_ = false;
    }
    return {name, std::move(file.bytes)};
}

// --- Actions ---

bool MarksScreen::handle(const Action& action, Actions& consequences) {
    if (take_files(action, consequences)) {
        consequences.emplace_back(ShowDialog{Dialog::None});
    } else if (const auto* review = action.get_if<ReviewWork>()) {
        consequences.emplace_back(PushScreen{std::make_shared<ReviewScreen>(workspace(), job_, *review)});
    } else if (action.is<EditMarkedAssignment>()) {
        const Assignment assignment = *marking().assignment();
        UndoableEditor* editor = teaching_.find_editor(assignment.fingerprint);
        if (editor == nullptr) editor = &teaching_.open_in_editor(assignment);
        consequences.emplace_back(PushScreen{std::make_shared<EditorScreen>(workspace(), *editor)});
    } else if (const auto* column = action.get_if<ChooseGradeColumn>()) {
        job_.change_marking().choose_column(column->header);
    } else if (const auto* choice = action.get_if<ChooseEncoding>()) {
        job_.change_marking().choose_encoding(choice->table, *choice->encoding);
    } else if (const auto* request = action.get_if<ReplaceGrades>()) {
        job_.change_marking().set_replaces_grades(request->replaces);
    } else if (action.is<TextFileSaved>()) {
        if (has_offered_moodle_file_) shows_moodle_steps_ = true;
    } else if (action.is<CloseMoodleSteps>()) {
        shows_moodle_steps_ = false;
    } else if (action.is<ClearHandIns>()) {
        job_.change_marking().clear();
        job_.lone_hand_in.reset();
        shows_moodle_steps_ = false;
    } else if (action.is<Undo>() && marking().can_undo_clear()) {
        job_.change_marking().undo_clear();
    } else if (const auto* save = action.get_if<SaveMarksFile>()) {
        job_.start_file(save->kind, workspace().language());
    } else {
        return false;
    }
    return true;
}

// Returns false if the action opens nothing that belongs on this screen.
bool MarksScreen::take_files(const Action& action, Actions& consequences) {
    if (const auto* file = action.get_if<OpenFile>()) return take_paths({file->path}, consequences);
    if (const auto* files = action.get_if<OpenDropped>()) return take_paths(files->paths, consequences);
    if (const auto* open = action.get_if<OpenAssignment>()) {
        take_assignment(open->assignment, consequences);
        return true;
    }
    const auto* hand_ins = action.get_if<OpenHandIns>();
    if (hand_ins == nullptr) return false;
    const auto& [assignment, others] = hand_ins->paths;
    if (others.empty()) {
        job_.change_marking().add(read_pasted_hand_ins(hand_ins->pasted_text, catalog_text("marks.pasted")));
    } else if (assignment && marking().assignment() != nullptr) {
        std::vector paths{*assignment};
        paths.insert(paths.end(), others.begin(), others.end());
        take_paths(paths, consequences);
    } else {
        job_.change_marking().add(read_download(others));
        if (assignment) consequences.emplace_back(OpenLesson{*assignment, {}});
    }
    job_.lone_hand_in = hand_ins->lone_hand_in;
    return true;
}

// Here any file but the assignment counts as a hand-in, so that one without answers gets a row that says so.
bool MarksScreen::take_paths(const std::vector<std::string>& paths, Actions& consequences) {
    if (paths.empty() || is_one_assignment(paths)) return false;
    if (marking().assignment() == nullptr) {
        // The assignment may be among the files, or the user may be a student who wants to continue.
        consequences.push_back(*peek_at_files(workspace(), paths, /*are_for_marking=*/true));
    } else {
        // A student may hand in a lesson too, which must not replace the teacher's assignment.
        job_.lone_hand_in.reset();
        job_.change_marking().add(read_download(paths));
    }
    return true;
}

void MarksScreen::take_assignment(const Assignment& opened, Actions& consequences) {
    if (!opened.settings.is_for_students) {
        // An assignment that has nothing to do with these marks gets a screen of its own.
        const bool is_for_this_screen = marking().assignment() == nullptr || job_.is_for(opened.fingerprint) ||
                                        job_.has_hand_ins_for(opened.fingerprint);
        MarkingJob& job = is_for_this_screen ? job_ : teaching_.choose_job(opened);
        teaching_.mark_with(job, opened);
        if (&job != &job_) consequences.emplace_back(PushScreen{std::make_shared<MarksScreen>(workspace(), job)});
    } else if (job_.lone_hand_in && job_.lone_hand_in->fingerprint == opened.fingerprint) {
        consequences = {open_as_student(workspace(), opened), ResumeFromHandIn{{}, *job_.lone_hand_in}};
        // It was never meant for marking, so no copy of it stays behind for the next user.
        if (marking().assignment() == nullptr && marking().received().size() <= 1) {
            job_.change_marking().clear();
            job_.change_marking().forget_cleared();
        }
        job_.lone_hand_in.reset();
    } else {
        consequences.emplace_back(ShowNotice{{.is_error = true, .key = "marks.students_copy"}});
    }
}

// --- Drawing ---

void MarksScreen::draw_page(const PageContext& context) {
    const Style& style = context.style;
    if (auto file = job_.take_file()) context.actions.emplace_back(offer(std::move(*file)));
    if (!marking().is_only_comparing() || marking().received().empty()) counts_ = counts_of(marking());
    draw_column(style, "###marks", kPageWidth, [&] {
        draw_assignment_input(context);
        draw_hand_ins_input(style, marking(), counts_);
        draw_gradebook_input(context, marking(), counts_);
        draw_encoding_choices(context, marking());
        draw_buttons(context);
        if (shows_moodle_steps_) draw_moodle_steps(context);
        if (job_.is_busy()) {
            section_heading(style, style.text(marking().is_busy() ? "marks.marking" : "marks.writing"));
            ImGui::ProgressBar(job_.progress(), {-1, std::round(style.em * 0.4F)}, "");
        } else if (!marking().rows().empty()) {
            marks_tables(context, marking(), tables_);
        }
    });
}

void MarksScreen::draw_assignment_input(const PageContext& context) const {
    const Style& style = context.style;
    const Assignment* assignment = marking().assignment();
    if (assignment == nullptr) {
        const bool may_be_student = marking().received().size() == 1;
        checklist_line(style, CheckMark::Open,
                       style.text(may_be_student ? "marks.needs_either_copy" : "marks.needs_assignment"));
        return;
    }
    const UndoableEditor* editor = teaching_.find_editor(assignment->fingerprint);
    const bool is_unsaved = editor != nullptr && !editor->current().is_saved();
    checklist_line(style, CheckMark::Done,
                   style.catalog.fill(is_unsaved ? "marks.assignment_unsaved" : "marks.assignment",
                                      {{"title", lesson::strip_markup(context.text(assignment->title))}}));
}

void MarksScreen::draw_buttons(const PageContext& context) const {
    const bool has_marks = !marking().rows().empty();
    const bool can_save = has_marks && !job_.is_busy();
    const bool can_clear = marking().is_busy() || !marking().received().empty() || marking().gradebook() != nullptr;
    ImGui::Spacing();
    if (page_button(context, {.key = "marks.save", .is_enabled = can_save, .is_primary = true, .begins_row = true}))
        ImGui::OpenPopup("###outputs");
    if (begin_menu_at_item(context.style, "###outputs")) {
        save_marks_items(context, marking());
        ImGui::EndPopup();
        pop_popup_style();
    }
    action_button(context, {.key = "marks.add", .is_primary = !has_marks}, ShowDialog{Dialog::Open});
    action_button(context, {"marks.paste"}, Paste{});
    action_button(context, {.key = "marks.edit", .is_enabled = marking().assignment() != nullptr},
                  EditMarkedAssignment{});
    action_button(context, {.key = "marks.clear", .is_enabled = can_clear}, ClearHandIns{});
    if (marking().can_undo_clear()) action_button(context, {"marks.undo_clear"}, Undo{});
    ImGui::Spacing();
}

} // namespace app
