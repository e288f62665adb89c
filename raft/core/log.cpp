#include "raft/core/log.h"

#include <algorithm>

namespace raft::inline abi {
namespace {

bool same_entries(const EntryRange& a, const EntryRange& b) {
    return std::equal(a.begin(), a.end(), b.begin());
}

} // namespace

LogChunk::LogChunk(const LogChunkRef& previous) : previous_(previous) {
    LogChunk* const parent = previous_.get();
    if (parent == nullptr) {
        jump_ = this;
        return;
    }
    number_ = parent->number_ + 1;
    has_configuration_ = parent->has_configuration_;
    has_uniform_prefix_ = parent->has_uniform_prefix_;
    // Two consecutive jumps of equal length are merged into one.
    const LogChunk* const jump_target = parent->jump_;
    const bool equal_jumps =
        parent->number_ - jump_target->number_ == jump_target->number_ - jump_target->jump_->number_;
    jump_ = equal_jumps ? jump_target->jump_ : parent;
}

// Iterative, because recursion could overflow the stack for a long log.
void LogChunk::destroy(LogChunk* chunk) {
    while (chunk != nullptr) {
        LogChunkRef previous = std::move(chunk->previous_);
        if (previous.get() != nullptr && previous->next_ == chunk) previous->next_ = nullptr;
        delete chunk;
        const bool last_owner = previous.get() != nullptr && previous->ref_count_ == 1;
        chunk = last_owner ? std::exchange(previous.chunk_, nullptr) : nullptr;
    }
}

const LogChunk* LogChunk::last_common(const LogChunk* a, const LogChunk* b) {
    if (a == nullptr || b == nullptr) return nullptr;
    if (a->number_ > b->number_) a = a->ancestor(b->number_);
    if (b->number_ > a->number_) b = b->ancestor(a->number_);
    // Both chunks have the same number, and so do their jump targets. Chains with different first chunks share nothing.
    while (a != b) {
        if (a->is_first() || b->is_first()) return nullptr;
        const bool can_jump = a->jump_ != b->jump_;
        a = can_jump ? a->jump_ : a->previous();
        b = can_jump ? b->jump_ : b->previous();
    }
    return a;
}

bool operator==(const LogSlice& a, const LogSlice& b) {
    if (a.size_ != b.size_) return false;
    if (a.last_.get() == b.last_.get() && a.first_ == b.first_) return true;
    return same_entries(a.entries(), b.entries());
}

bool operator==(const Log& a, const Log& b) {
    if (a.size_ != b.size_) return false;
    const Index shared = shared_until(a, b);
    return same_entries(a.entries().without_first(shared), b.entries().without_first(shared));
}

Index shared_until(const Log& a, const Log& b) {
    const Index shorter = std::min(a.size_, b.size_);
    if (a.last_.get() == b.last_.get()) return shorter;
    const LogChunk* common = LogChunk::last_common(a.last_.get(), b.last_.get());
    if (common != nullptr) return std::min<Index>(shorter, (common->number() + 1) * LogChunk::kEntries);
    const Index uniform_length = std::min(a.uniform_prefix_length(), b.uniform_prefix_length());
    return uniform_length > 0 && a.at(1) == b.at(1) ? uniform_length : 0;
}

Index first_difference(const Log& a, const Log& b) {
    const Index shorter = std::min(a.last_index(), b.last_index());
    const Index shared = shared_until(a, b);
    if (shared == shorter) return shorter + 1;
    const EntryRange entries_a = a.entries().first(shorter).without_first(shared);
    const EntryRange entries_b = b.entries().first(shorter).without_first(shared);
    Index index = shared + 1;
    for (auto x = entries_a.begin(), y = entries_b.begin(); x != entries_a.end() && *x == *y; ++x, ++y)
        ++index;
    return index;
}

Log::Log(const Entry& entry, std::size_t count) {
    const std::size_t chunks = count / LogChunk::kEntries;
    if (chunks > 1) {
        last_ = LogChunkRef(new LogChunk(LogChunkRef()));
        last_->number_ = chunks - 1;
        last_->has_uniform_prefix_ = true;
        last_->entries_.fill(entry);
        last_->used_ = LogChunk::kEntries;
        size_ = chunks * LogChunk::kEntries;
    }
    while (size_ < count)
        append(entry);
}

// Makes this a log of `size` entries that ends in `chunk`, which holds the last entry or represents the chunk that
// does.
void Log::end_at(std::size_t size, const LogChunkRef& chunk) {
    if (chunk->number() != LogChunk::number_of(size)) {
        *this = Log(Entry(chunk->at(size)), size);
        return;
    }
    last_ = chunk;
    size_ = size;
}

LogSlice Log::slice(Index first, Index last) const {
    assert(first >= 1 && first <= last + 1 && last <= size_);
    if (first > last) return {};
    return {LogChunkRef(last_->ancestor(LogChunk::number_of(last))), first, static_cast<std::size_t>(last + 1 - first)};
}

Index Log::last_configuration_index(Index after, Index until) const {
    if (until <= after || !may_have_configuration()) return 0;
    const LogChunk* chunk = last_->ancestor(LogChunk::number_of(until));
    for (Index index = until; index > after && chunk->has_configuration_; --index) {
        if (chunk->at(index).command.op == Op::Members) return index;
        if (LogChunk::offset_of(index) == 0) chunk = chunk->previous();
        if (chunk == nullptr) break;
    }
    return 0;
}

void Log::append(const Entry& entry) {
    const std::size_t offset = LogChunk::offset_of(size_ + 1);
    if (offset == 0) {
        begin_chunk(entry);
    } else if (offset == last_->used_) {
        last_->add(entry);
    } else if (last_->entries_[offset] != entry) {
        // Another log that shares this chunk has written a different entry after our last one, so we need our own copy.
        // (If it is the same entry, as in a replayed run, we keep sharing the chunk.)
        fork_last_chunk();
        last_->add(entry);
    }
    ++size_;
}

void Log::append_slice(const LogSlice& slice, std::size_t skip) {
    assert(skip <= slice.size_);
    if (skip == slice.size_) return;
    if (continues_in(slice, skip)) {
        end_at(slice.first_ + slice.size_ - 1, slice.last_);
        return;
    }
    for (const Entry& entry : slice.entries().without_first(skip))
        append(entry);
}

void Log::remove_from(Index first) {
    assert(first >= 1 && first <= size_);
    if (first == 1) {
        *this = Log();
    } else {
        end_at(first - 1, LogChunkRef(last_->ancestor(LogChunk::number_of(first - 1))));
    }
}

void Log::share_with(const Log& other) {
    const Index common_length = first_difference(*this, other) - 1;
    if (common_length == shared_until(*this, other)) return;
    Log joined;
    joined.append_slice(other.slice(1, common_length));
    for (const Entry& entry : entries().without_first(common_length))
        joined.append(entry);
    *this = std::move(joined);
}

void Log::begin_chunk(const Entry& first) {
    LogChunk* const existing = size_ == 0 ? nullptr : last_->next_;
    if (existing != nullptr && existing->entries_[0] == first) {
        last_ = LogChunkRef(existing);
        return;
    }
    LogChunkRef next(new LogChunk(last_));
    if (size_ != 0) last_->next_ = next.get();
    last_ = std::move(next);
    last_->add(first);
}

void Log::fork_last_chunk() {
    LogChunkRef copy(new LogChunk(last_->previous_));
    copy->used_ = static_cast<std::uint32_t>(LogChunk::offset_of(size_) + 1);
    std::copy_n(last_->entries_.begin(), copy->used_, copy->entries_.begin());
    copy->has_configuration_ = last_->has_configuration_;
    if (copy->previous() != nullptr) copy->previous()->next_ = copy.get();
    last_ = std::move(copy);
}

// Returns whether the slice's log starts with this entire log and the slice continues right after it. If their chunks
// have the same predecessor, only the last chunk has to be compared.
bool Log::continues_in(const LogSlice& slice, std::size_t skip) const {
    if (slice.first_ + skip != size_ + 1) return false;
    if (size_ == 0) return true;
    const LogChunk* const slice_chunk = slice.last_->ancestor(last_->number());
    if (slice_chunk == last_.get()) return true;
    const auto used = static_cast<std::ptrdiff_t>(LogChunk::offset_of(size_) + 1);
    return slice_chunk->previous() == last_->previous() &&
           std::equal(last_->entries_.begin(), last_->entries_.begin() + used, slice_chunk->entries_.begin());
}

void LogMemory::add(const LogChunk* chunk) {
    while (chunk != nullptr && counted_.insert(chunk).second)
        chunk = chunk->previous();
}

} // namespace raft::inline abi
