#include "app/play/text/safety_text.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/play/text/rule_reason_text.h"
#include "raft/core/foreign_command.h"
#include "raft/core/join.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"

namespace app {
namespace {

using check::Property;
using render::Catalog;
using why::Win;

// What the world shows about a property.
struct Observation {
    std::string text;
    bool is_self_explanatory = false; // true if no explanation needs to follow
};

Observation self_explanatory(std::string text) {
    return {std::move(text), true};
}

std::string win_text(std::string_view key, const Win& win, const Catalog& catalog) {
    return catalog.fill(key, {{"leader", node_name(win.leader, catalog)},
                              {"term", std::to_string(win.term)},
                              {"voters", listed_names(win.voters, catalog)},
                              {"count", std::to_string(win.voters.size())}});
}

Observation observe_election(const sim::World& world, const Win& win, const Catalog& catalog) {
    const bool still_leads = why::leads(world, win);
    if (win.voters.empty()) return {win_text("safety.see.elected", win, catalog)};
    return {win_text(still_leads ? "safety.see.leads" : "safety.see.led", win, catalog)};
}

std::string_view leaders_log_key(const raft::Node& leader, raft::Index length_when_elected) {
    if (leader.log.last_index() == 0) return "safety.see.log_is_empty";
    if (length_when_elected == 0) return "safety.see.log_was_empty";
    if (leader.snapshot) return "safety.see.log_compacted";
    if (length_when_elected == leader.log.last_index()) return "safety.see.log_is_the_same";
    return "safety.see.log_grew";
}

// Describes how the leader's log has grown since its election (Leader Append-Only). The text is empty if the log that
// it had then is not a prefix of its current log.
Observation observe_leaders_log(const sim::World& world, const Win& win, const Catalog& catalog) {
    if (!why::leads(world, win)) return {win_text("safety.see.leads_no_more", win, catalog)};
    const raft::Log& current_log = world.servers[win.leader].node.log;
    const raft::Index length_when_elected = win.log.last_index();
    if (first_difference(current_log, win.log) <= length_when_elected) return {};
    const std::string_view key = leaders_log_key(world.servers[win.leader].node, length_when_elected);
    return {catalog.fill(key, {{"leader", node_name(win.leader, catalog)},
                               {"term", std::to_string(win.term)},
                               {"then", std::to_string(length_when_elected)},
                               {"now", std::to_string(current_log.last_index())}})};
}

Observation observe_shared_entry(const sim::World& world, const Catalog& catalog) {
    const auto shared = why::shared_entry(world);
    if (!shared) return {std::string(catalog.get("safety.see.nothing_shared"))};
    const bool compacted = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        return shared->nodes.contains(server.node.id) && sim::snapshot_of(server);
    });
    return {catalog.fill(compacted ? "safety.see.shared_compacted" : "safety.see.shared",
                         {{"index", std::to_string(shared->index)},
                          {"term", std::to_string(shared->term)},
                          {"holders", listed_names(shared->nodes, catalog)}})};
}

Observation observe_committed_entry(const Win& win, const Catalog& catalog) {
    if (win.commit_index == 0) return self_explanatory(win_text("safety.see.nothing_committed", win, catalog));
    const bool has_entry =
        win.log.last_index() >= win.commit_index && win.log.at(win.commit_index) == win.committed_entry;
    if (!has_entry || win.overlap().empty()) return {};
    return {catalog.fill("safety.see.committed", {{"leader", node_name(win.leader, catalog)},
                                                  {"term", std::to_string(win.term)},
                                                  {"index", std::to_string(win.commit_index)},
                                                  {"op", command_or_term(win.committed_entry, catalog)},
                                                  {"both", listed_names(win.overlap(), catalog)}})};
}

// Does not name the command: with a rule disabled, a log may have lost the entry that was applied.
Observation observe_applied_entry(const sim::World& world, const Catalog& catalog) {
    const auto applied = why::applied_entry(world);
    if (!applied) return self_explanatory(std::string(catalog.get("safety.see.nothing_applied")));
    if (applied->nodes.empty()) return {};
    // A node may have received a snapshot that covers the entry, instead of applying the entry itself.
    const bool covered = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        return applied->nodes.contains(server.node.id) && server.node.snapshot.last_index() >= applied->index;
    });
    const bool can_compare = applied->nodes.size() > 1;
    std::string_view key = can_compare ? "safety.see.applied" : "safety.see.applied_by_one";
    if (covered) key = "safety.see.applied_compacted";
    return {catalog.fill(
        key, {{"index", std::to_string(applied->index)}, {"holders", listed_names(applied->nodes, catalog)}})};
}

