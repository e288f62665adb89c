#include "app/platform/desktop/ffmpeg.h"

#include <cerrno>
#include <csignal>
#include <cstddef>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace app {
namespace {

// ffmpeg's file descriptor for the output file.
constexpr int kOutputDescriptor = 3;
constexpr const char* kEndedEarly = "ffmpeg ended early";

struct Pipe {
    int read = -1;
    int write = -1;
};

std::optional<Pipe> open_pipe() {
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC) != 0) return std::nullopt;
    return Pipe{ends[0], ends[1]};
}

// This program ignores SIGPIPE and SIGXFSZ. ffmpeg gets the default handler for the first. It goes on ignoring the
// second, so that it can report a file that is too large.
int spawn(const Ffmpeg::Arguments& args, int input, int errors, std::optional<int> output, pid_t& process) {
    std::vector<char*> argv;
    for (const std::string& arg : args)
        argv.push_back(const_cast<char*>(arg.c_str()));
    argv.push_back(nullptr);
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    ::posix_spawn_file_actions_init(&files);
    ::posix_spawnattr_init(&attributes);
    ::posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&files, errors, STDERR_FILENO);
    if (output) ::posix_spawn_file_actions_adddup2(&files, *output, kOutputDescriptor);
    sigset_t default_signals;
    ::sigemptyset(&default_signals);
    ::sigaddset(&default_signals, SIGPIPE);
    ::posix_spawnattr_setsigdefault(&attributes, &default_signals);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGDEF);
    const int error = ::posix_spawnp(&process, argv[0], &files, &attributes, argv.data(), environ);
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
    return error;
}

// A failed write is reported as for any other file, because ffmpeg names only its own functions and descriptors.
std::string failure_message(const std::string& error_output) {
    for (const int error : {ENOSPC, EDQUOT, EFBIG}) {
        const std::string reason = std::generic_category().message(error);
        if (error_output.find(reason) != std::string::npos) return reason + ", expected a file that can be written";
    }
    const std::string first_line = error_output.substr(0, error_output.find('\n'));
    return first_line.empty() ? kEndedEarly : "ffmpeg: " + first_line;
}

} // namespace

std::variant<std::unique_ptr<Ffmpeg>, std::string> Ffmpeg::start(const Arguments& arguments,
                                                                 std::optional<int> output) {
    // Without -xerror, ffmpeg 5.1 exits with 0 when it cannot write the end of the file.
    Arguments command{"ffmpeg", "-hide_banner", "-nostdin", "-loglevel", "error", "-xerror", "-y"};
    command.insert(command.end(), arguments.begin(), arguments.end());
    if (output) command.push_back("file:/dev/fd/" + std::to_string(kOutputDescriptor));
    std::unique_ptr<Ffmpeg> ffmpeg(new Ffmpeg);
    const auto input = open_pipe();
    const auto errors = open_pipe();
    if (!input || !errors) return std::string("no pipe to ffmpeg, expected a free file descriptor");
    ffmpeg->input_pipe_ = input->write;
    ffmpeg->error_pipe_ = errors->read;
    const int error = spawn(command, input->read, errors->write, output, ffmpeg->process_);
    ::close(input->read);
    ::close(errors->write);
    if (error == 0) return ffmpeg;
    ffmpeg->process_ = -1;
    if (error == ENOENT) return std::string("ffmpeg is missing, expected it for films: install the package ffmpeg");
    return "ffmpeg does not start: " + std::generic_category().message(error);
}

Ffmpeg::~Ffmpeg() {
    if (process_ > 0) ::kill(process_, SIGKILL);
    wait();
    if (error_pipe_ >= 0) ::close(error_pipe_);
}

std::optional<std::string> Ffmpeg::write(std::span<const std::uint8_t> bytes) {
    while (!bytes.empty()) {
        const ssize_t count = ::write(input_pipe_, bytes.data(), bytes.size());
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return error_ = wait().value_or(kEndedEarly);
        bytes = bytes.subspan(static_cast<std::size_t>(count));
    }
    return std::nullopt;
}

void Ffmpeg::end_input() {
    if (input_pipe_ >= 0) ::close(std::exchange(input_pipe_, -1));
}

bool Ffmpeg::has_exited() const {
    if (process_ < 0) return true;
    siginfo_t ended{};
    return ::waitid(P_PID, static_cast<id_t>(process_), &ended, WEXITED | WNOHANG | WNOWAIT) != 0 || ended.si_pid != 0;
}

std::optional<std::string> Ffmpeg::wait() {
    end_input();
    if (process_ < 0) return error_;
    std::string error_output;
    char bytes[512];
    for (ssize_t count = ::read(error_pipe_, bytes, sizeof bytes); count > 0;
         count = ::read(error_pipe_, bytes, sizeof bytes))
        error_output.append(bytes, static_cast<std::size_t>(count));
    int status = 0;
    while (::waitpid(process_, &status, 0) < 0 && errno == EINTR) {
    }
    process_ = -1;
    if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) error_ = failure_message(error_output);
    return error_;
}

} // namespace app
