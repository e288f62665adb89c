// The actions of Program that save or export something: runs, texts, web pages, pictures and films.
#include <filesystem>

#include "app/framework/user_json.h"
#include "app/play/lesson/lesson_page.h"
#include "app/play/ui/dialogs/save_lesson_dialog.h"
#include "app/program/program.h"
#include "app/system/file_system.h"

namespace app {

void Program::save() {
    const std::string path = document().replaceable_file();
    if (!path.empty() && !downloads_files_) return save(path);
    handle(OverlayAction(ShowDialog{Dialog::Save}));
    const bool has_file_changed_meanwhile = path.empty() && !document().saved_file().empty();
    if (has_file_changed_meanwhile) {
        show_notice(overlays_, {.key = "app.changed_meanwhile", .values = {{"path", document().saved_file()}}});
    }
}

void Program::save(const std::string& path) {
    file::Scenario scenario = document().session().scenario();
    scenario.now = document().session().now();
    const auto problem = write_whole_file(path, file::write_scenario(scenario));
    if (problem) return show_error(overlays_, "error.save", path + ": " + problem->message);
    document().saved_as(path);
    overlays_.dialog = Dialog::None;
    show_notice(overlays_, {.key = "app.saved", .values = {{"path", path}}});
    add_recent_file(path);
}

void Program::offer_file(const OfferTextFile& file) {
    offered_file_ = file;
    if (!file.known_path.empty() && !downloads_files_) return save_offered_file(file.known_path);
    apply(ShowDialog{Dialog::SaveText});
}

void Program::save_offered_file(const std::string& path) {
    if (const auto problem = write_whole_file(path, offered_file_.text))
        return show_error(overlays_, "error.save", path + ": " + problem->message);
    overlays_.dialog = Dialog::None;
    if (offered_file_.is_new_lesson) {
        apply(RemoveLessonDraft{});
        if (open_path(path, /*chapter=*/0)) show_notice(overlays_, {.key = "save_lesson.saved"});
        return;
    }
    show_notice(overlays_, {.key = "app.saved", .values = {{"path", path}}});
    apply(TextFileSaved{{}, offered_file_.text, path});
}

// A run opens at its current moment, and a lesson at its beginning. Both open in the reader's language.
void Program::save_web_page() {
    const std::string title = play_.run->name();
    ShareLink link = play_.run->link();
    link.language.clear();
    link.step.reset();
    // The link to a shipped lesson has only its name. That to any other lesson has the run.
    const bool is_own_lesson = !document().policy().is_users_run && !link.run.empty();
    if (!is_own_lesson) return offer_web_page({title, link.run, link_parameters(link)});
    const std::string& path = document().origin().file;
    const std::optional<std::string> text = path == "-" ? std::nullopt : read_user_file(path);
    if (!text) return show_notice(overlays_, {.is_error = true, .key = "web_page.no_lesson_file"});
    const std::optional<WebPageContent> page = read_web_page(*text);
    offer_web_page(lesson_page_content(title, page ? page->text : *text, path));
}

void Program::offer_web_page(const WebPageContent& content) {
    offered_page_ = content;
    if (!fetch_blank_page_) return complete_web_page();
    show_notice(overlays_, {.key = "web_page.preparing"});
    fetch_blank_page_();
}

void Program::complete_web_page() {
    const std::optional<WebPageContent> content = std::exchange(offered_page_, std::nullopt);
    if (!content) return;
    const std::filesystem::path blank_page = blank_page_path(workspace_.assets);
    if (auto html = make_web_page(blank_page, *content))
        return offer_file({file_stem(content->title) + ".html", std::move(*html)});
    if (fetch_blank_page_) return show_notice(overlays_, {.is_error = true, .key = "web_page.not_served"});
    show_error(overlays_, "error.no_blank_page", blank_page.string());
}

// A browser translates only pages that have an address, so a page that is served is preferred to a generated one.
void Program::read_lesson() {
    if (is_on_page() || lesson() == nullptr) return;
    const Language& language = languages_.get(settings().language);
    const CourseItem* item = screen().item();
    // The course also lists the user's own lessons, with their paths as ids.
    const bool is_shipped = item != nullptr && item->kind == kLessonKind && lessons_.has(item->id);
    const std::string stem = item != nullptr ? std::filesystem::path(item->id).stem().string() : "lesson";
    const std::string name = stem + "." + language.code + ".html";
    if (has_reading_pages_ && is_shipped) return apply(OpenUrl{"reading/" + name + "#" + lesson()->content().id});
    apply(OfferTextFile{name, lesson_page(lesson()->lesson(), language)});
}

void Program::copy_run() {
    ImGui::SetClipboardText(file::write_compactly(document().session().scenario()).c_str());
    show_notice(overlays_, {.key = "app.copied", .values = {}});
}

PictureContents Program::picture_contents() const {
    return {.title = play_.run->name(),
            .narration = !document().policy().has_captions ? play_.run->lesson_text() : std::string(),
            .lesson = lesson()};
}

void Program::export_picture(const ExportPicture& picture) {
    PictureContents contents = picture_contents();
    contents.timeline = picture.timeline;
    const Session& session = document().session();
    const PictureMoment moment{.history = session.history(),
                               .world = session.world(),
                               .speed = session.speed(),
                               .motion = render::Motion{render::Pause::settled_at(session.now())},
                               .message_card = data().message_card};
    const PictureExport picture_export =
        screen().picture_name().empty()
            ? export_of(style(), view_state_, moment, contents)
            : PictureExport{{screen().picture(style(), {0, 0, kPictureWidth, kPictureHeight})}, theme().background};
    if (const auto error = write_export(picture_export, picture.path, paint_png_, catalog())) {
        return show_error(overlays_, "error.export", picture.path + ": " + *error);
    }
    overlays_.dialog = Dialog::None;
    show_notice(overlays_, {.key = "app.exported", .values = {{"path", picture.path}}});
}

void Program::record(const RecordFilm& film) {
    if (!film_writer_factory_)
        return show_error(overlays_, "error.export", std::string(catalog().get("film.unavailable")));
    auto writer = film_writer_factory_(
        {.path = film.path, .width = kPictureWidth, .height = kPictureHeight, .background = theme().background});
    if (const auto* error = std::get_if<std::string>(&writer)) return show_error(overlays_, "error.export", *error);
    const Session& session = document().session();
    history::Run run(session.run().config(), session.run().inputs(session.position().branch).to_vector());
    const bool is_slowed = settings().slow_motion && document().policy().has_captions;
    film_.emplace(std::get<std::unique_ptr<FilmWriter>>(std::move(writer)), film, std::move(run),
                  is_slowed ? SlowMotion::Everything : SlowMotion::Off);
    const double seconds = static_cast<double>(film_->progress().frame_count) / kFilmFrameRate;
    const bool is_too_long = film_kind(film.path) == FilmKind::Gif && seconds > kMaxGifSeconds + 1;
    if (!is_too_long) return;
    film_.reset(); // slow motion made it longer than the form could predict
    show_error(overlays_, "film.too_long_gif", film.path);
}

void Program::continue_recording() {
    if (overlays_.dialog != Dialog::Film) return film_.reset(); // the dialog was closed
    auto error = film_->record_frames(style(), view_state_, picture_contents());
    if (!error && !film_->complete()) return;
    if (!error) error = film_->finish();
    const std::string path = film_->path();
    film_.reset();
    if (error) return show_error(overlays_, "error.export", path + ": " + *error);
    overlays_.dialog = Dialog::None;
    show_notice(overlays_, {.key = "app.exported", .values = {{"path", path}}});
}

} // namespace app
