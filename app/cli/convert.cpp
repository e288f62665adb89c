#include "app/cli/convert.h"

#include "app/cli/command_line.h"
#include "app/cli/report.h"
#include "app/io/file_system.h"
#include "raft/file/import/trace_json.h"

namespace app {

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

} // namespace app
