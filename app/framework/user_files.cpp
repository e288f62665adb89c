#include "app/framework/user_files.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"

namespace app {
namespace {

constexpr const char* kFiles = "files";

} // namespace

std::string absolute_path(const std::string& path) {
    // The C++ library does not know that a network path of Windows is absolute.
    if (path.starts_with(R"(\\)")) return path;
    std::error_code error;
    const std::filesystem::path absolute = std::filesystem::absolute(path, error);
    return error ? path : absolute.lexically_normal().string();
}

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

RecentFiles::RecentFiles(std::filesystem::path file) : SharedFile(std::move(file), Layout::Indented) {
    refresh();
}

nlohmann::json RecentFiles::to_json() const {
    return {{kFiles, paths_}};
}

void RecentFiles::load(const nlohmann::json& root) {
    paths_ = strings_in(member_of(root, kFiles));
    if (paths_.size() > kMaxRecentFiles) paths_.resize(kMaxRecentFiles);
}

nlohmann::json RecentFiles::merge(const JsonVersions& root) const {
    nlohmann::json merged = merge_members(root);
    merged[kFiles] = merge_string_lists(root.member(kFiles));
    return merged;
}

void RecentFiles::refresh() {
    sync();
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
    sync(); // a merge would put the newest files of other windows last
    const std::string absolute = absolute_path(path);
    std::erase(paths_, absolute);
    paths_.insert(paths_.begin(), absolute);
    if (paths_.size() > kMaxRecentFiles) paths_.resize(kMaxRecentFiles);
    refresh();
    const bool was_already_reported = problem_reported_;
    problem_reported_ = problem().has_value();
    if (was_already_reported) return std::nullopt;
    return problem();
}

} // namespace app
