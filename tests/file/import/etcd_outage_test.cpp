// The logs of real etcd clusters show what was done to them, which truth.txt beside them lists. etcd-json is from
// version 3.4.16. etcd-text is from 3.4.23, without the lines about its settings and its streams. etcd-3.5 is
// from 3.5.30. etcd-restore is from 3.4.16, with shorter paths in its stack trace.
#include <gmock/gmock.h>

#include "raft/file/import/date_time.h"
#include "raft/file/import/trace_files.h"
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

std::string three_logs_in(const std::string& folder) {
    return text_in(folder, "m1.log") + text_in(folder, "m2.log") + text_in(folder, "m3.log");
}

// Returns the labels of the members that have this event, once for each time.
std::vector<std::string> members_with(std::string_view event, const std::string& log) {
    const Scenario scenario = converted(log);
    std::vector<std::string> members;
    for (const std::string& line : events_in(scenario)) {
        if (line.ends_with(event))
            members.push_back(scenario.config.imported->source.labels.at(static_cast<std::size_t>(line.front() - 'A')));
    }
    return members;
}

TEST(EtcdPanic, is_blamed_on_its_member_in_any_order_of_the_lines) {
    const std::string log = three_logs_in("etcd-3.5");
    std::vector<std::string_view> lines = split_at(log, '\n');
    EXPECT_THAT(members_with("has_lost_entries", log), testing::ElementsAre("m1", "m1"));
    std::ranges::reverse(lines);
    EXPECT_THAT(members_with("has_lost_entries", joined(lines)), testing::ElementsAre("m1", "m1"));
    std::erase_if(lines, [](std::string_view line) { return !line.starts_with('{'); });
    std::ranges::stable_sort(lines, {}, [](std::string_view line) { return split_at(line, ',').at(1); });
    EXPECT_THAT(members_with("has_lost_entries", joined(lines)), testing::ElementsAre("m1", "m1"));
    EXPECT_THAT(members_with("has_lost_entries", three_logs_in("etcd-restore")), testing::ElementsAre("m2"));
    EXPECT_THAT(members_with("has_lost_entries", "panic: tocommit(9) is out of range [lastIndex(0)]."),
                testing::ElementsAre("unnamed"));
}

TEST(EtcdPanic, is_not_blamed_on_a_member_that_runs_on) {
    const std::string own = text_in("etcd-3.5", "m1.log");
    const std::string only_panic = own.substr(own.rfind(R"({"level":"panic")"));
    EXPECT_THAT(members_with("has_lost_entries", only_panic + text_in("etcd-3.5", "m2.log")),
                testing::ElementsAre("unnamed"));
}

TEST(EtcdPanic, is_not_blamed_on_the_author_of_another_file) {
    const std::vector<TraceFile> files{
        {"a.log", "raft2024/03/02 10:00:00 INFO: a became leader at term 2\n"},
        {"b.log", "raft2024/03/02 10:00:05 tocommit(9) is out of range [lastIndex(0)].\n"}};
    const auto run = std::get<ImportedRun>(import_files(files, std::nullopt));
    EXPECT_THAT(events_in(run.scenario), testing::Contains("B has_lost_entries"));
    EXPECT_THAT(run.scenario.config.imported->names, testing::ElementsAre("a", "unnamed"));
}

TEST(EtcdExcerpt, that_ends_in_a_replay_of_old_configurations_keeps_its_member) {
    const std::string log = text_in("etcd-json", "m2.log");
    std::vector<std::string_view> lines = split_at(log, '\n');
    lines.resize(90);
    EXPECT_EQ(sim::configuration_of(at_end(converted(joined(lines)))).members.size(), 3);
}

TEST(EtcdExcerpt, shows_other_members_by_their_messages_and_connections) {
    EXPECT_THAT(
        events_in(converted(
            "2024/03/02 10:00:00 peer c became inactive\n"
            "2024/03/02 10:00:05 a [term: 1] received a MsgHeartbeat message with higher term from b [term: 9]\n"
            "2024/03/02 10:00:05 a became follower at term 9\n"
            "2024/03/02 10:00:07 a [logterm: 9, index: 5] sent vote request to b at term 10\n"
            "2024/03/02 10:00:09 a state.commit 5 is out of range [0, 3]\n")),
        testing::IsSupersetOf({"C falls_silent", "B is_named_leader", "A message_sent", "A has_lost_entries"}));
}

