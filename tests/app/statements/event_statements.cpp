// The source of the sentences of single events, and the predicates of those that are not about a node's step: messages,
// timers, disks and clients.
#include <algorithm>
#include <array>
#include <string>

#include "app/framework/text/short_text.h"
#include "app/play/text/event_text.h"
#include "raft/history/record.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using ClientKind = sim::ClientEvent::Kind;
using MessageEventKind = sim::MessageEvent::Kind;

void check_events(Moment& moment) {
    const history::History& history = moment.session().history();
    for (const auto& [page, record] : history.events(0, moment.now())) {
        const Event& event = moment.past().event(page.number_of(record));
        // Half of all events are recorded without a world. Their sentences have no variants, so a sample is enough.
        if (event.world == nullptr && event.number % 16 != 0) continue;
        const app::Sentence sentence = app::sentence_of(page, record, moment.world().node_count(), Moment::catalog());
        moment.check(sentence.title + ": " + sentence.detail + " " + sentence.citation,
                     {.node = event.node, .event = &event, .world = event.world.get()});
    }
}

void add_message_statements(Registry& registry) {
    const auto add = [&](std::string_view key, MessageEventKind kind) {
        registry.statement(key, about_event([kind](const Phrase& said, const Event& event, const Context&) {
                               const auto& transmitted = std::get<Transmitted>(event.payload);
                               const raft::Message& message = transmitted.in_flight.message;
                               return transmitted.kind == kind && said.text("type") == raft::name_of(message.body) &&
                                      said.node("from") == message.from && said.node("to") == message.to;
                           }));
    };
    add("event.message_sent", MessageEventKind::Sent);
    add("event.message_delivered", MessageEventKind::Delivered);
    add("event.message_lost", MessageEventKind::Lost);
    registry.statement("lost.cut", about_event([](const Phrase&, const Event& event, const Context& context) {
                           const sim::InFlight& lost = std::get<Transmitted>(event.payload).in_flight;
                           return lost.cut || context.world.network.link(lost.message.from, lost.message.to).cut;
                       }));
    registry.statement("lost.chance", about_event([](const Phrase&, const Event& event, const Context&) {
                           const sim::InFlight& lost = std::get<Transmitted>(event.payload).in_flight;
                           return lost.lost && !lost.cut;
                       }));
    registry.statement("lost.hand", about_event([](const Phrase&, const Event& event, const Context& context) {
                           const sim::Input& cause =
                               std::get<Applied>(context.moment.past().event(event.cause).payload).input;
                           return std::get<sim::MessageId>(std::get<sim::Drop>(cause).message) ==
                                  std::get<Transmitted>(event.payload).in_flight.id;
                       }));
    registry.statement("lost.stopped", about_event([](const Phrase& said, const Event& event, const Context& context) {
                           const raft::NodeId to = std::get<Transmitted>(event.payload).in_flight.message.to;
                           return said.node("to") == to && !context.world.servers.at(to).up;
                       }));
}

void add_timer_statements(Registry& registry) {
    const auto add = [&](std::string_view key, bool leads, bool is_manual) {
        registry.statement(key, about_event([=](const Phrase& said, const Event& event, const Context& context) {
                               const sim::Server& server = context.world.servers.at(said.node("node"));
                               const bool fired =
                                   is_manual ? context.moment.past().event(event.cause).as<Applied>() != nullptr
                                             : server.timer_due <= event.at;
                               return event.as<sim::TimerFiredEvent>() != nullptr && fired &&
                                      (server.node.role == raft::Role::Leader) == leads;
                           }));
    };
    add("event.election_timer_fires", /*leads=*/false, /*is_manual=*/false);
    add("event.election_timer_by_hand", /*leads=*/false, /*is_manual=*/true);
    add("event.heartbeat_timer_fires", /*leads=*/true, /*is_manual=*/false);
    add("event.heartbeat_timer_by_hand", /*leads=*/true, /*is_manual=*/true);
}

// What a killed node had in memory, and what its disk has.
struct Crash {
    const raft::Node& memory;
    const raft::Disk& disk;
    const Event& event;
};

