// Reads what a teacher has downloaded: files, folders, zip archives, documents and the tables of forms.
#pragma once

#include "app/homework/gradebook.h"
#include "app/homework/legacy_table.h"

namespace app {

struct Download {
    std::vector<HandInRow> rows; // not marked yet, and without the accounts of their paths
    Submitters submitters;
    std::optional<Gradebook> gradebook;                      // only a file that the teacher has chosen can be one
    std::map<std::uint64_t, LegacyTable> legacy_tables = {}; // by their keys

    // Returns nullptr if all forms and gradebooks are decoded. Until then, rows may lack the accounts by which a
    // gradebook finds its students.
    const LegacyTable* find_undecoded_table() const;
};

// Reads one file at a time and keeps only its hand-ins. Whatever it cannot read gets a row that says so. It skips
// hidden files, and the teacher's own files and folders in `left_out`. For `encoding`, see read_csv().
Resumable<Download> read_download(std::vector<std::string> paths, std::vector<std::string> left_out = {},
                                  const LegacyEncoding* encoding = nullptr);

// Reads a table of an earlier download in this encoding.
Resumable<Download> read_again(LegacyTable table, const LegacyEncoding& encoding);

// `file_name` is what the table of marks shows as their file.
Resumable<Download> read_pasted_hand_ins(std::string text, std::string file_name);

// How many whole hand-ins show which assignment a download is for, even if some students have sent the wrong one.
inline constexpr std::size_t kPeekedHandIns = 9;

// Takes a look at what the paths hold. It reads until it has at least kPeekedHandIns, and keeps only the rows of
// hand-ins, whole or damaged. It gives up after a few hundred files, and does not read pipes.
Resumable<Download> peek(std::vector<std::string> paths);

} // namespace app
