#include "app/cli/counterexample_page.h"

#include <fmt/format.h>

#include <array>

#include "app/cli/report.h"
#include "app/framework/user_files.h"
#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "app/play/text/flaw_text.h"
#include "app/play/text/input_group_text.h"
#include "app/system/assets.h"
#include "app/system/exit_code.h"

namespace app {
namespace {

constexpr std::string_view kIntroduction = R"(# What breaks without each rule

Each list of steps is a run of the real engine, stored in [assets/counterexamples](../assets/counterexamples). In the window, **Break it** plays
it step by step. Its link, `#breaks=ID`, works [like any other](browser.md#links). Bold text is what the flaw makes a node do.
[explorer.md](explorer.md) explains how such runs are found. `raftarium explore --table` writes this page.
)";

// In the order of explore::Flaw.
constexpr std::array<std::string_view, 3> kHeadings{"\n## Rules\n", "\n## Mistakes\n", "\n## Storage faults\n"};

std::string run_text(std::string_view id, const file::Scenario& scenario, const render::Catalog& catalog) {
    const explore::Story story = explore::story_of(scenario);
    std::string steps = fmt::format("[`#breaks={0}`](../assets/counterexamples/{0}.json), with {1} nodes:\n\n", id,
                                    scenario.config.options.nodes);
    int number = 0;
    for (const std::string& step : step_texts(story, catalog))
        steps += fmt::format("{}. {}\n", ++number, step);
    return steps + '\n' + breakage_text(story.breakage, catalog);
}

} // namespace

int print_counterexample_page(const render::Catalog& catalog) {
    const auto assets = find_assets();
    std::string page(kIntroduction);
    std::optional<std::size_t> section;
    for (const explore::Flaw& flaw : explore::all_flaws()) {
        if (section != flaw.index()) page += kHeadings[flaw.index()];
        section = flaw.index();
        const std::string_view id = explore::id_of(flaw);
        std::string run = fmt::format("No run is known in which `{}` breaks a property or stalls.", id);
        const bool has_counterexample = explore::damage_of(flaw) != raft::Damage::Cost;
        if (has_counterexample) {
            const std::string path = counterexample_path(assets.value_or(""), id).string();
            const auto stored = load_scenario(path);
            if (const auto* problem = std::get_if<file::Problem>(&stored)) return report_bad_input(path, *problem);
            run = run_text(id, std::get<file::Scenario>(stored), catalog);
        }
        page +=
            fmt::format("\n### {}\n\n{}\n\n{}\n", capitalized(flaw_name(flaw, catalog)), card_text(flaw, catalog), run);
    }
    return print(page, kExitSuccess);
}

} // namespace app
