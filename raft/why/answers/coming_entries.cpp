#include "raft/why/answers/coming_entries.h"

#include "raft/core/message.h"
#include "raft/sim/logs.h"

namespace why {
namespace {

// What the message would leave in a log. Where missing entries are not appended, only a snapshot brings any.
std::optional<raft::SentEntries> entries_left_by(const sim::World& world, const raft::Message& message) {
    const bool appends = std::holds_alternative<raft::AppendEntries>(message.body);
    if (appends && world.config.options.disabled_rules.contains(raft::Rule::AppendMissing)) return std::nullopt;
    return raft::entries_sent_by(message.body);
}

} // namespace

std::optional<Coming> coming_acknowledgement(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                                             raft::Index index) {
    return find_coming(world, [&](const raft::Message& one) {
        const auto stored = raft::acknowledged_by(one.body);
        return stored && *stored >= index && one.from == follower && one.to == leader.id &&
               one.term == leader.current_term;
    });
}

std::optional<Coming> coming_entry(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                                   raft::Index index) {
    return find_coming(world, [&](const raft::Message& one) {
        const auto sent = entries_left_by(world, one);
        return sent && one.from == leader.id && one.to == follower && one.term == leader.current_term &&
               sent->prev_index < index && sent->last_index() >= index;
    });
}

std::optional<Coming> coming_copy(const sim::World& world, const sim::Server& server, const sim::EntryId& entry) {
    if (!server.up || server.paused) return std::nullopt;
    const auto leaves_it = [&](const raft::Message& one) {
        const auto sent = entries_left_by(world, one);
        if (!sent || one.to != server.node.id || one.term < server.node.current_term) return false;
        if (leads_itself(server.node, one.term)) return false;
        const bool has_place = sent->prev_index < entry.index && entry.index <= sent->last_index();
        return has_place && sent->entries[entry.index - sent->prev_index - 1].term == entry.term &&
               contains_entry(server.node.log, sim::EntryId{sent->prev_index, sent->prev_term});
    };
    return find_coming(world, leaves_it);
}

bool leads_itself(const raft::Node& node, raft::Term term) {
    return node.role == raft::Role::Leader && node.current_term == term;
}

} // namespace why
