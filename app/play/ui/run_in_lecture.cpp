// How a lecture steps through a RunScreen: through the steps of its lesson, or else from one stop of its run to the
// next.
#include <algorithm>

#include "app/play/commands/message_commands.h"
#include "app/play/commands/step_commands.h"
#include "app/play/ui/run_screen.h"

namespace app {
namespace {

// The last word of a lesson's step while its question is open.
constexpr std::string_view kAskingWord = "question";

// The step of a run is its time in microseconds. If actions of that time are still to come, a second word counts those
// that have happened.
LectureStep step_of_position(sim::Position position) {
    LectureStep step{std::to_string(position.at)};
    if (position.actions != sim::kAllActions) step.push_back(std::to_string(position.actions));
    return step;
}

sim::Position position_of_step(const LectureStep& step) {
    if (step.empty()) return sim::kStartOfRun;
    const auto at = static_cast<sim::Time>(std::min<std::uint64_t>(step_number(step), sim::kLatest));
    if (step.size() == 1) return at;
    return {at, static_cast<std::uint32_t>(std::min<std::uint64_t>(step_number({step[1]}), sim::kAllActions))};
}

// The step of a lesson is its number. If earlier steps have the same number, a second word counts them.
LectureStep step_of_lesson(const lesson::CompiledLesson& lesson, std::size_t index) {
    const std::size_t number = lesson.number_of(index);
    LectureStep step{std::to_string(number)};
    if (lesson.step(index).has_same_number) step.push_back(std::to_string(index - lesson.first_with_number(number)));
    return step;
}

// The number must not be 0.
std::size_t index_of_lesson_step(const lesson::CompiledLesson& lesson, const LectureStep& step) {
    const auto number = static_cast<std::size_t>(std::min<std::uint64_t>(step_number(step), lesson.last_number()));
    const std::size_t first = lesson.first_with_number(number);
    const std::uint64_t offset = step.size() > 1 ? step_number({step[1]}) : 0;
    return first + static_cast<std::size_t>(std::min<std::uint64_t>(offset, lesson.last_with_number(number) - first));
}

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
    const sim::InputSequence inputs = session.run().inputs(session.branch());
    const bool is_changed = session.undo_history().has_changed_run();
    return std::max(end_, end_with_reaction(inputs, is_changed ? 0 : end_, session.world()));
}

// If the search takes too long, the result is true, and the step itself continues the search.
bool RunScreen::has_stop_before_end() const {
    constexpr std::uint64_t kMaxEvents = 200'000;
    const Session& session = document_.session();
    if (session.world().config.time_mode == sim::TimeMode::Manual) return !session.waits_for_user();
    if (!session.is_at(session.now())) return true; // actions of this time are still to come
    history::StopForecast forecast;
    const auto ahead =
        forecast.look_ahead(session.run(), {session.branch(), session.now()}, end_in_lecture(), kMaxEvents);
    return !ahead.is_complete || ahead.stops.after(session.now()).value_or(sim::kNever).at <= end_in_lecture();
}

bool RunScreen::show_next_step(Actions& consequences) {
    if (lesson() != nullptr) {
        if (lesson()->at_end()) return false;
        consequences.emplace_back(ContinueLesson{});
        return true;
    }
    const Session& session = document_.session();
    const CommandState state{.session = session,
                             .world = session.world(),
                             .view_state = view_state_,
                             .overlays = overlays_,
                             .message = data_.message};
    // A message that waits at a paused node would never let the item end.
    const bool follows_exchange = exchange_goes_on(state) && state.message->ended_at != sim::kNever;
    if (follows_exchange || has_stop_before_end()) {
        append(consequences, next_event(state));
        return true;
    }
    if (is_before_conclusion()) {
        consequences = {OpenMessage{}, StepTo{end_in_lecture()}};
        return true;
    }
    // A clicker alone must lead to the steps that a "what if?" has left out.
    if (!has_left_prepared_run() || !has_prepared_steps_left_) return false;
    consequences = {OpenMessage{}, UndoAll{}};
    return true;
}

// The lecturer's own run ends where they have left it. If that is no stop, its caption says how things stand.
bool RunScreen::ends_with_conclusion() const {
    const bool is_timed = document_.session().world().config.time_mode == sim::TimeMode::Timed;
    return lecture() != nullptr && item_ == nullptr && is_timed && !has_left_prepared_run();
}

bool RunScreen::is_before_conclusion() const {
    return ends_with_conclusion() && document_.session().now() < end_in_lecture();
}

bool RunScreen::has_left_prepared_run() const {
    return lecture() != nullptr && lesson() == nullptr && document_.session().undo_history().has_changed_run();
}

// The class sees the title of the lecturer's own run, and not a count of the changes that have set it up.
const Caption& RunScreen::caption_in_lecture(const Caption& caption) {
    const Session& session = document_.session();
    if (lesson() != nullptr || item_ != nullptr || session.playing() || has_left_prepared_run()) return caption;
    const bool is_leaving_start = session.step() != nullptr && is_title_shown_;
    is_title_shown_ = is_leaving_start || (session.step() == nullptr && session.is_at(sim::kStartOfRun));
    if (!is_title_shown_) return caption;
    title_caption_ = {.text = name(), .tone = is_leaving_start ? Caption::Tone::Past : Caption::Tone::Plain};
    return title_caption_;
}

bool RunScreen::show_previous_step(Actions& consequences) {
    const Session& session = document_.session();
    if (lesson() == nullptr) {
        if (session.is_at(sim::kStartOfRun)) return false;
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
        paused_at_ = std::min<sim::Position>(position_of_step(step), end_in_lecture());
        handle(SessionAction(GoTo{paused_at_}));
    } else if (step_number(step) == 0) {
        handle(LessonAction(GoToStep{0}));
    } else {
        document_.skip_to_step(index_of_lesson_step(lesson()->lesson(), step), step.back() == kAskingWord);
    }
}

void RunScreen::begin_at_end() {
    if (lesson() != nullptr) return document_.skip_to_step(lesson()->lesson().steps.size() - 1, /*asks=*/false);
    const Session& session = document_.session();
    if (ends_with_conclusion()) return handle(SessionAction(GoTo{end_in_lecture()}));
    // The step back ends at the last stop up to the end, or at the start.
    handle(SessionAction(GoTo{{end_in_lecture() + 1, 0}}));
    if (session.settled() && session.now() > end_in_lecture()) handle(SessionAction(StepToStop{.forward = false}));
}

LectureStep RunScreen::current_step() const {
    if (lesson() == nullptr) return step_of_position(paused_at_);
    LectureStep step = step_of_lesson(lesson()->lesson(), lesson()->step());
    if (lesson()->phase() == LessonPlayer::Phase::Asking) step.emplace_back(kAskingWord);
    return step;
}

float RunScreen::fraction_done() const {
    if (lesson() != nullptr)
        return static_cast<float>(lesson()->step() + 1) / static_cast<float>(lesson()->lesson().steps.size());
    return std::min(1.0F, static_cast<float>(document_.session().now()) / static_cast<float>(end_in_lecture() + 1));
}

} // namespace app
