#include "app/system/output_guard.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>
#include <variant>

#include "app/system/file_system.h"
#include "app/system/os/atomic_file.h"
#include "app/system/zip.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

using FileKind = os::FileStatus::Kind;

// --- What is there already ---

// File managers create these by themselves.
bool is_hidden_file(const std::string& name) {
    return name.starts_with('.') || name == "Thumbs.db" || name == "desktop.ini";
}

std::vector<std::string> visible_names_in(const std::string& folder) {
    std::vector<std::string> names = os::list_folder(folder).value_or(std::vector<std::string>());
    std::erase_if(names, is_hidden_file);
    std::ranges::sort(names);
    return names;
}

// Requires a regular file, because reading a pipe would take its contents.
bool file_has_format(const std::string& path, const OutputFormat& format) {
    const os::File file = os::File::open_for_reading(path);
    if (!file.is_open()) return false;
    std::string bytes;
    std::string chunk(std::size_t{1} << 16U, '\0');
    while (bytes.size() < format.bytes_needed) {
        const std::size_t count = file.read(chunk).value_or(0);
        if (count == 0) break;
        bytes.append(chunk, 0, count);
    }
    return format.matches(bytes);
}

// Returns why the zip file is not an earlier output, or nullopt if it is one.
std::optional<std::string> foreign_content_of_zip(const PlannedOutput& output) {
    const auto is_empty = [](std::string_view bytes) { return bytes.starts_with("PK\5\6"); };
    if (file_has_format(output.path, {"", is_empty})) return std::nullopt;
    constexpr std::size_t kMaxEntries = 100'000;
    ZipReader archive({.file = os::File::open_for_reading(output.path)});
    archive.list_entries(kMaxEntries).finish();
    if (archive.is_damaged() || archive.entries().size() > kMaxEntries)
        return "already exists and is not a zip file of " + output.format.name;
    for (const ZipReader::Entry& entry : archive.entries()) {
        const bool may_be_own = entry.size <= kMaxFileSize && entry.name.find('/') == std::string::npos &&
                                output.members->is_own_name(file::normalize_name(entry.name));
        if (!may_be_own || !output.format.matches(archive.read(entry).finish().value_or("")))
            return "holds more than " + output.format.name + " (" + file::printable(entry.name) + ')';
    }
    return std::nullopt;
}

// What the output would find at its path.
struct ExistingOutput {
    std::vector<std::string> replaced_paths = {};
    std::optional<std::string> foreign_content = {}; // says why it is not an earlier output
};

ExistingOutput inspect_output_folder(const PlannedOutput& output, const OutputPlan& plan) {
    ExistingOutput existing;
    for (const std::string& name : visible_names_in(output.path)) {
        const std::string path = (std::filesystem::path(output.path) / name).string();
        // The command may write its other outputs into this folder too.
        const auto is_this_file = [&](const PlannedOutput& other) { return os::same_file(other.path, path); };
        if (std::ranges::any_of(plan.outputs, is_this_file)) continue;
        const std::string lower_case = file::normalize_name(name);
        const bool has_own_name = output.members->is_own_name(lower_case);
        if (has_own_name && lower_case.ends_with(output.members->extension)) existing.replaced_paths.push_back(path);
        if (existing.foreign_content) continue;
        const bool is_regular = os::status_of(path).value_or(os::FileStatus{}).kind == FileKind::Regular;
        if (!has_own_name || !is_regular || !file_has_format(path, output.format))
            existing.foreign_content = "holds more than " + output.format.name + " (" + file::printable(name) + ')';
    }
    return existing;
}

ExistingOutput inspect_output_file(const PlannedOutput& output) {
    ExistingOutput existing{.replaced_paths = {output.path}};
    if (output.members) {
        existing.foreign_content = foreign_content_of_zip(output);
    } else if (!file_has_format(output.path, output.format)) {
        existing.foreign_content = "already exists and is not " + output.format.name;
    }
    return existing;
}

// --- Inputs ---

// Files are compared by their identity, so that no link or spelling of a path hides one.
using FileIdentities = std::set<std::pair<std::uint64_t, std::uint64_t>>;

FileIdentities identities_of(const std::vector<std::string>& paths) {
    FileIdentities identities;
    for (const std::string& path : paths) {
        const auto status = path == "-" ? os::File::open_for_reading(path).status() : os::status_of(path);
        if (status && status->kind != FileKind::Other) identities.emplace(status->device, status->inode);
    }
    return identities;
}

bool folder_contains(const std::string& folder, bool with_subfolders, const FileIdentities& files) {
    FileIdentities visited; // links may form a cycle
    std::vector<std::string> pending{folder};
    while (!pending.empty()) {
        const std::filesystem::path current = pending.back();
        pending.pop_back();
        for (const std::string& name : visible_names_in(current.string())) {
            const std::string path = (current / name).string();
            const std::optional<os::FileStatus> status = os::status_of(path);
            if (!status) continue;
            const bool is_folder = status->kind == FileKind::Directory;
            if (is_folder && !with_subfolders) continue;
            if (files.contains({status->device, status->inode})) return true;
            if (is_folder && visited.emplace(status->device, status->inode).second) pending.push_back(path);
        }
    }
    return false;
}

