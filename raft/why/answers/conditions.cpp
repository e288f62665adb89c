#include "raft/why/answers/conditions.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/coming_entries.h"
#include "raft/why/answers/failures.h"
#include "raft/why/answers/log_comparison.h"
#include "raft/why/answers/missing_copy.h"
#include "raft/why/answers/needs_of_answers.h"
#include "raft/why/answers/needs_of_elections.h"
#include "raft/why/answers/needs_of_entries.h"
#include "raft/why/answers/needs_of_followers.h"
#include "raft/why/answers/needs_of_joining.h"
#include "raft/why/answers/needs_of_members.h"
#include "raft/why/answers/needs_of_votes.h"
#include "raft/why/answers/present_leader.h"
#include "raft/why/answers/threats.h"
#include "raft/why/answers/told_conditions.h"

namespace why {
namespace {

using Needs = std::vector<Condition>;

// What must happen before the node can lead.
Case what_comes_first(const Threat& threat) {
    if (threat.configuration_index != 0) return Case::OtherMembers;
    if (threat.overwritten) return Case::Overwritten;
    if (threat.after_crash) return threat.voters_crash ? Case::AllCrash : Case::Disk;
    if (threat.voters_crash) return Case::VotersCrash;
    return threat.after_delivery ? Case::Later : Case::Usual;
}

// Does the receiver learn from it that this entry is committed?
bool tells_commit(const raft::Message& message, raft::Index index) {
    const auto* request = std::get_if<raft::AppendEntries>(&message.body);
    return request != nullptr ? request->leader_commit >= index
                              : std::holds_alternative<raft::InstallSnapshot>(message.body);
}

// Up to which entry the snapshot in it goes; 0: it brings none.
raft::Index covered_by(const raft::Message& message) {
    const auto* install = std::get_if<raft::InstallSnapshot>(&message.body);
    return install == nullptr ? 0 : install->snapshot.last_index();
}

// Is a message of a later term on its way to this leader, or waiting at it, that it will take notice of?
bool is_told_of_later_term(const sim::World& world, const raft::Node& leader) {
    const bool disregards = world.config.options.extensions.contains(raft::Rule::DisregardCandidates);
    const auto coming = find_coming(world, [&](const raft::Message& one) {
        const bool ignored = std::holds_alternative<raft::RequestPreVote>(one.body) ||
                             (disregards && std::holds_alternative<raft::RequestVote>(one.body));
        return one.to == leader.id && one.term > leader.current_term && !ignored;
    });
    return coming && !coming->waits_for_disk && !is_off(world, raft::Rule::StepDownOnHigherTerm);
}

struct ConditionsOf {
    const sim::World& world;

    Needs operator()(const Committed& claim) const { return needs_to_commit(world, claim.node, claim.index); }
    Needs operator()(const KnowsCommitted& claim) const { return needs_to_know(world, claim.node, claim.index); }
    Needs operator()(const Leads& claim) const { return needs_to_lead(world, claim.node); }
    Needs operator()(const HasLeader&) const { return needs_of_any_leader(world); }
    Needs operator()(const VotesFor& claim) const { return needs_of_vote(world, claim.node, claim.candidate); }
    Needs operator()(const HasLeadersLog& claim) const { return needs_of_log(world, claim.node, newest_leader(world)); }

    Needs operator()(const IsUpToDate& claim) const {
        if (world.committed.index == 0) return {runs(world, claim.node)};
        // A node without the newest committed entry first needs the entry itself.
        const bool has_it = contains_entry(sim::log_of(world.servers[claim.node]), world.committed);
        const auto leader = present_leader(world);
        if (!has_it && leader && !contains_entry(world.servers[*leader].node.log, world.committed)) {
            // Only with a rule switched off can a leader lack a committed entry.
            return {runs(world, claim.node),
                    {.need = Need::LeaderHasIt,
                     .status = Status::Missing,
                     .peer = *leader,
                     .term = world.servers[*leader].node.current_term,
                     .index = world.committed.index}};
        }
        const auto brought = has_it ? std::nullopt : coming_copy(world, world.servers[claim.node], world.committed);
        const bool is_told = brought && !brought->waits_for_disk && !brought->is_there &&
                             tells_commit(*brought->message, world.committed.index);
        Needs needs = is_told  ? Needs{runs(world, claim.node),
                                      {.need = Need::EntriesCome,
                                        .which = covered_by(*brought->message) != 0 ? Case::Snapshot : Case::Usual,
                                        .status = Status::Waits,
                                        .node = claim.node,
                                        .peer = brought->message->from,
                                        .index = covered_by(*brought->message)}}
                      : has_it ? needs_to_know(world, claim.node, world.committed.index)
                               : needs_of_log(world, claim.node, leader);
        add_if_not_applied(world, claim.node, needs);
        return needs;
    }

