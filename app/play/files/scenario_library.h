// The scenarios that come with the program.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "render/scene/catalog.h"

namespace app {

struct LibraryScenario {
    std::string path;
    std::string id;   // the file's name without its extension
    std::string name; // as written in the file
};

class ScenarioLibrary {
  public:
    explicit ScenarioLibrary(const std::filesystem::path& assets);

    const std::vector<LibraryScenario>& scenarios() const { return scenarios_; }

    // The id of the scenario at this path; empty if the path is not one of them.
    std::string id_of(const std::string& path) const;

  private:
    std::vector<LibraryScenario> scenarios_;
};

// Returns the id of the scenario with this name (saved runs keep the name), or an empty string.
std::string_view find_scenario_id(std::span<const LibraryScenario> scenarios, std::string_view name);

// Returns the scenario's title in the current language, falling back to `name`.
std::string scenario_title(const render::Catalog& catalog, std::string_view id, std::string_view name);

} // namespace app
