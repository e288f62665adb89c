#include "raft/why/causes/invitation.h"

#include <optional>

#include "raft/core/configuration.h"
#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/why/causes/sending_event.h"

namespace why {

using history::Record;
using raft::NodeEventKind;

std::uint64_t invitation_behind(const history::Run& run, history::BranchId branch, const Past& past,
                                const history::RecordedEvent& event) {
    if (!sim::Capabilities(run.config()).knows_configurations())
        return 0; // the servers' states are not known at all times
    const std::optional<history::RecordedEvent> delivery = past.find(event.cause());
    if (!delivery || !is_between_nodes(delivery->record)) return 0;
    const bool from_leader =
        has_body<raft::AppendEntries>(delivery->record) || has_body<raft::InstallSnapshot>(delivery->record);
    if (!from_leader || !past.may_follow<sim::ChangeMembers>(event.number())) return 0;
    const raft::NodeId leader = delivery->record.peer;
    std::optional<history::RecordedEvent> asked; // the newest wish, if the server was among the wanted members
    past.scan_backward(delivery->cause(), [&](const history::RecordedEvent& before) {
        const Record& node_event = before.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != leader) return false;
        const bool asks = node_event.is(NodeEventKind::ChangesMembers);
        const bool wanted =
            asks &&
            raft::configuration_of(before.page.node_event_of(node_event).entry.command).contains(event.record.node);
        if (wanted) asked.emplace(before);
        return asks || node_event.is(NodeEventKind::BecomesLeader);
    });
    if (!asked) return 0;
    const auto is_member = [&](sim::Time at, raft::NodeId by) {
        return history::replay_before(run, {branch, at})
            .world()
            .servers[by]
            .node.configuration.contains(event.record.node);
    };
    const std::optional<history::RecordedEvent> sending = past.find(delivery->cause());
    const bool by_leader = sending && is_member(sending->record.at, leader);
    if (by_leader && is_member(asked->record.at, leader)) return 0;
    // One that was removed may not know it.
    if (by_leader && is_member(event.record.at, event.record.node)) return 0;
    return asked->cause();
}

} // namespace why
