// The framework for subcommands: declaring their options, parsing the values, and running their handlers.
#pragma once

#include <CLI/CLI.hpp>
#include <array>
#include <charconv>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/cli/command_line.h"
#include "app/system/exit_code.h"
#include "app/system/media_writer.h"
#include "raft/sim/time.h"

namespace app {

// Thrown for bad usage. The command line reports it in one line.
struct OptionError {
    std::string option;
    std::string message;
};

// The value of an option as it was typed.
struct Argument {
    std::string_view option;
    std::string_view text;

    // Throws an OptionError.
    [[noreturn]] void reject(std::string_view expected) const;
};

// Parsers for option values. They reject an argument that they do not understand.
std::string as_text(const Argument& argument);
std::uint64_t as_unsigned(const Argument& argument);
sim::Time as_time(const Argument& argument); // from milliseconds
bool as_dark_theme(const Argument& argument);

// Parses the entire text as a number. Returns false if it is not one.
template <class Number>
bool parse_number(std::string_view text, Number& number) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size();
}

template <class Number, std::uint64_t Min, std::uint64_t Max>
Number as_number(const Argument& argument) {
    std::uint64_t number = 0;
    if (!parse_number(argument.text, number) || number < Min || number > Max)
        argument.reject("a whole number from " + std::to_string(Min) + " to " + std::to_string(Max));
    return static_cast<Number>(number);
}

// Returns whether a file name ends in this lower-case extension, in any letter case.
bool has_extension(std::string_view name, std::string_view extension);

// What subcommands need from the platform.
struct MediaBackend {
    PngPainter paint_png;
    FilmWriterFactory start_film;
    FindEntryLister list_find_entries;
};

// What an exit code means for one command. The meaning is a clause that fits into one line of the help.
struct ExitCode {
    int code = kExitSuccess;
    std::string_view meaning;
};

// Returns a line for each of the codes and for kExitBadInput, which every command has.
std::string exit_codes_help(std::vector<ExitCode> codes);

// The program's command line, or one of its subcommands.
class Subcommand {
  public:
    // Returns the exit code.
    using Handler = std::function<int(const MediaBackend&)>;

    explicit Subcommand(CLI::App& parser) : parser_(parser) {}

    CLI::App& parser() { return parser_; }
    Subcommand& add_subcommand(const std::string& name, const std::string& description,
                               std::vector<ExitCode> exit_codes);

    // Creates the struct that receives the values of the options. It lives as long as the subcommand.
    template <class Options>
    Options& make_options() {
        auto options = std::make_shared<Options>();
        options_ = options;
        return *options;
    }

    // Declares an option with a value. If it is given, `target` receives `parse(argument)` before the handler runs.
    template <class Target, class Parse = decltype(&as_text)>
    CLI::Option* option(const std::string& name, const std::string& value_name, const std::string& help, Target& target,
                        Parse parse = as_text) {
        return add_option(name, help, [&target, parse](const Argument& argument) { target = parse(argument); })
            ->type_name(value_name);
    }

    void set_handler(Handler handler) { handler_ = std::move(handler); }

    // Returns whether the option was given.
    bool has(const std::string& name) const { return parser_.count(name) > 0; }
    // Returns the innermost subcommand that the parsed command line names, or this one if it names none.
    Subcommand& selected();
    // Parses the given values into their targets. This is not left to CLI11, which would reject a bad value before it
    // handles --help, and with its own message.
    void parse_values() const;
    // Parses the values and calls the handler. Returns the exit code.
    int run(const MediaBackend& media) const;

  private:
    struct ValueOption {
        std::string name;
        std::string text;
        std::function<void(const Argument&)> store;
    };

    CLI::Option* add_option(const std::string& name, const std::string& help,
                            std::function<void(const Argument&)> store);

    CLI::App& parser_;
    std::shared_ptr<void> options_;
    Handler handler_;
    // These are std::lists because CLI11 and the handlers keep references to the elements.
    std::list<ValueOption> values_;
    std::list<Subcommand> subcommands_;
};

// Each of these is defined in its subcommand's source file, such as run_command.cpp.
void add_run(Subcommand& program);
void add_shot(Subcommand& program);
void add_steps(Subcommand& program);
void add_film(Subcommand& program);
void add_explain(Subcommand& program);
void add_check(Subcommand& program);
void add_explore(Subcommand& program);
void add_code(Subcommand& program);
void add_find(Subcommand& program);
void add_lab(Subcommand& program);
void add_convert(Subcommand& program);
void add_lesson(Subcommand& program);
void add_logs(Subcommand& program);
void add_mark(Subcommand& program);
void add_worksheet(Subcommand& program);
void add_page(Subcommand& program);
// In the order of --help.
inline constexpr std::array kSubcommands{add_run,     add_shot, add_steps,     add_film, add_explain, add_check,
                                         add_explore, add_code, add_find,      add_lab,  add_convert, add_lesson,
                                         add_logs,    add_mark, add_worksheet, add_page};

} // namespace app
