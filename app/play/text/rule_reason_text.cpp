#include "app/play/text/rule_reason_text.h"

#include <array>
#include <optional>
#include <utility>

#include "app/framework/text/short_text.h"

namespace app {
namespace {

using raft::Fact;
using render::Catalog;

// The group of which a majority is needed, if not all nodes are members.
struct QuorumGroup {
    int count = 0;
    std::string_view key;
};

std::optional<QuorumGroup> quorum_group_of(const raft::Judgement& judgement) {
    constexpr std::array kKeys{std::pair(Fact::Members, "why.members"), std::pair(Fact::OldMembers, "why.old_members"),
                               std::pair(Fact::NewMembers, "why.new_members")};
    for (const auto& [fact, key] : kKeys) {
        if (const auto count = value_of(judgement, fact)) return QuorumGroup{static_cast<int>(*count), key};
    }
    return std::nullopt;
}

// Returns the key suffix of the text variant that fits the judgement, or "" for the usual text.
std::string_view variant_of(const raft::Judgement& judgement) {
    const auto fact_is = [&](Fact fact, std::uint64_t value) { return value_of(judgement, fact) == value; };
    if (quorum_group_of(judgement)) return ".members";
    switch (judgement.rule) {
        case raft::Rule::ApplyWhatIsCommitted: return fact_is(Fact::LastApplied, 0) ? ".none" : "";
        case raft::Rule::StartElectionOnTimeout: return value_of(judgement, Fact::Votes) ? ".again" : "";
        case raft::Rule::VoteOncePerTerm:
            if (!value_of(judgement, Fact::CurrentTerm)) return ".any_term";
            return value_of(judgement, Fact::VotedFor) == value_of(judgement, Fact::Candidate) ? ".again" : "";
        case raft::Rule::VoteOnlyIfUpToDate:
            if (fact_is(Fact::CandidateIndex, 0) && fact_is(Fact::LastIndex, 0)) return ".empty";
            if (fact_is(Fact::CandidateIndex, 0) || fact_is(Fact::LastIndex, 0)) return "";
            return value_of(judgement, Fact::CandidateTerm) == value_of(judgement, Fact::LastTerm) ? ".length"
                                                                                                   : ".term";
        case raft::Rule::CountOnlyCurrentVotes: return value_of(judgement, Fact::Candidate) ? ".earlier" : "";
        case raft::Rule::LeadWithMajority: return fact_is(Fact::Votes, 1) ? ".one" : "";
        case raft::Rule::AppendOnlyAsLeader: return fact_is(Fact::Leader, raft::kNobody) ? ".nobody" : "";
        case raft::Rule::DisregardCandidates:
            if (value_of(judgement, Fact::CurrentTerm)) return ".leads";
            return judgement.held && fact_is(Fact::Leader, raft::kNobody) ? ".lease" : "";
        case raft::Rule::ReadIndex: return value_of(judgement, Fact::CommitIndex) ? ".term" : "";
        case raft::Rule::AppendRequestOnce:
            if (value_of(judgement, Fact::EntryIndex)) return ".waiting";
            return is_superseded_request(judgement) ? ".passed" : "";
        case raft::Rule::AppendOnlyIfPreviousMatches:
            if (judgement.held) return fact_is(Fact::PrevIndex, 0) ? ".start" : "";
            if (!fact_is(Fact::FoundTerm, 0)) return ".other_term";
            return fact_is(Fact::LastIndex, 0) ? ".empty" : "";
        // If the consistency check is disabled, the previous entry may be a different one.
        case raft::Rule::AppendMissing:
            if (fact_is(Fact::PrevIndex, 0)) return ".start";
            return value_of(judgement, Fact::FoundTerm) == value_of(judgement, Fact::PrevTerm) ? "" : ".unmatched";
        case raft::Rule::BackUpOnMismatch: return fact_is(Fact::LastIndex, 0) ? ".empty" : "";
        case raft::Rule::TakeSnapshot: return fact_is(Fact::SnapshotIndex, 0) ? ".first" : "";
        case raft::Rule::ChangeOneAtATime: return fact_is(Fact::EntryIndex, 0) ? ".first" : "";
        case raft::Rule::TransferOnlyWhenUpToDate: return fact_is(Fact::LastIndex, 0) ? ".none" : "";
        case raft::Rule::CampaignOnTimeoutNow:
            if (!value_of(judgement, Fact::MessageTerm)) return ".leads";
            return value_of(judgement, Fact::MessageTerm) == value_of(judgement, Fact::CurrentTerm) ? ".no_member" : "";
        case raft::Rule::CommitOnlyOnMajority:
        case raft::Rule::CommitOnlyCurrentTerm:
            if (fact_is(Fact::Stored, 0)) return ".none";
            return fact_is(Fact::Stored, 1) ? ".one" : "";
        default: return "";
    }
}

// "ends with entry 3 of term 2", "is empty".
std::string log_end_text(const raft::Judgement& judgement, Fact index, Fact term, const Catalog& catalog) {
    const std::uint64_t last = value_of(judgement, index).value_or(0);
    if (last == 0) return std::string(catalog.get("why.log_is_empty"));
    return catalog.fill("why.log_ends", {{"index", std::to_string(last)},
                                         {"term", std::to_string(value_of(judgement, term).value_or(0))}});
}

// Fills the facts of the judgement into the text.
std::string fill_facts(std::string text, const raft::Judgement& judgement, raft::NodeSet holders, int nodes,
                       const Catalog& catalog) {
    const auto replace = [&text](std::string_view name, const std::string& value) {
        const std::string placeholder = "{" + std::string(name) + "}";
        for (std::size_t at = text.find(placeholder); at != std::string::npos;
             at = text.find(placeholder, at + value.size())) {
            text.replace(at, placeholder.size(), value);
        }
    };
    for (const raft::FactValue& fact : judgement.used_facts()) {
        replace(raft::name_of(fact.fact()), is_node_fact(fact.fact())
                                                ? node_name(static_cast<raft::NodeId>(fact.value()), catalog)
                                                : std::to_string(fact.value()));
        if (fact.fact() == Fact::CurrentTerm) replace("next_term", std::to_string(fact.value() + 1));
        if (fact.fact() == Fact::EntryIndex) replace("who_stores", catalog.names().spaced(holders));
    }
    if (value_of(judgement, Fact::CandidateIndex) && value_of(judgement, Fact::LastIndex)) {
        replace("candidate_end", log_end_text(judgement, Fact::CandidateIndex, Fact::CandidateTerm, catalog));
        replace("own_end", log_end_text(judgement, Fact::LastIndex, Fact::LastTerm, catalog));
    }
    if (const auto members = quorum_group_of(judgement)) {
        replace("deciders", std::string(catalog.get(members->key)));
        replace("needed", std::to_string(raft::majority_of(members->count)));
        nodes = members->count;
    }
    replace("nodes", std::to_string(nodes));
    return text;
}

// Returns the clause about the second majority of a joint configuration, since the facts describe only one.
std::string other_majority_clause(const raft::Judgement& judgement, const Catalog& catalog) {
    const bool is_old_majority = value_of(judgement, Fact::OldMembers).has_value();
    const bool is_new_majority = value_of(judgement, Fact::NewMembers).has_value();
    const bool rule_needs_majority =
        judgement.rule == raft::Rule::CommitOnlyCurrentTerm || judgement.rule == raft::Rule::LeadWithMajority;
    const bool names_one_of_two_majorities = is_old_majority != is_new_majority;
    if (!rule_needs_majority || !judgement.held || !names_one_of_two_majorities) return {};
    // The facts describe the majority that is harder to reach. With a rule disabled, it may not have been reached.
    const std::uint64_t agreeing =
        value_of(judgement, Fact::Stored).value_or(value_of(judgement, Fact::Votes).value_or(0));
    const auto members = quorum_group_of(judgement);
    if (!members || std::cmp_less(agreeing, raft::majority_of(members->count))) return {};
    return other_majority_text(is_old_majority, catalog);
}

} // namespace

std::string other_majority_text(bool is_old_majority, const Catalog& catalog) {
    return catalog.fill("why.other_majority",
                        {{"deciders", catalog.get(is_old_majority ? "why.new_members" : "why.old_members")}});
}

bool is_superseded_request(const raft::Judgement& judgement) {
    return value_of(judgement, Fact::AppliedRequest) > value_of(judgement, Fact::Request);
}

std::string rule_key(raft::Rule rule) {
    return "rule." + std::string(raft::info(rule).id);
}

std::string rule_key(raft::Rule rule, const raft::Options& options) {
    const bool only_pre_votes = rule == raft::Rule::DisregardCandidates && !options.extensions.contains(rule) &&
                                options.extensions.contains(raft::Rule::PreVote);
    return only_pre_votes ? "rule.disregard_pre_votes" : rule_key(rule);
}

std::string judgement_key(raft::Rule rule, bool held) {
    return "why." + std::string(raft::info(rule).id) + (held ? ".held" : ".failed");
}

std::string judgement_text(const raft::Judgement& judgement, raft::NodeSet holders, int nodes, const Catalog& catalog) {
    const std::string key = judgement_key(judgement.rule, judgement.held);
    const std::string variant = key + std::string(variant_of(judgement));
    const std::string_view pattern = catalog.get(catalog.contains(variant) ? variant : key);
    std::string text = fill_facts(std::string(pattern), judgement, holders, nodes, catalog);
    text += other_majority_clause(judgement, catalog);
    // An event of an imported trace may name the rule without all the facts that the text needs.
    const bool has_unfilled_placeholder = text.find('{') != std::string::npos;
    if (!has_unfilled_placeholder) return text;
    return std::string(catalog.get(catalog.contains("trace." + key) ? "trace." + key : "why.not_told"));
}

std::string log_comparison_text(const raft::Judgement& judgement, const Catalog& catalog) {
    return fill_facts(std::string(catalog.get(judgement_key(judgement.rule, judgement.held))), judgement, {}, 0,
                      catalog);
}

std::string refusal_key(raft::Rule rule) {
    return "refusal." + std::string(raft::info(rule).id);
}

std::string reason_text(const history::Decision& decision, raft::NodeSet holders, int nodes, const Catalog& catalog) {
    const raft::NodeEvent& event = decision.event;
    if (event.refused_by) return std::string(catalog.get(refusal_key(*event.refused_by)));
    const std::string judged = judgement_text(decision.judgement, holders, nodes, catalog);
    if (event.lasting_obstacle) {
        return catalog.fill("why.obstacle." + std::string(raft::info(*event.lasting_obstacle).id),
                            {{"index", std::to_string(event.index)}, {"other", judged}});
    }
    std::string text;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!decision.conditions.contains(rule.rule)) continue;
        const bool is_repeated = event.repeated && rule.rule == raft::Rule::VoteOncePerTerm;
        text += catalog.fill("why.met." + std::string(rule.id) + (is_repeated ? ".again" : ""),
                             {{"term", std::to_string(event.term)}, {"candidate", node_name(event.peer, catalog)}});
    }
    if (event.kind == raft::NodeEventKind::GrantsPreVote && !text.empty()) text += catalog.get("why.met.no_leader");
    return text + judged;
}

