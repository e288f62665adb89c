#include "app/play/panel_data/message_data.h"

#include <utility>

#include "app/play/text/message_card_text.h"

namespace app {

const render::MessageCard* MessageData::update(const history::Run& run, history::BranchId branch,
                                               const sim::World& world, sim::MessageId message,
                                               const render::Catalog& catalog) {
    const JourneyKey key{run.identity(branch), run.inputs(branch).size(), message};
    is_replaced_ = false;
    if (key != key_ || (journey_ && world.now > journey_->searched_until)) {
        key_ = key;
        const auto previous = std::exchange(journey_, history::journey_of(run, branch, message));
        if (previous && journey_ && previous->in_flight.id == message) {
            const sim::InFlight& old = previous->in_flight;
            is_replaced_ = old.sent != journey_->in_flight.sent || old.message != journey_->in_flight.message;
        }
    }
    if (!journey_) return nullptr;
    return &card_.get({key, version_of(world), world.now > journey_->ended_at, &catalog},
                      [&] { return message_card_of(*journey_, run.history(branch), world, catalog); });
}

} // namespace app
