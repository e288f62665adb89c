#include "app/play/session/request_form.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <system_error>

#include "raft/file/text/typed_text.h"
#include "raft/sim/cuts.h"
#include "raft/sim/world.h"

namespace app {
namespace {

bool all_digits(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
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
