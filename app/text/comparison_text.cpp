#include "app/text/comparison_text.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <tuple>
#include <utility>

#include "app/text/short_text.h"
#include "raft/core/reads.h"
#include "raft/sim/commitment.h"
#include "raft/sim/log_of.h"
#include "render/short_words.h"

namespace app {
namespace {

using render::Words;

// Identifies the entries of one client request in both futures, whatever their index.
struct RequestId {
    raft::ClientId client = 0;
    raft::RequestNumber request = 0;
    raft::Command command;

    auto key() const { return std::tuple(request, client, command.op, command.number); }
    friend bool operator<(const RequestId& a, const RequestId& b) { return a.key() < b.key(); }
};

// The nodes that store an entry of the request at one index and term.
struct Copies {
    raft::NodeSet nodes;
    bool committed = false;
};
using Places = std::map<std::pair<raft::Index, raft::Term>, Copies>;

// The first index at which a log or the known commitment may differ between the two worlds.
raft::Index first_different(const sim::World& here, const sim::World& there) {
    raft::Index same = std::min(here.committed.index, there.committed.index);
    for (std::size_t i = 0; i < here.servers.size() && i < there.servers.size(); ++i) {
        const raft::Log& one = sim::log_of(here.servers[i]);
        const raft::Log& other = sim::log_of(there.servers[i]);
        const raft::Index shared = shared_until(one, other);
        const bool alike = shared == one.last_index() && shared == other.last_index();
        if (!alike) same = std::min(same, shared);
    }
    return same + 1;
}

// All requests with an entry at `first` or later, or without an answer yet.
std::map<RequestId, Places> requests_of(const sim::World& world, raft::Index first) {
    std::map<RequestId, Places> requests;
    const sim::Commitments commitments(world);
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        for (raft::Index index = first; index <= log.last_index(); ++index) {
            const raft::Entry& entry = log.at(index);
            Copies& copies = requests[{entry.client, entry.request, entry.command}][{index, entry.term}];
            copies.nodes.insert(server.node.id);
            if (commitments.of(server.node.id, index) != sim::Commitment::No) copies.committed = true;
        }
    }
    for (const sim::Client& client : world.clients) {
        if (client.state != sim::Client::State::Done) requests[{client.id, client.request, client.command}];
    }
    return requests;
}

// The same command may have different request numbers in the two futures, if the client sent another request before it
// in only one of them. Gives such requests the same key.
void match_requests(const std::map<RequestId, Places>& here, std::map<RequestId, Places>& there) {
    std::map<RequestId, Places> others;
    for (auto one = there.begin(); one != there.end();) {
        const auto next = std::next(one);
        if (!here.contains(one->first)) others.insert(there.extract(one));
        one = next;
    }
    for (const auto& own : here) {
        const RequestId& request = own.first;
        if (there.contains(request)) continue;
        const auto same = std::ranges::find_if(others, [&](const auto& other) {
            return other.first.client == request.client && other.first.command == request.command;
        });
        if (same == others.end()) continue;
        there.emplace(request, std::move(same->second));
        others.erase(same);
    }
    there.merge(others);
}

// Before the logs of the two worlds differ, all entries are committed.
bool is_committed(const RequestId& request, const sim::World& world) {
    const raft::Log* log = sim::Commitments(world).log();
    for (raft::Index index = log == nullptr ? 0 : world.committed.index; index > 0; --index) {
        const raft::Entry& entry = log->at(index);
        if (entry.client != request.client || entry.request > request.request) continue;
        return entry.request == request.request && entry.command == request.command;
    }
    return false;
}

// The key of the text that says why the request is not among the entries that may differ.
std::string_view absence_of(const RequestId& request, const sim::World& world) {
    if (request.client == 0) return "compared.no_such_entry"; // a leader appends it on its own
    const sim::Client* client = sim::find_client(world, request.client);
    if (client == nullptr) return "compared.not_asked";
    if (is_committed(request, world)) return "compared.committed_before";
    bool done = false;
    bool same_is_done = false; // with this number, not only with this command
    bool asked = std::ranges::count(client->next.requests(), request.command, &sim::Request::command) > 0;
    const auto check = [&](raft::RequestNumber number, const raft::Command& command, sim::Client::State state) {
        if (number == 0 || command != request.command) return;
        (state == sim::Client::State::Done ? done : asked) = true;
        same_is_done = same_is_done || (number == request.request && state == sim::Client::State::Done);
    };
    check(client->request, client->command, client->state);
    for (const sim::Client::Past& past : client->recent.past)
        check(past.request, past.command, past.state);
    if (request.command.op == raft::Op::Get && raft::reads_without_entries(world.config.options) && done) {
        return same_is_done ? "compared.without_entry"
                            : "compared.in_no_log"; // under another number, it may be another read
    }
    const bool forgotten = request.request < client->recent.past.back().request;
    return asked || forgotten ? "compared.in_no_log" : done ? "compared.not_again" : "compared.not_asked";
}

std::string place_text(const RequestId& request, const std::map<RequestId, Places>& requests, const sim::World& world,
                       const Words& words) {
    const auto found = requests.find(request);
    if (found == requests.end() || found->second.empty()) {
        return std::string(words.get(absence_of(request, world)));
    }
    std::string text;
    for (const auto& [place, copies] : found->second) {
        if (!text.empty()) text += "; ";
        const bool everywhere = copies.nodes.size() == world.node_count();
        const std::string key = std::string(copies.committed ? "compared.committed" : "compared.uncommitted") +
                                (everywhere ? ".everywhere" : "");
        text += words.fill(key, {{"index", std::to_string(place.first)},
                                 {"term", std::to_string(place.second)},
                                 {"nodes", spaced_names(copies.nodes)}});
    }
    return text;
}

// Sorted by the request's last index in either world; requests that are in no log come first.
std::vector<RequestId> newest_first(const std::map<RequestId, Places>& one, const std::map<RequestId, Places>& other) {
    std::map<RequestId, raft::Index> last;
    for (const auto* requests : {&one, &other}) {
        for (const auto& [request, places] : *requests) {
            raft::Index& index = last[request];
            if (!places.empty()) index = std::max(index, places.rbegin()->first.first);
        }
    }
    std::vector<RequestId> all;
    all.reserve(last.size());
    for (const auto& [request, index] : last)
        all.push_back(request);
    std::ranges::stable_sort(all, [&](const RequestId& a, const RequestId& b) {
        // 0 means "in no log". Indices are unsigned, so 0 - 1 is the largest value.
        return last[a] - 1 > last[b] - 1;
    });
    return all;
}

std::string leaders_of(const sim::World& world, const Words& words) {
    std::string text;
    for (const sim::Server& server : world.servers) {
        if (!server.up || server.node.role != raft::Role::Leader) continue;
        if (!text.empty()) text += "; ";
        text += words.fill(
            server.paused ? "compared.leads_paused" : "compared.leads",
            {{"node", node_name(server.node.id, words)}, {"term", std::to_string(server.node.current_term)}});
    }
    return text.empty() ? std::string(words.get("compared.nobody_leads")) : text;
}

std::string values_of(const sim::World& world, const Words& words) {
    std::map<std::int64_t, raft::NodeSet> values;
    for (const sim::Server& server : world.servers) {
        if (server.up) values[server.node.machine.value].insert(server.node.id);
    }
    if (values.empty()) return std::string(words.get("compared.no_value"));
    std::string text;
    for (const auto& [value, nodes] : values) {
        if (!text.empty()) text += "; ";
        const bool everywhere = nodes.size() == world.node_count();
        text += words.fill(everywhere ? "compared.value_everywhere" : "compared.value",
                           {{"value", render::short_number(value)}, {"nodes", spaced_names(nodes)}});
    }
    return text;
}

std::string stopped_of(const sim::World& world, const Words& words) {
    raft::NodeSet stopped;
    for (const sim::Server& server : world.servers) {
        if (!server.up) stopped.insert(server.node.id);
    }
    return stopped.empty() ? std::string(words.get("compared.none_stopped")) : spaced_names(stopped);
}

} // namespace

std::vector<ComparedRow> compared(const sim::World& here, const sim::World& there, const Words& words) {
    std::vector<ComparedRow> rows;
    const auto add = [&](std::string what, std::string one, std::string other) {
        if (one != other) rows.push_back({std::move(what), std::move(one), std::move(other)});
    };
    add(std::string(words.get("compared.leader")), leaders_of(here, words), leaders_of(there, words));
    add(std::string(words.get("compared.stopped")), stopped_of(here, words), stopped_of(there, words));
    add(std::string(words.get("compared.values")), values_of(here, words), values_of(there, words));
    const raft::Index first = first_different(here, there);
    const std::map<RequestId, Places> one = requests_of(here, first);
    std::map<RequestId, Places> other = requests_of(there, first);
    match_requests(one, other);
    for (const RequestId& request : newest_first(one, other)) {
        add(command_text(request.command), place_text(request, one, here, words),
            place_text(request, other, there, words));
    }
    return rows;
}

} // namespace app
