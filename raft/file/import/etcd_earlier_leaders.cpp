#include "raft/file/import/etcd_earlier_leaders.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace file::inline abi::detail {
namespace {

using Kind = EtcdServerLine::Kind;

// A member's log up to its first restart or change of leader.
class Opening {
  public:
    sim::Time begins = sim::kNever;
    raft::Term term = 0;             // 0: unknown
    std::string leader;              // empty if the log does not show both the leader and its term
    std::optional<RaftLine> restart; // the line that ends the opening, if it is a restart
    // The log begins with the news of a later leader, so the member may have been frozen since long before.
    bool may_be_stale = false;
    std::optional<sim::Time> member_change; // the time of the first line about members, which has no term

    void observe(const RaftLine& next) {
        if (has_ended_) return;
        const EtcdServerLine& line = next.line;
        begins = std::min(begins, next.time);
        switch (line.kind) {
            case Kind::Starts:
                restart = next;
                has_ended_ = true;
                break;
            case Kind::BecomesFollower:
            case Kind::BecomesPreCandidate:
            case Kind::BecomesCandidate:
            case Kind::BecomesLeader: observe_role(line); break;
            case Kind::LosesLeader: end_with(line.peer); break;
            case Kind::KnowsLeader:
                // Within one term, a leader is only ever replaced if it was a wrong guess of an old version of etcd.
                end_with(line.term > term ? line.former_leader : "");
                may_be_stale = next.time <= begins + sim::kSecond;
                break;
            case Kind::UsesMembers: member_change = member_change.value_or(next.time); break;
            case Kind::LosesQuorum: loses_quorum_ = true; break;
            default:
                if (changes_role_ || line.term == 0) break;
                term = line.term;
                if (line.kind == Kind::TransfersLeadership) leader = line.node;
        }
    }

    // Returns whether nothing in the opening speaks against a report that its author, `id`, leads this term.
    bool allows_leadership(const std::string& id, raft::Term led, sim::Time reported_at) const {
        if (!leader.empty()) return leader == id && term == led;
        if (changes_role_ || changes_leader_ || (term != 0 && term != led)) return false;
        return !restart || (reported_at < restart->time && restart->line.term >= led);
    }

  private:
    void observe_role(const EtcdServerLine& line) {
        // The loss of a leader is logged right after the change of role that causes it.
        has_ended_ = std::exchange(changes_role_, true);
        if (has_ended_) return;
        if (line.kind == Kind::BecomesPreCandidate || loses_quorum_) term = line.term;
        if (line.kind == Kind::BecomesCandidate && line.term > 0) term = line.term - 1;
    }

    // The line about the change has the new term. So have all lines since the change of role, and if the log begins
    // among those, the old term is unknown.
    void end_with(const std::string& former_leader) {
        if (changes_role_ && term != 0) leader = former_leader;
        changes_leader_ = has_ended_ = true;
    }

    bool loses_quorum_ = false;
    bool changes_role_ = false;
    bool changes_leader_ = false;
    bool has_ended_ = false;
};

class EarlierLeaderFinder {
  public:
    EarlierLeaderFinder(const std::vector<RaftLine>& raft_lines, const std::vector<EtcdProcessLine>& process_lines) {
        std::map<std::string, sim::Time> first_process_lines;
        for (const EtcdProcessLine& line : process_lines) {
            if (line.time) first_process_lines.try_emplace(line.author, *line.time);
        }
        for (const RaftLine& next : raft_lines) {
            Opening& opening = openings_[next.line.node];
            if (const auto first = first_process_lines.find(next.line.node); first != first_process_lines.end())
                opening.begins = std::min(opening.begins, first->second);
            opening.observe(next);
        }
        for (const auto& [id, opening] : openings_) {
            if (opening.leader.empty() || opening.may_be_stale) continue;
            EarlierLeader& leader = add_report(opening.leader, opening.term, id, opening.begins);
            if (id != leader.id) leader.followers[id] = opening.begins;
        }
        for (const auto& [line, time, restarts] : raft_lines) {
            if (line.kind == Kind::BecomesLeader) add_report(line.node, line.term, line.node, time);
            if (line.kind == Kind::KnowsLeader) add_report(line.peer, line.term, line.node, time);
            first_entries_.try_emplace(line.last_log_term, time);
            first_entries_.try_emplace(line.own_last_term, time);
        }
    }

    std::vector<EarlierLeader> find() const {
        std::vector<EarlierLeader> found;
        for (const auto& [key, reported] : leaders_) {
            EarlierLeader leader = reported;
            const auto own = openings_.find(leader.id);
            if (own == openings_.end()) {
                if (leader.followers.empty()) continue; // ReportedLeaders shows it from the line that names it
            } else {
                const Opening& opening = own->second;
                if (!opening.allows_leadership(leader.id, leader.term, leader.since)) continue;
                // A line without a term may be from a later one.
                const bool runs_in_term = opening.member_change && !is_superseded(leader, *opening.member_change);
                leader.is_confirmed = opening.term == leader.term || runs_in_term;
                if (leader.is_confirmed) leader.since = std::min(leader.since, opening.begins);
            }
            // An entry of the term shows that its leader was already elected, and no leader returns within its term.
            const auto entry = first_entries_.find(leader.term);
            if (entry != first_entries_.end() && (leader.is_confirmed || !leader.followers.empty()))
                leader.since = std::min(leader.since, entry->second);
            const bool says_so_itself = own != openings_.end() && own->second.leader == leader.id;
            if (!is_superseded(leader, leader.since) && (says_so_itself || !has_rival(leader)))
                found.push_back(std::move(leader));
        }
        std::ranges::stable_sort(found, {}, &EarlierLeader::since);
        return found;
    }

  private:
    using Key = std::pair<raft::Term, std::string>;

    EarlierLeader& add_report(const std::string& id, raft::Term term, const std::string& author, sim::Time time) {
        EarlierLeader& leader =
            leaders_.try_emplace({term, id}, EarlierLeader{.id = id, .term = term, .since = time}).first->second;
        if (author != id && (leader.reporter.empty() || time < leader.since)) leader.reporter = author;
        leader.since = std::min(leader.since, time);
        return leader;
    }

    bool is_superseded(const EarlierLeader& leader, sim::Time time) const {
        return std::ranges::any_of(
            leaders_, [&](const auto& other) { return other.second.term > leader.term && other.second.since < time; });
    }

    bool has_rival(const EarlierLeader& leader) const {
        return std::ranges::any_of(leaders_, [&](const auto& other) {
            return other.second.term == leader.term && other.second.id != leader.id;
        });
    }

    std::map<std::string, Opening> openings_;
    std::map<raft::Term, sim::Time> first_entries_; // when a line first mentions an entry of each term
    std::map<Key, EarlierLeader> leaders_;          // all that the logs name, also those whose elections they show
};

} // namespace

std::vector<EarlierLeader> find_earlier_leaders(const std::vector<RaftLine>& raft_lines,
                                                const std::vector<EtcdProcessLine>& process_lines) {
    return EarlierLeaderFinder(raft_lines, process_lines).find();
}

} // namespace file::inline abi::detail
