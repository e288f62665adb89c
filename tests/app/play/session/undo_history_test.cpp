// Undo and redo work for every action.
#include <gtest/gtest.h>

#include "app/play/session/session.h"
#include "raft/sim/random.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app::Session;
using app_tests::apply_at;
using Inputs = std::vector<sim::TimedInput>;

Session paused_default_session() {
    Session session(file::Scenario{});
    session.set_playing(false);
    return session;
}

TEST(Undo, reverts_the_latest_action_and_redo_repeats_it) {
    Session session = paused_default_session();
    apply_at(session, 600, sim::Kill{1});
    apply_at(session, 900, sim::Kill{2});
    EXPECT_FALSE(session.undo_history().can_redo());

    session.apply(app::Undo{});
    EXPECT_EQ(app_tests::inputs_of(session), (Inputs{{600 * kMs, sim::Kill{1}}}));
    EXPECT_EQ(session.now(), 900 * kMs) << "the time of the undone action";
    EXPECT_TRUE(session.world().servers[2].up);
    session.apply(app::Undo{});
    EXPECT_TRUE(app_tests::inputs_of(session).empty());
    EXPECT_EQ(session.now(), 600 * kMs);
    EXPECT_FALSE(session.undo_history().can_undo());
    session.apply(app::Undo{});
    EXPECT_TRUE(app_tests::inputs_of(session).empty());

    session.apply(app::Redo{});
    EXPECT_FALSE(session.world().servers[1].up);
    session.apply(app::Redo{});
    EXPECT_EQ(app_tests::inputs_of(session), (Inputs{{600 * kMs, sim::Kill{1}}, {900 * kMs, sim::Kill{2}}}));
    EXPECT_FALSE(session.world().servers[2].up);
    EXPECT_FALSE(session.undo_history().can_redo());
}

