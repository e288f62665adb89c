// The journey and the card of the open message, cached from frame to frame.
#pragma once

#include <optional>
#include <tuple>

#include "app/framework/cached.h"
#include "app/play/panel_data/world_version.h"
#include "raft/history/message_journey.h"
#include "render/stage/message_card.h"

namespace app {

class MessageData {
  public:
    // Returns the card at the time of `world`, which must be known on the branch. Returns null if the branch has no
    // such message, as for the id 0. The card is valid until the next call.
    const render::MessageCard* update(const history::Run& run, history::BranchId branch, const sim::World& world,
                                      sim::MessageId message, const render::Catalog& catalog);

    // Returns null if update() did.
    const history::MessageJourney* journey() const { return journey_ ? &*journey_ : nullptr; }
    // Returns whether the last update found a different message under the same id, as it can on another branch.
    bool is_replaced() const { return is_replaced_; }

  private:
    // A branch, its number of inputs, and a message.
    using JourneyKey = std::tuple<history::Identity, std::size_t, sim::MessageId>;

    JourneyKey key_;
    std::optional<history::MessageJourney> journey_;
    bool is_replaced_ = false;
    // The flag says whether time has passed since the journey's end.
    Cached<std::tuple<JourneyKey, WorldVersion, bool, const render::Catalog*>, render::MessageCard> card_;
};

} // namespace app
