// What the engine did around the time of a question: in the recent past, and when the run is played on without further
// inputs. Answers quote this record, and never predict what a node will do.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/history/run.h"
#include "raft/sim/world.h"
#include "raft/why/answers/goal.h"

namespace why::inline abi {

// How long a run is played on before the claim counts as not reached.
inline constexpr sim::Time kTrialDuration = 5 * sim::kSecond;

// One message, from the step that creates it to the step that handles it. Times that are not reached are kNever.
struct Leg {
    sim::Time created = sim::kNever;
    sim::Time sent = sim::kNever;               // later than `created` if the message waits for its sender's disk
    sim::Time arrived = sim::kNever;            // earlier than `ended` if the receiver is paused
    sim::Time ended = sim::kNever;              // when the receiver handled it, or when it was lost
    sim::LostBy lost_by = sim::LostBy::Nothing; // Stopped and never sent: the sender crashed
    std::optional<raft::Judgement> refusal = {};
    std::optional<raft::Mistake> mistake = {}; // the mistake that caused the refusal

    bool is_lost() const { return lost_by != sim::LostBy::Nothing; }
    bool was_handled() const { return ended != sim::kNever && !is_lost(); }
    bool is_unread() const { return arrived != sim::kNever && ended == sim::kNever; }
    bool has_failed() const { return is_lost() || refusal || is_unread(); }
};

// A request and its reply.
struct Exchange {
    NodeId from = raft::kNobody;
    NodeId to = raft::kNobody;
    std::string_view type; // one of raft::kBodyNames
    raft::Term term = 0;
    std::uint64_t cause = 0; // the number of the event that triggered the sender's step
    Leg request = {};
    Leg reply = {};

    // For AppendEntries and InstallSnapshot.
    bool replicates = false;
    raft::Index last_index = 0; // up to which it would give the receiver the leader's log
    raft::Index commit_index = 0;

    raft::Round round = 0; // of reads: the round of a leader's message, or the one that a client's GET waits for

    // For a client's request.
    raft::ClientId client = 0;
    raft::RequestNumber number = 0;
    sim::EntryId entry = {}; // the entry that holds it, if the receiver took it; for a read only the receiver's term
    std::optional<raft::Outcome> outcome = {};

    bool has_failed() const { return request.has_failed() || reply.has_failed(); }
    // When the last of its messages ended, as far as is known.
    sim::Time ended() const { return reply.created == sim::kNever ? request.ended : reply.ended; }
};

// One round of RequestVote or RequestPreVote.
struct Election {
    NodeId candidate = raft::kNobody;
    raft::Term term = 0;
    bool is_pre_vote = false;
    raft::Configuration configuration;
    std::uint64_t cause = 0; // as in its exchanges; 0: it began before the record
    sim::Time started = 0;
    sim::Time ended = sim::kNever;
    raft::NodeSet counted = {};
    bool won = false;
};

// One leader's term, with the leader's state after its last step.
struct Leadership {
    NodeId leader = raft::kNobody;
    raft::Term term = 0;
    sim::Time started = 0;
    sim::Time ended = sim::kNever;
    raft::Configuration configuration = {};
    raft::Log log = {};
    raft::Index commit_index = 0;
    std::array<raft::Index, raft::kMaxNodes> match_index{};
    std::array<raft::Round, raft::kMaxNodes> confirmed_round{};
    std::optional<raft::NodeEvent> stepped_down = {}; // with the peer from which it learned a later term, if any
    // The judgement that last postponed a membership change: by the time of the question, and at the end.
    std::optional<raft::Judgement> postponed_now = {};
    std::optional<raft::Judgement> postponed = {};
};

// Something that a rule requires and a node did not do, because the rule is disabled or because of a mistake.
struct Omission {
    NodeId node = raft::kNobody;
    NodeId sender = raft::kNobody; // of the message that the node handled, if any
    raft::Rule rule{};
    std::optional<raft::Mistake> mistake = {};

    friend bool operator==(const Omission&, const Omission&) = default;
};

class Played final : public sim::StepObserver {
  public:
    struct Options {
        std::optional<Goal> goal = {};       // the record ends soon after it is reached
        std::uint64_t max_events = 0;        // of the future, roughly; 0: only the past is played
        std::vector<sim::Input> inputs = {}; // applied at the time of the question
    };

