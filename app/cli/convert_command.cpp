// `raftarium convert`: converts logs of other programs to the format of docs/events.md.
#include <algorithm>
#include <string>
#include <vector>

#include "app/cli/command_outputs.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/play/files/open_document.h"
#include "app/system/file_system.h"
#include "app/system/os/system.h"
#include "raft/file/import/foreign_log.h"
#include "raft/file/import/trace_files.h"
#include "raft/file/import/trace_json.h"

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

// Reads only a regular file, because a pipe cannot be read a second time.
bool is_trace_file(const std::string& path) {
    if (path == "-" || os::status_of(path).value_or(os::FileStatus{}).kind != os::FileStatus::Kind::Regular)
        return false;
    const auto text = read_text_file(path);
    return std::holds_alternative<std::string>(text) && file::starts_trace(std::get<std::string>(text));
}

void guard_output(const ConvertOptions& options, const OutputFormat& format) {
    guard_outputs(
        {.inputs = options.files,
         .outputs = {{.option = "--out", .path = options.out.value_or(""), .format = format, .can_be_input = true}},
         .force = options.force});
}

int convert_log(const ConvertOptions& options) {
    guard_output(options, {"a trace", file::starts_trace});
    show_reading(options.files.front());
    const auto imported = import_paths(options.files, options.from);
    if (const auto* failure = std::get_if<file::TraceFileProblem>(&imported))
        return report_bad_input(failure->file, failure->problem);
    const file::Conversion& conversion = std::get<file::ImportedRun>(imported).conversion;
    // In `--out traces/*.jsonl`, the output is one process's trace. Its format does not tell it from an earlier output.
    if (options.out && is_trace_file(options.files.front())) {
        const auto is_same = [&](std::string_view bytes) { return bytes == conversion.events; };
        guard_output(options, {"the trace that these files give", is_same, conversion.events.size() + 1});
    }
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
