// The event list: its sentences, and which of them are shown at which time.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/play/panel_data/event_list_data.h"
#include "raft/sim/logs.h"
#include "raft/sim/situations.h"
#include "render/scene/mentions.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"

namespace {

using app_tests::english;
using app_tests::Interface;

// Returns all sentences up to a position, collected in one pass.
std::vector<app::Sentence> sentences_until(history::Run& run, history::BranchTime position, bool with_minor) {
    std::vector<app::Sentence> all;
    const render::Catalog catalog = english();
    run.at(position);
    for (const auto& [page, record] : run.history(position.branch).events(0, position.at)) {
        if (!with_minor && history::is_minor(page, record)) continue;
        all.push_back(app::sentence_of(page, record, run.config().options.nodes, catalog));
    }
    return all;
}

// The event list at a session's current time.
class List {
  public:
    explicit List(const app::Session& session, std::string_view language = "en")
        : session_(session), catalog_(app_tests::languages().get(language).catalog), language_(language) {}

    const app::EventListData& data() {
        return app::list_events(cache_, session_.history(),
                                {.now = session_.now(), .language = language_, .expanded = expanded_}, catalog_);
    }
    const std::vector<app::ListedEvent>& rows() { return data().rows; }
    std::size_t past_count() { return data().past_count; }
    std::vector<std::string> headings() {
        std::vector<std::string> all;
        for (const app::ListedEvent& row : rows()) {
            if (!row.heading.empty()) all.push_back(row.heading);
        }
        return all;
    }
    std::string newest_title() { return rows()[past_count() - 1].sentences.front().title; }
    void expand(const app::ListedEvent& row) { expanded_.insert(row.expand_key); }

  private:
    const app::Session& session_;
    const render::Catalog& catalog_;
    std::string_view language_;
    history::ExpandedRows expanded_;
    app::EventListCache cache_;
};

// C leads term 1 and commits one write. Then it is killed and restarted.
file::Scenario write_then_kill_leader() {
    return std::get<file::Scenario>(file::read_scenario(
        R"({"raftarium": 1, "inputs": [{"at": 600, "do": "request", "client": 1, "to": "leader", "op": "SET 5"},
            {"at": 900, "do": "kill", "node": "C"}, {"at": 1200, "do": "restart", "node": "C"}]})"));
}

TEST(EventList, has_a_heading_for_each_period_of_leadership) {
    app::Session session(write_then_kill_leader());
    List list(session);
    app_tests::seek_to(session, 2000 * kMs);
    const auto headings = list.headings();
    ASSERT_GE(headings.size(), 4U);
    EXPECT_EQ(headings[0], "Election in term 1: C wins with 3 votes");
    EXPECT_EQ(headings[1], "Term 1 · C leads · 1 entry committed");
    // C is killed at 0.9 s.
    EXPECT_TRUE(headings[2].starts_with("No leader for 0.")) << headings[2];
    EXPECT_TRUE(headings[3].starts_with("Election in term 2: ")) << headings[3];
}

TEST(EventList, rows_up_to_now_do_not_depend_on_later_events) {
    app::Session session(write_then_kill_leader());
    app_tests::seek_to(session, 3000 * kMs);
    List list(session);
    for (const sim::Time now : {100 * kMs, 200 * kMs, 640 * kMs, 900 * kMs, 905 * kMs, 1200 * kMs}) {
        app_tests::seek_to(session, now);
        const std::vector<app::ListedEvent> rows = list.rows();
        ASSERT_GT(rows.size(), list.past_count()) << "later events are known and listed below";
        for (std::size_t i = 0; i < rows.size(); ++i) {
            const bool past = i < list.past_count();
            EXPECT_EQ(rows[i].at <= now, past);
            EXPECT_TRUE(past || rows[i].heading.empty());
        }
        // A session that never went further shows the same past rows.
        app::Session fresh(write_then_kill_leader());
        app_tests::seek_to(fresh, now);
        List fresh_list(fresh);
        const std::vector<app::ListedEvent>& known = fresh_list.rows();
        ASSERT_EQ(known.size(), list.past_count());
        for (std::size_t i = 0; i < known.size(); ++i) {
            EXPECT_EQ(known[i].heading, rows[i].heading) << now;
            EXPECT_EQ(known[i].sentences.front().title, rows[i].sentences.front().title) << now;
        }
    }
}

