#include "raft/why/answers/played.h"

#include <algorithm>
#include <utility>

#include "raft/history/decision.h"
#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/simulator.h"
#include "raft/why/safety/present_leader.h"

namespace why::inline abi {
namespace {

using raft::NodeEventKind;

// The past is recorded for at most this many events, so that an answer takes no longer in a long run.
constexpr std::uint64_t kMaxPastEvents = 10'000;

// Returns when the present attempts began: elections, requests, and a few rounds of heartbeats.
sim::Time start_of_attempts(const history::History& history, const sim::World& world) {
    const sim::Timing& timing = world.config.timing;
    sim::Time start = world.now - sim::election_timeouts(world).max - sim::reply_timeout(timing);
    for (const sim::Server& server : world.servers) {
        if (server.node.role == raft::Role::Candidate || is_pre_candidate(server.node))
            start = std::min(start, server.timer_armed);
    }
    for (const sim::Client& client : world.clients) {
        if (client.state != sim::Client::State::Done) start = std::min(start, client.since);
    }
    if (world.events > kMaxPastEvents) start = std::max(start, history.event(world.events - kMaxPastEvents).record.at);
    // The first moment is skipped if it alone exceeds the limit, as when a node resumes after a long pause.
    if (history.events(start, start).size() > kMaxPastEvents) ++start;
    return std::max<sim::Time>(start, 0);
}

// Membership changes are examined at the end of each step of a leader.
bool postpones_change(const raft::Judgement& judgement) {
    if (judgement.rule == raft::Rule::RefuseDuringTransfer) return judgement.held;
    return raft::info(judgement.rule).box == raft::Box::Members && !judgement.held;
}

} // namespace

// --- Playing ---

Played::Played(const history::Run& run, history::BranchTime position, const Options& options) : goal_(options.goal) {
    const sim::Time start = start_of_attempts(run.history(position.branch), *history::WorldAt(run, position));
    sim::Cursor cursor = history::replay_before(run, {position.branch, start});
    for (const sim::InFlight* in_flight : cursor.world().network.in_flight()) {
        const auto request = add_request(in_flight->message, 0, in_flight->sent);
        if (!request) continue;
        leg(*request).sent = in_flight->sent;
        in_flight_.emplace(in_flight->id, *request);
    }
    for (const sim::Server& server : cursor.world().servers)
        track_role(server, server.role_since);

    const auto listen = [this](const sim::World& world, const sim::TraceEvent& event) { on_event(world, event); };
    cursor.play(run.inputs(position.branch), position.at, sim::Listener(listen).with(*this));
    now_ = std::move(cursor).take_world();
    for (const sim::Input& input : options.inputs)
        sim::apply(now_, input, sim::Listener(listen).with(*this));
    for (const sim::Server& server : now_.servers) // an imported trace may change a role without an event
        track_role(server, now_.now);
    end_ = now_;

    const bool time_runs = sim::Capabilities(now_).can_simulate() && now_.config.time_mode == sim::TimeMode::Timed;
    has_future_ = time_runs && options.max_events > 0;
    if (has_future_) omissions_.clear();
    in_future_ = true;
    horizon_ = now_.now + (has_future_ ? kTrialDuration : 0);
    max_events_ = options.max_events;
    if (goal_) goal_->begin(now_, true);
}

bool Played::advance(std::uint64_t events) {
    const auto listen = [this](const sim::World& world, const sim::TraceEvent& event) { on_event(world, event); };
    const std::uint64_t events_before = end_.events;
    while (end_.now < horizon_ && end_.events - events_before < events) {
        sim::advance(end_, std::min(sim::next_due(end_), horizon_), sim::Listener(listen).with(*this));
        if (end_.events - now_.events >= max_events_) horizon_ = end_.now;
        if (reached_ || !goal_ || !goal_->reached(end_)) continue;
        reached_ = end_.now;
        leader_when_reached_ = newest_leader(end_).value_or(raft::kNobody);
        // The run continues until the messages in flight are delivered or lost.
        horizon_ = std::min(horizon_, end_.now + sim::reply_timeout(now_.config.timing));
    }
    return end_.now >= horizon_;
}

sim::Time Played::commit_time(raft::Index index) const {
    const auto found = commit_times_.lower_bound(index);
    return index <= now_.committed.index || found == commit_times_.end() ? now_.now : found->second;
}

void Played::on_event(const sim::World& world, const sim::TraceEvent& event) {
    if (in_future_ && goal_) goal_->observe(event);
    const bool has_steps = sim::Capabilities(world).knows_all_events();
    if (!has_steps && std::holds_alternative<sim::NodeActed>(event.payload))
        track_role(world.servers[event.node], event.at);
    const auto* applied = std::get_if<sim::InputApplied>(&event.payload);
    if (applied != nullptr && std::holds_alternative<sim::Kill>(applied->input)) {
        on_crash(event.node, event.at);
        track_role(world.servers[event.node], event.at);
    }

    const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
    if (message == nullptr) return;
    if (!has_steps && message->in_flight.due == sim::kNever) return; // the trace does not say what became of it
    if (message->kind == sim::MessageEvent::Kind::Sent) return on_send(event, message->in_flight);
    const bool is_lost = message->kind == sim::MessageEvent::Kind::Lost;
    const auto known = in_flight_.extract(message->in_flight.id);
    if (known.empty()) return;
    Leg& ending = leg(known.mapped());
    ending.lost_by = message->lost_by;
    if (!is_lost) ending.arrived = event.at;
    if (is_lost || !has_steps || message->in_flight.message.to == raft::kClientSide) {
        ending.ended = event.at;
    } else {
        unread_.emplace(event.number, known.mapped());
    }
}

void Played::on_step(const sim::World& world, const sim::StepReport& report) {
    const sim::Server& server = world.servers[report.node];
    const std::optional<std::size_t> handled = on_handled(server.node, report, world.now);
    for (const raft::Message& message : report.effects.messages)
        on_created(message, report.cause, handled, world.now);

    const auto* received = std::get_if<raft::Received>(&report.event);
    const bool resets_timer = report.effects.arm_timer && report.effects.timer == raft::Timer::Election;
    if (in_future_ && resets_timer && received != nullptr && received->message.from < raft::kMaxNodes)
        ++timer_resets_[report.node][received->message.from];
    if (in_future_) commit_times_.emplace(world.committed.index, world.now);

    track_omissions(report);
    track_elections(server.node, report, world.now);
    if (Leadership* leadership = open_leadership(report.node)) track_decisions(*leadership, report);
    track_role(server, world.now);
}

void Played::track_omissions(const sim::StepReport& report) {
    const auto* received = std::get_if<raft::Received>(&report.event);
    const auto add = [&](raft::Rule rule, std::optional<raft::Mistake> mistake) {
        const Omission omission{report.node, received != nullptr ? received->message.from : raft::kNobody, rule,
                                mistake};
        if (std::ranges::find(omissions_, omission) == omissions_.end()) omissions_.push_back(omission);
    };
    for (const raft::NodeEvent& event : report.effects.events) {
        if (event.ignored.empty()) continue;
        for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
            if (rule.kind == raft::RuleKind::Trigger && event.disabled.contains(rule.rule)) add(rule.rule, {});
        }
        // Only these events are omissions. In the others, a mistake makes the node act when it should not.
        const bool does_nothing = event.kind == NodeEventKind::IgnoresRule ||
                                  event.kind == NodeEventKind::KeepsUncommitted ||
                                  event.kind == NodeEventKind::RefusesVote;
        for (const raft::MistakeInfo& mistake : raft::kMistakes) {
            if (does_nothing && event.mistakes.contains(mistake.mistake) && event.ignored.contains(mistake.rule))
                add(mistake.rule, mistake.mistake);
        }
    }
}

