#include "app/play/commands/message_commands.h"

#include <algorithm>

namespace app {

Actions open_message(sim::MessageId message, const Session& session, const RunPolicy& policy) {
    Actions actions{Select{render::MessageTarget{message}}, OpenMessage{message}};
    if (session.playing() && policy.controls_time) actions.emplace_back(PlayOrPause{});
    return actions;
}

Outcome open_next_message(const CommandState& state) {
    const std::optional<raft::NodeId> node = state.view_state.selected_node();
    std::vector<sim::MessageId> messages;
    for (const sim::InFlight* in_flight : state.world.network.in_flight()) {
        if (!node || in_flight->message.from == node || in_flight->message.to == node)
            messages.push_back(in_flight->id);
    }
    if (messages.empty()) return unavailable("opened.nothing_to_open");
    const auto next = std::ranges::upper_bound(messages, state.view_state.open_message());
    return {open_message(next == messages.end() ? messages.front() : *next, state.session, state.policy())};
}

sim::Time next_change_of_message(const CommandState& state) {
    if (state.message == nullptr) return sim::kNever;
    for (const sim::Time at : {state.message->in_flight.sent, state.message->landed_at, state.message->ended_at}) {
        if (at > state.session.now()) return at;
    }
    return sim::kNever;
}

bool exchange_goes_on(const CommandState& state) {
    if (state.message == nullptr) return false;
    const history::MessageJourney& journey = *state.message;
    if (state.session.now() < journey.ended_at) return true;
    if (journey.end != history::MessageJourney::End::Received || !journey.next) return false;
    // The user may have played on, past the next message.
    const bool is_next_ahead =
        journey.next->id >= state.world.network.next_id() || state.world.network.find(journey.next->id) != nullptr;
    if (!is_next_ahead) return false;
    const raft::Body& body = journey.in_flight.message.body;
    if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&body)) return !reply->success;
    if (const auto* reply = std::get_if<raft::InstallSnapshotReply>(&body)) return reply->next_part != 0;
    return journey.next->is_reply;
}

CardButton main_card_button(const CommandState& state) {
    const history::MessageJourney& journey = *state.message;
    const sim::Network& network = state.world.network;
    if (state.session.now() < journey.ended_at) {
        const sim::MessageId id = journey.in_flight.id;
        const char* const key = state.session.now() < journey.in_flight.sent ? "opened.let_send" : "opened.let_land";
        if (const sim::Time at = next_change_of_message(state); at != sim::kNever) return {key, {StepTo{at}}};
        const bool waits_for_user =
            state.world.config.time_mode == sim::TimeMode::Manual && network.find(id) != nullptr;
        return {key, waits_for_user ? Actions{ApplyInputs{sim::Deliver{id}}} : Actions{}};
    }
    if (!journey.next) {
        const bool has_reply = journey.handling && journey.handling->reply;
        return {has_reply ? "opened.open_reply" : "opened.open_request", {}};
    }
    // The next card begins in flight too, even if the run has already passed its landing.
    const history::MessageJourney::Next& next = *journey.next;
    const sim::Position at = network.find(next.id) != nullptr ? state.session.position() : next.sent;
    return {next.is_reply ? "opened.open_reply" : "opened.open_request",
            {StepTo{at}, Select{render::MessageTarget{next.id}},
             OpenMessage{.message = next.id, .continues_exchange = true}}};
}

} // namespace app
