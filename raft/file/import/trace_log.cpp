#include "raft/file/import/trace_log.h"

#include <algorithm>
#include <limits>
#include <variant>
#include <vector>

#include "raft/core/foreign_command.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/json_value.h"
#include "raft/sim/disk_check.h"

namespace file::inline abi {
namespace {

bool is_null_field(const Field& field) {
    return field.present() && std::holds_alternative<std::nullptr_t>(field.value()->value);
}

bool is_entirely_unknown(const raft::Log& log) {
    const auto rest = log.entries().without_first(log.uniform_prefix_length());
    constexpr std::size_t kMaxScanned = 200;
    return rest.size() <= kMaxScanned &&
           std::ranges::all_of(rest, [](const raft::Entry& entry) { return entry == raft::kUnknownEntry; });
}

// Before the first snapshot, the list starts with a dummy whose term is 0 or missing.
bool starts_with_real_entry(const Field& list) {
    const auto* object = std::get_if<JsonValue::Object>(&list.element(0).value()->value);
    if (object == nullptr) return false;
    const auto term = std::ranges::find(*object, "term", &JsonMember::key);
    const auto* number = term == object->end() ? nullptr : std::get_if<JsonNumber>(&term->value.value);
    return number != nullptr && number->text != "0" && !number->text.starts_with('-');
}

} // namespace

bool WorkBudget::spend(std::size_t entries, std::size_t unit_cost, const Field& field) {
    spent_ += std::min(entries, kLimit) * unit_cost;
    if (spent_ <= kLimit) return true;
    field.problem().add(field.path(), "refers to too many entries that no line lists, expected fewer");
    return false;
}

std::int64_t read_value(const Field& field) {
    return field.integer(std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max());
}

std::size_t list_size(const Field& list, std::string_view expected) {
    return is_null_field(list) ? 0 : list.list(expected).size();
}

raft::Command read_trace_command(const Field& field, raft::RequestNumber& command_hash) {
    // Programs keep an entry without a command in place of a snapshot's last entry, so null contradicts no command.
    if (!field.present() || is_null_field(field)) return raft::kUnknownEntry.command;
    const auto* text = std::get_if<std::string>(&field.value()->value);
    std::string op = text != nullptr ? *text : compact_json(*field.value());
    if (op.empty()) op = "–"; // reported, but empty
    if (const auto command = parse_command(op)) return *command;
    if (const auto members = parse_members(op); members && write_command(*members) == op) return *members;
    command_hash = raft::foreign_command_hash(op);
    return raft::make_foreign_command(op);
}

raft::Entry read_trace_entry(const Field& field) {
    if (is_null_field(field)) return raft::kUnknownEntry;
    raft::Entry entry;
    const bool only_term = field.present() && number_in(*field.value());
    if (only_term) {
        entry.term = field.unsigned_integer(1, sim::kMaxTerm);
        entry.command = raft::kUnknownEntry.command;
        return entry;
    }
    const Fields fields(field);
    entry.term = fields["term"].unsigned_integer(1, sim::kMaxTerm);
    entry.command = read_trace_command(fields["op"], entry.request);
    return entry;
}

void set_entry(raft::Index index, const raft::Entry& entry, raft::Log& log) {
    if (index <= log.last_index()) {
        const bool has_unknown_command = entry.command == raft::kUnknownEntry.command;
        if (log.at(index) == entry || (has_unknown_command && raft::may_be_same(log.at(index), entry))) return;
        log.remove_from(index);
    }
    log.append(entry);
}

// The unknown prefix of a long-lived log can be huge, so it must take no memory.
void fill_up_to(raft::Index last, raft::Log& log, const Field& field, WorkBudget& budget) {
    if (last <= log.last_index()) return;
    if (is_entirely_unknown(log)) {
        log = raft::Log(raft::kUnknownEntry, last);
        return;
    }
    if (!budget.charge_create(last - log.last_index(), field)) return;
    while (log.last_index() < last)
        log.append(raft::kUnknownEntry);
}

void read_trace_log(const Field& field, raft::Index first, raft::Index snapshot_index, raft::Log& log,
                    WorkBudget& budget) {
    raft::Index last = 0;
    if (number_in(*field.value())) {
        last = field.unsigned_integer(0, sim::kMaxTerm);
        fill_up_to(last, log, field, budget);
    } else {
        const std::size_t count = list_size(field, "a list of entries, or the index of the last one");
        if (first > 1) fill_up_to(first - 1, log, field, budget);
        for (std::size_t i = 0; i < count && !field.problem().found(); ++i) {
            const raft::Index index = first + i;
            if (index <= snapshot_index) continue;
            const raft::Entry entry = read_trace_entry(field.element(i));
            // An entry that is listed as unknown may have replaced the one that was known.
            if (entry == raft::kUnknownEntry && index <= log.last_index() && log.at(index) != entry)
                log.remove_from(index);
            set_entry(index, entry, log);
        }
        last = std::max({first + count, snapshot_index + 1, raft::Index{1}}) - 1;
    }
    if (!field.problem().found() && last < log.last_index()) log.remove_from(last + 1);
}

void apply_snapshot(raft::Index last, raft::Index committed, raft::Log& log, const Field& field, WorkBudget& budget) {
    if (last <= committed && last <= log.last_index()) return;
    const raft::Log old_log = log;
    if (committed < log.last_index()) log.remove_from(committed + 1);
    constexpr raft::Index kMaxGap = 100'000;
    if (last > log.last_index() + kMaxGap) log = raft::Log();
    fill_up_to(last, log, field, budget);
    for (raft::Index index = last + 1; index <= old_log.last_index(); ++index)
        log.append(old_log.at(index));
}

raft::Index infer_snapshot_index(const Field& list, const raft::Log& old_log, raft::Index old_snapshot_index,
                                 raft::Index commit, WorkBudget& budget) {
    const std::size_t count = list_size(list, "a list of entries");
    if (count == 0 || !starts_with_real_entry(list)) return 0;
    std::vector<raft::Entry> entries;
    for (std::size_t i = 0; i < count && !list.problem().found(); ++i)
        entries.push_back(read_trace_entry(list.element(i)));
    // The program may have dropped the command of its snapshot's last entry.
    if (entries[0].command == raft::make_foreign_command("–")) entries[0].command = raft::kUnknownEntry.command;
    const auto matches_at = [&](raft::Index first) {
        if (first + count - 1 < commit) return false;
        for (std::size_t i = first == 0 ? 1 : 0; i < count && first + i <= old_log.last_index(); ++i) {
            if (!budget.charge_visit(1, list)) return true;
            if (!raft::may_be_same(old_log.at(first + i), entries[i])) return false;
        }
        return true;
    };
    for (raft::Index first = std::max<raft::Index>(old_snapshot_index, old_log.uniform_prefix_length());
         first <= old_log.last_index(); ++first) {
        if (matches_at(first)) return first;
    }
    // The snapshot extends beyond the previous log.
    const bool is_only_snapshot = count == 1 && commit > old_log.last_index();
    return is_only_snapshot ? commit : old_snapshot_index;
}

raft::Index find_surviving_snapshot(const Field& list, bool has_dummy, const raft::Log& old_log,
                                    raft::Index snapshot_index, WorkBudget& budget) {
    const std::size_t count = list_size(list, "a list of entries, or the index of the last one");
    std::vector<raft::Entry> entries;
    for (std::size_t i = has_dummy ? 1 : 0; i < count && !list.problem().found(); ++i)
        entries.push_back(read_trace_entry(list.element(i)));
    // Terms alone, or one command that repeats, would also fit entries that the node has received since its restart.
    const auto is_repeated_after = [&](raft::Index index) {
        bool has_different_commands = false;
        for (std::size_t i = 0; i < entries.size() && index + i < old_log.last_index(); ++i) {
            if (!budget.charge_visit(1, list) || old_log.at(index + i + 1) != entries[i]) return false;
            has_different_commands |= entries[i].command != entries.front().command;
        }
        return has_different_commands;
    };
    const bool continues_snapshot = !entries.empty() && snapshot_index < old_log.last_index() &&
                                    raft::may_be_same(old_log.at(snapshot_index + 1), entries.front());
    if (continues_snapshot) return snapshot_index;
    for (raft::Index index = snapshot_index; index > 0 && index + entries.size() > snapshot_index; --index) {
        if (is_repeated_after(index - 1)) return index - 1;
    }
    return snapshot_index;
}

} // namespace file::inline abi
