#include "app/ui/shared/safety_summary.h"

#include <array>
#include <cmath>
#include <optional>

#include "app/text/safety_text.h"
#include "app/text/short_text.h"
#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

// In em.
constexpr float kPropertyGap = 0.9F;
constexpr float kLineGap = 0.35F;

constexpr float kMaxLines = 3;

std::string label_with_icon(const Style& style, check::Property property, check::Status status) {
    return std::string(icon_of(status)) + " " +
           std::string(style.text("safety." + std::string(check::id_of(property))));
}

// A click opens the Safety tab. If a lesson hides that tab, it goes to the time of the violation instead.
void handle_press(const SafetyView& safety, std::optional<check::Property> violated, Actions& actions) {
    if (safety.has_tab) {
        actions.emplace_back(ShowTab{Tab::Safety});
    } else if (violated) {
        actions.emplace_back(GoTo{safety.history.first_violation(*violated, safety.now)->at});
    }
}

// Draws one line for all properties: the first violated one, or a general text.
void single_line_summary(const Style& style, const SafetyView& safety, const SafetySummaryPlan& plan,
                         Actions& actions) {
    std::optional<check::Property> violated;
    check::Status summary = check::Status::Holds;
    for (std::size_t i = check::kFigure3PropertyCount; i-- > 0;) {
        const auto property = static_cast<check::Property>(i);
        const check::Status status = safety.verdict.status_of(property);
        if (status == check::Status::Violated) violated = property;
        if (status != check::Status::Holds) summary = status;
    }
    const std::string name =
        violated ? label_with_icon(style, *violated, check::Status::Violated)
                 : std::string(icon_of(summary)) + " " +
                       std::string(style.text(summary == check::Status::Holds ? "safety.all_hold" : "panel.safety"));
    const ImVec2 position = ImGui::GetCursorScreenPos();
    if (ImGui::InvisibleButton("###all_properties", {plan.width, plan.line_height}, ImGuiButtonFlags_EnableNav)) {
        handle_press(safety, violated, actions);
    }
    const float padding_y = row_padding_y(style, 0);
    ImGui::GetWindowDrawList()->AddText({position.x, position.y + padding_y},
                                        to_u32(color_of(style, violated ? check::Status::Violated : summary)),
                                        name.c_str());
}

void wrong_answer_summary(const Style& style, const SafetyView& safety, const SafetySummaryPlan& plan,
                          Actions& actions) {
    const why::WrongAnswer& wrong = *safety.wrong_answer;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    if (ImGui::InvisibleButton("###wrong_answer", {plan.width, plan.height}, ImGuiButtonFlags_EnableNav)) {
        if (safety.has_tab) {
            actions.emplace_back(ShowTab{Tab::Safety});
        } else {
            actions.emplace_back(GoTo{wrong.answer.at});
        }
    }
    const ContradictionText facts = text_of(wrong, style.catalog);
    item_tooltip(style,
                 (facts.first.empty() ? "" : facts.first + std::string(style.text("safety.then"))) + facts.second);
    const std::string name = std::string(icon_of(check::Status::Violated)) + " " + name_of(wrong, style.catalog);
    ImGui::GetWindowDrawList()->AddText({corner.x, corner.y + (plan.height - ImGui::GetTextLineHeight()) / 2},
                                        to_u32(color_of(style, check::Status::Violated)), name.c_str());
}

} // namespace

std::string_view icon_of(check::Status status) {
    switch (status) {
        case check::Status::Holds: return "✓";
        case check::Status::Violated: return "✗";
        case check::Status::Unknown: break;
    }
    return "–";
}

render::Color color_of(const Style& style, check::Status status) {
    switch (status) {
        case check::Status::Holds: return style.theme.leader_text;
        case check::Status::Violated: return style.theme.trouble_text;
        case check::Status::Unknown: break;
    }
    return style.theme.muted_text;
}

SafetySummaryPlan plan_safety_summary(const Style& style, float width) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    SafetySummaryPlan plan{
        .items = {}, .line_height = ImGui::GetTextLineHeight() + style.em * kLineGap, .width = width};
    float x = 0;
    float y = 0;
    for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
        const auto property = static_cast<check::Property>(i);
        // Reserve the width of the widest icon, so that nothing moves when an icon changes.
        float item_width = 0;
        for (const check::Status status : {check::Status::Holds, check::Status::Violated, check::Status::Unknown})
            item_width = std::max(item_width, text_width(label_with_icon(style, property, status)));
        if (x > 0 && x + item_width > width) {
            x = 0;
            y += plan.line_height;
        }
        plan.items.push_back({property, x, y, item_width});
        x += item_width + style.em * kPropertyGap;
    }
    if (y > plan.line_height * (kMaxLines - 0.5F) || style.touch_size > 0) {
        plan.items.clear();
        plan.line_height = std::max(plan.line_height, style.touch_size);
        y = 0;
    }
    plan.height = std::round(y + plan.line_height);
    return plan;
}

void safety_summary(const Style& style, const SafetyView& safety, const SafetySummaryPlan& plan, Actions& actions) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    const ImVec2 corner = ImGui::GetCursorPos();
    if (safety.nothing_to_check) {
        const TextStyle regular(style, kSmall);
        return text_wrapped(style.text("safety.nothing_yet"), style.theme.muted_text, plan.width);
    }
    // A client can get a wrong answer while all five properties hold. Five check marks would then look like success.
    if (safety.verdict.wrong_answer && safety.verdict.breaches.empty())
        return wrong_answer_summary(style, safety, plan, actions);
    if (plan.items.empty()) return single_line_summary(style, safety, plan, actions);
    for (const SafetySummaryPlan::Item& item : plan.items) {
        const check::Status status = safety.verdict.status_of(item.property);
        const std::string name = label_with_icon(style, item.property, status);
        const std::string id = "###" + std::string(check::id_of(item.property));
        ImGui::SetCursorPos({corner.x + item.x, corner.y + item.y});
        const ImVec2 position = ImGui::GetCursorScreenPos();
        const bool pressed =
            ImGui::InvisibleButton(id.c_str(), {item.width, plan.line_height}, ImGuiButtonFlags_EnableNav);
        const bool is_violated = status == check::Status::Violated;
        if (pressed) handle_press(safety, is_violated ? std::optional(item.property) : std::nullopt, actions);
        ImGui::GetWindowDrawList()->AddText(position, to_u32(color_of(style, status)), name.c_str());
        item_tooltip(style, style.text("safety." + std::string(check::id_of(item.property)) + ".means"));
    }
}

} // namespace app
