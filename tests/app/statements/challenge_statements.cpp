// What the program says about the moves of a challenge, and about its dead ends.
#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/practice/challenge_text.h"
#include "raft/practice/logs.h"
#include "raft/sim/logs.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

practice::PlayerMove random_player_move(const std::vector<practice::PlayerMove>& moves, sim::Random& random) {
    // A retry is seldom possible, so it is preferred.
    const auto retry =
        std::ranges::find(moves, explore::Move::Kind::Retry, [](const auto& one) { return one.move.kind; });
    if (retry != moves.end() && random.chance(30)) return *retry;
    if (random.chance(60)) return moves.front();
    return moves[random.next() % moves.size()];
}

// Plays random moves in a challenge that allows all kinds of moves, and checks the text and the reason of each.
void check_moves(Moment& moment) {
    if (moment.seed() % 4 != 0) return;
    sim::Random random(moment.seed());
    lesson::Challenge challenge{
        .moves = {
            .timeouts = true, .writes = true, .duplicates = true, .crashes = true, .restarts = true, .changes = true}};
    if (random.chance(50)) // a goal that is never reached, and names a command and stopped nodes
        challenge.goals = {{lesson::NodesAre{.group = {.named = {0}}, .up = false, .value = 7}, {}}};
    lesson::WorldSetup setup;
    setup.config.options = {
        .nodes = 3, .replicate = raft::Replicate::AtOnce, .mistakes = {raft::Mistake::LeaderReadsLocally}};
    if (random.chance(30)) setup.config.disks = practice::cluster_with({{{1}}, {}, {{2}}}).disks;
    if (moment.seed() % 8 == 0) setup.config.options.mistakes.insert(raft::Mistake::AppliesRetryAgain);
    if (moment.seed() % 20 == 0) setup.config.options.disabled_rules = {raft::Rule::LeadWithMajority};
    setup.config.timing.disk = random.chance(20) ? sim::kMillisecond : 0;
    practice::Attempt attempt(challenge, setup);
    std::vector<std::pair<std::string, sim::Time>> texts;
    while (texts.size() < 40 && !attempt.is_solved()) {
        const practice::PlayerMove move = random_player_move(attempt.possible_moves(), random);
        std::string text = app::move_text(move, attempt, Moment::catalog());
        if (move.move.kind == explore::Move::Kind::Deliver)
            text += app::message_fields_text(attempt.message_of(move)->message, Moment::catalog());
        attempt.play(practice::write_move(move));
        texts.emplace_back(text, attempt.world().now);
    }
    const file::Scenario scenario = attempt.scenario();
    const Recording run = record(scenario.config, scenario.inputs, *scenario.until);
    history::Run played(scenario.config, scenario.inputs);
    played.at(*scenario.until);
    const std::vector<history::JudgedStep> steps = history::judged_steps(played, 0, *scenario.until);
    for (const auto& [text, at] : texts) {
        const std::span steps_of_move(std::ranges::lower_bound(steps, at, {}, &history::JudgedStep::at),
                                      std::ranges::upper_bound(steps, at, {}, &history::JudgedStep::at));
        const app::MoveReason reason = app::move_reason(played.history(0), at, steps_of_move, Moment::catalog());
        moment.check_example(text + reason.sentence + reason.rule, {.run = &run, .period = {at, at}});
    }
    moment.check_example(app::node_state_text(attempt.world().servers[0], Moment::catalog()), {.run = &run});
}

// Plays on at random after a dead end, so that the predicates see a future.
void check_dead_ends(Moment& moment) {
    if (moment.seed() % 10 != 0) return;
    sim::Random random(moment.seed());
    // Each goal has its own dead end: the term passes, the vote goes to another node, or the entry becomes safe.
    const lesson::NodesAre leads{.group = {.named = {0}}, .role = raft::Role::Leader, .term = 3};
    const lesson::NodesAre stores{.group = {.named = {0}}, .has_entry = {{1, raft::entry_of_term(1)}}};
    const lesson::NodesAre votes{.group = {.named = {1}}, .term = 3, .voted_for = 2};
    const std::array<lesson::Condition, 4> goals{leads, votes, lesson::Not{{stores}}, lesson::Not{{stores}}};
    const lesson::Condition& goal = goals[moment.seed() / 10 % goals.size()];
    practice::Attempt attempt({.goals = {{goal, {}}}, .moves = {.timeouts = true}},
                              {.config = practice::cluster_with({{{1}}, {}, {{2}}})});
    std::string text;
    sim::Time dead_end_time = 0;
    for (int count = 0; count < 60 && !attempt.is_solved(); ++count) {
        const std::vector<practice::PlayerMove> moves = attempt.possible_moves();
        attempt.play(practice::write_move(moves[random.chance(80) ? 0 : random.next() % moves.size()]));
        if (const auto dead_end = practice::evident_dead_end(attempt); dead_end && text.empty()) {
            text = app::dead_end_text(*dead_end, Moment::catalog());
            dead_end_time = attempt.world().now;
        }
    }
    const file::Scenario scenario = attempt.scenario();
    const Recording run = record(scenario.config, scenario.inputs, *scenario.until);
    moment.check_example(text,
                         {.run = &run, .period = {dead_end_time + 1, run.end.now}, .detail = attempt.is_solved()});
}

