// The logs of real etcd clusters show what was done to them, which truth.txt beside them lists. etcd-json is from
// version 3.4.16. etcd-text is from 3.4.23, without the lines about its settings and its streams.
#include <gmock/gmock.h>

#include "raft/file/import/date_time.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/membership.h"
#include "tests/file/import/conversion_helpers.h"
#include "tests/source_folder.h"

namespace file {
namespace {

std::string text_in(const std::string& folder, const std::string& name) {
    return text_of(tests::source_folder() / "tests/file/traces" / folder / name);
}

std::string logs_in(const std::string& folder) {
    return text_in(folder, "m1.log") + text_in(folder, "m2.log") + text_in(folder, "m3.log") +
           text_in(folder, "m4.log");
}

std::string joined(const std::vector<std::string_view>& lines) {
    std::string text;
    for (const std::string_view line : lines)
        text += std::string(line) + '\n';
    return text;
}

bool shows(std::string_view action, raft::NodeId node, const sim::World& world) {
    const sim::Server& server = world.servers.at(node);
    const auto leads = [](const sim::Server& any) { return any.up && any.node.role == raft::Role::Leader; };
    if (action == "leader" || action == "moved")
        return leads(server) && std::ranges::count_if(world.servers, leads) == 1;
    if (action == "killed" || action == "paused") return server.silent;
    if (action == "stopped") return !server.up && !server.silent;
    if (action == "removed") return !server.up && sim::membership_of(world, node) == sim::Membership::Outside;
    if (action == "added") return sim::membership_of(world, node) == sim::Membership::Learner;
    if (action == "promoted") return sim::membership_of(world, node) == sim::Membership::Member;
    return (action == "started" || action == "restarted" || action == "resumed") && server.up;
}

void expect_truth(const std::string& folder, const std::string& log) {
    const Scenario scenario = converted(log);
    EXPECT_THAT(violations_in(scenario), testing::IsEmpty());
    const sim::TraceSource& source = scenario.config.imported->source;
    const std::string truth = text_in(folder, "truth.txt");
    int checked = 0;
    for (const std::string_view line : split_at(truth, '\n')) {
        if (line.empty()) continue;
        const std::string_view action = split_at(line, ' ').at(1);
        const auto node = static_cast<raft::NodeId>(
            std::ranges::find(source.labels, line.substr(line.rfind(" m") + 1, 2)) - source.labels.begin());
        if (line.find('=') != std::string_view::npos) {
            EXPECT_TRUE(line.ends_with(scenario.config.imported->names.at(node))) << line;
            continue;
        }
        // A leader was noted just before the next action, and a pause shows only in the election that follows.
        const sim::Time delay = action == "leader"   ? -sim::kSecond
                                : action == "paused" ? 2 * sim::kSecond
                                                     : sim::kSecond / 5;
        const sim::Time time_of_day = read_date_time("1970-01-01 " + std::string(line)).value().time;
        sim::Cursor cursor(scenario.config);
        cursor.play({},
                    std::max<sim::Time>(time_of_day + delay - source.clock_start.value() % (86'400 * sim::kSecond), 0));
        EXPECT_TRUE(shows(action, node, cursor.world())) << line;
        ++checked;
    }
    EXPECT_GT(checked, 10);
}

class EtcdOutages : public testing::TestWithParam<const char*> {
  protected:
    const std::string folder = std::string("etcd-") + GetParam();
    const std::string log = logs_in(folder);
};

TEST_P(EtcdOutages, show_what_was_done) {
    expect_truth(folder, log);
}

TEST_P(EtcdOutages, mean_the_same_with_the_newest_line_first) {
    std::vector<std::string_view> lines = split_at(log, '\n');
    std::ranges::reverse(lines);
    EXPECT_EQ(events_in(converted(joined(lines))), events_in(converted(log)));
}

TEST_P(EtcdOutages, mean_the_same_if_they_come_twice) {
    expect_truth(folder, log + log);
    EXPECT_EQ(events_in(converted(log + log)), events_in(converted(log)));
}

TEST_P(EtcdOutages, raise_no_alarm_if_they_are_sorted_as_text) {
    std::vector<std::string_view> lines = split_at(log, '\n');
    std::ranges::sort(lines);
    EXPECT_THAT(violations_in(converted(joined(lines))), testing::IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(Logger, EtcdOutages, testing::Values("json", "text"),
                         [](const auto& test) { return test.param; });

TEST(MixedEtcdLogs, show_what_was_done) {
    const std::string log = logs_in("etcd-json");
    std::vector<std::string_view> lines = split_at(log, '\n');
    std::erase(lines, "");
    std::ranges::stable_sort(lines, {}, [](std::string_view line) { return split_at(line, ',').at(1); });
    expect_truth("etcd-json", joined(lines));
}

} // namespace
} // namespace file
