// Converts a TLC error trace to events. The Raft specification must name its variables like Ongaro's, or similarly:
//
//   State 2: <Timeout(n1) line 182, col 15 to line 191, col 60 of module raft>
//   /\ currentTerm = (n1 :> 2 @@ n2 :> 1)
//   /\ state = (n1 :> Candidate @@ n2 :> Follower)
#pragma once

#include <string_view>

#include "raft/file/import/foreign_log.h"

namespace file::inline abi {

ConversionResult convert_tlc(std::string_view text);

} // namespace file::inline abi
