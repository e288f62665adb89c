#include "app/system/file_system.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <system_error>

#include <fmt/format.h>

#include "app/system/os/atomic_file.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

std::filesystem::path folder_of(const std::string& xdg_folder, const std::string& home, const char* below_home) {
    const std::filesystem::path path = xdg_folder;
    if (path.is_absolute()) return path / "raftarium";
    if (home.empty()) return {};
    return std::filesystem::path(home) / below_home / "raftarium";
}

FileProblem read_error(int error) {
    if (error == ENOENT || error == ENOTDIR) return {"no such file, expected one that exists"};
    if (error == EACCES || error == EPERM) return {"permission denied, expected a file that may be read"};
    if (error == ETXTBSY) return {"is open in another program, expected it to be closed there"};
    if (error == EISDIR) return {"is a directory, expected a file"};
    return {fmt::format("{}, expected a file that can be read", std::generic_category().message(error))};
}

FileProblem too_large(std::size_t max_size) {
    return {fmt::format("is too large, expected at most {} MiB", max_size >> 20U)};
}

// Appends the next chunk of the file to `bytes`. Returns false at the end of the file.
std::variant<bool, FileProblem> read_more(const os::File& file, std::string& bytes) {
    std::array<char, 1U << 16U> chunk{};
    const std::optional<std::size_t> count = file.read(chunk);
    if (!count) return read_error(errno);
    bytes.append(chunk.data(), *count);
    return *count > 0;
}

// Returns `bytes` followed by the rest of the file. If the file has failed to open, errno must still hold the reason.
std::variant<std::string, FileProblem> read_rest(const os::File& file, std::string bytes, std::size_t max_size) {
    const std::optional<os::FileStatus> status = file.is_open() ? file.status() : std::nullopt;
    if (!status) return read_error(errno);
    if (status->kind == os::FileStatus::Kind::Directory) return read_error(EISDIR);
    // Reject a large file before reading it. Pipes have no size: the loop below checks what was read.
    const bool has_size = status->kind == os::FileStatus::Kind::Regular;
    if (has_size && status->size > max_size) return too_large(max_size);
    if (has_size) bytes.reserve(static_cast<std::size_t>(status->size));
    while (true) {
        const auto more = read_more(file, bytes);
        if (const auto* problem = std::get_if<FileProblem>(&more)) return *problem;
        if (bytes.size() > max_size) return too_large(max_size);
        if (!std::get<bool>(more)) return bytes;
    }
}

std::variant<std::string, file::Problem> decoded_text(std::variant<std::string, FileProblem> bytes) {
    if (const auto* problem = std::get_if<FileProblem>(&bytes)) return file::Problem{"reading", problem->message};
    return file::decode_text(std::get<std::string>(std::move(bytes)));
}

// Reads the first line, and the rest of the file only if `suffices` returns false for that line.
std::variant<std::string, FileProblem> read_whole_file_or_line(const std::string& path,
                                                               const std::function<bool(std::string_view)>& suffices) {
    const os::File file = os::File::open_for_reading(path);
    const std::optional<os::FileStatus> status = file.is_open() ? file.status() : std::nullopt;
    const bool is_readable = status && status->kind != os::FileStatus::Kind::Directory;
    std::string bytes;
    std::size_t line_end = std::string::npos;
    while (is_readable && line_end == std::string::npos && bytes.size() <= kMaxFileSize) {
        const std::size_t searched = bytes.size();
        const auto more = read_more(file, bytes);
        if (const auto* problem = std::get_if<FileProblem>(&more)) return *problem;
        if (!std::get<bool>(more)) return bytes;
        line_end = bytes.find('\n', searched);
    }
    if (line_end != std::string::npos && suffices(std::string_view(bytes).substr(0, line_end)))
        return bytes.substr(0, line_end + 1);
    return read_rest(file, std::move(bytes), kMaxFileSize);
}

} // namespace

UserFolders user_folders(const std::function<std::string(const char*)>& get_variable) {
    if (const std::optional<os::DataFolders> folders = os::data_folders()) return {folders->config, folders->state};
    const std::string home = get_variable("HOME");
    return {.config = folder_of(get_variable("XDG_CONFIG_HOME"), home, ".config"),
            .state = folder_of(get_variable("XDG_STATE_HOME"), home, ".local/state")};
}

std::error_code create_user_folder(const std::filesystem::path& folder) {
    std::error_code error;
    if (std::filesystem::is_directory(folder, error)) return {};
    if (folder.has_parent_path() && folder.parent_path() != folder) {
        if (const std::error_code parent_error = create_user_folder(folder.parent_path())) return parent_error;
    }
    // The folder may be a symbolic link whose target does not exist yet.
    std::filesystem::path target = std::filesystem::read_symlink(folder, error);
    if (!target.empty()) {
        target = folder.parent_path() / target;
        if (const std::error_code parent_error = create_user_folder(target.parent_path())) return parent_error;
    }
    if (os::create_private_folder(target.empty() ? folder : target)) return {};
    const std::error_code problem(errno, std::generic_category());
    // Another window may have created it meanwhile.
    return std::filesystem::is_directory(folder, error) ? std::error_code() : problem;
}

std::vector<std::filesystem::path> json_files(const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> files;
    for_each_entry(folder, [&](const std::filesystem::directory_entry& entry) {
        const bool hidden = entry.path().filename().string().starts_with('.');
        if (entry.path().extension() == ".json" && !hidden) files.push_back(entry.path());
        return true;
    });
    std::ranges::sort(files);
    return files;
}

std::variant<std::string, FileProblem> read_whole_file(const std::string& path, std::size_t max_size) {
    return read_rest(os::File::open_for_reading(path), {}, max_size);
}

std::optional<FileProblem> write_whole_file(const std::string& path, std::string_view bytes) {
    auto opened = os::AtomicFile::open(path);
    if (const auto* message = std::get_if<std::string>(&opened)) return FileProblem{*message};
    auto& file = std::get<os::AtomicFile>(opened);
    file.write(bytes);
    if (const auto message = file.commit()) return FileProblem{*message};
    return std::nullopt;
}

std::optional<FileProblem> write_user_file(const std::filesystem::path& path, std::string_view bytes) {
    if (const std::error_code error = create_user_folder(path.parent_path())) return FileProblem{error.message()};
    return write_whole_file(path.string(), bytes);
}

std::variant<std::string, file::Problem> read_text_file(const std::string& path, std::size_t max_size) {
    return decoded_text(read_whole_file(path, max_size));
}

std::variant<std::string, file::Problem> read_text_file_or_line(const std::string& path,
                                                                const std::function<bool(std::string_view)>& suffices) {
    return decoded_text(read_whole_file_or_line(path, suffices));
}

std::string problem_line(const std::string& path, const file::Problem& problem) {
    const std::string prefix = path.empty() ? "" : path + ": ";
    return prefix + problem.location + ": " + problem.message;
}

std::string file_stem(std::string_view text) {
    std::string stem;
    for (const char c : file::printable(file::normalize_text(text))) {
        const auto byte = static_cast<unsigned char>(c);
        const bool is_ascii = byte < 0x80;
        if (!is_ascii || std::isalnum(byte) != 0) {
            stem += c;
        } else if (!stem.empty() && stem.back() != '-') {
            stem += '-';
        }
    }
    if (stem.ends_with('-')) stem.pop_back();
    return stem.empty() ? "raftarium" : stem;
}

} // namespace app