// If the disk has an earlier term, its vote is from that term, even if it is for the same candidate. That does not hold
// for a node that never writes its term.
bool loses_vote(const Crash& crash) {
    const bool disk_has_earlier_term =
        crash.memory.current_term != crash.disk.current_term && !makes(crash.memory, raft::Mistake::TermNotPersisted);
    return crash.memory.voted_for != raft::kNobody &&
           (disk_has_earlier_term || crash.memory.voted_for != crash.disk.voted_for);
}

// Counts the messages that waited for the node's disk when it was killed: those that its steps produced, minus those
// that reached the network.
std::size_t held_messages(const Crash& crash, const Recording& past) {
    const raft::NodeId node = crash.event.node;
    std::size_t held = 0;
    for (const auto& step : past.steps) {
        if (step->node == node && step->world.events < crash.event.number) held += step->sent.size();
    }
    for (const Event& earlier : past.events) {
        if (earlier.number == crash.event.number) break;
        const auto* message = earlier.as<Transmitted>();
        if (message != nullptr && message->kind == MessageEventKind::Sent && !message->in_flight.duplicate &&
            message->in_flight.message.from == node)
            --held;
    }
    return held;
}

void add_disk_statements(Registry& registry) {
    const auto add = [&](Keys keys, bool (*is_true)(const Phrase&, const raft::Disk&)) {
        registry.statements(keys,
                            about_event([is_true](const Phrase& said, const Event& event, const Context& context) {
                                return (!said.has("node") || said.node("node") == event.node) &&
                                       is_true(said, context.world.servers.at(event.node).disk);
                            }));
    };
    add({"event.disk_written"},
        [](const Phrase& said, const raft::Disk& disk) { return said.number("term") == disk.current_term; });
    add({"disk.vote", "disk.no_vote"}, [](const Phrase& said, const raft::Disk& disk) {
        return disk.voted_for == (said.has("peer") ? said.node("peer") : raft::kNobody);
    });
    add({"disk.log", "disk.no_log"}, [](const Phrase& said, const raft::Disk& disk) {
        return disk.log.last_index() == (said.has("index") ? said.number("index") : 0);
    });
}

void add_crash_statements(Registry& registry) {
    const auto add = [&](Keys keys, bool (*is_true)(const Phrase&, const Crash&, const Context&)) {
        registry.statements(
            keys, about_event([is_true](const Phrase& said, const Event& event, const Context& context) {
                const auto& applied = std::get<Applied>(event.payload);
                return std::holds_alternative<sim::Kill>(applied.input) &&
                       is_true(said, {applied.node_before, context.world.servers.at(event.node).disk, event}, context);
            }));
    };
    // The sentence must have one part for each thing that was lost: the term, the vote and the entries.
    add({"undone.not_on_disk"}, [](const Phrase& said, const Crash& crash, const Context&) {
        const bool lost_term = crash.memory.current_term != crash.disk.current_term;
        const bool lost_entries = first_difference(crash.memory.log, crash.disk.log) <= crash.memory.log.last_index();
        const auto is_part = [](const Phrase& part) { return part.key != "undone.and"; };
        return std::ranges::count_if(said.fact("what").phrases, is_part) ==
               std::ranges::count(std::array{lost_term, loses_vote(crash), lost_entries}, true);
    });
    add({"undone.back"},
        [](const Phrase&, const Crash& crash, const Context&) { return !raft::is_on_disk(crash.memory, crash.disk); });
    add({"undone.term"}, [](const Phrase& said, const Crash& crash, const Context&) {
        return said.number("term") == crash.memory.current_term && crash.disk.current_term < crash.memory.current_term;
    });
    add({"undone.vote"}, [](const Phrase& said, const Crash& crash, const Context&) {
        return said.node("peer") == crash.memory.voted_for && loses_vote(crash);
    });
    add({"undone.entry", "undone.entries"}, [](const Phrase& said, const Crash& crash, const Context& context) {
        // Inside "undone.back", these are entries that come back from the disk. Otherwise they are the lost ones.
        const raft::Log& log = context.parent->key == "undone.back" ? crash.disk.log : crash.memory.log;
        return said.number("first") == first_difference(crash.memory.log, crash.disk.log) &&
               said.number(said.has("last") ? "last" : "first") == log.last_index();
    });
    add({"undone.messages"}, [](const Phrase& said, const Crash& crash, const Context& context) {
        // Messages that earlier crashes lost were not sent either, so after such a crash `unsent` is only an upper
        // bound.
        const auto is_earlier_crash = [&](const Event& other) {
            const auto* applied = other.as<Applied>();
            return other.number < crash.event.number && other.node == crash.event.node && applied != nullptr &&
                   std::holds_alternative<sim::Kill>(applied->input);
        };
        const std::uint64_t count = said.number("count");
        const std::size_t unsent = held_messages(crash, context.moment.past());
        return std::ranges::any_of(context.moment.past().events, is_earlier_crash) ? count <= unsent : count == unsent;
    });
}

