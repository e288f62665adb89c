// Statements about clients and their requests: the stage, tooltips, the Clients tab and the timeline's cards.
#include "app/play/text/client_text.h"
#include "raft/sim/logs.h"
#include "tests/app/statements/panels/seen.h"

namespace app_tests::statements::panels {
namespace {

using ClientKind = sim::ClientEvent::Kind;

// A client's newest request, as its events tell it.
struct NewestRequest {
    sim::ClientEvent last; // its newest event
    sim::Time asked_at = 0;
    sim::Time last_at = 0;
    raft::NodeId target = raft::kNobody;
    int unanswered_retries = 0;
    int resends = 0; // for any reason

    bool waits() const {
        return last.kind == ClientKind::Asks || last.kind == ClientKind::Retries || last.kind == ClientKind::Redirected;
    }
};

NewestRequest newest_request(const Seen& s) {
    NewestRequest request;
    bool answered = false;
    for (const Event& event : s.past().events) {
        if (const auto* sent = event.as<Transmitted>();
            sent != nullptr && sent->kind == sim::MessageEvent::Kind::Delivered) {
            const auto* reply = std::get_if<raft::ClientReply>(&sent->in_flight.message.body);
            answered =
                answered || (reply != nullptr && reply->client == s.place.client &&
                             reply->request == request.last.request && sent->in_flight.message.from == request.target);
        }
        const auto* acted = event.as<sim::ClientEvent>();
        if (acted == nullptr || acted->client != s.place.client) continue;
        if (acted->kind == ClientKind::Asks) request = {.last = *acted, .asked_at = event.at};
        const bool by_user = acted->kind == ClientKind::Retries &&
                             s.past().event(event.cause).as<Applied>() != nullptr &&
                             s.past().event(event.cause).at == event.at;
        if (acted->kind == ClientKind::Retries && !answered && !by_user) ++request.unanswered_retries;
        request.last = *acted;
        request.last_at = event.at;
        if (request.waits() && acted->kind != ClientKind::Asks) ++request.resends;
        if (request.waits()) request.target = acted->node;
        answered = false;
    }
    if (request.last.request == 0) throw std::logic_error("the client has sent no request");
    return request;
}

bool ended_as(const Seen& s, ClientKind kind) {
    return newest_request(s).last.kind == kind;
}

bool failed_without_effect(const Seen& s) {
    const sim::ClientEvent last = newest_request(s).last;
    return last.kind == ClientKind::Failed && !s.any_step([&](const Step& step) {
        return std::ranges::any_of(step.after().log.entries(), [&](const raft::Entry& entry) {
            return entry.client == last.client && entry.request == last.request;
        });
    });
}

bool describes_load(const Seen& s, std::uint64_t unsent) {
    const sim::SteadyLoad& load = s.client().load;
    const auto sent = std::ranges::count_if(s.past().events, [&](const Event& event) {
        const auto* acted = event.as<sim::ClientEvent>();
        return event.number > load.cause && acted != nullptr && acted->client == s.place.client &&
               acted->kind == ClientKind::Asks && acted->from_load;
    });
    const sim::Time due = (std::min(s.world.now, load.frozen_since) - load.since) * load.per_second / sim::kSecond + 1;
    return s.says("rate", load.per_second) && s.said.text("op") == app::command_text(load.command) &&
           unsent == static_cast<std::uint64_t>(std::max<sim::Time>(0, due - sent));
}

void add_client_predicates(Registry& registry) {
    registry.rare({"message.retry", "stage.done_retried", "stage.in_no_log"});
    add_predicates(
        registry,
        {
            {"client.waits facts.client_waiting stage.waiting",
             [](const Seen& s) { return newest_request(s).waits(); }},
            {"client.done facts.client_done", [](const Seen& s) { return ended_as(s, ClientKind::Done); }},
            {"client.failed facts.client_failed stage.failed", failed_without_effect},
            {"client.unknown facts.client_unknown stage.unknown",
             [](const Seen& s) { return ended_as(s, ClientKind::Unknown); }},
            {"stage.in_no_log",
             [](const Seen& s) {
                 const sim::ClientEvent last = newest_request(s).last;
                 return last.kind == ClientKind::Unknown &&
                        std::ranges::none_of(s.world.servers, [&](const sim::Server& server) {
                            return std::ranges::any_of(sim::log_of(server).entries(), [&](const raft::Entry& entry) {
                                return entry.client == last.client && entry.request == last.request;
                            });
                        });
             }},
            {"stage.done",
             [](const Seen& s) {
                 return ended_as(s, ClientKind::Done) && s.says("result", newest_request(s).last.result);
             }},
            {"stage.done_retried",
             [](const Seen& s) {
                 const NewestRequest request = newest_request(s);
                 return ended_as(s, ClientKind::Done) && s.says("result", request.last.result) && request.resends > 0;
             }},
            {"stage.retry message.retry",
             [](const Seen& s) {
                 const NewestRequest request = newest_request(s);
                 const auto count = static_cast<int>(s.said.number("count"));
                 // A retry may still be in flight when the answer to an earlier attempt has arrived.
                 return (request.waits() || s.said.key == "message.retry") && count >= 1 && count <= request.resends;
             }},
            {"stage.client_request",
             [](const Seen& s) {
                 return s.said.text("op").starts_with(render::short_command(newest_request(s).last.command)) &&
                        s.said.node("node") == newest_request(s).target;
             }},
            {"facts.command",
             [](const Seen& s) {
                 if (s.place.message != nullptr)
                     return s.place.value == app::command_text(s.body<raft::ClientRequest>().command);
                 return s.place.value == app::command_text(s.place.index > 0
                                                               ? sim::log_of(s.server()).at(s.place.index).command
                                                               : newest_request(s).last.command);
             }},
            {"facts.result",
             [](const Seen& s) {
                 return s.value_is(s.place.message != nullptr ? s.body<raft::ClientReply>().result
                                                              : newest_request(s).last.result);
             }},
            {"facts.asked", [](const Seen& s) { return s.value_names(newest_request(s).target); }},
            {"facts.asked_at",
             [](const Seen& s) { return s.place.value == app::seconds_text(newest_request(s).asked_at); }},
            {"facts.ended_at",
             [](const Seen& s) {
                 return !newest_request(s).waits() && s.place.value == app::seconds_text(newest_request(s).last_at);
             }},
            {"facts.meant_for",
             [](const Seen& s) { return !s.client().pinned_node || s.value_names(s.client().pinned_node.value()); }},
            {"facts.whoever_leads", [](const Seen& s) { return !s.client().pinned_node; }},
            {"facts.after_silence", [](const Seen& s) { return s.value_is(newest_request(s).unanswered_retries); }},
            {"client.tries", [](const Seen& s) { return s.says("count", newest_request(s).unanswered_retries); }},
            {"facts.queued", [](const Seen& s) { return s.value_is(s.client().queued.size()); }},
            {"client.queued",
             [](const Seen& s) { return newest_request(s).waits() && s.says("count", s.client().queued.size()); }},
            {"client.then",
             [](const Seen& s) {
                 return s.said.text("list").starts_with(app::command_text(s.client().queued.front().command));
             }},
            {"client.load", [](const Seen& s) { return s.says("rate", s.client().load.per_second); }},
            {"client.steady", [](const Seen& s) { return describes_load(s, 0); }},
            {"client.steady_waiting", [](const Seen& s) { return describes_load(s, s.number("count")); }},
            {"client.none",
             [](const Seen& s) {
                 return std::ranges::none_of(
                     s.past().events, [](const Event& event) { return event.as<sim::ClientEvent>() != nullptr; });
             }},
        });
}

void check_clients(Moment& moment) {
    const render::Catalog& catalog = Moment::catalog();
    if (moment.world().clients.empty()) check(moment, catalog.get("client.none"));
    for (const sim::Client& client : moment.world().clients) {
        const Place place{.client = client.id};
        check(moment, app::facts_of(render::ClientTarget{client.id}, moment.world(), catalog), place);
        check(moment,
              app::retries_text(client, catalog) + app::steady_load_text(client, moment.now(), catalog) +
                  app::queued_requests_text(client, catalog) + app::busy_client_text(client, catalog),
              place);
        if (client.request == 0) continue;
        check(moment, catalog.get(app::client_state_key(client.state)), place);
        check(moment, app::request_text(client, catalog), place);
        const auto& operations = required(moment.session().history().operations().find(client.id)).all;
        const history::Operation& operation = operations[client.request - 1];
        check(moment, app::operation_facts(operation, operation.ended <= moment.now(), catalog), place);
    }
}

const Registration kClientStatements([](Registry& registry) {
    add_client_predicates(registry);
    registry.source("clients", check_clients);
});

} // namespace
} // namespace app_tests::statements::panels
