#include "app/homework/gradebook.h"

#include <fmt/format.h>
#include <algorithm>

#include "app/homework/assignment/student_names.h"
#include "app/homework/moodle_worksheet.h"
#include "app/homework/reading_budget.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

std::optional<std::size_t> column_named(const Sheet& sheet, std::initializer_list<std::string_view> names) {
    const std::vector<std::string>& header = sheet.records.front().cells;
    for (std::size_t column = 0; column < std::min(header.size(), kMaxHeaderColumns); ++column) {
        if (header[column].size() > kMaxHeaderBytes) continue;
        if (std::ranges::count(names, folded_name(header[column]), folded_name) > 0) return column;
    }
    return std::nullopt;
}

std::string trailing_digits(std::string_view cell) {
    const std::string text = file::normalize_text(cell);
    return text.substr(text.find_last_not_of("0123456789") + 1);
}

// Grades are always written with a decimal point. Moodle and Canvas accept that in every language, whereas Moodle in
// English cuts a grade off at a comma.
std::string grade_cell(double points) {
    return fmt::format("{:.2f}", points);
}

// `cell` is a result of grade_cell(). A spreadsheet may have written the same grade in another way.
bool is_same_grade(std::string_view typed, const std::string& cell) {
    const std::optional<double> points = decimal_in(file::normalize_text(typed));
    return points && grade_cell(*points) == cell;
}

// "Family, Given" and "given family" have the same key.
std::string search_key(std::string_view text) {
    std::string plain = file::normalize_text(text);
    std::ranges::replace(plain, ',', ' ');
    std::multiset<std::string> words;
    for (const std::string_view word : file::split_at(plain, ' '))
        words.insert(name_key(word));
    return raft::join(words, "");
}

using AccountIndex = std::map<std::string, std::set<const ListedStudent*>>;

// Returns nullptr unless exactly one account has this text.
const ListedStudent* only_match(const AccountIndex& index, const std::string& text) {
    if (text.empty()) return nullptr;
    const auto found = index.find(search_key(text));
    if (found == index.end() || found->second.size() > 1) return nullptr;
    return *found->second.begin();
}

// Returns the gradebook's student for the row, or nullptr. The name that the student has typed counts only if nothing
// else identifies them, because it may come from a copied file.
const ListedStudent* listed_student(const AccountIndex& index, const HandInRow& row) {
    if (row.flags.contains(HandInFlag::UnknownEncoding)) return nullptr;
    if (row.account.id.empty() && row.account.name.empty()) return only_match(index, row.hand_in.student);
    for (const std::string& text : {row.account.email, row.account.number, row.account.name}) {
        if (const ListedStudent* student = only_match(index, text)) return student;
    }
    return nullptr;
}

file::Problem problem_of_groups() {
    return {"line 1", "has groups, expected an assignment that each student submits alone"};
}

} // namespace

Resumable<std::optional<Gradebook>> Gradebook::recognize(const Sheet& sheet, const std::string& file) {
    if (sheet.records.empty() || sheet.records.size() > kDownloadReadingLimits.files) co_return std::nullopt;
    Gradebook book;
    book.file_ = file;
    const bool is_from_canvas = co_await book.read_canvas(sheet);
    if (!is_from_canvas) {
        co_await book.read_moodle(sheet);
    }
    if (book.students_.empty()) co_return std::nullopt;
    book.sheet_ = co_await copy_of(sheet);
    // filled() makes every record as wide as the header.
    if (sheet.records.front().cells.size() > kMaxSheetCells / sheet.records.size()) {
        book.problem_ = {"line 1",
                         fmt::format("has too many columns, expected a table of at most {} cells", kMaxSheetCells)};
    }
    if (!sheet.is_decoded) book.problem_ = {sheet.legacy_place, "could not be decoded, expected UTF-8"};
    co_return book;
}

Resumable<> Gradebook::read_moodle(const Sheet& sheet) {
    std::optional<MoodleWorksheet> worksheet = co_await read_moodle_worksheet(sheet);
    if (!worksheet) co_return;
    is_moodle_ = true;
    is_anonymous_ = worksheet->is_anonymous;
    students_ = std::move(worksheet->students);
    possible_groups_ = std::move(worksheet->possible_groups);
    if (worksheet->grade_column) {
        grade_column_ = *worksheet->grade_column;
    } else {
        problem_ = {fmt::format("line {}", sheet.records[students_.front().record].line),
                    "has no maximum grade, expected an assignment whose grade type is Point"};
    }
    // The download of a group assignment has the ids of groups, which may equal those of other participants.
    if (worksheet->has_groups) problem_ = problem_of_groups();
}

