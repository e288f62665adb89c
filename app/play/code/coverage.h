// Which steps of a node the listing covers. It is Figure 2 with a few options, and the engine can do more.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/play/code/listing.h"
#include "app/play/code/node_step.h"

namespace app {

// What a step involves that the listing does not have.
enum class Outside : std::uint8_t {
    Flaws, // see Listing::conflict
    SlowDisk,
    Snapshot,
    Members,
    Transfer,
    PreVote,
    Stickiness,
    CheckQuorum,
    Read,
    Retry,       // of a client's request (§8)
    ChangedHint, // the rejection was sent under another setting of `back_up`
};
// The end of its key in the catalog.
std::string_view name_of(Outside outside);

// Returns nullopt if the listing, given the same state and the same trigger, does what the node did.
std::optional<Outside> outside_of(const Listing& listing, const NodeStep& step);

// Returns what a message belongs to if the listing has no handler for it.
std::optional<Outside> outside_of(const raft::Body& body);

// Returns the id of the line that begins the method which handles the message, or an empty id.
std::string_view handler_of(const raft::Body& body);
// The same for any step.
std::string_view handler_of(const NodeStep& step);

} // namespace app
