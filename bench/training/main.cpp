// The work from which the compiler learns the engine's common paths. It resembles what users run, and not the
// benchmarks. It is deterministic, so that every build gets the same profile.
#include "raft/check/invariants.h"
#include "raft/check/trial.h"
#include "raft/sim/presets.h"

namespace {

// The cluster idles, then serves a client, and then replaces a few leaders.
void play_ordinary_run(sim::World world, sim::Listener listener) {
    const auto wait = [&](int heartbeats) {
        sim::advance(world, world.now + heartbeats * world.config.timing.heartbeat, listener);
    };
    wait(3000);
    for (int request = 0; request < 1000; ++request) {
        sim::apply(world, sim::Request{1, {}, {raft::Op::Set, request}}, listener);
        wait(2);
    }
    for (int crash = 0; crash < 30; ++crash) {
        const raft::NodeId leader = sim::current_leader(world).value_or(0);
        sim::apply(world, sim::Kill{leader}, listener);
        wait(30);
        sim::apply(world, sim::Restart{leader}, listener);
    }
}

void play_with_and_without_monitor(sim::Config config) {
    for (const int nodes : {3, 5, 7}) {
        config.options.nodes = static_cast<std::uint8_t>(nodes);
        const sim::World world = sim::make_world(config);
        check::Monitor monitor(world);
        play_ordinary_run(world, {});
        play_ordinary_run(world, sim::Listener(monitor, raft::TraceLevel::Events));
    }
}

} // namespace

int main() {
    play_with_and_without_monitor({});
    for (const sim::ClusterPreset& preset : sim::kClusterPresets) {
        sim::Config config;
        config.timing.election = preset.election;
        config.timing.heartbeat = preset.heartbeat;
        config.options.replicate = preset.replicate;
        config.options.extensions = preset.extensions;
        play_with_and_without_monitor(config);
    }
    // These reach the rare paths, which would otherwise be optimised for size.
    for (std::uint64_t seed = 1; seed <= 500; ++seed)
        check::play(check::random_schedule(seed));
}