// Canvas does not translate these words. The columns are those of its lib/gradebook_exporter.rb.
Resumable<bool> Gradebook::read_canvas(const Sheet& sheet) {
    const auto id = column_named(sheet, {"ID"});
    const auto section = column_named(sheet, {"Section"});
    const bool begins_with_name = column_named(sheet, {"Student", "LastName"}) == 0U;
    if (!id || !section || !begins_with_name) co_return false;
    const std::vector<ColumnKind> columns = column_kinds(sheet.records.front());
    for (std::size_t i = 1; i < sheet.records.size(); ++i) {
        const Sheet::Record& record = sheet.records[i];
        if (file::is_same_name(record[0], "Points Possible")) points_record_ = i;
        Account account = account_in_record(columns, record);
        account.platform = "canvas";
        account.id = trailing_digits(record[*id]);
        if (!account.id.empty()) students_.push_back({account, i});
        co_await record.effort();
    }
    co_return true;
}

std::vector<std::string> Gradebook::assignments() const {
    if (is_moodle_) return {};
    std::vector<std::string> headers;
    for (const std::string& header : sheet_.records.front().cells) {
        if (header.size() > kMaxHeaderBytes) continue;
        const bool ends_with_id =
            header.ends_with(')') && !trailing_digits(header.substr(0, header.size() - 1)).empty();
        if (ends_with_id) headers.push_back(header);
    }
    return headers;
}

std::string Gradebook::find_assignment(std::string_view name) const {
    std::vector<std::string> found = assignments();
    std::erase_if(found, [wanted = folded_name(name)](const std::string& header) {
        return folded_name(header) != wanted && folded_name(header.substr(0, header.rfind('('))) != wanted;
    });
    return found.size() == 1 ? found.front() : "";
}

bool Gradebook::has_column(std::string_view header) const {
    return column_named(sheet_, {header}).has_value();
}

bool Gradebook::is_from_group(const HandInRow& row) const {
    return row.account.platform == "moodle" && possible_groups_.contains(moodle_name_key(row.account.name));
}

Resumable<> Gradebook::check_for_groups(std::span<const HandInRow> rows) {
    std::size_t from_moodle = 0;
    std::size_t from_groups = 0;
    for (const HandInRow& row : rows) {
        if (row.account.platform == "moodle") ++from_moodle;
        if (is_from_group(row)) ++from_groups;
        co_await kRowEffort;
    }
    // A few such rows prove nothing, because a marker may have made a submission to try the assignment.
    problem_with_rows_ = 2 * from_groups > from_moodle ? std::optional(problem_of_groups()) : std::nullopt;
}

Resumable<> Gradebook::match(std::vector<HandInRow>& rows) const {
    AccountIndex by_id;
    AccountIndex by_text;
    for (const ListedStudent& student : students_) {
        by_id.try_emplace(student.account.id, std::set{&student});
        for (const std::string& text : {student.account.email, student.account.number, student.account.name})
            by_text[search_key(text)].insert(&student);
        co_await kRowEffort;
    }
    const auto student_of = [&](const HandInRow& row) -> const ListedStudent* {
        if (row.account.platform != students_.front().account.platform) return listed_student(by_text, row);
        return is_from_group(row) ? nullptr : only_match(by_id, row.account.id);
    };
    std::set<std::string> present;
    for (HandInRow& row : rows) {
        if (const ListedStudent* listed = student_of(row)) {
            const std::string own_name = row.account.name;
            row.account = listed->account;
            if (row.account.name.empty() && !is_anonymous_) row.account.name = own_name;
            row.is_anonymous = is_anonymous_ || (row.is_anonymous && row.account.name.empty());
            if (!listed->status.empty()) row.platform_status = listed->status;
            present.insert(row.account.id);
        } else if (!row.tasks.empty()) {
            row.flags.insert(HandInFlag::NotListed);
        }
        co_await kRowEffort;
    }
    for (const ListedStudent& student : students_) {
        const bool has_no_row = present.insert(student.account.id).second;
        if (has_no_row) rows.push_back({.account = student.account, .status = HandInStatus::Missing});
        co_await kRowEffort;
    }
}

// Returns the column for the grades. A new one comes after the last header.
std::size_t Gradebook::column_for(const std::string& header) const {
    if (is_moodle_) return grade_column_;
    return column_named(sheet_, {header}).value_or(sheet_.records.front().cells.size());
}

// Returns nullopt if the student has no grade or is excused.
std::optional<std::string> Gradebook::new_cell(const ListedStudent& student,
                                               const std::map<std::string, double>& grades, std::size_t column,
                                               int max_points) const {
    const Sheet::Record& record = sheet_.records[student.record];
    const auto grade = grades.find(student.account.id);
    if (grade == grades.end() || file::is_same_name(record[column], "EX")) return std::nullopt;
    const double platform_maximum =
        decimal_in(is_moodle_ ? record[column + 1] : sheet_.records[points_record_][column]).value_or(0);
    return grade_cell(grade->second * (platform_maximum > 0 ? platform_maximum : max_points / 100.0));
}

