// The autosave file grows by one input at a time, and no saved input is lost however writing is interrupted.
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <set>
#include <variant>

#include "app/play/files/autosave.h"
#include "raft/file/scenario/input_json.h"
#include "tests/app/full_disk.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"
#include "tests/sweep.h"

namespace {

// Returns the i-th test input. Their texts vary in length.
sim::TimedInput input(int i) {
    const sim::Time at = 600 * kMs + i * 1'003;
    if (i % 5 == 0) return {at, sim::Kill{static_cast<raft::NodeId>(i % 3)}};
    if (i % 5 == 1) return {at, sim::Loss{.percent = i % 100, .from = 0, .to = 1}};
    if (i % 5 == 2) return {at, sim::Heal{}};
    if (i % 5 == 3) return {at, sim::Duplicate{.percent = i % 100}};
    return {at, sim::Partition{}};
}

// One input of each kind with all optional fields set, so that a truncated one could pass for a different input.
const std::vector<sim::Input>& verbose_inputs() {
    static const std::vector<sim::Input> kInputs{
        sim::Kill{1},
        sim::Restart{sim::kTheLeader},
        sim::Pause{2},
        sim::Resume{2},
        sim::FireTimer{0},
        sim::Cut{0, 1, false},
        sim::RestoreLink{0, 1, false},
        sim::Partition{{0, 0, 1}},
        sim::Isolate{1},
        sim::Heal{},
        sim::Loss{50, {}, {}},
        sim::Loss{51, 0, 1},
        sim::Latency{sim::Range{12'000, 25'000}, 0, 1},
        sim::Duplicate{42},
        sim::Request{12, raft::NodeId{1}, {raft::Op::Set, 345}},
        sim::Retry{12},
        sim::EndWrite{1},
        sim::TakeSnapshot{1},
        sim::ChangeMembers{raft::NodeSet(0b10011), false},
        sim::TransferLeadership{2},
        sim::SetClock{1, 150},
        sim::SetSnapshotEvery{12},
        sim::SetTimeMode{sim::TimeMode::Manual},
        sim::Deliver{1234U},
        sim::Drop{1234U},
        sim::Delay{1234U, 20'000},
        sim::Copy{1234U},
        sim::Load{12, 50, raft::NodeId{1}, {raft::Op::Add, 345}},
        sim::SetTiming{{.heartbeat = 45 * kMs, .max_entries = 12}},
        sim::SetOwnTimeout{1, sim::Range{120 * kMs, 250 * kMs}},
        sim::SetOwnDiskTime{1, 125 * kMs},
        sim::Drop{sim::OldestOnLink{0, 1}},
    };
    return kInputs;
}

// Returns a scenario with the first `count` inputs.
file::Scenario scenario(int count) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.name = "\"]}, [{";
    for (int i = 0; i < count; ++i)
        scenario.inputs.push_back(input(i));
    scenario.until = count == 0 ? 500 * kMs : scenario.inputs.back().at;
    return scenario;
}

class AutosaveFileTest : public testing::Test {
  protected:
    app_tests::TempFolder folder;
    std::filesystem::path file = folder.path() / "state" / "last.json";
    app::AutosaveFile autosave{file};

