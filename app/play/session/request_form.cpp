#include "app/play/session/request_form.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <system_error>

#include "raft/file/text/typed_text.h"
#include "raft/sim/cuts.h"
#include "raft/sim/world.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/safety/voters.h"

namespace app {
namespace {

bool all_digits(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

// Returns whether a request to this node gets to a leader that can commit it. While there is no leader at all, it is
// enough that the node refuses the request, because the client then asks again.
bool can_serve_requests(const sim::World& world, raft::NodeId node) {
    if (!why::is_running(world.servers[node])) return false;
    const raft::NodeId known_leader = world.servers[node].node.leader;
    const auto leader = why::present_leader(world);
    if (known_leader != raft::kNobody && known_leader != leader) return false;
    if (!leader) return true;
    const raft::NodeSet reachable = why::reachable_from(world, *leader);
    return reachable.contains(*leader) && reachable.contains(node) &&
           world.servers[*leader].node.configuration.quorum(reachable).is_reached();
}

// Returns whether the client's request or the reply to it is on its way, or a leader is working on the request.
bool is_request_in_progress(const sim::World& world, const sim::Client& client) {
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        if (!in_flight->lost && raft::client_of(in_flight->message) == client.id) return true;
    }
    for (const sim::DiskWrite& write : world.writes) {
        for (const sim::DiskWrite::HeldMessage& held : write.held) {
            if (raft::client_of(held.message) == client.id) return true;
        }
    }
    // A leader without an entry of its own term needs the next write before it can answer (§5.4.2, §8).
    const raft::Node& node = world.servers[client.target].node;
    if (node.role != raft::Role::Leader || node.log.last_term() != node.current_term) return false;
    const auto is_request = [&](const auto& accepted) {
        return accepted.client == client.id && accepted.request == client.request;
    };
    return std::ranges::any_of(node.pending_requests, is_request) ||
           std::ranges::any_of(node.reads.waiting, is_request);
}

// Returns whether a waiting client cannot expect its answer soon.
bool is_stuck(const sim::World& world, const sim::Client& client) {
    const bool has_timed_out = client.attempts > 1;
    if (has_timed_out || !can_serve_requests(world, client.target)) return true;
    return !client.backing_off && !is_request_in_progress(world, client);
}

// Returns the client whose queue the request joins, or nullptr if it is sent at once.
const sim::Client* client_to_join(const RequestForm& form, const sim::World& world) {
    // In manual mode the user chooses the order of arrival, and no answer comes by itself.
    if (form.client_count > 1 || form.per_second > 0 || world.config.time_mode == sim::TimeMode::Manual) return nullptr;
    const raft::NodeId leader = sim::current_leader(world).value_or(raft::kNobody);
    // The request must follow all earlier ones, so it joins the client that will finish last.
    const auto rank = [](const sim::Client& client) { return std::pair(client.queued.size(), client.since); };
    const sim::Client* last = nullptr;
    for (const sim::Client& client : world.clients) {
        if (client.state != sim::Client::State::Waiting || client.load.is_active()) continue;
        const auto receiver = client.queued.empty() ? client.pinned_node : client.queued.requests().back().to;
        if (receiver.value_or(leader) != form.to.value_or(leader)) continue;
        if ((last == nullptr || rank(client) > rank(*last)) && !is_stuck(world, client)) last = &client;
    }
    return last;
}

} // namespace

ParsedNumber parse_number(std::string_view typed) {
    std::string text = file::normalize_text(typed);
    if (text.starts_with('+') && !text.starts_with("+-")) text.erase(0, 1);
    // Only the ending ".0" is accepted, because "1.000" means a thousand in some languages.
    if (text.size() > 2 && text.ends_with(".0")) text.resize(text.size() - 2);
    if (text.empty() || text == "-") return {.error = NumberError::Missing};
    if (!all_digits(std::string_view(text).substr(text.starts_with('-') ? 1 : 0))) {
        return {.error = NumberError::NotANumber};
    }
    ParsedNumber number;
    const auto result = std::from_chars(text.data(), text.data() + text.size(), number.value);
    if (result.ec == std::errc::result_out_of_range) return {.error = NumberError::TooLarge};
    return number;
}

void extract_typed_op(RequestForm& form) {
    const std::string typed = file::normalize_name(form.number);
    for (const auto& [op, name] : kOperations) {
        if (!typed.starts_with(file::normalize_name(name))) continue;
        const std::string rest = file::normalize_text(std::string_view(typed).substr(name.size()));
        const bool is_longer_word = !rest.empty() && rest.front() >= 'A'; // such as "settle"
        if (is_longer_word) continue;
        form.op = op;
        form.number = op == raft::Op::Get ? "0" : rest;
        return;
    }
}

void increment_value(RequestForm& form) {
    const ParsedNumber sent = parse_number(form.number);
    const bool has_next = sent.error == NumberError::None && sent.value < std::numeric_limits<std::int64_t>::max();
    if (form.op == raft::Op::Set && form.per_second == 0 && has_next) form.number = std::to_string(sent.value + 1);
}

std::vector<raft::ClientId> clients_of(const RequestForm& form, const sim::World& world) {
    if (form.client) return {*form.client};
    if (const sim::Client* client = client_to_join(form, world)) return {client->id};
    return sim::free_clients(world, static_cast<std::size_t>(form.client_count));
}

std::string_view validation_error(const RequestForm& form, const sim::World& world) {
    const bool has_number = form.op != raft::Op::Get;
    switch (has_number ? parse_number(form.number).error : NumberError::None) {
        case NumberError::Missing: return "request.number_missing";
        case NumberError::NotANumber: return "request.not_a_number";
        case NumberError::TooLarge: return "request.too_large";
        case NumberError::None: break;
    }
    const auto needed = static_cast<std::size_t>(form.client ? 1 : form.client_count);
    return clients_of(form, world).size() < needed ? "request.no_client" : "";
}

std::vector<sim::Input> inputs_of(const RequestForm& form, const sim::World& world) {
    if (!validation_error(form, world).empty()) return {};
    const raft::Command command{form.op, form.op == raft::Op::Get ? 0 : parse_number(form.number).value};
    std::vector<sim::Input> inputs;
    for (const raft::ClientId client : clients_of(form, world)) {
        if (form.per_second == 0) {
            inputs.emplace_back(sim::Request{client, form.to, command, form.retries});
        } else {
            inputs.emplace_back(sim::Load{client, static_cast<std::uint16_t>(form.per_second), form.to, command});
        }
    }
    return inputs;
}

RequestForm addressed_to(raft::NodeId node, RequestForm form, const sim::World& world) {
    form.to = node;
    const sim::Client* client = form.client ? sim::find_client(world, *form.client) : nullptr;
    if (client != nullptr && client->state == sim::Client::State::Waiting) {
        form.client.reset();
        form.client_count = 1;
    }
    const raft::ClientId free_id = sim::free_client(world);
    if (!form.client && form.client_count == 1 && free_id != 0) form.client = free_id;
    return form;
}

bool lacks_leader(const sim::World& world, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    const raft::NodeId leader = server.node.leader;
    // A node whose timer is not running, as in manual mode, would never notice that its leader is gone.
    if (!server.up || server.paused || server.timer_due == sim::kNever) return false;
    const sim::Groups groups = sim::groups_of(world);
    if (leader == raft::kNobody) return groups.count > 1;
    return !world.servers[leader].up || groups.by_node[leader] != groups.by_node[node];
}

bool can_side_elect_leader(const sim::World& world, raft::NodeId node) {
    const sim::Groups groups = sim::groups_of(world);
    raft::NodeSet side;
    for (raft::NodeId other = 0; other < world.node_count(); ++other) {
        if (groups.by_node[other] == groups.by_node[node]) side.insert(other);
    }
    // During a membership change, another node of the side may need fewer votes than this one.
    const auto can_win = [&](const sim::Server& server) {
        return side.contains(server.node.id) && server.node.configuration.quorum(side).is_reached();
    };
    return !world.config.options.is_correct_raft() || std::ranges::any_of(world.servers, can_win);
}

} // namespace app
