// Measures `raftarium check` on a large trace of another program, without the reading of the file.
#include <benchmark/benchmark.h>

#include <string>

#include "bench/verify.h"
#include "raftarium/raftarium.h"

namespace {

// A leads five nodes, and replicates one entry after another. Each line of state has the whole log, or only its change.
std::string replication_trace(std::size_t bytes, bool has_whole_logs) {
    std::string trace = "{\"event\": \"cluster\", \"nodes\": 5}\n";
    std::string log;
    for (int index = 1; trace.size() < bytes; ++index) {
        const std::string number = std::to_string(index);
        const std::string previous = std::to_string(index - 1);
        const std::string entry = R"({"term": 1, "op": "put k )" + number + "\"}";
        log += (log.empty() ? "" : ", ") + entry;
        const std::string listed =
            has_whole_logs ? "\"log\": [" + log + ']' : "\"first\": " + number + ", \"log\": [" + entry + ']';
        const auto add_state = [&](char node, const char* role) {
            trace += R"({"node": ")" + std::string(1, node) + R"(", "term": 1, "role": ")" + role +
                     R"(", "voted_for": "A", "commit": )" + previous + ", " + listed + "}\n";
        };
        const auto add_message = [&](char from, char to, const std::string& fields) {
            for (const std::string event : {"sent", "delivered"}) {
                trace += R"({"event": "message_)" + event + R"(", "from": ")" + from + R"(", "to": ")" + to +
                         R"(", "term": 1, )" + fields + "}\n";
            }
        };
        add_state('A', "leader");
        for (const char follower : {'B', 'C', 'D', 'E'}) {
            add_message('A', follower,
                        R"("type": "AppendEntries", "prev_log_index": )" + previous + R"(, "prev_log_term": )" +
                            (index > 1 ? "1" : "0") + R"(, "leader_commit": )" + previous + R"(, "entries": [)" +
                            entry + ']');
            add_state(follower, "follower");
            add_message(follower, 'A', R"("type": "AppendEntriesReply", "success": true, "match_index": )" + number);
        }
    }
    return trace;
}

void check_trace(benchmark::State& state, bool has_whole_logs) {
    const std::string trace = replication_trace(26'000'000, has_whole_logs);
    for (auto _ : state) {
        const raftarium::Verdict verdict = raftarium::judge_trace(trace);
        if (!bench::verify(state, verdict.passed(), verdict.text.c_str())) break;
    }
    state.SetBytesProcessed(state.iterations() * static_cast<std::int64_t>(trace.size()));
}

void refuse_long_trace(benchmark::State& state) {
    const std::string trace = replication_trace(60'000'000, /*has_whole_logs=*/false);
    for (auto _ : state) {
        const bool is_refused = raftarium::judge_trace(trace).outcome == raftarium::Verdict::Outcome::BadInput;
        if (!bench::verify(state, is_refused, "the trace was not refused")) break;
    }
}

BENCHMARK_CAPTURE(check_trace, whole_logs, true)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(check_trace, changes, false)->Unit(benchmark::kMillisecond);
BENCHMARK(refuse_long_trace)->Unit(benchmark::kMillisecond);

} // namespace
