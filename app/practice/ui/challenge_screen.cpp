// The page of a challenge: the cluster with what decided the last move, and beside it the goal and the possible moves.
#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/text/flaw_text.h"
#include "app/play/text/input_group_text.h"
#include "app/play/text/violation_labels.h"
#include "app/play/ui/shared/caption_card.h"
#include "app/practice/challenge_text.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/goal_view.h"
#include "app/practice/ui/move_list.h"
#include "raft/sim/logs.h"
#include "render/cluster_logs.h"
#include "render/format.h"

namespace app {
namespace {

using practice::PlayerMove;
using Turn = ChallengePlayer::Turn;

constexpr float kMediumText = (kNormal + kTitle) / 2;
constexpr float kCodeWidth = 36; // em

// The timing of the replay after a win.
constexpr double kSecondsBeforeReplay = 3;
constexpr double kSecondsPerMove = 1.6;
constexpr double kSecondsPerCrux = 4;

// The answer is the same for all moves of a challenge, so that its layout does not change.
bool is_about_logs(const practice::Attempt& start) {
    const auto has_entries = [](const sim::Server& server) { return sim::log_of(server).last_index() > 0; };
    const auto shows_entries = [](const lesson::Challenge::GoalNode& wanted) {
        return !wanted.log.empty() || wanted.lacks;
    };
    const lesson::Challenge& challenge = start.challenge();
    return challenge.moves.writes || challenge.moves.changes ||
           std::ranges::any_of(start.world().servers, has_entries) ||
           std::ranges::any_of(challenge.picture, shows_entries);
}

// Lists the state and the log of each node, for those who cannot see the picture.
std::string spoken_cluster(const sim::World& world, const render::Catalog& catalog) {
    std::string text;
    for (const sim::Server& server : world.servers) {
        text += render::node_name(server.node.id) + ": " + node_state_text(server, catalog);
        const raft::Log& log = sim::log_of(server);
        std::string terms;
        for (raft::Index i = sim::snapshot_of(server).last_index() + 1; i <= log.last_index(); ++i)
            terms += " " + std::to_string(log.at(i).term);
        if (!terms.empty()) text.append(" · ").append(catalog.get("spoken.terms")).append(terms);
        text += ". ";
    }
    return text;
}

class ChallengePage {
  public:
    ChallengePage(const PracticeContext& context, const ChallengePlayer& player)
        : context_(context),
          style_(context.style),
          memory_(context.memory.challenge),
          task_(context.practice.task()),
          player_(player),
          attempt_(player.attempt()),
          is_compact_(is_stacked(style_) ||
                      ImGui::GetContentRegionAvail().y < move_list_height(style_, attempt_) + style_.em * 19),
          hovered_(std::exchange(memory_.hovered, std::nullopt)) {}

    void draw() {
        const SymbolScope symbols(style_, attempt_.world().node_count());
        if (player_.is_reading_code()) {
            memory_ = {};
            return draw_column(style_, "###code", kCodeWidth, [this] { draw_code_question(); });
        }
        if (is_review() && !memory_.reviewed_turn) {
            memory_.reviewed_turn = player_.turns().size() - 1;
            memory_.was_finished = player_.is_finished();
            if (!style_.reduced_motion) memory_.replay_seconds = 0;
        }
        choose_turn();
        const float height = ImGui::GetContentRegionAvail().y;
        const float moves_height = move_list_height(style_, attempt_) + ImGui::GetFrameHeight() + style_.em * 1.6F;
        draw_panes(style_, task_.exercise.id + (landed_attempt().is_solved() ? "_solved" : ""),
                   {[this] { draw_picture(); }, [this] { draw_panel(); }, [this] { draw_buttons(); },
                    std::clamp(height - moves_height, height * 0.5F, height * 0.6F)});
    }

  private:
    bool is_review() const { return task_.source == OpenExercise::Source::Review; }

