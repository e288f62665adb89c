#include "app/play/files/example_run.h"

#include <algorithm>
#include <vector>

#include "app/play/code/line_search.h"
#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "app/system/assets.h"
#include "raft/check/schedules.h"

namespace app {
namespace {

constexpr sim::Time kMaxExampleLength = 3 * sim::kSecond;
constexpr std::uint64_t kMaxExampleSeeds = 200;

// Returns the scenario with the options and flaws of `model` that change the listing.
file::Scenario with_listing_of(const sim::Config& model, file::Scenario scenario) {
    sim::Config& config = scenario.config;
    config = explore::with_flaws(std::move(config), explore::flaws_of(model));
    config.options.replicate = model.options.replicate;
    config.options.extensions = model.options.extensions.intersection_with({raft::Rule::BeginTermWithNoOp});
    config.timing.back_up = model.timing.back_up;
    config.timing.max_entries = model.timing.max_entries;
    config.timing.disk = 0;
    return {.config = std::move(config), .inputs = std::move(scenario.inputs)};
}

std::vector<ExampleRun> load_examples(const std::vector<std::filesystem::path>& paths) {
    std::vector<ExampleRun> examples;
    for (const std::filesystem::path& path : paths) {
        auto loaded = load_scenario(path.string());
        if (auto* scenario = std::get_if<file::Scenario>(&loaded))
            examples.push_back({std::move(*scenario), path.string()});
    }
    return examples;
}

} // namespace

std::optional<ExampleRun> example_of_line(const std::filesystem::path& assets, const CodeLibrary& library,
                                          const sim::Config& config, std::string_view id) {
    const auto executes = [&](ExampleRun& example) {
        file::Scenario& scenario = example.scenario;
        scenario.now = first_execution(library, scenario, scenario.until.value_or(kMaxExampleLength), id);
        return scenario.now.has_value();
    };
    // Scenarios with few inputs are the easiest to follow.
    std::vector<ExampleRun> examples = load_examples(scenario_files(assets));
    std::ranges::stable_sort(examples, {}, [](const ExampleRun& example) { return example.scenario.inputs.size(); });
    for (ExampleRun& example : examples) {
        if (executes(example)) return example;
    }

    // A counterexample leads to a rare situation in a few moves. Those of the cluster's own flaws come first.
    std::vector<std::filesystem::path> counterexamples;
    for (const explore::Flaws& flaws : {explore::flaws_of(config), explore::all_flaws()}) {
        for (const explore::Flaw& flaw : flaws)
            counterexamples.push_back(counterexample_path(assets, explore::id_of(flaw)));
    }
    std::ranges::move(load_examples(counterexamples), std::back_inserter(examples));
    for (ExampleRun& example : examples) {
        example = {with_listing_of(config, std::move(example.scenario))};
        if (executes(example)) return example;
    }

    // Every flawed listing has a few lines that only some flaws lead to, such as those for a second leader in a term.
    // Half of these runs therefore try another flaw than the cluster's own.
    const explore::Flaws flaws = library.expressible_flaws();
    for (std::uint64_t seed = 0; seed < kMaxExampleSeeds; ++seed) {
        const bool has_other_flaw = seed % 2 == 1 && !config.options.is_correct_raft();
        const sim::Config model =
            has_other_flaw ? explore::with_flaws(config, {flaws[seed / 2 % flaws.size()]}) : config;
        check::Schedule schedule = check::random_schedule(seed);
        ExampleRun example{with_listing_of(model, {.config = schedule.config, .inputs = std::move(schedule.inputs)})};
        if (executes(example)) return example;
    }
    return std::nullopt;
}

} // namespace app
