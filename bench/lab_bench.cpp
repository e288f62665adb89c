// Measures the laboratory on one core: curves of Figure 16, with 1,000 trials each.
#include <benchmark/benchmark.h>

#include "app/lab/experiment_files.h"
#include "app/system/assets.h"
#include "bench/verify.h"
#include "raft/lab/trial.h"

namespace {

void figure_16_trials(benchmark::State& state) {
    constexpr lab::TrialNumber kTrials = 1000;
    const auto experiment = std::get<lab::Experiment>(
        app::load_experiment(app::experiment_path(app::find_assets().value(), "failover").string()));
    const lab::Value range{state.range(0) * sim::kMillisecond, state.range(1) * sim::kMillisecond};
    const auto plan = std::get<lab::Plan>(
        lab::make_plan(experiment, experiment.setups.front().settings.with(lab::Setting::Election, range)));
    for (auto _ : state) {
        lab::Sample sample{plan.settings};
        for (lab::TrialNumber trial = 1; trial <= kTrials; ++trial)
            sample.outcomes.push_back(lab::play_trial(plan, trial));
        bench::verify(state, lab::Summary(sample, experiment.unit).unfinished() == 0, "a trial found no leader");
    }
    state.SetItemsProcessed(state.iterations() * static_cast<std::int64_t>(kTrials));
}

BENCHMARK(figure_16_trials)
    ->Args({150, 155})
    ->Args({150, 175})
    ->Args({150, 300})
    ->Args({12, 24})
    ->Unit(benchmark::kMillisecond);

} // namespace
