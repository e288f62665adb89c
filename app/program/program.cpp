#include "app/program/program.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "app/lesson/counterexample.h"
#include "app/lesson/lesson_focus.h"
#include "app/panel_data/branch_data.h"
#include "app/session/playback_speed.h"
#include "app/text/languages.h"
#include "app/text/short_text.h"
#include "app/text/spoken_text.h"
#include "app/text/text_analysis.h"
#include "app/ui/shared/shortcuts.h"
#include "raft/sim/cuts.h"

namespace app {

CardLanguages LessonReadingSettings::card_languages_of(const LessonPlayer& lesson) const {
    return card_languages(languages, lesson.lesson().lesson, settings.language, settings.both_languages);
}

std::string LessonReadingSettings::text(const LessonPlayer& lesson) const {
    return card_text(lesson, languages.get(settings.language).catalog, card_languages_of(lesson));
}

LessonOptions LessonReadingSettings::options(const LessonPlayer& lesson) const {
    LessonOptions result{.ask_first = settings.ask_first, .words_per_minute = settings.words_per_minute};
    if (result.words_per_minute > 0) result.reading_seconds = reading_seconds(text(lesson), result.words_per_minute);
    return result;
}

namespace {

// Limits the time step, so that the run does not jump ahead after a long pause such as system sleep.
constexpr double kMaxFrameSeconds = 0.1;
constexpr float kMinTouchSize = 44; // smallest size of a touch target, in pixels of an ordinary screen: WCAG 2.2, 2.5.5

std::string reason_key(sim::Situation situation) {
    switch (situation) {
        case sim::Situation::SplitVote: return "faults.why_split_vote";
        case sim::Situation::KillAfterFirstCopy: return "faults.why_kill_after_copy";
        case sim::Situation::DropInFlight: return "faults.why_drop_in_flight";
        case sim::Situation::TwoChanges: return "faults.why_two_changes";
        case sim::Situation::RemoveTwoAtOnce: return "faults.why_two_at_once";
    }
    return {};
}

// A held request was meant for one side of a partition. Sent after healing, it would overwrite the other side's value.
void discard_requests_of_healed_sides(ViewState& view_state, const sim::Groups& before, const sim::World& world) {
    const sim::Groups after = sim::groups_of(world);
    const auto is_healed = [&](const RequestForm& form) {
        const auto side_size = [&](const sim::Groups& groups) {
            return std::count(groups.by_node.begin(), groups.by_node.begin() + world.node_count(),
                              groups.by_node[*form.to]);
        };
        return after.count < before.count && side_size(after) > side_size(before);
    };
    if (std::erase_if(view_state.held_requests, is_healed) > 0)
        show_notice(view_state, {.key = "gesture.not_sent", .values = {}});
}

// Dear ImGui shows a tooltip after the mouse has rested on a control for a while.
double seconds_until_tooltip() {
    const ImGuiContext& imgui = *ImGui::GetCurrentContext();
    const bool pending = imgui.HoverItemDelayId != 0 && imgui.HoverItemDelayTimer < imgui.Style.HoverDelayNormal;
    return pending ? static_cast<double>(imgui.Style.HoverDelayNormal - imgui.HoverItemDelayTimer)
                   : std::numeric_limits<double>::infinity();
}

} // namespace

Program::Program(Startup startup)
    : assets_(startup.assets),
      languages_(std::move(startup.languages)),
      paint_png_(std::move(startup.paint_png)),
      film_writer_factory_(std::move(startup.film_writer_factory)),
      film_kinds_(std::move(startup.film_kinds)),
      show_desktop_dialog_(std::move(startup.open_desktop_dialog)),
      share_(std::move(startup.share)),
      open_clipboard_(std::move(startup.open_clipboard)),
      downloads_files_(startup.downloads_files),
      has_full_screen_(startup.has_full_screen),
      settings_(startup.settings, startup.saved_settings.value_or(startup.settings), startup.folders.settings_file()),
      scenarios_(startup.assets),
      lessons_(startup.assets, startup.folders.progress_file()),
      autosave_(startup.folders.autosave_file(), startup.offers_last_run),
      recent_files_(startup.folders.recent_file()),
      document_(startup.scenario, {startup.file, scenarios_.id_of(startup.file)}),
      practice_file_(startup.folders.practice_file()) {
    autosave_.refresh_earlier(document_.session());
    view_state_.tab = settings().tab;
    add_recent_file(startup.file);
    if (startup.lesson) open(std::move(*startup.lesson), startup.file, {});
    if (startup.step) go_to_step(*startup.step);
    if (startup.scenario.now && !startup.at) document_.session().show_as_saved(*startup.scenario.now);
    if (startup.at) {
        handle(SessionAction(PlayOrPause{}));
        handle(SessionAction(GoTo{*startup.at}));
    }
    if (startup.question) {
        handle(ViewAction(AskWhyNot{startup.question}));
    }
    if (startup.notice) show_notice(view_state_, std::move(*startup.notice));
}

void Program::follow_system_theme(bool dark) {
    Settings followed = settings();
    followed.dark = dark;
    settings_.override_with(std::move(followed));
}

const render::Theme& Program::theme() const {
    return settings().dark ? render::dark_theme() : render::light_theme();
}

const render::Catalog& Program::catalog() const {
    const Language& language = languages_.get(settings().language);
    return touch_size_ > 0 ? language.touch_catalog : language.catalog;
}

Style Program::style() const {
    return {.theme = theme(),
            .languages = languages_,
            .language = settings().language,
            .catalog = catalog(),
            .fonts = fonts_,
            .em = em_,
            .text_scale = text_scale_,
            .touch_size = touch_size_,
            .reduced_motion = settings().reduced_motion,
            .presenting = settings().presenting};
}

std::string Program::title() const {
    const std::string_view language = settings().language;
    if (practice() != nullptr) return std::string(catalog().get("practice.title"));
    if (lesson() != nullptr) return localized_text(lesson()->lesson().lesson.title, language);
    if (!document_.last_lesson_title().empty()) return localized_text(document_.last_lesson_title(), language);
    const std::string& name = document_.session().name();
    const std::string& id = document_.origin().name;
    return scenario_title(catalog(), id.empty() ? find_scenario_id(scenarios_.scenarios(), name) : id, name);
}

// Returns the scenario's hint. The view stays valid while the program runs.
std::string_view Program::scenario_hint() const {
    const std::string& id = document_.origin().name;
    if (id.empty() || lesson() != nullptr || view_state_.hint_closed) return {};
    const std::string key = "scenario." + id + ".look";
    return catalog().contains(key) ? catalog().get(key) : std::string_view();
}

// A dot marks unsaved changes.
std::string Program::title_with_unsaved_mark() const {
    return (practice() == nullptr && document_.has_unsaved_changes() ? "• " : "") + title();
}

std::string Program::screen_reader_text() const {
    if (practice() != nullptr) return spoken_text(*practice(), languages_.get(settings().language));
    if (document_.lesson_in_control()) {
        std::string text = lesson::strip_markup(reading_settings().text(*lesson()));
        if (!lesson()->is_asking()) return text;
        // Read out each choice with the digit that selects it, and the node's timer, which may be needed to answer.
        const sim::World& world = document_.session().world();
        const bool rings = focus_of(*lesson(), world).layers.rings;
        const std::vector<std::string> choices =
            body_of(*lesson(), catalog(), reading_settings().card_languages_of(*lesson())).choices;
        for (std::size_t i = 0; i < choices.size(); ++i) {
            const lesson::Choice& choice = lesson()->content().question->choices[i];
            text += " " + std::to_string(i + 1) + ": " + choices[i];
            if (rings && choice.kind == lesson::Choice::Kind::Node) {
                text += spoken_timer(world.servers[choice.node], world.now, catalog());
            }
            text += ".";
        }
        return text;
    }
    if (data_.events == nullptr) return {}; // before the first frame
    const auto past = std::span(data_.events->rows).first(data_.events->past_count);
    for (auto row = past.rbegin(); row != past.rend(); ++row) {
        if (row->is_heartbeats || row->sentences.empty()) continue;
        return seconds_text(row->at) + ": " + row->sentences.back().title;
    }
    return {};
}

std::string Program::screen_reader_focus() const {
    const bool has_answer = view_state_.tab == Tab::Why && data_.why != nullptr && data_.why->answer;
    if (has_answer && view_state_.question) return spoken_text(*data_.why->answer);
    const auto& target = view_state_.keyboard_focus && view_state_.hovered ? view_state_.hovered : view_state_.selected;
    return target ? spoken_text(*target, document_.session().world(), catalog()) : std::string();
}

std::string Program::window_title() const {
    return title_with_unsaved_mark() + " – " + std::string(catalog().get("app.product"));
}

std::string Program::suggested_path(Dialog dialog) const {
    if (dialog == Dialog::None) return {}; // current_path() is slow: call it only for a dialog
    std::error_code error;
    std::filesystem::path path = document_.suggested_path(dialog, std::filesystem::current_path(error));
    if (dialog == Dialog::SavePractice) path.replace_filename(practice_export_.file_name);
    return (downloads_files_ ? path.filename() : path).string(); // the browser chooses the folder of a download
}

double Program::speed() const {
    const Session& session = document_.session();
    const bool slows = settings().slow_elections && session.playing() && !document_.lesson_in_control();
    return slows ? speed_with_slow_elections(session.speed(), session.world(), document_.speed_factor())
                 : session.speed();
}

LessonOptions Program::lesson_options() const {
    return lesson() == nullptr ? LessonOptions{} : reading_settings().options(*lesson());
}

void Program::prepare_frame(const render::PaintFonts& fonts, float content_scale, PointingDevice device) {
    fonts_ = fonts;
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    const bool touch = device == PointingDevice::Touch;
    em_ = em_for(size.x, size.y, content_scale, {settings().text_percent, settings().presenting, touch});
    text_scale_ = std::max(1.0F, em_ / em_for(size.x, size.y, content_scale, {.touch = touch}));
    touch_size_ = touch ? std::round(kMinTouchSize * content_scale) : 0;
    set_style(theme(), em_, touch_size_);

    // With keyboard navigation on, Dear ImGui takes the arrow keys and Space. So turn it on only while the user moves
    // between controls with the keyboard.
    ImGuiConfigFlags& flags = ImGui::GetIO().ConfigFlags;
    const bool navigating = view_state_.keyboard_focus || view_state_.is_practicing ||
                            view_state_.dialog != Dialog::None || view_state_.menu_open;
    flags = navigating ? flags | ImGuiConfigFlags_NavEnableKeyboard : flags & ~ImGuiConfigFlags_NavEnableKeyboard;
    memory_.text.begin_frame(settings().language, catalog());
    input_queue_.before_new_frame();
}

void Program::frame(double seconds) {
    input_queue_.after_new_frame();
    if (film_) continue_recording();
    if (search_) continue_search();
    const double elapsed = std::clamp(seconds, 0.0, kMaxFrameSeconds);
    Session& session = document_.session();
    const sim::Groups groups = view_state_.held_requests.empty() ? sim::Groups{} : sim::groups_of(session.world());
    session.tick(frozen() ? 0 : elapsed * speed() / session.speed());
    discard_requests_of_healed_sides(view_state_, groups, session.world());
    advance(elapsed);
    if (practice() != nullptr) practice_->tick(elapsed);
    if (auto notice = session.take_notice()) show_notice(view_state_, std::move(*notice));
    sync_with_session(view_state_, session);
    send_held_requests();
    view_state_.seeking_for = session.progress() ? view_state_.seeking_for + elapsed : 0;

    if (document_.lesson_in_control()) view_state_.compared_branch.reset(); // a lesson shows a single branch
    if (view_state_.compared_branch) session.advance_other_branch(*view_state_.compared_branch);
    // Reset the timeline's hover state if it belongs to another run.
    if (memory_.timeline.run != session.run().identity(0)) memory_.timeline = {.run = session.run().identity(0)};
    data_ = panel_data(memory_.panel_data, session, view_state_,
                       {memory_.side.events.load_range(), memory_.timeline.hovered}, catalog(), settings().language);
    if (document_.lesson_in_control() && lesson()->run_beside() != nullptr && !view_state_.is_why_revealed()) {
        data_.comparison = &compare_in_lesson(memory_.panel_data.comparison, session, *lesson(), settings().language);
    }
    const sim::World& world = session.world();
    Actions actions = actions_of_keys({session, world, view_state_, lesson(), data_.why});
    const std::string name = title_with_unsaved_mark();
    const std::string path = suggested_path(view_state_.dialog);
    const PanelContext context{
        .session = session,
        .world = world,
        .view_state = view_state_,
        .data = data_,
        .title = name,
        .scenario_hint = scenario_hint(),
        .scenarios = scenarios_.scenarios(),
        .last_run = autosave_.offered(),
        .earlier_runs = autosave_.earlier(),
        .lesson = lesson(),
        .card_languages = lesson() == nullptr ? CardLanguages{} : reading_settings().card_languages_of(*lesson()),
        .lessons = lessons_,
        .seconds_to_answer = lesson() == nullptr ? std::numeric_limits<double>::infinity()
                                                 : lesson()->seconds_to_answer(lesson_options()),
        .lesson_name = lesson() == nullptr ? std::string_view() : document_.origin().name,
        .settings = settings(),
        .suggested_path = path,
        .saved_file = view_state_.dialog == Dialog::Save ? document_.replaceable_file() : std::string(),
        .recent_files = recent_files_.existing(),
        .can_share = share_ != nullptr,
        .has_full_screen = has_full_screen_,
        .film_kinds = view_state_.dialog == Dialog::Film ? film_kinds_() : FilmKinds{},
        .film = film_ ? std::optional(film_->progress()) : std::nullopt,
        .search = search_ ? &*search_ : nullptr,
        .has_kept_run = kept_document_.has_value(),
        .practice = practice(),
        .seconds = elapsed,
        .speed = speed()};
    draw_frame(style(), context, memory_, actions);
    view_state_.menu_requested = false;
    data_outdated_ = memory_.tabs != view_state_.tabs || memory_.panel_collapsible != view_state_.panel_collapsed;
    view_state_.tabs = memory_.tabs;
    view_state_.panel_collapsed = memory_.panel_collapsible;
    if (!view_state_.panel_collapsed) view_state_.panel_revealed = false; // the panel is not collapsed
    view_state_.panel_and_request_box_fit = memory_.panel_and_request_box_fit;
    view_state_.shows_log_view = memory_.shows_log_view;
    view_state_.drawing = memory_.gesture.active() || memory_.value.is_dragged;
    // Dialogs are ImGui popups too, but do not count as menus.
    const bool menu_open = view_state_.dialog == Dialog::None && ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup);
    if (menu_open && !view_state_.menu_open) recent_files_.refresh();
    view_state_.menu_open = menu_open;
    view_state_.focus_request_box = false;
    view_state_.focus = ViewState::Focus::Unchanged;
    for (const Action& action : actions)
        apply(action);
    delay_input_on_focus_change();
}

