#include "raft/file/told_log.h"

#include <algorithm>
#include <limits>

#include "raft/core/letters.h"
#include "raft/file/command_text.h"
#include "raft/file/json_line.h"
#include "raft/sim/disk_check.h"

namespace file {

bool ToldCost::spend(std::size_t entries, std::size_t price, const Field& field) {
    spent_ += std::min(entries, kMost) * price;
    if (spent_ <= kMost) return true;
    field.problem().add(field.path(), "speaks of too many entries that no line lists, expected fewer");
    return false;
}

std::int64_t read_value(const Field& field) {
    return field.integer(std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max());
}

std::size_t count_of(const Field& list, std::string_view expected) {
    const bool none = list.present() && std::holds_alternative<std::nullptr_t>(list.value()->value);
    return none ? 0 : list.list(expected).size();
}

raft::Command read_told_command(const Field& field, raft::RequestNumber& rest) {
    if (!field.present()) return raft::kUntoldEntry.command;
    const auto* text = std::get_if<std::string>(&field.value()->value);
    std::string whole = text != nullptr ? *text : json_line(*field.value());
    if (whole.empty() || whole == "null") whole = "–"; // told, but with nothing in it
    if (const auto ours = parse_command(whole)) return *ours;
    if (const auto members = parse_members(whole); members && write_command(*members) == whole) return *members;
    rest = raft::rest_of_letters(whole);
    return raft::command_of_letters(whole);
}

raft::Entry read_told_entry(const Field& field) {
    raft::Entry entry;
    const bool only_term = field.present() && number_in(*field.value());
    if (only_term) {
        entry.term = field.natural(1, sim::kLargestTerm);
        entry.command = raft::kUntoldEntry.command;
        return entry;
    }
    const Fields fields(field);
    entry.term = fields["term"].natural(1, sim::kLargestTerm);
    entry.command = read_told_command(fields["op"], entry.request);
    return entry;
}

void put_at(raft::Index index, const raft::Entry& entry, raft::Log& log) {
    if (index <= log.last_index()) {
        const bool says_no_more = entry.command == raft::kUntoldEntry.command;
        if (log.at(index) == entry || (says_no_more && raft::may_be_same(log.at(index), entry))) return;
        log.remove_from(index);
    }
    log.append(entry);
}

namespace {

bool tells_nothing(const raft::Log& log) {
    const auto rest = log.entries().without_first(log.equal_at_start());
    constexpr std::size_t kFew = 200;
    return rest.size() <= kFew &&
           std::ranges::all_of(rest, [](const raft::Entry& one) { return one == raft::kUntoldEntry; });
}

} // namespace

// A log may have been compacted for years: what was never told takes no memory at its beginning.
void fill_up_to(raft::Index last, raft::Log& log, const Field& field, ToldCost& cost) {
    if (last <= log.last_index()) return;
    if (tells_nothing(log)) {
        log = raft::Log(raft::kUntoldEntry, last);
        return;
    }
    if (!cost.make(last - log.last_index(), field)) return;
    while (log.last_index() < last)
        log.append(raft::kUntoldEntry);
}

void read_told_log(const Field& field, raft::Index first, raft::Index covered, raft::Log& log, ToldCost& cost) {
    raft::Index last = 0;
    if (number_in(*field.value())) {
        last = field.natural(0, sim::kLargestTerm);
        fill_up_to(last, log, field, cost);
    } else {
        const std::size_t count = count_of(field, "a list of entries, or the index of the last one");
        if (first > 1) fill_up_to(first - 1, log, field, cost);
        for (std::size_t i = 0; i < count && !field.problem().found(); ++i) {
            if (first + i > covered) put_at(first + i, read_told_entry(field.element(i)), log);
        }
        last = std::max({first + count, covered + 1, raft::Index{1}}) - 1;
    }
    if (!field.problem().found() && last < log.last_index()) log.remove_from(last + 1);
}

} // namespace file
