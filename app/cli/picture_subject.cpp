#include "app/cli/picture_subject.h"

#include <utility>

#include "app/framework/lesson_library.h"
#include "app/framework/text/short_text.h"
#include "app/play/files/open_document.h"
#include "app/play/files/scenario_library.h"
#include "app/system/assets.h"
#include "app/system/file_system.h"

namespace app {
namespace {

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

void add_style_options(Subcommand& command, PictureStyle& style) {
    const std::string size = std::to_string(style.size.width) + 'x' + std::to_string(style.size.height);
    command.option("--size", "WxH", "In pixels (default: " + size + ")", style.size, as_picture_size);
    command.option("--theme", "THEME", "light or dark (default: light)", style.dark, as_dark_theme);
    command.option("--lang", "LANG", "en, zh … (default: en)", style.language);
    command.parser().add_flag("--present", style.presenting, "Presentation size: large text and nodes");
}

std::string menu_title(const render::Catalog& catalog, const std::string& name) {
    const auto assets = find_assets();
    if (!assets) return name;
    const ScenarioLibrary library(*assets);
    const std::string_view id = find_scenario_id(library.scenarios(), name);
    return id.empty() ? name : scenario_title(catalog, id, name);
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

StepRange as_step_range(const Argument& argument) {
    const std::string_view value = argument.text;
    const std::size_t dash = value.find('-');
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    const bool parsed = parse_number(value.substr(0, dash), first) &&
                        parse_number(dash == std::string_view::npos ? value : value.substr(dash + 1), last);
    if (!parsed || first < 1 || last < first) argument.reject("steps such as 4 or 4-9");
    return {first, last};
}

std::optional<file::Problem> validate_step_number(const lesson::CompiledLesson& lesson, std::string_view option,
                                                  std::uint64_t step) {
    if (step >= 1 && step <= lesson.last_number()) return std::nullopt;
    return file::Problem{std::string(option), "is " + std::to_string(step) +
                                                  ", expected a step of the lesson, from 1 to " +
                                                  std::to_string(lesson.last_number())};
}

} // namespace app
