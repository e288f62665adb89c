#include <array>
#include <concepts>
#include <optional>
#include <span>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/sim/imported_trace.h"
#include "raft/sim/world.h"

namespace sim::inline abi {
namespace {

// FNV-1a (Fowler, Noll and Vo) over 64-bit words, with a final mix of the bits.
//
// Every field of a struct is hashed. If a field is added, this file fails to compile until the field count is updated.
// Newer fields are hashed only when they are in use, so that pinned digests of older runs stay valid.
class Digest {
  public:
    template <class Number>
    requires std::integral<Number> || std::is_enum_v<Number>
    void add(Number number) {
        state_ = (state_ ^ static_cast<std::uint64_t>(number)) * 0x100000001B3U;
        state_ ^= state_ >> 29U;
    }

    // Containers, including their sizes.
    template <class Element>
    void add(const std::vector<Element>& elements) {
        add_range(elements);
    }
    template <class Element>
    void add(std::span<const Element> elements) {
        add_range(elements);
    }
    template <class Element, std::size_t Count>
    void add(const std::array<Element, Count>& elements) {
        for (const Element& element : elements)
            add(element);
    }
    template <class Value>
    void add(const std::optional<Value>& value) {
        add(value.has_value());
        if (value) add(*value);
    }
    template <class... Kinds>
    void add(const std::variant<Kinds...>& value) {
        add(value.index());
        std::visit([this](const auto& kind) { this->add(kind); }, value);
    }
    void add(const raft::EntryRange& entries) { add_range(entries); }
    void add(const raft::Log& log) {
        const std::size_t uniform_length = log.uniform_prefix_length();
        if (uniform_length > 0) add_all(uniform_length, log.at(1));
        add(log.entries().without_first(uniform_length));
    }
    void add(const raft::LogSlice& slice) { add(slice.entries()); }
    void add(raft::NodeSet nodes) { add(nodes.bits()); }
    void add(raft::RuleSet rules) { add(rules.bits()); }
    void add(const RequestQueue& queue) { add(queue.requests()); }
    template <std::size_t Subjects>
    void add(const DrawCounts<Subjects>& counts) {
        add_all(counts.at(), counts.counts());
    }

