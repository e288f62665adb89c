#include "app/program/program.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "app/lesson/lesson_focus.h"
#include "app/panel_data/future_names.h"
#include "app/session/slow_elections.h"
#include "app/text/chinese_punctuation.h"
#include "app/text/short_text.h"
#include "app/text/spoken_text.h"
#include "app/ui/shared/shortcuts.h"

namespace app {
namespace {

// Seconds. After a longer pause, for example when the computer was asleep, the run does not jump ahead.
constexpr double kLongestFrame = 0.1;
constexpr float kFinger = 44; // smallest size of a touch target, in pixels of an ordinary screen: WCAG 2.2, 2.5.5

std::string reason_key(sim::SetPiece piece) {
    switch (piece) {
        case sim::SetPiece::SplitVote: return "faults.why_split_vote";
        case sim::SetPiece::KillAfterFirstCopy: return "faults.why_kill_after_copy";
        case sim::SetPiece::DropInFlight: return "faults.why_drop_in_flight";
        case sim::SetPiece::TwoChanges: return "faults.why_two_changes";
        case sim::SetPiece::TwoAtOnce: return "faults.why_two_at_once";
    }
    return {};
}

// Dear ImGui shows a tooltip after the mouse has rested on a control for a while.
double seconds_until_tooltip() {
    const ImGuiContext& imgui = *ImGui::GetCurrentContext();
    const bool waits = imgui.HoverItemDelayId != 0 && imgui.HoverItemDelayTimer < imgui.Style.HoverDelayNormal;
    return waits ? static_cast<double>(imgui.Style.HoverDelayNormal - imgui.HoverItemDelayTimer)
                 : std::numeric_limits<double>::infinity();
}

} // namespace

Program::Program(Startup beginning)
    : assets_(beginning.assets),
      languages_(std::move(beginning.languages)),
      paint_png_(std::move(beginning.paint_png)),
      start_film_(std::move(beginning.start_film)),
      film_ending_(std::move(beginning.film_ending)),
      ask_desktop_(std::move(beginning.open_desktop_dialog)),
      share_(std::move(beginning.share)),
      open_copied_(std::move(beginning.open_copied)),
      downloads_files_(beginning.downloads_files),
      settings_(beginning.settings, beginning.file_settings.value_or(beginning.settings),
                beginning.folders.settings_file()),
      scenarios_(beginning.assets),
      lessons_(beginning.assets, beginning.folders.progress_file()),
      autosave_(beginning.folders.autosave_file(), beginning.offers_last_run),
      recent_files_(beginning.folders.recent_file()),
      document_(beginning.scenario, {beginning.file, scenarios_.id_of(beginning.file)}) {
    autosave_.look_for_earlier(document_.session());
    view_state_.tab = settings().tab;
    add_recent_file(beginning.file);
    if (beginning.lesson) open(std::move(*beginning.lesson), beginning.file, {});
    if (beginning.beat) handle(LessonAction(GoToBeat{*beginning.beat}));
    if (beginning.scenario.now && !beginning.at) document_.session().show_as_saved(*beginning.scenario.now);
    if (beginning.at) {
        handle(SessionAction(PlayOrPause{}));
        handle(SessionAction(GoTo{*beginning.at}));
    }
    if (beginning.asked) {
        handle(ViewAction(AskWhyNot{beginning.asked}));
        view_state_.panel_called = true; // only the first frame finds out whether the panel has room of its own
    }
    if (beginning.notice) say(view_state_, std::move(*beginning.notice));
}

const render::Theme& Program::theme() const {
    return settings().dark ? render::dark_theme() : render::light_theme();
}

const render::Words& Program::words() const {
    const Language& language = languages_.get(settings().language);
    return finger_ > 0 ? language.by_finger : language.words;
}

Style Program::style() const {
    return {.theme = theme(),
            .languages = languages_,
            .language = settings().language,
            .words = words(),
            .fonts = fonts_,
            .em = em_,
            .enlarged = enlarged_,
            .finger = finger_,
            .reduced_motion = settings().reduced_motion,
            .presenting = settings().presenting};
}

std::string Program::title() const {
    const std::string_view language = settings().language;
    if (lesson() != nullptr) return shown_text(lesson()->lesson().lesson.title, language);
    if (!document_.left_title().empty()) return shown_text(document_.left_title(), language);
    const std::string& name = document_.session().name();
    const std::string& id = document_.origin().name;
    return scenario_title(words(), id.empty() ? id_named(scenarios_.offered(), name) : id, name);
}

// The scenario's hint. The texts stay valid while the program runs.
std::string_view Program::scenario_hint() const {
    const std::string& id = document_.origin().name;
    if (id.empty() || lesson() != nullptr || view_state_.hint_closed) return {};
    const std::string key = "scenario." + id + ".look";
    return words().contains(key) ? words().get(key) : std::string_view();
}

// A dot marks changes that the run's file lacks.
std::string Program::title_with_mark() const {
    return (document_.lacks_saving() ? "• " : "") + title();
}

std::string Program::screen_reader_text() const {
    if (document_.led()) {
        std::string text = lesson::plain(reader().text(*lesson()));
        if (!lesson()->asks()) return text;
        // Each choice with the digit that selects it. What the ring of a node shows may be the answer.
        const sim::World& world = document_.session().world();
        const bool rings = focus_of(*lesson(), world).shows.rings;
        const std::vector<std::string> choices = body_of(*lesson(), words(), reader().card(*lesson())).choices;
        for (std::size_t i = 0; i < choices.size(); ++i) {
            const lesson::Choice& choice = lesson()->said().ask->choices[i];
            text += " " + std::to_string(i + 1) + ": " + choices[i];
            if (rings && choice.kind == lesson::Choice::Kind::Node) {
                text += spoken_timer(world.servers[choice.node], world.now, words());
            }
            text += ".";
        }
        return text;
    }
    if (data_.events == nullptr) return {}; // before the first frame
    const auto past = std::span(data_.events->rows).first(data_.events->past);
    for (auto row = past.rbegin(); row != past.rend(); ++row) {
        if (row->rounds || row->said.empty()) continue;
        return seconds_text(row->at) + ": " + row->said.back().title;
    }
    return {};
}

std::string Program::screen_reader_focus() const {
    const bool answers = view_state_.tab == Tab::Why && data_.why != nullptr && data_.why->answer;
    if (answers && view_state_.asked) return spoken_text(*data_.why->answer);
    const auto& thing = view_state_.keyboard_focus && view_state_.hovered ? view_state_.hovered : view_state_.selected;
    return thing ? spoken_text(*thing, document_.session().world(), words()) : std::string();
}

std::string Program::window_title() const {
    return title_with_mark() + " – " + std::string(words().get("app.product"));
}

std::string Program::suggested_path(Dialog dialog) const {
    if (dialog == Dialog::None) return {}; // current_path() is slow: call it only for a dialog
    std::error_code error;
    std::filesystem::path path = document_.suggested_path(dialog, std::filesystem::current_path(error));
    if (dialog == Dialog::Film) path.replace_extension(film_ending_);
    return path.string();
}

double Program::speed() const {
    const Session& session = document_.session();
    const bool slows = settings().slow_elections && session.playing() && !document_.led();
    return slows ? slowed_for_votes(session.speed(), session.world(), document_.times_faster()) : session.speed();
}

LessonPace Program::pace() const {
    return lesson() == nullptr ? LessonPace{} : reader().pace(*lesson());
}

void Program::prepare_frame(const render::PaintFonts& fonts, float content_scale, PointingDevice points_with) {
    fonts_ = fonts;
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    const bool finger = points_with == PointingDevice::Finger;
    em_ = em_for(size.x, size.y, content_scale, {settings().text_percent, settings().presenting, finger});
    enlarged_ = std::max(1.0F, em_ / em_for(size.x, size.y, content_scale, {.finger = finger}));
    finger_ = finger ? std::round(kFinger * content_scale) : 0;
    set_style(theme(), em_, finger_);

    // With keyboard navigation on, Dear ImGui takes the arrow keys and Space. So turn it on only while the user moves
    // between controls with the keyboard.
    ImGuiConfigFlags& flags = ImGui::GetIO().ConfigFlags;
    const bool navigating = view_state_.keyboard_focus || view_state_.dialog != Dialog::None || view_state_.menu_open;
    flags = navigating ? flags | ImGuiConfigFlags_NavEnableKeyboard : flags & ~ImGuiConfigFlags_NavEnableKeyboard;
    memory_.word.begin(settings().language, words());
    ImGui::GetIO().UserData = &memory_.word;
    input_queue_.before_new_frame();
}

void Program::frame(double seconds) {
    input_queue_.after_new_frame();
    if (film_) record_on();
    const double passed = std::clamp(seconds, 0.0, kLongestFrame);
    Session& session = document_.session();
    session.tick(frozen() ? 0 : passed * speed() / session.speed());
    advance(passed);
    if (auto news = session.take_news()) say(view_state_, std::move(*news));
    follow_run(view_state_, session);
    view_state_.on_way_for = session.progress() ? view_state_.on_way_for + passed : 0;

    if (document_.led()) view_state_.beside.reset(); // a lesson shows a single future
    if (view_state_.beside) session.play_other(*view_state_.beside);
    // The thing under the pointer on the timeline belonged to another run.
    if (memory_.timeline.run != session.run().identity(0)) memory_.timeline = {.run = session.run().identity(0)};
    data_ = panel_data(memory_.panel_data, session, view_state_,
                       {memory_.side.events.reach(), memory_.timeline.pointed}, words(), settings().language);
    const sim::World& world = session.world();
    Actions actions = actions_of_keys({session, world, view_state_, lesson(), data_.why});
    const std::string name = title_with_mark();
    const std::string path = suggested_path(view_state_.dialog);
    const PanelContext context{
        .session = session,
        .world = world,
        .view_state = view_state_,
        .data = data_,
        .title = name,
        .scenario_hint = scenario_hint(),
        .scenarios = scenarios_.offered(),
        .last_run = autosave_.offered(),
        .earlier_runs = autosave_.earlier(),
        .lesson = lesson(),
        .card_languages = lesson() == nullptr ? CardLanguages{} : reader().card(*lesson()),
        .lessons = lessons_,
        .seconds_to_answer =
            lesson() == nullptr ? std::numeric_limits<double>::infinity() : lesson()->seconds_to_answer(pace()),
        .lesson_name = lesson() == nullptr ? std::string_view() : document_.origin().name,
        .settings = settings(),
        .suggested_path = path,
        .saved_file = view_state_.dialog == Dialog::Save ? document_.replaceable_file() : std::string(),
        .recent_files = recent_files_.there(),
        .can_share = share_ != nullptr,
        .film = film_ ? std::optional(film_->progress()) : std::nullopt,
        .seconds = passed,
        .speed = speed()};
    draw_frame(style(), context, memory_, actions);
    view_state_.open_menu = false;
    data_outdated_ = memory_.tabs != view_state_.tabs || memory_.panel_folds != view_state_.panel_folds;
    view_state_.tabs = memory_.tabs;
    view_state_.panel_folds = memory_.panel_folds;
    if (!view_state_.panel_folds) view_state_.panel_called = false; // it has room of its own
    view_state_.both_fit = memory_.both_fit;
    view_state_.drawing = memory_.gesture.active();
    // Dialogs are ImGui popups, too, but no menus.
    const bool menu_open = view_state_.dialog == Dialog::None && ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup);
    if (menu_open && !view_state_.menu_open) recent_files_.look();
    view_state_.menu_open = menu_open;
    view_state_.focus_request_box = false;
    view_state_.focus = ViewState::Focus::Stays;
    for (const Action& action : actions)
        apply(action);
    settle_input();
}

