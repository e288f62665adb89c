#include "raft/history/message_journey.h"

#include <algorithm>
#include <utility>

#include "raft/history/decision.h"
#include "raft/sim/capabilities.h"

namespace history::inline abi {
namespace {

// How far a search goes if it may find nothing.
constexpr std::uint64_t kMaxEventsAhead = 5'000;

// Returns the start of the last keyframe for whose world `is_early` is true, or of the first one. Once the predicate is
// false, it must stay so.
const sim::Cursor& last_keyframe_where(const History& history, const auto& is_early) {
    std::size_t early = 0;
    std::size_t late = history.keyframe_count();
    while (late - early > 1) {
        const std::size_t middle = early + (late - early) / 2;
        if (is_early(history.keyframe(middle).start.world())) {
            early = middle;
        } else {
            late = middle;
        }
    }
    return history.keyframe(early).start;
}

bool is_reply_to(const raft::Message& reply, const raft::Message& request) {
    if (raft::is_reply(request.body) || !raft::is_reply(reply.body)) return false;
    if (reply.from != request.to || reply.to != request.from) return false;
    const auto* asked = std::get_if<raft::ClientRequest>(&request.body);
    const auto* answered = std::get_if<raft::ClientReply>(&reply.body);
    return asked == nullptr ||
           (answered != nullptr && answered->client == asked->client && answered->request == asked->request);
}

// Returns whether the request has the same caller and callee as the earlier message. A client may call any node.
bool is_request_after(const raft::Message& request, const raft::Message& earlier) {
    if (raft::is_reply(request.body)) return false;
    if (raft::client_of(earlier) != 0) return raft::client_of(request) == raft::client_of(earlier);
    if (raft::is_reply(earlier.body)) return request.from == earlier.to && request.to == earlier.from;
    return request.from == earlier.from && request.to == earlier.to;
}

// Returns whether the request tries an earlier index than the one that the reply rejects.
bool is_probe_after(const raft::Message& request, const raft::Message& reply) {
    const auto* probe = std::get_if<raft::AppendEntries>(&request.body);
    const auto* rejection = std::get_if<raft::AppendEntriesReply>(&reply.body);
    return probe != nullptr && rejection != nullptr && !rejection->success &&
           probe->prev_log_index < rejection->prev_log_index;
}

class JourneyTracker final : public sim::StepObserver {
  public:
    JourneyTracker(const Run& run, BranchId branch, sim::MessageId id)
        : history_(run.history(branch)),
          inputs_(run.inputs(branch)),
          id_(id),
          cursor_(
              last_keyframe_where(history_, [id](const sim::World& world) { return world.network.next_id() <= id; })) {}

    std::optional<MessageJourney> follow() && {
        skip_long_resume();
        play_while(history_.event_count(), [&](const sim::World&) { return !is_sent(); });
        if (!is_sent()) return std::nullopt;
        wait_while([&](const sim::World& world) { return world.network.find(id_) != nullptr; });
        wait_while([&](const sim::World& world) { return waits_at_receiver(world); });

        const sim::World& world = cursor_.world();
        if (world.network.find(id_) != nullptr || waits_at_receiver(world)) {
            journey_.searched_until = cursor_.next_time(inputs_) > sim::kLatest ? sim::kNever : world.now;
            return std::move(journey_);
        }
        if (journey_.end == End::Pending) finish(delivery_ == 0 ? End::Unreported : End::Unread, world);
        play_while(world.events, [&](const sim::World&) { return !journey_.next; });
        return std::move(journey_);
    }

    void operator()(const sim::World& world, const sim::TraceEvent& event) {
        if (const auto* transmission = std::get_if<sim::MessageEvent>(&event.payload)) {
            if (transmission->in_flight.id == id_) {
                on_own_event(world, *transmission, event.number);
            } else if (transmission->kind == sim::MessageEvent::Kind::Sent) {
                on_other_sent(transmission->in_flight, event.cause);
            }
        } else if (std::holds_alternative<sim::ClientEvent>(event.payload)) {
            // The reply also causes the client's later retry, so the time must match too.
            const bool is_reaction = delivery_ != 0 && event.cause == delivery_ && event.at == journey_.landed_at;
            if (is_reaction && journey_.main_event == 0) journey_.main_event = event.number;
        }
    }

    void on_step(const sim::World& world, const sim::StepReport& report) override {
        if (delivery_ == 0 || journey_.end != End::Pending || report.node != message().to) return;
        const raft::Node& node = world.servers[report.node].node;
        if (report.cause != delivery_) { // a node that resumes first handles what came earlier
            receiver_ = node;
            return;
        }
        const raft::Effects& effects = report.effects;
        journey_.handling = {receiver_, node, effects.judgements, effects.refusal, effects.events, std::nullopt};
        journey_.handling->sent = effects.messages;
        for (const raft::Message& sent : effects.messages) {
            if (is_reply_to(sent, message())) journey_.handling->reply = sent;
        }
        // The step's events are the newest, so the last of them has the number `world.events`.
        if (const auto decision = decision_of(effects.events, effects.judgements))
            journey_.main_event = world.events + 1 - effects.events.size() + decision->position;
        finish(End::Received, world);
    }

