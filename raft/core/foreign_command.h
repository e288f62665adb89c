// Commands of other systems, as they appear in imported traces and in exam questions. Our state machine cannot execute
// them, so the first bytes of their text are stored in Command::number.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "raft/core/types.h"

namespace raft::inline abi {

// The number of UTF-8 bytes that are stored. A longer text keeps one byte less, followed by a truncation marker.
inline constexpr std::size_t kMaxForeignCommandBytes = 8;

Command make_foreign_command(std::string_view text);
// Returns the command of a longer text, of which only the beginning is known.
Command make_truncated_command(std::string_view beginning);

// Returns a text such as "x=1" or "put key…", or "?" if the command is unknown or omitted.
std::string foreign_command_text(const Command& command);

// The command of an entry that a question gives only by its term. Pictures and texts leave it out.
inline constexpr Command kOmittedCommand{Op::Other, 1};

// An entry that the trace did not report, but that must exist because later entries do or because it is committed.
inline constexpr Entry kUnknownEntry{.term = 0, .command = {Op::Other, 0}};

// Returns whether the entries may be equal. Unknown commands and terms match anything.
constexpr bool may_be_same(const Entry& a, const Entry& b) {
    if (a == b) return true;
    if (a == Entry{} || b == Entry{}) return false; // one of them does not exist
    const auto is_unknown = [](const Entry& entry) { return entry.command == kUnknownEntry.command; };
    const bool terms_match = a.term == b.term || (a.term == 0 && is_unknown(a)) || (b.term == 0 && is_unknown(b));
    return terms_match && (is_unknown(a) || is_unknown(b));
}

// Returns a hash that distinguishes texts with the same stored prefix, or 0 if the text is stored in full.
RequestNumber foreign_command_hash(std::string_view text);

} // namespace raft::inline abi
