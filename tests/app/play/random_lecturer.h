// Steps through a paused run and acts on it at random, as a lecturer who improvises would.
#pragma once

#include <random>

#include "raft/sim/choices.h"
#include "tests/app/interface.h"

namespace app_tests {

inline void settle(app::Session& session) {
    session.finish_step();
    while (!session.settled())
        session.tick(0);
    session.finish_step();
}

inline void apply_and_settle(app::Session& session, const app::SessionAction& action) {
    session.apply(action);
    settle(session);
}

class RandomLecturer {
  public:
    static constexpr int kMoves = 40; // in a session

    explicit RandomLecturer(std::uint32_t seed) : random_(seed) {}

    file::Scenario scenario() {
        file::Scenario scenario = quiet_scenario(below(2) == 0 ? 3 : 5);
        scenario.config.seed = below(1000);
        if (below(4) == 0) scenario.config.options.extensions.insert(raft::Rule::PreVote);
        if (below(4) == 0) scenario.config.timing.disk = 5 * sim::kMillisecond;
        if (below(3) == 0) scenario.config.timing.latency = {10 * sim::kMillisecond, 10 * sim::kMillisecond};
        if (below(4) == 0) {
            scenario.inputs = {{0, sim::Kill{2}}, {0, sim::Latency{.range = kSlow, .from = 0, .to = 1, .both = true}}};
        }
        return scenario;
    }

    void move(app::Session& session) {
        const std::uint32_t roll = below(10);
        if (roll < 5 && !session.waits_for_user()) {
            apply_and_settle(session, app::StepToStop{true, {}});
        } else if (roll == 5) {
            apply_and_settle(session, app::StepToStop{false, {}});
        } else {
            apply_and_settle(session, app::ApplyInputs{action_on(session.world())});
            session.set_playing(false); // leaving manual mode starts playback
        }
    }

  private:
    static constexpr sim::Range kSlow{40 * sim::kMillisecond, 40 * sim::kMillisecond};

    std::uint32_t below(std::size_t limit) { return static_cast<std::uint32_t>(random_() % limit); }

    std::vector<sim::Input> action_on(const sim::World& world) {
        const bool is_manual = world.config.time_mode == sim::TimeMode::Manual;
        if (const auto choices = sim::choices(world); is_manual && !choices.empty() && below(4) > 0)
            return {choices[below(choices.size())].input};
        const auto node = static_cast<raft::NodeId>(below(world.servers.size()));
        const auto other = static_cast<raft::NodeId>((node + 1) % world.node_count());
        const raft::NodeId leader = sim::current_leader(world).value_or(node);
        switch (below(14)) {
            case 0: return {sim::Kill{leader}};
            case 1: return {sim::Kill{node}, sim::Kill{other}};
            case 2:
            case 3: return {sim::Restart{node}, sim::Restart{other}};
            case 4: return {world.servers[node].paused ? sim::Input(sim::Resume{node}) : sim::Pause{node}};
            case 5: return {sim::Cut{node, other}};
            case 6: return {sim::Isolate{leader}};
            case 7: return {sim::Heal{}};
            case 8: return {sim::FireTimer{node}};
            case 9: return {sim::Drop{world.network.next_id() - 1}};
            case 10: return {sim::SetTimeMode{is_manual ? sim::TimeMode::Timed : sim::TimeMode::Manual}};
            case 11: return {sim::Latency{.range = kSlow, .from = node, .to = other, .both = true}};
            default: return {sim::Request{sim::free_client(world), leader, {raft::Op::Set, below(9)}}};
        }
    }

    std::mt19937 random_;
};

} // namespace app_tests
