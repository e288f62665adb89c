#include "raft/why/answers/needs_of_answers.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "raft/sim/logs.h"
#include "raft/why/answers/coming.h"
#include "raft/why/answers/missing_copy.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_entries.h"
#include "raft/why/answers/needs_of_members.h"
#include "raft/why/answers/needs_of_reads.h"
#include "raft/why/answers/present_leader.h"
#include "raft/why/answers/retry.h"

namespace why {

void add_if_not_applied(const sim::World& world, NodeId node, std::vector<Condition>& needs) {
    if (!is_off(world, raft::Rule::ApplyWhatIsCommitted)) return;
    needs.push_back({.need = Need::Applies, .status = Status::Missing, .node = node});
}

namespace {

// Is this message a request of this client, or an answer to one: to its current one?
template <class Body>
bool belongs_to(const raft::Message& message, const sim::Client& client) {
    const auto* body = std::get_if<Body>(&message.body);
    return body != nullptr && body->client == client.id && body->request == client.request;
}

template <class Body>
std::optional<Coming> coming_of(const sim::World& world, const sim::Client& client) {
    return find_coming(world, [&](const raft::Message& message) { return belongs_to<Body>(message, client); });
}

// When the client asks again; kNever: it gives up instead.
sim::Time next_try(const sim::Client& client) {
    return !client.backing_off && client.attempts >= sim::kMaxAttempts ? sim::kNever : client.retry_at;
}

raft::Outcome outcome_of(const Coming& answer) {
    return std::get<raft::ClientReply>(answer.message->body).outcome;
}

// The client asks only one node, which sends it on to a former leader each time: it is no member, and nobody tells it
// of another one. That former leader.
std::optional<NodeId> sends_astray(const sim::World& world, const sim::Client& client) {
    if (!client.pinned_node) return std::nullopt;
    const sim::Server& named = world.servers[*client.pinned_node];
    const raft::NodeId told = named.node.leader;
    const bool answers = named.up && !named.paused && named.node.role == raft::Role::Follower && told != raft::kNobody;
    if (!answers || told == named.node.id || !never_stands(world, named.node.id)) return std::nullopt;
    const auto leader = running_leader(world);
    const bool leads = world.servers[told].up && world.servers[told].node.role == raft::Role::Leader;
    return !leads && is_sent_nothing(world, leader, named.node.id) ? std::optional(told) : std::nullopt;
}

// What keeps the node from hearing whichever other node leads, and one of those; None: it can hear some.
Without deaf_to_all(const sim::World& world, NodeId node) {
    Without first{raft::kNobody, Hindrance::None};
    for (const sim::Server& server : world.servers) {
        const NodeId other = server.node.id;
        if (other == node || never_stands(world, other)) continue;
        const Hindrance way = hindrance_of_link(world, other, node);
        if (way == Hindrance::None) return {raft::kNobody, Hindrance::None};
        if (first.by == Hindrance::None) first = {other, way};
    }
    return first;
}

// Whether the node that the client asked is a leader that can take the request.
Condition asks_leader(const sim::World& world, const sim::Client& client) {
    const sim::Server& asked = world.servers[client.target];
    Condition asks{
        .need = Need::AsksLeader, .node = client.target, .term = asked.node.current_term, .due = next_try(client)};
    const bool leads = asked.up && asked.node.role == raft::Role::Leader;
    if (leads) add_later_term(world, asks);
    if (leads && !asked.paused) return asks;
    asks.status = Status::Waits; // the client will retry, or be redirected to the leader
    // With that rule off it neither answers nor sends the client on: only a leader answers.
    const bool took_it = asked.up && !asked.paused && is_off(world, raft::Rule::AppendOnlyAsLeader);
    if (took_it && entry_of(asked.node.log, client) != 0) {
        asks.which = Case::TookIt;
        asks.status = Status::Missing;
        return asks;
    }
    if (!asked.up || asked.paused) {
        asks.without = {{client.target, asked.up ? Hindrance::Paused : Hindrance::Stopped}};
        // If the user chose this node, the client does not retry elsewhere.
        if (client.pinned_node == client.target) asks.status = Status::Missing;
    }
    // A node that knows no leader cannot send the client on.
    const auto leader = running_leader(world);
    const auto answer = coming_of<raft::ClientReply>(world, client);
    const bool sent_on = answer && std::get<raft::ClientReply>(answer->message->body).leader != raft::kNobody;
    const bool asks_only_it = asked.up && !asked.paused && !leads && client.pinned_node == client.target && !sent_on;
    if (asks_only_it && asked.node.leader == raft::kNobody) {
        const Without way = leader ? Without{*leader, hindrance_of_link(world, *leader, client.target)}
                                   : deaf_to_all(world, client.target);
        const bool outside = is_sent_nothing(world, leader, client.target); // whether or not links work
        const bool hears_it = way.by == Hindrance::None || outside;
        if (!hears_it) asks.without = {{client.target, way.by}};
        if (!hears_it) asks.peer = way.node;
        if (outside) asks.which = Case::KnowsNobody;
        if (!hears_it || outside) asks.status = Status::Missing;
    }
    if (const auto told = sends_astray(world, client)) {
        return {.need = Need::AsksLeader,
                .which = Case::Astray,
                .status = Status::Missing,
                .node = *client.pinned_node,
                .peer = *told};
    }
    const bool will_be_sent_on = asked.up && !asked.paused && coming_of<raft::ClientRequest>(world, client);
    // When it asks again depends on what the answer says.
    if (will_be_sent_on || answer) asks.due = sim::kNever;
    return asks;
}

Condition answer_comes(const sim::World& world, const sim::Client& client) {
    Condition comes{.need = Need::AnswerComes, .status = Status::Waits, .node = client.target, .due = next_try(client)};
    if (const auto answer = coming_of<raft::ClientReply>(world, client)) {
        comes.node = answer->message->from; // the client may have asked another node since
        comes.due = answer->waits_for_disk ? sim::kNever : answer->due;
        comes.without = {{comes.node, answer->waits_for_disk ? Hindrance::Disk : Hindrance::InFlight}};
        return comes;
    }
    if (world.network.client_loss_percent == 100) {
        comes.status = Status::Missing;
        comes.without = {{comes.node, Hindrance::Lossy}};
        return comes;
    }
    for (const sim::InFlight* one : world.network.in_flight()) {
        if (!one->lost || !belongs_to<raft::ClientReply>(one->message, client)) continue;
        comes.node = one->message.from;
        comes.without = {{comes.node, Hindrance::Lost}};
        return comes;
    }
    if (coming_of<raft::ClientRequest>(world, client)) {
        comes.due = sim::kNever; // depends on when the node is asked
        comes.without = {{client.target, Hindrance::Unknown}};
    }
    return comes;
}

// Whether this leader has the request, which is in no entry of its log.
Condition gets_request(const sim::World& world, const sim::Client& client, NodeId leader) {
    Condition taken{.need = Need::RequestIsTaken, .status = Status::Waits, .node = leader, .due = next_try(client)};
    const auto by = [&](Hindrance hindrance) {
        taken.without = {{leader, hindrance}};
        return taken;
    };
    if (const auto request = coming_of<raft::ClientRequest>(world, client)) {
        taken.due = request->due;
        return by(Hindrance::InFlight);
    }
    if (const auto answer = coming_of<raft::ClientReply>(world, client)) {
        taken.due = answer->due;
        const bool refuses = answer->message->from == leader && outcome_of(*answer) != raft::Outcome::Lost;
        return by(refuses ? Hindrance::Refused : Hindrance::InFlight);
    }
    if (world.network.client_loss_percent == 100) {
        taken.status = Status::Missing;
        return by(Hindrance::Lossy);
    }
    if (client.backing_off) return by(Hindrance::ToBeSent);
    // What a node had not written to its disk is gone when it stops.
    return by(world.servers[leader].up_since > client.since ? Hindrance::Restarted : Hindrance::Lost);
}

// The leader has a client's request as this entry, and answers when it is committed.
void add_taken(const sim::World& world, NodeId leader, raft::Index index, std::vector<Condition>& needs) {
    needs.push_back({.need = Need::RequestIsTaken, .node = leader, .index = index});
    if (const auto instead = committed_instead(world, leader, index)) needs.push_back(*instead);
    if (world.servers[leader].node.commit_index >= index) return;
    std::ranges::copy(needs_to_count(world, leader, index), std::back_inserter(needs));
}

// How a request ended without an answer.
Condition end_of(const sim::World& world, const sim::Client& client) {
    const bool failed = client.state == sim::Client::State::Failed;
    // A client that asks only one node ends its request when that node has removed the entry. Else it gives up only
    // after its last try, or in manual mode after redirects.
    const bool gives_up = client.attempts >= sim::kMaxAttempts ||
                          (world.config.time_mode == sim::TimeMode::Manual && client.redirects > 0);
    const bool removed = client.pinned_node && !gives_up;
    Condition ended{.need = failed    ? Need::RequestAccepted
                            : removed ? Need::EntryRemains
                                      : Need::StillAsks,
                    .status = Status::Missing,
                    .node = client.target,
                    .due = client.ended};
    for (const sim::Server& server : world.servers) {
        if (removed && entry_of(sim::log_of(server), client) != 0) ended.have.insert(server.node.id);
    }
    return ended;
}

// The node that the client asked last does not lead, or does not run. `asks`: Need::AsksLeader, which says so.
std::vector<Condition> needs_without_leader(const sim::World& world, const sim::Client& client, Condition asks) {
    std::vector<Condition> needs{std::move(asks)};
    // A node that runs would have sent the client on.
    const sim::Server& asked = world.servers[client.target];
    const bool waits = needs.back().status == Status::Waits && asked.up && !asked.paused;
    const bool silent = !coming_of<raft::ClientRequest>(world, client) && !coming_of<raft::ClientReply>(world, client);
    const bool has_it = entry_of(asked.node.log, client) != 0; // since it led
    if (waits && silent && !has_it && !client.backing_off) needs = {gets_request(world, client, client.target)};
    // What the node answered before it stopped still arrives.
    const auto answer = coming_of<raft::ClientReply>(world, client);
    const bool sends_on = answer && !answer->waits_for_disk && outcome_of(*answer) != raft::Outcome::Lost &&
                          answer->message->from == client.target && !coming_of<raft::ClientRequest>(world, client);
    if (sends_on && (!asked.up || asked.paused))
        needs.insert(needs.begin(), gets_request(world, client, client.target));
    // A client that asks only this node gains nothing by another leader.
    const auto running = running_leader(world);
    const bool helps = needs.back().status == Status::Waits && !running;
    if (helps) std::ranges::copy(needs_of_any_leader(world), std::back_inserter(needs));
    const bool asks_only_it = needs.back().status == Status::Missing && client.pinned_node == client.target;
    if (asks_only_it && (!asked.up || asked.paused)) {
        std::ranges::copy(lacks_when_it_runs(world, client.target, true), std::back_inserter(needs));
    } else if (asks_only_it) { // it hears no leader; nor would the leader get far that it could hear
        const raft::Index own = entry_of(asked.node.log, client);
        if (const auto instead = own != 0 ? committed_instead(world, client.target, own) : std::nullopt) {
            needs.push_back(*instead);
        }
        Condition talks = running ? majority_connected(world, *running) : most_that_talk(world);
        if (talks.status == Status::Missing) needs.push_back(std::move(talks));
    }
    if (!running) return needs;
    // The leader may have the request already, and answers when that is committed, if the client has asked it or will.
    const raft::Node& leader = world.servers[*running].node;
    const raft::Index taken = entry_of(leader.log, client);
    const bool was_asked = std::ranges::any_of(leader.pending_requests, [&](const raft::PendingRequest& owed) {
        return owed.client == client.id && owed.request == client.request;
    });
    const bool will_ask_it = needs.back().status == Status::Waits;
    if (!will_ask_it && was_asked) needs.clear();
    if (taken != 0 && (will_ask_it || was_asked)) add_taken(world, *running, taken, needs);
    add_if_not_applied(world, *running, needs);
    return needs;
}

} // namespace

std::vector<Condition> needs_to_answer(const sim::World& world, const sim::Client& client) {
    if (client.state != sim::Client::State::Waiting) return {end_of(world, client)};
    // An answer on its way counts, whatever has become of the node that sent it.
    const auto answer = coming_of<raft::ClientReply>(world, client);
    if (answer && outcome_of(*answer) == raft::Outcome::Done) {
        const NodeId from = answer->message->from;
        if (answer->waits_for_disk && world.servers[from].paused) {
            return {runs(world, from), answer_comes(world, client)};
        }
        return {answer_comes(world, client)};
    }
    std::vector<Condition> needs{asks_leader(world, client)};
    if (needs.back().status != Status::Met) return needs_without_leader(world, client, std::move(needs.back()));
    const raft::Node& leader = world.servers[client.target].node;
    const raft::WaitingRead* read = waiting_read(leader, client);
    const raft::Index index = read == nullptr ? entry_of(leader.log, client) : 0;
    if (read != nullptr) {
        std::ranges::copy(needs_of_read(world, leader.id, *read), std::back_inserter(needs));
    } else if (index != 0) {
        add_taken(world, leader.id, index, needs);
    } else {
        if (is_transferring(leader)) {
            needs.push_back({.need = Need::TakesRequests,
                             .status = Status::Waits,
                             .node = leader.id,
                             .peer = leader.transfer.transferee});
        }
        needs.push_back(gets_request(world, client, leader.id));
        const bool by_lease =
            client.command.op == raft::Op::Get && world.config.options.extensions.contains(raft::Rule::ReadByLease);
        Condition talks = majority_connected(world, leader.id); // to commit it
        if (!by_lease && talks.status == Status::Missing) needs.push_back(std::move(talks));
    }
    add_if_not_applied(world, leader.id, needs);
    const bool answers = index != 0 && leader.commit_index >= index && needs.back().need != Need::Applies;
    if (answers) needs.push_back(answer_comes(world, client));
    return needs;
}

} // namespace why
