// Tests the file dialog and the idle inhibitor against a fake desktop at the other end of a socket pair.
#include "app/platform/desktop/os/idle_inhibitor.h"
#include "app/platform/desktop/os/native_file_dialog.h"

#include <gtest/gtest.h>

#include <array>
#include <filesystem>
#include <functional>
#include <map>
#include <utility>

#include "tests/app/interface.h"

#include <sys/socket.h>
#include <systemd/sd-bus.h>

namespace {

using Answer = app::FileDialogAnswer::Answer;

TEST(PathOfUri, accepts_only_valid_file_uris) {
    EXPECT_EQ(app::os::path_of_uri("file:///home/ada/run.json"), "/home/ada/run.json");
    EXPECT_EQ(app::os::path_of_uri("file://desk/a%20b/%E8%BF%90%E8%A1%8C.json"), "/a b/运行.json");
    for (const char* invalid :
         {"https://raft.github.io/x.json", "file://", "file:///a%2", "file:///a%zz", "file:///%00"})
        EXPECT_FALSE(app::os::path_of_uri(invalid)) << invalid;
}

// The desktop's end of a socket pair.
class FakeBus {
  public:
    FakeBus(sd_bus_message_handler_t on_message, void* data) {
        std::array<int, 2> ends{};
        EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends.data()), 0);
        sd_id128_t id{};
        id.bytes[0] = 1;
        EXPECT_GE(sd_bus_new(&bus_), 0);
        EXPECT_GE(sd_bus_set_fd(bus_, ends[0], ends[0]), 0);
        EXPECT_GE(sd_bus_set_server(bus_, 1, id), 0);
        EXPECT_GE(sd_bus_start(bus_), 0);
        EXPECT_GE(sd_bus_add_filter(bus_, nullptr, on_message, data), 0);
        client_socket_ = ends[1];
    }
    FakeBus(const FakeBus&) = delete;
    FakeBus& operator=(const FakeBus&) = delete;
    ~FakeBus() { disconnect(); }

    sd_bus* get() const { return bus_; }
    int client_socket() const { return client_socket_; }
    void disconnect() { bus_ = sd_bus_close_unref(bus_); }

    // Processes messages at both ends until there are none left.
    void settle(const std::function<void()>& poll_client) {
        for (int idle_rounds = 0; idle_rounds < 3; ++idle_rounds) {
            poll_client();
            while (bus_ != nullptr && sd_bus_process(bus_, nullptr) > 0)
                idle_rounds = 0;
        }
    }

  private:
    sd_bus* bus_ = nullptr;
    int client_socket_ = -1;
};

class IdlePortal : public testing::Test {
  public:
    using Calls = std::vector<std::string>;

    // Returns the calls that the desktop receives.
    Calls settle(bool keep_awake) {
        bus.settle([&] { inhibitor.update(keep_awake, "x11:1a"); });
        EXPECT_FALSE(inhibitor.waits());
        return std::exchange(calls_, {});
    }

    bool portal_refuses = false;
    bool screen_saver_refuses = false;
    FakeBus bus{on_message, this};
    app::os::IdleInhibitor inhibitor{bus.client_socket()};

  private:
    static int on_message(sd_bus_message* message, void* data, sd_bus_error*) {
        auto& self = *static_cast<IdlePortal*>(data);
        if (sd_bus_message_is_method_call(message, "org.freedesktop.ScreenSaver", nullptr) > 0)
            return self.on_screen_saver_call(message);
        if (sd_bus_message_is_method_call(message, "org.freedesktop.portal.Request", "Close") > 0) {
            self.calls_.push_back(std::string("Close ") + sd_bus_message_get_path(message));
            return 1;
        }
        if (sd_bus_message_is_method_call(message, "org.freedesktop.portal.Inhibit", "Inhibit") <= 0) return 0;
        const char* window = "";
        std::uint32_t flags = 0;
        EXPECT_GT(sd_bus_message_read(message, "su", &window, &flags), 0);
        self.calls_.push_back(std::string("Inhibit ") + window + " " + std::to_string(flags));
        if (self.portal_refuses) return sd_bus_reply_method_errorf(message, SD_BUS_ERROR_SERVICE_UNKNOWN, "nobody");
        return sd_bus_reply_method_return(message, "o", "/request");
    }

