// Unpacks the run in a share link. In the browser, the page's script has already done this before it passes on the
// link.
#include "app/system/base64_zlib.h"

#include "app/platform/web/script.h"

namespace app {

std::optional<std::string> unpack(std::string_view encoded, std::size_t max_size) {
    auto text = script::unpacked(std::string(encoded));
    if (text && text->size() > max_size) return std::nullopt;
    return text;
}

} // namespace app
