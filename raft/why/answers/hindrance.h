// Reasons why a node does not store an entry, give a vote, or receive the message about it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "raft/sim/world.h"

namespace why {

enum class Hindrance : std::uint8_t {
    None,
    Stopped,
    Paused,
    Cut,          // the link is cut in at least one direction, so the request or the reply is lost
    Lossy,        // the link loses all messages
    CutLater,     // the link is cut, and the node is in a later term: repairing the link alone would not help
    LaterTerm,    // it is in a later term, so it refuses (§5.1)
    NewerLog,     // its log is more up to date than the candidate's (§5.4.1)
    OtherVote,    // it voted for another candidate in this term (§5.2)
    Refused,      // it refused, but its present state does not show why
    Lost,         // the request or the reply was lost and will not be repeated
    EarlierTerm,  // it stays in an earlier term because a rule is off, so its replies do not count
    Disk,         // what it did or answers waits for its slow disk
    InFlight,     // the request or the reply is in flight
    Unknown,      // it has the entry, but the leader does not know this yet
    ToBeSent,     // the message for it will be sent; an earlier one may have been lost
    TooLate,      // its reply arrives when the candidate's election has ended (§5.6)
    OtherAsks,    // another candidate would ask it first
    LogGrows,     // its log would be more up to date than the candidate's before it is asked
    TermGrows,    // it would be in a later term before it is asked
    SlowDisk,     // the candidate's election timer fires before its own vote is on its disk
    NoAnswer,     // with a rule switched off, it gave no answer that counts
    RuleOff,      // it gets the entry and does not append it, because that rule is switched off
    HearsLeader,  // it hears a leader, and such nodes do not vote here (§6, thesis 9.6)
    Leads,        // it leads itself, and such nodes do not vote here
    LeaderComes,  // it will know a leader when it is asked
    NothingSent,  // the leader sends it nothing, because it sends no heartbeats: that rule is switched off
    NotCounted,   // the leader takes no note of what it acknowledges: that rule is switched off
    Restarted,    // it has just restarted, and may have promised a leader not to vote (thesis 6.4.1)
    SendersDisk,  // the request to it waits for the slow disk of its sender
    RefusesAll,   // it refuses what the leader sends, which stays the same: a rule of the leader is switched off
    Ignored,      // it took no notice of the candidate's request, because it heard a leader then
    IsThere,      // the request or the reply has arrived at a paused node
    AsksNoMore,   // it would vote, but a message ends the asking before its answer comes (Pre-Vote)
    WasStopped,   // it has been stopped since the candidate asked, which asks only once
    GetsSnapshot, // it lacks what the snapshot of the leader covers, and is sent that first (§7)
    NotTold,      // another program recorded the run, and did not tell enough of this node
};

// Stable names in the order of Hindrance: translations and files use them.
inline constexpr std::array<std::string_view, 37> kHindranceNames{
    "none",          "stopped",      "paused",       "cut",        "lossy",        "cut_later",    "later_term",
    "newer_log",     "other_vote",   "refused",      "lost",       "earlier_term", "disk",         "under_way",
    "unknown",       "to_be_sent",   "too_late",     "other_asks", "log_grows",    "term_grows",   "slow_disk",
    "no_answer",     "rule_off",     "hears_leader", "leads",      "leader_comes", "nothing_sent", "not_counted",
    "restarted",     "senders_disk", "refuses_all",  "ignored",    "is_there",     "asks_no_more", "was_stopped",
    "gets_snapshot", "not_told"};
static_assert(kHindranceNames.size() == static_cast<std::size_t>(Hindrance::NotTold) + 1);

// True if the hindrance will end without an act of the user.
constexpr bool passes(Hindrance hindrance) {
    return hindrance == Hindrance::None || hindrance == Hindrance::IsThere || hindrance == Hindrance::SendersDisk ||
           hindrance == Hindrance::GetsSnapshot || (hindrance >= Hindrance::Disk && hindrance <= Hindrance::ToBeSent);
}

// True if the node, or its link, does not work until the user repairs it.
constexpr bool needs_repair(Hindrance hindrance) {
    return hindrance == Hindrance::Stopped || hindrance == Hindrance::Paused || hindrance == Hindrance::Cut ||
           hindrance == Hindrance::Lossy || hindrance == Hindrance::CutLater;
}

// True if the node leaves a request for its vote unanswered, or answers what does not count.
constexpr bool gives_no_answer(Hindrance hindrance) {
    return hindrance == Hindrance::NoAnswer || hindrance == Hindrance::EarlierTerm ||
           hindrance == Hindrance::HearsLeader || hindrance == Hindrance::Leads ||
           hindrance == Hindrance::LeaderComes || hindrance == Hindrance::Ignored ||
           hindrance == Hindrance::Restarted || hindrance == Hindrance::WasStopped;
}

// What of the link prevents messages from one node to another, whatever state they are in.
inline Hindrance hindrance_of_link(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    constexpr std::uint8_t kAll = 100;
    if (from == to) return Hindrance::None;
    const sim::Link& link = world.network.link(from, to);
    if (link.cut) return Hindrance::Cut;
    return link.loss_percent == kAll ? Hindrance::Lossy : Hindrance::None;
}

// What is wrong with the links between these nodes, in either direction.
inline Hindrance fault_between(const sim::World& world, raft::NodeId one, raft::NodeId other) {
    const Hindrance there = hindrance_of_link(world, one, other);
    const Hindrance back = hindrance_of_link(world, other, one);
    return there == Hindrance::Cut || back == Hindrance::None ? there : back;
}

// What prevents messages from one node to another.
inline Hindrance hindrance_to(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    const sim::Server& server = world.servers[to];
    if (!server.up) return Hindrance::Stopped;
    return server.paused ? Hindrance::Paused : hindrance_of_link(world, from, to);
}

// What prevents a request from `from` to `to` or its reply.
inline Hindrance hindrance_between(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    const Hindrance there = hindrance_to(world, from, to);
    if (there != Hindrance::None || from == to) return there;
    const Hindrance back = hindrance_to(world, to, from);
    return back == Hindrance::Cut || back == Hindrance::Lossy ? back : Hindrance::None;
}

} // namespace why