  private:
    using End = MessageJourney::End;

    const raft::Message& message() const { return journey_.in_flight.message; }
    bool is_sent() const { return journey_.in_flight.id == id_; }

    bool waits_at_receiver(const sim::World& world) const {
        if (message().to == raft::kClientSide) return false;
        // A node empties its backlog all at once. So the message still waits if the oldest unread one is not newer.
        const sim::Backlog& backlog = world.servers[message().to].backlog;
        return !backlog.empty() && backlog[0].cause <= delivery_;
    }

    // If a resumed node has sent the message as part of a burst, skips that moment, which is slow to replay.
    void skip_long_resume() {
        const sim::Time resume = cursor_.next_long_resume(inputs_, history_.known_until());
        if (resume == sim::kNever) return;
        const sim::Cursor& after = history_.keyframe_at_or_before(resume).start;
        const sim::InFlight* in_flight = after.world().network.find(id_);
        if (in_flight == nullptr || in_flight->sent != resume) return;
        journey_.in_flight = *in_flight;
        cursor_ = after;
    }

    // Plays while `goes_on` is true of the world, but at most until event number `event + kMaxEventsAhead`.
    void play_while(std::uint64_t event, const auto& goes_on) {
        while (goes_on(cursor_.world()) && cursor_.world().events < event + kMaxEventsAhead) {
            const sim::Time next = cursor_.next_time(inputs_);
            if (next > sim::kLatest) return;
            cursor_.play(inputs_, next, sim::Listener(*this).with(*this));
        }
    }

    // A message can wait for hours, so this skips the keyframes in which it still does.
    void wait_while(const auto& is_waiting) {
        if (!is_waiting(cursor_.world())) return;
        const sim::Cursor& keyframe = last_keyframe_where(
            history_, [&](const sim::World& world) { return world.now <= cursor_.now() || is_waiting(world); });
        if (keyframe.now() > cursor_.now()) cursor_ = keyframe;
        play_while(history_.event_count(), is_waiting);
    }

    void finish(End end, const sim::World& world) {
        journey_.end = end;
        journey_.ended_at = world.now;
        // A heartbeat repeats the latest probe of a repair, and its rejection may arrive first. The leader has then
        // sent the next probe already.
        for (auto request = earlier_requests_.rbegin(); request != earlier_requests_.rend(); ++request) {
            if (!is_request_after(request->message, message())) continue;
            if (!is_probe_after(request->message, message())) break;
            journey_.next = MessageJourney::Next{request->id, request->sent, /*is_reply=*/false};
        }
    }

    void on_own_event(const sim::World& world, const sim::MessageEvent& event, std::uint64_t number) {
        if (!is_sent()) journey_.in_flight = event.in_flight; // an imported trace may report only its arrival
        if (event.kind == sim::MessageEvent::Kind::Sent) return;
        journey_.landed_at = world.now;
        if (event.kind == sim::MessageEvent::Kind::Lost) {
            journey_.lost_by = event.lost_by;
            finish(End::Lost, world);
            return;
        }
        delivery_ = number;
        if (message().to == raft::kClientSide || !sim::Capabilities(world).knows_all_rules()) {
            finish(End::Received, world);
        } else {
            receiver_ = world.servers[message().to].node;
        }
    }

    void on_other_sent(const sim::InFlight& other, std::uint64_t cause) {
        if (journey_.next || other.duplicate) return;
        if (journey_.end == End::Pending) {
            if (std::holds_alternative<raft::AppendEntries>(other.message.body)) earlier_requests_.push_back(other);
            return;
        }
        // A node answers a client in a later step, when the entry is committed.
        const bool is_caused = cause == delivery_ || message().from == raft::kClientSide;
        const bool is_reply = journey_.end == End::Received && is_caused && is_reply_to(other.message, message());
        const bool awaits_reply = journey_.handling && journey_.handling->reply;
        if (is_reply || (!awaits_reply && is_request_after(other.message, message())))
            journey_.next = MessageJourney::Next{other.id, other.sent, is_reply};
    }

    const History& history_;
    sim::InputSequence inputs_;
    sim::MessageId id_;
    sim::Cursor cursor_;
    MessageJourney journey_;
    std::vector<sim::InFlight> earlier_requests_; // the replayed AppendEntries up to the journey's end
    std::uint64_t delivery_ = 0;                  // the number of the delivery event; 0 until then
    raft::Node receiver_;                         // before it handles the message
};

} // namespace

std::optional<MessageJourney> journey_of(const Run& run, BranchId branch, sim::MessageId message) {
    if (message == 0) return std::nullopt;
    return JourneyTracker(run, branch, message).follow();
}

} // namespace history::inline abi
