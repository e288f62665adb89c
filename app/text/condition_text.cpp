#include "app/text/condition_text.h"

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <map>
#include <tuple>

#include "app/text/rule_reason_text.h"
#include "app/text/short_text.h"
#include "app/text/unusual_settings_text.h"
#include "raft/why/what_if.h"
#include "render/short_words.h"

namespace app {
namespace {

using render::Words;
using why::Case;
using why::Hindrance;
using why::Need;
using why::Standing;

std::string_view name_of(Standing standing) {
    switch (standing) {
        case Standing::Met: return "met";
        case Standing::Waits: return "waits";
        case Standing::Missing: return "missing";
    }
    return {};
}

// Empty if it never happens by itself.
std::string left_until(sim::Time due, sim::Time now) {
    if (due == sim::kNever) return {};
    return render::milliseconds(std::max<sim::Time>(0, due - now));
}

// For a condition about a leader: another one leads a later term, or a majority is in one without a leader.
std::string_view variant_of_term(const why::Condition& condition) {
    if (condition.other_term == 0) return "";
    return condition.peer == raft::kNobody ? "over" : "old";
}

// Conditions about one node, whose title says what hinders it.
struct VariantByHindrance {
    Need need;
    Hindrance by;
    std::string_view variant;
};
constexpr std::array kVariantsByHindrance = std::to_array<VariantByHindrance>({
    {Need::Runs, Hindrance::Stopped, "stopped"},
    {Need::Runs, Hindrance::Paused, "paused"},
    {Need::AsksLeader, Hindrance::Stopped, "stopped"},
    {Need::AsksLeader, Hindrance::Paused, "paused"},
    {Need::AsksLeader, Hindrance::Cut, "cut"},
    {Need::AsksLeader, Hindrance::Lossy, "lossy"},
    {Need::IsAsked, Hindrance::Paused, "unread"},
    {Need::HearsFromLeader, Hindrance::Paused, "paused"},
    {Need::HearsFromLeader, Hindrance::NothingSent, "silent"},
    {Need::LeaderHears, Hindrance::NotCounted, "rule_off"},
    {Need::ToldToStand, Hindrance::LaterTerm, "later_term"},
    {Need::ToldToStand, Hindrance::EarlierTerm, "earlier_term"},
    {Need::ToldToStand, Hindrance::TooLate, "too_late"},
    {Need::ToldToStand, Hindrance::Lost, "lost"},
    {Need::RequestIsTaken, Hindrance::Refused, "refused"},
    {Need::RequestIsTaken, Hindrance::Restarted, "forgotten"},
    {Need::RequestIsTaken, Hindrance::ToBeSent, "to_ask_again"},
    {Need::RequestIsTaken, Hindrance::Lossy, "lossy"},
    {Need::RequestIsTaken, Hindrance::Lost, "lost"},
    {Need::AnswerComes, Hindrance::Disk, "disk"},
    {Need::AnswerComes, Hindrance::Unknown, "asked"},
    {Need::AnswerComes, Hindrance::Lossy, "lossy"},
    {Need::AnswerComes, Hindrance::Lost, "lost"},
});

std::string_view variant_of_hindrance(Need need, Hindrance by) {
    if (need == Need::IsAsked && gives_no_answer(by)) return "ignored";
    const auto* const found = std::ranges::find_if(
        kVariantsByHindrance, [&](const VariantByHindrance& one) { return one.need == need && one.by == by; });
    return found == kVariantsByHindrance.end() ? "" : found->variant;
}

// What the elections say that came instead of what was asked for.
std::string_view variant_of_elections(const why::Condition& condition) {
    const why::Elections& elections = condition.elections;
    const bool stands = elections.all > 0 || elections.open;
    if (condition.peer != raft::kNobody) return stands ? "no_vote" : "never_asks";
    if (condition.node != raft::kNobody) return !stands ? "never_stands" : elections.won == 0 ? "never_wins" : "";
    if (elections.won > 2) return elections.winners == 1 ? "leader_returns" : "leader_changes";
    return elections.all > 0 && elections.won == 0 ? "nobody_wins" : "";
}

// "elections: 12 · votes too late: 9 · votes lost: 3", the most frequent reason first.
void add_elections(const why::Condition& condition, const Words& words, std::vector<std::string>& parts) {
    const why::Elections& elections = condition.elections;
    const auto add = [&](std::string_view name, int count) {
        if (count == 0) return;
        const std::string key = "elections." + std::string(name);
        parts.push_back(words.fill("act.part", {{"title", words.get(key)}, {"detail", std::to_string(count)}}));
    };
    if (condition.peer != raft::kNobody) { // of one vote: the candidate may have won without it
        add("without_vote", elections.all - elections.won);
    } else {
        add("all", elections.all);
        add("won", elections.won);
    }
    add("only_asked", elections.only_asked);
    std::vector<std::size_t> reasons;
    for (std::size_t reason = 0; reason < elections.without.size(); ++reason)
        reasons.push_back(reason);
    std::ranges::stable_sort(reasons, std::greater(), [&](std::size_t reason) { return elections.without[reason]; });
    for (const std::size_t reason : reasons)
        add(why::kNoWinnerNames[reason], elections.without[reason]);
    add("lost_messages", condition.lost_messages);
}

// The suffix of a variant of the text, for example if no node is concerned or if there is another reason. Empty: the
// usual text.
std::string_view variant_of(const why::Condition& condition) {
    const bool committed = condition.need == Need::IsCommitted && condition.standing == Standing::Met;
    const bool counts = condition.needed > 0 || committed;
    if (counts && condition.have.empty()) return "none";
    const bool of_node = condition.need == Need::MajorityConnected || condition.need == Need::MajorityAnswered;
    if (of_node && !condition.have.contains(condition.node)) return "others";
    if (condition.which != Case::Usual) return why::kCaseNames[static_cast<std::size_t>(condition.which)];
    if (!condition.without.empty()) return variant_of_hindrance(condition.need, condition.without.front().by);
    switch (condition.need) {
        case Need::ComesByItself: return variant_of_elections(condition);
        case Need::AsksLeader: return variant_of_term(condition);
        case Need::LeaderHasIt:
            if (condition.node != raft::kNobody) return variant_of_term(condition);
            if (condition.peer == raft::kNobody) return "nobody";
            return condition.other_term == 0 ? "" : "only_old";
        case Need::HasLeader: return condition.other_term == 0 ? "" : "only_old";
        case Need::VoteIsFree:
            return condition.standing != Standing::Met && condition.node == condition.peer ? "itself" : "";
        case Need::IsSentLog: return condition.peer == raft::kNobody ? "nobody" : "";
        case Need::IsDue: return condition.due == sim::kNever ? "by_hand" : "";
        case Need::PreviousMatches: return condition.index == 0 ? "start" : condition.term == 0 ? "no_term" : "";
        case Need::AnswerComes: return "silence";
        default: return "";
    }
}

// Names each node that does not do what is required, with its reason. If the condition is about a single node, the
// title may already name the reason.
bool lists_nodes(const why::Condition& condition) {
    switch (condition.need) {
        case Need::IsAsked:
        case Need::HearsFromLeader:
        case Need::LeaderHears:
        case Need::HearsOfLaterTerm:
        case Need::HasCaughtUp:
        case Need::MoreThanMajority:
        case Need::AnyMajority:
        case Need::VoteIsGranted:
        case Need::ToldToStand: {
            const std::string_view variant = variant_of(condition);
            return variant != "rule_off" && variant != "lost" && variant != "later_term" && variant != "earlier_term" &&
                   variant != "too_late" && variant != "paused";
        }
        case Need::AsksLeader: // only if the title does not tell all
            return !condition.without.empty() && condition.without.front().link != Hindrance::None;
        default: return condition.needed > 0;
    }
}

std::string detail_of(const why::Condition& condition, const sim::World& world, const Words& words) {
    const sim::Time now = world.now;
    std::vector<std::string> parts;
    if (condition.needed > 0 && condition.standing != Standing::Met) {
        const std::string_view of = condition.of == raft::Quorum::Of::OldMembers   ? "need.needed.of_old"
                                    : condition.of == raft::Quorum::Of::NewMembers ? "need.needed.of_new"
                                                                                   : "need.needed";
        parts.push_back(words.fill(of, {{"needed", std::to_string(condition.needed)}}));
    }
    if (condition.lacks_both && condition.standing != Standing::Met) {
        const bool of_old = condition.of == raft::Quorum::Of::OldMembers;
        parts.push_back(words.fill(
            "need.lacks_both", {{"deciders", std::string(words.get(of_old ? "why.new_members" : "why.old_members"))}}));
    }
    if (lists_nodes(condition) && condition.standing != Standing::Met)
        parts.push_back(hindrances_text(condition, words));
    const std::string more = need_key(condition.need, "more");
    const bool goes_back = condition.need != Need::PreviousMatches || condition.standing == Standing::Waits;
    const bool unless = (condition.need == Need::Stands || condition.need == Need::HasCandidate) &&
                        condition.peer != raft::kNobody && condition.which != Case::Overtaken;
    // Without a rule, two entries may be committed in one place, and one that should be removed may stay.
    const bool of_removal = condition.need == Need::PlaceIsFree || condition.need == Need::ConflictComes ||
                            condition.need == Need::RequestIsNew;
    const raft::RuleSet off = world.config.options.switched_off;
    const std::optional<raft::Rule> rule = why::rule_of(condition.need);
    const bool certain = (!of_removal || off.empty()) && !(rule && off.contains(*rule));
    const bool has_copies = condition.need != Need::EntryRemains || !condition.have.empty();
    const bool of_entry = condition.which != Case::LeadsToo;
    const bool is_gone = condition.need == Need::RequestIsNew && condition.later; // the copy in question
    if (condition.standing != Standing::Met && goes_back && certain && has_copies && of_entry && !is_gone &&
        words.contains(more))
        parts.emplace_back(words.get(more));
    const bool due_in_title = condition.need == Need::IsDue;
    const bool has_time = condition.standing == Standing::Waits && !condition.later && condition.due != sim::kNever;
    if (unless || (has_time && !due_in_title)) {
        const std::string_view variant = variant_of(condition);
        const bool again =
            variant == "lost" || variant == "silence" || variant == "to_ask_again" || variant == "forgotten";
        const bool comes_first =
            unless && !condition.later &&
            !(world.servers[condition.peer].up && world.servers[condition.peer].node.role == raft::Role::Leader);
        // The timer may start anew before it runs out.
        const bool restarts =
            condition.need == Need::Stands && !unless && condition.due != world.servers[condition.node].timer_due;
        const bool of_node = condition.need == Need::Stands && unless;
        const bool votes = condition.which == Case::VotesForOther;
        const bool runs = !of_node || (world.servers[condition.node].up && !world.servers[condition.node].paused);
        const std::string due = need_key(condition.need, votes         ? "votes_first"
                                                         : !runs       ? "once_it_runs"
                                                         : comes_first ? "comes_first"
                                                         : unless      ? "unless"
                                                         : again       ? "again"
                                                         : restarts    ? "due_later"
                                                                       : "due");
        if (words.contains(due)) {
            parts.push_back(words.fill(due, {{"left", left_until(condition.due, now)},
                                             {"node", node_name(condition.node, words)},
                                             {"peer", node_name(condition.peer, words)}}));
        }
    }
    if ((condition.need == Need::Stands || condition.need == Need::HasCandidate) && !condition.have.empty()) {
        parts.push_back(words.fill("need.stands.refused_by", {{"names", spaced_names(condition.have)}}));
    }
    if (condition.need == Need::ComesByItself) { // often the timing is to blame
        add_elections(condition, words, parts);
        const std::size_t counts = parts.size();
        const std::vector<sim::TimingDoubt> doubts = doubts_in(world, world.config.timing);
        for (const sim::TimingDoubt& doubt : doubts) {
            if (doubt.kind <= sim::TimingDoubtKind::HeartbeatsLate) parts.push_back(doubt_text(doubt, words));
        }
        // Or lost messages, or a slow link. Elections that ended tell their reasons themselves.
        if (parts.size() == counts && condition.elections.all == 0) {
            const bool by_election = condition.elections.only_asked > 0 || condition.peer != raft::kNobody;
            std::ranges::copy(hampering_conditions(world, by_election, words), std::back_inserter(parts));
            // These may be to blame; which one is, if any, is not known.
            if (parts.size() > counts) parts[counts] = words.fill("need.unusual", {{"text", parts[counts]}});
            if (!doubts.empty()) parts.push_back(doubt_text(doubts.front(), words));
        }
    }
    if (condition.resolves)
        parts.emplace_back(words.get(condition.in_vain ? "need.resolves_in_vain" : "need.resolves"));
    std::string text;
    for (const std::string& part : parts) {
        if (part.empty()) continue;
        text += (text.empty() ? "" : " · ") + part;
    }
    return text;
}

std::string title_of(const why::Condition& condition, const sim::World& world, const Words& words) {
    const std::string key = need_key(condition.need, name_of(condition.standing));
    const std::string_view variant = variant_of(condition);
    std::string variant_key = variant.empty() ? std::string() : need_key(condition.need, variant);
    // Of the nodes that do not count, some may do what no member does.
    const int members = condition.members.empty() ? world.node_count() : condition.members.size();
    const bool all_count = condition.of == raft::Quorum::Of::Members && members == world.node_count();
    if (variant == "none" && !all_count && words.contains(variant_key + "_of_members")) variant_key += "_of_members";
    if (variant.empty() && condition.need == Need::MajorityAnswered && !all_count) {
        variant_key = need_key(condition.need, "of_members");
    }
    if ((variant.empty() || variant == "others") && condition.need == Need::MajorityConnected) {
        const sim::Server& server = world.servers[condition.node];
        const std::string_view if_it_ran = variant.empty() ? "when_it_runs" : "others_when_it_runs";
        if (!server.up || server.paused) variant_key = need_key(condition.need, if_it_ran);
    }
    if (variant == "none" && condition.need == Need::MajorityConnected && condition.node != raft::kNobody) {
        variant_key = need_key(condition.need, "none_of");
    }
    const auto end = [&](raft::NodeId node) {
        return node == raft::kClientSide ? std::string(words.get("app.client")) : node_name(node, words);
    };
    std::string text = words.fill(words.contains(variant_key) ? variant_key : key,
                                  {{"node", end(condition.node)},
                                   {"peer", end(condition.peer)},
                                   {"term", std::to_string(condition.term)},
                                   {"other_term", std::to_string(condition.other_term)},
                                   {"index", std::to_string(condition.index)},
                                   {"names", spaced_names(condition.have)},
                                   {"deciders", std::string(words.get(deciders_key(condition.of)))},
                                   {"count", std::to_string(condition.have.size())},
                                   {"nodes", std::to_string(members)},
                                   {"time", condition.due == sim::kNever ? std::string() : seconds_text(condition.due)},
                                   {"left", left_until(condition.due, world.now)}});
    const bool counts_some = condition.needed > 0 && !all_count && condition.need != Need::MajorityAnswered &&
                             (variant.empty() || variant == "only_asks");
    if (counts_some)
        text += words.fill("need.only_of", {{"deciders", std::string(words.get(deciders_key(condition.of)))}});
    if (condition.standing == Standing::Met && condition.of != raft::Quorum::Of::Members)
        text += other_majority_text(condition.of == raft::Quorum::Of::OldMembers, words);
    if (!condition.later) return text;
    return words.fill("need.later", {{"time", seconds_text(why::kTried, 0)}, {"text", text}});
}

// The things in the picture that the condition is about.
std::vector<sim::Target> things_of(const why::Condition& condition) {
    std::vector<sim::Target> things;
    const bool of_entry = condition.need == Need::StoredByMajority || condition.need == Need::HeldByMajority ||
                          condition.need == Need::PlaceIsFree || condition.need == Need::RequestIsNew;
    for (raft::NodeId node = 0; node < raft::kMaxNodes && of_entry; ++node) {
        if (!condition.have.contains(node)) continue;
        const bool leads = node == condition.node; // the leader's entry comes first: the others are copies of it
        things.insert(leads ? things.begin() : things.end(), sim::EntryTarget{node, condition.index});
    }
    if (!things.empty()) return things;
    const bool of_link = condition.need == Need::LinkWorks || condition.need == Need::HearsFromLeader ||
                         condition.need == Need::LeaderHears;
    if (of_link && condition.node < raft::kMaxNodes && condition.peer < raft::kMaxNodes) {
        return {sim::LinkTarget{std::min(condition.node, condition.peer), std::max(condition.node, condition.peer)}};
    }
    const bool of_peer = condition.node >= raft::kMaxNodes || condition.need == Need::VoteIsFree;
    const raft::NodeId node = of_peer ? condition.peer : condition.node;
    if (node < raft::kMaxNodes) things.emplace_back(sim::NodeTarget{node});
    return things;
}

// "B D"; or, if the reason lies between nodes, their links: "A B – C D E".
std::string names_of(std::vector<why::Without> group, const Words& words) {
    raft::NodeSet nodes;
    std::string text;
    for (const why::Without& one : group) {
        if (one.others.empty()) nodes.insert(one.node);
    }
    for (const why::Without& one : group) {
        const raft::NodeSet others = one.others;
        if (others.empty()) continue;
        raft::NodeSet alike;
        for (const why::Without& each : group) {
            if (each.others == others) alike.insert(each.node);
        }
        for (why::Without& each : group) { // each link is named once
            if (alike.contains(each.node)) each.others = {};
            if (others.contains(each.node)) each.others = each.others.without(alike);
        }
        text += std::string(text.empty() ? "" : words.get("act.comma")) + spaced_names(alike) + " – " +
                spaced_names(others);
    }
    return nodes.empty() ? text : spaced_names(nodes) + std::string(text.empty() ? "" : words.get("act.comma")) + text;
}

} // namespace

std::string_view deciders_key(raft::Quorum::Of of) {
    switch (of) {
        case raft::Quorum::Of::Members: return "why.members";
        case raft::Quorum::Of::OldMembers: return "why.old_members";
        case raft::Quorum::Of::NewMembers: return "why.new_members";
    }
    return {};
}

std::string need_key(Need need, std::string_view how) {
    return "need." + std::string(why::kNeedNames[static_cast<std::size_t>(need)]) + "." + std::string(how);
}

std::string hindrances_text(const why::Condition& condition, const Words& words) {
    const auto reason_of = [](const why::Without& one) {
        return std::tuple(one.by, one.stopped, one.link, one.newer_log);
    };
    std::map<decltype(reason_of({})), std::vector<why::Without>> groups;
    for (const why::Without& one : condition.without) {
        if (one.by != Hindrance::None) groups[reason_of(one)].push_back(one);
    }
    std::string text;
    for (const auto& [group, nodes] : groups) {
        const auto [by, stopped, link, newer_log] = group;
        std::string reason(words.get("hindrance." + std::string(why::kHindranceNames[static_cast<std::size_t>(by)])));
        if (link == Hindrance::Cut) reason += words.get("hindrance.and_cut");
        if (link == Hindrance::Lossy) reason += words.get("hindrance.and_lossy");
        if (stopped) reason += words.get("hindrance.and_stopped");
        if (newer_log) reason += words.get("hindrance.and_newer_log");
        text += (text.empty() ? "" : " · ") +
                words.fill("act.part", {{"title", names_of(nodes, words)}, {"detail", reason}});
    }
    return text;
}

ConditionText text_of(const why::Condition& condition, const sim::World& world, const Words& words) {
    const bool by_snapshot =
        condition.need == Need::EntriesCome && (condition.which == Case::Snapshot || condition.which == Case::NoAnswer);
    const auto rule = by_snapshot                          ? std::optional(raft::Rule::SendSnapshot)
                      : condition.which == Case::Conflicts ? std::optional(raft::Rule::RemoveConflicts)
                                                           : why::rule_of(condition.need);
    return {.standing = condition.resolves ? Standing::Waits : condition.standing,
            .title = title_of(condition, world, words),
            .detail = detail_of(condition, world, words),
            .citation = rule ? citation_of(*rule, words) : std::string(),
            .things = things_of(condition)};
}

} // namespace app
