// Finds the times at which the members of an etcd cluster were stopped or silent. A member that is killed, frozen or
// cut off writes nothing about it, and a healthy one may write nothing for days, so silence needs evidence from others.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "raft/file/import/etcd_earlier_leaders.h"
#include "raft/file/import/etcd_members.h"

namespace file::inline abi::detail {

struct PresenceChange {
    enum class Kind : std::uint8_t { Stops, FallsSilent, IsHeardAgain };
    Kind kind = Kind::Stops;
    std::string member;
    sim::Time time = 0;
};

struct Absences {
    // The changes of each member are sorted by time. A restart ends an absence too, but is not listed here.
    std::vector<PresenceChange> changes;
    // The members that restart after a gap in their logs in which no line shows them to be absent, each with the
    // beginning of its last such gap.
    std::map<std::string, sim::Time> unseen_crashes;
};

Absences find_absences(const MemberLogs& logs, const std::vector<EarlierLeader>& earlier_leaders);

} // namespace file::inline abi::detail