std::string flaws_text(raft::RuleSet disabled_rules, raft::MistakeSet mistakes, const Catalog& catalog) {
    std::string text;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!disabled_rules.contains(rule.rule)) continue;
        text += catalog.fill("why.ignored",
                             {{"name", catalog.get(rule_key(rule.rule))}, {"rule", citation_of(rule.rule, catalog)}});
    }
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        if (mistakes.contains(mistake.mistake))
            text += catalog.fill("why.mistake", {{"name", mistake_name(mistake.mistake, catalog)}});
    }
    return text;
}

std::string_view mistake_name(raft::Mistake mistake, const Catalog& catalog) {
    return catalog.get("flaw." + std::string(raft::info(mistake).id));
}

std::string_view box_key(raft::Box box) {
    switch (box) {
        case raft::Box::AllServers: return "box.all_servers";
        case raft::Box::Followers: return "box.followers";
        case raft::Box::Candidates: return "box.candidates";
        case raft::Box::Leaders: return "box.leaders";
        case raft::Box::RequestVote: return "box.request_vote";
        case raft::Box::AppendEntries: return "box.append_entries";
        case raft::Box::Clients: return "box.clients";
        case raft::Box::Extensions: return "box.additions";
        case raft::Box::Thesis: return "box.thesis";
        case raft::Box::Compaction: return "box.compaction";
        case raft::Box::InstallSnapshot: return "box.install_snapshot";
        case raft::Box::Members: return "box.members";
        case raft::Box::LeadershipTransfer: return "box.hand_over";
    }
    return {};
}

