#include "app/cli/command_line.h"

#include <array>
#include <new>

#include "app/cli/command_outputs.h"
#include "app/cli/man_page.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/cli/version.h"
#include "render/figures/icon.h"
#include "render/scene/svg.h"
#include "render/scene/theme.h"

namespace app {
namespace {

// CLI11 takes the arguments in reverse, without the program's name. It splits one such as "[1,1,2]" into three, and
// has no setting against that, so a log in brackets gets a space at its end.
std::vector<std::string> parser_arguments(std::vector<std::string> arguments) {
    const bool has_logs = arguments.size() > 1 && arguments[1] == "logs";
    for (std::string& argument : arguments) {
        if (has_logs && argument.starts_with('[') && argument.ends_with(']')) argument += ' ';
    }
    return {arguments.rbegin(), arguments.rend() - 1};
}

std::string as_png_name(const Argument& argument) {
    if (!has_extension(argument.text, ".png")) argument.reject("a name that ends in .png");
    return std::string(argument.text);
}

// --picture and its --force are hidden from the help: `dev` uses it on a machine without a display, and so do tests.
void add_window_options(Subcommand& program, StartupRequest& request, bool& force) {
    program.option("FILE", "TEXT", "A scenario, lesson or trace to open in the window (default: the home page)",
                   request.file);
    program.option("--beat", "N", "Start at this step of the lesson, counting from 1", request.step, as_unsigned);
    program.option("--at", "MS", "Start paused at this moment of the scenario, in simulated ms", request.at, as_time);
    program.option("--lang", "LANG", "en, zh … (default: the last one used)", request.language);
    program.option("--theme", "THEME", "light or dark (default: the last one used)", request.dark, as_dark_theme);
    program.parser().add_flag("--present", request.present, "Presentation size: large text and nodes");
    program.option("--picture", "OUT", "", request.picture, as_png_name)->group("");
    add_force_option(program, force)->group("");
}

std::string icon_svg() {
    constexpr float kSize = 256;
    const std::array scenes{render::icon(render::light_theme(), kSize)};
    return render::to_svg(scenes, scenes[0].area, render::kNone);
}

} // namespace

std::variant<int, StartupRequest> run_command_line(int argc, const char* const* argv, const PngPainter& paint_png,
                                                   const FilmWriterFactory& start_film,
                                                   FindEntryLister list_find_entries) {
    CLI::App app("Watch and break a live Raft cluster.", "raftarium");
    app.set_help_flag("-h,--help", "Print this help and exit");
    app.set_version_flag("--version", version_line(), "Print the version and exit");
    app.allow_windows_style_options(false); // a path may begin with a slash
    app.require_subcommand(0, 1);
    app.footer(exit_codes_help({{kExitSuccess, "the window was closed"}}) +
               "\nThe --help of each subcommand lists its own exit codes.");
    // For packaging: the manual page and the icon.
    app.add_flag("--man")->group("");
    app.add_flag("--icon")->group("");
    Subcommand program(app);
    StartupRequest request;
    bool force = false;
    add_window_options(program, request, force);
    for (const auto add_subcommand : kSubcommands)
        add_subcommand(program);
    try {
        app.parse(parser_arguments({argv, argv + argc}));
        if (const Subcommand& command = program.selected(); &command != &program) {
            const int code = command.run({paint_png, start_film, list_find_entries});
            end_progress();
            return code;
        }
        if (program.has("--man")) return print(man_page(app), kExitSuccess);
        if (program.has("--icon")) return print(icon_svg(), kExitSuccess);
        program.parse_values();
        if (request.at && !request.file) throw OptionError{"--at", "is given without FILE, expected a scenario"};
        if (request.picture) {
            guard_outputs({.inputs = files_of_argument(request.file.value_or("")),
                           .outputs = {{"--picture", *request.picture, png_format()}},
                           .force = force});
        }
        return request;
    } catch (const CLI::CallForHelp&) {
        return print(app.help(), kExitSuccess);
    } catch (const CLI::CallForVersion& version) {
        return print(std::string(version.what()) + '\n', kExitSuccess);
    } catch (const CLI::ParseError& error) {
        return report_bad_usage("command line", error.what());
    } catch (const OptionError& error) {
        return report_bad_usage(error.option, error.message);
    } catch (const OutputRefusal& refusal) {
        return report_bad_input(refusal.path, "writing",
                                refusal.message + (refusal.can_be_forced ? " or --force" : ""));
    } catch (const std::bad_alloc&) {
        // Unwinding has freed the command's memory and removed its unfinished files.
        return report_bad_input(program.selected().parser().get_name(), "memory",
                                "is exhausted, expected a smaller file, an earlier moment or more memory");
    }
}

} // namespace app
