// Why an entry is not committed, a follower is behind, a server has not joined, or a client has no answer.
#include <algorithm>
#include <tuple>

#include "raft/core/client.h"
#include "raft/core/foreign_command.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/reasons.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {
namespace {

// Returns the nodes whose value is at least `min`.
template <class Value>
raft::NodeSet nodes_at(const std::array<Value, raft::kMaxNodes>& values, Value min) {
    raft::NodeSet nodes;
    for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (values[node] >= min) nodes.insert(node);
    }
    return nodes;
}

// Returns the first entry of the leader's own term, or 0.
raft::Index first_of_own_term(const Leadership& leadership) {
    raft::Index first = 0;
    for (raft::Index index = leadership.log.last_index(); index > 0 && leadership.log.term_at(index) == leadership.term;
         --index)
        first = index;
    return first;
}

// Returns the first index at which the logs differ. An entry that a trace does not report may equal any other.
raft::Index first_known_difference(const raft::Log& a, const raft::Log& b) {
    raft::Index index = raft::first_difference(a, b);
    while (index <= std::min(a.last_index(), b.last_index()) && raft::may_be_same(a.at(index), b.at(index)))
        ++index;
    return index;
}

} // namespace

// Compares with the entry in `asked_log_` if it is there, and otherwise only by index and term.
bool Reasons::has_entry(const raft::Log& log, const sim::EntryId& entry) const {
    const bool is_asked = asked_log_ != nullptr && sim::contains_entry(*asked_log_, entry);
    return is_asked ? sim::has_same_entry(log, *asked_log_, entry.index) : sim::contains_entry(log, entry);
}

// --- Leaders ---

// Of the leaderships that qualify, returns the present one of the highest term, or else the next one, or nullptr.
const Leadership* Reasons::leadership_to_quote(const std::function<bool(const Leadership&)>& qualifies) const {
    const Leadership* best = nullptr;
    for (const Leadership& leadership : played_.leaderships()) {
        if (!matters(leadership.started, leadership.ended) || !qualifies(leadership)) continue;
        if (best == nullptr || (!is_future(leadership.started) && leadership.term > best->term)) best = &leadership;
    }
    return best;
}

void Reasons::add_if_elected_later(const Leadership& leadership) {
    if (!is_future(leadership.started)) return;
    if (!sim::current_leader(world_)) add({.kind = Kind::NoLeader});
    add({.kind = Kind::Elected, .node = leadership.leader, .term = leadership.term, .time = leadership.started});
}

// Returns the running leader of the highest term, now or later. If there is none, says why.
const Leadership* Reasons::add_leader() {
    const Leadership* leadership = nullptr;
    for (const Leadership& other : played_.leaderships()) {
        const bool is_newer = leadership == nullptr || other.term > leadership->term;
        if (is_newer && matters(other.started, other.ended) && is_running(server(other.leader))) leadership = &other;
    }
    if (leadership != nullptr) {
        add_if_elected_later(*leadership);
    } else {
        add({.kind = Kind::NoLeader});
        no_leader();
    }
    return leadership;
}

// Adds a leader's tally of replies and, for each member that is missing from it, what happened to its messages.
// `counted_now` is the count at the time of the question, and `counted` is the count that the leader finally reaches.
void Reasons::add_replies(const Leadership& leadership, Statement tally, raft::NodeSet counted_now,
                          raft::NodeSet counted, const IsRelevant& is_relevant) {
    const NodeId leader = leadership.leader;
    const bool succeeds = leadership.configuration.quorum(counted).is_reached();
    if (succeeds && is_future(leadership.started)) return; // a future leader that succeeds is no obstacle
    tally.is_final = played_.has_future() && !succeeds;
    tally.node = leader;
    tally.term = leadership.term;
    tally.nodes = tally.is_final ? counted : counted_now;
    const raft::Configuration& configuration =
        tally.is_final ? leadership.configuration : server(leader).node.configuration;
    if (configuration.quorum(tally.nodes).is_reached()) return; // the majority is already there
    add_tally(tally, configuration);
    if (add_if_down(leader)) return;
    for_each_node(all_members(configuration).without(tally.nodes), [&](NodeId member) {
        if (succeeds && !counted.contains(member)) return; // the majority is reached without this member
        if (!succeeds && tally.kind == Kind::Copies) omissions(leader, {raft::Rule::MatchWhatIsAcknowledged}, member);
        if (member != leader) return add_messages(leadership, member, succeeds, is_relevant);
        if (server(leader).node.options.slow_disk) add({.kind = Kind::OwnDisk, .node = leader});
    });
    if (tally.is_final && leadership.ended != sim::kNever)
        add({.kind = Kind::StepsDown, .node = leader, .time = leadership.ended});
}

