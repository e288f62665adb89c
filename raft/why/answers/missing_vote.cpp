#include "raft/why/answers/missing_vote.h"

#include <algorithm>
#include <utility>

#include "raft/sim/logs.h"
#include "raft/why/answers/coming.h"
#include "raft/why/answers/coming_votes.h"
#include "raft/why/answers/log_comparison.h"
#include "raft/why/answers/refusal.h"

namespace why {
namespace {

// True if a message that arrives at `due` comes after the candidate's election timer has fired again (§5.6).
bool is_too_late(const sim::Server& candidate, sim::Time due) {
    return due != sim::kNever && candidate.timer == raft::Timer::Election && due >= candidate.timer_due;
}

} // namespace

const sim::RecentVoteRequest* request_of(const sim::World& world, const raft::Node& candidate, NodeId voter) {
    const sim::RecentVoteRequest& request = world.servers[voter].recent.vote_requests[candidate.id];
    return request.term == candidate.current_term ? &request : nullptr;
}

Hindrance reason_without_reply(const sim::World& world, const raft::Node& candidate, NodeId voter) {
    const sim::Server& server = world.servers[voter];
    if (!server.up) return Hindrance::Stopped;
    if (server.paused) return Hindrance::Paused;
    const Hindrance back = hindrance_to(world, voter, candidate.id);
    if (const auto request = coming_request(world, candidate, voter)) {
        if (back == Hindrance::Cut || back == Hindrance::Lossy) return back;
        const Hindrance there = hindrance_of_link(world, candidate.id, voter);
        if (request->waits_for_disk && there != Hindrance::None) return there;
        if (is_too_late(world.servers[candidate.id], request->due)) return Hindrance::TooLate;
        return way_of(*request, Hindrance::SendersDisk);
    }
    // What has arrived is not kept away by a link that is cut since.
    const sim::RecentVoteRequest* request = request_of(world, candidate, voter);
    const Hindrance way = hindrance_between(world, candidate.id, voter);
    if (way != Hindrance::None && (request == nullptr || request->answered)) return way;
    const bool stays_behind = server.node.current_term < candidate.current_term &&
                              world.config.options.disabled_rules.contains(raft::Rule::StepDownOnHigherTerm);
    if (stays_behind) return Hindrance::EarlierTerm;
    if (request != nullptr && !request->answered) {
        return server.node.role == raft::Role::Leader ? Hindrance::Leads : Hindrance::Ignored;
    }
    if (request == nullptr && server.up_since > world.servers[candidate.id].timer_armed) return Hindrance::WasStopped;
    return world.config.options.disabled_rules.empty() ? Hindrance::Lost : Hindrance::NoAnswer;
}

namespace {

// Why the candidate does not count its own vote yet.
Hindrance reason_without_own_vote(const sim::World& world, NodeId candidate) {
    if (world.servers[candidate].paused) return Hindrance::Paused; // it does not notice that its disk has written
    const auto write = std::ranges::find(world.writes, candidate, &sim::DiskWrite::node);
    const bool late = write != world.writes.end() && is_too_late(world.servers[candidate], write->due);
    return late ? Hindrance::SlowDisk : Hindrance::Disk;
}

// Why the candidate does not have this vote yet. A reply on its way counts, whatever has become of the voter since.
Hindrance reason_without_vote(const sim::World& world, const raft::Node& candidate, NodeId voter) {
    if (voter == candidate.id) return reason_without_own_vote(world, voter);
    const Hindrance by = refusal(world, candidate, candidate.current_term, voter);
    const Hindrance way = hindrance_between(world, candidate.id, voter);
    const bool cut = way == Hindrance::Cut;
    const auto refused = [by](std::optional<raft::Rule> rule) { // its log may have changed since
        const Hindrance then = refusal_by(rule);
        return then == Hindrance::NewerLog && by != then ? Hindrance::Refused : then;
    };
    if (const auto reply = coming_reply(world, candidate, voter)) {
        const auto& body = std::get<raft::RequestVoteReply>(reply->message->body);
        if (!body.vote_granted) return refused(body.refused_by);
        if (is_too_late(world.servers[candidate.id], reply->due)) {
            // The voter confirms its vote to a copy of the request, and that answer may be faster.
            const auto copy = coming_request(world, candidate, voter);
            const bool in_time = copy && !is_too_late(world.servers[candidate.id], copy->due);
            return in_time ? Hindrance::InFlight : Hindrance::TooLate;
        }
        return way_of(*reply, world.servers[voter].paused ? Hindrance::Paused : Hindrance::Disk);
    }
    if (!world.servers[voter].up) return by == Hindrance::OtherVote ? by : Hindrance::Stopped;
    if (world.servers[voter].paused && is_of_leader(by)) return Hindrance::Paused; // it may be over when it goes on
    if (by == Hindrance::LaterTerm && cut) return Hindrance::CutLater;
    const sim::RecentVoteRequest* request = request_of(world, candidate, voter);
    const bool is_asked = coming_request(world, candidate, voter).has_value();
    if (request != nullptr && request->refused_by) return refused(request->refused_by);
    // What has become of the voter since it was asked, or since the request was lost, decided nothing.
    const bool is_over = !is_asked && !candidate.votes_refused.contains(voter);
    if (is_over && (request != nullptr || by == Hindrance::NewerLog)) {
        return reason_without_reply(world, candidate, voter); // add_newer_logs() tells of its log
    }
    // Who was not asked has ignored nobody.
    if (by != Hindrance::None && (is_asked || !is_of_leader(by))) return by;
    if (candidate.votes_refused.contains(voter)) return Hindrance::Refused;
    return reason_without_reply(world, candidate, voter);
}

} // namespace

void add_newer_logs(const sim::World& world, const raft::Node& candidate, Condition& votes) {
    if (world.config.options.disabled_rules.contains(raft::Rule::VoteOnlyIfUpToDate)) return;
    for (Without& one : votes.without) {
        one.newer_log = (needs_repair(one.by) || gives_no_answer(one.by) || one.by == Hindrance::Lost ||
                         one.by == Hindrance::OtherVote) &&
                        more_up_to_date(sim::log_of(world.servers[one.node]), sim::log_of(world.servers[candidate.id]));
    }
}

Condition votes_so_far(const sim::World& world, const raft::Node& candidate) {
    Condition votes{
        .need = Need::HasVotes, .node = candidate.id, .term = candidate.current_term, .have = candidate.votes_granted};
    for (const sim::Server& server : world.servers) {
        const NodeId voter = server.node.id;
        if (!votes.have.contains(voter)) votes.without.push_back({voter, reason_without_vote(world, candidate, voter)});
    }
    add_newer_logs(world, candidate, votes);
    count_members(votes, candidate.configuration);
    votes.status = standing_of(votes);
    return votes;
}

} // namespace why
