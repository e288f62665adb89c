#include "app/text/why_not_text.h"

#include <algorithm>
#include <array>
#include <map>

#include "app/text/act_name.h"
#include "app/text/rule_reason_text.h"
#include "app/text/short_text.h"
#include "app/text/unusual_settings_text.h"
#include "raft/core/letters.h"
#include "raft/core/message_fields.h"
#include "raft/sim/commitment.h"
#include "raft/sim/log_of.h"
#include "raft/why/deciding_members.h"
#include "raft/why/failures.h"
#include "raft/why/missing_copy.h"
#include "raft/why/needs_of_reads.h"
#include "raft/why/present_leader.h"
#include "raft/why/retry.h"
#include "raft/why/threats.h"
#include "render/short_words.h"

namespace app {
namespace {

using render::Words;
using why::Need;
using why::Standing;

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
        const std::string place = "{" + name + "}";
        for (std::size_t at = text.find(place); at != std::string::npos; at = text.find(place, at + value.size()))
            text.replace(at, place.size(), value);
    }
    return text;
}

// The running leaders of the highest term. There can be several only if a rule is off.
raft::NodeSet leaders(const sim::World& world) {
    raft::NodeSet all;
    const auto one = sim::current_leader(world);
    for (const sim::Server& server : world.servers) {
        const bool leads = server.up && !server.paused && server.node.role == raft::Role::Leader;
        if (one && leads && server.node.current_term == world.servers[*one].node.current_term) {
            all.insert(server.node.id);
        }
    }
    return all;
}

// "3 of 5 nodes run; a leader needs 3", for each majority that is needed.
std::string running_text(const raft::Configuration& configuration, const sim::World& world, const Words& words) {
    const auto of = [&](raft::NodeSet members, std::string_view deciders) {
        const auto runs = [&](const sim::Server& server) {
            return server.up && !server.paused && members.contains(server.node.id);
        };
        const bool are_all = members.size() == world.node_count() && !configuration.is_joint();
        return words.fill(are_all ? "ask.about_failures" : "ask.about_members",
                          {{"count", std::to_string(std::ranges::count_if(world.servers, runs))},
                           {"majority", std::to_string(raft::majority_of(members.size()))},
                           {"nodes", std::to_string(members.size())},
                           {"deciders", std::string(words.get(deciders))}});
    };
    if (!configuration.is_joint()) return of(configuration.members, "why.members");
    return of(configuration.old_members, "why.old_members") + " · " + of(configuration.members, "why.new_members");
}

// The same for the cluster: while the members change, by the logs of each group of nodes.
std::string running_members_text(const sim::World& world, const Words& words) {
    const std::vector<why::MembersInLogs> all = why::members_in_logs(world);
    if (all.size() < 2) return running_text(why::deciding_members(world), world, words);
    std::string text;
    for (const auto& [configuration, nodes] : all) {
        text += (text.empty() ? "" : "\n") +
                words.fill("ask.about_logs",
                           {{"names", spaced_names(nodes)}, {"text", running_text(configuration, world, words)}});
    }
    return text;
}

struct ClaimValues {
    std::map<std::string, std::string> of;
    std::string about;
};

// Returns the values for the placeholders in the texts of a claim.
struct ValuesOfClaim {
    const sim::World& world;
    const Words& words;

