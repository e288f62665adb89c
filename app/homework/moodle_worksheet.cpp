// Moodle's mod/assign/gradingtable.php writes these columns. Those in brackets depend on the settings.
//
//   identifier, [name, email …], status, [dates], [group], [marker], grade, maximum or scale, [workflow state],
//   can be changed, time of submission, [online text], time of grading, [feedback]
//
// A teacher may have deleted the ones that the upload does not need.
#include "app/homework/moodle_worksheet.h"

#include <algorithm>
#include <functional>

#include "app/homework/assignment/hand_in.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

constexpr std::string_view kWorksheetDigits = "0123456789";

// --- Cells ---

// Returns "12" for "Participant 12" in any language, and an empty string for a cell of another shape.
std::string participant_id_in(std::string_view cell) {
    const std::string text = file::normalize_text(cell);
    const std::size_t begin = text.find_first_of(kWorksheetDigits);
    constexpr std::size_t kMinWordBytes = 5; // a login such as "ab12" has fewer
    if (begin < kMinWordBytes || begin == std::string::npos ||
        text.find_first_not_of(kWorksheetDigits, begin) != std::string::npos)
        return {};
    return text.substr(begin);
}

// An apostrophe may keep a spreadsheet from taking the dash for a formula.
bool means_never(std::string_view time) {
    return time == "-" || time == "'-";
}

// A time has at least the numbers of its day, year, hour and minute.
bool is_worksheet_time(std::string_view cell) {
    constexpr std::size_t kMaxBytes = 120;
    constexpr int kMinNumbers = 4;
    if (means_never(cell)) return true;
    if (cell.size() > kMaxBytes) return false;
    int numbers = 0;
    for (std::size_t at = cell.find_first_of(kWorksheetDigits); at != std::string_view::npos; ++numbers)
        at = cell.find_first_of(kWorksheetDigits, cell.find_first_not_of(kWorksheetDigits, at));
    return numbers >= kMinNumbers;
}

// Splits a status such as "Submitted for grading - 3 days late - Graded -  - ". The first part is the submission's
// state.
std::vector<std::string> worksheet_status_parts(std::string_view cell) {
    constexpr std::size_t kMaxBytes = 500;
    constexpr std::string_view kSeparator = " -";
    std::vector<std::string> parts;
    for (std::string_view rest = cell.substr(0, kMaxBytes); !rest.empty();) {
        std::string_view part = rest.substr(0, rest.find(kSeparator));
        rest.remove_prefix(std::min(rest.size(), part.size() + kSeparator.size()));
        part.remove_prefix(std::min(part.size(), part.find_first_not_of(' ')));
        if (!part.empty()) parts.emplace_back(part);
    }
    return parts;
}

// Translations of "Draft (not submitted)" keep its parentheses.
bool is_draft_state(std::string_view state) {
    return file::normalize_text(state).find('(') != std::string::npos;
}

// Returns the state if it is not the usual one, and the parts with a number, such as a delay or an extension.
std::string unusual_status_in(std::string_view cell, const std::string& usual_state) {
    const std::vector<std::string> parts = worksheet_status_parts(cell);
    std::vector<std::string> unusual;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const bool has_number = parts[i].find_first_of(kWorksheetDigits) != std::string::npos;
        if (has_number || (i == 0 && parts[i] != usual_state)) unusual.push_back(parts[i]);
    }
    return raft::join(unusual, " - ");
}

// --- Columns ---

class WorksheetColumns {
  public:
    // `records` are those of the participants, and must not be empty.
    WorksheetColumns(const Sheet::Record& header, std::vector<const Sheet::Record*> records, bool has_hand_ins)
        : header_(header), records_(std::move(records)), may_be_form_(has_hand_ins) {
        constexpr std::size_t kMaxColumns = 64;
        const std::size_t width = std::min(header.cells.size(), kMaxColumns);
        const auto ends_like_status = [](std::string_view cell) {
            return cell.ends_with(" - ") || cell.ends_with(" -");
        };
        for (std::size_t column = 1; column < width; ++column) {
            if (!status_ && all_cells(column, ends_like_status)) status_ = column;
            if (all_cells(column, is_worksheet_time)) times_.push_back(column);
        }
        // The grade lies between the status and the times. Other columns may hold numbers too.
        const std::size_t end = has_both_times() ? times_.back() : width;
        for (std::size_t column = status_.value_or(0) + 1; column < end; ++column) {
            // The last one counts, because grades that are all equal look like a maximum too.
            if (has_grades(column)) grade_ = column;
        }
        if (!grade_) grade_ = column_of_typed_grades(end);
        if (!grade_) return;
        std::erase_if(times_, [&](std::size_t column) { return column < *grade_; });
        if (!status_ && has_both_times()) status_ = status_by_position();
    }

