// The lines that etcd's raft writes to a server's ordinary log, whichever logger and journal have wrapped them:
//
//   {"level":"info","ts":"2024-03-02T10:00:03.915Z","logger":"raft","msg":"8e9e05c52164694d became leader at term 8"}
//   raft2024/03/02 10:00:03 INFO: 8e9e05c52164694d became leader at term 8
//   Mar 02 10:00:03 host etcd[712]: 8e9e05c52164694d became leader at term 8
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/types.h"
#include "raft/sim/time.h"

namespace file {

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
        Redundant, // other lines report the same
    };

    Kind kind = Kind::Redundant;
    std::optional<sim::Time> time;
    std::string node; // ids are hexadecimal
    std::string peer;
    raft::Term term = 0;
    bool is_pre_vote = false;
    raft::Index last_log_index = 0; // of the candidate
    raft::Term last_log_term = 0;
    std::vector<std::string> voters;
    std::vector<std::string> old_voters; // in joint consensus
    std::vector<std::string> learners;
};

// Returns nullopt if the line is not about terms, roles, votes or members.
std::optional<EtcdServerLine> read_etcd_server_line(std::string_view line);

bool is_etcd_server_log(std::string_view text);

} // namespace file
