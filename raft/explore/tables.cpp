#include "raft/explore/tables.h"

#include <cstring>
#include <utility>

namespace explore::inline abi {
namespace {

// A record is the parent's position, the length of the state in bytes, and the state as varints.
constexpr std::size_t kHeaderBytes = sizeof(StateSet::Position) + sizeof(std::uint16_t);
constexpr unsigned kBlockBits = 16;
constexpr std::size_t kBlockBytes = std::size_t{1} << kBlockBits;

std::span<const std::uint8_t> state_in(const std::uint8_t* record) {
    std::uint16_t length = 0;
    std::memcpy(&length, record + sizeof(StateSet::Position), sizeof(length));
    return {record + kHeaderBytes, length};
}

} // namespace

void Memo::grow() {
    for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(2 * slots_.size()))) {
        if (slot.value != kEmpty) slot_of(slot.key) = slot;
    }
}

bool StateSet::insert(std::span<const std::uint32_t> words, Position parent) {
    if (encoded_.size() < 5 * words.size()) encoded_.resize(5 * words.size());
    std::uint8_t* end = encoded_.data();
    std::uint64_t hash = 0;
    for (std::uint32_t word : words) {
        hash = (hash + word + 1) * 0x9E3779B97F4A7C15;
        for (; word >= 0x80; word >>= 7U)
            *end++ = static_cast<std::uint8_t>(word | 0x80U);
        *end++ = static_cast<std::uint8_t>(word);
    }
    const std::span<const std::uint8_t> bytes(encoded_.data(), end);
    const std::uint64_t tag = scramble(hash) >> 32U;
    const std::size_t mask = slots_.size() - 1;
    auto i = static_cast<std::size_t>(tag) & mask;
    for (; slots_[i] != 0; i = (i + 1) & mask) {
        if (slots_[i] >> 32U != tag) continue;
        const auto other = state_in(record_at(static_cast<Position>(slots_[i]) - 1));
        if (other.size() == bytes.size() && std::memcmp(other.data(), bytes.data(), bytes.size()) == 0) return false;
    }
    newest_ = append(bytes, parent);
    slots_[i] = tag << 32U | (newest_ + 1);
    if (5 * ++size_ > 4 * slots_.size()) grow();
    return true;
}

StateSet::Position StateSet::append(std::span<const std::uint8_t> bytes, Position parent) {
    const std::size_t size = kHeaderBytes + bytes.size();
    if (blocks_.empty() || blocks_.back().size() + size > kBlockBytes) blocks_.emplace_back().reserve(kBlockBytes);
    std::vector<std::uint8_t>& block = blocks_.back();
    const std::size_t offset = block.size();
    block.resize(offset + size);
    const auto length = static_cast<std::uint16_t>(bytes.size());
    std::memcpy(&block[offset], &parent, sizeof(parent));
    std::memcpy(&block[offset + sizeof(parent)], &length, sizeof(length));
    std::memcpy(&block[offset + kHeaderBytes], bytes.data(), bytes.size());
    return static_cast<Position>((blocks_.size() - 1) << kBlockBits | offset);
}

void StateSet::grow() {
    const std::vector<std::uint64_t> old = std::exchange(slots_, std::vector<std::uint64_t>(2 * slots_.size()));
    const std::size_t mask = slots_.size() - 1;
    for (const std::uint64_t slot : old) {
        if (slot == 0) continue;
        auto i = static_cast<std::size_t>(slot >> 32U) & mask;
        while (slots_[i] != 0)
            i = (i + 1) & mask;
        slots_[i] = slot;
    }
}

const std::uint8_t* StateSet::record_at(Position position) const {
    return &blocks_[position >> kBlockBits][position % kBlockBytes];
}

void StateSet::read(Position position, Words& words) const {
    words.clear();
    std::uint32_t word = 0;
    unsigned shift = 0;
    for (const std::uint8_t byte : state_in(record_at(position))) {
        word |= (byte & 0x7FU) << shift;
        shift += 7;
        if (byte >= 0x80) continue;
        words.push_back(std::exchange(word, 0));
        shift = 0;
    }
}

StateSet::Position StateSet::parent_of(Position position) const {
    Position parent = 0;
    std::memcpy(&parent, record_at(position), sizeof(parent));
    return parent;
}

StateSet::Position StateSet::after(Position position) const {
    const std::size_t block = position >> kBlockBits;
    const std::size_t end = position % kBlockBytes + kHeaderBytes + state_in(record_at(position)).size();
    return static_cast<Position>(end < blocks_[block].size() ? block << kBlockBits | end : (block + 1) << kBlockBits);
}

std::size_t StateSet::bytes() const {
    const bool grows_soon = 4 * size_ > 3 * slots_.size();
    return blocks_.size() * kBlockBytes + slots_.size() * sizeof(std::uint64_t) * (grows_soon ? 3 : 1);
}

} // namespace explore::inline abi
