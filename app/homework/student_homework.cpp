#include "app/homework/student_homework.h"

#include <algorithm>

#include "app/framework/user_json.h"
#include "app/homework/assignment/class_marks.h"
#include "app/homework/assignment/student_names.h"
#include "app/homework/assignment_editor.h"
#include "app/practice/assignment_files.h"
#include "app/practice/progress_upgrade.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

// Sets aside the answers to tasks that have changed, which their digests reveal, and brings back earlier answers to the
// versions that this copy has.
// A corrected copy of the assignment may have another task under the same id. A task that this copy lacks keeps its
// answer and its digest, since the student may have opened an older copy by mistake.
void switch_answers_to_this_version(AssignmentWork& work) {
    Work& stored = work.edit();
    Answers restored;
    for (const Exercise& exercise : work.assignment().exercises) {
        const std::string earlier = std::exchange(stored.digests[exercise.id], exercise.digest);
        if (earlier.empty() || earlier == exercise.digest) continue;
        if (auto answer = stored.answers.extract(exercise.id))
            stored.other_versions[exercise.id + ' ' + earlier] = answer.mapped();
        if (auto answer = stored.other_versions.extract(exercise.id + ' ' + exercise.digest))
            restored[exercise.id] = answer.mapped();
        stored.finished.erase(exercise.id);
        stored.earlier_tries.erase(exercise.id);
    }
    adopt_answers(work, restored);
    if (!stored.answers.empty() && work.open_task_count() > 0) stored.is_unfinished = true;
}

std::optional<Assignment> carried_assignment(const Workspace& workspace) {
    const std::optional<std::string> text = read_user_file(carried_file(workspace.assets));
    if (!text || !lesson::is_lesson(*text)) return std::nullopt;
    LoadedAssignment loaded = read_assignment(*text, shipped_challenges(workspace));
    auto* assignment = std::get_if<Assignment>(&loaded);
    return assignment == nullptr ? std::nullopt : std::optional(std::move(*assignment));
}

} // namespace

StudentHomework::StudentHomework(const Workspace& workspace)
    : progress_(practice_state(workspace).progress),
      languages_(workspace.languages),
      shipped_(shipped_challenges(workspace)),
      carried_(carried_assignment(workspace)) {}

const std::vector<Assignment>& StudentHomework::begun() const {
    if (begun_files_ == progress_.homework()) return begun_;
    begun_files_ = progress_.homework();
    begun_.clear();
    for (const std::string& text : begun_files_) {
        LoadedAssignment loaded = read_assignment(text, shipped_);
        if (auto* assignment = std::get_if<Assignment>(&loaded)) begun_.push_back(std::move(*assignment));
    }
    return begun_;
}

std::shared_ptr<AssignmentWork> StudentHomework::open(Assignment assignment) {
    if (assignment.is_homework && assignment.settings.is_for_students) remember(assignment);
    return open_with(std::move(assignment), progress_);
}

std::shared_ptr<AssignmentWork> StudentHomework::open_trial(Assignment assignment) {
    return open_with(std::move(assignment), trial_progress_);
}

std::shared_ptr<AssignmentWork> StudentHomework::open_with(Assignment assignment, PracticeProgress& progress) {
    sign_out_of(assignment.fingerprint);
    // The screens of the same file share one object, so that signing in again also counts for the earlier ones.
    std::shared_ptr<AssignmentWork> work;
    for (const auto& earlier : open_work()) {
        if (&earlier->progress() == &progress && earlier->assignment().source == assignment.source) work = earlier;
    }
    if (!work) {
        work =
            std::make_shared<AssignmentWork>(std::move(assignment), AssignmentWork::Source::File, progress, languages_);
        upgrade_work(*work);
    }
    std::erase_if(opened_, [&](const auto& other) { return other.expired() || other.lock() == work; });
    opened_.insert(opened_.begin(), work);
    last_shown_ = work;
    return work;
}

std::vector<std::shared_ptr<AssignmentWork>> StudentHomework::open_work() const {
    std::vector<std::shared_ptr<AssignmentWork>> all;
    for (const std::weak_ptr<AssignmentWork>& work : opened_) {
        if (!work.expired()) all.push_back(work.lock());
    }
    return all;
}

void StudentHomework::sign_in(AssignmentWork& work, const std::string& name, const std::string& pin_hash,
                              Spelling spelling) {
    const Assignment& assignment = work.assignment();
    sign_out_of(assignment.fingerprint);
    for (const auto& other : open_work()) {
        const bool is_same_student =
            name_key(other->student()) == name_key(name) && other->stored().pin_hash == pin_hash;
        if (!is_same_student) other->sign_out();
    }
    work.sign_in(claim_work(work.progress(), assignment, name, pin_hash, spelling));
    switch_answers_to_this_version(work);
    if (!is_trial(work)) remember(assignment);
}

