#include "render/stage/timer_ring.h"

#include <algorithm>

#include "raft/sim/next_heartbeat.h"
#include "render/color.h"
#include "render/stage/role_looks.h"

namespace render {

namespace {

// The time left on the timer; 0: it is due. In manual mode it does not change.
sim::Time time_left(const StageCanvas& canvas, const sim::Server& server) {
    if (server.timer_standing.has_begun()) return server.timer_standing.left;
    return std::max<sim::Time>(server.timer_due - canvas.world.now, 0);
}

} // namespace

void draw_timer_ring(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Point center = canvas.place(node).center;
    const float radius = canvas.places.ring;
    const float width = canvas.places.ring_width();
    canvas.scene.shapes.emplace_back(Circle{center, radius, kNone, {canvas.theme.ring_track, width}});
    const bool has_time = server.timer_due != sim::kNever || server.timer_standing.has_begun();
    if (!server.up || !has_time) return;

    // All nodes use the largest timeout as the full ring, so that different random timeouts look different.
    const sim::Timing& timing = canvas.world.config.timing;
    const sim::Time whole = server.timer == raft::Timer::Heartbeat ? timing.heartbeat : timing.election.most;
    const double part =
        static_cast<double>(time_left(canvas, server)) / static_cast<double>(std::max<sim::Time>(whole, 1));
    if (part <= 0) return;
    const Color color = colors_of(canvas.theme, look_of(server)).line;
    canvas.scene.shapes.emplace_back(Arc{.center = center,
                                         .radius = radius,
                                         .from = 0,
                                         .to = static_cast<float>(std::min(part, 1.0)),
                                         .stroke = {faded(color, server.paused ? 0.4F : 1), width}});
}

std::string timer_words(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Server& server = canvas.world.servers[node];
    const Words& words = canvas.words;
    if (!server.up) return std::string(words.get("stage.on_disk"));
    if (server.paused && server.backlog.empty()) return std::string(words.get("stage.paused"));
    if (server.paused) {
        return words.fill("stage.paused_backlog", {{"count", std::to_string(server.backlog.size())}});
    }
    if (canvas.world.config.told) return {}; // a run that another program recorded has no timers
    if (!sim::has_timer(server)) return {};
    const bool heartbeat = server.timer == raft::Timer::Heartbeat;
    if (server.timer_due == sim::kNever) {
        return std::string(words.get(heartbeat ? "stage.heartbeat_by_hand" : "stage.election_by_hand"));
    }
    const sim::Time ms = (time_left(canvas, server) + sim::kMillisecond / 2) / sim::kMillisecond;
    const std::string_view beat = sim::would_send_heartbeat(server.node) ? "stage.heartbeat_in" : "stage.timer_in";
    return words.fill(heartbeat ? beat : "stage.election_in", {{"ms", std::to_string(ms)}});
}

} // namespace render
