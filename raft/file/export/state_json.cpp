#include "raft/file/export/state_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "raft/core/join.h"
#include "raft/file/export/message_json.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/json_writer.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"

namespace file::inline abi {
namespace {

// Writes `,` and then `"key": [ … ]` on a new line, with one element per line.
template <class Elements, class ToJson>
std::string write_list(std::string_view key, const Elements& elements, const ToJson& to_json) {
    const std::string start = ",\n  " + in_quotes(key) + ": ";
    const std::string lines =
        raft::join(elements, ",\n    ", [&](const auto& element) { return one_line(to_json(element)); });
    if (lines.empty()) return start + "[]";
    return start + "[\n    " + lines + "\n  ]";
}

// `snapshot_index` is the last index that the snapshot replaces.
Json stored_log_json(const raft::Log& log, raft::Index snapshot_index) {
    Json list = Json::array();
    // Skips the entries that the snapshot replaces, and those that an imported trace never reported.
    raft::Index index = std::max<raft::Index>(snapshot_index, log.uniform_prefix_length());
    for (const raft::Entry& entry : log.entries().without_first(index))
        list.push_back(entry_json(++index, entry));
    return list;
}

// In manual mode a message has no due time.
Json in_flight_json(const sim::InFlight& in_flight) {
    Json object{{"id", in_flight.id}};
    add_envelope(object, in_flight.message);
    object.emplace("term", in_flight.message.term);
    object.emplace("sent", time_json(in_flight.sent));
    object.emplace("due", time_json(in_flight.due));
    if (in_flight.lost) object.emplace("lost", true);
    return object;
}

// Returns a leader's index for each peer, keyed by the peer's name.
Json by_peer(const raft::Node& leader, const std::array<raft::Index, raft::kMaxNodes>& indexes) {
    Json object = Json::object();
    for (raft::NodeId peer = 0; peer < leader.options.nodes; ++peer) {
        if (peer != leader.id) object.emplace(std::string(1, raft::name_of(peer)), indexes[peer]);
    }
    return object;
}

Json names_json(raft::NodeSet nodes) {
    Json list = Json::array();
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node)) list.push_back(node_json(node));
    }
    return list;
}

// Adds the fields that exist only while the node is up, including those of its role.
void add_volatile_state(Json& object, const sim::Server& server) {
    const raft::Node& node = server.node;
    const bool election = server.timer == raft::Timer::Election;
    object.emplace("timer", Json{{"kind", election ? "election" : "heartbeat"}, {"due", time_json(server.timer_due)}});
    if (node.role == raft::Role::Candidate) {
        object.emplace("votes",
                       Json{{"granted", names_json(node.votes_granted)}, {"refused", names_json(node.votes_refused)}});
    }
    if (raft::is_pre_candidate(node)) {
        object.emplace("pre_votes", Json{{"granted", names_json(node.pre_votes.granted)},
                                         {"refused", names_json(node.pre_votes.refused)}});
    }
    if (node.role == raft::Role::Leader) {
        object.emplace("next", by_peer(node, node.next_index));
        object.emplace("match", by_peer(node, node.match_index));
        if (is_transferring(node)) object.emplace("hands_over_to", node_json(node.transfer.transferee));
    }
    if (!server.paused) return;
    Json backlog_list = Json::array();
    server.backlog.for_each([&](const sim::Backlog::Entry& entry) {
        backlog_list.push_back(in_flight_json(entry.in_flight));
        backlog_list.back().emplace("arrived", time_json(entry.arrived));
    });
    object.emplace("backlog", std::move(backlog_list));
}

// The node's pending disk writes, each with the messages held back until it completes. A write has no due time while it
// waits for the previous one, or once it has completed without the paused process noticing.
Json writes_json(const sim::World& world, raft::NodeId node) {
    Json list = Json::array();
    for (const sim::DiskWrite& write : world.writes) {
        if (write.node != node) continue;
        Json held = Json::array();
        for (const sim::DiskWrite::HeldMessage& pending : write.held) {
            held.push_back(Json::object());
            add_envelope(held.back(), pending.message);
            held.back().emplace("term", pending.message.term);
        }
        list.push_back({{"due", time_json(write.due)},
                        {"written", write.written},
                        {"term", write.contents.current_term},
                        {"voted_for", node_json(write.contents.voted_for)},
                        {"last_index", write.contents.log.last_index()},
                        {"held", std::move(held)}});
    }
    return list;
}

