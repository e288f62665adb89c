#include "raft/lab/statistics.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace lab::inline abi {
namespace {

constexpr double kTailProbability = 0.025; // on each side of a 95 % interval
constexpr double kNormalQuantile = 1.96;   // half the width of that interval, in standard deviations

// Returns how many leading probabilities add up to at most kTailProbability.
template <class Iterator>
std::size_t tail_length(Iterator probability) {
    std::size_t length = 0;
    double sum = *probability;
    while (sum <= kTailProbability) {
        ++probability;
        sum += *probability;
        ++length;
    }
    return length;
}

// Returns the lower end of a score interval for the mean of values that are at least 0.
//
// A sample that has missed some rare, low values has both too high a mean and too low a variance. So each lower mean is
// tested with the variance that the values would have if zeros made up the difference. That is Wilson's interval for
// values that are either 0 or `scale`, which have the same first two moments.
double lowest_plausible_mean(double mean, double variance, double trials) {
    if (mean <= 0) return 0;
    const double scale = mean + variance / mean;
    const double share = mean / scale;
    const double z_squared = kNormalQuantile * kNormalQuantile;
    const double radius = kNormalQuantile * std::sqrt(share * (1 - share) * trials + z_squared / 4);
    return scale * (share * trials + z_squared / 2 - radius) / (trials + z_squared);
}

// The interval does not shrink to a point when all trials agree. For yes or no it is exactly Wilson's.
Estimate estimate_of_share(double mean, double variance, double trials) {
    return {std::llround(mean), std::llround(lowest_plausible_mean(mean, variance, trials)),
            kHundredPercent - std::llround(lowest_plausible_mean(kHundredPercent - mean, variance, trials))};
}

} // namespace

// The terms are computed outwards from the largest, so that none overflows.
std::vector<double> binomial_distribution(std::size_t n, double p) {
    std::vector<double> terms(n + 1);
    const std::size_t mode = std::min(n, static_cast<std::size_t>(static_cast<double>(n + 1) * p));
    constexpr double kNegligible = 1e-30;
    terms[mode] = 1;
    for (std::size_t k = mode; k < n && terms[k] > kNegligible; ++k)
        terms[k + 1] = terms[k] * static_cast<double>(n - k) / static_cast<double>(k + 1) * p / (1 - p);
    for (std::size_t k = mode; k > 0 && terms[k] > kNegligible; --k)
        terms[k - 1] = terms[k] * static_cast<double>(k) / static_cast<double>(n - k + 1) * (1 - p) / p;
    const double sum = std::accumulate(terms.begin(), terms.end(), 0.0);
    for (double& term : terms)
        term /= sum;
    return terms;
}

Summary::Summary(const Sample& sample, Unit unit)
    : unit_(unit),
      sorted_(sample.outcomes),
      unfinished_(static_cast<std::size_t>(std::ranges::count(sorted_, kUnfinished, &Outcome::value))) {
    std::ranges::stable_sort(sorted_, {}, &Outcome::value);
}

// Among trials with the same value it takes the lowest number, so that a later tie does not change the result.
const Outcome& Summary::extreme() const {
    if (unit_ == Unit::Percent && unfinished_ == 0) return sorted_.front();
    return *std::ranges::lower_bound(sorted_, sorted_.back().value, {}, &Outcome::value);
}

std::optional<Estimate> Summary::estimate(Statistic statistic) const {
    if (statistic == Statistic::Mean) return mean();
    if (unit_ == Unit::YesOrNo || (unfinished_ > 0 && unit_ != Unit::Milliseconds)) return std::nullopt;
    return percentile(info(statistic).per_mille);
}

// The number of trials below the true percentile is binomial, whatever their distribution. So two of the sorted trials
// enclose the percentile with a known probability.
std::optional<Estimate> Summary::percentile(int per_mille) const {
    const std::size_t n = sorted_.size();
    const std::vector<double> below = binomial_distribution(n, per_mille / 1000.0);
    // The ranks of the interval's two ends, counted from 1 at each end of sorted_. 0: there are too few trials.
    const std::size_t from_bottom = tail_length(below.begin());
    const std::size_t from_top = tail_length(below.rbegin());
    if (from_bottom == 0 || from_top == 0) return std::nullopt;
    const std::uint64_t nearest_rank = (std::uint64_t{n} * static_cast<unsigned>(per_mille) - 1) / 1000; // from 0
    const Amount value = sorted_[nearest_rank].value;
    if (value == kUnfinished) return std::nullopt;
    return Estimate{value, sorted_[from_bottom - 1].value, sorted_[n - from_top].value};
}

std::optional<Estimate> Summary::mean() const {
    constexpr std::size_t kMinTrials = 30; // for the normal approximation
    if (unfinished_ > 0 || sorted_.size() < kMinTrials) return std::nullopt;
    const auto n = static_cast<double>(sorted_.size());
    double sum = 0;
    for (const Outcome& outcome : sorted_)
        sum += static_cast<double>(outcome.value);
    const double average = sum / n;
    double sum_of_squares = 0;
    for (const Outcome& outcome : sorted_) {
        const double deviation = static_cast<double>(outcome.value) - average;
        sum_of_squares += deviation * deviation;
    }
    if (unit_ == Unit::YesOrNo || unit_ == Unit::Percent) return estimate_of_share(average, sum_of_squares / n, n);
    // If few trials differ from the median, the variance is unreliable. The interval of a count is then widened to
    // allow for rare trials whose count differs by one.
    constexpr std::ptrdiff_t kMinDiffering = 10;
    const auto differing_trials = std::ssize(sorted_) - std::ranges::count(sorted_, median().value, &Outcome::value);
    double radius = kNormalQuantile * std::sqrt(sum_of_squares / (n - 1) / n);
    if (unit_ == Unit::Count && differing_trials < kMinDiffering)
        radius += kNormalQuantile * kNormalQuantile * kOne / n;
    return Estimate{std::llround(average), std::max<Amount>(0, std::llround(average - radius)),
                    std::llround(average + radius)};
}

} // namespace lab::inline abi