Observation observe(Property property, const sim::World& world, const Win* win, const Catalog& catalog) {
    const auto one_node_text = [&](std::string_view key) {
        return self_explanatory(catalog.fill(key, {{"node", node_name(0, catalog)}}));
    };
    const bool one_node = world.node_count() == 1;
    if (property == Property::LogMatching)
        return one_node ? one_node_text("safety.see.one_log") : observe_shared_entry(world, catalog);
    if (property == Property::StateMachineSafety) return observe_applied_entry(world, catalog);
    if (win == nullptr) return self_explanatory(std::string(catalog.get("safety.see.nobody_elected")));
    if (property == Property::LeaderAppendOnly) return observe_leaders_log(world, *win, catalog);
    if (one_node) return one_node_text("safety.see.one_node");
    return property == Property::ElectionSafety ? observe_election(world, *win, catalog)
                                                : observe_committed_entry(*win, catalog);
}

// Lists the flaws that undermine `guards`, the rules on which a property rests. A mistake that breaks only progress is
// left out, because it obeys its rule too strictly.
std::string names_of_flaws(raft::RuleSet guards, const raft::Options& options, const Catalog& catalog) {
    std::vector<std::string> names;
    const auto add = [&](std::string_view key, std::string_view name) {
        names.push_back(catalog.fill(key, {{"name", name}}));
    };
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (guards.contains(rule.rule) && options.disabled_rules.contains(rule.rule))
            add("safety.rule", catalog.get(rule_key(rule.rule)));
    }
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        const bool weakens_guard =
            mistake.damage == raft::Damage::Safety && raft::MistakeSet{mistake.mistake}.rules().has_any(guards);
        if (weakens_guard && options.mistakes.contains(mistake.mistake))
            add("safety.mistake", mistake_name(mistake.mistake, catalog));
    }
    if (options.undermined_rules.has_any(guards)) add("break.disk_lost_data", "");
    return raft::join(names, catalog.get("act.comma"));
}

// For an imported trace, describes only what its events show, since it is unknown which rules its nodes follow.
std::string imported_trace_text(Property property, const sim::World& world, const Win* win, const Catalog& catalog) {
    const bool knows_applied =
        property != Property::StateMachineSafety || sim::Capabilities(world).knows(sim::Detail::Applied);
    // The trace may begin after a leader was elected.
    const bool knows_election = win != nullptr || !sim::leader_even_if_paused(world);
    const bool known = knows_election && knows_applied && why::can_be_judged(property, world);
    const std::string text = known ? observe(property, world, win, catalog).text : std::string();
    return text.empty() ? std::string(catalog.get("safety.see.not_told")) : text;
}

// The entry that was found may be the no-op that the leader appended in the step in which it won.
bool was_appended_after_election(const check::Violation& violation) {
    return violation.property == Property::LeaderCompleteness && violation.found.term == violation.term;
}

std::string key_of(Property property, std::string_view part) {
    return "safety." + std::string(check::id_of(property)) + "." + std::string(part);
}

} // namespace

std::string why_it_holds(Property property, const sim::World& world, const Win* win, const Catalog& catalog) {
    if (!sim::Capabilities(world).trusts_nodes()) return imported_trace_text(property, world, win, catalog);
    const std::string flaws = names_of_flaws(why::guards_of(property, world), world.config.options, catalog);
    const Observation observation = observe(property, world, win, catalog);
    std::string text = observation.text;
    if (flaws.empty()) {
        // The usual reason may be false after any mistake, even one in a rule that does not guard this property.
        if (!observation.is_self_explanatory && world.config.options.mistakes.empty())
            append_sentence(text, catalog.get(key_of(property, "because")), catalog);
    } else if (world.node_count() > 1) { // a single node cannot contradict another
        append_sentence(text, catalog.fill("safety.unguarded", {{"flaws", flaws}}), catalog);
    }
    return text;
}

std::string_view missing_data_text(Property property, const Catalog& catalog) {
    if (property == Property::ElectionSafety) return catalog.get("safety.not_told_leaders");
    const bool needs_only_logs = property == Property::LeaderAppendOnly || property == Property::LogMatching;
    return catalog.get(needs_only_logs ? "safety.not_told_logs" : "safety.not_told");
}

std::string_view unjudged_answers_text(const sim::World& world, const Catalog& catalog) {
    const bool knows_clients = sim::Capabilities(world).knows_clients();
    return catalog.get(knows_clients ? "safety.linearizable.undecided" : "safety.linearizable.not_told");
}