    // Types of the Raft core.
    void add(const raft::Command& command) { add_fields<2>(command); }
    void add(const raft::Entry& entry) { add_fields<4>(entry); }
    // The transfer flag is hashed only if it is set.
    void add(const raft::RequestVote& body) {
        const auto& [last_log_index, last_log_term, is_transfer] = body;
        add_all(last_log_index, last_log_term);
        if (is_transfer) add(is_transfer);
    }
    void add(const raft::RequestVoteReply& body) { add_fields<2>(body); }
    void add(const raft::RequestPreVote& body) { add_fields<2>(body); }
    void add(const raft::RequestPreVoteReply& body) { add_fields<3>(body); }
    void add(const raft::AppendEntries& body) { add_fields<4>(body); }
    void add(const raft::AppendEntriesReply& body) { add_fields<6>(body); }
    // The part numbers are hashed only if the snapshot has several parts.
    void add(const raft::InstallSnapshot& body) {
        const auto& [snapshot, part, parts] = body;
        add(snapshot);
        if (parts > 1) add_all(part, parts);
    }
    void add(const raft::InstallSnapshotReply& body) {
        const auto& [match_index, next_part] = body;
        add(match_index);
        if (next_part != 0) add(next_part);
    }
    void add(const raft::SnapshotTransfer& snapshot) { add_fields<3>(snapshot); }
    void add(const raft::TimeoutNow&) {}
    void add(const raft::ClientRequest& body) { add_fields<3>(body); }
    void add(const raft::ClientReply& body) { add_fields<5>(body); }
    // The round is hashed only if it is set.
    void add(const raft::Message& message) {
        const auto& [from, to, round, term, body] = message;
        add_all(from, to, term, body);
        if (round != 0) add(round);
    }
    void add(const raft::WaitingRead& read) { add_fields<4>(read); }
    void add(const raft::Reads& reads) { add_fields<4>(reads); }
    void add(const raft::ClientSession& session) { add_fields<3>(session); }
    void add(const raft::StateMachine& machine) { add_fields<2>(machine); }
    void add(const raft::PendingRequest& pending) { add_fields<3>(pending); }
    // Options beyond Figure 2 are hashed only if they are in use.
    void add(const raft::Options& options) {
        const auto& [nodes, replicate, back_up, max_entries, snapshot_every, snapshot_parts, slow_disk, disabled_rules,
                     extensions, initial_members, heartbeats_in_timeout, mistakes, undermined_rules] = options;
        add_all(nodes, replicate, back_up, max_entries, slow_disk, disabled_rules);
        if (snapshot_every != 0) add(snapshot_every);
        if (snapshot_parts > 1) add(snapshot_parts);
        if (!extensions.empty()) add_all(extensions, heartbeats_in_timeout);
        if (!initial_members.empty()) add(initial_members);
        if (!mistakes.empty() || !undermined_rules.empty()) add_all(mistakes.bits(), undermined_rules);
    }
    void add(const raft::LeadershipTransfer& transfer) { add_fields<3>(transfer); }
    void add(const raft::Node::PreVotes& votes) { add_fields<2>(votes); }
    // Rounds of catching up and silent nodes are left out. They show in the log as soon as they decide something.
    void add(const raft::Node& node) {
        const auto& [a, b, c, d, e, snapshot, configuration, configuration_index, f, g, h, i, j, k, incoming_snapshot,
                     l, m, repeated_votes, pre_votes, n, o, recently_active, heartbeats_since_check, target_members,
                     use_joint_consensus, heartbeats_per_round, catching_up, silence, transfer, reads,
                     outgoing_snapshots] = node;
        add_all(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o);
        if (!node.options.extensions.empty()) add_all(pre_votes, recently_active, heartbeats_since_check);
        if (!target_members.empty())
            add_all(target_members, use_joint_consensus); // the configuration follows from the log
        if (is_transferring(node)) add(transfer);
        if (repeated_votes != 0) add(repeated_votes);
        add(snapshot);
        if (reads.round != 0) add(reads);
        if (node.options.snapshot_parts > 1) add_all(incoming_snapshot, outgoing_snapshots);
    }
    void add(const raft::Disk& disk) {
        const auto& [term, vote, log, snapshot] = disk;
        add_all(term, vote, log, snapshot);
    }
    // An absent snapshot is not hashed, nor are the contents of a snapshot in an imported trace.
    void add(const raft::Snapshot& snapshot) {
        if (snapshot && !is_imported_) add_all(snapshot.last_index(), snapshot.last_term(), snapshot.machine());
        const raft::ConfigurationAt configuration = snapshot.configuration();
        if (configuration.index != 0) add_all(configuration.index, command_of(configuration.configuration));
    }

