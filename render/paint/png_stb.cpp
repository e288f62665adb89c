// Encodes PNG files for the browser and for Windows, where libpng is not available. stb's writer is a single header,
// but its files are a little larger.
#include <cassert>
#include <cstddef>

#include "render/paint/png.h"

#define STB_IMAGE_WRITE_IMPLEMENTATION
#define STBI_WRITE_NO_STDIO
#include <stb/stb_image_write.h>

namespace render {

std::variant<PngFile, std::string> encode_png(const Image& image) {
    assert(image.width > 0 && image.height > 0);
    PngFile file;
    const auto write = [](void* context, void* data, int size) {
        static_cast<PngFile*>(context)->bytes.append(static_cast<const char*>(data), static_cast<std::size_t>(size));
    };
    if (stbi_write_png_to_func(write, &file, image.width, image.height, 4, image.pixels.data(), image.width * 4) == 0) {
        return "out of memory";
    }
    return file;
}

} // namespace render
