// Finds the unknown keys of a trace that were meant to be read. The reader ignores them, which could hide a second
// leader or different commands, or accuse a rightful leader.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "raft/file/import/trace_files.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/problem.h"
#include "raft/sim/config.h"

namespace file::inline abi {

struct MisspeltKey {
    std::string written;
    std::string_view meant;
};

// Examines the keys of a trace, one event after the other.
class KeyInspector {
  public:
    void inspect(const JsonValue& event);

    // The first key that resembles a key such as "role" which its event lacks, or that stands for an entry's "op".
    const std::optional<MisspeltKey>& misspelt() const { return misspelt_; }
    // The first key such as "commitIndex" in a line of state without "commit". A logger may mean something else by it.
    const std::optional<MisspeltKey>& synonym() const { return synonym_; }
    // Returns an unknown key of entries that may hold their commands, or nullopt if no commands seem to be missed.
    std::optional<std::string> key_of_unread_commands() const;

  private:
    struct Meaning {
        std::string normalized;
        std::string_view similar_to; // a key that is read, or empty
        std::string_view synonym_of; // the same
    };

    void inspect_entry(const JsonValue::Object& entry);
    void find_command_key(const JsonValue::Object& object);
    const Meaning& meaning_of(const std::string& key);

    std::map<std::string, Meaning> meanings_; // cached, because every line repeats its keys
    std::optional<MisspeltKey> misspelt_;
    std::optional<MisspeltKey> synonym_;
    std::optional<std::string> command_key_;       // the first synonym of "op"
    std::optional<std::string> unknown_entry_key_; // the first other key of an entry without "op"
};

// Reports the first misspelt key. Returns nullopt if there is none, or if the text is no trace.
std::optional<Problem> find_misspelt_key(std::string_view text);

// Reports the first misspelt key of the trace inside a saved run. `config` must hold an imported trace.
std::optional<Problem> find_misspelt_key(const sim::Config& config);

// Reports the first misspelt key in the files of one run.
std::optional<TraceFileProblem> find_misspelt_key_in_files(std::span<const TraceFile> files);

} // namespace file::inline abi
