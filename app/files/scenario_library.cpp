#include "app/files/scenario_library.h"

#include <algorithm>
#include <array>

#include "app/files/open_document.h"
#include "app/io/assets.h"

namespace app {
namespace {

// The menu order: the story first, then the order of a typical course. Other files follow, sorted by name.
constexpr std::array<std::string_view, 32> kOrder{"story",
                                                  "first-election",
                                                  "replication",
                                                  "leader-crash",
                                                  "split-vote",
                                                  "partition-and-heal",
                                                  "one-of-three-down",
                                                  "four-nodes-two-down",
                                                  "nine-nodes-four-down",
                                                  "equal-timeouts",
                                                  "slow-follower",
                                                  "slow-disks",
                                                  "slow-messages",
                                                  "three-in-ten-lost",
                                                  "duplicates",
                                                  "answer-lost",
                                                  "leader-pauses",
                                                  "no-copy",
                                                  "one-copy",
                                                  "three-groups",
                                                  "hears-nobody",
                                                  "old-leader-is-asked",
                                                  "foreign-entries",
                                                  "figure-8",
                                                  "no-op",
                                                  "pre-vote",
                                                  "unheard-leader",
                                                  "snapshots",
                                                  "members",
                                                  "hand-over",
                                                  "stale-read",
                                                  "send-while-writing"};

std::ptrdiff_t menu_position(const LibraryScenario& scenario) {
    return std::ranges::find(kOrder, scenario.id) - kOrder.begin();
}

} // namespace

ScenarioLibrary::ScenarioLibrary(const std::filesystem::path& assets) {
    for (const auto& path : scenario_files(assets)) {
        const auto scenario = load_scenario(path.string());
        if (const auto* parsed = std::get_if<file::Scenario>(&scenario)) {
            scenarios_.push_back({.path = path.string(), .id = path.stem().string(), .name = parsed->name});
        }
    }
    std::ranges::stable_sort(scenarios_, {}, menu_position);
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
