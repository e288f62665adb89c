#include "app/homework/marking.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "app/homework/assignment/student_names.h"
#include "app/system/text_hash.h"

namespace app {
namespace {

std::string hand_in_hash(const HandInRow& row) {
    return std::to_string(hash_of_text(0, write_hand_in(row.hand_in)));
}

// Two rows have the same key if they hold the same hand-in and come from the same line of the same file.
std::string origin_key(const HandInRow& row) {
    return row.path + ':' + std::to_string(row.line) + ':' + row.identity() + write_hand_in(row.hand_in);
}

// Returns the line and the hand-in of a response to a form, or an empty string if the row is none or has none.
std::string response_key(const HandInRow& row) {
    return row.line != 0 && row.has_hand_in() ? std::to_string(row.line) + ':' + hand_in_hash(row) : "";
}

// Returns whether the file is named after the original, as "form UTF-8.csv" is after "form.xlsx".
bool is_named_after(std::string_view file, std::string_view original) {
    original.remove_prefix(original.rfind('/') + 1);
    return file.substr(file.rfind('/') + 1).starts_with(original.substr(0, original.rfind('.')));
}

std::string search_text_of(const HandInRow& row) {
    const auto& [platform, id, name, number, email] = row.account;
    return folded_name(row.is_anonymous ? id
                                        : row.hand_in.student + '/' + name + '/' + id + '/' + number + '/' + email);
}

Resumable<Download> already_read(Download download) {
    co_return download;
}

// Returns the indexes of the rows: first those that need attention, then the missing students, then the rest.
std::vector<std::size_t> by_urgency(std::span<const HandInRow> rows) {
    enum class Urgency { NeedsAttention, Missing, None };
    const auto urgency_of = [](const HandInRow& row) {
        if (row.status == HandInStatus::Missing) return Urgency::Missing;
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

// Returns the indexes of the rows, grouped by their keys. Rows without a known student are left out.
Resumable<std::vector<std::vector<std::size_t>>> rows_by(std::string (*key_of)(const HandInRow&),
                                                         std::span<const HandInRow> rows) {
    std::vector<std::vector<std::size_t>> groups;
    std::map<std::string, std::size_t> index_by_key;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        if (rows[row].student().empty()) continue;
        const auto [entry, is_new] = index_by_key.emplace(key_of(rows[row]), groups.size());
        if (is_new) groups.emplace_back();
        groups[entry->second].push_back(row);
        co_await kRowEffort;
    }
    co_return groups;
}

// The program names a hand-in's file after its student, so anonymous files are numbered instead.
Resumable<> number_anonymous_files(std::vector<HandInRow>& rows) {
    std::map<std::string, int> counts; // by account
    for (HandInRow& row : rows) {
        if (row.is_anonymous && !row.file.empty())
            row.file = row.account.id + '-' + std::to_string(++counts[row.account.id]);
        co_await kRowEffort;
    }
}

void supersede_row(HandInRow& row) {
    row.status = HandInStatus::Superseded;
    row.tasks.clear();
}

// Lets the last upload count among the different hand-ins of one student. If it is not known which that is, the choice
// is left to the teacher.
void prefer_last_upload(std::span<HandInRow* const> rows) {
    if (rows.size() < 2 || std::ranges::count(rows, 0U, &HandInRow::upload_time) > 0) return;
    const HandInRow& last = **std::ranges::max_element(rows, {}, &HandInRow::upload_time);
    const auto differs = [&](const HandInRow* row) { return row->hand_in != last.hand_in; };
    const auto is_tied = [&](const HandInRow* row) { return differs(row) && row->upload_time == last.upload_time; };
    if (std::ranges::none_of(rows, differs) || std::ranges::any_of(rows, is_tied)) return;
    for (HandInRow* row : rows) {
        if (differs(row)) {
            supersede_row(*row);
        } else {
            row->flags.insert(HandInFlag::LaterFile);
        }
    }
}

// `student` has the indexes of one student's rows.
Resumable<> apply_teacher_choices(const HandInChoices& choices, std::span<const std::size_t> student,
                                  std::vector<HandInRow>& rows) {
    std::set<std::string> present;
    for (const std::size_t row : student) {
        present.insert(hand_in_hash(rows[row]));
        co_await kRowEffort;
    }
    for (const std::size_t row : student) {
        const auto choice = choices.find(hand_in_hash(rows[row]));
        const bool is_set_aside =
            choice != choices.end() && choice->second != choice->first && present.contains(choice->second);
        if (is_set_aside && !rows[row].tasks.empty()) supersede_row(rows[row]);
        co_await kRowEffort;
    }
}

Resumable<> choose_among_resubmissions(const Assignment& assignment, const HandInChoices& choices,
                                       std::vector<HandInRow>& rows) {
    const std::vector<std::vector<std::size_t>> students = co_await rows_by(identity_of, rows);
    for (const std::vector<std::size_t>& student : students) {
        if (student.size() == 1) continue;
        co_await apply_teacher_choices(choices, student, rows);
        std::vector<HandInRow*> with_total;
        for (const std::size_t row : student) {
            if (total_points(assignment, rows[row])) with_total.push_back(&rows[row]);
        }
        prefer_last_upload(with_total);
    }
}

} // namespace

std::string recipient_key(const HandInRow& row) {
    if (!row.account.id.empty()) return row.identity();
    return row.identity() + ' ' + row.place() + ' ' + hand_in_hash(row);
}

void Marking::invalidate() {
    is_compared_ = false;
    work_.reset();
}

const Marking::Results& Marking::results() const {
    static const Results kNone;
    return is_compared_ ? results_ : kNone;
}

void Marking::set_assignment(Assignment assignment) {
    if (assignment_ && assignment_->fingerprint != assignment.fingerprint) {
        column_.reset();
        replaces_grades_ = false;
    }
    assignment_ = std::move(assignment);
    marked_count_ = 0;
    invalidate();
}

void Marking::add(Resumable<Download> reading) {
    readings_.push_back(std::move(reading));
    invalidate();
}

void Marking::add(Download download) {
    invalidate();
    merge(download).finish();
}

// A table in a legacy encoding may come again: decoded differently, or saved as UTF-8. Its rows then have other names,
// so the earlier ones must go. Returns the keys of such tables.
Resumable<std::set<std::uint64_t>> Marking::tables_replaced_by(const Download& download) const {
    std::set<std::uint64_t> replaced;
    if (received_.legacy_tables.empty()) co_return replaced;
    std::map<std::string, std::string_view> new_responses; // their files, by response_key()
    for (const HandInRow& row : download.rows) {
        // An undecoded table replaces no other: it has no names to show that its responses are from the same students.
        const auto table = download.legacy_tables.find(row.legacy_table);
        if (table == download.legacy_tables.end() || table->second.is_decoded)
            new_responses.emplace(response_key(row), row.file);
        co_await kRowEffort;
    }
    struct Overlap {
        std::size_t responses = 0;
        std::size_t repeated = 0; // in the download
        std::string_view new_file;
    };
    std::map<std::uint64_t, Overlap> overlaps; // by table
    for (const HandInRow& row : received_.rows) {
        co_await kRowEffort;
        const std::string response = response_key(row);
        if (response.empty()) continue;
        Overlap& overlap = overlaps[row.legacy_table];
        ++overlap.responses;
        if (const auto found = new_responses.find(response); found != new_responses.end()) {
            ++overlap.repeated;
            overlap.new_file = found->second;
        }
    }
    for (const auto& [key, table] : received_.legacy_tables) {
        const Overlap& overlap = overlaps[key];
        // A single response may be on the same line of another form because a student has copied it.
        const bool is_convincing = overlap.repeated > 1 || is_named_after(overlap.new_file, table.file);
        const bool has_come_again = overlap.repeated > 0 && overlap.repeated == overlap.responses && is_convincing;
        if (download.legacy_tables.contains(key) || has_come_again) replaced.insert(key);
    }
    co_return replaced;
}

std::vector<const LegacyTable*> Marking::legacy_tables() const {
    std::vector<const LegacyTable*> tables;
    for (const auto& [key, table] : received_.legacy_tables) {
        if (!table.is_of_one_student) tables.push_back(&table);
    }
    return tables;
}

void Marking::choose_encoding(std::uint64_t table, const LegacyEncoding& encoding) {
    add(read_table_again(table, encoding));
}

// The table is looked up when its turn has come, because an earlier reading may replace it.
Resumable<Download> Marking::read_table_again(std::uint64_t table, const LegacyEncoding& encoding) const {
    Download download;
    if (received_.legacy_tables.contains(table)) {
        download = co_await read_again(received_.legacy_tables.at(table), encoding);
    }
    co_return download;
}

// It changes nothing before its last step, so it may be cancelled.
Resumable<> Marking::merge(Download& download) {
    const std::set<std::uint64_t> replaced = co_await tables_replaced_by(download);
    const auto is_replaced = [&](const HandInRow& row) { return replaced.contains(row.legacy_table); };
    std::set<std::string> known;
    for (const HandInRow& row : received_.rows) {
        if (!download.rows.empty() && !is_replaced(row)) known.insert(origin_key(row));
        co_await kRowEffort;
    }
    std::vector<HandInRow*> new_rows;
    for (HandInRow& row : download.rows) {
        if (known.empty() || !known.contains(origin_key(row))) new_rows.push_back(&row);
        co_await kRowEffort;
    }

    if (!replaced.empty()) {
        for (HandInRow& row : discarded_.emplace_back(std::exchange(received_.rows, {}))) {
            if (!is_replaced(row)) received_.rows.push_back(std::move(row));
        }
        marked_count_ = 0;
    }
    std::erase_if(received_.legacy_tables, [&](const auto& entry) {
        return replaced.contains(entry.first) || (entry.second.is_gradebook && download.gradebook.has_value());
    });
    received_.legacy_tables.merge(download.legacy_tables);
    if (received_.rows.empty()) {
        received_.rows.swap(download.rows);
    } else {
        received_.rows.reserve(received_.rows.size() + new_rows.size());
        for (HandInRow* row : new_rows)
            received_.rows.push_back(std::move(*row));
    }
    discarded_.push_back(std::move(download.rows));
    received_.submitters.merge(download.submitters);
    if (download.gradebook) {
        received_.gradebook = std::move(download.gradebook);
        column_.reset();
        replaces_grades_ = false;
    }
}

// A table that is added a second time keeps the encoding that the teacher has chosen.
Resumable<> Marking::merge_first_download() {
    Download& download = readings_.front().result();
    std::map<std::uint64_t, const LegacyEncoding*> chosen;
    for (const auto& [key, table] : download.legacy_tables) {
        const auto earlier = received_.legacy_tables.find(key);
        if (table.encoding == nullptr && earlier != received_.legacy_tables.end() && earlier->second.is_decoded)
            chosen[key] = earlier->second.encoding;
    }
    co_await merge(download);
    readings_.pop_front();
    for (const auto& [key, encoding] : chosen)
        readings_.push_front(read_table_again(key, *encoding));
}

Resumable<> Marking::free_discarded() {
    for (; !discarded_.empty(); discarded_.pop_front()) {
        co_await dispose_of(discarded_.front());
    }
}

void Marking::clear() {
    forget_cleared();
    cleared_ = Cleared{std::exchange(readings_, {}), std::exchange(received_, {}), column_};
    marked_count_ = 0;
}

void Marking::forget_cleared() {
    invalidate();
    if (cleared_) discarded_.push_back(std::move(cleared_->received.rows));
    cleared_.reset();
}

void Marking::undo_clear() {
    invalidate();
    Cleared cleared = std::move(*cleared_);
    cleared_.reset();
    std::ranges::move(cleared.readings, std::back_inserter(readings_));
    if (!received_.gradebook) column_ = std::move(cleared.column);
    marked_count_ = 0;
    readings_.push_front(already_read(std::exchange(received_, std::move(cleared.received))));
}

Resumable<> Marking::mark_next_row() {
    co_await mark_row(*assignment_, received_.rows[marked_count_]);
    ++marked_count_;
}

void Marking::step() {
    if (work_) {
        if (work_->step()) work_.reset();
    } else if (!discarded_.empty()) {
        work_ = free_discarded();
    } else if (!readings_.empty()) {
        if (readings_.front().step()) work_ = merge_first_download();
    } else if (marked_count_ < received_.rows.size()) {
        work_ = mark_next_row();
    } else {
        work_ = compare();
    }
}

void Marking::choose_column(std::string header) {
    column_ = std::move(header);
    replaces_grades_ = false;
    invalidate();
}

void Marking::set_replaces_grades(bool replaces) {
    replaces_grades_ = replaces;
    invalidate();
}

HandInChoices Marking::choices_for(std::size_t row) const {
    HandInChoices choices;
    const std::vector<std::string>& identities = results().identities;
    const std::string chosen = hand_in_hash(rows()[row]);
    for (std::size_t other = 0; other < identities.size(); ++other) {
        if (identities[other] == identities[row]) choices[hand_in_hash(rows()[other])] = chosen;
    }
    return choices;
}

bool Marking::is_chosen(std::size_t row) const {
    return std::ranges::any_of(choices_for(row), [&](const auto& choice) {
        const auto stored = choices_.find(choice.first);
        return choice.first != choice.second && stored != choices_.end() && stored->second == choice.second;
    });
}

void Marking::set_choices(HandInChoices choices) {
    choices_ = std::move(choices);
    invalidate();
}

// Flags the rows whose authors could not be read, and sets LegacyTable::is_of_one_student. Call it after
// assign_accounts(), which clears HandInRow::legacy_table in the rows of a student's own file.
Resumable<> Marking::flag_unknown_encodings(std::vector<HandInRow>& rows) {
    std::set<std::uint64_t> used_tables;
    for (HandInRow& row : rows) {
        used_tables.insert(row.legacy_table);
        const auto table = received_.legacy_tables.find(row.legacy_table);
        const bool is_undecoded = table != received_.legacy_tables.end() && !table->second.is_decoded;
        if (row.account.id.empty() && (is_undecoded || (row.may_hide_author && row.account.name.empty())))
            row.flags.insert(HandInFlag::UnknownEncoding);
        co_await kRowEffort;
    }
    for (auto& [key, table] : received_.legacy_tables)
        table.is_of_one_student = !table.is_gradebook && !used_tables.contains(key);
}

// Gives each row its student's account.
Resumable<> Marking::identify_students(std::vector<HandInRow>& rows) {
    std::set<std::string> listed;
    if (gradebook() != nullptr && !gradebook()->problem()) {
        for (const ListedStudent& student : gradebook()->students()) {
            listed.insert(student.account.key());
            co_await kRowEffort;
        }
    }
    co_await assign_accounts(rows, received_.submitters, listed);
    co_await flag_unknown_encodings(rows);
    if (received_.gradebook) {
        co_await received_.gradebook->check_for_groups(rows);
    }
    if (can_fill_gradebook()) {
        co_await gradebook()->match(rows);
    }
    co_await number_anonymous_files(rows);
    for (HandInRow& row : rows) {
        if (has_other_name(row)) row.flags.insert(HandInFlag::OtherName);
        if (!row.platform_status.empty()) row.flags.insert(HandInFlag::PlatformStatus);
        co_await kRowEffort;
    }
}

// Compares the marked hand-ins with each other, and fills results_.
Resumable<> Marking::compare() {
    std::vector<HandInRow>& rows = results_.rows;
    co_await dispose_of(rows); // those of the last comparison
    results_ = {};
    rows.reserve(received_.rows.size());
    for (const HandInRow& row : received_.rows) {
        rows.push_back(row);
        co_await kRowEffort;
    }
    co_await identify_students(rows);
    co_await choose_among_resubmissions(*assignment_, choices_, rows);
    co_await compare_rows(rows);

    for (const HandInRow& row : rows) {
        results_.identities.push_back(row.identity());
        results_.search_texts.push_back(search_text_of(row));
        co_await kRowEffort;
    }
    results_.students = co_await rows_by(recipient_key, rows);
    if (can_fill_gradebook()) {
        co_await compute_grades();
        co_await flag_differing_grades();
    }
    results_.is_anonymous = std::ranges::any_of(rows, &HandInRow::is_anonymous);
    results_.attention_count = static_cast<std::size_t>(std::ranges::count_if(rows, &HandInRow::needs_attention));
    results_.attention_first = by_urgency(rows);
    for (std::size_t task = 0; task < assignment_->exercises.size(); ++task) {
        TaskSummary summary = co_await summarize_task(rows, task);
        results_.tasks.push_back(std::move(summary));
    }
    is_compared_ = true;
}

Resumable<> Marking::compute_grades() {
    const double maximum = max_points(*assignment_);
    if (maximum <= 0) co_return;
    for (std::size_t student = 0; student < results_.students.size(); ++student) {
        const std::vector<const HandInRow*> rows = rows_of(student);
        const HandInRow* row = deciding_row(*assignment_, rows);
        if (row == nullptr && std::ranges::count(rows, HandInStatus::Resubmitted, &HandInRow::status) > 0)
            ++results_.undecided_count;
        if (row != nullptr && !row->flags.contains(HandInFlag::NotListed))
            results_.grades[row->account.id] = *total_points(*assignment_, *row) / maximum;
        co_await kRowEffort;
    }
}

Resumable<> Marking::flag_differing_grades() {
    const std::string header = existing_column();
    if (header.empty() && !gradebook()->is_moodle()) co_return;
    results_.differing_grades =
        co_await gradebook()->differing_grades(results_.grades, header, max_points(*assignment_));
    for (HandInRow& row : results_.rows) {
        co_await kRowEffort;
        const auto earlier = results_.differing_grades.find(row.account.id);
        if (earlier == results_.differing_grades.end() || row.tasks.empty() ||
            row.flags.contains(HandInFlag::NotListed))
            continue;
        row.earlier_grade = earlier->second;
        row.flags.insert(replaces_grades_ ? HandInFlag::GradeReplaced : HandInFlag::GradeKept);
    }
}

std::vector<const HandInRow*> Marking::rows_of(std::size_t student) const {
    std::vector<const HandInRow*> rows;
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

// Like column(), but it also finds the new column of a gradebook that this program has filled before.
std::string Marking::existing_column() const {
    if (std::string header = column(); !header.empty()) return header;
    for (const auto& [language, title] : assignment_->title.all()) {
        if (std::string header = lesson::strip_markup(title); gradebook()->has_column(header)) return header;
    }
    return "";
}

Resumable<std::string> Marking::filled_gradebook(std::string language) const {
    std::string header = existing_column();
    if (header.empty()) header = lesson::strip_markup(assignment_->title.in(language));
    std::map<std::string, double> grades = results_.grades;
    if (!replaces_grades_)
        std::erase_if(grades, [&](const auto& grade) { return results_.differing_grades.contains(grade.first); });
    co_return co_await gradebook()->filled(grades, header, max_points(*assignment_));
}

} // namespace app
