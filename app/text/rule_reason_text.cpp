#include "app/text/rule_reason_text.h"

#include <array>
#include <optional>
#include <utility>

#include "app/text/short_text.h"

namespace app {
namespace {

using raft::Fact;
using render::Words;

// Where not all nodes are members: those of whom a majority is needed.
struct Members {
    int count = 0;
    std::string_view key;
};

std::optional<Members> members_of(const raft::Judgement& judgement) {
    constexpr std::array kKeys{std::pair(Fact::Members, "why.members"), std::pair(Fact::OldMembers, "why.old_members"),
                               std::pair(Fact::NewMembers, "why.new_members")};
    for (const auto& [fact, key] : kKeys) {
        if (const auto count = value_of(judgement, fact)) return Members{static_cast<int>(*count), key};
    }
    return std::nullopt;
}

// The suffix of a variant of the text, for example if a list is empty or if the same result has another reason. Empty:
// the usual text.
std::string_view variant_of(const raft::Judgement& judgement) {
    const auto is = [&](Fact fact, std::uint64_t value) { return value_of(judgement, fact) == value; };
    if (members_of(judgement)) return ".members";
    switch (judgement.rule) {
        case raft::Rule::ApplyWhatIsCommitted: return is(Fact::LastApplied, 0) ? ".none" : "";
        case raft::Rule::StartElectionOnTimeout: return value_of(judgement, Fact::Votes) ? ".again" : "";
        case raft::Rule::VoteOncePerTerm:
            return value_of(judgement, Fact::VotedFor) == value_of(judgement, Fact::Candidate) ? ".again" : "";
        case raft::Rule::CountOnlyCurrentVotes: return value_of(judgement, Fact::Candidate) ? ".earlier" : "";
        case raft::Rule::LeadWithMajority: return is(Fact::Votes, 1) ? ".one" : "";
        case raft::Rule::AppendOnlyAsLeader: return is(Fact::Leader, raft::kNobody) ? ".nobody" : "";
        case raft::Rule::DisregardCandidates:
            if (value_of(judgement, Fact::CurrentTerm)) return ".leads";
            return judgement.held && is(Fact::Leader, raft::kNobody) ? ".lease" : "";
        case raft::Rule::ReadByAsking: return value_of(judgement, Fact::CommitIndex) ? ".term" : "";
        case raft::Rule::AppendRequestOnce:
            if (value_of(judgement, Fact::EntryIndex)) return ".waiting";
            return is_passed(judgement) ? ".passed" : "";
        case raft::Rule::AppendOnlyIfPreviousMatches:
            if (judgement.held) return is(Fact::PrevIndex, 0) ? ".start" : "";
            if (!is(Fact::FoundTerm, 0)) return ".other_term";
            return is(Fact::LastIndex, 0) ? ".empty" : "";
        // if the rule about the previous entry is off, that entry may be a different one
        case raft::Rule::AppendMissing:
            if (is(Fact::PrevIndex, 0)) return ".start";
            return value_of(judgement, Fact::FoundTerm) == value_of(judgement, Fact::PrevTerm) ? "" : ".unmatched";
        case raft::Rule::BackUpOnMismatch: return is(Fact::LastIndex, 0) ? ".empty" : "";
        case raft::Rule::TakeSnapshot: return is(Fact::SnapshotIndex, 0) ? ".first" : "";
        case raft::Rule::ChangeOneAtATime: return is(Fact::EntryIndex, 0) ? ".first" : "";
        case raft::Rule::TellOnlyWhenUpToDate: return is(Fact::LastIndex, 0) ? ".none" : "";
        case raft::Rule::StandWhenTold:
            if (!value_of(judgement, Fact::MessageTerm)) return ".leads";
            return value_of(judgement, Fact::MessageTerm) == value_of(judgement, Fact::CurrentTerm) ? ".no_member" : "";
        case raft::Rule::CommitOnlyOnMajority:
        case raft::Rule::CommitOnlyCurrentTerm:
            return is(Fact::Stored, 0) ? ".none" : is(Fact::Stored, 1) ? ".one" : "";
        default: return "";
    }
}

// "ends with entry 3 of term 2", "is empty".
std::string end_of_log(const raft::Judgement& judgement, Fact index, Fact term, const Words& words) {
    const std::uint64_t last = value_of(judgement, index).value_or(0);
    if (last == 0) return std::string(words.get("why.log_is_empty"));
    return words.fill("why.log_ends", {{"index", std::to_string(last)},
                                       {"term", std::to_string(value_of(judgement, term).value_or(0))}});
}

// Fills the facts of the judgement into the text.
std::string fill_facts(std::string text, const raft::Judgement& judgement, raft::NodeSet stores, int nodes,
                       const Words& words) {
    const auto replace = [&text](std::string_view name, const std::string& value) {
        const std::string place = "{" + std::string(name) + "}";
        for (std::size_t at = text.find(place); at != std::string::npos; at = text.find(place, at + value.size())) {
            text.replace(at, place.size(), value);
        }
    };
    for (const raft::FactValue& fact : judgement.why()) {
        replace(raft::name_of(fact.fact()), names_a_node(fact.fact())
                                                ? node_name(static_cast<raft::NodeId>(fact.value()), words)
                                                : std::to_string(fact.value()));
        if (fact.fact() == Fact::CurrentTerm) replace("next_term", std::to_string(fact.value() + 1));
        if (fact.fact() == Fact::EntryIndex) replace("who_stores", spaced_names(stores));
    }
    if (value_of(judgement, Fact::CandidateIndex) && value_of(judgement, Fact::LastIndex)) {
        replace("candidate_end", end_of_log(judgement, Fact::CandidateIndex, Fact::CandidateTerm, words));
        replace("own_end", end_of_log(judgement, Fact::LastIndex, Fact::LastTerm, words));
    }
    if (const auto members = members_of(judgement)) {
        replace("deciders", std::string(words.get(members->key)));
        replace("needed", std::to_string(raft::majority_of(members->count)));
        nodes = members->count;
    }
    replace("nodes", std::to_string(nodes));
    return text;
}

// The facts are those of one majority only.
std::string other_majority(const raft::Judgement& judgement, const Words& words) {
    const bool of_old = value_of(judgement, Fact::OldMembers).has_value();
    const bool of_new = value_of(judgement, Fact::NewMembers).has_value();
    const bool decides =
        judgement.rule == raft::Rule::CommitOnlyCurrentTerm || judgement.rule == raft::Rule::LeadWithMajority;
    if (!decides || !judgement.held || of_old == of_new) return {};
    // The facts are of the majority that is further away. With a rule switched off it may not be reached.
    const std::uint64_t agree =
        value_of(judgement, Fact::Stored).value_or(value_of(judgement, Fact::Votes).value_or(0));
    const auto members = members_of(judgement);
    if (!members || std::cmp_less(agree, raft::majority_of(members->count))) return {};
    return other_majority_text(of_old, words);
}

} // namespace

std::string other_majority_text(bool of_old, const Words& words) {
    return words.fill("why.other_majority", {{"deciders", words.get(of_old ? "why.new_members" : "why.old_members")}});
}

// True if the client's request was no longer its newest one when it arrived.
bool is_passed(const raft::Judgement& judgement) {
    return value_of(judgement, Fact::AppliedRequest) > value_of(judgement, Fact::Request);
}

std::string rule_key(raft::Rule rule) {
    return "rule." + std::string(raft::info(rule).id);
}

std::string rule_key(raft::Rule rule, const raft::Options& options) {
    const bool only_pre_votes = rule == raft::Rule::DisregardCandidates && !options.additions.contains(rule) &&
                                options.additions.contains(raft::Rule::StandOnlyWithPreVotes);
    return only_pre_votes ? "rule.disregard_pre_votes" : rule_key(rule);
}

std::string judgement_key(raft::Rule rule, bool held) {
    return "why." + std::string(raft::info(rule).id) + (held ? ".held" : ".failed");
}

std::string judgement_text(const raft::Judgement& judgement, raft::NodeSet stores, int nodes, const Words& words) {
    const std::string key = judgement_key(judgement.rule, judgement.held);
    const std::string variant = key + std::string(variant_of(judgement));
    std::string text =
        fill_facts(std::string(words.get(words.contains(variant) ? variant : key)), judgement, stores, nodes, words);
    text += other_majority(judgement, words);
    // An event from another program may name the rule without all the facts that the text needs.
    return text.find('{') == std::string::npos ? text : std::string(words.get("why.not_told"));
}

std::string ignored_text(raft::RuleSet ignored, const Words& words) {
    std::string text;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!ignored.contains(rule.rule)) continue;
        text += words.fill("why.ignored",
                           {{"name", words.get(rule_key(rule.rule))}, {"rule", citation_of(rule.rule, words)}});
    }
    return text;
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
        case raft::Box::Additions: return "box.additions";
        case raft::Box::Thesis: return "box.thesis";
        case raft::Box::Compaction: return "box.compaction";
        case raft::Box::InstallSnapshot: return "box.install_snapshot";
        case raft::Box::Members: return "box.members";
        case raft::Box::HandOver: return "box.hand_over";
    }
    return {};
}

std::string citation_of(raft::Rule rule, const Words& words) {
    const raft::RuleInfo& info = raft::info(rule);
    std::string text(words.get(box_key(info.box)));
    if (info.number != 0) text += " " + std::to_string(info.number);
    const bool of_thesis = info.box == raft::Box::Members || info.box == raft::Box::HandOver;
    return text + " · " +
           (of_thesis ? words.fill("box.section_of_thesis", {{"section", info.section}})
                      : "§" + std::string(info.section));
}

// For a rule that is off and whose violation had no effect.
std::string ignored_judgement_text(const raft::Judgement& judgement, raft::NodeSet stores, int nodes,
                                   const Words& words) {
    const std::string key = judgement_key(judgement.rule, judgement.held);
    const std::string ignored = key + ".ignored";
    if (!words.contains(ignored)) return judgement_text(judgement, stores, nodes, words);
    return fill_facts(std::string(words.get(ignored)), judgement, stores, nodes, words);
}

} // namespace app
