// How a lecture steps through a RunScreen: through the steps of its lesson, or else from one stop of its run to the
// next.
#include <algorithm>

#include "app/play/commands/step_commands.h"
#include "app/play/ui/run_screen.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// The last word of a lesson's step while its question is open.
constexpr std::string_view kAskingWord = "question";

void drop_farewell(lesson::CompiledLesson& compiled, std::string_view chapter_id) {
    std::vector<lesson::Chapter>& chapters = compiled.lesson.chapters;
    if (chapters.size() < 2 || chapters.back().id != chapter_id) return;
    compiled.steps.resize(compiled.first_step(chapters.size() - 1));
    chapters.pop_back();
}

} // namespace

// The document has no file. So it saves no progress, and Save does not overwrite anything.
ScreenOrProblem run_screen_for_lecture(const Workspace& workspace, OpenedFile opened, const CourseItem* item) {
    if (auto* problem = std::get_if<file::Problem>(&opened)) return std::move(*problem);
    if (auto* compiled = std::get_if<lesson::CompiledLesson>(&opened)) {
        if (item != nullptr && !item->farewell.empty()) drop_farewell(*compiled, item->farewell);
        return std::make_shared<RunScreen>(workspace, Document(std::move(*compiled), {}, kDefaultSpeed), item);
    }
    const auto* imported = std::get_if<EventFileRun>(&opened);
    Document document(imported != nullptr ? imported->scenario : std::get<file::Scenario>(opened), {}, kDefaultSpeed);
    document.session().set_playing(false);
    return std::make_shared<RunScreen>(workspace, std::move(document), item);
}

// Returns the time after which the lecture goes to the next item. That is the scenario's end, unless the scenario ends
// with an input or the lecturer has made one. The cluster then gets two election timeouts to react.
sim::Time RunScreen::end_in_lecture() const {
    const Session& session = document_.session();
    const sim::World& world = session.world();
    if (!sim::Capabilities(world).can_simulate()) return end_;
    const sim::InputSequence inputs = session.run().inputs(session.position().branch);
    const sim::Time last_input = inputs.empty() ? 0 : inputs.back().at;
    if (last_input < end_ && !session.undo_history().can_undo()) return end_;
    return std::max(end_, last_input + 2 * sim::election_timeouts(world).max);
}

// If the search takes too long, the result is true, and the step itself continues the search.
bool RunScreen::has_stop_before_end() const {
    constexpr std::uint64_t kMaxEvents = 200'000;
    const Session& session = document_.session();
    if (session.world().config.time_mode == sim::TimeMode::Manual) return !session.waits_for_user();
    history::StopForecast forecast;
    const auto ahead = forecast.look_ahead(session.run(), session.position(), end_in_lecture(), kMaxEvents);
    return !ahead.is_complete || ahead.stops.after(session.now()).value_or(sim::kNever) <= end_in_lecture();
}

bool RunScreen::show_next_step(Actions& consequences) {
    if (lesson() != nullptr) {
        if (lesson()->at_end()) return false;
        consequences.emplace_back(ContinueLesson{});
        return true;
    }
    const Session& session = document_.session();
    if (!has_stop_before_end()) return false;
    append(consequences, next_event({.session = session,
                                     .world = session.world(),
                                     .view_state = view_state_,
                                     .overlays = overlays_,
                                     .message = data_.message}));
    return true;
}

bool RunScreen::show_previous_step(Actions& consequences) {
    const Session& session = document_.session();
    if (lesson() == nullptr) {
        if (session.now() == 0) return false;
        append(consequences, previous_event({session, session.world(), view_state_, overlays_}));
        return true;
    }
    // A press too many skips a question, so one press back asks it again.
    const bool is_past_question = lesson()->compiled_step().question && settings().ask_first && !lesson()->is_asking();
    if (is_past_question && !lesson()->taken_over()) {
        consequences.emplace_back(GoToStep{lesson()->step()});
        return true;
    }
    if (lesson()->step() == 0 && !lesson()->taken_over()) return false;
    consequences.emplace_back(LessonBack{});
    return true;
}

void RunScreen::begin_at(const LectureStep& step) {
    if (lesson() == nullptr) {
        paused_at_ = static_cast<sim::Time>(std::min(step_number(step), static_cast<std::uint64_t>(end_in_lecture())));
        handle(SessionAction(GoTo{paused_at_}));
    } else if (step_number(step) == 0) {
        handle(LessonAction(GoToStep{0}));
    } else {
        document_.skip_to_step(static_cast<std::size_t>(step_number(step) - 1), step.back() == kAskingWord);
    }
}

void RunScreen::begin_at_end() {
    if (lesson() != nullptr) return document_.skip_to_step(lesson()->lesson().steps.size() - 1, /*asks=*/false);
    const Session& session = document_.session();
    handle(SessionAction(GoTo{end_in_lecture()}));
    if (session.settled()) handle(SessionAction(GoTo{session.history().stops().before(session.now() + 1).value_or(0)}));
}

// A lesson counts its steps from 1. A run gives its time in microseconds.
LectureStep RunScreen::current_step() const {
    if (lesson() == nullptr) return {std::to_string(paused_at_)};
    LectureStep step{std::to_string(lesson()->step() + 1)};
    if (lesson()->phase() == LessonPlayer::Phase::Asking) step.emplace_back(kAskingWord);
    return step;
}

float RunScreen::fraction_done() const {
    if (lesson() != nullptr)
        return static_cast<float>(lesson()->step() + 1) / static_cast<float>(lesson()->lesson().steps.size());
    return std::min(1.0F, static_cast<float>(document_.session().now()) / static_cast<float>(end_in_lecture() + 1));
}

} // namespace app
