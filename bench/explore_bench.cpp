// Measures the explorer: proofs within bounds, and the search for each counterexample from a new cluster.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <string>

#include "bench/memory.h"
#include "bench/verify.h"
#include "raft/explore/explorer.h"

namespace {

using Status = explore::Explorer::Status;

void explore_until(benchmark::State& state, const explore::Request& request, Status expected) {
    for (auto _ : state) {
        const double before = bench::allocated_megabytes();
        double peak = before;
        explore::Explorer explorer(request);
        while (explorer.advance(200'000) == Status::Running)
            peak = std::max(peak, bench::allocated_megabytes());
        state.counters["states"] = static_cast<double>(explorer.state_count());
        state.counters["MB"] = peak - before;
        bench::verify(state, explorer.status() == expected, "the search has another result");
    }
}

void explore_proof(benchmark::State& state) {
    explore_until(state,
                  {.flaws = {},
                   .nodes = 3,
                   .terms = static_cast<raft::Term>(state.range(0)),
                   .log = static_cast<raft::Index>(state.range(1)),
                   .crashes = state.range(2) != 0},
                  Status::Proved);
}

BENCHMARK(explore_proof)
    ->ArgNames({"terms", "log", "crashes"})
    ->Args({2, 1, 1})
    ->Args({2, 2, 0})
    ->Args({3, 1, 0})
    ->Args({3, 1, 1})
    ->Unit(benchmark::kMillisecond);

void explore_counterexample(benchmark::State& state) {
    const explore::Flaw flaw = explore::all_flaws()[static_cast<std::size_t>(state.range(0))];
    state.SetLabel(std::string(explore::id_of(flaw)));
    explore_until(state, {.flaws = {flaw}}, Status::Found);
}

void add_flaws_that_break(benchmark::internal::Benchmark* benchmark) {
    const explore::Flaws flaws = explore::all_flaws();
    for (std::size_t i = 0; i < flaws.size(); ++i) {
        const bool is_too_long = flaws[i] == explore::Flaw(raft::Rule::CountOnlyCurrentReplies);
        if (explore::damage_of(flaws[i]) != raft::Damage::Cost && !is_too_long)
            benchmark->Arg(static_cast<std::int64_t>(i));
    }
}

BENCHMARK(explore_counterexample)->Apply(add_flaws_that_break)->Iterations(1)->Unit(benchmark::kMillisecond);

} // namespace
