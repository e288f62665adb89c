// The outcomes of trials, and what can be estimated from them.
#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/lab/settings.h"

namespace lab::inline abi {

enum class Unit : std::uint8_t { Milliseconds, Percent, YesOrNo, Count };

// Stable: reports use it.
constexpr std::string_view name_of(Unit unit) {
    if (unit == Unit::Milliseconds) return "ms";
    return unit == Unit::Count ? "count" : "percent";
}

// A measured value, in thousandths of its unit. "Yes" is 100 percent, so that the mean is its frequency.
using Amount = std::int64_t;
inline constexpr Amount kOne = 1000;
inline constexpr Amount kHundredPercent = 100 * kOne;
inline constexpr Amount kUnfinished = std::numeric_limits<Amount>::max();

// The number of a trial is the seed of its run.
using TrialNumber = std::uint64_t;
inline constexpr TrialNumber kMaxTrialNumber = 1'000'000'000'000;
inline constexpr std::size_t kMaxTrials = 1'000'000; // of one job

struct Outcome {
    TrialNumber trial = 0;
    Amount value = kUnfinished;
    bool has_other_leader = false; // a node of Plan::unlike_first_leader led when the measurement began

    friend bool operator==(const Outcome&, const Outcome&) = default;
};

// The trials that were played with the same settings.
struct Sample {
    Settings settings;
    std::vector<Outcome> outcomes = {}; // sorted by trial
    // The outcomes are from a CSV file, and were measured without a warm-up. Playing their trials gives other outcomes.
    bool is_of_earlier_method = false;

    friend bool operator==(const Sample&, const Sample&) = default;
};

enum class Statistic : std::uint8_t { P10, P50, P90, P99, P999, Mean };
struct StatisticInfo {
    Statistic statistic;
    std::string_view name; // stable: files and reports use it
    int per_mille;         // of a percentile; 0 for the mean
};
inline constexpr std::array<StatisticInfo, 6> kStatistics{{
    {Statistic::P10, "p10", 100},
    {Statistic::P50, "p50", 500},
    {Statistic::P90, "p90", 900},
    {Statistic::P99, "p99", 990},
    {Statistic::P999, "p999", 999},
    {Statistic::Mean, "mean", 0},
}};
constexpr const StatisticInfo& info(Statistic statistic) {
    return kStatistics[static_cast<std::size_t>(statistic)];
}

// The statistic that stands for a whole sample.
constexpr Statistic main_statistic(Unit unit) {
    return unit == Unit::Milliseconds ? Statistic::P50 : Statistic::Mean;
}

// A value and its 95 % confidence interval.
struct Estimate {
    Amount value = 0;
    Amount low = 0;
    Amount high = 0; // kUnfinished: unfinished trials leave the interval open
};

class Summary {
  public:
    Summary(const Sample& sample, Unit unit);

    // Sorted by value, so the unfinished ones are last.
    const std::vector<Outcome>& sorted() const { return sorted_; }
    std::size_t unfinished() const { return unfinished_; }

    // Returns nullopt if the trials cannot support the statistic. A percentile needs trials at both ends of its
    // interval: 6 for the median, 36 for p10 and p90, 368 for p99. A mean needs 30. An unfinished trial counts as
    // slower than all others, and if there is one, no mean is given. It also rules out percentiles, unless the unit is
    // a time. Unit::YesOrNo never has percentiles.
    std::optional<Estimate> estimate(Statistic statistic) const;

    // These two require at least one trial. extreme() returns the worst: an unfinished trial if there is one, and
    // otherwise the one with the lowest percentage or the highest value of another unit.
    const Outcome& extreme() const;
    const Outcome& median() const { return sorted_[(sorted_.size() - 1) / 2]; }

  private:
    std::optional<Estimate> percentile(int per_mille) const;
    std::optional<Estimate> mean() const;

    Unit unit_;
    std::vector<Outcome> sorted_;
    std::size_t unfinished_;
};

// The probabilities of 0 to `n` successes in `n` attempts that each succeed with probability `p`, from 0 to 1.
std::vector<double> binomial_distribution(std::size_t n, double p);

} // namespace lab::inline abi