TEST(EventList, groups_similar_steps_into_one_row) {
    app::Session session(write_then_kill_leader());
    app_tests::seek_to(session, 880 * kMs);
    List list(session);
    int matching_rows = 0;
    for (const app::ListedEvent& row : list.rows()) {
        if (row.sentences.front().title != "A, B, D and E append entry 1 (SET 5)") continue;
        ++matching_rows;
        EXPECT_EQ(row.step_count, 4U);
    }
    EXPECT_EQ(matching_rows, 1);
}

bool has_title(std::span<const app::ListedEvent> rows, std::string_view text) {
    return std::ranges::any_of(rows, [&](const app::ListedEvent& row) {
        return std::ranges::any_of(
            row.sentences, [&](const auto& sentence) { return sentence.title.find(text) != std::string::npos; });
    });
}

TEST(EventList, mentions_too_few_copies_only_if_no_majority_is_reachable) {
    const std::string too_few = "C cannot yet conclude that entry 1 is committed";
    app::Session session(write_then_kill_leader());
    app_tests::seek_to(session, 880 * kMs);
    EXPECT_FALSE(has_title(List(session).rows(), too_few)) << "every entry passes through that state";
    file::Scenario scenario = write_then_kill_leader();
    // The leader C gets the write when it can reach only D.
    scenario.inputs = {{550 * kMs, sim::Partition{{1, 1, 2, 2, 1}}},
                       {600 * kMs, sim::Request{1, raft::NodeId{2}, {raft::Op::Set, 5}}}};
    app::Session partitioned(scenario);
    app_tests::seek_to(partitioned, 880 * kMs);
    List list(partitioned);
    EXPECT_TRUE(has_title(list.rows(), too_few));
}

TEST(EventList, groups_a_steady_load_into_one_row_that_expands_to_its_entries) {
    file::Scenario scenario = write_then_kill_leader();
    // Ten writes a second, which makes 15 by the time that is checked.
    scenario.inputs = {{600 * kMs, sim::Load{1, 10, std::nullopt, {raft::Op::Add, 1}}}};
    app::Session session(scenario);
    app_tests::seek_to(session, 2090 * kMs);
    List list(session);
    const app::ListedEvent row = list.rows()[list.past_count() - 1];
    EXPECT_EQ(row.sentences.front().title, "Steady load: 15 entries committed");
    EXPECT_EQ(row.step_count, 15U);
    const std::size_t collapsed_size = list.rows().size();
    EXPECT_EQ(list.rows()[collapsed_size - 2].at, 600 * kMs) << "the previous row starts the load";
    list.expand(row);
    EXPECT_GE(list.rows().size(), collapsed_size + 14);
    EXPECT_LE(list.rows().size(), collapsed_size + 15) << "one more entry may be in flight";
    EXPECT_TRUE(has_title(list.rows(), "advances commitIndex to 15"));
}

TEST(EventList, finds_the_newest_event_however_long_ago_it_was) {
    app::Session session(app_tests::quiet_scenario());
    app_tests::seek_to(session, 1800 * sim::kSecond);
    List list(session);
    ASSERT_GE(list.rows().size(), 3U);
    EXPECT_TRUE(list.newest_title().find("rounds of heartbeats") != std::string::npos) << list.newest_title();
}

TEST(EventList, lists_a_minor_event_of_the_current_time_below_the_last_row) {
    app::Session session(write_then_kill_leader());
    app_tests::seek_to(session, 500 * kMs);
    session.apply(app::SeekForward{app::MessageTo{0}});
    session.tick(0);
    app::EventListCache cache;
    const history::ExpandedRows expanded;
    const app::EventListData& list =
        app::list_events(cache, session.history(),
                         {.now = session.now(), .language = "en", .expanded = expanded, .paused = true}, english());
    const app::ListedEvent& row = list.lines[list.current_line];
    EXPECT_EQ(row.at, session.now());
    EXPECT_EQ(row.sentences.at(0).title, "A accepts the heartbeat from C");
    EXPECT_THAT(list.lines.at(list.current_line - 1).details, testing::IsEmpty()) << "the event is not about that row";
}

TEST(EventList, drops_the_events_of_a_replaced_branch) {
    app::Session session(write_then_kill_leader());
    List list(session);
    app_tests::seek_to(session, 2000 * kMs);
    list.rows(); // updates the cache
    app_tests::seek_to(session, 700 * kMs);
    session.apply(app::ApplyInputs{sim::Kill{4}});
    session.tick(0);
    EXPECT_EQ(list.newest_title(), "E crashes");
    EXPECT_EQ(list.rows().size(), list.past_count()) << "no later events are known";
    session.apply(app::Undo{});
    session.tick(0);
    list.rows(); // updates the cache
    EXPECT_NE(list.newest_title(), "E crashes");
}