std::string citation_of(raft::Rule rule, const Catalog& catalog) {
    const raft::RuleInfo& info = raft::info(rule);
    std::string text(catalog.get(box_key(info.box)));
    if (info.number != 0) text = catalog.fill("box.rule", {{"box", text}, {"number", std::to_string(info.number)}});
    const bool is_from_thesis = info.box == raft::Box::Members || info.box == raft::Box::LeadershipTransfer;
    if (is_from_thesis) return text + " · " + catalog.fill("box.section_of_thesis", {{"section", info.section}});
    return text + " · §" + std::string(info.section);
}

std::string citation_of(raft::Mistake mistake, const Catalog& catalog) {
    const raft::MistakeInfo& info = raft::info(mistake);
    std::string section = "§" + std::string(info.section);
    if (!raft::is_in_figure_2(info.rule)) return section;
    return std::string(catalog.get(box_key(raft::info(info.rule).box))) + " · " + section;
}

std::string citation_of(const history::Decision& decision, const Catalog& catalog) {
    const raft::NodeEvent& event = decision.event;
    if (const auto mistake = event.mistakes.first()) return citation_of(*mistake, catalog);
    if (decision.broken_rule) return citation_of(*decision.broken_rule, catalog);
    // An election after a split vote follows from a rule for candidates (§5.2).
    if (event.kind == raft::NodeEventKind::StartsElection && value_of(event.reason, Fact::Votes))
        return std::string(catalog.get("box.candidates")) + " · §5.2";
    // In Figure 13, the receiver's steps 7 and 8 (discard the log) apply if step 6 (keep it) does not.
    if (event.kind == raft::NodeEventKind::InstallsSnapshot && event.reason.rule == raft::Rule::KeepLogAfterSnapshot)
        return std::string(catalog.get("box.install_snapshot_discards")) + " · §7";
    return citation_of(decision.rule(), catalog);
}

std::string ignored_judgement_text(const raft::Judgement& judgement, raft::NodeSet holders, int nodes,
                                   const Catalog& catalog) {
    const std::string key = judgement_key(judgement.rule, judgement.held);
    const std::string ignored = key + ".ignored";
    if (!catalog.contains(ignored)) return judgement_text(judgement, holders, nodes, catalog);
    return fill_facts(std::string(catalog.get(ignored)), judgement, holders, nodes, catalog);
}

} // namespace app
