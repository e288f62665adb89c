#include "app/homework/worksheet.h"

#include <fmt/format.h>
#include <algorithm>

#include "app/framework/text/html_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/homework/question_html.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_text.h"
#include "app/system/file_system.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"
#include "render/scene/sentence.h"
#include "render/scene/svg.h"

namespace app {
namespace {

using render::escape_xml;

// Chromium does not add a blank page for "break-before: right", so the pages are laid out here. The sizes are in CSS
// pixels, and must agree with the style sheet.
constexpr float kFontSize = 12;
constexpr float kLineHeight = 17;
constexpr float kParagraphGap = 3;
constexpr float kBlockGap = 10;
constexpr float kTableRowHeight = 21;
constexpr float kColumnWidth = 325;  // less than the real 340, since the browser's font may be wider
constexpr float kColumnHeight = 900; // less than the 920 that fit on Letter paper

constexpr std::string_view kWorksheetCss = R"(
@page { margin: 12mm; }
body { width: 700px; margin: 0 auto; font-size: 12px; line-height: 17px; }
section + section { break-before: page; }
@media screen { section { margin: 40px 0; } }
header { display: flex; align-items: baseline; height: 32px; line-height: 26px; margin-bottom: 10px; border-bottom: 1px solid #87929e; white-space: pre; }
h1 { display: flex; min-width: 0; margin: 0 auto 0 0; padding-right: 20px; font-size: 14px; }
h1 span { overflow: hidden; text-overflow: ellipsis; }
.blank { flex: none; width: 200px; margin-right: 14px; border-bottom: 1px solid #000; }
.columns { display: grid; grid-template-columns: 340px 340px; gap: 20px; }
.block { break-inside: avoid; padding-bottom: 10px; }
p, .logs { margin: 0 0 3px; }
.choice { margin-right: 10px; white-space: nowrap; }
.answers { width: 100%; border-collapse: collapse; text-align: center; line-height: 1.3; }
.answers td, .answers th { border: 1px solid #87929e; padding: .1em .2em; }
)";

// A piece of a sheet that is never split between two columns, with its estimated height.
struct Block {
    std::string html;
    float height = kBlockGap;

    // Adds the HTML `paragraph`. Its height is estimated from `text`, which must take as much space.
    void add(const std::string& paragraph, std::string_view text) {
        if (text.empty()) return;
        const render::Paragraph layout =
            render::layout_sentence(text_runs(text), {raft::kMaxNodes}, kFontSize, kColumnWidth);
        html += paragraph;
        height += kLineHeight * static_cast<float>(layout.line_count) + kParagraphGap;
    }
    void add(std::string_view text) { add(paragraph_html(text), text); }
    void add_without_symbols(std::string_view text) { add("<p>" + html_of(text) + "</p>\n", text); }
    void add(const render::TermTable& table) {
        html += table_html(table);
        height += kTableRowHeight * static_cast<float>(table.rows.size() + 1);
    }
};

struct PaperTask {
    const Exercise* exercise;
    std::vector<practice::Quiz> quizzes;
};

Resumable<std::vector<PaperTask>> tasks_of_sheet(const Assignment& assignment, int sheet) {
    const std::string student = "worksheet " + std::to_string(sheet);
    std::vector<PaperTask> tasks;
    for (const Exercise& exercise : assignment.exercises) {
        std::vector<practice::Quiz> quizzes = co_await quizzes_in_steps(assignment, exercise, student);
        if (!quizzes.empty()) tasks.push_back({&exercise, std::move(quizzes)});
        co_await kStepEffort; // it has run the engine
    }
    co_return tasks;
}

// Adds the logs and the facts of one question. In a sequence of messages only the first question shows the node's
// state, because later states would give away earlier answers.
void add_situation(Block& block, std::span<const practice::Quiz> quizzes, std::size_t index,
                   const render::Catalog& catalog) {
    const practice::Quiz& quiz = quizzes[index];
    const std::vector<std::string> facts = quiz_facts(quiz, catalog);
    const bool is_sequence = quiz.case_id.empty();
    if (is_sequence && index > 0) {
        if (quiz.message != quizzes[index - 1].message) block.add(facts.back());
        return;
    }
    if (is_sequence && quiz.message != quizzes.back().message) block.add(catalog.get("sheet.in_order"));
    const render::TermTable table = printed_table_of(quiz);
    const bool shows_match_indexes = table.rows.back().match_index.has_value();
    if (shows_match_indexes) block.add(catalog.get("quiz.legend_leader"));
    block.add(table);
    for (const std::string& fact : facts)
        block.add(fact);
}

void add_choices(Block& block, const practice::Quiz& quiz, const render::Catalog& catalog) {
    std::string html;
    std::string text_to_measure;
    for (const std::string& choice : quiz.choices) {
        const std::string text = choice_text(quiz, choice, catalog);
        html += "<span class=\"choice\">☐ " + escape_xml(text) + "</span> ";
        text_to_measure += "MM" + text + "i "; // the letters are about as wide as the box and the margin
    }
    block.add("<p>" + html + "</p>\n", text_to_measure);
}

void add_solution(Block& block, const practice::Quiz& quiz, const render::Catalog& catalog) {
    block.add("**" + choice_text(quiz, quiz.correct, catalog) + "** – " + quiz_reason(quiz, catalog));
    block.add(quiz_details(quiz, catalog));
}

Resumable<std::vector<Block>> blocks_of(const Assignment& assignment, std::span<const PaperTask> tasks,
                                        bool is_answer_key, const Language& language) {
    const render::Catalog& catalog = language.catalog;
    const bool is_weighted =
        std::ranges::any_of(tasks, [](const PaperTask& task) { return task.exercise->points != 1; });
    std::vector<Block> blocks;
    const std::string instructions = is_answer_key ? "" : localized_text(assignment.instructions, language.code);
    for (const std::string_view line : file::split_at(instructions, '\n')) {
        if (!line.empty()) blocks.emplace_back().add_without_symbols(line);
    }
    blocks.emplace_back().add(catalog.get("quiz.legend"));
    for (std::size_t task = 0; task < tasks.size(); ++task) {
        const auto& [exercise, quizzes] = tasks[task];
        for (std::size_t i = 0; i < quizzes.size(); ++i) {
            Block& block = blocks.emplace_back();
            std::string heading = fmt::format("**{}.{} {}**", task + 1, quizzes.size() > 1 ? std::to_string(i + 1) : "",
                                              exercise_title(*exercise, language.code, catalog));
            if (is_weighted && i == 0) heading += " · " + worth_text(exercise->points, catalog);
            block.add_without_symbols(heading);
            add_situation(block, quizzes, i, catalog);
            block.add(quiz_question(quizzes[i], catalog));
            if (is_answer_key) {
                add_solution(block, quizzes[i], catalog);
            } else {
                add_choices(block, quizzes[i], catalog);
            }
            co_await kStepEffort; // a table and its texts take a while
        }
    }
    co_return blocks;
}

std::vector<std::string> columns_of(std::span<const Block> blocks) {
    std::vector<std::string> columns;
    float free_height = 0;
    for (const Block& block : blocks) {
        if (block.height > free_height) {
            columns.emplace_back();
            free_height = kColumnHeight;
        }
        columns.back() += "<div class=\"block\">" + block.html + "</div>\n";
        free_height -= block.height;
    }
    return columns;
}

std::string page_html(std::string_view title, std::string_view subtitle, std::string_view corner,
                      std::string_view contents) {
    return fmt::format("<section>\n<header><h1><span>{}</span> · {}</h1>{}</header>\n{}</section>\n", escape_xml(title),
                       escape_xml(subtitle), corner, contents);
}

std::string sheet_html(std::string_view title, int sheet, std::vector<std::string> columns, bool is_answer_key,
                       const render::Catalog& catalog) {
    // A page has two columns. A student's sheet has an even number of pages, for printing on both sides.
    std::size_t pages = (columns.size() + 1) / 2;
    if (!is_answer_key) pages += pages % 2;
    columns.resize(2 * pages);
    std::string& start_of_last_page = columns[2 * pages - 2];
    if (start_of_last_page.empty()) start_of_last_page = paragraph_html(catalog.get("sheet.working"));

    const std::string subtitle =
        catalog.fill(is_answer_key ? "sheet.key" : "sheet.variant", {{"number", std::to_string(sheet)}});
    const std::string name_field =
        is_answer_key ? "" : escape_xml(catalog.get("sheet.name")) + " <span class=\"blank\"></span>";
    std::string html;
    for (std::size_t page = 0; page < pages; ++page) {
        const std::string corner = fmt::format("{}{}/{}", name_field, page + 1, pages);
        const std::string contents = fmt::format("<div class=\"columns\"><div>\n{}</div><div>\n{}</div></div>\n",
                                                 columns[2 * page], columns[2 * page + 1]);
        html += page_html(title, subtitle, corner, contents);
    }
    return html;
}

std::string answer_row(int sheet, std::span<const PaperTask> tasks, const render::Catalog& catalog) {
    const auto short_answer = [&](const practice::Quiz& quiz) {
        return quiz.kind == practice::Quiz::Kind::Electable ? quiz.correct : choice_text(quiz, quiz.correct, catalog);
    };
    std::string html = fmt::format("<tr><th>{}</th>", sheet);
    for (const PaperTask& task : tasks)
        html += "<td>" + escape_xml(raft::join(task.quizzes, ", ", short_answer)) + "</td>";
    return html + "</tr>\n";
}

// Returns the table of all answers. Its font shrinks so that it fits one page, as long as it stays legible.
std::string answer_table(const std::string& rows, int sheets, std::size_t tasks, const render::Catalog& catalog) {
    constexpr float kMinFontSize = 8;
    constexpr float kAnswerHeight = 1.7F; // em
    constexpr float kAnswerWidth = 3.2F;  // em
    const float fitting = std::min(kColumnHeight / (kAnswerHeight * static_cast<float>(sheets + 1)),
                                   2 * kColumnWidth / (kAnswerWidth * static_cast<float>(tasks + 1)));
    std::string head = "<th>" + escape_xml(catalog.get("sheet.column")) + "</th>";
    for (std::size_t task = 1; task <= tasks; ++task)
        head += fmt::format("<th>{}.</th>", task);
    return fmt::format(
        "<table class=\"answers\" style=\"font-size: {:.1f}px\">\n<thead><tr>{}</tr></thead>\n{}</table>\n",
        std::clamp(fitting, kMinFontSize, kFontSize), head, rows);
}

} // namespace

bool has_paper_questions(const Assignment& assignment) {
    return std::ranges::any_of(assignment.exercises, [](const Exercise& exercise) {
        return !std::holds_alternative<lesson::Challenge>(exercise.task.what);
    });
}

Resumable<ExportedText> write_worksheets(Assignment assignment, int variants, bool is_answer_key,
                                         const Language& language) {
    const render::Catalog& catalog = language.catalog;
    const std::string title = lesson::strip_markup(localized_text(assignment.title, language.code));
    std::string body;
    std::string answers;
    std::vector<PaperTask> tasks;
    for (int sheet = 1; sheet <= variants; ++sheet) {
        tasks = co_await tasks_of_sheet(assignment, sheet);
        const std::vector<Block> blocks = co_await blocks_of(assignment, tasks, is_answer_key, language);
        body += sheet_html(title, sheet, columns_of(blocks), is_answer_key, catalog);
        answers += answer_row(sheet, tasks, catalog);
    }
    if (is_answer_key) {
        body.insert(0, page_html(title, catalog.get("sheet.all_answers"), "",
                                 answer_table(answers, variants, tasks.size(), catalog)));
    }
    ExportedText file{
        file_stem(assignment.title.in(language.code)) + (is_answer_key ? "-key.html" : "-worksheets.html"),
        html_document(language.code, title, kWorksheetCss, body)};
    co_return file;
}

} // namespace app
