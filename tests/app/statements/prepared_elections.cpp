#include "tests/app/statements/prepared_elections.h"

#include <algorithm>
#include <vector>

namespace app_tests::statements {
namespace {

// A and some others have voted for A in term 2, and some of those have its entry. The rest is still in term 1.
std::vector<raft::Disk> disks_after_election(int nodes, sim::Random& random) {
    const std::int64_t voters = random.chance(85) ? nodes / 2 + 1 : 1;
    const bool has_appended = voters > 1 && random.chance(65);
    std::vector<raft::Disk> disks(static_cast<std::size_t>(nodes));
    for (raft::NodeId node = 0; node < nodes; ++node) {
        raft::Disk& disk = disks[node];
        disk.current_term = node < voters ? 2 : 1;
        if (node < voters) disk.voted_for = 0;
        disk.log.append({.term = 1, .command = {.op = raft::Op::Set, .number = 1}});
        if (has_appended && node < voters && (node == 0 || random.chance(60)))
            disk.log.append({.term = 2, .command = {.op = raft::Op::Set, .number = 2}});
    }
    if (random.chance(25)) disks.front().current_term = 3; // A has begun another election, which hides its vote
    return disks;
}

} // namespace

sim::testing::VariedRun prepared_election(std::uint64_t seed) {
    sim::Random random(sim::mix_bits(seed));
    const auto milliseconds = [&](sim::Time min, sim::Time max) {
        return random.between(min, max) * sim::kMillisecond;
    };
    sim::testing::VariedRun run;
    sim::Config& config = run.config;
    config.seed = seed;
    config.options.nodes = static_cast<std::uint8_t>(random.between(3, 5));
    const auto any_node = [&] { return static_cast<raft::NodeId>(random.between(0, config.options.nodes - 1)); };
    config.disks = disks_after_election(config.options.nodes, random);
    if (random.chance(15)) config.options.extensions.insert(raft::Rule::PreVote);
    if (random.chance(20)) config.timing.latency = {milliseconds(60, 120), milliseconds(120, 180)};
    if (random.chance(20)) config.timing.disk = milliseconds(20, 140);

    const bool has_own_timeouts = random.chance(85);
    for (raft::NodeId node = 0; has_own_timeouts && node < config.options.nodes; ++node) {
        // The nodes that are still in term 1 tend to time out first.
        const sim::Time timeout = config.disks[node].current_term == 1 ? milliseconds(90, 130) : milliseconds(100, 700);
        if (random.chance(75)) run.inputs.push_back({0, sim::SetOwnTimeout{node, sim::Range{timeout, timeout}}});
    }
    if (random.chance(50)) run.inputs.push_back({0, sim::Kill{0}});
    for (std::int64_t faults = random.between(0, 3); faults > 0; --faults) {
        const raft::NodeId from = any_node();
        const raft::NodeId to = any_node();
        if (from == to) continue;
        const sim::Latency slow{sim::Range{milliseconds(80, 150), milliseconds(150, 250)}, from, to};
        run.inputs.push_back({0, random.chance(70) ? sim::Input(sim::Cut{from, to, random.chance(50)}) : slow});
    }
    run.moment = random.chance(60) ? milliseconds(100, 220) : milliseconds(0, 900);
    run.inputs.push_back({random.between(0, run.moment), sim::Request{1, any_node(), {raft::Op::Set, 3}}});
    if (random.chance(25)) run.inputs.push_back({run.moment, sim::Kill{sim::kTheLeader}});
    if (random.chance(8)) run.inputs.push_back({run.moment, sim::SetTimeMode{sim::TimeMode::Manual}});
    return run;
}

bool has_voted(const Moment& moment, raft::NodeId voter, raft::NodeId candidate, raft::Term term) {
    const auto has_vote = [&](const auto& state) { return state.current_term == term && state.voted_for == candidate; };
    const std::vector<raft::Disk>& disks = moment.run().config.disks;
    return (!disks.empty() && has_vote(disks[voter])) ||
           std::ranges::any_of(moment.past().steps,
                               [&](const auto& step) { return step->node == voter && has_vote(step->after()); });
}

bool had_leader_before_run(const Moment& moment, raft::Term term) {
    return std::ranges::any_of(moment.run().config.disks, [term](const raft::Disk& disk) {
        for (raft::Index index = 1; index <= disk.log.last_index(); ++index) {
            if (disk.log.term_at(index) == term) return true;
        }
        return false;
    });
}

bool is_decided_before_run(const Moment& moment, raft::Term term) {
    const std::vector<raft::Disk>& disks = moment.run().config.disks;
    const auto votes_with_majority = [&](const raft::Disk& one) {
        const auto agrees = [&](const raft::Disk& other) {
            return other.current_term == term && other.voted_for == one.voted_for;
        };
        return one.voted_for != raft::kNobody && 2 * std::ranges::count_if(disks, agrees) > std::ssize(disks);
    };
    return had_leader_before_run(moment, term) || std::ranges::any_of(disks, votes_with_majority);
}

} // namespace app_tests::statements
