// The events in a state trace of etcd's raft, as state_trace.go writes them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/core/types.h"
#include "raft/file/text/problem.h"
#include "raft/sim/time.h"

namespace file::inline abi {

struct EtcdMessage {
    std::string type;
    std::string from;
    std::string to;
    raft::Term term = 0;
    std::uint64_t index = 0;
    raft::Term log_term = 0;
    std::uint64_t entries = 0;
    std::uint64_t commit = 0;
    bool reject = false;
    std::uint64_t reject_hint = 0;
    std::string text; // the whole message as JSON text
};

struct EtcdChange {
    std::string node;
    bool adds_learner = false;
};

struct EtcdEvent {
    std::optional<sim::Time> time;
    std::string name;
    std::string node;
    std::string role;
    std::string vote; // "0": nobody
    raft::Term term = 0;
    std::uint64_t commit = 0;
    std::uint64_t last_index = 0;
    std::vector<std::string> voters;
    std::vector<std::string> old_voters; // the old voters in joint consensus
    std::vector<EtcdChange> changes;     // membership changes that a leader proposes
    std::optional<EtcdMessage> message;

    // A starting node traces InitState and its configuration before it loads its term, vote and commit index.
    // `previous_did`: the same was true of the node's previous event.
    bool precedes_stored_state(bool previous_did) const {
        return name == "InitState" || (previous_did && name == "ApplyConfChange");
    }
};

struct EtcdEvents {
    std::vector<EtcdEvent> events; // at least one; in the order of time, if all have one
    bool timed = false;
    std::size_t skipped_lines = 0; // lines that are not events
};

// Returns all events of a trace, or the problem with the first invalid one.
std::variant<EtcdEvents, Problem> read_etcd_events(std::string_view text);

// A node traces a change before it is stored, and a message before it may be sent. Removes the events that a restart
// undid in this way, which no other node can have seen, and returns their number.
std::size_t remove_undone_events(std::vector<EtcdEvent>& events);

} // namespace file::inline abi
