#include "app/play/text/target_facts.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/text/event_text.h"
#include "app/play/text/trace_text.h"
#include "raft/core/foreign_command.h"
#include "raft/core/join.h"
#include "raft/core/message.h"
#include "raft/core/reflection.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/imported_trace.h"
#include "raft/sim/logs.h"
#include "raft/sim/membership.h"
#include "render/logs/log_row.h"
#include "render/scene/format.h"
#include "render/stage/node_picture.h"

namespace app {

// --- Objects in the picture ---

namespace {

using render::Catalog;
using Lines = std::vector<FactLine>;

void add_fact(Lines& lines, std::string_view name, std::string value, std::string_view meaning = {}) {
    lines.push_back({std::string(name), std::move(value), std::string(meaning)});
}

std::string yes_or_no(bool yes, const Catalog& catalog) {
    return std::string(catalog.get(yes ? "app.yes" : "app.no"));
}

// The paper's spelling: "prev_log_index" → "prevLogIndex".
std::string paper_name(std::string_view name) {
    std::string text;
    bool capitalize_next = false;
    for (const char character : name) {
        if (character != '_') text += capitalize_next ? static_cast<char>(character - 'a' + 'A') : character;
        capitalize_next = character == '_';
    }
    return text;
}

// Adds the fields of messages between nodes. They have the paper's names in every language; the messages of clients
// have no names in the paper.
struct AddField {
    Lines& lines;
    const Catalog& catalog;
    std::string_view body_key; // identifies the message type in catalog keys

