// An address is passed unchanged to the desktop's opener, and to no other program.
#include "app/platform/desktop/os/desktop.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <fstream>

#include "tests/app/interface.h"

namespace {

// Replaces PATH, for its lifetime, with a folder that holds a fake opener. The opener writes `text`, after shell
// expansion, to a pipe. The default text gives its argument count and first argument.
class FakeOpener {
  public:
    explicit FakeOpener(const std::string& text = "$#:$1") : original_path_(std::getenv("PATH")) {
        const auto program = folder_.path() / "xdg-open";
        std::ofstream(program) << "#!/bin/sh\necho \"" << text << "\" > " << pipe_path() << "\n";
        std::filesystem::permissions(program, std::filesystem::perms::owner_all);
        ::mkfifo(pipe_path().c_str(), 0600);
        ::setenv("PATH", folder_.path().c_str(), 1);
    }
    FakeOpener(const FakeOpener&) = delete;
    FakeOpener& operator=(const FakeOpener&) = delete;
    ~FakeOpener() { ::setenv("PATH", original_path_.c_str(), 1); }

    // Waits until the opener has run, and returns its output.
    std::string wait_for_output() const {
        std::string line;
        std::ifstream pipe(pipe_path());
        std::getline(pipe, line);
        return line;
    }
    const std::filesystem::path& folder() const { return folder_.path(); }

  private:
    std::string pipe_path() const { return (folder_.path() / "called").string(); }

    app_tests::TempFolder folder_;
    std::string original_path_;
};

TEST(OpenAddress, passes_the_address_as_one_argument_without_a_shell) {
    const FakeOpener desktop;
    const std::string address = "https://raft.github.io/?a=1&b=$(touch%20x);`id`";
    EXPECT_TRUE(app::os::open_address(address));
    EXPECT_EQ(desktop.wait_for_output(), "1:" + address);
}

// The program ignores some signals, and a child process inherits that unless they are reset.
TEST(OpenAddress, restores_default_signal_handlers_for_the_browser) {
    const FakeOpener desktop("$(/bin/sed -n 's/^SigIgn:.//p' /proc/$$/status)");
    const std::array signals{SIGPIPE, SIGXFSZ};
    std::array<void (*)(int), 2> old_handlers{};
    for (std::size_t i = 0; i < signals.size(); ++i)
        old_handlers.at(i) = std::signal(signals.at(i), SIG_IGN);
    EXPECT_TRUE(app::os::open_address("https://raft.github.io"));
    const std::uint64_t ignored = std::stoull("0" + desktop.wait_for_output(), nullptr, 16);
    for (std::size_t i = 0; i < signals.size(); ++i) {
        EXPECT_EQ(ignored >> (signals.at(i) - 1U) & 1U, 0U) << signals.at(i);
        std::signal(signals.at(i), old_handlers.at(i));
    }
}

TEST(OpenAddress, rejects_everything_but_https) {
    const FakeOpener desktop;
    EXPECT_FALSE(app::os::open_address("file:///etc/passwd"));
    EXPECT_FALSE(app::os::open_address("--help"));
    EXPECT_FALSE(app::os::open_address(""));
}

TEST(OpenAddress, fails_if_there_is_no_opener) {
    const FakeOpener desktop;
    std::filesystem::remove(desktop.folder() / "xdg-open");
    EXPECT_FALSE(app::os::open_address("https://raft.github.io"));
}

} // namespace
