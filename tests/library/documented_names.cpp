// The names in the table "The whole engine" of docs/library.md are declared by the headers that it gives.
#include "raft/check/durability.h"
#include "raft/check/verdict.h"
#include "raft/core/log.h"
#include "raft/explore/explorer.h"
#include "raft/history/history.h"
#include "raft/lab/statistics.h"
#include "raft/lab/trial.h"

namespace documented_names {

using check::Judge;
using check::threats_to;
using explore::Explorer;
using lab::make_plan;
using lab::play_trial;
using lab::Summary;
using raft::LogPosition;

auto verdict_of(const history::History& history) {
    return history.verdict(0);
}

} // namespace documented_names
