#include "app/cli/command_line.h"

#include <fcntl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <csignal>
#include <string_view>

#include "app/cli/check.h"
#include "app/cli/convert.h"
#include "app/cli/explain.h"
#include "app/cli/film.h"
#include "app/cli/film_arguments.h"
#include "app/cli/lesson.h"
#include "app/cli/man_page.h"
#include "app/cli/option_error.h"
#include "app/cli/picture.h"
#include "app/cli/report.h"
#include "app/cli/run.h"
#include "raft/file/text/numbers.h"
#include "raft/why/claim.h"
#include "render/icon.h"
#include "render/svg.h"
#include "render/theme.h"

namespace app {
namespace {

// The options as text. They are parsed later, so that an error message can say what was expected.
struct RawOptions {
    RunOptions run;
    ShotOptions shot;
    FilmOptions film;
    ExplainOptions explain;
    CheckOptions check;
    ConvertOptions convert;
    std::vector<std::string> lessons;
    std::string new_lesson;
    LessonPrintOptions lesson_print;
    StartupRequest window;
    std::string run_until, run_seed, run_state, run_events, run_shiviz;
    std::string shot_at, shot_step;
    std::string film_from, film_to, film_steps, film_speed;
    std::string style_size, style_theme, style_lang; // of pictures and films
    std::string explain_at, explain_node, explain_entry, explain_candidate, explain_client, explain_message;
    std::string explain_why_not, explain_lang;
    std::string convert_from, convert_out;
    std::string check_schedules, check_seed, check_out;
    std::vector<std::string> check_off;
    std::string window_file, window_step, window_at, window_lang, window_theme, window_picture;
};

sim::Time parse_time(std::string_view option, std::string_view value) {
    const auto time = file::parse_milliseconds(value);
    const auto* parsed = std::get_if<sim::Time>(&time);
    if (parsed == nullptr || *parsed < 0 || *parsed > sim::kLatest) {
        throw_invalid_value(option, value,
                            "ms from 0 to " + file::write_milliseconds(sim::kLatest) + " with at most three decimals");
    }
    return *parsed;
}

std::uint64_t parse_unsigned(std::string_view option, std::string_view value) {
    std::uint64_t number = 0;
    if (!parse_number(value, number)) throw_invalid_value(option, value, "an integer from 0 to 18446744073709551615");
    return number;
}

bool is_dark(std::string_view theme) {
    if (theme != "light" && theme != "dark") throw_invalid_value("--theme", theme, "light or dark");
    return theme == "dark";
}

void read_size(std::string_view value, PictureStyle& options) {
    const std::size_t x = value.find('x');
    const bool parsed = x != std::string_view::npos && parse_number(value.substr(0, x), options.width) &&
                        parse_number(value.substr(x + 1), options.height);
    const bool in_range =
        options.width >= 320 && options.width <= 8192 && options.height >= 240 && options.height <= 8192;
    if (!parsed || !in_range) throw_invalid_value("--size", value, "WIDTHxHEIGHT in pixels from 320x240 to 8192x8192");
}

void check_picture_name(std::string_view option, std::string_view name, bool allow_svg) {
    std::string extension(name.substr(name.size() < 4 ? 0 : name.size() - 4));
    for (char& c : extension)
        c = static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
    const bool standard_output = name == "-" && allow_svg; // only SVG, which is text
    if (extension == ".png" || (allow_svg && extension == ".svg") || standard_output) return;
    throw_invalid_value(option, name, allow_svg ? "a name that ends in .png or .svg" : "a name that ends in .png");
}

std::string claim_names() {
    std::string names;
    for (const std::string_view name : why::kClaimNames)
        names.append(names.empty() ? "" : ", ").append(name);
    return names;
}

raft::NodeId parse_node(std::string_view option, std::string_view value) {
    const bool is_node_name = value.size() == 1 && value[0] >= 'A' && value[0] < 'A' + raft::kMaxNodes;
    if (!is_node_name) throw_invalid_value(option, value, "the letter of a node, from A on");
    return static_cast<raft::NodeId>(value[0] - 'A');
}

void add_run(CLI::App& app, RawOptions& raw) {
    CLI::App* run = app.add_subcommand("run", "Play a scenario without a window and save the results");
    run->add_option("FILE", raw.run.file, "A scenario, or the events of a run; - is standard input")->required();
    run->add_option("--until", raw.run_until, "When the run ends, in simulated ms (default: the scenario's)")
        ->type_name("MS");
    run->add_option("--seed", raw.run_seed, "Another seed than the scenario's")->type_name("N");
    run->add_option("--state", raw.run_state, "Write the state at the end as JSON; - is standard output")
        ->type_name("OUT");
    run->add_option("--events", raw.run_events, "Write every event as a line of JSON; - is standard output")
        ->type_name("OUT");
    run->add_option("--shiviz", raw.run_shiviz, "Write a log with vector clocks for ShiViz; - is standard output")
        ->type_name("OUT");
}

void add_style_options(CLI::App& command, RawOptions& raw, PictureStyle& style, const std::string& size) {
    command.add_option("--size", raw.style_size, "In pixels (default: " + size + ")")->type_name("WxH");
    command.add_option("--theme", raw.style_theme, "light or dark (default: light)")->type_name("THEME");
    command.add_option("--lang", raw.style_lang, "en, zh … (default: en)")->type_name("LANG");
    command.add_flag("--present", style.presenting, "Presentation size: large text and nodes");
}

void add_shot(CLI::App& app, RawOptions& raw) {
    CLI::App* shot = app.add_subcommand("shot", "Paint one moment of a scenario or lesson; .svg needs no display");
    shot->add_option("FILE", raw.shot.file, "A scenario, or a lesson; - is standard input")->required();
    shot->add_option("--at", raw.shot_at, "The moment of a scenario, in simulated ms")->type_name("MS");
    shot->add_option("--beat", raw.shot_step, "The end of this beat of a lesson, counted from 1")->type_name("N");
    shot->add_option("--out", raw.shot.out, "X.png or X.svg; - is standard output and takes SVG")
        ->type_name("OUT")
        ->required();
    add_style_options(*shot, raw, raw.shot.style, "1600x1000");
}

void add_film(CLI::App& app, RawOptions& raw) {
    CLI::App* film = app.add_subcommand("film", "Record a film of a run or lesson; needs ffmpeg");
    film->add_option("FILE", raw.film.file, "A scenario, or a lesson; - is standard input")->required();
    film->add_option("--from", raw.film_from, "Where it begins, in simulated ms (default: 0)")->type_name("MS");
    film->add_option("--to", raw.film_to, "Where it ends, in simulated ms")->type_name("MS");
    film->add_option("--beats", raw.film_steps, "Beats of a lesson, counted from 1: 4 or 4-9")->type_name("N-M");
    film->add_option("--speed", raw.film_speed, "1/20, 0.5, 2 … (default: 1/20; in a lesson, that of each beat)")
        ->type_name("SPEED");
    film->add_flag("--slow-elections", raw.film.slow_elections, "Slow motion while nodes vote, as in the window");
    film->add_option("--out", raw.film.out, "X.mp4, X.webm or X.gif")->type_name("OUT")->required();
    add_style_options(*film, raw, raw.film.style, "1920x1080");
}

void add_explain(CLI::App& app, RawOptions& raw) {
    CLI::App* explain = app.add_subcommand("explain", "Explain why something happened in a run, or why not");
    explain->add_option("FILE", raw.explain.file, "A scenario, or the events of a run; - is standard input")
        ->required();
    explain->add_option("--at", raw.explain_at, "The moment, in simulated ms")->type_name("MS")->required();
    explain
        ->add_option("--why-not", raw.explain_why_not,
                     "Why is this not so: " + claim_names() + " (default: explain the newest event)")
        ->type_name("WHAT");
    explain->add_option("--node", raw.explain_node, "About this node (default: the leader)")->type_name("NODE");
    explain->add_option("--entry", raw.explain_entry, "About this entry of its log (default: the newest)")
        ->type_name("N");
    explain->add_option("--candidate", raw.explain_candidate, "voted: for this one")->type_name("NODE");
    explain->add_option("--client", raw.explain_client, "answered: this one")->type_name("N");
    explain->add_option("--message", raw.explain_message, "arrived: this one, by its number")->type_name("N");
    explain->add_option("--lang", raw.explain_lang, "en, zh … (default: en)")->type_name("LANG");
}

void add_check(CLI::App& app, RawOptions& raw) {
    CLI::App* check = app.add_subcommand("check", "Check the safety properties of Raft");
    check->add_option("FILE", raw.check.files, "Scenarios to check; without one, random fault schedules");
    check->add_option("--schedules", raw.check_schedules, "How many random schedules (default: 1000)")->type_name("N");
    check->add_option("--seed", raw.check_seed, "The first one's seed (default: 1)")->type_name("S");
    check->add_option("--off", raw.check_off, "Switch this rule off, to see what breaks without it")
        ->type_name("RULE")
        ->expected(1)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
    check
        ->add_option("--out", raw.check_out,
                     "Write the first schedule that breaks something as a scenario, as small as it can be made; "
                     "- is standard output (default: it is printed)")
        ->type_name("OUT");
}

void add_convert(CLI::App& app, RawOptions& raw) {
    CLI::App* convert = app.add_subcommand("convert", "Convert the log of another program into events");
    convert->add_option("FILE", raw.convert.file, "The log; - is standard input")->required();
    convert
        ->add_option("--from", raw.convert_from,
                     "dslogs: printed logs of the MIT labs; etcd: the state trace of its raft; tlc: an error trace of "
                     "TLC (default: what it looks like)")
        ->type_name("FORMAT");
    convert->add_option("--out", raw.convert_out, "- is standard output (default: it is printed)")->type_name("OUT");
}

void add_lesson(CLI::App& app, RawOptions& raw) {
    CLI::App* lesson = app.add_subcommand("lesson", "Check, print or create lessons");
    lesson->require_subcommand(1);
    CLI::App* check = lesson->add_subcommand("check", "Report the mistakes of lessons");
    check->add_option("FILE", raw.lessons, "Lessons: files, or names of those that come with the program")->required();
    CLI::App* create = lesson->add_subcommand("new", "Create a small lesson to start from");
    create->add_option("FILE", raw.new_lesson, "A file that is not there yet; - is standard output")->required();
    CLI::App* print = lesson->add_subcommand("print", "Print its beats as text");
    print->add_option("LESSON", raw.lesson_print.lesson, "A file, or the name of one that comes with the program")
        ->required();
    print->add_flag("--html", raw.lesson_print.html, "As a web page with a picture for each beat");
    print->add_option("--lang", raw.lesson_print.language, "en, zh … (default: the lesson's first)")->type_name("LANG");
}

// --picture is hidden from the help: `dev` uses it on a machine without a display, and so do tests.
void add_window(CLI::App& app, RawOptions& raw) {
    app.add_option("FILE", raw.window_file,
                   "A scenario, lesson or events to open in the window; none: the walkthrough");
    app.add_option("--beat", raw.window_step, "Begin at this beat of the lesson, counted from 1")->type_name("N");
    app.add_option("--at", raw.window_at, "Begin paused at this moment of the scenario, in simulated ms")
        ->type_name("MS");
    app.add_option("--lang", raw.window_lang, "en, zh … (default: as it was last)")->type_name("LANG");
    app.add_option("--theme", raw.window_theme, "light or dark (default: as it was last)")->type_name("THEME");
    app.add_flag("--present", raw.window.present, "Presentation size: large text and nodes");
    app.add_option("--picture", raw.window_picture)->group("");
}

RunOptions run_options(const CLI::App& command, RawOptions& raw) {
    RunOptions& options = raw.run;
    if (command.count("--until") > 0) options.until = parse_time("--until", raw.run_until);
    if (command.count("--seed") > 0) options.seed = parse_unsigned("--seed", raw.run_seed);
    if (command.count("--state") > 0) options.state = raw.run_state;
    if (command.count("--events") > 0) options.events = raw.run_events;
    if (command.count("--shiviz") > 0) options.shiviz = raw.run_shiviz;
    return options;
}

void read_style_options(const CLI::App& command, const RawOptions& raw, PictureStyle& style) {
    if (command.count("--size") > 0) read_size(raw.style_size, style);
    if (command.count("--theme") > 0) style.dark = is_dark(raw.style_theme);
    if (command.count("--lang") > 0) style.language = raw.style_lang;
}

ShotOptions shot_options(const CLI::App& command, RawOptions& raw) {
    ShotOptions& options = raw.shot;
    if (command.count("--at") + command.count("--beat") != 1) {
        throw OptionError{"command line", "shot needs --at or --beat, expected exactly one of them"};
    }
    if (command.count("--at") > 0) options.at = parse_time("--at", raw.shot_at);
    if (command.count("--beat") > 0) options.step = parse_unsigned("--beat", raw.shot_step);
    check_picture_name("--out", options.out, true);
    read_style_options(command, raw, options.style);
    return options;
}

FilmOptions film_options(const CLI::App& command, RawOptions& raw) {
    FilmOptions& options = raw.film;
    if (command.count("--to") + command.count("--beats") != 1 ||
        (command.count("--from") > 0 && command.count("--to") == 0)) {
        throw OptionError{"command line", "film needs --to or --beats, expected exactly one of them"};
    }
    if (command.count("--from") > 0) options.from = parse_time("--from", raw.film_from);
    if (command.count("--to") > 0) options.to = parse_time("--to", raw.film_to);
    if (command.count("--beats") > 0) options.steps = parse_steps(raw.film_steps);
    if (!options.steps && options.to <= options.from) {
        throw OptionError{"--to", "is not after --from, expected a later moment"};
    }
    if (command.count("--speed") > 0) options.speed = parse_speed(raw.film_speed);
    check_film_name(options.out);
    read_style_options(command, raw, options.style);
    if (options.style.width % 2 != 0 || options.style.height % 2 != 0) {
        throw_invalid_value("--size", raw.style_size, "even numbers, which films need");
    }
    return options;
}

ExplainOptions explain_options(const CLI::App& command, RawOptions& raw) {
    ExplainOptions& options = raw.explain;
    options.at = parse_time("--at", raw.explain_at);
    if (command.count("--why-not") > 0) {
        const auto* found = std::ranges::find(why::kClaimNames, raw.explain_why_not);
        if (found == why::kClaimNames.end())
            throw_invalid_value("--why-not", raw.explain_why_not, "one of " + claim_names());
        options.why_not = static_cast<std::size_t>(found - why::kClaimNames.begin());
    }
    if (command.count("--node") > 0) options.node = parse_node("--node", raw.explain_node);
    if (command.count("--candidate") > 0) options.candidate = parse_node("--candidate", raw.explain_candidate);
    if (command.count("--entry") > 0) options.entry = parse_unsigned("--entry", raw.explain_entry);
    if (command.count("--client") > 0) {
        options.client = static_cast<raft::ClientId>(
            std::min<std::uint64_t>(parse_unsigned("--client", raw.explain_client), sim::kMaxClientId + 1));
    }
    if (command.count("--message") > 0) options.message = parse_unsigned("--message", raw.explain_message);
    if (command.count("--lang") > 0) options.language = raw.explain_lang;
    return options;
}

ConvertOptions convert_options(const CLI::App& command, RawOptions& raw) {
    ConvertOptions& options = raw.convert;
    if (command.count("--from") > 0) {
        const auto* found = std::ranges::find(file::kForeignLogNames, raw.convert_from);
        if (found == file::kForeignLogNames.end())
            throw_invalid_value("--from", raw.convert_from, "dslogs, etcd or tlc");
        options.from = static_cast<file::ForeignLog>(found - file::kForeignLogNames.begin());
    }
    if (command.count("--out") > 0) options.out = raw.convert_out;
    return options;
}

int lesson_command(const CLI::App& command, RawOptions& raw) {
    if (command.got_subcommand("check")) return check_lessons(raw.lessons);
    if (command.got_subcommand("new")) return new_lesson(raw.new_lesson);
    return print_lesson(raw.lesson_print);
}

CheckOptions check_options(const CLI::App& command, RawOptions& raw) {
    CheckOptions& options = raw.check;
    for (const char* option : {"--seed", "--schedules", "--off", "--out"}) {
        if (command.count(option) == 0 || options.files.empty()) continue;
        throw OptionError{option, "cannot be combined with FILE, expected one of the two"};
    }
    if (command.count("--schedules") > 0) options.schedules = parse_unsigned("--schedules", raw.check_schedules);
    if (command.count("--seed") > 0) options.seed = parse_unsigned("--seed", raw.check_seed);
    if (command.count("--out") > 0) options.out = raw.check_out;
    for (const std::string& id : raw.check_off) {
        const auto rule = raft::find_rule(id);
        if (!rule || !raft::can_be_disabled(*rule))
            throw_invalid_value("--off", id, "a rule's id such as commit_only_current_term");
        options.disabled_rules.insert(*rule);
    }
    return options;
}

StartupRequest window_request(const CLI::App& app, RawOptions& raw) {
    StartupRequest request{.present = raw.window.present};
    if (app.count("FILE") > 0) request.file = raw.window_file;
    if (app.count("--beat") > 0) request.step = parse_unsigned("--beat", raw.window_step);
    if (app.count("--at") > 0 && app.count("FILE") == 0)
        throw OptionError{"--at", "is without FILE, expected a scenario"};
    if (app.count("--lang") > 0) request.language = raw.window_lang;
    if (app.count("--theme") > 0) request.dark = is_dark(raw.window_theme);
    if (app.count("--picture") > 0) {
        check_picture_name("--picture", raw.window_picture, false);
        request.picture = raw.window_picture;
    }
    if (app.count("--at") > 0) request.at = parse_time("--at", raw.window_at);
    return request;
}

std::string icon_file() {
    constexpr float kSize = 256;
    const std::array scenes{render::icon(render::light_theme(), kSize)};
    return render::to_svg(scenes, scenes[0].area, render::kNone);
}

std::variant<int, StartupRequest> dispatch(const CLI::App& app, RawOptions& raw, const PngPainter& paint_png,
                                           const FilmWriterFactory& start_film) {
    if (app.got_subcommand("run")) return run(run_options(*app.get_subcommand("run"), raw));
    if (app.got_subcommand("shot")) return shot(shot_options(*app.get_subcommand("shot"), raw), paint_png);
    if (app.got_subcommand("film")) return film(film_options(*app.get_subcommand("film"), raw), start_film);
    if (app.got_subcommand("explain")) return explain_run(explain_options(*app.get_subcommand("explain"), raw));
    if (app.got_subcommand("check")) return check_properties(check_options(*app.get_subcommand("check"), raw));
    if (app.got_subcommand("convert")) return convert_log(convert_options(*app.get_subcommand("convert"), raw));
    if (app.got_subcommand("lesson")) return lesson_command(*app.get_subcommand("lesson"), raw);
    if (app.count("--man") > 0) return print(man_page(app), kExitSuccess);
    if (app.count("--icon") > 0) return print(icon_file(), kExitSuccess);
    return window_request(app, raw);
}

// If a standard descriptor is closed, the next file that the program opens would get its number and receive the output.
// Opening /dev/null on it prevents that.
void reserve_standard_descriptors() {
    for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        // Opened in the wrong direction, so that using it is still an error.
        if (::fcntl(fd, F_GETFD) < 0) ::open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY);
    }
}

} // namespace

