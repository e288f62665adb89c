// Reproducible randomness: stateless draws for worlds, and a generator for everything else.
#pragma once

#include <array>
#include <cassert>
#include <cstddef>
#include <cstdint>

#include "raft/core/types.h"
#include "raft/sim/time.h"

namespace sim::inline abi::detail {

struct WideProduct {
    std::uint64_t high;
    std::uint64_t low;
};

// Standard C++ has no 128-bit integer, so this multiplies the halves.
constexpr WideProduct multiply_wide(std::uint64_t a, std::uint64_t b) {
    constexpr std::uint64_t kLow = 0xFFFF'FFFF;
    const std::uint64_t by_low = (a >> 32U) * (b & kLow) + ((a & kLow) * (b & kLow) >> 32U);
    if (b <= kLow) return {by_low >> 32U, a * b}; // nearly every draw
    const std::uint64_t middle = (a & kLow) * (b >> 32U) + (by_low & kLow);
    return {(a >> 32U) * (b >> 32U) + (by_low >> 32U) + (middle >> 32U), a * b};
}

} // namespace sim::inline abi::detail

namespace sim::inline abi {

// --- Stateless draws ---

enum class DrawPurpose : std::uint8_t { ElectionTimeout, Latency, Loss, Duplicate, ClientTarget };

// The node, link or client that a draw belongs to.
class DrawSubject {
  public:
    static constexpr DrawSubject node(raft::NodeId node) { return DrawSubject(node); }
    // One direction of a link between two nodes.
    static constexpr DrawSubject link(raft::NodeId from, raft::NodeId to) {
        return DrawSubject(1U << 8U | static_cast<std::uint32_t>(from) << 4U | to);
    }
    static constexpr DrawSubject client(raft::ClientId client) { return DrawSubject(2U << 8U | client << 16U); }
    static constexpr DrawSubject request_of(raft::ClientId client, raft::NodeId to) {
        return DrawSubject(3U << 8U | client << 16U | to);
    }
    static constexpr DrawSubject reply_to(raft::ClientId client, raft::NodeId from) {
        return DrawSubject(4U << 8U | client << 16U | from);
    }

    constexpr std::uint32_t number() const { return number_; }

  private:
    explicit constexpr DrawSubject(std::uint32_t number) : number_(number) {}
    std::uint32_t number_;
};

// The finaliser of SplitMix64 (Steele, Lea and Flood, "Fast Splittable Pseudorandom Number Generators", 2014): every
// input bit changes about half of the output bits.
constexpr std::uint64_t mix_bits(std::uint64_t word) {
    word += 0x9E3779B97F4A7C15U;
    word = (word ^ (word >> 30U)) * 0xBF58476D1CE4E5B9U;
    word = (word ^ (word >> 27U)) * 0x94D049BB133111EBU;
    return word ^ (word >> 31U);
}

// The hash of the seed and the time, computed once for all draws at that time.
class DrawSeed {
  public:
    DrawSeed(std::uint64_t seed, Time at)
        : at_(at), bits_(mix_bits(seed ^ (static_cast<std::uint64_t>(at) * 0x9E3779B97F4A7C15U))) {}

    Time at() const { return at_; }
    std::uint64_t bits() const { return bits_; }

  private:
    Time at_;
    std::uint64_t bits_;
};

// Stateless randomness: every draw is a hash of the seed, its purpose, its subject, the time, and the number of earlier
// draws with the same purpose, subject and time. Two branches that differ by one input therefore agree in every draw
// that the input did not affect, and a run is identical on every machine and compiler.
class Draw {
  public:
    // `count` is the number of earlier draws with the same purpose, subject and time.
    Draw(const DrawSeed& draw_seed, DrawPurpose purpose, DrawSubject subject, std::uint32_t count)
        : bits_(mix_bits(draw_seed.bits() ^ (static_cast<std::uint64_t>(purpose) << 60U ^
                                             static_cast<std::uint64_t>(subject.number()) << 28U ^ count))) {}
    Draw(std::uint64_t seed, DrawPurpose purpose, DrawSubject subject, Time at, std::uint32_t count = 0)
        : Draw(DrawSeed(seed, at), purpose, subject, count) {}

    std::uint64_t bits() const { return bits_; }

    // Returns a uniformly distributed integer in [min, max]. The few values that would bias the result are hashed again
    // (Lemire, "Fast Random Integer Generation in an Interval", 2019).
    std::int64_t between(std::int64_t min, std::int64_t max) const {
        assert(min <= max);
        const std::uint64_t span = static_cast<std::uint64_t>(max) - static_cast<std::uint64_t>(min) + 1;
        if (span == 0) return static_cast<std::int64_t>(bits_); // the full 64-bit range
        std::uint64_t word = bits_;
        detail::WideProduct scaled = detail::multiply_wide(word, span);
        if (scaled.low < span) [[unlikely]] {
            const std::uint64_t threshold = (0 - span) % span;
            while (scaled.low < threshold) {
                word = mix_bits(word);
                scaled = detail::multiply_wide(word, span);
            }
        }
        return static_cast<std::int64_t>(static_cast<std::uint64_t>(min) + scaled.high);
    }

    // Returns true with a probability of `percent` percent.
    bool chance(int percent) const { return between(0, 99) < percent; }

  private:
    std::uint64_t bits_;
};

// Counts the draws for each of a few subjects at the time of the most recent draw.
template <std::size_t Subjects>
class DrawCounts {
  public:
    // Counts a draw and returns the number of earlier draws at `now`. `now` must not decrease between calls.
    std::uint32_t next(Time now, std::size_t subject) {
        assert(subject < Subjects && now >= at_);
        if (now != at_) {
            at_ = now;
            counts_ = {};
            counts_[subject] = 1;
            return 0;
        }
        return counts_[subject]++;
    }

    Time at() const { return at_; }
    const std::array<std::uint16_t, Subjects>& counts() const { return counts_; }

    friend bool operator==(const DrawCounts&, const DrawCounts&) = default;

  private:
    Time at_ = -1;
    std::array<std::uint16_t, Subjects> counts_{};
};

// --- The generator ---

// A random number generator that is identical on every machine and compiler, for random schedules and inputs. A world
// does not use it, as its draws are stateless (see Draw).
//
// The algorithm is SplitMix64 (see mix_bits): one word of state, good for simulation, and fast.
class Random {
  public:
    explicit Random(std::uint64_t seed = 1) : state_(seed) {}

    std::uint64_t next() {
        state_ += 0x9E3779B97F4A7C15U;
        std::uint64_t z = state_;
        z = (z ^ (z >> 30U)) * 0xBF58476D1CE4E5B9U;
        z = (z ^ (z >> 27U)) * 0x94D049BB133111EBU;
        return z ^ (z >> 31U);
    }

    // Returns an integer in [min, max]; the range must span less than 2^32. The bias from scaling instead of rejecting
    // is below one in 2^32 / span, too small to matter in a run.
    std::int64_t between(std::int64_t min, std::int64_t max) {
        assert(min <= max && max - min < (std::int64_t{1} << 32));
        const auto span = static_cast<std::uint64_t>(max - min) + 1;
        return min + static_cast<std::int64_t>(((next() >> 32U) * span) >> 32U);
    }

    // Returns true with a probability of `percent` percent. Consumes no random number if the result is certain.
    bool chance(int percent) { return percent > 0 && (percent >= 100 || between(0, 99) < percent); }

    friend bool operator==(const Random&, const Random&) = default;

  private:
    std::uint64_t state_;
};

} // namespace sim::inline abi
