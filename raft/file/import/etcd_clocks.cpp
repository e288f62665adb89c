#include "raft/file/import/etcd_clocks.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

namespace file::inline abi::detail {
namespace {

using Kind = EtcdServerLine::Kind;
using sim::Time;

constexpr Time kMinute = 60 * sim::kSecond;
// This is far longer than an election takes, or than a connection keeps a message that it cannot deliver.
constexpr Time kMaxDelay = kMinute;

// Time zones differ by multiples of a quarter of an hour, which a delay matches only by rare chance.
bool is_difference_of_zones(Time difference) {
    constexpr Time kQuarter = 15 * kMinute;
    constexpr Time kMaxError = 3 * sim::kSecond;
    return (std::abs(difference) + kMaxError) % kQuarter <= 2 * kMaxError;
}

// A restored or newly founded cluster uses the terms again, so one term may have had two elections.
bool founds_cluster(const RaftLine& next) {
    return starts_from_backup(next.line) || (next.restarts && next.line.term == 0);
}

class ClockComparison {
  public:
    explicit ClockComparison(const MemberLogs& logs) : logs_(logs) {
        for (const auto& [id, lines] : logs.raft_lines) {
            for (const RaftLine& line : lines) {
                if (founds_cluster(line)) foundings_[id].push_back(line);
                observe(line);
            }
        }
    }

    std::optional<ClockDifference> largest_difference() {
        for (const auto& [key, received] : received_) {
            const auto& [message, sender, term, receiver] = key;
            const auto sent = sent_.find({message, sender, term, message == Message::Answer ? receiver : ""});
            if (sent != sent_.end()) compare(key, sent->second, received);
        }
        return largest_;
    }

  private:
    enum class Message : std::uint8_t { VoteRequest, Answer, Heartbeat };
    // The sender, the term and the receiver, which is empty for a message that is sent to all.
    using Key = std::tuple<Message, std::string, raft::Term, std::string>;

    // Pre-votes are of no use, because they are repeated within a term.
    void observe(const RaftLine& next) {
        const EtcdServerLine& line = next.line;
        if (!line.time || line.is_pre_vote || line.peer == line.node) return;
        const auto sends = [&](Message message) {
            sent_[{message, line.node, line.term, line.peer}].push_back(next.time);
        };
        const auto receives = [&](Message message) {
            received_[{message, line.peer, line.term, line.node}].push_back(next.time);
        };
        switch (line.kind) {
            case Kind::BecomesCandidate: sends(Message::VoteRequest); break;
            case Kind::BecomesLeader: sends(Message::Heartbeat); break;
            case Kind::GrantsVote:
            case Kind::RefusesVote:
                receives(Message::VoteRequest);
                sends(Message::Answer);
                break;
            case Kind::CountsVote:
            case Kind::CountsRefusal: receives(Message::Answer); break;
            case Kind::KnowsLeader: receives(Message::Heartbeat); break;
            default: break;
        }
    }

    void compare(const Key& key, const std::vector<Time>& sent, const std::vector<Time>& received) {
        const auto& [message, sender, term, receiver] = key;
        std::optional<ClockDifference> found;
        for (const Time sent_at : sent) {
            for (const Time received_at : received) {
                const Time delay = received_at - sent_at;
                if (std::abs(delay) <= kMaxDelay) return;
                if (found ||
                    !(is_same_cluster(sender, sent_at, receiver, received_at) || is_difference_of_zones(delay)))
                    continue;
                // No message arrives before it is sent.
                if (delay < 0) found = {receiver, sender, -delay};
                if (delay > 0 && cannot_be_late(key, sent_at, received_at)) found = {sender, receiver, delay};
            }
        }
        if (found && (!largest_ || found->amount > largest_->amount)) largest_ = found;
    }

    // Two logs with equally many restores show the same clusters in the same order. A member that starts without data
    // may have joined either a new cluster or the old one.
    bool is_same_cluster(const std::string& a, Time a_at, const std::string& b, Time b_at) const {
        if (foundings_.empty()) return true;
        const auto cluster = restores_of(a, a_at);
        return cluster && cluster == restores_of(b, b_at);
    }

    // Returns how many restores the member's log has up to this time, and in all. Returns nullopt if it has none, or
    // if the member has started without data by then.
    std::optional<std::pair<int, int>> restores_of(const std::string& member, Time time) const {
        const auto found = foundings_.find(member);
        if (found == foundings_.end()) return std::nullopt;
        std::pair<int, int> counts;
        for (const RaftLine& start : found->second) {
            const bool is_restore = starts_from_backup(start.line);
            if (!is_restore && start.time <= time) return std::nullopt;
            if (is_restore && start.time <= time) ++counts.first;
            if (is_restore) ++counts.second;
        }
        return counts.second == 0 ? std::nullopt : std::optional(counts);
    }

    // A leader does not log the votes that arrive after it has won, so a voter whose clock is ahead only seems to be
    // late. A heartbeat may well be late, because a member that was away learns of the leader when it returns. A vote
    // request is sent once, so it is late only if one of the two processes was frozen in between.
    bool cannot_be_late(const Key& key, Time sent_at, Time received_at) const {
        const auto& [message, sender, term, receiver] = key;
        if (message != Message::VoteRequest || !wins_soon_after(sender, term, sent_at)) return false;
        const bool runs_in_between = std::ranges::any_of(logs_.raft_lines.at(receiver), [&](const RaftLine& next) {
            // A process that wakes up writes several lines, but a new process has no old messages.
            const Time latest = next.line.kind == Kind::Starts ? received_at : received_at - kMaxDelay;
            return sent_at + kMaxDelay < next.time && next.time <= latest;
        });
        return runs_in_between ||
               (is_difference_of_zones(received_at - sent_at) && !is_reported_lost(receiver, sent_at));
    }

    bool wins_soon_after(const std::string& candidate, raft::Term term, Time time) const {
        const auto wins = sent_.find({Message::Heartbeat, candidate, term, ""});
        return wins != sent_.end() &&
               std::ranges::any_of(wins->second, [&](Time won) { return std::abs(won - time) <= kMaxDelay; });
    }

    // Returns whether the member is still unreachable for a peer shortly after this time, as a frozen one would be.
    bool is_reported_lost(const std::string& member, Time time) const {
        bool is_lost = false;
        for (const EtcdProcessLine& line : logs_.process_lines) {
            if (line.time > time + kMaxDelay) break;
            if (line.subject != member) continue;
            if (line.kind == EtcdProcessLine::Kind::LosesPeer) is_lost = true;
            if (line.kind == EtcdProcessLine::Kind::ReachesPeer) is_lost = false;
        }
        return is_lost;
    }

    const MemberLogs& logs_;
    std::map<std::string, std::vector<RaftLine>> foundings_; // by member
    std::map<Key, std::vector<Time>> sent_;
    std::map<Key, std::vector<Time>> received_;
    std::optional<ClockDifference> largest_;
};

} // namespace

std::optional<ClockDifference> find_clock_difference(const MemberLogs& logs) {
    return ClockComparison(logs).largest_difference();
}

std::string hours_and_minutes(sim::Time duration) {
    const std::int64_t minutes = (duration + kMinute / 2) / kMinute;
    if (minutes < 60) return std::to_string(minutes) + " min";
    const std::string hours = std::to_string(minutes / 60) + " h";
    return minutes % 60 == 0 ? hours : hours + ' ' + std::to_string(minutes % 60) + " min";
}

} // namespace file::inline abi::detail
