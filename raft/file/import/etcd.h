// Reads the events of a go.etcd.io/raft state trace (state_trace.go, built with the tag with_tla). An event holds the
// state of a node and the message that it sends or receives. A logger may have wrapped it in further fields.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/core/types.h"
#include "raft/file/text/problem.h"

namespace file {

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
    std::optional<double> seconds;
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
};

// Returns all events of a trace, or the problem with the first invalid one. Lines that are not events are skipped.
std::variant<std::vector<EtcdEvent>, Problem> read_etcd_events(std::string_view text);

} // namespace file
