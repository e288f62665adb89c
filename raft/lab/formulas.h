// What theory predicts for an experiment. The formulas do not use the engine, so they check it.
#pragma once

#include "raft/lab/statistics.h"

namespace lab::inline abi {

enum class Formula : std::uint8_t {
    SplitVote, // the probability that the first election fails (Ongaro's thesis, 9.2)
    Majority,  // the probability that a majority is up: the binomial distribution
    Write,     // the round trips and disk writes of a write, at the mean latency
    Read,      // the same for a read
};
// In the order of Formula. Files and translations use these names.
inline constexpr std::array<std::string_view, 4> kFormulaNames{"split-vote", "majority", "write", "read"};

Unit unit_of(Formula formula);

// Returns nullopt if the settings break an assumption of the formula. They must be ones that make_plan() accepts.
std::optional<Amount> evaluate(Formula formula, const Settings& settings);

} // namespace lab::inline abi
