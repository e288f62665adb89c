// A figure means nothing if the measured work was not done, so every benchmark verifies its work.
#pragma once

#include <benchmark/benchmark.h>

namespace bench {

// Unless `done` is true, reports `failure` instead of the benchmark's figures and makes the program exit with 1.
// Returns `done`.
bool verify(benchmark::State& state, bool done, const char* failure);

} // namespace bench
