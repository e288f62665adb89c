// All entries ever committed, with the term and the node of their first commit. Copies share the entries.
#pragma once

#include <algorithm>
#include <vector>

#include "raft/core/letters.h"
#include "raft/core/log.h"
#include "raft/core/types.h"

namespace check {

class CommittedLog {
  public:
    // The first commit of an entry.
    struct By {
        raft::Index from = 1; // the first of the consecutive entries that this applies to
        raft::Term in_term = 0;
        raft::NodeId node = raft::kNobody;
    };

    raft::Index size() const { return log_.last_index(); }
    const raft::Entry& at(raft::Index index) const { return log_.at(index); }

    void append(const raft::Entry& entry, raft::Term in_term, raft::NodeId node) {
        log_.append(entry);
        if (by_.empty() || by_.back().in_term != in_term || by_.back().node != node) {
            by_.push_back({size(), in_term, node});
        }
    }

    // Another program told that so many entries are committed, and nothing of what they are.
    void skip(std::size_t count) {
        if (count > size()) log_ = raft::Log(raft::kUntoldEntry, count);
    }

    // The first commit of the entry at `index`. If forget_below has removed it: kNobody in term 0.
    By by(raft::Index index) const {
        const auto behind = std::ranges::upper_bound(by_, index, {}, &By::from);
        return behind == by_.begin() ? By{} : *std::prev(behind);
    }

    // Forgets first commits in terms below this one. Call it when all nodes are in this term or a later one: then
    // nothing depends on them any more.
    void forget_below(raft::Term term) {
        const auto old = std::ranges::find_if(by_, [&](const By& by) { return by.in_term >= term; });
        by_.erase(by_.begin(), old);
    }

  private:
    raft::Log log_;
    std::vector<By> by_; // sorted by `from`
};

inline raft::Entry entry_or_none(const raft::Log& log, raft::Index index) {
    return index <= log.last_index() ? log.at(index) : raft::Entry{};
}

// The number of leading entries that equal the committed ones. The first `known` are known to be equal.
inline raft::Index count_as_committed(const raft::Log& log, const CommittedLog& committed, raft::Index known) {
    const raft::Index both = std::min(log.last_index(), committed.size());
    known =
        std::max<raft::Index>(known, std::min<raft::Index>(both, log.equal_at_start())); // nothing was told of those
    while (known < both && raft::may_be_same(log.at(known + 1), committed.at(known + 1)))
        ++known;
    return known;
}

} // namespace check