// --- Commitment ---

// Says which copies of the entry the leader has counted, and why the others are missing.
void Reasons::add_copies(const Leadership& leadership, raft::Index index) {
    const raft::Node& leader = server(leadership.leader).node;
    const raft::NodeSet counted_now = nodes_at(leader.match_index, index);
    raft::NodeSet counted = nodes_at(leadership.match_index, index);
    // A leader may commit the entry under another configuration than its last, or in the step in which it steps down.
    // Its last count then looks too low, so all nodes are treated as counted.
    if (leadership.commit_index >= index && !leadership.configuration.quorum(counted).is_reached())
        counted = raft::NodeSet::first(world_.node_count());
    const bool gets_enough = leadership.configuration.quorum(counted).is_reached();
    if (gets_enough && index > leader.log.last_index()) return; // there is nothing to count yet
    const std::size_t before = statements_.size();
    add_replies(leadership, {.kind = Kind::Copies, .index = index}, counted_now, counted,
                [index](const Exchange& exchange) { return exchange.last_index >= index; });
    if (played_.has_future() || statements_.size() == before) return;
    // If the run cannot be played on, there may be no message to quote. The statement at `before` is the tally; the
    // members that no later statement mentions still need a reason.
    raft::NodeSet unexplained = all_members(leadership.configuration).without(counted).without({leader.id});
    for (std::size_t i = before + 1; i < statements_.size(); ++i)
        unexplained = unexplained.without(statements_[i].nodes);
    if (!unexplained.empty() && is_running(server(leader.id)))
        add({.kind = Kind::EntryNotSent, .node = leader.id, .nodes = unexplained, .index = index});
}

// Says why this leader has not committed the entry: it is of an earlier term, or has too few copies.
void Reasons::add_count(const Leadership& leadership, const sim::EntryId& entry) {
    raft::Index index = entry.index;
    const bool counts_own_term = !world_.config.options.disabled_rules.contains(raft::Rule::CommitOnlyCurrentTerm);
    if (entry.term < leadership.term && counts_own_term) {
        const raft::Index own = first_of_own_term(leadership);
        add({.kind = own == 0 ? Kind::OldTermAlone : Kind::OldTermWith,
             .node = leadership.leader,
             .term = entry.term,
             .index = own});
        if (own == 0) return; // no number of copies commits the entry
        index = std::max(index, own);
    }
    if (leadership.commit_index < index && has_entry(leadership.log, entry))
        omissions(leadership.leader, {raft::Rule::CommitOnlyCurrentTerm});
    if (sim::Capabilities(world_).knows_all_events()) add_copies(leadership, index);
}

// Says which nodes store the entry, and whose logs are unknown.
void Reasons::add_holders(const sim::EntryId& entry) {
    Statement stores{.kind = Kind::Stores, .term = entry.term, .index = entry.index};
    for (const sim::Server& other : world_.servers) {
        if (has_entry(sim::log_of(other), entry)) stores.nodes.insert(other.node.id);
    }
    add_tally(stores, sim::configuration_of(world_));
    for (NodeId node = 0; node < world_.node_count(); ++node) {
        if (!sim::Capabilities(world_).knows_log(node)) add({.kind = Kind::NotReported, .nodes = {node}});
    }
}

