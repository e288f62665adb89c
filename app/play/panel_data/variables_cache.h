// The nodes' variables at an earlier position, with which the table of logs compares the present ones.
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
    // The position must not be after the session's.
    const std::vector<render::NodeVariables>& at(const Session& session, sim::Position position) {
        return cached_.get({session.identity(), session.version(), position}, [&] {
            return render::variables_of(*history::WorldAt(session.run(), session.branch(), position));
        });
    }

  private:
    Cached<std::tuple<history::Identity, std::uint64_t, sim::Position>, std::vector<render::NodeVariables>> cached_;
};

} // namespace app