TEST(Undo, keeps_the_end_time_of_a_scenario) {
    file::Scenario scenario;
    scenario.until = 5'000 * kMs;
    Session session(scenario);
    session.set_playing(false);
    apply_at(session, 600, sim::Kill{1});
    session.apply(app::Undo{});
    EXPECT_EQ(session.end(), 5'000 * kMs);
}

TEST(Undo, reverts_only_one_of_several_actions_at_the_same_time) {
    Session session = paused_default_session();
    for (const raft::NodeId node : {0, 1, 2})
        apply_at(session, 0, sim::Kill{node});
    session.apply(app::Undo{});
    EXPECT_EQ(app_tests::inputs_of(session), (Inputs{{0, sim::Kill{0}}, {0, sim::Kill{1}}}));
    EXPECT_FALSE(session.world().servers[1].up);
    EXPECT_TRUE(session.world().servers[2].up);
}

TEST(Undo, of_an_action_in_the_past_restores_the_replaced_branch) {
    Session session = paused_default_session();
    apply_at(session, 600, sim::Kill{1});
    apply_at(session, 300, sim::Isolate{3});
    EXPECT_EQ(app_tests::inputs_of(session).size(), 1U);
    session.apply(app::Undo{});
    EXPECT_EQ(app_tests::inputs_of(session), (Inputs{{600 * kMs, sim::Kill{1}}}));
    session.apply(app::Redo{});
    EXPECT_EQ(app_tests::inputs_of(session), (Inputs{{300 * kMs, sim::Isolate{3}}}));
}

TEST(Undo, undone_action_remains_as_a_branch) {
    Session session = paused_default_session();
    apply_at(session, 600, sim::Kill{1});
    session.apply(app::Undo{});
    apply_at(session, 600, sim::Kill{2});
    EXPECT_FALSE(session.undo_history().can_redo()) << "another action was done instead";
    const file::Scenario saved = session.scenario();
    EXPECT_EQ(saved.inputs, (Inputs{{600 * kMs, sim::Kill{1}}}));
    EXPECT_EQ(file::current_inputs(saved), (Inputs{{600 * kMs, sim::Kill{2}}}));
}

// Checks random inputs, undos, redos and seeks against a simple model.
TEST(Undo, agrees_with_a_reference_model) {
    for (std::uint64_t seed = 0; seed < 40; ++seed) {
        SCOPED_TRACE(seed);
        sim::Random random(seed);
        Session session = paused_default_session();
        std::vector<Inputs> states(1); // the inputs before the first action and after each one
        std::size_t current = 0;
        for (int step = 0; step < 60; ++step) {
            const std::int64_t choice = random.between(0, 9);
            if (choice < 3) {
                session.apply(app::GoTo{random.between(0, 20) * 100 * kMs});
            } else if (choice < 7) {
                const sim::Input input = sim::Request{1, std::nullopt, {raft::Op::Add, random.between(1, 9)}};
                Inputs after = states[current];
                std::erase_if(after, [&](const auto& entry) { return entry.at > session.now(); });
                after.push_back({session.now(), input});
                session.apply(app::ApplyInputs{input});
                states.resize(++current);
                states.push_back(after);
            } else if (choice < 9) {
                if (current > 0) --current;
                session.apply(app::Undo{});
            } else {
                if (current + 1 < states.size()) ++current;
                session.apply(app::Redo{});
            }
            ASSERT_EQ(app_tests::inputs_of(session), states[current]) << step;
            ASSERT_EQ(session.undo_history().can_undo(), current > 0);
            ASSERT_EQ(session.undo_history().can_redo(), current + 1 < states.size());
            history::Run reference(session.run().config(), states[current]);
            ASSERT_EQ(sim::digest(session.world()), sim::digest(reference.at(session.now())));
        }
        const auto read = file::read_scenario(file::write_scenario(session.scenario()));
        ASSERT_TRUE(std::holds_alternative<file::Scenario>(read)) << std::get<file::Problem>(read).message;
        EXPECT_EQ(file::current_inputs(std::get<file::Scenario>(read)), states[current]);
    }
}

// Returns what the user has made of the run. Undo leaves the branches that it has undone, so these do not count.
auto work_in(const Session& session) {
    return std::tuple(session.run().config(), app_tests::inputs_of(session), session.bookmarks());
}

void apply_random_edit(Session& session, sim::Random& random) {
    const sim::Time bookmark_time = random.between(1, 3) * 70 * kMs;
    const auto branch = static_cast<history::BranchId>(random.between(0, 5));
    const auto last_node = static_cast<raft::NodeId>(session.world().node_count() - 1);
    const std::string name = std::to_string(session.version());
    const std::vector<app::SessionAction> edits{
        app::SetBookmark{bookmark_time, name},
        app::SetBookmark{bookmark_time, std::nullopt},
        app::RenameBranch{branch, name},
        app::DeleteBranch{branch},
        app::AddServer{},
        app::ApplyInputs{sim::Kill{last_node}},
        app::ApplyInputs{sim::Request{1, last_node, {raft::Op::Add, 1}}},
    };
    session.apply(edits[static_cast<std::size_t>(random.between(0, std::ssize(edits) - 1))]);
}

TEST(Undo, restores_the_work_after_any_mix_of_inputs_bookmarks_names_deletions_and_servers) {
    for (std::uint64_t seed = 0; seed < 40; ++seed) {
        SCOPED_TRACE(seed);
        sim::Random random(seed);
        Session session = paused_default_session();
        std::vector states{work_in(session)};
        std::size_t current = 0;
        for (int step = 0; step < 60; ++step) {
            const std::int64_t choice = random.between(0, 9);
            const std::uint64_t version = session.version();
            if (choice < 1) {
                session.apply(app::GoTo{random.between(0, 5) * 100 * kMs});
            } else if (choice < 5) {
                apply_random_edit(session, random);
                if (session.version() == version) continue;
                states.resize(++current);
                states.push_back(work_in(session));
            } else if (choice < 8) {
                if (current > 0) --current;
                session.apply(app::Undo{});
            } else {
                if (current + 1 < states.size()) ++current;
                session.apply(app::Redo{});
            }
            ASSERT_EQ(work_in(session), states[current]) << step;
            history::Run reference(session.run().config(), app_tests::inputs_of(session));
            ASSERT_EQ(sim::digest(session.world()), sim::digest(reference.at(session.now()))) << step;
            const auto read = file::read_scenario(file::write_scenario(session.scenario()));
            ASSERT_TRUE(std::holds_alternative<file::Scenario>(read)) << std::get<file::Problem>(read).message;
        }
    }
}

TEST(Undo, brings_back_the_name_of_a_future) {
    Session session = paused_default_session();
    apply_at(session, 600, sim::Kill{1});
    apply_at(session, 300, sim::Kill{2});
    session.apply(app::RenameBranch{1, "Without C"});
    session.apply(app::RenameBranch{1, ""});
    session.apply(app::Undo{});
    EXPECT_EQ(session.run().branch(1).name, "Without C");
    session.apply(app::Redo{});
    EXPECT_EQ(session.run().branch(1).name, "");
}

TEST(Undo, removes_an_added_server_from_the_screen_and_the_recording) {
    app_tests::Interface ui;
    ui.pause_at(600 * kMs);
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    const auto before = work_in(ui.session());
    ui.press("Shift J");
    ui.press("W"); // a question about the new server
    ASSERT_EQ(ui.world().node_count(), 6);
    ui.press("Ctrl Z");
    EXPECT_EQ(work_in(ui.session()), before);
    EXPECT_FALSE(ui.view_state().question);
    EXPECT_EQ(ui.autosave().writer().load_last().value().config.options.nodes, 5);
    EXPECT_TRUE(ui.autosave().earlier().empty()) << "it is still the same run";
    ui.press("Ctrl Y");
    EXPECT_EQ(ui.world().node_count(), 6);

    ui.apply(app::ApplyInputs{sim::Kill{5}});
    ui.press("Ctrl Z");
    ui.press("Ctrl Z");
    ASSERT_EQ(ui.autosave().earlier().size(), 1U) << "the future that needs the server is kept";
    EXPECT_EQ(app::AutosaveFile(ui.autosave().earlier()[0].path).load_last().value().inputs.back().input,
              sim::Input(sim::Kill{5}));
}

TEST(Undo, and_redo_of_an_added_server_stay_before_the_actions_of_that_moment) {
    Session session = paused_default_session();
    apply_at(session, 600, sim::Kill{1});
    session.apply(app::GoTo{{600 * kMs, 0}});
    for (const app::SessionAction& action :
         std::vector<app::SessionAction>{app::AddServer{}, app::Undo{}, app::Redo{}}) {
        session.apply(action);
        EXPECT_TRUE(session.world().servers[1].up);
    }
}

TEST(Undo, brings_back_a_bookmark_with_its_text) {
    const sim::Bookmark named{400 * kMs, "The leader is down: who notices first?"};
    app_tests::Interface ui({.scenario = {.inputs = {{named.at(), sim::Kill{2}}}, .bookmarks = {named}}});
    ui.pause_at(named.at());
    ui.apply(app::GoTo{{named.at(), 0}});
    ui.press("B");
    EXPECT_EQ(ui.session().bookmarks(), app::Bookmarks{named}) << "a bookmark after the crash does not move before it";
    EXPECT_EQ(app_tests::notice_of(ui), "keys.why_bookmark_taken");

    ui.press("→");
    ui.press("B");
    EXPECT_TRUE(ui.session().bookmarks().empty());
    ui.press("Ctrl Z");
    EXPECT_EQ(ui.session().bookmarks(), app::Bookmarks{named});
    EXPECT_EQ(ui.autosave().writer().load_last().value().bookmarks, app::Bookmarks{named});
    ui.press("B");
    ui.click("undo_removal");
    EXPECT_EQ(ui.session().bookmarks(), app::Bookmarks{named});
}

TEST(Undo, takes_back_the_typed_name_of_a_bookmark_at_once) {
    app_tests::Interface ui;
    ui.pause_at(400 * kMs);
    for (const char* name : {"First", "Second"}) {
        ui.press("Shift B");
        ui.press("Ctrl A");
        ui.type(name);
        ui.click("back_to_run");
        EXPECT_EQ(ui.session().bookmarks().at(0).name, name);
    }
    ui.press("Ctrl Z");
    EXPECT_EQ(ui.session().bookmarks().at(0).name, "First");
    ui.press("Ctrl Z");
    EXPECT_TRUE(ui.session().bookmarks().empty());
}

TEST(Undo, works_by_keyboard) {
    app_tests::Interface ui;
    ui.pause_at(500 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{2}});
    ui.run_frames();
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_TRUE(ui.world().servers[2].up);
    ui.key(ImGuiKey_Y, ImGuiMod_Ctrl);
    EXPECT_FALSE(ui.world().servers[2].up);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl | ImGuiMod_Shift);
    EXPECT_FALSE(ui.world().servers[2].up);
}