// Returns the message that the move delivers, copies or drops.
const raft::Message& moved_message(const Context& context) {
    return std::get<Applied>(context.detail<Example>().events().front().payload).message.value();
}

// Registers statements about the message of a move. They are true if its sender and receiver fit, and its body matches.
template <class Body>
void add_delivery(Registry& registry, Keys keys, bool (*matches)(const Phrase&, const Body&)) {
    registry.statements(keys, [matches](const Phrase& said, const Context& context) {
        const raft::Message& message = moved_message(context);
        return (!said.has("from") || (said.node("from") == message.from && said.node("to") == message.to)) &&
               matches(said, std::get<Body>(message.body));
    });
}

// Registers statements that are true if the move has an input of this type at {node}, for which `matches` holds.
template <class Input>
void add_move(Registry& registry, Keys keys, bool (*matches)(const Phrase&, const Input&, const Event&) = nullptr) {
    registry.statements(keys, [matches](const Phrase& said, const Context& context) {
        return std::ranges::any_of(context.detail<Example>().events(), [&](const Event& event) {
            const auto* input =
                event.as<Applied>() == nullptr ? nullptr : std::get_if<Input>(&event.as<Applied>()->input);
            return input != nullptr && (event.node == raft::kNobody || event.node == said.node("node")) &&
                   (matches == nullptr || matches(said, *input, event));
        });
    });
}

void add_moves(Registry& registry) {
    add_delivery<raft::RequestVote>(registry, {"move.message"},
                                    [](const Phrase& said, const auto&) { return said.text("type") == "RequestVote"; });
    add_delivery<raft::RequestVoteReply>(
        registry, {"move.vote", "move.refusal"},
        [](const Phrase& said, const auto& reply) { return reply.vote_granted == (said.key == "move.vote"); });
    add_delivery<raft::AppendEntries>(
        registry, {"move.heartbeat", "move.entry", "move.entries"}, [](const Phrase& said, const auto& request) {
            // A heartbeat names no entry. One entry has {first} and {entry_term}; several have {first} and {last}.
            if (!said.has("first")) return request.entries.empty();
            return said.number("first") == request.prev_log_index + 1 &&
                   (said.has("last") || said.number("entry_term") == request.entries.entries()[0].term) &&
                   said.number(said.has("last") ? "last" : "first") == request.prev_log_index + request.entries.size();
        });
    add_delivery<raft::AppendEntriesReply>(
        registry, {"move.reply", "move.rejection"},
        [](const Phrase& said, const auto& reply) { return reply.success == (said.key != "move.rejection"); });
    registry.statement("move.retry", [](const Phrase& said, const Context& context) {
        const auto events = context.detail<Example>().events();
        const auto retries = [](const Event& event) {
            return event.as<Applied>() != nullptr && std::holds_alternative<sim::Retry>(event.as<Applied>()->input);
        };
        return std::ranges::any_of(events, retries) && std::ranges::any_of(events, [&](const Event& event) {
                   return event.as<Acted>() != nullptr && event.node == said.node("node");
               });
    });
    add_move<sim::Copy>(registry, {"move.copied"});
    add_move<sim::Drop>(registry, {"move.dropped"});
    add_move<sim::Kill>(registry, {"move.kill"});
    add_move<sim::Restart>(registry, {"move.restart", "move.crash"});
    add_move<sim::EndWrite>(registry, {"move.written"});
    add_move<sim::FireTimer>(
        registry, {"move.timeout", "move.heartbeats"}, [](const Phrase& said, const auto&, const Event& event) {
            return (event.as<Applied>()->node_before.role == raft::Role::Leader) == (said.key == "move.heartbeats");
        });
    add_move<sim::Request>(
        registry, {"move.read", "move.write", "move.write_command"},
        [](const Phrase& said, const auto& request, const Event&) {
            return request.to == said.node("node") &&
                   (request.command.op == raft::Op::Get) == (said.key == "move.read") &&
                   (!said.has("command") || said.text("command") == app::command_text(request.command));
        });
    add_move<sim::ChangeMembers>(registry, {"move.add", "move.remove"},
                                 [](const Phrase& said, const auto& change, const Event& event) {
                                     const bool adds = said.key == "move.add";
                                     return change.members.contains(said.node("server")) == adds &&
                                            sim::current_leader(*event.world) == said.node("node");
                                 });
}

