#include "app/framework/lesson_parts.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace app {
namespace {

using Layer = std::pair<std::string_view, bool render::VisibleParts::*>;
constexpr std::array kLayers{
    Layer{"roles", &render::VisibleParts::roles}, Layer{"values", &render::VisibleParts::values},
    Layer{"terms", &render::VisibleParts::terms}, Layer{"rings", &render::VisibleParts::rings},
    Layer{"logs", &render::VisibleParts::logs},   Layer{"clients", &render::VisibleParts::clients},
    Layer{"links", &render::VisibleParts::links}, Layer{"messages", &render::VisibleParts::messages},
};

// In the order of Panel. Only the first kHideablePanelCount can be hidden; the log table is hidden with the logs.
constexpr std::array<std::string_view, 7> kPanels{"timeline", "inspector", "events", "top_bar",
                                                  "request",  "log_table", "code"};
constexpr std::size_t kHideablePanelCount = 3;

constexpr auto kHideableNames = [] {
    std::array<std::string_view, kLayers.size() + kHideablePanelCount> names;
    auto end = std::ranges::transform(kLayers, names.begin(), &Layer::first).out;
    std::ranges::copy(std::span(kPanels).first<kHideablePanelCount>(), end);
    return names;
}();

} // namespace

lesson::PartNames lesson_parts() {
    return {.to_hide = kHideableNames, .to_point_at = kPanels};
}

std::string_view name_of(Panel panel) {
    return kPanels[static_cast<std::size_t>(panel)];
}

std::optional<Panel> panel_named(std::string_view name) {
    const auto found = std::ranges::find(kPanels, name);
    if (found == kPanels.end()) return std::nullopt;
    return static_cast<Panel>(found - kPanels.begin());
}

render::VisibleParts layers_without(const lesson::HiddenParts& hidden) {
    render::VisibleParts layers;
    for (const auto& [name, layer] : kLayers)
        layers.*layer = !hidden.contains(name);
    return layers;
}

} // namespace app
