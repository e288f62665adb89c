// Plays the trials that a view of an experiment needs, a slice in each frame. Independent of the GUI.
#pragma once

#include <functional>
#include <memory>

#include "app/lab/lab_plot.h"
#include "app/lab/lab_view.h"
#include "raft/history/run.h"
#include "raft/lab/trial.h"

namespace app {

// The selected trial, played again with its history.
struct TrialPreview {
    lab::Recording recording;
    sim::Range range; // the part of the trial that is worth showing
    history::Run run;
};

class Laboratory {
  public:
    explicit Laboratory(lab::Experiment experiment);

    const lab::Experiment& experiment() const { return experiment_; }
    const LabView& view() const { return view_; }
    // Switches to another view. Trials that the new view also needs are kept.
    void show(LabView view);

    // Plays slices of well under a millisecond while `has_time` returns true.
    void work(const std::function<bool()>& has_time);
    bool is_busy() const;
    // Increases whenever the view or a result changes.
    std::uint64_t version() const { return version_; }

    // Why the view's settings cannot be played. The functions below require that there is no refusal.
    const std::optional<lab::Refusal>& refusal() const { return refusal_; }
    const LabResult& result() const { return jobs_.front()->result; }
    // The share of all trials that has been played, from 0 to 1.
    double progress() const;
    // The request points to the results, so it is valid only until the next call of show().
    PlotRequest plot_request() const;
    // Returns nullptr until one is ready. While trials are running, it may be that of an earlier extreme trial.
    const TrialPreview* preview() const { return preview_.get(); }

  private:
    // The trials for one combination of settings.
    struct Job {
        lab::Plan plan;
        LabResult result;
        std::optional<lab::Trial> trial = {}; // refers to the plan, so a job must not move

        std::size_t played() const { return result.sample.outcomes.size(); }
    };

    std::vector<lab::Settings> needed_settings() const;
    void update_jobs();
    void drop_surplus_trials();
    Job* next_job() const;
    std::optional<lab::TrialNumber> selected_trial() const;
    bool lacks_preview() const;
    void continue_preview();
    void summarize();

    lab::Experiment experiment_;
    LabView view_;
    std::optional<lab::Refusal> refusal_;
    std::vector<std::unique_ptr<Job>> jobs_; // the first job has the view's own settings
    std::uint64_t version_ = 0;

    // A preview is first recorded, then played into its history, and then shown.
    std::optional<lab::Trial> recorder_;
    std::unique_ptr<TrialPreview> next_preview_;
    std::unique_ptr<TrialPreview> preview_;
};

} // namespace app
