#include "raft/practice/dead_end.h"

#include <algorithm>

#include "raft/check/durability.h"
#include "raft/sim/logs.h"

namespace practice::inline abi {
namespace {

using Proof = std::optional<DeadEnd>;

bool can_add_entries(const Attempt& attempt) {
    const lesson::Challenge::Moves& moves = attempt.challenge().moves;
    const auto changes_members = [](const sim::Server& server) {
        return sim::log_of(server).may_have_configuration() || !server.node.target_members.empty();
    };
    const raft::Options& options = attempt.world().config.options;
    const bool offers_retries =
        options.mistakes.has(raft::MistakeInfo::NeedsRetries) &&
        std::ranges::count(attempt.world().clients, sim::Client::State::Waiting, &sim::Client::state) > 0;
    return moves.writes || moves.changes || offers_retries || !options.extensions.empty() ||
           std::ranges::any_of(attempt.world().servers, changes_members);
}

// Returns whether no entry can be added or lost any more.
bool are_entries_final(const Attempt& attempt) {
    const sim::World& world = attempt.world();
    // These flaws affect neither elections nor the replication of entries, so they are ignored.
    raft::Options options = world.config.options;
    options.disabled_rules =
        options.disabled_rules.without({raft::Rule::CommitOnlyCurrentTerm, raft::Rule::CommitOnlyOnMajority});
    options.mistakes = options.mistakes.without(options.mistakes.with(raft::MistakeInfo::NeedsRetries));
    const auto is_safe = [&](const sim::Server& server) {
        const raft::Log& log = sim::log_of(server);
        return log.last_index() == 0 || check::threats_to(world, {log.last_index(), log.last_term()}).empty();
    };
    return options.is_correct_raft() && !can_add_entries(attempt) && std::ranges::all_of(world.servers, is_safe);
}

// Returns whether applying a prefix of the log gives the value, with or without skipping repeated requests.
bool leads_to_value(const raft::Log& log, std::int64_t value) {
    raft::StateMachine skipping;
    raft::StateMachine repeating;
    bool is_reached = skipping.value == value;
    for (const raft::Entry& entry : log.entries()) {
        raft::apply(skipping, entry);
        raft::apply(repeating, {entry.term, entry.command}); // without its client, no request looks repeated
        is_reached |= skipping.value == value || repeating.value == value;
    }
    return is_reached;
}

// Returns whether no node can forget its term or its vote in this challenge. Forgetting takes a crash, together with a
// flaw or an unfinished write.
bool is_hard_state_kept(const Attempt& attempt) {
    const sim::World& world = attempt.world();
    return !attempt.challenge().moves.crashes || (world.config.options.is_correct_raft() && world.writes.empty());
}

// Returns the nodes that belong to the group whatever happens next. A group such as "the leader" has none.
raft::NodeSet fixed_nodes(const lesson::Group& group, const sim::World& world) {
    return group.kind == lesson::Group::Kind::All ? lesson::members(group, world) : group.named;
}

// Returns the term that the node must be in for the condition to hold, or nullopt if the condition names none.
std::optional<raft::Term> required_term(const lesson::Condition& condition, raft::NodeId node,
                                        const sim::World& world) {
    if (const auto* nodes = std::get_if<lesson::NodesAre>(&condition))
        return fixed_nodes(nodes->group, world).contains(node) ? nodes->term : std::nullopt;
    if (const auto* all = std::get_if<lesson::AllOf>(&condition)) {
        for (const lesson::Condition& part : all->parts) {
            if (const auto term = required_term(part, node, world)) return term;
        }
    }
    return std::nullopt;
}

// Returns the highest term that a search for the goal must consider, or nullopt if the goal implies no such limit.
std::optional<raft::Term> max_useful_term(const Attempt& attempt, const lesson::Condition& goal) {
    const sim::World& world = attempt.world();
    // A node in a higher term cannot help: any node that hears from it leaves the term of the goal.
    const auto* nodes = std::get_if<lesson::NodesAre>(&goal);
    if (nodes != nullptr && nodes->term && !nodes->group.named.empty() && world.config.options.is_correct_raft())
        return nodes->term;
    // With a flaw a node might ignore a higher term, so the goal must name the term of every node.
    raft::Term max = 0;
    for (const sim::Server& server : world.servers) {
        const std::optional<raft::Term> term = required_term(goal, server.node.id, world);
        if (!term || !is_hard_state_kept(attempt)) return std::nullopt;
        max = std::max(max, *term);
    }
    return max;
}

// Proves that a part of the goal will never hold again.
struct NeverHolds {
    const Attempt& attempt;
    const lesson::Condition& goal;
    const sim::World& world = attempt.world();