    // The picture shows the last turn or the one that a teacher has chosen, except during a replay.
    void choose_turn() {
        const std::vector<Turn>& turns = player_.turns();
        std::optional<double>& seconds = memory_.replay_seconds;
        if (std::exchange(memory_.was_finished, player_.is_finished()) != player_.is_finished()) {
            seconds =
                player_.is_finished() && !style_.reduced_motion ? std::optional(-kSecondsBeforeReplay) : std::nullopt;
        }
        std::size_t turn = memory_.reviewed_turn.value_or(turns.size() - 1);
        // The first frame after a pause may be long.
        if (seconds) *seconds += std::min(0.1, static_cast<double>(ImGui::GetIO().DeltaTime));
        if (seconds >= 0.0) {
            double end = 0;
            for (turn = 0; turn + 1 < turns.size(); ++turn) {
                end += turns[turn].is_crux || turns[turn].reason.is_flawed ? kSecondsPerCrux : kSecondsPerMove;
                if (*seconds < end) break;
            }
            if (turn + 1 == turns.size()) seconds.reset();
        }
        move_picture_to(turn);
    }

    // Going forward by one or two turns, such as a request and its reply, is animated as a step. Any other turn is
    // shown at once.
    void move_picture_to(std::size_t turn) {
        std::optional<Session>& picture = memory_.picture;
        const std::vector<Turn>& turns = player_.turns();
        const std::size_t before = std::exchange(memory_.turn, turn);
        const bool is_step = picture && before < turn && turn <= before + 2;
        if (const practice::Answer answer = player_.answer(); !picture || answer != memory_.pictured_answer) {
            memory_.pictured_answer = answer;
            memory_.turn_before_click = is_step ? std::optional(before) : std::nullopt;
            picture.emplace(attempt_.scenario());
        } else if (turn == before) {
            picture->tick(context_.window.seconds);
            if (picture->step() == nullptr) memory_.turn_before_click.reset();
            return;
        }
        picture->show({0, turns[is_step ? before : turn].attempt.world().now});
        picture->set_plays_steps(!style_.reduced_motion);
        picture->step_to(turns[turn].attempt.world().now);
        picture->tick(0);
    }

    // The goals and the result change only when the message of the last click has landed.
    const practice::Attempt& landed_attempt() const {
        const bool is_landing = memory_.turn_before_click && memory_.picture->step() != nullptr;
        return is_landing ? player_.turns()[*memory_.turn_before_click].attempt : attempt_;
    }

    bool shows_past() const { return memory_.turn + 1 < player_.turns().size(); }

    // --- The picture ---

    void draw_picture() {
        if (is_compact_) goal_strip(context_, landed_attempt());
        const ImVec2 space = ImGui::GetContentRegionAvail();
        const float caption_height =
            std::round(std::min(style_.em * (space.x < style_.em * 40 ? 8.2F : 8.6F), space.y * 0.48F));
        const float strip_height = is_compact_ ? 0 : ImGui::GetTextLineHeightWithSpacing();
        draw_cluster({0, 0, space.x, space.y - caption_height - strip_height - ImGui::GetStyle().ItemSpacing.y});
        draw_caption(current_caption(), caption_height);
        if (!is_compact_) draw_last_moves();
    }

    Caption current_caption() const {
        if (memory_.picture->step() != nullptr && !player_.prediction()) {
            // The effect is not there yet, so the caption names only the move.
            return {context_.text(player_.turns()[memory_.turn].text)};
        }
        if (is_review() && memory_.turn == 0) return {context_.text(task_.exercise.text)};
        if (!shows_past() && !is_review()) {
            Caption caption = caption_of(player_, task_.exercise, style_.languages.get(style_.language));
            if (is_compact_ && memory_.turn == 0 && caption.tone == Caption::Tone::Plain)
                caption.note = style_.text("practice.next_move");
            return caption;
        }
        if (memory_.turn == 0) return {std::string(style_.text("practice.replaying")), "", Caption::Tone::Prompt};
        const Turn& turn = player_.turns()[memory_.turn];
        Caption caption = caption_of(turn.reason, style_.language);
        caption.note = style_.catalog.fill(
            "practice.replay_move",
            {{"number", std::to_string(turn.attempt.move_count())}, {"count", std::to_string(attempt_.move_count())}});
        if (!turn.reason.is_flawed) caption.tone = Caption::Tone::Prompt;
        return caption;
    }

    render::View cluster_view() const {
        render::View view = plain_view(style_);
        view.visible = {.values = false,
                        .rings = false,
                        .logs = false,
                        .clients = false,
                        .client_column = false,
                        .log_space = false};
        view.hovered = hovered_;
        view.reduced_motion = style_.reduced_motion;
        view.motion = memory_.picture->motion();
        if (!attempt_.is_solved() && !is_review()) view.selected = render::NodeTarget{memory_.node};
        if (player_.hinted_move()) view.selected = target_of(*player_.hinted_move(), attempt_);
        if (player_.prediction()) view.selected = render::NodeTarget{player_.prediction()->move.move.node};
        return view;
    }

