// Statements about messages in flight, and about the events that may happen next in manual mode.
#include <set>

#include "app/play/commands/cluster_commands.h"
#include "app/play/text/cluster_text.h"
#include "app/play/text/event_text.h"
#include "raft/sim/choices.h"
#include "render/stage/message_text.h"
#include "tests/app/statements/flaw_effects.h"
#include "tests/app/statements/panels/seen.h"

namespace app_tests::statements::panels {
namespace {

using raft::AppendEntries;
using raft::AppendEntriesReply;
using raft::ClientReply;
using raft::InstallSnapshot;
using raft::InstallSnapshotReply;

// Returns whether the predicate holds for a step that sent the message. Several steps may send equal messages.
bool when_sent(const Seen& s, auto predicate) {
    return s.any_step([&](const Step& step) {
        return step.node == s.message().from && std::ranges::count(step.sent, s.message()) > 0 && predicate(step);
    });
}

bool sender(const Seen& s, auto predicate) {
    return when_sent(s, [&](const Step& step) { return predicate(step.after()); });
}

// The same for a reply, with the replying node after its step and the request.
template <class Request>
bool replier(const Seen& s, auto predicate) {
    return when_sent(s, [&](const Step& step) {
        const Request* request = step.message ? std::get_if<Request>(&step.message->body) : nullptr;
        return request != nullptr && predicate(step.after(), *request);
    });
}

bool request_was_outdated(const Seen& s) {
    return when_sent(s, [](const Step& step) { return step.message.value().term < step.after().current_term; });
}

// Returns whether the sender had the last entry of the request at this index.
bool stores_up_to(const Seen& s, raft::Index index) {
    return when_sent(s, [&](const Step& step) {
        const raft::Node& node = step.after();
        const auto sent = raft::entries_sent_by(step.message.value().body);
        const bool may_be_wrong = may_acknowledge_wrongly(node.options); // the text quotes the sender
        if (may_be_wrong || !sent || index <= node.snapshot.last_index())
            return index <= node.log.last_index() || may_be_wrong;
        const raft::Term term = sent->entries.empty() ? sent->prev_term : sent->entries[sent->entries.size() - 1].term;
        return index == sent->last_index() && index <= node.log.last_index() && node.log.term_at(index) == term;
    });
}

// A step that begins a new term may send a reply before it learns who leads that term.
bool sender_knew_leader(const Seen& s, auto is_named) {
    return when_sent(s, [&](const Step& step) {
        return is_named(step.after().leader) ||
               (step.before.current_term < step.after().current_term && is_named(raft::kNobody));
    });
}

bool gave_vote(const Seen& s) {
    return s.body<raft::RequestVoteReply>().vote_granted &&
           sender(s, [&](const raft::Node& node) { return node.voted_for == s.message().to; });
}

bool has_outcome(const Seen& s, raft::Outcome outcome) {
    return s.body<ClientReply>().outcome == outcome;
}

bool has_entry_of(const raft::Node& node, const ClientReply& reply) {
    return std::ranges::any_of(node.log.entries(), [&](const raft::Entry& entry) {
        return entry.client == reply.client && entry.request == reply.request;
    });
}

// Returns the event that ends the message's flight if nobody interferes.
const Event& end_of_flight(const Seen& s) {
    const auto& events = s.moment.future().events;
    const auto found = std::ranges::find_if(events, [&](const Event& event) {
        const auto* sent = event.as<Transmitted>();
        return sent != nullptr && sent->in_flight.id == s.place.message->id &&
               sent->kind != sim::MessageEvent::Kind::Sent;
    });
    return required(found == events.end() ? nullptr : &*found);
}

bool flight_ends_as_shown(const Seen& s, bool arrives) {
    const Event& end = end_of_flight(s);
    return s.place.value.find(app::seconds_text(end.at)) != std::string::npos &&
           arrives == (end.as<Transmitted>()->kind == sim::MessageEvent::Kind::Delivered);
}

// Returns what becomes of the message if it is delivered now.
sim::LostBy fate_if_delivered(const Seen& s) {
    sim::World world = s.world;
    sim::LostBy fate = sim::LostBy::User;
    auto listen = [&](const sim::World&, const sim::TraceEvent& event) {
        const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
        if (message != nullptr && message->in_flight.id == s.place.message->id) fate = message->lost_by;
    };
    sim::apply(world, sim::Deliver{s.place.message->id}, listen);
    return fate;
}

bool chosen_message_ends(const Seen& s, sim::LostBy fate) {
    const auto names = [&](std::string_view name, raft::NodeId node) {
        return node == raft::kClientSide ? s.said.text(name).empty() : s.said.node(name) == node;
    };
    return names("from", s.message().from) && names("to", s.message().to) && fate_if_delivered(s) == fate;
}

bool waits_unread(const Seen& s) {
    const raft::NodeId to = s.message().to;
    return to != raft::kClientSide &&
           s.after(s.place.inputs.front()).servers[to].backlog.size() > s.world.servers[to].backlog.size();
}

bool fires_timer(const Seen& s, bool of_leader) {
    const sim::Input fire = sim::FireTimer{s.said.node("node")};
    return s.place.inputs.front() == fire && sim::has_effect(s.world, fire) && leads(s.named()) == of_leader;
}

bool starts_new_request(const Seen& s) {
    const auto id = static_cast<raft::ClientId>(s.number("client"));
    const sim::World after = s.after(s.place.inputs.front());
    return required(sim::find_client(after, id)).request != required(sim::find_client(s.world, id)).request;
}

void add_message_labels(Registry& registry) {
    using raft::Node;
    using raft::Outcome;
    add_predicates(
        registry,
        {
            {"message.append_entries",
             [](const Seen& s) { return std::holds_alternative<AppendEntries>(s.message().body); }},
            {"message.heartbeat facts.none", [](const Seen& s) { return s.body<AppendEntries>().entries.empty(); }},
            {"message.entry",
             [](const Seen& s) {
                 return s.body<AppendEntries>().entries.size() == 1 &&
                        s.says("index", s.body<AppendEntries>().prev_log_index + 1);
             }},
            {"message.entries",
             [](const Seen& s) {
                 return s.says("first", s.body<AppendEntries>().prev_log_index + 1) &&
                        s.says("last", raft::entries_sent_by(s.message().body).value().last_index());
             }},
            {"message.commit",
             [](const Seen& s) {
                 return sender(s, [&](const Node& node) { return s.number("index") <= node.commit_index; }) &&
                        s.says("index", s.body<AppendEntries>().leader_commit);
             }},
            {"message.of_term", [](const Seen& s) { return s.says("term", s.message().term); }},
            {"message.newer_term",
             [](const Seen& s) { return s.says("term", s.message().term) && request_was_outdated(s); }},
            {"message.success", [](const Seen& s) { return s.body<AppendEntriesReply>().success; }},
            {"message.stored",
             [](const Seen& s) {
                 return s.number("index") == raft::acknowledged_by(s.message().body) &&
                        stores_up_to(s, s.number("index"));
             }},
            {"message.mismatch",
             [](const Seen& s) {
                 return replier<AppendEntries>(s, [&](const Node& node, const AppendEntries& request) {
                     const raft::Index index = request.prev_log_index;
                     return s.says("index", index) &&
                            (index > node.log.last_index() || node.log.term_at(index) != request.prev_log_term);
                 });
             }},
            {"message.request_vote",
             [](const Seen& s) {
                 return sender(s, [&](const Node& node) {
                     return node.voted_for == node.id && s.says("term", node.current_term);
                 });
             }},
            {"message.request_vote_brief",
             [](const Seen& s) { return std::holds_alternative<raft::RequestVote>(s.message().body); }},
            {"message.request_pre_vote",
             [](const Seen& s) {
                 return sender(s, [&](const Node& node) {
                     return raft::is_pre_candidate(node) && s.says("term", node.current_term + 1);
                 });
             }},
            {"message.request_pre_vote_brief",
             [](const Seen& s) { return std::holds_alternative<raft::RequestPreVote>(s.message().body); }},
            {"message.vote_granted message.vote_granted_brief", gave_vote},
            {"message.vote_refused message.vote_refused_brief",
             [](const Seen& s) { return !s.body<raft::RequestVoteReply>().vote_granted; }},
            {"message.pre_vote_granted",
             [](const Seen& s) { return s.body<raft::RequestPreVoteReply>().vote_granted; }},
            {"message.pre_vote_refused",
             [](const Seen& s) { return !s.body<raft::RequestPreVoteReply>().vote_granted; }},
            {"message.snapshot",
             [](const Seen& s) {
                 return s.said.text("entries") == render::covered_text(s.body<InstallSnapshot>().snapshot.last_index());
             }},
            {"message.value",
             [](const Seen& s) { return s.says("value", s.body<InstallSnapshot>().snapshot.machine().value); }},
            {"message.part",
             [](const Seen& s) {
                 return s.says("part", s.body<InstallSnapshot>().part) &&
                        s.says("parts", s.body<InstallSnapshot>().parts);
             }},
            {"message.next_part",
             [](const Seen& s) { return s.says("part", s.body<InstallSnapshotReply>().next_part); }},
            {"message.done",
             [](const Seen& s) {
                 return has_outcome(s, Outcome::Done) && s.says("result", s.body<ClientReply>().result);
             }},
            {"facts.outcome_done", [](const Seen& s) { return has_outcome(s, Outcome::Done); }},
            {"message.lost facts.outcome_lost",
             [](const Seen& s) {
                 return has_outcome(s, Outcome::Lost) && when_sent(s, [&](const Step& step) {
                            return has_entry_of(step.before, s.body<ClientReply>()) &&
                                   raft::first_difference(step.before.log, step.after().log) <=
                                       step.before.log.last_index();
                        });
             }},
            {"message.hands_over facts.outcome_hands_over",
             [](const Seen& s) { return sender(s, [](const Node& node) { return raft::is_transferring(node); }); }},
            {"facts.outcome_not_leader",
             [](const Seen& s) { return sender(s, [](const Node& node) { return node.role != raft::Role::Leader; }); }},
            {"message.ask",
             [](const Seen& s) {
                 return sender(s, [&](const Node& node) { return node.leader == s.said.node("node"); });
             }},
            {"message.no_leader",
             [](const Seen& s) {
                 return sender_knew_leader(s, [](raft::NodeId leader) { return leader == raft::kNobody; });
             }},
        });
}

void add_message_fields(Registry& registry) {
    using raft::Node;
    using sim::LostBy;
    add_predicates(
        registry,
        {
            {"means.term",
             [](const Seen& s) { return sender(s, [&](const Node& node) { return s.value_is(node.current_term); }); }},
            {"means.vote.last_log_index means.pre_vote.last_log_index means.append_reply.last_log_index",
             [](const Seen& s) {
                 return when_sent(s, [&](const Step& step) { return s.value_is(step.before.log.last_index()); });
             }},
            {"means.vote.last_log_term means.pre_vote.last_log_term",
             [](const Seen& s) {
                 return when_sent(s, [&](const Step& step) { return s.value_is(step.before.log.last_term()); });
             }},
            {"means.vote.told_by_leader",
             [](const Seen& s) {
                 return replier<raft::TimeoutNow>(s, [](const Node&, const raft::TimeoutNow&) { return true; });
             }},
            {"means.vote_reply.vote_granted", [](const Seen& s) { return s.value_answers(gave_vote(s)); }},
            {"means.pre_vote_reply.vote_granted",
             [](const Seen& s) { return s.value_answers(s.body<raft::RequestPreVoteReply>().vote_granted); }},
            {"means.pre_vote_reply.asked_in",
             [](const Seen& s) {
                 return when_sent(s, [&](const Step& step) { return s.value_is(step.message.value().term); });
             }},
            {"means.append.leader_commit",
             [](const Seen& s) {
                 return when_sent(s, [&](const Step& step) {
                     return step.before.commit_index <= std::stoull(s.place.value) &&
                            std::stoull(s.place.value) <= step.after().commit_index;
                 });
             }},
            {"means.append.prev_log_index",
             [](const Seen& s) {
                 const raft::EntryRange entries = s.body<AppendEntries>().entries.entries();
                 return sender(s, [&](const Node& node) {
                     return entries.empty() || holds(node.log, std::stoull(s.place.value) + 1, entries[0]);
                 });
             }},
            {"means.append.prev_log_term",
             [](const Seen& s) {
                 return sender(s, [&](const Node& node) {
                     return s.value_is(node.log.term_at(s.body<AppendEntries>().prev_log_index));
                 });
             }},
            {"means.append_reply.prev_log_index",
             [](const Seen& s) {
                 return replier<AppendEntries>(
                     s, [&](const Node&, const AppendEntries& request) { return s.value_is(request.prev_log_index); });
             }},
            {"means.append_reply.match_index",
             [](const Seen& s) { return stores_up_to(s, std::stoull(s.place.value)); }},
            {"means.append_reply.conflict_term",
             [](const Seen& s) {
                 return replier<AppendEntries>(s, [&](const Node& node, const AppendEntries& request) {
                     return s.value_is(node.log.term_at(request.prev_log_index)) && !s.value_is(request.prev_log_term);
                 });
             }},
            {"means.append_reply.conflict_index",
             [](const Seen& s) {
                 const raft::Index index = std::stoull(s.place.value);
                 const raft::Term term = s.body<AppendEntriesReply>().conflict_term;
                 return sender(s, [&](const Node& node) {
                     return node.log.term_at(index) == term &&
                            (index - 1 <= node.snapshot.last_index() || node.log.term_at(index - 1) != term);
                 });
             }},
            {"means.install.last_included_index",
             [](const Seen& s) { return s.value_is(s.body<InstallSnapshot>().snapshot.covered().last_index()); }},
            {"means.install.last_included_term",
             [](const Seen& s) { return s.value_is(s.body<InstallSnapshot>().snapshot.covered().last_term()); }},
            {"means.install.data",
             [](const Seen& s) { return s.value_is(s.body<InstallSnapshot>().snapshot.machine().value); }},
            {"means.install_reply.match_index",
             [](const Seen& s) {
                 return s.value_is(0) ? s.body<InstallSnapshotReply>().next_part != 0 || request_was_outdated(s)
                                      : stores_up_to(s, std::stoull(s.place.value));
             }},
            {"means.install_reply.next_part",
             [](const Seen& s) {
                 return s.value_is(1) ||
                        sender(s, [&](const Node& node) { return s.value_is(node.incoming_snapshot.next_part); });
             }},
            {"facts.leader",
             [](const Seen& s) {
                 return s.place.message == nullptr
                            ? s.value_names(s.node().leader)
                            : sender_knew_leader(s, [&](raft::NodeId leader) { return s.value_names(leader); });
             }},
            {"facts.request",
             [](const Seen& s) {
                 return s.value_is(s.message().from == raft::kClientSide ? s.body<raft::ClientRequest>().request
                                                                         : s.body<ClientReply>().request);
             }},
            {"facts.refused_by", [](const Seen& s) { return !sim::summarize(s.message().body).positive; }},
            {"facts.sent",
             [](const Seen& s) {
                 const auto sent = std::ranges::find_if(s.past().events, [&](const Event& event) {
                     return event.as<Transmitted>() != nullptr &&
                            event.as<Transmitted>()->in_flight.id == s.place.message->id;
                 });
                 return sent != s.past().events.end() && s.place.value == app::seconds_text(sent->at);
             }},
            {"facts.copy",
             [](const Seen& s) {
                 return std::ranges::any_of(s.past().events, [&](const Event& event) {
                     return event.as<Transmitted>() != nullptr &&
                            event.as<Transmitted>()->in_flight.id < s.place.message->id &&
                            event.as<Transmitted>()->in_flight.message == s.message();
                 });
             }},
            {"facts.due", [](const Seen& s) { return flight_ends_as_shown(s, true); }},
            {"facts.lost_at", [](const Seen& s) { return flight_ends_as_shown(s, false); }},
            {"facts.by_cut", [](const Seen& s) { return fate_if_delivered(s) == LostBy::Cut; }},
            {"facts.by_chance", [](const Seen& s) { return fate_if_delivered(s) == LostBy::Chance; }},
            {"facts.receiver_stopped menu.deliver_stopped",
             [](const Seen& s) {
                 return s.said.node("node") == s.message().to && fate_if_delivered(s) == LostBy::Stopped;
             }},
            {"menu.deliver_lost", [](const Seen& s) { return fate_if_delivered(s) != LostBy::Nothing; }},
            {"facts.message_gone", [](const Seen& s) { return !sim::has_effect(s.world, s.place.inputs.front()); }},
            {"hand.arrives", [](const Seen& s) { return chosen_message_ends(s, LostBy::Nothing) && !waits_unread(s); }},
            {"hand.arrives_paused",
             [](const Seen& s) { return chosen_message_ends(s, LostBy::Nothing) && waits_unread(s); }},
            {"hand.lost_by_chance", [](const Seen& s) { return chosen_message_ends(s, LostBy::Chance); }},
            {"hand.lost_by_cut", [](const Seen& s) { return chosen_message_ends(s, LostBy::Cut); }},
            {"hand.lost_stopped", [](const Seen& s) { return chosen_message_ends(s, LostBy::Stopped); }},
            {"hand.election", [](const Seen& s) { return fires_timer(s, false); }},
            {"hand.heartbeat", [](const Seen& s) { return fires_timer(s, true); }},
            {"hand.written",
             [](const Seen& s) {
                 return s.place.inputs.front() == sim::Input(sim::EndWrite{s.said.node("node")}) &&
                        sim::has_effect(s.world, s.place.inputs.front());
             }},
            {"hand.asks_next", starts_new_request},
            {"hand.retry", [](const Seen& s) { return !starts_new_request(s); }},
        });
}

void check_messages(Moment& moment) {
    const sim::World& world = moment.world();
    const render::Catalog& catalog = Moment::catalog();
    for (const sim::InFlight* message : world.network.in_flight()) {
        check(moment, app::facts_of(render::MessageTarget{message->id}, world, catalog), {.message = message});
        if (const auto* request = std::get_if<raft::ClientRequest>(&message->message.body)) {
            Place place{.message = message};
            place.client = request->client;
            check(moment, render::message_texts(world, *message, catalog).full, place);
        }
        if (!app::can_arrive(world, *message))
            check(moment, app::undeliverable_text(*message, catalog), {.message = message});
    }
    // Few messages are in flight at one moment, so earlier ones are checked too: the first with each label.
    std::set<std::string> seen;
    for (const Event& event : moment.past().events) {
        const auto* sent = event.as<Transmitted>();
        if (sent == nullptr || sent->kind != sim::MessageEvent::Kind::Sent) continue;
        const render::MessageTexts texts = render::message_texts(world, sent->in_flight.message, catalog);
        if (seen.size() == 60 || !seen.insert(texts.full).second) continue;
        check(moment, texts.full + texts.brief, {.message = &sent->in_flight});
        check(moment, app::message_fields(sent->in_flight.message, true, catalog), {.message = &sent->in_flight});
    }
    const sim::MessageId id = 1 + moment.seed() % world.network.next_id();
    check(moment, app::title_of(render::MessageTarget{id}, world, catalog), {.inputs = {sim::Drop{id}}});
}

void check_next_events(Moment& moment) {
    sim::World world = moment.world();
    sim::apply(world, sim::SetTimeMode{sim::TimeMode::Manual});
    for (const sim::Choice& choice : sim::choices(world)) {
        const auto* deliver = std::get_if<sim::Deliver>(&choice.input);
        const sim::InFlight* message = deliver == nullptr ? nullptr : sim::find_message(world, deliver->message);
        check(moment, app::next_event_text(choice, world, Moment::catalog()),
              {.message = message, .world = &world, .inputs = {choice.input}});
    }
}

const Registration kMessageStatements([](Registry& registry) {
    add_message_labels(registry);
    add_message_fields(registry);
    registry.source("messages", check_messages);
    registry.source("possible next events", check_next_events);
});

} // namespace
} // namespace app_tests::statements::panels
