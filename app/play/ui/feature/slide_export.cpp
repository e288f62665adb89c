#include "app/play/ui/feature/slide_export.h"

#include <utility>

#include "app/play/session/play_overlays.h"
#include "app/play/ui/feature/media_export.h"
#include "app/play/ui/run_screen.h"
#include "render/scene/theme.h"

namespace app {
namespace {

// The job gets its own copy, because a file that is dropped on the window may replace the run.
Slides slides_of_screen(const RunScreen& screen, sim::Range range) {
    if (!screen.document().policy().has_captions) {
        const lesson::CompiledLesson& lesson = screen.lesson()->lesson();
        return {lesson, 0, lesson.steps.size()};
    }
    const Session& session = screen.document().session();
    const history::Run& run = session.run();
    return {screen.name(), run.with_inputs(session.branch(), run.inputs(session.branch()).to_vector()), range,
            session.end_of_steps()};
}

} // namespace

void SlideExport::start(const Style& style, const SaveSlides& request) {
    problem_.reset();
    const std::string extension = workspace_.platform.paint_png ? ".png" : ".svg";
    // A browser saves a download under a new name.
    const auto refusal = workspace_.platform.downloads_files
                             ? std::nullopt
                             : find_output_refusal({.outputs = {planned_slides(request.path, extension)}});
    if (refusal) {
        problem_ = error_notice("error.export", refusal->path + ": " + refusal->message);
        return;
    }
    job_.emplace(Job{.slides = slides_of_screen(*play_state(workspace_).run, request.range),
                     .files = {names_zip_file(request.path) ? "" : request.path, extension},
                     .style = {.size = {kPictureWidth, kPictureHeight},
                               .dark = style.theme.dark,
                               .language = workspace_.settings.language,
                               .presenting = style.presenting},
                     .path = request.path});
}

std::optional<Notice> SlideExport::find_stops(Job& job) const {
    constexpr std::uint64_t kEventsPerCall = 40'000;
    const Slides::Status status = job.slides.prepare(kEventsPerCall);
    job.has_stops = status == Slides::Status::Ready;
    if (status == Slides::Status::TooMany) return Notice{.key = "slides.too_many"};
    if (status == Slides::Status::RunIsFull) return Notice{.key = "app.run_is_full"};
    if (job.has_stops && job.slides.size() == 0) return Notice{.key = "slides.none"};
    return std::nullopt;
}

std::optional<Notice> SlideExport::save_next_picture(Job& job) const {
    const render::Theme& theme = job.style.dark ? render::dark_theme() : render::light_theme();
    const render::Catalog& catalog = workspace_.languages.get(job.style.language).catalog;
    const auto painted =
        encode_picture(job.files.name_of(job.done), job.style.size, job.slides.picture(job.done, catalog, job.style),
                       theme.background, workspace_.platform.paint_png);
    if (const auto* error = std::get_if<std::string>(&painted))
        return error_notice("error.export", job.path + ": " + *error);
    if (const auto problem = job.files.add(job.done, std::get<PictureBytes>(painted).bytes))
        return error_notice("error.export", problem->location + ": " + problem->message);
    ++job.done;
    return std::nullopt;
}

Actions SlideExport::finish(Job& job) const {
    if (names_zip_file(job.path)) {
        return {ShowDialog{Dialog::None},
                OfferTextFile{.file_name = std::filesystem::path(job.path).filename().string(),
                              .text = job.files.finish_archive(),
                              .known_path = job.path}};
    }
    return {ShowDialog{Dialog::None},
            ShowNotice{{.key = job.files.has_file_after(job.done) ? "slides.saved_among_others" : "slides.saved",
                        .values = {{"count", std::to_string(job.done)}, {"path", job.path}}}}};
}

Actions SlideExport::advance() {
    if (workspace_.overlays.dialog != PlayDialog::Slides) {
        job_.reset();
        problem_.reset();
    }
    if (!job_) return {};
    problem_ = job_->has_stops ? save_next_picture(*job_) : find_stops(*job_);
    const bool is_done = !problem_ && job_->has_stops && job_->done == job_->slides.size();
    Actions next = is_done ? finish(*job_) : Actions{};
    if (is_done || problem_) job_.reset();
    return next;
}

SlidesProgress SlideExport::progress() const {
    if (!job_) return {.problem = problem_};
    return {.is_working = true, .done = job_->done, .count = job_->has_stops ? job_->slides.size() : 0, .problem = {}};
}

} // namespace app
