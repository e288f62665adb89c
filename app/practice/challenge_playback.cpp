#include "app/practice/challenge_playback.h"

namespace app {
namespace {

double seconds_in_replay(const ChallengePlayer::Turn& turn) {
    constexpr double kSecondsPerMove = 1.6;
    constexpr double kSecondsPerCrux = 4;
    return turn.is_crux || turn.reason.is_flawed ? kSecondsPerCrux : kSecondsPerMove;
}

} // namespace

void ChallengePlayback::show_turn(std::optional<std::size_t> turn) {
    chosen_turn_ = turn;
    replay_seconds_.reset();
}

void ChallengePlayback::start_replay(double delay_seconds) {
    chosen_turn_.reset();
    replay_seconds_ = -delay_seconds;
}

// Returns the turn that the picture should show now.
std::size_t ChallengePlayback::advance_replay(const ChallengePlayer& player, double seconds) {
    const std::size_t last_turn = player.turns().size() - 1;
    if (replay_seconds_) *replay_seconds_ += seconds;
    if (!is_replaying()) return chosen_turn_.value_or(last_turn);
    double end = 0;
    for (std::size_t turn = 0; turn < last_turn; ++turn) {
        end += seconds_in_replay(player.turns()[turn]);
        if (*replay_seconds_ < end) return turn;
    }
    replay_seconds_.reset();
    return last_turn;
}

void ChallengePlayback::tick(const ChallengePlayer& player, double seconds, bool reduced_motion) {
    const std::size_t before = turn_;
    turn_ = advance_replay(player, seconds);
    const bool has_other_moves = !session_ || player.answer() != answer_;
    if (turn_ == before && !has_other_moves) {
        session_->tick(seconds);
        if (!is_between_turns()) turn_before_click_.reset();
        return;
    }

    // Going forward by one or two turns, such as a request and its reply, is animated. Any other turn is shown at once.
    const bool is_animated = session_ && before < turn_ && turn_ <= before + 2;
    if (has_other_moves) {
        answer_ = player.answer();
        turn_before_click_ = is_animated ? std::optional(before) : std::nullopt;
        session_.emplace(player.attempt().scenario());
    }
    const auto time_of = [&](std::size_t turn) { return player.turns()[turn].attempt.world().now; };
    session_->show({0, time_of(is_animated ? before : turn_)});
    session_->set_plays_steps(!reduced_motion);
    session_->step_to(time_of(turn_));
    session_->tick(0);
}

const practice::Attempt& ChallengePlayback::landed_attempt(const ChallengePlayer& player) const {
    if (turn_before_click_ && is_between_turns()) return player.turns()[*turn_before_click_].attempt;
    return player.attempt();
}

} // namespace app
