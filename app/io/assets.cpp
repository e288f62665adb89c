#include "app/io/assets.h"

#include "app/io/file_system.h"

namespace app {

std::optional<std::filesystem::path> find_assets(const std::string& override_path,
                                                 const std::filesystem::path& program) {
    const std::filesystem::path program_folder = program.parent_path();
    std::vector<std::filesystem::path> candidates;
    if (!override_path.empty()) candidates.emplace_back(override_path);
    candidates.push_back(program_folder / "assets");
    candidates.push_back(program_folder / ".." / "assets");
    candidates.push_back(program_folder / ".." / "share" / "raftarium");
#ifdef RAFTARIUM_ASSETS_DIR
    candidates.emplace_back(RAFTARIUM_ASSETS_DIR);
#endif
    for (const auto& candidate : candidates) {
        std::error_code error;
        if (std::filesystem::is_regular_file(candidate / "i18n" / "en.json", error))
            return candidate.lexically_normal();
    }
    return std::nullopt;
}

std::filesystem::path program_file() {
    std::error_code error;
    return std::filesystem::read_symlink("/proc/self/exe", error);
}

std::vector<std::filesystem::path> scenario_files(const std::filesystem::path& assets) {
    return json_files(assets / "scenarios");
}

} // namespace app
