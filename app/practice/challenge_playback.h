// Which turn of a challenge the picture shows, and how it moves from one turn to the next.
#pragma once

#include "app/play/session/session.h"
#include "app/practice/challenge_player.h"

namespace app {

class ChallengePlayback {
  public:
    // Advances the picture by this much real time. Call it in each frame, before any function that takes the player.
    void tick(const ChallengePlayer& player, double seconds, bool reduced_motion);

    // Ends any replay and shows this turn, or the last one for nullopt.
    void show_turn(std::optional<std::size_t> turn);
    // Plays all turns from the first one on, after a delay.
    void start_replay(double delay_seconds = 0);

    const Session& session() const { return *session_; } // has the world to draw; requires a tick()
    std::size_t turn() const { return turn_; }           // the turn that the picture shows or moves to
    bool is_replaying() const { return replay_seconds_ && *replay_seconds_ >= 0; }
    bool is_between_turns() const { return session_ && session_->step() != nullptr; }
    bool is_moving() const { return replay_seconds_ || (session_ && session_->is_moving()); }

    // Returns the attempt without the moves whose messages are still flying in the picture.
    const practice::Attempt& landed_attempt(const ChallengePlayer& player) const;

  private:
    std::size_t advance_replay(const ChallengePlayer& player, double seconds);

    std::optional<Session> session_; // plays the moves of `answer_`
    Answer answer_;
    std::size_t turn_ = 0;
    std::optional<std::size_t> chosen_turn_;
    std::optional<std::size_t> turn_before_click_; // set while the moves of the last click are animated
    std::optional<double> replay_seconds_;         // since the replay began; negative during its delay
};

} // namespace app
