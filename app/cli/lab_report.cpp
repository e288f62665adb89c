#include "app/cli/lab_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "app/lab/lab_text.h"
#include "raft/core/join.h"
#include "raft/file/scenario/config_json.h"
#include "raft/lab/trials_csv.h"

namespace app {
namespace {

// An amount is written like a time: both count thousandths, and their maximum becomes null.
file::Json amount_json(lab::Amount amount) {
    static_assert(lab::kUnfinished == sim::kNever && lab::kOne == sim::kMillisecond);
    return file::time_json(amount);
}

file::Json setting_json(const lab::Settings& settings, lab::Setting setting) {
    using enum lab::SettingInfo::Kind;
    switch (lab::info(setting).kind) {
        case Range: return file::range_json(settings.get(setting));
        case Time: {
            const bool never_crashes = setting == lab::Setting::Uptime && settings[setting] == 0;
            return file::time_json(never_crashes ? sim::kNever : settings[setting]);
        }
        case Switch: return settings[setting] != 0;
        case Choice: return lab::write_value(setting, settings.get(setting));
        case Count:
        case Percent: break;
    }
    return settings[setting];
}

file::Json result_json(const lab::Experiment& experiment, const LabResult& result,
                       std::span<const lab::Setting> settings) {
    file::Json json;
    for (const lab::Setting setting : settings)
        json[lab::report_key(setting)] = setting_json(result.sample.settings, setting);
    json["trials"] = result.sample.outcomes.size();
    json["unfinished"] = result.summary.unfinished();
    file::Json intervals = file::Json::object();
    for (const lab::StatisticInfo& statistic : lab::kStatistics) {
        const auto estimate = result.summary.estimate(statistic.statistic);
        json[std::string(statistic.name)] = estimate ? amount_json(estimate->value) : file::Json();
        if (estimate)
            intervals[std::string(statistic.name)] = {amount_json(estimate->low), amount_json(estimate->high)};
    }
    json["unit"] = lab::name_of(experiment.unit);
    json["confidence_95"] = intervals;
    json["extreme_trial"] = result.summary.extreme().trial;
    for (const lab::PublishedValue* published : lab::published_for(experiment, result.sample.settings))
        json["published"][std::string(lab::info(published->statistic).name)] = amount_json(published->value);
    if (const auto theory = lab::theory_for(experiment, result.sample.settings)) json["theory"] = amount_json(*theory);
    const auto other_leaders = std::ranges::count_if(result.sample.outcomes, &lab::Outcome::has_other_leader);
    if (other_leaders > 0) json["other_leader"] = other_leaders;
    if (result.sample.is_of_earlier_method) json["earlier_method"] = true;
    return json;
}

// Returns the values to compare with: a line for each publication, and one for the formula.
std::string reference_lines(const lab::Experiment& experiment, const lab::Settings& settings,
                            const Language& language) {
    std::map<std::string, std::vector<std::string>> by_source;
    for (const lab::PublishedValue* published : lab::published_for(experiment, settings)) {
        const std::string source(published->source.in(language.code));
        by_source[source].push_back(fmt::format("{} {}", statistic_name(published->statistic, language.catalog),
                                                amount_text(published->value, experiment.unit)));
    }
    if (const auto theory = lab::theory_for(experiment, settings))
        by_source[formula_name(*experiment.formula, language.catalog)] = {amount_text(*theory, experiment.unit)};
    std::string lines;
    for (const auto& [source, values] : by_source) {
        lines +=
            "  " + language.catalog.fill("lab.pair", {{"name", source}, {"value", raft::join(values, " · ")}}) + '\n';
    }
    return lines;
}

// Names the most extreme trial, and replays it to tell what happened. That story is left out if the replay ends
// differently, as it may for an outcome from the CSV file of an earlier version of the experiment.
std::string extreme_trial_line(const lab::Experiment& experiment, const lab::Sample& sample,
                               const lab::Outcome& outcome, const Language& language) {
    const lab::Recording recording =
        lab::record_trial(std::get<lab::Plan>(lab::make_plan(experiment, sample.settings)), outcome.trial);
    const bool is_same_trial = recording.outcome == outcome && !sample.is_of_earlier_method;
    const std::string story = is_same_trial ? trial_story(recording, language.catalog) : "";
    std::string line =
        fmt::format("{} · {}", language.catalog.get("lab.extreme"), trial_title(experiment, outcome, language));
    if (!story.empty()) line += " · " + story;
    return line;
}

} // namespace

std::string lab_text_report(const lab::Experiment& experiment, std::span<const LabResult> results,
                            std::span<const lab::Setting> settings, const Language& language) {
    const render::Catalog& catalog = language.catalog;
    std::string text = fmt::format("{}\n", experiment.title.in(language.code));
    for (const auto& [sample, summary] : results) {
        text += '\n' + settings_text(sample.settings, settings, catalog) + '\n';
        for (const std::string& line :
             {result_sentence(experiment, summary, /*is_running=*/false, language),
              confidence_text(summary, experiment.unit, catalog), unstable_timing_text(sample.settings, catalog),
              extreme_trial_line(experiment, sample, summary.extreme(), language)}) {
            if (!line.empty()) text += "  " + lesson::strip_markup(line) + '\n';
        }
        for (const std::string& note : result_notes({&sample}, catalog))
            text += "  " + note + '\n';
        text += reference_lines(experiment, sample.settings, language);
    }
    return text + '\n' + caveat_text(experiment, language) + '\n';
}

std::string lab_json_report(const lab::Experiment& experiment, std::span<const LabResult> results,
                            std::span<const lab::Setting> settings) {
    const auto line_of = [&](const LabResult& result) {
        return file::one_line(result_json(experiment, result, settings));
    };
    return "[\n  " + raft::join(results, ",\n  ", line_of) + "\n]\n";
}

} // namespace app
