#include "app/homework/marking.h"

namespace app {
namespace {

std::string hand_in_key(const MarkRow& row) {
    return row.identity() + practice::write_hand_in(row.hand_in);
}

std::string origin_key(const MarkRow& row) {
    return row.path + ':' + std::to_string(row.line) + ':' + hand_in_key(row);
}

std::vector<std::size_t> by_urgency(std::span<const MarkRow> rows) {
    const auto rank_of = [](const MarkRow& row) {
        return row.status == MarkStatus::Missing ? 1 : row.needs_attention() ? 0 : 2;
    };
    std::vector<std::size_t> order;
    for (const int rank : {0, 1, 2}) {
        for (std::size_t row = 0; row < rows.size(); ++row) {
            if (rank_of(rows[row]) == rank) order.push_back(row);
        }
    }
    return order;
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
        if (!readers_.front().is_done()) return readers_.front().read_next();
        add(std::move(readers_.front().download()));
        readers_.pop_front();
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

void Marking::identify_students(std::vector<MarkRow>& rows) const {
    std::set<std::string> listed;
    for (std::size_t i = 0; can_fill_gradebook() && i < gradebook()->students().size(); ++i)
        listed.insert(gradebook()->students()[i].account.key());
    assign_accounts(rows, received_.submitters, listed);
    if (can_fill_gradebook()) gradebook()->match(rows);
    for (MarkRow& row : rows) {
        if (has_other_name(row)) row.flags.insert(MarkFlag::OtherName);
        if (row.tasks.empty() || !superseded_.contains(hand_in_key(row))) continue;
        row.status = MarkStatus::Superseded;
        row.tasks.clear();
    }
}

void Marking::compare() {
    is_compared_ = true;
    std::vector<MarkRow>& rows = results_.rows = received_.rows;
    identify_students(rows);
    compare_rows(rows);

    std::map<std::string, std::size_t> students;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        if (rows[row].needs_attention()) ++results_.attention_count;
        if (rows[row].student().empty()) continue;
        const auto [student, is_new] = students.emplace(rows[row].identity(), students.size());
        if (is_new) results_.students.emplace_back();
        results_.students[student->second].push_back(row);
    }
    results_.attention_first = by_urgency(rows);
    for (std::size_t task = 0; task < assignment_->exercises.size(); ++task)
        results_.tasks.push_back(practice::summarize_task(rows, task));
    const double maximum = practice::max_points(*assignment_);
    for (std::size_t student = 0; can_fill_gradebook() && maximum > 0 && student < students.size(); ++student) {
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
