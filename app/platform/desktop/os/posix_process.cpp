// Starts other programs on Linux and macOS.
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>

#include "app/platform/desktop/os/desktop.h"

#ifdef __APPLE__
extern char** environ;
#endif

namespace app::os {
namespace {

constexpr int kOutputDescriptor = 3; // in the child, for a file without a name

#ifdef __APPLE__
constexpr std::string_view kOpener = "open";
#else
constexpr std::string_view kOpener = "xdg-open";
#endif

// The path of the command; empty if it is not installed.
std::string find_command(std::string_view name) {
    const std::string folders = environment_variable("PATH");
    for (std::string_view rest = folders; !rest.empty();) {
        const std::size_t end = rest.find(':');
        std::string path = std::string(rest.substr(0, end)) + '/' + std::string(name);
        if (::access(path.c_str(), X_OK) == 0) return path;
        rest.remove_prefix(end == std::string_view::npos ? rest.size() : end + 1);
    }
    return {};
}

bool open_pipe(File& read_end, File& write_end) {
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0) return false;
    for (const int end : ends)
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    read_end = File(ends[0]);
    write_end = File(ends[1]);
    return true;
}

std::vector<char*> to_argv(const std::vector<std::string>& arguments) {
    std::vector<char*> argv;
    argv.reserve(arguments.size() + 1);
    for (const std::string& argument : arguments)
        argv.push_back(const_cast<char*>(argument.c_str()));
    argv.push_back(nullptr);
    return argv;
}

// Runs the command without a shell, which could interpret parts of the arguments. Forks twice, so that the program need
// not wait for it and leaves no zombie process. Returns false if the command is not installed.
bool start_detached(const std::vector<std::string>& arguments) {
    const std::string path = find_command(arguments.front());
    if (path.empty()) return false;
    const std::vector<char*> argv = to_argv(arguments);
    const pid_t child = ::fork();
    if (child < 0) return false;
    if (child == 0) {
        ::setsid();
        if (::fork() == 0) {
            // A child process inherits ignored signals. This program ignores these two (start_program), but the browser
            // and its helpers need the default handlers.
            for (const int signal : {SIGPIPE, SIGXFSZ})
                ::signal(signal, SIG_DFL);
            // Otherwise a script that reads this program's output would wait for the command too.
            const int null_device = ::open("/dev/null", O_RDWR);
            for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
                ::dup2(null_device, stream);
            ::execv(path.c_str(), argv.data());
            ::_exit(127);
        }
        ::_exit(0);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    return true;
}

} // namespace

bool open_address(const std::string& address) {
    return address.starts_with("https://") && start_detached({std::string(kOpener), address});
}

// A desktop sends standard error to a log, which a program cannot tell from a script's pipe.
void show_error_on_desktop(const std::string& message) {
    const bool has_display =
        !environment_variable("DISPLAY").empty() || !environment_variable("WAYLAND_DISPLAY").empty();
    if (!has_display || is_terminal(Stream::Error)) return;
    const std::vector<std::vector<std::string>> commands{
        {"zenity", "--error", "--no-markup", "--title", "Raftarium", "--text", message},
        {"kdialog", "--title", "Raftarium", "--error", message},
        {"xmessage", "-center", "-title", "Raftarium", message},
        {"notify-send", "Raftarium", message}};
    for (const std::vector<std::string>& command : commands) {
        if (start_detached(command)) return;
    }
}

std::string Process::path_for(const AtomicFile& output) {
    return output.temporary_path().empty() ? "/dev/fd/" + std::to_string(kOutputDescriptor) : output.temporary_path();
}

// The child gets the default handler for SIGPIPE. It goes on ignoring SIGXFSZ, so that it can report a file that is too
// large.
std::unique_ptr<Process> Process::start(const std::vector<std::string>& arguments, const AtomicFile* output) {
    std::unique_ptr<Process> process(new Process);
    File input;
    File errors;
    if (!open_pipe(input, process->input_) || !open_pipe(process->errors_, errors)) return nullptr;
    const std::vector<char*> argv = to_argv(arguments);

    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    ::posix_spawn_file_actions_init(&files);
    ::posix_spawnattr_init(&attributes);
    const auto pass = [&files](const File& file, int descriptor) {
        ::posix_spawn_file_actions_adddup2(&files, static_cast<int>(file.handle()), descriptor);
    };
    pass(input, STDIN_FILENO);
    pass(errors, STDERR_FILENO);
    if (output != nullptr) pass(output->file(), kOutputDescriptor);
    sigset_t default_signals;
    sigemptyset(&default_signals);
    sigaddset(&default_signals, SIGPIPE);
    ::posix_spawnattr_setsigdefault(&attributes, &default_signals);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGDEF);
    pid_t id = 0;
    const int error = ::posix_spawnp(&id, argv[0], &files, &attributes, argv.data(), environ);
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
    errno = error;
    if (error != 0) return nullptr;
    process->process_ = id;
    return process;
}

Process::~Process() {
    if (!process_) return;
    ::kill(static_cast<pid_t>(*process_), SIGKILL);
    wait();
}

bool Process::has_exited() const {
    siginfo_t ended{};
    return !process_ || ::waitid(P_PID, static_cast<id_t>(*process_), &ended, WEXITED | WNOHANG | WNOWAIT) != 0 ||
           ended.si_pid != 0;
}

bool Process::wait() {
    int status = 0;
    while (::waitpid(static_cast<pid_t>(*process_), &status, 0) < 0 && errno == EINTR) {
    }
    process_.reset();
    return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

} // namespace app::os
