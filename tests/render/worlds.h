// Runs and views for the rendering tests.
#pragma once

#include <vector>

#include "raft/history/run.h"
#include "render/scene/view.h"
#include "render/timeline/timeline.h"

namespace render_tests {

inline constexpr render::Rect kArea{0, 0, 1130, 690}; // of a usual stage
inline constexpr raft::NodeId kC = 2;

constexpr sim::Time ms(sim::Time count) {
    return count * sim::kMillisecond;
}

sim::Config config(int nodes, sim::TimeMode time_mode = sim::TimeMode::Timed);

// Five nodes. An input fires C's election timer at 100 ms, so C becomes the leader.
history::Run with_leader_c(std::vector<sim::TimedInput> inputs = {});

// C leads; A B are cut off from C D E at 300 ms, after SET 5 is committed.
history::Run partitioned();

// There is no leader; each node holds a log with entries of these terms: SET 1, SET 2 …
history::Run with_logs(const std::vector<std::vector<raft::Term>>& logs);

// The leader and the followers (a) to (f) of Figure 7.
const std::vector<std::vector<raft::Term>>& figure_7();

render::View view(const char* language = "en", bool dark = false);

// The timeline of branch 0, simulated up to `to`. Valid until the run is simulated further.
render::Timeline timeline_of(history::Run& run, sim::Time from, sim::Time to);

} // namespace render_tests