    Needs operator()(const IsAnswered& claim) const {
        return needs_to_answer(world, *sim::find_client(world, claim.client));
    }

    Needs operator()(const Arrives& claim) const {
        const sim::InFlight& one = *world.network.find(claim.message);
        const Condition about{.node = one.message.from, .peer = one.message.to, .due = one.due};
        Needs needs;
        const auto add = [&](Need need, Status status) {
            Condition& condition = needs.emplace_back(about);
            condition.need = need;
            condition.status = status;
        };
        const bool between_nodes = one.message.from != raft::kClientSide && one.message.to != raft::kClientSide;
        if (between_nodes) add(Need::LinkWorks, one.cut ? Status::Missing : Status::Met);
        if (!one.cut) add(Need::IsNotLost, one.lost ? Status::Missing : Status::Met);
        if (one.lost) return needs;
        const bool to_node = one.message.to != raft::kClientSide;
        // A message to a paused node arrives and waits there; only a stopped node prevents it.
        if (to_node && !world.servers[one.message.to].up) {
            needs.push_back(runs(world, one.message.to));
        } else {
            add(Need::IsDue, Status::Waits);
        }
        return needs;
    }

    Needs operator()(const IsSafe& claim) const {
        const sim::EntryId entry{claim.index, sim::log_of(world.servers[claim.node]).term_at(claim.index)};
        Needs needs;
        if (const auto instead = committed_instead(world, claim.node, claim.index)) needs.push_back(*instead);
        if (!needs.empty() && needs.front().status == Status::Missing) return needs; // it will be removed
        Condition several{.need = Need::NobodyLeadsWithout, .which = Case::Several, .status = Status::Missing};
        for (const Threat& threat : threats_to(world, entry)) {
            const sim::Server& server = world.servers[threat.node];
            // A leader of an earlier term than the entry's, or of one that is over, would first have to be elected
            // again.
            const bool leads = server.up && server.node.role == raft::Role::Leader &&
                               server.node.current_term >= entry.term && later_term(world, threat.node) == 0;
            const Case first = what_comes_first(threat);
            if (!leads && first == Case::Usual) several.have.insert(threat.node);
            needs.push_back({.need = Need::NobodyLeadsWithout,
                             .which = leads && first == Case::Usual ? Case::LeadsWithout : first,
                             .status = Status::Missing,
                             .node = threat.node,
                             .term = leads ? server.node.current_term : 0,
                             .index = threat.configuration_index,
                             .have = threat.voters});
        }
        if (several.have.size() < 2) return needs;
        std::erase_if(needs, [&](const Condition& one) {
            return one.need == Need::NobodyLeadsWithout && several.have.contains(one.node);
        });
        needs.push_back(several);
        return needs;
    }

