#include "app/text/thing_text.h"

#include <array>

#include "app/text/event_text.h"
#include "app/text/short_text.h"
#include "raft/core/message_fields.h"
#include "raft/core/overloaded.h"
#include "raft/sim/commitment.h"
#include "raft/sim/log_of.h"
#include "raft/sim/told_run.h"
#include "render/short_words.h"
#include "render/stage/node_picture.h"
#include "render/stage/snapshot_picture.h"

namespace app {
namespace {

using render::Words;
using Lines = std::vector<FactLine>;

void add(Lines& lines, std::string_view name, std::string value, std::string_view meaning = {}) {
    lines.push_back({std::string(name), std::move(value), std::string(meaning)});
}

std::string yes_or_no(bool yes, const Words& words) {
    return std::string(words.get(yes ? "app.yes" : "app.no"));
}

std::string side_name(raft::NodeId node, raft::ClientId client, const Words& words) {
    if (node != raft::kClientSide) return node_name(node, words);
    return client_name(client, words);
}

// The paper's spelling: "prev_log_index" → "prevLogIndex".
std::string paper_name(std::string_view name) {
    std::string text;
    bool capital = false;
    for (const char letter : name) {
        if (letter != '_') text += capital ? static_cast<char>(letter - 'a' + 'A') : letter;
        capital = letter == '_';
    }
    return text;
}

std::string entries_text(const raft::LogSlice& entries, const Words& words) {
    constexpr std::size_t kMostLetters = 60;
    if (entries.empty()) return std::string(words.get("facts.none"));
    std::string text;
    for (const raft::Entry& entry : entries.entries()) {
        if (text.size() > kMostLetters) return text + " …";
        if (!text.empty()) text += ", ";
        text += command_text(entry.command);
    }
    return text;
}

// Adds the fields of messages between nodes. They have the paper's names in every language; the messages of clients
// have no names in the paper.
struct AddField {
    Lines& lines;
    const Words& words;
    std::string_view body; // part of the catalogue's keys

