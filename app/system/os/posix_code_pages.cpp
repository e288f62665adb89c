// Implements from_code_page() of system.h for Linux and macOS. The web version uses the browser's tables instead, so
// that it need not download those of iconv.
#include <iconv.h>

#include "app/system/os/system.h"

namespace app::os {

std::optional<std::string> from_code_page(std::string bytes, int code_page) {
    // iconv does not know GB 18030 by its number.
    const std::string name = code_page == kGb18030 ? "GB18030" : "CP" + std::to_string(code_page);
    iconv_t converter = iconv_open("UTF-8", name.c_str());
    if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
    constexpr std::size_t kMaxUtf8BytesPerByte = 3;
    std::string text(kMaxUtf8BytesPerByte * bytes.size(), '\0');
    char* in = bytes.data();
    char* out = text.data();
    std::size_t in_left = bytes.size();
    std::size_t out_left = text.size();
    iconv(converter, &in, &in_left, &out, &out_left);
    iconv(converter, nullptr, nullptr, &out, &out_left); // Vietnamese and Hebrew hold a letter back for its accents
    iconv_close(converter);
    text.resize(text.size() - out_left);
    return in_left == 0 ? std::optional(std::move(text)) : std::nullopt;
}

} // namespace app::os
