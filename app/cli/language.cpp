#include "app/cli/language.h"

#include "app/cli/report.h"
#include "app/io/assets.h"
#include "app/io/file_system.h"

namespace app {

std::variant<Languages, int> languages_with(const std::string& code) {
    const auto assets = find_assets(environment("RAFTARIUM_ASSETS"), program_file());
    if (!assets) {
        return report_bad_input(
            "assets", "reading",
            "i18n/en.json is missing, expected the program's assets beside it or in $RAFTARIUM_ASSETS");
    }
    auto loaded = Languages::load(*assets);
    if (const auto* error = std::get_if<std::string>(&loaded)) return report_bad_input("assets", "reading", *error);
    auto& languages = std::get<Languages>(loaded);
    if (languages.find(code) != nullptr) return std::move(languages);
    return report_bad_usage("--lang", '"' + code + "\" is not understood, expected " + languages.codes());
}

} // namespace app