void Program::settle_input() {
    const KeyboardTarget now{.field = ImGui::GetCurrentContext()->ActiveId,
                             .dialog = view_state_.dialog,
                             .menu = view_state_.menu_open,
                             .request_box = view_state_.focus_request_box,
                             .keyboard_focus = view_state_.keyboard_focus};
    if (now != keyboard_target_) input_queue_.let_settle();
    keyboard_target_ = now;
}

// Advances everything that depends on real time, except the run.
void Program::advance(double seconds) {
    tick(view_state_, seconds);
    memory_.word.pass(seconds);
    if (lesson() == nullptr) return;
    const std::size_t beat = lesson()->beat();
    const bool asked = lesson()->asks();
    document_.tick_lesson(frozen() ? 0 : seconds, pace());
    if (lesson()->beat() != beat) {
        app::apply(view_state_, Select{});
        save_progress();
    }
    if (lesson()->asks() != asked) focus_question();
}

// The run is frozen while a dialog other than the help is open: the user saves or exports this moment.
bool Program::frozen() const {
    return view_state_.desktop_dialog != Dialog::None ||
           (view_state_.dialog != Dialog::None && view_state_.dialog != Dialog::Help);
}

// A question appeared or disappeared: move the keyboard focus to the card.
void Program::focus_question() {
    if (view_state_.keyboard_focus) view_state_.focus = ViewState::Focus::Card;
}

