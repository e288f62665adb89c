#include "app/text/why_not_text.h"

#include <algorithm>
#include <array>
#include <map>

#include "app/text/input_group_text.h"
#include "app/text/rule_reason_text.h"
#include "app/text/short_text.h"
#include "app/text/unusual_settings_text.h"
#include "raft/core/foreign_command.h"
#include "raft/core/message.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/deciding_members.h"
#include "raft/why/answers/failures.h"
#include "raft/why/answers/missing_copy.h"
#include "raft/why/answers/needs_of_reads.h"
#include "raft/why/answers/present_leader.h"
#include "raft/why/answers/retry.h"
#include "raft/why/answers/threats.h"
#include "render/format.h"

namespace app {
namespace {

using render::Catalog;
using why::Need;
using why::Status;

std::string_view key_of(why::Finding::Kind kind) {
    switch (kind) {
        case why::Finding::Kind::ByItself: return "tried.by_itself";
        case why::Finding::Kind::Now: return "tried.now";
        case why::Finding::Kind::Without: return "tried.without";
        case why::Finding::Kind::InTime: return "tried.in_time";
        case why::Finding::Kind::Later: return "tried.later";
    }
    return {};
}

std::string fill(std::string text, const std::map<std::string, std::string>& values) {
    for (const auto& [name, value] : values) {
        const std::string placeholder = "{" + name + "}";
        for (std::size_t at = text.find(placeholder); at != std::string::npos;
             at = text.find(placeholder, at + value.size()))
            text.replace(at, placeholder.size(), value);
    }
    return text;
}

// Returns the running leaders of the highest term. There can be several only if a rule is disabled.
raft::NodeSet highest_term_leaders(const sim::World& world) {
    raft::NodeSet all;
    const auto leader = sim::current_leader(world);
    for (const sim::Server& server : world.servers) {
        const bool leads = server.up && !server.paused && server.node.role == raft::Role::Leader;
        if (leader && leads && server.node.current_term == world.servers[*leader].node.current_term) {
            all.insert(server.node.id);
        }
    }
    return all;
}

// Returns "3 of 5 nodes run; a leader needs 3" for each majority that is needed.
std::string running_count_text(const raft::Configuration& configuration, const sim::World& world,
                               const Catalog& catalog) {
    const auto majority_text = [&](raft::NodeSet members, std::string_view group_key) {
        const auto is_running = [&](const sim::Server& server) {
            return server.up && !server.paused && members.contains(server.node.id);
        };
        const bool covers_all_nodes = members.size() == world.node_count() && !configuration.is_joint();
        return catalog.fill(covers_all_nodes ? "ask.about_failures" : "ask.about_members",
                            {{"count", std::to_string(std::ranges::count_if(world.servers, is_running))},
                             {"majority", std::to_string(raft::majority_of(members.size()))},
                             {"nodes", std::to_string(members.size())},
                             {"deciders", std::string(catalog.get(group_key))}});
    };
    if (!configuration.is_joint()) return majority_text(configuration.members, "why.members");
    return majority_text(configuration.old_members, "why.old_members") + " · " +
           majority_text(configuration.members, "why.new_members");
}

// Like running_count_text, for the whole cluster. During a membership change there is one line for each configuration
// in the nodes' logs.
std::string running_members_text(const sim::World& world, const Catalog& catalog) {
    const std::vector<why::MembersInLogs> all = why::members_in_logs(world);
    if (all.size() < 2) return running_count_text(why::deciding_members(world), world, catalog);
    std::string text;
    for (const auto& [configuration, nodes] : all) {
        text += (text.empty() ? "" : "\n") +
                catalog.fill("ask.about_logs", {{"names", spaced_names(nodes)},
                                                {"text", running_count_text(configuration, world, catalog)}});
    }
    return text;
}

struct ClaimValues {
    std::map<std::string, std::string> placeholders;
    std::string details;
};

// Returns the values for the placeholders in the texts of a claim.
struct ValuesOfClaim {
    const sim::World& world;
    const Catalog& catalog;

