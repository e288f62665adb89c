// Leadership transfer (Ongaro's thesis, 3.10): the leader brings a member's log up to date and sends it TimeoutNow,
// which makes it start an election immediately. Meanwhile the leader refuses new requests. If no new leader is elected,
// it accepts them again.
#pragma once

#include "raft/core/node.h"

namespace raft::inline abi {

// Starts a transfer. A new request replaces a transfer in progress.
void transfer_leadership(Node& node, const TransferRequested& request, Effects& out);

// Sends TimeoutNow once the leader knows that the transferee has its entire log.
void try_send_timeout_now(Node& node, Effects& out);

// Called on each heartbeat of a transferring leader. Aborts the transfer after one election timeout.
void tick_transfer(Node& node, Effects& out);

// Returns whether a transferring leader refuses the request. It refuses only new requests.
bool refuses_during_transfer(const Node& node, const ClientRequest& request, bool is_new, Effects& out);

// Returns whether the election is part of a transfer. Even a node that disregards candidates answers it (thesis 4.2.3).
bool is_transfer_election(const Message& message, const RequestVote& request, Effects& out);

void handle(Node& node, const Message& message, const TimeoutNow& request, Effects& out);

} // namespace raft::inline abi
