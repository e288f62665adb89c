#include "app/text/leadership_text.h"

#include <algorithm>

#include "app/text/short_text.h"
#include "render/stage/partition.h"

namespace app {
namespace {

using render::Words;

constexpr sim::Time kShortestShown = 50 * sim::kMillisecond; // shorter times would be rounded to 0.0 s

// `over`: a later election has begun.
std::string text_of_election(const sim::LeadershipPeriod& period, bool over, sim::Time now, const Words& words) {
    const std::string term = std::to_string(period.election);
    raft::NodeSet winners;
    for (const sim::LeadershipPeriod::Win& win : period.wins) {
        if (win.at <= now) winners.insert(win.node);
    }
    if (winners.empty()) {
        return words.fill(over ? "chapter.election_without_winner" : "chapter.election", {{"term", term}});
    }
    if (winners.size() > 1) {
        return words.fill("chapter.election_won_twice", {{"term", term}, {"nodes", listed_names(winners, words)}});
    }
    const sim::LeadershipPeriod::Win& win = period.wins.front();
    const std::string_view key = win.votes == 0   ? "chapter.election_won_somehow" // the number of votes is unknown
                                 : win.votes == 1 ? "chapter.election_won_by_one"
                                                  : "chapter.election_won";
    return words.fill(key,
                      {{"term", term}, {"node", node_name(win.node, words)}, {"votes", std::to_string(win.votes)}});
}

// The duration without a leader around this period, as far as known at `now`.
sim::Time without_leader(const sim::LeadershipPeriods& periods, std::size_t period, sim::Time now) {
    const auto& all = periods.all();
    const sim::Time from = periods.no_leader_since(all[period].begins);
    for (std::size_t i = period + 1; i < all.size() && all[i].begins <= now; ++i) {
        if (all[i].led.leader != raft::kNobody) return all[i].begins - from;
        if (!all[i].wins.empty() && all[i].wins.front().at <= now) return all[i].wins.front().at - from;
    }
    return now - from;
}

std::string text_of_leadership(const sim::LeadershipPeriod& period, sim::Time lasted, const Words& words) {
    const sim::Leadership& led = period.led;
    if (led.leader != raft::kNobody) {
        const std::string_view key = led.paused    ? "chapter.leads_paused"
                                     : led.reaches ? "chapter.leads"
                                                   : "chapter.leads_few";
        return words.fill(key, {{"node", node_name(led.leader, words)}});
    }
    if (period.newest == 0) return std::string(words.get("chapter.no_leader_yet"));
    if (lasted < kShortestShown) return std::string(words.get("chapter.no_leader"));
    return words.fill("chapter.no_leader_for", {{"time", seconds_text(lasted, 1)}});
}

} // namespace

std::string leadership_text(const sim::Highlights& highlights, std::size_t period, sim::Time now, int nodes,
                            const Words& words) {
    const auto& all = highlights.periods().all();
    const sim::LeadershipPeriod& current = all[period];
    const bool over = period + 1 < all.size() && all[period + 1].begins <= now;
    const sim::Time end = over ? all[period + 1].begins - 1 : now;
    const std::string_view between = words.get("chapter.between");
    std::string text;
    if (current.election != 0) {
        text = text_of_election(current, all[highlights.periods().at(now)].newest > current.election, now, words);
    } else if (current.groups_changed) {
        const bool parted = current.groups.count > 1;
        text = parted ? words.fill("chapter.partition", {{"groups", render::group_names(current.groups, nodes)}})
                      : std::string(words.get(current.has_cuts ? "chapter.links_cut" : "chapter.no_partition"));
    } else if (current.led.leader != raft::kNobody) {
        text = words.fill("chapter.term", {{"term", std::to_string(current.led.term)}});
    }
    if (current.election == 0) {
        if (!text.empty()) text += between;
        text += text_of_leadership(current, without_leader(highlights.periods(), period, now), words);
    }
    const raft::Index committed = std::max(current.committed, highlights.committed_at(end)) - current.committed;
    if (committed == 0) return text;
    return text + std::string(between) +
           words.fill(committed == 1 ? "chapter.committed_one" : "chapter.committed",
                      {{"count", std::to_string(committed)}});
}

} // namespace app
