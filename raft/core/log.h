// The replicated log, and the shared chunks in which it is stored.
#pragma once

#include <algorithm>
#include <array>
#include <cassert>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <set>
#include <utility>

#include "raft/core/types.h"

namespace raft::inline abi {

// --- Chunks ---

class LogChunk;

// A reference-counted pointer to a chunk. May be null. The count is not atomic: copies that share a chunk must stay on
// one thread.
class LogChunkRef {
  public:
    LogChunkRef() = default;
    explicit LogChunkRef(LogChunk* chunk);
    LogChunkRef(const LogChunkRef& other) : LogChunkRef(other.chunk_) {}
    LogChunkRef(LogChunkRef&& other) noexcept : chunk_(std::exchange(other.chunk_, nullptr)) {}
    LogChunkRef& operator=(const LogChunkRef& other) {
        if (chunk_ != other.chunk_) *this = LogChunkRef(other);
        return *this;
    }
    LogChunkRef& operator=(LogChunkRef&& other) noexcept {
        std::swap(chunk_, other.chunk_);
        return *this;
    }
    ~LogChunkRef();

    LogChunk* get() const { return chunk_; }
    LogChunk* operator->() const { return chunk_; }
    LogChunk& operator*() const { return *chunk_; }

  private:
    friend class LogChunk;

    LogChunk* chunk_ = nullptr;
};

// Logs are stored in chunks of entries, each linked to the previous chunk. Logs with a common prefix share its chunks,
// and an entry never changes while a log contains it. A log therefore needs only one pointer, and two logs that diverge
// share all chunks before the one in which they differ.
//
// Chunk n holds the entries from n · kEntries + 1 on. All chunks of a log but the last are full. Only Log writes to a
// chunk, and only after the entries that are in use.
//
// A log may begin with millions of equal entries, if it is a compacted log from an imported trace. Its first chunk then
// has a number above 0 and represents all chunks up to that number.
class LogChunk {
  public:
    static constexpr std::size_t kEntries = 64;

    static constexpr std::size_t number_of(Index index) { return (index - 1) / kEntries; }
    static constexpr std::size_t offset_of(Index index) { return (index - 1) % kEntries; }

    std::size_t number() const { return number_; }
    const Entry& at(Index index) const { return entries_[offset_of(index)]; }
    LogChunk* previous() const { return previous_.get(); }
    bool is_first() const { return jump_ == this; }

    // Returns chunk `number` among this chunk and its predecessors, or the first chunk if that represents it. Takes
    // O(log n) steps.
    const LogChunk* ancestor(std::size_t number) const;
    LogChunk* ancestor(std::size_t number) { return const_cast<LogChunk*>(std::as_const(*this).ancestor(number)); }

    // Returns the last chunk that both chains contain, or nullptr if there is none.
    static const LogChunk* last_common(const LogChunk* a, const LogChunk* b);

    LogChunk(const LogChunk&) = delete;
    LogChunk& operator=(const LogChunk&) = delete;

  private:
    friend class Log;
    friend class LogChunkRef;

    explicit LogChunk(const LogChunkRef& previous);
    ~LogChunk() = default;

    void add(const Entry& entry) {
        entries_[used_++] = entry;
        has_configuration_ |= entry.command.op == Op::Members;
    }

    static void destroy(LogChunk* chunk);

