// The stops of a branch: the moments at which a lecturer would speak. The arrow keys, the caption and slow motion all
// follow them.
//
// An election or a write passes through phases: messages are sent, received and answered, and something is decided.
// What several nodes do in one phase is one stop, at the last of their events. What only repeats itself is no stop:
// heartbeats, a steady load, a client's retries, and further elections in a minority.
//
// Each action of the user is a stop too. It takes no time, so one time may have several stops, which differ in the
// number of actions that have happened (sim::Position). A set-up at time 0 is the start of the run, and is not counted.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/history/record.h"
#include "raft/history/shared_list.h"
#include "raft/sim/position.h"

namespace history::inline abi {

// Sorted from least to most important. If a step or a moment has several kinds, the most important one represents it.
enum class StopKind : std::uint8_t {
    Violation,  // of a safety property; it ends a phase early, and any other event of its moment says more
    TwoLeaders, // a new leader has taken over, and an old one is still there
    AdoptsTerm,
    Follows, // a node accepts its first heartbeat of a term, or its first since it restarted
    LearnsCommit,
    Concedes, // a candidate hears from the winner
    SendsEntries,
    CountsVotes,
    CannotCommit,
    LogsAgree, // after a repair
    BacksUp,
    Other, // any other event that is not minor, and every such event of an imported trace
    RejectsEntries,
    RefusesVote,
    Votes,
    StoresEntries,
    AppendsRequest,
    ReplacesEntries,
    Campaigns,
    Commits,
    Deposed,
    Flawed, // a disabled rule or a mistake has changed the event, or a client gets a wrong answer
    Elected,
    Action, // the first input of an input group
};

// An event that is worth a stop. A step of a node has at most one.
struct StopEvent {
    // Events with the same topic can share a sentence. Fields that do not matter for the kind keep their defaults.
    struct Topic {
        StopKind kind = StopKind::Other;
        std::uint8_t subkind = 0; // of the record
        raft::Rule rule{};
        raft::NodeId common_node = raft::kNobody; // such as the leader whose message they all receive
        raft::Term term = 0;
        raft::Index first = 0;
        raft::Index last = 0;
        friend bool operator==(const Topic&, const Topic&) = default;
    };

    sim::Time at = 0;
    std::uint64_t number = 0;  // in the history
    std::uint32_t actions = 0; // see position()
    Topic topic;
    std::uint32_t distance_to_previous = 0; // in Stops, back to the event that it continues; 0 if there is none
    bool is_continued = false;              // a later event belongs to the same stop
    bool is_passed_in_playback = false;     // it is a tally just before the deciding vote
    bool is_repetitive = false;             // it is one of many probes of a long repair

    // The first position at which the event has happened.
    sim::Position position() const { return {at, actions}; }
};

// The time from one stop to the next, during playback.
struct StopInterval {
    sim::Time from = -1;        // -1: there was no stop yet
    sim::Time to = sim::kNever; // kNever: no later stop is known
    bool is_repetitive = false; // the stop at `from` is not worth slow motion
};

// Returns the longest time between two events of one stop. So a stop may still move until this much more is known.
sim::Time max_gap_in_stop(const sim::Config& config);

class Stops {
  public:
    Stops() = default;
    explicit Stops(raft::NodeSet initial_leaders) { context_.leaders = initial_leaders; }

    // Adds the next record, with the world after it.
    void add(const sim::World& world, const Page& page, const Record& record, bool is_wrong_answer);
    // Makes the time of the newest event a stop.
    void add_violation(sim::Time at, std::uint64_t number);

    // These return the nearest stop, not counting one at `position` itself. That includes minor stops, which playback
    // and has_event_at() ignore: each action in manual mode that only lets an event happen, and the position before an
    // action that has the time of another event. The user has stepped there, as to the end of a round of heartbeats.
    std::optional<sim::Position> after(sim::Position position) const;
    std::optional<sim::Position> before(sim::Position position) const;
    StopInterval interval_at(sim::Time time) const;

    // Returns whether an event that is worth a stop happens at this time, even if later events continue it.
    bool has_event_at(sim::Time time) const;

