// Plays a shipped scenario and records its events, for tests that inspect the run.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <variant>
#include <vector>

#include "raft/core/foreign_command.h"
#include "raft/file/text/command_text.h"
#include "raft/history/run.h"
#include "tests/file/scenario_helpers.h"

namespace file {

inline constexpr raft::NodeId A = 0, B = 1, C = 2, D = 3, E = 4;

// A node event with its time and node.
struct NodeRecord {
    sim::Time at = 0;
    raft::NodeId node = raft::kNobody;
    raft::NodeEvent event;
};

// The send, delivery or loss of a message.
struct MessageRecord {
    sim::Time at = 0;
    sim::MessageEvent::Kind kind = sim::MessageEvent::Kind::Sent;
    sim::LostBy lost_by = sim::LostBy::Nothing;
    sim::InFlight in_flight;
};

struct ClientRecord {
    sim::Time at = 0;
    sim::ClientEvent event;
};

class PlayedScenario {
  public:
    explicit PlayedScenario(const std::string& name)
        : scenario_(read(shipped_scenario(name))), run_(scenario_.config, scenario_.inputs) {
        sim::Cursor(scenario_.config)
            .play(sim::InputSequence(scenario_.inputs), end(),
                  [this](const sim::World&, const sim::TraceEvent& event) { record_event(event); });
    }

    const Scenario& scenario() const { return scenario_; }
    sim::Time end() const { return scenario_.until.value_or(0); }
    const sim::World& at(sim::Time t) { return run_.at(t); }
    const sim::World& at_end() { return run_.at(end()); }

    const std::vector<NodeRecord>& node_events() const { return node_events_; }
    const std::vector<MessageRecord>& messages() const { return messages_; }

    std::vector<NodeRecord> events_of_kind(raft::NodeEventKind kind) const {
        std::vector<NodeRecord> matching;
        for (const NodeRecord& record : node_events_) {
            if (record.event.kind == kind) matching.push_back(record);
        }
        return matching;
    }

    std::vector<NodeRecord> events_of_kind(raft::NodeEventKind kind, raft::NodeId node) const {
        std::vector<NodeRecord> matching;
        for (const NodeRecord& record : events_of_kind(kind)) {
            if (record.node == node) matching.push_back(record);
        }
        return matching;
    }

    std::vector<ClientRecord> events_of_kind(sim::ClientEvent::Kind kind) const {
        std::vector<ClientRecord> matching;
        for (const ClientRecord& record : client_events_) {
            if (record.event.kind == kind) matching.push_back(record);
        }
        return matching;
    }

    // The time of the first input with that name.
    sim::Time time_of(const std::string& input) const {
        for (const sim::TimedInput& timed : scenario_.inputs) {
            if (sim::name_of(timed.input) == input) return timed.at;
        }
        ADD_FAILURE() << "the scenario has no " << input;
        return 0;
    }

  private:
    void record_event(const sim::TraceEvent& event) {
        if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
            node_events_.push_back({event.at, event.node, acted->event});
        } else if (const auto* message = std::get_if<sim::MessageEvent>(&event.payload)) {
            messages_.push_back({event.at, message->kind, message->lost_by, message->in_flight});
        } else if (const auto* client = std::get_if<sim::ClientEvent>(&event.payload)) {
            client_events_.push_back({event.at, *client});
        }
    }

    Scenario scenario_;
    history::Run run_;
    std::vector<NodeRecord> node_events_;
    std::vector<MessageRecord> messages_;
    std::vector<ClientRecord> client_events_;
};

inline std::vector<std::string> entries_of(const raft::Log& log) {
    std::vector<std::string> texts;
    for (const raft::Entry& entry : log.entries()) {
        const std::string term = " t" + std::to_string(entry.term);
        const std::string number = " " + std::to_string(entry.command.number);
        switch (entry.command.op) {
            case raft::Op::Set: texts.push_back("SET" + number + term); break;
            case raft::Op::Add: texts.push_back("ADD" + number + term); break;
            case raft::Op::Get: texts.push_back("GET" + term); break;
            case raft::Op::Members: texts.push_back(file::write_command(entry.command) + term); break;
            case raft::Op::NoOp: texts.push_back("no-op" + term); break;
            case raft::Op::Other: texts.push_back(raft::foreign_command_text(entry.command) + term); break;
        }
    }
    return texts;
}

inline std::vector<std::string> log_of(const sim::World& world, raft::NodeId node) {
    return entries_of(world.servers[node].node.log);
}

// Counts the nodes that have the entry; for a stopped node, on its disk.
inline int copies_of(const sim::World& world, raft::Index index, raft::Term term) {
    int copies = 0;
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = server.up ? server.node.log : server.disk.log;
        copies += log.last_index() >= index && log.term_at(index) == term ? 1 : 0;
    }
    return copies;
}

inline std::vector<raft::NodeId> leaders_of(const sim::World& world) {
    std::vector<raft::NodeId> leaders;
    for (const sim::Server& server : world.servers) {
        if (server.up && server.node.role == raft::Role::Leader) leaders.push_back(server.node.id);
    }
    return leaders;
}

inline void expect_all_nodes_have(const sim::World& world, std::int64_t value, raft::Index commit, raft::Term term) {
    for (const sim::Server& server : world.servers) {
        EXPECT_TRUE(server.up);
        EXPECT_EQ(server.node.machine.value, value) << raft::name_of(server.node.id);
        EXPECT_EQ(server.node.commit_index, commit) << raft::name_of(server.node.id);
        EXPECT_EQ(server.node.last_applied, commit) << raft::name_of(server.node.id);
        EXPECT_EQ(server.node.current_term, term) << raft::name_of(server.node.id);
        EXPECT_EQ(server.node.log, world.servers[0].node.log) << raft::name_of(server.node.id);
    }
}

// Returns the event in which a leader committed the entry.
inline NodeRecord commit_of(const PlayedScenario& played, raft::Index index) {
    for (const NodeRecord& commit : played.events_of_kind(raft::NodeEventKind::Commits)) {
        if (commit.event.index >= index) return commit;
    }
    ADD_FAILURE() << "entry " << index << " is never committed";
    return {};
}

} // namespace file
