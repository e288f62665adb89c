#include "raft/lab/formulas.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "raft/lab/topology.h"
#include "raft/sim/lease.h"

namespace lab::inline abi {
namespace {

Amount chance_of_at_least(std::int64_t successes, std::int64_t attempts, double success_chance) {
    const std::vector<double> terms = binomial_distribution(static_cast<std::size_t>(attempts), success_chance);
    const auto first =
        terms.begin() + static_cast<std::ptrdiff_t>(std::clamp<std::int64_t>(successes, 0, attempts + 1));
    return std::llround(std::accumulate(first, terms.end(), 0.0) * kHundredPercent);
}

bool has_faults(const Settings& settings) {
    using enum Setting;
    return settings[Loss] > 0 || settings[BadLoss] > 0 || settings[Uptime] > 0 || !settings.is(Logs, "equal");
}

// With a fixed latency, the first candidate gets the votes of all nodes that do not time out before its request
// arrives.
std::optional<Amount> split_vote_rate(const Settings& settings) {
    using enum Setting;
    const Value latency = settings.get(Latency);
    const Value timeout = settings.get(Election);
    const bool has_fixed_latency = latency.min == latency.max && latency.min > 0 && settings[Slow] == 0 &&
                                   settings[Regions] == 1 && settings[Disk] == 0;
    const bool is_plain_election = !has_faults(settings) && settings[PreVote] == 0 && settings.is(Start, "followers");
    const bool votes_arrive_in_time = 2 * latency.max < timeout.min;
    if (!has_fixed_latency || !is_plain_election || !votes_arrive_in_time) return std::nullopt;
    if (settings[Nodes] == 1) return 0;
    const std::int64_t running = settings[Nodes] - settings[Down];
    // The latency as a fraction of the range of timeouts.
    const double fraction =
        static_cast<double>(latency.min) / static_cast<double>(std::max(latency.min, timeout.max - timeout.min));
    // If this many other nodes time out too and vote for themselves, the first candidate cannot get a majority.
    const std::int64_t rivals_for_split = running - settings[Nodes] / 2;
    return chance_of_at_least(rivals_for_split, running, fraction);
}

Amount majority_uptime(const Settings& settings) {
    using enum Setting;
    const auto uptime = static_cast<double>(settings[Uptime]);
    // An uptime of 0 means that nodes never crash.
    const double chance_of_being_up =
        settings[Uptime] == 0 ? 1 : uptime / (uptime + static_cast<double>(settings[Downtime]));
    return chance_of_at_least(settings[Nodes] / 2 + 1, settings[Nodes] - settings[Down], chance_of_being_up);
}

// Returns the time from a client's request to its answer, or nullopt if the settings break an assumption.
std::optional<Amount> request_time(const Settings& settings, bool uses_log) {
    using enum Setting;
    const detail::Topology topology(settings);
    const auto followers_needed = static_cast<std::size_t>(settings[Nodes] / 2);
    if (has_faults(settings) || !settings.is(Replicate, "at-once") || !settings.is(Start, "leader") ||
        topology.running().size() <= followers_needed) {
        return std::nullopt;
    }
    // A round trip takes min + max, which is twice the mean latency. The client's trip to the leader is a local one.
    const sim::Time local_trip = settings.get(Latency).min + settings.get(Latency).max;
    std::vector<sim::Time> trips;
    for (const raft::NodeId node : topology.running()) {
        trips.push_back(node == topology.leader() ? 0
                                                  : local_trip + 2 * topology.extra_latency(topology.leader(), node));
    }
    std::ranges::sort(trips);
    const sim::Time majority_trip = trips[followers_needed]; // trips[0] is the leader's own
    const bool is_leader_stable = majority_trip + 2 * settings[Disk] + settings[Heartbeat] < settings.get(Election).min;
    if (!is_leader_stable) return std::nullopt;
    // A leader has only one renewal of its lease in flight at a time, so the lease must outlast two round trips.
    const bool may_lose_lease =
        2 * majority_trip + settings[Heartbeat] >= sim::lease_duration({.election = settings.get(Election)});
    if (!uses_log) {
        if (!settings.is(Reads, "lease")) return local_trip + majority_trip;
        if (may_lose_lease) return std::nullopt;
        return local_trip;
    }
    const bool followers_write_after_leader = settings[SendWhileWriting] == 0 && followers_needed > 0;
    const int disk_writes = followers_write_after_leader ? 2 : 1;
    return local_trip + majority_trip + disk_writes * settings[Disk];
}

} // namespace

Unit unit_of(Formula formula) {
    if (formula == Formula::SplitVote) return Unit::YesOrNo;
    return formula == Formula::Majority ? Unit::Percent : Unit::Milliseconds;
}

std::optional<Amount> evaluate(Formula formula, const Settings& settings) {
    switch (formula) {
        case Formula::SplitVote: return split_vote_rate(settings);
        case Formula::Majority: return majority_uptime(settings);
        case Formula::Write: return request_time(settings, /*uses_log=*/true);
        case Formula::Read: return request_time(settings, settings.is(Setting::Reads, "log"));
    }
    return std::nullopt;
}

} // namespace lab::inline abi
