#include "raft/file/import/etcd_absences.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace file::inline abi::detail {
namespace {

using RaftKind = EtcdServerLine::Kind;
using ProcessKind = EtcdProcessLine::Kind;
using sim::Time;

// Clocks differ, and a log may have only whole seconds. So a shorter absence is not shown.
constexpr Time kTolerance = sim::kSecond;
// A leader that shuts down first tries to transfer its leadership.
constexpr Time kMaxShutdown = 10 * sim::kSecond;
// Both ends of a broken link notice it within the timeout of their connection.
constexpr Time kConnectionTimeout = 6 * sim::kSecond;

using Times = std::set<Time>;

Time first_after(const Times& times, Time time) {
    const auto next = times.upper_bound(time);
    return next == times.end() ? sim::kNever : *next;
}

std::optional<Time> last_at_or_before(const Times& times, Time time) {
    const auto next = times.upper_bound(time);
    return next == times.begin() ? std::nullopt : std::optional(*std::prev(next));
}

// The times at which the logs show something about one member.
struct ObservedMember {
    Times lines; // when it wrote a line
    Times starts;
    Times campaigns;
    std::map<Time, raft::Term> terms;        // the term that it was in at each time
    std::map<std::string, Times> lost_peers; // when it reported each one unreachable
    Times reached;                           // when others heard from it
    Times missed;                            // when there is evidence of its absence
    std::map<Time, Time> shutdowns;          // from their beginning to the last line of the process

    // Returns the time of the last line of the process that runs at `time`, or nullopt if none has run yet.
    std::optional<Time> end_of_process(Time time) const {
        if (!last_at_or_before(lines, time)) return std::nullopt;
        return last_at_or_before(lines, first_after(starts, time) - 1);
    }

    // Returns whether the member starts an election after `time` and before its next restart.
    bool campaigns_after(Time time) const { return first_after(campaigns, time) < first_after(starts, time); }

    // Returns whether a shutdown may begin at `time`: the process writes its last line soon, and starts no election.
    bool may_stop_at(Time time) const {
        const auto end = end_of_process(time);
        return end && *end <= time + kMaxShutdown && !campaigns_after(time);
    }

    // Returns whether the member has begun to shut down, and has not started again.
    bool is_down_at(Time time) const {
        const auto next = shutdowns.upper_bound(time);
        return next != shutdowns.begin() && first_after(starts, std::prev(next)->first) > time;
    }

    // If the member wrote nothing for three seconds or more before this restart, and no line shows it to be absent,
    // returns the time of its last line. Lines just before `start` do not count, because the new process writes them.
    std::optional<Time> unexplained_gap_before(Time start) const {
        const std::optional<Time> last = last_at_or_before(lines, start - 3 * kTolerance);
        if (!last || first_after(lines, *last) < start - kTolerance) return std::nullopt;
        const bool is_explained = is_down_at(*last + kTolerance) || first_after(missed, *last - kTolerance) <= start;
        return is_explained ? std::nullopt : last;
    }
};

class AbsenceFinder {
  public:
    // The order of the passes matters: shutdowns are found from all observed lines, and lost peers are judged by both.
    AbsenceFinder(const MemberLogs& logs, const std::vector<EarlierLeader>& earlier_leaders) {
        for (const EarlierLeader& leader : earlier_leaders) {
            if (leader.is_confirmed) members_[leader.id].terms[leader.since] = leader.term;
            for (const auto& [id, since] : leader.followers)
                members_[id].terms[since] = leader.term;
        }
        for (const auto& [id, lines] : logs.raft_lines) {
            for (const RaftLine& line : lines)
                observe(line, /*peer_has_no_log=*/!logs.raft_lines.contains(line.line.peer));
        }
        for (const EtcdProcessLine& line : logs.process_lines)
            observe(line);
        for (const EtcdProcessLine& line : logs.process_lines) {
            if (line.kind == ProcessKind::Stops) add_shutdown(line);
        }
        for (const EtcdProcessLine& line : logs.process_lines) {
            if (line.kind == ProcessKind::LosesPeer && shows_absence(line))
                members_[line.subject].missed.insert(*line.time);
        }
        for (const auto& [id, lines] : logs.raft_lines)
            add_missed_elections(lines);
    }

    std::vector<PresenceChange> changes() const {
        using enum PresenceChange::Kind;
        std::vector<PresenceChange> found;
        for (const auto& [id, member] : members_) {
            for (const auto& [begin, end] : member.shutdowns)
                found.push_back({Stops, id, end});
            Time silent_until = -1;
            for (const Time begin : member.missed) {
                const Time next_own_line = first_after(member.lines, begin);
                const Time next_contact = first_after(member.reached, begin - 1); // may be at `begin` itself
                const Time end = std::min(next_own_line, next_contact);
                const bool is_too_short = end <= begin + kTolerance;
                if (begin < silent_until || is_too_short || member.is_down_at(begin + kTolerance)) continue;
                found.push_back({FallsSilent, id, begin});
                silent_until = end;
                const bool ends_with_restart = end >= first_after(member.starts, begin) - kTolerance;
                if (end != sim::kNever && !ends_with_restart) found.push_back({IsHeardAgain, id, end});
            }
        }
        std::ranges::stable_sort(found, {}, &PresenceChange::time);
        return found;
    }

    std::map<std::string, Time> unseen_crashes() const {
        std::map<std::string, Time> found;
        for (const auto& [id, member] : members_) {
            for (const Time start : member.starts) {
                if (const auto begin = member.unexplained_gap_before(start)) found[id] = *begin;
            }
        }
        return found;
    }