// --- Exchanges ---

std::optional<Played::LegRef> Played::add_request(const raft::Message& message, std::uint64_t cause, sim::Time at) {
    if (is_reply(message.body)) return std::nullopt;
    Exchange exchange{.from = message.from,
                      .to = message.to,
                      .type = name_of(message.body),
                      .term = message.term,
                      .cause = cause,
                      .request = {.created = at},
                      .round = message.round};
    if (const auto* entries = std::get_if<raft::AppendEntries>(&message.body)) {
        exchange.replicates = true;
        exchange.last_index = entries->prev_log_index + entries->entries.size();
        exchange.commit_index = entries->leader_commit;
    } else if (const auto* snapshot = std::get_if<raft::InstallSnapshot>(&message.body)) {
        exchange.replicates = true;
        exchange.last_index = exchange.commit_index = snapshot->snapshot.last_index();
    } else if (const auto* request = std::get_if<raft::ClientRequest>(&message.body)) {
        exchange.client = request->client;
        exchange.number = request->request;
        newest_attempt_[{request->client, message.to}] = exchanges_.size();
    }
    exchanges_.push_back(exchange);
    return LegRef{exchanges_.size() - 1, false};
}

// `handled` is the exchange whose request the step handled. Only a client gets its reply from a later step.
void Played::on_created(const raft::Message& message, std::uint64_t cause, std::optional<std::size_t> handled,
                        sim::Time at) {
    if (const auto request = add_request(message, cause, at))
        return unsent_.push_back({cause, message.from, message.to, *request});
    const auto* answer = std::get_if<raft::ClientReply>(&message.body);
    const auto is_answered = [&](std::optional<std::size_t> index) {
        if (!index || exchanges_[*index].from != message.to) return false;
        const Exchange& exchange = exchanges_[*index];
        return answer == nullptr || (exchange.client == answer->client && exchange.number == answer->request);
    };
    if (answer != nullptr && !is_answered(handled)) {
        const auto attempt = newest_attempt_.find({answer->client, message.from});
        if (attempt != newest_attempt_.end()) handled = attempt->second;
    }
    if (!is_answered(handled) || exchanges_[*handled].reply.created != sim::kNever) return;
    Exchange& exchange = exchanges_[*handled];
    exchange.reply.created = at;
    if (answer != nullptr) exchange.outcome = answer->outcome;
    unsent_.push_back({cause, message.from, message.to, {*handled, true}});
}

