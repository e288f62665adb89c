// Tests write their times as `600 * kMs`.
#pragma once

#include "raft/sim/time.h"

inline constexpr sim::Time kMs = sim::kMillisecond;
