#include "app/lab/experiment_files.h"

#include "app/system/file_system.h"

namespace app {

std::filesystem::path experiment_path(const std::filesystem::path& assets, std::string_view id) {
    return assets / "experiments" / (std::string(id) + ".json");
}

std::vector<std::string> experiment_ids(const std::filesystem::path& assets) {
    std::vector<std::string> ids;
    for (const std::filesystem::path& path : json_files(assets / "experiments"))
        ids.push_back(path.stem().string());
    return ids;
}

std::variant<lab::Experiment, file::Problem> load_experiment(const std::string& path) {
    const auto text = read_text_file(path);
    if (const auto* problem = std::get_if<file::Problem>(&text)) return *problem;
    return lab::read_experiment(std::get<std::string>(text));
}

} // namespace app
