#include "app/play/text/message_card_text.h"

#include "app/framework/text/short_text.h"
#include "app/play/text/event_text.h"
#include "app/play/text/message_checks.h"
#include "app/play/text/target_facts.h"
#include "raft/core/join.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

using JourneyEnd = history::MessageJourney::End;

bool is_receiver_down(const raft::Message& message, const sim::World& world) {
    return message.to != raft::kClientSide && !world.servers[message.to].up && !world.servers[message.to].silent;
}

std::string_view key_of_loss(sim::LostBy reason) {
    switch (reason) {
        case sim::LostBy::Cut: return "opened.lost_at_cut";
        case sim::LostBy::Stopped: return "opened.lost_at_receiver";
        case sim::LostBy::User: return "opened.dropped";
        case sim::LostBy::Nothing:
        case sim::LostBy::Chance: break;
    }
    return "opened.lost";
}

// Returns an empty key if the receiver's main event says what became of the message.
std::string_view key_of_outcome(const history::MessageJourney& journey, const sim::World& world) {
    if (world.now < journey.in_flight.sent) return "opened.not_sent";
    if (world.now < journey.ended_at) {
        if (world.now >= journey.landed_at) return "opened.waits";
        return is_receiver_down(journey.in_flight.message, world) ? "opened.in_flight_to_stopped" : "opened.in_flight";
    }
    if (journey.end == JourneyEnd::Lost) return key_of_loss(journey.lost_by);
    if (journey.end == JourneyEnd::Unread) return "opened.unread";
    if (journey.end == JourneyEnd::Unreported) return "opened.end_unreported";
    if (!sim::Capabilities(world).knows_all_rules()) return "opened.checks_unreported";
    if (journey.handling && journey.handling->reply) {
        if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&journey.handling->reply->body))
            return reply->success ? "opened.accepts" : "opened.rejects";
    }
    if (journey.main_event != 0) return {};
    return journey.handling ? "opened.no_action" : "opened.reaches_client";
}

std::string outcome_text(const history::MessageJourney& journey, const history::History& history,
                         const sim::World& world, const render::Catalog& catalog) {
    const std::string_view key = key_of_outcome(journey, world);
    if (key.empty()) {
        const auto [page, record] = history.event(journey.main_event);
        return catalog.fill("opened.sentence",
                            {{"text", sentence_of(page, record, world.node_count(), catalog).title}});
    }
    const raft::Message& message = journey.in_flight.message;
    return catalog.fill(key, {{"from", node_or_client_name(message.from, raft::client_of(message), catalog)},
                              {"to", node_or_client_name(message.to, raft::client_of(message), catalog)}});
}

std::vector<std::string> flaw_lines(const history::MessageHandling& handling, const render::Catalog& catalog) {
    raft::RuleSet disabled;
    raft::MistakeSet mistakes;
    for (const raft::NodeEvent& event : handling.events) {
        disabled.insert_all(event.disabled);
        mistakes.insert_all(event.mistakes);
    }
    std::vector<std::string> lines;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (disabled.contains(rule.rule))
            lines.push_back(catalog.fill("opened.disabled", {{"name", catalog.get(rule_key(rule.rule))}}));
    }
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        if (mistakes.contains(mistake.mistake))
            lines.push_back(catalog.fill("opened.mistake", {{"name", mistake_name(mistake.mistake, catalog)}}));
    }
    return lines;
}

// Returns an empty key if the row's text says it all.
std::string_view spoken_key(render::Verdict verdict) {
    switch (verdict) {
        case render::Verdict::Passed: return "opened.spoken_passed";
        case render::Verdict::Failed: return "opened.spoken_failed";
        case render::Verdict::Acted: return "opened.spoken_acted";
        case render::Verdict::NoAction: return "opened.spoken_no_action";
        case render::Verdict::Flawed: return "opened.spoken_flawed";
        case render::Verdict::None:
        case render::Verdict::NotChecked: break;
    }
    return {};
}

} // namespace

render::MessageCard message_card_of(const history::MessageJourney& journey, const history::History& history,
                                    const sim::World& world, const render::Catalog& catalog) {
    const raft::Message& message = journey.in_flight.message;
    render::MessageCard card{.id = journey.in_flight.id,
                             .message = message,
                             .title = title_of(message, catalog),
                             .outcome = outcome_text(journey, history, world, catalog),
                             .has_ended = world.now >= journey.ended_at};
    if (world.now > journey.ended_at && journey.end != JourneyEnd::Unreported) // the table may have changed since
        card.title += " · " + catalog.fill("opened.earlier", {{"time", seconds_text(journey.ended_at)}});
    if (message.to == raft::kClientSide) { // a client follows no rule of Figure 2
        for (const FactLine& line :
             message_fields(message, sim::Capabilities(world).knows_all_fields(card.id), catalog))
            card.rows.push_back({{line.name + ": " + line.value}});
        return card;
    }
    const history::MessageHandling* handling = card.has_ended && journey.handling ? &*journey.handling : nullptr;
    const std::string receiver = node_name(message.to, catalog);
    if (handling != nullptr) {
        card.state_header = catalog.fill("opened.state_then", {{"node", receiver}});
        card.flaws = flaw_lines(*handling, catalog);
    } else if (!card.has_ended && world.servers[message.to].up) {
        card.state_header = catalog.fill("opened.state_now", {{"node", receiver}});
    }
    add_checks(card, handling, world, catalog);
    return card;
}

std::string spoken_text(const render::MessageCard& card, const render::Catalog& catalog) {
    const auto sentence = [&](const std::string& text) { return catalog.fill("opened.sentence", {{"text", text}}); };
    std::vector<std::string> sentences{sentence(card.title), card.outcome};
    for (const render::MessageCard::Row& row : card.rows) {
        std::string text = raft::join(row.fields, ", ");
        if (!row.state.empty()) text += "; " + card.state_header + ": " + raft::join(row.state, ", ");
        if (const std::string_view key = spoken_key(row.verdict); !key.empty())
            text += "; " + std::string(catalog.get(key));
        sentences.push_back(sentence(text));
    }
    if (const auto* request = std::get_if<raft::AppendEntries>(&card.message.body);
        request != nullptr && card.comparison && !request->entries.empty()) {
        sentences.push_back(
            sentence(std::string(catalog.get("opened.entries")) + ": " + entries_fact(request->entries, catalog)));
    }
    for (const std::string& flaw : card.flaws)
        sentences.push_back(sentence(flaw));
    return raft::join(sentences, " ");
}

} // namespace app
