#include "raft/lab/trials_csv.h"

#include <algorithm>

#include "raft/core/join.h"
#include "raft/file/text/csv_splitter.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"
#include "raft/lab/plan.h"

namespace lab::inline abi {
namespace {

// The value of the column "method". A file of the earlier method lacks that column.
constexpr std::string_view kCurrentMethod = "2";

// Returns whether the two methods can give different outcomes. Where they cannot, files need not name their method.
bool depends_on_method(const Plan& plan) {
    return plan.warm_up > 0 || plan.measure.kind == Measure::Kind::Requests ||
           (plan.elects_leader && !plan.losses.empty()) || !plan.unlike_first_leader.empty();
}

bool needs_method_column(const Experiment& experiment, std::span<const Sample> samples) {
    return std::ranges::any_of(samples, [&](const Sample& sample) {
        const auto plan = make_plan(experiment, sample.settings);
        return !sample.is_of_earlier_method && std::holds_alternative<Plan>(plan) &&
               depends_on_method(std::get<Plan>(plan));
    });
}

std::string value_column(Unit unit) {
    return "value_" + std::string(name_of(unit));
}

// A range has two columns, because a spreadsheet would take "1-5" for a date.
std::vector<std::string> columns_of(Setting setting) {
    if (info(setting).kind != SettingInfo::Kind::Range) return {report_key(setting)};
    return {report_key(setting, "_min"), report_key(setting, "_max")};
}

// Detects the separator for each line, because the parts of a concatenated file may come from different programs.
std::vector<std::string> cells_of(std::string line) {
    std::erase(line, '\r');
    const std::size_t other_separator = line.find_first_of(";\t");
    const char separator = other_separator == std::string::npos ? ',' : line[other_separator];
    std::vector<std::string> cells;
    file::CsvSplitter splitter(line, separator, file::CsvQuotes::Anywhere);
    while (std::optional<file::CsvCell> cell = splitter.next()) {
        std::ranges::replace(cell->text, ',', '.'); // a comma within a cell is a decimal comma
        cells.push_back(file::normalize_name(cell->text));
    }
    return cells;
}

class CsvReader {
  public:
    CsvReader(const Experiment& experiment, std::vector<Sample>& samples, file::FirstProblem& problem)
        : experiment_(experiment), samples_(samples), problem_(problem) {}

    void read(std::string_view text) {
        // In a concatenated file, each part may begin with a byte order mark and a header.
        constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
        for (std::string_view line : file::split_at(text, '\n')) {
            ++line_number_;
            if (line.starts_with(kByteOrderMark)) line.remove_prefix(kByteOrderMark.size());
            cells_ = cells_of(std::string(line));
            // Skip empty rows, and the line "sep=;" that tells a spreadsheet the separator.
            if (line.starts_with("sep=") || std::ranges::all_of(cells_, &std::string::empty)) continue;
            const bool is_header = header_.empty() || (std::ranges::count(cells_, "trial") > 0 &&
                                                       std::ranges::count(cells_, "finished") > 0);
            if (is_header) {
                read_header();
            } else {
                read_row();
            }
            if (problem_.found()) return;
        }
        if (!has_rows_) fail("has no trials, expected a file that --csv has written");
    }

  private:
    void fail(std::string message) { problem_.add("line " + std::to_string(line_number_), std::move(message)); }
    void reject(const std::string& column, const std::string& expected) {
        fail(column + " is \"" + file::printable(cell(column)) + "\", expected " + expected);
    }
    bool has_column(const std::string& column) const { return std::ranges::count(header_, column) > 0; }
    const std::string& cell(std::string_view column) const {
        return cells_[static_cast<std::size_t>(std::ranges::find(header_, column) - header_.begin())];
    }

    void read_header() {
        header_ = cells_;
        settings_.clear();
        sample_by_cells_.clear();
        std::vector<std::string> required{"experiment", "trial", "finished", value_column(experiment_.unit)};
        if (has_column("method")) required.emplace_back("other_leader");
        for (const Setting setting : kSettings) {
            const std::vector<std::string> columns = columns_of(setting);
            if (!has_column(columns.front()) && !has_column(columns.back())) continue;
            settings_.emplace_back(setting, columns);
            required.insert(required.end(), columns.begin(), columns.end());
        }
        for (const std::string& column : required) {
            if (!has_column(column))
                fail("lacks the column " + column + ", expected the header that --csv writes for " + experiment_.id);
        }
    }

