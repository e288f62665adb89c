#include "app/cli/man_page.h"

#include <fmt/format.h>

#include <string_view>
#include <vector>

namespace app {
namespace {

// Escapes the characters with a meaning in man(7): hyphens stay searchable, and no line is read as a command.
std::string escape(std::string_view text) {
    std::string out;
    for (const char c : text) {
        if (c == '\\') {
            out += "\\e";
        } else if (c == '-') {
            out += "\\-";
        } else {
            out += c;
        }
    }
    const bool looks_like_command = !out.empty() && (out.front() == '.' || out.front() == '\'');
    return looks_like_command ? "\\&" + out : out;
}

// The options that --help shows: hidden ones have no group. --help itself is listed only once, not for each command.
std::vector<const CLI::Option*> visible_options(const CLI::App& command) {
    return command.get_options([&](const CLI::Option* option) {
        const bool repeated_help = command.get_parent() != nullptr && option == command.get_help_ptr();
        return !option->get_group().empty() && !repeated_help;
    });
}

std::vector<const CLI::App*> visible_commands(const CLI::App& app) {
    return app.get_subcommands([](const CLI::App* command) { return !command->get_group().empty(); });
}

std::string option_name(const CLI::Option& option) {
    if (option.get_positional()) return option.get_name(true);
    const std::string names = option.get_name(false, true);
    return option.get_type_size() > 0 ? names + ' ' + option.get_type_name() : names;
}

std::string options_of(const CLI::App& command) {
    std::string text;
    for (const CLI::Option* option : visible_options(command)) {
        text += fmt::format(".TP\n.B {}\n{}\n", escape(option_name(*option)), escape(option->get_description()));
    }
    return text;
}

// The footer of a command's help has a line for each exit code.
std::string exit_codes_of(const CLI::App& command) {
    std::string text = ".PP\n";
    for (const char c : escape(command.get_footer())) {
        text += c;
        if (c == '\n') text += ".br\n";
    }
    return text + '\n';
}

std::string commands_of(const CLI::App& app, const std::string& prefix) {
    std::string text;
    for (const CLI::App* command : visible_commands(app)) {
        const std::string name = prefix + command->get_name();
        text += fmt::format(".SS {}\n{}\n{}", escape(name), escape(command->get_description()), options_of(*command));
        text += exit_codes_of(*command) + commands_of(*command, name + ' ');
    }
    return text;
}

} // namespace

std::string man_page(const CLI::App& app) {
    const std::string& name = app.get_name();
    std::string description = app.get_description();
    if (description.ends_with('.')) description.pop_back(); // the NAME section has no full stop
    std::string text = fmt::format(".TH RAFTARIUM 1 \"\" \"raftarium {}\" \"User Commands\"\n.SH NAME\n{} \\- {}\n",
                                   RAFTARIUM_VERSION, escape(name), escape(description));
    text += ".SH SYNOPSIS\n.B " + escape(name) + "\n[\\fIOPTIONS\\fR] [\\fIFILE\\fR]\n";
    for (const CLI::App* command : visible_commands(app)) {
        text += ".br\n.B " + escape(name + ' ' + command->get_name()) + "\n\\fI...\\fR\n";
    }
    text += ".SH OPTIONS\n" + options_of(app) + exit_codes_of(app);
    return text + ".SH COMMANDS\n" + commands_of(app, "");
}

} // namespace app
