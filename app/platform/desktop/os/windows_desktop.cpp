// desktop.h, idle_inhibitor.h and native_file_dialog.h for Windows.
#include "app/system/os/windows.h"

// These need windows.h first.
#include <commdlg.h>
#include <imm.h>
#include <objbase.h>
#include <shellapi.h>

#include <algorithm>
#include <array>

#include "app/framework/file_types.h"
#include "app/platform/desktop/os/desktop.h"
#include "app/platform/desktop/os/idle_inhibitor.h"
#include "app/platform/desktop/os/native_file_dialog.h"

extern "C" HWND glfwGetWin32Window(GLFWwindow* window);

namespace app::os {
namespace {

// Quotes an argument so that the C runtime reads it back: backslashes are doubled only before a quote.
std::wstring quoted_argument(const std::string& argument) {
    std::wstring quoted = L"\"";
    std::size_t backslashes = 0;
    for (const wchar_t c : to_wide(argument)) {
        if (c == L'"') quoted.append(backslashes + 1, L'\\');
        backslashes = c == L'\\' ? backslashes + 1 : 0;
        quoted += c;
    }
    return quoted.append(backslashes, L'\\') + L'"';
}

// Only the child's end is inherited.
bool open_pipe(File& read_end, File& write_end, bool child_reads) {
    HANDLE read = nullptr;
    HANDLE write = nullptr;
    if (!check(CreatePipe(&read, &write, nullptr, 0))) return false;
    read_end = to_file(read);
    write_end = to_file(write);
    return check(SetHandleInformation(child_reads ? read : write, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT));
}

std::wstring file_patterns(Dialog dialog, const std::wstring& extension) {
    if (dialog == Dialog::Open) {
        std::string patterns;
        for (const std::string_view openable : kOpenableExtensions)
            patterns.append(patterns.empty() ? "*" : ";*").append(openable);
        return to_wide(patterns);
    }
    if (dialog == Dialog::Export || dialog == Dialog::ExportStage) return L"*.png;*.svg";
    return L'*' + extension;
}

FileDialogAnswer show_dialog(const FileDialogRequest& request) {
    using namespace std::string_literals;
    const std::filesystem::path suggestion = request.path;
    const bool opens = request.dialog == Dialog::Open;
    const std::wstring extension = suggestion.extension().wstring();
    const std::wstring patterns = file_patterns(request.dialog, extension);
    const std::wstring name = request.dialog == Dialog::SaveText ? patterns : to_wide(request.file_type_name);
    const std::wstring filters = name + L'\0' + patterns + L"\0*.*\0*.*\0"s;
    const std::wstring title = to_wide(request.title);
    const std::wstring folder = suggestion.parent_path().make_preferred().wstring();
    std::wstring path = suggestion.filename().wstring();
    constexpr std::size_t kMaxPathLength = 32'768;
    path.resize(kMaxPathLength); // the dialog writes the chosen path into this buffer

    OPENFILENAMEW dialog{};
    dialog.lStructSize = sizeof dialog;
    dialog.hwndOwner = GetActiveWindow();
    dialog.lpstrFilter = filters.c_str();
    dialog.lpstrFile = path.data();
    dialog.nMaxFile = static_cast<DWORD>(path.size());
    dialog.lpstrInitialDir = folder.c_str();
    dialog.lpstrTitle = title.c_str();
    dialog.lpstrDefExt = extension.empty() ? nullptr : extension.c_str() + 1;
    dialog.Flags =
        OFN_NOCHANGEDIR | OFN_HIDEREADONLY | OFN_PATHMUSTEXIST | (opens ? OFN_FILEMUSTEXIST : OFN_OVERWRITEPROMPT);
    if (opens ? GetOpenFileNameW(&dialog) : GetSaveFileNameW(&dialog))
        return {FileDialogAnswer::Answer::Chosen, to_utf8(path.c_str())};
    return {CommDlgExtendedError() == 0 ? FileDialogAnswer::Answer::Cancelled : FileDialogAnswer::Answer::Unavailable,
            {}};
}

} // namespace

Advice advice() {
    const char* const driver = "a graphics driver that has it; without one, open the release's .html file in a browser";
    return {.opengl = driver,
            .offscreen_opengl = driver,
            .ffmpeg = "it for films: put ffmpeg.exe from https://ffmpeg.org next to raftarium.exe"};
}

// --- Other programs ---

bool open_address(const std::string& address) {
    constexpr INT_PTR kLastErrorCode = 32; // ShellExecuteW returns a greater value on success
    return address.starts_with("https://") &&
           reinterpret_cast<INT_PTR>(ShellExecuteW(nullptr, L"open", to_wide(address).c_str(), nullptr, nullptr,
                                                   SW_SHOWNORMAL)) > kLastErrorCode;
}

void show_error_on_desktop(const std::string& /*message*/) {}

std::string Process::path_for(const AtomicFile& output) {
    return output.temporary_path().empty() ? "NUL" : output.temporary_path();
}

std::unique_ptr<Process> Process::start(const std::vector<std::string>& arguments, const AtomicFile* /*output*/) {
    std::unique_ptr<Process> process(new Process);
    File input;
    File errors;
    if (!open_pipe(input, process->input_, /*child_reads=*/true) ||
        !open_pipe(process->errors_, errors, /*child_reads=*/false))
        return nullptr;
    std::wstring command;
    for (const std::string& argument : arguments)
        command += quoted_argument(argument) + L' ';
    STARTUPINFOW startup{};
    startup.cb = sizeof startup;
    startup.dwFlags = STARTF_USESTDHANDLES;
    startup.hStdInput = handle_of(input);
    startup.hStdOutput = startup.hStdError = handle_of(errors);
    PROCESS_INFORMATION started{};
    if (!check(CreateProcessW(nullptr, command.data(), nullptr, nullptr, TRUE, CREATE_NO_WINDOW, nullptr, nullptr,
                              &startup, &started)))
        return nullptr;
    CloseHandle(started.hThread);
    process->process_ = reinterpret_cast<std::intptr_t>(started.hProcess);
    return process;
}

Process::~Process() {
    if (!process_) return;
    TerminateProcess(reinterpret_cast<HANDLE>(*process_), 1);
    wait();
}

bool Process::has_exited() const {
    return !process_ || WaitForSingleObject(reinterpret_cast<HANDLE>(*process_), 0) != WAIT_TIMEOUT;
}

bool Process::wait() {
    const File process(*std::exchange(process_, std::nullopt));
    DWORD code = 1;
    WaitForSingleObject(handle_of(process), INFINITE);
    return GetExitCodeProcess(handle_of(process), &code) && code == 0;
}

// --- Graphics ---

void retry_with_software_renderer(const std::function<bool()>& /*create_context*/) {}

std::unique_ptr<HeadlessContext> HeadlessContext::create() {
    return nullptr;
}

void show_part_of_back_buffer(GLFWwindow* /*window*/, int /*x*/, int /*y*/, int /*width*/, int /*height*/) {}

void allow_windows_above(GLFWwindow* window) {
    SetWindowPos(glfwGetWin32Window(window), HWND_NOTOPMOST, 0, 0, 0, 0, SWP_NOMOVE | SWP_NOSIZE | SWP_NOACTIVATE);
}

std::string window_id(GLFWwindow* /*window*/) {
    return "win32";
}

// --- The keyboard and input methods ---

char shifted_character(int scancode) {
    constexpr BYTE kPressed = 0x80;
    constexpr UINT kKeepKeyboardState = 4; // otherwise a dead key would change the next character
    std::array<BYTE, 256> keys{};
    keys[VK_SHIFT] = kPressed;
    const auto code = static_cast<UINT>(scancode);
    std::array<wchar_t, 4> text{};
    const int length = ToUnicode(MapVirtualKeyW(code, MAPVK_VSC_TO_VK), code, keys.data(), text.data(),
                                 static_cast<int>(text.size()), kKeepKeyboardState);
    return length == 1 && text[0] <= L'~' ? static_cast<char>(text[0]) : '\0';
}

void place_input_method(GLFWwindow* window, const std::optional<TextCursor>& cursor) {
    HWND handle = glfwGetWin32Window(window);
    // A window has a context only while its input method is enabled.
    HIMC context = ImmGetContext(handle);
    if (cursor && context == nullptr) {
        ImmAssociateContextEx(handle, nullptr, IACE_DEFAULT);
        context = ImmGetContext(handle);
    }
    if (context == nullptr) return;
    if (!cursor) {
        ImmNotifyIME(context, NI_COMPOSITIONSTR, CPS_CANCEL, 0);
        ImmReleaseContext(handle, context);
        ImmAssociateContextEx(handle, nullptr, 0);
        return;
    }
    COMPOSITIONFORM composition{.dwStyle = CFS_FORCE_POSITION, .ptCurrentPos = {cursor->x, cursor->y}};
    ImmSetCompositionWindow(context, &composition);
    CANDIDATEFORM candidates{.dwStyle = CFS_EXCLUDE, // they must not cover the line of text
                             .ptCurrentPos = {cursor->x, cursor->y},
                             .rcArea = {cursor->x, cursor->y, cursor->x + 1, cursor->y + cursor->height}};
    ImmSetCandidateWindow(context, &candidates);
    ImmReleaseContext(handle, context);
}

// --- The file dialog ---

// The dialog has its own message loop, so it waits until the frame in which it was requested has ended.
struct FileDialog::Connection {
    std::optional<FileDialogRequest> request;
};

FileDialog::FileDialog() : connection_(std::make_unique<Connection>()) {
    CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED | COINIT_DISABLE_OLE1DDE); // for the dialog and ShellExecute
}

