#include "app/play/ui/shared/safety_summary.h"

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/text/safety_text.h"

namespace app {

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

void safety_summary(const Style& style, const RunContext& context, ImVec2 size, Actions& actions) {
    using enum check::Status;
    const check::Verdict verdict = context.session.past().history().verdict(context.session.now());
    const check::Status status = overall_status(verdict);
    std::string name;
    for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
        const auto property = static_cast<check::Property>(i);
        const bool is_first_violation = name.empty() && verdict.status_of(property) == Violated;
        if (is_first_violation) name = style.text("safety." + std::string(check::id_of(property)));
    }
    if (!name.empty()) {
        const std::string sentence = style.catalog.fill("stage.violated", {{"property", name}});
        if (text_width(sentence) + style.em <= size.x) name = sentence;
    }
    // A client can get a wrong answer while all five properties hold.
    if (name.empty() && verdict.wrong_answer) name = name_of(*context.session.wrong_answer(), style.catalog);
    if (name.empty()) name = style.text(status == Holds ? "safety.all_hold" : "panel.safety");
    const bool has_events = context.data.events->past_count > 0;
    const std::string text =
        has_events ? std::string(icon_of(status)) + " " + name : std::string(style.text("safety.nothing_yet"));

    const TextStyle text_style(style, kSmall, has_events ? render::Weight::SemiBold : render::Weight::Regular);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    draw_wrapped({corner.x, corner.y + (size.y - wrapped_height(text, size.x)) / 2}, size.x, text,
                 color_of(style, has_events ? status : Unknown));
    const bool is_clickable = status == Violated && context.panels.tabs.contains(Tab::Safety);
    if (!is_clickable) {
        ImGui::Dummy(size);
        return;
    }
    if (ImGui::InvisibleButton((text + "###violation").c_str(), size, ImGuiButtonFlags_EnableNav))
        actions.emplace_back(ShowTab{Tab::Safety});
}

} // namespace app
