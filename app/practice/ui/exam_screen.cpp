#include "app/practice/ui/exam_screen.h"

#include <fmt/format.h>
#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/accessibility.h"
#include "app/framework/ui/key_input.h"
#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/session/run_actions.h"
#include "app/practice/essays.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"
#include "app/practice/spoken_quiz.h"
#include "app/practice/ui/quiz_widgets.h"
#include "raft/core/join.h"

namespace app {
namespace {

constexpr float kExamWidth = 44; // em

struct BeginTry : ScreenAction {};
struct AnswerExamQuestion : ScreenAction { // Answers the question that is shown.
    std::string answer;
};
struct TurnToPage : ScreenAction {
    std::size_t page = 0;
};
struct FinishTry : ScreenAction {};
struct ReviseMissedIdeas : ScreenAction {};
struct WatchExamAnswer : ScreenAction {
    std::size_t question = 0;
};

float question_size(const Style& style) {
    return is_stacked(style) ? kNormal : kTitle;
}

} // namespace

// --- The state ---

const ExamQuestion* ExamScreen::shown_question() const {
    return !has_result() && page_ < questions_.size() ? &questions_[page_] : nullptr;
}

bool ExamScreen::is_answered(const ExamQuestion& question) const {
    return !current_try().answer_to(question.id).empty();
}

// Returns the page of the first question without an answer, or that of the overview.
std::size_t ExamScreen::first_open_page() const {
    const auto open =
        std::ranges::find_if(questions_, [&](const ExamQuestion& question) { return !is_answered(question); });
    return static_cast<std::size_t>(open - questions_.begin());
}

std::size_t ExamScreen::answered_count() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(questions_, [&](const ExamQuestion& question) { return is_answered(question); }));
}

std::string ExamScreen::answered_text(const render::Catalog& catalog) const {
    return catalog.fill("practice_exam.answered",
                        {{"number", std::to_string(answered_count())}, {"count", std::to_string(questions_.size())}});
}

std::string ExamScreen::missing_answers_text(const render::Catalog& catalog) const {
    return catalog.fill("practice_exam.missing", {{"count", std::to_string(questions_.size() - answered_count())}});
}

std::string ExamScreen::total_text(const render::Catalog& catalog) const {
    return catalog.fill(is_finished() ? "practice_exam.passed" : "practice_exam.not_passed",
                        {{"score", right_answers_text(result_.total.right, result_.total.asked, catalog)}});
}

// Returns the ideas of the result: first those with a mistake, and otherwise in the order of the course.
std::vector<std::string> ExamScreen::asked_ideas() const {
    std::vector<std::string> ideas = item()->needs;
    std::erase_if(ideas, [&](const std::string& idea) { return !result_.by_idea.contains(idea); });
    for (const auto& [idea, score] : result_.by_idea) {
        if (std::ranges::count(ideas, idea) == 0) ideas.push_back(idea);
    }
    std::stable_partition(ideas.begin(), ideas.end(),
                          [&](const std::string& idea) { return result_.has_mistake_in(idea); });
    return ideas;
}

// Returns the paragraphs that say what it takes to pass, and which ideas the student should revise.
std::vector<std::string> ExamScreen::advice(const render::Catalog& catalog) const {
    constexpr std::size_t kMaxNamedIdeas = 5;
    std::vector<std::string> paragraphs{
        catalog.fill("practice_exam.pass_mark", {{"number", std::to_string(pass_mark(questions_.size()))}})};
    for (const std::string& idea : result_.failed_key_ideas) {
        const Score score = result_.by_idea.at(idea);
        paragraphs.push_back(catalog.fill("practice_exam.key_idea." + idea,
                                          {{"score", right_answers_text(score.right, score.asked, catalog)}}));
    }
    std::vector<std::string> names;
    for (const std::string& idea : asked_ideas()) {
        if (result_.has_mistake_in(idea)) names.emplace_back(catalog.get("idea." + idea));
    }
    std::string last(catalog.get(names.empty() ? "practice_exam.all_right" : "practice_exam.revise_many"));
    if (!names.empty() && names.size() <= kMaxNamedIdeas)
        last = catalog.fill("practice_exam.revise", {{"ideas", raft::join(names, " · ")}});
    paragraphs.push_back(std::move(last));
    return paragraphs;
}

std::string ExamScreen::spoken_text() const {
    const Language& language = workspace().language();
    if (const ExamQuestion* question = shown_question()) {
        return question_number_text(page_ + 1, questions_.size(), language.catalog) + ". " +
               spoken_exam_question(*question, current_try().answer_to(question->id), language);
    }
    if (questions_.empty() || offers_new_try_) return spoken_exam_introduction(language.catalog);
    if (has_result())
        return total_text(language.catalog) + ". " + lesson::strip_markup(raft::join(advice(language.catalog), " "));
    return asks_to_finish_ ? missing_answers_text(language.catalog) : answered_text(language.catalog);
}

