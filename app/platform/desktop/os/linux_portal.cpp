// FileDialog and IdleInhibitor for Linux. Both call the XDG desktop portal, a service on D-Bus, and the latter also
// the screen saver.
#include "app/framework/file_types.h"
#include "app/platform/desktop/os/idle_inhibitor.h"
#include "app/platform/desktop/os/linux_library.h"
#include "app/platform/desktop/os/native_file_dialog.h"

#include <systemd/sd-bus.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <utility>
#include <vector>

namespace app::os {

std::optional<std::string> path_of_uri(std::string_view uri) {
    constexpr std::string_view kScheme = "file://";
    constexpr int kHex = 16;
    if (!uri.starts_with(kScheme)) return std::nullopt;
    const std::size_t begin = uri.find('/', kScheme.size()); // a host name may come first
    if (begin == std::string_view::npos) return std::nullopt;
    std::string path;
    for (std::size_t i = begin; i < uri.size(); ++i) {
        if (uri[i] != '%') {
            path += uri[i];
            continue;
        }
        unsigned char byte = 0;
        const std::string_view digits = uri.substr(i + 1, 2);
        const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), byte, kHex);
        if (error != std::errc{} || digits.size() != 2 || end != digits.data() + 2 || byte == 0) return std::nullopt;
        path += static_cast<char>(byte);
        i += 2;
    }
    return path;
}

namespace {

constexpr const char* kSystemd = "libsystemd.so.0";
// NOLINTBEGIN(readability-identifier-naming): these stand for functions
RAFTARIUM_LOAD(kSystemd, sd_bus_call_async);
RAFTARIUM_LOAD(kSystemd, sd_bus_call_method_async);
RAFTARIUM_LOAD(kSystemd, sd_bus_close_unref);
RAFTARIUM_LOAD(kSystemd, sd_bus_match_signal_async);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_append);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_append_array);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_close_container);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_enter_container);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_exit_container);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_get_path);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_is_method_error);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_new_method_call);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_open_container);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_read);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_skip);
RAFTARIUM_LOAD(kSystemd, sd_bus_message_unref);
RAFTARIUM_LOAD(kSystemd, sd_bus_new);
RAFTARIUM_LOAD(kSystemd, sd_bus_open_user);
RAFTARIUM_LOAD(kSystemd, sd_bus_process);
RAFTARIUM_LOAD(kSystemd, sd_bus_set_fd);
RAFTARIUM_LOAD(kSystemd, sd_bus_start);
// NOLINTEND(readability-identifier-naming)

constexpr const char* kPortal = "org.freedesktop.portal.Desktop";
constexpr const char* kObject = "/org/freedesktop/portal/desktop";
constexpr const char* kChooser = "org.freedesktop.portal.FileChooser";
constexpr const char* kInhibit = "org.freedesktop.portal.Inhibit";
constexpr const char* kRequest = "org.freedesktop.portal.Request";
constexpr const char* kScreenSaver = "org.freedesktop.ScreenSaver"; // the service and its interface
constexpr const char* kScreenSaverObject = "/org/freedesktop/ScreenSaver";

// How long the bus waits for the portal to open a dialog, which takes 25 seconds on some desktops. The program itself
// gives up sooner, but it needs even a late reply in order to close that dialog.
constexpr std::uint64_t kReplyTimeout = 300'000'000; // microseconds

struct CloseBus {
    void operator()(sd_bus* bus) const { sd_bus_close_unref(bus); }
};
using Bus = std::unique_ptr<sd_bus, CloseBus>;

struct UnrefMessage {
    void operator()(sd_bus_message* message) const { sd_bus_message_unref(message); }
};
using Message = std::unique_ptr<sd_bus_message, UnrefMessage>;

// Returns nullptr on failure.
Bus open_session_bus() {
    sd_bus* raw = nullptr;
    return Bus(sd_bus_open_user != nullptr && sd_bus_open_user(&raw) >= 0 ? raw : nullptr);
}

// Returns nullptr on failure.
Bus open_bus_on(int socket) {
    sd_bus* raw = nullptr;
    if (sd_bus_new(&raw) < 0) return nullptr;
    Bus bus(raw);
    if (sd_bus_set_fd(raw, socket, socket) < 0 || sd_bus_start(raw) < 0) return nullptr;
    return bus;
}

// Returns nullptr on failure.
Message new_portal_call(const Bus& bus, const char* interface, const char* method) {
    sd_bus_message* raw = nullptr;
    return Message(sd_bus_message_new_method_call(bus.get(), &raw, kPortal, kObject, interface, method) >= 0 ? raw
                                                                                                             : nullptr);
}

