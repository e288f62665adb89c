// What keeps a claim from becoming true while the run goes on, where no single state of the nodes shows it: elections
// that nobody wins, and messages of clients that are lost.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace why {

// Why an election had no winner: what would have been enough for a majority, together with the votes that counted and
// all that stands before it here.
enum class NoWinner : std::uint8_t {
    VotesLate,   // votes that came after the candidate's election had ended (§5.6)
    VotesLost,   // votes of nodes whose request or answer was lost
    VotesSplit,  // votes of nodes that had voted for another candidate (§5.2)
    LaterTerm,   // votes of nodes that were in a later term when they were asked
    NewerLog,    // votes of nodes whose logs were more up to date (§5.4.1)
    HearsLeader, // votes of nodes that heard a leader, and do not vote then
    NoAnswer,    // votes of nodes from which no answer had come: stopped, paused, cut off or slow
    NotAsked,    // the vote of this node, which the candidate does not take for a member
};

// Stable names in the order of NoWinner: translations use them.
inline constexpr std::array<std::string_view, 8> kNoWinnerNames{
    "votes_late", "votes_lost", "votes_split", "later_term", "newer_log", "hears_leader", "no_answer", "not_asked"};
static_assert(kNoWinnerNames.size() == static_cast<std::size_t>(NoWinner::NotAsked) + 1);

constexpr std::size_t place_of(NoWinner reason) {
    return static_cast<std::size_t>(reason);
}

struct Elections {
    int all = 0; // that have ended
    int won = 0;
    int winners = 0;    // so many nodes won them
    int only_asked = 0; // a node asked who would vote for it, and did not stand (Pre-Vote)
    std::array<int, kNoWinnerNames.size()> without{}; // by NoWinner
    bool open = false;                                // one more has not ended; only for a single candidate

    friend bool operator==(const Elections&, const Elections&) = default;
};

class Course {
  public:
    // Begins here: with the elections that are under way.
    void start(const sim::World& world);

    // Takes note of an event, as a listener of the run (sim/trace.h).
    void operator()(const sim::World& world, const sim::TraceEvent& event);

    Elections all() const;
    Elections of(raft::NodeId candidate) const;
    // What came of the candidate's requests to this voter; `won`: it got the vote.
    Elections between(raft::NodeId candidate, raft::NodeId voter) const;

    // How many messages to and from the client were lost.
    int lost_messages(raft::ClientId client) const;
    // When the node first stepped down; kNever: it did not.
    sim::Time stepped_down(raft::NodeId node) const { return stepped_down_[node].value_or(sim::kNever); }

  private:
    struct Election {
        raft::NodeId candidate = raft::kNobody;
        raft::Term term = 0;
        raft::Configuration configuration; // by which the candidate decides
        raft::NodeSet counted;
        std::array<raft::NodeSet, kNoWinnerNames.size()> not_counted{}; // by NoWinner
        bool won = false;
        bool ended = false;
    };

    Election* find(raft::NodeId candidate, raft::Term term);
    Election* newest_of(raft::NodeId candidate);
    void take(raft::NodeId node, const raft::NodeEvent& event, const sim::World& world);
    Election& begin(const raft::Node& candidate);
    void end_newest(raft::NodeId candidate, bool won);
    void lose(const raft::Message& message, sim::LostBy by, const sim::World& world);

    std::vector<Election> elections_;                                      // in order of time
    std::array<int, raft::kMaxNodes> only_asked_{};                        // by node
    std::array<std::optional<sim::Time>, raft::kMaxNodes> stepped_down_{}; // by node
    raft::NodeSet asks_;                                                   // and is waiting for the answers
    std::vector<raft::ClientId> clients_of_lost_;                          // one for each lost message
};

} // namespace why
