#include "app/practice/ui/challenge_view.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/text/violation_labels.h"
#include "app/play/ui/shared/caption_card.h"
#include "app/practice/challenge_text.h"
#include "app/practice/ui/goal_view.h"
#include "app/practice/ui/move_list.h"
#include "app/practice/ui/task_screen.h"
#include "raft/sim/logs.h"
#include "render/scene/format.h"
#include "render/stage/cluster_logs.h"

namespace app {
namespace {

// It looks only at the start of the challenge, so that the layout does not change from move to move.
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
        text += catalog.names().of(server.node.id) + ": " + node_state_text(server, catalog);
        const raft::Log& log = sim::log_of(server);
        std::string terms;
        for (raft::Index i = sim::snapshot_of(server).last_index() + 1; i <= log.last_index(); ++i)
            terms += " " + std::to_string(log.at(i).term);
        if (!terms.empty()) text.append(" · ").append(catalog.get("spoken.terms")).append(terms);
        text += ". ";
    }
    return text;
}

bool needs_compact_panel(const Style& style, const practice::Attempt& attempt) {
    constexpr float kHeightAroundMoves = 19; // em; for the title, the goals and the buttons
    return is_stacked(style) ||
           ImGui::GetContentRegionAvail().y < move_list_height(style, attempt) + style.em * kHeightAroundMoves;
}

struct ClusterAreas {
    render::Rect ring = {}; // empty if there is space only for the table
    render::Rect table = {};
};

// The table of logs is beside the ring or, in a narrow picture, below it.
ClusterAreas ring_and_table_areas(const Style& style, render::Rect area) {
    // In em.
    constexpr float kMinWidthForBoth = 44;
    constexpr float kMinHeightForBoth = 26;
    constexpr float kRingShare = 0.54F;
    const auto table_from = [&](float x, float y) {
        return render::Rect{x + style.em / 2, y, area.width - x - style.em, area.height - y};
    };
    if (area.width >= style.em * kMinWidthForBoth) {
        const float width = std::round(area.width * kRingShare);
        return {{0, 0, width, area.height}, table_from(width, 0)};
    }
    if (area.height < style.em * kMinHeightForBoth) return {.table = table_from(0, 0)};
    const float height = std::round(area.height * kRingShare);
    return {{0, 0, area.width, height}, table_from(0, height)};
}

} // namespace

ChallengeView::ChallengeView(const PageContext& context, const ChallengePlayer& player, ChallengePlayback& playback,
                             render::LayoutCache& node_positions)
    : context_(context),
      style_(context.style),
      player_(player),
      playback_(playback),
      node_positions_(node_positions),
      is_compact_(needs_compact_panel(style_, player.attempt())) {}

Caption ChallengeView::replay_caption() const {
    if (playback_.turn() == 0) return {std::string(style_.text("practice.replaying")), "", Caption::Tone::Prompt};
    const ChallengePlayer::Turn& turn = player_.turns()[playback_.turn()];
    Caption caption = caption_of(turn.reason, style_.language);
    caption.note =
        style_.catalog.fill("practice.replay_move", {{"number", std::to_string(turn.attempt.move_count())},
                                                     {"count", std::to_string(player_.attempt().move_count())}});
    if (!turn.reason.is_flawed) caption.tone = Caption::Tone::Prompt;
    return caption;
}

std::optional<render::Target> ChallengeView::draw(const std::string& id, const Parts& parts) const {
    const SymbolScope symbols(style_, player_.attempt().world().node_count());
    // On a phone, the picture gets the height that the moves leave, within limits.
    const float height = ImGui::GetContentRegionAvail().y;
    const float moves_height = move_list_height(style_, player_.attempt()) + ImGui::GetFrameHeight() + style_.em * 1.6F;
    const float picture_height = std::clamp(height - moves_height, height * 0.5F, height * 0.6F);
    // The result gets an id of its own, so that the panel scrolls back to the top for it.
    const std::string panel_id = playback_.landed_attempt(player_).is_solved() ? id + "_solved" : id;
    std::optional<render::Target> clicked;
    draw_panes(style_, panel_id, {[&] { clicked = draw_picture(parts); }, parts.panel, parts.buttons, picture_height});
    return clicked;
}

