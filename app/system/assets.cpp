#include "app/system/assets.h"

#include "app/system/file_system.h"
#include "app/system/os/system.h"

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
        if (!std::filesystem::is_regular_file(candidate / "i18n" / "en.json", error)) continue;
        // Normalizing would drop one of the backslashes with which a network path of Windows begins.
        return candidate.string().starts_with(R"(\\)") ? candidate : candidate.lexically_normal();
    }
    return std::nullopt;
}

std::optional<std::filesystem::path> find_assets() {
    return find_assets(os::environment_variable("RAFTARIUM_ASSETS"), os::program_file());
}

std::vector<std::filesystem::path> scenario_files(const std::filesystem::path& assets) {
    return json_files(assets / "scenarios");
}

} // namespace app
