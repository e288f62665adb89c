#include "raft/core/state_machine.h"

#include <algorithm>
#include <cassert>

namespace raft::inline abi {
namespace {

std::int64_t value_after(std::int64_t value, const Command& command) {
    switch (command.op) {
        case Op::Set: return command.number;
        case Op::Add:
            return static_cast<std::int64_t>(static_cast<std::uint64_t>(value) +
                                             static_cast<std::uint64_t>(command.number));
        case Op::Get:
        case Op::NoOp:
        case Op::Members:
        case Op::Other: return value;
    }
    return value;
}

auto session_position(auto& sessions, ClientId client) {
    return std::ranges::lower_bound(sessions, client, {}, &ClientSession::client);
}

} // namespace

Applied apply(StateMachine& machine, const Entry& entry) {
    if (entry.client == 0) return {machine.value = value_after(machine.value, entry.command)};

    auto position = session_position(machine.sessions, entry.client);
    const bool known = position != machine.sessions.end() && position->client == entry.client;
    if (known && entry.request <= position->request) return {position->result, false};

    machine.value = value_after(machine.value, entry.command);
    const ClientSession session{entry.client, entry.request, machine.value};
    if (known) {
        *position = session;
    } else {
        machine.sessions.insert(position, session);
    }
    return {machine.value};
}

const ClientSession* find_session(const StateMachine& machine, ClientId client) {
    const auto position = session_position(machine.sessions, client);
    return position != machine.sessions.end() && position->client == client ? &*position : nullptr;
}

Snapshot::Snapshot(const Log& log, Index last_index, const StateMachine& machine,
                   const ConfigurationAt& configuration) {
    assert(last_index >= 1 && last_index <= log.last_index());
    Log covered = log;
    if (last_index < log.last_index()) covered.remove_from(last_index + 1);
    data_ = std::make_shared<const Data>(Data{std::move(covered), machine, configuration});
}

// Two snapshots that end at the same entry cover the same log (Log Matching, §5.3).
bool operator==(const Snapshot& a, const Snapshot& b) {
    if (a.data_ == b.data_) return true;
    return a && b && a.last_index() == b.last_index() && a.last_term() == b.last_term() && a.machine() == b.machine();
}

} // namespace raft::inline abi
