// `raftarium convert`: converts logs of other programs to the format of docs/events.md.
#include <algorithm>
#include <string>
#include <vector>

#include "app/cli/command_outputs.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/play/files/open_document.h"
#include "raft/file/import/foreign_log.h"
#include "raft/file/import/trace_files.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/text/splitter.h"

namespace app {
namespace {

struct ConvertOptions {
    std::vector<std::string> files;
    std::optional<file::ForeignLog> from; // default: detected from the content
    std::optional<std::string> out;       // default: standard output
    bool force = false;
};

file::ForeignLog as_log_format(const Argument& argument) {
    const auto* found = std::ranges::find(file::kForeignLogNames, argument.text);
    if (found == file::kForeignLogNames.end()) argument.reject("dslogs, etcd or tlc");
    return static_cast<file::ForeignLog>(found - file::kForeignLogNames.begin());
}

int convert_log(const ConvertOptions& options) {
    const OutputFormat trace{"a trace",
                             [](std::string_view bytes) { return file::starts_trace(file::first_event(bytes)); }};
    guard_outputs(
        {.inputs = options.files,
         .outputs = {{.option = "--out", .path = options.out.value_or(""), .format = trace, .can_be_input = true}},
         .force = options.force});
    show_reading(options.files.front());
    const auto imported = import_paths(options.files, options.from);
    if (const auto* failure = std::get_if<file::TraceFileProblem>(&imported))
        return report_bad_input(failure->file, failure->problem);
    const file::Conversion& conversion = std::get<file::ImportedRun>(imported).conversion;
    const int code = write_output(options.out.value_or("-"), conversion.events, kExitSuccess);
    if (code == kExitSuccess)
        report_notes(options.files.size() == 1 ? options.files.front() : "convert", conversion.notes);
    return code;
}

} // namespace

void add_convert(Subcommand& program) {
    Subcommand& command = program.add_subcommand("convert", "Convert another program's log into a trace",
                                                 {{kExitSuccess, "the trace was written"}});
    auto& options = command.make_options<ConvertOptions>();
    command.parser()
        .add_option("FILE", options.files,
                    "A log, or several files or a folder from one run, which are merged by time; - is standard input")
        ->required();
    command.option("--from", "FORMAT",
                   "dslogs: printed logs of the MIT labs; etcd: server logs, or the state trace of its raft; "
                   "tlc: a TLC error trace (default: detected from the content)",
                   options.from, as_log_format);
    command.option("--out", "OUT", "- is standard output (default: standard output)", options.out);
    add_force_option(command, options.force);
    command.set_handler([&](const MediaBackend&) { return convert_log(options); });
}

} // namespace app
