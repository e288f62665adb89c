#include "raft/practice/attempt.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "raft/explore/staging.h"
#include "raft/file/text/command_text.h"
#include "raft/lesson/compile.h"
#include "raft/sim/cursor.h"

namespace practice::inline abi {
namespace {

using Kind = explore::Move::Kind;

constexpr std::size_t kMaxInputs = 2000;

std::optional<lesson::Condition> goal_of(const lesson::Challenge& challenge) {
    return challenge.goals.empty() ? std::nullopt : std::optional(challenge.goals.back().condition);
}

explore::AllowedMoves allowed_in(const lesson::Challenge& challenge) {
    const lesson::Challenge::Moves& moves = challenge.moves;
    return {moves.timeouts, moves.writes, moves.duplicates, moves.restarts || moves.crashes};
}

// The world's inputs up to the time at which the challenge begins.
file::Scenario opening_of(const lesson::WorldSetup& setup) {
    lesson::Lesson lesson;
    lesson.chapters.push_back({.episodes = {{setup, 0}}, .steps = {{}}});
    const sim::Time begin = lesson::compile(std::move(lesson)).steps.front().start;
    file::Scenario opening{.config = setup.config, .inputs = sim::InputSequence(setup.inputs).until(begin).to_vector()};
    if (begin == 0) opening.config.time_mode = sim::TimeMode::Manual;
    opening.until = begin;
    return opening;
}

} // namespace

std::string write_move(const PlayerMove& player_move) {
    // In the order of Move::Kind.
    constexpr std::array<std::string_view, 11> kNames{"deliver", "drop",  "timeout", "write",   "read", "members",
                                                      "written", "crash", "kill",    "restart", "retry"};
    const explore::Move& move = player_move.move;
    std::string text =
        std::string(player_move.keeps_message ? "copy" : kNames[static_cast<std::size_t>(move.kind)]) + ' ';
    if (move.kind == Kind::Deliver || move.kind == Kind::Drop) return text + std::to_string(move.message);
    text += raft::name_of(move.node);
    if (move.command) text += ' ' + file::write_command(*move.command);
    if (!move.members.empty()) text += ' ' + raft::names_of(move.members);
    return text;
}

Attempt::Attempt(lesson::Challenge challenge, const lesson::WorldSetup& setup)
    : challenge_(std::move(challenge)),
      opening_(opening_of(setup)),
      judge_(sim::make_world(opening_.config)),
      player_(sim::World()),
      reached_(challenge_.conditions().size()) {
    const auto listener = [this](const sim::World& world, const sim::TraceEvent& event) { observe(world, event); };
    sim::Cursor cursor(opening_.config);
    cursor.play(sim::InputSequence(opening_.inputs), *opening_.until, listener);
    explore::MovePlayer preparer(cursor.world());
    explore::take_control(preparer, true, listener);
    opening_ = explore::continued(std::move(opening_), preparer);
    player_ = explore::MovePlayer(preparer.world());
    for (const lesson::Challenge::Goal& goal : challenge_.conditions())
        events_.listen_for(goal.condition);
    for (const lesson::Challenge::Crux& crux : challenge_.cruxes) {
        if (crux.when) events_.listen_for(*crux.when);
    }
    check_goals();
}

void Attempt::observe(const sim::World& world, const sim::TraceEvent& event) {
    judge_(world, event);
    events_(world, event);
}

void Attempt::check_goals() {
    for (std::size_t i = 0; i < reached_.size(); ++i)
        reached_[i] = reached_[i] || holds(challenge_.conditions()[i].condition);
    is_solved_ = challenge_.goals.empty() ? judge_.verdict(*opening_.until + 1).is_broken() : reached_.back();
    if (is_solved_) reached_.assign(reached_.size(), true);
}

std::vector<PlayerMove> Attempt::possible_moves() const {
    return moves_with_messages(0, player_.message_count());
}

std::vector<PlayerMove> Attempt::moves_with_messages(std::uint32_t begin, std::uint32_t end) const {
    std::vector<PlayerMove> moves;
    if (is_solved_ || player_.inputs().size() > kMaxInputs) return moves;
    for (std::uint32_t number = begin; number < end; ++number) {
        const sim::InFlight* in_flight = player_.find_message(number);
        if (in_flight == nullptr) continue;
        const explore::Move delivery{.kind = Kind::Deliver, .node = in_flight->message.to, .message = number};
        moves.push_back({delivery});
        if (challenge_.moves.duplicates) moves.push_back({delivery, true});
        moves.push_back({{.kind = Kind::Drop, .node = delivery.node, .message = number}});
    }
    explore::SearchTask task{.allowed = allowed_in(challenge_)};
    task.bounds = {.crashes = challenge_.moves.crashes, .changes = challenge_.moves.changes};
    const explore::GoalTraits traits = explore::traits_of(goal_of(challenge_));
    std::vector<explore::Move> local;
    for (const sim::Server& server : world().servers) {
        task.bounds.log = server.node.log.last_index() + 1;
        explore::add_local_moves(task, traits, server.node, server.up, local);
    }
    for (const explore::Move& move : local) {
        if (player_.is_possible(move)) moves.push_back({move});
    }
    return moves;
}

std::optional<PlayerMove> Attempt::find_move(std::string_view text) const {
    // A move names at most one message. Listing the moves of all messages would make a long answer take quadratic time.
    const std::string_view last_word = text.substr(text.rfind(' ') + 1);
    std::uint32_t message = 0;
    std::from_chars(last_word.data(), last_word.data() + last_word.size(), message);
    const std::vector<PlayerMove> moves = moves_with_messages(message, message + 1);
    const auto move = std::ranges::find(moves, text, write_move);
    return move == moves.end() ? std::nullopt : std::optional(*move);
}

bool Attempt::play(std::string_view text) {
    const std::optional<PlayerMove> move = find_move(text);
    if (!move) return false;
    const auto listener = [this](const sim::World& world, const sim::TraceEvent& event) { observe(world, event); };
    player_.wait(explore::kTimeBetweenMoves, listener);
    player_.play(move->move, listener, move->keeps_message);
    if (move->move.kind != Kind::Drop) ++move_count_;
    check_goals();
    return true;
}

file::Scenario Attempt::scenario() const {
    return explore::continued(opening_, player_);
}

explore::Request Attempt::search_request() const {
    file::Scenario run = scenario();
    return {.flaws = explore::flaws_of(run.config),
            .from = explore::Moment{run.config, std::move(run.inputs), world().now, /*keeps_network=*/true,
                                    /*ignores_past_breakage=*/true},
            .goal = goal_of(challenge_),
            .crashes = challenge_.moves.crashes,
            .changes = challenge_.moves.changes,
            .allowed = allowed_in(challenge_),
            .accepts_stalls = false};
}

std::optional<Solution> solution_of(Attempt attempt, const explore::Finding& finding) {
    // The explorer has numbered the messages in flight from 0 again, so its moves are played beside the attempt.
    explore::MovePlayer searcher(attempt.world());
    const std::size_t moves_before = attempt.move_count();
    Solution solution;
    for (std::size_t i = 0; i < finding.moves.size() && !attempt.is_solved(); ++i) {
        const PlayerMove found{finding.moves[i], explore::is_delivered_again(finding.moves, i)};
        const bool is_about_message = found.move.kind == Kind::Deliver || found.move.kind == Kind::Drop;
        const sim::InFlight* message = is_about_message ? searcher.find_message(found.move.message) : nullptr;
        const std::vector<PlayerMove> possible = attempt.possible_moves();
        const auto same = std::ranges::find_if(possible, [&](const PlayerMove& own) {
            if (message == nullptr) return own == found;
            return own.move.kind == found.move.kind && own.keeps_message == found.keeps_message &&
                   attempt.message_of(own)->id == message->id;
        });
        if (same == possible.end()) return std::nullopt;
        solution.moves.push_back(write_move(*same));
        attempt.play(solution.moves.back());
        searcher.wait(explore::kTimeBetweenMoves); // the node that a retrying client picks depends on the time
        searcher.play(found.move, {}, found.keeps_message);
    }
    solution.move_count = attempt.move_count() - moves_before;
    return attempt.is_solved() ? std::optional(solution) : std::nullopt;
}

std::optional<Solution> solve(const Attempt& start) {
    constexpr std::uint64_t kMaxWork = 60'000'000;
    explore::Explorer explorer(start.search_request());
    explorer.advance(kMaxWork);
    return explorer.finding() ? solution_of(start, *explorer.finding()) : std::nullopt;
}

} // namespace practice::inline abi
