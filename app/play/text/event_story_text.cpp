#include "app/play/text/event_story_text.h"

#include "app/framework/text/short_text.h"

namespace app {
namespace {

using history::Tone;
using render::Catalog;
using WriteKind = why::WriteOutcome::Kind;

// The note is left out if the line has that time anyway.
void add_waiting_note(StorySummary& summary, sim::Time since, const history::History& history, const Catalog& catalog) {
    if (since < history.event(summary.event).record.at)
        summary.notes.push_back(catalog.fill("line.since", {{"time", seconds_text(since)}}));
}

StorySummary entry_summary(const why::WriteOutcome& outcome, const Catalog& catalog) {
    const auto summary = [&](std::string_view key, Tone tone) {
        return StorySummary{catalog.fill(key, {{"op", command_text(outcome.append.entry.command, catalog.names())},
                                               {"node", node_name(outcome.append.leader, catalog)},
                                               {"count", std::to_string(outcome.copies)},
                                               {"total", std::to_string(outcome.nodes)}}),
                            tone, outcome.since_event, outcome.append.index};
    };
    if (outcome.kind == WriteKind::Committed) return summary("line.committed", Tone::Leader);
    if (outcome.kind == WriteKind::Lost) return summary("line.lost", Tone::Trouble);
    return summary(outcome.kind == WriteKind::LacksCopies ? "line.waits" : "line.stranded", Tone::Client);
}

StorySummary request_summary(const EventStory& request, StorySummary summary, const history::History& history,
                             const sim::World& world, const Catalog& catalog) {
    const why::WriteOutcome outcome = why::outcome_of_write(request.write, history, world);
    const sim::ClientEvent& client = request.client;
    if (client.kind == sim::ClientEvent::Kind::Done && client.command.op == raft::Op::Get) {
        summary = {catalog.fill("line.returns",
                                {{"op", command_text(client.command)}, {"result", std::to_string(client.result)}}),
                   Tone::Leader, request.write.end_event};
    } else if (outcome.kind != WriteKind::Unknown) {
        summary = entry_summary(outcome, catalog);
    }
    const bool is_client_waiting = request.write.end_event == 0;
    const bool is_decided = outcome.kind == WriteKind::Committed || outcome.kind == WriteKind::Lost;
    if (is_client_waiting && !is_decided)
        add_waiting_note(summary, sim::find_client(world, client.client)->since, history, catalog);

    const bool waits_for_stopped_node = request.write.appends.empty() && is_client_waiting &&
                                        client.node < world.node_count() && !world.servers[client.node].up;
    const bool gave_up = client.kind == sim::ClientEvent::Kind::Unknown && outcome.kind != WriteKind::Committed;
    if (!request.write.retries && (waits_for_stopped_node || gave_up)) {
        summary.notes.push_back(catalog.fill("line.no_retry", {{"client", std::to_string(client.client)}}));
    } else if (request.redirect_event != 0 && request.redirect_event <= summary.event) {
        summary.notes.push_back(
            catalog.fill("line.across_partition", {{"node", node_name(request.redirected_by, catalog)},
                                                   {"peer", node_name(request.redirected_to, catalog)}}));
    }
    return summary;
}

StorySummary election_summary(const EventStory& election, const StorySummary& newest, const Catalog& catalog) {
    if (election.outcome_event == 0) return newest; // it is a round of Pre-Vote
    return {
        catalog.fill(election.leader != raft::kNobody ? "line.wins" : "line.candidate",
                     {{"node", listed_names(election.candidates, catalog)}, {"term", std::to_string(election.term)}}),
        Tone::Candidate, election.outcome_event};
}

} // namespace

StorySummary summary_of(const EventStory& story, const StorySummary& newest, const history::History& history,
                        const sim::World& world, const Catalog& catalog) {
    const auto title = [&](std::string_view key, raft::NodeSet nodes) {
        return catalog.fill(key, {{"node", node_name(story.leader, catalog)}, {"nodes", listed_names(nodes, catalog)}});
    };
    switch (story.kind) {
        case EventStory::Kind::Request: return request_summary(story, newest, history, world, catalog);
        case EventStory::Kind::Election: return election_summary(story, newest, catalog);
        case EventStory::Kind::FutileElections:
            if (story.steps.size() == 1) return {newest.title, newest.tone, story.last_campaign_event};
            if (story.candidates.empty())
                return {std::string(catalog.get("alike.votes_in_vain")), newest.tone, story.last_campaign_event};
            return {title("line.futile", story.candidates), Tone::Candidate, story.outcome_event};
        case EventStory::Kind::Repair:
            if (!story.overwritten.empty())
                return {title("line.overwrites", story.overwritten), Tone::Follower, story.outcome_event};
            if (story.caught_up.empty()) break;
            return {title("line.sends_missing", story.caught_up), Tone::Follower, story.outcome_event};
        case EventStory::Kind::StepDown: return {title("line.steps_down", {}), Tone::Follower, newest.event};
        case EventStory::Kind::Other: break;
    }
    return newest;
}

} // namespace app
