// Runs the benchmarks. Unlike Google Benchmark's own main(), it fails if a benchmark did not do its work or none ran.
#include <benchmark/benchmark.h>

#include "bench/verify.h"

namespace {

bool& any_failed() {
    static bool failed = false;
    return failed;
}

} // namespace

bool bench::verify(benchmark::State& state, bool done, const char* failure) {
    if (done) return true;
    state.SkipWithError(failure);
    any_failed() = true;
    return false;
}

int main(int argc, char** argv) {
    benchmark::Initialize(&argc, argv);
    if (benchmark::ReportUnrecognizedArguments(argc, argv)) return 2;
    const std::size_t count = benchmark::RunSpecifiedBenchmarks();
    benchmark::Shutdown();
    return count == 0 || any_failed() ? 1 : 0;
}
