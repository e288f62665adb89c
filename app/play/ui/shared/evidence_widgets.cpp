#include "app/play/ui/shared/evidence_widgets.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/framework/ui/rich_text.h"
#include "render/scene/draw.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

// In em.
constexpr float kNumberRadius = 0.68F;
constexpr float kTextX = 2.1F;
constexpr float kEvidenceRowGap = 0.55F; // space below a row

void draw_number(const Style& style, ImVec2 center, int number, render::Color fill) {
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddCircleFilled(center, style.em * kNumberRadius, to_u32(fill), 32);
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    const std::string digits = std::to_string(number);
    const ImVec2 size = ImGui::CalcTextSize(digits.c_str());
    draw.AddText({std::round(center.x - size.x / 2), std::round(center.y - size.y / 2)}, to_u32(style.theme.surface),
                 digits.c_str());
}

// Draws a labeled bracket below as many discs as a majority needs.
void majority_bracket(const Style& style, ImVec2 left, float width, std::string_view text) {
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float line_width = std::max(1.5F, style.em * 0.1F);
    const float rise = style.em * 0.25F;
    for (const ImVec2 corner :
         {left, ImVec2{left.x, left.y + rise}, ImVec2{left.x + width, left.y + rise}, ImVec2{left.x + width, left.y}}) {
        draw.PathLineTo(corner);
    }
    outlines::path(draw, to_u32(style.theme.muted_text), line_width);
    const TextStyle text_style(style, kSmall);
    const float x = left.x + std::max(0.0F, (width - text_width(text)) / 2);
    draw.AddText({std::round(x), std::round(left.y + rise + style.em * 0.1F)}, to_u32(style.theme.muted_text),
                 text.data(), text.data() + text.size());
}

void draw_dashed_disc(const Style& style, ImVec2 center, float radius) {
    constexpr int kDashes = 10;
    constexpr float kHalfTurn = 3.14159265F;
    constexpr float kDashAngle = kHalfTurn / kDashes * 1.2F;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    for (int dash = 0; dash < kDashes; ++dash) {
        const float from = static_cast<float>(dash) * 2 * kHalfTurn / kDashes;
        draw.PathArcTo(center, radius - 1, from, from + kDashAngle, 6);
        outlines::path(draw, to_u32(style.theme.muted_text), std::max(1.0F, style.em * 0.08F));
    }
}

} // namespace

RowState evidence_row(const Style& style, const EvidenceRow& row, const char* id) {
    const float em = style.em;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    float right_width = 0;
    {
        const TextStyle text_style(style, kSmall);
        if (!row.right_text.empty()) right_width += text_width(row.right_text) + em * 0.6F;
    }
    const float available_width = width - em * kTextX;
    float title_height = 0;
    float detail_height = 0;
    {
        const TextStyle text_style(style, kNormal, row.weight);
        title_height = wrapped_height(row.title, available_width - right_width);
    }
    if (!row.detail.empty()) {
        const TextStyle text_style(style, kSmall);
        detail_height = wrapped_height(row.detail, available_width);
    }
    const float height = std::max(std::round(title_height + detail_height + em * kEvidenceRowGap), style.touch_size);
    RowState result;
    result.pressed = ImGui::InvisibleButton(id, {width, height}, ImGuiButtonFlags_EnableNav);
    result.hovered = ImGui::IsItemHovered();

    ImDrawList& draw = *ImGui::GetWindowDrawList();
    if (result.hovered) {
        draw.AddRectFilled({corner.x - em * 0.3F, corner.y - em * 0.2F},
                           {corner.x + width + em * 0.3F, corner.y + height - em * 0.25F}, to_u32(style.theme.sunken),
                           em * 0.4F);
    }
    const ImVec2 disc{corner.x + em * kNumberRadius, corner.y + em * kNumberRadius};
    if (row.connects_to_next) {
        draw.AddLine({disc.x, disc.y + em * kNumberRadius}, {disc.x, corner.y + height + em * 0.1F},
                     to_u32(style.theme.border), std::max(1.0F, em * 0.1F));
    }
    draw_number(style, disc, row.number, row.is_violation ? style.theme.trouble_text : style.theme.text);
    const float x = corner.x + em * kTextX;
    {
        const TextStyle text_style(style, kNormal, row.weight);
        draw_wrapped({x, corner.y}, available_width - right_width, row.title, style.theme.text);
    }
    const TextStyle text_style(style, kSmall);
    if (!row.detail.empty())
        draw_wrapped({x, corner.y + title_height}, available_width, row.detail, style.theme.muted_text);
    const float end = corner.x + width;
    if (!row.right_text.empty()) {
        draw.AddText({end - text_width(row.right_text), corner.y + em * 0.15F}, to_u32(style.theme.muted_text),
                     row.right_text.data(), row.right_text.data() + row.right_text.size());
    }
    return result;
}

void majority_tally(const Style& style, const MajorityTally& tally) {
    std::vector<raft::NodeId> order; // matching nodes come first
    for (const bool matches : {true, false}) {
        for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
            if (tally.members.contains(node) && tally.matching.contains(node) == matches) order.push_back(node);
        }
    }
    const float em = style.em;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const auto count = static_cast<float>(order.size());
    const float available_width = ImGui::GetContentRegionAvail().x;
    const float radius = std::min(em * 0.9F, available_width / (count * 2.5F + 2));
    const float step = radius * 2.5F;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    float x = corner.x + radius;
    const float y = corner.y + radius + em * 0.15F;
    for (const raft::NodeId node : order) {
        const bool matches = tally.matching.contains(node);
        if (matches) {
            draw.AddCircleFilled({x, y}, radius, to_u32(style.theme.leader), 32);
        } else {
            draw_dashed_disc(style, {x, y}, radius);
        }
        const std::string name = style.catalog.names().brief(node);
        const render::TextFormat format{em * (style.presenting ? kNormal : kSmall), render::Weight::Bold,
                                        render::Align::Center, matches ? style.theme.surface : style.theme.muted_text};
        render::Scene label;
        render::write_centered(label, {x, y}, name, render::fitted(format, name, 1.7F * radius));
        render::paint(label, draw, style.fonts);
        x += step;
    }
    majority_bracket(style, {corner.x, y + radius + em * 0.3F}, step * static_cast<float>(tally.needed) - radius * 0.5F,
                     tally.label);
    ImGui::Dummy({x - corner.x, std::round(radius * 2 + em * 2.0F)});
}

} // namespace app