    std::string name(raft::NodeId node) const { return node_name(node, words); }
    ClaimValues of_entry(raft::NodeId node, raft::Index index) const {
        const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
        const bool covered = index <= sim::snapshot_of(world.servers[node]).last_index();
        std::string about =
            words.fill(covered ? "ask.about_covered_entry" : "ask.about_entry",
                       {{"index", std::to_string(index)}, {"term", std::to_string(entry.term)}, {"node", name(node)}});
        if (why::would_append_again(world, node, index)) about += " · " + std::string(words.get("ask.asks_again"));
        std::string op = command_text(entry.command);
        if (entry.command.op == raft::Op::Members) op = words.fill("ask.configuration", {{"members", op}});
        const bool is_blank =
            entry.command == raft::kUntoldEntry.command || entry.command == raft::command_of_letters("–");
        if (is_blank) op = words.fill("ask.entry", {{"index", std::to_string(index)}});
        return {{{"op", std::move(op)}, {"node", name(node)}}, std::move(about)};
    }
    ClaimValues operator()(const why::Committed& claim) const { return of_entry(claim.node, claim.index); }
    ClaimValues operator()(const why::KnowsCommitted& claim) const { return of_entry(claim.node, claim.index); }
    ClaimValues operator()(const why::IsSafe& claim) const {
        ClaimValues values = of_entry(claim.node, claim.index);
        if (!why::is_true(claim, world)) values.about += " · " + std::string(words.get("ask.safe.assumes"));
        return values;
    }
    ClaimValues operator()(const why::HasSteppedDown& claim) const {
        const bool ignores =
            !why::is_true(claim, world) && world.config.options.additions.contains(raft::Rule::DisregardCandidates);
        return {{{"node", name(claim.node)}}, ignores ? std::string(words.get("ask.about_ignoring")) : std::string()};
    }
    ClaimValues operator()(const why::HasVote& claim) const {
        const bool catches_up =
            !why::is_true(claim, world) && !world.config.options.switched_off.contains(raft::Rule::CatchUpBeforeVoting);
        return {{{"node", name(claim.node)}, {"leader", name(*why::present_leader(world))}},
                catches_up ? std::string(words.get("ask.about_joining")) : std::string()};
    }
    ClaimValues operator()(const why::SurvivesFailure&) const {
        std::string members = running_members_text(world, words);
        const auto leader = sim::current_leader(world);
        const auto goes_on = [](const raft::Node& node) { // to hand over, it lets a change wait
            return !node.wanted.empty() && node.handing_over.to == raft::kNobody;
        };
        const bool wanted = leader && goes_on(world.servers[*leader].node);
        const bool changes = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
            return server.up && server.node.configuration_index > world.committed.index &&
                   sim::holds(server.node.log, world.committed);
        });
        if (wanted || changes) members += "\n" + capitalised(std::string(words.get("ask.members_change")));
        return {{{"count", std::to_string(why::failures_survived(world))}}, std::move(members)};
    }
    ClaimValues operator()(const why::Leads& claim) const {
        return {{{"node", name(claim.node)}, {"term", std::to_string(world.servers[claim.node].node.current_term)}},
                {}};
    }
    ClaimValues operator()(const why::HasLeader&) const {
        const auto leader = sim::current_leader(world);
        return {{{"node", name(leader.value_or(raft::kNobody))},
                 {"names", spaced_names(leaders(world))},
                 {"term", std::to_string(leader ? world.servers[*leader].node.current_term : 0)}},
                {}};
    }
    ClaimValues operator()(const why::VotesFor& claim) const {
        const raft::Node& voter = world.servers[claim.node].node;
        const bool did = !why::is_true(claim, world) && !why::is_off(world, raft::Rule::StepDownOnHigherTerm) &&
                         voter.voted_for == claim.candidate &&
                         voter.current_term < world.servers[claim.candidate].node.current_term;
        std::string about = words.fill("ask.about_earlier_vote", {{"node", name(claim.node)},
                                                                  {"peer", name(claim.candidate)},
                                                                  {"term", std::to_string(voter.current_term)}});
        return {{{"node", name(claim.node)},
                 {"peer", name(claim.candidate)},
                 {"term", std::to_string(world.servers[claim.candidate].node.current_term)}},
                did ? std::move(about) : std::string()};
    }
    ClaimValues operator()(const why::HasLeadersLog& claim) const { return {{{"node", name(claim.node)}}, {}}; }
    ClaimValues operator()(const why::IsUpToDate& claim) const {
        const raft::Node& node = world.servers[claim.node].node;
        return {{{"node", name(claim.node)}},
                words.fill("ask.about_value", {{"applied", std::to_string(node.last_applied)},
                                               {"committed", std::to_string(world.committed.index)}})};
    }
    ClaimValues operator()(const why::IsAnswered& claim) const {
        const sim::Client& client = *sim::find_client(world, claim.client);
        std::string about = words.fill("ask.about_request",
                                       {{"op", command_text(client.command)}, {"time", seconds_text(client.since)}});
        if (why::found_no_lease(world, client)) {
            const bool given_up = world.servers[client.target].node.reads.lease_over;
            about += " · " + std::string(words.get(given_up ? "ask.lease_given_up" : "ask.no_lease"));
        }
        return {{{"client", std::to_string(claim.client)}, {"result", std::to_string(client.result)}},
                std::move(about)};
    }
    ClaimValues operator()(const why::Arrives& claim) const {
        const sim::InFlight& one = *world.network.find(claim.message);
        const auto end = [&](raft::NodeId node) {
            return node == raft::kClientSide ? client_name(raft::client_of(one.message), words) : name(node);
        };
        return {{{"type", std::string(raft::name_of(one.message.body))},
                 {"node", end(one.message.from)},
                 {"peer", end(one.message.to)}},
                words.fill("ask.about_message", {{"time", seconds_text(one.sent)}})};
    }
};

