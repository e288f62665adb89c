// Settings, experiments and CSV files are read as they were meant, or refused with the place of the mistake.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "raft/lab/trials_csv.h"
#include "tests/lab/experiments.h"

namespace lab_tests {
namespace {

using lab::Setting;

TEST(Settings, are_read_as_people_type_them) {
    for (const char* text : {"1000-2000", "1000 – 2000 ms", "1-2 s", "1000ms-2S", "１０００～２０００", "1000..2000"})
        EXPECT_EQ(lab::parse_value(Setting::Election, text), (lab::Value{sim::kSecond, 2 * sim::kSecond})) << text;
    for (const char* text : {"", "-5", "0", "300-150", "1-2-3", "150-", "61 s", "1e30", "nan", "5 %"})
        EXPECT_FALSE(lab::parse_value(Setting::Election, text)) << text;
    EXPECT_FALSE(lab::parse_value(Setting::Nodes, "3.5"));
}

TEST(Settings, survive_being_written_and_being_made_a_cluster) {
    for (const Setting setting : lab::kSettings) {
        const std::vector<lab::Value> values = lab::parse_values(setting, lab::info(setting).values);
        ASSERT_GT(values.size(), 1U) << lab::info(setting).name;
        for (const lab::Value value : values) {
            EXPECT_EQ(lab::parse_value(setting, lab::write_value(setting, value)), value);
            if (setting >= Setting::Start || setting == Setting::Loss) continue;
            sim::Config config;
            lab::Settings().with(setting, value).apply_to(config);
            EXPECT_EQ(lab::Settings(config).get(setting), value) << lab::info(setting).name;
        }
    }
}

constexpr const char* kMeasure = R"("measure": { "time_until": { "leader": "exists" } })";

TEST(Experiment, takes_its_world_then_its_preset_then_its_settings) {
    const lab::Experiment experiment = or_throw(lab::read_experiment(file_with(
        R"("world": { "nodes": 3, "mistakes": ["vote_not_persisted"] }, "settings": { "Election": [500, 600], "pre_vote": false, "preset": "etcd" }, )" +
        std::string(kMeasure))));
    EXPECT_EQ(experiment.settings, changed(lab::Settings(), "nodes=3 preset=etcd election=500-600 pre-vote=off"));
    EXPECT_FALSE(plan_of(experiment).config.options.mistakes.empty());
}

TEST(Experiment, names_the_place_of_a_mistake) {
    const std::map<std::string, std::string> places{
        {R"("settings": { "node": 3 })", "settings.node"},
        {R"("settings": { "nodes": 10 })", "settings.nodes"},
        {R"("settings": { "down": 5 })", "settings.down"},
        {R"("settings": { "heartbeat": 1, "latency": 1000 })", "settings.latency"},
        {R"("settings": [])", "settings"},
        {R"("world": { "seed": 3 })", "world.seed"},
        {R"("inputs": [{ "after": 0, "do": "kill", "node": "F" }])", "inputs[0].node"},
        {R"("result": "Half take {median}.")", "result"},
        {R"("sliders": ["speed"])", "sliders[0]"},
        {R"("sweep_values": { "loss": [0, 101] })", "sweep_values.loss[1]"},
        {R"("formula": "majority")", "formula"},
        {R"("setups": [{ "title": "T", "published": [{ "p50": 3 }] }])", "setups[0].source"},
        {R"("predict": { "question": "Q", "choices": [{ "text": "A" }, { "text": "B" }], "right": 3 })",
         "predict.right"},
    };
    for (const auto& [members, place] : places) {
        const auto result = lab::read_experiment(file_with(members + ", " + kMeasure));
        ASSERT_TRUE(std::holds_alternative<file::Problem>(result)) << members;
        EXPECT_EQ(std::get<file::Problem>(result).location, place);
    }
    for (const char* measure :
         {R"("trials": 5)", R"("measure": {})", R"("measure": { "count": { "leader": "none" } })"})
        EXPECT_THAT(std::get<file::Problem>(lab::read_experiment(file_with(measure))).location,
                    testing::StartsWith("measure"));
}

TEST(Experiment, refuses_a_cluster_that_lacks_a_node_of_its_inputs) {
    const lab::Experiment experiment = or_throw(lab::read_experiment(
        file_with(R"("inputs": [{ "after": 0, "do": "kill", "node": "E" }], )" + std::string(kMeasure))));
    EXPECT_EQ(std::get<lab::Refusal>(lab::make_plan(experiment, changed(experiment.settings, "nodes=3"))).location,
              "inputs[0].node");
}

class Csv : public testing::Test {
  protected:
    // Some of the trials are unfinished.
    std::vector<lab::Sample> part(std::size_t trials, lab::TrialNumber first) const {
        return {sample_of(plan_of(experiment_, "limit=150"), trials, first),
                sample_of(plan_of(experiment_, "preset=etcd latency=0.2-2"), trials, first)};
    }
    std::string text_of(std::size_t trials, lab::TrialNumber first) const {
        return lab::write_csv(experiment_, part(trials, first));
    }
    std::optional<file::Problem> read(const std::string& text) { return lab::read_csv(text, experiment_, samples_); }
    const std::vector<lab::Sample>& samples() const { return samples_; }

  private:
    lab::Experiment experiment_ = shipped("failover");
    std::vector<lab::Sample> samples_;
};

TEST_F(Csv, parts_in_any_order_are_the_whole_and_a_trial_counts_once) {
    EXPECT_EQ(read(text_of(10, 21) + "\n" + text_of(10, 1)), std::nullopt);
    EXPECT_EQ(read(text_of(20, 6)), std::nullopt);
    EXPECT_EQ(samples(), part(30, 1));
}

TEST_F(Csv, is_read_with_semicolons_decimal_commas_quotes_and_capitals) {
    const std::map<char, std::string> replacements{{',', "\";\""}, {'.', ","}, {'\n', "\"\r\n;;\r\n\""}, {'e', "E"}};
    std::string text = "\"";
    for (const char c : text_of(10, 1))
        text += replacements.contains(c) ? replacements.at(c) : std::string(1, c);
    EXPECT_EQ(read(text), std::nullopt);
    EXPECT_EQ(samples(), part(10, 1));
}

TEST_F(Csv, that_is_cut_off_or_contradicts_another_part_is_refused_and_adds_nothing) {
    const std::string text = text_of(2, 1);
    for (std::size_t cut = 2; cut < 20; ++cut)
        EXPECT_EQ(read(text.substr(0, text.size() - cut)).value().location, "line 5");
    const std::string header = "experiment,trial,value_ms,finished\n";
    EXPECT_EQ(read(header + "failover,1,5,yes\nfailover,1,6,yes").value().location, "trial 1");
    EXPECT_THAT(read(header + "writes,1,5,yes").value().message, testing::HasSubstr("expected failover"));
    EXPECT_TRUE(read(header));
    EXPECT_TRUE(samples().empty());
}

} // namespace
} // namespace lab_tests
