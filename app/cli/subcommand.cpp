#include "app/cli/subcommand.h"

#include <algorithm>

#include "raft/core/join.h"
#include "raft/file/text/numbers.h"

namespace app {

void Argument::reject(std::string_view expected) const {
    throw OptionError{std::string(option),
                      '"' + std::string(text) + "\" is not understood, expected " + std::string(expected)};
}

std::string as_text(const Argument& argument) {
    return std::string(argument.text);
}

std::uint64_t as_unsigned(const Argument& argument) {
    std::uint64_t number = 0;
    if (!parse_number(argument.text, number)) argument.reject("an integer from 0 to 18446744073709551615");
    return number;
}

sim::Time as_time(const Argument& argument) {
    const auto parsed = file::parse_milliseconds(argument.text);
    const auto* time = std::get_if<sim::Time>(&parsed);
    if (time == nullptr || *time < 0 || *time > sim::kLatest) {
        argument.reject("ms from 0 to " + file::write_milliseconds(sim::kLatest) + " with at most three decimals");
    }
    return *time;
}

bool as_dark_theme(const Argument& argument) {
    if (argument.text != "light" && argument.text != "dark") argument.reject("light or dark");
    return argument.text == "dark";
}

bool has_extension(std::string_view name, std::string_view extension) {
    const auto to_lower_case = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
    return name.size() >= extension.size() &&
           std::ranges::equal(name.substr(name.size() - extension.size()), extension, {}, to_lower_case);
}

std::string exit_codes_help(std::vector<ExitCode> codes) {
    codes.push_back({kExitBadInput, "bad usage, bad input, or a failed output; one line says which"});
    std::ranges::sort(codes, {}, &ExitCode::code);
    return raft::join(codes, "\n", [](const ExitCode& exit_code) {
        return "Exit code " + std::to_string(exit_code.code) + ": " + std::string(exit_code.meaning) + '.';
    });
}

Subcommand& Subcommand::add_subcommand(const std::string& name, const std::string& description,
                                       std::vector<ExitCode> exit_codes) {
    CLI::App* parser = parser_.add_subcommand(name, description);
    parser->footer(exit_codes_help(std::move(exit_codes)));
    return subcommands_.emplace_back(*parser);
}

CLI::Option* Subcommand::add_option(const std::string& name, const std::string& help,
                                    std::function<void(const Argument&)> store) {
    values_.push_back({.name = name, .text = {}, .store = std::move(store)});
    return parser_.add_option(name, values_.back().text, help);
}

Subcommand& Subcommand::selected() {
    for (Subcommand& subcommand : subcommands_) {
        if (subcommand.parser_.parsed()) return subcommand.selected();
    }
    return *this;
}

void Subcommand::parse_values() const {
    for (const ValueOption& value : values_) {
        if (has(value.name)) value.store({value.name, value.text});
    }
}

int Subcommand::run(const MediaBackend& media) const {
    parse_values();
    return handler_(media);
}

} // namespace app
