// Every input whose effect was shown is in the autosave file, even if the program is killed. Each round kills a child
// process at a random moment.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <random>

#include "app/play/files/autosave.h"
#include "raft/file/scenario/scenario.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

// Applies an input, sometimes in the past so that there are several branches.
void apply_input(Interface& ui, int i) {
    const sim::Time at = (i % 7 == 6 ? 250 : 300 + 9 * i) * kMs + i;
    ui.program().apply(app::GoTo{at});
    const auto node = static_cast<raft::NodeId>(i % 5);
    const bool up = ui.world().servers[node].up;
    ui.program().apply(up ? app::ApplyInputs{sim::Kill{node}} : app::ApplyInputs{sim::Restart{node}});
    ui.run_frames(1);
}

// Never returns. After each input has been shown, writes all inputs of the current branch to `report_fd` as one line.
[[noreturn]] void apply_inputs_until_killed(Interface& ui, int report_fd) {
    for (int i = 0;; ++i) {
        apply_input(ui, i);
        file::Scenario current = ui.session().scenario();
        current.inputs = file::current_inputs(current);
        current.branches.clear();
        current.current_branch = 0;
        const std::string text = file::write_compactly(current) + '\n';
        if (::write(report_fd, text.data(), text.size()) != static_cast<ssize_t>(text.size())) ::_exit(1);
    }
}

std::string read_some(int pipe) {
    std::array<char, 4096> bytes{};
    const ssize_t count = ::read(pipe, bytes.data(), bytes.size());
    return {bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(0, count))};
}

// Returns the inputs in the last complete line.
std::vector<sim::TimedInput> last_reported_inputs(const std::string& text) {
    const std::size_t end = text.rfind('\n');
    const std::size_t begin = text.rfind('\n', end - 1) + 1; // 0 if it is the only line
    const auto parsed = file::read_scenario(text.substr(begin, end - begin));
    return std::get<file::Scenario>(parsed).inputs;
}

// Returns whether some branch begins with these inputs.
bool has_branch_starting_with(file::Scenario recorded, const std::vector<sim::TimedInput>& inputs) {
    for (recorded.current_branch = 0; recorded.current_branch <= recorded.branches.size(); ++recorded.current_branch) {
        const auto branch_inputs = file::current_inputs(recorded);
        if (branch_inputs.size() >= inputs.size() && std::equal(inputs.begin(), inputs.end(), branch_inputs.begin()))
            return true;
    }
    return false;
}

TEST(KilledProgram, autosave_has_every_input_whose_effect_was_shown) {
    Interface ui;
    ui.pause_at(300 * kMs);
    std::mt19937 random(8);
    for (int round = 0; round < 16; ++round) {
        std::filesystem::remove_all(ui.folder() / "state");
        std::array<int, 2> pipe{};
        ASSERT_EQ(::pipe(pipe.data()), 0);
        const pid_t child = ::fork();
        ASSERT_GE(child, 0);
        if (child == 0) {
            ::close(pipe[0]);
            apply_inputs_until_killed(ui, pipe[1]);
        }
        ::close(pipe[1]);
        std::string reported;
        const auto input_count = static_cast<std::ptrdiff_t>(1 + random() % 20);
        while (std::ranges::count(reported, '\n') < input_count) {
            const std::string more = read_some(pipe[0]);
            ASSERT_FALSE(more.empty()) << "the child exited before it was killed";
            reported += more;
        }
        ::usleep(random() % 4000);
        ::kill(child, SIGKILL);
        ::waitpid(child, nullptr, 0);
        for (std::string more = "…"; !more.empty(); reported += more)
            more = read_some(pipe[0]);
        ::close(pipe[0]);

        const auto recorded = app::AutosaveFile(ui.folder() / "state" / "last.json").load_last();
        ASSERT_TRUE(recorded) << "round " << round;
        EXPECT_TRUE(has_branch_starting_with(*recorded, last_reported_inputs(reported))) << "round " << round;
    }
}

} // namespace
