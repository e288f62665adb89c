// The conditions of a lesson, on a world or on the events since a step began. A step can wait until a condition holds,
// or assert one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/lesson/selector.h"
#include "raft/sim/client.h"
#include "raft/sim/trace.h"
#include "raft/why/answers/claim.h"

namespace lesson::inline abi {

// Every node of the group matches the description (for Majority, a majority does). False for an empty group.
struct NodesAre {
    struct Log {
        std::vector<raft::Entry> entries; // only terms and commands are compared, not clients
        friend bool operator==(const Log&, const Log&) = default;
    };
    struct HasEntry {
        raft::Index index = 0;
        raft::Entry entry;
        friend bool operator==(const HasEntry&, const HasEntry&) = default;
    };

    Group group;
    std::optional<bool> up;
    std::optional<bool> paused;
    std::optional<raft::Role> role; // only matches a node that is up
    std::optional<raft::Term> term;
    std::optional<raft::NodeId> voted_for; // kNobody: it has not voted in its term
    std::optional<std::int64_t> value;
    std::optional<raft::Index> commit; // the commit index
    std::optional<raft::Index> min_commit;
    std::optional<raft::Index> min_last_index; // the log's last index is at least this
    std::optional<std::uint64_t> uncommitted;  // number of uncommitted entries
    std::optional<std::uint64_t> votes;        // number of votes that a candidate has, its own included
    std::optional<Log> log;                    // the whole log
    std::optional<HasEntry> has_entry;         // one entry of the log

    friend bool operator==(const NodesAre&, const NodesAre&) = default;
};

// The number of nodes that are up and have this role. There may be two leaders, in different terms.
struct RoleCount {
    raft::Role role = raft::Role::Leader;
    int number = 0;
    friend bool operator==(const RoleCount&, const RoleCount&) = default;
};

struct ClientIs {
    raft::ClientId client = 0;
    sim::Client::State state = sim::Client::State::Done;
    std::optional<std::int64_t> result;
    friend bool operator==(const ClientIs&, const ClientIs&) = default;
};

// The logs of the group have the same entries.
struct LogsAgree {
    Group group;
    friend bool operator==(const LogsAgree&, const LogsAgree&) = default;
};

// Matching messages are in flight and will arrive: exactly `count` of them, or at least one if `count` is unset.
struct InFlight {
    MessagePattern message;
    std::optional<int> count;
    friend bool operator==(const InFlight&, const InFlight&) = default;
};

// Links within each group work, links between groups are cut. A single group of all nodes: no link is cut.
struct LinksAre {
    std::vector<raft::NodeSet> groups;
    friend bool operator==(const LinksAre&, const LinksAre&) = default;
};

// A matching event happened since the step began: exactly `count` times, or at least once if `count` is unset. `name`
// is the name of a trace event ("becomes_leader", "message_delivered", "client_done", "kill" …).
struct Happened {
    std::string name;
    std::optional<Group> node;
    std::optional<raft::NodeId> peer;
    std::optional<raft::Index> index;
    std::optional<raft::Term> term;
    std::optional<raft::Rule> rule;
    std::optional<bool> held; // whether the rule's condition was true
    MessagePattern message;   // for events about a message
    std::optional<raft::ClientId> client;
    std::optional<int> count;
    friend bool operator==(const Happened&, const Happened&) = default;
};

// The claim is true. Any claim that "why not" can explain is allowed.
struct ClaimIs {
    why::Claim claim;
    friend bool operator==(const ClaimIs&, const ClaimIs&) = default;
};

struct AllOf;
struct AnyOf;
struct Not;

using Condition =
    std::variant<NodesAre, RoleCount, ClientIs, LogsAgree, InFlight, LinksAre, ClaimIs, Happened, AllOf, AnyOf, Not>;

struct AllOf {
    std::vector<Condition> parts;
    friend bool operator==(const AllOf&, const AllOf&);
};
struct AnyOf {
    std::vector<Condition> parts;
    friend bool operator==(const AnyOf&, const AnyOf&);
};
struct Not {
    std::vector<Condition> part; // exactly one; a vector, because Condition is still incomplete here
    friend bool operator==(const Not&, const Not&);
};

// Counts the events that conditions refer to. Each event is matched when it happens, against the world just after it.
// So "the leader" means the leader at that time, and a long step need not be replayed for counting.
class EventCounter {
  public:
    // Starts to count the events that this condition refers to.
    void listen_for(const Condition& condition);
    bool is_listening() const { return !counters_.empty(); }
    void operator()(const sim::World& world, const sim::TraceEvent& event);

    // Sets all counts to 0.
    void reset_counts();

    // The number of matching events; 0 if listen_for was not called with this condition.
    int count(const Happened& pattern) const;

    // Returns all counts, each capped at one more than its pattern's `count` (at 1 if that is unset). Further events
    // cannot change whether the condition holds.
    std::vector<int> capped_counts() const;

  private:
    struct Counter {
        Happened pattern;
        int count = 0;
    };
    std::vector<Counter> counters_;
};

// The current world, and the counts of events since the step began.
struct StepProgress {
    const sim::World& world;
    const EventCounter& event_counts;
};

bool holds(const Condition& condition, const StepProgress& progress);

// Returns whether the simulator has an event with this name.
bool is_event_name(std::string_view name);

// Describes the actual state in a few words, to show the author of a lesson why a condition does not hold: "A:
// follower, of term 3", "becomes_leader: 2 times".
std::string describe_actual(const Condition& condition, const StepProgress& progress);

// All nodes in one line: "A: leader, term 2, log [1: SET 5], commit index 1; B: down, …".
std::string describe_nodes(const sim::World& world);

} // namespace lesson::inline abi
