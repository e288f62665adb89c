// Turns the frames of Dear ImGui into pixels, for the window, the page and films.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <vector>

#include "render/paint/damage.h"
#include "render/scene/scene.h"

namespace app {

enum class Redraw : std::uint8_t {
    All,     // for a graphics card
    Changes, // for a software renderer, which is too slow to fill every pixel in every frame
};

// Returns what the environment variable RAFTARIUM_REDRAW names, or else what suits the current OpenGL context.
Redraw preferred_redraw();

// Owns the OpenGL backend of an ImGui context. That context, and the OpenGL context, must be current in every call.
class Renderer {
  public:
    explicit Renderer(Redraw redraw);
    Renderer(const Renderer&) = delete;
    Renderer& operator=(const Renderer&) = delete;
    ~Renderer();

    // Returns false if the backend could not be started. Nothing else may be called then.
    bool is_ready() const { return is_ready_; }
    Redraw redraw() const { return redraw_; }

    // Call before ImGui::NewFrame.
    void begin_frame();
    // Call instead of ImGui::Render for a frame that is not drawn.
    void skip_frame();

    // Draws into the bound framebuffer, and returns the rectangles that may have changed, sorted by their bottom edge.
    // With Redraw::Changes, the framebuffer must still hold the previous frame. A window's back buffer does not.
    std::vector<render::PixelRect> draw(ImDrawData& frame, render::Color background);

    // Call when the framebuffer no longer holds the previous frame.
    void invalidate() { damage_.invalidate(); }
    // Call when a browser has restored a lost context.
    void recreate_device_objects();

  private:
    void upload_textures();

    Redraw redraw_;
    bool is_ready_;
    render::DamageTracker damage_;
};

// Clears the bound framebuffer and draws the whole frame. A Renderer must exist for the current ImGui context.
void draw_complete_frame(ImDrawData& frame, render::Color background);

} // namespace app
