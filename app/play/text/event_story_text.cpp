#include "app/play/text/event_story_text.h"

#include "app/framework/text/short_text.h"
#include "raft/core/join.h"
#include "raft/sim/logs.h"

namespace app {
namespace {

using history::Tone;
using render::Catalog;

// --- Requests ---

enum class RequestState : std::uint8_t {
    NotAppended,
    Waiting,  // the node that appended its newest entry still leads that term
    Stranded, // that node no longer leads, but the request may still be committed
    Lost,
    Committed,
};

bool stores(const sim::Server& server, const EventStory::Append& append) {
    const raft::Log& log = sim::log_of(server);
    return append.index <= log.last_index() && log.at(append.index) == append.entry;
}

bool is_client_waiting(const EventStory& request) {
    return request.client.kind < sim::ClientEvent::Kind::Done;
}

RequestState story_state_of(const EventStory& request, const sim::World& world) {
    if (request.appends.empty()) return RequestState::NotAppended;
    const sim::Commitments commitments(world);
    // Only correct Raft loses an entry for good. With a rule disabled, even an overwritten entry may come back.
    bool is_lost = world.config.options.is_correct_raft() && commitments.log() != nullptr && request.is_complete &&
                   !request.was_committed;
    for (const EventStory::Append& append : request.appends) {
        for (const sim::Server& server : world.servers) {
            if (stores(server, append) &&
                commitments.status_of(server.node.id, append.index) != sim::Commitment::NotCommitted)
                return RequestState::Committed;
        }
        // The entry is not in the committed log. It can never get there once its index is taken, or once that log has
        // reached a later term. Before that, a single copy may be enough (Figure 8).
        is_lost = is_lost && (append.index <= world.committed.index || append.entry.term < world.committed.term);
    }
    const EventStory::Append& newest = request.appends.back();
    const sim::Server& leader = world.servers[newest.leader];
    const bool still_leads =
        leader.up && leader.node.role == raft::Role::Leader && leader.node.current_term == newest.entry.term;
    if (still_leads) return RequestState::Waiting;
    const bool will_retry = request.retries && is_client_waiting(request);
    return is_lost && !will_retry ? RequestState::Lost : RequestState::Stranded;
}

struct Copies {
    int count = 0;
    int total = 0; // the number of nodes that could store a copy
};

// If `leader` is given, only the members of its configuration count.
Copies copies_of(const EventStory::Append& append, const sim::World& world, const raft::Node* leader = nullptr) {
    Copies copies;
    for (const sim::Server& server : world.servers) {
        if (leader != nullptr && !leader->configuration.contains(server.node.id)) continue;
        ++copies.total;
        if (stores(server, append)) ++copies.count;
    }
    return copies;
}

StorySummary entry_summary(RequestState state, const EventStory::Append& append, const sim::World& world,
                           const Catalog& catalog) {
    const auto text = [&](std::string_view key, const Copies& copies = {}) {
        return catalog.fill(key, {{"op", command_text(append.entry.command)},
                                  {"node", node_name(append.leader, catalog)},
                                  {"count", std::to_string(copies.count)},
                                  {"total", std::to_string(copies.total)}});
    };
    if (state == RequestState::Committed) return {text("line.committed"), Tone::Leader};
    if (state == RequestState::Lost) return {text("line.lost"), Tone::Trouble};
    // Once a majority stores the entry, the leader no longer waits for copies, but only for the replies that report
    // them.
    const Copies among_members = copies_of(append, world, &world.servers[append.leader].node);
    if (state == RequestState::Waiting && among_members.count < raft::majority_of(among_members.total))
        return {text("line.waits", among_members), Tone::Client};
    return {text("line.stranded", copies_of(append, world)), Tone::Client};
}

StorySummary request_summary(const EventStory& request, const sim::World& world, const Catalog& catalog) {
    const RequestState state = story_state_of(request, world);
    const sim::ClientEvent& client = request.client;
    StorySummary summary;
    if (client.kind == sim::ClientEvent::Kind::Done && client.command.op == raft::Op::Get) {
        summary = {catalog.fill("line.returns",
                                {{"op", command_text(client.command)}, {"result", std::to_string(client.result)}}),
                   Tone::Leader};
    } else if (state != RequestState::NotAppended) {
        summary = entry_summary(state, request.appends.back(), world, catalog);
    }
    const bool waits_for_stopped_node = state == RequestState::NotAppended && is_client_waiting(request) &&
                                        client.node < world.node_count() && !world.servers[client.node].up;
    const bool gave_up = client.kind == sim::ClientEvent::Kind::Unknown && state != RequestState::Committed;
    if (!request.retries && (waits_for_stopped_node || gave_up)) {
        summary.note = catalog.fill("line.no_retry", {{"client", std::to_string(client.client)}});
    } else if (request.redirected_by != raft::kNobody) {
        summary.note = catalog.fill("line.across_partition", {{"node", node_name(request.redirected_by, catalog)},
                                                              {"peer", node_name(request.redirected_to, catalog)}});
    }
    return summary;
}

// --- Elections ---

std::string election_title(const EventStory& election, const history::History& history, const sim::World& world,
                           const Catalog& catalog) {
    raft::NodeSet candidates;
    bool has_begun = false; // Pre-Vote asks about a term that no node has reached yet.
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        if (server.up && node.role == raft::Role::Candidate && node.current_term == election.term)
            candidates.insert(node.id);
        if (election.candidates.contains(node.id) && node.current_term >= election.term) has_begun = true;
    }
    std::string_view key = "line.wins";
    if (election.leader == raft::kNobody) {
        if (!has_begun || history.outline().won_at(election.term) <= world.now) return {};
        key = candidates.empty() ? "line.no_winner" : "line.candidates";
    }
    return catalog.fill(key, {{"node", node_name(election.leader, catalog)},
                              {"nodes", listed_names(candidates, catalog)},
                              {"count", std::to_string(candidates.size())},
                              {"term", std::to_string(election.term)}});
}

// --- Repairs ---

// Names the lost requests that were appended by the same leader as the removed entry, and not before it.
std::string lost_requests_text(std::span<const EventStory> stories, const sim::EntryId& removed,
                               const sim::World& world, const Catalog& catalog) {
    std::vector<std::string> commands;
    for (const EventStory& request : stories) {
        if (request.appends.empty()) continue;
        const EventStory::Append& append = request.appends.back();
        if (append.entry.term != removed.term || append.index < removed.index) continue;
        if (story_state_of(request, world) != RequestState::Lost) continue;
        commands.push_back(command_text(append.entry.command));
    }
    if (commands.empty()) return {};
    const std::string last = commands.back();
    commands.pop_back();
    const std::string earlier = raft::join(commands, catalog.get("act.comma"));
    return catalog.fill(earlier.empty() ? "line.is_lost" : "line.are_lost", {{"ops", earlier}, {"op", last}});
}

std::string repair_title(std::span<const EventStory> stories, const sim::World& world, const Catalog& catalog) {
    const EventStory& repair = stories.back();
    std::string cause;
    if (!repair.overwritten.empty() || !repair.caught_up.empty()) {
        const bool overwrites = !repair.overwritten.empty();
        cause = catalog.fill(overwrites ? "line.overwrites" : "line.sends_missing",
                             {{"node", node_name(repair.leader, catalog)},
                              {"nodes", listed_names(overwrites ? repair.overwritten : repair.caught_up, catalog)}});
    }
    std::string effect = lost_requests_text(stories, repair.removed, world, catalog);
    // A line has space for two clauses, and a lost request matters more than the way in which it was lost.
    if (repair.deposed != raft::kNobody) {
        if (effect.empty()) effect = cause;
        cause = catalog.fill("line.steps_down", {{"node", node_name(repair.deposed, catalog)}});
    }
    return effect.empty() ? cause : catalog.fill("line.and", {{"first", cause}, {"second", effect}});
}

} // namespace

StorySummary summary_of_last(std::span<const EventStory> stories, const history::History& history,
                             const sim::World& world, const Catalog& catalog) {
    const EventStory& story = stories.back();
    switch (story.kind) {
        case EventStory::Kind::Request: return request_summary(story, world, catalog);
        case EventStory::Kind::Election: return {election_title(story, history, world, catalog), Tone::Candidate};
        case EventStory::Kind::FutileElections:
            if (story.steps.size() == 1 || story.candidates.empty()) break;
            return {catalog.fill("line.futile", {{"nodes", listed_names(story.candidates, catalog)}}), Tone::Candidate};
        case EventStory::Kind::Repair: return {repair_title(stories, world, catalog), Tone::Follower};
        case EventStory::Kind::Other: break;
    }
    return {};
}

} // namespace app
