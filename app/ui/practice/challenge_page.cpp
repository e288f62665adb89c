// The page of a challenge: the stage, and beside it the goal and the possible moves.
#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/text/flaw_text.h"
#include "app/text/input_group_text.h"
#include "app/text/practice_text.h"
#include "app/text/violation_marks.h"
#include "app/ui/practice/practice_screen.h"
#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/sentence_symbols.h"
#include "app/ui/shared/widgets.h"
#include "raft/sim/logs.h"

namespace app {
namespace {

using Hint = ChallengePlayer::Hint;
using Kind = explore::Move::Kind;
using practice::PlayerMove;

constexpr float kStackedStageFraction = 0.42F; // of the window's height

class ChallengePage {
  public:
    ChallengePage(const PracticeContext& context, const ChallengePlayer& player)
        : context_(context),
          style_(context.style),
          task_(context.practice.task()),
          player_(player),
          attempt_(player.attempt()),
          hovered_(std::exchange(context.memory.hovered, std::nullopt)) {}

    void draw() {
        // A hint appears at the top, so the panel scrolls there.
        const std::string id = task_.exercise.id + (attempt_.is_solved()           ? "_solved"
                                                    : player_.hint() != Hint::None ? "_hint"
                                                                                   : "");
        draw_panes(style_, id,
                   {[this] { draw_picture(); },
                    [this] {
                        draw_panel();
                        next_item_row(context_, player_.is_finished());
                    },
                    [this] { draw_buttons(); }, ImGui::GetIO().DisplaySize.y * kStackedStageFraction});
    }

  private:
    render::Target target_of(const PlayerMove& move) const {
        if (move.move.kind != Kind::Deliver && move.move.kind != Kind::Drop) return render::NodeTarget{move.move.node};
        return render::MessageTarget{attempt_.message_of(move)->id};
    }

    bool is_hinted(const PlayerMove& move) const {
        return player_.hint() == Hint::Move && practice::write_move(move) == player_.hinted_move();
    }

    // Call after the item that stands for the move.
    void handle(const PlayerMove& move, bool is_pressed) {
        if (ImGui::IsItemHovered() && style_.touch_size <= 0) context_.memory.hovered = target_of(move);
        if (is_pressed) context_.actions.emplace_back(GiveAnswer{practice::write_move(move)});
    }

    std::string count_text() const {
        return style_.catalog.fill("practice.count", {{"moves", std::to_string(attempt_.move_count())},
                                                      {"par", std::to_string(attempt_.challenge().par)}});
    }

    // --- The picture ---

    void draw_picture() {
        const sim::World& world = attempt_.world();
        render::View view = plain_view(style_);
        const bool has_entries = std::ranges::any_of(
            world.servers, [](const sim::Server& server) { return sim::log_of(server).last_index() > 0; });
        view.visible = {.values = false,
                        .rings = false,
                        .logs = has_entries || attempt_.challenge().moves.writes,
                        .clients = false,
                        .client_column = false};
        view.visible.log_space = view.visible.logs;
        view.hovered = hovered_;
        view.paused = true;
        PracticeMemory& memory = context_.memory;
        if (std::exchange(memory.challenge, task_.exercise.id) != task_.exercise.id || !player_.can_undo() ||
            style_.reduced_motion)
            memory.messages = {};
        if (!style_.reduced_motion)
            view.gliding = memory.messages.advance(world, true, static_cast<double>(ImGui::GetIO().DeltaTime));
        for (const PlayerMove& move : player_.possible_moves()) {
            if (is_hinted(move)) view.selected = target_of(move);
        }
        if (attempt_.is_solved() && !is_stacked(style_))
            view.violation = violation_marks(player_.history(), world, style_.catalog);

        const bool has_strip = !is_stacked(style_) && ImGui::GetContentRegionAvail().y > style_.em * 26;
        const ImVec2 space = ImGui::GetContentRegionAvail();
        const float strip_height = has_strip ? ImGui::GetFrameHeightWithSpacing() : 0;
        const render::Scene scene =
            render::stage_scene(world, view, {0, 0, space.x, space.y - strip_height}, context_.memory.node_positions);
        // A click delivers a message, or fires a node's timer. These come first among the moves of their target.
        if (const std::optional<render::Target> clicked = scene_item(style_, scene)) {
            const auto move = std::ranges::find_if(player_.possible_moves(), [&](const PlayerMove& candidate) {
                const Kind kind = candidate.move.kind;
                return (kind == Kind::Deliver || kind == Kind::FireTimer || kind == Kind::Restart) &&
                       target_of(candidate) == clicked;
            });
            if (move != player_.possible_moves().end())
                context_.actions.emplace_back(GiveAnswer{practice::write_move(*move)});
        }
        if (has_strip) draw_last_moves();
    }

