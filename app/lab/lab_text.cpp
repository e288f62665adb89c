#include "app/lab/lab_text.h"

#include <algorithm>

#include "app/play/text/unusual_settings_text.h"
#include "raft/core/join.h"
#include "raft/file/text/numbers.h"

namespace app {
namespace {

using lab::Setting;

// These settings have the same names as in the dialog for a new cluster.
constexpr std::array<std::pair<Setting, std::string_view>, 11> kSetupKeys{{
    {Setting::Preset, "setup.like"},
    {Setting::Nodes, "setup.nodes"},
    {Setting::Election, "setup.election"},
    {Setting::Heartbeat, "setup.heartbeat"},
    {Setting::Latency, "setup.latency"},
    {Setting::Loss, "setup.loss"},
    {Setting::Disk, "setup.disk"},
    {Setting::PreVote, "setup.stand_only_with_pre_votes"},
    {Setting::CheckQuorum, "setup.step_down_unheard"},
    {Setting::Replicate, "setup.replicate"},
    {Setting::BackUp, "setup.back_up"},
}};

// Formats a number that is given in thousandths, as every lab::Amount is: 1500 becomes "1.5".
std::string thousandths_text(std::int64_t thousandths) {
    return file::write_milliseconds(thousandths);
}

lab::Amount round_to_three_digits(lab::Amount amount) {
    lab::Amount step = 1;
    while (amount / step >= 1000)
        step *= 10;
    return (amount + step / 2) / step * step;
}

// "150–300 ms", or "2 s".
std::string time_setting_text(lab::Value value) {
    const bool has_whole_milliseconds = value.min % sim::kMillisecond == 0 && value.max % sim::kMillisecond == 0;
    const bool in_seconds = value.min >= sim::kSecond && has_whole_milliseconds;
    const auto number = [&](sim::Time time) { return thousandths_text(in_seconds ? time / sim::kMillisecond : time); };
    const std::string unit = in_seconds ? " s" : " ms";
    if (value.min == value.max) return number(value.max) + unit;
    return number(value.min) + "–" + number(value.max) + unit;
}

// Formats a confidence interval: "140–146 ms", "990 ms–1.02 s".
std::string interval_text(const lab::Estimate& estimate, lab::Unit unit) {
    std::string low = amount_text(estimate.low, unit);
    if (estimate.high == lab::kUnfinished) return "≥ " + low;
    std::string high = amount_text(estimate.high, unit);
    if (low == high) return high;
    const std::size_t space = low.find(' ');
    const bool has_same_unit = space != std::string::npos && high.ends_with(low.substr(space));
    if (has_same_unit) low.resize(space);
    return low + "–" + high;
}

// Replaces the placeholders of statistics, such as {mean}, by their values. If there are too few trials for one of
// them, it becomes "…" while `is_running`. Otherwise the function returns an empty text.
std::string with_statistics(std::string sentence, const lab::Summary& summary, lab::Unit unit, bool is_running) {
    for (const lab::StatisticInfo& statistic : lab::kStatistics) {
        const std::string placeholder = '{' + std::string(statistic.name) + '}';
        for (std::size_t at = sentence.find(placeholder); at != std::string::npos; at = sentence.find(placeholder)) {
            const auto estimate = summary.estimate(statistic.statistic);
            if (!estimate && !is_running) return {};
            sentence.replace(at, placeholder.size(), estimate ? "**" + amount_text(estimate->value, unit) + "**" : "…");
        }
    }
    return sentence;
}

bool has_fixed_timeout(const lab::Sample* sample) {
    const lab::Value timeout = sample->settings.get(Setting::Election);
    return timeout.min == timeout.max;
}

// Returns whether the warm-up has ended the leadership of the node with bad links in some trials, but not in all.
bool is_leaving_bad_leader(const lab::Sample* sample) {
    const auto moved = std::ranges::count_if(sample->outcomes, &lab::Outcome::has_other_leader);
    return sample->settings[Setting::BadLoss] > 0 && sample->settings.is(Setting::BadNode, "leader") && moved > 0 &&
           moved < std::ssize(sample->outcomes);
}

// Also true if either the timers or the other settings of the preset were changed, because the note holds then too.
bool is_based_on_hashicorp(const lab::Sample* sample) {
    const lab::Settings preset =
        sample->settings.with(Setting::Preset, *lab::parse_value(Setting::Preset, "hashicorp"));
    const std::vector<Setting> changed = lab::differences(sample->settings, preset);
    const auto is_timer = [](Setting setting) { return setting == Setting::Election || setting == Setting::Heartbeat; };
    return std::ranges::all_of(changed, is_timer) || std::ranges::none_of(changed, is_timer);
}

} // namespace

std::string amount_text(lab::Amount amount, lab::Unit unit) {
    const lab::Amount rounded = round_to_three_digits(amount);
    if (unit == lab::Unit::Count) {
        const bool is_whole_number = amount % lab::kOne == 0;
        return thousandths_text(is_whole_number ? amount : rounded);
    }
    if (unit == lab::Unit::Milliseconds) {
        if (rounded < sim::kSecond) return thousandths_text(rounded) + " ms";
        return thousandths_text(rounded / sim::kMillisecond) + " s";
    }
    const bool rounds_to_100_percent = rounded == lab::kHundredPercent;
    return thousandths_text(rounds_to_100_percent ? amount : rounded) + " %";
}

std::string count_text(std::uint64_t count) {
    std::string digits = std::to_string(count);
    for (std::size_t end = digits.size(); end > 3; end -= 3)
        digits.insert(end - 3, ",");
    return digits;
}

std::string setting_name(Setting setting, const render::Catalog& catalog) {
    for (const auto& [listed, key] : kSetupKeys) {
        if (listed == setting) return std::string(catalog.get(key));
    }
    return std::string(catalog.get("lab.setting." + std::string(lab::info(setting).name)));
}

std::string setting_value_text(Setting setting, lab::Value value, const render::Catalog& catalog) {
    const lab::SettingInfo& info = lab::info(setting);
    const std::string plain = lab::write_value(setting, value);
    if (setting == Setting::Preset && plain != "none") return std::string(catalog.get("setup.like_" + plain));
    if (info.has_names() || plain == info.name_of_zero) return std::string(catalog.get("lab.value." + plain));
    if (info.is_time()) return time_setting_text(value);
    return info.kind == lab::SettingInfo::Kind::Percent ? plain + " %" : plain;
}

std::string settings_text(const lab::Settings& settings, std::span<const Setting> listed,
                          const render::Catalog& catalog) {
    return raft::join(listed, " · ", [&](Setting setting) {
        return catalog.fill("lab.pair", {{"name", setting_name(setting, catalog)},
                                         {"value", setting_value_text(setting, settings.get(setting), catalog)}});
    });
}

std::string statistic_name(lab::Statistic statistic, const render::Catalog& catalog) {
    if (statistic == lab::Statistic::Mean) return std::string(catalog.get("lab.mean"));
    if (statistic == lab::Statistic::P50) return std::string(catalog.get("lab.median"));
    const lab::Amount percent = lab::kOne * lab::info(statistic).per_mille / 10;
    return catalog.fill("lab.percentile", {{"percent", thousandths_text(percent)}});
}

std::string formula_name(lab::Formula formula, const render::Catalog& catalog) {
    return std::string(
        catalog.get("lab.formula." + std::string(lab::kFormulaNames[static_cast<std::size_t>(formula)])));
}

std::string result_sentence(const lab::Experiment& experiment, const lab::Summary& summary, bool is_running,
                            const Language& language) {
    const render::Catalog& catalog = language.catalog;
    std::string sentence =
        with_statistics(localized_text(experiment.result, language.code), summary, experiment.unit, is_running);
    const lab::Statistic main = lab::main_statistic(experiment.unit);
    if (const auto estimate = summary.estimate(main); estimate && sentence.empty()) {
        sentence = catalog.fill("lab.result", {{"quantity", localized_text(experiment.quantity, language.code)},
                                               {"statistic", statistic_name(main, catalog)},
                                               {"value", amount_text(estimate->value, experiment.unit)}});
    }
    if (summary.unfinished() > 0) {
        append_sentence(sentence,
                        catalog.fill("lab.unfinished", {{"count", count_text(summary.unfinished())},
                                                        {"trials", count_text(summary.sorted().size())}}),
                        catalog);
    }
    return sentence.empty() ? std::string(catalog.get("lab.too_few")) : sentence;
}

std::string confidence_text(const lab::Summary& summary, lab::Unit unit, const render::Catalog& catalog) {
    std::string text = catalog.fill(
        "lab.counts", {{"trials", count_text(summary.sorted().size())}, {"count", count_text(summary.unfinished())}});
    std::vector<std::string> intervals;
    for (const lab::Statistic statistic : {lab::Statistic::P50, lab::Statistic::P99, lab::Statistic::Mean}) {
        const auto estimate = summary.estimate(statistic);
        if (!estimate || (unit == lab::Unit::Percent && statistic != lab::Statistic::Mean)) continue;
        intervals.push_back(statistic_name(statistic, catalog) + ' ' + interval_text(*estimate, unit));
    }
    if (!intervals.empty())
        append_sentence(text, catalog.fill("lab.confidence", {{"intervals", raft::join(intervals, " · ")}}), catalog);
    return text;
}

std::string refusal_text(const lab::Refusal& refusal, const render::Catalog& catalog) {
    if (!refusal.conflict) return catalog.fill("lab.refused", {{"what", refusal.location + ' ' + refusal.message}});
    // In the order of lab::Conflict::Reason.
    constexpr std::array kKeys{"lab.refused_cluster", "lab.refused_timers", "lab.refused_fixed"};
    const auto [setting, reason, allowed] = *refusal.conflict;
    return catalog.fill(
        kKeys[static_cast<std::size_t>(reason)],
        {{"name", setting_name(setting, catalog)}, {"value", setting_value_text(setting, allowed, catalog)}});
}

std::string unstable_timing_text(const lab::Settings& settings, const render::Catalog& catalog) {
    sim::Config config;
    settings.apply_to(config);
    const std::vector<sim::TimingWarning> warnings = sim::timing_warnings(config.timing, config.options.nodes);
    // The kinds of warnings are ordered, beginning with the most serious.
    const bool is_unstable = !warnings.empty() && warnings.front().kind <= sim::TimingWarningKind::HeartbeatsLate;
    return is_unstable ? timing_warning_text(warnings.front(), catalog) : "";
}

std::vector<std::string> result_notes(const std::vector<const lab::Sample*>& samples, const render::Catalog& catalog) {
    std::vector<std::string> notes;
    if (std::ranges::any_of(samples, &lab::Sample::is_of_earlier_method))
        notes.emplace_back(catalog.get("lab.note.earlier_method"));
    if (std::ranges::any_of(samples, is_based_on_hashicorp)) notes.emplace_back(catalog.get("lab.note.hashicorp"));
    if (std::ranges::any_of(samples, has_fixed_timeout)) notes.emplace_back(catalog.get("lab.note.fixed_timeout"));
    std::size_t trials = 0;
    std::size_t with_other_leader = 0;
    for (const lab::Sample* sample : samples) {
        trials += sample->outcomes.size();
        with_other_leader +=
            static_cast<std::size_t>(std::ranges::count_if(sample->outcomes, &lab::Outcome::has_other_leader));
    }
    if (with_other_leader > 0) {
        notes.push_back(catalog.fill("lab.note.other_leader",
                                     {{"count", count_text(with_other_leader)}, {"trials", count_text(trials)}}));
    }
    if (std::ranges::any_of(samples, is_leaving_bad_leader)) notes.emplace_back(catalog.get("lab.note.unsettled"));
    return notes;
}

std::string caveat_text(const lab::Experiment& experiment, const Language& language) {
    std::string text(language.catalog.get("lab.left_out"));
    append_sentence(text, localized_text(experiment.caveat, language.code), language.catalog);
    return text;
}

std::string trial_title(const lab::Experiment& experiment, const lab::Outcome& outcome, const Language& language) {
    const render::Catalog& catalog = language.catalog;
    std::string value;
    if (outcome.value == lab::kUnfinished) {
        value = catalog.get("lab.value.unfinished");
    } else if (experiment.unit == lab::Unit::YesOrNo) {
        value = localized_text(outcome.value > 0 ? experiment.yes : experiment.no, language.code);
        if (value.empty()) value = catalog.get(outcome.value > 0 ? "lab.value.yes" : "lab.value.no");
    } else {
        value = amount_text(outcome.value, experiment.unit);
    }
    return catalog.fill("lab.trial", {{"number", std::to_string(outcome.trial)}, {"value", value}});
}

std::string trial_story(const lab::Recording& recording, const render::Catalog& catalog) {
    std::string story;
    const auto add = [&](std::string_view key) { append_sentence(story, catalog.get(key), catalog); };
    const auto add_count = [&](const std::string& key, int count) {
        if (count > 0) append_sentence(story, catalog.fill(key, {{"count", std::to_string(count)}}), catalog);
    };
    if (!recording.has_begun) add("lab.story.not_begun");
    if (recording.outcome.value == lab::kUnfinished && recording.lacks_majority) {
        add("lab.story.no_majority");
        return story;
    }
    add_count("lab.story.crashes", recording.counts.crashes);
    add_count("lab.story.hopeless", recording.counts.hopeless);
    add_count("lab.story.unheard", recording.counts.unheard);
    add_count("lab.story.splits", recording.counts.split_votes);
    add_count("lab.story.lone", recording.counts.lone_failures);
    add_count("lab.story.leaders", recording.counts.leaders);
    add_count("lab.story.missed", recording.missed_in_a_row);
    return story;
}

file::Scenario trial_scenario(const lab::Experiment& experiment, const lab::Recording& recording,
                              const Language& language) {
    file::Scenario scenario = recording.scenario;
    scenario.name = trial_title(experiment, recording.outcome, language);
    if (!recording.has_begun) return scenario;
    const auto [begin, end] = recording.measurement;
    scenario.bookmarks.push_back({begin, std::string(language.catalog.get("lab.mark_begin"))});
    if (end > begin) scenario.bookmarks.push_back({end, std::string(language.catalog.get("lab.mark_end"))});
    return scenario;
}

} // namespace app