std::string ask_key(const why::Claim& claim, std::string_view how) {
    return "ask." + std::string(why::name_of(claim)) + "." + std::string(how);
}

std::string_view question_form(const why::Claim& claim, const sim::World& world) {
    // A node cannot know that an entry is committed that is not.
    const auto* known = std::get_if<why::KnowsCommitted>(&claim);
    const bool not_yet =
        known != nullptr && sim::Commitments(world).of(known->node, known->index) == sim::Commitment::No;
    if (not_yet) return "why_not_yet";
    const auto* committed = std::get_if<why::Committed>(&claim);
    if (committed == nullptr) return "why_not";
    const raft::Term term = sim::log_of(world.servers[committed->node]).term_at(committed->index);
    const bool unnoticed = world.config.options.switched_off.empty() && !world.config.told &&
                           why::is_committed_unnoticed(world, {committed->index, term});
    return unnoticed ? "why_not_known" : "why_not";
}

// Which sentence says that the claim is true.
std::string_view form_of_truth(const why::Claim& claim, const sim::World& world) {
    const auto is_over = [&](raft::NodeId leader) { return why::later_term(world, leader) != 0; };
    // Without all rules, a node may take an entry to be committed that can still be lost.
    const bool about_commitment =
        std::holds_alternative<why::Committed>(claim) || std::holds_alternative<why::KnowsCommitted>(claim);
    if (about_commitment && !world.config.options.switched_off.empty()) return "so_without_rules";
    if (const auto* leads = std::get_if<why::Leads>(&claim)) {
        return is_over(leads->node) ? "so_over" : world.servers[leads->node].paused ? "so_paused" : "so";
    }
    if (std::holds_alternative<why::HasLeader>(claim)) {
        return leaders(world).size() > 1 ? "so_several" : is_over(*sim::current_leader(world)) ? "so_over" : "so";
    }
    if (const auto* value = std::get_if<why::IsUpToDate>(&claim)) {
        if (world.servers[value->node].node.last_applied < world.committed.index) return "so_equal";
        return world.config.options.switched_off.empty() ? "so" : "so_without_rules";
    }
    if (const auto* votes = std::get_if<why::VotesFor>(&claim)) {
        const sim::Server& voter = world.servers[votes->node];
        if (voter.node.current_term < world.servers[votes->candidate].node.current_term) return "so_behind";
        const bool writes =
            voter.node.voted_for == votes->candidate && voter.node.options.slow_disk &&
            !(voter.disk.voted_for == votes->candidate && voter.disk.current_term == voter.node.current_term);
        return writes ? "so_writing" : "so";
    }
    return "so";
}

// What was changed to produce this future; empty if nothing was changed.
std::string change_text(const why::Finding& finding, const sim::Line& line, int nodes, const Words& words) {
    using Kind = why::Finding::Kind;
    if (finding.kind == Kind::Without) return name_of_user_action(line, finding.variation.keep, nodes, words);
    if (finding.kind == Kind::Later) {
        const std::vector<sim::TimedInput> inputs = why::inputs_of(finding.variation, line);
        const sim::Line tried(inputs);
        return name_of_user_action(tried, tried.count_until(finding.act_at) - finding.act.size(), nodes, words);
    }
    // The inputs of a remedy may not form one action, so name each of them.
    std::string text;
    for (const sim::Input& input : finding.act) {
        const std::array one{sim::TimedInput{finding.act_at, input}};
        text += (text.empty() ? std::string() : std::string(words.get("act.comma"))) +
                name_of_user_action(sim::Line(one), 0, nodes, words);
    }
    return text;
}