double Program::seconds_until_change() const {
    const Session& session = document_.session();
    const bool plays = session.playing() && !frozen();
    const bool comparison_pending = data_.comparison != nullptr && !data_.comparison->has_come;
    const bool changing = film_ || data_outdated_ || plays || !session.settled() || data_.trying ||
                          comparison_pending || memory_.camera.way < 1;
    if (changing) return 0;
    const double next_change_in =
        std::min({next_change(view_state_), memory_.word.next_change(), seconds_until_tooltip()});
    if (frozen() || lesson() == nullptr) return next_change_in;
    const double answer = lesson()->seconds_to_answer(pace());
    // The remaining seconds are shown, so the next change comes with the next full second.
    const double next_second = std::isfinite(answer) ? answer - std::ceil(answer) + 1 : answer;
    return std::min({next_change_in, lesson()->seconds_to_read(pace()), next_second});
}

bool Program::rest(double seconds) {
    const bool changed = seconds >= seconds_until_change();
    advance(seconds);
    follow_run(view_state_, document_.session());
    return changed;
}

std::optional<FileProblem> Program::close() {
    if (view_state_.tab != settings().tab) handle(SettingsAction(RememberTab{view_state_.tab}));
    // A run that a lesson shows is not the user's.
    return document_.led() ? std::nullopt : autosave_.close(document_.session());
}

