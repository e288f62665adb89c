// Renders scenes to pixels in the current OpenGL context.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "app/system/media_writer.h"
#include "render/paint/png.h"
#include "render/scene/scene.h"

namespace app {

// Paints pictures of one size, one after the other. The window's ImGui context is not changed.
class PixelPainter {
  public:
    // `background` fills what the scenes do not cover. On failure, returns an error message fragment that says what is
    // missing.
    static std::variant<std::unique_ptr<PixelPainter>, std::string> create(int width, int height,
                                                                           render::Color background);
    PixelPainter(const PixelPainter&) = delete;
    PixelPainter& operator=(const PixelPainter&) = delete;
    ~PixelPainter();

    void paint(std::span<const render::Scene> scenes);

    // Reads the picture that was painted last: four bytes per pixel, rows from bottom to top.
    void read(std::vector<std::uint8_t>& pixels) const;
    // Returns the picture that was painted last as an opaque image, with rows from top to bottom.
    render::Image image() const;

  private:
    PixelPainter(int width, int height, render::Color background);

    struct Resources;
    std::unique_ptr<Resources> resources_;
    int width_;
    int height_;
    render::Color background_;
};

// Paints a single picture and encodes it as PNG. Can serve as a PngPainter as long as the OpenGL context is current.
std::variant<PictureBytes, std::string> paint_picture(std::span<const render::Scene> scenes, int width, int height,
                                                      render::Color background);

// Reads the framebuffer that is bound for reading.
render::Image read_pixels(int width, int height);

std::variant<PictureBytes, std::string> as_png(const render::Image& image);

} // namespace app
