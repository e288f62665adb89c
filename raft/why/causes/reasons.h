// Finds the events that directly led to an event. A record names only one cause; this adds the others, such as the
// other votes of a majority or the request that created an entry. The files reasons_of_*.cpp each cover one subject.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <vector>

#include "raft/why/causes/causing_inputs.h"
#include "raft/why/causes/past.h"

namespace why::inline abi {

// Marks a message whose entries did not matter, only its arrival or its term.
inline constexpr raft::Index kNoEntry = std::numeric_limits<raft::Index>::max();

struct Reason {
    std::uint64_t number = 0; // the number of the event
    // The index of the log entry whose history is followed, or one of these special values:
    //   0                     all entries are followed
    //   kNoEntry              no entry is followed
    //   detail::kNotFollowed  the event is listed without its own causes
    raft::Index entry_index = 0;
};

// Returns the earlier events that led to this one, or nothing if it starts a chain of causes. May test inputs by
// replaying the run.
std::vector<Reason> reasons_for(const Past& past, const PastEvent& event, raft::Index entry_index);

// --- Shared by the subjects ---

// The reasons for one event, as far as they have been found.
struct Collector {
    const Past& past;
    const PastEvent& event;
    raft::Index entry_index; // as in Reason
    std::vector<Reason> reasons = {};

    // Adding the empty event does nothing. Unless another entry is given, the same one is followed further.
    void add(const PastEvent& reason) { add(reason, entry_index); }
    void add(const PastEvent& reason, raft::Index followed) {
        if (reason) reasons.push_back({reason.number, followed});
    }
    void add(const EventNumbers& numbers);

    // Returns the newest earlier event of this event's node that is of one of the kinds.
    template <class... Kinds>
    PastEvent previous(Kinds... kinds) const {
        return past.newest_by(event.node, event.number, kinds...);
    }

    // Returns a search for the inputs without which this node event would not have happened.
    InputSearch search(sim::Time since, std::function<bool(const sim::Input&)> may_be_cause) const;
    // Adds the recent inputs that the search finds.
    void add_inputs(const InputSearch& input_search);
    // Also adds the earlier settings, and the earlier faults that still lasted at `moment` (by default, at `since`).
    void add_faults(const InputSearch& input_search, std::optional<sim::Time> moment = std::nullopt);
};

// Returns the node event that a replay reports if it is by this node, or nullptr.
const raft::NodeEvent* node_event_by(raft::NodeId node, const sim::TraceEvent& event);

// Returns the node event for which a message was sent, or else the recorded cause of the sending.
PastEvent trigger_of(const Past& past, const PastEvent& sending);

// Returns the node's last crash if it undid anything. The node may then have to repeat something.
PastEvent last_lossy_crash(const Collector& c);

// --- reasons_of_elections.cpp ---

void add_election_reasons(Collector& c);

// Returns the event before `before` in which the node entered the term, through a message or its own election.
PastEvent start_of_term(const Past& past, raft::NodeId node, raft::Term term, std::uint64_t before);

// Returns when the event's node was last elected, or 0.
sim::Time leadership_start(const Collector& c);

// An attempt to become leader: an election, or a round of Pre-Vote.
struct Candidacy {
    raft::NodeId candidate = raft::kNobody;
    raft::Term term = 0;
    std::uint64_t begin = 0; // the number of the event that began it, or with which a voter took part
};

// Adds what kept the candidate from a majority until a time: the refusals that it had handled, and the messages that
// were lost by chance and would have brought it a vote.
void add_missing_votes(Collector& c, const Candidacy& candidacy, sim::Time until);

// --- reasons_of_timeouts.cpp ---

// The last message from a leader that a node handled.
struct LeaderContact {
    PastEvent handled; // the node event; its peer is the leader
    PastEvent sent;
};
LeaderContact last_leader_contact(const Past& past, raft::NodeId node, std::uint64_t before);

// Returns the event since which the node has known no leader, unless it never knew one or still knows one.
PastEvent loss_of_leader(const Past& past, raft::NodeId node, std::uint64_t before);

// For an election timer that fired on its own, adds the event that set it and why no leader reset it.
void add_timeout_reasons(Collector& c);

// For a vote or pre-vote that a node would refuse while it hears from a leader, adds why it did not hear from one.
void add_reasons_to_consider_candidate(Collector& c);

// --- reasons_of_entries.cpp ---

void add_entry_reasons(Collector& c);

// Add the newest event that put the entry into the node's log, and the one that told the node that it is committed.
void add_arrival(Collector& c, raft::NodeId node, raft::Index index);
void add_commit(Collector& c, raft::NodeId node, raft::Index index);

// --- reasons_of_requests.cpp ---

void add_request_reasons(Collector& c);
void add_client_reasons(Collector& c);

// For the sending of a reply to a client, adds its trigger and the event with which the request began to wait.
void add_reply_reasons(Collector& c, const PastEvent& trigger);

// --- reasons_of_membership.cpp ---

void add_membership_reasons(Collector& c);

// Returns the configuration that a leader appends to its log in this event, or nullopt for any other event.
std::optional<raft::Configuration> appended_configuration(const PastEvent& event);

// Returns the members, old and new, in the configuration of the event's node just before the event.
raft::NodeSet members_before(const Collector& c);

} // namespace why::inline abi

namespace why::inline abi::detail {

// As Reason::entry_index, marks an event that is listed without its own causes.
inline constexpr raft::Index kNotFollowed = kNoEntry - 1;

} // namespace why::inline abi::detail
