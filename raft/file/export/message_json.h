// Writes messages for the state and event outputs.
#pragma once

#include "raft/core/message.h"
#include "raft/file/text/json_writer.h"

namespace file::inline abi {

// Adds "type" (the paper's names, or "ClientRequest" and "ClientReply"), "from" and "to". A client is written as
// "client 1".
void add_envelope(Json& object, const raft::Message& message);

// Adds the fields of the message body, such as "vote_granted". Entries appear only as a range ("entries_from",
// "entries_to"); their contents are in the event in which the leader appends them.
void add_body(Json& object, const raft::Message& message);

// Adds "last_included_index", "last_included_term" and the state machine's "value".
void add_snapshot(Json& object, const raft::Snapshot& snapshot);

// { "index": 1, "term": 1, "op": "SET 5" }
Json entry_json(raft::Index index, const raft::Entry& entry);

} // namespace file::inline abi
