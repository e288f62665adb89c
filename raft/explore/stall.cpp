#include "raft/explore/stall.h"

#include <algorithm>

#include "raft/explore/flaws.h"
#include "raft/explore/staging.h"
#include "raft/sim/cursor.h"

namespace explore::inline abi {
namespace {

constexpr std::uint64_t kWorkPerTrial = 3000;
constexpr std::uint64_t kMaxStates = 20'000;
constexpr std::size_t kMaxCandidates = 600;
constexpr int kSlowClock = 50; // percent: this node's shortest timeout is then the others' longest

raft::Term highest_term(const sim::World& world) {
    raft::Term term = 0;
    for (const sim::Server& server : world.servers)
        term = std::max(term, server.node.current_term);
    return term;
}

// A correct cluster may lag until the next request, or have a few split votes. So a stall counts only if it survives a
// second request and a long wait.
bool stays_stuck(file::Scenario scenario, const sim::World& world) {
    const sim::Request next{sim::free_client(world), std::nullopt, {raft::Op::Get, 0}};
    scenario.inputs.push_back({world.now + kStallDuration, next});
    return stall_of(scenario.config, scenario.inputs, 10 * kStallDuration).has_value();
}

} // namespace

std::optional<Stall> stall_of(const sim::Config& config, std::span<const sim::TimedInput> inputs, sim::Time duration) {
    const sim::InputSequence sequence(inputs);
    const sim::Time begin = inputs.back().at;
    sim::Cursor cursor(config);
    cursor.play(sequence, begin + duration / 2);
    const raft::Term term_halfway = highest_term(cursor.world());
    cursor.play(sequence, begin + duration);
    const sim::World& world = cursor.world();
    const sim::Client& client = *sim::find_client(world, std::get<sim::Request>(inputs.back().input).client);
    if (client.state != sim::Client::State::Done) return Stall::NoAnswer;
    if (highest_term(world) > term_halfway) return Stall::EndlessElections;
    const auto lags = [&](const sim::Server& server) {
        return server.up && sim::configuration_of(world).contains(server.node.id) &&
               server.node.last_applied < world.committed.index;
    };
    return std::ranges::any_of(world.servers, lags) ? std::optional(Stall::NodeLagsBehind) : std::nullopt;
}

// There are three rounds, each with a list of fault combinations. The first begins with the empty combination.
StallSearch::StallSearch(file::Scenario opening, const SearchTask& task)
    : opening_(std::move(opening)), start_(task.start), states_(task), rounds_{{{}}, {}, {}} {
    const raft::NodeSet members = sim::configuration_of(start_).members;
    for (NodeId stopped = 0; stopped < start_.node_count(); ++stopped) {
        const NodeId spare = start_.servers.back().node.id;
        if (members.contains(stopped) && !members.contains(spare)) {
            rounds_[0].push_back(
                {sim::Kill{stopped}, sim::Kill{spare}, sim::ChangeMembers{members.union_with({spare})}});
        }
        rounds_[1].push_back({sim::Kill{stopped}});
        for (NodeId slow = 0; slow < start_.node_count(); ++slow) {
            if (slow != stopped) rounds_[2].push_back({sim::Kill{stopped}, sim::SetClock{slow, kSlowClock}});
        }
    }
}

// Returns whether one of the round's faults makes the next candidate stall.
bool StallSearch::try_next() {
    const std::vector<Move> moves = states_.moves_to(candidates_[next_++]);
    const MovePlayer staged = stage(start_, moves, Ending::WithoutMessages);
    for (const std::vector<sim::Input>& faults : rounds_[round_]) {
        MovePlayer player = staged;
        if (!faults.empty()) player.wait(kTimeBetweenSteps);
        for (const sim::Input& fault : faults)
            player.apply(fault);
        player.wait(kTimeBetweenSteps);
        player.apply(sim::SetTimeMode{sim::TimeMode::Timed});
        const raft::Command command{raft::Op::Set, 9}; // the value is arbitrary
        player.apply(sim::Request{sim::free_client(player.world()), std::nullopt, command});
        found_ = continued(opening_, player);
        const bool flawed_cluster_stalls =
            stall_of(found_.config, found_.inputs) && stays_stuck(found_, player.world());
        if (!flawed_cluster_stalls) continue;
        const bool correct_cluster_stalls = stall_of(with_flaws(found_.config, {}), found_.inputs).has_value();
        if (correct_cluster_stalls) continue;
        found_.until = player.world().now + kStallDuration;
        move_count_ = moves.size() + faults.size();
        return true;
    }
    return false;
}

Search::Status StallSearch::advance(std::uint64_t work) {
    if (candidates_.empty()) {
        if (states_.advance(work) == Search::Status::Running && states_.state_count() < kMaxStates)
            return Search::Status::Running;
        candidates_ = states_.states_with_distinct_nodes();
        candidates_.resize(std::min(candidates_.size(), kMaxCandidates));
    }
    for (std::uint64_t done = 0; done < work; done += kWorkPerTrial * rounds_[round_].size()) {
        if (try_next()) return Search::Status::Found;
        if (next_ < candidates_.size()) continue;
        next_ = 0;
        if (++round_ == rounds_.size()) return Search::Status::Exhausted;
    }
    return Search::Status::Running;
}

} // namespace explore::inline abi
