#include "app/play/text/why_not_text.h"

#include <algorithm>
#include <array>
#include <span>

#include "app/framework/text/short_text.h"
#include "app/play/text/input_group_text.h"
#include "app/play/text/unusual_settings_text.h"
#include "raft/core/foreign_command.h"
#include "raft/core/join.h"
#include "raft/core/message.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/safety/failures.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/safety/unnoticed_commit.h"
#include "raft/why/safety/voters.h"

namespace app {
namespace {

using StatementKind = why::Statement::Kind;
using render::Catalog;

// The values of the placeholders in the texts of a claim.
struct QuestionSubject {
    std::string node = {};
    std::string peer = {};
    std::string item = {}; // an entry's command, a message's type or a client's number
    std::string number = {};
};

// A visitor that returns the QuestionSubject of each kind of claim.
struct SubjectOf {
    const sim::World& world;
    const Catalog& catalog;

    std::string name(raft::NodeId node) const { return node_name(node, catalog); }
    std::string term_of(raft::NodeId node) const { return std::to_string(world.servers[node].node.current_term); }

    QuestionSubject entry(raft::NodeId node, raft::Index index) const {
        const raft::Command& command = sim::log_of(world.servers[node]).at(index).command;
        std::string item = command_text(command, catalog.names());
        if (command.op == raft::Op::Members) item = catalog.fill("ask.configuration", {{"members", item}});
        const bool is_blank = command == raft::kUnknownEntry.command || command == raft::kOmittedCommand ||
                              command == raft::make_foreign_command("–");
        if (is_blank) item = catalog.fill("ask.entry", {{"index", std::to_string(index)}});
        return {.node = name(node), .item = std::move(item)};
    }