  private:
    void observe(const RaftLine& next, bool peer_has_no_log) {
        const EtcdServerLine& line = next.line;
        ObservedMember& member = members_[line.node];
        member.lines.insert(next.time);
        if (line.term > 0) member.terms[next.time] = line.term;
        if (line.kind == RaftKind::Starts) member.starts.insert(next.time);
        if (line.kind == RaftKind::BecomesCandidate) member.campaigns.insert(next.time);
        const bool is_from_peer = !line.peer.empty() && line.kind != RaftKind::RequestsVote &&
                                  line.kind != RaftKind::TransfersLeadership && line.kind != RaftKind::LosesLeader;
        if (is_from_peer && peer_has_no_log) members_[line.peer].reached.insert(next.time);
    }

    void observe(const EtcdProcessLine& line) {
        if (line.kind == ProcessKind::ReachesPeer) members_[line.subject].reached.insert(*line.time);
        if (line.author.empty() || line.kind == ProcessKind::Stops) return;
        ObservedMember& author = members_[line.author];
        author.lines.insert(*line.time);
        if (line.kind == ProcessKind::Starts) author.starts.insert(*line.time);
        if (line.kind == ProcessKind::LosesPeer) author.lost_peers[line.subject].insert(*line.time);
        if (line.kind == ProcessKind::PublishesName) ids_by_name_[line.subject] = line.author;
    }

    // A line about a shutdown has no member id. Its author is the member that it names or in whose log it stands,
    // unless that member campaigns afterwards. Otherwise it is the only member that may stop or that starts then.
    // Returns nullptr if there are several such members, or none.
    ObservedMember* author_of_shutdown(const EtcdProcessLine& line) {
        const Time time = *line.time;
        const auto likely =
            members_.find(ids_by_name_.contains(line.subject) ? ids_by_name_[line.subject] : line.author);
        if (likely != members_.end() && !likely->second.campaigns_after(time)) return &likely->second;
        std::vector<ObservedMember*> possible;
        for (auto& [id, member] : members_) {
            const bool is_long_down = member.is_down_at(time) && member.shutdowns.rbegin()->first < time - kMaxShutdown;
            if ((member.may_stop_at(time) && !is_long_down) || member.starts.contains(time))
                possible.push_back(&member);
        }
        return possible.size() == 1 ? possible.front() : nullptr;
    }

    void add_shutdown(const EtcdProcessLine& line) {
        const Time time = *line.time;
        shutdown_lines_.insert(time);
        ObservedMember* member = author_of_shutdown(line);
        if (member == nullptr) return;
        // If the member also starts at this time, end_of_process() may describe the new process, not the stopping one.
        if (member->may_stop_at(time) && !member->is_down_at(time) && !member->starts.contains(time))
            member->shutdowns[time] = std::max(time, *member->end_of_process(time));
    }

    // Returns whether a report of a lost peer shows that the peer is absent. It may not, because a member also loses
    // its peers when it is the one that stops or is cut off.
    bool shows_absence(const EtcdProcessLine& report) {
        const Time time = *report.time;
        ObservedMember& peer = members_[report.subject];
        if (report.author.empty()) {
            const bool peer_writes_later = peer.end_of_process(time).value_or(time) > time;
            const bool is_during_shutdown = first_after(shutdown_lines_, time - kMaxShutdown) <= time + kTolerance;
            return !peer_writes_later && !is_during_shutdown;
        }
        const ObservedMember& author = members_[report.author];
        // If the peer reports the loss of the author at about the same time, it is running, and only the link broke.
        const Time since = std::max(time - kConnectionTimeout, last_at_or_before(author.reached, time - 1).value_or(0));
        const Time until = std::min(time + kConnectionTimeout, first_after(peer.starts, time));
        const bool is_mutual = first_after(peer.lost_peers[report.author], since) < until;
        return !is_mutual && !author.is_down_at(time + kTolerance);
    }

    // Every member that runs and is connected logs a new leader's term at once. So one that does not is absent.
    void add_missed_elections(const std::vector<RaftLine>& lines) {
        std::optional<Time> campaign_start;
        for (const auto& [line, time, restarts] : lines) {
            if (line.kind == RaftKind::BecomesFollower || restarts) campaign_start.reset();
            if (line.kind == RaftKind::BecomesPreCandidate || line.kind == RaftKind::BecomesCandidate)
                campaign_start = campaign_start.value_or(time);
            if (line.kind != RaftKind::BecomesLeader && line.kind != RaftKind::KnowsLeader) continue;
            for (auto& [id, member] : members_) {
                const auto later = member.terms.upper_bound(time + kTolerance);
                const bool is_in_older_term = later != member.terms.begin() && std::prev(later)->second < line.term;
                if (!is_in_older_term) continue;
                // A member that is only cut off keeps logging its own elections, so it has no long gap.
                const std::optional<Time> last = last_at_or_before(member.lines, time + kTolerance);
                if (!last || first_after(member.lines, *last) - *last > 3 * kTolerance) {
                    member.missed.insert(
                        std::max(last.value_or(std::prev(later)->first), campaign_start.value_or(time)));
                }
            }
        }
    }

    std::map<std::string, ObservedMember> members_;
    std::map<std::string, std::string> ids_by_name_;
    Times shutdown_lines_; // the times of all lines about a shutdown, whoever wrote them
};

} // namespace

Absences find_absences(const MemberLogs& logs, const std::vector<EarlierLeader>& earlier_leaders) {
    const AbsenceFinder finder(logs, earlier_leaders);
    return {finder.changes(), finder.unseen_crashes()};
}

} // namespace file::inline abi::detail
