// The votes and the elected leaders of all terms in which a leader can still be elected.
#pragma once

#include <algorithm>
#include <vector>

#include "raft/core/log.h"
#include "raft/core/node.h"
#include "raft/core/types.h"

namespace check {

class Votes {
  public:
    void cast(raft::Term term, raft::NodeId voter, raft::NodeId candidate) {
        const auto place = find(term, candidate);
        if (place != ballots_.end() && place->term == term && place->candidate == candidate) {
            place->voters.insert(voter);
        } else {
            ballots_.insert(place, {term, candidate, {}})->voters.insert(voter);
        }
    }

    raft::NodeSet voters(raft::Term term, raft::NodeId candidate) {
        const auto place = find(term, candidate);
        const bool known = place != ballots_.end() && place->term == term && place->candidate == candidate;
        return known ? place->voters : raft::NodeSet();
    }

    // Forgets terms below this one. Call it when no node can be elected in them any more.
    void forget_below(raft::Term term) {
        ballots_.erase(ballots_.begin(), std::ranges::lower_bound(ballots_, term, {}, &Ballot::term));
    }

  private:
    struct Ballot {
        raft::Term term = 0;
        raft::NodeId candidate = raft::kNobody;
        raft::NodeSet voters;
    };

    // Searches from the end, where nearly all recent votes are.
    std::vector<Ballot>::iterator find(raft::Term term, raft::NodeId candidate) {
        auto place = ballots_.end();
        while (place != ballots_.begin()) {
            const auto& before = *std::prev(place);
            if (before.term < term || (before.term == term && before.candidate < candidate)) break;
            --place;
        }
        return place;
    }

    std::vector<Ballot> ballots_; // sorted by term, then candidate
};

struct Elected {
    raft::Term term = 0;
    raft::NodeId node = raft::kNobody;
    raft::Log log;         // when it was elected
    bool log_known = true; // in a run that another program recorded it may not be
};

} // namespace check
