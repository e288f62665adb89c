// A JSON file of the user that several windows or browser tabs change at the same time. Each window reads the file
// before it writes, and adds only its own changes. Before a write destroys anything that this version cannot read, the
// file is set aside as a copy.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <memory>

#include "app/system/file_system.h"
#include "app/system/os/system.h"

namespace app {

// The three versions of a JSON value in a merge. Null stands for a missing value.
struct JsonVersions {
    const nlohmann::json& base;   // what this window read or wrote last
    const nlohmann::json& own;    // the base with the changes of this window
    const nlohmann::json& stored; // the base with the changes of other windows

    JsonVersions member(const std::string& key) const;
    bool has_own_change() const;
    bool has_stored_change() const;
};

// Merges objects member by member. If both sides have changed any other value, this window's change wins.
nlohmann::json merge_members(const JsonVersions& versions);
// Merges a list of distinct strings. The elements that only other windows have added come last.
nlohmann::json merge_string_lists(const JsonVersions& versions);
// Merges an object of numbers that never decrease.
nlohmann::json merge_maxima(const JsonVersions& versions);

// A derived class holds the contents, and calls sync() at the end of its constructor and after each change.
class SharedFile {
  public:
    enum class Layout : std::uint8_t { Compact, Indented };

    // With an empty path, nothing is persisted.
    explicit SharedFile(std::filesystem::path path, Layout layout = Layout::Compact);
    SharedFile(const SharedFile&) = delete;
    SharedFile& operator=(const SharedFile&) = delete;
    virtual ~SharedFile();

    const std::filesystem::path& path() const { return path_; }

    // Adopts the changes of other windows, and stores those of this one. If storing fails, the changes stay in
    // memory and the next call tries again. References into the contents become invalid.
    void sync();
    // Use this instead of sync() for a change that may be one keystroke of many. The program then calls sync() at the
    // end of the frame or, while the user is typing, a moment later.
    void sync_soon() { has_pending_write_ = true; }
    bool has_pending_write() const { return has_pending_write_; }
    // Says why the last sync() could not store the changes.
    const std::optional<FileProblem>& problem() const { return problem_; }
    // Returns whether the file has been written since sync() last read it.
    bool has_changed_on_disk() const;
    // Returns whether sync() has adopted changes of other windows since the last call.
    bool take_was_reloaded() { return std::exchange(was_reloaded_, false); }
    // Returns the path of the copy, if sync() has set the file aside since the last call.
    std::optional<std::filesystem::path> take_set_aside() { return std::exchange(set_aside_, std::nullopt); }

    // Merges three texts of this file. A browser needs this, because each of its tabs works on a copy of the file.
    std::string merge_texts(std::string_view base, std::string_view own, std::string_view stored) const;

  private:
    virtual nlohmann::json to_json() const = 0;
    // Replaces the contents, and skips invalid parts.
    virtual void load(const nlohmann::json& root) = 0;
    // It is called only if both sides have changed. Each version may be damaged in any way. The result should keep the
    // stored values that load() skips: if it lacks one, the file is set aside.
    virtual nlohmann::json merge(const JsonVersions& root) const = 0;

    nlohmann::json merge_roots(const JsonVersions& root) const;
    bool try_to_sync();
    std::optional<FileProblem> set_aside(const std::string& bytes);

    std::filesystem::path path_;
    Layout layout_;
    std::unique_ptr<nlohmann::json> base_; // null before the first sync()
    std::optional<os::FileStatus> status_; // of the file, when it was last read
    std::optional<FileProblem> problem_;
    std::optional<std::filesystem::path> set_aside_;
    bool has_pending_write_ = false;
    bool was_reloaded_ = false;
    bool was_stored_ = false; // the file has existed, so it is written again if it is deleted or damaged
};

} // namespace app
