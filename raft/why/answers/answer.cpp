#include "raft/why/answers/answer.h"

#include <algorithm>

#include "raft/check/durability.h"
#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/choices.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/reasons.h"
#include "raft/why/answers/trace_facts.h"
#include "raft/why/safety/failures.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {
namespace {

using Kind = Statement::Kind;

// Enough for one election under a heavy load.
constexpr std::uint64_t kElectionEvents = 5'000;

Kind kind_of(const check::Threat& threat) {
    // In the order of check::Threat::Prerequisite.
    constexpr std::array kKinds{Kind::CanLead, Kind::CanLeadAfterAppend, Kind::CanLeadAfterCrash,
                                Kind::CanLeadAfterUpdate, Kind::LossUndecided};
    return kKinds[static_cast<std::size_t>(threat.prerequisite)];
}

bool belongs_to_election_of(NodeId candidate, const raft::Message& message) {
    const bool is_request = std::holds_alternative<raft::RequestVote>(message.body) ||
                            std::holds_alternative<raft::RequestPreVote>(message.body);
    const bool is_reply = std::holds_alternative<raft::RequestVoteReply>(message.body) ||
                          std::holds_alternative<raft::RequestPreVoteReply>(message.body);
    return (is_request && message.from == candidate) || (is_reply && message.to == candidate);
}

// For manual mode: returns the inputs that fire the node's timer and complete its election before any other message
// arrives. The last one lets time run, so that an election that is not won comes to its end.
std::vector<sim::Input> undisturbed_election(sim::World world, NodeId candidate) {
    const sim::MessageId first_message = world.network.next_id();
    const auto advances_election = [&](const sim::Choice& choice) {
        if (const auto* deliver = std::get_if<sim::Deliver>(&choice.input)) {
            const sim::InFlight& in_flight = *sim::find_message(world, deliver->message);
            return in_flight.id >= first_message && belongs_to_election_of(candidate, in_flight.message);
        }
        return std::holds_alternative<sim::EndWrite>(choice.input);
    };
    std::vector<sim::Input> inputs{sim::FireTimer{candidate}};
    while (inputs.size() < kElectionEvents) {
        sim::apply(world, inputs.back());
        const std::vector<sim::Choice> choices = sim::choices(world);
        const auto next = std::ranges::find_if(choices, advances_election);
        if (next == choices.end() || world.servers[candidate].node.role == raft::Role::Leader) break;
        inputs.push_back(next->input);
    }
    inputs.emplace_back(sim::SetTimeMode{sim::TimeMode::Timed});
    return inputs;
}

struct AddReasons {
    const history::Run& run;
    history::BranchTime position;
    const Played& played;
    std::vector<Statement>& statements;
    const sim::World& world = played.now();
    Reasons reasons{played, statements};

    sim::EntryId entry_of(NodeId node, raft::Index index) const {
        return {index, sim::log_of(world.servers[node]).term_at(index)};
    }

    void operator()(const Committed& claim) { reasons.not_committed(claim.node, claim.index); }
    void operator()(const KnowsCommitted& claim) {
        reasons.commit_unknown(claim.node, entry_of(claim.node, claim.index));
    }
    void operator()(const IsUpToDate& claim) { reasons.stale_value(claim.node); }
    void operator()(const HasLeader&) {
        reasons.no_leader();
        if (const raft::NodeSet unseen = unseen_members(world); !unseen.empty())
            statements.push_back({.kind = Kind::MayLeadUnseen, .nodes = unseen});
    }
    void operator()(const VotesFor& claim) { reasons.no_vote(claim.node, claim.candidate); }
    void operator()(const HasLeadersLog& claim) { reasons.other_log(claim.node); }
    void operator()(const IsAnswered& claim) { reasons.no_answer(claim.client); }
    void operator()(const Arrives& claim) { reasons.not_arrived(claim.message); }
    void operator()(const HasSteppedDown& claim) { reasons.still_leader(claim.node); }
    void operator()(const HasVote& claim) { reasons.not_joined(claim.node); }