TEST(EventList, has_complete_texts_in_every_language) {
    for (const app::Language& language : app_tests::languages().all()) {
        app::Session session(write_then_kill_leader());
        app_tests::seek_to(session, 2500 * kMs);
        List list(session, language.code);
        for (const app::ListedEvent& row : list.rows()) {
            EXPECT_EQ(row.heading.find('{'), std::string::npos) << row.heading;
            for (const app::Sentence& sentence : row.sentences)
                EXPECT_EQ(sentence.title.find('{'), std::string::npos) << sentence.title;
        }
    }
}

// B leads, and ends up in the minority. Each side gets a write, and then the partition is healed.
file::Scenario write_to_both_sides(const std::string& second_write = R"("to": "B", "retries": false)") {
    return std::get<file::Scenario>(file::read_scenario(R"({"raftarium": 9, "inputs": [
        {"at": 100, "do": "timeout", "node": "B"},
        {"at": 600, "do": "request", "client": 1, "to": "B", "op": "SET 5"},
        {"at": 900, "do": "partition", "groups": ["AB", "CDE"]},
        {"at": 910, "do": "request", "client": 1, "op": "SET 3", )" +
                                                        second_write + R"(},
        {"at": 1500, "do": "request", "client": 2, "to": "D", "op": "SET 8"},
        {"at": 2000, "do": "heal"}]})"));
}

// Returns the lines that the Events tab shows, each with its notes.
std::vector<std::string> visible_lines(Interface& ui) {
    std::vector<std::string> all;
    for (const app::ListedEvent& line : ui.data().events->lines) {
        all.push_back(line.sentences.front().title);
        for (const std::string& note : line.always_shows_details ? line.details : std::vector<std::string>())
            all.back() += " / " + note;
    }
    return all;
}

// A story is a line that summarizes all events of one request, election or log repair.
TEST(EventList, tells_a_partition_and_its_repair_in_one_line_for_each_story) {
    Interface ui({.scenario = write_to_both_sides()});
    ui.pause_at(2200 * kMs);
    EXPECT_THAT(
        visible_lines(ui),
        testing::ElementsAre(testing::_, "B wins term 1", "SET 5 is committed", testing::HasSubstr("A B | C D E"),
                             testing::EndsWith("wins term 2"), "SET 8 is committed", testing::_, "B steps down",
                             "SET 3 is lost: B could not commit it / Client 1 does not retry.",
                             testing::EndsWith("overwrites entries on A and B")));
}

TEST(EventList, dates_a_win_and_a_commit_by_when_they_happen) {
    Interface ui({.scenario = std::get<file::Scenario>(file::read_scenario(R"({"raftarium": 9, "nodes": 3,
        "replicate": "at_once", "timing": {"election_ms": [500, 600], "latency_ms": [40, 40]}, "inputs": [
        {"at": 100, "do": "timeout", "node": "A"},
        {"at": 400, "do": "request", "client": 1, "to": "A", "op": "SET 4"}]})"))});
    ui.pause_at(800 * kMs);
    std::vector<std::pair<std::string, sim::Time>> lines;
    for (const app::ListedEvent& line : ui.data().events->lines)
        lines.emplace_back(line.sentences.front().title, line.at);
    EXPECT_THAT(lines, testing::Contains(testing::Pair("A wins term 1", 180 * kMs)));
    EXPECT_THAT(lines, testing::Contains(testing::Pair("SET 4 is committed", 520 * kMs)));
}

TEST(EventList, lists_concurrent_writes_in_the_order_of_the_log) {
    file::Scenario scenario = app_tests::quiet_scenario();
    for (raft::ClientId client = 1; client <= 10; ++client)
        scenario.inputs.push_back({600 * kMs, sim::Request{client, std::nullopt, {raft::Op::Set, client}}});
    Interface ui({.scenario = scenario});
    ui.pause_at(800 * kMs);
    std::vector<std::string> expected{"C wins term 1"};
    for (raft::Index index = 1; index <= 10; ++index)
        expected.push_back(app::command_text(ui.world().servers[0].node.log.at(index).command) + " is committed");
    EXPECT_EQ(visible_lines(ui), expected);
}

TEST(EventList, lists_a_crash_before_the_copies_that_the_next_leader_makes) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 600 * kMs});
    ui.apply(app::ApplyInputs(sim::inputs_for(sim::Situation::KillAfterFirstCopy, ui.world()).value()));
    ui.apply(app::ApplyInputs{sim::FireTimer{0}}); // A has the copy
    ui.pause_at(750 * kMs);
    std::string lines;
    for (const std::string& line : visible_lines(ui))
        lines += line + "; ";
    EXPECT_THAT(lines, testing::ContainsRegex("C crashes.*A wins term 2.*SET 1 is in 5 of 5 logs"));
}