void add_fields(Registry& registry) {
    registry.statement("move.field_term", [](const Phrase& said, const Context& context) {
        return said.number("term") == moved_message(context).term;
    });
    add_delivery<raft::RequestVote>(
        registry, {"move.field_empty", "move.field_last"}, [](const Phrase& said, const auto& request) {
            return request == (said.has("index") ? raft::RequestVote{said.number("index"), said.number("entry_term")}
                                                 : raft::RequestVote{});
        });
    add_delivery<raft::AppendEntries>(registry, {"move.field_previous"}, [](const Phrase& said, const auto& request) {
        return said.number("index") == request.prev_log_index && said.number("entry_term") == request.prev_log_term;
    });
    add_delivery<raft::AppendEntries>(registry, {"move.field_commit"}, [](const Phrase& said, const auto& request) {
        return said.number("index") == request.leader_commit;
    });
    add_delivery<raft::AppendEntriesReply>(
        registry, {"move.field_match", "move.field_mismatch"}, [](const Phrase& said, const auto& reply) {
            return reply.success == (said.key == "move.field_match") &&
                   said.number("index") == (reply.success ? reply.match_index : reply.prev_log_index);
        });
    registry.statement("move.state", [](const Phrase& said, const Context& context) {
        const raft::Node& node = context.detail<Example>().run->end.servers[0].node;
        return said.phrase("role").key == phrases_in(app::role_name(node.role, Moment::catalog())).front().key &&
               said.number("term") == node.current_term && said.number("commit") == node.commit_index &&
               node.voted_for == (said.text("vote") == "–" ? raft::kNobody : said.node("vote"));
    });
    registry.statement("move.no_news", [](const Phrase& said, const Context& context) {
        return said.node("node") == moved_message(context).to &&
               std::ranges::none_of(context.detail<Example>().events(),
                                    [](const Event& event) { return event.as<Acted>() != nullptr; });
    });
}

void add_dead_ends(Registry& registry) {
    registry.statement("move.dead_end", [](const Phrase&, const Context& context) {
        const bool was_solved = std::any_cast<bool>(context.detail<Example>().detail);
        return !was_solved;
    });
    registry.statement("move.dead_term", [](const Phrase& said, const Context& context) {
        return std::ranges::all_of(context.detail<Example>().events(), [&](const Event& event) {
            return event.world == nullptr ||
                   event.world->servers[said.node("node")].node.current_term > said.number("term");
        });
    });
    // The goal in check_dead_ends() needs a vote for node 2.
    registry.statement("move.dead_vote", [](const Phrase& said, const Context& context) {
        return std::ranges::all_of(context.detail<Example>().events(), [&](const Event& event) {
            if (event.world == nullptr) return true;
            const raft::Node& node = event.world->servers[said.node("node")].node;
            return node.current_term > said.number("term") ||
                   (node.current_term == said.number("term") && node.voted_for != raft::kNobody && node.voted_for != 2);
        });
    });
    registry.statement("move.dead_entry", [](const Phrase& said, const Context& context) {
        return !context.detail<Example>().acts(raft::NodeEventKind::BecomesLeader, [&](const Step& step) {
            return !sim::contains_entry(step.after().log, {said.number("index"), said.number("term")});
        });
    });
}

const Registration kChallenges([](Registry& registry) {
    // Questions, goals, and frames around other texts.
    registry.labels(
        {"practice.goal_is", "practice.goal_term", "practice.empty_row", "practice.code_does", "practice.replay_move"});
    // About the user's input and score.
    registry.general_texts({"practice.count_short", "practice.was_helped"});
    // About hints.
    registry.labels({"practice.idea_heading"});
    registry.general_texts({"practice.idea_restart", "practice.idea_restart_or_ask", "practice.no_way_yet"});
    for (const auto add : {add_moves, add_fields, add_dead_ends})
        add(registry);
    registry.source("Moves", check_moves);
    registry.source("Dead ends", check_dead_ends);
});

} // namespace
} // namespace app_tests::statements