// Makes the questions and reviews match the stored try. That try may also have been begun or finished on another exam
// screen, while this one was lower in the stack.
void ExamScreen::follow_try() {
    const ExamTry& exam = current_try();
    if (try_number_ != exam.number) {
        try_number_ = exam.number;
        questions_ = exam_questions(source_, exam);
        reviews_.clear();
        shows_right_answers_ = false;
        asks_to_finish_ = false;
        offers_new_try_ = false;
        page_ = first_open_page();
    }
    if (!exam.is_finished || !reviews_.empty()) return;
    for (const ExamQuestion& question : questions_)
        reviews_.push_back(review_exam_answer(question, exam.answer_to(question.id), workspace().languages));
    result_ = mark_exam(questions_, exam);
}

void ExamScreen::save(ExamTry changed) {
    practice_state(workspace()).progress.set_exam(std::move(changed));
    save_practice_progress(workspace());
    follow_try();
}

void ExamScreen::finish_try() {
    ExamTry changed = current_try();
    changed.is_finished = true;
    changed.score = mark_exam(questions_, changed).total;
    save(std::move(changed));
    begin_revision();
}

void ExamScreen::begin_revision() const {
    std::set<std::string> missed;
    for (const auto& [idea, score] : result_.by_idea) {
        if (result_.has_mistake_in(idea)) missed.insert(idea);
    }
    workspace().lessons.save_ideas_to_revise(std::move(missed));
}

bool ExamScreen::handle(const Action& action, Actions& consequences) {
    if (action.is<BeginTry>()) {
        save(next_try(current_try()));
        workspace().lessons.save_ideas_to_revise({});
    } else if (const auto* given = action.get_if<AnswerExamQuestion>()) {
        ExamTry changed = current_try();
        if (const ExamQuestion* question = shown_question()) changed.answers[question->id] = given->answer;
        save(std::move(changed));
    } else if (const auto* turn = action.get_if<TurnToPage>()) {
        page_ = turn->page;
        asks_to_finish_ = false;
    } else if (action.is<PageBack>()) {
        if (page_ > 0) --page_;
        asks_to_finish_ = false;
    } else if (action.is<FinishTry>()) {
        finish_try();
    } else if (action.is<ReviseMissedIdeas>()) {
        const Course& course = workspace().course;
        if (course.lesson_to_revise() == nullptr) begin_revision();
        if (const CourseItem* lesson = course.lesson_to_revise()) consequences = course.actions_to_continue(*lesson);
    } else if (const auto* watch = action.get_if<WatchExamAnswer>()) {
        consequences.emplace_back(
            WatchLesson{answer_lesson(questions_[watch->question], reviews_[watch->question], workspace().languages)});
    } else {
        return false;
    }
    return true;
}

// --- During a try ---

void ExamScreen::draw_introduction(const PageContext& context) {
    const Style& style = context.style;
    page_heading(style, "practice_exam.title");
    prose(style, style.text("practice_exam.rules"), style.theme.text);
    if (has_result()) prose(style, style.text("practice_exam.replaces_result"), style.theme.text);
    if (page_button(context, {.key = "practice_exam.begin", .is_primary = true, .begins_row = true}))
        context.actions.emplace_back(BeginTry{});
    if (has_result() && page_button(context, {"practice_exam.to_result"})) offers_new_try_ = false;
}

void ExamScreen::draw_quiz_panel(const PageContext& context, const practice::Quiz& quiz) {
    const Style& style = context.style;
    if (is_stacked(style)) draw_quiz_facts(style, quiz);
    prose(style, quiz_question(quiz, style.catalog), style.theme.text, question_size(style));
    const QuizChoices choices{.chosen = current_try().answer_to(shown_question()->id), .digit = typed_digit(context)};
    if (auto answer = quiz_choices(style, quiz, choices))
        context.actions.emplace_back(AnswerExamQuestion{{}, std::move(*answer)});
    if (is_stacked(style)) prose(style, quiz_legend(quiz, style.catalog), style.theme.muted_text, kSmall);
}

// The picture points at nothing, because that could give the answer away.
void ExamScreen::draw_situation_picture(const Style& style, const ExamSituation& situation) {
    render::View view = plain_view(style);
    view.visible = focus_of(situation.lesson, 0, situation.world).layers;
    const ImVec2 space = ImGui::GetContentRegionAvail();
    scene_item(style, render::stage_scene(situation.world, view, {0, 0, space.x, space.y}, node_positions_));
}