// The object path of the request that the portal has started; empty if the reply is an error.
std::string request_handle(sd_bus_message* reply) {
    const char* handle = nullptr;
    if (sd_bus_message_is_method_error(reply, nullptr) > 0 || sd_bus_message_read(reply, "o", &handle) <= 0) return {};
    return handle;
}

void close_request(const Bus& bus, const std::string& handle) {
    sd_bus_call_method_async(bus.get(), nullptr, kPortal, handle.c_str(), kRequest, "Close", nullptr, nullptr, nullptr);
}

// Adds an entry to the dictionary of options. Returns false on failure.
template <class... Values>
bool add_option(sd_bus_message* message, const char* name, const char* type, Values... values) {
    return sd_bus_message_append(message, "{sv}", name, type, values...) >= 0;
}

// The portal expects a path as bytes with a terminating zero.
bool add_folder(sd_bus_message* message, const std::string& folder) {
    return sd_bus_message_open_container(message, 'e', "sv") >= 0 &&
           sd_bus_message_append(message, "s", "current_folder") >= 0 &&
           sd_bus_message_open_container(message, 'v', "ay") >= 0 &&
           sd_bus_message_append_array(message, 'y', folder.c_str(), folder.size() + 1) >= 0 &&
           sd_bus_message_close_container(message) >= 0 && sd_bus_message_close_container(message) >= 0;
}

// A filter is a name and an array of patterns. The 0 before a pattern says that it is for file names.
bool add_filter(sd_bus_message* message, const std::string& name, const std::vector<std::string_view>& extensions) {
    const auto add_pattern = [&](std::string_view extension) {
        return sd_bus_message_append(message, "(us)", 0U, std::string("*").append(extension).c_str()) >= 0;
    };
    return sd_bus_message_open_container(message, 'r', "sa(us)") >= 0 &&
           sd_bus_message_append(message, "s", name.c_str()) >= 0 &&
           sd_bus_message_open_container(message, 'a', "(us)") >= 0 && std::ranges::all_of(extensions, add_pattern) &&
           sd_bus_message_close_container(message) >= 0 && sd_bus_message_close_container(message) >= 0;
}

bool add_filters(sd_bus_message* message, const FileDialogRequest& request) {
    if (request.dialog == Dialog::SaveText) return true;
    const auto add_each = [&] {
        const std::string& name = request.file_type_name;
        if (request.dialog == Dialog::Save) return add_filter(message, name, {".json"});
        if (request.dialog != Dialog::Open) return add_filter(message, name, {".png", ".svg"});
        return add_filter(message, name, {kOpenableExtensions.begin(), kOpenableExtensions.end()}) &&
               add_filter(message, "*", {""});
    };
    return sd_bus_message_open_container(message, 'e', "sv") >= 0 &&
           sd_bus_message_append(message, "s", "filters") >= 0 &&
           sd_bus_message_open_container(message, 'v', "a(sa(us))") >= 0 &&
           sd_bus_message_open_container(message, 'a', "(sa(us))") >= 0 && add_each() &&
           sd_bus_message_close_container(message) >= 0 && sd_bus_message_close_container(message) >= 0 &&
           sd_bus_message_close_container(message) >= 0;
}

bool add_options(sd_bus_message* message, const FileDialogRequest& request, const std::string& token) {
    const std::filesystem::path path = request.path;
    const std::string name = path.filename().string();
    const std::string folder = path.parent_path().string();
    return sd_bus_message_open_container(message, 'a', "{sv}") >= 0 &&
           add_option(message, "handle_token", "s", token.c_str()) &&
           add_option(message, "accept_label", "s", request.button.c_str()) && add_filters(message, request) &&
           (name.empty() || add_option(message, "current_name", "s", name.c_str())) &&
           (folder.empty() || add_folder(message, folder)) && sd_bus_message_close_container(message) >= 0;
}

// Returns the path of the first file that the response lists under the key "uris".
std::optional<std::string> chosen_path(sd_bus_message* response) {
    if (sd_bus_message_enter_container(response, 'a', "{sv}") < 0) return std::nullopt;
    while (sd_bus_message_enter_container(response, 'e', "sv") > 0) {
        const char* key = nullptr;
        if (sd_bus_message_read(response, "s", &key) < 0) return std::nullopt;
        if (std::string_view(key) == "uris") {
            const char* uri = nullptr;
            const bool has_uri = sd_bus_message_enter_container(response, 'v', "as") >= 0 &&
                                 sd_bus_message_enter_container(response, 'a', "s") >= 0 &&
                                 sd_bus_message_read(response, "s", &uri) > 0;
            return has_uri ? path_of_uri(uri) : std::nullopt;
        }
        if (sd_bus_message_skip(response, "v") < 0 || sd_bus_message_exit_container(response) < 0) break;
    }
    return std::nullopt;
}

} // namespace

