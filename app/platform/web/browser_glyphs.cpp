#include "app/platform/web/browser_glyphs.h"

#include <emscripten.h>
#include <imgui_internal.h>

#include <cmath>

#pragma clang diagnostic ignored "-Wextra-semi" // the macro EM_JS ends with a semicolon of its own

// The macros contain JavaScript.
// clang-format off
// The width of a character in pixels. `size`: font size in pixels.
EM_JS(double, raftarium_glyph_width, (int code, double size), {
    const pen = Module.pen =
        Module.pen || document.createElement("canvas").getContext("2d", {willReadFrequently : true});
    pen.font = size + "px sans-serif";
    return pen.measureText(String.fromCodePoint(code)).width;
});
// Draws a character into `pixels`, one byte per pixel. `up`: distance of the baseline from the upper edge.
EM_JS(void, raftarium_draw_glyph, (int code, double size, unsigned char* pixels, int width, int height, double up), {
    const pen = Module.pen;
    pen.canvas.width = width;
    pen.canvas.height = height;
    pen.font = size + "px sans-serif";
    pen.fillText(String.fromCodePoint(code), 1, up);
    const drawn = pen.getImageData(0, 0, width, height).data;
    for (let i = 0; i < width * height; ++i)
        HEAPU8[pixels + i] = drawn[4 * i + 3];
});
// clang-format on

namespace app {
namespace {

// Height of a line above and below the baseline, in em, with space for accents and descenders.
constexpr float kAscent = 1.1F;
constexpr float kDescent = 0.4F;
constexpr ImWchar kFirstFallback = 0x80; // the program's own fonts contain all characters before this one

bool load_glyph(ImFontAtlas* atlas, ImFontConfig* src, ImFontBaked* baked, void*, ImWchar character, ImFontGlyph* glyph,
                float* advance) {
    if (character < kFirstFallback) return false;
    const float density = src->RasterizerDensity * baked->RasterizerDensity;
    const auto code = static_cast<int>(character);
    // ImGui's font size is the height of a line, the browser's is the em.
    const float em = baked->Size / (kAscent + kDescent - 0.3F);
    const double size = static_cast<double>(em * density);
    const double text_width = raftarium_glyph_width(code, size);
    if (advance != nullptr) {
        *advance = static_cast<float>(text_width) / density;
        return true;
    }
    const int width = static_cast<int>(std::ceil(text_width)) + 2;
    const int height = static_cast<int>(std::ceil((kAscent + kDescent) * em * density));
    glyph->Codepoint = character;
    glyph->AdvanceX = static_cast<float>(text_width) / density;
    const ImFontAtlasRectId rect_id = ImFontAtlasPackAddRect(atlas, width, height);
    if (rect_id == ImFontAtlasRectId_Invalid) return false;
    ImTextureRect* rect = ImFontAtlasPackGetRect(atlas, rect_id);
    atlas->Builder->TempBuffer.resize(width * height);
    unsigned char* const pixels = atlas->Builder->TempBuffer.Data;
    raftarium_draw_glyph(code, size, pixels, width, height, static_cast<double>(kAscent * em * density));
    glyph->X0 = -1 / density;
    glyph->X1 = glyph->X0 + static_cast<float>(width) / density;
    glyph->Y0 = std::round(baked->Ascent) - kAscent * em;
    glyph->Y1 = glyph->Y0 + static_cast<float>(height) / density;
    glyph->Visible = true;
    glyph->PackId = rect_id;
    ImFontAtlasBakedSetFontGlyphBitmap(atlas, baked, src, glyph, rect, pixels, ImTextureFormat_Alpha8, width);
    return true;
}

const ImFontLoader* loader() {
    static const ImFontLoader kLoader = [] {
        ImFontLoader font_loader;
        font_loader.Name = "browser";
        font_loader.FontSrcContainsGlyph = [](ImFontAtlas*, ImFontConfig*, ImWchar character) {
            return character >= kFirstFallback;
        };
        font_loader.FontBakedLoadGlyph = load_glyph;
        return font_loader;
    }();
    return &kLoader;
}

} // namespace

void add_browser_glyphs(const render::PaintFonts& fonts) {
    for (ImFont* font : {fonts.regular, fonts.semibold, fonts.bold}) {
        ImFontConfig config;
        config.MergeMode = true;
        config.DstFont = font;
        config.FontLoader = loader();
        ImGui::GetIO().Fonts->AddFont(&config);
    }
}

} // namespace app
