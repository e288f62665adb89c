#include "app/homework/ui/file_peeks.h"

#include <deque>

#include "app/framework/ui/service.h"
#include "app/homework/homework_files.h"
#include "app/homework/marking_job.h"
#include "app/play/ui/feature/run_opening.h"

namespace app {
namespace {

struct ContinuePeek : ScreenAction {
    std::vector<std::string> paths;
    std::shared_ptr<Resumable<std::optional<OpenHandIns>>> peek;
};

// Files open in the order in which they came, so a quick peek waits for a slow one.
struct PendingPeeks {
    std::deque<ContinuePeek> queue;
};

constexpr std::string_view kReadingNotice = "marks.reading";

class PeekService : public Service {
  public:
    explicit PeekService(const Workspace& workspace)
        : workspace_(workspace), peeks_(workspace.shared.emplace<PendingPeeks>().queue) {}

    bool apply(const Style& /*style*/, const Action& action, Actions& consequences) override {
        if (action.is<DismissNotice>() && is_notice_shown()) peeks_.clear();
        const auto* peek = action.get_if<ContinuePeek>();
        if (peek == nullptr) return false;
        peeks_.push_back(*peek);
        consequences = {ShowDialog{Dialog::None}, ShowNotice{reading_notice()}};
        return true;
    }

    Actions tick(const Style& /*style*/, double /*seconds*/) override {
        if (peeks_.empty()) return {};
        const ContinuePeek first = peeks_.front();
        work_for_one_frame(/*is_first=*/false, [&] { return first.peek->step(); });
        if (!first.peek->is_done()) return {ShowNotice{reading_notice(), /*yields=*/true}};
        peeks_.pop_front();
        if (is_notice_shown()) workspace_.overlays.notice.reset();
        return first.peek->result() ? Actions{*first.peek->result()} : open_dropped(workspace_, first.paths);
    }
    bool is_working() const override { return !peeks_.empty(); }

    void show_screen(const std::shared_ptr<Screen>& /*top*/, bool /*is_lecturing*/) override {}
    Actions actions_of_keys(const WindowContext& /*window*/) const override { return {}; }
    void main_menu_items(const Style& /*style*/, const WindowContext& /*window*/, Actions& /*actions*/) const override {
    }
    std::vector<FindEntry> find_entries(const Style& /*style*/, const WindowContext& /*window*/) const override {
        return {};
    }
    void draw_dialog(const Style& /*style*/, const WindowContext& /*window*/, Actions& /*actions*/) override {}
    std::optional<FileSuggestion> suggest_file(Dialog /*dialog*/) const override { return std::nullopt; }
    void idle(double /*seconds*/) override {}
    double seconds_until_change() const override { return kNoChange; }
    bool has_pending_writes() const override { return false; }
    void flush() override {}
    std::optional<std::filesystem::path> take_set_aside() override { return std::nullopt; }
    Actions close() override { return {}; }

  private:
    bool is_notice_shown() const {
        return workspace_.overlays.notice && workspace_.overlays.notice->key == kReadingNotice;
    }

    // Closing it cancels the opening.
    Notice reading_notice() const {
        const std::string name = std::filesystem::path(peeks_.front().paths.front()).filename().string();
        return {.key = std::string(kReadingNotice), .values = {{"name", name}}, .expires = false};
    }

    const Workspace& workspace_;
    std::deque<ContinuePeek>& peeks_;
};

} // namespace

std::optional<Action> peek_at_files(const Workspace& workspace, std::vector<std::string> paths, bool are_for_marking) {
    constexpr Effort kEffortAtOnce{8 * kStepEffort.amount};
    auto peek = std::make_shared<Resumable<std::optional<OpenHandIns>>>(peek_at_hand_ins(paths, are_for_marking));
    const bool must_wait = !paths.empty() && !workspace.shared.get<PendingPeeks>().queue.empty();
    if (must_wait || !peek->step(kEffortAtOnce)) return ContinuePeek{{}, std::move(paths), std::move(peek)};
    return peek->result();
}

std::unique_ptr<Service> make_peek_service(const Workspace& workspace) {
    return std::make_unique<PeekService>(workspace);
}

} // namespace app