    QuestionSubject operator()(const auto& claim) const {
        if constexpr (requires { claim.index; }) {
            return entry(claim.node, claim.index);
        } else {
            return {.node = name(claim.node), .number = term_of(claim.node)};
        }
    }
    QuestionSubject operator()(const why::SurvivesFailure&) const {
        return {.number = std::to_string(why::failures_survived(world))};
    }
    QuestionSubject operator()(const why::HasLeader&) const {
        const auto leader = sim::current_leader(world);
        return leader ? (*this)(why::Leads{*leader}) : QuestionSubject{};
    }
    QuestionSubject operator()(const why::VotesFor& claim) const {
        return {.node = name(claim.node), .peer = name(claim.candidate)};
    }
    QuestionSubject operator()(const why::IsAnswered& claim) const {
        return {.item = std::to_string(claim.client),
                .number = std::to_string(sim::find_client(world, claim.client)->result)};
    }
    QuestionSubject operator()(const why::Arrives& claim) const {
        const raft::Message& message = world.network.find(claim.message)->message;
        const auto end_name = [&](raft::NodeId node) {
            return node == raft::kClientSide ? client_name(raft::client_of(message), catalog) : name(node);
        };
        return {
            .node = end_name(message.from), .peer = end_name(message.to), .item = std::string(name_of(message.body))};
    }
};

// Fills in the catalog text "ask.<claim>.<suffix>".
// `time` and `leader` describe the moment at which the claim becomes true.
std::string claim_text(const why::Claim& claim, std::string_view suffix, const sim::World& world,
                       const Catalog& catalog, const std::string& time = {}, raft::NodeId leader = raft::kNobody) {
    const QuestionSubject subject = std::visit(SubjectOf{world, catalog}, claim);
    return catalog.fill("ask." + std::string(why::name_of(claim)) + "." + std::string(suffix),
                        {{"node", subject.node},
                         {"peer", subject.peer},
                         {"item", subject.item},
                         {"number", subject.number},
                         {"time", time},
                         {"leader", node_name(leader, catalog)}});
}

// Returns the key suffix of the question that asks why the claim is not true.
std::string_view question_suffix(const why::Claim& claim, const sim::World& world) {
    // A node cannot know that an uncommitted entry is committed.
    if (const auto* knows = std::get_if<why::KnowsCommitted>(&claim))
        return why::is_true(why::Committed{knows->node, knows->index}, world) ? "why_not" : "why_not_yet";
    const auto* committed = std::get_if<why::Committed>(&claim);
    if (committed == nullptr) return "why_not";
    const raft::Term term = sim::log_of(world.servers[committed->node]).term_at(committed->index);
    const bool unnoticed = world.config.options.is_correct_raft() && sim::Capabilities(world).trusts_nodes() &&
                           why::is_committed_unnoticed(world, {committed->index, term});
    return unnoticed ? "why_not_known" : "why_not";
}

// Returns the key suffix of the sentence that states that the claim is true.
std::string_view statement_suffix(const why::Claim& claim, const sim::World& world) {
    // With a rule disabled, a node may consider an entry committed that can still be lost.
    const bool about_commitment =
        std::holds_alternative<why::Committed>(claim) || std::holds_alternative<why::KnowsCommitted>(claim);
    if (about_commitment && !world.config.options.is_correct_raft()) return "so_without_rules";
    if (const auto* leads = std::get_if<why::Leads>(&claim))
        return why::later_term(world, leads->node) != 0 ? "so_over" : "so";
    if (std::holds_alternative<why::HasLeader>(claim))
        return statement_suffix(why::Leads{*sim::current_leader(world)}, world);
    const auto* up_to_date = std::get_if<why::IsUpToDate>(&claim);
    const bool is_behind =
        up_to_date != nullptr && world.servers[up_to_date->node].node.last_applied < world.committed.index;
    return is_behind ? "so_equal" : "so";
}

// If a true claim about a leader rests on another node's word, returns that node. Otherwise returns kNobody.
raft::NodeId reporter_of(const why::Claim& claim, const sim::World& world) {
    if (const auto* leads = std::get_if<why::Leads>(&claim)) return sim::Capabilities(world).reporter_of(leads->node);
    if (!std::holds_alternative<why::HasLeader>(claim)) return raft::kNobody;
    return sim::Capabilities(world).reporter_of(*sim::current_leader(world));
}

// Says which entry is meant, since several may hold the same command, or what the answer assumes.
std::string details_of(const why::Claim& claim, const sim::World& world, const Catalog& catalog) {
    if (std::holds_alternative<why::SurvivesFailure>(claim)) {
        const raft::Configuration configuration = why::deciding_members(world);
        raft::NodeSet running;
        for (const sim::Server& server : world.servers) {
            if (why::is_running(server)) running.insert(server.node.id);
        }
        const raft::Quorum quorum = configuration.quorum(running);
        return catalog.fill("ask.about_members", {{"count", std::to_string(quorum.agreeing)},
                                                  {"size", std::to_string(quorum.members)},
                                                  {"group", catalog.get(quorum_group_key(quorum.group))},
                                                  {"needed", std::to_string(quorum.needed)}});
    }
    const auto about_entry = [&](const auto& about) -> std::string {
        if constexpr (requires { about.index; }) {
            const raft::Term term = sim::log_of(world.servers[about.node]).term_at(about.index);
            return catalog.fill("ask.about_entry",
                                {{"index", std::to_string(about.index)}, {"term", std::to_string(term)}});
        }
        return {};
    };
    const std::string entry = std::visit(about_entry, claim);
    return std::holds_alternative<why::IsSafe>(claim) ? catalog.fill("ask.safe.assumes", {{"entry", entry}}) : entry;
}

// Describes what was changed in this alternative.
std::string change_text(const why::Finding& finding, const sim::InputSequence& sequence, int nodes,
                        const Catalog& catalog) {
    if (finding.kind == why::Finding::Kind::Without)
        return input_group_name(sequence, finding.variation.keep, nodes, catalog);
    if (finding.kind == why::Finding::Kind::Later) {
        const std::vector<sim::TimedInput> inputs = why::inputs_of(finding.variation, sequence);
        const sim::InputSequence varied(inputs);
        return input_group_name(varied, varied.count_until(finding.inputs_at) - finding.inputs.size(), nodes, catalog);
    }
    // The inputs of a remedy may not form one input group, so name each of them.
    return raft::join(finding.inputs, catalog.get("act.comma"), [&](const sim::Input& input) {
        const std::array single{sim::TimedInput{finding.inputs_at, input}};
        return input_group_name(sim::InputSequence(single), 0, nodes, catalog);
    });
}

// Returns a warning about the timing that may explain why the claim does not become true.
std::optional<sim::TimingWarning> timing_obstacle(std::span<const why::Statement> reasons, const sim::World& world) {
    using enum sim::TimingWarningKind;
    const bool loses_election = std::ranges::any_of(reasons, [](const why::Statement& reason) {
        return reason.kind == StatementKind::Votes || reason.kind == StatementKind::PreVotes;
    });
    const auto has = [&](StatementKind kind) { return std::ranges::count(reasons, kind, &why::Statement::kind) > 0; };
    const sim::TimingWarningKind late_messages = loses_election ? VotesMayBeLate : HeartbeatsLate;
    for (const sim::TimingWarning& warning : timing_warnings(world, world.config.timing)) {
        if (warning.kind == VotesMayBeLate && has(StatementKind::SlowVotes)) continue; // it would say the same
        if (warning.kind == NobodyIsElected || warning.kind == late_messages) return warning;
        if (has(StatementKind::SplitVote) && warning.kind == TimeoutsTooClose) return warning;
    }
    return std::nullopt;
}

// Returns at most `max_count` sentences. It first drops the minor reasons, which only lead up to others, and then cuts
// off the end of the list. The start of a future election is not minor: it marks what follows as a forecast.
std::vector<ReasonText> shortened_reasons(std::vector<why::Statement> reasons, std::size_t max_count,
                                          const sim::World& world, const Catalog& catalog) {
    std::vector<ReasonText> texts = reason_texts(reasons, world, catalog);
    for (const StatementKind minor : {StatementKind::NoLeader, StatementKind::NobodyHeard, StatementKind::NotCommitted,
                                      StatementKind::LeaderUnaware, StatementKind::Stores}) {
        if (texts.size() <= max_count) break;
        if (std::erase_if(reasons, [&](const why::Statement& reason) { return reason.kind == minor; }) > 0)
            texts = reason_texts(reasons, world, catalog);
    }
    // A count of future votes must not be the last line that fits, because the next one says why they are missing.
    const auto count = std::ranges::find_if(
        reasons, [](const why::Statement& reason) { return reason.kind == StatementKind::Votes && reason.is_final; });
    if (texts.size() > max_count && count != reasons.end() &&
        reason_texts({reasons.begin(), count + 1}, world, catalog).size() == max_count) {
        reasons.erase(count);
        texts = reason_texts(reasons, world, catalog);
    }
    texts.resize(std::min(texts.size(), max_count));
    return texts;
}

// Returns whether the reason says that these nodes refuse a vote by a rule of Figure 2.
bool is_refusal_of_vote(const why::Statement& reason, raft::NodeSet voters) {
    constexpr std::array kKinds{StatementKind::NewerLog, StatementKind::LaterTerm, StatementKind::VotedForOther,
                                StatementKind::VotedForItself};
    constexpr raft::RuleSet kRules{raft::Rule::VoteOnlyIfUpToDate, raft::Rule::VoteOnlyInCurrentTerm,
                                   raft::Rule::VoteOncePerTerm};
    const bool is_refusal = std::ranges::count(kKinds, reason.kind) > 0 ||
                            (reason.kind == StatementKind::Refused && kRules.contains(reason.judgement.rule));
    return is_refusal && reason.nodes.without(voters).empty();
}

// Returns whether a reason from the forecast only repeats `present`, a reason that holds now.
bool repeats(const why::Statement& reason, const why::Statement& present) {
    const bool same_nodes = reason.nodes == present.nodes;
    const bool same_parties = same_nodes && reason.node == present.node;
    const auto is_refusal = [&](raft::Rule rule) {
        return same_nodes && (reason.kind == present.kind ||
                              (reason.kind == StatementKind::Refused && reason.judgement.rule == rule));
    };
    switch (present.kind) {
        case StatementKind::FewCopies:
            return same_nodes && (reason.kind == StatementKind::Stores ||
                                  (reason.kind == StatementKind::Copies && reason.index == present.index));
        case StatementKind::RejectsLeader:
            return reason.kind == StatementKind::Refused && reason.nodes == raft::NodeSet{present.node} &&
                   reason.node == present.peer && reason.judgement.rule == raft::Rule::AppendOnlyFromCurrentTerm;
        case StatementKind::RuleDisabled:
            return reason.kind == present.kind && reason.judgement.rule == present.judgement.rule;
        case StatementKind::MakesMistake: return reason.kind == present.kind && reason.mistake == present.mistake;
        case StatementKind::RefusedByMistake: return reason.kind == present.kind && same_parties;
        case StatementKind::OldTerm: return reason.kind == StatementKind::OldTermWith && same_parties;
        case StatementKind::Disconnected: {
            const bool is_from_other_end = reason.node < raft::kMaxNodes && present.node < raft::kMaxNodes &&
                                           reason.nodes == raft::NodeSet{present.node} &&
                                           present.nodes == raft::NodeSet{reason.node};
            if (reason.kind == StatementKind::RequestCut) return same_parties || is_from_other_end;
            return same_parties && reason.kind == present.kind;
        }
        case StatementKind::LaterTerm: return is_refusal(raft::Rule::VoteOnlyInCurrentTerm);
        case StatementKind::VotedForOther: return is_refusal(raft::Rule::VoteOncePerTerm);
        case StatementKind::NewerLog: return is_refusal(raft::Rule::VoteOnlyIfUpToDate);
        case StatementKind::LogBehind:
        case StatementKind::LogBehindReachable: // these voters refuse in every term, so one term's reasons add nothing
            return reason.kind == StatementKind::SplitVote ||
                   (reason.node == present.node && is_refusal_of_vote(reason, present.nodes));
        default:
            return reason.kind == present.kind && same_parties && reason.index == present.index &&
                   reason.judgement.rule == present.judgement.rule;
    }
}

// Returns the present reasons after the main one, followed by the reasons from the forecast that do not repeat them.
std::vector<why::Statement> further_reasons(std::span<const why::Statement> present, const why::Answer& answer) {
    std::vector<why::Statement> reasons(present.begin() + (present.empty() ? 0 : 1), present.end());
    for (const why::Statement& reason : answer.statements) {
        if (reason.kind == StatementKind::IfTimerFired) present = {}; // the rest is about another branch
        const auto is_repeated = [&](const why::Statement& other) { return repeats(reason, other); };
        if (!is_outcome(reason.kind) && std::ranges::none_of(present, is_repeated)) reasons.push_back(reason);
    }
    return reasons;
}

// Returns whether the outcome is worth a sentence. After a lasting obstacle it is obvious that waiting does not help,
// so the outcome is then stated only if a reason refers to the future.
bool is_worth_stating(const why::Statement& outcome, std::span<const why::Statement> present,
                      std::span<const why::Statement> reasons, sim::Time now) {
    if (outcome.kind == StatementKind::Reached || present.empty()) return true;
    if (outcome.kind == StatementKind::NeverCommitted) return present.front().kind != outcome.kind;
    constexpr std::array kLasting{
        StatementKind::Stopped,    StatementKind::Paused,        StatementKind::Disconnected,
        StatementKind::NoTimer,    StatementKind::WonTerm,       StatementKind::TimedOutFirst,
        StatementKind::FewRunning, StatementKind::GaveUp,        StatementKind::EntryRemoved,
        StatementKind::RequestCut, StatementKind::VotedForOther, StatementKind::VotedForItself,
        StatementKind::NewerLog};
    const bool has_lasting_obstacle =
        std::ranges::find_first_of(present, kLasting, {}, &why::Statement::kind) != present.end();
    const auto refers_to_future = [now](const why::Statement& reason) {
        return reason.time > now || reason.kind == StatementKind::NothingSent;
    };
    return !has_lasting_obstacle || std::ranges::any_of(reasons, refers_to_future);
}

// Says what happens if the run goes on.
std::string forecast_text(const why::Claim& claim, const why::Statement& outcome, const sim::World& world,
                          bool omits_inputs, const Catalog& catalog) {
    const bool is_reached = outcome.kind == StatementKind::Reached;
    if (!is_reached && outcome.kind != StatementKind::NotReached)
        return reason_texts(std::span(&outcome, 1), world, catalog).front().text;
    const bool is_whole_trial = !is_reached && outcome.time == why::kTrialDuration;
    const std::string time = seconds_text(outcome.time, /*decimals=*/is_whole_trial ? 0 : 3);
    const std::string clause =
        claim_text(claim, is_reached ? "then" : "not_within", world, catalog, time, outcome.peer);
    return catalog.fill(omits_inputs ? "answer.without_inputs" : "answer.if_you_wait", {{"outcome", clause}});
}

// Returns the first count of votes or copies among the reasons.
std::optional<AnswerText::Tally> first_tally(std::span<const why::Statement> reasons, const Catalog& catalog) {
    for (const why::Statement& reason : reasons) {
        if (reason.members.empty()) continue;
        AnswerText::Tally tally{.counted = reason.nodes.intersection_with(reason.members),
                                .members = reason.members,
                                .label = std::string(catalog.get("why.majority"))};
        if (reason.group != raft::Quorum::Group::Members)
            tally.label = catalog.fill("why.majority_of", {{"deciders", catalog.get(quorum_group_key(reason.group))}});
        return tally;
    }
    return std::nullopt;
}

} // namespace

std::string question_text(const why::Claim& claim, const sim::World& world, const Catalog& catalog) {
    return claim_text(claim, question_suffix(claim, world), world, catalog);
}

AnswerText true_claim_text(const why::Claim& claim, const sim::World& world, const Catalog& catalog) {
    AnswerText text{
        .title = capitalized(claim_text(claim, statement_suffix(claim, world), world, catalog), catalog.names()),
        .details = details_of(claim, world, catalog),
        .is_true = true};
    if (const raft::NodeId reporter = reporter_of(claim, world); reporter != raft::kNobody)
        text.details = catalog.fill("trace.as_reported", {{"peer", node_name(reporter, catalog)}});
    return text;
}

AnswerText answer_text(const why::Claim& claim, std::span<const why::Statement> present, const why::Answer& answer,
                       const sim::World& world, bool omits_inputs, const Catalog& catalog) {
    AnswerText text{.title = question_text(claim, world, catalog), .details = details_of(claim, world, catalog)};
    if (!present.empty()) text.because = because_text(present.front(), world, catalog);
    std::vector<why::Statement> reasons = further_reasons(present, answer);
    const auto outcome = std::ranges::find_if(answer.statements, why::is_outcome, &why::Statement::kind);
    const bool has_outcome = outcome != answer.statements.end();
    if (has_outcome && is_worth_stating(*outcome, present, reasons, world.now))
        text.outcome = forecast_text(claim, *outcome, world, omits_inputs, catalog);
    std::optional<sim::TimingWarning> warning;
    if (has_outcome && outcome->kind == StatementKind::NotReached) warning = timing_obstacle(answer.statements, world);
    std::size_t lines_left = kMaxAnswerLines - (warning ? 1 : 0);
    for (const std::string* line : {&text.title, &text.details, &text.because, &text.outcome}) {
        if (!line->empty()) --lines_left;
    }
    text.reasons = shortened_reasons(reasons, lines_left, world, catalog);
    if (warning) text.reasons.insert(text.reasons.begin(), {timing_warning_text(*warning, catalog), std::nullopt});

    if (text.because.empty() && text.reasons.empty() && !sim::Capabilities(world).knows_all_events())
        text.because = catalog.get("safety.see.not_told");

    if (!present.empty()) reasons.insert(reasons.begin(), present.front());
    text.tally = first_tally(reasons, catalog);
    return text;
}

std::string finding_text(const why::Finding& finding, const why::Claim& claim, const sim::InputSequence& sequence,
                         const sim::World& world, const Catalog& catalog) {
    // In the order of Finding::Kind.
    constexpr std::array kKeys{"tried.now", "tried.in_time", "tried.without", "tried.later"};
    const std::string outcome = claim_text(claim, finding.by_now ? "by_now" : "then", world, catalog,
                                           seconds_text(*finding.reached), finding.leader);
    return capitalized(catalog.fill(kKeys[static_cast<std::size_t>(finding.kind)],
                                    {{"act", change_text(finding, sequence, world.node_count(), catalog)},
                                     {"at", seconds_text(finding.inputs_at)},
                                     {"outcome", outcome}}),
                       catalog.names());
}

} // namespace app
