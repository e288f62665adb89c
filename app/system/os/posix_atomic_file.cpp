// The parts of AtomicFile for Linux, macOS and the browser.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>

#include "app/system/os/atomic_file.h"

namespace app::os {
namespace {

constexpr mode_t kNewFileMode = 0666; // before the umask

std::string directory_of(const std::string& target) {
    const std::string directory = std::filesystem::path(target).parent_path().string();
    return directory.empty() ? "." : directory;
}

File open_unnamed([[maybe_unused]] const std::string& directory) {
#ifdef O_TMPFILE
    return File(::open(directory.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, kNewFileMode));
#else
    errno = EOPNOTSUPP;
    return {};
#endif
}

// Lets the file grow to this size, or leaves it as it is.
bool reserve(const File& file, std::uint64_t old_size, std::uint64_t size) {
    if (size <= old_size) return true;
    if (file.seek(old_size) && file.write(std::string(static_cast<std::size_t>(size - old_size), ' ')) && file.sync())
        return true;
    const int error = errno;
    file.truncate(old_size);
    errno = error;
    return false;
}

// Copies the new contents over the old file in place, and replaces `file` by that. Reserves the space first, so that a
// full disk leaves the old file unchanged.
bool overwrite(const std::string& path, File& file) {
    File target(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
    if (!target.is_open()) return false;
    const std::optional<FileStatus> old = target.status();
    const std::optional<FileStatus> source = file.status();
    if (!old || !source || !reserve(target, old->size, source->size) || !file.seek(0) || !target.seek(0)) return false;
    std::array<char, 1U << 16U> chunk{};
    for (std::optional<std::size_t> count = file.read(chunk); count != 0U; count = file.read(chunk)) {
        if (!count || !target.write({chunk.data(), *count})) return false;
    }
    if (!target.truncate(source->size) || !target.sync()) return false;
    file = std::move(target);
    return true;
}

} // namespace

File AtomicFile::open_directly(const std::string& path) {
    return File(::open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY));
}

bool AtomicFile::create_temporary(bool target_exists) {
    // Replacing a write-protected file by a new one would bypass the protection.
    if (target_exists && ::access(target_.c_str(), W_OK) != 0) return false;
    if (::access("/proc/self/fd", X_OK) == 0) file_ = open_unnamed(directory_of(target_));
    const auto create = [this](const std::string& name) {
        file_ = File(::open(name.c_str(), O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, kNewFileMode));
        return file_.is_open();
    };
    if (file_.is_open() || name_temporary(::getpid(), create)) {
        // If this fails, the file keeps the mode that the umask gives.
        struct stat status {};
        if (::stat(target_.c_str(), &status) == 0)
            static_cast<void>(::fchmod(static_cast<int>(file_.handle()), status.st_mode & 07777U));
        return true;
    }
    // No file can be created in the folder, but an existing file is writable.
    const int error = errno;
    std::error_code ignored;
    if (target_exists) file_ = open_unnamed(std::filesystem::temp_directory_path(ignored).string());
    errno = error;
    return in_other_folder_ = file_.is_open();
}

bool AtomicFile::replace_target() {
    if (in_other_folder_) return overwrite(target_, file_);
    const std::string unnamed = "/proc/self/fd/" + std::to_string(file_.handle());
    const auto link = [&](const std::string& name) {
        return ::linkat(AT_FDCWD, unnamed.c_str(), AT_FDCWD, name.c_str(), AT_SYMLINK_FOLLOW) == 0;
    };
    if (temporary_.empty() && !name_temporary(::getpid(), link)) return false;
    // EBUSY: the file is a mount point, as in containers. EPERM: it belongs to another user, in a folder such as /tmp.
    if (::rename(temporary_.c_str(), target_.c_str()) != 0)
        return (errno == EBUSY || errno == EPERM) && overwrite(target_, file_);
    temporary_.clear();
    // This lets the new name survive a power failure. An error is ignored, because the file itself has been written.
    File(::open(directory_of(target_).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)).sync();
    return true;
}

} // namespace app::os
