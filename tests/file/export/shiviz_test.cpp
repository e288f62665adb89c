// The vector clocks in a ShiViz log match the happens-before relation exactly.
#include "raft/file/export/shiviz.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/file/played.h"

namespace file {
namespace {

using Clock = std::map<std::string, std::uint64_t>;

bool happens_before(const Clock& a, const Clock& b) {
    const auto count_of = [](const Clock& clock, const std::string& host) {
        const auto found = clock.find(host);
        return found == clock.end() ? 0 : found->second;
    };
    return a != b &&
           std::ranges::all_of(a, [&](const auto& entry) { return entry.second <= count_of(b, entry.first); });
}

// Each event's clock and its direct predecessors: the previous event on its host and, for a delivery, the send.
struct Graph {
    std::vector<Clock> clocks;
    std::vector<std::vector<std::size_t>> predecessors;
};

Graph graph_of(const Scenario& scenario, sim::Time until) {
    Graph graph;
    ShivizLog log;
    std::map<std::string, std::size_t> last_event_of_host;
    std::map<sim::MessageId, std::size_t> sends;
    const auto write = [&](const sim::World&, const sim::TraceEvent& event) {
        std::istringstream lines(log.write(event));
        std::string host;
        std::string clock;
        if (!(lines >> host) || !std::getline(lines, clock)) return;
        const std::size_t index = graph.clocks.size();
        graph.clocks.push_back(nlohmann::json::parse(clock).get<Clock>());
        std::vector<std::size_t>& predecessors = graph.predecessors.emplace_back();
        if (const auto before = last_event_of_host.find(host); before != last_event_of_host.end())
            predecessors.push_back(before->second);
        last_event_of_host[host] = index;
        const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
        if (message == nullptr) return;
        if (message->kind == sim::MessageEvent::Kind::Sent) sends[message->in_flight.id] = index;
        if (message->kind == sim::MessageEvent::Kind::Delivered)
            predecessors.push_back(sends.at(message->in_flight.id));
    };
    sim::Cursor(scenario.config).play(sim::InputSequence(scenario.inputs), until, write);
    return graph;
}

TEST(ShivizLog, clock_order_equals_causal_order) {
    for (const char* name : {"partition-and-heal", "duplicates", "leader-crash"}) {
        const Scenario scenario = read(shipped_scenario(name));
        const Graph graph = graph_of(scenario, 700 * sim::kMillisecond);
        const std::size_t count = graph.clocks.size();
        ASSERT_GT(count, 200U) << name;
        std::vector<std::vector<bool>> causes(count, std::vector<bool>(count)); // [later][earlier]
        std::size_t concurrent = 0;
        for (std::size_t later = 0; later < count; ++later) {
            for (const std::size_t before : graph.predecessors[later]) {
                causes[later][before] = true;
                for (std::size_t i = 0; i < before; ++i)
                    causes[later][i] = causes[later][i] || causes[before][i];
            }
            for (std::size_t earlier = 0; earlier < later; ++earlier) {
                ASSERT_EQ(happens_before(graph.clocks[earlier], graph.clocks[later]), causes[later][earlier])
                    << name << ": " << earlier << " and " << later;
                ASSERT_FALSE(happens_before(graph.clocks[later], graph.clocks[earlier]));
                concurrent += causes[later][earlier] ? 0 : 1;
            }
        }
        EXPECT_GT(concurrent, 100U) << name;
    }
}

} // namespace
} // namespace file
