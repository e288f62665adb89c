// The file actions of Program: opening, saving, exporting, and sharing runs.
#include <algorithm>
#include <filesystem>

#include "app/files/open_share_link.h"
#include "app/io/read_write_file.h"
#include "app/program/picture_export.h"
#include "app/program/program.h"
#include "app/text/short_text.h"
#include "app/ui/dialogs/file_dialog.h"
#include "raft/core/overloaded.h"
#include "raft/file/foreign_log.h"
#include "raft/file/scenario_json.h"
#include "raft/why/rule_effect.h"
#include "raft/why/what_if.h"
#include "render/motion.h"

namespace app {
namespace {

Notice notice_of(const why::RuleEffect& effect) {
    return {.key = effect.matters ? "rules.matters_at" : "rules.matters_not",
            .values = {{"time", seconds_text(effect.at)}}};
}

} // namespace

void Program::handle(const FileAction& action) {
    std::visit(raft::Overloaded{
                   [&](const OpenScenario& file) { open(file.path, {}); },
                   [&](const OpenLesson& file) { open(file.path, file.chapter); },
                   [&](const OpenDropped& files) { open_dropped(files.paths); },
                   [&](const Save&) { save(); },
                   [&](const SaveScenario& file) { save(file.path); },
                   [&](const OpenLink& link) { open_link(link.text); },
                   [&](ShareRun) {
                       if (share_) share_(link());
                   },
                   [&](CopyRun) { copy_run(); },
                   [&](PasteRun) { paste_run(); },
                   [&](const ExportPicture& picture) { export_picture(picture); },
                   [&](const RecordFilm& film) { record(film); },
                   [&](StopFilm) { film_.reset(); },
                   [&](const FileDialogAnswer& answer) { take_answer(answer); },
                   [&](ContinueLastRun) {
                       const auto last = autosave_.take_offered();
                       if (!last) return;
                       continue_run(*last);
                       const auto problem = autosave_.go_on(document_.session());
                       if (problem) complain(view_state_, "error.recording", problem->what);
                   },
                   [&](const ContinueEarlierRun& run) {
                       const auto earlier = AutosaveFile(run.path).last();
                       if (!earlier) return complain(view_state_, "error.open", run.path);
                       continue_run(*earlier);
                       const auto problem = autosave_.go_on_with({run.path, {}}, document_.session());
                       if (problem) complain(view_state_, "error.recording", problem->what);
                   },
                   [&](DismissLastRun) {
                       autosave_.take_offered();
                       autosave_.look_for_earlier(document_.session());
                   },
                   [&](const BeginCluster& cluster) { begin(cluster); },
                   [&](const PlayAgainWith& change) { begin(change); },
               },
               action);
}

// Asks the desktop for its own file dialog, if it has one. Dialog::None closes an open one. Returns whether the desktop
// shows the dialog.
bool Program::open_desktop_dialog(Dialog dialog) {
    const FileDialogWords* const texts = file_dialog_words(dialog);
    const bool asked = view_state_.desktop_dialog != Dialog::None;
    if (!ask_desktop_ || (texts == nullptr && !asked)) return false;
    view_state_.desktop_dialog = Dialog::None;
    FileDialogRequest question{.dialog = texts == nullptr ? Dialog::None : dialog};
    if (texts != nullptr) {
        question.title = words().get(texts->title);
        question.button = words().get(texts->button);
        question.kind = words().get(texts->kind);
        question.path = suggested_path(dialog);
    }
    if (!ask_desktop_(question) || texts == nullptr) return false;
    view_state_.dialog = Dialog::None;
    view_state_.desktop_dialog = dialog;
    return true;
}

void Program::take_answer(const FileDialogAnswer& answer) {
    const Dialog dialog = std::exchange(view_state_.desktop_dialog, Dialog::None);
    if (dialog == Dialog::None) return;
    if (answer.answer == FileDialogAnswer::Answer::Chosen) return apply(action_of(dialog, answer.path));
    if (answer.answer == FileDialogAnswer::Answer::Cancelled) return;
    ask_desktop_ = {}; // do not try again: the program's own dialog then appears without delay
    handle(ViewAction(ShowDialog{dialog}));
}

bool Program::open(const std::string& path, std::optional<std::size_t> chapter) {
    if (!open(open_file(path), path, chapter, "error.open")) return false;
    add_recent_file(path);
    return true;
}

bool Program::open(OpenedFile opened, const std::string& path, std::optional<std::size_t> chapter,
                   std::string_view refusal) {
    if (const auto* problem = std::get_if<file::Problem>(&opened)) {
        complain(view_state_, refusal, (path.empty() ? "" : path + ": ") + problem->where + ": " + problem->what);
        return false;
    }
    std::visit(raft::Overloaded{
                   [&](const file::Scenario& scenario) { open(scenario, path); },
                   [&](const RunOfEvents& run) { open(run.scenario, ""); },
                   [&](lesson::CompiledLesson& lesson) { open(std::move(lesson), path, chapter); },
                   [&](const file::Problem&) {},
               },
               opened);
    return true;
}

void Program::open(const file::Scenario& scenario, const std::string& file) {
    open_desktop_dialog(Dialog::None); // an open file dialog was about the previous run
    clear(view_state_);
    save_current_run(); // may show a notice, so call it after clear()
    document_.open(scenario, {file, scenarios_.id_of(file)});
    if (scenario.now) document_.session().show_as_saved(*scenario.now);
    autosave_.look_for_earlier(document_.session());
    last_lesson_.clear();
    app::apply(view_state_, ShowTimes{0, view_state_.shown_to - view_state_.shown_from});
    follow_run(view_state_, document_.session());
}

// Saves the current run with the time that is shown, so that the user can continue it from there.
void Program::save_current_run() {
    if (document_.led()) return;
    if (const auto problem = autosave_.close(document_.session()))
        complain(view_state_, "error.recording", problem->what);
}

void Program::open_dropped(const std::vector<std::string>& paths) {
    if (paths.empty() || !open(paths.front(), {}) || paths.size() == 1 || view_state_.notice) return;
    const std::string name = std::filesystem::path(paths.front()).filename().string();
    say(view_state_, {.key = "app.first_of", .values = {{"name", name}, {"count", std::to_string(paths.size())}}});
}

void Program::begin(const BeginCluster& cluster) {
    const std::string nodes = std::to_string(cluster.config.options.nodes);
    file::Scenario scenario{.name = words().fill("setup.name", {{"nodes", nodes}}), .config = cluster.config};
    if (cluster.loss_percent > 0) scenario.inputs.push_back({0, sim::Loss{cluster.loss_percent, {}, {}}});
    open(scenario, "");
    // An election timeout takes as long on screen as in a cluster with the timing of the paper.
    const sim::Time timeout = cluster.config.timing.election.least;
    document_.play_faster(static_cast<double>(timeout) / static_cast<double>(sim::Timing{}.election.least));
}

void Program::begin(const PlayAgainWith& change) {
    const file::Scenario shown = document_.session().scenario();
    file::Scenario again{.name = shown.name, .config = shown.config, .inputs = shown_inputs(shown)};
    raft::RuleSet& off = again.config.options.switched_off;
    off.insert(change.rule);
    const sim::Time last_input = again.inputs.empty() ? 0 : again.inputs.back().at;
    const sim::Time until = std::max(document_.session().now(), last_input + why::kTried);
    const Notice effect = notice_of(why::effect_of_rule(change.rule, again.config, sim::Line(again.inputs), until));
    if (shown.config.options.switched_off.contains(change.rule)) off.erase(change.rule);
    open(again, "");
    if (!view_state_.notice) say(view_state_, effect);
}

// Continues a saved run at its last moment, paused. All of its inputs can be undone.
void Program::continue_run(const file::Scenario& recording) {
    open(recording, "");
    Session& session = document_.session();
    session.own_inputs();
    session.set_playing(false);
    session.apply(GoTo{recording.until.value_or(0)});
    follow_run(view_state_, session);
}

void Program::open(lesson::CompiledLesson lesson, const std::string& file, std::optional<std::size_t> chapter) {
    const std::string name = lessons_.name_of(file);
    const std::size_t beats = lesson.beats.size();
    const std::size_t left_at = lessons_.left_at(name, lesson);
    // A finished lesson starts again from the beginning, unless the user returns from exploring its last beat.
    const bool back = this->lesson() == nullptr && !last_lesson_.empty() && file == last_lesson_;
    const std::size_t go_on_at = left_at + 1 == beats && !back ? 0 : left_at;
    const std::size_t beat = chapter ? lesson.first_beat(*chapter) : go_on_at;
    open_desktop_dialog(Dialog::None);
    clear(view_state_);
    save_current_run();
    document_.open(std::move(lesson), {file, name});
    memory_.lesson_card = LessonCard{};
    handle(LessonAction(GoToBeat{beat}));
    if (!chapter && !back && beat > 0 && !view_state_.notice) {
        say(view_state_, {.key = std::string(kGoesOn),
                          .values = {{"beat", std::to_string(beat + 1)}, {"count", std::to_string(beats)}}});
    }
    autosave_.look_for_earlier(document_.session());
    const std::vector<lesson::Flaw>& flaws = this->lesson()->lesson().flaws;
    if (flaws.empty()) return;
    say(view_state_, {.trouble = true,
                      .key = flaws.size() == 1 ? "error.unsound_one" : "error.unsound",
                      .values = {{"count", std::to_string(flaws.size())},
                                 {"what", flaws.front().where + ": " + flaws.front().what}}});
}

// Adds a file of the user to the menu; the program's own files have menus of their own.
void Program::add_recent_file(const std::string& path) {
    const bool shipped = !scenarios_.id_of(path).empty() || lessons_.name_of(path) != path;
    if (path.empty() || path == "-" || shipped) return;
    if (const auto problem = recent_files_.add(path)) complain(view_state_, "error.settings", problem->what);
}

void Program::save() {
    const std::string path = document_.replaceable_file();
    if (!path.empty() && !downloads_files_) return save(path);
    handle(ViewAction(ShowDialog{Dialog::Save}));
    if (path.empty() && !document_.saved_file().empty()) {
        say(view_state_, {.key = "app.changed_meanwhile", .values = {{"path", document_.saved_file()}}});
    }
}

void Program::save(const std::string& path) {
    file::Scenario scenario = document_.session().scenario();
    scenario.now = document_.session().now();
    const auto problem = write_whole_file(path, file::write_scenario(scenario));
    if (problem) return complain(view_state_, "error.save", path + ": " + problem->what);
    document_.saved_as(path);
    view_state_.dialog = Dialog::None;
    say(view_state_, {.key = "app.saved", .values = {{"path", path}}});
    add_recent_file(path);
}

// A link that shows the current view to another user.
ShareLink Program::link() const {
    ShareLink link{.language = settings().language};
    if (document_.led()) {
        const std::string& name = document_.origin().name;
        if (lessons_.has(name)) {
            link.lesson = name;
            link.beat = lesson()->beat() + 1;
            return link;
        }
        // A lesson that does not come with the program cannot be opened by name. Its run can be shared instead.
    }
    const Session& session = document_.session();
    // An unchanged scenario of the program needs only its name.
    const bool unchanged = !document_.led() && !session.undo_history().can_undo() && session.run().branch_count() == 1;
    if (unchanged) link.scenario = document_.origin().name;
    if (link.scenario.empty()) link.run = file::write_compactly(session.scenario());
    link.at = session.now();
    link.tab = view_state_.tab;
    if (view_state_.tab == Tab::Why) link.asked = view_state_.asked;
    return link;
}

void Program::copy_run() {
    ImGui::SetClipboardText(file::write_compactly(document_.session().scenario()).c_str());
    say(view_state_, {.key = "app.copied", .values = {}});
}

void Program::paste_run() {
    if (open_copied_ && open_copied_()) return;
    const char* const pasted = ImGui::GetClipboardText();
    const std::string_view text = pasted == nullptr ? "" : pasted;
    if (is_link(text)) return open_link(text);
    OpenedFile opened = open_text(text);
    // Of text that was copied for something else it does not help to say what is wrong with it.
    const bool is_refused = std::holds_alternative<file::Problem>(opened);
    if (is_refused && !file::is_meant_as_run(text))
        return say(view_state_, {.trouble = true, .key = "error.no_run", .values = {}});
    open(std::move(opened), "", {}, "error.paste");
}

void Program::open_link(std::string_view text) {
    auto read = app::open_link(text, assets_, languages_);
    if (const auto* problem = std::get_if<file::Problem>(&read)) {
        return complain(view_state_, "error.link", problem->where + ": " + problem->what);
    }
    auto& [link, path, opened] = std::get<OpenedShareLink>(read);
    Settings requested = settings();
    apply_link(link, requested);
    settings_.ask_for(std::move(requested));
    // If the lesson is open already, go to the beat without opening it again: this keeps its answers.
    const bool is_open = lesson() != nullptr && !path.empty() && document_.origin().file == path;
    if (!is_open) open(std::move(opened), path, {}, "error.link");
    if (link.tab) view_state_.tab = *link.tab;
    if (link.beat && lesson() != nullptr) handle(LessonAction(GoToBeat{static_cast<std::size_t>(*link.beat - 1)}));
    if (link.at && lesson() == nullptr) {
        document_.session().set_playing(false);
        handle(SessionAction(GoTo{*link.at}));
    }
    if (link.asked) handle(ViewAction(AskWhyNot{link.asked}));
    if (auto notice = notice_about(link)) say(view_state_, std::move(*notice));
}

PictureContents Program::picture_contents() const {
    return {
        .title = title(), .narration = document_.led() ? reader().text(*lesson()) : std::string(), .lesson = lesson()};
}

void Program::export_picture(const ExportPicture& picture) {
    PictureContents contents = picture_contents();
    contents.timeline = picture.timeline;
    const Session& session = document_.session();
    const PictureMoment moment{session.history(), session.world(), session.speed(), render::kLongestEffect};
    const PictureExport slide = export_of(style(), view_state_, moment, contents);
    if (const auto error = write_export(slide, picture.path, paint_png_, words())) {
        return complain(view_state_, "error.export", picture.path + ": " + *error);
    }
    view_state_.dialog = Dialog::None;
    say(view_state_, {.key = "app.exported", .values = {{"path", picture.path}}});
}

void Program::record(const RecordFilm& film) {
    if (!start_film_) return complain(view_state_, "error.export", std::string(words().get("film.unavailable")));
    auto writer = start_film_(
        {.path = film.path, .width = kPictureWidth, .height = kPictureHeight, .background = theme().background});
    if (const auto* error = std::get_if<std::string>(&writer)) return complain(view_state_, "error.export", *error);
    const Session& session = document_.session();
    sim::Run run(session.run().config(), session.run().line(session.place().branch).to_vector());
    film_.emplace(std::get<std::unique_ptr<FilmWriter>>(std::move(writer)), film, std::move(run),
                  settings().slow_elections && !document_.led());
    const double seconds = static_cast<double>(film_->progress().pictures) / kFilmPictures;
    if (film_kind(film.path) != FilmKind::Gif || seconds <= kLongestGif + 1) return;
    film_.reset(); // slow motion has made it longer than its form could know
    complain(view_state_, "film.too_long_gif", film.path);
}

void Program::record_on() {
    if (view_state_.dialog != Dialog::Film) return film_.reset(); // the dialog was closed
    auto error = film_->go_on(style(), view_state_, picture_contents());
    if (!error && !film_->complete()) return;
    if (!error) error = film_->finish();
    const std::string path = film_->path();
    film_.reset();
    if (error) return complain(view_state_, "error.export", path + ": " + *error);
    view_state_.dialog = Dialog::None;
    say(view_state_, {.key = "app.exported", .values = {{"path", path}}});
}

} // namespace app