    // If the node starts no election, a branch fires its timer to show what would happen. In manual mode the user
    // decides every race, so the branch must not let a rival win one by chance.
    void operator()(const Leads& claim) {
        reasons.not_leader(claim.node);
        const bool has_no_election = !statements.empty() && (statements.back().kind == Kind::TimerReset ||
                                                             statements.back().kind == Kind::NotCandidate);
        if (!has_no_election || !sim::has_effect(world, sim::FireTimer{claim.node})) return;
        const bool is_manual = world.config.time_mode == sim::TimeMode::Manual;
        Played::Options options{.max_events = kElectionEvents, .inputs = {sim::FireTimer{claim.node}}};
        if (is_manual) options.inputs = undisturbed_election(world, claim.node);
        Played branch(run, position, options);
        const raft::Node& candidate = branch.now().servers[claim.node].node;
        if (is_manual && candidate.role == raft::Role::Leader) return add_open_race(claim.node, candidate.current_term);
        branch.advance(kElectionEvents);
        Reasons(branch, statements).lost_election(claim.node);
        // Time runs in the branch, but no timeout cuts an election short for the user.
        if (is_manual) std::erase_if(statements, [](const Statement& other) { return other.kind == Kind::SlowVotes; });
    }

    // Says that the node can win the term, and which requests of its rivals it must overtake.
    void add_open_race(NodeId node, raft::Term term) {
        statements.push_back({.kind = Kind::CanStillWin, .node = node, .term = term});
        for (const sim::InFlight* in_flight : world.network.in_flight()) {
            const raft::Message& message = in_flight->message;
            if (in_flight->lost || message.term != term || !std::holds_alternative<raft::RequestVote>(message.body))
                continue;
            statements.push_back({.kind = Kind::RequestInFlight,
                                  .node = message.from,
                                  .nodes = {message.to},
                                  .message = name_of(message.body)});
        }
    }

    // The plainest threat is quoted.
    void operator()(const IsSafe& claim) {
        const sim::EntryId entry = entry_of(claim.node, claim.index);
        const std::vector<check::Threat> threats = check::threats_to(world, entry);
        const auto leads = [&](const check::Threat& threat) {
            const raft::Node& node = world.servers[threat.node].node;
            return node.role == raft::Role::Leader && threat.prerequisite <= check::Threat::Prerequisite::Append &&
                   later_term(world, node.id) == 0 && node.current_term > entry.term;
        };
        const check::Threat& first = *std::ranges::min_element(
            threats, {}, [&](const check::Threat& threat) { return std::pair(!leads(threat), threat.prerequisite); });
        statements.push_back({.kind = leads(first) ? Kind::LeadsWithout : kind_of(first),
                              .node = first.node,
                              .nodes = first.voters,
                              .term = world.servers[first.node].node.current_term});
        for (const check::Threat& threat : threats) {
            if (threat.node != first.node && kind_of(threat) != Kind::LossUndecided)
                statements.push_back({.kind = Kind::OthersCanLead, .nodes = {threat.node}});
        }
        if (kind_of(first) != Kind::LossUndecided) return;
        if (const std::vector<check::Takeover> loss = check::find_loss(world, entry); !loss.empty()) {
            statements.back() = {Kind::CanLeadAfterOverwrite, loss.back().leader, loss.back().voters,
                                 loss.front().leader};
        }
    }

    void operator()(const SurvivesFailure&) {
        statements.push_back({.kind = failures_survived(world) < 0 ? Kind::NoMajority : Kind::NoSpareNode});
        if (logs_limit_failures(world)) statements.push_back({.kind = Kind::LogsLimitVotes});
        const raft::NodeSet members = members_in_any_log(world);
        raft::NodeSet running;
        for_each_node(members, [&](NodeId node) {
            const sim::Server& server = world.servers[node];
            if (is_running(server)) return running.insert(node);
            statements.push_back({.kind = server.up ? Kind::Paused : Kind::Stopped, .nodes = {node}});
        });
        add_links(running);
    }

