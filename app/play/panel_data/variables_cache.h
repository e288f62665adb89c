// The nodes' variables at an earlier time, with which the table of logs compares the present ones.
#pragma once

#include <tuple>
#include <vector>

#include "app/framework/cached.h"
#include "app/play/session/session.h"
#include "raft/history/replay.h"
#include "render/scene/view.h"

namespace app {

class VariablesCache {
  public:
    // The time must not be after the session's.
    const std::vector<render::NodeVariables>& at(const Session& session, sim::Time time) {
        return cached_.get({session.identity(), session.version(), time}, [&] {
            return render::variables_of(*history::WorldAt(session.run(), {session.position().branch, time}));
        });
    }

  private:
    Cached<std::tuple<history::Identity, std::uint64_t, sim::Time>, std::vector<render::NodeVariables>> cached_;
};

} // namespace app
