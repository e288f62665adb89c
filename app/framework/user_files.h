// The user's own files: the current one, the recent ones, and the dialog that chooses them.
#pragma once

#include <cstdint>
#include <ctime>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/framework/overlays.h"
#include "app/framework/shared_file.h"
#include "app/system/file_system.h"
#include "app/system/os/system.h"

namespace app {

// Returns a path that names the same file when the program starts in another folder.
std::string absolute_path(const std::string& path);

// The user's file for the current run: the one that it was opened from or saved to.
class SavedFile {
  public:
    SavedFile() = default; // no file

    // The file holds this version of the run (Session::version). An empty path and "-" mean no file.
    SavedFile(const std::string& path, std::uint64_t version);

    const std::string& path() const { return path_; }

    // Returns whether the run has changes that the file lacks.
    bool is_outdated(std::uint64_t version) const { return !path_.empty() && version != version_; }

    // Returns whether another program has changed the file, so that saving would overwrite its work.
    bool is_changed_externally() const;

  private:
    std::string path_;
    std::uint64_t version_ = 0;
    std::optional<os::FileStatus> stamp_;
};

inline constexpr std::size_t kMaxRecentFiles = 10;

struct RecentFile {
    std::string path; // absolute
    std::string name; // for the menu: with its folder if another recent file has the same name
};

// The files that the user most recently opened or saved, persisted across launches. Missing files stay in the list but
// are hidden, since they may be on an unmounted disk.
class RecentFiles final : public SharedFile {
  public:
    // With an empty path, nothing is persisted.
    explicit RecentFiles(std::filesystem::path file);

    // The files that exist, the newest first.
    const std::vector<RecentFile>& existing() const { return existing_; }

    // Synchronizes the list with other windows, and checks again which files exist.
    void refresh();

    // Moves a file to the front of the list. Returns a problem only if the previous call had none.
    std::optional<FileProblem> add(const std::string& path);

  private:
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override;
    nlohmann::json merge(const JsonVersions& root) const override;

    std::vector<std::string> paths_;
    std::vector<RecentFile> existing_;
    bool problem_reported_ = false;
};

// A request to the desktop to show its own file dialog. The answer arrives later as a FileDialogAnswer.
struct FileDialogRequest {
    Dialog dialog = Dialog::None; // Open, Save or Export; None cancels the last request
    std::string title;
    std::string button;         // the label of the button that accepts
    std::string file_type_name; // the name of the accepted file type
    std::string path;           // where to start; a folder ends in /
};

// Returns false if there is no desktop service that shows file dialogs. Never blocks.
using OpenDesktopDialog = std::function<bool(const FileDialogRequest& request)>;

} // namespace app
