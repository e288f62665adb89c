// Keeps the marks of a violation from one frame to the next, in a film or a comparison.
#pragma once

#include <tuple>

#include "app/framework/cached.h"
#include "app/play/panel_data/world_version.h"
#include "app/play/text/violation_labels.h"

namespace app {

class ViolationCache {
  public:
    const render::ViolationMarks& get(const history::History& history, const sim::World& world,
                                      const render::Catalog& catalog) {
        // Some violations are marked only at the very time of their event.
        const bool is_at_event = !history.events(world.now, world.now).empty();
        return marks_.get({history.identity(), version_of(world), is_at_event, &catalog},
                          [&] { return violation_marks(history, world, catalog); });
    }

    // Increases whenever the marks are computed.
    std::uint64_t version() const { return marks_.version(); }

  private:
    Cached<std::tuple<history::Identity, WorldVersion, bool, const render::Catalog*>, render::ViolationMarks> marks_;
};

} // namespace app
