// Raftarium for the tests of your own Raft: judge a trace, play a scenario, search for a counterexample.
//
// This header needs C++17, and declares nothing outside the namespace raftarium. Its functions read no files, keep no
// state, and may run on several threads at once. They report bad input in their results, and throw only if memory runs
// out. Input is UTF-8, or UTF-16 with a byte-order mark, and output is UTF-8. docs/library.md is the manual.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium {

// --- Judging a trace ---

// Properties have the ids of docs/rules.md. Those of the paper's Figure 3 are "election_safety",
// "leader_append_only", "log_matching", "leader_completeness" and "state_machine_safety".
using Properties = std::vector<std::string>;

struct Violation {
    // Or "wrong_step", "no_progress" at a trace's event "end", or "not_linearizable" for a wrong answer to a client.
    std::string property;
    double at_ms = 0;      // since the start of the run
    std::string node;      // its name in the trace, or else its letter; empty if no single node is at fault
    std::string text;      // "election_safety at 812.5 ms (line 412, node B): it leads term 3, as does A"
    std::string rule = {}; // for a wrong step in a trace: the id of the rule that it breaks
    std::string file = {}; // if the trace has several files: the name of the one with the line, without its folders
    std::size_t line = 0;  // from 1; 0 for a scenario, and for a log that had to be converted
};

struct Verdict {
    enum class Outcome {
        Held,      // this run violated nothing that could be judged; that says nothing about other runs
        Violated,  // see `violations`
        Undecided, // a required property could not be judged, or a late line might explain a violation
        BadInput   // nothing was judged
    };

    Outcome outcome = Outcome::BadInput;
    // One line with the sentence of `raftarium check`. For bad input: the place, and what was expected there.
    std::string text;
    std::vector<Violation> violations;      // in order of time; only the first ones of each property and rule
    Properties unjudged;                    // the trace reports too little for these
    std::vector<std::string> notes;         // what the reader has left out or guessed
    std::vector<std::string> warnings = {}; // what a correct program may do too, such as waiting for long

    [[nodiscard]] bool passed() const { return outcome == Outcome::Held; }
};

// Judges a trace (docs/events.md), or a log of etcd, TLC or the MIT labs. Unknown keys are ignored, unless they look
// like typing errors. It passes only if "election_safety" could be judged and, once it reports entries, also
// "leader_completeness" and "state_machine_safety". `required` replaces that list.
[[nodiscard]] Verdict judge_trace(std::string_view text);
[[nodiscard]] Verdict judge_trace(std::string_view text, const Properties& required);

struct TraceFile {
    std::string name; // for error messages
    std::string text;
};

// The same for one run in several files, such as one for each process. They are merged by time.
[[nodiscard]] Verdict judge_trace_files(const std::vector<TraceFile>& files);
[[nodiscard]] Verdict judge_trace_files(const std::vector<TraceFile>& files, const Properties& required);

// --- Playing a scenario ---

struct PlayOptions {
    std::optional<double> until_ms = {};    // 0 to 1e9; default: the scenario's end, or 5 s after its last input
    std::optional<std::uint64_t> seed = {}; // replaces the scenario's
    bool keeps_events = false;              // fills Run::events
    std::uint64_t max_events = 10'000'000;  // a longer run is refused as bad input
};

struct NodeState {
    std::string name; // "A"
    std::string role; // "follower", "candidate", "leader" or "stopped"
    std::uint64_t term = 0;
    std::uint64_t commit_index = 0; // 0 if it is stopped
    std::int64_t value = 0;         // of its state machine; 0 if it is stopped
};

struct Run {
    Verdict verdict;              // Undecided also if a recording plays differently from how it was saved
    std::vector<NodeState> nodes; // at the end; empty for bad input
    std::string events;           // lines of JSON, as `raftarium run --events` writes them
};

// Plays a scenario (docs/scenario-files.md) on Raftarium's own Raft. The result is the same on every machine.
[[nodiscard]] Run play_scenario(std::string_view text, const PlayOptions& options = {});

// --- Searching for a counterexample ---

struct SearchOptions {
    // Disabled rules, mistakes and storage faults, by the ids of docs/counterexamples.md.
    std::vector<std::string> flaws = {};
    // Bounds that are not given are widened step by step, unless both `terms` and `log` are given.
    std::optional<int> nodes = {}; // 1 to 9; default: from 3 on
    std::optional<int> terms = {}; // the highest term, 1 to 2000
    std::optional<int> log = {};   // the length of the longest log, 0 to 2000
    bool crashes = false;          // nodes crash and restart, even if no flaw needs that
    bool changes = false;          // leaders add and remove servers, even if no flaw needs that
    // The search gives up soon after it passes one of these. It reads no clock, so its result is reproducible.
    std::uint64_t max_states = 5'000'000;
    int max_megabytes = 1000; // 10 to 4000
};

struct SearchResult {
    enum class Outcome {
        Found,    // `scenario` violates a property, answers wrongly, or stays stuck (then it passes play_scenario)
        Proved,   // no run within the bounds violates Figure 3, under the assumptions of docs/explorer.md
        NotFound, // that is no proof
        BadInput
    };

    Outcome outcome = Outcome::BadInput;
    std::string text;     // one line for people
    std::string scenario; // for play_scenario, or to open in the program
    std::uint64_t states = 0;
};

// Searches the orders of events in a small cluster of Raftarium's own Raft that has these flaws.
[[nodiscard]] SearchResult find_counterexample(const SearchOptions& options);

} // namespace raftarium