check::Status overall_status(const check::Verdict& verdict) {
    if (verdict.is_broken()) return check::Status::Violated;
    return std::ranges::any_of(verdict.unjudged, check::is_in_figure_3) ? check::Status::Unknown : check::Status::Holds;
}

// A trace or a question may give only the term of an entry.
std::string contradicting_entry_text(const raft::Entry& entry, const Catalog& catalog) {
    const bool has_command = entry.command != raft::kUnknownEntry.command && entry.command != raft::kOmittedCommand;
    if (has_command || entry.term == 0) return command_text(entry.command, catalog.names());
    return catalog.fill("safety.unknown_command", {{"term", std::to_string(entry.term)}});
}

ContradictionText text_of(const check::Violation& violation, const Catalog& catalog) {
    const std::string expected = contradicting_entry_text(violation.expected, catalog);
    std::string found = contradicting_entry_text(violation.found, catalog);
    // Two clients may send the same command. Without an extra word, the two different entries would look like one.
    if (found == expected) found = catalog.fill("safety.another", {{"entry", found}});
    const auto fill = [&](std::string_view part) {
        return catalog.fill(key_of(violation.property, part), {{"node", node_name(violation.node, catalog)},
                                                               {"other", node_name(violation.other, catalog)},
                                                               {"term", std::to_string(violation.term)},
                                                               {"index", std::to_string(violation.index)},
                                                               {"next", std::to_string(violation.index + 1)},
                                                               {"expected", expected},
                                                               {"found", found}});
    };
    const bool is_entry_missing = violation.index != 0 && violation.found.term == 0;
    std::string_view second_key = "second";
    if (violation.property == Property::LogMatching) {
        // Either two different entries at the same index, or two different entries before equal ones.
        if (violation.found.term != violation.expected.term) second_key = "second.before";
    } else if (is_entry_missing || was_appended_after_election(violation)) {
        second_key = "second.nothing";
    }
    // The log of the node that first committed the entry may have changed since.
    const bool unknown =
        violation.other == raft::kNobody && catalog.contains(key_of(violation.property, "first.nobody"));
    return {fill(unknown ? "first.nobody" : "first"), fill(second_key)};
}

ContradictionText text_of(const why::WrongAnswer& wrong, const Catalog& catalog) {
    const auto fill = [&](std::string_view key, const history::Answer& answer) {
        return catalog.fill(key, {{"client", std::to_string(answer.client)},
                                  {"op", command_text(answer.command)},
                                  {"result", std::to_string(answer.result)}});
    };
    ContradictionText text;
    if (wrong.earlier) text.first = fill("safety.linearizable.first", *wrong.earlier);
    if (wrong.is_stale_read) {
        text.second = fill("safety.linearizable.second.stale", wrong.answer);
    } else if (wrong.is_proved) {
        text.second = fill("safety.linearizable.second", wrong.answer);
    } else {
        text.second = fill("safety.linearizable.second.by_log", wrong.answer);
    }
    return text;
}

std::string name_of(const why::WrongAnswer& wrong, const Catalog& catalog) {
    return std::string(catalog.get(wrong.is_stale_read ? "safety.stale_read" : "safety.not_linearizable"));
}

std::string text_of(const why::ClientsVerdict& verdict, const Catalog& catalog) {
    if (verdict.answer_count == 0) return std::string(catalog.get("safety.linearizable.no_answers"));
    if (!verdict.first_inconsistent) {
        return catalog.fill("safety.linearizable.holds", {{"count", std::to_string(verdict.answer_count)}});
    }
    const history::Answer& answer = *verdict.first_inconsistent;
    return catalog.fill("safety.linearizable.misfit", {{"time", seconds_text(answer.at)},
                                                       {"client", std::to_string(answer.client)},
                                                       {"op", command_text(answer.command)},
                                                       {"result", std::to_string(answer.result)}});
}

std::string imported_violation_text(const check::Violation& violation, const Catalog& catalog) {
    std::string key = "safety." + std::string(check::id_of(violation)) + ".told";
    if (violation.property == Property::NodeInOrder) key += "." + std::string(check::id_of(violation.disorder));
    if (violation.circumstance == check::Circumstance::RemovedEntry) key = "trace.removed_committed";
    if (violation.circumstance == check::Circumstance::AfterRestart) key = "trace.restarted_in_earlier_term";
    if (violation.circumstance == check::Circumstance::OldTermCommit) key = "trace.commits_old_entry";
    return catalog.fill(key, {{"node", node_name(violation.node, catalog)},
                              {"other", node_name(violation.other, catalog)},
                              {"term", std::to_string(violation.term)},
                              {"index", std::to_string(violation.index)},
                              {"votes", std::to_string(violation.votes)}});
}

} // namespace app
