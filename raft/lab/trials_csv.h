// Trials as CSV, with a row for each. The files of a job's parts can be read back as one result.
#pragma once

#include <span>

#include "raft/lab/experiment.h"

namespace lab::inline abi {

// The settings that a report names: the experiment's sliders, and all in which a sample differs from its defaults.
std::vector<Setting> reported_settings(const Experiment& experiment, std::span<const Sample> samples);

// The key of a setting in reports, with its unit: "election_ms". `part` goes before the unit: "election_min_ms".
std::string report_key(Setting setting, std::string_view part = {});

// Requires that the samples are not of both methods; see Sample::is_of_earlier_method.
std::string write_csv(const Experiment& experiment, std::span<const Sample> samples);

inline constexpr std::size_t kMaxSamples = 1000; // of one job

// Adds the rows to the samples with their settings. It also reads files that were concatenated, or that a spreadsheet
// has saved. A trial that is there already counts once, and is a problem if its value differs. Trials of both the
// earlier and the current method are a problem too. After a problem the samples are unchanged.
std::optional<file::Problem> read_csv(std::string_view text, const Experiment& experiment,
                                      std::vector<Sample>& samples);

} // namespace lab::inline abi