    int on_screen_saver_call(sd_bus_message* message) {
        EXPECT_STREQ(sd_bus_message_get_destination(message), "org.freedesktop.ScreenSaver");
        EXPECT_STREQ(sd_bus_message_get_path(message), "/org/freedesktop/ScreenSaver");
        if (sd_bus_message_is_method_call(message, nullptr, "UnInhibit") > 0) {
            std::uint32_t cookie = 0;
            EXPECT_GT(sd_bus_message_read(message, "u", &cookie), 0);
            calls_.push_back("ScreenSaver.UnInhibit " + std::to_string(cookie));
            return 1;
        }
        EXPECT_GT(sd_bus_message_has_signature(message, "ss"), 0);
        calls_.push_back(std::string("ScreenSaver.") + sd_bus_message_get_member(message));
        if (screen_saver_refuses) return sd_bus_reply_method_errorf(message, SD_BUS_ERROR_SERVICE_UNKNOWN, "nobody");
        return sd_bus_reply_method_return(message, "u", 7U);
    }

    Calls calls_;
};

TEST_F(IdlePortal, keeps_the_screen_awake_only_during_a_presentation) {
    EXPECT_EQ(settle(false), Calls{});
    EXPECT_EQ(settle(true), (Calls{"Inhibit x11:1a 8", "ScreenSaver.Inhibit"}));
    EXPECT_EQ(settle(false), (Calls{"Close /request", "ScreenSaver.UnInhibit 7"}));

    // This presentation ends before the desktop has replied.
    inhibitor.update(true, "x11:1a");
    EXPECT_TRUE(inhibitor.waits());
    EXPECT_EQ(settle(false),
              (Calls{"Inhibit x11:1a 8", "ScreenSaver.Inhibit", "Close /request", "ScreenSaver.UnInhibit 7"}));
}

TEST_F(IdlePortal, neither_repeats_nor_ends_a_refused_request) {
    portal_refuses = true;
    EXPECT_EQ(settle(true), (Calls{"Inhibit x11:1a 8", "ScreenSaver.Inhibit"}));
    EXPECT_EQ(settle(false), Calls{"ScreenSaver.UnInhibit 7"});

    portal_refuses = false;
    screen_saver_refuses = true;
    EXPECT_EQ(settle(true), (Calls{"Inhibit x11:1a 8", "ScreenSaver.Inhibit"}));
    EXPECT_EQ(settle(false), Calls{"Close /request"});
}

// Records the requests for dialogs, and responds when the test calls respond().
class FakeDesktop {
  public:
    explicit FakeDesktop(std::chrono::milliseconds timeout = std::chrono::hours(1))
        : portal_(bus_.client_socket(), timeout) {}

    app::os::FileDialog& portal() { return portal_; }
    void disconnect() { bus_.disconnect(); }

    std::optional<app::FileDialogAnswer> settle() {
        std::optional<app::FileDialogAnswer> answer;
        bus_.settle([&] {
            if (auto received = portal_.take_answer()) answer = std::move(received);
        });
        return answer;
    }

    void respond(std::uint32_t outcome, const char* uri) {
        sd_bus_message* signal = nullptr;
        ASSERT_GE(sd_bus_message_new_signal(bus_.get(), &signal, handle.c_str(), "org.freedesktop.portal.Request",
                                            "Response"),
                  0);
        ASSERT_GE(sd_bus_message_append(signal, "ua{sv}", outcome, 2, "choices", "as", 0, "uris", "as", 1, uri), 0);
        ASSERT_GE(sd_bus_send(bus_.get(), signal, nullptr), 0);
        sd_bus_message_unref(signal);
    }

    bool refuses = false;
    std::vector<std::string> calls; // methods, and the titles of the dialogs
    std::string handle;             // of the last dialog
    std::string parent;
    std::map<std::string, std::string> options; // option name → D-Bus type of its value