    Needs operator()(const HasSteppedDown& claim) const {
        const raft::Node& node = world.servers[claim.node].node;
        Needs needs{runs(world, claim.node)};
        Condition hears{.need = Need::HearsOfLaterTerm, .node = claim.node, .term = node.current_term};
        add_later_term(world, hears);
        bool reached = false;
        for (const sim::Server& other : world.servers) {
            if (other.node.current_term <= node.current_term) continue;
            // That the old leader itself is paused is a condition of its own.
            const Hindrance back = hindrance_of_link(world, other.node.id, claim.node);
            const Hindrance there = hindrance_to(world, claim.node, other.node.id);
            // A follower only answers, and so does a leader for whom this one is no member. So the old leader's message
            // must reach it.
            const bool leads = other.up && other.node.role == raft::Role::Leader;
            const bool answers =
                other.node.role == raft::Role::Follower || (leads && is_sent_nothing(world, other.node.id, claim.node));
            if (answers && !replicates_to(node, other.node.id)) { // it is no member, so nobody speaks first
                if (leads) add_if_sent_nothing(world, other.node.id, claim.node, needs);
                continue;
            }
            const Hindrance way = back == Hindrance::None && answers ? there : back;
            const bool speaks = other.up && !other.paused && way == Hindrance::None;
            reached = reached || speaks;
            if (hears.peer == raft::kNobody && other.up) hears.peer = other.node.id; // no leader of a later term
            const Hindrance by = !other.up ? Hindrance::Stopped : other.paused ? Hindrance::Paused : way;
            if (!speaks) hears.without.push_back({other.node.id, by});
        }
        if (is_told_of_later_term(world, node)) {
            reached = true;
            hears.without.clear();
        }
        hears.status = reached ? Status::Waits : Status::Missing;
        const bool notices = world.config.options.extensions.contains(raft::Rule::CheckQuorum) &&
                             majority_connected(world, claim.node).status == Status::Missing;
        if (notices) {
            needs.push_back(
                {.need = Need::NoticesSilence, .status = Status::Waits, .node = claim.node, .term = node.current_term});
        }
        if (!notices || reached) needs.push_back(hears);
        return needs;
    }

    Needs operator()(const HasVote& claim) const { return needs_to_join(world, claim.node, *present_leader(world)); }