// No step reports a client's request, the network's second copy of a message, or a message of an imported trace.
void Played::on_send(const sim::TraceEvent& event, const sim::InFlight& in_flight) {
    const raft::Message& message = in_flight.message;
    const auto unsent = std::ranges::find_if(unsent_, [&](const Unsent& candidate) {
        return candidate.cause == event.cause && candidate.from == message.from && candidate.to == message.to &&
               candidate.leg.is_reply == is_reply(message.body) && !in_flight.duplicate;
    });
    const auto sent = unsent == unsent_.end() ? add_request(message, event.cause, event.at) : unsent->leg;
    if (unsent != unsent_.end()) unsent_.erase(unsent);
    if (!sent) return;
    leg(*sent).sent = event.at;
    in_flight_.emplace(in_flight.id, *sent);
}

// Returns the exchange whose request the step handled, if it is known.
std::optional<std::size_t> Played::on_handled(const raft::Node& node, const sim::StepReport& report, sim::Time at) {
    if (!std::holds_alternative<raft::Received>(report.event)) return std::nullopt;
    const auto known = unread_.extract(report.cause);
    if (known.empty()) return std::nullopt;
    const LegRef handled = known.mapped();
    leg(handled).ended = at;
    leg(handled).refusal = report.effects.refusal;
    if (handled.is_reply) return std::nullopt;
    for (const raft::NodeEvent& event : report.effects.events) {
        if (event.kind == NodeEventKind::RefusesVote || event.kind == NodeEventKind::RefusesPreVote)
            leg(handled).mistake = history::decision_of(event, {}).mistake_in_rule();
    }

    Exchange& exchange = exchanges_[handled.exchange];
    const auto is_its_request = [&](const auto& waiting) {
        return waiting.client == exchange.client && waiting.request == exchange.number;
    };
    if (exchange.client == 0 || exchange.request.refusal) return handled.exchange;
    if (const auto pending = std::ranges::find_if(node.pending_requests, is_its_request);
        pending != node.pending_requests.end() && pending->index <= node.log.last_index()) {
        exchange.entry = {pending->index, node.log.term_at(pending->index)};
    } else if (const auto read = std::ranges::find_if(node.reads.waiting, is_its_request);
               read != node.reads.waiting.end()) {
        exchange.entry = {0, node.current_term};
        exchange.round = read->round;
    }
    return handled.exchange;
}

