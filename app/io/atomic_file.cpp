#include "app/io/atomic_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <system_error>
#include <utility>

namespace app {
namespace {

constexpr std::size_t kBufferSize = std::size_t{1} << 16U;
constexpr mode_t kNewFileMode = 0666; // before the umask
constexpr int kMaxTemporaryNames = 100;
constexpr int kMaxSymlinks = 40; // the Linux kernel's limit

std::string write_error_message(int error) {
    if (error == ENOENT || error == ENOTDIR) return "no such directory, expected one that exists";
    if (error == EACCES || error == EPERM || error == EROFS) {
        return fmt::format("{}, expected a place that may be written", std::generic_category().message(error));
    }
    if (error == EISDIR) return "is a directory, expected a file name";
    if (error == EPIPE) return "nobody reads the other end, expected a reader that takes everything";
    return fmt::format("{}, expected a file that can be written", std::generic_category().message(error));
}

// Returns whether the path names an open descriptor of this process. Such paths are written to directly, because a
// replacement file would not reach the program that reads the descriptor.
bool is_descriptor(const std::string& path) {
    return path == "/dev/stderr" || path.starts_with("/dev/fd/") || path.starts_with("/proc/self/fd/");
}

std::string directory_of(const std::string& target) {
    const std::string directory = std::filesystem::path(target).parent_path().string();
    return directory.empty() ? "." : directory;
}

// Follows symbolic links to the file, even if the final target does not exist yet. Links among its parent folders are
// left alone.
std::string resolve_links(const std::string& path) {
    std::filesystem::path file = path;
    std::error_code error;
    for (int link = 0; link < kMaxSymlinks; ++link) {
        const std::filesystem::path next = std::filesystem::read_symlink(file, error);
        if (error) return file.string();
        file = file.parent_path() / next;
    }
    return path;
}

// Returns the canonical absolute path of a file that may not exist yet, for comparison.
std::filesystem::path normal_path(const std::string& path) {
    std::error_code error;
    return std::filesystem::weakly_canonical(std::filesystem::absolute(resolve_links(path), error), error);
}

// Returns the descriptor of a new unnamed file, or -1.
int open_unnamed(const std::string& directory) {
#ifdef O_TMPFILE
    return ::open(directory.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, kNewFileMode);
#else
    errno = EOPNOTSUPP;
    return -1;
#endif
}

bool write_all(int fd, std::string_view bytes) {
    while (!bytes.empty()) {
        const ssize_t count = ::write(fd, bytes.data(), bytes.size());
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return false;
        bytes.remove_prefix(static_cast<std::size_t>(count));
    }
    return true;
}

// Finds a free temporary name in the target's folder. `try_create` tries to create the file under a name, and leaves
// EEXIST in errno if the name is taken. Returns "" on failure.
template <class Create>
std::string create_temporary(const std::string& target, const Create& try_create) {
    for (int i = 0; i < kMaxTemporaryNames; ++i) {
        std::string name = fmt::format("{}/.raftarium-{}-{}.tmp", directory_of(target), ::getpid(), i);
        if (try_create(name.c_str())) return name;
        if (errno != EEXIST) break;
    }
    return {};
}

// Syncs the folder to disk, so that the new name survives a power failure. Errors are ignored, because the file itself
// has been written.
void sync_folder(const std::string& path) {
    const int directory = ::open(directory_of(path).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) return;
    static_cast<void>(::fsync(directory));
    ::close(directory);
}

} // namespace

bool is_standard_output(const std::string& path) {
    return path == "-" || path == "/dev/stdout" || path == "/dev/fd/1" || path == "/proc/self/fd/1";
}

std::variant<AtomicFile, std::string> AtomicFile::open(const std::string& path) {
    if (path.empty()) return "the name is empty, expected a file name";
    AtomicFile file;
    if (is_standard_output(path)) {
        file.direct_ = true;
        file.fd_ = ::fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
        if (file.fd_ < 0) return write_error_message(errno);
        return file;
    }

    struct stat status {};
    const bool exists = ::stat(path.c_str(), &status) == 0;
    if (!exists && errno != ENOENT) return write_error_message(errno);
    if (!exists && path.back() == '/') return write_error_message(EISDIR);
    if (exists && S_ISDIR(status.st_mode)) return write_error_message(EISDIR);
    if (exists && (!S_ISREG(status.st_mode) || is_descriptor(path))) {
        file.direct_ = true;
        file.fd_ = ::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY);
        if (file.fd_ < 0) return write_error_message(errno);
        return file;
    }

    // Replacing a write-protected file by a new one would bypass the protection.
    if (exists && ::access(path.c_str(), W_OK) != 0) return write_error_message(errno);
    file.target_ = resolve_links(path);
    if (!file.open_in_target_folder()) {
        const int error = errno;
        // No file can be created in the folder, but the existing file is writable.
        std::error_code ignored;
        if (exists) file.fd_ = open_unnamed(std::filesystem::temp_directory_path(ignored).string());
        if (file.fd_ < 0) return write_error_message(error);
        file.in_other_folder_ = true;
        return file;
    }
    // If this fails, the file keeps the mode that the umask gives.
    if (exists) static_cast<void>(::fchmod(file.fd_, status.st_mode & 07777U));
    return file;
}

