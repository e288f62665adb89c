#include "app/platform/pixels.h"

#include <imgui.h>

#include <algorithm>
#include <cstddef>

#include "app/framework/ui/style.h"
#include "app/platform/framebuffer.h"
#include "app/platform/renderer.h"

namespace app {
namespace {

// A separate ImGui context, so that the window's own frame is not disturbed.
class SeparateImGui {
  public:
    SeparateImGui(int width, int height) : context_(create_context()) {
        const ScopedContext current(context_);
        ImGuiIO& io = ImGui::GetIO();
        io.IniFilename = nullptr;
        io.DisplaySize = {static_cast<float>(width), static_cast<float>(height)};
        io.DeltaTime = 1.0F / 60;
        renderer_ = std::make_unique<Renderer>(preferred_redraw());
        if (ready()) fonts_ = load_fonts();
    }
    SeparateImGui(const SeparateImGui&) = delete;
    SeparateImGui& operator=(const SeparateImGui&) = delete;
    ~SeparateImGui() {
        const ScopedContext current(context_);
        renderer_.reset();
        ImGui::DestroyContext(context_);
    }
    bool ready() const { return renderer_->is_ready(); }

    void paint(std::span<const render::Scene> scenes, render::Color background) {
        const ScopedContext current(context_);
        renderer_->begin_frame();
        ImGui::NewFrame();
        for (const render::Scene& scene : scenes)
            render::paint(scene, *ImGui::GetBackgroundDrawList(), fonts_);
        ImGui::Render();
        renderer_->draw(*ImGui::GetDrawData(), background);
    }

  private:
    // Makes a context current for its lifetime.
    class ScopedContext {
      public:
        explicit ScopedContext(ImGuiContext* context) : previous_(ImGui::GetCurrentContext()) {
            ImGui::SetCurrentContext(context);
        }
        ScopedContext(const ScopedContext&) = delete;
        ScopedContext& operator=(const ScopedContext&) = delete;
        ~ScopedContext() { ImGui::SetCurrentContext(previous_); }

      private:
        ImGuiContext* previous_;
    };

    // Dear ImGui leaves a new context current if there was none. This one may be current only within a ScopedContext,
    // or the destructor would restore it after destroying it.
    static ImGuiContext* create_context() {
        const ScopedContext none(nullptr);
        return ImGui::CreateContext();
    }

    ImGuiContext* context_;
    render::PaintFonts fonts_;
    std::unique_ptr<Renderer> renderer_;
};

// OpenGL returns the lowest row first.
void flip_and_make_opaque(render::Image& image) {
    const std::ptrdiff_t row_bytes = static_cast<std::ptrdiff_t>(image.width) * 4;
    for (int y = 0; y < image.height / 2; ++y) {
        const auto upper_row = image.pixels.begin() + row_bytes * y;
        std::swap_ranges(upper_row, upper_row + row_bytes, image.pixels.begin() + row_bytes * (image.height - 1 - y));
    }
    // Colours are blended already, so the picture is opaque.
    for (std::size_t alpha = 3; alpha < image.pixels.size(); alpha += 4)
        image.pixels[alpha] = 255;
}

void read_framebuffer(int width, int height, std::vector<std::uint8_t>& pixels) {
    pixels.resize(static_cast<std::size_t>(width) * 4 * static_cast<std::size_t>(height));
    glPixelStorei(GL_PACK_ALIGNMENT, 1);
    glReadPixels(0, 0, width, height, GL_RGBA, GL_UNSIGNED_BYTE, pixels.data());
}

} // namespace

struct PixelPainter::Resources {
    Framebuffer framebuffer;
    SeparateImGui imgui;
};

PixelPainter::PixelPainter(int width, int height, render::Color background)
    : resources_(new Resources{.framebuffer = Framebuffer(width, height), .imgui = SeparateImGui(width, height)}),
      width_(width),
      height_(height),
      background_(background) {}

PixelPainter::~PixelPainter() = default;

std::variant<std::unique_ptr<PixelPainter>, std::string> PixelPainter::create(int width, int height,
                                                                              render::Color background) {
    GLint max_size = 0;
    glGetIntegerv(GL_MAX_RENDERBUFFER_SIZE, &max_size);
    if (width > max_size || height > max_size) {
        return "too large for OpenGL here, expected at most " + std::to_string(max_size) + " pixels a side";
    }
    std::unique_ptr<PixelPainter> painter(new PixelPainter(width, height, background));
    if (!painter->resources_->framebuffer.is_complete())
        return "OpenGL gives no picture of this size, expected a smaller one";
    if (!painter->resources_->imgui.ready()) return "OpenGL does not start, expected a working driver";
    return painter;
}

void PixelPainter::paint(std::span<const render::Scene> scenes) {
    const Framebuffer::ScopedBinding binding(resources_->framebuffer);
    resources_->imgui.paint(scenes, background_);
}

void PixelPainter::read(std::vector<std::uint8_t>& pixels) const {
    const Framebuffer::ScopedBinding binding(resources_->framebuffer);
    read_framebuffer(width_, height_, pixels);
}

render::Image PixelPainter::image() const {
    render::Image image{width_, height_, {}};
    read(image.pixels);
    flip_and_make_opaque(image);
    return image;
}

render::Image read_pixels(int width, int height) {
    render::Image image{width, height, {}};
    read_framebuffer(width, height, image.pixels);
    flip_and_make_opaque(image);
    return image;
}

std::variant<PictureBytes, std::string> paint_picture(std::span<const render::Scene> scenes, int width, int height,
                                                      render::Color background) {
    auto started = PixelPainter::create(width, height, background);
    if (auto* error = std::get_if<std::string>(&started)) return std::move(*error);
    PixelPainter& painter = *std::get<std::unique_ptr<PixelPainter>>(started);
    painter.paint(scenes);
    return as_png(painter.image());
}

std::variant<PictureBytes, std::string> as_png(const render::Image& image) {
    auto file = render::encode_png(image);
    if (const auto* error = std::get_if<std::string>(&file)) return *error;
    return PictureBytes{std::get<render::PngFile>(std::move(file)).bytes};
}

} // namespace app