// Says why the entry is not committed. It prefers to quote a leader that commits it later, then one that stores it.
void Reasons::add_commit(const sim::EntryId& entry) {
    const auto stores_it = [&](const Leadership& leadership) { return has_entry(leadership.log, entry); };
    const Leadership* leadership = leadership_to_quote(
        [&](const Leadership& other) { return stores_it(other) && other.commit_index >= entry.index; });
    if (leadership == nullptr) leadership = leadership_to_quote(stores_it);
    if (leadership == nullptr || !sim::Capabilities(world_).knows_all_events()) {
        add_holders(entry);
    }
    if (leadership != nullptr) {
        add_if_elected_later(*leadership);
        add_count(*leadership, entry);
    } else if (const Leadership* other = add_leader();
               other != nullptr && sim::Capabilities(world_).knows_log(other->leader)) {
        add({.kind = Kind::LeaderLacks, .node = other->leader, .term = other->term, .index = entry.index});
    }
}

// Says what is committed instead of the node's entry, now or later. Returns whether that decides the question.
bool Reasons::add_displacement(NodeId node, raft::Index index) {
    const sim::World& end = played_.end();
    const raft::Log* committed = sim::Commitments(end).log();
    if (committed == nullptr || claim_becomes_true()) return false;
    const raft::Log& log = sim::log_of(server(node));
    const raft::Index last = std::min(end.committed.index, committed->last_index());
    const raft::Index diverges_at = first_known_difference(log, *committed);
    if (diverges_at > std::min(index, last)) return false;

    const bool is_proved = diverges_at <= world_.committed.index && world_.config.options.is_correct_raft() &&
                           sim::Capabilities(world_).trusts_nodes();
    add({.kind = is_proved ? Kind::NeverCommitted : Kind::OtherCommitted,
         .node = node,
         .term = committed->term_at(diverges_at),
         .index = diverges_at,
         .time = played_.commit_time(diverges_at)});
    // The client may have retried, so that the same request is committed as another entry.
    const raft::Entry& entry = log.at(index);
    for (raft::Index other = diverges_at; other <= last && entry.client != 0; ++other) {
        if (committed->at(other).client != entry.client || committed->at(other).request != entry.request) continue;
        add({.kind = Kind::RequestCommitted, .client = entry.client, .index = other});
        break;
    }
    return true;
}

void Reasons::not_committed(NodeId node, raft::Index index) {
    asked_log_ = &sim::log_of(server(node));
    const sim::EntryId entry{index, asked_log_->term_at(index)};
    const bool some_leader_stores_it =
        leadership_to_quote([&](const Leadership& leadership) { return has_entry(leadership.log, entry); }) != nullptr;
    if (!add_displacement(node, index) || some_leader_stores_it) return add_commit(entry);
    add_holders(entry);
    add_if_down(node);
}

// --- Followers ---

// Says why the leader's messages have not updated the follower. The caller has already said whether it is down.
void Reasons::add_follower(const Leadership& leadership, NodeId follower, const IsRelevant& is_relevant) {
    if (follower == leadership.leader) return;
    const raft::Node& leader = server(leadership.leader).node;
    const bool is_left_out =
        !claim_becomes_true() && !replicates_to(leader, follower) && !leadership.configuration.contains(follower);
    if (is_left_out) return add({.kind = Kind::NotMember, .node = leader.id, .nodes = {follower}});
    if (!is_running(server(follower))) {
        add_if_disconnected(leader.id, follower);
        return;
    }
    if (!claim_becomes_true() || !is_future(leadership.started))
        add_messages(leadership, follower, claim_becomes_true(), is_relevant);
}

