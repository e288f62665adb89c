// Keeps the shared files of a window up to date, and knows whether the user's work is being stored.
#pragma once

#include <vector>

#include "app/framework/shared_file.h"

namespace app {

class UserStorage {
  public:
    // The file must stay alive as long as this object is used.
    void add(SharedFile& file);
    // Adds a file that holds no work, such as the settings. It is read only when its owner calls sync(), and a failure
    // to write it is no reason to warn of lost work.
    void add_preferences(SharedFile& file) { files_.push_back(&file); }
    // Returns nullptr if the path is not that of a shared file.
    const SharedFile* find(const std::filesystem::path& path) const;

    // Call before each frame, with the time since the last call. Reads what other windows have written, and now and
    // then repeats the writes that have failed. Returns whether any contents have changed.
    bool refresh(double seconds);
    // Returns infinity unless a write has failed.
    double seconds_until_retry() const;
    // These two concern the changes that SharedFile::sync_soon() has postponed.
    bool has_pending_writes() const;
    void flush();

    // The platform calls this if the files will not last although writing them succeeds, as in a browser that forbids
    // storage.
    void set_is_volatile(bool is_volatile) { is_volatile_ = is_volatile; }
    // Returns whether some work would be lost if the window were closed now.
    bool is_failing() const { return is_volatile_ || !write_error().empty(); }
    // Returns "PATH: MESSAGE" for a file that cannot be written, or an empty text.
    std::string write_error() const;
    // See SharedFile::take_set_aside. Each call returns one file.
    std::optional<std::filesystem::path> take_set_aside();

  private:
    std::vector<SharedFile*> files_;
    std::vector<SharedFile*> work_files_; // a subset of files_
    double seconds_since_retry_ = 0;
    bool is_volatile_ = false;
};

} // namespace app
