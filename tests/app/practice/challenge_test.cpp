// Tests that challenges cannot be won by clicking blindly, and that they explain each move.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "app/play/files/open_document.h"
#include "app/play/text/flaw_text.h"
#include "app/practice/challenge_text.h"
#include "app/practice/model_answer.h"
#include "raft/sim/random.h"
#include "tests/app/interface.h"
#include "tests/app/practice/practice_helpers.h"

namespace app_tests {
namespace {

using app::ChallengePlayer;
using app::Rating;
using practice::Attempt;
using practice::PlayerMove;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

const std::vector<app::Exercise>& challenges() {
    static const auto kAll = [] {
        auto all = std::get<app::Assignment>(app::load_challenges(assets())).exercises;
        std::erase_if(
            all, [](const auto& exercise) { return !std::holds_alternative<lesson::Challenge>(exercise.task.what); });
        return all;
    }();
    return kAll;
}

const app::Exercise& challenge_named(std::string_view id) {
    return *std::ranges::find(challenges(), id, &app::Exercise::id);
}

Attempt start_of(const app::Exercise& exercise) {
    return {std::get<lesson::Challenge>(exercise.task.what), exercise.setup};
}

app::Answer answer_of(const app::Exercise& exercise, const std::string& script) {
    return app::answer_of_script(exercise, script).value();
}

// The model answer does what the first hint says. This leaves out its last word if that names a hidden mistake.
app::Answer hinted_answer(const app::Exercise& exercise) {
    auto answer = std::get<app::Answer>(app::load_model_answer(assets(), exercise));
    if (!start_of(exercise).challenge().suspects.empty()) answer.pop_back();
    return answer;
}

app::Caption caption_after(std::string_view id, const std::string& script, bool is_homework = false) {
    const app::Exercise& exercise = challenge_named(id);
    ChallengePlayer player(exercise, answer_of(exercise, script), is_homework, languages());
    while (player.is_searching())
        player.continue_search();
    return caption_of(player, exercise, languages().get("en"));
}

const ChallengePlayer& player_of(Interface& ui) {
    return practice_helpers::challenge_of(ui);
}

// Selects the move's node, if it has one, clicks the move, and answers any request for a prediction with yes.
void click_move(Interface& ui, const std::string& word) {
    const std::vector<PlayerMove> moves = player_of(ui).attempt().possible_moves();
    if (const auto move = std::ranges::find(moves, word, practice::write_move); move != moves.end())
        ui.choose({std::string("node ") + raft::name_of(app::owner_of(*move, player_of(ui).attempt()))});
    ui.choose({word});
    if (player_of(ui).prediction()) ui.click("quiz.yes");
}

// --- Winning takes thought ---

struct Click {
    PlayerMove move;
    bool with_reply = false; // the button also delivers the reply to the message
};

// The buttons of all nodes, in the order of the screen.
std::vector<Click> clicks_on_offer(const Attempt& attempt, const app::MoveMenu& menu) {
    std::vector<Click> clicks;
    const auto add = [&](const std::optional<PlayerMove>& move) {
        if (move) clicks.push_back({*move});
        if (move && app::is_about_message(*move) && app::expects_reply(attempt.message_of(*move)->message))
            clicks.push_back({*move, true});
    };
    for (const app::NodeMoves& moves : menu.nodes) {
        add(moves.timer);
        std::ranges::for_each(moves.exchanges, add);
        std::ranges::for_each(moves.local_moves, add);
        std::ranges::for_each(moves.other_messages, add);
    }
    return clicks;
}

// Returns whether a player who always clicks the button that `choose` picks solves the challenge in time.
bool wins_within(std::size_t max_moves, Attempt attempt,
                 const std::function<Click(const std::vector<Click>&)>& choose) {
    app::MoveMenu menu;
    while (!attempt.is_solved() && attempt.move_count() < max_moves) {
        menu = app::move_menu(attempt, menu);
        const std::vector<Click> clicks = clicks_on_offer(attempt, menu);
        if (clicks.empty()) break;
        const Click click = choose(clicks);
        attempt.play(practice::write_move(click.move));
        // Messages are numbered from 0, so the id of the reply is the number of messages sent before it.
        if (click.with_reply) attempt.play("deliver " + std::to_string(menu.messages_sent));
    }
    return attempt.is_solved() && attempt.move_count() <= max_moves;
}

TEST(Challenges, after_the_first_three_are_not_won_without_thought) {
    Interface ui({.page = "place=practice"});
    const app::Course& course = ui.program().course();
    std::vector<const app::CourseItem*> items = course.topic("challenges")->items();
    std::erase_if(items, [](const app::CourseItem* item) { return item->kind != app::kChallengeKind; });
    for (const app::Exercise& exercise : challenges()) {
        if (std::ranges::count(std::span(items).first(3), exercise.id, &app::CourseItem::id) > 0) continue;
        SCOPED_TRACE(exercise.id);
        const Attempt start = start_of(exercise);
        EXPECT_FALSE(wins_within(40, start, [](const std::vector<Click>& clicks) { return clicks.front(); }));
        // The first button is often a timer, so this player prefers the first message.
        EXPECT_FALSE(wins_within(40, start, [](const std::vector<Click>& clicks) {
            const auto message = std::ranges::find_if(clicks, app::is_about_message, &Click::move);
            return message == clicks.end() ? clicks.front() : *message;
        }));
        sim::Random random(1);
        const auto click_at_random = [&](const std::vector<Click>& clicks) {
            return clicks[random.next() % clicks.size()];
        };
        int wins_at_par = 0;
        for (int game = 0; game < 100; ++game) {
            if (wins_within(start.challenge().par, start, click_at_random)) ++wins_at_par;
        }
        EXPECT_LE(wins_at_par, 5);
        RecordProperty(exercise.id, wins_at_par);
    }
}

// A crux is a key delivery, whose effect the student is asked to predict.
TEST(Challenges, are_solved_by_following_their_hint_which_passes_every_milestone_and_a_crux) {
    for (const app::Exercise& exercise : challenges()) {
        SCOPED_TRACE(exercise.id);
        ChallengePlayer player(exercise, {}, /*is_homework=*/false, languages());
        for (const std::string& word : hinted_answer(exercise)) {
            player.give(word);
            if (player.prediction()) player.give("yes");
            while (player.is_searching())
                player.continue_search();
        }
        const lesson::Challenge& challenge = player.attempt().challenge();
        const std::vector<ChallengePlayer::Turn>& turns = player.turns();
        ASSERT_TRUE(player.attempt().is_solved());
        EXPECT_TRUE(!challenge.goals.empty() || !challenge.violation.empty());
        // Before the last move, only one goal is open. If the challenge asks for a violation, all milestones are
        // reached.
        EXPECT_EQ(std::ranges::count(turns[turns.size() - 2].attempt.reached(), false),
                  challenge.goals.empty() ? 0 : 1);
        EXPECT_EQ(std::ranges::count(turns.front().attempt.reached(), true), 0);
        EXPECT_EQ(std::ranges::any_of(turns, &ChallengePlayer::Turn::is_crux), exercise.id != "elect-a-leader");
        // Some move shows a flaw exactly if the cluster has one.
        EXPECT_NE(std::ranges::any_of(turns, [](const auto& turn) { return turn.reason.is_flawed; }),
                  exercise.setup.config.options.is_correct_raft());
        for (const ChallengePlayer::Turn& turn : std::span(turns).subspan(1)) {
            EXPECT_FALSE(turn.dead_end) << turn.move;
            EXPECT_NE(turn.reason.rule.in("en"), "") << turn.move;
        }
    }
}

TEST(Challenges, are_demonstrated_to_their_end_without_waiting_for_a_search) {
    for (const app::Exercise& exercise : challenges()) {
        const auto model = std::get<app::Answer>(app::load_model_answer(assets(), exercise));
        ChallengePlayer player(exercise, {}, /*is_homework=*/false, languages());
        for (std::size_t word = 0; word < model.size(); ++word) {
            player.demonstrate_step(model);
            if (player.prediction()) player.demonstrate_step(model);
        }
        EXPECT_TRUE(player.is_finished()) << exercise.id;
        EXPECT_EQ(player.answer(), model) << exercise.id;
    }
}

TEST(Challenges, report_a_model_answer_that_is_missing_or_impossible) {
    const TempFolder folder;
    std::filesystem::create_directory(folder.path() / "challenges");
    std::ofstream(folder.path() / "challenges" / "solutions.json") << R"({"elect-a-leader": "timeout A, B>C"})";
    for (const std::string id : {"elect-a-leader", "figure-8"}) {
        const auto loaded = app::load_model_answer(folder.path(), challenge_named(id));
        EXPECT_THAT(std::get<file::Problem>(loaded).location, testing::EndsWith("solutions.json: " + id));
    }
}

TEST(Challenges, give_each_move_its_own_label_and_one_place) {
    for (const app::Exercise& exercise : challenges()) {
        sim::Random random(1);
        Attempt attempt = start_of(exercise);
        app::MoveMenu menu;
        for (int count = 0; count < 12 && !attempt.possible_moves().empty(); ++count) {
            menu = app::move_menu(attempt, menu);
            std::vector<Click> clicks = clicks_on_offer(attempt, menu);
            std::erase_if(clicks, [](const Click& click) { return click.with_reply; });
            std::set<std::string> labels;
            for (const PlayerMove& move : attempt.possible_moves()) {
                for (const app::Language& language : languages().all())
                    EXPECT_TRUE(labels.insert(app::move_text(move, attempt, language.catalog)).second) << exercise.id;
                const bool is_in_popup = move.keeps_message || move.move.kind == explore::Move::Kind::Drop;
                EXPECT_EQ(std::ranges::count(clicks, move, &Click::move), is_in_popup ? 0 : 1) << exercise.id;
            }
            attempt.play(practice::write_move(clicks[random.next() % clicks.size()].move));
        }
    }
}

// --- Reasons ---

TEST(Challenges, say_what_decided_and_in_red_what_a_missing_rule_allowed) {
    using Tone = app::Caption::Tone;
    const app::Caption first = caption_after("vote-twice", "timeout A, timeout B, A>C");
    EXPECT_THAT(first.text, AllOf(HasSubstr("C grants its vote to A"), HasSubstr("no other vote")));
    EXPECT_EQ(first.tone, Tone::Plain);
    const app::Caption second = caption_after("vote-twice", "timeout A, timeout B, A>C, B>C");
    EXPECT_THAT(second.text, HasSubstr("although it already voted for A"));
    EXPECT_THAT(second.note, AllOf(HasSubstr("Figure 2"), HasSubstr("one vote per term")));
    EXPECT_EQ(second.tone, Tone::Trouble);
    EXPECT_THAT(caption_after("mistake-2", "timeout A, A>C twice").text, HasSubstr("already voted for A"));
    EXPECT_EQ(caption_after("mistake-1", "timeout A, crash A", /*is_homework=*/true).tone, Tone::Plain)
        << "homework gives nothing away";
}

TEST(Challenges, do_not_say_that_an_entry_of_an_earlier_term_needs_more_copies) {
    const app::Caption caption = caption_after("figure-8", "timeout E, E>B, B>E, E>C, C>E, E>A, A>E, E>A, A>E");
    EXPECT_THAT(caption.text, AllOf(HasSubstr("counting copies cannot commit it"), Not(HasSubstr("majority"))));
    EXPECT_THAT(caption.note, HasSubstr("§5.4.2"));
}

TEST(Challenges, announce_a_dead_end_with_the_move_that_leads_into_it) {
    for (const auto& [id, script] : {std::pair<const char*, std::string>{"split-the-vote", "timeout A, timeout A"},
                                     {"split-the-vote", "timeout A, timeout B, A>C, A>D"},
                                     {"code-1", "timeout C, timeout C, C>A"},
                                     {"code-1", "timeout A, A>B, timeout A"},
                                     {"add-it-twice", "A>B, B>A"},
                                     {"no-leader", "timeout A, A>B, B>A"},
                                     {"overwrite-an-entry", "timeout A, A>B, B>A, A>B, B>A, A>B"},
                                     {"figure-8", "timeout A, A>B, B>A, A>C, C>A, A>E, E>A, A>E"},
                                     {"commit-an-old-entry", "timeout A, A>B, B>A, A>C, C>A, A>C"}}) {
        SCOPED_TRACE(script);
        const std::string without_last_move = script.substr(0, script.rfind(','));
        EXPECT_EQ(caption_after(id, without_last_move).warning, "");
        EXPECT_THAT(caption_after(id, script).warning, HasSubstr("Dead end"));
        EXPECT_EQ(caption_after(id, script, /*is_homework=*/true).warning, "");
    }
}

TEST(Challenges, a_past_term_or_a_cast_vote_is_a_dead_end_without_a_search_and_gets_no_hint) {
    const app::Exercise& exercise = challenge_named("code-1");
    for (const auto& [script, reason] : {std::pair{"timeout C, timeout C, C>A", "A has already voted in term 2"},
                                         {"timeout C, timeout C, timeout C", "C is past term 2"}}) {
        const ChallengePlayer player(exercise, answer_of(exercise, script), /*is_homework=*/false, languages());
        EXPECT_THAT(caption_of(player, exercise, languages().get("en")).warning,
                    AllOf(HasSubstr(reason), HasSubstr("start again")));
        EXPECT_FALSE(player.is_searching());
        EXPECT_FALSE(player.has_more_hints());
    }
}

TEST(Challenges, a_cast_vote_is_no_dead_end_if_the_node_can_vote_again) {
    app::Exercise exercise = challenge_named("code-1");
    exercise.setup.config.options.disabled_rules = {raft::Rule::VoteOncePerTerm};
    const ChallengePlayer player(exercise, answer_of(exercise, "timeout C, timeout C, C>A"), /*is_homework=*/false,
                                 languages());
    EXPECT_FALSE(practice::evident_dead_end(player.attempt()));
}

TEST(Challenges, the_idea_says_to_start_again_once_a_move_is_made) {
    const app::Exercise& exercise = challenge_named("code-1");
    for (const bool is_homework : {false, true}) {
        // In homework, marking a line of code ends the hints, so that case uses a challenge without code.
        const app::Exercise& task = is_homework ? challenge_named("split-the-vote") : exercise;
        const auto note_after = [&](const std::string& script) {
            ChallengePlayer player(task, answer_of(task, script), is_homework, languages());
            player.ask_for_hint();
            EXPECT_EQ(player.hint(), ChallengePlayer::Hint::Idea);
            return caption_of(player, task, languages().get("en")).note;
        };
        EXPECT_EQ(note_after(""), "");
        EXPECT_THAT(note_after("timeout C"), HasSubstr("tart again")); // "Start" or "start"
    }
}

TEST(Challenges, a_dead_end_that_a_search_proves_replaces_the_idea) {
    const app::Exercise& exercise = challenge_named("split-the-vote");
    ChallengePlayer player(exercise, answer_of(exercise, "timeout A, timeout B, A>C, A>D"), /*is_homework=*/false,
                           languages());
    player.ask_for_hint();
    while (player.is_searching())
        player.continue_search();
    EXPECT_THAT(caption_of(player, exercise, languages().get("en")).warning, HasSubstr("Dead end"));
}

TEST(Challenges, a_long_search_for_a_hint_soon_suggests_starting_again) {
    // Both followers now store both entries, so no leader can lack one. The search cannot prove that.
    const app::Exercise& exercise = challenge_named("code-3");
    ChallengePlayer player(exercise, answer_of(exercise, "A>B, A>C"), /*is_homework=*/false, languages());
    player.ask_for_hint();
    player.ask_for_hint();
    const auto text = [&] { return caption_of(player, exercise, languages().get("en")).text; };
    EXPECT_THAT(text(), Not(HasSubstr("start again")));
    // The suggestion appears after half a second, which is 30 frames.
    for (int frame = 0; frame < 31; ++frame)
        player.continue_search();
    EXPECT_TRUE(player.is_searching());
    EXPECT_THAT(text(), HasSubstr("start again"));
}

TEST(Challenges, a_safe_entry_is_no_dead_end_if_the_members_may_change) {
    app::Exercise exercise = challenge_named("overwrite-an-entry");
    exercise.setup.config = practice::cluster_with({{{1}}, {{1}}, {}});
    EXPECT_TRUE(practice::evident_dead_end(start_of(exercise)));
    std::get<lesson::Challenge>(exercise.task.what).moves.changes = true;
    EXPECT_FALSE(practice::evident_dead_end(start_of(exercise)));
}

TEST(Challenges, a_counterexample_says_why_a_node_wins_after_a_commit) {
    const auto scenario = std::get<file::Scenario>(
        app::load_scenario((assets() / "counterexamples/commit_only_current_term.json").string()));
    EXPECT_THAT(app::step_texts(explore::story_of(scenario), languages().get("en").catalog).back(),
                AllOf(HasSubstr("ends in term 2 and the voter’s in term 1"), HasSubstr("B wins")));
}

// --- The page ---

TEST(Challenges, a_finger_solves_figure_8_and_the_screen_says_why_e_won) {
    Interface ui({.size = {393, 660}, .pointing_device = app::PointingDevice::Touch, .page = "challenge=figure-8"});
    ui.click("node E");
    EXPECT_EQ(player_of(ui).attempt().move_count(), 0U) << "choosing a node fires no timer";
    ui.click("timeout E");
    // Messages 0 to 3 are the vote requests to A, B, C and D. "exchange" delivers a request and its reply.
    const render::Rect row_of_a = ui.rect_of("deliver 0").value();
    const render::Rect with_reply = ui.rect_of("exchange 0").value();
    ui.click("exchange 2");
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("will C vote for E?"));
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("1: Yes. 2: No. Log of A"));
    EXPECT_EQ(player_of(ui).attempt().move_count(), 1U);
    EXPECT_THAT(ui.controls_smaller_than(44), testing::IsEmpty());
    ui.click("quiz.no");
    EXPECT_THAT(ui.program().screen_reader_text(),
                AllOf(HasSubstr("Not quite"), HasSubstr("ends in term 3 and the voter’s in term 2"),
                      HasSubstr("Figure 2, RequestVote step 2")));
    EXPECT_EQ(player_of(ui).answer(), (app::Answer{"timeout E", "deliver 2", "deliver 4"}));
    ui.click("menu.undo");
    EXPECT_EQ(player_of(ui).answer(), app::Answer{"timeout E"});
    const float row_spacing = ui.rect_of("deliver 1")->y - row_of_a.y;
    ui.choose({"exchange 2", "quiz.yes", "exchange 1"});
    // Each exchange with a node stays in that node's row.
    for (const float row : {0.0F, 1.0F, 2.0F}) {
        ui.click_at(with_reply.center() + render::Point{0, row * row_spacing});
        ui.click_at(row_of_a.center() + render::Point{0, row * row_spacing});
    }
    EXPECT_EQ(player_of(ui).rating(), Rating::AtPar);
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("E could win because"));
}

