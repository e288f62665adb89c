// Finds out where a text or a table has hand-ins, before they are read.
#pragma once

#include "app/homework/accounts.h"
#include "app/homework/reading_budget.h"

namespace app {

// Returns whether the file is a large picture or the like, which is not worth searching.
bool is_large_binary(std::string_view bytes);

Resumable<ReadingCost> cost_of_hand_ins(std::string_view text);

// Joins the cells with dots. A dot ends a hand-in, so no hand-in runs on into the next cell.
Resumable<std::string> record_text(const Sheet::Record& record);

Resumable<bool> has_hand_in(const Sheet::Record& record);

// Returns whether splitting the text into this sheet has broken a hand-in that is wrapped over several lines.
Resumable<bool> breaks_hand_ins(const Sheet& sheet, std::string_view text);

struct FormLayout {
    std::vector<ColumnKind> columns; // empty if no header was recognized
    std::size_t first_response = 0;  // an index into the records
    bool has_garbled_header = false;

    // Returns whether the author's name may have been lost, because a header or the cell with that name is garbled.
    // Even a valid file can be garbled, if the program that saved it had misread the table.
    bool may_hide_author(const Sheet::Record& record) const;
};

// The sheet must have a record.
Resumable<FormLayout> form_layout_of(const Sheet& sheet);

} // namespace app
