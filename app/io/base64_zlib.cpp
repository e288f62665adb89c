#include "app/io/base64_zlib.h"

#include <zlib.h>

#include <algorithm>
#include <array>

namespace app {
namespace {

constexpr std::string_view kAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

std::optional<std::string> decode_base64(std::string_view encoded) {
    std::string bytes;
    bytes.reserve(encoded.size() * 3 / 4);
    unsigned bits = 0;
    int count = 0;
    for (const char c : encoded) {
        const std::size_t value = kAlphabet.find(c);
        if (value == std::string_view::npos) return std::nullopt;
        bits = (bits << 6U | static_cast<unsigned>(value)) & 0xFFFFU;
        count += 6;
        if (count < 8) continue;
        count -= 8;
        bytes += static_cast<char>(bits >> static_cast<unsigned>(count) & 0xFFU);
    }
    return bytes;
}

} // namespace

std::optional<std::string> unpack(std::string_view encoded, std::size_t max_size) {
    auto bytes = decode_base64(encoded);
    if (!bytes) return std::nullopt;
    z_stream stream{};
    if (inflateInit(&stream) != Z_OK) return std::nullopt;
    stream.next_in = reinterpret_cast<Bytef*>(bytes->data());
    stream.avail_in = static_cast<uInt>(bytes->size());
    std::string text;
    std::array<char, 1U << 15U> chunk{};
    int status = Z_OK;
    while (status == Z_OK && text.size() <= max_size) {
        stream.next_out = reinterpret_cast<Bytef*>(chunk.data());
        stream.avail_out = static_cast<uInt>(chunk.size());
        status = inflate(&stream, Z_NO_FLUSH);
        text.append(chunk.data(), chunk.size() - stream.avail_out);
    }
    inflateEnd(&stream);
    return status == Z_STREAM_END && text.size() <= max_size ? std::optional(std::move(text)) : std::nullopt;
}

} // namespace app
