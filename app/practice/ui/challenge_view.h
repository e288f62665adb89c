// Shows the cluster of a challenge with a caption, beside a panel. The student's screen and the teacher's review each
// fill that panel in their own way.
#pragma once

#include <functional>

#include "app/framework/ui/page_screen.h"
#include "app/practice/challenge_playback.h"

namespace app {

// Create a new view in each frame, because it refers to that frame's context.
class ChallengeView {
  public:
    ChallengeView(const PageContext& context, const ChallengePlayer& player, ChallengePlayback& playback,
                  render::LayoutCache& node_positions);

    // Returns whether the window is so small that the panel has space only for the moves.
    bool is_compact() const { return is_compact_; }
    // Returns the caption of the turn that the picture shows, with the number of its move.
    Caption replay_caption() const;

    struct Parts {
        Caption caption;
        std::function<void()> panel;
        std::function<void()> buttons;
        std::optional<render::Target> selected = {};
        std::optional<render::Target> hovered = {};
    };
    // Fills the rest of the window. Returns what the user has clicked in the cluster.
    std::optional<render::Target> draw(const std::string& id, const Parts& parts) const;
    // For Parts::buttons: starts a replay, or skips the one that is playing.
    void draw_replay_button() const;

  private:
    std::optional<render::Target> draw_picture(const Parts& parts) const;
    render::Scene cluster_scene(const Parts& parts, render::Rect area) const;
    void draw_caption(const Caption& caption, float height) const;
    void draw_prediction_buttons() const;
    void draw_last_moves() const;

    const PageContext& context_;
    const Style& style_;
    const ChallengePlayer& player_;
    ChallengePlayback& playback_;
    render::LayoutCache& node_positions_;
    bool is_compact_;
};

} // namespace app