TEST(Undo, in_a_text_field_affects_only_the_text) {
    app_tests::Interface ui;
    ui.pause_at(500 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{2}});
    ui.run_frames();
    ui.key(ImGuiKey_C); // into the request box
    ui.run_frames();
    ui.type("7");
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_FALSE(ui.world().servers[2].up);
}

TEST(Undo, dismisses_the_offer_to_restore_the_branch) {
    app_tests::Interface ui;
    ui.pause_at(900 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{2}});
    ui.pause_at(300 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{1}});
    ASSERT_TRUE(ui.overlays().notice);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_FALSE(ui.overlays().notice);
}

TEST(Undo, end_time_follows_the_current_branch) {
    file::Scenario scenario;
    scenario.inputs = {{2200 * kMs, sim::Heal{}}};
    scenario.until = 3000 * kMs;
    Session session(scenario);
    apply_at(session, 500, sim::Kill{1});
    EXPECT_EQ(session.end(), 500 * kMs);
    session.apply(app::Undo{});
    EXPECT_EQ(session.end(), 3000 * kMs);
}

// A time that is hours ahead is reached over many frames, and any other action cancels the seek.
TEST(LongSeek, runs_in_slices_and_any_action_cancels_it) {
    Session session = paused_default_session();
    session.apply(app::GoTo{3600 * sim::kSecond});
    ASSERT_EQ(session.seek_target(), 3600 * sim::kSecond);
    EXPECT_LT(session.now(), 3600 * sim::kSecond);
    EXPECT_FALSE(session.settled());
    const sim::Time reached = session.now();
    session.tick(0.01);
    EXPECT_GT(session.now(), reached);
    session.apply(app::PlayOrPause{});
    EXPECT_FALSE(session.seek_target());

    session.set_playing(false);
    session.apply(app::GoTo{60 * sim::kSecond});
    for (int frame = 0; session.seek_target() && frame < 10'000; ++frame)
        session.tick(0.01);
    EXPECT_EQ(session.now(), 60 * sim::kSecond);
}

// A branch in a file may fork late from its parent. The parent's past is simulated in slices too.
TEST(LongSeek, on_an_unsimulated_branch_runs_in_slices) {
    file::Scenario scenario;
    scenario.branches = {{"", 0, 1800 * sim::kSecond, {{1800 * sim::kSecond, sim::Kill{0}}}}};
    scenario.branches.push_back({"", 1, 1900 * sim::kSecond, {{1900 * sim::kSecond, sim::Kill{1}}}});
    scenario.current_branch = 2;
    Session session(scenario);
    session.set_playing(false);
    EXPECT_EQ(session.run().known_until(2), 0);
    session.apply(app::StepToNextEvent{});
    EXPECT_LT(session.history().event_count(), 1000U);
    session.apply(app::GoTo{2000 * sim::kSecond});
    std::uint64_t known = session.history().event_count();
    int frames = 0;
    for (; session.seek_target() && frames < 10'000; ++frames) {
        session.tick(0.01);
        EXPECT_LT(session.history().event_count() - known, 100'000U);
        known = session.history().event_count();
    }
    EXPECT_GT(frames, 10);
    EXPECT_EQ(session.now(), 2000 * sim::kSecond);
    EXPECT_FALSE(session.world().servers[1].up);
    session.apply(app::GoTo{1899 * sim::kSecond});
    EXPECT_FALSE(session.world().servers[0].up);
    EXPECT_TRUE(session.world().servers[1].up);
}

// Changing the view does not extend the known history.
TEST(Frame, of_a_paused_run_simulates_nothing) {
    app_tests::Interface ui;
    ui.pause_at(3 * sim::kSecond);
    const std::uint64_t known = ui.session().history().event_count();
    ui.program().apply(app::ShowTimeRange{500 * kMs, 3500 * kMs});
    ui.run_frames(5);
    ui.program().apply(app::ToggleMinorEvents{});
    ui.program().apply(app::ShowTimeRange{0, 2500 * kMs});
    ui.run_frames(5);
    EXPECT_EQ(ui.session().history().event_count(), known);
}

} // namespace
