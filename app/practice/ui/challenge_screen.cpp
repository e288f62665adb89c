#include "app/practice/ui/challenge_screen.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/key_input.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/text/flaw_text.h"
#include "app/play/text/input_group_text.h"
#include "app/play/text/spoken_text.h"
#include "app/play/ui/shared/caption_card.h"
#include "app/practice/ui/code_listing.h"
#include "app/practice/ui/goal_view.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

struct AskForHint : ScreenAction {};

// In a LectureStep, this word stands between the answer so far and a move that waits for a prediction.
constexpr std::string_view kPredictingWord = "predict";

void draw_challenge_flaws(const Style& style, const ChallengePlayer& player) {
    if (player.hides_mistake()) return;
    for (const explore::Flaw& flaw : explore::flaws_of(player.attempt().world().config)) {
        const FlawCard card = card_of(flaw, style.catalog);
        tinted_box(style, style.theme.trouble, [&] {
            prose(style, "**" + flaw_title(flaw, style.catalog) + "**", style.theme.trouble_text, kSmall);
            prose(style,
                  card.does.empty() ? style.catalog.fill("practice.rule_says", {{"says", card.says}}) : card.does,
                  style.theme.text, kSmall);
        });
    }
}

// Fills in the number of moves so far and the par, which is the number of moves to aim for.
std::string text_with_par(const Style& style, const ChallengePlayer& player, std::string_view key) {
    return style.catalog.fill(key, {{"moves", std::to_string(player.attempt().move_count())},
                                    {"par", std::to_string(player.attempt().challenge().par)}});
}

void draw_rating(const Style& style, const ChallengePlayer& player, bool is_compact) {
    constexpr std::array kKeys{"practice.solved", "practice.without_hints", "practice.at_par"};
    const auto earned = static_cast<std::size_t>(player.rating());
    const TextStyle text_style(style, is_compact ? kNormal : kTitle, render::Weight::SemiBold);
    const std::size_t star_count = player.is_homework() ? 1 : kKeys.size(); // homework is only solved or not
    for (std::size_t star = 0; star < star_count; ++star) {
        const std::string text = (star < earned ? "★ " : "☆ ") + std::string(style.text(kKeys[star]));
        if (star > 0) ImGui::SameLine(0, style.em);
        if (star > 0 && ImGui::GetContentRegionAvail().x < text_width(text)) ImGui::NewLine();
        text_colored(text, star < earned ? style.theme.leader_text : style.theme.muted_text);
    }
}

void draw_suspects(const PageContext& context, const ChallengePlayer& player) {
    const Style& style = context.style;
    section_heading(style, style.text("practice.name_mistake"));
    const std::vector<raft::Mistake>& suspects = player.attempt().challenge().suspects;
    if (const auto choice = context.keys.choice; choice && *choice < suspects.size())
        context.actions.emplace_back(GiveAnswer{{}, write_suspect(suspects[*choice])});
    for (const raft::Mistake suspect : suspects) {
        const bool is_named = player.suspect() == suspect;
        const std::string answer = write_suspect(suspect);
        if (list_row(
                style,
                {.id = answer, .text = capitalized(flaw_name(suspect, style.catalog)), .is_highlighted = is_named}))
            context.actions.emplace_back(GiveAnswer{{}, answer});
        if (is_named && !player.is_homework()) {
            prose(style, style.catalog.fill("practice.wrong_suspect", {{"does", card_of(suspect, style.catalog).does}}),
                  style.theme.trouble_text, kSmall);
        }
    }
}

void draw_move_count(const Style& style, const ChallengePlayer& player) {
    ImGui::SameLine();
    const float available_width = ImGui::GetContentRegionAvail().x;
    std::string label = text_with_par(style, player, "practice.count");
    if (button_width(style, label) > available_width) label = text_with_par(style, player, "practice.count_short");
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + std::max(0.0F, available_width - button_width(style, label)));
    if (flat_button(style, (label + "###par").c_str())) ImGui::OpenPopup("###about_par");
    item_tooltip(style, text_with_par(style, player, "practice.par_about"));
    if (!begin_menu_at_item(style, "###about_par")) return;
    text_wrapped(text_with_par(style, player, "practice.par_about"), style.theme.text, style.em * 19);
    ImGui::EndPopup();
    pop_popup_style();
}

} // namespace