    std::string name(raft::NodeId node) const { return node_name(node, catalog); }
    ClaimValues entry_values(raft::NodeId node, raft::Index index) const {
        const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
        const bool covered = index <= sim::snapshot_of(world.servers[node]).last_index();
        std::string details = catalog.fill(
            covered ? "ask.about_covered_entry" : "ask.about_entry",
            {{"index", std::to_string(index)}, {"term", std::to_string(entry.term)}, {"node", name(node)}});
        if (why::would_append_again(world, node, index)) details += " · " + std::string(catalog.get("ask.asks_again"));
        std::string op = command_text(entry.command);
        if (entry.command.op == raft::Op::Members) op = catalog.fill("ask.configuration", {{"members", op}});
        const bool is_blank =
            entry.command == raft::kUnknownEntry.command || entry.command == raft::make_foreign_command("–");
        if (is_blank) op = catalog.fill("ask.entry", {{"index", std::to_string(index)}});
        return {{{"op", std::move(op)}, {"node", name(node)}}, std::move(details)};
    }
    ClaimValues operator()(const why::Committed& claim) const { return entry_values(claim.node, claim.index); }
    ClaimValues operator()(const why::KnowsCommitted& claim) const { return entry_values(claim.node, claim.index); }
    ClaimValues operator()(const why::IsSafe& claim) const {
        ClaimValues values = entry_values(claim.node, claim.index);
        if (!why::is_true(claim, world)) values.details += " · " + std::string(catalog.get("ask.safe.assumes"));
        return values;
    }
    ClaimValues operator()(const why::HasSteppedDown& claim) const {
        const bool disregards_candidates =
            !why::is_true(claim, world) && world.config.options.extensions.contains(raft::Rule::DisregardCandidates);
        return {{{"node", name(claim.node)}},
                disregards_candidates ? std::string(catalog.get("ask.about_ignoring")) : std::string()};
    }
    ClaimValues operator()(const why::HasVote& claim) const {
        const bool must_catch_up = !why::is_true(claim, world) &&
                                   !world.config.options.disabled_rules.contains(raft::Rule::CatchUpBeforeVoting);
        return {{{"node", name(claim.node)}, {"leader", name(*why::present_leader(world))}},
                must_catch_up ? std::string(catalog.get("ask.about_joining")) : std::string()};
    }
    ClaimValues operator()(const why::SurvivesFailure&) const {
        std::string details = running_members_text(world, catalog);
        const auto leader = sim::current_leader(world);
        const auto is_changing_members = [](const raft::Node& node) { // A leadership transfer postpones the change.
            return !node.target_members.empty() && node.transfer.transferee == raft::kNobody;
        };
        const bool change_pending = leader && is_changing_members(world.servers[*leader].node);
        const bool has_uncommitted_configuration = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
            return server.up && server.node.configuration_index > world.committed.index &&
                   sim::contains_entry(server.node.log, world.committed);
        });
        if (change_pending || has_uncommitted_configuration)
            details += "\n" + capitalized(std::string(catalog.get("ask.members_change")));
        return {{{"count", std::to_string(why::failures_survived(world))}}, std::move(details)};
    }
    ClaimValues operator()(const why::Leads& claim) const {
        return {{{"node", name(claim.node)}, {"term", std::to_string(world.servers[claim.node].node.current_term)}},
                {}};
    }
    ClaimValues operator()(const why::HasLeader&) const {
        const auto leader = sim::current_leader(world);
        return {{{"node", name(leader.value_or(raft::kNobody))},
                 {"names", spaced_names(highest_term_leaders(world))},
                 {"term", std::to_string(leader ? world.servers[*leader].node.current_term : 0)}},
                {}};
    }
    ClaimValues operator()(const why::VotesFor& claim) const {
        const raft::Node& voter = world.servers[claim.node].node;
        const bool voted_in_earlier_term =
            !why::is_true(claim, world) && !why::is_off(world, raft::Rule::StepDownOnHigherTerm) &&
            voter.voted_for == claim.candidate && voter.current_term < world.servers[claim.candidate].node.current_term;
        std::string details = catalog.fill("ask.about_earlier_vote", {{"node", name(claim.node)},
                                                                      {"peer", name(claim.candidate)},
                                                                      {"term", std::to_string(voter.current_term)}});
        const raft::Node& candidate = world.servers[claim.candidate].node;
        const raft::Term term = (sim::Capabilities(world).knows_state(candidate.id) ? candidate : voter).current_term;
        return {{{"node", name(claim.node)}, {"peer", name(claim.candidate)}, {"term", std::to_string(term)}},
                voted_in_earlier_term ? std::move(details) : std::string()};
    }
    ClaimValues operator()(const why::HasLeadersLog& claim) const { return {{{"node", name(claim.node)}}, {}}; }
    ClaimValues operator()(const why::IsUpToDate& claim) const {
        const raft::Node& node = world.servers[claim.node].node;
        return {{{"node", name(claim.node)}},
                catalog.fill("ask.about_value", {{"applied", std::to_string(node.last_applied)},
                                                 {"committed", std::to_string(world.committed.index)}})};
    }
    ClaimValues operator()(const why::IsAnswered& claim) const {
        const sim::Client& client = *sim::find_client(world, claim.client);
        std::string details = catalog.fill(
            "ask.about_request", {{"op", command_text(client.command)}, {"time", seconds_text(client.since)}});
        if (why::found_no_lease(world, client)) {
            const bool lease_revoked = world.servers[client.target].node.reads.lease_revoked;
            details += " · " + std::string(catalog.get(lease_revoked ? "ask.lease_given_up" : "ask.no_lease"));
        }
        return {{{"client", std::to_string(claim.client)}, {"result", std::to_string(client.result)}},
                std::move(details)};
    }
    ClaimValues operator()(const why::Arrives& claim) const {
        const sim::InFlight& in_flight = *world.network.find(claim.message);
        const auto endpoint_name = [&](raft::NodeId node) {
            return node == raft::kClientSide ? client_name(raft::client_of(in_flight.message), catalog) : name(node);
        };
        return {{{"type", std::string(raft::name_of(in_flight.message.body))},
                 {"node", endpoint_name(in_flight.message.from)},
                 {"peer", endpoint_name(in_flight.message.to)}},
                catalog.fill("ask.about_message", {{"time", seconds_text(in_flight.sent)}})};
    }
};