void Program::apply(const Action& action) {
    std::visit([this](const auto& one) { handle(one); }, action.value());
}

std::vector<WindowAction> Program::take_window_actions() {
    return std::exchange(window_actions_, {});
}

void Program::handle(const SessionAction& action) {
    Session& session = document_.session();
    // The mouse may rest on something that has changed: hide its card until the mouse moves.
    if (std::holds_alternative<ApplyInputs>(action)) {
        view_state_.hovered.reset();
    } else if (!is_note(action)) {
        view_state_.next.reset(); // at another time other events are next
    }
    // The notice about an action is obsolete after undo.
    if (std::holds_alternative<Undo>(action) || std::holds_alternative<Redo>(action)) view_state_.notice.reset();
    const std::uint64_t version = session.version();
    if (auto notice = document_.apply(action)) say(view_state_, std::move(*notice));
    follow_run(view_state_, session);
    // In presentation mode the tree of futures may be hidden, so name the future that is shown now.
    if (std::holds_alternative<ShowFuture>(action) && settings().presenting && !document_.led()) {
        const std::string name = future_name(session.run(), session.place().branch, words());
        say(view_state_, {.key = "futures.shown", .values = {{"name", name}}});
    }
    // The runs of a lesson are not saved: the lesson can show them again at any time.
    if (document_.led() || session.version() == version) return;
    if (const auto problem = autosave_.keep(session)) complain(view_state_, "error.recording", problem->what);
}