// --- The state ---

std::string ChallengeScreen::spoken_text() const {
    const Language& language = named_language();
    const Caption caption = caption_of(player_, exercise(), language);
    std::vector<std::string> sentences{caption.text, caption.note, caption.warning,
                                       localized_text(player_.breakage(), language.code)};
    if (player_.may_show_solution()) sentences.push_back(localized_text(exercise().task.why, language.code));
    if (player_.prediction()) {
        const render::Catalog& catalog = language.catalog;
        const sim::World& world = player_.attempt().world();
        const std::vector choices{std::string(catalog.get("quiz.yes")), std::string(catalog.get("quiz.no"))};
        sentences.push_back(spoken_choices(choices));
        sentences.push_back(
            spoken_logs(world, raft::NodeSet::first(world.node_count()), /*with_commands=*/false, catalog));
    }
    std::erase(sentences, "");
    return lesson::strip_markup(raft::join(sentences, " "));
}

// Another screen of the same challenge may have made moves, or given a hint.
void ChallengeScreen::enter() {
    if (lecture() != nullptr) return;
    const bool was_helped = work().stored().helped.contains(exercise().id);
    if (work().stored_answer(task()) == player_.answer() && was_helped == player_.was_helped()) return;
    player_ = work().resume_challenge(task());
    playback_ = {};
}

void ChallengeScreen::tick(const Style& style, double seconds) {
    if (player_.is_searching()) player_.continue_search();
    playback_.tick(player_, seconds, style.reduced_motion);
}

bool ChallengeScreen::handle(const Action& action, Actions& consequences) {
    if (action.is<ContinueTask>()) {
        consequences.push_back(action_after_task());
        return true;
    }
    const bool was_finished = player_.is_finished();
    if (!change_answer(action)) return false;
    if (lecture() != nullptr) return true;
    work().record(task(), player_);
    save_practice_progress(workspace());

    if (action.is<RestartTask>() && was_finished && player_.is_homework())
        consequences.emplace_back(ShowNotice{{.key = "practice.solution_set_aside"}});

    constexpr double kSecondsBeforeReplay = 3;
    if (!player_.is_finished()) {
        playback_.show_turn(std::nullopt);
    } else if (!was_finished && !workspace().settings.reduced_motion) {
        playback_.start_replay(kSecondsBeforeReplay);
    }
    return true;
}

// Returns false if the action is not meant for the player.
bool ChallengeScreen::change_answer(const Action& action) {
    if (const auto* answer = action.get_if<GiveAnswer>()) {
        player_.give(answer->text, answer->with_reply);
    } else if (action.is<Undo>() && can_undo_restart()) {
        work().undo_restart(task());
        player_ = work().resume_challenge(task());
    } else if (action.is<Undo>() || (action.is<PageBack>() && !player_.is_finished())) {
        player_.undo();
    } else if (action.is<RestartTask>() && lecture() != nullptr) {
        begin_at({});
    } else if (action.is<RestartTask>()) {
        player_ = work().restart_challenge(task(), player_);
    } else if (action.is<AskForHint>()) {
        player_.ask_for_hint();
    } else {
        return false;
    }
    return true;
}

// A click delivers a message. On a node it only shows that node's state and moves.
void ChallengeScreen::handle_click(const render::Target& clicked, Actions& actions) {
    const practice::Attempt& attempt = player_.attempt();
    for (const practice::PlayerMove& move : attempt.possible_moves()) {
        if (move.move.kind != explore::Move::Kind::Deliver || target_of(move, attempt) != clicked) continue;
        move_list_.node = owner_of(move, attempt);
        actions.emplace_back(GiveAnswer{{}, practice::write_move(move)});
        return;
    }
    if (const auto* node = std::get_if<render::NodeTarget>(&clicked)) move_list_.node = node->node;
    if (const auto* entry = std::get_if<render::EntryTarget>(&clicked)) move_list_.node = entry->node;
}

// --- In a lecture ---

