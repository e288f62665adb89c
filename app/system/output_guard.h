// Decides whether a command may write its outputs, so that none of them destroys something else.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace app {

// Recognizes an earlier output by its content. A file's name proves nothing: a scenario, a lesson and a table of marks
// may all end in .json.
struct OutputFormat {
    std::string name; // for messages, such as "a trace"
    std::function<bool(std::string_view bytes)> matches;
    std::size_t bytes_needed = std::size_t{1} << 16U; // `matches` gets only the beginning of a longer file
};

OutputFormat png_format();
OutputFormat svg_format();

// The files that an output puts into a folder, or into a zip file if names_zip_file() says so.
struct OutputMembers {
    // Gets a name in lower case, and returns whether this kind of output can have such a file.
    std::function<bool(const std::string& name)> is_own_name;
    std::string extension; // of the files that are written this time
};

struct PlannedOutput {
    std::string option;  // for messages, such as "--out"
    std::string path;    // empty if the output is not asked for; "-" is standard output
    OutputFormat format; // with `members`, that of each member; its name is then a plural
    std::optional<OutputMembers> members = {};
    // The command also reads this format, so a file in an input folder is an input even if it looks like an output.
    bool can_be_input = false;
};

struct OutputPlan {
    std::vector<std::string> inputs = {}; // files and folders; "-" is standard input
    bool reads_subfolders = false;
    std::vector<PlannedOutput> outputs = {};
    bool force = false; // allows replacing anything but an input or another output
};

struct OutputRefusal {
    std::string path;
    std::string message; // "what is wrong, what was expected"
    bool can_be_forced = false;
};

// Call it before any work. It changes no file, and opens no pipe or device. It refuses an output that
// - is an input, lies among the inputs in an input folder, or is another output, under any of its names;
// - would replace a file of another format, or anything in a folder or zip file that holds more than such output;
// - cannot be written.
std::optional<OutputRefusal> find_output_refusal(const OutputPlan& plan);

bool names_zip_file(std::string_view path);

} // namespace app