TEST(EventList, a_story_says_only_what_is_known_now_and_later_events_are_folded) {
    Interface ui({.scenario = write_to_both_sides()});
    ui.pause_at(2200 * kMs);
    for (const sim::Time now : {105 * kMs, 601 * kMs, 620 * kMs, 1000 * kMs, 1900 * kMs, 2030 * kMs}) {
        ui.pause_at(now);
        Interface fresh({.scenario = write_to_both_sides()});
        fresh.pause_at(now);
        std::vector<std::string> expected = visible_lines(fresh);
        expected.emplace_back("Later events");
        EXPECT_EQ(visible_lines(ui), expected) << now;
    }
}

TEST(EventList, a_story_and_the_later_events_unfold_without_moving_the_time) {
    Interface ui({.scenario = write_to_both_sides(), .settings = {.timeline = false}});
    ui.pause_at(2200 * kMs);
    ui.pause_at(1000 * kMs);
    EXPECT_THAT(visible_lines(ui),
                testing::Contains("SET 3 waits at B: 2 of 5 copies / The client has been waiting since 0.910 s."));
    ui.click("story");
    EXPECT_THAT(visible_lines(ui), testing::Contains("B becomes leader of term 1"));
    ui.click("later_events");
    EXPECT_THAT(visible_lines(ui), testing::Contains("Client 2 sends SET 8 to D"));
    EXPECT_EQ(ui.session().now(), 1000 * kMs);
}

TEST(EventList, explains_a_redirect_across_a_partition) {
    Interface ui({.scenario = write_to_both_sides(R"("to": "C")")});
    ui.pause_at(1000 * kMs);
    EXPECT_THAT(visible_lines(ui),
                testing::Contains(testing::EndsWith("C redirected the client to B. Cut links do not affect clients.")));
}

TEST(EventList, does_not_call_a_write_lost_that_its_client_sends_again) {
    Interface ui({.scenario = write_to_both_sides(R"("to": "leader")")});
    for (sim::Time now = 2000 * kMs; now < 2300 * kMs; now += 5 * kMs) {
        ui.pause_at(now);
        EXPECT_THAT(visible_lines(ui), testing::Each(testing::Not(testing::HasSubstr("lost"))));
    }
    EXPECT_THAT(visible_lines(ui), testing::Contains("SET 3 is committed"));
}

TEST(EventList, tells_each_of_two_writes_that_reach_the_leader_at_the_same_moment) {
    file::Scenario scenario = write_then_kill_leader();
    scenario.config.timing.latency = {10 * kMs, 10 * kMs};
    scenario.inputs = {{600 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 1}}},
                       {600 * kMs, sim::Request{2, std::nullopt, {raft::Op::Set, 2}}}};
    Interface ui({.scenario = scenario});
    ui.pause_at(800 * kMs);
    EXPECT_THAT(visible_lines(ui), testing::IsSupersetOf({"SET 1 is committed", "SET 2 is committed"}));
}

