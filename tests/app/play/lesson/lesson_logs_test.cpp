// The window shows what a lesson talks about, also on a phone, and hides no entry without a sign.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/play/lesson/lesson_focus.h"
#include "raft/sim/logs.h"
#include "render/scene/format.h"
#include "tests/app/interface.h"
#include "tests/sweep.h"

namespace {

using app_tests::Interface;
using Phase = app::LessonPlayer::Phase;

bool has_hit_area(const render::Scene& stage, const render::Target& target) {
    return std::ranges::any_of(stage.hits, [&](const render::HitArea& hit) {
        return hit.target == target && stage.area.contains(hit.rect ? hit.rect->center() : (hit.a + hit.b) * 0.5F);
    });
}

// Returns whether the text contains these words, and not just as a part of longer ones.
bool mentions(std::string_view text, std::string_view words) {
    const auto is_in_word = [&](std::size_t at) {
        return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
    };
    for (std::size_t at = text.find(words); at != std::string_view::npos; at = text.find(words, at + 1)) {
        if ((at == 0 || !is_in_word(at - 1)) && !is_in_word(at + words.size())) return true;
    }
    return false;
}

bool shows_words(const render::Scene& stage, std::string_view words) {
    constexpr float kMinReadableSize = 8; // pixels
    return std::ranges::any_of(stage.shapes, [&](const render::Shape& shape) {
        const auto* text = std::get_if<render::Text>(&shape);
        return text != nullptr && text->size >= kMinReadableSize && stage.area.contains(text->at) &&
               mentions(text->text, words);
    });
}

void expect_pointed_items(const render::Scene& stage, const app::LessonFocus& focus) {
    for (std::size_t i = 0; i < focus.pointed_spots.size(); ++i) {
        const sim::TextTarget& spot = focus.pointed_spots[i];
        const auto* part = std::get_if<sim::PartTarget>(&spot);
        if (part != nullptr && part->part == sim::NodePart::Log) continue; // see expect_entries()
        EXPECT_TRUE(
            has_hit_area(stage, part != nullptr ? render::NodeTarget{part->node} : std::get<render::Target>(spot)))
            << "item " << i << " of those that it points at is not visible";
    }
}

void expect_mentioned_commands(const render::Scene& stage, const sim::World& world, std::string_view text) {
    std::set<std::string> commands;
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        for (raft::Index index = sim::snapshot_of(server).last_index() + 1; index <= log.last_index(); ++index)
            commands.insert(render::short_command(log.at(index).command));
    }
    for (const std::string& command : commands)
        EXPECT_TRUE(!mentions(text, command) || shows_words(stage, command)) << command << " is not visible";
}

// Each entry is drawn or, if `may_fold`, counted.
void expect_entries(const render::Scene& stage, const sim::World& world, bool may_fold) {
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const raft::Index snapshot = sim::snapshot_of(world.servers[node]).last_index();
        raft::Index earlier = 0;
        raft::Index later = 0;
        bool any_drawn = false;
        for (raft::Index index = snapshot + 1; index <= sim::log_of(world.servers[node]).last_index(); ++index) {
            const render::Target entry = render::EntryTarget{node, index};
            const bool drawn = std::ranges::count(stage.hits, entry, &render::HitArea::target) > 0;
            any_drawn = any_drawn || drawn;
            if (!drawn) ++(any_drawn ? later : earlier);
        }
        const auto is_counted = [&](raft::Index count) {
            return may_fold && std::ranges::any_of(stage.shapes, [&](const render::Shape& shape) {
                       const auto* text = std::get_if<render::Text>(&shape);
                       return text != nullptr && text->text.find("+" + std::to_string(count)) != std::string::npos;
                   });
        };
        EXPECT_TRUE(earlier == 0 || is_counted(earlier) || is_counted(earlier + snapshot)) << raft::name_of(node);
        EXPECT_TRUE(later == 0 || is_counted(later)) << raft::name_of(node);
    }
}

void expect_step(Interface& ui, const lesson::Texts& texts, bool may_fold) {
    ui.run_frames(1);
    const app::LessonFocus focus = app::focus_of(*ui.lesson(), ui.world());
    const render::Scene& stage = ui.memory().stage;
    expect_pointed_items(stage, focus);
    if (!focus.layers.logs || (focus.is_about_notes && !stage.has_ring)) return;
    expect_mentioned_commands(stage, ui.world(), texts.in("en"));
    expect_entries(stage, ui.world(), may_fold);
}

class StepWindow : public testing::TestWithParam<std::string> {};

TEST_P(StepWindow, shows_what_each_text_and_question_names) {
    const std::set<std::string> never_folded{"log-repair", "walkthrough", "old-term-commit", "nine-nodes"};
    std::vector<ImVec2> sizes = tests::in_turn(std::vector<ImVec2>{{393, 660}, {683, 325}, {1280, 720}}, GetParam());
    if (never_folded.contains(GetParam())) {
        sizes.emplace_back(1024, 640);
        if (tests::is_long()) sizes.emplace_back(2560, 1440);
    }
    for (const ImVec2 size : sizes) {
        const bool phone = size.x < 1000;
        const bool may_fold = phone || !never_folded.contains(GetParam());
        Interface ui({.scenario = {},
                      .settings = {.reduced_motion = true},
                      .size = size,
                      .lesson = GetParam(),
                      .pointing_device = phone ? app::PointingDevice::Touch : app::PointingDevice::Mouse});
        const app::LessonPlayer& player = *ui.lesson();
        for (std::size_t step = 0; step < player.lesson().steps.size(); ++step) {
            ui.program().apply(app::GoToStep{step});
            const lesson::Step& content = player.content();
            SCOPED_TRACE(testing::Message() << content.id << " at " << size.x << " × " << size.y);
            if (player.is_asking()) {
                SCOPED_TRACE("its question");
                expect_step(ui, content.question->text, may_fold);
                ui.program().apply(app::ContinueLesson{});
            }
            if (player.phase() == Phase::Playing) ui.program().apply(app::ContinueLesson{});
            expect_step(ui, content.text, may_fold);
        }
    }
}

TEST_P(StepWindow, keeps_one_layout_if_it_has_a_table) {
    Interface ui({.scenario = {}, .settings = {.reduced_motion = true}, .size = {1280, 720}, .lesson = GetParam()});
    const app::LessonPlayer& player = *ui.lesson();
    std::optional<render::Rect> first_area;
    std::map<std::size_t, render::Point> seats; // of node A, by episode
    for (std::size_t step = 0; step < player.lesson().steps.size(); ++step) {
        ui.program().apply(app::GoToStep{step});
        ui.run_frames(2);
        const render::VisibleParts layers = app::focus_of(player, ui.world()).layers;
        EXPECT_EQ(layers.log_table, player.lesson().lesson.log_view);
        if (!layers.log_table) continue;
        const render::Rect area = ui.memory().stage.area;
        EXPECT_EQ(area, first_area.value_or(area)) << player.content().id;
        first_area = area;
        const render::Point seat = ui.on_stage(render::NodeTarget{0});
        EXPECT_EQ(seats.try_emplace(player.compiled_step().episode, seat).first->second, seat) << player.content().id;
    }
}

INSTANTIATE_TEST_SUITE_P(Lessons, StepWindow, testing::ValuesIn(app_tests::shipped_names("lessons")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

} // namespace
