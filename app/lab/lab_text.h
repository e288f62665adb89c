// What the laboratory says about settings, results and single trials. Bold words are marked with **.
#pragma once

#include <span>

#include "app/framework/text/languages.h"
#include "raft/lab/trial.h"

namespace app {

// Rounds to three significant digits: "142 ms", "1.21 s", "97.3 %". A percentage is never rounded up to 100.
std::string amount_text(lab::Amount amount, lab::Unit unit);
// Groups the digits: "1,000".
std::string count_text(std::uint64_t count);

std::string setting_name(lab::Setting setting, const render::Catalog& catalog);
// Does not round numbers, so that lab::parse_value() can read them back.
std::string setting_value_text(lab::Setting setting, lab::Value value, const render::Catalog& catalog);
// "Nodes: 5 · Pre-Vote: on".
std::string settings_text(const lab::Settings& settings, std::span<const lab::Setting> listed,
                          const render::Catalog& catalog);
std::string statistic_name(lab::Statistic statistic, const render::Catalog& catalog);
std::string formula_name(lab::Formula formula, const render::Catalog& catalog);

// Returns the result as one sentence. While trials are running, a statistic that needs more of them is shown as "…".
std::string result_sentence(const lab::Experiment& experiment, const lab::Summary& summary, bool is_running,
                            const Language& language);
// The number of trials, the unfinished ones, and the confidence intervals.
std::string confidence_text(const lab::Summary& summary, lab::Unit unit, const render::Catalog& catalog);

// Says why the settings cannot be played. A problem in the experiment's file stays in English.
std::string refusal_text(const lab::Refusal& refusal, const render::Catalog& catalog);
// Returns a warning if the timing alone may depose a leader or prevent an election, and otherwise an empty text.
std::string unstable_timing_text(const lab::Settings& settings, const render::Catalog& catalog);
// Returns a note without markup for each way in which the samples do not measure what their settings suggest.
std::vector<std::string> result_notes(const std::vector<const lab::Sample*>& samples, const render::Catalog& catalog);
// What the simulation leaves out, and the experiment's own caveat.
std::string caveat_text(const lab::Experiment& experiment, const Language& language);

// "Trial 417: 626 ms".
std::string trial_title(const lab::Experiment& experiment, const lab::Outcome& outcome, const Language& language);
// Says what happened during the measurement.
std::string trial_story(const lab::Recording& recording, const render::Catalog& catalog);
// The trial as a run with a name, and with bookmarks at both ends of the measurement.
file::Scenario trial_scenario(const lab::Experiment& experiment, const lab::Recording& recording,
                              const Language& language);

} // namespace app
