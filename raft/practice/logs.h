// Logs as papers and exams print them: only the terms of the entries, and perhaps each node's current term.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/sim/config.h"

namespace practice::inline abi {

using raft::Index;
using raft::NodeId;
using raft::Term;

inline constexpr std::size_t kMaxEntries = 20; // in a log, not counting TypedLogs::assumed_entries
inline constexpr Index kMaxFirstIndex = 2000;  // of a table that leaves out the first entries
inline constexpr Term kMaxTerm = 99;
inline constexpr std::size_t kMaxTextSize = 20'000; // in bytes

using Terms = std::vector<Term>;

struct LogRow {
    Terms terms;
    std::optional<Term> current_term = {};
    // Crashes and cuts matter only for the next election. Later a node may return, and a link may be restored.
    bool is_down = false;
    raft::NodeSet cut_off_from = {};
    friend bool operator==(const LogRow&, const LogRow&) = default;
};

using Logs = std::vector<LogRow>; // by node; 1 to raft::kMaxNodes

// What a question says about a node that is up, beyond its disk (Figure 2's volatile state).
struct VolatileState {
    bool is_leader = false; // the node leads its current term now
    std::optional<Index> commit_index = {};
    friend bool operator==(const VolatileState&, const VolatileState&) = default;
};

using VolatileStates = std::vector<VolatileState>; // by node; nothing is known of the nodes past its end

// What a line of a typed table is for.
enum class LineRole : std::uint8_t {
    Log,
    Indexes,
    State, // what a node knows or is, such as "S1 is the leader" or "nextIndex: 4 3 4"
    Remark,
};

struct TypedLine {
    std::size_t number = 0; // from 1; counts all lines of the text, also empty ones
    std::string text;       // as typed, but without its marker and the spaces around it
    LineRole role = LineRole::Remark;
    // If this is set, the line may as well have this role, and the text is refused until a marker settles it.
    std::optional<LineRole> other_role = {};
    bool is_marked = false;        // it begins with a marker, such as "[log]"
    bool has_several_rows = false; // as in "1 2 / 1"; the roles are those of its doubtful row, or else of a log
    friend bool operator==(const TypedLine&, const TypedLine&) = default;
};

struct LogsProblem {
    enum class Kind : std::uint8_t {
        NoLog,
        TooManyLogs,
        TooManyEntries,
        NotATerm,
        Hole,          // the log has no entry at the index `word`, but has later ones
        TwoReadings,   // `word` and `other` are how each reading could be typed
        OtherNotation, // the cell `word` is not written like the first one, `other`
        OtherColumns,  // `word` shows that the columns of the table are not just indexes
        LateStart,     // the first index is `word`, which is above kMaxFirstIndex
        TooLong,       // the text has more than kMaxTextSize bytes
        SeveralLogs,   // the row `word` may hold more than one log
        RepeatedLabel, // an earlier log has the label `word` too
        WrongIndex,    // an entry of the log has the index `word`, where `other` is expected
        NotIndexes,    // the numbers in `word` should be the indexes, but do not count up, or contradict other indexes
    };
    Kind kind = Kind::NoLog;
    std::size_t row = 0; // from 1; counts only logs
    std::string word = {};
    std::string other = {};
    std::optional<TypedLine> doubtful_line = {}; // for TwoReadings, if it is the role of a line that is in doubt
};

// What the user calls each node: distinct words and numbers, perhaps in parentheses. Empty: the letters A, B, C …
using Labels = std::vector<std::string>;

// The commands of a log as they were typed, one for each entry after the assumed ones: only the command, such as "x←3"
// or "710", and "" for an entry that has none. Empty if no entry has one.
using Commands = std::vector<std::string>;

struct TypedLogs {
    Logs logs; // in the order typed
    Labels labels;
    std::vector<std::string> ignored; // captions, indexes and remarks, on which no answer depends
    // If the typed indexes begin after 1, each log in `logs` begins with this many assumed entries of term 1.
    Index assumed_entries = 0;
    std::optional<NodeId> leader = {};   // the first node that the text calls the leader
    std::vector<Commands> commands = {}; // by node
    bool is_renumbered = false;          // the text has an entry at index 0, which has become index 1
    VolatileStates states = {};          // one for each log; their indexes are those of `logs`
};

// Reads a table in which each log has a label, cells and remarks, such as "(a) 1 1 4 @5", and all cells have one
// notation. Returns a problem if the role of any line is in doubt. docs/practice.md lists the forms.
std::variant<TypedLogs, LogsProblem> read_typed_logs(std::string_view text);
// Returns only the logs.
std::variant<Logs, LogsProblem> parse_logs(std::string_view text);

// Returns the role of each line that is neither empty nor a border, even if the logs cannot be read. Returns none for a
// text with more than kMaxTextSize bytes or 100 rows.
std::vector<TypedLine> roles_of_lines(std::string_view text);
// "[log]", "[indexes]", "[state]" or "[remark]". At the start of a line, it settles the line's role.
std::string_view marker_of(LineRole role);
// Returns the text with this role for the line of this number, from 1. The line has a marker only if it needs one, so
// choosing its earlier role restores the text. Without a role, the marker is removed. An unknown line changes nothing.
std::string with_role(std::string_view text, std::size_t line, std::optional<LineRole> role);

// One line for each log; parse_logs reads it back.
std::string write_logs(const Logs& logs);
// Writes each log after its label. It uses letters instead if parse_logs would misread a label.
std::string write_labelled_logs(const Logs& logs, const Labels& labels);

// Returns the node's letter if it has no label.
std::string label_of(NodeId node, const Labels& labels);

// "1 1 4"; "-" if there are none.
std::string write_terms(const Terms& terms);
// "1(x←3) 1(add) 2", which read_typed_logs reads back after a label. `commands` may be shorter than `terms`. A command
// that no text can hold, such as one with an unmatched bracket, is left out.
std::string write_entries(const Terms& terms, const Commands& commands);

Terms terms_of(const raft::Log& log);
raft::Log log_of(const Terms& terms);
inline raft::LogPosition last_position(const Terms& terms) {
    return {terms.empty() ? 0 : terms.back(), terms.size()};
}
Index common_prefix_length(const Terms& a, const Terms& b);

// The highest term in the logs and the current terms.
Term highest_term(const Logs& logs);

// A cluster that starts with these logs on its disks. A node without a current term is in the highest one.
sim::Config cluster_with(const Logs& logs);

// Returns whether a node with the second log may vote for one with the first (§5.4.1).
bool gets_vote(const Terms& candidate, const Terms& voter);

// Returns whether both nodes are up, and their link works.
bool can_reach(const Logs& logs, NodeId from, NodeId to);

// Returns the nodes that would vote for this one in a new term, itself included. A node that is down gets no votes
// and gives none.
raft::NodeSet voters_of(const Logs& logs, NodeId candidate);
bool is_majority(const Logs& logs, raft::NodeSet nodes);
raft::NodeSet electable_nodes(const Logs& logs);

} // namespace practice::inline abi