// Says why the node does not know that the entry is committed.
void Reasons::commit_unknown(NodeId node, const sim::EntryId& entry) {
    add_if_down(node);
    if (asked_log_ == nullptr) asked_log_ = &sim::log_of(server(node));
    const bool is_own_entry = has_entry(sim::log_of(server(node)), entry);
    if (is_own_entry && sim::Commitments(world_).status_of(node, entry.index) == sim::Commitment::NotCommitted) {
        add({.kind = Kind::NotCommitted});
        if (claim_becomes_true() || played_.end().committed.index < entry.index)
            return not_committed(node, entry.index);
        if (add_displacement(node, entry.index)) return;
    }
    if (!sim::Capabilities(world_).knows_all_events()) {
        for (const sim::Server& other : world_.servers) {
            if (other.up && other.node.commit_index >= entry.index && sim::contains_entry(other.node.log, entry))
                add({.kind = Kind::KnownCommitted, .nodes = {other.node.id}, .index = entry.index});
        }
    }
    const Leadership* leadership = add_leader();
    if (leadership == nullptr) return;
    if (!claim_becomes_true() && sim::Capabilities(world_).knows_all_events() && !has_entry(leadership->log, entry)) {
        const bool is_committed =
            !is_own_entry || sim::Commitments(world_).status_of(node, entry.index) != sim::Commitment::NotCommitted;
        return add({.kind = is_committed ? Kind::LeaderLacksCommitted : Kind::LeaderLacks,
                    .node = leadership->leader,
                    .term = leadership->term,
                    .index = entry.index});
    }
    const bool leader_knows_now = server(leadership->leader).node.commit_index >= entry.index;
    if (leader_knows_now || (!claim_becomes_true() && leadership->commit_index >= entry.index)) {
        omissions(node, {raft::Rule::CommitWhatLeaderCommitted});
        return add_follower(*leadership, node, [&](const Exchange& exchange) {
            return std::min(exchange.commit_index, exchange.last_index) >= entry.index ||
                   exchange.type == "InstallSnapshot";
        });
    }
    add({.kind = Kind::LeaderUnaware, .node = leadership->leader, .index = entry.index});
    if (has_entry(leadership->log, entry)) add_count(*leadership, entry);
}

void Reasons::stale_value(NodeId node) {
    omissions(node, {raft::Rule::ApplyWhatIsCommitted});
    asked_log_ = sim::Commitments(world_).log();
    commit_unknown(node, world_.committed);
}

void Reasons::other_log(NodeId node) {
    const raft::Node& leader = server(*present_leader(world_)).node;
    const raft::Log& log = sim::log_of(server(node));
    const raft::Index diverges_at = first_known_difference(log, leader.log);
    const bool node_log_ends = diverges_at > log.last_index();
    const bool leader_log_ends = diverges_at > leader.log.last_index();
    const bool logs_match = node_log_ends && leader_log_ends; // both end before any difference
    if (!logs_match) {
        Kind kind = Kind::ConflictingEntries;
        if (leader_log_ends) kind = Kind::ExtraEntries;
        if (node_log_ends) kind = Kind::LacksEntries;
        add({.kind = kind, .node = node, .peer = leader.id, .index = diverges_at});
    }
    add_if_down(node);
    omissions(node, {raft::Rule::RemoveConflicts});
    if (const Leadership* leadership = add_leader())
        add_follower(*leadership, node, [&](const Exchange& exchange) { return exchange.last_index >= diverges_at; });
}

void Reasons::not_joined(NodeId node) {
    const NodeId leader = *present_leader(world_);
    const Leadership* present = leadership_to_quote([&](const Leadership& other) { return other.leader == leader; });
    if (add_if_down(leader) || present == nullptr) return;
    const Leadership& leadership = *present;
    const auto& reason =
        claim_becomes_true() && leadership.postponed_now ? leadership.postponed_now : leadership.postponed;
    if (!reason) {
        add_if_down(node);
        return;
    }
    add({.kind = Kind::ChangeWaits, .node = leader, .judgement = *reason});
    // The change waits either for a server to catch up, or for an entry to be committed.
    const auto awaited = value_of(*reason, raft::Fact::Server);
    if (awaited) {
        const auto awaited_node = static_cast<NodeId>(*awaited);
        add_messages(leadership, awaited_node, claim_becomes_true(), [](const Exchange&) { return true; });
        if (!claim_becomes_true() && leadership.ended != sim::kNever)
            add({.kind = Kind::StepsDown, .node = leader, .time = leadership.ended});
    } else if (const raft::Index index =
                   std::max(value_of(*reason, raft::Fact::EntryIndex).value_or(0), first_of_own_term(leadership));
               index != 0) {
        add_copies(leadership, index);
    }
}

// --- Clients ---

