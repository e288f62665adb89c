#include "app/framework/user_files.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"

namespace app {
namespace {

constexpr const char* kFiles = "files";

} // namespace

SavedFile::SavedFile(const std::string& path, std::uint64_t version) {
    if (path.empty() || path == "-") return;
    path_ = path;
    version_ = version;
    stamp_ = os::status_of(path);
}

bool SavedFile::is_changed_externally() const {
    const auto current_stamp = os::status_of(path_);
    return current_stamp && current_stamp != stamp_;
}

RecentFiles::RecentFiles(std::filesystem::path file) : file_(std::move(file)) {
    read();
    refresh();
}

// If the file has no list, the one in memory stays.
void RecentFiles::read() {
    const nlohmann::json root = read_user_json(file_);
    if (!member_of(root, kFiles).is_array()) return;
    paths_ = strings_in(member_of(root, kFiles));
    if (paths_.size() > kMaxRecentFiles) paths_.resize(kMaxRecentFiles);
}

void RecentFiles::refresh() {
    existing_.clear();
    for (const std::string& path : paths_) {
        std::error_code error;
        if (std::filesystem::is_regular_file(path, error)) existing_.push_back({path, {}});
    }
    for (RecentFile& recent : existing_) {
        const std::filesystem::path path = recent.path;
        const auto same_name = [&](const RecentFile& other) {
            return std::filesystem::path(other.path).filename() == path.filename();
        };
        const bool unique = std::ranges::count_if(existing_, same_name) == 1;
        recent.name = (unique ? path.filename() : path.parent_path().filename() / path.filename()).string();
    }
}

std::optional<FileProblem> RecentFiles::add(const std::string& path) {
    read(); // another window may have added some
    std::error_code error;
    // The C++ library does not know that a network path of Windows is absolute.
    const std::string absolute =
        path.starts_with(R"(\\)") ? path : std::filesystem::absolute(path, error).lexically_normal().string();
    if (error) return std::nullopt;
    std::erase(paths_, absolute);
    paths_.insert(paths_.begin(), absolute);
    if (paths_.size() > kMaxRecentFiles) paths_.resize(kMaxRecentFiles);
    refresh();
    if (file_.empty()) return std::nullopt;
    const nlohmann::json root{{kFiles, paths_}};
    const std::string text = root.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
    auto problem = write_user_file(file_, text);
    const bool was_already_reported = problem_reported_;
    problem_reported_ = problem.has_value();
    if (was_already_reported) return std::nullopt;
    return problem;
}

} // namespace app
