#include "app/homework/assignment/class_marks.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "app/homework/assignment/student_names.h"

namespace app {
namespace {

bool has_digit(std::string_view text) {
    return text.find_first_of("0123456789") != std::string_view::npos;
}

// Moodle in Chinese joins the family name and the given name. This turns "LópezJosé María" into "López José María".
std::string split_at_capitals(std::string_view name) {
    const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
    std::string split;
    for (const char c : name) {
        if (is_capital(c) && !split.empty() && split.back() != ' ' && !is_capital(split.back())) split += ' ';
        split += c;
    }
    return split;
}

// A fingerprint that is a hash includes the title, so editing the title makes earlier hand-ins foreign.
bool may_differ_only_in_title(const Assignment& assignment, const HandIn& hand_in) {
    const auto is_known = [&](const auto& answer) {
        return std::ranges::count(assignment.exercises, answer.first, &Exercise::id) > 0;
    };
    const bool is_fingerprint_a_hash = hand_in.fingerprint.find_first_not_of("0123456789") == std::string::npos;
    return assignment.settings.id.empty() && is_fingerprint_a_hash && !hand_in.answers.empty() &&
           std::ranges::all_of(hand_in.answers, is_known);
}

// Returns a key that is equal for hand-ins with the same name and answers.
std::string contents_of(const HandInRow& row) {
    return write_hand_in({normalized_student(row.hand_in.student), "", row.hand_in.answers, row.hand_in.digests});
}

// Calls `visit` with the rows that have points and can be compared, grouped by a key.
Resumable<> for_each_group(std::vector<HandInRow>& rows, std::string (*key_of)(const HandInRow&),
                           Resumable<> (*visit)(std::span<HandInRow* const>)) {
    std::map<std::string, std::vector<HandInRow*>> groups;
    for (HandInRow& row : rows) {
        if (!row.tasks.empty() && !row.flags.contains(HandInFlag::UnknownEncoding)) groups[key_of(row)].push_back(&row);
        co_await kRowEffort;
    }
    for (; !groups.empty(); groups.erase(groups.begin())) {
        co_await visit(groups.begin()->second);
    }
}

std::string typed_name_key(const HandInRow& row) {
    return folded_name(row.hand_in.student);
}

// Finds the duplicates and resubmissions among the rows of one student.
Resumable<> compare_own_rows(std::span<HandInRow* const> rows) {
    std::set<std::string> seen;
    for (HandInRow* row : rows) {
        co_await kRowEffort;
        if (seen.insert(contents_of(*row)).second) continue;
        row->status = HandInStatus::Duplicate;
        row->tasks.clear();
    }
    for (HandInRow* row : rows) {
        if (row->status == HandInStatus::Marked && seen.size() > 1) row->status = HandInStatus::Resubmitted;
    }
}

// If the rows belong to several students, flags each row and sets its `other_file` to another student's file. A row
// that already has an `other_file` is left alone. The members of a group who share a file count as one student.
template <HandInFlag kFlag>
Resumable<> flag_if_several_students(std::span<HandInRow* const> rows) {
    const HandInRow& first = *rows.front();
    const auto is_of_other_student = [&](const HandInRow* row) {
        return row->identity() != first.identity() && !(row->is_group && row->path == first.path);
    };
    auto other = rows.begin();
    for (; other != rows.end() && !is_of_other_student(*other); ++other) {
        co_await kRowEffort;
    }
    if (other == rows.end()) co_return;
    for (HandInRow* row : rows) {
        if (!row->other_file.empty()) continue;
        row->flags.insert(kFlag);
        const HandInRow& counterpart = is_of_other_student(row) ? first : **other;
        row->other_file = counterpart.place();
        co_await kRowEffort;
    }
}

// Leaves out a file without answers (such as a covering note) or a duplicate, if its account has another row. Responses
// to a form, which have a `line`, are always kept.
Resumable<std::vector<HandInRow*>> rows_to_keep(std::vector<HandInRow>& rows) {
    const auto is_optional = [](const HandInRow& row) {
        return !row.account.id.empty() && row.line == 0 &&
               (row.status == HandInStatus::NoAnswers || row.status == HandInStatus::Duplicate);
    };
    std::vector<HandInRow*> kept;
    std::set<std::string> students;
    for (HandInRow& row : rows) {
        if (is_optional(row) || row.is_folder) continue;
        kept.push_back(&row);
        students.insert(row.identity());
        co_await kRowEffort;
    }
    // A student who has no row yet keeps one optional row, preferably that of a file.
    constexpr std::array kFilesFirst{false, true};
    for (const bool is_folder : kFilesFirst) {
        for (HandInRow& row : rows) {
            if (row.is_folder != is_folder || !is_optional(row)) continue;
            if (students.insert(row.identity()).second) kept.push_back(&row);
            co_await kRowEffort;
        }
    }
    co_return kept;
}

} // namespace

const std::string& HandInRow::student() const {
    if (is_anonymous) return account.id;
    if (has_hand_in() && !flags.contains(HandInFlag::OtherName) && !is_group) return hand_in.student;
    return account.name.empty() ? account.id : account.name;
}

std::string HandInRow::identity() const {
    if (flags.contains(HandInFlag::UnknownEncoding)) return path + ':' + std::to_string(line);
    return account.id.empty() ? name_key(student()) : account.key();
}

std::string identity_of(const HandInRow& row) {
    return row.identity();
}

const Answer& HandInRow::answer_to(const Exercise& exercise) const {
    static const Answer kNone;
    const auto answer = hand_in.answers.find(exercise.id);
    return answer == hand_in.answers.end() ? kNone : answer->second;
}

Resumable<> add_rows(const HandInRow& origin, std::string_view text, std::vector<HandInRow>& rows) {
    std::vector<std::optional<HandIn>> hand_ins = co_await read_hand_ins(text);
    for (std::optional<HandIn>& hand_in : hand_ins) {
        HandInRow& row = rows.emplace_back(origin);
        row.status = hand_in ? HandInStatus::Marked : HandInStatus::Damaged;
        if (hand_in) row.hand_in = std::move(*hand_in);
        co_await kRowEffort;
    }
    if (!hand_ins.empty()) co_return;
    // The first bytes of zip, RAR, 7z, gzip and PDF files.
    constexpr std::array kSignatures{"PK\3\4", "Rar!\x1A", "7z\xBC\xAF", "\x1F\x8B", "%PDF"};
    const bool is_archive =
        std::ranges::any_of(kSignatures, [&](const char* start) { return text.starts_with(start); });
    rows.emplace_back(origin).status = is_archive ? HandInStatus::Archive : HandInStatus::NoAnswers;
}

bool had_exercise(const Assignment& assignment, const HandIn& hand_in, const Exercise& exercise) {
    const std::vector<std::string>& digests =
        hand_in.digests.empty() ? assignment.settings.original_tasks : hand_in.digests;
    return digests.empty() || std::ranges::count(digests, exercise.digest) > 0;
}

Resumable<> mark_row(const Assignment& assignment, HandInRow& row) {
    if (!row.has_hand_in()) co_return;
    row.tasks.clear();
    row.flags.clear();
    if (row.hand_in.fingerprint != assignment.fingerprint) {
        row.status = HandInStatus::Foreign;
        if (may_differ_only_in_title(assignment, row.hand_in)) row.flags.insert(HandInFlag::SameTasks);
        co_return;
    }
    row.status = HandInStatus::Marked;
    for (const Exercise& exercise : assignment.exercises) {
        TaskMark mark{TaskOutcome::Changed};
        const Answer& answer = row.answer_to(exercise);
        if (had_exercise(assignment, row.hand_in, exercise)) {
            mark = co_await mark_task(assignment, exercise, row.hand_in.student, answer);
        }
        row.tasks.push_back(std::move(mark));
        co_await Effort{answer.size() * kRowEffort.amount};
        if (exercise.points == 0) continue; // such a task does not affect the status
        if (row.tasks.back().outcome == TaskOutcome::Changed) row.status = HandInStatus::TaskChanged;
        if (row.tasks.back().outcome == TaskOutcome::Illegal && row.status == HandInStatus::Marked)
            row.status = HandInStatus::IllegalMove;
    }
}

bool has_other_name(const HandInRow& row) {
    if (!row.has_hand_in() || row.is_group) return false;
    const Account& account = row.account;
    const std::string typed = folded_name(row.hand_in.student);
    const std::string email = folded_name(account.email);
    if (typed == email || email.starts_with(typed + '@')) return false;
    for (const std::string& name : {account.name, split_at_capitals(account.name)}) {
        if (!name.empty() && names_agree(row.hand_in.student, name)) return false;
    }
    if (!has_digit(typed)) return !account.name.empty();
    // The student has typed a number. If the account has none, digits in its name count as its number, and the name has
    // already failed to match.
    if (account.number.empty()) return has_digit(account.name);
    return !names_agree(typed, account.number);
}

Resumable<> compare_rows(std::vector<HandInRow>& rows) {
    co_await for_each_group(rows, identity_of, compare_own_rows);
    co_await for_each_group(rows, contents_of, flag_if_several_students<HandInFlag::Alike>);
    co_await for_each_group(rows, typed_name_key, flag_if_several_students<HandInFlag::SameName>);
    // Rows without a student come last, and those of one student keep their order, because their addresses break the
    // tie.
    const std::vector<HandInRow*> kept = co_await rows_to_keep(rows);
    std::set<std::tuple<bool, std::string, HandInRow*>> order;
    for (HandInRow* row : kept) {
        order.emplace(row->student().empty(), normalized_student(row->student()), row);
        co_await kRowEffort;
    }
    std::vector<HandInRow> sorted;
    sorted.reserve(order.size());
    for (; !order.empty(); order.erase(order.begin())) {
        sorted.push_back(std::move(*std::get<HandInRow*>(*order.begin())));
        co_await kRowEffort;
    }
    rows.swap(sorted);
    co_await dispose_of(sorted);
}

int points_of(const Exercise& exercise, const TaskMark& mark) {
    return static_cast<int>(std::lround(100 * exercise.points * mark.score));
}

std::optional<int> total_points(const Assignment& assignment, const HandInRow& row) {
    if (row.tasks.empty() || row.status == HandInStatus::TaskChanged) return std::nullopt;
    int sum = 0;
    for (std::size_t i = 0; i < row.tasks.size(); ++i)
        sum += points_of(assignment.exercises[i], row.tasks[i]);
    return sum;
}

int max_points(const Assignment& assignment) {
    int sum = 0;
    for (const Exercise& exercise : assignment.exercises)
        sum += 100 * exercise.points;
    return sum;
}

const HandInRow* deciding_row(const Assignment& assignment, std::span<const HandInRow* const> rows) {
    const HandInRow* found = nullptr;
    for (const HandInRow* row : rows) {
        if (!total_points(assignment, *row)) continue;
        if (found != nullptr && total_points(assignment, *found) != total_points(assignment, *row)) return nullptr;
        found = row;
    }
    return found;
}

Resumable<TaskSummary> summarize_task(std::span<const HandInRow> rows, std::size_t task) {
    TaskSummary summary;
    std::map<WrongAnswer, std::vector<std::size_t>> rows_by_answer;
    for (std::size_t row = 0; row < rows.size(); ++row) {
        if (rows[row].tasks.empty()) continue;
        const TaskMark& mark = rows[row].tasks[task];
        ++summary.outcomes[static_cast<std::size_t>(mark.outcome)];
        for (const WrongAnswer& wrong : mark.wrong)
            rows_by_answer[wrong].push_back(row);
        co_await Effort{kRowEffort.amount / 8};
    }
    for (auto& [wrong, its_rows] : rows_by_answer) {
        if (its_rows.size() <= summary.commonest_rows.size()) continue;
        summary.commonest = wrong;
        summary.commonest_rows = std::move(its_rows);
    }
    co_return summary;
}

} // namespace app
