// `raftarium convert`: converts logs of other programs to the format of docs/events.md.
#include <algorithm>

#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/io/file_system.h"
#include "raft/file/import/foreign_log.h"
#include "raft/file/import/trace_json.h"

namespace app {
namespace {

struct ConvertOptions {
    std::string file;
    std::optional<file::ForeignLog> from; // default: detected from the content
    std::optional<std::string> out;       // default: standard output
};

file::ForeignLog as_log_format(const Argument& argument) {
    const auto* found = std::ranges::find(file::kForeignLogNames, argument.text);
    if (found == file::kForeignLogNames.end()) argument.reject("dslogs, etcd or tlc");
    return static_cast<file::ForeignLog>(found - file::kForeignLogNames.begin());
}

int convert_log(const ConvertOptions& options) {
    const auto text = read_whole_file(options.file);
    if (const auto* problem = std::get_if<FileProblem>(&text)) {
        return report_bad_input(options.file, "reading", problem->message);
    }
    const std::string& log = std::get<std::string>(text);
    const auto kind = options.from ? options.from : file::detect_log_format(log);
    if (!kind) {
        return report_bad_input(
            options.file, "line 1",
            "begins no log that is known, expected one of dslogs, etcd or tlc: see docs/your-raft.md");
    }
    const file::ConversionResult converted = file::convert(*kind, log);
    const auto* problem = std::get_if<file::Problem>(&converted);
    // Check that the result can be loaded.
    std::variant<file::Scenario, file::Problem> opened;
    if (problem == nullptr) {
        opened = file::read_trace(std::get<std::string>(converted));
        problem = std::get_if<file::Problem>(&opened);
    }
    if (problem != nullptr) return report_bad_input(options.file, *problem);

    const std::string& events = std::get<std::string>(converted);
    return write_output(options.out.value_or("-"), events, kExitSuccess);
}

} // namespace

void add_convert(Subcommand& program) {
    Subcommand& command = program.add_subcommand("convert", "Convert the log of another program into events");
    auto& options = command.make_options<ConvertOptions>();
    command.parser().add_option("FILE", options.file, "The log; - is standard input")->required();
    command.option("--from", "FORMAT",
                   "dslogs: printed logs of the MIT labs; etcd: the state trace of its raft; tlc: an error trace of "
                   "TLC (default: what it looks like)",
                   options.from, as_log_format);
    command.option("--out", "OUT", "- is standard output (default: it is printed)", options.out);
    command.set_handler([&](const MediaBackend&) { return convert_log(options); });
}

} // namespace app