    // A narrow picture has space either for the ring of nodes or for the table of their logs.
    void draw_cluster(render::Rect area) {
        const practice::Attempt& attempt = player_.turns()[memory_.turn].attempt;
        const sim::World& world = memory_.picture->world();
        render::View view = cluster_view();
        const bool has_table = is_about_logs(player_.turns().front().attempt);
        if (attempt.is_solved() && !is_compact_ && !has_table)
            view.violation = violation_marks(player_.history(), world, style_.catalog);
        const float ring_width = !has_table                    ? area.width
                                 : area.width < style_.em * 44 ? 0
                                                               : std::round(area.width * 0.54F);
        render::Scene scene;
        if (ring_width > 0)
            scene = render::stage_scene(world, view, {0, 0, ring_width, area.height}, context_.memory.node_positions);
        if (has_table) {
            view.visible = {};
            const render::Scene table = render::challenge_log_table(
                world, view, {ring_width + style_.em / 2, 0, area.width - ring_width - style_.em, area.height});
            scene.shapes.insert(scene.shapes.end(), table.shapes.begin(), table.shapes.end());
            scene.hits.insert(scene.hits.end(), table.hits.begin(), table.hits.end());
        }
        scene.area = area;
        const std::optional<render::Target> clicked = scene_item(style_, scene);
        if (collects_accessibility()) describe_picture(spoken_cluster(world, style_.catalog));
        if (clicked && !attempt_.is_solved()) handle_click(*clicked);
    }

    // A click delivers a message. On a node it only shows that node's state and moves.
    void handle_click(const render::Target& clicked) {
        for (const PlayerMove& move : attempt_.possible_moves()) {
            if (move.move.kind != explore::Move::Kind::Deliver || target_of(move, attempt_) != clicked) continue;
            memory_.node = owner_of(move, attempt_);
            return context_.actions.push_back(GiveAnswer{practice::write_move(move)});
        }
        if (const auto* node = std::get_if<render::NodeTarget>(&clicked)) memory_.node = node->node;
        if (const auto* entry = std::get_if<render::EntryTarget>(&clicked)) memory_.node = entry->node;
    }

    void draw_caption(const Caption& caption, float height) const {
        const CaptionCardPlan plan{{ImGui::GetContentRegionAvail().x, height}, is_compact_};
        if (!player_.prediction()) return caption_card(style_, caption, plan);
        caption_card(style_, caption, plan, [this] { draw_prediction_buttons(); });
    }

    void draw_prediction_buttons() const {
        ImGui::PushStyleVarX(ImGuiStyleVar_FramePadding, style_.em * 2.5F);
        action_button(context_, {.key = "quiz.yes", .is_primary = true, .begins_row = true, .choice = 0},
                      GiveAnswer{"yes"});
        action_button(context_, {.key = "quiz.no", .is_primary = true, .choice = 1}, GiveAnswer{"no"});
        ImGui::PopStyleVar();
    }