void Program::send_held_requests() {
    std::vector<RequestForm>& held = view_state_.held_requests;
    if (document_.lesson_in_control()) held.clear();
    if (frozen() || !document_.session().settled()) return;
    for (const RequestForm& form : std::exchange(held, {})) {
        const sim::World& world = document_.session().world();
        if (lacks_leader(world, *form.to)) {
            held.push_back(form);
        } else {
            handle(SessionAction(ApplyInputs{inputs_of(addressed_to(*form.to, form, world), world)}));
        }
    }
}

void Program::delay_input_on_focus_change() {
    const KeyboardTarget current{.field = ImGui::GetCurrentContext()->ActiveId,
                                 .dialog = view_state_.dialog,
                                 .menu = view_state_.menu_open,
                                 .request_box = view_state_.focus_request_box,
                                 .keyboard_focus = view_state_.keyboard_focus};
    if (current != keyboard_target_) input_queue_.delay_input();
    keyboard_target_ = current;
}

// Advances everything that depends on real time, except the run.
void Program::advance(double seconds) {
    tick(view_state_, seconds);
    memory_.text.glossary.advance(seconds);
    if (lesson() == nullptr) return;
    const std::size_t step = lesson()->step();
    const bool was_asking = lesson()->is_asking();
    document_.tick_lesson(frozen() ? 0 : seconds, lesson_options());
    if (lesson()->step() != step) {
        app::apply(view_state_, Select{});
        if (view_state_.is_why_revealed()) app::apply(view_state_, ClosePanel{});
        save_progress();
    }
    if (lesson()->is_asking() != was_asking) focus_question();
}