    void draw_last_moves() const {
        const TextStyle text_style(style_, kSmall);
        const std::vector<const lesson::Texts*> moves = player_.move_texts();
        const float width = ImGui::GetContentRegionAvail().x - 2 * style_.em;
        std::string line;
        for (std::size_t number = moves.size(); number > 0; --number) {
            std::string longer = context_.text(*moves[number - 1]);
            if (!line.empty()) longer.append("   →   ").append(line);
            if (text_width("… " + longer) > width) {
                line.insert(0, "… ");
                break;
            }
            line = std::move(longer);
        }
        ImGui::SetCursorPosX(ImGui::GetCursorPosX() + style_.em);
        text_colored(line, style_.theme.muted_text);
    }

    // --- The panel ---

    void draw_panel() {
        const SymbolScope symbols(style_, attempt_.world());
        // A phone has space either for the story or for the moves.
        const bool is_brief = (is_stacked(style_) || ImGui::GetWindowHeight() < style_.em * 24) &&
                              (player_.can_undo() || player_.hint() != Hint::None);
        if (!is_stacked(style_) && !is_brief)
            title_text(style_, exercise_title(task_.exercise, style_.language, style_.catalog));
        if (attempt_.is_solved()) return draw_result();
        if (!is_brief) {
            prose(style_, context_.text(task_.exercise.text), style_.theme.text);
            draw_flaws();
        }
        draw_goals(is_brief);
        draw_hint();
        // Space for two lines keeps the moves from jumping up and down.
        const float below_effect =
            ImGui::GetCursorPosY() + (player_.can_undo() || !is_stacked(style_) ? std::round(3.1F * style_.em) : 0);
        prose(style_, context_.text(player_.effect()), style_.theme.muted_text, kSmall);
        ImGui::SetCursorPosY(std::max(ImGui::GetCursorPosY(), below_effect));
        section_heading(style_, style_.text(is_stacked(style_) ? "practice.next_move_short" : "practice.next_move"),
                        count_text());
        draw_deliveries();
        draw_other_moves();
    }

    void draw_flaws() const {
        if (!attempt_.challenge().suspects.empty()) return;
        for (const explore::Flaw& flaw : explore::flaws_of(attempt_.world().config)) {
            const FlawCard card = card_of(flaw, style_.catalog);
            tinted_box(style_, style_.theme.trouble, [&] {
                prose(style_, "**" + flaw_title(flaw, style_.catalog) + "**", style_.theme.trouble_text, kSmall);
                prose(style_,
                      card.does.empty() ? style_.catalog.fill("practice.rule_says", {{"says", card.says}}) : card.does,
                      style_.theme.text, kSmall);
            });
        }
    }

    void draw_goals(bool is_brief) const {
        const std::vector<lesson::Challenge::Goal>& goals = attempt_.challenge().goals;
        if (!is_stacked(style_) && !is_brief) section_heading(style_, style_.text("practice.goal"));
        if (goals.empty()) {
            check_mark(style_, CheckMark::Open);
            prose(style_, style_.text("practice.break_property"), style_.theme.text);
        }
        for (std::size_t i = 0; i < goals.size(); ++i) {
            const bool is_reached = attempt_.reached()[i];
            if (is_brief && is_reached) continue;
            check_mark(style_, is_reached ? CheckMark::Done : CheckMark::Open);
            prose(style_, context_.text(goals[i].text), style_.theme.text);
            if (is_brief) return;
        }
    }

    void draw_hint() const {
        if (player_.hint() == Hint::None) return;
        std::string text(style_.text(player_.hint() == Hint::Searching ? "practice.searching" : "practice.no_way"));
        if (player_.hint() == Hint::Idea) text = context_.text(task_.exercise.task.hint);
        for (const PlayerMove& move : player_.possible_moves()) {
            if (is_hinted(move))
                text = style_.catalog.fill("practice.try_move", {{"move", move_text(move, attempt_, style_.catalog)}});
        }
        tinted_box(style_, style_.theme.accent, [&] { prose(style_, text, style_.theme.text, kSmall); });
    }

