// The part of Practice that keeps a student's homework: signing in, handing in, and resuming.
#include <algorithm>

#include "app/practice/practice.h"

namespace app {

void Practice::load_begun_homework() {
    for (const std::string& text : progress_.homework()) {
        LoadedAssignment loaded = read_assignment(text, shipped_);
        if (auto* assignment = std::get_if<practice::Assignment>(&loaded))
            begun_homework_.push_back(std::move(*assignment));
    }
}

std::vector<const practice::Assignment*> Practice::unfinished_homework() const {
    std::vector<const practice::Assignment*> unfinished;
    for (const practice::Assignment& assignment : begun_homework_) {
        if (!progress_.is_handed_in(assignment.fingerprint + ' ')) unfinished.push_back(&assignment);
    }
    return unfinished;
}

const practice::Assignment* Practice::find_homework(const std::string& fingerprint) const {
    if (assignment_ && assignment_->is_homework && assignment_->fingerprint == fingerprint) return &*assignment_;
    const auto found = std::ranges::find(begun_homework_, fingerprint, &practice::Assignment::fingerprint);
    return found == begun_homework_.end() ? nullptr : &*found;
}

void Practice::sign_in(const std::string& name) {
    student_ = name;
    conflicting_answers_.clear();
    if (name.empty()) return;
    drop_outdated_answers();
    replace_begun_homework(assignment_->fingerprint, &*assignment_);
}

// `latest` may be null.
void Practice::replace_begun_homework(const std::string& fingerprint, const practice::Assignment* latest) {
    constexpr std::size_t kMaxRemembered = 4;
    std::erase_if(begun_homework_, [&](const auto& begun) { return begun.fingerprint == fingerprint; });
    if (latest != nullptr) begun_homework_.insert(begun_homework_.begin(), *latest);
    if (begun_homework_.size() > kMaxRemembered) begun_homework_.pop_back();
    std::vector<std::string> files(begun_homework_.size());
    std::ranges::transform(begun_homework_, files.begin(), &practice::Assignment::source);
    progress_.set_homework(std::move(files));
}

// A corrected copy of the assignment may have another task under the same id. A task that this copy lacks keeps its
// answer and its digest, since the student may have opened an older copy by mistake.
void Practice::drop_outdated_answers() {
    Work& work = progress_.edit(key_of(*assignment_));
    for (const practice::Exercise& exercise : assignment_->exercises) {
        const std::string earlier = std::exchange(work.digests[exercise.id], exercise.digest);
        if (earlier.empty() || earlier == exercise.digest) continue;
        work.answers.erase(exercise.id);
        work.finished.erase(exercise.id);
    }
    work.is_unfinished |= !work.answers.empty() && open_task_count() > 0;
}

std::size_t Practice::open_task_count() const {
    const Work& work = work_on(*assignment_);
    return static_cast<std::size_t>(std::ranges::count_if(
        assignment_->exercises,
        [&](const practice::Exercise& exercise) { return !work.finished.contains(exercise.id); }));
}

std::string Practice::hand_in_text() const {
    const Work& work = work_on(*assignment_);
    practice::HandIn hand_in{student_, assignment_->fingerprint, work.answers};
    for (const auto& [id, digest] : work.digests)
        hand_in.digests.push_back(digest);
    return practice::write_hand_in(hand_in) + '\n';
}

std::optional<FileProblem> Practice::note_exported(std::string_view text) {
    teaching_.note_saved(text);
    if (student_.empty() || text != hand_in_text() || open_task_count() > 0) return std::nullopt;
    progress_.edit(key_of(*assignment_)).is_unfinished = false;
    return progress_.save();
}

std::optional<FileProblem> Practice::resume(const practice::HandIn& hand_in) {
    open(*find_homework(hand_in.fingerprint));
    sign_in(hand_in.student);
    const practice::Answers& own = work_on(*assignment_).answers;
    practice::Answers added;
    for (const practice::Exercise& exercise : assignment_->exercises) {
        const auto answer = hand_in.answers.find(exercise.id);
        if (answer == hand_in.answers.end() || !practice::had_exercise(*assignment_, hand_in, exercise)) continue;
        if (!own.contains(exercise.id) || own.at(exercise.id).empty()) {
            added.insert(*answer);
        } else if (own.at(exercise.id) != answer->second) {
            conflicting_answers_.insert(*answer);
        }
    }
    adopt_answers(added);
    return progress_.save();
}

void Practice::adopt_answers(const practice::Answers& answers) {
    for (std::size_t index = 0; index < assignment_->exercises.size(); ++index) {
        const std::string& id = assignment_->exercises[index].id;
        if (!answers.contains(id)) continue;
        progress_.edit(key_of(*assignment_)).answers[id] = answers.at(id);
        // Only playing the answer shows whether it finishes the task.
        open_task(*assignment_, index);
        record_answer();
    }
    page_ = PracticePage::Assignment;
}

} // namespace app
