// The events that a world emits to its listeners: files, the timeline, the event list and the checks.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <type_traits>
#include <variant>

#include "raft/core/effects.h"
#include "raft/core/events.h"
#include "raft/core/node.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

struct World;
struct InFlight;

// The references in an event are valid only during the call to the listener.

// A node did something; see raft::NodeEventKind.
struct NodeActed {
    const raft::NodeEvent& event;
    bool waits_for_disk = false; // its state is not on its slow disk yet, and its messages wait for that
    bool has_rule = true;        // false: an imported trace reported the event without its rule
};

// Why a message does not arrive.
enum class LostBy : std::uint8_t {
    Nothing, // it is not lost
    Cut,     // its link was cut when it was sent, or while it was in flight
    Chance,
    Stopped, // its receiver is stopped
    User,    // the user dropped it
};
constexpr std::string_view name_of(LostBy by) {
    switch (by) {
        case LostBy::Nothing: return "";
        case LostBy::Cut: return "cut";
        case LostBy::Chance: return "chance";
        case LostBy::Stopped: return "stopped";
        case LostBy::User: return "hand";
    }
    return {};
}
inline constexpr auto kLostByNames = raft::names_in_order<LostBy>([](LostBy by) { return name_of(by); });

// A message was sent, delivered or lost.
struct MessageEvent {
    enum class Kind : std::uint8_t { Sent, Delivered, Lost };
    Kind kind;
    const InFlight& in_flight;
    LostBy lost_by = LostBy::Nothing; // the reason, for Kind::Lost
};
constexpr std::string_view name_of(MessageEvent::Kind kind) {
    switch (kind) {
        case MessageEvent::Kind::Sent: return "message_sent";
        case MessageEvent::Kind::Delivered: return "message_delivered";
        case MessageEvent::Kind::Lost: return "message_lost";
    }
    return {};
}
inline constexpr auto kMessageEventNames =
    raft::names_in_order<MessageEvent::Kind>([](MessageEvent::Kind kind) { return name_of(kind); });

// A slow disk finished writing the node's state: its term, its vote, and its log up to an index.
struct DiskWritten {
    raft::Term term = 0;
    raft::Index last_index = 0;
    NodeId voted_for = raft::kNobody; // in that term
};

// The state that a process lost when it stopped, because its slow disk had not written it yet.
struct UnsavedState {
    raft::Term term = 0;              // its term; 0 if the term is on disk
    NodeId voted_for = raft::kNobody; // a vote that is not on disk
    raft::Index first = 0;            // the first entry that is not on disk
    raft::Index last = 0;             // the last such entry; 0 if there are none
    raft::Index restored_first = 0;   // the first entry that it had removed but that is still on disk
    raft::Index restored_last = 0;    // the last such entry; 0 if there are none
    std::uint32_t messages = 0;       // the number of messages that were waiting for the disk

    bool any() const { return *this != UnsavedState{}; }
    friend bool operator==(const UnsavedState&, const UnsavedState&) = default;
};

struct TimerFiredEvent {
    raft::Timer timer = raft::Timer::Election;
    bool manual = false; // the user fired it before it was due
};

struct ClientEvent {
    enum class Kind : std::uint8_t { Asks, Retries, Redirected, Done, Failed, Unknown };
    Kind kind = Kind::Asks;
    raft::ClientId client = 0;
    raft::RequestNumber request = 0;
    raft::Command command;
    NodeId node = raft::kNobody; // the node that it contacts, or the node that replied
    std::int64_t result = 0;
    bool from_load = false; // the request belongs to a SteadyLoad
};
constexpr std::string_view name_of(ClientEvent::Kind kind) {
    switch (kind) {
        case ClientEvent::Kind::Asks: return "client_asks";
        case ClientEvent::Kind::Retries: return "client_retries";
        case ClientEvent::Kind::Redirected: return "client_redirected";
        case ClientEvent::Kind::Done: return "client_done";
        case ClientEvent::Kind::Failed: return "client_failed";
        case ClientEvent::Kind::Unknown: return "client_unknown";
    }
    return {};
}
inline constexpr auto kClientEventNames =
    raft::names_in_order<ClientEvent::Kind>([](ClientEvent::Kind kind) { return name_of(kind); });

inline constexpr std::string_view kTimerFires = "timer_fires";
inline constexpr std::string_view kDiskWritten = "disk_written";