struct FileDialog::Connection {
    // Response codes; 1 means cancelled.
    static constexpr std::uint32_t kChosen = 0;
    static constexpr std::uint32_t kEndedOtherwise = 2;
    static constexpr std::chrono::seconds kMinUserResponseTime{1};

    using Clock = std::chrono::steady_clock;

    Bus bus;
    std::chrono::milliseconds timeout = kDialogTimeout;
    unsigned request_count = 0; // number of requests; part of the token by which answers are matched
    std::string handle;         // object path of the open dialog; empty until the portal has returned it
    bool waiting = false;
    Clock::time_point deadline; // the time by which the dialog must be open
    Clock::time_point requested_at;
    int pending_replies = 0; // requests to which the portal has not replied yet
    std::optional<FileDialogAnswer> answer;

    std::string token() const { return "raftarium" + std::to_string(request_count); }

    void finish(FileDialogAnswer::Answer kind, std::string path = {}) {
        waiting = false;
        handle.clear();
        answer = FileDialogAnswer{kind, std::move(path)};
    }

    bool start(Bus opened) {
        bus = std::move(opened);
        if (!bus) return false;
        // Subscribes to the responses to all requests, because the object path of a request is not known until the
        // portal returns it.
        return sd_bus_match_signal_async(bus.get(), nullptr, nullptr, nullptr, kRequest, "Response", on_response,
                                         nullptr, this) >= 0;
    }

    bool connect() { return bus || start(open_session_bus()); }

    void close_dialog() {
        if (waiting && !handle.empty()) close_request(bus, handle);
        waiting = false;
        handle.clear();
        answer.reset();
    }

    bool ask(const FileDialogRequest& request, const std::string& parent) {
        ++request_count;
        const char* const method = request.dialog == Dialog::Open ? "OpenFile" : "SaveFile";
        const Message call = new_portal_call(bus, kChooser, method);
        if (!call) return false;
        sd_bus_message* const raw = call.get();
        if (sd_bus_message_append(raw, "ss", parent.c_str(), request.title.c_str()) < 0) return false;
        if (!add_options(raw, request, token())) return false;
        waiting = sd_bus_call_async(bus.get(), nullptr, raw, on_reply, this, kReplyTimeout) >= 0;
        pending_replies += waiting ? 1 : 0;
        requested_at = Clock::now();
        deadline = requested_at + timeout;
        return waiting;
    }

    void give_up_if_late() {
        if (waiting && handle.empty() && Clock::now() >= deadline) finish(FileDialogAnswer::Answer::Unavailable);
    }

    // The portal returned the object path of the dialog, or an error.
    static int on_reply(sd_bus_message* reply, void* data, sd_bus_error*) {
        Connection& connection = *static_cast<Connection*>(data);
        --connection.pending_replies;
        const std::string handle = request_handle(reply);
        if (handle.empty()) {
            if (connection.waiting) connection.finish(FileDialogAnswer::Answer::Unavailable);
        } else if (connection.waiting && handle.ends_with('/' + connection.token())) {
            connection.handle = handle;
        } else {
            close_request(connection.bus, handle); // the program no longer waits for this dialog
        }
        return 0;
    }

    static int on_response(sd_bus_message* response, void* data, sd_bus_error*) {
        Connection& connection = *static_cast<Connection*>(data);
        const std::string_view path = sd_bus_message_get_path(response);
        if (!connection.waiting || !path.ends_with('/' + connection.token())) return 0;
        std::uint32_t outcome = 0;
        if (sd_bus_message_read(response, "u", &outcome) < 0) return 0;
        auto chosen = outcome == kChosen ? chosen_path(response) : std::nullopt;
        if (chosen) {
            connection.finish(FileDialogAnswer::Answer::Chosen, std::move(*chosen));
            return 0;
        }
        // A desktop that cannot show the dialog sends the same code as when the user closes the dialog, but sooner than
        // a user could.
        const bool failed = outcome == kChosen || (outcome == kEndedOtherwise &&
                                                   Clock::now() < connection.requested_at + kMinUserResponseTime);
        connection.finish(failed ? FileDialogAnswer::Answer::Unavailable : FileDialogAnswer::Answer::Cancelled);
        return 0;
    }
};

FileDialog::FileDialog() : connection_(std::make_unique<Connection>()) {}
FileDialog::~FileDialog() = default;

FileDialog::FileDialog(int socket, std::chrono::milliseconds timeout) : FileDialog() {
    connection_->timeout = timeout;
    if (!connection_->start(open_bus_on(socket))) connection_->bus.reset();
}

bool FileDialog::ask(const FileDialogRequest& request, const std::string& parent) {
    connection_->close_dialog();
    if (request.dialog == Dialog::None) return true;
    return connection_->connect() && connection_->ask(request, parent);
}

