#include "app/lab/laboratory.h"

#include <algorithm>
#include <bit>

namespace app {
namespace {

constexpr std::uint64_t kEventsPerSlice = 1000;

// Returns the part of a trial that its preview shows. That part leaves out the inputs that prepare the measurement, and
// covers only the first few election timeouts of an unfinished trial.
sim::Range preview_range(const lab::Recording& recording) {
    constexpr int kMaxTimeoutsShown = 8;
    constexpr sim::Time kMinMargin = sim::kMillisecond / 10;
    auto [from, to] = recording.highlight;
    if (recording.outcome.value == lab::kUnfinished)
        to = std::min(to, from + kMaxTimeoutsShown * recording.scenario.config.timing.election.max);
    const sim::Time margin = std::max((to - from) / 10, kMinMargin);
    sim::Time start = std::max<sim::Time>(0, from - margin);
    for (const sim::TimedInput& input : recording.scenario.inputs) {
        if (input.at < recording.measurement.min) start = std::max(start, input.at + 1);
    }
    return {start, to + margin};
}

} // namespace

Laboratory::Laboratory(lab::Experiment experiment) : experiment_(std::move(experiment)) {
    show(first_view(experiment_));
}

// Returns the settings of every result in the plot, without duplicates, beginning with those of the view.
std::vector<lab::Settings> Laboratory::needed_settings() const {
    std::vector<lab::Settings> curves = view_.kept;
    curves.insert(curves.begin(), view_.settings);
    std::vector<lab::Settings> needed;
    const auto add = [&](const lab::Settings& settings) {
        const auto is_same = [&](const lab::Settings& other) { return other.is_equivalent(settings); };
        if (std::ranges::none_of(needed, is_same)) needed.push_back(settings);
    };
    for (const lab::Settings& curve : curves) {
        add(curve);
        if (!view_.sweep) continue;
        for (const lab::Value value : lab::values_of_sweep(experiment_, *view_.sweep))
            add(curve.with(*view_.sweep, value));
    }
    return needed;
}

void Laboratory::show(LabView view) {
    if (view.settings != view_.settings) {
        recorder_.reset();
        next_preview_.reset();
        preview_.reset();
    }
    view_ = std::move(view);
    // An experiment that measures yes or no has no distribution to draw, so it always shows a sweep.
    if (!view_.sweep && experiment_.unit == lab::Unit::YesOrNo) view_.sweep = experiment_.sliders.front();
    ++version_;
    update_jobs();
    drop_surplus_trials();
    summarize();
}

// Makes one job for each of the needed settings, and reuses existing jobs. If the view's own settings cannot be played,
// it sets the refusal and leaves no jobs.
void Laboratory::update_jobs() {
    refusal_.reset();
    std::vector<std::unique_ptr<Job>> earlier = std::exchange(jobs_, {});
    for (const lab::Settings& settings : needed_settings()) {
        const auto same =
            std::ranges::find_if(earlier, [&](const auto& job) { return job && job->plan.settings == settings; });
        if (same != earlier.end()) {
            jobs_.push_back(std::move(*same));
            continue;
        }
        // A sweep leaves out the values that the other settings do not allow.
        auto plan = lab::make_plan(experiment_, settings);
        if (auto* valid = std::get_if<lab::Plan>(&plan)) {
            LabResult empty_result(lab::Sample{settings}, experiment_.unit);
            jobs_.push_back(std::make_unique<Job>(Job{.plan = std::move(*valid), .result = std::move(empty_result)}));
        } else if (jobs_.empty()) { // the first settings are the view's own
            refusal_ = std::get<lab::Refusal>(plan);
            return;
        }
    }
}

// A reused job may have played more trials than the view now asks for.
void Laboratory::drop_surplus_trials() {
    for (const auto& job : jobs_) {
        if (job->played() <= view_.trials) continue;
        job->result.sample.outcomes.resize(view_.trials);
        job->trial.reset();
    }
}

// Returns the job to work on, or nullptr if all are done. A job keeps its turn until its number of trials reaches the
// next power of two, so that the whole plot appears at once and then gets more precise.
Laboratory::Job* Laboratory::next_job() const {
    Job* next = nullptr;
    for (const auto& job : jobs_) {
        if (job->played() == view_.trials) continue;
        if (next == nullptr || std::bit_width(job->played()) < std::bit_width(next->played())) next = job.get();
    }
    return next;
}

void Laboratory::work(const std::function<bool()>& has_time) {
    while (lacks_preview() && has_time())
        continue_preview();
    for (Job* job = next_job(); job != nullptr && has_time(); job = next_job()) {
        if (!job->trial) job->trial.emplace(job->plan, job->played() + 1);
        const bool has_ended = job->trial->play(kEventsPerSlice);
        if (!has_ended) continue;
        job->result.sample.outcomes.push_back(job->trial->outcome());
        job->trial.reset();
    }
    summarize();
    // The preview gets a few slices even if the time is up. They suffice for a short trial, whose preview then follows
    // a slider without flickering.
    constexpr int kExtraSlices = 6;
    for (int i = 0; i < kExtraSlices && lacks_preview(); ++i)
        continue_preview();
}

void Laboratory::summarize() {
    for (const auto& job : jobs_) {
        if (job->result.summary.sorted().size() == job->played()) continue;
        job->result.summary = lab::Summary(job->result.sample, experiment_.unit);
        ++version_;
    }
}

bool Laboratory::is_busy() const {
    return next_job() != nullptr || lacks_preview();
}

double Laboratory::progress() const {
    std::size_t played = 0;
    for (const auto& job : jobs_)
        played += job->played();
    return static_cast<double>(played) / static_cast<double>(jobs_.size() * view_.trials);
}

PlotRequest Laboratory::plot_request() const {
    PlotRequest request{.sweep = view_.sweep};
    for (const auto& job : jobs_)
        request.results.push_back(&job->result);
    if (const auto trial = selected_trial()) request.selected = {view_.settings, *trial};
    return request;
}

std::optional<lab::TrialNumber> Laboratory::selected_trial() const {
    if (refusal_ || result().summary.sorted().empty()) return std::nullopt;
    return view_.trial.value_or(result().summary.extreme().trial);
}

bool Laboratory::lacks_preview() const {
    const auto trial = selected_trial();
    return trial && (!preview_ || preview_->recording.outcome.trial != *trial);
}

// Does one slice of work on the preview, which is first recorded and then replayed into a history.
void Laboratory::continue_preview() {
    if (next_preview_) {
        const bool has_reached_end = next_preview_->run.play_towards({0, next_preview_->range.max}, kEventsPerSlice);
        if (has_reached_end || next_preview_->run.full()) preview_ = std::move(next_preview_);
        return;
    }
    if (!recorder_) recorder_.emplace(jobs_.front()->plan, *selected_trial(), /*records=*/true);
    const bool is_recorded = recorder_->play(kEventsPerSlice);
    if (!is_recorded) return;
    const lab::Recording recording = recorder_->recording();
    recorder_.reset();
    next_preview_ = std::make_unique<TrialPreview>(TrialPreview{
        recording, preview_range(recording), history::Run(recording.scenario.config, recording.scenario.inputs)});
}

} // namespace app
