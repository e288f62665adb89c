#include "app/platform/desktop/open_address.h"

#ifdef _WIN32
#include <windows.h>

#include <shellapi.h>
#else
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <string_view>
#endif

namespace app {
namespace {

bool is_web_address(const std::string& address) {
    return address.rfind("https://", 0) == 0;
}

#ifndef _WIN32
#ifdef __APPLE__
constexpr std::string_view kOpener = "open";
#else
constexpr std::string_view kOpener = "xdg-open";
#endif

// The path of the command; empty if it is not installed.
std::string find_opener() {
    const char* folders = std::getenv("PATH");
    std::string_view rest = folders == nullptr ? std::string_view() : folders;
    while (!rest.empty()) {
        const std::size_t end = rest.find(':');
        std::string path = std::string(rest.substr(0, end)) + '/' + std::string(kOpener);
        if (::access(path.c_str(), X_OK) == 0) return path;
        rest.remove_prefix(end == std::string_view::npos ? rest.size() : end + 1);
    }
    return {};
}
#endif

} // namespace

#ifdef _WIN32
bool open_address(const std::string& address) {
    if (!is_web_address(address)) return false;
    return reinterpret_cast<INT_PTR>(ShellExecuteA(nullptr, "open", address.c_str(), nullptr, nullptr, SW_SHOWNORMAL)) >
           32;
}
#else
// Runs the command without a shell, which could interpret parts of the address. Forks twice, so that the program need
// not wait for the browser and leaves no zombie process.
bool open_address(const std::string& address) {
    const std::string path = find_opener();
    if (!is_web_address(address) || path.empty()) return false;
    const pid_t child = ::fork();
    if (child < 0) return false;
    if (child == 0) {
        ::setsid();
        if (::fork() == 0) {
            // A child process inherits ignored signals. This program ignores these two (app/cli/command_line.cpp), but
            // the browser and its helpers need the default handlers.
            for (const int signal : {SIGPIPE, SIGXFSZ})
                ::signal(signal, SIG_DFL);
            ::execl(path.c_str(), path.c_str(), address.c_str(), static_cast<char*>(nullptr));
            ::_exit(127);
        }
        ::_exit(0);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    return true;
}
#endif

} // namespace app