std::optional<OutputRefusal> refusal_for_inputs(const PlannedOutput& output, const ExistingOutput& existing,
                                                const OutputPlan& plan) {
    std::vector<std::string> touched = existing.replaced_paths;
    touched.push_back(output.path);
    const FileIdentities inputs = identities_of(plan.inputs);
    const FileIdentities files = identities_of(touched);
    if (std::ranges::any_of(files, [&](const auto& identity) { return inputs.contains(identity); }))
        return OutputRefusal{output.path, "would replace an input, expected another name"};
    // An earlier output may lie beside the inputs.
    if (!existing.foreign_content && !output.can_be_input) return std::nullopt;
    for (const std::string& input : plan.inputs) {
        const bool is_folder =
            input != "-" && os::status_of(input).value_or(os::FileStatus{}).kind == FileKind::Directory;
        if (is_folder && folder_contains(input, plan.reads_subfolders, files)) {
            return OutputRefusal{output.path,
                                 "would replace an input in the folder " + input + ", expected another name"};
        }
    }
    return std::nullopt;
}

// --- The decision ---

bool is_folder_output(const PlannedOutput& output) {
    return output.members && !output.path.empty() && !names_zip_file(output.path);
}

std::optional<OutputRefusal> refusal_to_replace(const PlannedOutput& output, const os::FileStatus& status,
                                                const OutputPlan& plan) {
    const bool is_folder = is_folder_output(output);
    if (is_folder && status.kind != FileKind::Directory)
        return OutputRefusal{output.path, "is not a folder, expected a folder, or a name that ends in .zip"};
    if (!is_folder && status.kind != FileKind::Regular) return std::nullopt;
    const ExistingOutput existing = is_folder ? inspect_output_folder(output, plan) : inspect_output_file(output);
    if (auto refusal = refusal_for_inputs(output, existing, plan)) return refusal;
    const bool has_nothing_to_lose = is_folder ? existing.replaced_paths.empty() : status.size == 0;
    if (plan.force || has_nothing_to_lose || !existing.foreign_content) return std::nullopt;
    return OutputRefusal{output.path, *existing.foreign_content + ", expected another name", /*can_be_forced=*/true};
}

std::optional<OutputRefusal> refusal_to_write(const PlannedOutput& output, const OutputPlan& plan) {
    // A folder is created when it is written, and with it the place for other outputs.
    const auto creates_folders = [](const PlannedOutput& other) {
        return is_folder_output(other) && !os::status_of(other.path);
    };
    const std::string parent = std::filesystem::path(output.path).parent_path().string();
    const bool may_get_parent =
        !parent.empty() && !os::status_of(parent) && std::ranges::any_of(plan.outputs, creates_folders);
    if (is_folder_output(output) || may_get_parent) return std::nullopt;
    const auto opened = os::AtomicFile::open(output.path);
    if (const auto* error = std::get_if<std::string>(&opened)) return OutputRefusal{output.path, *error};
    return std::nullopt;
}

std::optional<OutputRefusal> refusal_of_output(const PlannedOutput& output, const OutputPlan& plan) {
    for (const PlannedOutput& earlier : plan.outputs) {
        if (&earlier == &output) break;
        if (earlier.path.empty() || !os::same_file(earlier.path, output.path)) continue;
        return OutputRefusal{output.path, "is the output of both " + earlier.option + " and " + output.option +
                                              ", expected another name"};
    }
    if (os::is_standard_output(output.path) && !is_folder_output(output)) return std::nullopt;
    const std::optional<os::FileStatus> status = os::status_of(output.path);
    std::optional<OutputRefusal> refusal = status ? refusal_to_replace(output, *status, plan) : std::nullopt;
    if (refusal && !refusal->can_be_forced) return refusal;
    if (status && status->kind == FileKind::Other)
        return std::nullopt; // opening and closing a pipe would end its reader
    // This comes first, because force would not help, and the content of a locked file could not be recognized.
    if (auto unwritable = refusal_to_write(output, plan)) return unwritable;
    return refusal;
}

} // namespace

OutputFormat png_format() {
    return {"a PNG picture", [](std::string_view bytes) { return bytes.starts_with("\x89PNG"); }};
}

OutputFormat svg_format() {
    return {"an SVG picture", [](std::string_view bytes) {
                return bytes.starts_with("<svg") ||
                       (bytes.starts_with("<?xml") && bytes.find("<svg") != std::string_view::npos);
            }};
}

std::optional<OutputRefusal> find_output_refusal(const OutputPlan& plan) {
    for (const PlannedOutput& output : plan.outputs) {
        if (output.path.empty()) continue;
        if (auto refusal = refusal_of_output(output, plan)) return refusal;
    }
    return std::nullopt;
}

bool names_zip_file(std::string_view path) {
    return file::normalize_name(path).ends_with(".zip");
}

} // namespace app
