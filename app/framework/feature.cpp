#include "app/framework/feature.h"

namespace app {

std::vector<FeatureCommand> offered_commands(const Workspace& workspace, std::optional<std::string_view> place) {
    std::vector<FeatureCommand> offered;
    for (const Feature& feature : workspace.features) {
        for (const FeatureCommand& command : feature.commands) {
            if (place && command.place != *place) continue;
            if (command.is_offered == nullptr || command.is_offered(workspace)) offered.push_back(command);
        }
    }
    return offered;
}

} // namespace app
