// Advances a world: an event occurs, the affected node takes a step, and the step's effects become messages, timers,
// disk writes and trace events. Used only by apply() and advance().
#pragma once

#include <optional>

#include "raft/core/effects.h"
#include "raft/core/node.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

struct ImportedMessageEnd;
struct ImportedInput;
struct ImportedSend;
struct ImportedStep;
struct ImportedTimer;

// A node and the time at which its timer or write is due.
struct NodeTimer {
    Time due = kNever;
    NodeId node = raft::kNobody;
};

// Returns the earliest timer among the nodes that are not paused; ties go to the lowest node id.
NodeTimer earliest_timer(const World& world);

// Returns the write to a slow disk that finishes first.
NodeTimer earliest_write(const World& world);

// Returns whether the node is waiting for its disk.
bool has_writes(const World& world, NodeId node);

// Returns the time of the next event of an imported trace, or kNever.
Time next_imported_time(const World& world);

// Returns the node's current options. Its disk counts as slow until all pending writes have finished.
raft::Options options_of(const World& world, NodeId node);

// Returns the number of heartbeat intervals in the node's minimum election timeout, rounded up.
std::uint32_t heartbeats_in_timeout(const World& world, NodeId node);

// Returns how long a client waits for a reply before it retries.
Time reply_timeout(const Timing& timing);

// Applies a Resume of this paused node, but leaves it to the caller to let the node catch up.
void begin_resume(World& world, NodeId node, Listener listener, bool same_action);

class Simulator {
  public:
    Simulator(World& world, Listener listener)
        : world_(world),
          listener_(listener),
          effects_(world.scratch.effects),
          observed_(listener_.trace_level() != raft::TraceLevel::Off),
          draw_seed_(world.config.seed, world.now) {
        effects_.set_trace_level(listener_.trace_level());
        next_timer_ = earliest_timer(world);
        if (!world.writes.empty()) next_write_ = earliest_write(world);
    }

    // Runs everything that is due by `until`, in order.
    void run(Time until);

    // Nodes.
    void boot(NodeId node);           // creates the process from its disk
    void start(NodeId node);          // runs the process's first step
    UnsavedState stop(NodeId node);   // returns the state that was lost
    void set_loss_cause(NodeId node); // attributes losses at the stopped node to the latest input
    void catch_up(NodeId node);       // runs what became due during a pause
    bool catch_up_some(NodeId node);  // runs a part of that, and returns whether it was the last
    void fire_timer(NodeId node);
    void fire_timer_manually(NodeId node);
    void take_snapshot(NodeId node);
    void set_clock(NodeId node, int percent);
    void change_own_timeout(NodeId node, std::optional<Range> election);
    void change_members(NodeId leader, const raft::MembershipChangeRequested& request);
    void transfer_leadership(NodeId leader, NodeId to);

    // The timer that fires next. It tracks the steps taken by this Simulator, but not pauses or stops.
    NodeTimer next_timer() const { return next_timer_; }

    // The write that finishes next, which likewise tracks only the steps taken by this Simulator.
    NodeTimer next_write() const { return next_write_; }
    void end_write(NodeId node);
    void end_write_manually(NodeId node);

    // Delivers or loses a message that is due. Reads `in_flight` before it sends anything, because a send may overwrite
    // it.
    void arrive(InFlight& in_flight);
    void drop(const InFlight& in_flight);    // on the user's request
    void send_copy(raft::Message&& message); // on the user's request; the copy is lost only if its link is cut
    void lose_on_cut_links();

    // Clients.
    void submit(const Request& request);
    void on_retry_timer(raft::ClientId id);
    void retry_manually(raft::ClientId id);
    void set_load(const Load& load);

    // Replays the imported trace up to `until`, instead of simulating.
    void replay_imported(Time until);

    // Freezes or resumes all timers, messages and writes after a change of the time mode.
    void freeze();
    void unfreeze();

    // Emits the event for an input, which becomes the cause of what follows.
    void emit_input(NodeId node, const InputApplied& applied);

