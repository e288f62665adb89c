#include "raft/explore/search.h"

#include <algorithm>

#include "raft/explore/state_search.h"
#include "raft/explore/world_search.h"

namespace explore::inline abi {
namespace {

// Visits a goal and all its parts, and adds what they need to `traits`.
struct CollectTraits {
    GoalTraits& traits;
    bool& negates_command;   // set if a negated condition names a write
    bool is_negated = false; // the visit is inside an odd number of `Not` conditions

    void add(const raft::Command& command) const {
        const bool is_write = raft::has_number(command.op);
        negates_command |= is_write && is_negated;
        if (is_write && std::ranges::count(traits.commands, command) == 0) traits.commands.push_back(command);
    }
    void add(const std::vector<lesson::Condition>& parts) const {
        for (const lesson::Condition& part : parts)
            std::visit(*this, part);
    }

    void operator()(const lesson::NodesAre& condition) const {
        traits.needs_stopped_nodes |= condition.up.has_value() || condition.group.kind == lesson::Group::Kind::Running;
        if (condition.value) add({raft::Op::Set, *condition.value});
        if (condition.has_entry) add(condition.has_entry->entry.command);
        if (!condition.log) return;
        for (const raft::Entry& entry : condition.log->entries)
            add(entry.command);
    }
    void operator()(const lesson::ClientIs& condition) const {
        traits.needs_world = true;
        if (condition.result) add({raft::Op::Set, *condition.result});
    }
    void operator()(const lesson::AllOf& all) const { add(all.parts); }
    void operator()(const lesson::AnyOf& any) const { add(any.parts); }
    void operator()(const lesson::Not& negation) const {
        CollectTraits{traits, negates_command, !is_negated}.add(negation.part);
    }
    void operator()(const lesson::RoleCount&) const {}
    void operator()(const lesson::LogsAgree&) const {}
    void operator()(const lesson::LinksAre&) const {}
    void operator()(const auto&) const { traits.needs_world = true; }
};

void add_commits(Past& past, const raft::Node& node) {
    while (past.committed.last_index() < std::min(node.commit_index, node.log.last_index())) {
        past.committed.append(node.log.at(past.committed.last_index() + 1));
        past.commit_terms.push_back(node.current_term);
    }
}

} // namespace

// Like check::Monitor, this counts such an entry as committed in the term of the first node that knows of it.
void Past::add_start(const sim::World& world) {
    for (const sim::Server& server : world.servers) {
        if (server.node.role == raft::Role::Leader) elected.push_back(server.node);
        add_commits(*this, server.node);
    }
}

void Past::operator()(const sim::World& world, const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    if (acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader) {
        // No node can return to a term below the lowest one on any disk, so older leaders no longer matter.
        const auto term_of = [](const sim::Server& server) { return server.disk.current_term; };
        const raft::Term lowest = term_of(*std::ranges::min_element(world.servers, {}, term_of));
        std::erase_if(elected, [&](const raft::Node& leader) { return leader.current_term + 1 < lowest; });
        elected.push_back(world.servers[event.node].node);
    }
    if (acted != nullptr) {
        const raft::Node& node = world.servers[event.node].node;
        had_configuration |= node.log.may_have_configuration();
        add_commits(*this, node);
    }
    const auto* sent = std::get_if<sim::MessageEvent>(&event.payload);
    if (sent == nullptr || sent->kind != sim::MessageEvent::Kind::Sent) return;
    const auto* reply = std::get_if<raft::ClientReply>(&sent->in_flight.message.body);
    if (reply != nullptr && reply->outcome == raft::Outcome::Done)
        answered = std::max(answered, world.servers[event.node].node.last_applied);
}

bool SearchTask::may_change_members() const {
    // `past.had_configuration` covers a configuration entry that is now only in a message or on a disk.
    const auto has_change = [](const sim::Server& server) {
        return server.node.log.may_have_configuration() || !server.node.target_members.empty();
    };
    return bounds.changes || past.had_configuration || std::ranges::any_of(start.servers, has_change);
}

GoalTraits traits_of(const std::optional<lesson::Condition>& goal) {
    GoalTraits traits;
    bool negates_command = false;
    if (goal) std::visit(CollectTraits{traits, negates_command}, *goal);
    if (negates_command) {
        // A goal that rules out a command may need a write that it does not name.
        raft::Command other{raft::Op::Set, 1};
        while (std::ranges::count(traits.commands, other) > 0)
            ++other.number;
        traits.commands.push_back(other);
    }
    traits.needs_stopped_nodes |= traits.needs_world;
    return traits;
}

std::unique_ptr<Search> make_search(SearchTask task) {
    if (traits_of(task.goal).needs_world) return std::make_unique<WorldSearch>(std::move(task));
    return std::make_unique<StateSearch>(std::move(task));
}

void add_local_moves(const SearchTask& task, const GoalTraits& goal, const raft::Node& node, bool is_up,
                     std::vector<Move>& moves) {
    using enum Move::Kind;
    const NodeId id = node.id;
    const auto add_with_faults = [&](Move::Kind kind) {
        moves.push_back({.kind = kind, .node = id});
        for (const sim::StorageFault fault : task.faults)
            moves.push_back({.kind = kind, .node = id, .fault = fault});
    };
    if (!is_up) {
        if (task.allowed.restarts) add_with_faults(Restart);
        return;
    }

    const bool leads = node.role == raft::Role::Leader;
    if (leads || task.allowed.timeouts) moves.push_back({.kind = FireTimer, .node = id});
    const bool appends = leads || node.options.disabled_rules.contains(raft::Rule::AppendOnlyAsLeader);
    // Only a mistake with NeedsRetries makes a retry harmful, and only an ADD shows that it was applied twice.
    const bool retries = node.options.mistakes.has(raft::MistakeInfo::NeedsRetries);
    const auto any_write = retries ? std::optional(raft::Command{raft::Op::Add, 1}) : std::nullopt;
    if (leads && retries) moves.push_back({.kind = Retry, .node = id});
    if (task.allowed.writes && appends && node.log.last_index() < task.bounds.log) {
        if (goal.commands.empty()) moves.push_back({.kind = Write, .node = id, .command = any_write});
        for (const raft::Command& command : goal.commands)
            moves.push_back({.kind = Write, .node = id, .command = command});
    }
    // Only a mistake with NeedsReads makes a read worth trying. Otherwise a read goes through the log like a write, or
    // is confirmed by a majority.
    if (leads && node.options.mistakes.has(raft::MistakeInfo::NeedsReads)) moves.push_back({.kind = Read, .node = id});
    for (NodeId server = 0; leads && task.bounds.changes && server < node.options.nodes; ++server) {
        raft::NodeSet members = node.configuration.members;
        if (members.contains(server)) {
            members.remove(server);
        } else {
            members.insert(server);
        }
        if (!members.empty()) moves.push_back({.kind = ChangeMembers, .node = id, .members = members});
    }
    if (node.options.slow_disk) moves.push_back({.kind = EndWrite, .node = id});
    if (!task.bounds.crashes) return;
    if (goal.needs_stopped_nodes) {
        moves.push_back({.kind = Kill, .node = id});
    } else {
        add_with_faults(Crash);
    }
}

} // namespace explore::inline abi