std::variant<int, StartupRequest> command_line(int argc, const char* const* argv, const PngPainter& paint_png,
                                               const FilmWriterFactory& start_film) {
    reserve_standard_descriptors();
    // With these signals ignored, a closed pipe and a file size limit become ordinary write errors, which the program
    // reports.
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);

    RawOptions raw;
    CLI::App app("Watch and break a live Raft cluster.", "raftarium");
    app.set_help_flag("-h,--help", "Print this help and exit");
    app.set_version_flag("--version", "raftarium " RAFTARIUM_VERSION, "Print the version and exit");
    app.require_subcommand(0, 1);
    app.footer(
        "Exit code 0: success. 1: a safety property of Raft was violated, a check\n"
        "failed, or a recording plays differently than before. 2: bad usage or bad\n"
        "input; one line says where.");
    // For packaging: the manual page and the icon.
    app.add_flag("--man")->group("");
    app.add_flag("--icon")->group("");
    add_window(app, raw);
    add_run(app, raw);
    add_shot(app, raw);
    add_film(app, raw);
    add_explain(app, raw);
    add_check(app, raw);
    add_convert(app, raw);
    add_lesson(app, raw);
    try {
        app.parse(argc, argv);
        return dispatch(app, raw, paint_png, start_film);
    } catch (const CLI::CallForHelp&) {
        return print(app.help(), kExitSuccess);
    } catch (const CLI::CallForVersion& version) {
        return print(std::string(version.what()) + '\n', kExitSuccess);
    } catch (const CLI::ParseError& error) {
        return report_bad_usage("command line", error.what());
    } catch (const OptionError& error) {
        return report_bad_usage(error.option, error.message);
    }
}

} // namespace app
