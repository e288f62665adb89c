// Guesses which inputs form one input group (one user action) when the file does not record it: in scenarios of format
// 1, lessons and imported traces. From format 2 on, scenarios record it with "same_action".
#pragma once

#include <vector>

#include "raft/sim/input.h"

namespace file::inline abi {

// Sets `same_action` of each input. Adjacent inputs of the same kind and time, such as two kills, become one group, and
// so do the inputs of a situation (sim::size_of_situation). `inputs` must be sorted by time.
void guess_input_groups(std::vector<sim::TimedInput>& inputs);

} // namespace file::inline abi