    // Records the past of a known position. There is no future in manual mode and in an imported trace.
    Played(const history::Run& run, history::BranchTime position, const Options& options);

    // Plays about `events` more events of the future. Returns true if the record is complete.
    bool advance(std::uint64_t events);

    // The world at the time of the question, and at the end of the record.
    const sim::World& now() const { return now_; }
    const sim::World& end() const { return end_; }
    bool has_future() const { return has_future_; }

    // When the goal is reached, and the newest leader then.
    std::optional<sim::Time> reached() const { return reached_; }
    NodeId leader_when_reached() const { return leader_when_reached_; }

    // Each list is sorted by start time.
    const std::vector<Exchange>& exchanges() const { return exchanges_; }
    const std::vector<Election>& elections() const { return elections_; }
    const std::vector<Leadership>& leaderships() const { return leaderships_; }

    // Returns what nodes omit after the time of the question, or before it if the run cannot be played on. Each
    // omission is listed once.
    const std::vector<Omission>& omissions() const { return omissions_; }

    // How often a message from `sender` restarts the node's election timer in the future.
    int timer_resets(NodeId node, NodeId sender) const { return timer_resets_[node][sender]; }

    // When the index is first committed, or the time of the question if that is later.
    sim::Time commit_time(raft::Index index) const;

    void on_step(const sim::World& world, const sim::StepReport& report) override;

  private:
    struct LegRef {
        std::size_t exchange;
        bool is_reply;
    };
    // A message that a step has created, until the network takes it.
    struct Unsent {
        std::uint64_t cause;
        NodeId from;
        NodeId to;
        LegRef leg;
    };

    void on_event(const sim::World& world, const sim::TraceEvent& event);
    void on_send(const sim::TraceEvent& event, const sim::InFlight& in_flight);
    void on_crash(NodeId node, sim::Time at);
    std::optional<std::size_t> on_handled(const raft::Node& node, const sim::StepReport& report, sim::Time at);
    void on_created(const raft::Message& message, std::uint64_t cause, std::optional<std::size_t> handled,
                    sim::Time at);
    void track_elections(const raft::Node& node, const sim::StepReport& report, sim::Time at);
    void track_decisions(Leadership& leadership, const sim::StepReport& report) const;
    void track_omissions(const sim::StepReport& report);
    void track_role(const sim::Server& server, sim::Time at);
    void begin_election(const raft::Node& node, bool is_pre_vote, std::uint64_t cause, sim::Time at);
    std::optional<LegRef> add_request(const raft::Message& message, std::uint64_t cause, sim::Time at);
    Leg& leg(LegRef ref) { return ref.is_reply ? exchanges_[ref.exchange].reply : exchanges_[ref.exchange].request; }
    Election* open_election(NodeId node);
    Leadership* open_leadership(NodeId node);

    sim::World now_;
    sim::World end_;
    std::optional<Goal> goal_;
    bool has_future_ = false;
    bool in_future_ = false;
    sim::Time horizon_ = 0;
    std::uint64_t max_events_ = 0;
    std::optional<sim::Time> reached_;
    NodeId leader_when_reached_ = raft::kNobody;

    std::vector<Exchange> exchanges_;
    std::vector<Election> elections_;
    std::vector<Leadership> leaderships_;
    std::vector<Omission> omissions_;
    std::array<std::array<int, raft::kMaxNodes>, raft::kMaxNodes> timer_resets_{};
    std::map<raft::Index, sim::Time> commit_times_;

    // The unfinished legs and roles.
    std::vector<Unsent> unsent_;
    std::map<sim::MessageId, LegRef> in_flight_;
    std::map<std::uint64_t, LegRef> unread_; // by the number of the delivery
    std::map<std::pair<raft::ClientId, NodeId>, std::size_t> newest_attempt_;
    std::array<std::optional<std::size_t>, raft::kMaxNodes> open_elections_;
    std::array<std::optional<std::size_t>, raft::kMaxNodes> open_leaderships_;
};

} // namespace why::inline abi
