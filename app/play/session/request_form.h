// The contents of the request box: its validation, and the inputs that it produces. Independent of the GUI.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/play/session/view_actions.h"
#include "raft/sim/world.h"

namespace app {

// The operations in the order of raft::Op, as they are shown and typed.
constexpr std::array<std::pair<raft::Op, std::string_view>, 3> kOperations{
    {{raft::Op::Set, "SET"}, {raft::Op::Add, "ADD"}, {raft::Op::Get, "GET"}}};

enum class NumberError : std::uint8_t { None, Missing, NotANumber, TooLarge };

struct ParsedNumber {
    std::int64_t value = 0;
    NumberError error = NumberError::None;
};

// Parses a 64-bit integer with an optional sign and surrounding whitespace.
ParsedNumber parse_number(std::string_view typed);

// Returns the catalog key of the form's error, or an empty string if the form is valid.
std::string_view validation_error(const RequestForm& form, const sim::World& world);

// Returns the clients that would send the request now. Unless the form names a client, a single request joins the queue
// of one that is already sending to the same receiver, so that values arrive in order. If that client is stuck, a free
// one sends the request at once.
std::vector<raft::ClientId> clients_of(const RequestForm& form, const sim::World& world);

// Returns the inputs that send the request, or none if the form is invalid.
std::vector<sim::Input> inputs_of(const RequestForm& form, const sim::World& world);

// Returns the form for a value that the user has dragged onto a node. Such a value is never queued: if the form's
// client is still waiting for a reply, a free client sends the request instead.
RequestForm addressed_to(raft::NodeId node, RequestForm form, const sim::World& world);

// Returns whether the node's leader is down, or the node knows none on its side of a partition. Clients reach every
// node and ask again after a refusal, so a request to such a node would end with the leader of the other side.
bool lacks_leader(const sim::World& world, raft::NodeId node);

// Increments the value after a SET request, so that consecutive log entries can be told apart.
void increment_value(RequestForm& form);

// Moves an operation that was typed into the number field ("ADD 2", "get") to the operation field.
void extract_typed_op(RequestForm& form);

// Returns false if no node on this node's side of a partition can get enough votes. A flawed cluster may need fewer, so
// the result is always true for one.
bool can_side_elect_leader(const sim::World& world, raft::NodeId node);

} // namespace app
