#include "app/homework/gradebook.h"

#include <fmt/format.h>
#include <algorithm>

#include "app/homework/reading_budget.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/student_names.h"

namespace app {
namespace {

using practice::folded_name;

std::optional<std::size_t> column_named(const Sheet& sheet, std::initializer_list<std::string_view> names) {
    const std::vector<std::string>& header = sheet.records.front().cells;
    for (std::size_t column = 0; column < header.size(); ++column) {
        if (std::ranges::count(names, folded_name(header[column]), folded_name) > 0) return column;
    }
    return std::nullopt;
}

std::string trailing_digits(std::string_view cell) {
    const std::string text = file::normalize_text(cell);
    return text.substr(text.find_last_not_of("0123456789") + 1);
}

// Returns the number in the cell, or 0 if it holds anything else. The last point or comma is the decimal separator, as
// in Canvas's importer.
double decimal_in(std::string_view cell) {
    double digits = 0;
    double divisor = 1;
    bool has_separator = false;
    for (const char c : folded_name(cell)) {
        if (c == '.' || c == ',') {
            has_separator = true;
            divisor = 1;
        } else if (c >= '0' && c <= '9') {
            digits = 10 * digits + (c - '0');
            if (has_separator) divisor *= 10;
        } else {
            return 0;
        }
    }
    return digits / divisor;
}

// "Family, Given" and "given family" have the same key.
std::string search_key(std::string_view text) {
    std::string plain = file::normalize_text(text);
    std::ranges::replace(plain, ',', ' ');
    std::multiset<std::string> words;
    for (const std::string_view word : file::split_at(plain, ' '))
        words.insert(folded_name(word));
    return raft::join(words, "");
}

using AccountIndex = std::map<std::string, std::set<const Account*>>;

// Returns nullptr unless exactly one account has this text.
const Account* only_match(const AccountIndex& index, const std::string& text) {
    if (text.empty()) return nullptr;
    const auto found = index.find(search_key(text));
    if (found == index.end() || found->second.size() > 1) return nullptr;
    return *found->second.begin();
}

// Returns the gradebook's account for the row, or nullptr. The name that the student has typed counts only if nothing
// else identifies them, because it may come from a copied file.
const Account* listed_account(const AccountIndex& index, const MarkRow& row) {
    if (row.account.id.empty() && row.account.name.empty()) return only_match(index, row.hand_in.student);
    for (const std::string& text : {row.account.email, row.account.number, row.account.name}) {
        if (const Account* account = only_match(index, text)) return account;
    }
    return nullptr;
}

} // namespace

std::optional<Gradebook> Gradebook::recognize(const Sheet& sheet, const std::string& file) {
    if (sheet.records.empty() || sheet.records.size() > reading_limits::kDownload.files) return std::nullopt;
    Gradebook book;
    book.file_ = file;
    book.sheet_ = sheet;
    const bool is_recognized = book.read_moodle() || book.read_canvas();
    if (!is_recognized || book.students_.empty()) return std::nullopt;
    // filled() makes every record as wide as the header.
    if (sheet.records.front().cells.size() > kMaxSheetCells / sheet.records.size()) {
        book.problem_ = {"line 1",
                         fmt::format("has too many columns, expected a table of at most {} cells", kMaxSheetCells)};
    }
    return book;
}

// Moodle translates the headers. The columns are those of its mod/assign/gradingtable.php.
bool Gradebook::read_moodle() {
    const auto id = column_named(sheet_, {"Identifier", "识别码", "ID", "Identifiant", "Identificador"});
    const auto maximum =
        column_named(sheet_, {"Maximum grade", "最高成绩", "Bestwertung", "Note maximale", "Calificación máxima"});
    // The id is in the first column, and the grade just before its maximum.
    if (id != 0U || maximum == 0U) return false;
    const auto grade = maximum ? *maximum - 1 : column_named(sheet_, {"Grade", "成绩", "Bewertung", "Calificación"});
    // Moodle's ids are not plain numbers, but texts such as "Participant 123".
    const bool has_text_ids = sheet_.records.size() > 1 && decimal_in(sheet_.records[1][0]) == 0;
    if (!grade || !has_text_ids) return false;

    is_moodle_ = true;
    grade_column_ = *grade;
    const std::vector<ColumnKind> columns = column_kinds(sheet_.records.front());
    for (std::size_t i = 1; i < sheet_.records.size(); ++i) {
        const Sheet::Record& record = sheet_.records[i];
        Account account = account_in_record(columns, record);
        account.platform = "moodle";
        account.id = trailing_digits(record[0]);
        if (account.id.empty()) continue;
        students_.push_back({account, i});
        if (!problem_ && (!maximum || decimal_in(record[*maximum]) <= 0)) {
            problem_ = {fmt::format("line {}", record.line),
                        "has no maximum grade, expected an assignment whose grade type is Point"};
        }
    }
    // The download of a group assignment has the ids of groups, which may equal those of other participants.
    if (column_named(sheet_, {"Group", "群组", "小组", "Gruppe", "Groupe", "Grupo"}))
        problem_ = {"line 1", "has groups, expected an assignment that each student submits alone"};
    return true;
}

// Canvas does not translate these words. The columns are those of its lib/gradebook_exporter.rb.
bool Gradebook::read_canvas() {
    const auto id = column_named(sheet_, {"ID"});
    const auto section = column_named(sheet_, {"Section"});
    const bool begins_with_name = column_named(sheet_, {"Student", "LastName"}) == 0U;
    if (!id || !section || !begins_with_name) return false;
    const std::vector<ColumnKind> columns = column_kinds(sheet_.records.front());
    for (std::size_t i = 1; i < sheet_.records.size(); ++i) {
        const Sheet::Record& record = sheet_.records[i];
        if (file::is_same_name(record[0], "Points Possible")) points_record_ = i;
        Account account = account_in_record(columns, record);
        account.platform = "canvas";
        account.id = trailing_digits(record[*id]);
        if (!account.id.empty()) students_.push_back({account, i});
    }
    return true;
}

std::vector<std::string> Gradebook::assignments() const {
    if (is_moodle_) return {};
    std::vector<std::string> headers;
    for (const std::string& header : sheet_.records.front().cells) {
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

void Gradebook::match(std::vector<MarkRow>& rows) const {
    AccountIndex by_id;
    AccountIndex by_text;
    for (const auto& [account, record] : students_) {
        by_id.try_emplace(account.id, std::set{&account});
        for (const std::string& text : {account.email, account.number, account.name})
            by_text[search_key(text)].insert(&account);
    }
    std::set<std::string> present;
    for (MarkRow& row : rows) {
        const bool is_same_platform = row.account.platform == students_.front().account.platform;
        const Account* listed = is_same_platform ? only_match(by_id, row.account.id) : listed_account(by_text, row);
        if (listed != nullptr) {
            const std::string name = listed->name.empty() ? row.account.name : listed->name;
            row.account = *listed;
            row.account.name = name;
            present.insert(listed->id);
        } else if (!row.tasks.empty()) {
            row.flags.insert(MarkFlag::NotListed);
        }
    }
    for (const Student& student : students_) {
        const bool has_no_row = present.insert(student.account.id).second;
        if (has_no_row) rows.push_back({.account = student.account, .status = MarkStatus::Missing});
    }
}

// Grades are always written with a decimal point. Moodle and Canvas accept that in every language, whereas Moodle in
// English cuts a grade off at a comma.
std::string Gradebook::filled(const std::map<std::string, double>& grades, const std::string& header,
                              int max_points) const {
    Sheet sheet = sheet_;
    const std::size_t width = sheet.records.front().cells.size();
    const std::size_t column = is_moodle_ ? grade_column_ : column_named(sheet, {header}).value_or(width);
    for (Sheet::Record& record : sheet.records)
        record.cells.resize(std::max({record.cells.size(), width, column + 1}));
    const auto write = [&](std::size_t record, double points) {
        sheet.records[record].cells[column] = fmt::format("{:.2f}", points);
    };
    const double own_maximum = max_points / 100.0;
    const bool is_new_column = column == width;
    if (is_new_column) {
        if (points_record_ > 0) write(points_record_, own_maximum);
        const bool looks_like_formula = header.find_first_of("=+-@") == 0;
        sheet.records.front().cells[column] = looks_like_formula ? '\'' + header : header;
    }
    for (const auto& [account, record] : students_) {
        const bool is_excused = file::is_same_name(sheet_.records[record][column], "EX");
        if (is_excused || !grades.contains(account.id)) continue;
        const double platform_maximum =
            decimal_in(is_moodle_ ? sheet_.records[record][column + 1] : sheet_.records[points_record_][column]);
        const double maximum = platform_maximum > 0 ? platform_maximum : own_maximum;
        write(record, grades.at(account.id) * maximum);
    }
    return write_csv(sheet);
}

} // namespace app
