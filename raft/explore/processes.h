// The states of single processes and the messages between them, as small numbers. A search meets each of them many
// times, so the simulator, and with it raft::step, runs only once for each pair of a process and a move.
#pragma once

#include <array>
#include <vector>

#include "raft/explore/search.h"
#include "raft/explore/tables.h"

namespace explore::inline abi {

using ProcessId = std::uint32_t;
using MessageKey = std::uint32_t;
using Permutation = std::array<NodeId, raft::kMaxNodes>; // the new name of each node

// The parts of a sim::Server that matter in manual mode.
struct Process {
    raft::Node node;
    raft::Disk disk;
    std::vector<sim::DiskWrite> writes;
    bool up = true;
    bool election_timeout_elapsed = false;

    friend bool operator==(const Process&, const Process&) = default;
};

// The result of a move, for the node that makes it.
struct Transition {
    ProcessId before = 0;
    ProcessId after = 0;
    std::vector<MessageKey> sent; // to other nodes, in order
    bool is_possible = false;     // the node's term and log stay within the bounds
    bool changes_log = false;
    bool is_notable = false; // the node wins, commits or answers; see SafetyRecord
    bool answers_read = false;
    raft::Index answers_writes_up_to = 0; // the node's last_applied if it answers a write; otherwise 0
};

std::uint64_t hash_of_node(const raft::Node& node);
std::uint64_t hash_of_message(const raft::Message& message);

class Processes {
  public:
    // By how much terms and logs may grow, so that client_for() tells their entries apart.
    static constexpr std::uint64_t kMaxGrowth = 2000;

    explicit Processes(const SearchTask& task);

    // These return the number of a process or message. Equal values get the same number.
    ProcessId add(const sim::World& world, NodeId node);
    MessageKey add(raft::Message message);
    const Process& process(ProcessId id) const { return processes_[id]; }
    const raft::Message& message(MessageKey key) const { return messages_[key]; }
    std::uint32_t message_count() const { return messages_.size(); }

    // Returns a hash that is equal for processes which differ only in the names of the nodes.
    std::uint32_t signature(ProcessId id) const { return signatures_[id]; }

    // These return what a delivery, or any other move, does to the process. The references stay valid.
    // `variant` distinguishes writes that end up at the same index in the same term.
    const Transition& deliver(ProcessId id, MessageKey key);
    const Transition& make(ProcessId id, const Move& move, std::uint32_t variant);

    // Returns the client that sends a write to this node. It depends on the position of the new entry instead of the
    // order of the writes, so that fewer states differ.
    static raft::ClientId client_for(const raft::Node& node, std::uint32_t variant);

    // These two require a cluster without extensions, snapshots and leadership transfers.
    ProcessId renamed_process(ProcessId id, const Permutation& names);
    MessageKey renamed_message(MessageKey key, const Permutation& names);

    std::size_t bytes() const;
    // The number of times that the simulator has run.
    std::size_t simulated_count() const { return transitions_.size(); }

  private:
    ProcessId add(Process process);
    void deliver_now(raft::Message message);
    void retry(const raft::Node& node);
    void apply(const Move& move, std::uint32_t variant);
    template <class Act>
    const Transition& transition(ProcessId id, std::uint32_t code, Act act);
    void collect_messages(Transition& result);

    Bounds bounds_;
    sim::World world_; // all servers are stopped, except the one that makes a move
    bool tracks_clients_;
    std::array<std::optional<raft::ClientRequest>, raft::kMaxNodes> retries_at_start_; // by receiver
    Interner<Process> processes_;
    std::vector<std::uint32_t> signatures_;
    Interner<raft::Message> messages_;
    Interner<Move> moves_;
    std::deque<Transition> transitions_;
    std::vector<const Transition*> transition_pointers_; // faster to index than a deque
    Memo transition_ids_;
};

} // namespace explore::inline abi
