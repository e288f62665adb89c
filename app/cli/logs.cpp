// `raftarium logs`: answers the questions that exams ask about logs.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/io/exit_code.h"
#include "app/text/practice_text.h"
#include "raft/file/text/json_writer.h"
#include "render/format.h"

namespace app {
namespace {

struct LogsOptions {
    std::vector<std::string> logs;
    bool json = false;
    std::string out;
    std::string language = "en";
};

std::string json_of(const practice::Logs& logs, const practice::Possibility& possibility) {
    file::Json electable = file::Json::object();
    for (raft::NodeId node = 0; node < logs.size(); ++node) {
        const raft::NodeSet voters = practice::voters_of(logs, node);
        if (!practice::is_majority(logs, voters)) continue;
        for (const char name : raft::names_of(voters))
            electable[render::node_name(node)].push_back(std::string(1, name));
    }
    const std::optional<bool> is_possible = possibility.is_possible();
    return file::one_line(
               {{"possible", is_possible ? file::Json(*is_possible) : file::Json()},
                {"electable", electable},
                {"safe", possibility.obstacle ? file::Json() : file::Json(practice::safe_entry_count(logs))}}) +
           '\n';
}

std::string report_of(const practice::Logs& logs, const practice::Possibility& possibility,
                      const render::Catalog& catalog) {
    const practice::Caveats caveats = practice::caveats_of(logs, possibility);
    std::string report = assumptions_text(logs, catalog) + '\n';
    const auto add = [&](std::string_view question_key, const std::string& answer) {
        report += '\n' + std::string(catalog.get(question_key)) + '\n' + answer + '\n';
    };
    add("quiz.kind_possible", catalog.fill("story.sentence", {{"what", possibility_verdict(possibility, catalog)}}) +
                                  std::string(catalog.get("safety.then")) +
                                  possibility_reason(possibility, caveats, logs, catalog));
    add("quiz.kind_electable", electable_text(logs, catalog));
    // A loss continues the run above, whose terms may be higher than those in the logs.
    if (!possibility.obstacle)
        add("quiz.kind_safe", safe_text(possibility.run ? possibility.run->logs : logs, caveats, catalog));
    return lesson::strip_markup(report);
}

int answer(const LogsOptions& options) {
    const auto languages = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const render::Catalog& catalog = std::get<Languages>(languages).get(options.language).catalog;
    std::string text;
    for (const std::string& log : options.logs)
        text += (log.find_first_not_of(' ') == std::string::npos ? "-" : log) + '\n';
    const auto parsed = practice::parse_logs(text);
    if (const auto* problem = std::get_if<practice::LogsProblem>(&parsed))
        return report_bad_input("LOG", "reading", logs_problem_text(*problem, catalog));

    const auto& logs = std::get<practice::Logs>(parsed);
    const practice::Possibility possibility = practice::possibility_of(logs);
    if (possibility.run && !options.out.empty()) {
        const int code = write_output(options.out, file::write_scenario(possibility.run->scenario), kExitSuccess);
        if (code != kExitSuccess || options.out == "-") return code;
    }
    return print(options.json ? json_of(logs, possibility) : report_of(logs, possibility, catalog), kExitSuccess);
}

} // namespace

void add_logs(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("logs", "Say whether logs can occur, who can be elected, and what is safe");
    auto& options = command.make_options<LogsOptions>();
    command.parser()
        .add_option("LOG", options.logs,
                    R"(The terms of each node's entries, such as "1 1 4"; "1 1 4 @5" adds its current term)")
        ->required();
    command.parser().add_flag("--json", options.json, "Print the answers as JSON");
    command.option("--out", "OUT", "If the logs can occur, write a run that produces them as a scenario", options.out);
    command.option("--lang", "LANG", "en, zh … (default: en)", options.language);
    command.set_handler([&](const MediaBackend&) { return answer(options); });
}

} // namespace app
