// Finds the origin of a client's request, even if it had to wait: at the client for an earlier answer, or as a read at
// a leader.
#pragma once

#include <cstdint>

#include "raft/why/causes/past.h"
#include "raft/why/causes/reasons.h"

namespace why {

// `first_send` is the event in which the client first sends the request. Returns the number of the input that gave the
// client this request or started its load, or 0 if it is unknown.
std::uint64_t request_origin(const Past& past, const history::RecordedEvent& first_send);

// Returns the event in which the node queued the client's newest read, or 0 if it is unknown.
std::uint64_t waiting_read_of(const Past& past, const history::RecordedEvent& event, raft::NodeId node,
                              raft::ClientId client);

// For a client that is made to retry, returns the event in which it last sent the same request, or 0 if there is none.
std::uint64_t previous_attempt(const Past& past, const history::RecordedEvent& retry);

// Returns whether the node redirected the client in a step that no client request triggered. That happens when a read
// was still waiting as the node stepped down.
bool redirects_waiting_client(const Past& past, const history::RecordedEvent& node_event);

// Returns the event that appended the client's newest entry to the node's log. Its number is 0 if it is unknown.
Reason append_of(const Past& past, const history::RecordedEvent& event, raft::NodeId node, raft::ClientId client);

// Returns whether the client is only now sending a request that was queued earlier. The answer that it waited for in
// between is not a reason for the request. `cause` is the cause of the client's event.
bool begins_request(const Past& past, const history::Record& client, std::uint64_t cause);

} // namespace why
