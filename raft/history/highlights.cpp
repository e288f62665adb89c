#include "raft/history/highlights.h"

#include <algorithm>

#include "raft/core/events.h"
#include "raft/history/event_importance.h"

namespace sim {
namespace {

using raft::NodeEventKind;

constexpr std::uint8_t bit_of(EventKind kind) {
    return static_cast<std::uint8_t>(1U << static_cast<unsigned>(kind));
}

// The role as displayed: a stopped node has none (0).
constexpr std::uint8_t shown_role(std::uint8_t state) {
    return (state & Record::kUp) == 0 ? 0 : static_cast<std::uint8_t>(state & (Record::kUp | Record::kRole));
}

bool leads(std::uint8_t state) {
    const Record node{.state = state};
    return node.up() && node.role() == raft::Role::Leader;
}

bool is_of_election(NodeEventKind deed) {
    switch (deed) {
        case NodeEventKind::StartsElection:
        case NodeEventKind::GrantsVote:
        case NodeEventKind::RefusesVote:
        case NodeEventKind::CountsVote:
        case NodeEventKind::CountsRefusal:
        case NodeEventKind::AsksForPreVotes:
        case NodeEventKind::GrantsPreVote:
        case NodeEventKind::RefusesPreVote:
        case NodeEventKind::CountsPreVote:
        case NodeEventKind::CountsPreRefusal:
        case NodeEventKind::AdoptsTerm:
        case NodeEventKind::StepsDown: return true;
        default: return false;
    }
}

SimilarStep alike_of(NodeEventKind deed) {
    switch (deed) {
        case NodeEventKind::AppendsEntries: return SimilarStep::AppendsEntries;
        case NodeEventKind::LearnsCommit: return SimilarStep::LearnsCommit;
        case NodeEventKind::GrantsVote: return SimilarStep::GrantsVote;
        case NodeEventKind::RefusesVote: return SimilarStep::RefusesVote;
        case NodeEventKind::CountsVote: return SimilarStep::CountsVote;
        case NodeEventKind::CountsRefusal: return SimilarStep::CountsRefusal;
        case NodeEventKind::GrantsPreVote: return SimilarStep::GrantsPreVote;
        case NodeEventKind::RefusesPreVote: return SimilarStep::RefusesPreVote;
        case NodeEventKind::CountsPreVote: return SimilarStep::CountsPreVote;
        case NodeEventKind::CountsPreRefusal: return SimilarStep::CountsPreRefusal;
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

// True if both are the same step: taken by another node, or in response to another node.
bool is_same_step(const Highlight& a, const Highlight& b) {
    if (a.alike != b.alike) return false;
    switch (a.alike) {
        case SimilarStep::Nothing: return false;
        case SimilarStep::AppendsEntries:
            // The term too: with a safety rule switched off, two leaders may have different entries at one index.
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
        case SimilarStep::CountsPreRefusal:
        case SimilarStep::CountsVote:
        case SimilarStep::CountsRefusal: return a.node == b.node && a.term == b.term && a.peer != b.peer;
        case SimilarStep::AdoptsTerm: return a.term == b.term;
        case SimilarStep::ElectionWithoutMajority:
        case SimilarStep::LoadReplication: return true;
    }
    return false;
}

} // namespace

Highlights::Highlights(const World& start) : cluster_(start), periods_(cluster_), committed_(start.committed.index) {
    find_loads(start);
}

void Highlights::find_loads(const World& world) {
    loads_.clear();
    for (const Client& client : world.clients) {
        if (client.recent.of_load) loads_.insert(client.id);
    }
}

void Highlights::open(Time at) {
    moment_ = {};
    moment_.at = at;
    moment_.summary = {.at = at, .led = cluster_.leadership(), .committed = committed_};
}

void Highlights::take(const World& world, const Page& page, const Record& record) {
    if (record.at != moment_.at) {
        close();
        open(record.at);
    }
    const bool is_deed = record.kind == Record::Kind::Deed;
    if (is_deed || record.kind == Record::Kind::Taken) update_cluster(world, page, record);
    if (is_deed) take_node_event(world, page, record);
    if (record.kind == Record::Kind::Client) {
        if (record.is(Record::kOfLoad)) {
            loads_.insert(record.client);
        } else {
            loads_.erase(record.client);
        }
    }
    if (is_minor(page, record) || is_routine(record)) return;

    moment_.only_load = moment_.only_load && serves_load(page, record);
    if (is_deed) {
        moment_.nodes.insert(record.node);
    } else {
        moment_.other_events = true;
    }
    const int weight = weight_of(page, record);
    if (weight <= moment_.weight) return;
    moment_.weight = weight;
    moment_.repeated = is_deed && (record.state & Record::kAgain) != 0;
    Highlight& highlight = moment_.highlight;
    highlight.number = page.number_of(record);
    highlight.term = static_cast<std::uint32_t>(record.term);
    highlight.first = static_cast<std::uint32_t>(record.first);
    highlight.last = static_cast<std::uint32_t>(record.last);
    highlight.node = record.node;
    highlight.peer = record.peer;
    highlight.alike = SimilarStep::Nothing;
    if (!is_deed) return;
    const auto deed = static_cast<NodeEventKind>(record.what);
    const bool by_leader = record.peer < raft::kMaxNodes && leads(cluster_.state(record.peer));
    const bool follows = by_leader && (deed == NodeEventKind::AdoptsTerm || deed == NodeEventKind::StepsDown);
    const bool without_majority = is_of_election(deed) && !follows && !cluster_.reaches_majority(record.node);
    highlight.alike = without_majority ? SimilarStep::ElectionWithoutMajority : alike_of(deed);
}

// A leader that learns of one more copy of an entry usually commits it soon, so this is not worth a row. It is if no
// majority can be reached, or if a majority has the entry and that is not enough (§5.4.2).
bool Highlights::is_routine(const Record& record) const {
    return record.is(NodeEventKind::KeepsUncommitted) && record.rule == raft::Rule::CommitOnlyOnMajority &&
           cluster_.reaches_majority(record.node);
}

bool Highlights::serves_load(const Page& page, const Record& record) const {
    if (loads_.empty() || record.kind != Record::Kind::Deed || record.last == 0) return false;
    switch (static_cast<NodeEventKind>(record.what)) {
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
    return loads_.contains(page.deed_of(record).entry.client);
}

void Highlights::update_cluster(const World& world, const Page& page, const Record& record) {
    if (record.node < raft::kMaxNodes) {
        const std::uint8_t before = cluster_.state(record.node);
        if (shown_role(before) != shown_role(record.state)) {
            moment_.highlight.kinds |= bit_of(EventKind::RoleChange);
            if (leads(before)) moment_.leader_ends = true;
        }
        cluster_.set_node(record.node, record.state, record.term);
        cluster_.set_configuration(world.servers[record.node].node);
        if (!world.config.told) follow_change(world.servers[record.node].node, leads(record.state));
    }
    if (record.kind != Record::Kind::Taken) return;
    const bool asks = std::holds_alternative<Load>(page.input_of(record));
    if (!asks && !is_minor(page, record)) moment_.highlight.kinds |= bit_of(EventKind::Fault);
    const Groups before = cluster_.groups();
    cluster_.set_links(world);
    if (before != cluster_.groups()) moment_.summary.groups_changed = true;
}

void Highlights::follow_change(const raft::Node& node, bool leading) {
    if (!leading && changing_.contains(node.id)) moment_.highlight.forgets_change = node.id;
    if (leading && !node.wanted.empty() && node.wanted != node.configuration.members) {
        changing_.insert(node.id);
    } else {
        changing_.remove(node.id);
    }
}

// Such a candidate is rarely elected, and often the leader leads on: its election begins no period.
bool Highlights::stands_beside_leader(const World& world, const Record& record) const {
    const Leadership led = cluster_.leadership();
    if (world.config.told || led.leader == raft::kNobody || led.paused || !led.reaches) return false;
    if (!world.servers[led.leader].node.configuration.contains(record.node)) return true;
    return world.config.options.additions.contains(raft::Rule::DisregardCandidates) &&
           world.servers[record.node].recent.told_in != record.term;
}

void Highlights::take_node_event(const World& world, const Page& page, const Record& record) {
    switch (static_cast<NodeEventKind>(record.what)) {
        case NodeEventKind::SendsHeartbeat:
            if (record.is(Record::kAlone)) return;
            if (rounds_.empty() || rounds_.back() != record.at) rounds_.push_back(record.at);
            return;
        case NodeEventKind::StartsElection:
            moment_.highlight.kinds |= bit_of(EventKind::Election);
            moment_.highlight.stands = true;
            if (cluster_.reaches_majority(record.node) && !stands_beside_leader(world, record)) {
                moment_.summary.stood = std::max(moment_.summary.stood, record.term);
            }
            return;
        case NodeEventKind::AsksForPreVotes: moment_.highlight.asks = true; return;
        case NodeEventKind::BecomesLeader: {
            // In joint consensus the event counts only the votes of one of the two majorities.
            const auto votes =
                cluster_.is_joint(record.node) ? std::nullopt : value_of(page.deed_of(record).by, raft::Fact::Votes);
            moment_.highlight.wins = true;
            moment_.summary.wins.push_back({record.at, record.term, record.node, static_cast<int>(votes.value_or(0))});
            return;
        }
        case NodeEventKind::Commits: moment_.highlight.kinds |= bit_of(EventKind::Commit); [[fallthrough]];
        case NodeEventKind::LearnsCommit: committed_ = std::max(committed_, record.last); return;
        default: return;
    }
}

void Highlights::close() {
    if (moment_.at < 0 || moment_.weight == 0) return;
    moment_.summary.committed_after = committed_;
    periods_.take(moment_.summary, cluster_);
    Highlight next = moment_.highlight;
    next.at = moment_.at;
    next.committed = static_cast<std::uint32_t>(committed_);
    if (moment_.nodes.size() != 1 || moment_.other_events || moment_.repeated || moment_.leader_ends) {
        next.alike = SimilarStep::Nothing;
    }
    if (moment_.only_load) next.alike = SimilarStep::LoadReplication;
    next.row = continues_row(next) ? all_.back().row : static_cast<std::uint32_t>(all_.size());
    all_.push_back(next);
    moment_ = {};
}

bool Highlights::continues_row(const Highlight& next) const {
    if (all_.empty() || !is_same_step(all_.back(), next)) return false;
    if (periods_.all().back().begins > all_.back().at) return false;
    const bool goes_on =
        next.alike == SimilarStep::ElectionWithoutMajority || next.alike == SimilarStep::LoadReplication;
    return goes_on || rounds_between(all_.back().at, next.at).size() < kRoundsWorthARow;
}

std::size_t Highlights::first_after(Time at) const {
    return static_cast<std::size_t>(std::ranges::upper_bound(all_, at, {}, &Highlight::at) - all_.begin());
}

std::size_t Highlights::end_of_row(std::size_t row) const {
    const auto end =
        std::ranges::upper_bound(all_.begin() + static_cast<std::ptrdiff_t>(row), all_.end(), row, {}, &Highlight::row);
    return static_cast<std::size_t>(end - all_.begin());
}

SharedList<Time>::Slice Highlights::rounds_between(Time from, Time to) const {
    const auto first = std::ranges::upper_bound(rounds_, from);
    const auto last = std::ranges::lower_bound(first, rounds_.end(), to);
    return {first, last};
}

raft::Index Highlights::committed_at(Time at) const {
    const std::size_t after = first_after(at);
    return after == 0 ? 0 : all_[after - 1].committed;
}

raft::Index Highlights::committed_between(std::size_t first, std::size_t last) const {
    if (first >= last) return 0;
    return all_[last - 1].committed - (first == 0 ? 0 : all_[first - 1].committed);
}

} // namespace sim
