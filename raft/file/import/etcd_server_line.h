// The lines that etcd's raft writes to a server's ordinary log, whichever logger and journal have wrapped them:
//
//   {"level":"info","ts":"2024-03-02T10:00:03.915Z","logger":"raft","msg":"8e9e05c52164694d became leader at term 8"}
//   raft2024/03/02 10:00:03 INFO: 8e9e05c52164694d became leader at term 8
//   Mar 02 10:00:03 host etcd[712]: 8e9e05c52164694d became leader at term 8
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/types.h"
#include "raft/sim/time.h"

namespace file::inline abi {

struct EtcdServerLine {
    enum class Kind : std::uint8_t {
        Starts,
        UsesMembers,
        IsInTerm, // reports nothing but the term
        BecomesFollower,
        BecomesPreCandidate,
        BecomesCandidate,
        BecomesLeader,
        RequestsVote,
        GrantsVote,
        RefusesVote,
        CountsVote,
        CountsRefusal,
        KnowsLeader,
        LosesLeader,
        Redundant,   // other lines report the same
        IgnoresVote, // "lease is not expired": it has recently heard from a leader
        TimesOut,    // an election or a pre-vote follows
        HearsHigherTerm,
        LosesQuorum,
        TransfersLeadership,
        GetsTimeoutNow,
        // A panic because the commit index in `last_log_index` lies beyond the log. A leader's heartbeat never has one
        // beyond what its receiver has acknowledged. `node` is empty for "tocommit(N) is out of range".
        HasLostEntries,
    };

    Kind kind = Kind::Redundant;
    std::optional<sim::Time> time;
    std::string node; // ids are hexadecimal
    std::string peer;
    std::string former_leader; // KnowsLeader: the one that `peer` replaces, if any
    raft::Term term = 0;
    bool is_pre_vote = false;
    raft::Index last_log_index = 0; // of the candidate
    raft::Term last_log_term = 0;
    std::vector<std::string> voters;
    std::vector<std::string> old_voters; // in joint consensus
    std::vector<std::string> learners;
    // What a member prints about itself when it votes, starts or panics.
    raft::Index own_last_index = 0;
    raft::Term own_last_term = 0;
    std::string vote;            // "0": nobody
    sim::Time zone = 0;          // how far the clock was ahead of UTC
    bool is_from_leader = false; // HearsHigherTerm: only a leader sends such a message
    bool is_reply = false;       // HearsHigherTerm: the message is a response, which any member may send

    friend bool operator==(const EtcdServerLine&, const EtcdServerLine&) = default;
};

// Returns nullopt if the line is not about terms, roles, votes, members or lost entries.
std::optional<EtcdServerLine> read_etcd_server_line(std::string_view line);

bool is_etcd_server_log(std::string_view text);

} // namespace file::inline abi

namespace file::inline abi::detail {

// A line that the etcd server writes itself, and not its raft library.
struct EtcdProcessLine {
    enum class Kind : std::uint8_t { Starts, Stops, PublishesName, LosesPeer, ReachesPeer, Other };

    Kind kind = Kind::Other;
    std::optional<sim::Time> time;
    std::string author;   // an id; most lines have none
    std::string subject;  // the id of the peer, or else the member's own name; may be empty
    std::size_t file = 0; // which of the given files has it
};

// Returns nullopt for a line of no known kind that does not name its author either.
std::optional<EtcdProcessLine> read_etcd_process_line(std::string_view line);

} // namespace file::inline abi::detail
