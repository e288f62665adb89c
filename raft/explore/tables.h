// The hash tables of a search. Their hashes are fixed and nothing iterates over them, so a search gives the same
// result on every machine.
#pragma once

#include <cstdint>
#include <deque>
#include <span>
#include <vector>

namespace explore::inline abi {

// The finalizer of SplitMix64 (Steele, Lea and Flood, 2014).
constexpr std::uint64_t scramble(std::uint64_t x) {
    x = (x ^ x >> 30U) * 0xBF58476D1CE4E5B9;
    x = (x ^ x >> 27U) * 0x94D049BB133111EB;
    return x ^ x >> 31U;
}

template <class... Values>
constexpr std::uint64_t hash_of(Values... values) {
    std::uint64_t hash = 0;
    ((hash = scramble(hash + 0x9E3779B97F4A7C15 + static_cast<std::uint64_t>(values))), ...);
    return hash;
}

// Remembers the results of a function from 64-bit keys to ids.
class Memo {
  public:
    // `compute` must not use this memo.
    template <class Compute>
    std::uint32_t get(std::uint64_t key, Compute compute) {
        Slot& slot = slot_of(key);
        if (slot.value != kEmpty) return slot.value;
        const std::uint32_t value = compute();
        slot = {key, value};
        if (2 * ++count_ > slots_.size()) grow();
        return value;
    }

    std::size_t bytes() const { return slots_.size() * sizeof(Slot); }

  private:
    static constexpr std::uint32_t kEmpty = ~0U;
    struct Slot {
        std::uint64_t key = 0;
        std::uint32_t value = kEmpty;
    };

    Slot& slot_of(std::uint64_t key) {
        const std::size_t mask = slots_.size() - 1;
        auto i = static_cast<std::size_t>(key * 0x9E3779B97F4A7C15 >> 32U) & mask;
        while (slots_[i].value != kEmpty && slots_[i].key != key)
            i = (i + 1) & mask;
        return slots_[i];
    }
    void grow();

    std::vector<Slot> slots_ = std::vector<Slot>(64);
    std::size_t count_ = 0;
};

// Numbers distinct values from 0. References to the values stay valid.
template <class Value>
class Interner {
  public:
    // Equal values must have equal hashes.
    std::uint32_t add(Value value, std::uint64_t hash) {
        for (;; hash = scramble(hash + 1)) {
            const std::uint32_t id = ids_.get(hash, [&] { return size(); });
            if (id == size()) {
                pointers_.push_back(&values_.emplace_back(std::move(value)));
                return id;
            }
            if (*pointers_[id] == value) return id;
        }
    }

    const Value& operator[](std::uint32_t id) const { return *pointers_[id]; }
    std::uint32_t size() const { return static_cast<std::uint32_t>(pointers_.size()); }

  private:
    std::deque<Value> values_;
    std::vector<const Value*> pointers_; // faster to index than a deque
    Memo ids_;
};

// The states that a breadth-first search has seen, each a short list of numbers, in the order of their discovery.
class StateSet {
  public:
    using Position = std::uint32_t; // the first state is at 0
    using Words = std::vector<std::uint32_t>;

    // Returns whether the state is new. If so, it is at newest().
    bool insert(std::span<const std::uint32_t> words, Position parent);

    void read(Position position, Words& words) const;
    Position parent_of(Position position) const;
    Position newest() const { return newest_; }
    // Requires a state before newest().
    Position after(Position position) const;

    std::uint64_t size() const { return size_; }
    // Includes the space that the table needs while it grows.
    std::size_t bytes() const;

  private:
    const std::uint8_t* record_at(Position position) const;
    Position append(std::span<const std::uint8_t> bytes, Position parent);
    void grow();

    std::vector<std::vector<std::uint8_t>> blocks_;
    // The upper half of a slot is the state's hash, the lower half its position + 1. An empty slot is 0.
    std::vector<std::uint64_t> slots_ = std::vector<std::uint64_t>(256);
    std::vector<std::uint8_t> encoded_;
    Position newest_ = 0;
    std::uint64_t size_ = 0;
};

} // namespace explore::inline abi