    // The newest message comes first.
    void draw_deliveries() {
        const std::vector<PlayerMove>& moves = player_.possible_moves();
        const std::string lose(style_.text("practice.lose"));
        const std::string copy(style_.text("practice.copy"));
        const bool can_copy = attempt_.challenge().moves.duplicates;
        const float gap = std::round(style_.em * 0.15F);
        const float reserved_width =
            button_width(style_, lose) + gap + (can_copy ? button_width(style_, copy) + gap : 0);
        for (auto move = moves.rbegin(); move != moves.rend(); ++move) {
            if (move->move.kind != Kind::Deliver || move->keeps_message) continue;
            handle(*move, list_row(style_, {.id = practice::write_move(*move),
                                            .text = move_text(*move, attempt_, style_.catalog),
                                            .is_highlighted = is_hinted(*move),
                                            .reserved_width = reserved_width}));
            const auto side_button = [&](const std::string& text, const PlayerMove& other, std::string_view help_key) {
                const std::string label = text + "###" + practice::write_move(other);
                ImGui::SameLine(0, gap);
                handle(other,
                       is_hinted(other) ? segment_button(style_, label, true) : flat_button(style_, label.c_str()));
                item_tooltip(style_, style_.text(help_key));
            };
            if (can_copy) side_button(copy, {move->move, true}, "practice.copy_about");
            side_button(lose, {{.kind = Kind::Drop, .node = move->move.node, .message = move->move.message}},
                        "practice.lose_about");
        }
    }

    void draw_other_moves() {
        std::vector<PlayerMove> moves = player_.possible_moves();
        std::erase_if(moves, [](const PlayerMove& move) {
            return move.move.kind == Kind::Deliver || move.move.kind == Kind::Drop;
        });
        std::ranges::stable_sort(moves, {}, [](const PlayerMove& move) { return move.move.kind; });
        for (const PlayerMove& move : moves) {
            const std::string label = move_text(move, attempt_, style_.catalog) + "###" + practice::write_move(move);
            if (&move != &moves.front()) continue_row(style_, label);
            handle(move, segment_button(style_, label, is_hinted(move)));
        }
    }

    void draw_result() const {
        const lesson::Task& task = task_.exercise.task;
        const std::vector<raft::Mistake>& suspects = attempt_.challenge().suspects;
        const bool is_finished = player_.is_finished();
        const char* key = !is_finished                                        ? "practice.provoked"
                          : task_.is_homework && !suspects.empty()            ? "practice.recorded"
                          : attempt_.move_count() <= attempt_.challenge().par ? "practice.solved_at_par"
                                                                              : "practice.solved";
        tinted_box(style_, style_.theme.leader, [&] {
            prose(style_,
                  style_.catalog.fill(key, {{"moves", std::to_string(attempt_.move_count())},
                                            {"par", std::to_string(attempt_.challenge().par)}}),
                  style_.theme.leader_text);
        });
        prose(style_, context_.text(player_.effect()), style_.theme.muted_text, kSmall);
        if (!suspects.empty() && (!is_finished || task_.is_homework)) return draw_suspects();
        prose(style_, context_.text(task.why), style_.theme.text);
        if (!task.section.empty()) {
            prose(style_, style_.catalog.fill("practice.section", {{"section", task.section}}), style_.theme.muted_text,
                  kSmall);
        }
    }

    void draw_suspects() const {
        section_heading(style_, style_.text("practice.name_mistake"));
        for (const raft::Mistake suspect : attempt_.challenge().suspects) {
            const bool is_named = player_.suspect() == suspect;
            const std::string answer = practice::write_suspect(suspect);
            if (list_row(style_, {.id = answer,
                                  .text = capitalized(flaw_name(suspect, style_.catalog)),
                                  .is_highlighted = is_named}))
                context_.actions.emplace_back(GiveAnswer{answer});
            if (is_named && !task_.is_homework) {
                prose(style_,
                      style_.catalog.fill("practice.wrong_suspect", {{"does", card_of(suspect, style_.catalog).does}}),
                      style_.theme.trouble_text, kSmall);
            }
        }
    }

    void draw_buttons() const {
        action_button(context_, {.key = "menu.undo", .is_enabled = player_.can_undo(), .begins_row = true},
                      UndoAnswer{});
        action_button(context_, {"practice.restart", player_.can_undo()}, RestartTask{});
        if (player_.is_finished())
            return action_button(context_, {.key = "practice.next", .is_primary = true}, ContinueTask{});
        action_button(
            context_,
            {.key = player_.hint() == Hint::Idea && !task_.is_homework ? "practice.more_hint" : "practice.hint",
             .is_enabled = player_.has_more_hints(),
             .is_primary = true},
            AskForHint{});
    }

    const PracticeContext& context_;
    const Style& style_;
    const OpenExercise& task_;
    const ChallengePlayer& player_;
    const practice::Attempt& attempt_;
    std::optional<render::Target> hovered_; // in the last frame
};

} // namespace

void challenge_page(const PracticeContext& context, const ChallengePlayer& player) {
    ChallengePage(context, player).draw();
}

} // namespace app
