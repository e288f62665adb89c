// Answers "why is this not so?" by playing the run on without further inputs, and quoting what happened.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/answers/claim.h"
#include "raft/why/answers/played.h"
#include "raft/why/answers/statement.h"

namespace why::inline abi {

struct Answer {
    std::vector<Statement> statements; // the outcome first, if there is one; then the reasons, the most important first
    std::optional<sim::Time> reached;  // when the claim becomes true by itself
};

// The work on one question, which can be done in slices.
class Inquiry {
  public:
    // The claim must be applicable and false at the position, which must be known. Inputs that are planned after it are
    // left out. The future ends after kTrialDuration, or after about `max_events` events.
    Inquiry(const history::Run& run, history::BranchTime position, const Claim& claim,
            std::uint64_t max_events = std::numeric_limits<std::uint64_t>::max());

    // Plays about `events` more events. Returns the answer once it is complete.
    std::optional<Answer> advance(const history::Run& run, std::uint64_t events);

  private:
    history::BranchTime position_;
    Claim claim_;
    Played played_;
};

// Does all the work of an Inquiry at once.
Answer answer_to(const history::Run& run, history::BranchTime position, const Claim& claim,
                 std::uint64_t max_events = std::numeric_limits<std::uint64_t>::max());

// Says what has become of a candidate's requests to the members whose votes it lacks. Plays only the past.
std::vector<Statement> missing_votes(const history::Run& run, history::BranchTime position, NodeId candidate);

} // namespace why::inline abi
