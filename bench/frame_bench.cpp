// Measures the CPU cost of a frame of the whole program, playing at the end of an hour's recording. It alternates with
// Dear ImGui's demo window within one run.
#include <benchmark/benchmark.h>
#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <cstddef>
#include <ctime>
#include <utility>
#include <vector>

#include "bench/hour.h"
#include "bench/verify.h"

namespace {

using bench::kHour;

constexpr int kFramesPerTurn = 20;

// Expands all sections of the demo and fills the screen. By default it shows little more than their names.
void open_demo() {
    ImGuiWindow* window = ImGui::FindWindowByName("Dear ImGui Demo");
    ImGui::SetWindowPos(window, {0, 0});
    ImGui::SetWindowSize(window, {1600, 1000});
    for (const char* chapter : {"Help", "Configuration", "Window options", "Widgets", "Layout & Scrolling",
                                "Popups & Modal windows", "Tables & Columns", "Inputs & Focus"}) {
        window->StateStorage.SetInt(window->GetID(chapter), 1);
    }
}

double median(std::vector<double> numbers) {
    const auto middle = numbers.begin() + static_cast<std::ptrdiff_t>(numbers.size() / 2);
    std::ranges::nth_element(numbers, middle);
    return *middle;
}

template <class Work>
double microseconds_of(Work work) {
    const std::clock_t start = std::clock();
    for (int i = 0; i < kFramesPerTurn; ++i)
        work();
    return static_cast<double>(std::clock() - start) * 1e6 / CLOCKS_PER_SEC / kFramesPerTurn;
}

void frame_beside_demo(benchmark::State& state) {
    auto languages = bench::Hour::languages();
    if (!bench::verify(state, languages.has_value(), "the catalogs cannot be loaded")) return;
    bench::Hour ours(std::move(*languages), bench::an_hour());
    if (!bench::verify(state, ours.go_to(kHour), "the hour was not played to its end")) return;
    ours.play(true);

    bench::Screen theirs({1600, 1000});
    const auto demo_frame = [&] { theirs.frame([] { ImGui::ShowDemoWindow(); }); };
    demo_frame();
    open_demo();
    std::vector<double> frames;
    std::vector<double> demos;
    std::vector<double> ratios;
    for (auto _ : state) {
        ours.enter();
        frames.push_back(microseconds_of([&] { ours.frame(); }));
        theirs.enter();
        demos.push_back(microseconds_of(demo_frame));
        ratios.push_back(frames.back() / demos.back());
    }
    bench::verify(state, ours.has_drawn_since(kHour, true), "the frames did not show the run");
    state.counters["ours_us"] = median(frames);
    state.counters["demo_us"] = median(demos);
    state.counters["ratio"] = median(ratios);
}

BENCHMARK(frame_beside_demo)->Iterations(50)->Unit(benchmark::kMillisecond);

} // namespace
