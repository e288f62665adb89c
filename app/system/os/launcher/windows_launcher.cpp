// raftarium.com, which a shell of Windows prefers to raftarium.exe. A shell does not wait for a program of the GUI
// subsystem and loses its exit code. It waits for this one, which only runs raftarium.exe with the same command line.
#include <windows.h>

#include <array>
#include <cstdio>
#include <cwchar>

int main() {
    constexpr int kExitBadInput = 2;
    static std::array<wchar_t, 32'768> path{};
    const DWORD length = GetModuleFileNameW(nullptr, path.data(), static_cast<DWORD>(path.size()));
    std::wmemcpy(path.data() + length - 3, L"exe", 3);

    STARTUPINFOW startup{};
    startup.cb = sizeof startup;
    startup.dwFlags = STARTF_USESTDHANDLES;
    startup.hStdInput = GetStdHandle(STD_INPUT_HANDLE);
    startup.hStdOutput = GetStdHandle(STD_OUTPUT_HANDLE);
    startup.hStdError = GetStdHandle(STD_ERROR_HANDLE);
    PROCESS_INFORMATION started{};
    if (!CreateProcessW(path.data(), GetCommandLineW(), nullptr, nullptr, TRUE, 0, nullptr, nullptr, &startup,
                        &started)) {
        std::fputs("raftarium: raftarium.exe does not start, expected it in the folder of raftarium.com\n", stderr);
        return kExitBadInput;
    }
    SetConsoleCtrlHandler(nullptr, TRUE); // Ctrl C is for raftarium.exe
    DWORD code = kExitBadInput;
    WaitForSingleObject(started.hProcess, INFINITE);
    GetExitCodeProcess(started.hProcess, &code);
    return static_cast<int>(code);
}
