#include "app/text/safety_text.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include "app/text/rule_reason_text.h"
#include "app/text/short_text.h"
#include "raft/sim/log_of.h"
#include "raft/sim/told_run.h"

namespace app {
namespace {

using check::Property;
using render::Words;
using why::Win;

// What the world shows about a property.
struct Observation {
    std::string text;
    bool complete = false; // true: no explanation needs to follow
};

Observation complete_text(std::string text) {
    return {std::move(text), true};
}

std::string win_text(std::string_view key, const Win& win, const Words& words) {
    return words.fill(key, {{"leader", node_name(win.leader, words)},
                            {"term", std::to_string(win.term)},
                            {"voters", listed_names(win.voters, words)}});
}

Observation observe_election(const sim::World& world, const Win& win, const Words& words) {
    const bool now = why::leads(world, win);
    if (win.voters.empty()) return {win_text("safety.see.elected", win, words)};
    if (win.voters.size() == 1) { // few members, or a rule is off
        return {win_text(now ? "safety.see.leads_by_one" : "safety.see.led_by_one", win, words)};
    }
    return {win_text(now ? "safety.see.leads" : "safety.see.led", win, words)};
}

// The log that the leader had when it was elected is a prefix of its current log (Leader Append-Only).
Observation observe_leaders_log(const sim::World& world, const Win& win, const Words& words) {
    if (!why::leads(world, win)) return {win_text("safety.see.leads_no_more", win, words)};
    const raft::Log& now = world.servers[win.leader].node.log;
    const raft::Index then = win.log.last_index();
    if (first_difference(now, win.log) <= then) return {};
    const bool compacted = static_cast<bool>(world.servers[win.leader].node.snapshot);
    const std::string_view key = now.last_index() == 0      ? "safety.see.log_is_empty"
                                 : then == 0                ? "safety.see.log_was_empty"
                                 : compacted                ? "safety.see.log_compacted"
                                 : then == now.last_index() ? "safety.see.log_is_the_same"
                                                            : "safety.see.log_grew";
    return {words.fill(key, {{"leader", node_name(win.leader, words)},
                             {"term", std::to_string(win.term)},
                             {"then", std::to_string(then)},
                             {"now", std::to_string(now.last_index())}})};
}

Observation observe_shared_entry(const sim::World& world, const Words& words) {
    const auto shared = why::shared_entry(world);
    if (!shared) return {std::string(words.get("safety.see.nothing_shared"))};
    const bool compacted = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        return shared->nodes.contains(server.node.id) && sim::snapshot_of(server);
    });
    return {words.fill(compacted ? "safety.see.shared_compacted" : "safety.see.shared",
                       {{"index", std::to_string(shared->index)},
                        {"term", std::to_string(shared->term)},
                        {"holders", listed_names(shared->nodes, words)}})};
}

Observation observe_committed_entry(const Win& win, const Words& words) {
    if (win.newest == 0) return complete_text(win_text("safety.see.nothing_committed", win, words));
    const bool has_it = win.log.last_index() >= win.newest && win.log.at(win.newest) == win.committed;
    if (!has_it || win.overlap().empty()) return {};
    return {words.fill("safety.see.committed", {{"leader", node_name(win.leader, words)},
                                                {"term", std::to_string(win.term)},
                                                {"index", std::to_string(win.newest)},
                                                {"op", command_text(win.committed.command)},
                                                {"both", listed_names(win.overlap(), words)}})};
}

Observation observe_applied_entry(const sim::World& world, const Words& words) {
    const auto applied = why::applied_entry(world);
    if (!applied) return complete_text(std::string(words.get("safety.see.nothing_applied")));
    if (applied->nodes.empty()) return {};
    // A node may have been sent a snapshot instead.
    const bool covered = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        return applied->nodes.contains(server.node.id) && server.node.snapshot.last_index() >= applied->index;
    });
    return {words.fill(covered                      ? "safety.see.applied_compacted"
                       : applied->nodes.size() == 1 ? "safety.see.applied_by_one"
                                                    : "safety.see.applied",
                       {{"index", std::to_string(applied->index)},
                        {"op", command_text(applied->entry.command)},
                        {"holders", listed_names(applied->nodes, words)}})};
}

Observation observe(Property property, const sim::World& world, const Win* win, const Words& words) {
    const auto one_node_text = [&](std::string_view key) {
        return complete_text(words.fill(key, {{"node", node_name(0, words)}}));
    };
    const bool one_node = world.node_count() == 1;
    if (property == Property::LogMatching)
        return one_node ? one_node_text("safety.see.one_log") : observe_shared_entry(world, words);
    if (property == Property::StateMachineSafety) return observe_applied_entry(world, words);
    if (win == nullptr) return complete_text(std::string(words.get("safety.see.nobody_elected")));
    if (property == Property::LeaderAppendOnly) return observe_leaders_log(world, *win, words);
    if (one_node) return one_node_text("safety.see.one_node");
    return property == Property::ElectionSafety ? observe_election(world, *win, words)
                                                : observe_committed_entry(*win, words);
}

