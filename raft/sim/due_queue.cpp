#include "raft/sim/due_queue.h"

namespace sim::inline abi {
namespace {

// A new key is inserted at most this far from the end of sorted_. An earlier key goes into the heap.
constexpr std::size_t kMaxShift = 32;

} // namespace

// These functions are not inlined, so that push() and pop() are small enough to be inlined.

[[gnu::noinline]] void DueQueue::insert_sorted(Key key) {
    const std::size_t min_index = std::max(head_, sorted_.size() - std::min(sorted_.size(), kMaxShift));
    if (min_index > head_ && key < sorted_[min_index - 1]) {
        heap_.push_back(key);
        std::push_heap(heap_.begin(), heap_.end(), later);
        return;
    }
    sorted_.push_back(key);
    std::size_t index = sorted_.size() - 1;
    for (; index > min_index && key < sorted_[index - 1]; --index)
        sorted_[index] = sorted_[index - 1];
    sorted_[index] = key;
}

[[gnu::noinline]] void DueQueue::pop_earlier_of_both() {
    if (head_ < sorted_.size() && sorted_[head_] < heap_.front()) return pop_sorted();
    std::pop_heap(heap_.begin(), heap_.end(), later);
    heap_.pop_back();
}

[[gnu::noinline]] void DueQueue::compact() {
    if (head_ * 2 < sorted_.size()) return;
    sorted_.erase(sorted_.begin(), sorted_.begin() + static_cast<std::ptrdiff_t>(head_));
    head_ = 0;
}

} // namespace sim::inline abi