// Adds what is wrong with the timing if no leader can last with it, whatever else is missing.
void add_doubts(const sim::World& world, const Words& words, std::string& about) {
    for (const sim::TimingDoubt& doubt : doubts_in(world, world.config.timing)) {
        const bool decides =
            doubt.kind == sim::TimingDoubtKind::NobodyIsElected || doubt.kind == sim::TimingDoubtKind::HeartbeatsLate;
        if (decides) about += (about.empty() ? "" : " · ") + doubt_text(doubt, words);
    }
}

} // namespace

std::string question_text(const why::Claim& claim, const sim::World& world, const Words& words) {
    const ClaimValues values = std::visit(ValuesOfClaim{world, words}, claim);
    return fill(std::string(words.get(ask_key(claim, question_form(claim, world)))), values.of);
}

Answer answer_to(const why::Claim& claim, const sim::World& world, const std::optional<why::Outlook>& outlook,
                 const Words& words) {
    const ClaimValues values = std::visit(ValuesOfClaim{world, words}, claim);
    Answer answer{.so = why::is_true(claim, world)};
    answer.title =
        answer.so ? capitalised(fill(std::string(words.get(ask_key(claim, form_of_truth(claim, world)))), values.of))
                  : question_text(claim, world, words);
    answer.about = values.about;
    if (answer.so) return answer;
    std::string off;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!world.config.options.switched_off.contains(rule.rule)) continue;
        off += (off.empty() ? "" : " · ") + std::string(words.get(rule_key(rule.rule)));
    }
    if (!off.empty()) {
        answer.about += (answer.about.empty() ? "" : " · ") + words.fill("ask.rules_off", {{"rules", off}});
    }
    if (world.config.pace == sim::Pace::ByHand) {
        answer.about += (answer.about.empty() ? "" : " · ") + std::string(words.get("ask.by_hand"));
    }
    std::vector<why::Condition> conditions = why::conditions_of(claim, world);
    if (outlook) why::settle(conditions, *outlook);
    const bool tells_doubts =
        std::ranges::find(conditions, Need::ComesByItself, &why::Condition::need) != conditions.end();
    if (outlook && !outlook->reached && !tells_doubts) add_doubts(world, words, answer.about);
    const auto is_met = [](const why::Condition& one) { return one.standing == Standing::Met; };
    if (world.config.told && std::ranges::all_of(conditions, is_met)) {
        answer.about += (answer.about.empty() ? "" : " · ") + std::string(words.get("ask.told_all_met"));
    }
    for (const why::Condition& condition : conditions) {
        ConditionText said = text_of(condition, world, words);
        if (std::ranges::count(answer.conditions, said.title, &ConditionText::title) > 0) continue;
        answer.conditions.push_back(std::move(said));
        if (condition.needed == 0 || answer.needed != 0) continue;
        answer.have = condition.have;
        answer.needed = condition.needed;
        answer.members = condition.members.empty() ? raft::NodeSet::first(world.node_count()) : condition.members;
        answer.majority = condition.of == raft::Quorum::Of::Members
                              ? std::string(words.get("why.majority"))
                              : words.fill("why.majority_of", {{"deciders", words.get(deciders_key(condition.of))}});
    }
    return answer;
}

FindingText finding_text(const why::Finding& finding, const why::Claim& claim, const sim::Line& line, int nodes,
                         const Words& words) {
    const std::string own = ask_key(claim, finding.gone ? "gone" : "not_within"); // if the question has its own
    const std::string never =
        words.fill(words.contains(own) ? own : "tried.not_within", {{"time", seconds_text(why::kTried, 0)}});
    std::string outcome = finding.by_now ? std::string(words.get(ask_key(claim, "by_now")))
                          : finding.reached
                              ? words.fill(ask_key(claim, "then"), {{"time", seconds_text(*finding.reached)}})
                              : never;
    if (finding.over) outcome += words.get("ask.leader.over");
    if (finding.leader != raft::kNobody) {
        outcome += words.fill("ask.accepted.of_other", {{"node", node_name(finding.leader, words)}});
    }
    const std::string_view key = key_of(finding.kind);
    FindingText text{.title = capitalised(words.fill(key, {{"act", change_text(finding, line, nodes, words)},
                                                           {"at", seconds_text(finding.act_at)},
                                                           {"outcome", outcome}}))};
    if (finding.edge) text.detail = words.fill(std::string(key) + ".edge", {{"outcome", never}});
    return text;
}

} // namespace app