    // Returns thousandths, or -1 if the cell is no number.
    // parse_milliseconds suits every unit, because it just multiplies a decimal number by 1000.
    Amount thousandths_in(std::string_view column) const {
        const auto parsed = file::parse_milliseconds(cell(column));
        return std::holds_alternative<Amount>(parsed) ? std::get<Amount>(parsed) : -1;
    }

    void read_row() {
        if (cells_.size() != header_.size())
            return fail("has " + std::to_string(cells_.size()) + " cells, expected " + std::to_string(header_.size()));
        if (cell("experiment") != experiment_.id) return reject("experiment", experiment_.id);
        const Amount trial = thousandths_in("trial");
        if (trial < 0 || trial % kOne != 0) return reject("trial", "a whole number");
        if (cell("finished") != "yes" && cell("finished") != "no") return reject("finished", "yes or no");
        Outcome outcome{static_cast<TrialNumber>(trial / kOne)};
        if (has_column("method")) {
            if (cell("method") != kCurrentMethod) return reject("method", std::string(kCurrentMethod));
            outcome.has_other_leader = cell("other_leader") == "yes";
            if (!outcome.has_other_leader && cell("other_leader") != "no") return reject("other_leader", "yes or no");
        }
        if (cell("finished") == "yes") {
            const std::string column = value_column(experiment_.unit);
            const Amount max = column == "value_percent" ? kHundredPercent : sim::kLatest;
            outcome.value = thousandths_in(column);
            if (experiment_.unit == Unit::YesOrNo && outcome.value != 0 && outcome.value != max)
                return reject(column, "0 or 100");
            if (outcome.value < 0 || outcome.value > max) {
                return reject(column,
                              "a number from 0 to " + std::to_string(max / kOne) + " with up to three decimals");
            }
        }
        const std::size_t sample = sample_of_row();
        samples_[sample].outcomes.push_back(outcome);
        has_rows_ = true;
    }

    // Returns the index of the current row's sample. It is cached, because most rows repeat the settings of another.
    std::size_t sample_of_row() {
        std::vector<std::string> values;
        values.reserve(settings_.size());
        for (const auto& [setting, columns] : settings_)
            values.push_back(raft::join(columns, "-", [this](const std::string& column) { return cell(column); }));
        const auto [entry, is_new] = sample_by_cells_.try_emplace(std::move(values));
        if (is_new) entry->second = find_or_add_sample(entry->first);
        return entry->second;
    }

    // Returns the index of the sample that has these values for settings_. Adds the sample if there is none.
    std::size_t find_or_add_sample(const std::vector<std::string>& values) {
        Settings settings = experiment_.settings;
        for (std::size_t i = 0; i < values.size(); ++i) {
            const Setting setting = settings_[i].first;
            if (const auto value = parse_value(setting, values[i])) {
                settings.set(setting, *value);
            } else {
                fail(report_key(setting) + " is \"" + file::printable(values[i]) + "\", expected " +
                     expected_value(setting));
            }
        }
        const auto plan = make_plan(experiment_, settings);
        if (const auto* refusal = std::get_if<Refusal>(&plan)) fail(refusal->location + ' ' + refusal->message);
        const bool is_earlier =
            !has_column("method") && std::holds_alternative<Plan>(plan) && depends_on_method(std::get<Plan>(plan));
        const auto is_same = [&](const Sample& sample) {
            return sample.settings == settings && sample.is_of_earlier_method == is_earlier;
        };
        const auto index = static_cast<std::size_t>(std::ranges::find_if(samples_, is_same) - samples_.begin());
        if (index == kMaxSamples)
            fail("has further settings, expected at most " + std::to_string(kMaxSamples) + " combinations");
        if (index == samples_.size()) samples_.push_back({.settings = settings, .is_of_earlier_method = is_earlier});
        return index;
    }