bool AtomicFile::open_in_target_folder() {
    if (::access("/proc/self/fd", X_OK) == 0) {
        fd_ = open_unnamed(directory_of(target_));
        if (fd_ >= 0) return true;
    }
    temporary_ = create_temporary(target_, [this](const char* name) {
        fd_ = ::open(name, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, kNewFileMode);
        return fd_ >= 0;
    });
    return fd_ >= 0;
}

AtomicFile::AtomicFile(AtomicFile&& other) noexcept {
    *this = std::move(other);
}

AtomicFile& AtomicFile::operator=(AtomicFile&& other) noexcept {
    std::swap(fd_, other.fd_);
    std::swap(direct_, other.direct_);
    std::swap(in_other_folder_, other.in_other_folder_);
    std::swap(target_, other.target_);
    std::swap(temporary_, other.temporary_);
    std::swap(buffer_, other.buffer_);
    std::swap(error_, other.error_);
    return *this;
}

AtomicFile::~AtomicFile() {
    close();
}

void AtomicFile::close() {
    if (fd_ >= 0) ::close(fd_);
    fd_ = -1;
    if (!temporary_.empty()) ::unlink(temporary_.c_str());
    temporary_.clear();
}

void AtomicFile::write(std::string_view bytes) {
    buffer_.append(bytes);
    if (buffer_.size() >= kBufferSize) flush();
}

void AtomicFile::flush() {
    if (!error_ && !write_all(fd_, buffer_)) error_ = write_error_message(errno);
    buffer_.clear();
}

std::optional<std::string> AtomicFile::sync() {
    flush();
    if (!error_ && !direct_ && ::fsync(fd_) != 0) error_ = write_error_message(errno);
    return error_;
}

// Copies the new contents over the old file in place. Reserves the space first, so that a full disk leaves the old file
// unchanged.
bool AtomicFile::overwrite() {
    const int target = ::open(target_.c_str(), O_WRONLY | O_CLOEXEC);
    struct stat old {};
    const off_t size = ::lseek(fd_, 0, SEEK_END);
    if (target < 0 || size < 0 || ::fstat(target, &old) != 0) return false;
    if (size > old.st_size) {
        if (const int error = ::posix_fallocate(target, old.st_size, size - old.st_size); error != 0) {
            static_cast<void>(::ftruncate(target, old.st_size));
            ::close(target);
            errno = error;
            return false;
        }
    }
    std::string chunk(kBufferSize, 0);
    bool copied = ::lseek(fd_, 0, SEEK_SET) == 0;
    for (ssize_t count = 1; copied && count != 0;) {
        count = ::read(fd_, chunk.data(), chunk.size());
        copied = count >= 0 ? write_all(target, std::string_view(chunk).substr(0, count)) : errno == EINTR;
    }
    copied = copied && ::ftruncate(target, size) == 0 && ::fsync(target) == 0;
    ::close(std::exchange(fd_, target));
    return copied;
}

bool AtomicFile::replace() {
    if (in_other_folder_) return overwrite();
    if (::rename(temporary_.c_str(), target_.c_str()) == 0) {
        temporary_.clear();
        sync_folder(target_);
        return true;
    }
    // EBUSY: the file is a mount point, as in containers. EPERM: it belongs to another user, in a folder such as /tmp.
    return (errno == EBUSY || errno == EPERM) && overwrite();
}

std::optional<std::string> AtomicFile::commit(FileDescriptor* out_descriptor) {
    sync();
    if (!error_ && !direct_ && !in_other_folder_ && temporary_.empty()) {
        const std::string unnamed = fmt::format("/proc/self/fd/{}", fd_);
        temporary_ = create_temporary(target_, [&](const char* name) {
            return ::linkat(AT_FDCWD, unnamed.c_str(), AT_FDCWD, name, AT_SYMLINK_FOLLOW) == 0;
        });
        if (temporary_.empty()) error_ = write_error_message(errno);
    }
    if (!error_ && !direct_ && !replace()) error_ = write_error_message(errno);
    if (!error_ && !direct_ && out_descriptor != nullptr) *out_descriptor = FileDescriptor(std::exchange(fd_, -1));
    // Some file systems report a failed write only when the file is closed.
    if (fd_ >= 0 && ::close(std::exchange(fd_, -1)) != 0 && direct_ && !error_) error_ = write_error_message(errno);
    close();
    return error_;
}

bool same_file(const std::string& a, const std::string& b) {
    if (is_standard_output(a) || is_standard_output(b)) return is_standard_output(a) && is_standard_output(b);
    struct stat first {};
    struct stat second {};
    const bool first_exists = ::stat(a.c_str(), &first) == 0;
    const bool second_exists = ::stat(b.c_str(), &second) == 0;
    if (first_exists != second_exists) return false;
    if (first_exists) {
        return S_ISREG(first.st_mode) && first.st_dev == second.st_dev && first.st_ino == second.st_ino;
    }
    return normal_path(a) == normal_path(b);
}

} // namespace app
