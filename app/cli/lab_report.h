// What `raftarium lab` prints about its results.
#pragma once

#include <span>

#include "app/lab/lab_plot.h"

namespace app {

// Both reports have an entry for each result, which begins with that result's values of `settings`.
std::string lab_text_report(const lab::Experiment& experiment, std::span<const LabResult> results,
                            std::span<const lab::Setting> settings, const Language& language);
std::string lab_json_report(const lab::Experiment& experiment, std::span<const LabResult> results,
                            std::span<const lab::Setting> settings);

} // namespace app
