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

// Returns how often the client has sent its request again although a node may have accepted it. Following a redirect
// after a refusal is not a retry.
inline int retry_count(const sim::Client& client) {
    return shows_number(client) ? client.unrefused_attempts - 1 : 0;
}

// " #2" if the number is shown, otherwise "". Messages about an earlier request than the current one always show it.
inline std::string number_suffix(const sim::World& world, raft::ClientId id, raft::RequestNumber request) {
    const sim::Client* client = sim::find_client(world, id);
    if (client == nullptr || (client->request == request && !shows_number(*client))) return {};
    return " #" + std::to_string(request);
}

// The importance of a message. Labels of more important messages are placed first.
// `Rare` is for TimeoutNow and InstallSnapshot, which are the point of any picture that they appear in.
enum class MessagePriority { Routine, Vote, Entry, Client, Rare };

struct MessageTexts {
    std::string full;  // "AppendEntries · entry 3"
    std::string brief; // "entry 3"
    MessagePriority priority = MessagePriority::Routine;
};

MessageTexts message_texts(const sim::World& world, const raft::Message& message, const Catalog& catalog);
// The same for a message on the stage, which also says if it is a client's retry.
MessageTexts message_texts(const sim::World& world, const sim::InFlight& in_flight, const Catalog& catalog);

} // namespace render