    std::string_view meaning(std::string_view name) const {
        return catalog.get("means." + std::string(body_key) + "." + std::string(name));
    }
    void operator()(std::string_view name, std::uint64_t number) const {
        add_fact(lines, paper_name(name), std::to_string(number), meaning(name));
    }
    void operator()(std::string_view name, bool value) const {
        add_fact(lines, paper_name(name), yes_or_no(value, catalog), meaning(name));
    }
    void operator()(std::string_view, const std::optional<raft::Rule>& refused_by) const {
        if (refused_by) add_fact(lines, catalog.get("facts.refused_by"), citation_of(*refused_by, catalog));
    }
    void operator()(std::string_view, const raft::Snapshot& snapshot) const {
        (*this)("last_included_index", snapshot.last_index());
        (*this)("last_included_term", snapshot.last_term());
        add_fact(lines, "data", std::to_string(snapshot.machine().value), meaning("data"));
    }
    void operator()(std::string_view name, const raft::LogSlice& entries) const {
        add_fact(lines, std::string(name) + "[]", entries_fact(entries, catalog), meaning(name));
    }
};

std::string_view message_key(const raft::RequestVote&) {
    return "vote";
}
std::string_view message_key(const raft::RequestVoteReply&) {
    return "vote_reply";
}
std::string_view message_key(const raft::RequestPreVote&) {
    return "pre_vote";
}
std::string_view message_key(const raft::RequestPreVoteReply&) {
    return "pre_vote_reply";
}
std::string_view message_key(const raft::AppendEntries&) {
    return "append";
}
std::string_view message_key(const raft::AppendEntriesReply&) {
    return "append_reply";
}
std::string_view message_key(const raft::TimeoutNow&) {
    return "timeout_now";
}
std::string_view message_key(const raft::InstallSnapshot&) {
    return "install";
}
std::string_view message_key(const raft::InstallSnapshotReply&) {
    return "install_reply";
}

void add_body(Lines& lines, const raft::ClientRequest& request, const Catalog& catalog) {
    add_fact(lines, catalog.get("facts.request"), std::to_string(request.request), catalog.get("means.request"));
    add_fact(lines, catalog.get("facts.command"), command_text(request.command));
}

std::string_view reply_outcome_key(raft::Outcome outcome) {
    switch (outcome) {
        case raft::Outcome::Done: return "facts.outcome_done";
        case raft::Outcome::NotLeader: return "facts.outcome_not_leader";
        case raft::Outcome::Lost: return "facts.outcome_lost";
        case raft::Outcome::TransfersLeadership: return "facts.outcome_hands_over";
    }
    return {};
}

void add_body(Lines& lines, const raft::ClientReply& reply, const Catalog& catalog) {
    add_fact(lines, catalog.get("facts.request"), std::to_string(reply.request), catalog.get("means.request"));
    add_fact(lines, catalog.get("facts.outcome"), std::string(catalog.get(reply_outcome_key(reply.outcome))));
    if (reply.outcome == raft::Outcome::Done) {
        add_fact(lines, catalog.get("facts.result"), std::to_string(reply.result));
    } else if (reply.outcome != raft::Outcome::TransfersLeadership) {
        add_fact(lines, catalog.get("facts.leader"), node_name(reply.leader, catalog));
    }
}

void add_body(Lines& lines, const auto& body, const Catalog& catalog) {
    const AddField add_field{lines, catalog, message_key(body)};
    each_field(body, [&](std::string_view name, const auto& value) {
        if (is_field_relevant(body, name)) add_field(name, value);
    });
}

void add_log_facts(Lines& lines, const raft::Node& node, const sim::World& world, const Catalog& catalog) {
    const raft::Snapshot& snapshot = node.snapshot;
    if (snapshot) {
        add_fact(lines, catalog.get("facts.snapshot"),
                 render::covered_text(snapshot.last_index()) + ' ' + render::snapshot_text(world, snapshot));
    }
    add_fact(lines, catalog.get("facts.log_length"), std::to_string(sim::count_entries(node.log, snapshot)));
    if (sim::Capabilities(world).knows(sim::Detail::Commit, node.id))
        add_fact(lines, catalog.get("facts.commit_index"), std::to_string(node.commit_index));
}

Lines node_lines(raft::NodeId id, const sim::World& world, const Catalog& catalog) {
    const sim::Server& server = world.servers[id];
    Lines lines;
    if (const std::string name = name_in_trace(world, id, catalog.names()); !name.empty())
        add_fact(lines, catalog.get("facts.told_name"), name);
    const bool is_known = sim::Capabilities(world).knows_role(id);
    const bool has_term = sim::Capabilities(world).knows_term(id);
    if (server.silent || (!server.up && !sim::Capabilities(world).knows_log(id))) {
        add_fact(lines, catalog.get("facts.state"),
                 std::string(catalog.get(server.silent ? "trace.silent" : "facts.stopped")));
        if (has_term) add_fact(lines, catalog.get("facts.term"), std::to_string(server.node.current_term));
        return lines;
    }
    if (!server.up) {
        add_fact(lines, catalog.get("facts.state"), std::string(catalog.get("facts.stopped")));
        if (!has_term) return lines;
        add_fact(lines, catalog.get("facts.on_disk"),
                 catalog.fill(server.disk.snapshot ? "facts.disk_with_snapshot" : "facts.disk",
                              {{"term", std::to_string(server.disk.current_term)},
                               {"count", std::to_string(sim::count_entries(server.disk.log, server.disk.snapshot))}}));
        return lines;
    }
    if (is_known)
        add_fact(lines, catalog.get("facts.role"), std::string(catalog.get(render::role_label_key(world, id))));
    if (server.node.role != raft::Role::Leader && sim::has_missed_its_removal(world, id))
        add_fact(lines, catalog.get("facts.state"), std::string(catalog.get("facts.removed")));
    if (is_transferring(server.node)) {
        add_fact(lines, catalog.get("facts.hands_over_to"), node_name(server.node.transfer.transferee, catalog));
    }
    if (server.paused) add_fact(lines, catalog.get("facts.state"), std::string(catalog.get("facts.paused")));
    if (server.clock_percent != 100)
        add_fact(lines, catalog.get("node.clock"), std::to_string(server.clock_percent) + " %");
    if (const auto time = world.servers[id].own_disk_time)
        add_fact(lines, catalog.get("node.disk_time"), render::milliseconds(*time));
    if (has_term) add_fact(lines, catalog.get("facts.term"), std::to_string(server.node.current_term));
    if (sim::Capabilities(world).knows(sim::Detail::Value, id)) {
        add_fact(lines, catalog.get("facts.value"), std::to_string(server.node.machine.value));
    }
    if (sim::Capabilities(world).knows_log(id)) add_log_facts(lines, server.node, world, catalog);
    return lines;
}

Lines link_lines(const render::LinkTarget& link, const sim::World& world, const Catalog& catalog) {
    Lines lines;
    for (const auto& [from, to] : {std::pair(link.from, link.to), std::pair(link.to, link.from)}) {
        const sim::Link& direction = world.network.link(from, to);
        std::string value(catalog.get(direction.cut ? "facts.cut" : "facts.whole"));
        if (direction.loss_percent > 0)
            value += " · " + catalog.fill("facts.loses", {{"percent", std::to_string(direction.loss_percent)}});
        const sim::Range* link_latency = world.network.latency(from, to);
        const sim::Range& latency = link_latency != nullptr ? *link_latency : world.config.timing.latency;
        if (sim::Capabilities(world).knows_timing()) value += " · " + render::milliseconds(latency);
        add_fact(lines, node_name(from, catalog) + " → " + node_name(to, catalog), value);
    }
    return lines;
}

// When the message is due, and why it will not be received, if so.
std::string arrival_fact(const sim::InFlight& in_flight, const sim::World& world, const Catalog& catalog) {
    const raft::NodeId to = in_flight.message.to;
    std::string time = seconds_text(in_flight.due);
    if (in_flight.lost)
        return time + " · " + std::string(catalog.get(in_flight.cut ? "facts.by_cut" : "facts.by_chance"));
    if (to == raft::kClientSide || world.servers[to].up) return time;
    return catalog.fill("facts.receiver_stopped", {{"time", time}, {"node", node_name(to, catalog)}});
}

Lines message_lines(sim::MessageId id, const sim::World& world, const Catalog& catalog) {
    const sim::InFlight* found = world.network.find(id);
    if (found == nullptr) return {};
    Lines lines = message_fields(found->message, sim::Capabilities(world).knows_all_fields(id), catalog);
    add_fact(lines, catalog.get("facts.sent"), seconds_text(found->sent));
    if (found->due != sim::kNever) {
        const raft::NodeId to = found->message.to;
        const bool arrives = !found->lost && (to == raft::kClientSide || world.servers[to].up);
        add_fact(lines, catalog.get(arrives ? "facts.due" : "facts.lost_at"), arrival_fact(*found, world, catalog));
    }
    if (found->duplicate) add_fact(lines, catalog.get("facts.copy"), yes_or_no(true, catalog));
    return lines;
}

std::string state_text(sim::Client::State state, const Catalog& catalog) {
    switch (state) {
        case sim::Client::State::Waiting: return std::string(catalog.get("facts.client_waiting"));
        case sim::Client::State::Done: return std::string(catalog.get("facts.client_done"));
        case sim::Client::State::Failed: return std::string(catalog.get("facts.client_failed"));
        case sim::Client::State::Unknown: return std::string(catalog.get("facts.client_unknown"));
    }
    return {};
}

void add_request_lines(Lines& lines, const sim::Client& client, const Catalog& catalog) {
    add_fact(lines, catalog.get("facts.command"), command_text(client.command));
    add_fact(lines, catalog.get("facts.state"), state_text(client.state, catalog));
    add_fact(
        lines, catalog.get("facts.meant_for"),
        client.pinned_node ? node_name(*client.pinned_node, catalog) : std::string(catalog.get("facts.whoever_leads")));
    add_fact(lines, catalog.get("facts.asked"), node_name(client.target, catalog));
    if (client.state == sim::Client::State::Done)
        add_fact(lines, catalog.get("facts.result"), std::to_string(client.result));
    if (client.retries && client.attempts > 1)
        add_fact(lines, catalog.get("facts.after_silence"), std::to_string(client.attempts - 1));
}

Lines client_lines(raft::ClientId id, const sim::World& world, const Catalog& catalog) {
    const sim::Client* client = sim::find_client(world, id);
    if (client == nullptr) return {};
    Lines lines;
    // In manual mode, a client with a steady load may not have sent a request yet.
    if (client->request > 0) add_request_lines(lines, *client, catalog);
    if (client->load.is_active()) {
        const std::string rate = std::to_string(client->load.per_second);
        add_fact(lines, catalog.get("facts.load"), catalog.fill("client.load", {{"rate", rate}}));
    }
    if (!client->queued.empty()) add_fact(lines, catalog.get("facts.queued"), std::to_string(client->queued.size()));
    return lines;
}

// Describes whether the entry is committed and, if so, whether this node knows it.
std::string committed_text(sim::Commitment commitment, raft::NodeId node, const Catalog& catalog) {
    switch (commitment) {
        case sim::Commitment::Known: return yes_or_no(true, catalog);
        case sim::Commitment::NotKnownHere:
            return catalog.fill("facts.committed_unknown", {{"node", node_name(node, catalog)}});
        case sim::Commitment::NotCommitted: break;
    }
    return std::string(catalog.get("facts.committed_nowhere"));
}

// Returns whether the node's snapshot has replaced the entry.
bool is_covered(const render::EntryTarget& target, const sim::World& world) {
    return target.index <= sim::snapshot_of(world.servers[target.node]).last_index();
}

Lines snapshot_lines(const sim::World& world, const raft::Snapshot& snapshot, const Catalog& catalog) {
    Lines lines;
    add_fact(lines, catalog.get("facts.covered"), render::covered_text(snapshot.last_index()));
    if (snapshot.last_term() != 0) {
        add_fact(lines, catalog.get("facts.last_included_term"), std::to_string(snapshot.last_term()));
    }
    if (sim::Capabilities(world).knows(sim::Detail::Value)) {
        add_fact(lines, catalog.get("facts.value"), std::to_string(snapshot.machine().value));
    }
    return lines;
}

Lines entry_lines(const render::EntryTarget& target, const sim::World& world, const Catalog& catalog) {
    const sim::Server& server = world.servers[target.node];
    const raft::Log& log = sim::log_of(server);
    if (target.index < 1 || target.index > log.last_index()) return {};
    if (is_covered(target, world)) return snapshot_lines(world, sim::snapshot_of(server), catalog);
    const raft::Entry& entry = log.at(target.index);
    Lines lines;
    if (entry.command != raft::kOmittedCommand)
        add_fact(lines, catalog.get("facts.command"), command_text(entry.command, catalog.names()));
    add_fact(lines, catalog.get("facts.index"), std::to_string(target.index));
    if (entry.term != 0) add_fact(lines, catalog.get("facts.term"), std::to_string(entry.term));
    if (sim::Capabilities(world).knows_clients()) {
        add_fact(lines, catalog.get("facts.client"),
                 entry.client == 0 ? std::string(catalog.get("facts.no_client")) : std::to_string(entry.client));
    }
    const sim::Commitment commitment = sim::Commitments(world).status_of(target.node, target.index);
    add_fact(lines, catalog.get("facts.committed"), committed_text(commitment, target.node, catalog));
    if (!sim::Capabilities(world).knows(sim::Detail::Applied)) return lines;
    add_fact(lines, catalog.get("facts.applied"),
             yes_or_no(server.up && target.index <= server.node.last_applied, catalog));
    return lines;
}

} // namespace

std::string node_or_client_name(raft::NodeId node, raft::ClientId client, const Catalog& catalog) {
    if (node != raft::kClientSide) return node_name(node, catalog);
    return client_name(client, catalog);
}

std::string entries_fact(const raft::LogSlice& entries, const Catalog& catalog) {
    constexpr std::size_t kMaxLength = 60;
    if (entries.empty()) return std::string(catalog.get("facts.none"));
    std::string text;
    for (const raft::Entry& entry : entries.entries()) {
        if (text.size() > kMaxLength) return text + " …";
        if (!text.empty()) text += ", ";
        const std::string term = "term " + std::to_string(entry.term); // as in Figure 2, in every language
        if (entry.command == raft::kOmittedCommand) {
            text += term;
        } else {
            text += command_text(entry.command, catalog.names());
            if (entry.term != 0) text += " (" + term + ')';
        }
    }
    return text;
}

std::string title_of(const raft::Message& message, const Catalog& catalog) {
    const raft::ClientId client = raft::client_of(message);
    return std::string(raft::name_of(message.body)) + "  " + node_or_client_name(message.from, client, catalog) +
           " → " + node_or_client_name(message.to, client, catalog);
}

std::string title_of(const render::Target& target, const sim::World& world, const Catalog& catalog) {
    return std::visit(
        raft::Overloaded{
            [&](const render::NodeTarget& node_target) {
                return catalog.fill("facts.node_n", {{"node", node_name(node_target.node, catalog)}});
            },
            [&](const render::LinkTarget& link_target) {
                return catalog.fill("facts.link_n", {{"link", node_name(link_target.from, catalog) + " – " +
                                                                  node_name(link_target.to, catalog)}});
            },
            [&](const render::MessageTarget& message_target) {
                const sim::InFlight* found = world.network.find(message_target.message);
                if (found == nullptr) return std::string(catalog.get("facts.message_gone"));
                return title_of(found->message, catalog);
            },
            [&](const render::ClientTarget& client_target) { return client_name(client_target.client, catalog); },
            [&](const render::EntryTarget& entry_target) {
                if (is_covered(entry_target, world)) {
                    return catalog.fill("facts.snapshot_n", {{"node", node_name(entry_target.node, catalog)}});
                }
                return catalog.fill("facts.entry_n", {{"index", std::to_string(entry_target.index)},
                                                      {"node", node_name(entry_target.node, catalog)}});
            },
            [&](const render::TimeTarget& time_target) { return seconds_text(time_target.at); },
        },
        target);
}

std::vector<FactLine> facts_of(const render::Target& target, const sim::World& world, const Catalog& catalog) {
    return std::visit(
        raft::Overloaded{
            [&](const render::NodeTarget& node_target) { return node_lines(node_target.node, world, catalog); },
            [&](const render::LinkTarget& link_target) { return link_lines(link_target, world, catalog); },
            [&](const render::MessageTarget& message_target) {
                return message_lines(message_target.message, world, catalog);
            },
            [&](const render::ClientTarget& client_target) {
                return client_lines(client_target.client, world, catalog);
            },
            [&](const render::EntryTarget& entry_target) { return entry_lines(entry_target, world, catalog); },
            [&](const render::TimeTarget&) { return Lines{}; },
        },
        target);
}

std::vector<FactLine> message_fields(const raft::Message& message, bool is_complete, const Catalog& catalog) {
    Lines lines;
    if (message.term != 0) add_fact(lines, "term", std::to_string(message.term), catalog.get("means.term"));
    if (message.round != 0) {
        add_fact(lines, "round", std::to_string(message.round), catalog.get("means.round"));
    }
    if (is_complete) std::visit([&](const auto& body) { add_body(lines, body, catalog); }, message.body);
    return lines;
}

std::vector<FactLine> operation_facts(const history::Operation& operation, bool has_ended, const Catalog& catalog) {
    const sim::Client::State state = has_ended ? operation.state : sim::Client::State::Waiting;
    Lines lines;
    add_fact(lines, catalog.get("facts.command"), command_text(operation.command));
    add_fact(lines, catalog.get("facts.state"), state_text(state, catalog));
    if (state == sim::Client::State::Done)
        add_fact(lines, catalog.get("facts.result"), std::to_string(operation.result));
    add_fact(lines, catalog.get("facts.asked_at"), seconds_text(operation.started));
    if (has_ended) add_fact(lines, catalog.get("facts.ended_at"), seconds_text(operation.ended));
    return lines;
}

// --- Changes to a node ---

namespace {

// "3" or "3 to 5".
std::string entry_range(raft::Index first, raft::Index last, const Catalog& catalog) {
    return catalog.fill(first == last ? "undone.entry" : "undone.entries",
                        {{"first", std::to_string(first)}, {"last", std::to_string(last)}});
}

std::string change_of_log(const raft::Log& before, const raft::Log& after, const Catalog& catalog) {
    // An imported trace may begin in the middle of a log. The entries that it never reported do not count as new.
    const raft::Index unreported = before.last_index() == 0 ? sim::count_unreported_prefix(after) : 0;
    const raft::Index first_changed = std::max(raft::first_difference(before, after), unreported + 1);
    std::vector<std::string> changes;
    if (first_changed <= before.last_index())
        changes.push_back("− " + entry_range(first_changed, before.last_index(), catalog));
    if (first_changed <= after.last_index())
        changes.push_back("+ " + entry_range(first_changed, after.last_index(), catalog));
    return raft::join(changes, ", ");
}

std::string state_of(const sim::Server& server, const Catalog& catalog) {
    if (!server.up) return std::string(catalog.get(server.silent ? "trace.silent" : "facts.stopped"));
    return server.paused ? std::string(catalog.get("facts.paused")) : role_name(server.node.role, catalog);
}

} // namespace

std::vector<FactLine> node_change_lines(const why::Change& change, const Catalog& catalog) {
    const raft::Node& before = change.before.node;
    const raft::Node& after = change.after.node;
    std::vector<FactLine> lines;
    const auto add = [&](const std::string& name, const std::string& from, const std::string& to) {
        if (from != to) lines.push_back({name, from + " → " + to});
    };
    const auto add_number = [&](const std::string& name, auto from, auto to) {
        add(name, std::to_string(from), std::to_string(to));
    };
    add(std::string(catalog.get("facts.role")), state_of(change.before, catalog), state_of(change.after, catalog));
    add_number("currentTerm", before.current_term, after.current_term);
    add("votedFor", node_name(before.voted_for, catalog), node_name(after.voted_for, catalog));
    const raft::Index snapshot_index = after.snapshot.last_index();
    const bool snapshot_replaced_log =
        snapshot_index > before.snapshot.last_index() && after.log == after.snapshot.covered();
    if (snapshot_index > before.snapshot.last_index())
        lines.push_back({std::string(catalog.get("facts.snapshot")), render::covered_text(snapshot_index)});
    // When a snapshot replaces the log, the entries that it covers are not new entries.
    const raft::Index common_length = raft::first_difference(before.log, after.log) - 1;
    if (snapshot_replaced_log && common_length < before.log.last_index()) {
        lines.push_back({"log[]", "− " + entry_range(common_length + 1, before.log.last_index(), catalog)});
    } else if (!snapshot_replaced_log) {
        std::string text = change_of_log(before.log, after.log, catalog);
        if (!text.empty()) lines.push_back({"log[]", std::move(text)});
    }
    add_number("commitIndex", before.commit_index, after.commit_index);
    add_number("lastApplied", before.last_applied, after.last_applied);
    add_number(std::string(catalog.get("facts.value")), before.machine.value, after.machine.value);
    // Only a leader has matchIndex and nextIndex. Their initialization is not shown as a change.
    if (before.role != raft::Role::Leader || after.role != raft::Role::Leader) return lines;
    for (raft::NodeId peer = 0; peer < after.options.nodes; ++peer) {
        const std::string subscript = "[" + node_name(peer, catalog) + "]";
        add_number("matchIndex" + subscript, before.match_index[peer], after.match_index[peer]);
        add_number("nextIndex" + subscript, before.next_index[peer], after.next_index[peer]);
    }
    return lines;
}

void remove_unknown(const sim::World& world, raft::NodeId node, sim::Time at, std::vector<FactLine>& lines) {
    const bool is_first_report = node < raft::kMaxNodes && !sim::Capabilities(world).knew_state_before(node, at);
    if (is_first_report) { // The earlier state is unknown.
        lines.clear();
        return;
    }
    using sim::Detail;
    constexpr std::array kDetails{std::pair(std::string_view("votedFor"), Detail::VotedFor),
                                  std::pair(std::string_view("commitIndex"), Detail::Commit),
                                  std::pair(std::string_view("lastApplied"), Detail::Applied),
                                  std::pair(std::string_view("matchIndex"), Detail::Match),
                                  std::pair(std::string_view("nextIndex"), Detail::Next)};
    std::erase_if(lines, [&](const FactLine& line) {
        return std::ranges::any_of(kDetails, [&](const auto& field) {
            const auto& [field_name, detail] = field;
            return line.name.starts_with(field_name) && !sim::Capabilities(world).knows(detail, node);
        });
    });
}

} // namespace app
