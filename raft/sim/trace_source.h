// What is known about the log from which an imported trace was made.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/sim/time.h"

namespace sim::inline abi {

struct TraceSource {
    // Something that the user should know, such as what was left out.
    struct Note {
        std::string id;   // selects a translation, which is filled with `values`
        std::string text; // in English
        std::vector<std::string> values = {};
    };

    // What people call each node. There may be fewer labels than nodes.
    std::vector<std::string> labels = {};
    // What the log's own clock showed at time 0, in microseconds since 1970 in that clock's time zone.
    std::optional<Time> clock_start = {};
    // What the converter could only guess. No property that depends on it is judged.
    bool doubts_leaders = false;  // who led which term
    bool doubts_states = false;   // all else
    std::vector<Note> notes = {}; // the most important first
};

// A line of a user's file.
struct Place {
    std::string file;     // empty if the trace is a single file
    std::size_t line = 0; // from 1; 0 if it is unknown
};

// Says where the lines of the text that was read as a trace come from. By default that text is the user's file.
struct LineOrigins {
    struct Source {
        std::size_t file = 0; // an index into `files`
        std::size_t line = 0;
    };
    std::vector<std::string> files = {};
    std::vector<Source> lines = {}; // one for each line of the text; if there are none, it is the only file
    bool is_converted = false;      // a converter has written the text, so its lines mean nothing to the user

    // `line` counts from 1.
    Place place_of(std::size_t line) const {
        if (is_converted || line == 0) return {};
        const Source source = lines.empty() ? Source{0, line} : lines.at(line - 1);
        return {files.empty() ? "" : files.at(source.file), source.line};
    }
};

// The keys that the reader had to ignore. Each is as the trace writes it.
struct UnreadKeys {
    struct Misspelt {
        std::string written;
        std::string meant;
        std::uint32_t line = 0; // see LineOrigins
        std::string problem;    // "rol: looks misspelt, expected …"
    };
    std::optional<Misspelt> misspelt; // the first that resembles a proper key, or stands for one and has a bad value
    std::string commands;             // a key of entries without "op", which may hold their commands; or empty
    std::string entries;              // a key that seems to hold a log; or empty
    std::vector<std::string> unknown; // the first few in lines of state
};

} // namespace sim::inline abi