    // Reads the file as an ordinary scenario, without any repair.
    file::Scenario read_as_scenario() {
        auto read = file::read_scenario(app_tests::read_text_file(file));
        if (const auto* problem = std::get_if<file::Problem>(&read))
            ADD_FAILURE() << problem->location << problem->message;
        return std::holds_alternative<file::Scenario>(read) ? std::get<file::Scenario>(read) : file::Scenario{};
    }
    void save(int count) { ASSERT_FALSE(autosave.save(scenario(count))); }
    bool append(int i) { return autosave.append(input(i), input(i).at); }
};

TEST_F(AutosaveFileTest, is_an_ordinary_scenario_after_every_input) {
    save(1);
    for (int i = 1; i < 20; ++i) {
        ASSERT_TRUE(append(i));
        EXPECT_EQ(read_as_scenario(), scenario(i + 1));
        EXPECT_EQ(autosave.load_last(), scenario(i + 1));
    }
}

TEST_F(AutosaveFileTest, append_writes_only_the_new_input) {
    constexpr int kInputs = 1'000;
    save(1);
    const std::uint64_t before = autosave.bytes_written();
    std::uint64_t max_written = 0;
    for (int i = 1; i < kInputs; ++i) {
        const std::uint64_t written_before = autosave.bytes_written();
        ASSERT_TRUE(append(i));
        max_written = std::max(max_written, autosave.bytes_written() - written_before);
    }
    EXPECT_LT(max_written, 200U);
    EXPECT_LT(autosave.bytes_written() - before, std::filesystem::file_size(file) * 2);
    EXPECT_EQ(read_as_scenario(), scenario(kInputs));
}

TEST_F(AutosaveFileTest, truncation_at_any_byte_keeps_all_complete_inputs) {
    for (const bool size_grows_first : {false, true}) { // whether the file's size grows before its bytes are written
        save(3);
        const std::string before = app_tests::read_text_file(file);
        ASSERT_TRUE(append(3));
        const std::string after = app_tests::read_text_file(file);
        ASSERT_GT(after.size(), before.size());
        for (std::size_t written = before.size() - app::autosave_text(scenario(3)).closing.size();
             written <= after.size(); ++written) {
            std::string torn = before.size() > written ? before : after.substr(0, written);
            if (size_grows_first) torn.resize(after.size(), '\0');
            torn.replace(0, written, after.substr(0, written));
            const auto read = app::read_autosave(torn);
            ASSERT_TRUE(read) << torn;
            ASSERT_TRUE(read->inputs == scenario(3).inputs || read->inputs == scenario(4).inputs) << torn;
        }
    }
}

TEST_F(AutosaveFileTest, truncation_inside_an_input_never_yields_a_different_input) {
    std::set<std::size_t> kinds;
    for (const sim::Input& verbose : verbose_inputs())
        kinds.insert(verbose.index());
    ASSERT_EQ(kinds.size(), std::variant_size_v<sim::Input>) << "one of each kind";
    for (const sim::Input& verbose : verbose_inputs()) {
        for (const bool in_branch : tests::in_turn(std::array{false, true}, verbose.index())) {
            file::Scenario saved = scenario(3);
            if (in_branch) {
                saved.branches.push_back({"other", 0, 5, scenario(3).inputs});
                saved.current_branch = 1;
            }
            ASSERT_FALSE(autosave.save(saved));
            const std::string before = app_tests::read_text_file(file);
            const sim::TimedInput extra{2 * sim::kSecond, verbose};
            ASSERT_TRUE(autosave.append(extra, 3 * sim::kSecond)) << sim::name_of(verbose);
            const std::string after = app_tests::read_text_file(file);
            const auto old_inputs = file::current_inputs(saved);
            const std::size_t closing = app::autosave_text(saved).closing.size();
            for (std::size_t written = before.size() - closing; written <= after.size(); ++written) {
                std::string torn = before.size() > written ? before : after.substr(0, written);
                torn.replace(0, written, after.substr(0, written));
                const auto read = app::read_autosave(torn);
                ASSERT_TRUE(read) << torn;
                auto inputs = file::current_inputs(*read);
                if (inputs.size() > old_inputs.size()) {
                    ASSERT_EQ(inputs.back(), extra) << torn;
                    inputs.pop_back();
                }
                ASSERT_EQ(inputs, old_inputs) << torn;
            }
        }
    }
}

// If the last branch is the current one, inputs are appended to it in the same way.
TEST_F(AutosaveFileTest, branch_inputs_are_appended_and_survive_truncation) {
    file::Scenario branched = scenario(2);
    branched.branches.push_back({"other", 0, 5, scenario(3).inputs});
    for (sim::TimedInput& input : branched.branches[0].inputs)
        input.at += sim::kSecond;
    branched.current_branch = 1;
    ASSERT_FALSE(autosave.save(branched));
    const std::string before = app_tests::read_text_file(file);
    const sim::TimedInput extra{2 * sim::kSecond, sim::Kill{1}};
    ASSERT_TRUE(autosave.append(extra, 3 * sim::kSecond));
    const std::string after = app_tests::read_text_file(file);
    EXPECT_LT(after.size() - before.size(), 200U);

    file::Scenario grown = branched;
    grown.branches[0].inputs.push_back(extra);
    grown.until = 3 * sim::kSecond;
    EXPECT_EQ(app::read_autosave(after), grown);
    for (std::size_t written = before.size() - 12; written <= after.size(); ++written) {
        std::string torn = before.size() > written ? before : after.substr(0, written);
        torn.replace(0, written, after.substr(0, written));
        const auto read = app::read_autosave(torn);
        ASSERT_TRUE(read) << torn;
        ASSERT_TRUE(read->branches == branched.branches || read->branches == grown.branches) << torn;
    }
}

TEST_F(AutosaveFileTest, other_json_is_not_repaired_into_an_autosave) {
    save(3);
    const std::string complete = app_tests::read_text_file(file);
    std::string other = complete;
    other.replace(other.rfind("heal"), 4, "heel");
    EXPECT_FALSE(app::read_autosave(other)); // complete JSON, but not a valid run
    EXPECT_FALSE(app::read_autosave(complete.substr(0, 20)));
    EXPECT_FALSE(app::read_autosave(""));
    EXPECT_FALSE(app::read_autosave("\n\n\n\n\n\n"));
}

TEST_F(AutosaveFileTest, is_unchanged_on_a_full_disk_and_grows_again_once_there_is_space) {
    for (std::size_t space = 0; space < 40; space += 3) {
        save(3);
        const std::string before = app_tests::read_text_file(file);
        {
            const app_tests::FullDisk disk(before.size() + space);
            EXPECT_FALSE(append(3));
            EXPECT_EQ(app_tests::read_text_file(file).substr(before.find("\"nodes\"")),
                      before.substr(before.find("\"nodes\"")));
            EXPECT_EQ(read_as_scenario().inputs, scenario(3).inputs);
            EXPECT_TRUE(autosave.save(scenario(4))) << "saving must fail when the input does not fit";
            EXPECT_EQ(read_as_scenario().inputs, scenario(3).inputs);
        }
        save(4);
        ASSERT_TRUE(append(4));
        EXPECT_EQ(read_as_scenario(), scenario(5));
    }
}

TEST_F(AutosaveFileTest, is_not_appended_to_after_another_window_replaced_it) {
    app::AutosaveFile other(file);
    save(3);
    ASSERT_FALSE(other.save(app_tests::quiet_scenario()));
    EXPECT_FALSE(append(3));
    EXPECT_EQ(read_as_scenario(), app_tests::quiet_scenario());
    save(4);
    EXPECT_EQ(read_as_scenario(), scenario(4));
}

TEST_F(AutosaveFileTest, is_not_appended_to_after_another_program_changed_it) {
    save(3);
    std::ofstream(file, std::ios::app) << " ";
    EXPECT_FALSE(append(3));
    EXPECT_EQ(read_as_scenario(), scenario(3));
}

TEST_F(AutosaveFileTest, first_input_cannot_be_appended) {
    save(0);
    EXPECT_FALSE(append(0));
    EXPECT_EQ(read_as_scenario(), scenario(0));
}

TEST_F(AutosaveFileTest, killed_program_keeps_every_input_that_was_reported_as_saved) {
    for (const int min_saved_count : {1, 40, 200}) {
        std::array<int, 2> pipe_fds{};
        ASSERT_EQ(::pipe(pipe_fds.data()), 0);
        const pid_t child = ::fork();
        ASSERT_GE(child, 0);
        if (child == 0) {
            ::close(pipe_fds[0]);
            autosave.save(scenario(1));
            const char done = '.';
            for (int i = 1; append(i) && ::write(pipe_fds[1], &done, 1) == 1; ++i) {
            }
            ::_exit(1);
        }
        ::close(pipe_fds[1]);
        int saved_count = 0;
        for (char done = 0; saved_count < min_saved_count && ::read(pipe_fds[0], &done, 1) == 1;)
            ++saved_count;
        ::kill(child, SIGKILL);
        ::waitpid(child, nullptr, 0);
        for (char done = 0; ::read(pipe_fds[0], &done, 1) == 1;)
            ++saved_count;
        ::close(pipe_fds[0]);
        ASSERT_GE(saved_count, min_saved_count);
        const auto last = autosave.load_last();
        ASSERT_TRUE(last);
        EXPECT_TRUE(last->inputs == scenario(saved_count + 1).inputs ||
                    last->inputs == scenario(saved_count + 2).inputs);
    }
}

} // namespace