    // A form may also begin with ids such as "student123", so more must fit.
    bool is_worksheet() const {
        const std::vector<ColumnKind> kinds = column_kinds(header_);
        if (!kinds.empty() && kinds.front() != ColumnKind::Other) return false;
        const bool has_dash_for_time = std::ranges::any_of(
            times_, [&](std::size_t column) { return !all_cells(column, std::not_fn(means_never)); });
        if (!grade_) return has_both_times() && (status_ || has_dash_for_time);
        const bool has_decimals = first_cell(*grade_ + 1).find_first_of(".,") != std::string_view::npos;
        return !may_be_form_ || status_ || has_decimals || has_both_times() || has_dash_for_time;
    }

    std::optional<std::size_t> grade() const { return grade_; }
    std::optional<std::size_t> status() const { return status_; }
    bool is_anonymous() const { return status_ == 1U; }

    // The name comes first. The site chooses the other columns, and any of them may hold the email address.
    std::vector<ColumnKind> identity() const {
        std::vector<ColumnKind> kinds = column_kinds(header_);
        kinds.resize(status_.value_or(grade_.value_or(2)));
        std::ranges::replace(kinds, ColumnKind::Other, ColumnKind::Email);
        if (kinds.size() > 1 && !has_emails(1)) kinds[1] = ColumnKind::Name;
        return kinds;
    }

    // Nothing in its shape distinguishes a column of groups from one of markers or time limits. So only in English is a
    // group assignment refused at once. In other languages, the names of the submissions reveal it.
    bool has_groups() const { return std::ranges::count(header_.cells, "Group") > 0; }

    Resumable<std::set<std::string>> possible_groups() const {
        constexpr std::size_t kFirstAfterName = 2;
        std::set<std::string> texts;
        for (const Sheet::Record* record : records_) {
            for (std::size_t column = status_.value_or(kFirstAfterName); column < grade_.value_or(0); ++column)
                texts.insert(moodle_name_key((*record)[column]));
            co_await record->effort();
        }
        // A marker may have the name of a student.
        for (const Sheet::Record* record : records_) {
            texts.erase(moodle_name_key((*record)[1]));
            co_await kRowEffort;
        }
        texts.erase("");
        co_return texts;
    }

    // Returns the translation of "Submitted for grading": the commonest state of the submissions that are not drafts.
    Resumable<std::string> usual_state() const {
        if (!status_) co_return "";
        std::map<std::string, int> counts;
        for (const Sheet::Record* record : records_) {
            const bool has_no_submission = has_both_times() && means_never((*record)[times_.front()]);
            const std::vector<std::string> parts = worksheet_status_parts((*record)[*status_]);
            if (!has_no_submission && !parts.empty() && !is_draft_state(parts.front())) ++counts[parts.front()];
            co_await kRowEffort;
        }
        const auto commonest = std::ranges::max_element(counts, {}, [](const auto& entry) { return entry.second; });
        co_return commonest == counts.end() ? "" : commonest->first;
    }

  private:
    bool has_both_times() const { return times_.size() >= 2; }
    std::string_view first_cell(std::size_t column) const { return (*records_.front())[column]; }

    bool has_emails(std::size_t column) const { return first_cell(column).find('@') != std::string_view::npos; }

    // Without the dashes at its end, the status is the only text between the name or email and the grade. Returns
    // nullopt if there are several.
    std::optional<std::size_t> status_by_position() const {
        const auto is_date = [](std::string_view cell) { return cell.empty() || is_worksheet_time(cell); };
        std::vector<std::size_t> texts;
        for (std::size_t column = *grade_ - 1; column > 0 && !has_emails(column); --column) {
            const bool is_name = column == 1 && !texts.empty();
            if (!is_name && !all_cells(column, is_date)) texts.push_back(column);
        }
        return texts.size() == 1 ? std::optional(texts.front()) : std::nullopt;
    }