TEST(Challenges, a_win_is_replayed_once) {
    Interface ui({.size = {800, 500}, .page = "challenge=elect-a-leader"});
    ui.choose({"timeout A", "exchange 0"});
    ui.run_frames(200);
    EXPECT_TRUE(ui.exists("practice.skip"));
    ui.run_frames(450);
    EXPECT_FALSE(ui.exists("practice.skip"));
    EXPECT_GT(ui.program().screen().as<app::Animated>()->seconds_until_change(), 0);
}

TEST(Challenges, hints_lead_to_the_goal_and_cost_two_stars_until_it_is_solved_without_them) {
    const TempFolder folder;
    const app_tests::Setup setup{.folder = folder.path(), .page = "challenge=split-the-vote"};
    const auto rating = [](Interface& ui) {
        const app::CourseItem& item = *ui.course_item();
        return ui.program().course().kind_of(item).rating_text(item);
    };
    {
        Interface ui(setup);
        ui.click("practice.hint");
        EXPECT_EQ(player_of(ui).hint(), ChallengePlayer::Hint::Idea);
        click_move(ui, "timeout B");
        for (int move = 1; move < 6; ++move) {
            ui.click("practice.hint");
            while (player_of(ui).is_searching())
                ui.run_frames();
            ui.click(practice::write_move(player_of(ui).hinted_move().value()));
            if (player_of(ui).prediction()) ui.click("quiz.no");
        }
        EXPECT_EQ(rating(ui), app::stars_text(Rating::Solved));
        ui.choose({"menu.undo", "practice.restart"});
    }
    Interface ui(setup);
    // The first solution still counts as helped. The second has one move too many, and the third is at par.
    const std::string ending = "A>C, C>A, B>D, D>B";
    for (const auto& [detour, expected] :
         {std::pair{"", Rating::Solved}, {"A>B, ", Rating::WithoutHints}, {"", Rating::AtPar}}) {
        for (const std::string& move :
             answer_of(challenge_named("split-the-vote"), std::string("timeout A, timeout B, ") + detour + ending))
            click_move(ui, move);
        EXPECT_EQ(rating(ui), app::stars_text(expected));
        ui.click("practice.restart");
    }
}