    void draw_last_moves() const {
        const TextStyle text_style(style_, kSmall);
        const float width = ImGui::GetContentRegionAvail().x - 2 * style_.em;
        std::string line;
        for (std::size_t number = memory_.turn; number > 0; --number) {
            std::string longer = context_.text(player_.turns()[number].text);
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

    // --- Code ---

    void draw_code_question() const {
        if (!is_compact_) title_text(style_, exercise_title(task_.exercise, style_.language, style_.catalog));
        draw_caption(caption_of(player_, task_.exercise, style_.languages.get(style_.language)),
                     std::round(style_.em * (is_compact_ ? 7.5F : 9)));
        draw_code(true);
    }

    void draw_code(bool is_clickable) const {
        const std::vector<std::string>& code = attempt_.challenge().code;
        const SymbolScope plain(style_, 0);
        const TextStyle text_style(style_, is_clickable && !is_compact_ ? kTitle : kNormal);
        const float em = ImGui::GetFontSize();
        const float width = ImGui::GetContentRegionAvail().x;
        ImGui::PushStyleVarY(ImGuiStyleVar_ItemSpacing, 0);
        for (std::size_t line = 1; line <= code.size(); ++line) {
            const std::size_t spaces = std::min(code[line - 1].find_first_not_of(' '), code[line - 1].size());
            const std::string text = code[line - 1].substr(spaces);
            const float indent = std::round(std::min(width / 2, em * (2 + 0.45F * static_cast<float>(spaces))));
            const float text_height = wrapped_height(text, width - indent);
            const ImVec2 size{
                width, std::round(is_clickable ? std::max(style_.touch_size, text_height + em / 2) : text_height + 2)};
            const std::string answer = practice::write_line(line);
            if (!is_clickable) {
                ImGui::Dummy(size);
            } else if (ImGui::InvisibleButton(std::string(text).append("###").append(answer).c_str(), size,
                                              ImGuiButtonFlags_EnableNav)) {
                context_.actions.emplace_back(GiveAnswer{answer});
            }
            const bool is_marked = player_.line() == line;
            if (AccessibleNode* node = accessible_item()) {
                if (!is_clickable) node->role = AccessibleNode::Role::Code;
                node->name = std::to_string(line) + " " + code[line - 1];
                node->is_current = is_marked;
            }
            const render::Color fill = is_marked && !is_clickable
                                           ? render::mixed(style_.theme.trouble, style_.theme.surface, 0.16F)
                                       : is_marked || (is_clickable && ImGui::IsItemHovered()) ? style_.theme.border
                                                                                               : style_.theme.sunken;
            const ImVec2 corner = ImGui::GetItemRectMin();
            ImGui::GetWindowDrawList()->AddRectFilled(
                corner, {corner.x + size.x, corner.y + size.y - (is_clickable ? 1.0F : 0.0F)}, to_u32(fill));
            const float y = std::round(corner.y + (size.y - text_height) / 2);
            const std::string number = std::to_string(line);
            draw_wrapped({std::round(corner.x + em * 1.4F - text_width(number)), y}, width, number,
                         style_.theme.muted_text);
            draw_wrapped({corner.x + indent, y}, width - indent, text, style_.theme.text);
        }
        ImGui::PopStyleVar();
        ImGui::Spacing();
    }

    // --- The panel ---

    // Nothing above the moves changes its height, so they stay in their place.
    void draw_panel() const {
        if (is_review()) return draw_reviewed_moves();
        if (!is_compact_) title_text(style_, exercise_title(task_.exercise, style_.language, style_.catalog));
        if (landed_attempt().is_solved()) return draw_result();
        if (!is_compact_) {
            draw_flaws();
            goal_list(context_, landed_attempt());
            section_heading(style_, style_.text("practice.next_move"));
        }
        if (attempt_.is_solved()) return;
        move_list(context_, player_);
        if (player_.has_seen_idea() && player_.hint() != ChallengePlayer::Hint::Idea) {
            section_heading(style_, style_.text("practice.idea_heading"));
            prose(style_, context_.text(task_.exercise.task.hint), style_.theme.text);
        }
        if (is_compact_ || player_.can_undo() || player_.line() || player_.hint() != ChallengePlayer::Hint::None) {
            section_heading(style_, style_.text("practice.task"));
            prose(style_, context_.text(task_.exercise.text), style_.theme.muted_text);
        }
        if (is_compact_) draw_flaws();
        if (player_.line()) draw_code(false);
    }

    void draw_reviewed_moves() const {
        review_panel(context_);
        if (player_.line()) draw_code(false);
        section_heading(style_, style_.text("review.moves"));
        for (std::size_t turn = 1; turn < player_.turns().size(); ++turn) {
            if (!list_row(style_, {.id = "turn" + std::to_string(turn),
                                   .text = context_.text(player_.turns()[turn].text),
                                   .is_highlighted = turn == memory_.turn}))
                continue;
            memory_.reviewed_turn = turn;
            memory_.replay_seconds.reset();
        }
    }

    void draw_flaws() const {
        if (player_.hides_mistake()) return;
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

    std::string with_counts(std::string_view key) const {
        return style_.catalog.fill(
            key, {{"moves", std::to_string(attempt_.move_count())}, {"par", std::to_string(attempt_.challenge().par)}});
    }

    void draw_rating() const {
        constexpr std::array kKeys{"practice.solved", "practice.without_hints", "practice.at_par"};
        const auto earned = static_cast<std::size_t>(player_.rating());
        const TextStyle text_style(style_, is_compact_ ? kNormal : kTitle, render::Weight::SemiBold);
        for (std::size_t mark = 0; mark < (task_.is_homework ? 1 : kKeys.size()); ++mark) {
            const std::string text = (mark < earned ? "★ " : "☆ ") + std::string(style_.text(kKeys[mark]));
            if (mark > 0) ImGui::SameLine(0, style_.em);
            if (mark > 0 && ImGui::GetContentRegionAvail().x < text_width(text)) ImGui::NewLine();
            text_colored(text, mark < earned ? style_.theme.leader_text : style_.theme.muted_text);
        }
    }

    void draw_result() const {
        const lesson::Task& task = task_.exercise.task;
        const bool keeps_secret = !player_.is_finished() || (task_.is_homework && player_.hides_mistake());
        tinted_box(style_, style_.theme.leader, [&] {
            if (!keeps_secret) return draw_rating();
            prose(style_, style_.text(player_.is_finished() ? "practice.recorded" : "practice.provoked"),
                  style_.theme.leader_text);
        });
        prose(style_, context_.text(player_.breakage()), style_.theme.text);
        if (keeps_secret) return attempt_.challenge().suspects.empty() ? void() : draw_suspects();
        prose(style_, context_.text(task.why), style_.theme.text, is_compact_ ? kNormal : kMediumText);
        if (player_.line()) draw_code(false);
        if (!task.section.empty()) {
            prose(style_, style_.catalog.fill("practice.section", {{"section", task.section}}), style_.theme.muted_text,
                  kSmall);
        }
        if (!task_.is_homework) {
            prose(style_, with_counts(player_.was_helped() ? "practice.was_helped" : "practice.par_result"),
                  style_.theme.muted_text, kSmall);
        }
        next_item_row(context_, true);
    }

    void draw_suspects() const {
        section_heading(style_, style_.text("practice.name_mistake"));
        const std::vector<raft::Mistake>& suspects = attempt_.challenge().suspects;
        if (const auto choice = context_.memory.keys.choice; choice && *choice < suspects.size())
            context_.actions.emplace_back(GiveAnswer{practice::write_suspect(suspects[*choice])});
        for (const raft::Mistake suspect : suspects) {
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

    void draw_replay_button() const {
        ImGui::SameLine();
        const float width = std::max(button_width(style_, style_.text("practice.replay")),
                                     button_width(style_, style_.text("practice.skip")));
        const bool is_replaying = shows_past() && memory_.replay_seconds;
        const char* key = is_replaying ? "practice.skip" : "practice.replay";
        if (!ImGui::Button(style_.imgui_label(key, key).c_str(), {width, 0})) return;
        memory_.replay_seconds = is_replaying ? std::nullopt : std::optional(0.0);
        if (is_review()) memory_.reviewed_turn = player_.turns().size() - 1;
    }

    void draw_buttons() const {
        if (is_review()) {
            review_buttons(context_);
            return draw_replay_button();
        }
        action_button(context_, {.key = "menu.undo", .is_enabled = player_.can_undo(), .begins_row = true},
                      UndoAnswer{});
        action_button(context_, {"practice.restart", player_.can_undo()}, RestartTask{});
        if (player_.is_finished()) {
            draw_replay_button();
            return action_button(context_, {.key = "practice.next", .is_primary = true}, ContinueTask{});
        }
        action_button(context_, {"practice.hint", player_.has_more_hints()}, AskForHint{});
        draw_count();
    }

    void draw_count() const {
        ImGui::SameLine();
        const float available_width = ImGui::GetContentRegionAvail().x;
        std::string label = with_counts("practice.count");
        if (button_width(style_, label) > available_width) label = with_counts("practice.count_short");
        ImGui::SetCursorPosX(ImGui::GetCursorPosX() + std::max(0.0F, available_width - button_width(style_, label)));
        if (flat_button(style_, (label + "###par").c_str())) ImGui::OpenPopup("###about_par");
        item_tooltip(style_, with_counts("practice.par_about"));
        if (!begin_menu_at_item(style_, "###about_par")) return;
        text_wrapped(with_counts("practice.par_about"), style_.theme.text, style_.em * 19);
        ImGui::EndPopup();
        pop_popup_style();
    }

    const PracticeContext& context_;
    const Style& style_;
    ChallengeMemory& memory_;
    const OpenExercise& task_;
    const ChallengePlayer& player_;
    const practice::Attempt& attempt_;
    bool is_compact_;                       // the panel has space only for the moves
    std::optional<render::Target> hovered_; // in the last frame
};

} // namespace

void challenge_page(const PracticeContext& context, const ChallengePlayer& player) {
    ChallengePage(context, player).draw();
}

} // namespace app
