#include "raft/file/import/etcd_reported_leaders.h"

#include <algorithm>

namespace file::inline abi::detail {
namespace {

// etcd logs "lost leader" after most of these, but not after a restart, and an excerpt may leave that line out.
bool leaves_leader(const EtcdServerLine& line, const std::string& leader, raft::Term term) {
    using enum EtcdServerLine::Kind;
    if (line.term != 0 && line.term != term) return true;
    return line.kind == Starts || line.kind == BecomesPreCandidate ||
           (line.kind == LosesLeader && line.peer == leader) || (line.kind == KnowsLeader && line.peer != leader);
}

} // namespace

std::vector<ReportedLeaders::Change> ReportedLeaders::observe(const EtcdServerLine& line) {
    using enum EtcdServerLine::Kind;
    std::vector<Change> changes;
    forget(line.node);
    const auto followed = followed_.find(line.node);
    if (followed != followed_.end() && leaves_leader(line, followed->second.leader, followed->second.term))
        stop_following(line.node, changes);
    const std::string heard = std::exchange(heard_[line.node], line.is_from_leader ? line.peer : "");
    if (line.kind == BecomesFollower) follow(line.node, heard, line.term, changes);
    if (line.kind == KnowsLeader) follow(line.node, line.peer, line.term, changes);
    // An excerpt often begins with the loss of a leader that was named long before.
    if (line.kind == LosesLeader && without_log_.contains(line.peer) && mentioned_.insert(line.peer).second)
        changes.push_back({line.peer, line.node, std::nullopt});
    return changes;
}

void ReportedLeaders::follow(const std::string& member, const std::string& leader, raft::Term term,
                             std::vector<Change>& changes) {
    const auto first_term = first_terms_.find(leader);
    const bool precedes_its_log = first_term != first_terms_.end() && term < first_term->second;
    if (term == 0 || !(without_log_.contains(leader) || precedes_its_log)) return;
    mentioned_.insert(leader);
    followed_[member] = {leader, term};
    if (shown_[leader] >= term) return;
    shown_[leader] = term;
    changes.push_back({leader, member, term});
}

void ReportedLeaders::add(const EarlierLeader& leader) {
    if (leader.is_confirmed) return forget(leader.id);
    first_terms_[leader.id] = std::max(first_terms_[leader.id], leader.term + 1);
    mentioned_.insert(leader.id);
    shown_[leader.id] = leader.term;
    for (const auto& [follower, since] : leader.followers)
        followed_[follower] = {leader.id, leader.term};
}

// Once a leader's own log begins, what other members say about it is no longer used.
void ReportedLeaders::forget(const std::string& leader) {
    first_terms_.erase(leader);
    shown_.erase(leader);
}

void ReportedLeaders::mark_absent(const std::string& member) {
    if (const auto followed = followed_.find(member); followed != followed_.end()) followed->second.is_absent = true;
}

void ReportedLeaders::stop_following(const std::string& member, std::vector<Change>& changes) {
    const std::string leader = followed_.at(member).leader;
    followed_.erase(member);
    const bool has_follower = std::ranges::any_of(
        followed_, [&](const auto& other) { return other.second.leader == leader && !other.second.is_absent; });
    if (!has_follower && shown_.erase(leader) > 0) changes.push_back({leader, member, std::nullopt});
}

} // namespace file::inline abi::detail
