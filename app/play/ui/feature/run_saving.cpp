#include "app/play/ui/feature/run_saving.h"

#include <filesystem>

#include "app/framework/user_json.h"
#include "app/play/code/program_text.h"
#include "app/play/files/start_actions.h"
#include "app/play/lesson/lesson_page.h"
#include "app/play/session/play_overlays.h"
#include "app/play/ui/run_screen.h"
#include "app/system/file_system.h"

namespace app {
namespace {

PictureContents picture_contents(const RunScreen& run) {
    return {.title = run.name(),
            .narration = run.document().policy().has_captions ? std::string() : run.lesson_text(),
            .lesson = run.lesson()};
}

PictureExport picture_of_run(const Workspace& workspace, const Style& style, bool has_timeline) {
    const PlayState& play = play_state(workspace);
    PictureContents contents = picture_contents(*play.run);
    contents.timeline = has_timeline;
    const Session& session = play.run->document().session();
    const PictureMoment moment{.history = session.past().history(),
                               .world = session.world(),
                               .speed = session.speed(),
                               .motion = render::Motion{render::Pause::settled_at(session.now())},
                               .message_card = play.run->data().message_card};
    return export_of(style, play.view_state, moment, contents);
}

} // namespace

Actions save_run(const Workspace& workspace) {
    const Document& document = play_state(workspace).run->document();
    const std::string path = document.replaceable_file();
    if (!path.empty() && !workspace.platform.downloads_files) return save_run_as(workspace, path);
    Actions actions{ShowDialog{Dialog::Save}};
    if (const std::string_view reason = document.reason_to_confirm_saving(); !reason.empty())
        actions.emplace_back(ShowNotice{{.key = std::string(reason), .values = {{"path", document.saved_file()}}}});
    return actions;
}

Actions save_run_as(const Workspace& workspace, const std::string& path) {
    Document& document = play_state(workspace).run->document();
    const file::Scenario scenario = document.session().scenario_with_position();
    if (const auto problem = write_whole_file(path, file::write_scenario(scenario)))
        return {ShowNotice{error_notice("error.save", path + ": " + problem->message)}};
    document.saved_as(path);
    return {ShowDialog{Dialog::None}, ShowNotice{{.key = "app.saved", .values = {{"path", path}}}},
            AddRecentFile{{}, path}};
}

// A run opens at its current moment, and a lesson at its beginning. Both open in the reader's language.
Actions save_web_page(const Workspace& workspace) {
    const RunScreen& run = *play_state(workspace).run;
    const std::string title = run.name();
    ShareLink link = run.link();
    link.language.clear();
    link.step.reset();
    link.step_id.clear();
    // The link to a shipped lesson has only its name. That to any other lesson has the run.
    const bool is_own_lesson = !run.document().policy().is_users_run && !link.run.empty();
    if (!is_own_lesson) return {OfferWebPage{{title, link.run, link_parameters(link)}}};
    const std::string& path = run.document().origin().file;
    const std::optional<std::string> text = path == "-" ? std::nullopt : read_user_file(path);
    if (!text) return {ShowNotice{{.is_error = true, .key = "web_page.no_lesson_file"}}};
    const std::optional<WebPageContent> page = read_web_page(*text);
    return {OfferWebPage{lesson_page_content(title, page ? page->text : *text, path)}};
}

Actions copy_run(const Workspace& workspace) {
    ImGui::SetClipboardText(file::write_compactly(last_session(workspace).scenario()).c_str());
    return {ShowNotice{{.key = "app.copied"}}};
}

// A browser translates only pages that have an address, so a page that is served is preferred to a generated one.
Actions read_lesson(const Workspace& workspace) {
    const RunScreen& run = *play_state(workspace).run;
    const Language& language = workspace.language();
    const CourseItem* item = run.item();
    // The course also lists the user's own lessons, with their paths as ids.
    const bool is_shipped = item != nullptr && item->kind == kLessonKind && workspace.lessons.has(item->id);
    const std::string stem = item != nullptr ? std::filesystem::path(item->id).stem().string() : "lesson";
    const std::string name = stem + "." + language.code + ".html";
    if (workspace.platform.has_reading_pages && is_shipped)
        return {OpenUrl{"reading/" + name + "#" + run.lesson()->content().id}};
    return {OfferTextFile{name, lesson_page(run.lesson()->lesson(), language)}};
}

Actions export_picture(const Workspace& workspace, const Style& style, const Screen& top,
                       const ExportPicture& picture) {
    constexpr render::Rect kArea{0, 0, kPictureWidth, kPictureHeight};
    const PictureExport picture_export =
        picture_name_of(top).empty()
            ? picture_of_run(workspace, style, picture.timeline)
            : PictureExport{{top.as<HasPicture>()->picture(style, kArea)}, style.theme.background};
    if (const auto error = write_export(picture_export, picture.path, workspace.platform.paint_png, style.catalog))
        return {ShowNotice{error_notice("error.export", picture.path + ": " + *error)}};
    return {ShowDialog{Dialog::None}, ShowNotice{{.key = "app.exported", .values = {{"path", picture.path}}}}};
}

void FilmRecorder::start(const Style& style, const RecordFilm& film) {
    Overlays& overlays = workspace_.overlays;
    const FilmWriterFactory& make_writer = workspace_.platform.film_writer_factory;
    if (!make_writer) return show_error(overlays, "error.export", std::string(style.text("film.unavailable")));
    auto writer = make_writer(
        {.path = film.path, .width = kPictureWidth, .height = kPictureHeight, .background = style.theme.background});
    if (const auto* error = std::get_if<std::string>(&writer)) return show_error(overlays, "error.export", *error);
    const Document& document = play_state(workspace_).run->document();
    const Session& session = document.session();
    history::Run run(session.run().config(), session.run().inputs(session.branch()).to_vector());
    const bool is_slowed = workspace_.settings.slow_motion && document.policy().has_captions;
    film_.emplace(std::get<std::unique_ptr<FilmWriter>>(std::move(writer)), film, std::move(run),
                  is_slowed ? SlowMotion::Everything : SlowMotion::Off);
    const double seconds = static_cast<double>(film_->progress().frame_count) / kFilmFrameRate;
    const bool is_too_long = film_kind(film.path) == FilmKind::Gif && seconds > kMaxGifSeconds + 1;
    if (!is_too_long) return;
    film_.reset(); // slow motion made it longer than the form could predict
    show_error(overlays, "film.too_long_gif", film.path);
}

void FilmRecorder::advance(const Style& style) {
    Overlays& overlays = workspace_.overlays;
    if (!film_ || overlays.dialog != PlayDialog::Film) return stop();
    const PlayState& play = play_state(workspace_);
    auto error = film_->record_frames(style, play.view_state, picture_contents(*play.run));
    if (!error && !film_->complete()) return;
    if (!error) error = film_->finish();
    const std::string path = film_->path();
    film_.reset();
    if (error) return show_error(overlays, "error.export", path + ": " + *error);
    overlays.dialog = Dialog::None;
    show_notice(overlays, {.key = "app.exported", .values = {{"path", path}}});
}

Actions save_program(const Workspace& workspace, const raft::Options& options) {
    const CodeLibrary& library = play_state(workspace).code;
    if (library.problem()) return {ShowNotice{error_notice("error.open", *library.problem())}};
    const Listing& listing = library.listing_for(options);
    if (listing.conflict) return {ShowNotice{{.key = "code.outside.flaws"}}};
    return {OfferTextFile{kProgramFileName, program_text(listing, workspace.language().catalog)}};
}

} // namespace app