bool was_appended(const sim::ClientEvent& request, const Recording& recording) {
    return std::ranges::any_of(recording.events, [&](const Event& event) {
        if (!event.is(raft::NodeEventKind::AppendsRequest)) return false;
        const raft::Entry& entry = event.as<Acted>()->event.entry;
        return entry.client == request.client && entry.request == request.request;
    });
}

const raft::ClientReply& reply_that_caused(const Event& event, const Context& context) {
    return std::get<raft::ClientReply>(
        std::get<Transmitted>(context.moment.past().event(event.cause).payload).in_flight.message.body);
}

void add_client_statements(Registry& registry) {
    using Check = bool (*)(const Phrase&, const Event&, const sim::Client&, const Context&);
    const auto add = [&](Keys keys, Check is_true) {
        registry.statements(keys,
                            about_event([is_true](const Phrase& said, const Event& event, const Context& context) {
                                const sim::Client& client =
                                    *sim::find_client(context.world, std::get<sim::ClientEvent>(event.payload).client);
                                return said.number("client") == client.id &&
                                       (!said.has("op") || said.text("op") == app::command_text(client.command)) &&
                                       (!said.has("node") || said.node("node") == client.target) &&
                                       is_true(said, event, client, context);
                            }));
    };
    add({"event.client_asks", "event.client_retries"},
        [](const Phrase& said, const Event& event, const sim::Client& client, const Context&) {
            const bool is_first = event.as<sim::ClientEvent>()->kind == ClientKind::Asks && client.since == event.at;
            return client.state == sim::Client::State::Waiting && is_first == (said.key == "event.client_asks");
        });
    add({"event.client_redirected"},
        [](const Phrase& said, const Event& event, const sim::Client&, const Context& context) {
            return reply_that_caused(event, context).leader == said.node("node");
        });
    add({"event.client_done"}, [](const Phrase& said, const Event& event, const sim::Client&, const Context& context) {
        const raft::ClientReply& reply = reply_that_caused(event, context);
        return reply.outcome == raft::Outcome::Done && said.text("result") == std::to_string(reply.result);
    });
    add({"event.client_failed"}, [](const Phrase&, const Event& event, const sim::Client&, const Context& context) {
        return !was_appended(*event.as<sim::ClientEvent>(), context.moment.past());
    });
    add({"event.client_unknown", "event.client_unknown_read"},
        [](const Phrase&, const Event&, const sim::Client& client, const Context&) {
            return client.state == sim::Client::State::Unknown ||
                   (client.state == sim::Client::State::Failed && client.command.op == raft::Op::Get);
        });
}

const Registration kEvents([](Registry& registry) {
    registry.source("events", check_events);
    add_message_statements(registry);
    add_timer_statements(registry);
    add_disk_statements(registry);
    add_crash_statements(registry);
    add_client_statements(registry);
    registry.general_texts({"rule.*"});
    registry.labels({"box.*",           "undone.and",  "undone.then", "why.ask",         "why.back",
                     "why.causes",      "why.changed", "why.effects", "why.fewer",       "why.majority",
                     "why.majority_of", "why.members", "why.more",    "why.new_members", "why.old_members",
                     "why.rule",        "why.see_it",  "why.title",   "why.trying",      "why.what_if"});
    // The usual runs are too few for these.
    registry.rare({"undone.back"});
});

} // namespace
} // namespace app_tests::statements
