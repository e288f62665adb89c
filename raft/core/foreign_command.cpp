#include "raft/core/foreign_command.h"

#include <algorithm>
#include <array>
#include <cstdint>

namespace raft::inline abi {
namespace {

// The last byte of a truncated text. It is unambiguous because stored texts contain no control characters.
constexpr unsigned char kTruncated = 1;

bool is_continuation_byte(char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80;
}

Command pack_command(std::string_view text, bool is_truncated) {
    std::array<unsigned char, kMaxForeignCommandBytes> bytes{};
    std::size_t length = text.size();
    if (is_truncated) {
        length = std::min(length, kMaxForeignCommandBytes - 1);
        while (length > 0 && length < text.size() && is_continuation_byte(text[length]))
            --length;
        bytes.back() = kTruncated;
    }
    for (std::size_t i = 0; i < length; ++i) {
        const auto byte = static_cast<unsigned char>(text[i]);
        bytes.at(i) = byte < ' ' || byte == 0x7F ? ' ' : byte;
    }
    std::uint64_t number = 0;
    for (const unsigned char byte : bytes)
        number = number << 8U | byte;
    return {Op::Other, static_cast<std::int64_t>(number)};
}

} // namespace

Command make_foreign_command(std::string_view text) {
    return pack_command(text, text.size() > kMaxForeignCommandBytes);
}

Command make_truncated_command(std::string_view beginning) {
    return pack_command(beginning, /*is_truncated=*/true);
}

std::string foreign_command_text(const Command& command) {
    std::string text;
    auto number = static_cast<std::uint64_t>(command.number);
    bool truncated = false;
    for (std::size_t i = 0; i < kMaxForeignCommandBytes; ++i, number <<= 8U) {
        const auto byte = static_cast<unsigned char>(number >> 56U);
        if (byte == kTruncated) truncated = true;
        if (byte > kTruncated) text += static_cast<char>(byte);
    }
    if (text.empty()) return "?";
    return truncated ? text + "…" : text;
}

// FNV-1a (Fowler, Noll and Vo).
RequestNumber foreign_command_hash(std::string_view text) {
    if (text.size() <= kMaxForeignCommandBytes) return 0;
    RequestNumber hash = 0x811C9DC5U;
    for (const char byte : text)
        hash = (hash ^ static_cast<unsigned char>(byte)) * 0x01000193U;
    return std::max<RequestNumber>(hash, 1);
}

} // namespace raft::inline abi
