#include "app/platform/web/fields.h"

#include <emscripten.h>

#include <cstdint>
#include <string>

#include <nlohmann/json.hpp>

#include "third_party/fonts/fonts.h"

#pragma clang diagnostic ignored "-Wextra-semi" // the macro EM_JS ends with a semicolon of its own

// NOLINTBEGIN: this is JavaScript.
EM_JS(void, raftarium_field_font, (int face, const void* bytes, int size),
      { Module.page.fields.set_font(face, HEAPU8.slice(bytes, bytes + size)); });
EM_JS(void, raftarium_show_fields, (const char* fields, bool is_settled),
      { Module.page.fields.show(JSON.parse(UTF8ToString(fields)), is_settled); });
// NOLINTEND

namespace app {
namespace {

fonts::Face face_of_field(const NativeField& field, const render::PaintFonts& paint_fonts) {
    if (field.font == paint_fonts.bold) return fonts::Face::Bold;
    return field.font == paint_fonts.semibold ? fonts::Face::SemiBold : fonts::Face::Regular;
}

nlohmann::json field_as_json(const NativeField& field, const render::PaintFonts& paint_fonts) {
    using Json = nlohmann::json;
    const auto has = [&](ImGuiInputTextFlags flag) { return (field.flags & flag) != 0; };
    const auto edges = [](const ImRect& rect) { return Json::array({rect.Min.x, rect.Min.y, rect.Max.x, rect.Max.y}); };
    Json json;
    json["key"] = static_cast<std::int32_t>(field.id); // as mirror.js receives it
    json["text"] = field.text;
    json["hint"] = field.hint;
    json["is_read_only"] = has(ImGuiInputTextFlags_ReadOnly);
    json["is_secret"] = has(ImGuiInputTextFlags_Password);
    json["selects_all"] = has(ImGuiInputTextFlags_AutoSelectAll);
    json["takes_only_digits"] = field.takes_only_digits;
    json["wraps"] = field.wraps;
    json["is_active"] = field.is_active;
    json["is_blank"] = field.is_blank;
    json["takes_pointer"] = field.takes_pointer;
    json["selection"] = Json::array({field.selection_start, field.selection_end});
    json["rect"] = edges(field.rect);
    json["clip"] = edges(field.clip);
    json["padding"] = Json::array({field.padding.x, field.padding.y});
    json["scroll_y"] = field.scroll_y;
    for (const fonts::Face face : fonts::chain(face_of_field(field, paint_fonts)))
        json["faces"].push_back(static_cast<int>(face));
    json["font_size"] = field.line_height / fonts::kLineHeight;
    json["line_height"] = field.line_height;
    json["colors"] = Json::array({field.text_color, field.hint_color, field.selection_color});
    return json;
}

} // namespace

void share_fonts_with_fields() {
    for (int face = 0; face < fonts::kFaceCount; ++face) {
        const auto file = fonts::file(static_cast<fonts::Face>(face));
        if (!file.empty()) raftarium_field_font(face, file.data(), static_cast<int>(file.size()));
    }
}

void show_fields(std::span<const NativeField> fields, const render::PaintFonts& paint_fonts, bool is_settled) {
    nlohmann::json list = nlohmann::json::array();
    for (const NativeField& field : fields)
        list.push_back(field_as_json(field, paint_fonts));
    raftarium_show_fields(list.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str(), is_settled);
}

void reveal_in_active_field(const ImRect& rect) {
    if (ImGuiWindow* window = ImGui::GetCurrentContext()->ActiveIdWindow)
        ImGui::ScrollToRect(window, rect, ImGuiScrollFlags_KeepVisibleEdgeY);
}

} // namespace app
