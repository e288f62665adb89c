// A moment of a run, with everything that happened before it and what happens next without further inputs.
#pragma once

#include <algorithm>
#include <vector>

#include "raft/sim/cursor.h"
#include "raft/sim/world.h"

namespace why_tests {

using raft::NodeId;

enum class When : std::uint8_t { Before, Later };

class Moment {
  public:
    // Plays the inputs up to `at`, and then continues for `length` without further ones.
    Moment(const sim::Config& config, const std::vector<sim::TimedInput>& inputs, sim::Time at, sim::Time length) {
        const auto listen = [this](const sim::World&, const sim::TraceEvent& event) { record(event); };
        sim::Cursor cursor(config);
        cursor.play(sim::InputSequence(inputs), at, listen);
        now_ = cursor.world();
        sim::World later = now_;
        sim::advance(later, at + length, listen);
    }

    const sim::World& now() const { return now_; }
    const sim::Server& server(NodeId node) const { return now_.servers[node]; }
    raft::Term term(NodeId node) const { return server(node).node.current_term; }
    bool leads(NodeId node) const { return server(node).up && server(node).node.role == raft::Role::Leader; }
    bool is_cut(NodeId a, NodeId b) const { return now_.network.link(a, b).cut || now_.network.link(b, a).cut; }
    bool is_changing_members() const {
        return std::ranges::any_of(now_.servers, [](const sim::Server& other) {
            return other.node.configuration_index > other.node.commit_index || !other.node.target_members.empty();
        });
    }

    // Returns whether a matching message is in flight and will not be lost.
    template <class Predicate>
    bool is_in_flight(Predicate matches) const {
        const auto& all = now_.network.in_flight();
        return std::any_of(all.begin(), all.end(),
                           [&](const auto* item) { return !item->lost && matches(item->message); });
    }
    // Returns whether a matching message has arrived at a paused node.
    template <class Predicate>
    bool has_arrived(Predicate matches) const {
        return std::ranges::any_of(now_.servers, [&](const sim::Server& receiver) {
            return std::ranges::any_of(receiver.backlog,
                                       [&](const auto& item) { return matches(item.in_flight.message); });
        });
    }
    // Returns whether a matching message is waiting for its sender's disk.
    template <class Predicate>
    bool waits_for_disk(Predicate matches) const {
        return std::ranges::any_of(now_.writes, [&](const sim::DiskWrite& write) {
            return std::ranges::any_of(write.held, [&](const auto& item) { return matches(item.message); });
        });
    }

    struct MessageRecord {
        sim::Time at;
        sim::MessageEvent::Kind kind;
        raft::Message message;
    };
    struct EventRecord {
        sim::Time at;
        NodeId node;
        raft::NodeEventKind kind;
        raft::Term term;
        NodeId peer;
        raft::Index index;
    };

    // Returns whether a matching message was, or will be, sent, delivered or lost.
    template <class Predicate>
    bool has_message_event(When when, sim::MessageEvent::Kind kind, Predicate matches) const {
        return std::ranges::any_of(messages_, [&](const MessageRecord& item) {
            return item.kind == kind && is_in(when, item.at) && matches(item.message);
        });
    }
    // Returns whether a client event or an event of a client's message happens at exactly this time.
    bool concerns_client(sim::Time at) const {
        return std::ranges::find(client_event_times_, at) != client_event_times_.end() ||
               std::ranges::any_of(messages_, [&](const MessageRecord& item) {
                   const bool is_between_nodes =
                       item.message.from < now_.node_count() && item.message.to < now_.node_count();
                   return item.at == at && !is_between_nodes;
               });
    }
    // Returns whether a matching node event happened, or will happen.
    template <class Predicate>
    bool has_node_event(When when, Predicate matches) const {
        return std::ranges::any_of(node_events_,
                                   [&](const EventRecord& item) { return is_in(when, item.at) && matches(item); });
    }

  private:
    bool is_in(When when, sim::Time at) const { return (when == When::Later) == (at > now_.now); }

    void record(const sim::TraceEvent& event) {
        if (const auto* message_event = std::get_if<sim::MessageEvent>(&event.payload)) {
            messages_.push_back({event.at, message_event->kind, message_event->in_flight.message});
        } else if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
            const raft::NodeEvent& node_event = acted->event;
            node_events_.push_back(
                {event.at, event.node, node_event.kind, node_event.term, node_event.peer, node_event.index});
        } else if (std::holds_alternative<sim::ClientEvent>(event.payload)) {
            client_event_times_.push_back(event.at);
        }
    }

    sim::World now_;
    std::vector<MessageRecord> messages_;
    std::vector<EventRecord> node_events_;
    std::vector<sim::Time> client_event_times_;
};

} // namespace why_tests
