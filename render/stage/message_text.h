// The short texts that describe messages and client requests on the stage.
#pragma once

#include <string>

#include "raft/sim/world.h"
#include "render/stage/canvas.h"

namespace render {

// Returns whether a client's request is shown with its serial number (§8). This is the case if the client resent the
// request without having been refused, so that several nodes may append it.
inline bool shows_number(const sim::Client& client) {
    return client.unrefused_attempts > 1;
}

// " #2" if the number is shown, otherwise "". Messages about an earlier request than the current one always show it.
inline std::string number_suffix(const sim::World& world, raft::ClientId id, raft::RequestNumber request) {
    const sim::Client* client = sim::find_client(world, id);
    if (client == nullptr || (client->request == request && !shows_number(*client))) return {};
    return " #" + std::to_string(request);
}

// The importance of a message. Labels of more important messages are placed first.
enum class MessagePriority { Routine, Vote, Entry, Client };

struct MessageTexts {
    std::string full;  // "AppendEntries · entry 3"
    std::string brief; // "entry 3"
    MessagePriority priority = MessagePriority::Routine;
};

MessageTexts message_texts(const sim::World& world, const raft::Message& message, const Catalog& catalog);

} // namespace render