TEST(EventList, calls_a_write_lost_only_if_it_is_never_committed) {
    int lost_count = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        // Each write has its own value and client, and goes to a random node of a cluster whose partition keeps
        // changing.
        sim::Random random(seed);
        std::vector<sim::TimedInput> inputs{{sim::testing::kScenarioLength, sim::Heal{}}};
        for (raft::ClientId client = 1; client < 30; ++client) {
            const sim::Time at = 100 * kMs * client;
            const auto node = static_cast<raft::NodeId>(random.between(0, 4));
            inputs.push_back({at, sim::Request{client, node, {raft::Op::Set, client}, random.chance(30)}});
            if (client % 4 == 0) inputs.push_back({at + 20 * kMs, sim::testing::random_partition(random)});
        }
        history::Run run(sim::Config{}, inputs);
        const sim::World end = run.at(2 * sim::testing::kScenarioLength);
        const raft::Log* committed = sim::Commitments(end).log();
        for (sim::Time now = 0; now < end.now && committed != nullptr; now += end.now / 12) {
            const history::ExpandedRows none;
            app::EventListCache cache;
            // With fewer rows, some stories have begun before the first one.
            const app::EventListView view{
                .now = now, .expanded = none, .limits = {seed % 2 == 1 ? 120U : 960U, 0}, .world = &run.at(now)};
            const render::Catalog& catalog = app_tests::languages().get("en").catalog;
            for (const app::ListedEvent& line : app::list_events(cache, run.history(0), view, catalog).lines) {
                const std::string& title = line.sentences.front().title;
                const bool is_summary = line.fold_key != 0;
                if (!is_summary || !render::contains_words(title, "lost")) continue;
                ++lost_count;
                for (raft::Index index = 1; index <= end.committed.index; ++index) {
                    EXPECT_FALSE(render::contains_words(title, app::command_text(committed->at(index).command)))
                        << "seed " << seed << ": " << title;
                }
            }
        }
    }
    EXPECT_GT(lost_count, 10);
}

// "A" can be a node or the English article. Each text must mention as many nodes with A in its placeholders as with B,
// and capitalizing a leading "a" must not add one.
TEST(Sentence, of_the_catalog_has_a_symbol_for_each_node_and_none_for_an_article) {
    for (const app::Language& language : app_tests::languages().all()) {
        const render::Catalog& catalog = language.catalog;
        const auto count_nodes = [&](const std::string& text) {
            return std::ranges::count(render::find_mentions(text, {2}, &catalog), render::Mention::Kind::Node,
                                      &render::Mention::kind);
        };
        for (const auto& [key, text] : catalog.all()) {
            const bool has_plural_forms = text.find('|') != std::string::npos;
            const auto filled_with = [&, &name = key](const std::string& node, bool is_plural) {
                return catalog.fill(name, {{"node", node},
                                           {"nodes", is_plural && has_plural_forms ? node + " and C" : node},
                                           {"count", is_plural ? "2" : "1"},
                                           {"peer", node},
                                           {"from", node},
                                           {"to", node},
                                           {"leader", node},
                                           {"candidate", node}});
            };
            for (const bool is_plural : {false, true}) {
                EXPECT_EQ(count_nodes(filled_with("A", is_plural)), count_nodes(filled_with("B", is_plural)))
                    << filled_with("A", is_plural);
            }
            if (text.starts_with("a ")) {
                EXPECT_EQ(count_nodes("A" + text.substr(1)), count_nodes(text)) << text;
            }
        }
    }
    // In "A lost message. A lost it.", only the second A, at offset 16, is a node.
    const render::Catalog catalog({{"lost", "A lost message. {node} lost it."}, {"old", "{node} set it"}});
    EXPECT_EQ(render::find_mentions(catalog.fill("lost", {{"node", "A"}}), {5}, &catalog).at(0).offset, 16U);
    EXPECT_EQ(render::find_mentions("A set it", {5}, &catalog).size(), 1U) << "grammar alone would allow the article";
}

TEST(Sentence, mentions_a_disabled_rule_that_was_ignored) {
    sim::Config config;
    config.options.disabled_rules.insert(raft::Rule::VoteOncePerTerm);
    history::Run run(config, {{10 * kMs, sim::FireTimer{0}}, {10 * kMs, sim::FireTimer{1}}});
    const std::string note = "; it ignores the rule “one vote per term” (RequestVote step 2 · §5.2)";
    int second_votes = 0;
    for (const app::Sentence& sentence : sentences_until(run, {0, 60 * kMs}, /*with_minor=*/true)) {
        if (!sentence.detail.ends_with(note)) continue;
        ++second_votes;
        EXPECT_TRUE(sentence.title.find("grants its vote") != std::string::npos) << sentence.title;
    }
    EXPECT_GT(second_votes, 0);
}

