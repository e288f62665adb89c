// A priority queue of (time, number) keys, ordered by time and then by number.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/sim/time.h"

namespace sim::inline abi {

class DueQueue {
  public:
    struct Key {
        Key() = default;
        Key(Time time, std::uint64_t id) : due(time), number(id) {}

        Time due = kNever;
        std::uint64_t number = 0;

        friend bool operator==(const Key&, const Key&) = default;
        friend bool operator<(const Key& a, const Key& b) {
            return a.due < b.due || (a.due == b.due && a.number < b.number);
        }
    };

    DueQueue() = default;
    DueQueue(const DueQueue& other)
        : sorted_(other.sorted_.begin() + static_cast<std::ptrdiff_t>(other.head_), other.sorted_.end()),
          heap_(other.heap_),
          next_(other.next_) {}
    DueQueue(DueQueue&&) = default;
    DueQueue& operator=(const DueQueue& other) { return *this = DueQueue(other); }
    DueQueue& operator=(DueQueue&&) = default;
    ~DueQueue() = default;

    bool empty() const { return head_ == sorted_.size() && heap_.empty(); }
    std::size_t size() const { return sorted_.size() - head_ + heap_.size(); }

    // The earliest key, or {kNever, 0} if the queue is empty.
    const Key& next() const { return next_; }

    void push(Time due, std::uint64_t number) {
        const Key key(due, number);
        if (key < next_) next_ = key;
        if (sorted_.empty() || sorted_.back() < key) [[likely]] {
            // Copying `key` would read its two words as one right after they are written, which stalls the processor.
            sorted_.emplace_back() = {due, number};
        } else {
            insert_sorted(key);
        }
    }

    void pop() {
        assert(!empty());
        if (heap_.empty() && head_ + 1 < std::min(sorted_.size(), kMaxPopped)) [[likely]] {
            next_ = sorted_[++head_];
            return;
        }
        if (heap_.empty()) {
            pop_sorted();
        } else {
            pop_earlier_of_both();
        }
        update_next();
    }

    // Removes all keys that satisfy the predicate.
    template <class Predicate>
    void erase_if(Predicate predicate) {
        sorted_.erase(sorted_.begin(), sorted_.begin() + static_cast<std::ptrdiff_t>(head_));
        head_ = 0;
        std::erase_if(sorted_, predicate);
        std::erase_if(heap_, predicate);
        std::make_heap(heap_.begin(), heap_.end(), later);
        update_next();
    }

  private:
    static bool later(const Key& a, const Key& b) { return b < a; }
    void insert_sorted(Key key);
    void pop_earlier_of_both();
    void update_next() {
        next_ = head_ == sorted_.size() ? Key{} : sorted_[head_];
        if (!heap_.empty()) next_ = std::min(next_, heap_.front());
    }
    void pop_sorted() {
        ++head_;
        if (head_ == sorted_.size()) {
            sorted_.clear();
            head_ = 0;
        } else if (head_ >= kMaxPopped) {
            compact();
        }
    }
    void compact();

    // The popped prefix is erased once it is this long and makes up at least half of sorted_.
    static constexpr std::size_t kMaxPopped = 64;

    // Most new keys are later than most existing ones, so insertion from the back is faster than a heap. Keys that
    // would have to move far go into the heap instead.
    std::vector<Key> sorted_; // live from head_ on; empty if no key is live
    std::vector<Key> heap_;
    std::size_t head_ = 0;
    Key next_; // the cached minimum of both, as it is read far more often than it changes
};

} // namespace sim::inline abi