bool ChallengeScreen::show_next_step(Actions& /*consequences*/) {
    if (player_.is_finished()) {
        // The class must see the result, even if the press comes while the winning message is still flying.
        const bool was_flying = playback_.is_between_turns();
        playback_ = {};
        return was_flying;
    }
    player_.demonstrate_step(model_answer_);
    select_last_mover();
    return true;
}

bool ChallengeScreen::show_previous_step(Actions& /*consequences*/) {
    if (player_.can_undo()) {
        player_.undo();
    } else if (player_.line()) {
        begin_at({});
    } else {
        return false;
    }
    select_last_mover();
    return true;
}

void ChallengeScreen::begin_at(const LectureStep& step) {
    player_ = ChallengePlayer(exercise(), step, /*is_homework=*/false, workspace().languages);
    if (std::ranges::count(step, kPredictingWord) > 0) player_.give(step.back());
    select_last_mover();
}

// Shows the moves of the node that has made the last one, as if the lecturer had clicked it.
void ChallengeScreen::select_last_mover() {
    const std::vector<ChallengePlayer::Turn>& turns = player_.turns();
    move_list_.node = 0;
    if (player_.prediction()) {
        move_list_.node = owner_of(player_.prediction()->move, player_.attempt());
    } else if (turns.size() > 1) {
        const practice::Attempt& before = turns[turns.size() - 2].attempt;
        move_list_.node = owner_of(*before.find_move(turns.back().move), before);
    }
}

LectureStep ChallengeScreen::current_step() const {
    LectureStep step = player_.answer();
    if (const auto& prediction = player_.prediction())
        step.insert(step.end(), {std::string(kPredictingWord), practice::write_move(prediction->move)});
    return step;
}

float ChallengeScreen::fraction_done() const {
    if (player_.is_finished()) return 1;
    const std::size_t made = player_.attempt().move_count();
    return static_cast<float>(made) / static_cast<float>(std::max(made + 1, player_.attempt().challenge().par));
}

// --- Drawing ---

void ChallengeScreen::draw_page(const PageContext& context) {
    constexpr float kCodeWidth = 36; // em
    claim_remote_keys();
    const ChallengeView view(context, player_, playback_, node_positions_);
    if (player_.is_reading_code()) {
        move_list_ = {};
        draw_column(context.style, "###code", kCodeWidth, [&] { draw_code_question(context, view.is_compact()); });
        return;
    }
    const ChallengeView::Parts parts{.caption = current_caption(context, view),
                                     .panel = [&] { draw_panel(context, view.is_compact()); },
                                     .buttons = [&] { draw_buttons(context, view); },
                                     .selected = selected_target(),
                                     .hovered = move_list_.hovered};
    move_list_.hovered.reset(); // the list sets it again for the next frame
    const std::optional<render::Target> clicked = view.draw(exercise().id, parts);
    if (clicked && !player_.attempt().is_solved()) handle_click(*clicked, context.actions);
}

Caption ChallengeScreen::current_caption(const PageContext& context, const ChallengeView& view) const {
    if (playback_.is_replaying()) return view.replay_caption();
    Caption caption = caption_of(player_, exercise(), context.language());
    // A compact panel has no heading above its moves, so the first caption says what to do.
    if (view.is_compact() && playback_.turn() == 0 && caption.tone == Caption::Tone::Plain)
        caption.note = context.style.text("practice.next_move");
    // Marking the faulty line closes the page of code. The note quotes that line, so that the class can read it.
    if (lecture() != nullptr && playback_.turn() == 0 && player_.line())
        caption.note = file::normalize_text(player_.attempt().challenge().code[*player_.line() - 1]);
    return caption;
}

std::optional<render::Target> ChallengeScreen::selected_target() const {
    if (player_.prediction()) return render::NodeTarget{player_.prediction()->move.move.node};
    if (player_.hinted_move()) return target_of(*player_.hinted_move(), player_.attempt());
    if (player_.attempt().is_solved()) return std::nullopt;
    return render::NodeTarget{move_list_.node};
}

