// Divides the area of a stage between the ring, the table of logs, the card of a message, the caption of a violation
// and the notes of a lesson. All lengths are in pixels.
#pragma once

#include "render/scene/geometry.h"
#include "render/scene/view.h"

namespace render {

struct StageAreas {
    Rect whole = {}; // without View::log_panel
    Rect ring = {};  // with the clients and the leases
    Rect table = {}; // empty unless the table of logs is outside `ring`; the layout of the ring may then include one
    Rect violation = {}; // for the caption of a violation; it may cover the bottom of `table`
    Rect card = {};      // of a message; empty if there is none, or if it has no buttons and does not fit
    Rect notes = {};     // empty if there are none, or if they do not fit

    bool has_card() const { return card.height > 0; }
    // A small stage has no ring if the notes fill it, or the table and the card do.
    bool has_ring() const { return ring.width > 0 || !(has_card() || notes.width > 0); }
};

StageAreas stage_areas(const View& view, int nodes, Rect whole);

// The space in em between the table of logs and the edges of View::log_panel.
inline constexpr float kLogPanelMargin = 0.6F;

// Returns the height in pixels of a column with the table of logs above View::message_card, if the table's rows are
// `pitch` em apart.
float card_column_height(const View& view, int nodes, float width, float pitch);
// Returns whether a column of this size can hold both, if necessary with smaller text.
bool fits_card_column(const View& view, int nodes, Point size);
// Returns the width of the table of logs beside the ring, or 0 if a stage of this size is too narrow for that.
float table_width_beside_ring(Point size, float em);

} // namespace render
