// Writes a file that appears complete or not at all.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "app/system/os/system.h"

namespace app::os {

// The bytes go to a temporary file in the same folder, which gets the name only when everything is on disk. Until then
// an older file of that name stays as it was.
//
// On Linux the temporary file has no name (O_TMPFILE), so a killed program leaves nothing behind. It leaves
// `.raftarium-PID-N.tmp` if it is killed between naming the new file and renaming it, if the file system has no unnamed
// files, and on other systems.
//
// If Linux cannot replace the old file (its folder is read-only, or it is a mount point), the file is overwritten in
// place, but only after all bytes are safely on disk elsewhere.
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

    // These let another process write the contents instead. The path is empty if there is no temporary name.
    const File& file() const { return file_; }
    const std::string& temporary_path() const { return temporary_; }

    // Flushes everything to disk without giving the file its name yet. Returns the first error so far.
    std::optional<std::string> sync();

    // Flushes everything to disk and gives the file its name. Returns the first error so far, in which case nothing is
    // left behind. `still_open` receives a regular file, open for writing. Not so on Windows, where an open file could
    // not be replaced by another window.
    std::optional<std::string> commit(File* still_open = nullptr);

  private:
    AtomicFile() = default;

    void flush();
    void discard();
    // Tries temporary names in the target's folder until `try_create` succeeds, or fails with anything but EEXIST.
    bool name_temporary(long process, const std::function<bool(const std::string&)>& try_create);

    // Each system has its own. They leave the reason for a failure in errno.
    static File open_directly(const std::string& path);
    bool create_temporary(bool target_exists);
    bool replace_target();

    File file_;
    bool direct_ = false;          // written without a temporary file: standard output, a pipe, a device
    bool in_other_folder_ = false; // the unnamed file is not in the target's folder
    bool is_synced_ = false;       // nothing has been written since sync()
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

} // namespace app::os
