#include "app/practice/ui/move_list.h"

#include <imgui.h>
#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/practice/challenge_text.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/symbols.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

using practice::PlayerMove;

float row_height(const Style& style) {
    return std::max(style.touch_size, std::round(style.em * 3.1F));
}

float row_gap(const Style& style) {
    return std::round(style.em * (is_stacked(style) ? 0.15F : 0.3F));
}

bool has_local_moves(const practice::Attempt& attempt) {
    const lesson::Challenge::Moves& moves = attempt.challenge().moves;
    return moves.writes || moves.crashes || moves.changes || !attempt.world().clients.empty();
}

class MoveList {
  public:
    MoveList(const PageContext& context, const ChallengePlayer& player, MoveListState& state)
        : context_(context),
          style_(context.style),
          theme_(context.style.theme),
          state_(state),
          player_(player),
          attempt_(player.attempt()),
          height_(row_height(style_)),
          gap_(row_gap(style_)),
          shows_new_hint_(state.hinted_move != player.hinted_move()) {}

    void draw() {
        state_.hinted_move = player_.hinted_move();
        if (shows_new_hint_ && player_.hinted_move()) state_.node = owner_of(*player_.hinted_move(), attempt_);
        const std::vector<NodeMoves>& nodes = player_.turns().back().menu.nodes;
        const raft::NodeId node = state_.node < nodes.size() ? state_.node : 0;
        const NodeMoves& moves = nodes[node];
        ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {gap_, gap_});
        for (raft::NodeId other = 0; other < nodes.size(); ++other) {
            node_button(other, nodes[other].message_count());
            ImGui::SameLine();
            // The timer's button follows that of the last node.
            const float min_timer_width = 6 * style_.em;
            const float next_width = other + 1U < nodes.size() ? height_ : min_timer_width;
            if (ImGui::GetContentRegionAvail().x < next_width) ImGui::NewLine();
        }
        ImGui::BeginDisabled(player_.prediction().has_value());
        if (moves.timer) {
            local_button(*moves.timer, {ImGui::GetContentRegionAvail().x, height_});
        } else {
            ImGui::Dummy({1, height_});
        }
        {
            const TextStyle text_style(style_, kSmall);
            const std::string state = style_.catalog.names().of(node) + " · " +
                                      node_state_text(attempt_.world().servers[node], style_.catalog);
            text_colored(ellipsize(state, ImGui::GetContentRegionAvail().x), theme_.muted_text);
        }
        for (raft::NodeId peer = 0; peer < nodes.size(); ++peer) {
            if (peer == node) continue;
            if (moves.exchanges[peer]) {
                message_row(*moves.exchanges[peer]);
            } else {
                empty_row(node, peer);
            }
        }
        draw_local_moves(moves.local_moves);
        if (!moves.other_messages.empty()) section_heading(style_, style_.text("practice.other_messages"));
        for (const PlayerMove& move : moves.other_messages)
            message_row(move);
        ImGui::EndDisabled();
        ImGui::PopStyleVar();
    }

  private:
    void paint_on_item(const render::Scene& scene) const {
        const ImVec2 corner = ImGui::GetItemRectMin();
        render::paint(scene, *ImGui::GetWindowDrawList(), style_.fonts, {corner.x, corner.y});
    }

    render::Box item_box(render::Color fill, render::Stroke stroke) const {
        const ImVec2 size = ImGui::GetItemRectSize();
        return {{1, 1, size.x - 2, size.y - 2}, style_.em * 0.4F, fill, stroke};
    }

    // Adds a button with a border, on which the caller draws. The label's text is for screen readers.
    bool framed_button(const std::string& label, ImVec2 size, bool is_highlighted) const {
        const bool is_pressed =
            ImGui::InvisibleButton(label.c_str(), {std::max(1.0F, size.x), size.y}, ImGuiButtonFlags_EnableNav);
        if (AccessibleNode* node = accessible_item()) node->is_current = is_highlighted;
        const render::Color fill =
            is_highlighted ? render::mixed(theme_.accent, theme_.surface, 0.14F) : theme_.surface;
        render::Scene scene;
        scene.shapes.emplace_back(
            item_box(ImGui::IsItemHovered() ? theme_.sunken : fill,
                     is_highlighted ? render::Stroke{theme_.accent, 2} : render::Stroke{theme_.link, 1}));
        paint_on_item(scene);
        if (is_highlighted && shows_new_hint_) ImGui::SetScrollHereY(1);
        return is_pressed;
    }

    // Writes on the last item, at this fraction of its height. A long text shrinks a little before it is cut.
    void write_line(const std::string& text, float size, float y, render::Align align, render::Color color) const {
        const ImVec2 box = ImGui::GetItemRectSize();
        const float padding = std::round(style_.em * (align == render::Align::Center ? 0.2F : 0.55F));
        const float width = box.x - 2 * padding;
        const TextStyle text_style(style_, text_width(text) * size > width ? kSmall : size);
        const std::string line = ellipsize(text, width);
        const ImVec2 corner = ImGui::GetItemRectMin();
        const float x = align == render::Align::Center ? (box.x - text_width(line)) / 2 : padding;
        ImGui::GetWindowDrawList()->AddText(
            {std::round(corner.x + x), std::round(corner.y + y * box.y - ImGui::GetTextLineHeight() / 2)},
            ImGui::GetColorU32(to_u32(color)), line.c_str());
    }

    bool text_button(const std::string& text, const std::string& id, ImVec2 size, bool is_highlighted) const {
        const bool is_pressed = framed_button(text + "###" + id, size, is_highlighted);
        write_line(text, kNormal, 0.5F, render::Align::Center, theme_.text);
        return is_pressed;
    }

    // Call after the item that stands for the move.
    void handle_move_item(const PlayerMove& move, bool is_pressed, bool with_reply = false) {
        if (ImGui::IsItemHovered() && style_.touch_size <= 0) state_.hovered = target_of(move, attempt_);
        if (is_pressed) context_.actions.emplace_back(GiveAnswer{{}, practice::write_move(move), with_reply});
    }

    void node_button(raft::NodeId node, std::size_t messages) {
        const std::string name = style_.catalog.names().of(node);
        if (ImGui::InvisibleButton((name + "###node " + name).c_str(), {height_, height_}, ImGuiButtonFlags_EnableNav))
            state_.node = node;
        mark_item_on(node == state_.node);
        if (messages > 0)
            accessible_tooltip(std::string(style_.text("spoken.messages")) + " " + std::to_string(messages));
        render::Scene scene;
        if (node == state_.node) {
            scene.shapes.emplace_back(item_box(theme_.sunken, {theme_.text, 2}));
        } else {
            scene.shapes.emplace_back(
                item_box(ImGui::IsItemHovered() ? theme_.sunken : theme_.surface, {theme_.border, 1}));
        }
        render::draw_node_symbol(scene, theme_, render::symbol_of(attempt_.world(), node),
                                 style_.catalog.names().brief(node), {height_ / 2, height_ / 2}, height_ * 0.3F);
        if (messages > 0) {
            const float radius = style_.em * 0.55F;
            const render::Point center{height_ - radius, radius};
            scene.shapes.emplace_back(render::Circle{center, radius, theme_.text, {}});
            render::write_centered(
                scene, center, messages > 9 ? "+" : std::to_string(messages),
                {style_.em * kSmall, render::Weight::SemiBold, render::Align::Center, theme_.surface});
        }
        paint_on_item(scene);
    }

    void local_button(const PlayerMove& move, ImVec2 size) {
        handle_move_item(move, text_button(move_text(move, attempt_, style_.catalog), practice::write_move(move), size,
                                           move == player_.hinted_move()));
    }

    void draw_local_moves(const std::vector<PlayerMove>& moves) {
        if (moves.empty() && has_local_moves(attempt_)) ImGui::Dummy({1, height_});
        const float column_width = std::floor((ImGui::GetContentRegionAvail().x - 2 * gap_) / 3);
        for (const PlayerMove& move : moves) {
            const std::string text = move_text(move, attempt_, style_.catalog);
            const float width = std::max(column_width, text_width(text) + style_.em / 2);
            if (&move != &moves.front()) ImGui::SameLine();
            if (&move != &moves.front() && ImGui::GetContentRegionAvail().x < width) ImGui::NewLine();
            local_button(move, {width, height_});
        }
    }

    void empty_row(raft::NodeId node, raft::NodeId peer) const {
        ImGui::Dummy({ImGui::GetContentRegionAvail().x, height_});
        render::Scene scene;
        scene.shapes.emplace_back(item_box(render::kNone, {theme_.border, 1, 4, 3}));
        paint_on_item(scene);
        write_line(style_.catalog.fill("practice.empty_row", {{"from", style_.catalog.names().of(node)},
                                                              {"to", style_.catalog.names().of(peer)}}),
                   kSmall, 0.5F, render::Align::Left, theme_.muted_text);
    }

    // The row has three buttons: deliver the message, deliver it and its reply, and open its menu.
    void message_row(const PlayerMove& move) {
        const sim::InFlight& in_flight = *attempt_.message_of(move);
        const std::string number = std::to_string(move.move.message);
        const std::string with_reply(style_.text("practice.with_reply"));
        const float reply_width = std::max(height_, std::round(text_width(with_reply) + style_.em * 0.8F));
        const float width = ImGui::GetContentRegionAvail().x - reply_width - height_ - 2 * gap_;
        const std::string text = move_text(move, attempt_, style_.catalog);
        const std::optional<PlayerMove> marked =
            player_.prediction() ? player_.prediction()->move : player_.hinted_move();
        handle_move_item(move,
                         framed_button(text + "###" + practice::write_move(move), {width, height_}, move == marked));
        write_line(text, kNormal, 0.32F, render::Align::Left, theme_.text);
        const std::string fields = message_fields_text(in_flight.message, style_.catalog);
        accessible_tooltip(fields);
        write_line(fields, kSmall, 0.69F, render::Align::Left, theme_.muted_text);
        ImGui::SameLine();
        if (expects_reply(in_flight.message)) {
            const bool is_pressed = text_button(with_reply, "exchange " + number, {reply_width, height_}, false);
            handle_move_item(move, is_pressed, /*with_reply=*/true);
            name_item(text + " " + with_reply);
            // The tooltip covers other moves, so it appears only at the beginning.
            if (attempt_.move_count() <= 1 && !player_.prediction())
                item_tooltip(style_, style_.text("practice.with_reply_about"));
        } else {
            ImGui::Dummy({reply_width, height_});
        }
        ImGui::SameLine();
        const std::string popup = "###message " + number;
        const bool is_marked_in_menu =
            marked && marked != move && is_about_message(*marked) && marked->move.message == move.move.message;
        if (text_button("…", "more " + number, {height_, height_}, is_marked_in_menu)) ImGui::OpenPopup(popup.c_str());
        name_item(text + ": " + std::string(style_.text("menu.more")));
        if (begin_menu_at_item(style_, popup.c_str())) {
            message_menu(move, in_flight);
            ImGui::EndPopup();
            pop_popup_style();
        }
    }

    void message_menu(const PlayerMove& delivery, const sim::InFlight& in_flight) {
        const std::vector<FactLine> fields = message_fields(in_flight.message, true, style_.catalog);
        text_colored(title_of(render::MessageTarget{in_flight.id}, attempt_.world(), style_.catalog), theme_.text);
        {
            const CompactRows compact;
            fact_table(style_, fields);
        }
        menu_separator();
        const auto item = [&](std::string_view key, const PlayerMove& move) {
            handle_move_item(move, ImGui::Selectable(style_.imgui_label(key, practice::write_move(move)).c_str(),
                                                     move == player_.hinted_move()));
        };
        if (attempt_.challenge().moves.duplicates) item("practice.copy", {delivery.move, /*keeps_message=*/true});
        item("practice.lose",
             {{.kind = explore::Move::Kind::Drop, .node = delivery.move.node, .message = delivery.move.message}});
    }

    const PageContext& context_;
    const Style& style_;
    const render::Theme& theme_;
    MoveListState& state_;
    const ChallengePlayer& player_;
    const practice::Attempt& attempt_;
    float height_; // of a row
    float gap_;
    bool shows_new_hint_;
};

} // namespace

float move_list_height(const Style& style, const practice::Attempt& attempt) {
    // There is one row of node buttons and one row for each peer, which makes as many rows as nodes.
    const auto rows = static_cast<float>(attempt.world().node_count() + (has_local_moves(attempt) ? 1 : 0));
    return rows * (row_height(style) + row_gap(style)) + ImGui::GetTextLineHeight();
}

void move_list(const PageContext& context, const ChallengePlayer& player, MoveListState& state) {
    MoveList(context, player, state).draw();
}

render::Target target_of(const PlayerMove& move, const practice::Attempt& attempt) {
    if (!is_about_message(move)) return render::NodeTarget{move.move.node};
    return render::MessageTarget{attempt.message_of(move)->id};
}

} // namespace app
