#include "raft/sim/difference.h"

#include <algorithm>
#include <variant>

#include "raft/sim/logs.h"

namespace sim::inline abi {
namespace {

class Difference {
  public:
    Difference(const World& world, const World& other_world) : world_(world), other_world_(other_world) {}

    bool operator()(const NodeTarget& target) const {
        const Server* ours = server(world_, target.node);
        const Server* theirs = server(other_world_, target.node);
        if (ours == nullptr || theirs == nullptr) return ours != theirs;
        if (ours->up != theirs->up) return true;
        if (!ours->up) {
            return ours->disk.current_term != theirs->disk.current_term ||
                   ours->disk.voted_for != theirs->disk.voted_for;
        }
        const raft::Node& a = ours->node;
        const raft::Node& b = theirs->node;
        return ours->paused != theirs->paused || a.role != b.role || a.current_term != b.current_term ||
               a.voted_for != b.voted_for || a.commit_index != b.commit_index || a.machine.value != b.machine.value ||
               a.votes_granted != b.votes_granted || a.votes_refused != b.votes_refused || a.pre_votes != b.pre_votes ||
               a.transfer.transferee != b.transfer.transferee || a.snapshot.last_index() != b.snapshot.last_index();
    }

    bool operator()(const LinkTarget& target) const {
        const auto link_differs = [&](NodeId from, NodeId to) {
            return world_.network.link(from, to) != other_world_.network.link(from, to);
        };
        return link_differs(target.from, target.to) || link_differs(target.to, target.from);
    }

    bool operator()(const MessageTarget& target) const {
        const InFlight* message = world_.network.find(target.message);
        if (message == nullptr) return false;
        return std::ranges::none_of(other_world_.network.in_flight(), [&](const InFlight* other) {
            return other->sent == message->sent && other->due == message->due && other->lost == message->lost &&
                   other->duplicate == message->duplicate && other->message == message->message;
        });
    }

    bool operator()(const ClientTarget& target) const {
        const Client* ours = find_client(world_, target.client);
        const Client* theirs = find_client(other_world_, target.client);
        if (ours == nullptr || theirs == nullptr) return ours != theirs;
        return ours->request != theirs->request || ours->command != theirs->command || ours->state != theirs->state ||
               ours->target != theirs->target || ours->ended != theirs->ended || ours->result != theirs->result;
    }

    bool operator()(const EntryTarget& target) const {
        const Server* ours = server(world_, target.node);
        const Server* theirs = server(other_world_, target.node);
        if (ours == nullptr || theirs == nullptr) return ours != theirs;
        const raft::Log& a = log_of(*ours);
        const raft::Log& b = log_of(*theirs);
        const bool in_ours = target.index >= 1 && target.index <= a.last_index();
        const bool in_theirs = target.index >= 1 && target.index <= b.last_index();
        if (!in_ours || !in_theirs) return in_ours != in_theirs;
        return a.at(target.index) != b.at(target.index) ||
               (target.index <= ours->node.commit_index) != (target.index <= theirs->node.commit_index);
    }

    bool operator()(const TimeTarget&) const { return false; }

  private:
    static const Server* server(const World& world, NodeId node) {
        return node < world.servers.size() ? &world.servers[node] : nullptr;
    }

    const World& world_;
    const World& other_world_;
};

} // namespace

bool differs(const World& world, const World& other_world, const Target& target) {
    return std::visit(Difference(world, other_world), target);
}

} // namespace sim::inline abi