// A crash loses the messages that wait for the node's disk, and those that it has not read.
void Played::on_crash(NodeId node, sim::Time at) {
    const auto lose_if = [&](bool is_lost, LegRef ref) {
        if (is_lost) {
            leg(ref).lost_by = sim::LostBy::Stopped;
            leg(ref).ended = at;
        }
        return is_lost;
    };
    std::erase_if(unsent_, [&](const Unsent& unsent) { return lose_if(unsent.from == node, unsent.leg); });
    std::erase_if(unread_, [&](const auto& unread) {
        const Exchange& exchange = exchanges_[unread.second.exchange];
        return lose_if((unread.second.is_reply ? exchange.from : exchange.to) == node, unread.second);
    });
}

// --- Elections and leaderships ---

Election* Played::open_election(NodeId node) {
    return open_elections_[node] ? &elections_[*open_elections_[node]] : nullptr;
}

Leadership* Played::open_leadership(NodeId node) {
    return open_leaderships_[node] ? &leaderships_[*open_leaderships_[node]] : nullptr;
}

void Played::begin_election(const raft::Node& node, bool is_pre_vote, std::uint64_t cause, sim::Time at) {
    if (Election* previous = open_election(node.id)) previous->ended = at;
    open_elections_[node.id] = elections_.size();
    elections_.push_back({node.id, node.current_term, is_pre_vote, node.configuration, cause, at});
}

void Played::track_elections(const raft::Node& node, const sim::StepReport& report, sim::Time at) {
    for (const raft::NodeEvent& event : report.effects.events) {
        const bool wins_pre_vote =
            event.kind == NodeEventKind::StartsElection && event.reason.rule == raft::Rule::PreVote;
        Election* election = open_election(node.id);
        if (election != nullptr &&
            (election->is_pre_vote ? wins_pre_vote : event.kind == NodeEventKind::BecomesLeader)) {
            election->won = true;
            election->counted = event.reason.counted;
        }
        if (event.kind == NodeEventKind::StartsElection || event.kind == NodeEventKind::RequestsPreVotes)
            begin_election(node, event.kind == NodeEventKind::RequestsPreVotes, report.cause, at);
    }
}

void Played::track_decisions(Leadership& leadership, const sim::StepReport& report) const {
    for (const raft::Judgement& judgement : report.effects.judgements) {
        if (postpones_change(judgement)) leadership.postponed = judgement;
    }
    if (!in_future_) leadership.postponed_now = leadership.postponed;
    for (const raft::NodeEvent& event : report.effects.events) {
        const bool ends_it = event.kind == NodeEventKind::AdoptsTerm || event.kind == NodeEventKind::StepsDown;
        if (ends_it && !leadership.stepped_down) leadership.stepped_down = event;
    }
}

// Ends the election or leadership that the node has left, and begins or updates the one that it is in.
void Played::track_role(const sim::Server& server, sim::Time at) {
    const raft::Node& node = server.node;
    const bool is_pre_vote = is_pre_candidate(node);
    const bool campaigns = server.up && (is_pre_vote || node.role == raft::Role::Candidate);
    Election* election = open_election(node.id);
    if (election != nullptr && (!campaigns || election->term != node.current_term)) {
        election->ended = at;
        open_elections_[node.id].reset();
    }
    if (campaigns) {
        if (open_election(node.id) == nullptr) begin_election(node, is_pre_vote, 0, at);
        open_election(node.id)->configuration = node.configuration; // it changes only if a rule is disabled
        open_election(node.id)->counted = is_pre_vote ? node.pre_votes.granted : node.votes_granted;
    }

    const bool leads = server.up && node.role == raft::Role::Leader;
    Leadership* leadership = open_leadership(node.id);
    if (leadership != nullptr && (!leads || leadership->term != node.current_term)) {
        leadership->ended = at;
        // A leader that removes itself commits and steps down in one step.
        if (server.up && leadership->term == node.current_term) leadership->commit_index = node.commit_index;
        open_leaderships_[node.id].reset();
    }
    if (!leads) return;
    if (open_leadership(node.id) == nullptr) {
        open_leaderships_[node.id] = leaderships_.size();
        leaderships_.push_back({node.id, node.current_term, at});
    }
    leadership = open_leadership(node.id);
    leadership->configuration = node.configuration;
    leadership->log = node.log;
    leadership->commit_index = node.commit_index;
    leadership->match_index = node.match_index;
    leadership->confirmed_round = node.reads.confirmed;
}

} // namespace why::inline abi
