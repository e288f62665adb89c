// system.h for Linux, macOS and the browser.
#include <fcntl.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>

#include "app/system/os/system.h"

namespace app::os {
namespace {

int descriptor_of(const File& file) {
    return static_cast<int>(file.handle());
}

File duplicate(int standard_descriptor) {
    return File(::fcntl(standard_descriptor, F_DUPFD_CLOEXEC, STDERR_FILENO + 1));
}

FileStatus::Kind file_kind_of(mode_t mode) {
    if (S_ISREG(mode)) return FileStatus::Kind::Regular;
    if (S_ISDIR(mode)) return FileStatus::Kind::Directory;
    return FileStatus::Kind::Other;
}

FileStatus to_file_status(const struct stat& status) {
#ifdef __APPLE__
    const timespec& modified = status.st_mtimespec;
#else
    const timespec& modified = status.st_mtim;
#endif
    return {.kind = file_kind_of(status.st_mode),
            .device = static_cast<std::uint64_t>(status.st_dev),
            .inode = status.st_ino,
            .size = static_cast<std::uint64_t>(status.st_size),
            .seconds = modified.tv_sec,
            .nanoseconds = modified.tv_nsec};
}

} // namespace

// --- The process ---

std::vector<std::string> start_program(int argc, char** argv) {
    // If a standard descriptor is closed, the next file that the program opens would get its number and receive the
    // output. /dev/null prevents that. It is opened in the wrong direction, so that using it is still an error.
    for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        if (::fcntl(descriptor, F_GETFD) < 0) ::open("/dev/null", descriptor == STDIN_FILENO ? O_WRONLY : O_RDONLY);
    }
    // With these signals ignored, a closed pipe and a file size limit become ordinary write errors, which the program
    // reports.
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
    return {argv, argv + argc};
}

std::filesystem::path program_file() {
    std::error_code error;
#ifdef __APPLE__
    std::array<char, 4096> path{};
    auto size = static_cast<std::uint32_t>(path.size());
    return _NSGetExecutablePath(path.data(), &size) == 0 ? std::filesystem::canonical(path.data(), error) : "";
#else
    return std::filesystem::read_symlink("/proc/self/exe", error);
#endif
}

std::string environment_variable(const char* name) {
    const char* value = std::getenv(name);
    return value == nullptr ? "" : value;
}

std::string system_locale() {
    return {};
}

std::optional<DataFolders> data_folders() {
    return std::nullopt;
}

std::filesystem::path default_user_folder() {
    std::error_code error;
    return std::filesystem::current_path(error);
}

void with_signals_blocked(const std::function<void()>& start) {
    sigset_t all;
    sigset_t before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    start();
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

// --- The standard streams ---

bool is_terminal(Stream stream) {
    return ::isatty(stream == Stream::Output ? STDOUT_FILENO : STDERR_FILENO) != 0;
}

std::size_t terminal_width() {
    winsize size{};
    return ::ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

bool is_background_job() {
    const pid_t foreground = ::tcgetpgrp(STDERR_FILENO);
    return foreground > 0 && foreground != ::getpgrp();
}

void write_standard_error(std::string_view text) {
    std::fwrite(text.data(), 1, text.size(), stderr);
}

void report_fatal_error(const std::string& line) {
    write_standard_error(line + '\n');
}

// --- Files ---

std::optional<FileStatus> status_of(const std::string& path) {
    struct stat status {};
    return ::stat(path.c_str(), &status) == 0 ? std::optional(to_file_status(status)) : std::nullopt;
}

std::optional<std::vector<std::string>> list_folder(const std::string& path) {
    std::vector<std::string> names;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error))
        names.push_back(entry->path().filename().string());
    return error ? std::nullopt : std::optional(std::move(names));
}

bool create_private_folder(const std::filesystem::path& folder) {
    return ::mkdir(folder.c_str(), S_IRWXU) == 0;
}

File File::open_for_reading(const std::string& path) {
    return path == "-" ? duplicate(STDIN_FILENO) : File(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY));
}

File File::open_with_lock([[maybe_unused]] const std::string& path) {
#ifdef __EMSCRIPTEN__
    return {};
#else
    File file(::open(path.c_str(), O_RDONLY | O_CREAT | O_CLOEXEC | O_NOCTTY | O_NONBLOCK, S_IRUSR | S_IWUSR));
    return file.is_open() && ::flock(descriptor_of(file), LOCK_SH | LOCK_NB) == 0 ? std::move(file) : File();
#endif
}

bool is_locked(const std::string& path) {
    const File file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK));
    return file.is_open() && ::flock(descriptor_of(file), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
}

File File::standard_output() {
    return duplicate(STDOUT_FILENO);
}

std::optional<FileStatus> File::status() const {
    struct stat status {};
    return ::fstat(descriptor_of(*this), &status) == 0 ? std::optional(to_file_status(status)) : std::nullopt;
}

std::optional<std::size_t> File::read(std::span<char> buffer) const {
    while (true) {
        const ssize_t count = ::read(descriptor_of(*this), buffer.data(), buffer.size());
        if (count >= 0) return static_cast<std::size_t>(count);
        if (errno != EINTR) return std::nullopt;
    }
}

bool File::write(std::string_view bytes) const {
    while (!bytes.empty()) {
        const ssize_t count = ::write(descriptor_of(*this), bytes.data(), bytes.size());
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return false;
        bytes.remove_prefix(static_cast<std::size_t>(count));
    }
    return true;
}

bool File::seek(std::uint64_t offset) const {
    return ::lseek(descriptor_of(*this), static_cast<off_t>(offset), SEEK_SET) >= 0;
}

bool File::truncate(std::uint64_t size) const {
    return ::ftruncate(descriptor_of(*this), static_cast<off_t>(size)) == 0;
}

bool File::sync() const {
    return ::fsync(descriptor_of(*this)) == 0;
}

bool File::close() {
    return !is_open() || ::close(static_cast<int>(std::exchange(handle_, kClosed))) == 0;
}

} // namespace app::os
