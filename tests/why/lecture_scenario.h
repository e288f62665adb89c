// Generates runs like those in a lecture: a few inputs on a small cluster, half of them just before the question. Node
// 0 is the first leader. Links may fail in one direction, messages may be limited to one entry, and snapshots are
// frequent.
#pragma once

#include <algorithm>
#include <cstdlib>

#include "tests/sim/random_scenario.h"

namespace why_tests {

// Returns how many lectures a test plays. Set RAFTARIUM_LECTURES for a longer search.
inline std::uint64_t lecture_count() {
    const char* value = std::getenv("RAFTARIUM_LECTURES");
    return value != nullptr ? std::strtoull(value, nullptr, 10) : 300;
}

struct Lecture {
    sim::testing::RandomScenario scenario;
    sim::Time asked_at = 0;
};

inline sim::Input random_lecture_input(sim::Random& random, int nodes) {
    const auto target = static_cast<raft::NodeId>(random.between(0, nodes - 1));
    const auto other = static_cast<raft::NodeId>((target + random.between(1, nodes - 1)) % nodes);
    const raft::NodeId node = random.chance(25) ? sim::kTheLeader : target;
    const auto client = static_cast<raft::ClientId>(random.between(1, 3));
    switch (random.between(0, 13)) {
        case 0: return sim::Kill{node};
        case 1: return sim::Restart{target};
        case 2: return sim::Pause{node};
        case 3: return sim::FireTimer{target};
        case 4: return sim::Isolate{node};
        case 5:
        case 6: return sim::Cut{target, other, false};
        case 7: return sim::Loss{100, target, other};
        case 8: return sim::TakeSnapshot{node};
        case 9: return sim::TransferLeadership{target};
        case 10: return sim::testing::random_partition(random);
        default:
            return sim::Request{client, random.chance(50) ? std::optional(target) : std::nullopt, {raft::Op::Add, 1}};
    }
}

inline Lecture lecture(std::uint64_t seed) {
    using sim::kMillisecond;
    sim::Random random(seed);
    Lecture lecture;
    sim::Config& config = lecture.scenario.config;
    config.seed = random.next();
    config.options.nodes = random.chance(50) ? 3 : 5;
    config.options.replicate = random.chance(50) ? raft::Replicate::AtOnce : raft::Replicate::Heartbeat;
    config.options.snapshot_every = static_cast<std::uint32_t>(random.between(0, 3));
    config.timing.max_entries = random.chance(30) ? 1 : 0;
    config.timing.disk = random.chance(30) ? random.between(5, 40) * kMillisecond : 0;
    if (random.chance(30)) config.options.extensions.insert(raft::Rule::PreVote);
    lecture.asked_at = random.between(250, 1800) * kMillisecond;
    lecture.scenario.inputs.push_back({100 * kMillisecond, sim::FireTimer{0}});
    for (std::int64_t i = random.between(2, 9); i > 0; --i) {
        const sim::Time lead_time = random.chance(50) ? random.between(0, 60) * kMillisecond
                                                      : random.between(0, lecture.asked_at - 150 * kMillisecond);
        lecture.scenario.inputs.push_back(
            {lecture.asked_at - lead_time, random_lecture_input(random, config.options.nodes)});
    }
    std::ranges::stable_sort(lecture.scenario.inputs, {}, &sim::TimedInput::at);
    return lecture;
}

// A lecture with what real systems add: extensions to Figure 2, membership changes, reads, slow links and drifting
// clocks.
inline Lecture lecture_with_extensions(std::uint64_t seed) {
    Lecture extended = lecture(seed);
    sim::Random random(~seed);
    sim::Config& config = extended.scenario.config;
    const int nodes = config.options.nodes;
    for (const raft::RuleInfo& rule : raft::kExtensions) {
        if (random.chance(25)) config.options.extensions.insert(rule.rule);
    }
    if (config.options.extensions.contains(raft::Rule::ReadByLease))
        config.options.extensions.insert(raft::Rule::DisregardCandidates);
    if (random.chance(30)) config.options.initial_members = raft::NodeSet::first(nodes - 1);
    config.options.snapshot_parts = random.chance(30) ? 3 : 1;
    for (std::int64_t i = random.between(1, 4); i > 0; --i) {
        const sim::Time lead_time =
            random.between(0, random.chance(50) ? 60 * sim::kMillisecond : extended.asked_at / 2);
        const auto node = static_cast<raft::NodeId>(random.between(0, nodes - 1));
        const auto random_input = [&]() -> sim::Input {
            switch (random.between(0, 6)) {
                case 0:
                case 1:
                case 2: {
                    raft::NodeSet members = raft::NodeSet::first(nodes);
                    if (random.chance(70)) members.remove(node);
                    return sim::ChangeMembers{members, random.chance(60)};
                }
                case 3: return sim::SetClock{node, static_cast<int>(random.between(30, 300))};
                case 4: return sim::Latency{{20 * sim::kMillisecond, 90 * sim::kMillisecond}, node, {}};
                default:
                    return sim::Request{4, random.chance(50) ? std::optional(node) : std::nullopt, {raft::Op::Get, 0}};
            }
        };
        extended.scenario.inputs.push_back({extended.asked_at - lead_time, random_input()});
    }
    std::ranges::stable_sort(extended.scenario.inputs, {}, &sim::TimedInput::at);
    return extended;
}

// A lecture with one or two rules disabled. AppendOnlyAsLeader stays enabled: otherwise different entries could share
// an index and a term, and no sentence could say which one it means.
inline Lecture lecture_without_rules(std::uint64_t seed) {
    Lecture result = lecture(seed);
    sim::Random random(~seed);
    for (std::int64_t i = random.between(1, 2); i > 0; --i) {
        const auto index = static_cast<std::size_t>(random.between(0, std::ssize(raft::kSwitchableRules) - 1));
        result.scenario.config.options.disabled_rules.insert(raft::kSwitchableRules[index].rule);
    }
    result.scenario.config.options.disabled_rules.erase(raft::Rule::AppendOnlyAsLeader);
    return result;
}

} // namespace why_tests