    const Experiment& experiment_;
    std::vector<Sample>& samples_;
    file::FirstProblem& problem_;
    std::size_t line_number_ = 0;
    bool has_rows_ = false;
    std::vector<std::string> header_;
    std::vector<std::string> cells_;
    std::vector<std::pair<Setting, std::vector<std::string>>> settings_; // those of the header, with their columns
    std::map<std::vector<std::string>, std::size_t> sample_by_cells_;
};

// Sorts the outcomes by trial, and removes exact duplicates. Those from earlier files are sorted already.
void sort_outcomes(std::vector<Outcome>& outcomes) {
    const auto unsorted = std::ranges::is_sorted_until(outcomes, {}, &Outcome::trial);
    std::ranges::sort(unsorted, outcomes.end(), {}, &Outcome::trial);
    std::ranges::inplace_merge(outcomes, unsorted, {}, &Outcome::trial);
    outcomes.erase(std::unique(outcomes.begin(), outcomes.end()), outcomes.end());
}

} // namespace

std::vector<Setting> reported_settings(const Experiment& experiment, std::span<const Sample> samples) {
    std::vector<Setting> reported;
    for (const Setting setting : kSettings) {
        const auto differs = [&](const Sample& sample) {
            return sample.settings.get(setting) != experiment.settings.get(setting);
        };
        if (setting == Setting::Preset) continue;
        if (std::ranges::count(experiment.sliders, setting) > 0 || std::ranges::any_of(samples, differs))
            reported.push_back(setting);
    }
    return reported;
}

std::string report_key(Setting setting, std::string_view part) {
    std::string key = std::string(info(setting).name).append(part);
    std::ranges::replace(key, '-', '_');
    if (info(setting).kind == SettingInfo::Kind::Percent) key += "_percent";
    return info(setting).is_time() ? key + "_ms" : key;
}

// The last column is a word, so that a file that was cut off within a row cannot pass for a whole one.
std::string write_csv(const Experiment& experiment, std::span<const Sample> samples) {
    const std::vector<Setting> settings = reported_settings(experiment, samples);
    std::string text = "experiment,";
    for (const Setting setting : settings) {
        for (const std::string& column : columns_of(setting))
            text += column + ',';
    }
    const bool names_method = needs_method_column(experiment, samples);
    if (names_method) text += "method,other_leader,";
    text += "trial," + value_column(experiment.unit) + ",finished\n";
    for (const Sample& sample : samples) {
        std::string prefix = experiment.id + ',';
        for (const Setting setting : settings) {
            const auto [min, max] = sample.settings.get(setting);
            prefix += write_value(setting, {min, min}) + ',';
            if (columns_of(setting).size() > 1) prefix += write_value(setting, {max, max}) + ',';
        }
        for (const Outcome& outcome : sample.outcomes) {
            text += prefix;
            if (names_method) text.append(kCurrentMethod).append(outcome.has_other_leader ? ",yes," : ",no,");
            text += std::to_string(outcome.trial) + ',';
            text += outcome.value == kUnfinished ? ",no\n" : file::write_milliseconds(outcome.value) + ",yes\n";
        }
    }
    return text;
}

std::optional<file::Problem> read_csv(std::string_view text, const Experiment& experiment,
                                      std::vector<Sample>& samples) {
    std::vector<Sample> merged = samples;
    file::FirstProblem problem;
    CsvReader(experiment, merged, problem).read(text);
    if (std::ranges::any_of(merged, &Sample::is_of_earlier_method) && needs_method_column(experiment, merged))
        problem.add("method", "would mix trials of the earlier and the current method, expected only one method");
    for (Sample& sample : merged) {
        std::vector<Outcome>& outcomes = sample.outcomes;
        sort_outcomes(outcomes);
        if (const auto duplicate = std::ranges::adjacent_find(outcomes, {}, &Outcome::trial);
            duplicate != outcomes.end()) {
            problem.add("trial " + std::to_string(duplicate->trial),
                        "has two values for the same settings, expected parts of one job");
        }
    }
    if (!problem.found()) samples = std::move(merged);
    return problem.get();
}

} // namespace lab::inline abi
