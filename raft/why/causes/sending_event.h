// Finds the node event that caused a message to be sent.
#pragma once

#include <cstdint>

#include "raft/core/message.h"
#include "raft/why/causes/past.h"

namespace why {

template <class Body>
bool has_body(const history::Record& message) {
    return message.kind == history::Record::Kind::Message && message.body == raft::Body(Body()).index();
}

// Returns whether the record is the delivery of a message from one node to another.
inline bool is_between_nodes(const history::Record& record) {
    return record.is(sim::MessageEvent::Kind::Delivered) && record.node < raft::kMaxNodes &&
           record.peer < raft::kMaxNodes;
}

// Returns the number of the node event that caused a message. `event` is the record of the message being sent.
std::uint64_t sending_event(const Past& past, const history::RecordedEvent& event);

} // namespace why
