// Describes which facts about a run are known and which actions it allows. A simulated run knows and allows everything.
// An imported trace cannot be changed, and only what it reports is known. Code in the layers above raft/check uses this
// class instead of testing whether a run was imported.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "raft/sim/trace_source.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

// Parts of a node's state that a trace may omit. They are then not shown.
enum class Detail : std::uint8_t {
    Value,    // of the state machine
    Votes,    // who voted for a candidate
    VotedFor, // a node's own vote
    Leader,   // the leader that it knows of
    Commit,   // its commit index
    Applied,  // if omitted, committed entries count as applied
    Match,    // a leader's matchIndex
    Next      // a leader's nextIndex
};
inline constexpr std::size_t kDetailCount = static_cast<std::size_t>(Detail::Next) + 1;

// What a node says about a leader that reports nothing itself.
struct LeaderReport {
    Time at = 0;
    raft::Term term = 0;
    NodeId reporter = raft::kNobody;
    Time until = kNever; // when the reporter stopped following that leader
};

// A view of a world or its configuration, which must outlive it.
class Capabilities {
  public:
    // The capabilities at the world's current time.
    explicit Capabilities(const World& world)
        : trace_(world.config.imported.get()),
          now_(world.now),
          lacks_value_(world.clients.empty() && begins_with_foreign_commands(world.config)) {}
    // The capabilities at the end of a run.
    explicit Capabilities(const Config& config) : trace_(config.imported.get()), now_(kLatest) {}

    // Whether the user can act on the cluster.
    bool accepts_inputs() const { return is_simulated(); }
    // Whether the run can be played past its end, or again with other inputs or rules.
    bool can_simulate() const { return is_simulated(); }

    // Whether the nodes run this program's engine. If not, a violation of any property is a bug for the user to see.
    bool trusts_nodes() const { return is_simulated(); }
    // Whether every event and its cause are known, so that an event that is missing from the run did not happen.
    bool knows_all_events() const { return is_simulated(); }
    // Whether every rule that a node judged is known, and not only those that its events name.
    bool knows_all_rules() const { return is_simulated(); }
    // Whether timers, latencies and the seed are known.
    bool knows_timing() const { return is_simulated(); }
    // Whether clients, their requests and their answers are known.
    bool knows_clients() const { return is_simulated(); }
    // Whether every node's configuration is known at all times.
    bool knows_configurations() const { return is_simulated(); }
    // Whether every entry of every log is known at all times.
    bool knows_all_entries() const { return is_simulated(); }
    // Whether the state machine in a snapshot is known.
    bool knows_snapshot_contents() const { return is_simulated(); }

    // Whether the detail is known for at least one node. A simulated run that begins with foreign commands has no
    // value until a client sends a request.
    bool knows(Detail detail) const;
    bool knows(Detail detail, NodeId node) const;
    // Whether the node's own lines or messages have shown anything about its state yet.
    bool knows_state(NodeId node) const;
    // The nodes for which that never happens.
    raft::NodeSet unobserved_nodes() const;
    // The latest report that this node leads, even if it has ended. Returns nullptr if there is none, or if the node's
    // own state is known.
    const LeaderReport* last_leader_report(NodeId node) const;
    // If the node is shown as a leader only because another one says so, returns that one. Otherwise returns kNobody.
    NodeId reporter_of(NodeId node) const;
    bool knows_role(NodeId node) const { return knows_state(node) || reporter_of(node) != raft::kNobody; }
    // Whether a line has given the node's term. A trace may report a role or a log without it.
    bool knows_term(NodeId node) const;
    // Whether the node's role and term were already known before this time.
    bool knew_state_before(NodeId node, Time time) const;
    // Whether the node's log is known yet. Until then, it cannot be assumed to be empty.
    bool knows_log(NodeId node) const;
    // Whether all fields of the message are known.
    bool knows_all_fields(MessageId message) const;
    // The name that the program which wrote the trace uses for the node. Empty in a simulated run.
    std::string_view original_name(NodeId node) const;
    // What people call the node, such as the name of an etcd member. Empty unless a converter has found one.
    std::string_view label(NodeId node) const;
    // Returns nullptr in a simulated run.
    const TraceSource* source() const;
    // The keys of a trace that were not read. Returns nullptr in a simulated run.
    const UnreadKeys* unread_keys() const;
    // Whether a trace reports log entries, if only under a key that was not read.
    bool reports_entries() const;
    // The line of the user's file that has caused the event with this number. It is unknown in a simulated run.
    Place place_of_event(std::uint64_t event) const;
    // The same for a line of the trace; see LineOrigins.
    Place place_of_line(std::size_t line) const;

  private:
    bool is_simulated() const { return trace_ == nullptr; }
    bool is_meaningless(Detail detail) const { return detail == Detail::Value && lacks_value_; }

    const ImportedTrace* trace_;
    Time now_;
    bool lacks_value_ = false;
};

} // namespace sim::inline abi
