#include "app/play/text/client_text.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "app/framework/text/short_text.h"
#include "raft/core/join.h"

namespace app {

using State = sim::Client::State;

std::string request_text(const sim::Client& client, const render::Catalog& catalog) {
    return catalog.fill("stage.client_request",
                        {{"op", command_text(client.command)}, {"node", node_name(client.target, catalog)}});
}

std::string_view client_state_key(State state) {
    switch (state) {
        case State::Waiting: return "client.waits";
        case State::Done: return "client.done";
        case State::Failed: return "client.failed";
        case State::Unknown: break;
    }
    return "client.unknown";
}

std::string retries_text(const sim::Client& client, const render::Catalog& catalog) {
    if (!client.retries || client.attempts < 2) return {};
    return catalog.fill("client.tries", {{"count", std::to_string(client.attempts - 1)}});
}

std::string steady_load_text(const sim::Client& client, sim::Time now, const render::Catalog& catalog) {
    if (!client.load.is_active()) return {};
    const std::uint64_t waiting = client.load.backlog(now);
    return catalog.fill(waiting == 0 ? "client.steady" : "client.steady_waiting",
                        {{"op", command_text(client.load.command)},
                         {"rate", std::to_string(client.load.per_second)},
                         {"count", std::to_string(waiting)}});
}

std::string queued_requests_text(const sim::Client& client, const render::Catalog& catalog) {
    constexpr std::size_t kMaxListed = 4;
    if (client.queued.empty()) return {};
    const auto listed = client.queued.requests().first(std::min(client.queued.size(), kMaxListed));
    std::string list =
        raft::join(listed, " · ", [](const sim::Request& request) { return command_text(request.command); });
    if (client.queued.size() > kMaxListed) list += " · +" + std::to_string(client.queued.size() - kMaxListed);
    return catalog.fill("client.then", {{"list", list}});
}

std::string busy_client_text(const sim::Client& client, const render::Catalog& catalog) {
    if (client.load.is_active()) return catalog.fill("client.load", {{"rate", std::to_string(client.load.per_second)}});
    if (client.state != State::Waiting) return {};
    return client.queued.empty() ? std::string(catalog.get("facts.client_waiting"))
                                 : catalog.fill("client.queued", {{"count", std::to_string(client.queued.size())}});
}

} // namespace app