void ExamScreen::draw_situation_panel(const PageContext& context, const ExamSituation& situation) {
    const Style& style = context.style;
    prose(style, localized_text(situation.text(), style.language), style.theme.text, question_size(style));
    prose(style, "**" + lesson::strip_markup(localized_text(situation.question().text, style.language)) + "**",
          style.theme.text, question_size(style));
    const std::string given = current_try().answer_to(shown_question()->id);
    const AccessibleGroup group(style.text("spoken.choices"));
    for (std::size_t position = 0; position < situation.order.size(); ++position) {
        const std::size_t choice = situation.order[position];
        const std::string answer = ExamSituation::answer_of(choice);
        const std::string text = localized_text(situation.question().choices[choice].text, style.language);
        const bool is_pressed = list_row(
            style, {.id = "choice_" + answer, .text = lesson::strip_markup(text), .is_highlighted = answer == given});
        // For a screen reader the chosen answer is pressed, as the buttons of the other questions are.
        if (AccessibleNode* node = accessible_item()) {
            node->is_on = answer == given;
            node->is_current = false;
        }
        if (is_pressed || context.keys.choice == position) context.actions.emplace_back(AnswerExamQuestion{{}, answer});
    }
}

void ExamScreen::draw_question(const PageContext& context, const ExamQuestion& question) {
    const Style& style = context.style;
    claim_remote_keys();
    const SymbolScope symbols(style, raft::kMaxNodes);
    const auto* quiz = std::get_if<practice::Quiz>(&question.what);
    const auto* situation = std::get_if<ExamSituation>(&question.what);
    const render::TermTable table = quiz != nullptr ? table_of(*quiz) : render::TermTable{};
    const auto picture = [&] {
        if (quiz != nullptr) return draw_quiz_picture(style, *quiz, table);
        draw_situation_picture(style, *situation);
    };
    const auto panel = [&] {
        section_heading(style, question_number_text(page_ + 1, questions_.size(), style.catalog));
        if (quiz != nullptr) return draw_quiz_panel(context, *quiz);
        draw_situation_panel(context, *situation);
    };
    const auto buttons = [&] {
        if (page_button(context, {.key = "practice_exam.previous", .is_enabled = page_ > 0, .begins_row = true}))
            context.actions.emplace_back(PageBack{});
        if (page_button(context, {"practice_exam.overview"}))
            context.actions.emplace_back(TurnToPage{{}, questions_.size()});
        // An unanswered question can be left for later, but Next is highlighted only after an answer.
        if (page_button(context, {.key = "practice.next", .is_primary = is_answered(question), .is_next = true}))
            context.actions.emplace_back(TurnToPage{{}, page_ + 1});
    };
    const float picture_height =
        quiz != nullptr ? quiz_picture_height(style, *quiz, table) : ImGui::GetIO().DisplaySize.y * 0.33F;
    draw_panes(style, question.id, {picture, panel, buttons, picture_height});
}

// Draws a button for each question, which is filled once the question has an answer.
void ExamScreen::draw_question_grid(const PageContext& context) const {
    const Style& style = context.style;
    const std::size_t columns = is_stacked(style) ? 6 : 10;
    const float gap = ImGui::GetStyle().ItemSpacing.y;
    const ImVec2 size{std::floor((ImGui::GetContentRegionAvail().x + gap) / static_cast<float>(columns) - gap),
                      std::max(style.touch_size, std::round(style.em * 2.8F))};
    for (std::size_t index = 0; index < questions_.size(); ++index) {
        if (index % columns != 0) ImGui::SameLine(0, gap);
        const bool has_answer = is_answered(questions_[index]);
        const render::Theme& theme = style.theme;
        ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
        ImGui::PushStyleColor(ImGuiCol_Text, to_u32(has_answer ? theme.surface : theme.text));
        ImGui::PushStyleColor(ImGuiCol_Button, to_u32(has_answer ? theme.muted_text : theme.surface));
        ImGui::PushStyleColor(ImGuiCol_ButtonHovered, to_u32(has_answer ? theme.text : theme.border));
        if (ImGui::Button(fmt::format("{0}###question_{0}", index + 1).c_str(), size))
            context.actions.emplace_back(TurnToPage{{}, index});
        ImGui::PopStyleColor(3);
        ImGui::PopStyleVar();
        if (AccessibleNode* node = accessible_item(); node != nullptr && !has_answer)
            node->name.append(", ").append(style.text("practice_exam.unanswered"));
    }
}

