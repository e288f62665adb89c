#include "app/homework/ui/background_jobs.h"

#include <imgui.h>

#include <cfloat>
#include <deque>

#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/service.h"
#include "app/homework/homework_files.h"
#include "app/homework/marking_job.h"
#include "app/play/ui/feature/run_opening.h"

namespace app {

enum class HomeworkDialog : std::uint8_t { Writing };
template <>
inline constexpr bool kIsDialog<HomeworkDialog> = true;

namespace {

struct ContinuePeek : ScreenAction {
    std::vector<std::string> paths;
    std::shared_ptr<Resumable<std::optional<OpenHandIns>>> peek;
};
struct ContinueWriting : ScreenAction {
    std::shared_ptr<Resumable<ExportedText>> writing;
};

// Files open in the order in which they came, so a quick peek waits for a slow one.
struct PendingPeeks {
    std::deque<ContinuePeek> queue;
};

constexpr std::string_view kReadingNotice = "marks.reading";

OfferTextFile offer_of(ExportedText& file) {
    return {std::move(file.file_name), std::move(file.text)};
}

class BackgroundJobService final : public Service {
  public:
    explicit BackgroundJobService(const Workspace& workspace)
        : workspace_(workspace), peeks_(workspace.shared.emplace<PendingPeeks>().queue) {}

    bool apply(const Style& /*style*/, const Action& action, Actions& consequences) override {
        const auto* dismissal = action.get_if<DismissNotice>();
        if (dismissal != nullptr && dismissal->is_by_user && is_notice_shown()) peeks_.clear();
        if (const auto* peek = action.get_if<ContinuePeek>()) {
            peeks_.push_back(*peek);
            consequences = {ShowDialog{Dialog::None}, ShowNotice{reading_notice()}};
        } else if (const auto* file = action.get_if<ContinueWriting>()) {
            writing_ = file->writing;
            consequences = {ShowDialog{HomeworkDialog::Writing}};
        } else {
            return false;
        }
        return true;
    }

    Actions tick(const Style& /*style*/, double /*seconds*/) override {
        if (!is_writing()) writing_.reset();
        return writing_ ? continue_writing() : continue_peek();
    }
    bool is_working() const override { return is_writing() || !peeks_.empty(); }

    void draw_dialog(const Style& style, const WindowContext& /*window*/, Actions& actions) override {
        constexpr float kWidth = 24; // em
        if (!is_writing() || !begin_dialog(style, style.text("marks.writing"), "writing", kWidth, actions)) return;
        // A negative fraction gives a bar that moves without showing how much is left.
        if (!style.reduced_motion)
            ImGui::ProgressBar(-static_cast<float>(ImGui::GetTime()), {-FLT_MIN, style.em * 0.6F}, "");
        ImGui::Dummy({0, style.em * 0.2F});
        if (ImGui::Button(style.imgui_label("film.stop", "stop_writing").c_str()))
            actions.emplace_back(ShowDialog{Dialog::None});
        end_dialog();
    }

  private:
    bool is_writing() const { return writing_ && workspace_.overlays.dialog == HomeworkDialog::Writing; }

    Actions continue_writing() {
        work_for_one_frame(/*is_first=*/false, [this] { return writing_->step(); });
        if (!writing_->is_done()) return {};
        return {offer_of(std::exchange(writing_, nullptr)->result())};
    }

    Actions continue_peek() {
        if (peeks_.empty()) return {};
        const ContinuePeek first = peeks_.front();
        work_for_one_frame(/*is_first=*/false, [&] { return first.peek->step(); });
        if (!first.peek->is_done()) return {ShowNotice{reading_notice(), /*yields=*/true}};
        peeks_.pop_front();
        if (is_notice_shown()) workspace_.overlays.notice.reset();
        return first.peek->result() ? Actions{*first.peek->result()} : open_dropped(workspace_, first.paths);
    }

    bool is_notice_shown() const {
        return workspace_.overlays.notice && workspace_.overlays.notice->key == kReadingNotice;
    }

    Notice reading_notice() const {
        const std::string name = std::filesystem::path(peeks_.front().paths.front()).filename().string();
        return {.key = std::string(kReadingNotice), .values = {{"name", name}}, .expires = false};
    }

    const Workspace& workspace_;
    std::deque<ContinuePeek>& peeks_;
    std::shared_ptr<Resumable<ExportedText>> writing_;
};

} // namespace

std::optional<Action> peek_at_files(const Workspace& workspace, std::vector<std::string> paths, bool are_for_marking) {
    constexpr Effort kEffortAtOnce{8 * kStepEffort.amount};
    auto peek = std::make_shared<Resumable<std::optional<OpenHandIns>>>(peek_at_hand_ins(paths, are_for_marking));
    const bool must_wait = !paths.empty() && !workspace.shared.get<PendingPeeks>().queue.empty();
    if (must_wait || !peek->step(kEffortAtOnce)) return ContinuePeek{{}, std::move(paths), std::move(peek)};
    return peek->result();
}

Action offer_when_written(Resumable<ExportedText> writing) {
    work_for_one_frame(/*is_first=*/true, [&] { return writing.step(); });
    if (writing.is_done()) return offer_of(writing.result());
    return ContinueWriting{{}, std::make_shared<Resumable<ExportedText>>(std::move(writing))};
}

std::unique_ptr<Service> make_background_job_service(const Workspace& workspace) {
    return std::make_unique<BackgroundJobService>(workspace);
}

} // namespace app