  private:
    static int on_message(sd_bus_message* message, void* data, sd_bus_error*) {
        auto& self = *static_cast<FakeDesktop*>(data);
        if (sd_bus_message_is_method_call(message, nullptr, nullptr) <= 0) return 0;
        const std::string method = sd_bus_message_get_member(message);
        if (method == "Close") {
            self.calls.push_back(method + " " + sd_bus_message_get_path(message));
            return sd_bus_reply_method_return(message, "");
        }
        if (self.refuses) return sd_bus_reply_method_errorf(message, SD_BUS_ERROR_SERVICE_UNKNOWN, "nobody");
        const char* parent = nullptr;
        const char* title = nullptr;
        const char* token = nullptr;
        EXPECT_GT(sd_bus_message_read(message, "ss", &parent, &title), 0);
        EXPECT_GT(sd_bus_message_enter_container(message, 'a', "{sv}"), 0);
        self.options.clear();
        while (sd_bus_message_enter_container(message, 'e', "sv") > 0) {
            const char* key = nullptr;
            const char* type = nullptr;
            EXPECT_GT(sd_bus_message_read(message, "s", &key), 0);
            EXPECT_GT(sd_bus_message_peek_type(message, nullptr, &type), 0);
            self.options[key] = type;
            const bool is_token = std::string_view(key) == "handle_token";
            EXPECT_GT(is_token ? sd_bus_message_read(message, "v", "s", &token) : sd_bus_message_skip(message, "v"), 0);
            sd_bus_message_exit_container(message);
        }
        self.parent = parent;
        self.calls.push_back(method + " " + title);
        self.handle = std::string("/org/freedesktop/portal/desktop/request/1_7/") + token;
        return sd_bus_reply_method_return(message, "o", self.handle.c_str());
    }

    FakeBus bus_{on_message, this};
    app::os::FileDialog portal_;
};

app::FileDialogRequest make_request(app::Dialog dialog) {
    return {
        .dialog = dialog, .title = "Which?", .button = "This", .file_type_name = "Runs", .path = "/home/ada/run.json"};
}

std::optional<Answer> kind_of(const std::optional<app::FileDialogAnswer>& answer) {
    return answer ? std::optional(answer->answer) : std::nullopt;
}

TEST(FilePortal, reports_the_chosen_file) {
    FakeDesktop desktop;
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Open), "x11:1a"));
    EXPECT_FALSE(desktop.settle());
    EXPECT_TRUE(desktop.portal().waits());
    EXPECT_EQ(desktop.calls, std::vector<std::string>{"OpenFile Which?"});
    EXPECT_EQ(desktop.parent, "x11:1a");
    const std::map<std::string, std::string> expected_options{{"handle_token", "s"},
                                                              {"accept_label", "s"},
                                                              {"filters", "a(sa(us))"},
                                                              {"current_name", "s"},
                                                              {"current_folder", "ay"}};
    EXPECT_EQ(desktop.options, expected_options);
    desktop.respond(0, "file:///home/ada/my%20run.json");
    const auto answer = desktop.settle();
    ASSERT_TRUE(answer);
    EXPECT_EQ(answer->answer, Answer::Chosen);
    EXPECT_EQ(answer->path, "/home/ada/my run.json");
    EXPECT_FALSE(desktop.portal().waits());
}

TEST(FilePortal, reports_a_cancelled_dialog_and_a_missing_portal) {
    FakeDesktop desktop;
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Save), ""));
    desktop.settle();
    EXPECT_EQ(desktop.calls, std::vector<std::string>{"SaveFile Which?"});
    desktop.respond(1, "");
    EXPECT_EQ(kind_of(desktop.settle()), Answer::Cancelled);

    desktop.refuses = true;
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Export), ""));
    EXPECT_EQ(kind_of(desktop.settle()), Answer::Unavailable);

    desktop.refuses = false;
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Open), ""));
    desktop.settle();
    desktop.disconnect();
    EXPECT_EQ(kind_of(desktop.settle()), Answer::Unavailable) << "the bus has gone";
}

// If no dialog was shown, or the file is not local, the save must not fail silently.
TEST(FilePortal, reports_a_dialog_that_failed) {
    FakeDesktop desktop;
    for (const auto& [outcome, uri] : {std::pair(2U, ""), std::pair(0U, "sftp://desk/run.json")}) {
        ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Save), ""));
        EXPECT_FALSE(desktop.settle());
        desktop.respond(outcome, uri);
        EXPECT_EQ(kind_of(desktop.settle()), Answer::Unavailable) << outcome;
    }
}

TEST(FilePortal, closes_a_dialog_whose_answer_is_not_needed_any_more) {
    FakeDesktop desktop;
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Open), ""));
    desktop.settle();
    const std::string first = desktop.handle;
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Save), ""));
    desktop.settle();
    EXPECT_EQ(desktop.calls, (std::vector<std::string>{"OpenFile Which?", "Close " + first, "SaveFile Which?"}));
    desktop.handle = first;
    desktop.respond(0, "file:///late.json");
    EXPECT_FALSE(desktop.settle()) << "that request was withdrawn";
}

