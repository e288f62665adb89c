// The text about a client: the state of its request, its retries, its steady load and its queue.
#pragma once

#include <string>
#include <string_view>

#include "raft/sim/client.h"
#include "render/scene/catalog.h"

namespace app {

// "SET 5 → C".
std::string request_text(const sim::Client& client, const render::Catalog& catalog);
// The key of one word for the state of a request.
std::string_view client_state_key(sim::Client::State state);
// Each of these is empty if there is nothing to report.
std::string retries_text(const sim::Client& client, const render::Catalog& catalog);
std::string steady_load_text(const sim::Client& client, sim::Time now, const render::Catalog& catalog);
std::string queued_requests_text(const sim::Client& client, const render::Catalog& catalog);
// Why the client cannot send a request at once.
std::string busy_client_text(const sim::Client& client, const render::Catalog& catalog);

} // namespace app