// Says what a read waits for after a leader has accepted it.
void Reasons::add_read(const Exchange& attempt) {
    const Leadership* leadership = leadership_to_quote(
        [&](const Leadership& other) { return other.leader == attempt.to && other.term == attempt.entry.term; });
    if (leadership == nullptr) {
        add_if_down(attempt.to);
        return;
    }
    const raft::Node& leader = server(attempt.to).node;
    omissions(attempt.to, {raft::Rule::ApplyWhatIsCommitted});
    const bool is_present = !is_future(leadership->started);
    const raft::Index own = first_of_own_term(*leadership);
    const raft::Index commit_index =
        claim_becomes_true() && is_present ? leader.commit_index : leadership->commit_index;
    if (own != 0 && commit_index < own) {
        add({.kind = Kind::ReadNeedsOwnTerm, .node = attempt.to, .term = leadership->term});
        return add_copies(*leadership, own);
    }
    if (world_.config.options.extensions.contains(raft::Rule::ReadByLease))
        add({.kind = Kind::NoLease, .node = attempt.to});
    add_replies(*leadership, {.kind = Kind::Confirmations, .client = attempt.client},
                raft::nodes_that_confirmed(leader, attempt.round),
                nodes_at(leadership->confirmed_round, attempt.round).union_with({attempt.to}),
                [&](const Exchange& exchange) { return exchange.round >= attempt.round; });
}

void Reasons::no_answer(raft::ClientId id) {
    const sim::Client& client = *sim::find_client(world_, id);
    if (client.state != sim::Client::State::Waiting) add({.kind = Kind::GaveUp, .client = id, .time = client.ended});

    // If an answer comes, the present attempt explains the delay. Otherwise the attempt that gets furthest shows the
    // permanent obstacle.
    const auto rank = [&](const Exchange& attempt) {
        const bool is_taken = attempt.request.was_handled() && !attempt.request.refusal;
        // 0: the request was not accepted; 1: it was accepted; 2: it was carried out.
        int progress = is_taken ? 1 : 0;
        if (attempt.outcome == raft::Outcome::Done) progress = 2;
        const bool has_begun = !is_future(attempt.request.created);
        const sim::Time distance_from_now =
            has_begun ? world_.now - attempt.request.created : attempt.request.created - world_.now;
        // Among attempts with equal progress, one that has begun wins, and then the one closest to the present.
        return std::tuple(claim_becomes_true() ? 0 : progress, has_begun, -distance_from_now);
    };
    const auto is_attempt = [&](const Exchange& exchange) {
        return exchange.client == id && exchange.number == client.request;
    };
    const Exchange* attempt = nullptr;
    for (const Exchange& exchange : played_.exchanges()) {
        if (is_attempt(exchange) && (attempt == nullptr || rank(exchange) >= rank(*attempt))) attempt = &exchange;
    }
    if (attempt == nullptr) {
        add_if_down(client.target);
        return;
    }

    const auto add_retry = [&] {
        if (!sim::current_leader(world_)) {
            add_leader();
            return;
        }
        const Exchange* end = played_.exchanges().data() + played_.exchanges().size();
        const Exchange* retry = std::find_if(attempt + 1, end, is_attempt);
        if (claim_becomes_true() && retry != end) add_progress(*retry);
    };
    const bool is_accepted = attempt->entry.term != 0;
    const bool is_read = is_accepted && attempt->entry.index == 0; // a read that gets no entry in the log
    const bool has_replied = !is_future(attempt->reply.created);
    const bool is_decided = has_replied || attempt->outcome == raft::Outcome::Done;
    if (attempt->has_failed()) {
        add_failure(*attempt);
        if (attempt->request.has_failed() || claim_becomes_true()) add_retry();
    } else if (attempt->outcome == raft::Outcome::Lost && is_decided) {
        add({.kind = Kind::EntryRemoved, .node = attempt->to, .client = id});
    } else if (has_replied || !is_accepted || (claim_becomes_true() && is_future(attempt->request.ended))) {
        add_progress(*attempt);
    } else if (is_read) {
        add_read(*attempt);
    } else {
        add({.kind = Kind::Appends,
             .node = attempt->to,
             .client = id,
             .index = attempt->entry.index,
             .time = attempt->request.ended});
        if (add_if_down(attempt->to)) {
            if (claim_becomes_true()) add_retry();
            return;
        }
        omissions(attempt->to, {raft::Rule::ApplyWhatIsCommitted});
        const Leadership* holder = leadership_to_quote(
            [&](const Leadership& other) { return other.leader == attempt->to && other.term == attempt->entry.term; });
        if (holder != nullptr) {
            add_count(*holder, attempt->entry);
        } else {
            add_commit(attempt->entry);
        }
    }
}

} // namespace why::inline abi