// The run is frozen during practice, and while a dialog other than the help is open: the user saves or exports this
// moment.
bool Program::frozen() const {
    return view_state_.is_practicing || view_state_.desktop_dialog != Dialog::None ||
           (view_state_.dialog != Dialog::None && view_state_.dialog != Dialog::Help);
}

// A question appeared or disappeared: move the keyboard focus to the card.
void Program::focus_question() {
    if (view_state_.keyboard_focus) view_state_.focus = ViewState::Focus::Card;
}

double Program::seconds_until_change() const {
    const Session& session = document_.session();
    const bool plays = session.playing() && !frozen();
    const bool comparison_pending = data_.comparison != nullptr && !data_.comparison->caught_up;
    const bool changing = film_ || (practice() != nullptr && practice()->is_busy()) ||
                          (search_ && search_->is_running()) || data_outdated_ || plays || !session.settled() ||
                          data_.trials_running || comparison_pending || memory_.camera.progress < 1 ||
                          memory_.is_animating;
    if (changing) return 0;
    const double next_change_in = std::min({seconds_until_view_change(view_state_),
                                            memory_.text.glossary.seconds_until_change(), seconds_until_tooltip()});
    if (frozen() || lesson() == nullptr) return next_change_in;
    const double answer_seconds = lesson()->seconds_to_answer(lesson_options());
    // The card counts down whole seconds, so the next change comes at the next full second.
    const double next_second =
        std::isfinite(answer_seconds) ? answer_seconds - std::ceil(answer_seconds) + 1 : answer_seconds;
    return std::min({next_change_in, lesson()->seconds_to_read(lesson_options()), next_second});
}

