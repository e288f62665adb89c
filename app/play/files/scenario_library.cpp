#include "app/play/files/scenario_library.h"

#include <algorithm>

#include "app/play/files/open_document.h"
#include "app/system/assets.h"

namespace app {
ScenarioLibrary::ScenarioLibrary(const std::filesystem::path& assets) {
    for (const auto& path : scenario_files(assets)) {
        const auto scenario = load_scenario(path.string());
        if (const auto* parsed = std::get_if<file::Scenario>(&scenario)) {
            scenarios_.push_back({.path = path.string(), .id = path.stem().string(), .name = parsed->name});
        }
    }
}

std::string ScenarioLibrary::id_of(const std::string& path) const {
    for (const LibraryScenario& scenario : scenarios_) {
        std::error_code error;
        if (std::filesystem::equivalent(scenario.path, path, error)) return scenario.id;
    }
    return {};
}

std::string_view find_scenario_id(std::span<const LibraryScenario> scenarios, std::string_view name) {
    const auto found = std::ranges::find(scenarios, name, &LibraryScenario::name);
    return name.empty() || found == scenarios.end() ? std::string_view() : found->id;
}

std::string scenario_title(const render::Catalog& catalog, std::string_view id, std::string_view name) {
    const std::string key = "scenario." + std::string(id);
    if (!id.empty() && catalog.contains(key)) return std::string(catalog.get(key));
    return name.empty() ? std::string(catalog.get("app.unnamed")) : std::string(name);
}

} // namespace app