void ExamScreen::draw_finish_buttons(const PageContext& context) {
    const Style& style = context.style;
    const bool is_complete = answered_count() == questions_.size();
    if (is_complete) {
        action_button(context, {.key = "practice_exam.finish", .is_primary = true, .begins_row = true}, FinishTry{});
    } else if (!asks_to_finish_) {
        asks_to_finish_ = page_button(context, {.key = "practice_exam.finish", .begins_row = true});
    } else {
        prose(style, missing_answers_text(style.catalog), style.theme.trouble_text);
        action_button(context, {.key = "practice_exam.keep_answering", .is_primary = true, .begins_row = true},
                      TurnToPage{{}, first_open_page()});
        action_button(context, {"practice_exam.finish_anyway"}, FinishTry{});
    }
}

void ExamScreen::draw_overview(const PageContext& context) {
    const Style& style = context.style;
    title_text(style, answered_text(style.catalog));
    prose(style, style.text("practice_exam.overview.about"), style.theme.muted_text);
    draw_question_grid(context);
    ImGui::Spacing();
    draw_finish_buttons(context);
}

// --- The result ---

void ExamScreen::draw_scores(const PageContext& context) const {
    const Style& style = context.style;
    const Course& course = workspace().course;
    section_heading(style, style.text("practice_exam.by_idea"), style.text("practice_exam.row_opens_lesson"));
    for (const std::string& idea : asked_ideas()) {
        const Score score = result_.by_idea.at(idea);
        const bool is_pressed =
            list_row(style, {.id = "idea_" + idea,
                             .text = std::string(style.text("idea." + idea)),
                             .remark = right_answers_text(score.right, score.asked, style.catalog),
                             .mark = score.right == score.asked ? CheckMark::Done : CheckMark::Open});
        if (const CourseItem* lesson = is_pressed ? course.lesson_about(idea) : nullptr)
            context.actions.push_back(course.action_to_review(*lesson, idea));
    }
}

void ExamScreen::draw_review(const PageContext& context, std::size_t index) {
    const Style& style = context.style;
    const ExamQuestion& question = questions_[index];
    ImGui::PushID(question.id.c_str());
    ImGui::Dummy({0, style.em});
    ImGui::Separator();
    section_heading(style, question_number_text(index + 1, questions_.size(), style.catalog),
                    style.text("idea." + question.idea));
    {
        const SymbolScope symbols(style, raft::kMaxNodes);
        if (const auto* situation = std::get_if<ExamSituation>(&question.what)) {
            prose(style, localized_text(situation->text(), style.language), style.theme.text);
            prose(style, localized_text(situation->question().text, style.language), style.theme.text);
        } else {
            draw_asked_quiz(style, std::get<practice::Quiz>(question.what));
        }
        draw_answer_review(style, reviews_[index].by_language.at(workspace().language().code));
    }
    const std::string number = std::to_string(index + 1);
    const bool has_run = has_answer_lesson(question, reviews_[index]);
    if (has_run && list_row(style, {"show_" + number, std::string(style.text("quiz.show")), "▸"}))
        context.actions.emplace_back(WatchExamAnswer{{}, index});
    lesson_row(style, workspace(), "lesson_" + number, question.idea, context.actions);
    ImGui::PopID();
}

void ExamScreen::draw_result(const PageContext& context) {
    const Style& style = context.style;
    title_text(style, total_text(style.catalog));
    for (const std::string& paragraph : advice(style.catalog))
        prose(style, paragraph, style.theme.text);
    const Course& course = workspace().course;
    const bool has_mistake = result_.total.right < result_.total.asked;
    if (has_mistake) {
        const bool is_revising = course.lesson_to_revise() != nullptr;
        action_button(context, {.key = "practice_exam.continue", .is_primary = is_revising, .begins_row = true},
                      ReviseMissedIdeas{});
    }
    if (page_button(context, {.key = "practice_exam.again", .begins_row = !has_mistake})) offers_new_try_ = true;
    if (const CourseItem* essays = course.find(item_key(kEssayKind, kEssayId)))
        action_button(context, {"essay.title"}, course.action_to_open(*essays));
    draw_scores(context);
    ImGui::Spacing();
    checkbox(style, style.imgui_label("practice_exam.show_right", "show_right").c_str(), &shows_right_answers_);
    for (std::size_t index = 0; index < questions_.size(); ++index) {
        if (shows_right_answers_ || !reviews_[index].is_right) draw_review(context, index);
    }
}

void ExamScreen::draw_page(const PageContext& context) {
    const Style& style = context.style;
    if (const ExamQuestion* question = shown_question()) {
        draw_question(context, *question);
    } else if (questions_.empty() || offers_new_try_) {
        draw_column(style, "###exam_introduction", kExamWidth, [&] { draw_introduction(context); });
    } else if (has_result()) {
        const std::string id = "###exam_result" + std::to_string(try_number_);
        draw_column(style, id.c_str(), kExamWidth, [&] { draw_result(context); });
    } else {
        draw_column(style, "###exam_overview", kExamWidth, [&] { draw_overview(context); });
    }
}

} // namespace app
