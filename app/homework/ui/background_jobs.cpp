#include "app/homework/ui/background_jobs.h"

#include <deque>
#include <functional>

#include "app/framework/ui/service.h"
#include "app/homework/homework_files.h"
#include "app/homework/marking_job.h"
#include "app/play/ui/feature/run_opening.h"

namespace app {
namespace {

struct BackgroundJob : ScreenAction {
    Notice notice;
    std::function<bool()> step;            // see Resumable::step()
    std::function<Actions()> consequences; // once it is done
};

// Jobs end in the order in which they came, so a quick one waits for a slow one.
struct BackgroundJobs {
    std::deque<BackgroundJob> queue;
};

bool has_jobs(const Workspace& workspace) {
    return !workspace.shared.get<BackgroundJobs>().queue.empty();
}

class BackgroundJobService final : public Service {
  public:
    explicit BackgroundJobService(const Workspace& workspace)
        : overlays_(workspace.overlays), jobs_(workspace.shared.emplace<BackgroundJobs>().queue) {}

    bool apply(const Style& /*style*/, const Action& action, Actions& consequences) override {
        if (action.is<DismissNotice>() && is_notice_shown()) jobs_.clear();
        const auto* job = action.get_if<BackgroundJob>();
        if (job == nullptr) return false;
        jobs_.push_back(*job);
        consequences = {ShowDialog{Dialog::None}, ShowNotice{jobs_.front().notice}};
        return true;
    }

    Actions tick(const Style& /*style*/, double /*seconds*/) override {
        if (!is_working()) return {};
        const BackgroundJob first = jobs_.front();
        bool is_done = false;
        work_for_one_frame(/*is_first=*/false, [&] { return is_done = first.step(); });
        if (!is_done) return {ShowNotice{first.notice, /*yields=*/true}};
        if (is_notice_shown()) overlays_.notice.reset();
        jobs_.pop_front();
        return first.consequences();
    }

    // Jobs wait for a dialog. Otherwise a finished file could replace the one for which the user is choosing a name.
    bool is_working() const override {
        return !jobs_.empty() && overlays_.dialog == Dialog::None && overlays_.desktop_dialog == Dialog::None;
    }

  private:
    bool is_notice_shown() const {
        return !jobs_.empty() && overlays_.notice && overlays_.notice->key == jobs_.front().notice.key;
    }

    Overlays& overlays_;
    std::deque<BackgroundJob>& jobs_;
};

} // namespace

std::optional<Action> peek_at_files(const Workspace& workspace, std::vector<std::string> paths, bool are_for_marking) {
    if (paths.empty()) return std::nullopt;
    const auto peek = std::make_shared<Resumable<std::optional<OpenHandIns>>>(peek_at_hand_ins(paths, are_for_marking));
    constexpr Effort kEffortAtOnce{8 * kStepEffort.amount};
    if (!has_jobs(workspace) && peek->step(kEffortAtOnce)) return peek->result();
    const Notice notice{.key = "marks.reading",
                        .values = {{"name", std::filesystem::path(paths.front()).filename().string()}},
                        .expires = false};
    const auto open = [&workspace, peek, paths] {
        return peek->result() ? Actions{*peek->result()} : open_dropped(workspace, paths);
    };
    return BackgroundJob{{}, notice, [peek] { return peek->step(); }, open};
}

Action offer_when_written(const Workspace& workspace, Resumable<ExportedText> writing) {
    const auto file = std::make_shared<Resumable<ExportedText>>(std::move(writing));
    const auto step = [file] { return file->step(); };
    const auto offer = [file] {
        return Actions{OfferTextFile{file->result().file_name, std::move(file->result().text)}};
    };
    if (!has_jobs(workspace)) work_for_one_frame(/*is_first=*/true, step);
    if (file->is_done()) return offer().front();
    return BackgroundJob{{}, {.key = "marks.writing", .expires = false}, step, offer};
}

std::unique_ptr<Service> make_background_job_service(const Workspace& workspace) {
    return std::make_unique<BackgroundJobService>(workspace);
}

} // namespace app
