// Entries that a lesson talks about are visible: at the end of each step, every log on the stage shows all its entries.
#include <gtest/gtest.h>

#include <set>
#include <utility>

#include "app/lesson/lesson_focus.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;
using Phase = app::LessonPlayer::Phase;

std::set<std::pair<raft::NodeId, raft::Index>> all_entries(const sim::World& world) {
    std::set<std::pair<raft::NodeId, raft::Index>> all;
    for (std::size_t node = 0; node < world.servers.size(); ++node) {
        const sim::Server& server = world.servers[node];
        const raft::Index last = (server.up ? server.node.log : server.disk.log).last_index();
        for (raft::Index index = 1; index <= last; ++index)
            all.emplace(static_cast<raft::NodeId>(node), index);
    }
    return all;
}

std::set<std::pair<raft::NodeId, raft::Index>> visible_entries(const render::Scene& stage) {
    std::set<std::pair<raft::NodeId, raft::Index>> visible;
    for (const render::HitArea& area : stage.hits) {
        if (const auto* entry = std::get_if<render::EntryTarget>(&area.target))
            visible.emplace(entry->node, entry->index);
    }
    return visible;
}

TEST(LessonLogs, every_entry_is_visible_at_every_step) {
    for (const char* lesson : {"log-repair", "walkthrough", "old-term-commit", "nine-nodes"}) {
        for (const ImVec2 size : {ImVec2{1024, 640}, ImVec2{1280, 720}, ImVec2{1600, 1000}, ImVec2{2560, 1440}}) {
            app_tests::Setup setup{.scenario = {}, .settings = {.ask_first = false}, .lesson = lesson};
            setup.size = size;
            Interface ui(setup);
            const app::LessonPlayer& player = *ui.program().lesson();
            const std::size_t steps = player.lesson().steps.size();
            std::size_t seen = 0;
            for (std::size_t step = 0; step < steps; ++step) {
                ui.program().apply(app::GoToStep{step});
                if (player.phase() == Phase::Playing) ui.program().apply(app::ContinueLesson{});
                ui.run_frames(1);
                if (!app::focus_of(player, ui.world()).layers.logs) continue;
                const auto all = all_entries(ui.world());
                EXPECT_EQ(visible_entries(ui.program().memory().stage), all)
                    << lesson << ", " << player.content().id << " at " << size.x;
                seen += all.size();
            }
            EXPECT_GT(seen, 50U) << lesson;
        }
    }
}

} // namespace
