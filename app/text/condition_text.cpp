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
#include "raft/why/what_if/what_if.h"
#include "render/format.h"

namespace app {
namespace {

using render::Catalog;
using why::Case;
using why::Hindrance;
using why::Need;
using why::Status;

std::string_view name_of(Status status) {
    switch (status) {
        case Status::Met: return "met";
        case Status::Waits: return "waits";
        case Status::Missing: return "missing";
    }
    return {};
}

// Formats the time left until `due`. Empty if it never happens on its own.
std::string time_left_text(sim::Time due, sim::Time now) {
    if (due == sim::kNever) return {};
    return render::milliseconds(std::max<sim::Time>(0, due - now));
}

// Returns the text variant for a condition about a leader: "old" if another node leads a later term, "over" if a
// majority is in a later term without a leader, otherwise "".
std::string_view variant_of_term(const why::Condition& condition) {
    if (condition.other_term == 0) return "";
    return condition.peer == raft::kNobody ? "over" : "old";
}

// Conditions about one node whose title names the hindrance.
struct VariantByHindrance {
    Need need;
    Hindrance hindrance;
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

std::string_view variant_of_hindrance(Need need, Hindrance hindrance) {
    if (need == Need::IsAsked && gives_no_answer(hindrance)) return "ignored";
    const auto* const found = std::ranges::find_if(kVariantsByHindrance, [&](const VariantByHindrance& entry) {
        return entry.need == need && entry.hindrance == hindrance;
    });
    return found == kVariantsByHindrance.end() ? "" : found->variant;
}

// Returns the variant that describes the elections that happened instead of the expected event.
std::string_view variant_of_elections(const why::Condition& condition) {
    const why::Elections& elections = condition.elections;
    const bool has_elections = elections.all > 0 || elections.open;
    if (condition.peer != raft::kNobody) return has_elections ? "no_vote" : "never_asks";
    if (condition.node != raft::kNobody)
        return !has_elections ? "never_stands" : elections.won == 0 ? "never_wins" : "";
    if (elections.won > 2) return elections.winners == 1 ? "leader_returns" : "leader_changes";
    return elections.all > 0 && elections.won == 0 ? "nobody_wins" : "";
}

// Adds the election counts to `parts`, the most frequent reason first: "elections: 12 · votes too late: 9 · votes lost:
// 3".
void add_elections(const why::Condition& condition, const Catalog& catalog, std::vector<std::string>& parts) {
    const why::Elections& elections = condition.elections;
    const auto add = [&](std::string_view name, int count) {
        if (count == 0) return;
        const std::string key = "elections." + std::string(name);
        parts.push_back(catalog.fill("act.part", {{"title", catalog.get(key)}, {"detail", std::to_string(count)}}));
    };
    // The condition is about one vote, and the candidate may have won without it.
    if (condition.peer != raft::kNobody) {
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

// Returns the key suffix of the text variant that fits the condition, or "" for the usual text.
std::string_view variant_of(const why::Condition& condition) {
    const bool committed = condition.need == Need::IsCommitted && condition.status == Status::Met;
    const bool counts_nodes = condition.needed > 0 || committed;
    if (counts_nodes && condition.have.empty()) return "none";
    const bool is_about_node = condition.need == Need::MajorityConnected || condition.need == Need::MajorityAnswered;
    if (is_about_node && !condition.have.contains(condition.node)) return "others";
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
            return condition.status != Status::Met && condition.node == condition.peer ? "itself" : "";
        case Need::IsSentLog: return condition.peer == raft::kNobody ? "nobody" : "";
        case Need::IsDue: return condition.due == sim::kNever ? "by_hand" : "";
        case Need::PreviousMatches: return condition.index == 0 ? "start" : condition.term == 0 ? "no_term" : "";
        case Need::AnswerComes: return "silence";
        default: return "";
    }
}

// Returns whether the detail lists each node that fails the condition, with its reason. If the condition is about a
// single node, the title may already give the reason.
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
        case Need::AsksLeader: // only if the title does not give the whole reason
            return !condition.without.empty() && condition.without.front().link != Hindrance::None;
        default: return condition.needed > 0;
    }
}

std::string detail_of(const why::Condition& condition, const sim::World& world, const Catalog& catalog) {
    const sim::Time now = world.now;
    std::vector<std::string> parts;
    if (condition.needed > 0 && condition.status != Status::Met) {
        const std::string_view needed_key = condition.of == raft::Quorum::Group::OldMembers   ? "need.needed.of_old"
                                            : condition.of == raft::Quorum::Group::NewMembers ? "need.needed.of_new"
                                                                                              : "need.needed";
        parts.push_back(catalog.fill(needed_key, {{"needed", std::to_string(condition.needed)}}));
    }
    if (condition.lacks_both && condition.status != Status::Met) {
        const bool counts_old_members = condition.of == raft::Quorum::Group::OldMembers;
        parts.push_back(catalog.fill(
            "need.lacks_both",
            {{"deciders", std::string(catalog.get(counts_old_members ? "why.new_members" : "why.old_members"))}}));
    }
    if (lists_nodes(condition) && condition.status != Status::Met) parts.push_back(hindrances_text(condition, catalog));
    const std::string advice_key = need_key(condition.need, "more");
    const bool advice_fits_status = condition.need != Need::PreviousMatches || condition.status == Status::Waits;
    const bool may_be_preempted = (condition.need == Need::Stands || condition.need == Need::HasCandidate) &&
                                  condition.peer != raft::kNobody && condition.which != Case::Overtaken;
    // With a rule disabled, two entries may be committed at one index, and an entry that should be removed may stay.
    const bool is_about_removal = condition.need == Need::PlaceIsFree || condition.need == Need::ConflictComes ||
                                  condition.need == Need::RequestIsNew;
    const raft::RuleSet disabled = world.config.options.disabled_rules;
    const std::optional<raft::Rule> rule = why::rule_of(condition.need);
    const bool advice_fits_rules = (!is_about_removal || disabled.empty()) && !(rule && disabled.contains(*rule));
    const bool has_copies = condition.need != Need::EntryRemains || !condition.have.empty();
    const bool is_about_entry = condition.which != Case::LeadsToo;
    const bool copy_is_gone = condition.need == Need::RequestIsNew && condition.later;
    if (condition.status != Status::Met && advice_fits_status && advice_fits_rules && has_copies && is_about_entry &&
        !copy_is_gone && catalog.contains(advice_key))
        parts.emplace_back(catalog.get(advice_key));
    const bool due_in_title = condition.need == Need::IsDue;
    const bool has_time = condition.status == Status::Waits && !condition.later && condition.due != sim::kNever;
    if (may_be_preempted || (has_time && !due_in_title)) {
        const std::string_view variant = variant_of(condition);
        const bool is_retry =
            variant == "lost" || variant == "silence" || variant == "to_ask_again" || variant == "forgotten";
        const bool peer_comes_first =
            may_be_preempted && !condition.later &&
            !(world.servers[condition.peer].up && world.servers[condition.peer].node.role == raft::Role::Leader);
        // The timer may be reset before it expires.
        const bool timer_restarts = condition.need == Need::Stands && !may_be_preempted &&
                                    condition.due != world.servers[condition.node].timer_due;
        const bool is_about_node = condition.need == Need::Stands && may_be_preempted;
        const bool votes_for_other = condition.which == Case::VotesForOther;
        const bool is_up =
            !is_about_node || (world.servers[condition.node].up && !world.servers[condition.node].paused);
        const std::string due_key = need_key(condition.need, votes_for_other    ? "votes_first"
                                                             : !is_up           ? "once_it_runs"
                                                             : peer_comes_first ? "comes_first"
                                                             : may_be_preempted ? "unless"
                                                             : is_retry         ? "again"
                                                             : timer_restarts   ? "due_later"
                                                                                : "due");
        if (catalog.contains(due_key)) {
            parts.push_back(catalog.fill(due_key, {{"left", time_left_text(condition.due, now)},
                                                   {"node", node_name(condition.node, catalog)},
                                                   {"peer", node_name(condition.peer, catalog)}}));
        }
    }
    if ((condition.need == Need::Stands || condition.need == Need::HasCandidate) && !condition.have.empty()) {
        parts.push_back(catalog.fill("need.stands.refused_by", {{"names", spaced_names(condition.have)}}));
    }
    if (condition.need == Need::ComesByItself) { // The timing is often the cause.
        add_elections(condition, catalog, parts);
        const std::size_t size_before = parts.size();
        const std::vector<sim::TimingWarning> warnings = timing_warnings(world, world.config.timing);
        for (const sim::TimingWarning& warning : warnings) {
            if (warning.kind <= sim::TimingWarningKind::HeartbeatsLate)
                parts.push_back(timing_warning_text(warning, catalog));
        }
        // Other causes are lost messages or a slow link. Finished elections already list their own reasons.
        if (parts.size() == size_before && condition.elections.all == 0) {
            const bool involves_election = condition.elections.only_asked > 0 || condition.peer != raft::kNobody;
            std::ranges::copy(obstructive_settings(world, involves_election, catalog), std::back_inserter(parts));
            // Any of these may be the cause, or none.
            if (parts.size() > size_before)
                parts[size_before] = catalog.fill("need.unusual", {{"text", parts[size_before]}});
            if (!warnings.empty()) parts.push_back(timing_warning_text(warnings.front(), catalog));
        }
    }
    if (condition.resolves)
        parts.emplace_back(catalog.get(condition.in_vain ? "need.resolves_in_vain" : "need.resolves"));
    std::string text;
    for (const std::string& part : parts) {
        if (part.empty()) continue;
        text += (text.empty() ? "" : " · ") + part;
    }
    return text;
}

std::string title_of(const why::Condition& condition, const sim::World& world, const Catalog& catalog) {
    const std::string key = need_key(condition.need, name_of(condition.status));
    const std::string_view variant = variant_of(condition);
    std::string variant_key = variant.empty() ? std::string() : need_key(condition.need, variant);
    // A non-member may fulfil the condition although no member does.
    const int member_count = condition.members.empty() ? world.node_count() : condition.members.size();
    const bool all_nodes_are_members =
        condition.of == raft::Quorum::Group::Members && member_count == world.node_count();
    if (variant == "none" && !all_nodes_are_members && catalog.contains(variant_key + "_of_members"))
        variant_key += "_of_members";
    if (variant.empty() && condition.need == Need::MajorityAnswered && !all_nodes_are_members) {
        variant_key = need_key(condition.need, "of_members");
    }
    if ((variant.empty() || variant == "others") && condition.need == Need::MajorityConnected) {
        const sim::Server& server = world.servers[condition.node];
        const std::string_view when_up_variant = variant.empty() ? "when_it_runs" : "others_when_it_runs";
        if (!server.up || server.paused) variant_key = need_key(condition.need, when_up_variant);
    }
    if (variant == "none" && condition.need == Need::MajorityConnected && condition.node != raft::kNobody) {
        variant_key = need_key(condition.need, "none_of");
    }
    const auto endpoint_name = [&](raft::NodeId node) {
        return node == raft::kClientSide ? std::string(catalog.get("app.client")) : node_name(node, catalog);
    };
    std::string text =
        catalog.fill(catalog.contains(variant_key) ? variant_key : key,
                     {{"node", endpoint_name(condition.node)},
                      {"peer", endpoint_name(condition.peer)},
                      {"term", std::to_string(condition.term)},
                      {"other_term", std::to_string(condition.other_term)},
                      {"index", std::to_string(condition.index)},
                      {"names", spaced_names(condition.have)},
                      {"deciders", std::string(catalog.get(quorum_group_key(condition.of)))},
                      {"count", std::to_string(condition.have.size())},
                      {"nodes", std::to_string(member_count)},
                      {"time", condition.due == sim::kNever ? std::string() : seconds_text(condition.due)},
                      {"left", time_left_text(condition.due, world.now)}});
    const bool counts_subset = condition.needed > 0 && !all_nodes_are_members &&
                               condition.need != Need::MajorityAnswered && (variant.empty() || variant == "only_asks");
    if (counts_subset)
        text += catalog.fill("need.only_of", {{"deciders", std::string(catalog.get(quorum_group_key(condition.of)))}});
    if (condition.status == Status::Met && condition.of != raft::Quorum::Group::Members)
        text += other_majority_text(condition.of == raft::Quorum::Group::OldMembers, catalog);
    if (!condition.later) return text;
    return catalog.fill("need.later", {{"time", seconds_text(why::kTrialDuration, 0)}, {"text", text}});
}

// Returns the objects in the picture that the condition refers to.
std::vector<sim::Target> targets_of(const why::Condition& condition) {
    std::vector<sim::Target> targets;
    const bool is_about_entry = condition.need == Need::StoredByMajority || condition.need == Need::HeldByMajority ||
                                condition.need == Need::PlaceIsFree || condition.need == Need::RequestIsNew;
    for (raft::NodeId node = 0; node < raft::kMaxNodes && is_about_entry; ++node) {
        if (!condition.have.contains(node)) continue;
        const bool leads = node == condition.node; // the leader's entry comes first: the others are copies of it
        targets.insert(leads ? targets.begin() : targets.end(), sim::EntryTarget{node, condition.index});
    }
    if (!targets.empty()) return targets;
    const bool is_about_link = condition.need == Need::LinkWorks || condition.need == Need::HearsFromLeader ||
                               condition.need == Need::LeaderHears;
    if (is_about_link && condition.node < raft::kMaxNodes && condition.peer < raft::kMaxNodes) {
        return {sim::LinkTarget{std::min(condition.node, condition.peer), std::max(condition.node, condition.peer)}};
    }
    const bool is_about_peer = condition.node >= raft::kMaxNodes || condition.need == Need::VoteIsFree;
    const raft::NodeId node = is_about_peer ? condition.peer : condition.node;
    if (node < raft::kMaxNodes) targets.emplace_back(sim::NodeTarget{node});
    return targets;
}

// Returns the nodes' names, "B D", or their links if the hindrance is between nodes: "A B – C D E".
std::string names_of(std::vector<why::Without> group, const Catalog& catalog) {
    raft::NodeSet nodes;
    std::string text;
    for (const why::Without& entry : group) {
        if (entry.others.empty()) nodes.insert(entry.node);
    }
    for (const why::Without& entry : group) {
        const raft::NodeSet others = entry.others;
        if (others.empty()) continue;
        raft::NodeSet same_links;
        for (const why::Without& member : group) {
            if (member.others == others) same_links.insert(member.node);
        }
        for (why::Without& member : group) { // each link is named once
            if (same_links.contains(member.node)) member.others = {};
            if (others.contains(member.node)) member.others = member.others.without(same_links);
        }
        text += std::string(text.empty() ? "" : catalog.get("act.comma")) + spaced_names(same_links) + " – " +
                spaced_names(others);
    }
    return nodes.empty() ? text
                         : spaced_names(nodes) + std::string(text.empty() ? "" : catalog.get("act.comma")) + text;
}

} // namespace

std::string_view quorum_group_key(raft::Quorum::Group group) {
    switch (group) {
        case raft::Quorum::Group::Members: return "why.members";
        case raft::Quorum::Group::OldMembers: return "why.old_members";
        case raft::Quorum::Group::NewMembers: return "why.new_members";
    }
    return {};
}

std::string need_key(Need need, std::string_view suffix) {
    return "need." + std::string(why::kNeedNames[static_cast<std::size_t>(need)]) + "." + std::string(suffix);
}

std::string hindrances_text(const why::Condition& condition, const Catalog& catalog) {
    const auto reason_of = [](const why::Without& entry) {
        return std::tuple(entry.by, entry.stopped, entry.link, entry.newer_log);
    };
    std::map<decltype(reason_of({})), std::vector<why::Without>> groups;
    for (const why::Without& entry : condition.without) {
        if (entry.by != Hindrance::None) groups[reason_of(entry)].push_back(entry);
    }
    std::string text;
    for (const auto& [group, nodes] : groups) {
        const auto [hindrance, stopped, link, newer_log] = group;
        std::string reason(
            catalog.get("hindrance." + std::string(why::kHindranceNames[static_cast<std::size_t>(hindrance)])));
        if (link == Hindrance::Cut) reason += catalog.get("hindrance.and_cut");
        if (link == Hindrance::Lossy) reason += catalog.get("hindrance.and_lossy");
        if (stopped) reason += catalog.get("hindrance.and_stopped");
        if (newer_log) reason += catalog.get("hindrance.and_newer_log");
        text += (text.empty() ? "" : " · ") +
                catalog.fill("act.part", {{"title", names_of(nodes, catalog)}, {"detail", reason}});
    }
    return text;
}

ConditionText text_of(const why::Condition& condition, const sim::World& world, const Catalog& catalog) {
    const bool by_snapshot =
        condition.need == Need::EntriesCome && (condition.which == Case::Snapshot || condition.which == Case::NoAnswer);
    const auto rule = by_snapshot                          ? std::optional(raft::Rule::SendSnapshot)
                      : condition.which == Case::Conflicts ? std::optional(raft::Rule::RemoveConflicts)
                                                           : why::rule_of(condition.need);
    return {.status = condition.resolves ? Status::Waits : condition.status,
            .title = title_of(condition, world, catalog),
            .detail = detail_of(condition, world, catalog),
            .citation = rule ? citation_of(*rule, catalog) : std::string(),
            .targets = targets_of(condition)};
}

} // namespace app