    // Types of the simulator.
    void add(const Range& range) { add_fields<2>(range); }
    void add(const Timing& timing) { add_fields<6>(timing); }
    void add(const InitialState& state) { add_fields<2>(state); }
    // Spare servers and initial states are hashed only if there are any. The names do not affect the run.
    void add(const Config& config) {
        const auto& [options, seed, timing, time_mode, disks, imported, spare_servers, names, initial_states] = config;
        add_all(options, seed, timing, time_mode, disks, imported);
        if (spare_servers != 0) add(spare_servers);
        if (!initial_states.empty()) add(initial_states);
    }
    void add(const InFlight& in_flight) { add_fields<12>(in_flight); }
    void add(const Groups& groups) { add_fields<2>(groups); }
    void add(const Link& link) { add_fields<2>(link); }
    void add(const Backlog::Entry& backlog) { add_fields<3>(backlog); }
    // The clock speed, the own timing and the lease are hashed only if they differ from their defaults.
    void add(const Server& server) {
        const auto& [a, b, c, d, e, f, g, h, i, j, k, l, m, recent, clock, own_timeout, own_disk_time, lease, backlog,
                     silent] = server;
        if (silent) add(silent);
        add_all(a, b, c, d, e, f, g, h, i, j, k, l, m, recent, server.backlog.size());
        server.backlog.for_each([this](const Backlog::Entry& unread) { add(unread); });
        if (clock != 100) add(clock);
        if (own_timeout || own_disk_time) add_all(own_timeout, own_disk_time);
        if (lease != Lease{}) add_fields<4>(lease);
    }
    void add(const DiskWrite::HeldMessage& held) { add_fields<2>(held); }
    void add(const DiskWrite& write) { add_fields<7>(write); }
    // The choice to retry is hashed only if it is not the default. `waits` has no effect once a request is queued.
    void add(const Request& request) {
        const auto& [client, to, command, retries, waits] = request;
        add_all(client, to, command);
        if (!retries) add(retries);
    }
    void add(const Client& client) {
        const auto& [a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, retries] = client;
        add_all(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v);
        if (!retries) add(retries);
    }
    // A load is hashed only if it is active.
    void add(const SteadyLoad& load) {
        if (load.is_active()) add_fields<7>(load);
    }
    void add(const EntryId& entry) { add_fields<2>(entry); }
    void add(const World& world) {
        is_imported_ = static_cast<bool>(world.config.imported);
        const auto& [a, b, c, d, e, f, g, h, i, j, k] = world;
        add_all(a, b, c, d, e, f, g, h, i, j, k);
    }
    void add(const MessagesInFlight& messages) {
        add(messages.size());
        for (const InFlight* in_flight : messages)
            add(*in_flight);
    }
    void add(const Network& network) {
        network.for_each_member([this](const auto&... parts) { add_all(parts...); });
    }

    // Nothing is hashed for a simulated run.
    void add(const SharedTrace& imported) {
        if (imported) add(imported->events.size());
    }

    // Nothing is hashed unless manual mode has frozen something.
    void add(const Frozen& frozen) {
        if (frozen.has_started()) add_fields<2>(frozen);
    }

    // Caches, which are not part of the value.
    void add(const RetryQueue&) {}
    void add(const Scratch&) {}

    // Display-only data, which can grow without changing the digest.
    void add(const Recent&) {}
    void add(const RecentLosses&) {}
    void add(const Progress&) {}
    void add(const Client::Recent&) {}

    std::uint64_t value() const {
        // The last words affect only the low bits of the state, so mix them into the rest.
        std::uint64_t z = state_;
        z = (z ^ (z >> 30U)) * 0xBF58476D1CE4E5B9U;
        z = (z ^ (z >> 27U)) * 0x94D049BB133111EBU;
        return z ^ (z >> 31U);
    }

  private:
    template <class... Parts>
    void add_all(const Parts&... parts) {
        (add(parts), ...);
    }

    void add_range(const auto& elements) {
        add(elements.size());
        for (const auto& element : elements)
            add(element);
    }

    // A structured binding compiles only if Count matches the number of fields.
    template <int Count, class Struct>
    void add_fields(const Struct& object) {
        if constexpr (Count == 2) {
            const auto& [a, b] = object;
            add_all(a, b);
        } else if constexpr (Count == 3) {
            const auto& [a, b, c] = object;
            add_all(a, b, c);
        } else if constexpr (Count == 4) {
            const auto& [a, b, c, d] = object;
            add_all(a, b, c, d);
        } else if constexpr (Count == 5) {
            const auto& [a, b, c, d, e] = object;
            add_all(a, b, c, d, e);
        } else if constexpr (Count == 6) {
            const auto& [a, b, c, d, e, f] = object;
            add_all(a, b, c, d, e, f);
        } else if constexpr (Count == 7) {
            const auto& [a, b, c, d, e, f, g] = object;
            add_all(a, b, c, d, e, f, g);
        } else if constexpr (Count == 12) {
            const auto& [a, b, c, d, e, f, g, h, i, j, k, l] = object;
            add_all(a, b, c, d, e, f, g, h, i, j, k, l);
        } else {
            static_assert(Count == 22, "add a case for this number of fields");
            const auto& [a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v] = object;
            add_all(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v);
        }
    }

    std::uint64_t state_ = 0xCBF29CE484222325U;
    bool is_imported_ = false;
};

} // namespace

std::uint64_t digest(const World& world) {
    Digest digest;
    digest.add(world);
    return digest.value();
}

} // namespace sim::inline abi
