#include "raft/history/highlights.h"

#include <algorithm>
#include <array>

#include "raft/core/events.h"
#include "raft/history/futile_election.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/input_group.h"

namespace history::inline abi {
namespace {

using raft::NodeEventKind;
using enum raft::NodeEventKind;

// --- The importance of events ---

// Sorted from least to most important. Sending a snapshot is minor when it only repeats with each heartbeat
// (see is_minor). Counting a refusal is minor because the voter's own event already shows it.
constexpr std::array kByWeight{
    Importance{IgnoresStaleReply, Tone::Quiet, true},
    Importance{IgnoresLateVote, Tone::Quiet, true},
    Importance{IgnoresTimeoutNow, Tone::Quiet, false},
    Importance{NeedsNoSnapshot, Tone::Quiet, true},
    Importance{ReceivesPart, Tone::Leader, true},
    Importance{MatchAdvances, Tone::Leader, true},
    Importance{AcceptsHeartbeat, Tone::Follower, true},
    Importance{SendsHeartbeat, Tone::Leader, true},
    Importance{SendsSnapshot, Tone::Leader, true},
    Importance{AppliesWithoutEffect, Tone::Quiet, true},
    Importance{Applies, Tone::Leader, true},
    Importance{IsHeardAgain, Tone::Quiet, false},
    Importance{AdoptsTerm, Tone::Follower, false},
    Importance{DisregardsCandidate, Tone::Follower, false},
    Importance{CountsPreVoteRefusal, Tone::Candidate, false},
    Importance{CountsPreVote, Tone::Candidate, false},
    Importance{CountsRefusal, Tone::Candidate, true},
    Importance{CountsVote, Tone::Candidate, false},
    Importance{KeepsUncommitted, Tone::Quiet, false},
    Importance{RecognizesRetry, Tone::Client, false},
    Importance{RedirectsClient, Tone::Client, false},
    Importance{RefusesRequest, Tone::Client, false},
    Importance{LearnsCommit, Tone::Leader, false},
    Importance{BacksUp, Tone::Trouble, false},
    Importance{RejectsEntries, Tone::Trouble, false},
    Importance{RefusesSnapshot, Tone::Trouble, false},
    Importance{RefusesPreVote, Tone::Candidate, false},
    Importance{GrantsPreVote, Tone::Candidate, false},
    Importance{RefusesVote, Tone::Candidate, false},
    Importance{SkipsEntries, Tone::Trouble, false},
    Importance{IgnoresRule, Tone::Trouble, false},
    Importance{TakesSnapshot, Tone::Leader, false},
    Importance{UsesMembers, Tone::Leader, false},
    Importance{ChangesMembers, Tone::Leader, false},
    Importance{SendsWhileWriting, Tone::Leader, false},
    Importance{TransfersLeadership, Tone::Leader, false},
    Importance{AbortsTransfer, Tone::Leader, false},
    Importance{SendsTimeoutNow, Tone::Leader, false},
    Importance{QueuesRead, Tone::Leader, false},
    Importance{AnswersRead, Tone::Leader, false},
    Importance{AppendsEntries, Tone::Leader, false},
    Importance{AppendsRequest, Tone::Leader, false},
    Importance{RemovesConflict, Tone::Trouble, false},
    Importance{InstallsSnapshot, Tone::Leader, false},
    Importance{ErasesVote, Tone::Trouble, false},
    Importance{IsLostAsLeader, Tone::Trouble, false},
    Importance{FallsSilent, Tone::Trouble, false},
    Importance{StepsDown, Tone::Follower, false},
    Importance{GrantsVote, Tone::Candidate, false}, // a candidate that steps down may vote in the same step
    Importance{RequestsPreVotes, Tone::Candidate, false},
    Importance{Commits, Tone::Leader, false},
    Importance{StartsElection, Tone::Candidate, false},
    Importance{IsNamedLeader, Tone::Leader, false},
    Importance{BecomesLeader, Tone::Leader, false},
    Importance{StartsFromBackup, Tone::Trouble, false},
    Importance{HasLostEntries, Tone::Trouble, false},
};

constexpr std::size_t rank_of(raft::NodeEventKind kind) {
    for (std::size_t i = 0; i < kByWeight.size(); ++i) {
        if (kByWeight[i].kind == kind) return i;
    }
    return kByWeight.size();
}

constexpr auto kRanks = [] {
    std::array<std::size_t, raft::kNodeEventNames.size()> ranks{};
    for (std::size_t kind = 0; kind < ranks.size(); ++kind)
        ranks[kind] = rank_of(static_cast<raft::NodeEventKind>(kind));
    return ranks;
}();
static_assert(std::ranges::find(kRanks, kByWeight.size()) == kRanks.end(), "an event kind has no importance");

constexpr int kInputWeight = 100; // more than any node event

// Returns whether the rule is judged on every heartbeat.
bool applies_every_heartbeat(raft::Rule rule) {
    switch (rule) {
        case raft::Rule::HeartbeatWhenDue:
        case raft::Rule::CommitWhatLeaderCommitted:
        case raft::Rule::MatchWhatIsAcknowledged:
        case raft::Rule::BackUpOnMismatch:
        case raft::Rule::RemoveConflicts: return true;
        default: return false;
    }
}

} // namespace

const Importance& importance_of(raft::NodeEventKind kind) {
    return kByWeight[kRanks[static_cast<std::size_t>(kind)]];
}

bool is_minor(const Page& page, const Record& record) {
    switch (record.kind) {
        case Record::Kind::NodeEvent:
            if (record.is(SendsSnapshot)) return !record.is(Record::kAwaited);
            return importance_of(static_cast<raft::NodeEventKind>(record.subkind)).minor ||
                   (record.is(IgnoresRule) && applies_every_heartbeat(record.rule));
        case Record::Kind::Message:
        case Record::Kind::Timer:
        case Record::Kind::Disk: return true;
        // For a steady load, only failures are worth a row.
        case Record::Kind::Client:
            return record.is(Record::kFromLoad) &&
                   static_cast<sim::ClientEvent::Kind>(record.subkind) <= sim::ClientEvent::Kind::Done;
        // A request is shown by the client's own event. In manual mode, a trigger is shown by the event that it
        // triggers.
        case Record::Kind::Input:
            return std::holds_alternative<sim::Request>(page.input_of(record)) ||
                   (record.is(Record::kManual) &&
                    sim::traits_of(page.input_of(record)).meaning == sim::InputMeaning::Trigger);
    }
    return false;
}

int weight_of(const Page& page, const Record& record) {
    int weight = 1;
    if (record.kind == Record::Kind::NodeEvent) weight = static_cast<int>(kRanks[record.subkind]) + 2;
    if (record.kind == Record::Kind::Input) weight = kInputWeight;
    return is_minor(page, record) ? weight : weight + 2 * kInputWeight;
}

// --- Highlights ---

namespace {

constexpr std::uint8_t bit_of(EventKind kind) {
    return static_cast<std::uint8_t>(1U << static_cast<unsigned>(kind));
}

// The role as displayed: a stopped node has none (0).
constexpr std::uint8_t displayed_role(std::uint8_t state) {
    return (state & Record::kUp) == 0 ? 0 : static_cast<std::uint8_t>(state & (Record::kUp | Record::kRole));
}

bool is_leader(std::uint8_t state) {
    const Record node{.state = state};
    return node.up() && node.role() == raft::Role::Leader;
}

// True if both are the same step: taken by another node, or in response to another node.
bool is_same_step(const Highlight& a, const Highlight& b) {
    if (a.similar_step != b.similar_step) return false;
    switch (a.similar_step) {
        case SimilarStep::Nothing: return false;
        case SimilarStep::AppendsEntries:
            // Compare the term too: with a safety rule disabled, two leaders may have different entries at one index.
            return a.first == b.first && a.last == b.last && a.term == b.term && a.peer == b.peer && a.node != b.node;
        case SimilarStep::LearnsCommit:
        case SimilarStep::RemovesConflict:
            return a.first == b.first && a.last == b.last && a.term == b.term && a.node != b.node;
        case SimilarStep::BacksUp: return a.node == b.node && a.last == b.last && a.peer != b.peer;
        case SimilarStep::KeepsUncommitted: return a.node == b.node && a.last == b.last;
        case SimilarStep::TakesSnapshot: return a.last == b.last && a.node != b.node;
        case SimilarStep::GrantsVote:
        case SimilarStep::RejectsEntries:
        case SimilarStep::RefusesVote:
        case SimilarStep::GrantsPreVote:
        case SimilarStep::RefusesPreVote:
        case SimilarStep::DisregardsCandidate: return a.peer == b.peer && a.term == b.term && a.node != b.node;
        case SimilarStep::CountsPreVote:
        case SimilarStep::CountsPreVoteRefusal:
        case SimilarStep::CountsVote:
        case SimilarStep::CountsRefusal: return a.node == b.node && a.term == b.term && a.peer != b.peer;
        case SimilarStep::AdoptsTerm: return a.term == b.term;
        case SimilarStep::FutileElection:
        case SimilarStep::LoadReplication: return true;
    }
    return false;
}

} // namespace

SimilarStep similar_step_of(NodeEventKind kind) {
    switch (kind) {
        case NodeEventKind::AppendsEntries: return SimilarStep::AppendsEntries;
        case NodeEventKind::LearnsCommit: return SimilarStep::LearnsCommit;
        case NodeEventKind::GrantsVote: return SimilarStep::GrantsVote;
        case NodeEventKind::RefusesVote: return SimilarStep::RefusesVote;
        case NodeEventKind::CountsVote: return SimilarStep::CountsVote;
        case NodeEventKind::CountsRefusal: return SimilarStep::CountsRefusal;
        case NodeEventKind::GrantsPreVote: return SimilarStep::GrantsPreVote;
        case NodeEventKind::RefusesPreVote: return SimilarStep::RefusesPreVote;
        case NodeEventKind::CountsPreVote: return SimilarStep::CountsPreVote;
        case NodeEventKind::CountsPreVoteRefusal: return SimilarStep::CountsPreVoteRefusal;
        case NodeEventKind::DisregardsCandidate: return SimilarStep::DisregardsCandidate;
        case NodeEventKind::AdoptsTerm: return SimilarStep::AdoptsTerm;
        case NodeEventKind::RejectsEntries: return SimilarStep::RejectsEntries;
        case NodeEventKind::BacksUp: return SimilarStep::BacksUp;
        case NodeEventKind::RemovesConflict: return SimilarStep::RemovesConflict;
        case NodeEventKind::KeepsUncommitted: return SimilarStep::KeepsUncommitted;
        case NodeEventKind::TakesSnapshot: return SimilarStep::TakesSnapshot;
        default: return SimilarStep::Nothing;
    }
}

bool is_grouped_by_peer(SimilarStep step) {
    return step == SimilarStep::CountsVote || step == SimilarStep::CountsRefusal ||
           step == SimilarStep::CountsPreVote || step == SimilarStep::CountsPreVoteRefusal ||
           step == SimilarStep::BacksUp || step == SimilarStep::KeepsUncommitted;
}

Highlights::Highlights(const sim::World& start)
    : cluster_(start),
      periods_(cluster_, start.committed.index),
      committed_(start.committed.index),
      sees_all_nodes_(sim::Capabilities(start).unobserved_nodes().empty()) {
    find_loads(start);
}

void Highlights::find_loads(const sim::World& world) {
    loads_.clear();
    for (const sim::Client& client : world.clients) {
        if (client.recent.from_load) loads_.insert(client.id);
    }
}

void Highlights::begin_moment(sim::Time at) {
    moment_ = {};
    moment_.at = at;
    moment_.summary = {.at = at, .leadership = cluster_.leadership(), .committed = committed_};
}

void Highlights::add(const sim::World& world, const Page& page, const Record& record, bool is_wrong_answer) {
    if (record.at != moment_.at) {
        finish_moment();
        begin_moment(record.at);
    }
    const bool is_node_event = record.kind == Record::Kind::NodeEvent;
    if (is_node_event || record.kind == Record::Kind::Input) update_cluster(world, page, record);
    if (is_node_event) add_node_event(world, page, record);
    if (record.kind == Record::Kind::Client) {
        if (record.is(Record::kFromLoad)) {
            loads_.insert(record.client);
        } else {
            loads_.erase(record.client);
        }
    }
    if (!is_wrong_answer && (is_minor(page, record) || is_routine(record))) return;

    moment_.only_load = moment_.only_load && replicates_load(page, record);
    if (is_node_event) {
        moment_.nodes.insert(record.node);
    } else {
        moment_.other_events = true;
    }
    const int weight = weight_of(page, record);
    if (weight <= moment_.weight) return;
    moment_.weight = weight;
    moment_.repeated = is_node_event && (record.state & Record::kRepeated) != 0;
    Highlight& highlight = moment_.highlight;
    highlight.number = page.number_of(record);
    highlight.term = static_cast<std::uint32_t>(record.term);
    highlight.first = static_cast<std::uint32_t>(record.first);
    highlight.last = static_cast<std::uint32_t>(record.last);
    highlight.node = record.node;
    highlight.peer = record.peer;
    highlight.similar_step = SimilarStep::Nothing;
    if (!is_node_event) return;
    const auto kind = static_cast<NodeEventKind>(record.subkind);
    highlight.similar_step =
        is_of_futile_election(cluster_, record) ? SimilarStep::FutileElection : similar_step_of(kind);
}

// A leader that learns of one more copy of an entry usually commits it soon, so this gets no row. It does get one
// if no majority can be reached, or if a majority has the entry and that is not enough (§5.4.2).
bool Highlights::is_routine(const Record& record) const {
    return record.is(NodeEventKind::KeepsUncommitted) && record.rule == raft::Rule::CommitOnlyOnMajority &&
           cluster_.reaches_majority(record.node);
}

bool Highlights::replicates_load(const Page& page, const Record& record) const {
    if (loads_.empty() || record.kind != Record::Kind::NodeEvent || record.last == 0) return false;
    switch (static_cast<NodeEventKind>(record.subkind)) {
        case NodeEventKind::AppendsRequest:
        case NodeEventKind::KeepsUncommitted:
        case NodeEventKind::Commits:
        case NodeEventKind::LearnsCommit: break;
        case NodeEventKind::AppendsEntries:
            // A follower that receives entries committed long ago is catching up, which is worth a row.
            if (record.first < record.last && record.first <= committed_) return false;
            break;
        default: return false;
    }
    return loads_.contains(page.node_event_of(record).entry.client);
}

void Highlights::update_cluster(const sim::World& world, const Page& page, const Record& record) {
    if (record.node < raft::kMaxNodes) {
        const std::uint8_t before = cluster_.state(record.node);
        if (displayed_role(before) != displayed_role(record.state)) {
            moment_.highlight.kinds |= bit_of(EventKind::RoleChange);
            if (is_leader(before)) moment_.leadership_ends = true;
        }
        cluster_.set_node(record.node, record.state, record.term);
        cluster_.set_configuration(world.servers[record.node].node);
        if (sim::Capabilities(world).knows_configurations())
            track_membership_change(world.servers[record.node].node, is_leader(record.state));
    }
    if (record.kind != Record::Kind::Input) return;
    const bool is_load = std::holds_alternative<sim::Load>(page.input_of(record));
    if (!is_load && !is_minor(page, record)) moment_.highlight.kinds |= bit_of(EventKind::Fault);
    const sim::Groups before = cluster_.groups();
    cluster_.set_links(world);
    if (before != cluster_.groups()) moment_.summary.groups_changed = true;
}

void Highlights::track_membership_change(const raft::Node& node, bool leading) {
    if (!leading && changing_.contains(node.id)) moment_.highlight.node_abandoning_change = node.id;
    if (leading && !node.target_members.empty() && node.target_members != node.configuration.members) {
        changing_.insert(node.id);
    } else {
        changing_.remove(node.id);
    }
}

// Returns whether the candidate challenges a working leader, either as a non-member or while the nodes disregard
// candidates. It rarely wins and the leader often stays in place, so its election does not begin a period.
bool Highlights::campaigns_against_live_leader(const sim::World& world, const Record& record) const {
    const Leadership leadership = cluster_.leadership();
    if (!sim::Capabilities(world).knows_configurations() || leadership.leader == raft::kNobody || leadership.paused ||
        !leadership.has_quorum)
        return false;
    if (!world.servers[leadership.leader].node.configuration.contains(record.node)) return true;
    return world.config.options.extensions.contains(raft::Rule::DisregardCandidates) &&
           world.servers[record.node].recent.transfer_term != record.term;
}

void Highlights::add_node_event(const sim::World& world, const Page& page, const Record& record) {
    // A row counts one attempt for each of its moments, so a moment with several is not grouped.
    const auto add_attempt = [&](bool& has_attempt) {
        moment_.other_events = moment_.other_events || has_attempt;
        has_attempt = true;
    };
    switch (static_cast<NodeEventKind>(record.subkind)) {
        case NodeEventKind::SendsHeartbeat:
            if (record.is(Record::kAlone)) return;
            if (rounds_.empty() || rounds_.back() != record.at) rounds_.push_back(record.at);
            return;
        case NodeEventKind::StartsElection:
            moment_.highlight.kinds |= bit_of(EventKind::Election);
            add_attempt(moment_.highlight.starts_election);
            if (cluster_.reaches_majority(record.node) && !campaigns_against_live_leader(world, record)) {
                moment_.summary.election_term = std::max(moment_.summary.election_term, record.term);
            }
            return;
        case NodeEventKind::RequestsPreVotes: add_attempt(moment_.highlight.starts_pre_vote); return;
        case NodeEventKind::BecomesLeader: {
            // In joint consensus the event counts only the votes of one of the two majorities.
            const auto votes = cluster_.is_joint(record.node)
                                   ? std::nullopt
                                   : value_of(page.node_event_of(record).reason, raft::Fact::Votes);
            moment_.highlight.wins_election = true;
            moment_.summary.wins.push_back({record.at, record.term, record.node, static_cast<int>(votes.value_or(0))});
            return;
        }
        case NodeEventKind::Commits: moment_.highlight.kinds |= bit_of(EventKind::Commit); [[fallthrough]];
        case NodeEventKind::LearnsCommit: committed_ = std::max(committed_, record.last); return;
        default: return;
    }
}

void Highlights::finish_moment() {
    if (moment_.at < 0 || moment_.weight == 0) return;
    moment_.summary.committed_after = committed_;
    periods_.add_moment(moment_.summary, cluster_);
    Highlight next = moment_.highlight;
    next.at = moment_.at;
    next.committed = static_cast<std::uint32_t>(committed_);
    if (moment_.nodes.size() != 1 || moment_.other_events || moment_.repeated || moment_.leadership_ends) {
        next.similar_step = SimilarStep::Nothing;
    }
    if (moment_.only_load) next.similar_step = SimilarStep::LoadReplication;
    next.row = continues_row(next) ? all_.back().row : static_cast<std::uint32_t>(all_.size());
    all_.push_back(next);
    moment_ = {};
}

bool Highlights::continues_row(const Highlight& next) const {
    if (all_.empty() || !is_same_step(all_.back(), next)) return false;
    if (periods_.all().back().start_time > all_.back().at) return false;
    const bool spans_heartbeats =
        next.similar_step == SimilarStep::FutileElection || next.similar_step == SimilarStep::LoadReplication;
    return spans_heartbeats || rounds_between(all_.back().at, next.at).size() < kMinRoundsPerRow;
}

std::size_t Highlights::first_after(sim::Time at) const {
    return static_cast<std::size_t>(std::ranges::upper_bound(all_, at, {}, &Highlight::at) - all_.begin());
}

std::size_t Highlights::end_of_row(std::size_t row) const {
    const auto end =
        std::ranges::upper_bound(all_.begin() + static_cast<std::ptrdiff_t>(row), all_.end(), row, {}, &Highlight::row);
    return static_cast<std::size_t>(end - all_.begin());
}

SharedList<sim::Time>::Slice Highlights::rounds_between(sim::Time from, sim::Time to) const {
    const auto first = std::ranges::upper_bound(rounds_, from);
    const auto last = std::ranges::lower_bound(first, rounds_.end(), to);
    return {first, last};
}

raft::Index Highlights::committed_at(sim::Time at) const {
    const std::size_t after = first_after(at);
    return after == 0 ? periods_.all()[0].committed : all_[after - 1].committed;
}

raft::Index Highlights::committed_between(std::size_t first, std::size_t last) const {
    if (first >= last) return 0;
    return all_[last - 1].committed - (first == 0 ? periods_.all()[0].committed : all_[first - 1].committed);
}

} // namespace history::inline abi
