#include "raft/why/answers/needs_of_reads.h"

#include <algorithm>
#include <iterator>

#include "raft/core/client.h"
#include "raft/why/answers/coming.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_entries.h"
#include "raft/why/answers/retry.h"

namespace why {
namespace {

// A message that asks the node in this round of the leader or a later one, or that answers it.
std::optional<Coming> coming_in(const sim::World& world, const raft::Node& leader, NodeId node, raft::Round round) {
    return find_coming(world, [&](const raft::Message& message) {
        const bool between =
            (message.from == leader.id && message.to == node) || (message.from == node && message.to == leader.id);
        return between && message.term == leader.current_term && message.round >= round;
    });
}

Hindrance reason_without_answer(const sim::World& world, const raft::Node& leader, NodeId node, raft::Round round) {
    const auto answer = find_coming(world, [&](const raft::Message& message) {
        const bool answers = message.from == node && message.to == leader.id;
        return answers && message.term == leader.current_term && message.round >= round;
    });
    if (answer && !answer->waits_for_disk) return way_of(*answer, Hindrance::Disk); // whatever has happened since
    if (const Hindrance way = hindrance_between(world, leader.id, node); way != Hindrance::None) return way;
    if (world.servers[node].node.current_term > leader.current_term) return Hindrance::LaterTerm;
    const auto coming = coming_in(world, leader, node, round);
    if (!coming) return Hindrance::ToBeSent;
    return way_of(*coming, coming->message->from == node ? Hindrance::Disk : Hindrance::SendersDisk);
}

Condition heard_by_leader(const sim::World& world, const raft::Node& leader, raft::Round round) {
    Condition heard{.need = Need::MajorityAnswered, .node = leader.id, .have = nodes_that_confirmed(leader, round)};
    for (const sim::Server& server : world.servers) {
        const NodeId node = server.node.id;
        if (!heard.have.contains(node)) {
            heard.without.push_back({node, reason_without_answer(world, leader, node, round)});
        }
    }
    count_members(heard, leader.configuration);
    heard.status = standing_of(heard);
    return heard;
}

} // namespace

const raft::WaitingRead* waiting_read(const raft::Node& leader, const sim::Client& client) {
    const auto read = std::ranges::find_if(leader.reads.waiting, [&](const raft::WaitingRead& one) {
        return one.client == client.id && one.request == client.request;
    });
    return read == leader.reads.waiting.end() ? nullptr : &*read;
}

bool found_no_lease(const sim::World& world, const sim::Client& client) {
    const bool reads = client.state == sim::Client::State::Waiting && client.command.op == raft::Op::Get;
    if (!reads || !world.config.options.extensions.contains(raft::Rule::ReadByLease)) return false;
    const raft::Node& asked = world.servers[client.target].node;
    const bool waits = waiting_read(asked, client) != nullptr || entry_of(asked.log, client) != 0;
    return asked.role == raft::Role::Leader && waits;
}

std::vector<Condition> needs_of_read(const sim::World& world, NodeId id, const raft::WaitingRead& read) {
    const raft::Node& leader = world.servers[id].node;
    std::vector<Condition> needs{{.need = Need::ReadIsTaken, .node = id}};
    const bool begun = has_committed_own_entry(leader);
    raft::Index first = leader.log.last_index(); // of its term: it appended one when the read came
    while (first > 1 && leader.log.term_at(first - 1) == leader.current_term)
        --first;
    needs.push_back({.need = Need::TermHasBegun,
                     .status = begun ? Status::Met : Status::Waits,
                     .node = id,
                     .term = leader.current_term,
                     .index = first});
    if (!begun) std::ranges::copy(needs_to_count(world, id, first), std::back_inserter(needs));
    needs.push_back(heard_by_leader(world, leader, read.round));
    return needs;
}

} // namespace why