bool Program::idle(double seconds) {
    const bool changed = seconds >= seconds_until_change();
    advance(seconds);
    sync_with_session(view_state_, document_.session());
    return changed;
}

std::optional<FileProblem> Program::close() {
    if (view_state_.tab != settings().tab) handle(SettingsAction(RememberTab{view_state_.tab}));
    // A lesson's run is not autosaved, and a kept run was saved when it was put aside.
    return document_.lesson_in_control() ? std::nullopt : autosave_.close(document_.session());
}

void Program::apply(const Action& action) {
    std::visit([this](const auto& group) { handle(group); }, action.value());
}

std::vector<WindowAction> Program::take_window_actions() {
    return std::exchange(window_actions_, {});
}

void Program::handle(const SessionAction& action) {
    Session& session = document_.session();
    // The hovered item may have changed, so hide its card until the mouse moves.
    if (std::holds_alternative<ApplyInputs>(action)) {
        view_state_.hovered.reset();
    } else if (!is_annotation(action)) {
        view_state_.selected_next.reset(); // the possible next events depend on the time
    }
    // The notice about an action is obsolete after undo.
    if (std::holds_alternative<Undo>(action) || std::holds_alternative<Redo>(action)) view_state_.notice.reset();
    // A held request is not in the run yet, so undoing it only takes it back.
    if (std::holds_alternative<ApplyInputs>(action)) view_state_.is_hold_newest = false;
    if (std::holds_alternative<Undo>(action) && view_state_.is_hold_newest && !view_state_.held_requests.empty())
        return view_state_.held_requests.pop_back();
    const history::BranchId branch = session.position().branch;
    const sim::Groups groups = sim::groups_of(session.world());
    const std::uint64_t version = session.version();
    const history::Identity run = session.run().identity(0);
    if (auto notice = document_.apply(action)) show_notice(view_state_, std::move(*notice));
    const bool edits_inputs = std::holds_alternative<ApplyInputs>(action) || std::holds_alternative<Undo>(action);
    if (session.position().branch != branch && !edits_inputs) view_state_.held_requests.clear();
    discard_requests_of_healed_sides(view_state_, groups, session.world());
    if (std::holds_alternative<AddServer>(action)) autosave_.follow(run, session.run());
    sync_with_session(view_state_, session);
    // In presentation mode the branch tree may be hidden, so announce the current branch.
    if (std::holds_alternative<ShowBranch>(action) && settings().presenting && !document_.lesson_in_control()) {
        const std::string name = branch_name(session.run(), session.position().branch, catalog());
        show_notice(view_state_, {.key = "futures.shown", .values = {{"name", name}}});
    }
    // The runs of a lesson are not saved: the lesson can show them again at any time.
    if (document_.lesson_in_control() || session.version() == version) return;
    if (const auto problem = autosave_.save(session)) show_error(view_state_, "error.recording", problem->message);
}