TEST(EtcdExcerpt, that_names_no_author_is_not_taken_for_a_part_of_the_previous_file) {
    const std::vector<TraceFile> files{
        {"a.log", "raft2024/03/02 10:00:00 INFO: a became leader at term 2\n"},
        {"b.log",
         "2024-03-02 10:00:05.233206 N | pkg/osutil: received terminated signal, shutting down...\n"
         "2024-03-02 10:00:05.234678 I | rafthttp: peer a became inactive (message send to peer failed)\n"}};
    const auto run = std::get<ImportedRun>(import_files(files, ForeignLog::Etcd));
    EXPECT_THAT(events_in(run.scenario), testing::ElementsAre("A becomes_leader"));
}

TEST(EtcdExcerpt, shows_a_leader_as_silent_once_another_member_names_its_successor) {
    EXPECT_THAT(events_in(converted("2024/03/02 10:00:00 a became leader at term 2\n"
                                    "2024/03/02 10:00:30 raft.node: b elected leader c at term 3\n")),
                testing::Contains("A falls_silent"));
}

TEST(EtcdExcerpt, says_if_no_line_shows_when_a_member_crashed) {
    const auto has_note = testing::Contains(testing::StartsWith("no line shows when these members had stopped"));
    EXPECT_THAT(conversion_of(text_in("etcd-text", "m3.log")).notes, has_note);
    EXPECT_THAT(conversion_of(logs_in("etcd-text")).notes, testing::Not(has_note));
}

TEST(EtcdRestore, is_named_in_each_log_and_makes_no_second_leader_of_a_term) {
    const std::string all = three_logs_in("etcd-restore");
    EXPECT_THAT(members_with("starts_from_backup", all), testing::UnorderedElementsAre("m1", "m2", "m3"));
    for (const std::string& log : {all, text_in("etcd-restore", "m1.log"), text_in("etcd-restore", "m2.log"),
                                   text_in("etcd-restore", "m3.log")}) {
        const std::vector<std::string> violations = violations_in(converted(log));
        EXPECT_THAT(violations, testing::Contains(testing::StartsWith("terms_only_grow")));
        EXPECT_THAT(violations, testing::Not(testing::Contains(testing::StartsWith("election_safety"))));
    }
    EXPECT_THAT(members_with("starts_from_backup", three_logs_in("etcd-3.5")), testing::IsEmpty());
}

TEST_P(EtcdOutages, show_in_a_single_log_only_leaders_that_all_logs_confirm) {
    const auto leaders_in = [](const std::string& text) {
        const Scenario scenario = converted(text);
        std::set<std::pair<raft::Term, std::string>> leaders;
        for (const raft::Node& node : scenario.config.imported->states) {
            if (node.role == raft::Role::Leader)
                leaders.emplace(node.current_term, scenario.config.imported->names.at(node.id));
        }
        return leaders;
    };
    for (const char* name : {"m1.log", "m2.log", "m3.log", "m4.log"})
        EXPECT_THAT(leaders_in(text_in(folder, name)),
                    testing::AllOf(testing::IsSubsetOf(leaders_in(log)), testing::Not(testing::IsEmpty())))
            << name;
}

TEST(ReportedLeader, lasts_while_a_member_follows_it) {
    const std::string named =
        "10:00:01 raft.node: a elected leader c at term 4\n10:00:01 raft.node: b elected leader c at term 4\n"
        "10:00:02 raft.node: a lost leader c at term 4\n";
    const auto trace_of = [](const std::string& log) {
        return converted(replace_all(log, "10:00", "2024/03/02 10:00"));
    };
    EXPECT_EQ(sim::current_leader(at_end(trace_of(named))), 2);
    EXPECT_EQ(sim::current_leader(at_end(trace_of(named + "10:00:03 b became follower at term 5\n"))), std::nullopt);

    // Neither rival says itself that it leads, so nothing is proved.
    const Scenario rivals = trace_of(named + "10:00:03 raft.node: a elected leader d at term 4\n");
    sim::Cursor cursor(rivals.config);
    check::Monitor monitor(cursor.world());
    cursor.play({}, *rivals.until, monitor);
    EXPECT_TRUE(monitor.violations().empty());
    ASSERT_EQ(monitor.suspicions().size(), 1U);
    EXPECT_EQ(monitor.suspicions().front().property, check::Property::ElectionSafety);
}

} // namespace
} // namespace file
