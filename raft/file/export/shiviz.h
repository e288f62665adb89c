// Writes a run as a log for ShiViz (https://bestchai.bitbucket.io/shiviz/), which draws the happens-before relation.
// The first two lines are settings that ShiViz reads when it opens the file: the regular expression that matches an
// event, and the one that separates runs, which is empty. Each event takes two lines: the host with its vector clock,
// and a description.
//
//   (?<host>\S+) (?<clock>\{.*\})\n(?<event>.*)
//
//   C {"A":2,"C":5}
//   becomes_leader, term 1
//
// An event happens after the earlier events of its host, and a delivery happens after its send; there is no other
// ordering. The hosts are nodes and clients. Events that affect links or messages in flight have no host and are
// omitted.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "raft/sim/trace.h"

namespace file::inline abi {

class ShivizLog {
  public:
    // The two lines of settings at the start of the file.
    static std::string header();

    // Returns the two lines of the event, or an empty string if it is omitted. Must be called for every event of the
    // run, in order.
    std::string write(const sim::TraceEvent& event);

  private:
    // A vector clock: the number of known events of each host, including the clock's owner.
    using Clock = std::map<std::string, std::uint64_t>;

    std::map<std::string, Clock> clocks_;
    std::map<sim::MessageId, Clock> sent_; // the sender's clock for each message in flight
};

} // namespace file::inline abi
