#include "raft/file/text/base64.h"

namespace file::inline abi {
namespace {

constexpr std::string_view kAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

} // namespace

std::string encode_base64url(std::string_view bytes) {
    std::string encoded;
    unsigned bits = 0;
    unsigned count = 0;
    for (const char c : bytes) {
        bits = (bits << 8U | static_cast<unsigned char>(c)) & 0xFFFFU;
        for (count += 8; count >= 6; count -= 6)
            encoded += kAlphabet[bits >> (count - 6) & 0x3FU];
    }
    if (count > 0) encoded += kAlphabet[bits << (6 - count) & 0x3FU];
    return encoded;
}

std::optional<std::string> decode_base64url(std::string_view encoded) {
    std::string bytes;
    bytes.reserve(encoded.size() * 3 / 4);
    unsigned bits = 0;
    unsigned count = 0;
    for (const char c : encoded) {
        const std::size_t value = kAlphabet.find(c);
        if (value == std::string_view::npos) return std::nullopt;
        bits = (bits << 6U | static_cast<unsigned>(value)) & 0xFFFFU;
        count += 6;
        if (count < 8) continue;
        count -= 8;
        bytes += static_cast<char>(bits >> count & 0xFFU);
    }
    return bytes;
}

} // namespace file::inline abi