std::string claim_key(const why::Claim& claim, std::string_view suffix) {
    return "ask." + std::string(why::name_of(claim)) + "." + std::string(suffix);
}

std::string_view question_suffix(const why::Claim& claim, const sim::World& world) {
    // A node cannot know that an uncommitted entry is committed.
    const auto* knows_committed = std::get_if<why::KnowsCommitted>(&claim);
    const bool not_yet = knows_committed != nullptr &&
                         sim::Commitments(world).status_of(knows_committed->node, knows_committed->index) ==
                             sim::Commitment::NotCommitted;
    if (not_yet) return "why_not_yet";
    const auto* committed = std::get_if<why::Committed>(&claim);
    if (committed == nullptr) return "why_not";
    const raft::Term term = sim::log_of(world.servers[committed->node]).term_at(committed->index);
    const bool unnoticed = world.config.options.disabled_rules.empty() && sim::Capabilities(world).trusts_nodes() &&
                           why::is_committed_unnoticed(world, {committed->index, term});
    return unnoticed ? "why_not_known" : "why_not";
}

// Returns the key suffix of the sentence that states that the claim is true.
std::string_view statement_suffix(const why::Claim& claim, const sim::World& world) {
    const auto is_deposed = [&](raft::NodeId leader) { return why::later_term(world, leader) != 0; };
    // With a rule disabled, a node may consider an entry committed that can still be lost.
    const bool about_commitment =
        std::holds_alternative<why::Committed>(claim) || std::holds_alternative<why::KnowsCommitted>(claim);
    if (about_commitment && !world.config.options.disabled_rules.empty()) return "so_without_rules";
    if (const auto* leads = std::get_if<why::Leads>(&claim)) {
        return is_deposed(leads->node) ? "so_over" : world.servers[leads->node].paused ? "so_paused" : "so";
    }
    if (std::holds_alternative<why::HasLeader>(claim)) {
        return highest_term_leaders(world).size() > 1    ? "so_several"
               : is_deposed(*sim::current_leader(world)) ? "so_over"
                                                         : "so";
    }
    if (const auto* up_to_date = std::get_if<why::IsUpToDate>(&claim)) {
        if (world.servers[up_to_date->node].node.last_applied < world.committed.index) return "so_equal";
        return world.config.options.disabled_rules.empty() ? "so" : "so_without_rules";
    }
    if (const auto* votes = std::get_if<why::VotesFor>(&claim)) {
        const sim::Server& voter = world.servers[votes->node];
        if (voter.node.current_term < world.servers[votes->candidate].node.current_term) return "so_behind";
        const bool is_writing_vote =
            voter.node.voted_for == votes->candidate && voter.node.options.slow_disk &&
            !(voter.disk.voted_for == votes->candidate && voter.disk.current_term == voter.node.current_term);
        return is_writing_vote ? "so_writing" : "so";
    }
    return "so";
}

// Describes what was changed in this alternative. Empty if nothing was.
std::string change_text(const why::Finding& finding, const sim::InputSequence& sequence, int nodes,
                        const Catalog& catalog) {
    using Kind = why::Finding::Kind;
    if (finding.kind == Kind::Without) return input_group_name(sequence, finding.variation.keep, nodes, catalog);
    if (finding.kind == Kind::Later) {
        const std::vector<sim::TimedInput> inputs = why::inputs_of(finding.variation, sequence);
        const sim::InputSequence varied(inputs);
        return input_group_name(varied, varied.count_until(finding.inputs_at) - finding.inputs.size(), nodes, catalog);
    }
    // The inputs of a remedy may not form one input group, so name each of them.
    std::string text;
    for (const sim::Input& input : finding.inputs) {
        const std::array single{sim::TimedInput{finding.inputs_at, input}};
        text += (text.empty() ? std::string() : std::string(catalog.get("act.comma"))) +
                input_group_name(sim::InputSequence(single), 0, nodes, catalog);
    }
    return text;
}

