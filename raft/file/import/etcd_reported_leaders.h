// Follows what the members of an etcd cluster say about leaders whose own logs are not given, or begin later.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/file/import/etcd_earlier_leaders.h"
#include "raft/file/import/etcd_server_line.h"

namespace file::inline abi::detail {

class ReportedLeaders {
  public:
    struct Change {
        std::string leader;
        std::string reporter;
        std::optional<raft::Term> term; // nullopt: the reporter no longer follows that leader
    };

    // `without_log` has the ids of the members whose logs are not given. `first_terms` has the terms in which the logs
    // of the others begin.
    ReportedLeaders(std::set<std::string> without_log, std::map<std::string, raft::Term> first_terms)
        : without_log_(std::move(without_log)), first_terms_(std::move(first_terms)) {}

    // Takes the lines of all members in the order of time. A leader is reported as long as a member follows it.
    std::vector<Change> observe(const EtcdServerLine& line);
    // Takes over a leader that the caller has just shown. Unless its own log confirms it, it lasts like the others.
    void add(const EarlierLeader& leader);
    // The member has stopped or fallen silent, so its word no longer counts against that of the others.
    void mark_absent(const std::string& member);

  private:
    struct Followed {
        std::string leader;
        raft::Term term = 0;
        bool is_absent = false; // the follower
    };

    void follow(const std::string& member, const std::string& leader, raft::Term term, std::vector<Change>& changes);
    void forget(const std::string& leader);
    void stop_following(const std::string& member, std::vector<Change>& changes);

    std::set<std::string> without_log_;
    std::map<std::string, raft::Term> first_terms_; // of the members whose first lines are still to come
    std::map<std::string, Followed> followed_;      // by follower
    std::map<std::string, raft::Term> shown_;       // the reported leaders
    std::map<std::string, std::string> heard_;      // by member: the leader whose higher term its last line reported
    std::set<std::string> mentioned_;               // the leaders that have had a change
};

} // namespace file::inline abi::detail
