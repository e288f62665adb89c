// Runs the whole program on an hour's recording, as in the window.
#pragma once

#include <filesystem>
#include <optional>
#include <utility>
#include <variant>

#include "app/play/ui/run_screen.h"
#include "app/program/program.h"
#include "bench/screen.h"

namespace bench {

inline constexpr sim::Time kHour = 3600 * sim::kSecond;

// Two requests a second for an hour. With `faults`, a node is killed and restarted every 20 s, and the network is
// partitioned every five minutes.
inline file::Scenario one_hour_scenario(bool faults = false) {
    file::Scenario scenario;
    for (sim::Time t = sim::kSecond; t < kHour; t += sim::kSecond / 2) {
        scenario.inputs.push_back({t, sim::Request{1, std::nullopt, {raft::Op::Add, 1}}});
        const sim::Time second = t / sim::kSecond;
        if (!faults || t % sim::kSecond != 0) continue;
        const auto node = static_cast<sim::NodeId>(second / 20 % 5);
        if (second % 20 == 5) scenario.inputs.push_back({t, sim::Kill{node}});
        if (second % 20 == 10) scenario.inputs.push_back({t, sim::Restart{node}});
        if (second % 300 == 100) scenario.inputs.push_back({t, sim::Partition{{0, 0, 1, 1, 1}}});
        if (second % 300 == 140) scenario.inputs.push_back({t, sim::Heal{}});
    }
    return scenario;
}

class HourProgram {
  public:
    static std::filesystem::path assets() { return std::filesystem::path(RAFTARIUM_SOURCE_DIR) / "assets"; }

    // Returns nullopt if the catalogs cannot be loaded.
    static std::optional<app::Languages> load_languages() {
        auto loaded = app::Languages::load(assets());
        if (!std::holds_alternative<app::Languages>(loaded)) return std::nullopt;
        return std::get<app::Languages>(std::move(loaded));
    }

    HourProgram(app::Languages languages, file::Scenario scenario)
        : folder_(std::filesystem::temp_directory_path() / "raftarium-bench"),
          screen_({1600, 1000}),
          program_({.assets = assets(),
                    .languages = std::move(languages),
                    .folders = {folder_ / "config", folder_ / "state"},
                    .settings = {},
                    .file = {},
                    .scenario = std::move(scenario),
                    .offers_last_run = false}) {}
    HourProgram(const HourProgram&) = delete;
    HourProgram& operator=(const HourProgram&) = delete;
    ~HourProgram() {
        screen_.make_current();
        std::filesystem::remove_all(folder_);
    }

    void make_current() { screen_.make_current(); }
    app::Program& program() { return program_; }
    const app::Session& session() const { return app::last_session(program_.workspace()); }

    void frame() {
        program_.prepare_frame(screen_.fonts(), 1, app::PointingDevice::Mouse);
        screen_.frame([&] { program_.frame(1.0 / 60); });
    }

    // Seeks to a time. Returns whether it was reached.
    bool go_to(sim::Time at) {
        program_.apply(app::GoTo{at});
        for (int i = 0; i < 100'000 && session().now() != at; ++i)
            frame();
        return session().now() == at;
    }

    // Whether the last frame drew something, and time has passed since `start` if and only if the run is playing.
    bool has_drawn_since(sim::Time start, bool playing) {
        make_current();
        return ImGui::GetDrawData()->TotalVtxCount > 0 && (session().now() > start) == playing;
    }

    void set_playing(bool playing) {
        if (session().playing() != playing) program_.apply(app::PlayOrPause{});
    }

  private:
    std::filesystem::path folder_;
    Screen screen_;
    app::Program program_;
};

} // namespace bench