    Proof operator()(const lesson::NodesAre& nodes) const {
        const auto gives_value = [&](const sim::Server& server) {
            return leads_to_value(sim::log_of(server), *nodes.value);
        };
        if (nodes.value && std::ranges::none_of(world.servers, gives_value) && are_entries_final(attempt))
            return DeadEnd{DeadEnd::Kind::EntriesAreFinal};
        if (!is_hard_state_kept(attempt)) return std::nullopt;
        for (const sim::Server& server : world.servers) {
            if (!server.up || !fixed_nodes(nodes.group, world).contains(server.node.id)) continue;
            if (const Proof proof = prove_term_or_vote_missed(server.node, nodes)) return proof;
        }
        return std::nullopt;
    }
    Proof operator()(const lesson::Not& negation) const {
        const lesson::Condition& part = negation.part.front();
        // The negation never holds again if its part holds now and forever.
        if (!attempt.holds(part)) return std::nullopt;
        if (const auto* event = std::get_if<lesson::Happened>(&part); event != nullptr && !event->count)
            return DeadEnd{DeadEnd::Kind::HasHappened};
        const auto* nodes = std::get_if<lesson::NodesAre>(&part);
        return nodes == nullptr ? std::nullopt : prove_entry_stays(*nodes);
    }
    Proof operator()(const lesson::AllOf& all) const {
        for (const lesson::Condition& part : all.parts) {
            if (const Proof proof = std::visit(*this, part)) return proof;
        }
        return std::nullopt;
    }
    // Every alternative needs a proof. The last one is returned.
    Proof operator()(const lesson::AnyOf& any) const {
        Proof proof;
        for (const lesson::Condition& part : any.parts) {
            proof = std::visit(*this, part);
            if (!proof) break;
        }
        return proof;
    }
    Proof operator()(const auto&) const { return std::nullopt; }

    // A node never returns to an earlier term, and never changes its vote within a term.
    Proof prove_term_or_vote_missed(const raft::Node& node, const lesson::NodesAre& wanted) const {
        const std::optional<raft::Term> term = wanted.term ? wanted.term : required_term(goal, node.id, world);
        if (!term || node.current_term < *term) return std::nullopt;
        if (node.current_term > *term)
            return DeadEnd{.kind = DeadEnd::Kind::TermHasPassed, .node = node.id, .term = *term};
        const raft::Options& options = world.config.options;
        const bool is_vote_final = node.voted_for != raft::kNobody &&
                                   !options.disabled_rules.contains(raft::Rule::VoteOncePerTerm) &&
                                   !options.mistakes.rules().contains(raft::Rule::VoteOncePerTerm);
        if (!is_vote_final || !wanted.voted_for || wanted.voted_for == node.voted_for) return std::nullopt;
        return DeadEnd{.kind = DeadEnd::Kind::VoteIsCast, .node = node.id, .term = *term};
    }

    // Proves that a node will always have the entry that the condition names. Requires that the condition holds now.
    Proof prove_entry_stays(const lesson::NodesAre& nodes) const {
        const bool asks_only_for_entry =
            nodes.has_entry && nodes == lesson::NodesAre{.group = nodes.group, .has_entry = nodes.has_entry};
        if (!asks_only_for_entry || nodes.group.named.size() != 1) return std::nullopt;
        if (!world.config.options.is_correct_raft() || !world.writes.empty()) return std::nullopt;
        if (attempt.challenge().moves.changes) return std::nullopt; // "safe" assumes that the members stay
        const sim::EntryId entry{nodes.has_entry->index, nodes.has_entry->entry.term};
        const auto holder = std::ranges::find_if(
            world.servers, [&](const sim::Server& server) { return nodes.group.named.contains(server.node.id); });
        // Even a safe entry can be overwritten for a while, by a deposed leader, if the node has not yet heard of the
        // newer term.
        const bool is_behind = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
            return server.node.current_term > holder->node.current_term;
        });
        if (is_behind || !check::threats_to(world, entry).empty()) return std::nullopt;
        return DeadEnd{DeadEnd::Kind::EntryIsSafe, holder->node.id, entry.index, entry.term};
    }
};

} // namespace

std::optional<DeadEnd> evident_dead_end(const Attempt& attempt) {
    const std::vector<lesson::Challenge::Goal>& goals = attempt.challenge().goals;
    if (attempt.is_solved()) return std::nullopt;
    if (!goals.empty()) return std::visit(NeverHolds{attempt, goals.back().condition}, goals.back().condition);
    // The challenge asks for a violation. Committing too early breaks nothing unless an entry is lost.
    if (!attempt.world().config.options.mistakes.empty() || !are_entries_final(attempt)) return std::nullopt;
    return DeadEnd{DeadEnd::Kind::EntriesAreFinal};
}

std::optional<explore::Request> dead_end_request(const Attempt& attempt) {
    if (attempt.is_solved() || can_add_entries(attempt)) return std::nullopt;
    explore::Request request = attempt.search_request();
    // A proof must cover duplicated messages. Such a search also covers all runs without duplicates.
    request.allowed.duplicates = true;
    request.log = request.terms = 0; // the explorer raises them to those of the start
    if (!request.allowed.timeouts) return request;
    // Timeouts can raise the terms without end, so the goal must supply a bound.
    if (!request.goal) return std::nullopt;
    request.terms = max_useful_term(attempt, *request.goal);
    if (!request.terms) return std::nullopt;
    return request;
}

} // namespace practice::inline abi
