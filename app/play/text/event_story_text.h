// A story is what the event list shows in one line: a request, an election or the repair of logs. This file summarizes
// the state of a story at one moment.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "raft/history/history.h"
#include "render/catalog.h"

namespace app {

// What the events of a story have shown so far.
struct EventStory {
    enum class Kind : std::uint8_t {
        Request,
        Election,
        FutileElections, // elections whose candidates cannot get replies from a majority
        Repair,
        Other, // the events of one row that belong to no story
    };
    // A sentence in a row of the list.
    struct Step {
        std::size_t row = 0;
        std::size_t sentence = 0;
    };
    struct Append {
        raft::NodeId leader = raft::kNobody;
        raft::Index index = 0;
        raft::Entry entry;
    };

    Kind kind = Kind::Other;
    std::vector<Step> steps = {};

    // An election has its term, its candidates and its winner. A repair has the leader that sends the entries.
    raft::Term term = 0;
    raft::NodeSet candidates = {};
    raft::NodeId leader = raft::kNobody;

    // These fields describe a request.
    sim::ClientEvent client = {};     // the newest event of its client
    std::vector<Append> appends = {}; // a request that is sent again may be appended again
    bool is_complete = false;         // its beginning is among the rows, so all its appends are known
    bool retries = true;              // the client sends the request again if it gets no answer
    bool was_committed = false;
    // The last redirect that led from one side of a partition to another.
    raft::NodeId redirected_by = raft::kNobody;
    raft::NodeId redirected_to = raft::kNobody;

    // These fields describe a repair.
    raft::NodeId deposed = raft::kNobody; // the former leader that stepped down
    raft::NodeSet behind = {};            // followers for which the leader has moved nextIndex back
    raft::NodeSet caught_up = {};         // followers that have received missing entries
    raft::NodeSet overwritten = {};       // followers that have removed conflicting entries
    sim::EntryId removed = {};            // the first entry that one of them removed
};

struct StorySummary {
    std::string title; // empty if the story's newest event should serve as the title
    history::Tone tone = history::Tone::Quiet;
    std::string note = {}; // explains an outcome that would be a surprise; mostly empty
};

// Describes the last of the stories. The earlier ones have the requests that a repair may have lost.
StorySummary summary_of_last(std::span<const EventStory> stories, const history::History& history,
                             const sim::World& world, const render::Catalog& catalog);

} // namespace app