  private:
    // The network conditions that apply to one message.
    struct Route {
        DrawSubject subject;             // the subject of its random draws
        std::uint32_t earlier_count = 0; // earlier messages with the same subject at the same time
        bool duplicate = false;          // it is the network's second copy
        bool cut = false;
        std::uint8_t loss_percent = 0;
        std::uint8_t duplicate_percent = 0;
        raft::Role sender_role = raft::Role::Follower;
        const Range* latency = nullptr; // nullptr: use the global latency
    };
    Server* sender_of(const raft::Message& message); // nullptr: a client
    Route route_of(Server* sender, const raft::Message& message);
    Route client_route_of(const raft::Message& message);
    // `cause` is the number of the event that triggers the step.
    void step(NodeId node, const raft::Event& event, std::uint64_t cause) {
        step(world_.servers[node], node, event, cause);
    }
    void step(Server& server, NodeId id, const raft::Event& event, std::uint64_t cause);
    void step_with(StepChecks& checks, raft::Node& node, const raft::Event& event);
    void load_from_disk(NodeId node);
    void record_removal(Server& server, const raft::Log& before, raft::Index commit_index);
    // Wraps a message as an event for the node.
    raft::Received make_received(NodeId node, const raft::Message& message) const;
    void fire_timer(NodeId node, bool manual, std::uint64_t cause);
    void end_write(NodeId node, std::uint64_t cause);
    void queue_write(const Server& server);
    void begin_write(DiskWrite& write);
    void hold_messages(NodeId node); // the messages of the current step
    bool sends_while_writing(NodeId node) const;
    Time unhandled_write_time(NodeId node) const; // when the write finished; kNever if there is none
    void handle_overdue(NodeId node, Time writes_until, Time timer_until);
    void handle_finished_write(NodeId node);
    std::uint32_t drop_writes(NodeId node); // returns the number of messages that were held for them
    void arm(Server& server, raft::Timer timer);
    Time timer_duration(Server& server);
    Time latency_of(const Route& route);
    void update_next_timer(NodeTimer armed);
    void send(raft::Message&& message);
    void send_from(Server* sender, raft::Message&& message);
    void send_with_faults(raft::Message&& message, Route route);
    Draw draw(DrawPurpose purpose, DrawSubject subject, std::uint32_t count);
    Draw draw(DrawPurpose purpose, const Route& route) {
        // Originals get even counts and duplicates odd ones, so that their draws are independent.
        return draw(purpose, route.subject, 2 * route.earlier_count + (route.duplicate ? 1 : 0));
    }
    void transmit(raft::Message&& message, const Route& route);
    void lose(const InFlight& in_flight, LostBy reason, std::uint64_t cause);
    void lose_now(const InFlight& in_flight, LostBy reason);
    // The emit functions return the number of the event.
    template <class Payload>
    std::uint64_t emit(NodeId node, const Payload& payload, std::uint64_t cause) {
        const std::uint64_t number = ++world_.events;
        if (observed_) {
            listener_(world_, {.at = world_.now, .number = number, .cause = cause, .node = node, .payload = payload});
        }
        return number;
    }
    std::uint64_t emit_message(MessageEvent::Kind kind, NodeId node, const InFlight& in_flight, std::uint64_t cause,
                               LostBy lost_by = LostBy::Nothing);

    void apply_imported(NodeId node, const ImportedStep& step);
    void apply_imported(NodeId node, const ImportedSend& sent);
    void apply_imported(NodeId node, const ImportedMessageEnd& end);
    void apply_imported(NodeId node, const ImportedTimer& fired);
    void apply_imported(NodeId node, const ImportedInput& imported);

    Client& client_for(raft::ClientId id);
    void start_request(Client& client, const Request& request, bool from_load = false);
    void start_next_request(Client& client);
    void start_load_request(Client& client);
    void resend(Client& client);
    void send_request(Client& client, ClientEvent::Kind kind);
    void wait_until(Client& client, Time due);
    void handle_reply(const raft::Message& message, const raft::ClientReply& reply);
    void follow_redirect(Client& client, const raft::ClientReply& reply);
    void give_up(Client& client, NodeId responder);
    void finish_request(Client& client, ClientEvent::Kind kind, NodeId responder);

    World& world_;
    Listener listener_;
    raft::Effects& effects_;
    const bool observed_; // the listener wants events; otherwise they are only counted
    NodeTimer next_timer_;
    NodeTimer next_write_;
    DrawSeed draw_seed_;      // for the time of the latest draw
    std::uint64_t cause_ = 0; // the number of the event that caused the current activity
};

} // namespace sim::inline abi
