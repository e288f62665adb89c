#include "app/play/text/comparison_text.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

#include "app/framework/text/short_text.h"
#include "raft/core/client.h"
#include "raft/core/join.h"
#include "raft/sim/logs.h"
#include "render/scene/format.h"

namespace app {
namespace {

using render::Catalog;

// Identifies the entries of one client request in both branches, whatever their index.
struct RequestId {
    raft::ClientId client = 0;
    raft::RequestNumber request = 0;
    raft::Command command;

    auto key() const { return std::tuple(request, client, command.op, command.number); }
    friend bool operator<(const RequestId& a, const RequestId& b) { return a.key() < b.key(); }
};

// The nodes that store an entry of the request at one index and term.
struct ComparedCopies {
    raft::NodeSet nodes;
    bool committed = false;
};
using CopiesByEntry = std::map<std::pair<raft::Index, raft::Term>, ComparedCopies>;

// Returns the first index at which the logs or the commitment of an entry may differ between the two worlds.
raft::Index first_differing_index(const sim::World& current, const sim::World& other) {
    raft::Index common_length = std::min(current.committed.index, other.committed.index);
    for (std::size_t i = 0; i < current.servers.size() && i < other.servers.size(); ++i) {
        const raft::Log& current_log = sim::log_of(current.servers[i]);
        const raft::Log& other_log = sim::log_of(other.servers[i]);
        const raft::Index shared = shared_until(current_log, other_log);
        const bool is_equal = shared == current_log.last_index() && shared == other_log.last_index();
        if (!is_equal) common_length = std::min(common_length, shared);
    }
    return common_length + 1;
}

// All requests with an entry at `first` or later, or without an answer yet.
std::map<RequestId, CopiesByEntry> requests_of(const sim::World& world, raft::Index first) {
    std::map<RequestId, CopiesByEntry> requests;
    const sim::Commitments commitments(world);
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        for (raft::Index index = first; index <= log.last_index(); ++index) {
            const raft::Entry& entry = log.at(index);
            ComparedCopies& copies = requests[{entry.client, entry.request, entry.command}][{index, entry.term}];
            copies.nodes.insert(server.node.id);
            if (commitments.status_of(server.node.id, index) != sim::Commitment::NotCommitted) copies.committed = true;
        }
    }
    for (const sim::Client& client : world.clients) {
        if (client.state != sim::Client::State::Done) requests.try_emplace({client.id, client.request, client.command});
    }
    return requests;
}

// The same command may have different request numbers in the two branches, if the client sent another request before it
// in only one of them. Gives such requests the same key.
void match_requests(const std::map<RequestId, CopiesByEntry>& current, std::map<RequestId, CopiesByEntry>& other) {
    std::map<RequestId, CopiesByEntry> unmatched;
    for (auto it = other.begin(); it != other.end();) {
        const auto next = std::next(it);
        if (!current.contains(it->first)) unmatched.insert(other.extract(it));
        it = next;
    }
    for (const auto& item : current) {
        const RequestId& request = item.first;
        if (other.contains(request)) continue;
        const auto same = std::ranges::find_if(unmatched, [&](const auto& candidate) {
            return candidate.first.client == request.client && candidate.first.command == request.command;
        });
        if (same == unmatched.end()) continue;
        other.emplace(request, std::move(same->second));
        unmatched.erase(same);
    }
    other.merge(unmatched);
}

// Returns whether the request is in the committed log. Used for requests before the first differing index, where all
// entries are committed.
bool is_committed(const RequestId& request, const sim::World& world) {
    const raft::Log* log = sim::Commitments(world).log();
    if (log == nullptr) return false;
    for (raft::Index index = world.committed.index; index > 0; --index) {
        const raft::Entry& entry = log->at(index);
        // Skip the entries of other clients and of later requests. The first entry that remains decides.
        if (entry.client != request.client || entry.request > request.request) continue;
        return entry.request == request.request && entry.command == request.command;
    }
    return false;
}

// The key of the text that says why the request is not among the entries that may differ.
std::string_view absence_key(const RequestId& request, const sim::World& world) {
    if (request.client == 0) return "compared.no_such_entry"; // a leader appends it on its own
    const sim::Client* client = sim::find_client(world, request.client);
    if (client == nullptr) return "compared.not_asked";
    if (is_committed(request, world)) return "compared.committed_before";
    bool done = false;
    bool same_number_done = false; // done with this request number, not only with this command
    bool pending = std::ranges::count(client->queued.requests(), request.command, &sim::Request::command) > 0;
    const auto consider_request = [&](raft::RequestNumber number, const raft::Command& command,
                                      sim::Client::State state) {
        if (number == 0 || command != request.command) return;
        if (state == sim::Client::State::Done) {
            done = true;
            if (number == request.request) same_number_done = true;
        } else {
            pending = true;
        }
    };
    consider_request(client->request, client->command, client->state);
    for (const sim::Client::PastRequest& past : client->recent.past)
        consider_request(past.request, past.command, past.state);
    if (request.command.op == raft::Op::Get && raft::reads_without_entries(world.config.options) && done) {
        return same_number_done ? "compared.without_entry"
                                : "compared.in_no_log"; // under another number, it may be another read
    }
    // A client remembers only its most recent requests.
    const bool forgotten = request.request < client->recent.past.back().request;
    if (pending || forgotten) return "compared.in_no_log";
    return done ? "compared.not_again" : "compared.not_asked";
}

std::string location_text(const RequestId& request, const std::map<RequestId, CopiesByEntry>& requests,
                          const sim::World& world, const Catalog& catalog) {
    const auto found = requests.find(request);
    if (found == requests.end() || found->second.empty()) {
        return std::string(catalog.get(absence_key(request, world)));
    }
    std::vector<std::string> locations;
    for (const auto& [entry_id, copies] : found->second) {
        const bool everywhere = copies.nodes.size() == world.node_count();
        const std::string key = std::string(copies.committed ? "compared.committed" : "compared.uncommitted") +
                                (everywhere ? ".everywhere" : "");
        locations.push_back(catalog.fill(key, {{"index", std::to_string(entry_id.first)},
                                               {"term", std::to_string(entry_id.second)},
                                               {"nodes", catalog.names().spaced(copies.nodes)}}));
    }
    return raft::join(locations, "; ");
}

// Sorted by the request's last index in either world; requests that are in no log come first.
std::vector<RequestId> newest_first(const std::map<RequestId, CopiesByEntry>& left,
                                    const std::map<RequestId, CopiesByEntry>& right) {
    std::map<RequestId, raft::Index> last_indexes;
    for (const auto* requests : {&left, &right}) {
        for (const auto& [request, copies] : *requests) {
            raft::Index& index = last_indexes[request];
            if (copies.empty()) continue;
            const raft::Index highest_index = copies.rbegin()->first.first;
            index = std::max(index, highest_index);
        }
    }
    std::vector<RequestId> all;
    all.reserve(last_indexes.size());
    for (const auto& [request, index] : last_indexes)
        all.push_back(request);
    std::ranges::stable_sort(all, std::greater<>(), [&](const RequestId& request) {
        const raft::Index index = last_indexes[request];
        const bool is_in_no_log = index == 0;
        return is_in_no_log ? std::numeric_limits<raft::Index>::max() : index;
    });
    return all;
}

std::string leaders_text(const sim::World& world, const Catalog& catalog) {
    std::vector<std::string> leaders;
    for (const sim::Server& server : world.servers) {
        if (!server.up || server.node.role != raft::Role::Leader) continue;
        leaders.push_back(catalog.fill(
            server.paused ? "compared.leads_paused" : "compared.leads",
            {{"node", node_name(server.node.id, catalog)}, {"term", std::to_string(server.node.current_term)}}));
    }
    return leaders.empty() ? std::string(catalog.get("compared.nobody_leads")) : raft::join(leaders, "; ");
}

std::string values_text(const sim::World& world, const Catalog& catalog) {
    std::map<std::int64_t, raft::NodeSet> values;
    for (const sim::Server& server : world.servers) {
        if (server.up) values[server.node.machine.value].insert(server.node.id);
    }
    if (values.empty()) return std::string(catalog.get("compared.no_value"));
    std::vector<std::string> texts;
    for (const auto& [value, nodes] : values) {
        const bool everywhere = nodes.size() == world.node_count();
        texts.push_back(
            catalog.fill(everywhere ? "compared.value_everywhere" : "compared.value",
                         {{"value", render::short_number(value)}, {"nodes", catalog.names().spaced(nodes)}}));
    }
    return raft::join(texts, "; ");
}

std::string stopped_nodes_text(const sim::World& world, const Catalog& catalog) {
    raft::NodeSet stopped;
    for (const sim::Server& server : world.servers) {
        if (!server.up) stopped.insert(server.node.id);
    }
    return stopped.empty() ? std::string(catalog.get("compared.none_stopped")) : catalog.names().spaced(stopped);
}

} // namespace

std::vector<ComparedRow> compare_worlds(const sim::World& current, const sim::World& other, const Catalog& catalog) {
    std::vector<ComparedRow> rows;
    const auto add = [&](std::string label, std::string current_text, std::string other_text) {
        if (current_text != other_text)
            rows.push_back({std::move(label), std::move(current_text), std::move(other_text)});
    };
    add(std::string(catalog.get("compared.leader")), leaders_text(current, catalog), leaders_text(other, catalog));
    add(std::string(catalog.get("compared.stopped")), stopped_nodes_text(current, catalog),
        stopped_nodes_text(other, catalog));
    add(std::string(catalog.get("compared.values")), values_text(current, catalog), values_text(other, catalog));
    const raft::Index first = first_differing_index(current, other);
    const std::map<RequestId, CopiesByEntry> current_requests = requests_of(current, first);
    std::map<RequestId, CopiesByEntry> other_requests = requests_of(other, first);
    match_requests(current_requests, other_requests);
    for (const RequestId& request : newest_first(current_requests, other_requests)) {
        add(command_text(request.command), location_text(request, current_requests, current, catalog),
            location_text(request, other_requests, other, catalog));
    }
    return rows;
}

} // namespace app
