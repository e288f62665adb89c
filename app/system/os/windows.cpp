// system.h for Windows.
#include "app/system/os/windows.h"

// This needs windows.h first.
#include <shlobj.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>

// The C runtime's parser of the command line. Unlike that of the shell API, it can expand wildcards, which the shells
// of Windows leave to the program.
extern "C" __declspec(dllimport) int __wgetmainargs(int*, wchar_t***, wchar_t***, int expands, int* startup_info);

namespace app::os {
namespace {

constexpr DWORD kMaxPathLength = 32'768;
constexpr DWORD kMaxTransfer = 1U << 20U; // bytes in one call

UINT original_code_page = 0;

HANDLE standard_handle(DWORD which) {
    HANDLE handle = GetStdHandle(which);
    return handle == nullptr ? INVALID_HANDLE_VALUE : handle;
}

File duplicate(DWORD which) {
    HANDLE copy = INVALID_HANDLE_VALUE;
    HANDLE original = standard_handle(which);
    errno = EBADF; // the error to report if the process has no such stream
    if (original == INVALID_HANDLE_VALUE) return {};
    check(DuplicateHandle(GetCurrentProcess(), original, GetCurrentProcess(), &copy, 0, FALSE, DUPLICATE_SAME_ACCESS));
    return to_file(copy);
}

// The program belongs to the GUI subsystem, so that a double click opens no console. If a terminal has started it, it
// uses that for the streams that are not redirected.
void attach_console() {
    constexpr std::array kStreams{STD_INPUT_HANDLE, STD_OUTPUT_HANDLE, STD_ERROR_HANDLE};
    std::array<HANDLE, kStreams.size()> inherited{};
    std::ranges::transform(kStreams, inherited.begin(), standard_handle);
    if (!AttachConsole(ATTACH_PARENT_PROCESS)) return;
    for (std::size_t i = 0; i < kStreams.size(); ++i) {
        if (inherited[i] != INVALID_HANDLE_VALUE && GetFileType(inherited[i]) != FILE_TYPE_UNKNOWN)
            SetStdHandle(kStreams[i], inherited[i]);
    }
    original_code_page = GetConsoleOutputCP();
    SetConsoleOutputCP(CP_UTF8);
    std::atexit([] { SetConsoleOutputCP(original_code_page); });
}

bool write_all(HANDLE handle, std::string_view bytes) {
    for (DWORD count = 0; !bytes.empty(); bytes.remove_prefix(count)) {
        const auto size = static_cast<DWORD>(std::min<std::size_t>(bytes.size(), kMaxTransfer));
        if (!check(WriteFile(handle, bytes.data(), size, &count, nullptr))) return false;
    }
    return true;
}

std::uint64_t joined(DWORD high, DWORD low) {
    return std::uint64_t{high} << 32U | low;
}

// Returns the sorted names in a folder that match a pattern, whose last part may have wildcards.
std::optional<std::vector<std::string>> find_names(const std::string& pattern) {
    WIN32_FIND_DATAW entry{};
    HANDLE search = FindFirstFileW(to_wide_path(pattern).c_str(), &entry);
    if (!check(search != INVALID_HANDLE_VALUE)) return std::nullopt;
    std::vector<std::string> names;
    do {
        if (std::string name = to_utf8(entry.cFileName); name != "." && name != "..") names.push_back(std::move(name));
    } while (FindNextFileW(search, &entry));
    const bool is_complete = check(GetLastError() == ERROR_NO_MORE_FILES);
    FindClose(search);
    std::ranges::sort(names);
    return is_complete ? std::optional(std::move(names)) : std::nullopt;
}

// Appends the existing paths that match a pattern. Any part of it from the position `from` on may have wildcards.
void append_matches(const std::string& pattern, std::size_t from, std::vector<std::string>& paths) {
    const std::size_t wildcard = pattern.find_first_of("*?", from);
    if (wildcard == std::string::npos) {
        if (status_of(pattern)) paths.push_back(pattern);
        return;
    }
    const std::string folder = pattern.substr(0, pattern.find_last_of("/\\:", wildcard) + 1);
    const std::size_t end = std::min(pattern.find_first_of("/\\", wildcard), pattern.size());
    for (const std::string& name : find_names(pattern.substr(0, end)).value_or(std::vector<std::string>()))
        append_matches(folder + name + pattern.substr(end), folder.size() + name.size(), paths);
}

// Expands wildcards in folder names, which the C runtime does not. Appends the argument itself if nothing matches.
void append_expanded(const std::string& argument, std::vector<std::string>& arguments) {
    constexpr std::string_view kLongPathPrefix = R"(\\?\)";
    const std::size_t from = argument.starts_with(kLongPathPrefix) ? kLongPathPrefix.size() : 0;
    const std::size_t wildcard = argument.find_first_of("*?", from);
    const bool has_wildcard_in_folder = argument.find_first_of("/\\", wildcard) != std::string::npos;
    const std::size_t count_before = arguments.size();
    if (has_wildcard_in_folder) append_matches(argument, from, arguments);
    if (arguments.size() == count_before) arguments.push_back(argument);
}

} // namespace

std::wstring to_wide(std::string_view utf8) {
    std::wstring wide(utf8.size(), 0);
    const auto size = static_cast<int>(utf8.size());
    wide.resize(static_cast<std::size_t>(MultiByteToWideChar(CP_UTF8, 0, utf8.data(), size, wide.data(), size)));
    return wide;
}

std::string to_utf8(std::wstring_view wide) {
    constexpr int kMaxBytesPerWideChar = 3;
    std::string utf8(kMaxBytesPerWideChar * wide.size(), 0);
    const auto size = static_cast<int>(wide.size());
    utf8.resize(static_cast<std::size_t>(WideCharToMultiByte(CP_UTF8, 0, wide.data(), size, utf8.data(),
                                                             kMaxBytesPerWideChar * size, nullptr, nullptr)));
    return utf8;
}

std::wstring to_wide_path(const std::string& path) {
    const std::wstring wide = to_wide(path);
    std::wstring full(kMaxPathLength, 0);
    full.resize(GetFullPathNameW(wide.c_str(), kMaxPathLength, full.data(), nullptr));
    if (full.size() < MAX_PATH || full.starts_with(LR"(\\?\)")) return wide;
    const bool is_network_path = full.starts_with(LR"(\\)");
    if (is_network_path) return LR"(\\?\UNC)" + full.substr(1);
    return LR"(\\?\)" + full;
}

std::optional<std::string> from_code_page(std::string bytes, int code_page) {
    std::wstring wide(bytes.size(), 0);
    const auto size = static_cast<int>(bytes.size());
    wide.resize(static_cast<std::size_t>(MultiByteToWideChar(static_cast<UINT>(code_page), MB_ERR_INVALID_CHARS,
                                                             bytes.data(), size, wide.data(), size)));
    return wide.empty() && size > 0 ? std::nullopt : std::optional(to_utf8(wide));
}

bool check(bool succeeded) {
    if (succeeded) return true;
    switch (GetLastError()) {
        case ERROR_FILE_NOT_FOUND:
        case ERROR_PATH_NOT_FOUND:
        case ERROR_INVALID_DRIVE:
        case ERROR_BAD_NETPATH: errno = ENOENT; break;
        case ERROR_INVALID_NAME: errno = EINVAL; break;
        case ERROR_FILENAME_EXCED_RANGE: errno = ENAMETOOLONG; break;
        case ERROR_ACCESS_DENIED:
        case ERROR_WRITE_PROTECT: errno = EACCES; break;
        case ERROR_SHARING_VIOLATION:
        case ERROR_USER_MAPPED_FILE:
        case ERROR_LOCK_VIOLATION: errno = ETXTBSY; break;
        case ERROR_FILE_EXISTS:
        case ERROR_ALREADY_EXISTS: errno = EEXIST; break;
        case ERROR_DISK_FULL:
        case ERROR_HANDLE_DISK_FULL: errno = ENOSPC; break;
        case ERROR_BROKEN_PIPE:
        case ERROR_NO_DATA: errno = EPIPE; break;
        default: errno = EIO;
    }
    return false;
}

File open_file(const std::string& path, DWORD access, DWORD disposition) {
    // Without FILE_FLAG_BACKUP_SEMANTICS, a folder cannot be opened to learn that it is one.
    File file =
        to_file(CreateFileW(to_wide_path(path).c_str(), access, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                            nullptr, disposition, FILE_FLAG_BACKUP_SEMANTICS, nullptr));
    check(file.is_open());
    return file;
}

// --- The process ---

std::vector<std::string> start_program(int argc, char** argv) {
    attach_console();
    int count = 0;
    wchar_t** wide = nullptr;
    wchar_t** environment = nullptr;
    int startup_info = 0;
    if (__wgetmainargs(&count, &wide, &environment, /*expands=*/1, &startup_info) != 0) return {argv, argv + argc};
    std::vector<std::string> arguments;
    for (const wchar_t* argument : std::span(wide, static_cast<std::size_t>(count)))
        append_expanded(to_utf8(argument), arguments);
    return arguments;
}

std::filesystem::path program_file() {
    std::wstring path(kMaxPathLength, 0);
    path.resize(GetModuleFileNameW(nullptr, path.data(), kMaxPathLength));
    return path;
}

std::string environment_variable(const char* name) {
    std::wstring value(kMaxPathLength, 0);
    value.resize(GetEnvironmentVariableW(to_wide(name).c_str(), value.data(), kMaxPathLength));
    return to_utf8(value);
}

std::string system_locale() {
    std::array<wchar_t, LOCALE_NAME_MAX_LENGTH> name{};
    LCIDToLocaleName(GetUserDefaultUILanguage(), name.data(), static_cast<int>(name.size()), 0);
    return to_utf8(name.data());
}

std::optional<DataFolders> data_folders() {
    const auto below = [](const char* variable) {
        const std::filesystem::path folder = environment_variable(variable);
        return folder.empty() ? folder : folder / "Raftarium";
    };
    return DataFolders{below("APPDATA"), below("LOCALAPPDATA")};
}

std::filesystem::path default_user_folder() {
    std::array<wchar_t, MAX_PATH> path{};
    if (SHGetFolderPathW(nullptr, CSIDL_PERSONAL, nullptr, SHGFP_TYPE_CURRENT, path.data()) == S_OK) return path.data();
    return environment_variable("USERPROFILE");
}

void with_signals_blocked(const std::function<void()>& start) {
    start();
}

// --- The standard streams ---

bool is_terminal(Stream stream) {
    DWORD mode = 0;
    return GetConsoleMode(standard_handle(stream == Stream::Output ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE), &mode);
}

std::size_t terminal_width() {
    CONSOLE_SCREEN_BUFFER_INFO info{};
    return GetConsoleScreenBufferInfo(standard_handle(STD_ERROR_HANDLE), &info)
               ? static_cast<std::size_t>(info.dwSize.X)
               : 0;
}

bool is_background_job() {
    return false;
}

void write_standard_error(std::string_view text) {
    write_all(standard_handle(STD_ERROR_HANDLE), text);
}

void report_fatal_error(const std::string& line) {
    if (!write_all(standard_handle(STD_ERROR_HANDLE), line + '\n'))
        MessageBoxW(nullptr, to_wide(line).c_str(), L"Raftarium", MB_ICONERROR);
}

// --- Files ---

std::optional<FileStatus> status_of(const std::string& path) {
    const File file = open_file(path, FILE_READ_ATTRIBUTES, OPEN_EXISTING);
    return file.is_open() ? file.status() : std::nullopt;
}

std::optional<std::vector<std::string>> list_folder(const std::string& path) {
    return find_names(path + "/*");
}

bool create_private_folder(const std::filesystem::path& folder) {
    return check(CreateDirectoryW(folder.c_str(), nullptr)); // it inherits the protection of the user's profile
}

namespace {

bool lock_first_byte(const File& file, DWORD flags) {
    OVERLAPPED from_start{};
    return check(LockFileEx(handle_of(file), flags | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &from_start) != 0);
}

} // namespace

File File::open_for_reading(const std::string& path) {
    if (path == "-") return duplicate(STD_INPUT_HANDLE);
    File file = open_file(path, GENERIC_READ, OPEN_EXISTING);
    if (!file.is_open() && errno == EINVAL) errno = ENOENT; // an invalid name, such as a pattern that matched nothing
    return file;
}

File File::open_with_lock(const std::string& path) {
    File file = open_file(path, GENERIC_READ, OPEN_ALWAYS);
    return file.is_open() && lock_first_byte(file, 0) ? std::move(file) : File();
}

bool is_locked(const std::string& path) {
    const File file = open_file(path, GENERIC_READ, OPEN_EXISTING);
    return file.is_open() && !lock_first_byte(file, LOCKFILE_EXCLUSIVE_LOCK) && errno == ETXTBSY;
}

File File::standard_output() {
    return duplicate(STD_OUTPUT_HANDLE);
}

std::optional<FileStatus> File::status() const {
    if (GetFileType(handle_of(*this)) != FILE_TYPE_DISK) return FileStatus{};
    BY_HANDLE_FILE_INFORMATION info{};
    if (!check(GetFileInformationByHandle(handle_of(*this), &info))) return std::nullopt;
    constexpr std::int64_t kTicksPerSecond = 10'000'000;
    constexpr std::int64_t kSecondsFrom1601To1970 = 11'644'473'600;
    const auto ticks =
        static_cast<std::int64_t>(joined(info.ftLastWriteTime.dwHighDateTime, info.ftLastWriteTime.dwLowDateTime));
    const bool is_directory = (info.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0;
    return FileStatus{.kind = is_directory ? FileStatus::Kind::Directory : FileStatus::Kind::Regular,
                      .device = info.dwVolumeSerialNumber,
                      .inode = joined(info.nFileIndexHigh, info.nFileIndexLow),
                      .size = joined(info.nFileSizeHigh, info.nFileSizeLow),
                      .seconds = ticks / kTicksPerSecond - kSecondsFrom1601To1970,
                      .nanoseconds = ticks % kTicksPerSecond * 100};
}

std::optional<std::size_t> File::read(std::span<char> buffer) const {
    DWORD count = 0;
    const auto size = static_cast<DWORD>(std::min<std::size_t>(buffer.size(), kMaxTransfer));
    // Windows reports the end of a pipe as an error.
    const bool has_read = check(ReadFile(handle_of(*this), buffer.data(), size, &count, nullptr)) || errno == EPIPE;
    return has_read ? std::optional<std::size_t>(count) : std::nullopt;
}

bool File::write(std::string_view bytes) const {
    return write_all(handle_of(*this), bytes);
}

bool File::seek(std::uint64_t offset) const {
    return check(SetFilePointerEx(handle_of(*this), {.QuadPart = static_cast<LONGLONG>(offset)}, nullptr, FILE_BEGIN));
}

bool File::truncate(std::uint64_t size) const {
    return seek(size) && check(SetEndOfFile(handle_of(*this)));
}

bool File::sync() const {
    return check(FlushFileBuffers(handle_of(*this)));
}

bool File::close() {
    return !is_open() || check(CloseHandle(reinterpret_cast<HANDLE>(std::exchange(handle_, kClosed))));
}

} // namespace app::os