void ChallengeScreen::draw_code_question(const PageContext& context, bool is_compact) const {
    const Style& style = context.style;
    const SymbolScope symbols(style, player_.attempt().world().node_count());
    if (!is_compact) title_text(style, title());
    const float caption_height = std::round(style.em * (is_compact ? 7.5F : 9));
    caption_card(style, caption_of(player_, exercise(), context.language()),
                 {{ImGui::GetContentRegionAvail().x, caption_height}, is_compact});
    code_listing(context, player_, is_compact ? kNormal : kTitle);
}

// Nothing above the moves changes its height, so they stay in their place.
void ChallengeScreen::draw_panel(const PageContext& context, bool is_compact) {
    using Hint = ChallengePlayer::Hint;
    const Style& style = context.style;
    const practice::Attempt& landed = playback_.landed_attempt(player_);
    if (!is_compact) title_text(style, title());
    if (landed.is_solved()) {
        draw_result(context, is_compact);
        return;
    }
    if (!is_compact) {
        draw_challenge_flaws(style, player_);
        goal_list(context, landed);
        section_heading(style, style.text("practice.next_move"));
    }
    if (player_.attempt().is_solved()) return; // the winning message is still flying
    move_list(context, player_, move_list_);

    // The panel repeats the idea and the task once the caption no longer shows them.
    if (player_.has_seen_idea() && player_.hint() != Hint::Idea) {
        section_heading(style, style.text("practice.idea_heading"));
        prose(style, context.text(exercise().task.hint), style.theme.text);
    }
    const bool caption_has_moved_on = player_.can_undo() || player_.line() || player_.hint() != Hint::None;
    if (is_compact || caption_has_moved_on) {
        section_heading(style, style.text("practice.task"));
        prose(style, context.text(exercise().text), style.theme.muted_text);
    }
    if (is_compact) draw_challenge_flaws(style, player_);
    if (player_.line()) code_listing(context, player_);
}

void ChallengeScreen::draw_result(const PageContext& context, bool is_compact) const {
    constexpr float kMediumText = (kNormal + kTitle) / 2;
    const Style& style = context.style;
    if (!player_.may_show_solution()) {
        const char* key = player_.is_finished() ? "practice.recorded" : "practice.provoked";
        tinted_box(style, style.theme.leader, [&] { prose(style, style.text(key), style.theme.leader_text); });
        prose(style, context.text(player_.breakage()), style.theme.text);
        if (!player_.attempt().challenge().suspects.empty()) draw_suspects(context, player_);
        return;
    }
    if (lecture() == nullptr) {
        tinted_box(style, style.theme.leader, [&] { draw_rating(style, player_, is_compact); });
    } else if (!is_compact) {
        goal_list(context, player_.attempt());
    }
    prose(style, context.text(player_.breakage()), style.theme.text);
    prose(style, context.text(exercise().task.why), style.theme.text, is_compact ? kNormal : kMediumText);
    if (player_.line()) code_listing(context, player_);
    draw_paper_section(style);
    if (!player_.is_homework() && lecture() == nullptr) {
        const char* key = player_.was_helped() ? "practice.was_helped" : "practice.par_result";
        prose(style, text_with_par(style, player_, key), style.theme.muted_text, kSmall);
    }
    next_item_row(context);
}

void ChallengeScreen::draw_buttons(const PageContext& context, const ChallengeView& view) const {
    const bool can_undo = player_.can_undo() || can_undo_restart();
    action_button(context, {.key = "menu.undo", .is_enabled = can_undo, .begins_row = true}, Undo{});
    action_button(context, {.key = "practice.restart", .is_enabled = player_.can_undo()}, RestartTask{});
    if (lecture() != nullptr) {
        action_button(context, {.key = "practice.hint", .is_enabled = player_.has_more_hints()}, AskForHint{});
        action_button(context, {.key = "lesson.continue", .is_primary = true}, NextInLecture{});
    } else if (player_.is_finished()) {
        view.draw_replay_button();
        action_button(context, {.key = "practice.next", .is_primary = true, .is_next = true}, ContinueTask{});
    } else {
        action_button(context, {.key = "practice.hint", .is_enabled = player_.has_more_hints()}, AskForHint{});
        draw_move_count(context.style, player_);
    }
}

} // namespace app
