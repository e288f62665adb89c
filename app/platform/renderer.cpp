#include "app/platform/renderer.h"

#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>
#include <string>
#include <string_view>

#include "app/platform/opengl.h"
#include "app/system/os/system.h"

namespace app {
namespace {

void set_clear_color(render::Color color) {
    const auto to_float = [](std::uint8_t value) { return static_cast<float>(value) / 255; };
    glClearColor(to_float(color.r), to_float(color.g), to_float(color.b), 1);
}

std::optional<Redraw> chosen_redraw() {
    std::string choice = os::environment_variable("RAFTARIUM_REDRAW");
    std::ranges::transform(choice, choice.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    if (choice == "all") return Redraw::All;
    if (choice == "changes") return Redraw::Changes;
    if (!choice.empty())
        os::write_standard_error("raftarium: RAFTARIUM_REDRAW is ignored, expected \"all\" or \"changes\"\n");
    return std::nullopt;
}

// A page must know this before the program has loaded. There, index.html detects it, and page.js sets the variable.
bool is_software_renderer() {
    constexpr std::array<std::string_view, 5> kNames{"llvmpipe", "softpipe", "SwiftShader",
                                                     "Microsoft Basic Render Driver", "Apple Software Renderer"};
    const auto* const name = reinterpret_cast<const char*>(glGetString(GL_RENDERER));
    const auto is_in_name = [name](std::string_view part) {
        return std::string_view(name).find(part) != std::string_view::npos;
    };
    return name != nullptr && std::ranges::any_of(kNames, is_in_name);
}

} // namespace

Redraw preferred_redraw() {
    static const std::optional<Redraw> kChosen = chosen_redraw(); // an error is reported only once
    if (kChosen) return *kChosen;
    return is_software_renderer() ? Redraw::Changes : Redraw::All;
}

Renderer::Renderer(Redraw redraw) : redraw_(redraw), is_ready_(ImGui_ImplOpenGL3_Init(shader_version())) {}

Renderer::~Renderer() {
    if (is_ready_) ImGui_ImplOpenGL3_Shutdown();
}

void Renderer::begin_frame() {
    ImGui_ImplOpenGL3_NewFrame();
}

void Renderer::skip_frame() {
    ImGui::EndFrame();
    upload_textures(); // the next frame needs the new glyphs
}

void Renderer::recreate_device_objects() {
    ImGui_ImplOpenGL3_DestroyDeviceObjects(); // the next frame creates them again
    invalidate();
}

void Renderer::upload_textures() {
    for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
        if (texture->Status == ImTextureStatus_OK) continue;
        damage_.note_upload(*texture);
        ImGui_ImplOpenGL3_UpdateTexture(texture);
    }
}

std::vector<render::PixelRect> Renderer::draw(ImDrawData& frame, render::Color background) {
    upload_textures();
    std::optional<render::DamageTracker::Damage> damage;
    if (redraw_ == Redraw::Changes)
        damage = damage_.compare_with_previous(frame, IM_COL32(background.r, background.g, background.b, 255));
    if (!damage) {
        draw_complete_frame(frame, background);
        return {render::viewport_of(frame)};
    }
    if (damage->rects.empty()) return {};
    set_clear_color(background);
    glEnable(GL_SCISSOR_TEST);
    for (const render::PixelRect& rect : damage->rects) {
        glScissor(rect.left, rect.bottom, rect.width(), rect.height());
        glClear(GL_COLOR_BUFFER_BIT);
    }
    glDisable(GL_SCISSOR_TEST);
    ImGui_ImplOpenGL3_RenderDrawData(damage->triangles);
    return {damage->rects.begin(), damage->rects.end()};
}

void draw_complete_frame(ImDrawData& frame, render::Color background) {
    set_clear_color(background);
    glClear(GL_COLOR_BUFFER_BIT);
    ImGui_ImplOpenGL3_RenderDrawData(&frame);
}

} // namespace app
