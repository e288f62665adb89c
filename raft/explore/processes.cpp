#include "raft/explore/processes.h"

#include <algorithm>

#include "raft/core/client.h"
#include "raft/explore/retries.h"

namespace explore::inline abi {
namespace {

// The client that sends all reads. Its id is above those of real clients.
constexpr raft::ClientId kReader = sim::kMaxClientId + 1;

// The states of a search differ only near the ends of their logs.
std::uint64_t hash_of_end(const raft::Log& log) {
    constexpr raft::Index kHashedEntries = 6;
    const raft::Index last = log.last_index();
    std::uint64_t hash = last;
    for (const raft::Entry& entry : log.entries().without_first(last - std::min(last, kHashedEntries)))
        hash = hash_of(hash, entry.term, entry.client, entry.command.op);
    return hash;
}

// Returns a hash that does not depend on the names of the nodes.
std::uint64_t signature_of(const raft::Node& node) {
    raft::Index matched = 0;
    for (NodeId peer = 0; peer < node.options.nodes; ++peer)
        matched += node.match_index[peer];
    return hash_of(hash_of_end(node.log), node.current_term, node.role, node.commit_index, node.votes_granted.size(),
                   node.voted_for == raft::kNobody, node.voted_for == node.id, matched,
                   node.configuration.contains(node.id));
}

// Clears the fields that affect no later decision of the node, so that more states are equal.
void simplify(raft::Node& node, bool tracks_clients) {
    if (!tracks_clients) node.pending_requests.clear();
    if (!node.options.disabled_rules.contains(raft::Rule::CountOnlyCurrentVotes)) node.votes_refused = {};
    if (node.options.extensions.empty() && node.role != raft::Role::Leader) node.leader = raft::kNobody;
    // The search removes one server at a time, so it needs no record of which servers are silent.
    node.silence = {};
    // It does not count the rounds of catching up either; completeness.cpp accounts for that.
    for (raft::CatchUp& catch_up : node.catching_up)
        catch_up = {.server = catch_up.server, .round_end = catch_up.round_end};
}

// Replaces each node id in a value by its new name.
struct Rename {
    const Permutation& names;

    void operator()(NodeId& node) const {
        if (node < raft::kMaxNodes) node = names[node];
    }
    void operator()(raft::NodeSet& nodes) const {
        const raft::NodeSet before = std::exchange(nodes, {});
        for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
            if (before.contains(node)) nodes.insert(names[node]);
        }
    }
    void operator()(raft::Configuration& configuration) const {
        (*this)(configuration.members);
        (*this)(configuration.old_members);
    }
    void operator()(std::array<raft::Index, raft::kMaxNodes>& by_node) const {
        const auto before = by_node;
        for (NodeId node = 0; node < raft::kMaxNodes; ++node)
            by_node[names[node]] = before[node];
    }
    void append(raft::Log& log, raft::EntryRange entries) const {
        for (raft::Entry entry : entries) {
            if (entry.command.op == raft::Op::Members) {
                raft::Configuration configuration = raft::configuration_of(entry.command);
                (*this)(configuration);
                entry.command = raft::command_of(configuration);
            }
            log.append(entry);
        }
    }
    void operator()(raft::Log& log) const {
        if (!log.may_have_configuration()) return;
        const raft::Log before = std::exchange(log, {});
        append(log, before.entries());
    }
    void operator()(raft::Disk& disk) const {
        (*this)(disk.voted_for);
        (*this)(disk.log);
    }
    void operator()(raft::Message& message) const {
        (*this)(message.from);
        (*this)(message.to);
        auto* request = std::get_if<raft::AppendEntries>(&message.body);
        if (request == nullptr || request->entries.empty()) return;
        raft::Log log;
        // A slice keeps the indexes of its log, so placeholders must precede the entries.
        while (log.last_index() < request->prev_log_index)
            log.append({});
        append(log, request->entries.entries());
        request->entries = log.slice_from(request->prev_log_index + 1);
    }
    void operator()(raft::Node& node) const {
        const auto each = [this](auto&... parts) { ((*this)(parts), ...); };
        each(node.id, node.voted_for, node.leader, node.log, node.configuration, node.votes_granted, node.votes_refused,
             node.next_index, node.match_index, node.target_members);
        for (raft::CatchUp& catch_up : node.catching_up)
            (*this)(catch_up.server);
    }
};

} // namespace

std::uint64_t hash_of_node(const raft::Node& node) {
    std::uint64_t hash = hash_of(signature_of(node), node.id, node.voted_for, node.votes_granted.bits(),
                                 node.configuration.members.bits(), node.target_members.bits(), node.repeated_votes,
                                 node.pre_votes.granted.bits(), node.leader, node.reads.round);
    for (NodeId peer = 0; node.role == raft::Role::Leader && peer < node.options.nodes; ++peer)
        hash = hash_of(hash, node.next_index[peer], node.match_index[peer]);
    return hash;
}

