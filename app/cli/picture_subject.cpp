#include "app/cli/picture_subject.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/framework/lesson_library.h"
#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/files/open_document.h"
#include "app/play/files/scenario_library.h"
#include "app/play/lesson/lesson_player.h"
#include "app/system/assets.h"
#include "app/system/file_system.h"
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

std::string menu_title(const render::Catalog& catalog, const std::string& name) {
    const auto assets = find_assets();
    if (!assets) return name;
    const ScenarioLibrary library(*assets);
    const std::string_view id = find_scenario_id(library.scenarios(), name);
    return id.empty() ? name : scenario_title(catalog, id, name);
}

PictureSize as_picture_size(const Argument& argument) {
    const std::string_view text = argument.text;
    const std::size_t separator = text.find('x');
    PictureSize size;
    const bool parsed = separator != std::string_view::npos && parse_number(text.substr(0, separator), size.width) &&
                        parse_number(text.substr(separator + 1), size.height);
    const bool in_range = size.width >= 320 && size.width <= 8192 && size.height >= 240 && size.height <= 8192;
    if (!parsed || !in_range) argument.reject("WIDTHxHEIGHT in pixels from 320x240 to 8192x8192");
    return size;
}

} // namespace

std::string as_picture_name(const Argument& argument) {
    const std::string_view name = argument.text;
    if (name != "-" && !has_extension(name, ".png") && !has_extension(name, ".svg")) {
        argument.reject("a name that ends in .png or .svg");
    }
    return std::string(name);
}

std::variant<PictureBytes, std::string> encode_picture(const std::string& name, PictureSize size,
                                                       std::span<const render::Scene> scenes, render::Color background,
                                                       const PngPainter& paint_png) {
    const auto [width, height] = size;
    if (has_extension(name, ".png")) return paint_png(scenes, width, height, background);
    const render::Rect area{0, 0, static_cast<float>(width), static_cast<float>(height)};
    return PictureBytes{render::to_svg(scenes, area, background)};
}

void add_style_options(Subcommand& command, PictureStyle& style) {
    const std::string size = std::to_string(style.size.width) + 'x' + std::to_string(style.size.height);
    command.option("--size", "WxH", "In pixels (default: " + size + ")", style.size, as_picture_size);
    command.option("--theme", "THEME", "light or dark (default: light)", style.dark, as_dark_theme);
    command.option("--lang", "LANG", "en, zh … (default: en)", style.language);
    command.parser().add_flag("--present", style.presenting, "Presentation size: large text and nodes");
}

std::variant<PictureSubject, file::Problem> load_scenario_subject(const std::string& file, sim::Time at,
                                                                  const render::Catalog& catalog) {
    auto loaded = load_scenario(file);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return *problem;
    const auto& scenario = std::get<file::Scenario>(loaded);
    return PictureSubject{.name = menu_title(catalog, scenario.name),
                          .run = history::Run(scenario.config, file::current_inputs(scenario)),
                          .at = at,
                          .focus = {},
                          .narration = {}};
}

std::variant<lesson::CompiledLesson, file::Problem> load_and_compile_lesson(const std::string& file) {
    auto loaded = load_lesson(file);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return *problem;
    return lesson::compile(std::move(std::get<LoadedLesson>(loaded).lesson));
}

std::optional<file::Problem> validate_step_number(const lesson::CompiledLesson& lesson, std::string_view option,
                                                  std::uint64_t step) {
    if (step >= 1 && step <= lesson.steps.size()) return std::nullopt;
    return file::Problem{std::string(option), "is " + std::to_string(step) +
                                                  ", expected a step of the lesson, from 1 to " +
                                                  std::to_string(lesson.steps.size())};
}

PictureSubject step_subject(const lesson::CompiledLesson& lesson, std::size_t step, std::string_view language) {
    const lesson::CompiledStep& compiled_step = lesson.steps[step];
    history::Run run = lesson.episodes[compiled_step.episode].run();
    LessonFocus focus = focus_of(lesson, step, run.at(compiled_step.end));
    return {.name = std::to_string(step + 1) + " · " + localized_text(lesson.chapter_of(step).title, language),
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
    render::View focused = view_with_focus(view, subject.focus);
    focused.violation = subject.violation.get(subject.run.history(0), world, *view.catalog);
    focused.message_card = subject.message.update(subject.run, 0, world, subject.focus.message, *view.catalog);
    if (caption != nullptr) add_to_picture(*caption, texts, focused);
    return render::picture(subject.run.history(0), world, texts, focused,
                           {0, 0, static_cast<float>(style.size.width), static_cast<float>(style.size.height)});
}

} // namespace app