TEST(FilePortal, closes_a_superseded_dialog_whose_handle_arrives_late) {
    FakeDesktop desktop;
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Open), ""));
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Save), ""));
    desktop.settle();
    const std::string first = "/org/freedesktop/portal/desktop/request/1_7/raftarium1";
    EXPECT_EQ(desktop.calls, (std::vector<std::string>{"OpenFile Which?", "SaveFile Which?", "Close " + first}));
    EXPECT_TRUE(desktop.portal().waits());
}

TEST(FilePortal, closes_a_dialog_that_opens_after_the_program_has_shown_its_own) {
    FakeDesktop desktop(std::chrono::milliseconds(0));
    ASSERT_TRUE(desktop.portal().ask(make_request(app::Dialog::Save), ""));
    EXPECT_EQ(kind_of(desktop.portal().take_answer()), Answer::Unavailable);
    EXPECT_TRUE(desktop.portal().waits()) << "the dialog may still open";
    EXPECT_FALSE(desktop.settle());
    EXPECT_EQ(desktop.calls, (std::vector<std::string>{"SaveFile Which?", "Close " + desktop.handle}));
    EXPECT_FALSE(desktop.portal().waits());
}

// The remaining tests cover how the program handles the answers.
struct DialogRecorder {
    std::vector<app::FileDialogRequest> requests;
    bool available = true;
};

TEST(DesktopDialog, replaces_the_builtin_dialog_and_pauses_the_run) {
    DialogRecorder desktop;
    app_tests::Interface ui(
        {.scenario = app_tests::quiet_scenario(), .open_desktop_dialog = [&](const app::FileDialogRequest& request) {
             desktop.requests.push_back(request);
             return desktop.available;
         }});
    ui.key(ImGuiKey_S, ImGuiMod_Ctrl);
    ASSERT_EQ(desktop.requests.size(), 1U);
    EXPECT_EQ(desktop.requests[0].dialog, app::Dialog::Save);
    EXPECT_TRUE(desktop.requests[0].path.ends_with("/run.json"));
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    const sim::Time now = ui.session().now();
    ui.run_frames(10);
    EXPECT_EQ(ui.session().now(), now);

    const std::string path = (ui.folder() / "mine.json").string();
    const auto answer = [&](Answer kind, const std::string& chosen) {
        ui.program().apply(app::FileDialogAnswer{kind, chosen});
        ui.run_frames(4);
    };
    answer(Answer::Chosen, path);
    EXPECT_TRUE(std::filesystem::exists(path));
    EXPECT_GT(ui.session().now(), now);

    ui.key(ImGuiKey_O, ImGuiMod_Ctrl);
    answer(Answer::Cancelled, "");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);

    ui.key(ImGuiKey_O, ImGuiMod_Ctrl);
    ui.key(ImGuiKey_Escape);
    EXPECT_EQ(desktop.requests.back().dialog, app::Dialog::None) << "Escape withdraws the request";

    ui.key(ImGuiKey_S, ImGuiMod_Ctrl | ImGuiMod_Shift);
    ASSERT_EQ(desktop.requests.back().dialog, app::Dialog::Save);
    ui.program().apply(app::OpenDropped{{path}});
    EXPECT_EQ(desktop.requests.back().dialog, app::Dialog::None) << "the run that it was about is gone";

    // If the desktop's dialog turns out to be unavailable, the built-in one opens, and is used directly from then on.
    ui.key(ImGuiKey_O, ImGuiMod_Ctrl);
    answer(Answer::Unavailable, "");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Open);
    ui.key(ImGuiKey_Escape);
    const std::size_t request_count = desktop.requests.size();
    ui.key(ImGuiKey_O, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Open);
    EXPECT_EQ(desktop.requests.size(), request_count);
}

TEST(DesktopDialog, falls_back_to_the_builtin_dialog_if_missing) {
    app_tests::Interface ui({.scenario = app_tests::quiet_scenario(),
                             .open_desktop_dialog = [](const app::FileDialogRequest&) { return false; }});
    ui.key(ImGuiKey_O, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Open);
}

} // namespace