std::uint64_t hash_of_message(const raft::Message& message) {
    const sim::MessageSummary summary = sim::summarize(message.body);
    std::uint64_t hash = hash_of(message.term, message.from, message.to, message.round, message.body.index(),
                                 summary.first, summary.last, summary.positive);
    if (const auto* request = std::get_if<raft::AppendEntries>(&message.body))
        hash = hash_of(hash, request->prev_log_index, request->prev_log_term, request->leader_commit);
    if (const auto* request = std::get_if<raft::RequestVote>(&message.body))
        hash = hash_of(hash, request->last_log_index, request->last_log_term);
    return hash;
}

Processes::Processes(const SearchTask& task)
    : bounds_(task.bounds),
      world_(task.start),
      tracks_clients_(task.start.config.options.mistakes.has(raft::MistakeInfo::NeedsReads) ||
                      task.start.config.options.mistakes.has(raft::MistakeInfo::NeedsRetries)) {
    for (NodeId node = 0; node < world_.node_count(); ++node) {
        if (const sim::Client* client = detail::client_retrying_at(world_, node))
            retries_at_start_[node] = raft::ClientRequest{client->id, client->request, client->command};
    }
    while (!world_.network.in_flight().empty())
        world_.network.take(world_.network.in_flight().front()->id);
    world_.writes.clear();
    for (sim::Server& server : world_.servers)
        server.up = false;
    // A damaged disk marks these rules as undermined in the options of every node, which would give every process a
    // new id. Marking them from the start avoids that.
    if (!task.faults.empty())
        world_.config.options.undermined_rules = {raft::Rule::VoteOncePerTerm, raft::Rule::CommitOnlyOnMajority};
}

ProcessId Processes::add(const sim::World& world, NodeId node) {
    const sim::Server& server = world.servers[node];
    Process process{.node = server.node, .disk = server.disk, .writes = {}, .up = server.up};
    process.node.options.undermined_rules = world_.config.options.undermined_rules;
    process.election_timeout_elapsed =
        !process.node.options.extensions.empty() && sim::has_election_timeout_elapsed(world, node);
    for (const sim::DiskWrite& write : world.writes) {
        if (write.node != node) continue;
        process.writes.push_back({.node = node, .frozen = {}, .contents = write.contents, .held = write.held});
        for (sim::DiskWrite::HeldMessage& held : process.writes.back().held)
            held.cause = 0;
    }
    simplify(process.node, tracks_clients_);
    return add(std::move(process));
}

ProcessId Processes::add(Process process) {
    std::uint64_t signature = hash_of(signature_of(process.node), process.up, process.disk.current_term);
    for (const sim::DiskWrite& write : process.writes)
        signature = hash_of(signature, write.contents.current_term, write.held.size());
    const std::uint64_t hash = hash_of(signature, hash_of_node(process.node), process.disk.voted_for);
    const ProcessId id = processes_.add(std::move(process), hash);
    if (id == signatures_.size()) signatures_.push_back(static_cast<std::uint32_t>(signature));
    return id;
}

MessageKey Processes::add(raft::Message message) {
    if (!raft::reads_without_entries(world_.config.options)) message.round = 0;
    const std::uint64_t hash = hash_of_message(message);
    return messages_.add(std::move(message), hash);
}

raft::ClientId Processes::client_for(const raft::Node& node, std::uint32_t variant) {
    // From the lowest bit up, the id's offset holds 12 bits of the last index, 12 bits of the term, and the variant.
    const auto position = static_cast<std::uint32_t>(node.current_term % 4096 << 12U | node.log.last_index() % 4096);
    return kReader + 1 + (variant << 24U | position);
}

void Processes::deliver_now(raft::Message message) {
    sim::apply(world_, sim::Deliver{world_.network.send(std::move(message), world_.now, sim::kNever, false, false).id});
}

// Sends an unanswered request to the node again. A state of the search has no clients, so the request is either one
// that was waiting at the start, or the first of the node's pending requests.
void Processes::retry(const raft::Node& node) {
    std::optional<raft::ClientRequest> request = retries_at_start_[node.id];
    if (!request && !node.pending_requests.empty()) {
        const raft::PendingRequest& pending = node.pending_requests.front();
        request = raft::ClientRequest{pending.client, pending.request, node.log.at(pending.index).command};
    }
    if (request) deliver_now({.from = raft::kClientSide, .to = node.id, .body = *request});
}