Resumable<std::map<std::string, std::string>> Gradebook::differing_grades(const std::map<std::string, double>& grades,
                                                                          const std::string& header,
                                                                          int max_points) const {
    const std::size_t column = column_for(header);
    std::map<std::string, std::string> differing;
    for (const ListedStudent& student : students_) {
        const std::string earlier = file::normalize_text(sheet_.records[student.record][column]);
        const std::optional<std::string> cell = new_cell(student, grades, column, max_points);
        if (!earlier.empty() && cell && !is_same_grade(earlier, *cell))
            differing[student.account.id] = file::printable(earlier);
        co_await kRowEffort;
    }
    co_return differing;
}

// Returns a copy in which every record has a cell for the grade.
Resumable<Sheet> Gradebook::sheet_with_column(const std::string& header, int max_points) const {
    Sheet sheet = co_await copy_of(sheet_);
    const std::size_t width = sheet.records.front().cells.size();
    const std::size_t column = column_for(header);
    for (Sheet::Record& record : sheet.records) {
        record.cells.resize(std::max({record.cells.size(), width, column + 1}));
        co_await record.effort();
    }
    const bool is_new_column = column == width;
    if (is_new_column) {
        if (points_record_ > 0) sheet.records[points_record_].cells[column] = grade_cell(max_points / 100.0);
        const bool looks_like_formula = header.find_first_of("=+-@") == 0;
        sheet.records.front().cells[column] = looks_like_formula ? '\'' + header : header;
    }
    co_return sheet;
}

Resumable<std::string> Gradebook::filled(const std::map<std::string, double>& grades, const std::string& header,
                                         int max_points) const {
    Sheet sheet = co_await sheet_with_column(header, max_points);
    const std::size_t column = column_for(header);
    for (const ListedStudent& student : students_) {
        if (auto cell = new_cell(student, grades, column, max_points))
            sheet.records[student.record].cells[column] = std::move(*cell);
        co_await kRowEffort;
    }
    std::string csv = co_await write_csv(sheet);
    co_await dispose_of(sheet.records);
    co_return csv;
}

std::map<std::string, std::size_t> Gradebook::records_by_id() const {
    std::map<std::string, std::size_t> records;
    for (const ListedStudent& student : students_)
        records.emplace(student.account.id, student.record);
    return records;
}

// Moodle gives a student another id in each assignment. Canvas has a column for each.
bool Gradebook::lacks_part_of(const Gradebook& earlier, const std::string& header) const {
    const std::map<std::string, std::size_t> records = records_by_id();
    const auto is_listed = [&](const ListedStudent& student) { return records.contains(student.account.id); };
    if (earlier.is_moodle_ != is_moodle_ || !std::ranges::all_of(earlier.students_, is_listed)) return true;
    if (is_moodle_) return false;
    const std::vector<std::string>& earlier_headers = earlier.sheet_.records.front().cells;
    const std::size_t adopted_column = earlier.column_for(header);
    for (std::size_t column = 0; column < earlier_headers.size(); ++column) {
        if (column == adopted_column) continue;
        const std::size_t own_column = column_for(earlier_headers[column]);
        const auto is_lost = [&](const ListedStudent& student) {
            return !earlier.sheet_.records[student.record][column].empty() &&
                   sheet_.records[records.at(student.account.id)][own_column].empty();
        };
        if (std::ranges::any_of(earlier.students_, is_lost)) return true;
    }
    return false;
}

Gradebook::Corrections Gradebook::adopt_corrections(const Gradebook& earlier,
                                                    const std::map<std::string, double>& grades,
                                                    const std::string& header, int max_points) {
    if (earlier.is_moodle_ != is_moodle_ || earlier.problem_ || (!is_moodle_ && !earlier.has_column(header))) return {};
    const std::size_t column = column_for(header);
    const std::size_t earlier_column = earlier.column_for(header);
    sheet_ = sheet_with_column(header, max_points).finish();
    // The comments are in Moodle's last column, if the assignment has them.
    const std::vector<std::string>& headers = sheet_.records.front().cells;
    const std::size_t last = headers.size() - 1;
    const bool may_have_comments =
        is_moodle_ && last > column + 1 && earlier.sheet_.records.front()[last] == headers[last];

    const std::map<std::string, std::size_t> records = records_by_id();
    Corrections corrections;
    for (const ListedStudent& student : earlier.students_) {
        const auto found = records.find(student.account.id);
        if (found == records.end()) continue;
        const Sheet::Record& typed = earlier.sheet_.records[student.record];
        std::vector<std::string>& cells = sheet_.records[found->second].cells;
        if (may_have_comments && cells[last].empty() && last < typed.cells.size()) cells[last] = typed.cells[last];

        const std::string grade = file::normalize_text(typed[earlier_column]);
        const std::optional<std::string> marked = earlier.new_cell(student, grades, earlier_column, max_points);
        if (grade.empty() || (marked && is_same_grade(grade, *marked))) continue;
        const std::string own = file::normalize_text(cells[column]);
        if (own == grade || (decimal_in(own) && decimal_in(own) == decimal_in(grade))) continue;
        if (!own.empty()) ++corrections.conflicting;
        if (!marked) ++corrections.unmarked;
        cells[column] = typed[earlier_column];
    }
    return corrections;
}

} // namespace app