FileDialog::~FileDialog() = default;

bool FileDialog::ask(const FileDialogRequest& request, const std::string& /*parent*/) {
    connection_->request = request.dialog == Dialog::None ? std::nullopt : std::optional(request);
    return true;
}

bool FileDialog::waits() const {
    return connection_->request.has_value();
}

std::optional<FileDialogAnswer> FileDialog::take_answer() {
    const std::optional<FileDialogRequest> request = std::exchange(connection_->request, std::nullopt);
    return request ? std::optional(show_dialog(*request)) : std::nullopt;
}

// --- Keeping the screen awake ---

// SetThreadExecutionState would not last, because GLFW resets it when the window leaves full screen.
struct IdleInhibitor::Request {
    File handle; // closing it ends the request
};

IdleInhibitor::IdleInhibitor() = default;
IdleInhibitor::~IdleInhibitor() = default;

void IdleInhibitor::update(bool keep_awake, const std::string& /*window*/) {
    if (!keep_awake) request_.reset();
    if (!keep_awake || request_) return;
    std::wstring text = L"Presentation";
    REASON_CONTEXT reason{};
    reason.Version = POWER_REQUEST_CONTEXT_VERSION;
    reason.Flags = POWER_REQUEST_CONTEXT_SIMPLE_STRING;
    reason.Reason.SimpleReasonString = text.data();
    request_ = std::make_unique<Request>();
    request_->handle = to_file(PowerCreateRequest(&reason));
    if (!request_->handle.is_open()) return;
    PowerSetRequest(handle_of(request_->handle), PowerRequestDisplayRequired);
    PowerSetRequest(handle_of(request_->handle), PowerRequestSystemRequired);
}

bool IdleInhibitor::waits() const {
    return false;
}

} // namespace app::os