    // Names the node with the most faulty links first, so that few sentences name all of them.
    void add_links(raft::NodeSet running) {
        while (true) {
            Statement worst{.kind = Kind::Disconnected};
            for_each_node(running, [&](NodeId node) {
                Statement disconnected{.kind = Kind::Disconnected, .node = node};
                Statement slow{.kind = Kind::TooSlow, .node = node};
                for_each_node(running, [&](NodeId other) {
                    if (!are_linked(world, node, other)) return disconnected.nodes.insert(other);
                    if (!can_reply_in_time(world, node, other)) slow.nodes.insert(other);
                });
                const Statement& found = disconnected.nodes.empty() ? slow : disconnected;
                if (found.nodes.size() > worst.nodes.size()) worst = found;
            });
            if (worst.nodes.empty()) return;
            // Each link gets its own statement, because they may fail in different directions.
            for_each_node(worst.nodes, [&](NodeId other) {
                statements.push_back({.kind = worst.kind, .node = worst.node, .nodes = {other}});
            });
            running.remove(worst.node);
        }
    }
};

// The questions about all futures are answered by their first reason. They mention waiting only if it makes the claim
// true.
void add_outcome(const Played& played, const Claim& claim, std::vector<Statement>& statements) {
    const auto proof = std::ranges::find(statements, Kind::NeverCommitted, &Statement::kind);
    if (proof != statements.end()) {
        std::rotate(statements.begin(), proof, proof + 1);
        std::erase_if(statements, [](const Statement& statement) { return statement.kind == Kind::NotCommitted; });
        return;
    }
    const bool is_about_all_futures =
        std::holds_alternative<IsSafe>(claim) || std::holds_alternative<SurvivesFailure>(claim);
    const auto position = is_about_all_futures ? statements.end() : statements.begin();
    if (played.reached()) {
        statements.insert(position,
                          {.kind = Kind::Reached, .peer = played.leader_when_reached(), .time = *played.reached()});
    } else if (played.has_future() && !is_about_all_futures) {
        statements.insert(position, {.kind = Kind::NotReached, .time = played.end().now - played.now().now});
    } else if (sim::Capabilities(played.now()).can_simulate() && !is_about_all_futures) {
        statements.insert(position, {.kind = Kind::TimeStopped});
    }
}

} // namespace

Inquiry::Inquiry(const history::Run& run, history::BranchTime position, const Claim& claim, std::uint64_t max_events)
    : position_(position),
      claim_(claim),
      played_(run, position, {.goal = Goal::of(claim, *history::WorldAt(run, position)), .max_events = max_events}) {}

std::optional<Answer> Inquiry::advance(const history::Run& run, std::uint64_t events) {
    if (!played_.advance(events)) return std::nullopt;
    Answer answer{.statements = {}, .reached = played_.reached()};
    AddReasons add{run, position_, played_, answer.statements};
    std::visit(add, claim_);
    // A flaw stays when all other obstacles are gone, so it precedes them.
    const auto other_branch = std::ranges::find(answer.statements, Kind::IfTimerFired, &Statement::kind);
    std::stable_partition(answer.statements.begin(), other_branch, [](const Statement& statement) {
        return statement.kind == Kind::RuleDisabled || statement.kind == Kind::MakesMistake;
    });
    add_outcome(played_, claim_, answer.statements);
    return answer;
}

Answer answer_to(const history::Run& run, history::BranchTime position, const Claim& claim, std::uint64_t max_events) {
    return *Inquiry(run, position, claim, max_events).advance(run, std::numeric_limits<std::uint64_t>::max());
}

std::vector<Statement> missing_votes(const history::Run& run, history::BranchTime position, NodeId candidate) {
    const Played past(run, position, {});
    std::vector<Statement> statements;
    Reasons(past, statements).missing_votes(candidate);
    return statements;
}

} // namespace why::inline abi