void StudentHomework::remember(const Assignment& assignment) {
    std::vector<std::string> files = begun_files_except(assignment.fingerprint);
    files.insert(files.begin(), assignment.source);
    progress_.set_homework(std::move(files));
}

void StudentHomework::sign_out(const AssignmentWork& work) {
    work.progress().set_last_sign_out(random_id());
    for (const auto& other : open_work())
        other->sign_out();
}

void StudentHomework::sign_out_and_remove(const AssignmentWork& work) {
    const std::string& fingerprint = work.assignment().fingerprint;
    const bool was_handed_in = is_handed_in(fingerprint);
    work.progress().remove(work.key());
    // Without the answers, nothing else records that the homework needs no reminder.
    if (was_handed_in && !is_handed_in(fingerprint)) progress_.set_homework(begun_files_except(fingerprint));
    sign_out(work);
}

bool StudentHomework::is_handed_in(const std::string& fingerprint) const {
    return progress_.is_handed_in(fingerprint + ' '); // the keys of all students' work begin so
}

// Two copies of an assignment share their answers but may differ in their tasks, so only one is in use at a time.
void StudentHomework::sign_out_of(const std::string& fingerprint) {
    for (const auto& work : open_work()) {
        if (work->assignment().fingerprint == fingerprint) work->sign_out();
    }
}

const Assignment* StudentHomework::find_open(const std::string& fingerprint) const {
    for (const auto& work : open_work()) {
        const Assignment& assignment = work->assignment();
        if (assignment.is_homework && assignment.fingerprint == fingerprint && !is_trial(*work)) return &assignment;
    }
    return carried_ && carried_->is_homework && carried_->fingerprint == fingerprint ? carried() : nullptr;
}

bool StudentHomework::may_be_own(const HandIn& hand_in) const {
    return find_open(hand_in.fingerprint) != nullptr || has_work(progress_, hand_in.fingerprint, hand_in.student);
}

const Assignment* StudentHomework::find(const std::string& fingerprint) const {
    if (const Assignment* assignment = find_open(fingerprint)) return assignment;
    const auto found = std::ranges::find(begun(), fingerprint, &Assignment::fingerprint);
    return found == begun().end() ? nullptr : &*found;
}

std::vector<const Assignment*> StudentHomework::unfinished() const {
    std::vector<const Assignment*> result;
    for (const Assignment& assignment : begun()) {
        if (!is_handed_in(assignment.fingerprint)) result.push_back(&assignment);
    }
    return result;
}

void StudentHomework::dismiss(const std::string& fingerprint) {
    const auto found = std::ranges::find(begun(), fingerprint, &Assignment::fingerprint);
    if (found != begun().end()) dismissed_ = *found;
    progress_.set_homework(begun_files_except(fingerprint));
}

void StudentHomework::undo_dismiss() {
    remember(*dismissed_);
    dismissed_.reset();
}

std::vector<std::string> StudentHomework::begun_files_except(const std::string& fingerprint) const {
    std::vector<std::string> files;
    for (const Assignment& assignment : begun()) {
        if (assignment.fingerprint != fingerprint) files.push_back(assignment.source);
    }
    return files;
}

Answers merge_hand_in(AssignmentWork& work, const HandIn& hand_in) {
    const Assignment& assignment = work.assignment();
    Answers added;
    Answers conflicting;
    for (std::size_t task = 0; task < assignment.exercises.size(); ++task) {
        const Exercise& exercise = assignment.exercises[task];
        const auto answer = hand_in.answers.find(exercise.id);
        if (answer == hand_in.answers.end() || !had_exercise(assignment, hand_in, exercise)) continue;
        const Answer own = work.stored_answer(task);
        if (own.empty()) {
            added.insert(*answer);
        } else if (own != answer->second) {
            conflicting.insert(*answer);
        }
    }
    adopt_answers(work, added);
    return conflicting;
}

void adopt_answers(AssignmentWork& work, const Answers& answers) {
    for (std::size_t task = 0; task < work.assignment().exercises.size(); ++task) {
        const std::string& id = work.assignment().exercises[task].id;
        if (!answers.contains(id)) continue;
        work.edit().answers[id] = answers.at(id);
        // Only playing the answer shows whether it finishes the task.
        if (work.is_challenge(task)) {
            work.record(task, work.resume_challenge(task));
        } else {
            work.record(task, work.resume_questions(task));
        }
    }
}

} // namespace app
