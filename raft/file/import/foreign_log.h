// Converts the existing log formats of other programs to the event format of docs/events.md: debug logs of the MIT
// labs, state traces and server logs of etcd, and error traces of the TLC model checker.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/file/text/problem.h"
#include "raft/sim/trace_source.h"

namespace file::inline abi {

enum class ForeignLog { Dslogs, Etcd, Tlc };

// The names used on the command line, in the order of ForeignLog.
inline constexpr std::array<std::string_view, 3> kForeignLogNames{"dslogs", "etcd", "tlc"};

// Detects the format from the first line that is characteristic of one. Returns nullopt if there is no such line.
std::optional<ForeignLog> detect_log_format(std::string_view text);

// If the text is a log of a well-known Raft library that no converter reads, returns a problem that says so. Call it
// only for a text that could not be read, because it goes by a single line.
std::optional<Problem> find_unsupported_log(std::string_view text);

// Undoes the changes that an editor, a shell or a web page may have made. An unknown encoding is tolerated, because
// such bytes occur only in text that the converters ignore.
std::string normalize_log(std::string_view log);

// Returns whether the text looks like a run, possibly a malformed one, rather than unrelated text.
bool looks_like_run(std::string_view text);

struct Conversion {
    std::string events;
    std::vector<std::string> notes; // for the user: what was left out
    sim::TraceSource source = {};   // with the same notes; see "conversion" in docs/events.md
    // A debug log may hold several tests, each with a new cluster. This conversion is then the first test that failed,
    // or else the last, and these are the others in order.
    std::vector<Conversion> other_tests = {};
    bool is_failed_test = false;

    // Does nothing if there is a note with this id.
    void add_note(sim::TraceSource::Note note);
    void note_omitted_nodes(const std::string& names);
    // Each adds a note, unless `count` is 0.
    void note_skipped_lines(std::size_t count);
    void note_undone_events(std::size_t count);
};

using ConversionResult = std::variant<Conversion, Problem>;
// If the log is made of several files, `first_lines` has the number of the first line of each, in order and from 1.
ConversionResult convert(ForeignLog kind, std::string_view log, std::span<const std::size_t> first_lines = {});

} // namespace file::inline abi