void Program::handle(const CreateSituation& action) {
    auto inputs = sim::inputs_for(action.situation, document_.session().world());
    if (inputs) return handle(SessionAction(ApplyInputs{std::move(*inputs)}));
    show_notice(view_state_, {.key = reason_key(action.situation), .values = {}});
}

void Program::handle(const ViewAction& action) {
    if (const auto* show = std::get_if<ShowDialog>(&action); show != nullptr && open_desktop_dialog(show->dialog))
        return;
    if (std::holds_alternative<PressedKey>(action) && !settings().pressed_keys) return;
    const auto lesson_action = document_.as_lesson_action(action);
    if (lesson_action) handle(*lesson_action);
    // A click that answers a question does not select anything.
    if (!lesson_action || !std::holds_alternative<ChooseAnswer>(*lesson_action)) app::apply(view_state_, action);
    const bool opens_tab = std::holds_alternative<ShowTab>(action) || std::holds_alternative<AskWhyNot>(action);
    if (opens_tab && !settings().tabs.contains(view_state_.tab)) handle(SettingsAction(KeepTab{view_state_.tab}));
}

void Program::handle(const LessonAction& action) {
    if (lesson() == nullptr) return handle_after_lesson(action);
    const std::string file = document_.origin().file;
    // The next step has another subject, so clear the selection, unless the user is taking over.
    if (!std::holds_alternative<TakeOver>(action)) {
        app::apply(view_state_, Select{});
        if (view_state_.is_why_revealed()) app::apply(view_state_, ClosePanel{});
    }
    if (view_state_.notice && view_state_.notice->key == kLessonResumedKey)
        view_state_.notice.reset(); // it referred to the previous step
    const bool was_asking = lesson()->is_asking();
    const bool had_user_changes = lesson()->taken_over() && !document_.session().undo_history().empty();
    view_state_.zoomed_node.reset();
    view_state_.log_view.reset();
    view_state_.logs_from = 0;
    document_.apply(action, lesson_options());
    sync_with_session(view_state_, document_.session());
    if (lesson() != nullptr && lesson()->is_asking() != was_asking) focus_question();
    if (lesson() != nullptr) {
        if (had_user_changes && !lesson()->taken_over()) {
            show_notice(view_state_, {.key = "lesson.own_kept", .values = {}, .offer = Notice::Offer::UserBranch});
        }
        return save_progress();
    }
    last_lesson_ = file;
    const bool has_next = lessons_.after(lessons_.name_of(file)) != nullptr;
    show_notice(view_state_, {.key = has_next ? "lesson.left" : "lesson.left_last", .values = {}});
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
        show_notice(view_state_, {.key = "keys.why_lesson", .values = {}});
}

void Program::handle(const SettingsAction& action) {
    if (const auto problem = settings_.apply(action, languages_))
        show_error(view_state_, "error.settings", problem->message);
}

void Program::save_progress() {
    if (document_.origin().name.empty()) return; // a pasted lesson has no name to save the progress under
    const auto problem = lessons_.save_progress(document_.origin().name, lesson()->lesson(), lesson()->step());
    if (problem) show_error(view_state_, "error.settings", problem->message);
}

} // namespace app
