#include "raft/why/causes/chain.h"

#include <algorithm>
#include <functional>
#include <queue>
#include <tuple>

#include "raft/why/causes/outages.h"
#include "raft/why/causes/reasons.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

// Failed elections can repeat indefinitely. After this many, the chain skips to the first of them.
constexpr int kMaxElections = 4;

// Returns whether the event can be a step in the history of one entry. The causes of all other events do not depend on
// which entry is followed.
bool may_carry_entry(const PastEvent& event) {
    if (event.kind == PastEvent::Kind::Message || event.kind == PastEvent::Kind::Disk) return true;
    return event.is_any() && !event.is_any(raft::NodeEventKind::BecomesLeader, raft::NodeEventKind::StartsElection);
}

// Returns the node's first timeout before this one since it last heard from a leader.
PastEvent first_timeout(const Past& past, const PastEvent& timer) {
    return past.oldest(last_leader_contact(past, timer.node, timer.number).handled.number, timer.number,
                       [&](const PastEvent& e) { return e.kind == PastEvent::Kind::Timer && e.node == timer.node; });
}

// If the chain includes a cut link and a later message over that link, it must also include the restoration of the
// link, and vice versa. The same holds for stopped nodes. Adds the missing events and returns whether there were any.
bool complete_outages(const Past& past, Chain& chain) {
    const auto is_listed = [&](std::uint64_t number) {
        return std::ranges::binary_search(chain, number, std::greater(), &ChainLink::number);
    };
    const auto is_listed_repair = [&](const PastEvent& input) { // Setting the loss rate can also end an outage.
        return is_listed(input.number) && (is_repair(input.input()) || input.is_input<sim::Loss>());
    };
    Chain missing;
    for (const ChainLink& link : chain) {
        const PastEvent event = past.find(link.number);
        if (const PastEvent end = end_of_stop(past, event); end && !is_listed(end.number)) {
            const auto activity = std::ranges::find_if(chain, [&](const ChainLink& later) {
                return later.number > end.number && past.find(later.number).is_by(event.node);
            });
            if (activity != chain.end()) missing.push_back({end.number, activity->number});
        }
        const PastEvent delivery = event.is_any() ? past.cause_of(event) : PastEvent();
        if (!delivery.is_delivery()) continue;
        for (const auto [begin, end] : outages_before(past, delivery)) {
            if (is_listed(begin) && !is_listed(end)) missing.push_back({end, link.number});
            if (!is_listed(begin) && is_listed_repair(past.find(end))) missing.push_back({begin, end});
        }
    }
    chain.insert(chain.end(), missing.begin(), missing.end());
    std::ranges::stable_sort(chain, std::greater(), &ChainLink::number);
    const auto is_same = [](const ChainLink& a, const ChainLink& b) { return a.number == b.number; };
    chain.erase(std::unique(chain.begin(), chain.end(), is_same), chain.end());
    return !missing.empty();
}

} // namespace

Chain chain_of(const Past& past, std::uint64_t number, std::size_t max_events) {
    // Holds the number of an event, the followed entry and the event that it led to. The newest event comes first.
    std::priority_queue<std::tuple<std::uint64_t, raft::Index, std::uint64_t>> pending;
    pending.emplace(number, 0, 0);
    Reason previous;
    int elections = 0;
    PastEvent first_election;
    Chain chain;
    while (!pending.empty()) {
        auto [next, entry_index, led_to] = pending.top();
        pending.pop();
        const PastEvent event = past.find(next);
        if (!event) break;
        if (chain.empty() || chain.back().number != next) chain.push_back({next, led_to});
        if (chain.size() == max_events) break;
        if (entry_index == detail::kNotFollowed || event.at < past.earliest()) continue;
        if (!may_carry_entry(event)) entry_index = 0;
        const bool is_repeat = next == previous.number; // The event caused several others.
        if (is_repeat && (entry_index == previous.entry_index || entry_index == 0)) continue;
        previous = {next, entry_index};
        if (event.is_election_timeout() && next != first_election.number && ++elections > kMaxElections) {
            if (!first_election) first_election = first_timeout(past, event);
            if (first_election && first_election.number < next) pending.emplace(first_election.number, 0, next);
            continue;
        }
        for (const Reason& reason : reasons_for(past, event, entry_index))
            pending.emplace(reason.number, reason.entry_index, next);
    }
    while (complete_outages(past, chain)) {
    }
    if (chain.size() > max_events) chain.resize(max_events);
    return chain;
}

} // namespace why::inline abi