void Processes::apply(const Move& move, std::uint32_t variant) {
    const auto request = [&](raft::ClientId client, raft::Command command) {
        deliver_now({.from = raft::kClientSide, .to = move.node, .body = raft::ClientRequest{client, 1, command}});
    };
    const raft::ClientId writer = client_for(world_.servers[move.node].node, variant);
    using enum Move::Kind;
    switch (move.kind) {
        case FireTimer: return sim::apply(world_, sim::FireTimer{move.node});
        case Write: return request(writer, move.command.value_or(raft::Command{raft::Op::Set, writer}));
        case Read: return request(kReader, {raft::Op::Get, 0});
        case ChangeMembers: return sim::apply(world_, sim::ChangeMembers{move.members});
        case Retry: return retry(world_.servers[move.node].node);
        case EndWrite: return sim::apply(world_, sim::EndWrite{move.node});
        case Kill: return sim::apply(world_, sim::Kill{move.node});
        case Crash: sim::apply(world_, sim::Kill{move.node}); [[fallthrough]];
        case Restart: return sim::apply(world_, sim::Restart{move.node, move.fault});
        case Deliver:
        case Drop: break;
    }
}

// Empties the network, and records in `result` what the node has sent to other nodes and answered to clients.
void Processes::collect_messages(Transition& result) {
    while (!world_.network.in_flight().empty()) {
        sim::InFlight in_flight = *world_.network.take(world_.network.in_flight().front()->id);
        const auto* reply = std::get_if<raft::ClientReply>(&in_flight.message.body);
        if (reply != nullptr && reply->outcome == raft::Outcome::Done) {
            result.answers_read = reply->client == kReader;
            if (!result.answers_read) result.answers_writes_up_to = process(result.after).node.last_applied;
        }
        if (is_deliverable(in_flight)) result.sent.push_back(add(std::move(in_flight.message)));
    }
    world_.clients.clear();
}

// Returns what `act` does to the process. The result is cached under `id` and `code`, which identifies the action:
// deliveries have even codes, and other moves odd ones.
template <class Act>
const Transition& Processes::transition(ProcessId id, std::uint32_t code, Act act) {
    const std::uint64_t cache_key = std::uint64_t{id} << 32U | code;
    const auto position = transition_ids_.get(cache_key, [&] {
        const Process& before = process(id);
        sim::Server& server = world_.servers[before.node.id];
        server.node = before.node;
        server.disk = before.disk;
        server.up = before.up;
        // A process stores only whether its timeout has elapsed, so the timer has run either very long or not at all.
        server.frozen_timer = {before.election_timeout_elapsed ? 100 * sim::kMaxTiming : 0, 0};
        world_.writes = before.writes;
        act();
        Transition& result = transitions_.emplace_back();
        result.before = id;
        result.after = add(world_, before.node.id);
        collect_messages(result);
        server.up = false;

        const raft::Node& node = process(result.after).node;
        result.is_possible = node.current_term <= bounds_.terms && node.log.last_index() <= bounds_.log;
        result.changes_log = node.log != before.node.log;
        result.is_notable = result.answers_read || node.commit_index > before.node.commit_index ||
                            (node.role == raft::Role::Leader && before.node.role != raft::Role::Leader);
        transition_pointers_.push_back(&result);
        return static_cast<std::uint32_t>(transitions_.size() - 1);
    });
    return *transition_pointers_[position];
}

const Transition& Processes::deliver(ProcessId id, MessageKey key) {
    return transition(id, 2 * key, [&] { deliver_now(message(key)); });
}

const Transition& Processes::make(ProcessId id, const Move& move, std::uint32_t variant) {
    Move key = move;
    key.message = variant; // only deliveries and drops use this field, so it is free to tell variants apart
    const std::uint64_t hash = std::uint64_t{static_cast<std::uint8_t>(move.kind)} | move.node << 4U |
                               static_cast<unsigned>(move.fault) << 8U | variant << 10U |
                               std::uint64_t{move.members.bits()} << 16U;
    return transition(id, 2 * moves_.add(key, hash) + 1, [&] { apply(move, variant); });
}

ProcessId Processes::renamed_process(ProcessId id, const Permutation& names) {
    Process renamed = process(id);
    const Rename rename{names};
    rename(renamed.node);
    rename(renamed.disk);
    for (sim::DiskWrite& write : renamed.writes) {
        rename(write.node);
        rename(write.contents);
        for (sim::DiskWrite::HeldMessage& held : write.held)
            rename(held.message);
    }
    return add(std::move(renamed));
}

MessageKey Processes::renamed_message(MessageKey key, const Permutation& names) {
    raft::Message renamed = message(key);
    Rename{names}(renamed);
    return add(std::move(renamed));
}

// An estimate: it counts one chunk of a log for each message, and half a chunk for each process.
std::size_t Processes::bytes() const {
    return processes_.size() * (sizeof(Process) + sizeof(raft::LogChunk) / 2) +
           messages_.size() * (sizeof(raft::Message) + sizeof(raft::LogChunk)) +
           transitions_.size() * (sizeof(Transition) + 32) + transition_ids_.bytes();
}

} // namespace explore::inline abi
