// Chooses how the logs on the stage are drawn, and which entries of each are visible. All logs have the same form, so
// that they can be compared.
//
// In the full form an entry is a box with its command. If a log does not fit like this, its oldest entries shrink to
// their terms, and if that is not enough, it shows only its newest entries. In the compact
// form, that of the paper's Figure 7, entries are narrow cells with their terms, so that long logs fit. The compact
// form is used if the full form would hide an important entry:
// * a highlighted or selected entry;
// * an entry that conflicts with the one at the same index in another log (a log that is just shorter does not
// conflict: that is normal while entries are in flight);
// * any entry, while a whole log is highlighted. This does not depend on which log it is, so that the form stays the
// same while a lesson compares several logs.
// Hovering has no influence, because the mouse can only be over visible entries.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "render/stage/canvas.h"

namespace render {

// The visible entries of a log.
struct LogWindow {
    raft::Index log_start = 1; // first index of the log; the last index of its snapshot, if it has one
    raft::Index first = 1;
    std::size_t visible_count = 0;
    // Entries after the visible ones; nonzero only if older ones are highlighted or selected.
    std::size_t later_count = 0;
    float leading_width = 0;   // pixels before the entries, for the number of earlier ones
    float trailing_width = 0;  // pixels after the entries, for the number of later ones
    std::vector<float> widths; // of the entries in the full form; each depends on its command

    std::size_t earlier_count() const { return first == log_start ? 0 : first - 1; }
};

struct LogLayout {
    bool compact = false;
    float entry_width = 0; // width of an entry in pixels, in the compact form
    float gap = 0;         // between entries
    std::vector<LogWindow> windows;
    raft::Index commands_from = 1; // in the full form, entries before this index shrink if they may

    bool shows_command(const StageCanvas& canvas, const EntryTarget& entry) const;

    // `width_of` returns the width of a visible entry, `left_of` its distance from the left edge of the first one, and
    // `width` the width of the whole window.
    float width_of(const LogWindow& window, raft::Index index) const;
    float left_of(const LogWindow& window, raft::Index index) const;
    float width(const LogWindow& window) const;
};

LogLayout layout_logs(const StageCanvas& canvas);

struct EntryRange {
    raft::Index first = 0;
    raft::Index last = 0;
};

// Returns the range from the first to the last of the node's entries that are highlighted or selected.
std::optional<EntryRange> focused_entries(const StageCanvas& canvas, raft::NodeId node);

// "…+8" and "+3…": the number of entries that are not visible.
std::string earlier_entries_text(const StageCanvas& canvas, std::size_t count);
std::string later_entries_text(const StageCanvas& canvas, std::size_t count);

} // namespace render