bool FileDialog::waits() const {
    return connection_->waiting || connection_->pending_replies > 0;
}

std::optional<FileDialogAnswer> FileDialog::take_answer() {
    if (!connection_->bus) return std::nullopt;
    int more = 0;
    do {
        more = sd_bus_process(connection_->bus.get(), nullptr);
    } while (more > 0 && !connection_->answer);
    if (more < 0) {
        connection_->bus.reset(); // the connection to the bus is lost
        connection_->pending_replies = 0;
        if (connection_->waiting) connection_->finish(FileDialogAnswer::Answer::Unavailable);
    }
    connection_->give_up_if_late();
    return std::exchange(connection_->answer, std::nullopt);
}

// Both services are asked, because a sandbox may allow only the portal, and the portal is not enough on GNOME before
// 49: for a program that was started from a terminal, it reports success but has no effect. Each service ends its
// request by itself when the connection closes.
struct IdleInhibitor::Request {
    static constexpr const char* kReason = "Presentation";

    struct Call {
        bool asked = false; // stays true after a failure, so that the call is not repeated in every frame
        bool waiting = false;

        // Returns whether the call must now be made or undone. It cannot be undone before its reply has come.
        bool change_to(bool keep_awake) { return !waiting && std::exchange(asked, keep_awake) != keep_awake; }
    };

    Bus bus;
    Call portal;
    std::string handle; // empty unless the portal has accepted the request
    Call screen_saver;
    std::optional<std::uint32_t> cookie; // set if the screen saver has accepted the request

    bool connect() {
        if (!bus) bus = open_session_bus();
        return bus != nullptr;
    }

    void update_portal(bool keep_awake, const std::string& window) {
        constexpr std::uint32_t kIdle = 8; // the other flags would prevent logging out, switching users and suspending
        if (!portal.change_to(keep_awake)) return;
        if (!handle.empty()) close_request(bus, std::exchange(handle, {}));
        if (!keep_awake || !connect()) return;
        const Message call = new_portal_call(bus, kInhibit, "Inhibit");
        if (!call) return;
        if (sd_bus_message_append(call.get(), "sua{sv}", window.c_str(), kIdle, 1, "reason", "s", kReason) < 0) return;
        portal.waiting = sd_bus_call_async(bus.get(), nullptr, call.get(), on_portal_reply, this, kReplyTimeout) >= 0;
    }

    void update_screen_saver(bool keep_awake) {
        if (!screen_saver.change_to(keep_awake)) return;
        if (const auto held = std::exchange(cookie, std::nullopt)) {
            sd_bus_call_method_async(bus.get(), nullptr, kScreenSaver, kScreenSaverObject, kScreenSaver, "UnInhibit",
                                     nullptr, nullptr, "u", *held);
        }
        if (!keep_awake || !connect()) return;
        screen_saver.waiting =
            sd_bus_call_method_async(bus.get(), nullptr, kScreenSaver, kScreenSaverObject, kScreenSaver, "Inhibit",
                                     on_screen_saver_reply, this, "ss", "Raftarium", kReason) >= 0;
    }

    void process_messages() {
        int more = 0;
        do {
            more = sd_bus_process(bus.get(), nullptr);
        } while (more > 0);
        if (more == 0) return;
        bus.reset(); // the connection to the bus is lost
        portal.waiting = false;
        handle.clear();
        screen_saver.waiting = false;
        cookie.reset();
    }

    static int on_portal_reply(sd_bus_message* reply, void* data, sd_bus_error*) {
        Request& request = *static_cast<Request*>(data);
        request.portal.waiting = false;
        request.handle = request_handle(reply);
        return 0;
    }

    static int on_screen_saver_reply(sd_bus_message* reply, void* data, sd_bus_error*) {
        Request& request = *static_cast<Request*>(data);
        request.screen_saver.waiting = false;
        std::uint32_t cookie = 0;
        if (sd_bus_message_is_method_error(reply, nullptr) <= 0 && sd_bus_message_read(reply, "u", &cookie) > 0)
            request.cookie = cookie;
        return 0;
    }
};

IdleInhibitor::IdleInhibitor() : request_(std::make_unique<Request>()) {}
IdleInhibitor::~IdleInhibitor() = default;

IdleInhibitor::IdleInhibitor(int socket) : IdleInhibitor() {
    request_->bus = open_bus_on(socket);
}

void IdleInhibitor::update(bool keep_awake, const std::string& window) {
    if (request_->bus) request_->process_messages();
    request_->update_portal(keep_awake, window);
    request_->update_screen_saver(keep_awake);
}

bool IdleInhibitor::waits() const {
    return request_->portal.waiting || request_->screen_saver.waiting;
}

} // namespace app::os