    std::string_view meaning(std::string_view name) const {
        return words.get("means." + std::string(body) + "." + std::string(name));
    }
    void operator()(std::string_view name, std::uint64_t number) const {
        add(lines, paper_name(name), std::to_string(number), meaning(name));
    }
    void operator()(std::string_view name, bool value) const {
        add(lines, paper_name(name), yes_or_no(value, words), meaning(name));
    }
    void operator()(std::string_view, const std::optional<raft::Rule>& refused_by) const {
        if (refused_by) add(lines, words.get("facts.refused_by"), citation_of(*refused_by, words));
    }
    void operator()(std::string_view, const raft::Snapshot& snapshot) const {
        (*this)("last_included_index", snapshot.last_index());
        (*this)("last_included_term", snapshot.last_term());
        add(lines, "data", std::to_string(snapshot.machine().value), meaning("data"));
    }
    void operator()(std::string_view name, const raft::LogSlice& entries) const {
        add(lines, std::string(name) + "[]", entries_text(entries, words), meaning(name));
    }
};

std::string_view key_of(const raft::RequestVote&) {
    return "vote";
}
std::string_view key_of(const raft::RequestVoteReply&) {
    return "vote_reply";
}
std::string_view key_of(const raft::RequestPreVote&) {
    return "pre_vote";
}
std::string_view key_of(const raft::RequestPreVoteReply&) {
    return "pre_vote_reply";
}
std::string_view key_of(const raft::AppendEntries&) {
    return "append";
}
std::string_view key_of(const raft::AppendEntriesReply&) {
    return "append_reply";
}
std::string_view key_of(const raft::TimeoutNow&) {
    return "timeout_now";
}
std::string_view key_of(const raft::InstallSnapshot&) {
    return "install";
}
std::string_view key_of(const raft::InstallSnapshotReply&) {
    return "install_reply";
}

void add_body(Lines& lines, const raft::ClientRequest& request, const Words& words) {
    add(lines, words.get("facts.request"), std::to_string(request.request), words.get("means.request"));
    add(lines, words.get("facts.command"), command_text(request.command));
}

std::string_view key_of(raft::Outcome outcome) {
    switch (outcome) {
        case raft::Outcome::Done: return "facts.outcome_done";
        case raft::Outcome::NotLeader: return "facts.outcome_not_leader";
        case raft::Outcome::Lost: return "facts.outcome_lost";
        case raft::Outcome::HandsOver: return "facts.outcome_hands_over";
    }
    return {};
}

void add_body(Lines& lines, const raft::ClientReply& reply, const Words& words) {
    add(lines, words.get("facts.request"), std::to_string(reply.request), words.get("means.request"));
    add(lines, words.get("facts.outcome"), std::string(words.get(key_of(reply.outcome))));
    if (reply.outcome == raft::Outcome::Done) {
        add(lines, words.get("facts.result"), std::to_string(reply.result));
    } else if (reply.outcome != raft::Outcome::HandsOver) {
        add(lines, words.get("facts.leader"), node_name(reply.leader, words));
    }
}

void add_body(Lines& lines, const auto& body, const Words& words) {
    const AddField add_field{lines, words, key_of(body)};
    each_field(body, [&](std::string_view name, const auto& value) {
        if (says(body, name)) add_field(name, value);
    });
}

Lines node_lines(raft::NodeId id, const sim::World& world, const Words& words) {
    const sim::Server& server = world.servers[id];
    Lines lines;
    const std::string name(1, raft::name_of(id));
    if (world.config.told && world.config.told->names[id] != name) {
        add(lines, words.get("facts.told_name"), world.config.told->names[id]);
    }
    const bool is_known = sim::is_state_known(world, id);
    if (!server.up) {
        add(lines, words.get("facts.state"), std::string(words.get("facts.stopped")));
        if (!is_known) return lines;
        add(lines, words.get("facts.on_disk"),
            words.fill(server.disk.snapshot ? "facts.disk_with_snapshot" : "facts.disk",
                       {{"term", std::to_string(server.disk.current_term)},
                        {"count", std::to_string(sim::count_entries(server.disk.log, server.disk.snapshot))}}));
        return lines;
    }
    if (is_known) add(lines, words.get("facts.role"), std::string(words.get(render::role_word(world, id))));
    if (hands_over(server.node)) {
        add(lines, words.get("facts.hands_over_to"), node_name(server.node.handing_over.to, words));
    }
    if (server.paused) add(lines, words.get("facts.state"), std::string(words.get("facts.paused")));
    if (server.clock != 100) add(lines, words.get("node.clock"), std::to_string(server.clock) + " %");
    if (is_known) add(lines, words.get("facts.term"), std::to_string(server.node.current_term));
    if (sim::is_known(world, sim::Detail::Value, id)) {
        add(lines, words.get("facts.value"), std::to_string(server.node.machine.value));
    }
    if (!sim::is_log_known(world, id)) return lines;
    const raft::Snapshot& snapshot = server.node.snapshot;
    if (snapshot) {
        add(lines, words.get("facts.snapshot"),
            render::covered_text(snapshot.last_index()) + ' ' + render::snapshot_text(world, snapshot));
    }
    add(lines, words.get("facts.log_length"), std::to_string(sim::count_entries(server.node.log, snapshot)));
    if (!sim::is_known(world, sim::Detail::Commit, id)) return lines;
    add(lines, words.get("facts.commit_index"), std::to_string(server.node.commit_index));
    return lines;
}

Lines link_lines(const render::LinkTarget& link, const sim::World& world, const Words& words) {
    Lines lines;
    for (const auto& [from, to] : {std::pair(link.from, link.to), std::pair(link.to, link.from)}) {
        const sim::Link& way = world.network.link(from, to);
        std::string value(words.get(way.cut ? "facts.cut" : "facts.whole"));
        if (way.loss_percent > 0)
            value += " · " + words.fill("facts.loses", {{"percent", std::to_string(way.loss_percent)}});
        const sim::Range* own = world.network.latency(from, to);
        const sim::Range& latency = own != nullptr ? *own : world.config.timing.latency;
        if (!world.config.told) value += " · " + render::milliseconds(latency);
        add(lines, node_name(from, words) + " → " + node_name(to, words), value);
    }
    return lines;
}

// When the message is due, and why it will not be received, if so.
std::string arrival_text(const sim::InFlight& in_flight, const sim::World& world, const Words& words) {
    const raft::NodeId to = in_flight.message.to;
    std::string time = seconds_text(in_flight.due);
    if (in_flight.lost)
        return time + " · " + std::string(words.get(in_flight.cut ? "facts.by_cut" : "facts.by_chance"));
    if (to == raft::kClientSide || world.servers[to].up) return time;
    return words.fill("facts.receiver_stopped", {{"time", time}, {"node", node_name(to, words)}});
}

Lines message_lines(sim::MessageId id, const sim::World& world, const Words& words) {
    const sim::InFlight* found = world.network.find(id);
    if (found == nullptr) return {};
    Lines lines = message_facts(*found, sim::is_whole(world, id), words);
    if (found->due != sim::kNever) {
        add(lines, words.get(found->lost ? "facts.lost_at" : "facts.due"), arrival_text(*found, world, words));
    }
    if (found->duplicate) add(lines, words.get("facts.copy"), yes_or_no(true, words));
    return lines;
}

std::string state_text(sim::Client::State state, const Words& words) {
    switch (state) {
        case sim::Client::State::Waiting: return std::string(words.get("facts.client_waiting"));
        case sim::Client::State::Done: return std::string(words.get("facts.client_done"));
        case sim::Client::State::Failed: return std::string(words.get("facts.client_failed"));
        case sim::Client::State::Unknown: return std::string(words.get("facts.client_unknown"));
    }
    return {};
}

Lines client_lines(raft::ClientId id, const sim::World& world, const Words& words) {
    const sim::Client* client = sim::find_client(world, id);
    if (client == nullptr) return {};
    Lines lines;
    add(lines, words.get("facts.command"), command_text(client->command));
    add(lines, words.get("facts.state"), state_text(client->state, words));
    add(lines, words.get("facts.meant_for"),
        client->named ? node_name(*client->named, words) : std::string(words.get("facts.whoever_leads")));
    add(lines, words.get("facts.asked"), node_name(client->target, words));
    if (client->state == sim::Client::State::Done)
        add(lines, words.get("facts.result"), std::to_string(client->result));
    if (client->tries > 1) add(lines, words.get("facts.after_silence"), std::to_string(client->tries - 1));
    if (client->load.on()) {
        const std::string rate = std::to_string(client->load.per_second);
        add(lines, words.get("facts.load"), words.fill("client.load", {{"rate", rate}}));
    }
    if (!client->next.empty()) add(lines, words.get("facts.queued"), std::to_string(client->next.size()));
    return lines;
}

// Distinguishes whether this node knows that the entry is committed, or only the observer of the whole cluster.
std::string committed_text(sim::Commitment commitment, raft::NodeId node, const Words& words) {
    switch (commitment) {
        case sim::Commitment::Known: return yes_or_no(true, words);
        case sim::Commitment::NotKnownHere:
            return words.fill("facts.committed_unknown", {{"node", node_name(node, words)}});
        case sim::Commitment::No: break;
    }
    return std::string(words.get("facts.committed_nowhere"));
}

// Does the node's snapshot stand there, in place of the entry?
bool is_covered(const render::EntryTarget& target, const sim::World& world) {
    return target.index <= sim::snapshot_of(world.servers[target.node]).last_index();
}

Lines snapshot_lines(const sim::World& world, const raft::Snapshot& snapshot, const Words& words) {
    Lines lines;
    add(lines, words.get("facts.covered"), render::covered_text(snapshot.last_index()));
    if (snapshot.last_term() != 0) {
        add(lines, words.get("facts.last_included_term"), std::to_string(snapshot.last_term()));
    }
    if (sim::is_known(world, sim::Detail::Value)) {
        add(lines, words.get("facts.value"), std::to_string(snapshot.machine().value));
    }
    return lines;
}

Lines entry_lines(const render::EntryTarget& target, const sim::World& world, const Words& words) {
    const sim::Server& server = world.servers[target.node];
    const raft::Log& log = sim::log_of(server);
    if (target.index < 1 || target.index > log.last_index()) return {};
    if (is_covered(target, world)) return snapshot_lines(world, sim::snapshot_of(server), words);
    const raft::Entry& entry = log.at(target.index);
    Lines lines;
    add(lines, words.get("facts.command"), command_text(entry.command));
    add(lines, words.get("facts.index"), std::to_string(target.index));
    if (entry.term != 0) add(lines, words.get("facts.term"), std::to_string(entry.term));
    if (!world.config.told) {
        add(lines, words.get("facts.client"),
            entry.client == 0 ? std::string(words.get("facts.no_client")) : std::to_string(entry.client));
    }
    const sim::Commitment commitment = sim::Commitments(world).of(target.node, target.index);
    add(lines, words.get("facts.committed"), committed_text(commitment, target.node, words));
    if (!sim::is_known(world, sim::Detail::Applied)) return lines;
    add(lines, words.get("facts.applied"), yes_or_no(server.up && target.index <= server.node.last_applied, words));
    return lines;
}

} // namespace

std::string title_of(const render::Target& target, const sim::World& world, const Words& words) {
    return std::visit(raft::Overloaded{
                          [&](const render::NodeTarget& t) {
                              return words.fill("facts.node_n", {{"node", node_name(t.node, words)}});
                          },
                          [&](const render::LinkTarget& t) {
                              return words.fill("facts.link_n",
                                                {{"link", node_name(t.from, words) + " – " + node_name(t.to, words)}});
                          },
                          [&](const render::MessageTarget& t) {
                              const sim::InFlight* found = world.network.find(t.message);
                              if (found == nullptr) return std::string(words.get("facts.message_gone"));
                              const raft::Message& message = found->message;
                              const raft::ClientId client = raft::client_of(message);
                              return std::string(raft::name_of(message.body)) + "  " +
                                     side_name(message.from, client, words) + " → " +
                                     side_name(message.to, client, words);
                          },
                          [&](const render::ClientTarget& t) { return client_name(t.client, words); },
                          [&](const render::EntryTarget& t) {
                              if (is_covered(t, world)) {
                                  return words.fill("facts.snapshot_n", {{"node", node_name(t.node, words)}});
                              }
                              return words.fill("facts.entry_n", {{"index", std::to_string(t.index)},
                                                                  {"node", node_name(t.node, words)}});
                          },
                          [&](const render::TimeTarget& t) { return seconds_text(t.at); },
                      },
                      target);
}

std::vector<FactLine> facts_of(const render::Target& target, const sim::World& world, const Words& words) {
    return std::visit(raft::Overloaded{
                          [&](const render::NodeTarget& t) { return node_lines(t.node, world, words); },
                          [&](const render::LinkTarget& t) { return link_lines(t, world, words); },
                          [&](const render::MessageTarget& t) { return message_lines(t.message, world, words); },
                          [&](const render::ClientTarget& t) { return client_lines(t.client, world, words); },
                          [&](const render::EntryTarget& t) { return entry_lines(t, world, words); },
                          [&](const render::TimeTarget&) { return Lines{}; },
                      },
                      target);
}

std::vector<FactLine> message_facts(const sim::InFlight& message, bool whole, const Words& words) {
    Lines lines;
    if (message.message.term != 0) add(lines, "term", std::to_string(message.message.term), words.get("means.term"));
    if (message.message.round != 0) {
        add(lines, "round", std::to_string(message.message.round), words.get("means.round"));
    }
    if (whole) std::visit([&](const auto& body) { add_body(lines, body, words); }, message.message.body);
    add(lines, words.get("facts.sent"), seconds_text(message.sent));
    return lines;
}

std::vector<FactLine> operation_facts(const sim::Operation& operation, bool over, const Words& words) {
    const sim::Client::State state = over ? operation.state : sim::Client::State::Waiting;
    Lines lines;
    add(lines, words.get("facts.command"), command_text(operation.command));
    add(lines, words.get("facts.state"), state_text(state, words));
    if (state == sim::Client::State::Done) add(lines, words.get("facts.result"), std::to_string(operation.result));
    add(lines, words.get("facts.asked_at"), seconds_text(operation.asked));
    if (over) add(lines, words.get("facts.ended_at"), seconds_text(operation.ended));
    return lines;
}

} // namespace app
