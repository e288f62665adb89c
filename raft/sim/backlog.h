// The messages that a paused node has not read yet.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "raft/sim/network.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

// A queue, oldest first. After share(), copies hold most of the messages in common, so a long one is cheap to copy.
class Backlog {
  public:
    struct Entry {
        Time arrived = 0;
        std::uint64_t cause = 0; // the number of its delivery event
        InFlight in_flight;
        friend bool operator==(const Entry&, const Entry&) = default;
    };
    using Block = std::shared_ptr<const std::vector<Entry>>;

    std::size_t size() const { return shared_.size() * kBlockSize + newest_.size(); }
    bool empty() const { return size() == 0; }
    // The number of messages that a copy duplicates.
    std::size_t unshared_size() const { return newest_.size(); }
    bool is_shared() const { return !shared_.empty(); }

    // Requires index < size().
    const Entry& operator[](std::size_t index) const {
        const std::size_t block = index / kBlockSize;
        return block < shared_.size() ? (*shared_[block])[index % kBlockSize]
                                      : newest_[index - shared_.size() * kBlockSize];
    }

    void for_each(const auto& visit) const {
        for (const Block& block : shared_)
            std::ranges::for_each(*block, visit);
        std::ranges::for_each(newest_, visit);
    }

    void push_back(Entry entry) { newest_.push_back(std::move(entry)); }

    // Moves all but a few messages into shared blocks.
    void share();

    // Removes and returns the oldest shared block, or all messages if none is shared. The result is never null.
    Block take_oldest();

    // Compares the messages, whichever of them are shared.
    friend bool operator==(const Backlog& a, const Backlog& b) {
        if (a.size() != b.size()) return false;
        for (std::size_t i = 0; i < a.size(); ++i) {
            if (a[i] != b[i]) return false;
        }
        return true;
    }

  private:
    static constexpr std::size_t kBlockSize = 256;

    std::vector<Block> shared_;
    std::vector<Entry> newest_;
};

} // namespace sim::inline abi