// Adds a warning if no leader can last with this timing, whatever else is missing.
void add_timing_warnings(const sim::World& world, const Catalog& catalog, std::string& details) {
    for (const sim::TimingWarning& warning : timing_warnings(world, world.config.timing)) {
        const bool prevents_stable_leader = warning.kind == sim::TimingWarningKind::NobodyIsElected ||
                                            warning.kind == sim::TimingWarningKind::HeartbeatsLate;
        if (prevents_stable_leader) details += (details.empty() ? "" : " · ") + timing_warning_text(warning, catalog);
    }
}

} // namespace

std::string question_text(const why::Claim& claim, const sim::World& world, const Catalog& catalog) {
    const ClaimValues values = std::visit(ValuesOfClaim{world, catalog}, claim);
    return fill(std::string(catalog.get(claim_key(claim, question_suffix(claim, world)))), values.placeholders);
}

Answer answer_to(const why::Claim& claim, const sim::World& world, const std::optional<why::Outlook>& outlook,
                 const Catalog& catalog) {
    const ClaimValues values = std::visit(ValuesOfClaim{world, catalog}, claim);
    Answer answer{.is_true = why::is_true(claim, world)};
    answer.title = answer.is_true
                       ? capitalized(fill(std::string(catalog.get(claim_key(claim, statement_suffix(claim, world)))),
                                          values.placeholders))
                       : question_text(claim, world, catalog);
    answer.details = values.details;
    if (answer.is_true) return answer;
    std::string disabled;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!world.config.options.disabled_rules.contains(rule.rule)) continue;
        disabled += (disabled.empty() ? "" : " · ") + std::string(catalog.get(rule_key(rule.rule)));
    }
    if (!disabled.empty()) {
        answer.details += (answer.details.empty() ? "" : " · ") + catalog.fill("ask.rules_off", {{"rules", disabled}});
    }
    if (world.config.time_mode == sim::TimeMode::Manual) {
        answer.details += (answer.details.empty() ? "" : " · ") + std::string(catalog.get("ask.by_hand"));
    }
    std::vector<why::Condition> conditions = why::conditions_of(claim, world);
    if (outlook) why::settle(conditions, *outlook);
    const bool already_warns =
        std::ranges::find(conditions, Need::ComesByItself, &why::Condition::need) != conditions.end();
    if (outlook && !outlook->reached && !already_warns) add_timing_warnings(world, catalog, answer.details);
    const auto is_met = [](const why::Condition& condition) { return condition.status == Status::Met; };
    if (!sim::Capabilities(world).knows_all_events() && std::ranges::all_of(conditions, is_met)) {
        answer.details += (answer.details.empty() ? "" : " · ") + std::string(catalog.get("ask.told_all_met"));
    }
    for (const why::Condition& condition : conditions) {
        ConditionText condition_text = text_of(condition, world, catalog);
        if (std::ranges::count(answer.conditions, condition_text.title, &ConditionText::title) > 0) continue;
        answer.conditions.push_back(std::move(condition_text));
        if (condition.needed == 0 || answer.needed != 0) continue;
        answer.satisfying_nodes = condition.have;
        answer.needed = condition.needed;
        answer.members = condition.members.empty() ? raft::NodeSet::first(world.node_count()) : condition.members;
        answer.majority_name =
            condition.of == raft::Quorum::Group::Members
                ? std::string(catalog.get("why.majority"))
                : catalog.fill("why.majority_of", {{"deciders", catalog.get(quorum_group_key(condition.of))}});
    }
    return answer;
}

FindingText finding_text(const why::Finding& finding, const why::Claim& claim, const sim::InputSequence& sequence,
                         int nodes, const Catalog& catalog) {
    // A claim may have its own text for this outcome.
    const std::string specific_key = claim_key(claim, finding.entry_lost ? "gone" : "not_within");
    const std::string never_text = catalog.fill(catalog.contains(specific_key) ? specific_key : "tried.not_within",
                                                {{"time", seconds_text(why::kTrialDuration, 0)}});
    std::string outcome = finding.by_now ? std::string(catalog.get(claim_key(claim, "by_now")))
                          : finding.reached
                              ? catalog.fill(claim_key(claim, "then"), {{"time", seconds_text(*finding.reached)}})
                              : never_text;
    if (finding.term_ended) outcome += catalog.get("ask.leader.over");
    if (finding.leader != raft::kNobody) {
        outcome += catalog.fill("ask.accepted.of_other", {{"node", node_name(finding.leader, catalog)}});
    }
    const std::string_view key = key_of(finding.kind);
    FindingText text{.title = capitalized(catalog.fill(key, {{"act", change_text(finding, sequence, nodes, catalog)},
                                                             {"at", seconds_text(finding.inputs_at)},
                                                             {"outcome", outcome}}))};
    if (finding.is_boundary) text.detail = catalog.fill(std::string(key) + ".edge", {{"outcome", never_text}});
    return text;
}

} // namespace app
