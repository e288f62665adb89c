#include "app/system/base64_zlib.h"

#include <zlib.h>

#include <algorithm>
#include <array>

#include "raft/file/text/base64.h"

namespace app {

std::optional<std::string> unpack(std::string_view encoded, std::size_t max_size) {
    auto bytes = file::decode_base64url(encoded);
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
