// A story is what the event list shows in one line: a request, an election or the repair of logs. This file summarizes
// the state of a story at one moment.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/history/history.h"
#include "raft/why/story/outcomes.h"
#include "render/scene/catalog.h"

namespace app {

// What the events of a story have shown so far.
struct EventStory {
    enum class Kind : std::uint8_t {
        Request,
        Election,        // the campaign of one candidate in one term
        FutileElections, // elections whose candidates cannot get replies from a majority
        Repair,
        StepDown, // of a leader
        Other,    // the events of one row that belong to no story
    };
    // A sentence in a row of the list.
    struct Step {
        std::size_t row = 0;
        std::size_t sentence = 0;
        std::uint64_t event = 0; // the last one that the sentence describes
    };

    Kind kind = Kind::Other;
    std::vector<Step> steps = {};
    std::uint64_t outcome_event = 0; // the event that has made its title true, unless it is a request

    // An election has its term and its candidate, which is the leader once it has won. A repair has the leader that
    // sends the entries, and a step-down the former leader.
    raft::Term term = 0;
    raft::NodeSet candidates = {};
    raft::NodeId leader = raft::kNobody;
    std::uint64_t last_campaign_event = 0; // of futile elections; their first event if no campaign begins in them

    // These fields describe a request.
    sim::ClientEvent client = {}; // the newest event of its client
    why::WriteHistory write = {};
    // The last redirect that led from one side of a partition to another.
    std::uint64_t redirect_event = 0;
    raft::NodeId redirected_by = raft::kNobody;
    raft::NodeId redirected_to = raft::kNobody;

    // These fields describe a repair.
    raft::NodeSet behind = {};      // followers for which the leader has moved nextIndex back
    raft::NodeSet caught_up = {};   // followers that have received missing entries
    raft::NodeSet overwritten = {}; // followers that have removed conflicting entries
};

struct StorySummary {
    std::string title;
    history::Tone tone = history::Tone::Quiet;
    std::uint64_t event = 0; // the event that has made the title true; the line has its time and its position
    raft::Index index = 0;   // of a request's entry, which orders the requests that one event commits
    std::vector<std::string> notes = {}; // since when the story waits, and why its outcome is a surprise
};

// `newest` summarizes the story's newest event. It is used if the story has no outcome or state to report.
StorySummary summary_of(const EventStory& story, const StorySummary& newest, const history::History& history,
                        const sim::World& world, const render::Catalog& catalog);

} // namespace app