    LogChunkRef previous_;
    // A skip pointer to an earlier chunk. Following it whenever it does not overshoot, and `previous_` otherwise,
    // reaches any chunk in about 2 log2(n) steps (Myers, "An applicative random-access stack", 1983).
    const LogChunk* jump_ = nullptr;
    // The chunk most recently appended to this one, while it exists. A replayed run finds its own entries there.
    LogChunk* next_ = nullptr;
    std::size_t number_ = 0;
    std::uint32_t ref_count_ = 0;
    std::uint32_t used_ = 0;
    bool has_configuration_ = false;  // this chunk or an earlier one has a configuration entry
    bool has_uniform_prefix_ = false; // the first chunk of its chain represents several
    std::array<Entry, kEntries> entries_;
};

inline LogChunkRef::LogChunkRef(LogChunk* chunk) : chunk_(chunk) {
    if (chunk_ != nullptr) ++chunk_->ref_count_;
}

inline LogChunkRef::~LogChunkRef() {
    if (chunk_ != nullptr && --chunk_->ref_count_ == 0) LogChunk::destroy(chunk_);
}

inline const LogChunk* LogChunk::ancestor(std::size_t number) const {
    const LogChunk* chunk = this;
    while (chunk->number_ != number && !chunk->is_first())
        chunk = chunk->jump_->number_ >= number ? chunk->jump_ : chunk->previous();
    return chunk;
}

// --- Ranges, slices and logs ---

// A non-owning range of consecutive log entries.
class EntryRange {
  public:
    class Iterator {
      public:
        using iterator_category = std::forward_iterator_tag;
        using iterator_concept = std::forward_iterator_tag;
        using value_type = Entry;
        using difference_type = std::ptrdiff_t;
        using pointer = const Entry*;
        using reference = const Entry&;

        Iterator() = default;
        const Entry& operator*() const { return chunk_->at(index_); }
        const Entry* operator->() const { return &chunk_->at(index_); }
        Iterator& operator++() {
            ++index_;
            if (LogChunk::offset_of(index_) == 0 && chunk_ != last_)
                chunk_ = last_->ancestor(LogChunk::number_of(index_));
            return *this;
        }
        Iterator operator++(int) {
            Iterator before = *this;
            ++*this;
            return before;
        }
        friend bool operator==(const Iterator& a, const Iterator& b) { return a.index_ == b.index_; }

      private:
        friend class EntryRange;
        Iterator(const LogChunk* last, const LogChunk* chunk, Index index)
            : last_(last), chunk_(chunk), index_(index) {}

        const LogChunk* last_ = nullptr;
        const LogChunk* chunk_ = nullptr;
        Index index_ = 0;
    };

    EntryRange() = default;

    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    Iterator begin() const { return {last_, size_ == 0 ? nullptr : chunk_of(first_), first_}; }
    Iterator end() const { return {last_, nullptr, first_ + size_}; }

    const Entry& operator[](std::size_t offset) const {
        assert(offset < size_);
        return chunk_of(first_ + offset)->at(first_ + offset);
    }

    // first() keeps only the first `count` entries; without_first() drops them.
    EntryRange first(std::size_t count) const {
        assert(count <= size_);
        return {last_, first_, count};
    }
    EntryRange without_first(std::size_t count) const {
        assert(count <= size_);
        return {last_, first_ + count, size_ - count};
    }

  private:
    friend class Log;
    friend class LogSlice;
    // `last` is the chunk that holds the last entry, or a later chunk.
    EntryRange(const LogChunk* last, Index first, std::size_t size) : last_(last), first_(first), size_(size) {}

    const LogChunk* chunk_of(Index index) const { return last_->ancestor(LogChunk::number_of(index)); }

    const LogChunk* last_ = nullptr;
    Index first_ = 1;
    std::size_t size_ = 0;
};

// Consecutive log entries, as carried by a message. The slice keeps them alive.
class LogSlice {
  public:
    LogSlice() = default;

    bool empty() const { return size_ == 0; }
    std::size_t size() const { return size_; }
    EntryRange entries() const { return {last_.get(), first_, size_}; }

    friend bool operator==(const LogSlice& a, const LogSlice& b);

  private:
    friend class Log;
    friend class LogMemory;
    LogSlice(LogChunkRef last, Index first, std::size_t size) : last_(std::move(last)), first_(first), size_(size) {}

    LogChunkRef last_; // the chunk with the last entry
    Index first_ = 1;
    std::size_t size_ = 0;
};

// The term and the index of a log's last entry. Of two logs, the one with the greater position is more up to date: the
// later term decides, and in the same term the length (§5.4.1).
struct LogPosition {
    Term term = 0;
    Index index = 0;

