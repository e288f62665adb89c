// An imported trace: the events that another program reported, prepared so that a world can follow them without running
// Raft.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/events.h"
#include "raft/core/foreign_command.h"
#include "raft/core/message.h"
#include "raft/core/node.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

// A step of a node.
struct ImportedStep {
    struct ReportedEvent {
        raft::NodeEvent event;
        bool has_rule = false; // the trace gives the deciding rule and the facts that explain it
    };
    std::size_t state_index = 0;            // the node's state after the step, as an index into ImportedTrace::states
    std::vector<ReportedEvent> node_events; // in order
};

// A message was sent. Messages are numbered in this order, together with those whose sending was not reported.
struct ImportedSend {
    raft::Message message;
    Time due = kNever; // when it was delivered or lost; kNever: not reported
    bool lost = false; // lost in flight, before it reached its receiver
    bool cut = false;  // its link was cut
};

// A message was delivered or lost. If its sending was not reported, the message itself is stored here.
struct ImportedMessageEnd {
    MessageId message = 0;
    bool lost = false;
    LostBy lost_by = LostBy::Nothing; // the reason for a loss, if reported
    raft::Message unreported;         // `from` is kNobody if the sending was reported
    bool is_guessed = false;          // the line has too few fields to tell which of the messages in flight it means
};

struct ImportedTimer {
    raft::Timer timer = raft::Timer::Election;
};

// A change to a process or to links: Kill, Restart, Pause, Resume, or an input that cuts or restores links.
struct ImportedInput {
    Input input;
    bool same_action = false;            // see TimedInput
    std::optional<raft::Disk> disk = {}; // what a Kill leaves, if the trace says that some changes were not stored
};

struct ImportedEvent {
    Time at = 0;                 // positive, and never earlier than the previous event
    NodeId node = raft::kNobody; // the affected node
    std::uint64_t cause = 0;     // the number of the event that caused it; 0 if not reported
    std::variant<ImportedStep, ImportedSend, ImportedMessageEnd, ImportedTimer, ImportedInput> payload;
    std::uint64_t number = 0; // of its first event in the run; a step without events has that of the next event
    std::uint32_t line = 0;   // see LineOrigins
};

// The fields of a message that the trace gives. The others have default values.
struct GivenFields {
    bool all = false;
    bool term = false;
    bool last_log = false; // both its index and its term
    bool prev_log_index = false;
    bool prev_log_term = false;
    bool leader_commit = false;
    bool match_index = false;
};

// A line in which a node reports its state, even if nothing has changed. The values that the line does not give may be
// out of date.
struct StateReport {
    Time at = 0;
    std::size_t state_index = 0; // into ImportedTrace::states
    std::size_t position = 0;    // how many of ImportedTrace::events precede the line's step
    std::uint32_t line = 0;      // see LineOrigins
    bool has_step = false;       // the event at `position` is that step
    bool is_late = false;        // its time is before that of the node's previous line
    bool gives_term = false;
    bool gives_role = false;
    bool gives_vote = false;
    bool gives_log = false;
    bool gives_commit = false;
    bool gives_members = false;
    bool installs_snapshot = false; // without listing the log, so it may have kept entries after the snapshot (§7)
    raft::NodeSet gives_match;      // the peers whose matchIndex it gives
};

// The event "end": a majority has been connected for at least `calm`.
struct TraceEnd {
    Time at = 0;
    Time calm = 0;
    std::uint32_t line = 0; // see LineOrigins
};

// The nodes that report each Detail.
using ReportedDetails = std::array<raft::NodeSet, kDetailCount>;

// A leader that cannot have had a majority, given all reported votes of its term.
struct MinorityLeader {
    raft::Term term = 0;
    NodeId leader = raft::kNobody;
    std::uint8_t votes = 0;
};