// An input took effect. This is emitted before its consequences, and not at all if the input changes nothing.
struct InputApplied {
    const Input& input;
    bool same_action = false;               // it belongs to the same user action as the previously emitted input
    UnsavedState unsaved = {};              // Kill: the state that was lost
    Timing timing_before = {};              // SetTiming: the previous timing
    const raft::Message* message = nullptr; // the message that the input refers to, if any
};

// One event. Events are numbered consecutively from 1; `node` is the affected node, or kNobody.
//
// `cause` is the number of the event that caused this one, or 0 if there is none:
// - a node event or a send: the delivery, timer or input that triggered the step, even if it waited for a slow disk;
// - a delivery: the send;
// - a loss: the input that dropped the message, cut its link or stopped its receiver; otherwise the send;
// - a timer: the event that armed it, or the input that fired it manually;
// - a finished write: the trigger of the step that persisted the state;
// - a client's request: the input, or the reply to its previous request;
// - a client's retry: the event that started its wait, or the input that made it retry.
struct TraceEvent {
    Time at = 0;
    std::uint64_t number = 0;
    std::uint64_t cause = 0;
    NodeId node = raft::kNobody;
    std::variant<NodeActed, MessageEvent, TimerFiredEvent, DiskWritten, ClientEvent, InputApplied> payload;
};

// Returns the name of an input in scenario files: "kill", "timeout", "partition"…
std::string_view name_of(const Input& input);

// Returns the stable name of an event's kind in files: "becomes_leader", "message_sent", "kill"…
std::string_view name_of(const TraceEvent& event);

// A step of a node that failed one of the checks in raft/step_check.
struct StepFailure {
    Time at = 0;
    std::uint64_t event = 0; // the number of the event that triggered the step
    NodeId node = raft::kNobody;
    std::string_view error; // a string literal
};

// Decides whether the steps of a run are checked, in any build, and keeps the first failure while the run goes on.
// Without it, only a build with assertions checks steps, and a failure is an exception.
struct StepChecks {
    bool enabled = true;
    std::optional<StepFailure> failure;
};

// All that a node decided in one step. The references are valid only during the call to the observer.
struct StepReport {
    NodeId node = raft::kNobody;
    std::uint64_t cause = 0; // the number of the event that triggered the step; the sends of its messages name it too
    const raft::Event& event;
    const raft::Effects& effects; // with every judgement, and with the messages, which are not sent yet
    bool waits_for_disk = false;  // the messages are sent when a write to the slow disk finishes, or never
};

// Receives a report of every step, after the step's events. Reports have no numbers, so they do not change a run.
class StepObserver {
  public:
    virtual void on_step(const World& world, const StepReport& report) = 0;

  protected:
    ~StepObserver() = default;
};

// A non-owning reference to a callable that takes a world and an event, together with the level of detail that it
// needs. It is called after the world has changed. The callable must outlive the Listener.
class Listener {
  public:
    Listener() = default; // no listener: no events are built

    template <class Callable>
    requires(!std::is_same_v<std::remove_cvref_t<Callable>, Listener>)
        // The constructor is implicit, so that a lambda can be passed wherever a Listener is expected.
        // NOLINTNEXTLINE(google-explicit-constructor, bugprone-forwarding-reference-overload)
        Listener(Callable&& callable, raft::TraceLevel trace_level = raft::TraceLevel::Facts)
        : callable_(const_cast<void*>(static_cast<const void*>(std::addressof(callable)))),
          call_([](void* target, const World& world, const TraceEvent& event) {
              (*static_cast<std::remove_reference_t<Callable>*>(target))(world, event);
          }),
          trace_level_(trace_level) {}

    // Returns a copy that also carries `checks`, which must outlive it.
    Listener with(StepChecks* checks) const {
        Listener copy = *this;
        copy.step_checks_ = checks;
        return copy;
    }

    // Returns a copy that also reports steps to `observer`, which must outlive it. Requires a callable.
    Listener with(StepObserver& observer) const {
        Listener copy = *this;
        copy.step_observer_ = &observer;
        copy.trace_level_ = raft::TraceLevel::Judgements;
        return copy;
    }

    raft::TraceLevel trace_level() const { return trace_level_; }
    StepObserver* step_observer() const { return step_observer_; }
    StepChecks* step_checks() const { return step_checks_; }
    void operator()(const World& world, const TraceEvent& event) const { call_(callable_, world, event); }

  private:
    void* callable_ = nullptr;
    void (*call_)(void*, const World&, const TraceEvent&) = nullptr;
    raft::TraceLevel trace_level_ = raft::TraceLevel::Off;
    StepChecks* step_checks_ = nullptr;
    StepObserver* step_observer_ = nullptr;
};

} // namespace sim::inline abi
