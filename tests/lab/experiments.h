// Reads experiments and plays their trials, for tests.
#pragma once

#include <fstream>
#include <sstream>

#include "raft/file/text/typed_text.h"
#include "raft/lab/trial.h"
#include "tests/source_folder.h"

namespace lab_tests {

inline constexpr std::array kShipped{"failover", "split-votes",  "timeouts", "writes",
                                     "reads",    "cluster-size", "bad-link"};

template <class Result, class Problem>
Result or_throw(std::variant<Result, Problem> result) {
    if (const auto* problem = std::get_if<Problem>(&result))
        throw std::runtime_error(problem->location + ": " + problem->message);
    return std::get<Result>(std::move(result));
}

inline lab::Experiment shipped(const std::string& id) {
    std::ostringstream text;
    text << std::ifstream(tests::source_folder() / "assets" / "experiments" / (id + ".json")).rdbuf();
    return or_throw(lab::read_experiment(text.str()));
}

// Returns the text of an experiment with these further members.
inline std::string file_with(const std::string& members) {
    return R"({ "raftarium": 1, "experiment": "own", "title": "Title", "quantity": "Quantity", )" + members + "}";
}

// `changes` is a text such as "nodes=3 election=150-155".
inline lab::Settings changed(lab::Settings settings, std::string_view changes) {
    for (const std::string_view change : file::split_at(changes, ' ')) {
        if (change.empty()) continue;
        const std::vector<std::string_view> sides = file::split_at(change, '=');
        const lab::Setting setting = lab::find_setting(sides.front()).value();
        settings.set(setting, lab::parse_value(setting, sides.back()).value());
    }
    return settings;
}

inline lab::Plan plan_of(const lab::Experiment& experiment, std::string_view changes = "") {
    return or_throw(lab::make_plan(experiment, changed(experiment.settings, changes)));
}

inline lab::Sample sample_of(const lab::Plan& plan, std::size_t trials, lab::TrialNumber first = 1) {
    lab::Sample sample{plan.settings};
    for (std::size_t i = 0; i < trials; ++i)
        sample.outcomes.push_back(lab::play_trial(plan, first + i));
    return sample;
}

} // namespace lab_tests