// A node's state after a line of the trace that lists its log or changes it.
struct LogReport {
    Time at = 0;
    raft::Term term = 0;
    raft::Role role = raft::Role::Follower;
    raft::Log log;
    std::uint64_t first_event = 0; // the number of the line's first event; 0: it has none
    bool follows_restart = false;  // the node has restarted since its previous report
    bool may_be_longer = false;    // it has installed a snapshot, and may have kept the entries after it (§7)
};

// Entries that a follower has committed in one line, and has not listed then or since. In a trace that lists only
// changes and reports no snapshots, the follower may instead have installed a snapshot that replaced them (§7).
struct UnlistedCommit {
    Time at = 0;
    raft::Term term = 0; // of the follower
    raft::Index first = 0;
    raft::Index last = 0;
};

// The clocks of threads or machines differ, so a line may be this much too late or too early.
inline constexpr Time kMaxClockSkew = kSecond;

struct ImportedTrace {
    std::vector<ImportedEvent> events;
    std::vector<raft::Node> states;
    // The changes to processes and links, with their event numbers.
    std::vector<std::pair<std::uint64_t, Input>> inputs;
    std::vector<std::string> names; // the nodes' names in the trace, in order
    // When each node's role and term were first reported; kNever: never.
    std::array<Time, raft::kMaxNodes> known_from{};
    std::array<Time, raft::kMaxNodes> log_known_from{}; // the same for its log
    std::vector<MinorityLeader> minority_leaders;       // sorted by term
    // When a line listed a node's log although its commit index lay beyond it; sorted by time. After a line without the
    // log, the log may just be out of date.
    std::vector<std::pair<Time, NodeId>> short_logs;
    ReportedDetails details{};
    std::vector<GivenFields> given_fields; // of each message, indexed by id - 1
    std::string text;                      // the trace's source text: one JSON object per line
    TraceSource source;
    std::array<Time, raft::kMaxNodes> term_known_from{};             // a line may give a role without a term
    std::array<std::vector<LogReport>, raft::kMaxNodes> log_reports; // sorted by time
    // For each node, the time up to which none of its lines can be late or missing.
    std::array<Time, raft::kMaxNodes> complete_until{};
    // The first events of the lines that may be out of order among those of their own node.
    std::set<std::uint64_t> doubtful_events;
    std::map<raft::Term, raft::Index> log_ends; // for each last term in `log_reports`, the highest last index
    raft::Index highest_reported_index = 0;     // the end of the longest log in `log_reports`
    bool has_entry_terms = false;               // false if logs are given only by their lengths
    bool has_commands = false;
    bool confirms_all_elections = true; // it reports the votes of a majority for every leader
    std::array<std::vector<LeaderReport>, raft::kMaxNodes> leader_reports;     // by leader, sorted by time
    std::array<std::vector<UnlistedCommit>, raft::kMaxNodes> unlisted_commits; // by node, sorted by index
    std::array<std::vector<StateReport>, raft::kMaxNodes> state_reports;       // by node, in order
    std::vector<TraceEnd> ends;
    UnreadKeys unread_keys;
    LineOrigins origins;

    // Returns nullptr if the leader may have had a majority.
    const MinorityLeader* find_minority_leader(const raft::Node& leader) const {
        const auto found = std::ranges::find_if(minority_leaders, [&](const MinorityLeader& minority) {
            return minority.term == leader.current_term && minority.leader == leader.id;
        });
        return found == minority_leaders.end() ? nullptr : &*found;
    }
    raft::NodeSet nodes_reporting(Detail detail) const { return details.at(static_cast<std::size_t>(detail)); }
};

// Returns how many entries at the start of the log the trace does not report.
inline raft::Index count_unreported_prefix(const raft::Log& log) {
    raft::Index count = std::min<raft::Index>(log.uniform_prefix_length(), log.last_index());
    while (count < log.last_index() && log.at(count + 1) == raft::kUnknownEntry)
        ++count;
    return count;
}

} // namespace sim::inline abi
