// Finds the leaders of an etcd cluster that were elected before their logs begin. A member logs each change of its
// leader, so the first such line also shows whom it has followed since the beginning of its log.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "raft/file/import/etcd_members.h"

namespace file::inline abi::detail {

struct EarlierLeader {
    std::string id;
    raft::Term term = 0;
    sim::Time since = 0;       // the earliest time at which the logs show that it leads
    std::string reporter = {}; // another member that names it; empty if there is none
    bool is_confirmed = false; // its own log has lines that it wrote as the leader
    // The members that follow it from the beginning of their logs, each with that time.
    std::map<std::string, sim::Time> followers = {};
};

// Both kinds of lines are those of all members, sorted by time. The result is sorted by `since`.
std::vector<EarlierLeader> find_earlier_leaders(const std::vector<RaftLine>& raft_lines,
                                                const std::vector<EtcdProcessLine>& process_lines);

} // namespace file::inline abi::detail