// "“one vote in a term”, “a leader needs a majority”"
std::string names_of_rules(raft::RuleSet rules, const Words& words) {
    std::string names;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!rules.contains(rule.rule)) continue;
        names += names.empty() ? "" : words.get("act.comma");
        names += words.fill("safety.rule", {{"rule", words.get(rule_key(rule.rule))}});
    }
    return names;
}

// For a run of another program, describe only what its events show: it is unknown which rules its nodes follow.
std::string external_run_text(Property property, const sim::World& world, const Win* win, const Words& words) {
    const bool applied = property != Property::StateMachineSafety || sim::is_known(world, sim::Detail::Applied);
    // The events may begin when a leader is already elected.
    const bool elected = win != nullptr || !sim::leader_even_if_paused(world);
    const bool known = elected && applied && why::can_be_judged(property, world);
    const std::string text = known ? observe(property, world, win, words).text : std::string();
    return text.empty() ? std::string(words.get("safety.see.not_told")) : text;
}

std::string key_of(Property property, std::string_view part) {
    return "safety." + std::string(check::id_of(property)) + "." + std::string(part);
}

} // namespace

std::string why_it_holds(Property property, const sim::World& world, const Win* win, const Words& words) {
    if (world.config.told) return external_run_text(property, world, win, words);
    const raft::RuleSet guards = why::guards_of(property, world);
    const raft::RuleSet off(guards.bits() & world.config.options.switched_off.bits());
    const Observation observation = observe(property, world, win, words);
    std::string text = observation.text;
    const auto add = [&](std::string_view more) {
        if (!text.empty()) text += words.get("safety.then");
        text += more;
    };
    if (off.empty()) {
        if (!observation.complete) add(words.get(key_of(property, "because")));
    } else if (world.node_count() > 1) { // a single node cannot contradict another
        add(words.fill("safety.unguarded", {{"rules", names_of_rules(off, words)}}));
    }
    return text;
}

ContradictionText text_of(const check::Violation& violation, const Words& words) {
    const std::string expected = command_text(violation.expected.command);
    std::string found = command_text(violation.found.command);
    // Two clients may ask for the same: without a word more, two different entries would read as one.
    if (found == expected) found = words.fill("safety.another", {{"entry", found}});
    const auto fill = [&](std::string_view part) {
        return words.fill(key_of(violation.property, part), {{"node", node_name(violation.node, words)},
                                                             {"other", node_name(violation.other, words)},
                                                             {"term", std::to_string(violation.term)},
                                                             {"index", std::to_string(violation.index)},
                                                             {"next", std::to_string(violation.index + 1)},
                                                             {"expected", expected},
                                                             {"found", found}});
    };
    std::string_view second = "second";
    if (violation.property == Property::LogMatching) {
        // Either two different entries at the same place, or two different entries before equal ones.
        if (violation.found.term != violation.expected.term) second = "second.before";
    } else if (violation.index != 0 && violation.found.term == 0) {
        second = "second.nothing";
    }
    // The node that committed an entry first may have gone on to another log since.
    const bool unknown = violation.other == raft::kNobody && words.contains(key_of(violation.property, "first.nobody"));
    return {fill(unknown ? "first.nobody" : "first"), fill(second)};
}

std::string text_of(const why::ClientsVerdict& verdict, const Words& words) {
    if (verdict.answers == 0) return std::string(words.get("safety.linearizable.no_answers"));
    if (verdict.too_many) {
        return words.fill("safety.linearizable.too_many", {{"count", std::to_string(why::kMostAnswers)}});
    }
    if (!verdict.misfit) {
        return words.fill("safety.linearizable.holds", {{"count", std::to_string(verdict.answers)}});
    }
    const why::ClientsVerdict::Misfit& misfit = *verdict.misfit;
    return words.fill("safety.linearizable.misfit", {{"time", seconds_text(misfit.at)},
                                                     {"client", std::to_string(misfit.client)},
                                                     {"op", command_text(misfit.command)},
                                                     {"result", std::to_string(misfit.result)}});
}

std::string told_violation_text(const check::Violation& violation, const Words& words) {
    return words.fill("safety." + std::string(check::id_of(violation)) + ".told",
                      {{"node", node_name(violation.node, words)},
                       {"other", node_name(violation.other, words)},
                       {"term", std::to_string(violation.term)},
                       {"votes", std::to_string(violation.votes)}});
}

} // namespace app
