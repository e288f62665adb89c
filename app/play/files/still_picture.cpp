#include "app/play/files/still_picture.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/framework/file_types.h"
#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/lesson/lesson_player.h"
#include "render/scene/svg.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"

namespace app {
namespace {

// Returns the font size: 16 pixels in a picture of 1600 × 1000. In a larger picture the text grows in proportion; in a
// smaller one it shrinks less, to stay readable.
float font_size(const PictureStyle& style, bool presenting) {
    const float scale =
        std::min(static_cast<float>(style.size.width) / 1600.0F, static_cast<float>(style.size.height) / 1000.0F);
    const float em = 16.0F * (scale < 1 ? std::sqrt(scale) : scale);
    return presenting ? render::presenting_em(em, static_cast<float>(style.size.height)) : em;
}

} // namespace

PictureSubject step_subject(const lesson::CompiledLesson& lesson, std::size_t step, std::string_view language) {
    const lesson::CompiledStep& compiled_step = lesson.steps[step];
    history::Run run = lesson.episodes[compiled_step.episode].run();
    LessonFocus focus = focus_of(lesson, step, run.at(compiled_step.end));
    return {.name = std::to_string(lesson.number_of(step)) + " · " +
                    localized_text(lesson.chapter_of(step).title, language),
            .run = std::move(run),
            .at = compiled_step.end,
            .focus = std::move(focus),
            .narration = localized_text(lesson.step(step).text, language),
            .speed = speed_of(lesson.step(step))};
}

render::View view_of(const PictureStyle& style, const render::Catalog& catalog, double speed) {
    render::View view;
    view.theme = style.dark ? &render::dark_theme() : &render::light_theme();
    view.catalog = &catalog;
    view.font_size = font_size(style, style.presenting);
    view.presenting = style.presenting;
    view.speed = speed;
    return view;
}

std::vector<render::Scene> picture_of(const PictureSubject& subject, const sim::World& world, const render::View& view,
                                      const PictureStyle& style, const Caption* caption) {
    render::PictureTexts texts{.name = subject.name,
                               .narration = text_runs(subject.narration),
                               .show_timeline = subject.focus.timeline,
                               .refers_to_timeline = subject.focus.points_at(Panel::Timeline),
                               .has_symbols = subject.focus.has_symbols};
    render::View focused = view_with_focus(view, subject.focus, style.language);
    focused.violation = subject.violation.get(subject.run.history(0), world, *view.catalog);
    focused.message_card = subject.message.update(subject.run, 0, world, subject.focus.message, *view.catalog);
    if (caption != nullptr) add_to_picture(*caption, texts, focused);
    return render::picture(subject.run.history(0), world, texts, focused,
                           {0, 0, static_cast<float>(style.size.width), static_cast<float>(style.size.height)});
}

std::variant<PictureBytes, std::string> encode_picture(const std::string& name, PictureSize size,
                                                       std::span<const render::Scene> scenes, render::Color background,
                                                       const PngPainter& paint_png) {
    const auto [width, height] = size;
    if (normalized_extension(name) == ".png") return paint_png(scenes, width, height, background);
    const render::Rect area{0, 0, static_cast<float>(width), static_cast<float>(height)};
    return PictureBytes{render::to_svg(scenes, area, background)};
}

} // namespace app
