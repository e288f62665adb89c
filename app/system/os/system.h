// What the program needs from the operating system, beyond the standard library. posix.cpp implements it for Linux,
// macOS and the browser, and windows.cpp for Windows. Paths and all other texts are UTF-8. A function that fails leaves
// the reason in errno; ETXTBSY means that another program has locked the file.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace app::os {

// --- The process ---

// Call first. Prepares the standard streams and the signals, and returns the arguments, beginning with the program.
std::vector<std::string> start_program(int argc, char** argv);

// The path of the running program; empty if it is unknown.
std::filesystem::path program_file();

// Returns "" if the variable is not set.
std::string environment_variable(const char* name);

// The user's language, such as "zh_CN.UTF-8" or "zh-CN", where the environment does not name one; may be empty.
std::string system_locale();

// Where the system wants programs to keep settings and state; nullopt where the XDG specification applies.
struct DataFolders {
    std::filesystem::path config;
    std::filesystem::path state;
};
std::optional<DataFolders> data_folders();

// Where a file dialog begins: the working directory, or Documents on Windows, where a double click makes the program's
// own folder the working directory. Empty if it is unknown.
std::filesystem::path default_user_folder();

// Calls `start` with all signals blocked, so that a thread that it starts leaves them to the main thread.
void with_signals_blocked(const std::function<void()>& start);

// --- The standard streams ---

enum class Stream : std::uint8_t { Output, Error };
bool is_terminal(Stream stream);

// The number of columns of the terminal at standard error, or 0 if it is unknown.
std::size_t terminal_width();
bool is_background_job();

// Allocates nothing, and ignores a failure.
void write_standard_error(std::string_view text);

// Writes the line to standard error, or shows it in a message box if the program has none.
void report_fatal_error(const std::string& line);

// --- Text ---

inline constexpr int kGb18030 = 54936; // the code page that extends GBK to all of Unicode

// Converts from a Windows code page, such as 936 for GBK. Returns nullopt if the bytes are invalid in it, or the system
// lacks it.
std::optional<std::string> from_code_page(std::string bytes, int code_page);

// --- Files ---

// Two of them are equal as long as no program has changed or replaced the file.
struct FileStatus {
    enum class Kind : std::uint8_t { Regular, Directory, Other };
    Kind kind = Kind::Other;
    std::uint64_t device = 0;
    std::uint64_t inode = 0;
    std::uint64_t size = 0;
    std::int64_t seconds = 0; // of the last change, since 1970
    std::int64_t nanoseconds = 0;

    bool is_same_file(const FileStatus& other) const { return device == other.device && inode == other.inode; }
    friend bool operator==(const FileStatus&, const FileStatus&) = default;
};

std::optional<FileStatus> status_of(const std::string& path);

// Returns the names in a folder, unsorted, or nullopt unless all can be read. Unlike std::filesystem, it accepts paths
// of more than 260 characters on Windows.
std::optional<std::vector<std::string>> list_folder(const std::string& path);

// Creates a folder that only the user may access.
bool create_private_folder(const std::filesystem::path& folder);

// Owns an open file, pipe or device.
class File {
  public:
    using Handle = std::intptr_t; // a file descriptor, or a HANDLE of Windows
    static constexpr Handle kClosed = -1;

    File() = default;
    explicit File(Handle handle) : handle_(handle) {}
    File(File&& other) noexcept : handle_(std::exchange(other.handle_, kClosed)) {}
    File& operator=(File&& other) noexcept {
        std::swap(handle_, other.handle_);
        return *this;
    }
    File(const File&) = delete;
    File& operator=(const File&) = delete;
    ~File() { close(); }

    // These return a closed file on failure. "-" is standard input.
    static File open_for_reading(const std::string& path);
    static File standard_output();
    // Creates the file if necessary, and holds a lock on it until it is closed or the program ends, even by a crash.
    // Any number of programs may hold one. A browser has no such locks.
    static File open_with_lock(const std::string& path);

    bool is_open() const { return handle_ != kClosed; }
    Handle handle() const { return handle_; }
    std::optional<FileStatus> status() const;

    // Returns the number of bytes read, which is 0 at the end.
    std::optional<std::size_t> read(std::span<char> buffer) const;
    bool write(std::string_view bytes) const;
    bool seek(std::uint64_t offset) const;
    bool truncate(std::uint64_t size) const;
    // Returns once the contents are on disk.
    bool sync() const;
    // Some file systems report a failed write only here.
    bool close();

  private:
    Handle handle_ = kClosed;
};

// Returns whether any program holds the file open with File::open_with_lock().
bool is_locked(const std::string& path);

} // namespace app::os