TEST(Challenges, keep_the_par_of_an_older_progress_file) {
    const TempFolder folder;
    // That format stores only numbers of moves. The first is at par, and the second above it.
    std::filesystem::create_directory(folder.path() / "state");
    std::ofstream(folder.path() / "state" / "practice.json")
        << R"({"work": {"challenges": {"finished": {"figure-8": 14, "no-leader": 9}}}})";
    Interface ui({.folder = folder.path()});
    const app::PracticeProgress& progress = app::practice_state(ui.program().workspace()).progress;
    EXPECT_EQ(progress.find("challenges").rating_of(challenge_named("figure-8")), Rating::AtPar);
    EXPECT_EQ(progress.find("challenges").rating_of(challenge_named("no-leader")), Rating::Solved);
}

TEST(Challenges, a_hidden_mistake_must_be_provoked_and_then_named) {
    Interface ui({.page = "challenge=mistake-1"});
    for (const std::string& move : hinted_answer(challenge_named("mistake-1"))) {
        click_move(ui, move);
        EXPECT_THAT(ui.program().screen_reader_text(), Not(testing::AnyOf(HasSubstr("persist"), HasSubstr("rule"))));
    }
    EXPECT_FALSE(ui.exists("name half_is_majority")) << "the last message has not landed yet";
    ui.run_frames(90);
    ui.click("name half_is_majority");
    EXPECT_FALSE(player_of(ui).is_finished());
    ui.click("name vote_not_persisted");
    EXPECT_EQ(player_of(ui).rating(), Rating::Solved);
}

