// Reads the keys of a trace in the spellings that programs use, such as Figure 2's "commitIndex", and remembers those
// that it cannot read. An ignored key could hide a second leader or different commands, or accuse a rightful leader.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raft/file/import/trace_names.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/problem.h"
#include "raft/sim/imported_trace.h"

namespace file::inline abi {

// Returns the key in lower case and without separators: "commitindex" for "Commit_Index".
std::string fold_key(std::string_view key);

class TraceKeys {
  public:
    // Rewrites the event with the keys of docs/events.md. A key keeps its spelling if the event also has the proper
    // one, or if its value could not be read. `line` is the event's line in the text.
    void normalize(JsonValue::Object& event, const TraceNames& names, std::uint32_t line);

    const sim::UnreadKeys& unread() const { return unread_; }
    // The first key that may stand for a proper one or for something else, and that proper key.
    const std::optional<std::pair<std::string, std::string>>& ignored() const { return ignored_; }

  private:
    struct Spelling;
    struct Meaning {
        std::string folded;
        const Spelling* in_state = nullptr;   // what the key stands for in the line of a node
        const Spelling* in_message = nullptr; // and in that of a message
        std::string_view in_entry;            // "term", "op" or empty
        std::string_view similar_to;          // a key that it resembles, or empty
        bool is_state_key = false;            // exactly as the manual writes it
        bool is_entry_metadata = false;       // such as "index", which holds no command
    };

    const Meaning& meaning_of(const std::string& key);
    void rename(JsonMember& member, const Spelling& spelling, const TraceNames& names, std::uint32_t line);
    void inspect(const JsonMember& member, JsonValue::Object& event, bool is_message, std::uint32_t line);
    void refuse(const JsonMember& member, std::string_view meant, std::uint32_t line, const std::string& problem);
    void normalize_entries(JsonValue& entries);
    void mark_dummy_entry(JsonValue::Object& event);
    void note_unknown(const JsonMember& member);

    std::map<std::string, Meaning, std::less<>> meanings_; // cached, because every line repeats its keys
    sim::UnreadKeys unread_;
    std::optional<std::pair<std::string, std::string>> ignored_;
    bool has_dummy_entries_ = false;
};

// Reports the first key of the imported trace that was meant to be read, and was not. Such a trace can be watched, but
// it must not pass a check. Returns nullopt for a simulated run.
std::optional<Problem> find_misspelt_key(const sim::Config& config);

} // namespace file::inline abi
