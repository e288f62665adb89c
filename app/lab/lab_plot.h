// Turns the results of an experiment into a plot: their distributions, or a sweep of one setting.
#pragma once

#include "app/framework/text/languages.h"
#include "raft/lab/experiment.h"
#include "render/figures/plot.h"

namespace app {

struct LabResult {
    LabResult(lab::Sample trials, lab::Unit unit) : sample(std::move(trials)), summary(sample, unit) {}

    lab::Sample sample;
    lab::Summary summary;
};

struct TrialId {
    lab::Settings settings;
    lab::TrialNumber number = 0;

    friend bool operator==(const TrialId&, const TrialId&) = default;
};

struct PlotRequest {
    // The curve of the first result stands out, and its trials are the dots. The list must not be empty.
    std::vector<const LabResult*> results;
    // Results that differ only in this setting form one curve. Without it, each is drawn as a distribution.
    std::optional<lab::Setting> sweep = {};
    std::optional<TrialId> selected = {};
    std::optional<sim::Range> min_extent = {}; // amounts that the axis covers in any case
    bool expects_unfinished = false;           // the axis leaves space for unfinished trials even if there are none

    std::vector<const lab::Sample*> samples() const; // of the results
};

struct LabPlot {
    render::Plot plot;
    std::vector<std::pair<std::size_t, lab::TrialNumber>> dots; // of each dot: an index into the results, and its trial
    std::optional<sim::Range> extent;                           // of the amounts that it shows
    bool has_space_for_unfinished = false;
};

// Returns what the results of one curve have in common.
lab::Settings curve_key(const lab::Settings& settings, std::optional<lab::Setting> sweep);

LabPlot plot_of(const lab::Experiment& experiment, const PlotRequest& request, const Language& language);

// The plot with all that a reader of a slide needs: the question, the settings, and what the simulation leaves out.
render::Scene plot_picture_of(const lab::Experiment& experiment, const PlotRequest& request, const Language& language,
                              render::View view, render::Rect area);

} // namespace app