TEST(Challenges, with_code_take_the_wrong_line_first_and_give_half_a_point_for_it) {
    const auto exercise = std::ranges::find_if(challenges(), [](const app::Exercise& candidate) {
        return !std::get<lesson::Challenge>(candidate.task.what).code.empty();
    });
    ASSERT_NE(exercise, challenges().end());
    app::Answer answer = hinted_answer(*exercise);
    Interface ui({.page = "challenge=" + exercise->id});
    ui.click("line 1");
    EXPECT_THAT(ui.program().screen_reader_text(), HasSubstr("not in line 1"));
    EXPECT_FALSE(ui.exists("node A"));
    for (const std::string& word : answer)
        click_move(ui, word);
    EXPECT_EQ(player_of(ui).rating(), Rating::Solved);
    EXPECT_EQ(app::mark_task({}, *exercise, "", player_of(ui).answer()).finish().score, 1);
    EXPECT_EQ(app::mark_task({}, *exercise, "", {answer.front()}).finish().score, 0.5);
    answer.front() = "line 1";
    EXPECT_EQ(app::mark_task({}, *exercise, "", answer).finish().score, 0.5);
    EXPECT_TRUE(ChallengePlayer(*exercise, answer, /*is_homework=*/true, languages()).is_finished())
        << "homework takes any line";
}

TEST(Challenges, with_code_accept_every_line_that_repairs_it) {
    const app::Exercise& exercise = challenge_named("code-4");
    app::Answer answer = hinted_answer(exercise);
    for (std::size_t line = 1; line <= 10; ++line) {
        SCOPED_TRACE(line);
        const bool repairs = line == 5 || line == 8 || line == 10;
        answer.front() = app::write_line(line);
        EXPECT_EQ(app::mark_task({}, exercise, "", answer).finish().score, repairs ? 1 : 0.5);
        EXPECT_EQ(ChallengePlayer(exercise, answer, /*is_homework=*/false, languages()).rating(),
                  repairs ? Rating::AtPar : Rating::None);
    }
}

TEST(Challenges, the_code_of_an_election_resets_the_timer) {
    const std::vector<std::string>& code = std::get<lesson::Challenge>(challenge_named("code-4").task.what).code;
    EXPECT_THAT(std::vector(code.begin(), code.begin() + 4), testing::Contains(HasSubstr("reset the timer")));
}

} // namespace
} // namespace app_tests
