// Logs and snapshots in an imported trace.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "raft/core/log.h"
#include "raft/file/text/field.h"

namespace file::inline abi {

// Limits the total work of reading a trace, because a short malicious file could describe huge logs.
class WorkBudget {
  public:
    // Charges for visiting entries, or for creating entries that the file does not list. Once the budget is exceeded,
    // records a problem and returns false.
    bool charge_visit(std::size_t entries, const Field& field) { return spend(entries, 1, field); }
    bool charge_create(std::size_t entries, const Field& field) { return spend(entries, 50, field); }

  private:
    static constexpr std::size_t kLimit = 100'000'000;
    bool spend(std::size_t entries, std::size_t unit_cost, const Field& field);
    std::size_t spent_ = 0;
};

// Reads an entry: a term, an object with "term" and "op", or null if it is unknown. The op is SET n, ADD n, GET or any
// other value.
raft::Entry read_trace_entry(const Field& field);
// Reads an op. For a command of another program, also stores the hash of its text in `command_hash`.
raft::Command read_trace_command(const Field& field, raft::RequestNumber& command_hash);

// Reads the value of a state machine.
std::int64_t read_value(const Field& field);

// Returns the size of a list. `null` counts as empty, because Go writes a nil slice that way.
std::size_t list_size(const Field& list, std::string_view expected);

// Replaces the log from `first` on with the field's contents: a list of entries, or the index of the last entry.
// Entries that are not listed are unknown. List elements up to `snapshot_index` are placeholders for a snapshot and are
// skipped.
void read_trace_log(const Field& field, raft::Index first, raft::Index snapshot_index, raft::Log& log,
                    WorkBudget& budget);

// Extends the log to `last` with unknown entries.
void fill_up_to(raft::Index last, raft::Log& log, const Field& field, WorkBudget& budget);

// Stores the entry at `index` unless the log already has it. Replacing a different entry removes all that follow it.
void set_entry(raft::Index index, const raft::Entry& entry, raft::Log& log);

// Updates the log for a snapshot, which replaces its prefix up to `last` (§7). Entries up to `committed` are the same
// in every snapshot and stay known. The rest of the covered entries become unknown: they may never have been committed,
// so the snapshot may contain others.
void apply_snapshot(raft::Index last, raft::Index committed, raft::Log& log, const Field& field, WorkBudget& budget);

// Many programs keep the last entry of their snapshot at the start of their log, and the trace may not give its index.
// Infers that index from the previous log and the commit index. Returns 0 if the list starts with a dummy entry, which
// means that there is no snapshot yet.
raft::Index infer_snapshot_index(const Field& list, const raft::Log& old_log, raft::Index old_snapshot_index,
                                 raft::Index commit, WorkBudget& budget);

// Returns the index of the snapshot with which a node has restarted, given the first log that it lists afterwards. That
// is `snapshot_index`, unless the list repeats the commands that `old_log` has after an earlier index. With
// `has_dummy`, the list's first element stands for the snapshot.
raft::Index find_surviving_snapshot(const Field& list, bool has_dummy, const raft::Log& old_log,
                                    raft::Index snapshot_index, WorkBudget& budget);

} // namespace file::inline abi