std::optional<render::Target> ChallengeView::draw_picture(const Parts& parts) const {
    if (is_compact_) goal_strip(context_, playback_.landed_attempt(player_));
    const ImVec2 space = ImGui::GetContentRegionAvail();
    const bool is_narrow = space.x < style_.em * 40;
    // On a projector, the caption gets the space of the last moves.
    const bool has_last_moves = !is_compact_ && !style_.presenting;
    float caption_em = is_narrow ? 8.2F : 8.6F;
    if (style_.presenting) caption_em = is_narrow ? 11.2F : 9.6F;
    const float caption_height = std::round(std::min(style_.em * caption_em, space.y * 0.48F));
    const float last_moves_height = has_last_moves ? ImGui::GetTextLineHeightWithSpacing() : 0;
    const float cluster_height = space.y - caption_height - last_moves_height - ImGui::GetStyle().ItemSpacing.y;

    const std::optional<render::Target> clicked =
        scene_item(style_, cluster_scene(parts, {0, 0, space.x, cluster_height}));
    if (collects_accessibility()) describe_picture(spoken_cluster(playback_.session().world(), style_.catalog));
    draw_caption(parts.caption, caption_height);
    if (has_last_moves) draw_last_moves();
    return clicked;
}

render::Scene ChallengeView::cluster_scene(const Parts& parts, render::Rect area) const {
    const sim::World& world = playback_.session().world();
    render::View view = plain_view(style_);
    view.visible = {
        .values = false, .rings = false, .logs = false, .clients = false, .client_column = false, .log_space = false};
    view.selected = parts.selected;
    view.hovered = parts.hovered;
    view.reduced_motion = style_.reduced_motion;
    view.motion = playback_.session().motion();
    const bool has_table = is_about_logs(player_.turns().front().attempt);
    const bool is_solved = player_.turns()[playback_.turn()].attempt.is_solved();
    if (is_solved && !is_compact_ && !has_table)
        view.violation = violation_marks(player_.history(), world, style_.catalog);

    const ClusterAreas areas = has_table ? ring_and_table_areas(style_, area) : ClusterAreas{.ring = area};
    render::Scene scene;
    if (areas.ring.width > 0) scene = render::stage_scene(world, view, areas.ring, node_positions_);
    if (has_table) {
        view.visible = {};
        if (playback_.turn() > 0 && !playback_.is_between_turns())
            view.variables_before_step = render::variables_of(player_.turns()[playback_.turn() - 1].attempt.world());
        const render::Scene table = render::challenge_log_table(world, view, areas.table);
        scene.shapes.insert(scene.shapes.end(), table.shapes.begin(), table.shapes.end());
        scene.hits.insert(scene.hits.end(), table.hits.begin(), table.hits.end());
    }
    scene.area = area;
    return scene;
}

void ChallengeView::draw_caption(const Caption& caption, float height) const {
    const CaptionCardPlan plan{{ImGui::GetContentRegionAvail().x, height}, is_compact_};
    if (player_.prediction()) {
        caption_card(style_, caption, plan, [this] { draw_prediction_buttons(); });
    } else if (playback_.is_between_turns()) {
        // The effect is not there yet, so the caption names only the move.
        caption_card(style_, {context_.text(player_.turns()[playback_.turn()].text)}, plan);
    } else {
        caption_card(style_, caption, plan);
    }
}

void ChallengeView::draw_prediction_buttons() const {
    const AccessibleGroup group(style_.text("spoken.choices"));
    ImGui::PushStyleVarX(ImGuiStyleVar_FramePadding, style_.em * 2.5F);
    action_button(context_, {.key = "quiz.yes", .is_primary = true, .begins_row = true, .choice = 0},
                  GiveAnswer{{}, "yes"});
    action_button(context_, {.key = "quiz.no", .is_primary = true, .choice = 1}, GiveAnswer{{}, "no"});
    ImGui::PopStyleVar();
}

// Lists as many of the latest moves as fit into one line.
void ChallengeView::draw_last_moves() const {
    const TextStyle text_style(style_, kSmall);
    const float width = ImGui::GetContentRegionAvail().x - 2 * style_.em;
    std::string line;
    for (std::size_t number = playback_.turn(); number > 0; --number) {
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

void ChallengeView::draw_replay_button() const {
    ImGui::SameLine();
    const float width = std::max(button_width(style_, style_.text("practice.replay")),
                                 button_width(style_, style_.text("practice.skip")));
    const char* key = playback_.is_replaying() ? "practice.skip" : "practice.replay";
    if (!ImGui::Button(style_.imgui_label(key, key).c_str(), {width, 0})) return;
    if (playback_.is_replaying()) {
        playback_.show_turn(std::nullopt);
    } else {
        playback_.start_replay();
    }
}

} // namespace app
