#include "app/system/os/atomic_file.h"

#include <fmt/format.h>

#include <cerrno>
#include <system_error>

namespace app::os {
namespace {

constexpr std::size_t kBufferSize = std::size_t{1} << 16U;
constexpr int kMaxTemporaryNames = 100;
constexpr int kMaxSymlinks = 40; // the Linux kernel's limit

std::string write_error_message(int error) {
    if (error == ENOENT || error == ENOTDIR) return "no such directory, expected one that exists";
    if (error == EACCES || error == EPERM || error == EROFS) {
        return fmt::format("{}, expected a place that may be written", std::generic_category().message(error));
    }
    if (error == EISDIR) return "is a directory, expected a file name";
    if (error == ETXTBSY) return "is open in another program, expected it to be closed there, or another name";
    if (error == EPIPE) return "nobody reads the other end, expected a reader that takes everything";
    return fmt::format("{}, expected a file that can be written", std::generic_category().message(error));
}

// Returns whether the path names an open descriptor of this process. Such paths are written to directly, because a
// replacement file would not reach the program that reads the descriptor.
bool is_descriptor(const std::string& path) {
    return path == "/dev/stderr" || path.starts_with("/dev/fd/") || path.starts_with("/proc/self/fd/");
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

} // namespace

bool is_standard_output(const std::string& path) {
    return path == "-" || path == "/dev/stdout" || path == "/dev/fd/1" || path == "/proc/self/fd/1";
}

std::variant<AtomicFile, std::string> AtomicFile::open(const std::string& path) {
    if (path.empty()) return "the name is empty, expected a file name";
    const bool is_output = is_standard_output(path);
    const std::optional<FileStatus> status = is_output ? FileStatus() : status_of(path);
    if (!status && errno != ENOENT) return write_error_message(errno);
    if (status ? status->kind == FileStatus::Kind::Directory : path.back() == '/') return write_error_message(EISDIR);

    AtomicFile file;
    file.direct_ = status && (status->kind != FileStatus::Kind::Regular || is_descriptor(path));
    if (file.direct_) {
        file.file_ = is_output ? File::standard_output() : open_directly(path);
    } else {
        file.target_ = resolve_links(path);
    }
    if (file.direct_ ? !file.file_.is_open() : !file.create_temporary(status.has_value()))
        return write_error_message(errno);
    return file;
}

AtomicFile::AtomicFile(AtomicFile&& other) noexcept {
    *this = std::move(other);
}

AtomicFile& AtomicFile::operator=(AtomicFile&& other) noexcept {
    std::swap(file_, other.file_);
    std::swap(direct_, other.direct_);
    std::swap(in_other_folder_, other.in_other_folder_);
    std::swap(is_synced_, other.is_synced_);
    std::swap(target_, other.target_);
    std::swap(temporary_, other.temporary_);
    std::swap(buffer_, other.buffer_);
    std::swap(error_, other.error_);
    return *this;
}

AtomicFile::~AtomicFile() {
    discard();
}

void AtomicFile::discard() {
    file_.close();
    std::error_code ignored;
    if (!temporary_.empty()) std::filesystem::remove(std::exchange(temporary_, {}), ignored);
}

bool AtomicFile::name_temporary(long process, const std::function<bool(const std::string&)>& try_create) {
    for (int i = 0; i < kMaxTemporaryNames; ++i) {
        std::string name =
            std::filesystem::path(target_).replace_filename(fmt::format(".raftarium-{}-{}.tmp", process, i)).string();
        if (try_create(name)) {
            temporary_ = std::move(name);
            return true;
        }
        if (errno != EEXIST) break;
    }
    return false;
}

void AtomicFile::write(std::string_view bytes) {
    is_synced_ = false;
    buffer_.append(bytes);
    if (buffer_.size() >= kBufferSize) flush();
}

void AtomicFile::flush() {
    if (!error_ && !file_.write(buffer_)) error_ = write_error_message(errno);
    buffer_.clear();
}

std::optional<std::string> AtomicFile::sync() {
    flush();
    if (!error_ && !direct_ && !file_.sync()) error_ = write_error_message(errno);
    is_synced_ = true;
    return error_;
}

std::optional<std::string> AtomicFile::commit(File* still_open) {
    if (!is_synced_) sync();
    if (!error_ && !(direct_ ? file_.close() : replace_target())) error_ = write_error_message(errno);
    if (!error_ && still_open != nullptr) *still_open = std::move(file_);
    discard();
    return error_;
}

bool same_file(const std::string& a, const std::string& b) {
    if (is_standard_output(a) || is_standard_output(b)) return is_standard_output(a) && is_standard_output(b);
    const std::optional<FileStatus> first = status_of(a);
    const std::optional<FileStatus> second = status_of(b);
    if (!first && !second) return normal_path(a) == normal_path(b);
    return first && second && first->kind == FileStatus::Kind::Regular && first->is_same_file(*second);
}

} // namespace app::os
