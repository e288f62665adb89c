#include "app/play/ui/stage/message_card_buttons.h"

#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/play/commands/message_commands.h"
#include "app/play/text/message_card_text.h"
#include "app/play/ui/shared/command_items.h"

namespace app {
namespace {

void message_input_button(const Style& style, const sim::World& world, const std::string& label,
                          const sim::Input& input, Actions& actions) {
    ImGui::BeginDisabled(read_only_reason(world) || !sim::has_effect(world, input));
    if (ImGui::Button(label.c_str())) actions.emplace_back(ApplyInputs{input});
    ImGui::EndDisabled();
    explain_disabled(style, read_only_reason(world), actions);
}

// `row` is in screen coordinates.
void draw_card_button_row(const Style& style, const RunContext& context, const render::Rect& row, Actions& actions) {
    constexpr float kMinRoomyWidth = 27; // em
    const sim::MessageId id = context.data.message_card->id;
    const float gap = std::round(0.3F * style.em);
    const CardButton main = main_card_button(command_state(context));
    const std::string main_label = style.imgui_label(main.key, "follow_message");
    const std::string drop = style.imgui_label("menu.drop", "drop_this");
    const std::string deliver = style.imgui_label("menu.deliver", "deliver_this");
    const std::string more = style.imgui_label("card.more", "more_about_message");

    ImGui::PushStyleVarX(ImGuiStyleVar_FramePadding,
                         std::round((row.width < kMinRoomyWidth * style.em ? 0.4F : 0.8F) * style.em));
    // The menu behind More has the first two buttons too, so a narrow card can leave them out.
    float width = 0;
    for (const char* key : {"opened.let_send", "opened.let_land", "opened.open_reply", "opened.open_request"})
        width = std::max(width, button_width(style, style.text(key)));
    for (const std::string& label : {drop, deliver, more})
        width += button_width(style, label) + gap;
    ImGui::SetCursorScreenPos({row.x, row.y});
    if (width <= row.width) {
        message_input_button(style, context.world, drop, sim::Drop{id}, actions);
        ImGui::SameLine(0, gap);
        message_input_button(style, context.world, deliver, sim::Deliver{id}, actions);
        ImGui::SameLine(0, gap);
    }
    ImGui::BeginDisabled(context.world.network.find(id) == nullptr);
    if (ImGui::Button(more.c_str())) actions.emplace_back(OpenMenu{render::MessageTarget{id}});
    ImGui::EndDisabled();
    ImGui::SetCursorScreenPos({row.right() - button_width(style, main_label), row.y});
    const bool has_enter_key = context.lesson == nullptr;
    ImGui::BeginDisabled(main.actions.empty());
    if (has_enter_key ? primary_button(style, main_label.c_str()) : ImGui::Button(main_label.c_str()))
        append(actions, Outcome{main.actions});
    ImGui::EndDisabled();
    if (has_enter_key) item_tooltip(style, style.text("help.follow_message"));
    ImGui::PopStyleVar();
}

} // namespace

void add_message_card(render::View& view, const RunContent& context) {
    view.message_card = context.data.message_card;
    if (context.data.message == nullptr) return;
    view.visible.log_table = true;
    view.card_button_height = ImGui::GetFrameHeight();
    if (!view.selected) view.selected = render::MessageTarget{view.message_card->id};
}

void message_card_buttons(const Style& style, const RunContext& context, const render::CardAreas& card, ImVec2 corner,
                          Actions& actions) {
    if (card.area.height <= 0) return;
    const auto on_screen = [&](const render::Rect& rect) {
        return render::Rect{std::round(corner.x + rect.x), std::round(corner.y + rect.y), rect.width, rect.height};
    };
    const render::Rect area = on_screen(card.area);
    if (collects_accessibility()) accessible_text(spoken_text(*context.data.message_card, style.catalog), area);
    if (context.data.message == nullptr) return;

    // The card gets a child window, so that a click on it does not reach the stage.
    ImGui::SetCursorScreenPos({area.x, area.y});
    ImGui::BeginChild(
        "###message_card", {area.width, area.height}, ImGuiChildFlags_NavFlattened,
        ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoScrollWithMouse | ImGuiWindowFlags_NoBackground);
    draw_card_button_row(style, context, on_screen(card.buttons), actions);
    const render::Rect close = on_screen(card.close_button);
    ImGui::SetCursorScreenPos({close.x, close.y});
    if (icon_button(style, "###close_message", Icon::Close, {close.width, close.height}))
        actions.emplace_back(OpenMessage{});
    ImGui::EndChild();
}

} // namespace app
