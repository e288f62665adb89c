#include "app/homework/challenge_maker.h"

#include <algorithm>

#include "app/framework/lesson_library.h"
#include "raft/sim/cursor.h"

namespace app {
namespace {

sim::World world_at_end_of(const file::Scenario& scenario) {
    sim::Cursor cursor(scenario.config);
    cursor.play(sim::InputSequence(scenario.inputs), scenario.until.value_or(0));
    return cursor.world();
}

} // namespace

ChallengeMaker::ChallengeMaker(file::Scenario start, sim::World world, const Languages& languages)
    : start_(std::move(start)), world_(std::move(world)), goals_(offered_goals(world_, languages)) {
    start_search();
}

ChallengeMaker::ChallengeMaker(file::Scenario start, const RunDraft& stored, const Languages& languages)
    : start_(std::move(start)),
      world_(world_at_end_of(start_)),
      goals_(offered_goals(world_, languages)),
      draft_{.title = stored.title} {
    const auto goal = std::ranges::find(goals_, stored.goal, &OfferedGoal::condition);
    if (goal != goals_.end()) draft_.goal = static_cast<std::size_t>(goal - goals_.begin());
    for (const auto& [key, is_allowed] : lesson::kMoveKeys)
        draft_.moves.*is_allowed = std::ranges::count(stored.moves, key) > 0;
    start_search();
}

void ChallengeMaker::edit(const ChallengeDraft& draft) {
    const bool is_same_task = draft.goal == draft_.goal && draft.moves == draft_.moves;
    draft_ = draft;
    if (!is_same_task) start_search();
}

RunDraft ChallengeMaker::to_stored() const {
    RunDraft stored{.title = draft_.title, .run = file::write_compactly(start_), .goal = goals_[draft_.goal].condition};
    for (const auto& [key, is_allowed] : lesson::kMoveKeys) {
        if (draft_.moves.*is_allowed) stored.moves.emplace_back(key);
    }
    return stored;
}

// The search starts from the text of the file, so that it sees what a student will see.
void ChallengeMaker::start_search() {
    search_.reset();
    status_ = Status::Unsuitable;
    const auto loaded = read_lesson(lesson_text(), "-");
    if (!std::holds_alternative<LoadedLesson>(loaded)) return;
    const lesson::Chapter& chapter = std::get<LoadedLesson>(loaded).lesson.chapters.front();
    attempt_.emplace(std::get<lesson::Challenge>(chapter.steps.front().task->what), chapter.episodes.front().setup);
    status_ = attempt_->is_solved() ? Status::AlreadyReached : Status::Searching;
    if (status_ == Status::Searching) search_.emplace(attempt_->search_request());
}

void ChallengeMaker::continue_search() {
    search_->advance();
    if (search_->is_running()) return;
    const std::optional<explore::Finding>& finding = search_->explorer().finding();
    const auto solution = finding ? practice::solution_of(*attempt_, *finding) : std::nullopt;
    search_.reset();
    status_ = solution ? Status::Ready : Status::NoWay;
    if (solution) par_ = std::max<std::size_t>(1, solution->move_count);
}

} // namespace app
