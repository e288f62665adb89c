// Owned file descriptors and atomic file replacement.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include <unistd.h>

namespace app {

// Owns a file descriptor of the operating system and closes it.
class FileDescriptor {
  public:
    FileDescriptor() = default;
    explicit FileDescriptor(int fd) : fd_(fd) {}
    FileDescriptor(FileDescriptor&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
    FileDescriptor& operator=(FileDescriptor&& other) noexcept {
        std::swap(fd_, other.fd_);
        return *this;
    }
    FileDescriptor(const FileDescriptor&) = delete;
    FileDescriptor& operator=(const FileDescriptor&) = delete;
    ~FileDescriptor() {
        // Standard input, output and error belong to the process.
        if (fd_ > STDERR_FILENO) ::close(fd_);
    }

    bool is_open() const { return fd_ >= 0; }
    int get() const { return fd_; }

  private:
    int fd_ = -1;
};

// Writes a file that appears complete or not at all. The bytes go to an unnamed file (O_TMPFILE) in the same folder,
// which gets the name only when everything is on disk. Until then an older file of that name stays as it was, and if
// the program is killed, nothing is left behind.
//
// Two exceptions leave `.raftarium-PID-N.tmp` beside the file, because no system call lets an unnamed file replace a
// named one: the program is killed between naming the new file and renaming it, or the file system has no unnamed
// files.
//
// If the old file cannot be replaced (its folder is read-only, or it is a mount point), it is overwritten in place, but
// only after all bytes are safely on disk elsewhere.
class AtomicFile {
  public:
    // Opens a file for writing to `path`. On failure, returns a message fragment that says what is wrong and what was
    // expected. "-" and /dev/stdout are standard output. An existing path that is not a regular file (a pipe,
    // /dev/null) is written to directly.
    static std::variant<AtomicFile, std::string> open(const std::string& path);

    AtomicFile(AtomicFile&& other) noexcept;
    AtomicFile& operator=(AtomicFile&& other) noexcept;
    AtomicFile(const AtomicFile&) = delete;
    AtomicFile& operator=(const AtomicFile&) = delete;
    ~AtomicFile();

    // Appends bytes. The first failure is remembered; later calls then do nothing.
    void write(std::string_view bytes);

    // True after a failed write: the caller can stop producing more.
    bool failed() const { return error_.has_value(); }

    // Lets another process write the contents instead.
    int descriptor() const { return fd_; }

    // Flushes everything to disk without giving the file its name yet. Returns the first error so far.
    std::optional<std::string> sync();

    // Flushes everything to disk and gives the file its name. Returns the first error so far, in which case nothing is
    // left behind. For a regular file, `out_descriptor` receives its descriptor, still open for writing.
    std::optional<std::string> commit(FileDescriptor* out_descriptor = nullptr);

  private:
    AtomicFile() = default;

    void flush();
    void close();
    bool open_in_target_folder();
    bool overwrite();
    bool replace();

    int fd_ = -1;
    bool direct_ = false;          // written without a temporary file: standard output, a pipe, a device
    bool in_other_folder_ = false; // the unnamed file is not in the target's folder
    std::string target_;           // the path with symbolic links followed
    std::string temporary_;        // path of the temporary file while it has a name; else empty
    std::string buffer_;
    std::optional<std::string> error_;
};

// Returns whether the path names standard output, such as "-" or /dev/stdout.
bool is_standard_output(const std::string& path);

// Returns whether both paths name the same regular file (even one that does not exist yet), or both name standard
// output.
bool same_file(const std::string& a, const std::string& b);

} // namespace app
