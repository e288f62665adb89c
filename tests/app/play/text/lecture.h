// Acts on a paused run as a lecturer would, and writes down the caption after each action and each press of →.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "app/play/panel_data/caption_track.h"
#include "app/play/session/session.h"

namespace app_tests {

class Lecture {
  public:
    Lecture(const file::Scenario& scenario, const render::Catalog& catalog) : session_(scenario), catalog_(catalog) {
        session_.set_playing(false);
    }

    app::Session& session() { return session_; }
    const sim::World& world() const { return session_.world(); }
    raft::NodeId leader() const { return sim::current_leader(world()).value(); }

    app::Caption act(std::vector<sim::Input> inputs) { return apply(app::ApplyInputs{std::move(inputs)}); }
    app::Caption step() { return apply(app::StepToStop{true, {}}); }
    // Writes with a client of its own, which does not retry.
    app::Caption write(raft::NodeId to, std::int64_t value) {
        return act({sim::Request{sim::free_client(world()), to, {raft::Op::Set, value}, /*retries=*/false}});
    }

    // Steps until a step only plays a round of heartbeats. The transcript leaves that step out.
    void step_until_quiet() {
        constexpr std::size_t kMaxSteps = 100;
        do {
            step();
        } while (session_.history().stops().has_event_at(session_.now()) && captions_.size() < kMaxSteps);
        captions_.pop_back();
    }

    // Returns the captions since the last call.
    std::vector<app::Caption> take_transcript() { return std::exchange(captions_, {}); }

  private:
    app::Caption apply(const app::SessionAction& action) {
        session_.apply(action);
        while (!session_.settled())
            session_.tick(0);
        return captions_.emplace_back(track_.update({.run = session_.past().run,
                                                     .branch = session_.past().end.branch,
                                                     .world = world(),
                                                     .playback = app::CaptionTrack::Playback::Paused},
                                                    catalog_));
    }

    app::Session session_;
    const render::Catalog& catalog_;
    app::CaptionTrack track_;
    std::vector<app::Caption> captions_;
};

} // namespace app_tests
