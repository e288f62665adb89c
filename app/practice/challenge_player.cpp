#include "app/practice/challenge_player.h"

#include <algorithm>

#include "app/play/text/flaw_text.h"
#include "app/practice/challenge_text.h"
#include "raft/explore/story.h"
#include "render/scene/format.h"

namespace app {
namespace {

using practice::PlayerMove;
using render::Catalog;

// Returns the catalog key of the question about a message's effect, or nullptr if there is nothing to predict.
const char* question_key(const raft::Message& message, const raft::Node& receiver) {
    if (std::holds_alternative<raft::RequestVote>(message.body)) return "practice.will_vote";
    if (std::holds_alternative<raft::AppendEntries>(message.body)) return "practice.will_accept";
    if (std::holds_alternative<raft::AppendEntriesReply>(message.body)) return "practice.will_commit";
    const bool may_elect =
        std::holds_alternative<raft::RequestVoteReply>(message.body) && receiver.role != raft::Role::Leader;
    return may_elect ? "practice.will_lead" : nullptr;
}

// Returns the right answer to the question of question_key(), from what the receiver did with the message.
bool has_asked_effect(const raft::Message& message, const practice::Attempt& after) {
    using enum raft::NodeEventKind;
    const file::Scenario scenario = after.scenario();
    history::Run run(scenario.config, scenario.inputs);
    const sim::Time now = after.world().now;
    const auto steps = history::judged_steps(run, now - 1, now);
    const auto does = [&](raft::NodeEventKind kind) {
        return !steps.empty() && std::ranges::count(steps.front().events, kind, &raft::NodeEvent::kind) > 0;
    };
    if (!std::holds_alternative<raft::AppendEntries>(message.body))
        return does(GrantsVote) || does(BecomesLeader) || does(Commits);
    return !steps.empty() && !does(RejectsEntries) && after.world().servers[message.to].node.role != raft::Role::Leader;
}

bool is_about_commit(const history::JudgedStep& step) {
    return std::ranges::count(step.judgements, raft::Rule::CommitOnlyOnMajority, &raft::Judgement::rule) > 0;
}

// Of two turns, the one with the greater result teaches more. The criteria are in the order of their importance.
auto instructiveness_of(const ChallengePlayer::Turn& turn) {
    const bool was_predicted = turn.was_predicted_right.has_value();
    const bool was_mispredicted = was_predicted && !*turn.was_predicted_right;
    return std::tuple(was_predicted, was_mispredicted, turn.reason.is_flawed, turn.reason.is_about_commit);
}

// The first hint (the idea) is written for the start of the challenge. After a move, this note advises starting again.
std::string idea_note(const ChallengePlayer& player, const Catalog& catalog) {
    if (player.turns().size() == 1) return {};
    return std::string(catalog.get(player.is_homework() ? "practice.idea_restart" : "practice.idea_restart_or_ask"));
}

} // namespace

ChallengePlayer::ChallengePlayer(const Exercise& exercise, const Answer& answer, bool is_homework,
                                 const Languages& languages, bool was_helped)
    : languages_(&languages),
      is_homework_(is_homework),
      was_helped_(was_helped),
      has_idea_(!exercise.task.hint.empty()) {
    const practice::Attempt start(std::get<lesson::Challenge>(exercise.task.what), exercise.setup);
    turns_.push_back({start, move_menu(start)});
    for (const std::string& word : answer) {
        if (const std::optional<PlayerMove> move = find_move(word)) {
            play(*move);
        } else if (!guess(word)) {
            break;
        }
    }
    update();
}

Answer ChallengePlayer::answer() const {
    Answer answer;
    if (line_) answer.push_back(write_line(*line_));
    for (const Turn& turn : std::span(turns_).subspan(1))
        answer.push_back(turn.move);
    if (suspect_) answer.push_back(write_suspect(*suspect_));
    return answer;
}

bool ChallengePlayer::is_reading_code() const {
    const lesson::Challenge& challenge = attempt().challenge();
    if (challenge.code.empty()) return false;
    const bool is_line_accepted = line_ && (is_homework_ || challenge.is_wrong_line(*line_));
    return !is_line_accepted;
}

bool ChallengePlayer::hides_mistake() const {
    return !attempt().challenge().suspects.empty() || (is_homework_ && !attempt().challenge().code.empty());
}

bool ChallengePlayer::is_finished() const {
    const bool is_named = suspect_ && (is_homework_ || attempt().world().config.options.mistakes.contains(*suspect_));
    return attempt().is_solved() && (attempt().challenge().suspects.empty() || is_named);
}

bool ChallengePlayer::may_show_solution() const {
    return is_finished() && !keeps_mistake_secret();
}

Rating ChallengePlayer::rating() const {
    if (!is_finished()) return Rating::None;
    if (was_helped_) return Rating::Solved;
    return attempt().move_count() <= attempt().challenge().par ? Rating::AtPar : Rating::WithoutHints;
}

// --- Moves and guesses ---

std::optional<PlayerMove> ChallengePlayer::find_move(const std::string& word) const {
    const std::vector<PlayerMove> moves = attempt().possible_moves();
    const auto move = std::ranges::find(moves, word, practice::write_move);
    return is_reading_code() || move == moves.end() ? std::nullopt : std::optional(*move);
}

// Returns the first crux that matches the move, or a later one if the student has already predicted that.
std::optional<std::size_t> ChallengePlayer::crux_of(const PlayerMove& move) const {
    if (move.move.kind != explore::Move::Kind::Deliver) return std::nullopt;
    const raft::Message& message = attempt().message_of(move)->message;
    const std::vector<lesson::Challenge::Crux>& cruxes = attempt().challenge().cruxes;
    std::optional<std::size_t> found;
    for (std::size_t i = 0; i < cruxes.size(); ++i) {
        if (!matches(cruxes[i].message, message, attempt().world())) continue;
        if (cruxes[i].when && !attempt().holds(*cruxes[i].when)) continue;
        found = i;
        if (!predicted_cruxes_.contains(i)) break;
    }
    return found;
}

// Returns false if the word is not a line or suspect that the student may choose now.
bool ChallengePlayer::guess(const std::string& word) {
    const lesson::Challenge& challenge = attempt().challenge();
    if (const auto line = read_line(challenge, word); line && is_reading_code()) {
        line_ = line;
        if (is_reading_code()) was_helped_ = true; // the guess was wrong
        return true;
    }
    const auto suspect = std::ranges::find(challenge.suspects, word, write_suspect);
    if (!attempt().is_solved() || suspect == challenge.suspects.end()) return false;
    suspect_ = *suspect;
    if (!is_finished()) was_helped_ = true; // the guess was wrong
    return true;
}

void ChallengePlayer::play(const PlayerMove& move) {
    Turn turn{.attempt = attempt(),
              .menu = {},
              .move = practice::write_move(move),
              .text = in_all_languages(
                  *languages_, [&](const Catalog& catalog) { return move_text(move, attempt(), catalog); },
                  attempt().world().config.names),
              .is_crux = crux_of(move).has_value(),
              .dead_end = turns_.back().dead_end};
    turn.attempt.play(turn.move);
    turn.menu = move_menu(turn.attempt, turns_.back().menu);
    if (!turn.dead_end && !is_homework_) turn.dead_end = practice::evident_dead_end(turn.attempt);
    turns_.push_back(std::move(turn));
}

// Plays the move, unless it is a crux whose effect the student must predict first.
void ChallengePlayer::ask_or_play(Prediction click) {
    if (click.move.move.kind != explore::Move::Kind::Deliver) return play(click.move);
    const raft::Message message = attempt().message_of(click.move)->message;
    const std::optional<std::size_t> crux = crux_of(click.move);
    const char* key = question_key(message, attempt().world().servers[message.to].node);
    const bool needs_prediction = crux && key != nullptr && !predicted_cruxes_.contains(*crux);
    if (!needs_prediction) return deliver(click, std::nullopt);
    click.question = in_all_languages(
        *languages_,
        [&](const Catalog& catalog) {
            return catalog.fill(key,
                                {{"from", catalog.names().of(message.from)}, {"to", catalog.names().of(message.to)}});
        },
        attempt().world().config.names);
    prediction_ = std::move(click);
}

// `predicted` is the student's prediction, if there is one.
void ChallengePlayer::deliver(const Prediction& click, std::optional<bool> predicted) {
    const raft::Message message = attempt().message_of(click.move)->message;
    const std::optional<std::size_t> crux = crux_of(click.move);
    // A node sends its reply before anything else, so the reply will get the next message number.
    const PlayerMove reply{
        {.kind = explore::Move::Kind::Deliver, .node = message.from, .message = attempt().message_count()}};
    play(click.move);
    turns_.back().is_reply = click.is_reply;
    if (predicted.has_value()) {
        const bool is_right = *predicted == has_asked_effect(message, attempt());
        turns_.back().was_predicted_right = is_right;
        if (is_right) predicted_cruxes_.insert(*crux);
    }
    if (click.with_reply && expects_reply(message) && find_move(practice::write_move(reply)) == reply)
        ask_or_play({.move = reply, .question = {}, .is_reply = true});
}

void ChallengePlayer::give(const std::string& word, bool with_reply) {
    if (prediction_) {
        if (word != "yes" && word != "no") return;
        deliver(*std::exchange(prediction_, std::nullopt), word == "yes");
    } else if (const std::optional<PlayerMove> move = find_move(word)) {
        ask_or_play({*move, {}, with_reply});
    } else if (!guess(word)) {
        return;
    }
    update();
}

void ChallengePlayer::undo() {
    if (!can_undo()) return;
    suspect_.reset();
    if (prediction_) {
        if (prediction_->is_reply) turns_.pop_back(); // the same click has delivered the request
        prediction_.reset();
    } else if (turns_.size() > 1) {
        if (turns_.back().is_reply) turns_.pop_back();
        turns_.pop_back();
    } else {
        line_.reset();
    }
    update();
}

// --- Reasons ---

void ChallengePlayer::explain_new_turns() {
    const auto first =
        std::find_if(turns_.begin() + 1, turns_.end(), [](const Turn& turn) { return turn.reason.what.empty(); });
    if (first == turns_.end()) return;
    const auto all_steps = history::judged_steps(*run_, std::prev(first)->attempt.world().now, attempt().world().now);
    for (Turn& turn : std::span(first, turns_.end())) {
        const sim::Time at = turn.attempt.world().now;
        const std::span steps(std::ranges::lower_bound(all_steps, at, {}, &history::JudgedStep::at),
                              std::ranges::upper_bound(all_steps, at, {}, &history::JudgedStep::at));
        turn.reason.is_about_commit = std::ranges::any_of(steps, is_about_commit);
        for (const Language& language : languages_->all()) {
            MoveReason reason =
                move_reason(history(), at, steps, language.catalog.with_names(attempt().world().config.names));
            // The student is to find a hidden mistake, so the screen does not name it.
            if (keeps_mistake_secret()) {
                reason = {reason.what, reason.what};
            } else if (hides_mistake() && reason.is_flawed) {
                reason.rule = language.catalog.get("practice.mistake_acts");
            } else if (!reason.mistake.empty()) {
                reason.sentence.append(language.catalog.get("language.sentence_separator")).append(reason.mistake);
            }
            turn.reason.what.add(language.code, reason.what);
            turn.reason.sentence.add(language.code, reason.sentence);
            turn.reason.rule.add(language.code, reason.rule);
            turn.reason.is_flawed = reason.is_flawed;
        }
    }
}

// Of a request and its reply, only the more instructive one gets its reason.
void ChallengePlayer::explain_last_click() {
    const auto click = std::span(turns_).last(turns_.back().is_reply ? 2 : 1);
    const Turn& main_turn = *std::ranges::max_element(click, {}, instructiveness_of);
    reason_ = {.what = {}, .sentence = {}, .rule = main_turn.reason.rule, .is_flawed = main_turn.reason.is_flawed};
    for (const Language& language : languages_->all()) {
        std::string text;
        if (main_turn.was_predicted_right.has_value()) {
            const bool was_right = *main_turn.was_predicted_right;
            text = language.catalog.get(was_right ? "practice.predicted" : "practice.mispredicted");
        }
        for (const Turn& turn : click) {
            if (!text.empty()) text += language.catalog.get("language.sentence_separator");
            const bool needs_reason =
                &turn == &main_turn || turn.reason.is_flawed || turn.was_predicted_right.has_value();
            text += (needs_reason ? turn.reason.sentence : turn.reason.what).in(language.code);
            reason_.is_flawed |= turn.reason.is_flawed;
        }
        reason_.sentence.add(language.code, text);
    }
}

// Recomputes all that depends on the answer, and may begin the search for a dead end.
void ChallengePlayer::update() {
    hint_ = Hint::None;
    hinted_move_.reset();
    plays_found_move_ = false;
    search_.reset();
    const file::Scenario scenario = attempt().scenario();
    run_.emplace(scenario.config, scenario.inputs);
    run_->at(attempt().world().now);
    breakage_ = {};
    if (turns_.size() == 1) return;
    explain_new_turns();
    explain_last_click();
    if (attempt().is_solved() && attempt().challenge().goals.empty()) {
        const explore::Breakage breakage = explore::story_of(scenario).breakage;
        breakage_ = in_all_languages(
            *languages_, [&](const Catalog& catalog) { return breakage_text(breakage, catalog); },
            attempt().world().config.names);
    }
    if (is_homework_ || turns_.back().dead_end) return;
    if (auto request = practice::dead_end_request(attempt()))
        search_.emplace(std::move(*request), LiveSearch::kFramesForHint);
}

// --- Hints and dead ends ---

bool ChallengePlayer::has_more_hints() const {
    if (attempt().is_solved() || is_reading_code() || prediction_ || turns_.back().dead_end) return false;
    // In a challenge with code, the idea reveals the faulty line, so homework does not offer it there.
    if (is_homework_) return has_idea_ && hint_ == Hint::None && !line_;
    return hint_ == Hint::None || hint_ == Hint::Idea;
}

void ChallengePlayer::ask_for_hint() {
    if (!has_more_hints()) return;
    was_helped_ = true;
    if (is_homework_ || (has_idea_ && !has_seen_idea_)) {
        if (!is_homework_) has_seen_idea_ = true;
        hint_ = Hint::Idea;
        return;
    }
    find_next_move();
}

// Returns whether the solution continues the moves so far. It may have marked another of the faulty lines.
bool ChallengePlayer::follows(const Answer& solution) const {
    const Answer own = answer();
    const int first_move = line_ ? 1 : 0;
    return own.size() < solution.size() &&
           std::equal(own.begin() + first_move, own.end(), solution.begin() + first_move);
}

void ChallengePlayer::find_next_move() {
    // A new search might find another solution of the same length, and lead the student back and forth.
    if (follows(solution_)) {
        hinted_move_ = find_move(solution_[answer().size()]);
        hint_ = Hint::Move;
        return;
    }
    search_.emplace(attempt().search_request(), LiveSearch::kFramesForHint);
    hint_ = Hint::Searching;
}

bool ChallengePlayer::is_search_slow() const {
    constexpr float kFramesInHalfSecond = 30;
    return search_ && search_->progress() * LiveSearch::kFramesForHint >= kFramesInHalfSecond;
}

void ChallengePlayer::continue_search() {
    search_->advance();
    const std::optional<explore::Finding>& finding = search_->explorer().finding();
    // Unless the student has asked for a hint, the search only tries to prove a dead end.
    if (hint_ != Hint::Searching) {
        if (search_->explorer().status() == explore::Explorer::Status::Proved) {
            turns_.back().dead_end = practice::DeadEnd{};
            hint_ = Hint::None; // the idea would hide the announcement
        }
        if (finding || search_->explorer().proof_gap() || !search_->is_running()) search_.reset();
        return;
    }
    if (search_->is_running()) return;
    const auto solution = finding ? practice::solution_of(attempt(), *finding) : std::nullopt;
    search_.reset();
    hint_ = solution ? Hint::Move : Hint::NoWay;
    if (!solution) return;
    solution_ = answer();
    solution_.insert(solution_.end(), solution->moves.begin(), solution->moves.end());
    hinted_move_ = find_move(solution->moves.front());
    if (plays_found_move_) give(solution->moves.front());
}

// --- Demonstrating a solution ---

void ChallengePlayer::demonstrate_step(const Answer& model) {
    const bool is_stuck =
        turns_.back().dead_end || hint_ == Hint::NoWay || (hint_ == Hint::Searching && is_search_slow());
    if (prediction_) {
        deliver(*std::exchange(prediction_, std::nullopt), std::nullopt);
        update();
    } else if (is_reading_code()) {
        give(model.front()); // the faulty line
    } else if (attempt().is_solved()) {
        give(model.back()); // the hidden mistake
    } else if (follows(model)) {
        give(model[answer().size()]);
    } else if (is_stuck) {
        while (turns_.size() > 1 && !follows(model))
            turns_.pop_back();
        update();
    } else {
        if (hint_ != Hint::Searching) find_next_move();
        plays_found_move_ = true;
        if (hinted_move_) give(practice::write_move(*hinted_move_));
    }
}

// --- Captions ---

Caption caption_of(const ChallengePlayer::Reason& reason, std::string_view language) {
    return {localized_text(reason.sentence, language), localized_text(reason.rule, language),
            reason.is_flawed ? Caption::Tone::Trouble : Caption::Tone::Plain};
}

Caption caption_of(const ChallengePlayer& player, const Exercise& exercise, const Language& language) {
    using Hint = ChallengePlayer::Hint;
    const Catalog& catalog = language.catalog;
    const practice::Attempt& attempt = player.attempt();
    const auto prompt = [](std::string_view text, std::string note = {}) {
        return Caption{std::string(text), std::move(note), Caption::Tone::Prompt};
    };
    if (const auto& prediction = player.prediction()) {
        return prompt(prediction->question.in(language.code),
                      message_fields_text(attempt.message_of(prediction->move)->message, catalog));
    }
    switch (player.hint()) {
        case Hint::Idea: return prompt(localized_text(exercise.task.hint, language.code), idea_note(player, catalog));
        case Hint::Searching:
            return prompt(catalog.get(player.is_search_slow() ? "practice.no_way_yet" : "practice.searching"));
        case Hint::NoWay: return prompt(catalog.get("practice.no_way"));
        case Hint::Move:
            return prompt(
                catalog.fill("practice.try_move", {{"move", move_text(*player.hinted_move(), attempt, catalog)}}));
        case Hint::None: break;
    }
    if (player.is_reading_code()) {
        if (!player.line())
            return {localized_text(exercise.text, language.code), std::string(catalog.get("practice.mark_line"))};
        return {catalog.fill("practice.line_is_right", {{"line", std::to_string(*player.line())}}),
                localized_text(exercise.text, language.code), Caption::Tone::Trouble};
    }
    if (player.turns().size() == 1) {
        if (!player.line()) return {localized_text(exercise.text, language.code)};
        return {catalog.fill(player.hides_mistake() ? "practice.line_recorded" : "practice.line_found",
                             {{"line", std::to_string(*player.line())}})};
    }
    Caption caption = caption_of(player.reason(), language.code);
    if (const auto& dead_end = player.turns().back().dead_end) caption.warning = dead_end_text(*dead_end, catalog);
    return caption;
}

} // namespace app
