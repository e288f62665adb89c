// An experiment: a scenario, the settings that vary, and what is measured. docs/lab.md describes the file.
#pragma once

#include <map>
#include <variant>

#include "raft/file/text/json_value.h"
#include "raft/lab/formulas.h"
#include "raft/lesson/texts.h"

namespace lab::inline abi {

// Settings with a name.
struct Setup {
    lesson::Texts title;
    Settings settings;
};

// A value that was measured elsewhere.
struct PublishedValue {
    Settings settings;
    Statistic statistic = Statistic::P50;
    Amount value = 0;
    lesson::Texts source;
};

// A question whose choices are settings to compare.
struct Prediction {
    lesson::Texts question;
    std::vector<Setup> choices;
    std::size_t right = 0; // an index into `choices`
    lesson::Texts why;     // may be empty
};
inline constexpr std::size_t kMaxChoices = 5;
inline constexpr std::size_t kMaxSweepValues = 20;

struct Experiment {
    std::string id; // lower-case letters, digits and hyphens
    lesson::Texts title;
    lesson::Texts quantity; // the name of what is measured
    // The other texts may be empty.
    lesson::Texts about;
    lesson::Texts result; // a sentence with statistics in braces: "{p50}"
    lesson::Texts conclusion;
    lesson::Texts caveat; // is shown with every result
    lesson::Texts yes;    // the names of the outcomes of Unit::YesOrNo
    lesson::Texts no;

    Unit unit = Unit::Milliseconds;
    Settings settings;
    std::vector<Setting> fixed; // these may not be changed, or the measure would mean something else
    std::size_t trials = 1000;
    std::vector<Setting> sliders; // never empty
    std::vector<Setting> more_sliders;
    std::optional<Setting> sweep;                       // the initial x axis of the plot
    std::map<Setting, std::vector<Value>> sweep_values; // these replace SettingInfo::values
    std::vector<Setup> setups;
    std::vector<PublishedValue> published;
    std::optional<Formula> formula;
    std::optional<Prediction> prediction;

    std::string text; // the whole file
    // The parsed file. What its inputs and conditions mean depends on the settings, so make_plan() reads them.
    file::JsonValue json;
};

// Returns whether the text is a JSON object with the key "experiment" or "measure".
bool is_experiment(std::string_view json_text);

// Returns the first problem if the file is invalid, or has settings that make_plan() refuses.
std::variant<Experiment, file::Problem> read_experiment(std::string_view json_text);

// The values that a sweep of this setting tries.
std::vector<Value> values_of_sweep(const Experiment& experiment, Setting setting);

// The published values that apply to these settings. They point into the experiment.
std::vector<const PublishedValue*> published_for(const Experiment& experiment, const Settings& settings);

// The value of the experiment's formula, if it has one that applies.
std::optional<Amount> theory_for(const Experiment& experiment, const Settings& settings);

} // namespace lab::inline abi