// A stopped node has only its disk: no role, commit index, applied index or value.
Json server_json(const sim::World& world, const sim::Server& server) {
    const raft::Node& node = server.node;
    const bool up = server.up;
    Json object{{"id", node_json(node.id)}, {"up", up}, {"paused", server.paused}};
    if (server.silent) object.emplace("silent", true);
    if (const raft::NodeId reporter = sim::Capabilities(world).reporter_of(node.id); reporter != raft::kNobody)
        object.emplace("reported_by", node_json(reporter));
    object.emplace("role", name_of(up ? node.role : raft::Role::Follower));
    object.emplace("term", up ? node.current_term : server.disk.current_term);
    object.emplace("voted_for", node_json(up ? node.voted_for : server.disk.voted_for));
    object.emplace("commit", up ? node.commit_index : 0);
    object.emplace("applied", up ? node.last_applied : 0);
    const bool has_value = up && sim::Capabilities(world).knows(sim::Detail::Value);
    object.emplace("value", has_value ? Json(node.machine.value) : Json());
    const raft::Snapshot& snapshot = sim::snapshot_of(server);
    const bool is_compacted = snapshot && sim::Capabilities(world).knows_snapshot_contents();
    if (is_compacted) add_snapshot(object["snapshot"], snapshot);
    object.emplace("log", stored_log_json(sim::log_of(server), is_compacted ? snapshot.last_index() : 0));
    if (up) add_volatile_state(object, server);
    if (Json writes = writes_json(world, node.id); !writes.empty()) object.emplace("writes", std::move(writes));
    return object;
}

Json client_json(const sim::Client& client) {
    const bool done = client.state == sim::Client::State::Done;
    Json object{{"id", client.id},
                {"op", write_command(client.command)},
                {"state", name_of(client.state)},
                {"result", done ? Json(client.result) : Json()}};
    if (client.load.is_active()) object.emplace("per_second", client.load.per_second);
    return object;
}

Json violation_json(const ReportedViolation& violation) {
    return {{"property", violation.property},    {"at", time_json(violation.at)},       {"n", violation.event},
            {"node", node_json(violation.node)}, {"other", node_json(violation.other)}, {"term", violation.term},
            {"index", violation.index}};
}

// The cut links, as directed pairs.
Json cuts_json(const sim::World& world) {
    Json list = Json::array();
    for (raft::NodeId from = 0; from < world.node_count(); ++from) {
        for (raft::NodeId to = 0; to < world.node_count(); ++to) {
            if (from == to || !world.network.link(from, to).cut) continue;
            list.push_back(Json::array({node_json(from), node_json(to)}));
        }
    }
    return list;
}

} // namespace

std::string_view name_of(raft::Role role) {
    switch (role) {
        case raft::Role::Follower: return "follower";
        case raft::Role::Candidate: return "candidate";
        case raft::Role::Leader: return "leader";
    }
    return {};
}

std::string_view name_of(sim::Client::State state) {
    switch (state) {
        case sim::Client::State::Waiting: return "waiting";
        case sim::Client::State::Done: return "done";
        case sim::Client::State::Failed: return "failed";
        case sim::Client::State::Unknown: return "unknown";
    }
    return {};
}

std::string write_state(const sim::World& world, std::span<const ReportedViolation> violations) {
    const auto message = [](const sim::InFlight* in_flight) { return in_flight_json(*in_flight); };
    const auto server = [&](const sim::Server& element) { return server_json(world, element); };
    return "{\n  \"at\": " + one_line(time_json(world.now)) + write_list("nodes", world.servers, server) +
           write_list("messages", world.network.in_flight(), message) +
           write_list("clients", world.clients, client_json) + ",\n  \"cut\": " + one_line(cuts_json(world)) +
           write_list("violations", violations, violation_json) + "\n}\n";
}

} // namespace file::inline abi