    Needs operator()(const SurvivesFailure&) const { return {need_to_survive(world)}; }
};

// The paused node that the claim is about, if the messages that wait at it are all that it needs.
std::optional<NodeId> needs_only_to_resume(const Claim& claim, const sim::World& world) {
    const auto* value = std::get_if<IsUpToDate>(&claim);
    if (value == nullptr || !world.servers[value->node].paused) return std::nullopt;
    sim::World resumed = world;
    sim::apply(resumed, sim::Resume{value->node});
    return is_true(claim, resumed) ? std::optional(value->node) : std::nullopt;
}

// Where a vote counts in any later election, none comes too late, and one election alone tells nothing.
void count_late_votes(Needs& needs) {
    std::erase_if(needs, [](const Condition& one) {
        return one.need == Need::WouldGetVotes && std::ranges::count(one.without, Hindrance::TooLate, &Without::by) > 0;
    });
    for (Condition& condition : needs) {
        if (condition.need != Need::HasVotes && condition.need != Need::IsAsked) continue;
        for (Without& one : condition.without) {
            if (one.by == Hindrance::TooLate) one.by = Hindrance::InFlight;
        }
    }
}

// To start a node again is not enough where its link does not work.
void add_links(const sim::World& world, Condition& condition) {
    for (Without& one : condition.without) {
        const bool may_have = one.by == Hindrance::Stopped || one.by == Hindrance::Paused ||
                              one.by == Hindrance::OtherVote || one.by == Hindrance::LaterTerm;
        if (!may_have || one.node >= world.node_count()) continue;
        if (one.by == Hindrance::OtherVote && !world.servers[one.node].up) { // it gives none in the next term either
            one.stopped = true;
            continue;
        }
        const NodeId other = condition.node == one.node ? condition.peer : condition.node;
        if (other < world.node_count()) {
            one.link = fault_between(world, one.node, other);
            continue;
        }
        const bool alone =
            world.node_count() > 1 && std::ranges::all_of(world.servers, [&](const sim::Server& server) {
                return server.node.id == one.node || fault_between(world, one.node, server.node.id) == Hindrance::Cut;
            });
        if (alone) one.link = Hindrance::Cut;
    }
}

} // namespace

std::vector<Condition> conditions_of(const Claim& claim, const sim::World& world) {
    if (!sim::Capabilities(world).can_simulate()) return told_conditions(claim, world);
    if (const auto paused = needs_only_to_resume(claim, world)) return {runs(world, *paused)};
    Needs needs = std::visit(ConditionsOf{world}, claim);
    std::erase_if(needs, [&](const Condition& one) { return needs_no_majority(one, world); });
    if (is_off(world, raft::Rule::CountOnlyCurrentVotes)) count_late_votes(needs);
    for (Condition& one : needs) {
        const bool of_votes = one.need == Need::HasVotes || one.need == Need::WouldGetVotes;
        if (of_votes && is_off(world, raft::Rule::LeadWithMajority)) one.needed = 1;
        add_links(world, one);
    }
    return needs;
}

bool needs_no_majority(const Condition& condition, const sim::World& world) {
    if (condition.need != Need::MajorityConnected && condition.need != Need::HeldByMajority) return false;
    const bool commits = condition.need == Need::HeldByMajority ||
                         (condition.node != raft::kNobody && is_true(Leads{condition.node}, world));
    return world.config.options.disabled_rules.contains(commits ? raft::Rule::CommitOnlyOnMajority
                                                                : raft::Rule::LeadWithMajority);
}

std::optional<raft::Rule> rule_of(Need need) {
    using raft::Rule;
    switch (need) {
        case Need::StoredByMajority:
        case Need::HeldByMajority: return Rule::CommitOnlyOnMajority;
        case Need::OfLeadersTerm:
        case Need::CarriedAlong:
        case Need::CarriedByNext:
        case Need::LeaderKnows: return Rule::CommitOnlyCurrentTerm;
        case Need::Stands:
        case Need::HasCandidate: return Rule::StartElectionOnTimeout;
        case Need::HasVotes:
        case Need::WouldGetVotes:
        case Need::MajorityConnected: return Rule::LeadWithMajority;
        case Need::CandidateNotBehind: return Rule::VoteOnlyInCurrentTerm;
        case Need::VoteIsFree: return Rule::VoteOncePerTerm;
        case Need::CandidateUpToDate: return Rule::VoteOnlyIfUpToDate;
        case Need::LeaderNotBehind: return Rule::AppendOnlyFromCurrentTerm;
        case Need::PreviousMatches: return Rule::AppendOnlyIfPreviousMatches;
        case Need::EntriesCome: return Rule::AppendMissing;
        case Need::ConflictComes: return Rule::RemoveConflicts;
        case Need::AsksLeader: return Rule::AppendOnlyAsLeader;
        case Need::Applies: return Rule::ApplyWhatIsCommitted;
        case Need::ReadIsTaken:
        case Need::TermHasBegun:
        case Need::MajorityAnswered: return Rule::ReadIndex;
        case Need::ToldToStand: return Rule::CampaignOnTimeoutNow;
        case Need::NoticesSilence: return Rule::CheckQuorum;
        case Need::TakesRequests: return Rule::RefuseDuringTransfer;
        default: return std::nullopt;
    }
}

void count_members(Condition& counted, const raft::Configuration& configuration) {
    using Of = raft::Quorum::Group;
    const auto count_only = [&counted](raft::NodeSet deciders, Of of) {
        Condition only = counted;
        only.have = counted.have.intersection_with(deciders);
        only.needed = raft::majority_of(deciders.size());
        only.members = deciders;
        only.of = of;
        std::erase_if(only.without, [&](const Without& one) { return !deciders.contains(one.node); });
        return only;
    };
    if (!configuration.is_joint()) {
        counted = count_only(configuration.members, Of::Members);
        return;
    }
    Condition old = count_only(configuration.old_members, Of::OldMembers);
    Condition now = count_only(configuration.members, Of::NewMembers);
    // What ends by itself matters less.
    const auto lacks = [&](const Condition& one) {
        const auto lasting = std::ranges::count_if(one.without, [](const Without& of) { return needs_repair(of.by); });
        const bool for_good = std::ssize(one.without) - lasting + one.have.size() < one.needed;
        return std::tuple(standing_of(one) == Status::Missing, for_good, one.needed - one.have.size());
    };
    const bool lacks_both = old.have.size() < old.needed && now.have.size() < now.needed;
    counted = lacks(old) > lacks(now) ? std::move(old) : std::move(now);
    counted.lacks_both = lacks_both;
}

Status standing_of(const Condition& counted) {
    if (counted.have.size() >= counted.needed) return Status::Met;
    const auto may_come = std::ranges::count_if(counted.without, [](const Without& one) { return passes(one.by); });
    return counted.have.size() + may_come >= counted.needed ? Status::Waits : Status::Missing;
}

} // namespace why
