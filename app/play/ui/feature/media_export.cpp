#include "app/play/ui/feature/media_export.h"

#include <chrono>
#include <utility>

#include "app/framework/text/text_analysis.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/text/violation_labels.h"
#include "app/play/ui/shared/scene_view.h"
#include "app/system/file_system.h"
#include "render/figures/picture.h"
#include "render/scene/svg.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

constexpr render::Rect kPictureRect{0, 0, kPictureWidth, kPictureHeight};
constexpr float kFontSize = 18;

std::variant<PictureBytes, std::string> encode(const PictureExport& picture_export, const std::string& path,
                                               const PngPainter& paint_png, const render::Catalog& catalog) {
    if (path.ends_with(".svg"))
        return PictureBytes{render::to_svg(picture_export.scenes, kPictureRect, picture_export.background)};
    if (!path.ends_with(".png")) return std::string(catalog.get("error.picture_kind"));
    if (!paint_png) return std::string(catalog.get("error.no_painter"));
    return paint_png(picture_export.scenes, static_cast<int>(kPictureRect.width), static_cast<int>(kPictureRect.height),
                     picture_export.background);
}

// The maximum time for which recording may delay the window's next frame.
constexpr std::chrono::milliseconds kTimeBudget{60};

} // namespace

PictureExport export_of(Style style, const ViewState& view_state, const PictureMoment& moment,
                        const PictureContents& contents) {
    style.text_scale = 1;
    style.em = style.presenting ? render::presenting_em(kFontSize, kPictureRect.height) : kFontSize;
    const LessonPlayer* lesson = contents.lesson;
    const LessonFocus focus = lesson == nullptr ? LessonFocus{} : focus_of(*lesson, moment.world);
    render::View view = view_of(style, view_state, moment.speed, focus);
    view.motion = moment.motion;
    view.message_card = moment.message_card;
    view.selected.reset();
    view.hovered.reset();
    view.hovered_mention.reset();
    view.violation = moment.violation != nullptr ? moment.violation->get(moment.history, moment.world, style.catalog)
                                                 : violation_marks(moment.history, moment.world, style.catalog);
    render::PictureTexts texts{.name = contents.title,
                               .narration = text_runs(contents.narration),
                               .show_timeline = focus.timeline && contents.timeline,
                               .refers_to_timeline = focus.points_at(Panel::Timeline),
                               .has_symbols = focus.has_symbols};
    if (moment.caption != nullptr) add_to_picture(*moment.caption, texts, view);
    return {render::picture(moment.history, moment.world, texts, view, kPictureRect), style.theme.background};
}

std::optional<std::string> write_export(const PictureExport& picture_export, const std::string& path,
                                        const PngPainter& paint_png, const render::Catalog& catalog) {
    const auto picture = encode(picture_export, path, paint_png, catalog);
    if (const auto* error = std::get_if<std::string>(&picture)) return *error;
    const auto problem = write_whole_file(path, std::get<PictureBytes>(picture).bytes);
    return problem ? std::optional(problem->message) : std::nullopt;
}

FilmRecording::FilmRecording(std::unique_ptr<FilmWriter> writer, const RecordFilm& film, history::Run run,
                             SlowMotion slow_motion)
    : writer_(std::move(writer)), path_(film.path), playback_(film, std::move(run), slow_motion) {}

std::optional<std::string> FilmRecording::record_frames(const Style& style, const ViewState& view_state,
                                                        const PictureContents& contents) {
    const auto begin = std::chrono::steady_clock::now();
    while (frames_done_ < playback_.frame_count() && writer_->is_ready() &&
           std::chrono::steady_clock::now() - begin < kTimeBudget) {
        const PictureMoment moment = playback_.play_to(frames_done_, style.catalog);
        if (auto error = writer_->add(export_of(style, view_state, moment, contents).scenes)) return error;
        ++frames_done_;
        if (frames_done_ == playback_.frame_count()) writer_->end();
    }
    return std::nullopt;
}

} // namespace app