void Program::handle(const CreateSituation& action) {
    auto inputs = sim::inputs_for(action.piece, document_.session().world());
    if (inputs) return handle(SessionAction(ApplyInputs{std::move(*inputs)}));
    say(view_state_, {.key = reason_key(action.piece), .values = {}});
}

void Program::handle(const ViewAction& action) {
    if (const auto* show = std::get_if<ShowDialog>(&action); show != nullptr && open_desktop_dialog(show->dialog))
        return;
    if (std::holds_alternative<PressedKey>(action) && !settings().pressed_keys) return;
    const auto lesson_action = document_.meant_for_lesson(action);
    if (lesson_action) handle(*lesson_action);
    // A click that answers a question does not select anything.
    if (!lesson_action || !std::holds_alternative<Choose>(*lesson_action)) app::apply(view_state_, action);
    const bool opens_tab = std::holds_alternative<ShowTab>(action) || std::holds_alternative<AskWhyNot>(action);
    if (opens_tab && !settings().tabs.contains(view_state_.tab)) handle(SettingsAction(KeepTab{view_state_.tab}));
}

void Program::handle(const LessonAction& action) {
    if (lesson() == nullptr) return handle_after_lesson(action);
    const std::string file = document_.origin().file;
    // The next beat speaks of other things, so clear the selection. If the user takes over, it stays.
    if (!std::holds_alternative<TakeOver>(action)) app::apply(view_state_, Select{});
    if (view_state_.notice && view_state_.notice->key == kGoesOn)
        view_state_.notice.reset(); // it was about the previous beat
    const bool asked = lesson()->asks();
    const bool had_own_changes = lesson()->taken_over() && document_.session().undo_history().empty() == false;
    view_state_.near.reset();
    document_.apply(action, pace());
    follow_run(view_state_, document_.session());
    if (lesson() != nullptr && lesson()->asks() != asked) focus_question();
    if (lesson() != nullptr) {
        if (had_own_changes && !lesson()->taken_over()) {
            say(view_state_, {.key = "lesson.own_kept", .values = {}, .offers = Notice::Offer::OwnFuture});
        }
        return save_progress();
    }
    last_lesson_ = file;
    const bool more = lessons_.after(lessons_.name_of(file)) != nullptr;
    say(view_state_, {.key = more ? "lesson.left" : "lesson.left_last", .values = {}});
}

// After the end of a lesson: "back" returns to the lesson, "next" opens the next one.
void Program::handle_after_lesson(const LessonAction& action) {
    const bool back = std::holds_alternative<LessonBack>(action);
    if (back && !last_lesson_.empty()) return handle(FileAction(OpenLesson{last_lesson_, {}}));
    if (std::holds_alternative<ContinueLesson>(action) && !last_lesson_.empty()) {
        const LibraryLesson* next = lessons_.after(lessons_.name_of(last_lesson_));
        if (next != nullptr) return handle(FileAction(OpenLesson{next->path, 0}));
    }
    if (back || std::holds_alternative<ContinueLesson>(action))
        say(view_state_, {.key = "keys.why_lesson", .values = {}});
}

void Program::handle(const SettingsAction& action) {
    if (const auto problem = settings_.apply(action, languages_))
        complain(view_state_, "error.settings", problem->what);
}

void Program::save_progress() {
    if (document_.origin().name.empty()) return; // a pasted lesson has no name under which to save the place
    const auto problem = lessons_.keep(document_.origin().name, lesson()->lesson(), lesson()->beat());
    if (problem) complain(view_state_, "error.settings", problem->what);
}

} // namespace app
