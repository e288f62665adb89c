#include "raft/sim/backlog.h"

#include <iterator>
#include <utility>

namespace sim::inline abi {

void Backlog::share() {
    constexpr auto kSize = static_cast<std::ptrdiff_t>(kBlockSize);
    auto next = newest_.begin();
    for (; newest_.end() - next >= kSize; next += kSize) {
        shared_.push_back(std::make_shared<const std::vector<Entry>>(std::make_move_iterator(next),
                                                                     std::make_move_iterator(next + kSize)));
    }
    newest_.erase(newest_.begin(), next);
}

Backlog::Block Backlog::take_oldest() {
    if (shared_.empty()) return std::make_shared<const std::vector<Entry>>(std::exchange(newest_, {}));
    Block oldest = std::move(shared_.front());
    shared_.erase(shared_.begin());
    return oldest;
}

} // namespace sim::inline abi
