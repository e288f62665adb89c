// Measures the longest frame in runs under client load, at several lengths. No frame should take more than 100 ms.

#include <benchmark/benchmark.h>

#include <algorithm>
#include <ctime>
#include <vector>

#include "bench/hour.h"
#include "bench/verify.h"

namespace {

constexpr raft::NodeId kPausedNode = 4;

// Each client sends ten requests a second to A, which leads.
file::Scenario run_under_load(const std::vector<raft::Command>& commands) {
    file::Scenario scenario;
    scenario.config.seed = 7;
    scenario.inputs.push_back({0, sim::FireTimer{0}});
    raft::ClientId client = 0;
    for (const raft::Command& command : commands)
        scenario.inputs.push_back({sim::kSecond / 2, sim::Load{++client, 10, {}, command}});
    return scenario;
}

file::Scenario run_with_paused_node() {
    file::Scenario scenario = run_under_load({{raft::Op::Add, 1}});
    scenario.inputs.push_back({sim::kSecond, sim::Pause{kPausedNode}});
    return scenario;
}

// Goes to the second that the benchmark's argument names, and performs the actions with a second of frames after each.
void measure_actions(benchmark::State& state, file::Scenario scenario, const std::vector<app::Action>& actions,
                     bool (*is_done)(const sim::World&)) {
    auto languages = bench::HourProgram::load_languages();
    if (!bench::verify(state, languages.has_value(), "the catalogs cannot be loaded")) return;
    bench::HourProgram window(std::move(*languages), std::move(scenario));
    window.set_playing(false);
    if (!bench::verify(state, window.go_to(state.range(0) * sim::kSecond), "the run was not played to its end")) return;
    std::clock_t longest = 0;
    for (auto _ : state) {
        for (const app::Action& action : actions) {
            for (int frame = 0; frame < 60; ++frame) {
                const std::clock_t start = std::clock();
                if (frame == 0) window.program().apply(action);
                window.frame();
                longest = std::max(longest, std::clock() - start);
            }
        }
    }
    bench::verify(state, is_done(window.session().history().newest_world()), "the actions had no effect");
    state.counters["max_ms"] = static_cast<double>(longest) * 1e3 / CLOCKS_PER_SEC;
}

// Steps through the requests with the Why tab open, and then through the election after a crash of the leader.
void load_why(benchmark::State& state) {
    std::vector<app::Action> actions{app::ShowTab{app::Tab::Why}};
    actions.insert(actions.end(), 6, app::StepToStop{true});
    actions.emplace_back(app::StepToStop{false});
    actions.emplace_back(app::ApplyInputs{std::vector<sim::Input>{sim::Kill{0}}});
    actions.insert(actions.end(), 20, app::StepToStop{true});
    measure_actions(state, run_under_load({{raft::Op::Add, 1}, {raft::Op::Get, 0}, {raft::Op::Set, 7}}), actions,
                    [](const sim::World& world) { return sim::current_leader(world).value_or(0) != 0; });
}

// Opens each tab, and asks why the paused follower lags behind, which plays other futures and other pasts.
void load_why_not(benchmark::State& state) {
    using enum app::Tab;
    measure_actions(
        state, run_with_paused_node(),
        {app::Select{render::NodeTarget{kPausedNode}}, app::ShowTab{Node}, app::ShowTab{Clients}, app::ShowTab{Roles},
         app::ShowTab{Code}, app::ShowTab{Safety}, app::ShowTab{Why}, app::AskWhyNot{why::IsUpToDate{kPausedNode}},
         app::AskWhyNot{why::Leads{kPausedNode}}, app::StepToStop{true}},
        [](const sim::World& world) { return !world.servers[kPausedNode].backlog.empty(); });
}

// Resumes the paused follower, which handles all messages that it has missed, and steps on.
void load_resume(benchmark::State& state) {
    measure_actions(
        state, run_with_paused_node(),
        {app::Select{render::NodeTarget{kPausedNode}},
         app::ApplyInputs{std::vector<sim::Input>{sim::Resume{kPausedNode}}}, app::StepToStop{true},
         app::ShowTab{app::Tab::Events}, app::ShowTab{app::Tab::Why}, app::StepToStop{false}, app::PlayOrPause{}},
        [](const sim::World& world) { return world.servers[kPausedNode].node.commit_index > 100; });
}

// The same run without a window. Four times the pause should cost at most six times the time.
void load_resume_without_window(benchmark::State& state) {
    file::Scenario scenario = run_with_paused_node();
    const sim::Time resumes_at = state.range(0) * sim::kSecond;
    scenario.inputs.push_back({resumes_at, sim::Resume{kPausedNode}});
    for (auto _ : state) {
        sim::Cursor cursor(scenario.config);
        cursor.play(sim::InputSequence(scenario.inputs), resumes_at + sim::kSecond / 2);
        if (!bench::verify(state, cursor.world().servers[kPausedNode].node.commit_index > 100, "it did not catch up"))
            break;
    }
}

BENCHMARK(load_why)->Arg(270)->Arg(2700)->Iterations(1)->Unit(benchmark::kMillisecond);
BENCHMARK(load_why_not)->Arg(270)->Arg(1080)->Arg(5400)->Iterations(1)->Unit(benchmark::kMillisecond);
BENCHMARK(load_resume)->Arg(270)->Arg(1080)->Arg(5400)->Iterations(1)->Unit(benchmark::kMillisecond);
BENCHMARK(load_resume_without_window)->Arg(270)->Arg(1080)->Unit(benchmark::kMillisecond);

} // namespace