    // Returns the number of actions at this time.
    std::uint32_t actions_at(sim::Time time) const;
    // Returns the first position at which the event with this time and number has happened.
    sim::Position position_of(sim::Time time, std::uint64_t number) const;
    // Returns the number of an input event of the action that follows at the position's time, or 0 if none follows.
    std::uint64_t action_after(sim::Position position) const;

    struct Contents {
        std::uint64_t action = 0; // the first input of the moment's last input group; 0: there is none
        // The most important of the moment's events after that action, preceded by the events that it continues.
        std::vector<std::uint64_t> events = {};
        StopKind kind = StopKind::Action; // of `events`, unless that is empty
    };
    // The result does not depend on later events.
    Contents contents_at(sim::Time time) const;
    // Messages that arrive together may have different effects. Returns a Contents for each topic of the events at this
    // time that follow its last action. The most important comes first.
    std::vector<Contents> topics_at(sim::Time time) const;

  private:
    using Topic = StopEvent::Topic;

    // The latest topic of one kind between two nodes.
    struct RecentTopic {
        raft::NodeId node = raft::kNobody;
        raft::NodeId peer = raft::kNobody;
        Topic topic;

        // Returns whether `other`, as the topic of this record, takes the place of this one.
        bool is_replaced_by(const Record& record, const Topic& other) const {
            return node == record.node && peer == record.peer && topic.kind == other.kind &&
                   topic.subkind == other.subkind;
        }
    };

    // What earlier records contribute to the kind of the next one.
    struct Context {
        // An action clears these two, so that its consequences are shown even if they have happened before.
        std::vector<RecentTopic> recent_topics;
        raft::Term futile_term = 0; // of the first election in a minority; 0: there was none

        std::array<raft::Term, raft::kMaxNodes> followed_terms{}; // by node: the last term whose leader it has accepted
        raft::NodeSet leaders;
        raft::NodeId new_leader = raft::kNobody; // it has had no reply to AppendEntries yet
        bool is_repairing = false;
        std::vector<raft::ClientId> first_attempts; // the clients whose new request has not reached a node yet
        bool is_first_attempt = false;              // of the request that was delivered last
    };

    // These return the kind of stop that a record is worth, if any. They see the context from before the record.
    std::optional<StopKind> classify(const sim::World& world, const Page& page, const Record& record,
                                     bool is_wrong_answer) const;
    std::optional<StopKind> classify_message(const sim::World& world, const Record& record) const;
    std::optional<StopKind> classify_node_event(const sim::World& world, const Page& page, const Record& record) const;
    std::optional<StopKind> classify_log_event(const sim::World& world, const Record& record) const;
    bool repeats_topic(const Record& record, const Topic& topic) const;

    // These bring the context up to date after a record has been classified.
    void remember(const sim::World& world, const Page& page, const Record& record, std::optional<StopKind> kind);
    void remember_node_event(const sim::World& world, const Page& page, const Record& record, bool is_stop);
    void remember_topic(const Record& record, const Topic& topic);

    void add_input(const sim::World& world, const Page& page, const Record& record);
    void add_event(const sim::World& world, const Page& page, const Record& record, StopKind kind);
    void remove_newest_event();
    void continue_stop(StopEvent& event, sim::Time max_gap);
    std::size_t first_after(sim::Position position) const;
    std::vector<std::uint64_t> events_ending_with(std::size_t last) const;

    SharedList<StopEvent> events_;          // sorted by position
    SharedList<sim::Position> minor_stops_; // sorted; see after()
    sim::Time newest_event_at_ = -1;        // not counting inputs

    // The newest of events_ has this cause, node and weight (highlights.h).
    std::uint64_t newest_cause_ = 0;
    raft::NodeId newest_node_ = raft::kNobody;
    int newest_weight_ = 0;
    std::size_t first_open_ = 0; // no earlier event can be continued, because an action has come between
    bool is_in_set_up_ = false;  // the newest input belongs to a set-up

    Context context_;
};

} // namespace history::inline abi
