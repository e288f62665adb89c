// Client requests on the timeline: none is omitted at any zoom.
#include "render/timeline/operations.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "render/timeline/timeline_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

constexpr Rect kOperationsArea{0, 0, 1600, 260};

struct RequestSpan {
    raft::ClientId client = 0;
    sim::Time from = 0;
    sim::Time to = sim::kNever;
};

// The requests according to the run's events.
std::vector<RequestSpan> requests_in(const history::History& history) {
    std::vector<RequestSpan> requests;
    for (const auto& [page, record] : history.events(0, history.known_until())) {
        if (record.kind != history::Record::Kind::Client) continue;
        const sim::ClientEvent event = page.client_event_of(record);
        if (event.kind == sim::ClientEvent::Kind::Asks) requests.push_back({event.client, record.at});
        if (event.kind < sim::ClientEvent::Kind::Done) continue;
        const auto newest =
            std::find_if(requests.rbegin(), requests.rend(),
                         [client = event.client](const RequestSpan& request) { return request.client == client; });
        newest->to = record.at;
    }
    return requests;
}

bool is_covered(const Scene& scene, raft::ClientId client, float left, float right) {
    return std::ranges::any_of(scene.hits, [&](const HitArea& area) {
        return area.target == Target(ClientTarget{client}) && area.rect && area.rect->x <= left + 1 &&
               area.rect->right() >= right - 1;
    });
}

std::vector<sim::TimedInput> three_clients() {
    const raft::Command add{raft::Op::Add, 1};
    return {{ms(200), sim::Request{1, {}, {raft::Op::Set, 5}}},
            {ms(205), sim::Request{2, {}, add}},
            {ms(400), sim::Load{3, 20, {}, add}},
            {ms(2000), sim::Kill{2}},
            {ms(5000), sim::Restart{2}}};
}

TEST(OperationsPicture, each_request_is_covered_from_sending_to_reply) {
    history::Run run = render_tests::with_leader_c(three_clients());
    const sim::Time end = ms(20'000);
    run.at(end);
    for (const sim::Time to : {ms(1000), ms(6000), end}) {
        const Timeline timeline = render_tests::timeline_of(run, 0, to);
        const Scene scene = timeline_scene(timeline, render_tests::view(), kOperationsArea, 0, to, to);
        const Rect lanes = lanes_area(kOperationsArea, render_tests::view().font_size);
        const auto x_of = [&](sim::Time at) {
            return lanes.x + lanes.width * static_cast<float>(std::min(at, to)) / static_cast<float>(to);
        };
        int count = 0;
        for (const RequestSpan& request : requests_in(run.history(0))) {
            if (request.from > to) continue;
            ++count;
            ASSERT_TRUE(is_covered(scene, request.client, x_of(request.from), x_of(request.to)))
                << request.client << ' ' << request.from;
        }
        EXPECT_GT(count, 2);
    }
}

std::vector<std::string> texts_of(const Scene& scene) {
    std::vector<std::string> texts;
    for (const Shape& shape : scene.shapes) {
        if (const auto* text = std::get_if<Text>(&shape)) texts.push_back(text->text);
    }
    return texts;
}

TEST(OperationsPicture, shows_a_result_only_after_the_reply) {
    history::Run run = render_tests::with_leader_c(three_clients());
    run.at(ms(600));
    const Timeline timeline = render_tests::timeline_of(run, ms(190), ms(390));
    const auto count_at = [&](sim::Time now, const char* label) {
        const Scene scene = timeline_scene(timeline, render_tests::view(), kOperationsArea, ms(190), ms(390), now);
        return std::ranges::count(texts_of(scene), label);
    };
    EXPECT_EQ(count_at(ms(380), "SET 5 → 5"), 1);
    EXPECT_EQ(count_at(ms(215), "SET 5 → 5"), 0);
}

TEST(OperationsPicture, takes_no_space_without_clients_or_if_the_lanes_need_it) {
    const auto reserved_height = [](history::Run run, float height) {
        run.at(ms(600));
        Scene scene{.area = {}, .shapes = {}, .hits = {}};
        const View view = render_tests::view();
        const Rect area{0, 0, 1600, height};
        const TimelineCanvas canvas{.timeline = render_tests::timeline_of(run, 0, ms(600)),
                                    .view = view,
                                    .theme = *view.theme,
                                    .catalog = *view.catalog,
                                    .scene = scene,
                                    .lanes = lanes_area(area, view.font_size)};
        return height_of_operations(canvas);
    };
    EXPECT_EQ(reserved_height(render_tests::with_leader_c(), 260), 0);
    EXPECT_GT(reserved_height(render_tests::with_leader_c(three_clients()), 260), 0);
    EXPECT_EQ(reserved_height(render_tests::with_leader_c(three_clients()), 120), 0);
}

// There are too many clients for a row each, but the number of waiting clients is still visible.
TEST(OperationsPicture, hundreds_of_clients_become_a_graph_of_waiting_clients) {
    std::vector<sim::TimedInput> inputs;
    for (raft::ClientId client = 1; client <= 200; ++client)
        inputs.push_back({ms(200), sim::Request{client, {}, {raft::Op::Add, 1}}});
    history::Run run = render_tests::with_leader_c(inputs);
    run.at(ms(400));
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(400));
    const View view = render_tests::view();
    const Scene scene = timeline_scene(timeline, view, kOperationsArea, 0, ms(400), ms(400));
    const Rect lanes = lanes_area(kOperationsArea, view.font_size);
    float max_height = 0;
    for (const Shape& shape : scene.shapes) {
        const auto* box = std::get_if<Box>(&shape);
        if (box == nullptr || !(box->fill == view.theme->client)) continue;
        EXPECT_GE(box->rect.right(), lanes.x + lanes.width / 2 - 5) << "no client asked before";
        max_height = std::max(max_height, box->rect.height);
    }
    EXPECT_GT(max_height, 20) << "all of them wait at once";
}

// The lanes, the client rows and the mark labels share the available height.
TEST(OperationsPicture, single_lane_name_stays_readable_with_two_clients) {
    const std::vector<sim::TimedInput> inputs{{ms(500), sim::Request{1, {}, {raft::Op::Set, 5}}},
                                              {ms(600), sim::Request{2, {}, {raft::Op::Set, 6}}}};
    history::Run run(render_tests::config(1), inputs);
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(1000));
    for (float height = 30; height < 200; height += 3) {
        const Scene scene = timeline_scene(timeline, render_tests::view(), {0, 0, 1600, height}, 0, ms(1000), ms(1000));
        for (const Shape& shape : scene.shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr) continue;
            EXPECT_GT(text->size, 5) << text->text << " at " << height;
        }
    }
}

} // namespace
} // namespace render