TEST(Sentence, has_the_event_its_reason_and_the_rule) {
    history::Run run(write_then_kill_leader().config, write_then_kill_leader().inputs);
    bool commits = false;
    bool wins = false;
    for (const app::Sentence& sentence : sentences_until(run, {0, 1500 * kMs}, /*with_minor=*/false)) {
        EXPECT_EQ(sentence.title.find('{'), std::string::npos) << sentence.title;
        EXPECT_EQ(sentence.detail.find('{'), std::string::npos) << sentence.detail;
        if (sentence.title.find("advances commitIndex to 1") != std::string::npos) {
            commits = true;
            EXPECT_EQ(sentence.detail,
                      "it has counted copies of entry 1 on 3 of 5 nodes, and the entry is from its own term 1");
            EXPECT_EQ(sentence.citation, "Leaders · §5.4.2");
        }
        if (sentence.title.find("becomes leader of term 1") != std::string::npos) {
            wins = true;
            EXPECT_EQ(sentence.detail, "it has counted 3 votes out of 5; a majority is 3");
            EXPECT_EQ(sentence.citation, "Candidates · §5.2");
        }
    }
    EXPECT_TRUE(commits);
    EXPECT_TRUE(wins);
}

TEST(EventList, click_goes_to_the_row_and_keeps_it_visible) {
    Interface ui({.scenario = write_then_kill_leader()});
    ui.pause_at(2500 * kMs);
    ui.click("event"); // the first visible row
    const sim::Time clicked_time = ui.session().now();
    EXPECT_LT(clicked_time, 2500 * kMs);
    const app::EventListData& list = *ui.data().events;
    const app::ListedEvent& row = list.lines[list.current_line];
    EXPECT_EQ(row.at, clicked_time);
    const raft::NodeId node = row.sentences.front().node;
    EXPECT_EQ(ui.view_state().selected_node(), node < raft::kMaxNodes ? std::optional(node) : std::nullopt)
        << "the node of the event is selected";
    EXPECT_GT(list.rows.size(), list.past_count);
    ui.key(ImGuiKey_RightArrow);
    EXPECT_GT(ui.session().now(), clicked_time);
    ui.key(ImGuiKey_LeftArrow);
    EXPECT_EQ(ui.session().now(), clicked_time);
}

// A frame builds the list before it applies its actions, and time advances before the next frame.
TEST(EventList, lists_inputs_applied_during_playback) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const auto leader = sim::current_leader(ui.world()).value();
    const auto other = static_cast<raft::NodeId>((leader + 1) % 5);
    ui.program().apply(app::PlayOrPause{});
    ui.choose({"title_menu", "faults"});
    ui.click("kill_leader");
    ui.run_frames(5);
    ui.program().apply(app::Select{render::NodeTarget{other}});
    ui.key(ImGuiKey_K);
    ui.run_frames(5);
    ASSERT_TRUE(ui.session().playing());
    const std::vector<app::ListedEvent>& rows = ui.data().events->rows;
    EXPECT_TRUE(has_title(rows, raft::name_of(leader) + std::string(" crashes")));
    EXPECT_TRUE(has_title(rows, raft::name_of(other) + std::string(" crashes")));
}

TEST(EventList, keeps_the_newest_row_visible_when_the_window_gets_smaller) {
    file::Scenario scenario = write_then_kill_leader();
    // Enough writes to make the list scroll.
    for (int value = 0; value < 22; ++value)
        scenario.inputs.push_back({(1500 + 100 * value) * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, value}}});
    Interface ui({.scenario = scenario});
    ui.pause_at(5000 * kMs);
    ui.resize({1600, 720});
    ui.run_frames(3);
    const ImGuiWindow* list = nullptr;
    for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
        if (std::string_view(window->Name).find("event_rows") != std::string_view::npos) list = window;
    }
    ASSERT_NE(list, nullptr);
    ASSERT_GT(list->ScrollMax.y, 0);
    const auto last_line = ui.rect_of("rounds");
    ASSERT_TRUE(last_line);
    EXPECT_LE(last_line->bottom(), list->InnerRect.Max.y);
}

TEST(EventList, minor_events_can_be_toggled) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.choose({"time_menu", "every_message"});
    EXPECT_TRUE(ui.view_state().minor_events);
    ui.choose({"time_menu", "every_message"});
    EXPECT_FALSE(ui.view_state().minor_events);
}

TEST(NodePanel, shows_the_cluster_and_then_the_selected_node) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.click("tab_node");
    ASSERT_TRUE(ui.exists("rowC"));
    ui.click("rowC");
    EXPECT_EQ(ui.view_state().selected_node(), 2);
    EXPECT_FALSE(ui.exists("rowC"));
    ui.click("tab_events");
    EXPECT_EQ(ui.view_state().tab, app::Tab::Events);
}

} // namespace
