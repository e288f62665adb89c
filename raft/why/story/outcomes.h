// What has become of a write, and since which event that has been so.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/history/history.h"

namespace why::inline abi {

// What is known about a client's request that goes through the log. Events are given by their numbers.
struct WriteHistory {
    struct Append {
        std::uint64_t event = 0;
        raft::NodeId leader = raft::kNobody;
        raft::Index index = 0;
        raft::Entry entry;
    };

    std::vector<Append> appends = {}; // a request that is sent again may be appended again
    bool has_all_appends = false;
    bool retries = true;            // the client sends the request again if it gets no answer
    std::uint64_t end_event = 0;    // the client gets its answer or gives up; 0: it is still waiting
    std::uint64_t commit_event = 0; // a leader commits it; 0: none is known to have done so
};

struct WriteOutcome {
    enum class Kind : std::uint8_t {
        Unknown,     // it was not appended, or a flaw has committed it at an unknown time
        LacksCopies, // the node that appended it still leads that term, and no majority of its members stores it
        Open,        // it may still be committed, or be lost
        Lost,        // it can never be committed; this is only claimed for correct Raft
        Committed,
    };

    Kind kind = Kind::Unknown;
    WriteHistory::Append append = {}; // the committed one, or else the newest
    // LacksCopies and Open: `copies` of `nodes` store the entry. LacksCopies counts only the leader's members.
    int copies = 0;
    int nodes = 0;
    std::uint64_t since_event = 0; // it has committed or lost the entry, or has last changed its copies
};

// `world` is the world at some time of the simulated run's history. Later events have no influence.
WriteOutcome outcome_of_write(const WriteHistory& write, const history::History& history, const sim::World& world);

} // namespace why::inline abi
