#include "app/cli/command_outputs.h"

#include <utility>

#include "app/framework/lesson_library.h"
#include "app/framework/user_json.h"
#include "app/system/file_system.h"
#include "raft/file/scenario/scenario.h"

namespace app {

CLI::Option* add_force_option(Subcommand& command, bool& force) {
    return command.parser().add_flag("--force", force,
                                     "Also replace a file that is no earlier output, but never an input");
}

void guard_outputs(const OutputPlan& plan) {
    if (const std::optional<OutputRefusal> refusal = find_output_refusal(plan)) throw OutputRefusal(*refusal);
}

std::vector<std::string> files_of_argument(const std::string& argument) {
    std::vector<std::string> files{argument, lesson_path(argument)};
    for (const std::filesystem::path& neighbour : translations_of(files.back())) {
        // An earlier output such as "week.marks.json" is only named like a translation.
        if (read_user_file(neighbour).value_or("").find("\"language\"") != std::string::npos)
            files.push_back(neighbour.string());
    }
    return files;
}

OutputFormat scenario_format() {
    const auto matches = [](std::string_view bytes) {
        return std::holds_alternative<file::Scenario>(file::read_scenario(bytes));
    };
    return {"a scenario", matches, kMaxFileSize};
}

OutputFormat picture_format(std::string_view path) {
    return has_extension(path, ".png") ? png_format() : svg_format();
}

OutputFormat unchanged_format(const std::string& name, const std::string& text) {
    return {"an unchanged copy of " + name, [text](std::string_view bytes) { return bytes == text; }, text.size() + 1};
}

OutputFormat json_format(std::string name, std::string beginning) {
    return {std::move(name), [beginning = std::move(beginning)](std::string_view bytes) {
                std::string text(bytes);
                std::erase_if(text, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
                return text.starts_with(beginning);
            }};
}

OutputFormat html_format(std::string name, std::string marker) {
    return {std::move(name), [marker = std::move(marker)](std::string_view bytes) {
                return bytes.starts_with("<!doctype html>") && bytes.find(marker) != std::string_view::npos;
            }};
}

} // namespace app
