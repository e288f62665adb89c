#include "app/homework/marking.h"

#include <algorithm>

namespace app {
namespace {

// Two rows have the same key if they hold the same hand-in of the same student.
std::string hand_in_key(const MarkRow& row) {
    return row.identity() + practice::write_hand_in(row.hand_in);
}

// Two rows have the same key if they hold the same hand-in and come from the same line of the same file.
std::string origin_key(const MarkRow& row) {
    return row.path + ':' + std::to_string(row.line) + ':' + hand_in_key(row);
}

// Returns the indexes of the rows: first those that need attention, then the missing students, then the rest.
std::vector<std::size_t> by_urgency(std::span<const MarkRow> rows) {
    enum class Urgency { NeedsAttention, Missing, None };
    const auto urgency_of = [](const MarkRow& row) {
        if (row.status == MarkStatus::Missing) return Urgency::Missing;
        return row.needs_attention() ? Urgency::NeedsAttention : Urgency::None;
    };
    std::vector<std::size_t> order;
    for (const Urgency urgency : {Urgency::NeedsAttention, Urgency::Missing, Urgency::None}) {
        for (std::size_t row = 0; row < rows.size(); ++row) {
            if (urgency_of(rows[row]) == urgency) order.push_back(row);
        }
    }
    return order;
}

// Returns the indexes of each student's rows. Rows without a known student are left out.
std::vector<std::vector<std::size_t>> rows_by_student(std::span<const MarkRow> rows) {
    std::vector<std::vector<std::size_t>> students;
    std::map<std::string, std::size_t> index_by_identity;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        if (rows[row].student().empty()) continue;
        const auto [entry, is_new] = index_by_identity.emplace(rows[row].identity(), students.size());
        if (is_new) students.emplace_back();
        students[entry->second].push_back(row);
    }
    return students;
}

} // namespace

void Marking::invalidate() {
    is_compared_ = false;
    results_ = {};
}

void Marking::set_assignment(practice::Assignment assignment) {
    if (assignment_ && assignment_->fingerprint != assignment.fingerprint) column_.reset();
    assignment_ = std::move(assignment);
    marked_count_ = 0;
    invalidate();
}

void Marking::add(DownloadReader reader) {
    readers_.push_back(std::move(reader));
    invalidate();
}

void Marking::add(Download download) {
    std::set<std::string> known;
    for (const MarkRow& row : received_.rows)
        known.insert(origin_key(row));
    for (MarkRow& row : download.rows) {
        if (known.empty() || !known.contains(origin_key(row))) received_.rows.push_back(std::move(row));
    }
    received_.submitters.merge(download.submitters);
    if (download.gradebook) {
        received_.gradebook = std::move(download.gradebook);
        column_.reset();
    }
    invalidate();
}

void Marking::clear() {
    readers_.clear();
    received_ = {};
    superseded_.clear();
    marked_count_ = 0;
    invalidate();
}

void Marking::step() {
    if (!readers_.empty()) {
        DownloadReader& reader = readers_.front();
        if (reader.is_done()) {
            add(std::move(reader.download()));
            readers_.pop_front();
        } else {
            reader.read_next();
        }
    } else if (marked_count_ < received_.rows.size()) {
        mark_row(*assignment_, received_.rows[marked_count_++]);
    } else {
        compare();
    }
}

void Marking::choose_hand_in(std::size_t row) {
    for (const MarkRow& other : rows()) {
        if (other.identity() == rows()[row].identity()) superseded_.insert(hand_in_key(other));
    }
    superseded_.erase(hand_in_key(rows()[row]));
    invalidate();
}

// Gives each row its student's account, and removes the points of hand-ins that the teacher has set aside.
void Marking::identify_students(std::vector<MarkRow>& rows) const {
    std::set<std::string> listed;
    if (can_fill_gradebook()) {
        for (const Gradebook::Student& student : gradebook()->students())
            listed.insert(student.account.key());
    }
    assign_accounts(rows, received_.submitters, listed);
    if (can_fill_gradebook()) gradebook()->match(rows);
    for (MarkRow& row : rows) {
        if (has_other_name(row)) row.flags.insert(MarkFlag::OtherName);
        if (row.tasks.empty() || !superseded_.contains(hand_in_key(row))) continue;
        row.status = MarkStatus::Superseded;
        row.tasks.clear();
    }
}

// Compares the marked hand-ins with each other, and fills results_.
void Marking::compare() {
    is_compared_ = true;
    results_.rows = received_.rows;
    std::vector<MarkRow>& rows = results_.rows;
    identify_students(rows);
    compare_rows(rows);

    results_.students = rows_by_student(rows);
    results_.attention_count = static_cast<std::size_t>(std::ranges::count_if(rows, &MarkRow::needs_attention));
    results_.attention_first = by_urgency(rows);
    for (std::size_t task = 0; task < assignment_->exercises.size(); ++task)
        results_.tasks.push_back(practice::summarize_task(rows, task));
    if (can_fill_gradebook()) compute_grades();
}

void Marking::compute_grades() {
    const double maximum = practice::max_points(*assignment_);
    if (maximum <= 0) return;
    for (std::size_t student = 0; student < results_.students.size(); ++student) {
        const MarkRow* row = practice::deciding_row(*assignment_, rows_of(student));
        if (row != nullptr && !row->flags.contains(MarkFlag::NotListed))
            results_.grades[row->account.id] = *total_points(*assignment_, *row) / maximum;
    }
}

std::vector<const MarkRow*> Marking::rows_of(std::size_t student) const {
    std::vector<const MarkRow*> rows;
    for (const std::size_t row : results_.students[student])
        rows.push_back(&results_.rows[row]);
    return rows;
}

std::string Marking::column() const {
    if (column_) return *column_;
    for (const auto& [language, title] : assignment_->title.all()) {
        if (std::string header = gradebook()->find_assignment(lesson::strip_markup(title)); !header.empty())
            return header;
    }
    return "";
}

std::string Marking::filled_gradebook(std::string_view language) const {
    const std::string header = column().empty() ? lesson::strip_markup(assignment_->title.in(language)) : column();
    return gradebook()->filled(results_.grades, header, practice::max_points(*assignment_));
}

} // namespace app