    template <class Predicate>
    bool all_cells(std::size_t column, Predicate predicate) const {
        return std::ranges::all_of(records_, [&](const Sheet::Record* record) { return predicate((*record)[column]); });
    }

    // A maximum is the same positive number for everybody.
    bool has_maximum(std::size_t column) const {
        const double maximum = decimal_in(first_cell(column)).value_or(0);
        return maximum > 0 && all_cells(column, [&](std::string_view cell) { return decimal_in(cell) == maximum; });
    }

    // Grades are blanks or numbers. Some may be other texts, which the teacher has typed.
    bool has_grades(std::size_t column) const {
        const auto is_text = [](std::string_view cell) { return !cell.empty() && !decimal_in(cell); };
        return has_maximum(column + 1) && !all_cells(column, is_text);
    }

    // Finds the grades if the teacher has typed a text such as "tbd" into all of them. A form may have a text before
    // a number too, so other columns must show that this is a worksheet.
    std::optional<std::size_t> column_of_typed_grades(std::size_t end) const {
        if (!status_ && !is_worksheet()) return std::nullopt;
        const auto has_lines = [&](std::size_t column) {
            return first_cell(column).find('\n') != std::string_view::npos;
        };
        const auto is_dated = [](std::string_view cell) { return !means_never(cell) && is_worksheet_time(cell); };
        for (std::size_t column = status_.value_or(1) + 1; column + 1 < end; ++column) {
            // An assignment that is graded on a scale has no maximum, but a cell that lists the grades, one per line.
            if (has_lines(column + 1) || has_lines(column + 2)) break;
            if (has_maximum(column + 1) && !has_emails(column) && !all_cells(column, is_dated)) return column;
        }
        return std::nullopt;
    }

    const Sheet::Record& header_;
    std::vector<const Sheet::Record*> records_;
    bool may_be_form_;
    std::optional<std::size_t> status_;
    std::optional<std::size_t> grade_;
    std::vector<std::size_t> times_;
};

Resumable<bool> any_cell_has_hand_in(std::span<const Sheet::Record* const> records) {
    for (const Sheet::Record* record : records) {
        for (const std::string& cell : record->cells) {
            const bool has_hand_in = co_await contains_hand_in(cell);
            if (has_hand_in) co_return true;
        }
        co_await record->effort();
    }
    co_return false;
}

} // namespace

Resumable<std::optional<MoodleWorksheet>> read_moodle_worksheet(const Sheet& sheet) {
    std::vector<const Sheet::Record*> records;
    std::set<std::string> ids;
    const auto word_of = [](const Sheet::Record& record) {
        return file::normalize_name(record[0].substr(0, record[0].find_first_of(kWorksheetDigits)));
    };
    for (std::size_t i = 1; i < sheet.records.size(); ++i) {
        co_await sheet.records[i].effort();
        const std::string id = participant_id_in(sheet.records[i][0]);
        if (id.empty()) continue;
        if (!records.empty() && word_of(sheet.records[i]) != word_of(*records.front())) continue;
        records.push_back(&sheet.records[i]);
        ids.insert(id);
    }
    // Most records must have the same word and an id of their own. The teacher may have added others, such as one for
    // the average.
    if (ids.empty() || 2 * ids.size() < sheet.records.size() - 1) co_return std::nullopt;
    const bool has_hand_ins = co_await any_cell_has_hand_in(records);
    const WorksheetColumns columns(sheet.records.front(), records, has_hand_ins);
    if (!columns.is_worksheet()) co_return std::nullopt;

    MoodleWorksheet worksheet{
        .grade_column = columns.grade(), .is_anonymous = columns.is_anonymous(), .has_groups = columns.has_groups()};
    worksheet.possible_groups = co_await columns.possible_groups();
    const std::vector<ColumnKind> identity = columns.identity();
    const std::string usual_state = co_await columns.usual_state();
    for (const Sheet::Record* record : records) {
        ListedStudent& student = worksheet.students.emplace_back();
        student.account = account_in_record(identity, *record);
        student.account.platform = "moodle";
        student.account.id = participant_id_in((*record)[0]);
        student.record = static_cast<std::size_t>(record - sheet.records.data());
        if (const auto status = columns.status()) student.status = unusual_status_in((*record)[*status], usual_state);
        co_await record->effort();
    }
    co_return worksheet;
}

} // namespace app