    friend bool operator==(const LogPosition&, const LogPosition&) = default;
    friend std::strong_ordering operator<=>(const LogPosition& a, const LogPosition& b) {
        return a.term != b.term ? a.term <=> b.term : a.index <=> b.index;
    }
};

// The replicated log. It has value semantics and is cheap to copy: copies share their entries in chunks (see LogChunk),
// and logs that diverge share their common prefix. Saving a node's state, writing it to disk or sending its newest
// entries therefore costs O(1) for a log of any length, and a conflict costs the copy of one chunk.
//
// Logs that share memory must stay on one thread.
class Log {
  public:
    Log() = default;
    // Creates a log of `count` equal entries in constant time and memory.
    Log(const Entry& entry, std::size_t count);
    // Returns the length of a prefix that is known to consist of equal entries, which callers may skip. It is 0 for
    // most logs.
    std::size_t uniform_prefix_length() const {
        if (size_ == 0 || !last_->has_uniform_prefix_) return 0;
        return std::min(size_, (last_->ancestor(0)->number() + 1) * LogChunk::kEntries);
    }

    Index last_index() const { return size_; }
    Term last_term() const { return term_at(last_index()); }
    LogPosition last_position() const { return {last_term(), last_index()}; }

    // The term of the entry at `index`, 0 for index 0. `index` is at most last_index().
    Term term_at(Index index) const { return index == 0 ? 0 : at(index).term; }

    // The entry at `index`, from 1 to last_index().
    const Entry& at(Index index) const {
        assert(index >= 1 && index <= size_);
        return last_->ancestor(LogChunk::number_of(index))->at(index);
    }

    // Returns the index of the last configuration entry in (after, until], or 0 if there is none.
    Index last_configuration_index(Index after, Index until) const;
    // Returns false only if the log certainly has no configuration entry.
    bool may_have_configuration() const { return size_ != 0 && last_->has_configuration_; }

    EntryRange entries() const { return {last_.get(), 1, size_}; }

    // The entries from `first` (from 1 to last_index() + 1) to the end, or to `last` (from first - 1 to last_index()).
    LogSlice slice_from(Index first) const { return slice(first, size_); }
    LogSlice slice(Index first, Index last) const;

    void append(const Entry& entry);

    // Appends the slice's entries except the first `skip`. If the slice's log equals this one up to that point, as Log
    // Matching guarantees, the two then share memory and nothing is copied.
    void append_slice(const LogSlice& slice, std::size_t skip = 0);

    // Removes the entry at `first` (from 1 to last_index()) and all that follow it.
    void remove_from(Index first);

    // Shares the other log's memory for the prefix that both have in common.
    void share_with(const Log& other);

    friend bool operator==(const Log& a, const Log& b);

    friend Index shared_until(const Log& a, const Log& b);
    friend bool shares_storage(const Log& a, const Log& b);

  private:
    friend class LogMemory;

    void end_at(std::size_t size, const LogChunkRef& chunk);
    void begin_chunk(const Entry& first);
    void fork_last_chunk();
    bool continues_in(const LogSlice& slice, std::size_t skip) const;

    LogChunkRef last_; // the chunk with the last entry; null for an empty log
    std::size_t size_ = 0;
};

// Returns the index up to which the logs share memory and are therefore equal. They may be equal beyond it. Takes a few
// steps for logs of any length.
Index shared_until(const Log& a, const Log& b);

// Returns whether the logs share all their memory, in constant time. Logs that do not may still be equal.
inline bool shares_storage(const Log& a, const Log& b) {
    return a.size_ == b.size_ && a.last_.get() == b.last_.get();
}

// Returns the first index at which the logs differ. If one is a prefix of the other, that is the index after its end.
// Compares only entries that are not shared.
Index first_difference(const Log& a, const Log& b);

// Measures the memory of several logs, counting shared chunks once.
class LogMemory {
  public:
    void add(const Log& log) { add(log.last_.get()); }
    void add(const LogSlice& slice) { add(slice.last_.get()); }

    std::size_t chunks() const { return counted_.size(); }
    std::size_t bytes() const { return chunks() * sizeof(LogChunk); }

  private:
    void add(const LogChunk* chunk);

    std::set<const LogChunk*> counted_;
};

} // namespace raft::inline abi
