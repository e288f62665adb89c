// What another program told of a run, event by event, put together so that a world can follow it without knowing what
// Raft would do.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/events.h"
#include "raft/core/letters.h"
#include "raft/core/message.h"
#include "raft/core/node.h"
#include "raft/sim/input.h"
#include "raft/sim/told.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace sim {

// A node did something.
struct ToldStep {
    struct Deed {
        raft::NodeEvent event;
        bool says_why = false; // by which rule, with the facts that its sentence names
    };
    std::size_t after = 0;   // what the node was then: its place in ToldRun::states
    std::vector<Deed> deeds; // in order
};

// A message set out. Messages are numbered in this order, with those whose sending was not told.
struct ToldSending {
    raft::Message message;
    Time due = kNever; // when it was delivered or lost; kNever: that was not told
    bool lost = false; // on its way, before it came to its receiver
    bool cut = false;  // its link was cut
};

// It was delivered, or lost; one whose sending was not told stands here itself.
struct ToldEnd {
    MessageId message = 0;
    bool lost = false;
    LostBy lost_by = LostBy::Nothing; // lost: by what, if that was told
    raft::Message untold;             // from kNobody: its sending was told
};

struct ToldTimer {
    raft::Timer timer = raft::Timer::Election;
};

// What happened to a process or to links: Kill, Restart, Pause, Resume, or an input that cuts or mends links.
struct ToldInput {
    Input input;
    bool same_action = false; // see TimedInput
};

struct ToldEvent {
    Time at = 0;                 // later than 0, and never before the one before it
    NodeId node = raft::kNobody; // whom it happened to
    std::uint64_t cause = 0;     // the number of the event by which it came to be, 0 where that was not told
    std::variant<ToldStep, ToldSending, ToldEnd, ToldTimer, ToldInput> what;
};

// What a node has that a file need not tell. Then it is not shown.
enum class Detail : std::uint8_t {
    Value,    // of the state machine
    Votes,    // who voted for a candidate
    VotedFor, // a node's own vote
    Leader,   // whom it believes to lead
    Commit,   // how far it knows the log to be committed
    Applied,  // else what is committed is taken to be applied
    Match,    // what a leader knows of the others' logs
    Next      // what it will send them
};
inline constexpr std::size_t kDetails = static_cast<std::size_t>(Detail::Next) + 1;

// Who tells each Detail.
using DetailsTold = std::array<raft::NodeSet, kDetails>;

// A leader for which, by all votes of its term that were told, less than a majority can have voted.
struct ToldMinority {
    raft::Term term = 0;
    NodeId leader = raft::kNobody;
    std::uint8_t votes = 0;
};

struct ToldRun {
    std::vector<ToldEvent> events;
    std::vector<raft::Node> states;
    // What happened to processes and links, by the numbers of those events.
    std::vector<std::pair<std::uint64_t, Input>> acts;
    std::vector<std::string> names; // what the nodes are called there, in order
    // From when on something was told of each node's role and term; kNever: nothing is.
    std::array<Time, raft::kMaxNodes> known_from{};
    std::array<Time, raft::kMaxNodes> log_known_from{}; // the same for its log
    std::vector<ToldMinority> minorities;               // in order of term
    DetailsTold details{};
    std::vector<bool> whole; // of which messages, by their numbers from 1 on, it tells all fields
    std::string text;        // in its own words: one JSON object a line

    // There is one of this number.
    const Input& act(std::uint64_t number) const {
        return std::ranges::lower_bound(acts, number, {}, &std::pair<std::uint64_t, Input>::first)->second;
    }
    // Null where it may have had a majority.
    const ToldMinority* minority_of(const raft::Node& leader) const {
        const auto found = std::ranges::find_if(minorities, [&](const ToldMinority& one) {
            return one.term == leader.current_term && one.leader == leader.id;
        });
        return found == minorities.end() ? nullptr : &*found;
    }
    raft::NodeSet who_tells(Detail detail) const { return details.at(static_cast<std::size_t>(detail)); }
};

// Is it known in this world, of any node? In one that the engine plays everything is.
inline bool is_known(const World& world, Detail detail) {
    return !world.config.told || !world.config.told->who_tells(detail).empty();
}

// Of this node?
inline bool is_known(const World& world, Detail detail, NodeId node) {
    return !world.config.told || world.config.told->who_tells(detail).contains(node);
}

// Are the role and the term of this node known yet?
inline bool is_state_known(const World& world, NodeId node) {
    return !world.config.told || world.config.told->known_from.at(node) <= world.now;
}

// How many entries at the beginning of the log the file does not tell.
inline raft::Index untold_at_start(const raft::Log& log) {
    raft::Index count = std::min<raft::Index>(log.equal_at_start(), log.last_index());
    while (count < log.last_index() && log.at(count + 1) == raft::kUntoldEntry)
        ++count;
    return count;
}

// Until a line speaks of a log, it need not be empty.
inline bool is_log_known(const World& world, NodeId node) {
    return !world.config.told || world.config.told->log_known_from.at(node) <= world.now;
}

// Are all fields of this message known?
inline bool is_whole(const World& world, MessageId message) {
    return !world.config.told || world.config.told->whole[message - 1];
}

} // namespace sim
