#include "app/framework/file_types.h"

#include <algorithm>
#include <filesystem>

#include "raft/file/text/typed_text.h"

namespace app {

std::string normalized_extension(const std::string& path) {
    return file::normalize_name(std::filesystem::path(path).extension().string());
}

std::string with_extension(Dialog dialog, const std::string& path, const std::string& suggestion) {
    if (path.empty() || (dialog != Dialog::Save && dialog != Dialog::SaveText)) return path;
    const std::string typed = normalized_extension(path);
    const std::string suggested = normalized_extension(suggestion);
    // The user may prefer a .txt file to a .csv file, but the end of "week3.1" is not an extension.
    const bool is_other_type = dialog == Dialog::SaveText && std::ranges::count(kOpenableExtensions, typed) > 0;
    return typed == suggested || is_other_type ? path : path + suggested;
}

std::string with_extension_if_unused(Dialog dialog, const std::string& path, const std::string& suggestion) {
    const std::string complete_path = with_extension(dialog, path, suggestion);
    std::error_code error;
    return std::filesystem::exists(complete_path, error) ? path : complete_path;
}

} // namespace app
