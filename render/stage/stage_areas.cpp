#include "render/stage/stage_areas.h"

#include <algorithm>
#include <cmath>

#include "render/stage/cluster_logs.h"
#include "render/stage/message_card.h"
#include "render/stage/notes_picture.h"
#include "render/stage/violation_picture.h"

namespace render {
namespace {

constexpr float kCardMargin = 0.3F; // in em, around the card of a message

StageAreas areas_without_card(const View& view, Rect whole) {
    const float table_width = table_width_beside_ring({whole.width, whole.height}, view.font_size);
    StageAreas areas{.ring = whole, .table = {}, .violation = {}};
    if (view.log_panel.width > 0) {
        areas.table = view.log_panel;
        areas.violation = view.violation_panel;
    } else if (view.visible.log_table && view.visible.log_space && table_width > 0) {
        areas.ring.width -= table_width;
        areas.table = {areas.ring.right(), whole.y, whole.width - areas.ring.width, whole.height};
        areas.violation = violation_strip(view, areas.table);
    }
    // A caption below the table does not move the nodes. Only if it has no place there does it take space from the
    // ring.
    if (areas.violation.height <= 0) {
        areas.violation = violation_strip(view, whole);
        areas.ring.height -= areas.violation.height;
    }
    return areas;
}

// Divides a column between the table and the card. If it is too short, both shrink alike.
void split_column(const View& view, int nodes, Rect column, StageAreas& areas) {
    const float scale = std::min(1.0F, column.height / card_column_height(view, nodes, column.width, kTightRowPitch));
    const float margin = kCardMargin * view.font_size;
    const float height = scale * message_card_height(view, column.width);
    areas.card = {column.x + margin, column.bottom() - margin - height, column.width - 2 * margin, height};
    areas.table = {column.x, column.y, column.width, areas.card.y - column.y};
}

// The card goes below the table: beside the ring, or else below it. Only if both fail does it take the ring's place.
// A card without buttons never does so; the result is then empty.
StageAreas areas_with_card(const View& view, int nodes, Rect whole) {
    constexpr float kMinRingHeight = 13;         // em
    constexpr float kMinPresentedRingHeight = 8; // em
    StageAreas areas{.ring = whole, .table = {}, .violation = view.violation_panel};
    Rect column = view.log_panel;
    if (column.width > 0 && !fits_card_column(view, nodes, {column.width, column.height})) return {};
    if (column.width <= 0) {
        const float width = table_width_beside_ring({whole.width, whole.height}, view.font_size);
        const float wanted = card_column_height(view, nodes, whole.width, kTightRowPitch);
        const float min_ring = (view.presenting ? kMinPresentedRingHeight : kMinRingHeight) * view.font_size;
        const float height = std::min(wanted, whole.height - min_ring);
        // Only the large text of a presentation may shrink for the ring's sake.
        const bool fits_below =
            view.presenting ? fits_card_column(view, nodes, {whole.width, height}) : height >= wanted;
        if (width > 0 && fits_card_column(view, nodes, {width, whole.height})) {
            areas.ring.width -= width;
            column = {areas.ring.right(), whole.y, width, whole.height};
        } else if (fits_below) {
            areas.ring.height -= height;
            column = {whole.x, areas.ring.bottom(), whole.width, height};
        }
    }
    if (column.width > 0) {
        split_column(view, nodes, column, areas);
        if (areas.violation.height <= 0) {
            areas.violation = violation_strip(view, areas.ring);
            areas.ring.height -= areas.violation.height;
        }
        return areas;
    }

    areas = {};
    if (view.card_button_height <= 0) return areas;
    if (fits_card_column(view, nodes, {whole.width, whole.height}) || whole.width < whole.height) {
        split_column(view, nodes, whole, areas);
    } else { // as on a phone that is held sideways
        areas.table = {whole.x, whole.y, whole.width / 2, whole.height};
        areas.card =
            grown({areas.table.right(), whole.y, whole.width / 2, whole.height}, -kCardMargin * view.font_size);
    }
    return areas;
}

StageAreas areas_without_notes(const View& view, int nodes, Rect whole) {
    StageAreas areas;
    if (view.message_card != nullptr) areas = areas_with_card(view, nodes, whole);
    return areas.has_card() ? areas : areas_without_card(view, whole);
}

// The notes get a column if the ring and the table still fit side by side.
StageAreas areas_with_notes(const View& view, int nodes, Rect whole) {
    const float width = std::round(kNotesWidth * view.font_size);
    const Rect rest{whole.x, whole.y, whole.width - width, whole.height};
    if (table_width_beside_ring({rest.width, rest.height}, view.font_size) > 0) {
        StageAreas areas = areas_without_notes(view, nodes, rest);
        areas.notes = {rest.right(), whole.y, width, whole.height};
        return areas;
    }
    if (view.is_about_notes) return {.table = view.log_panel, .notes = whole};
    return areas_without_notes(view, nodes, whole);
}

} // namespace

StageAreas stage_areas(const View& view, int nodes, Rect whole) {
    StageAreas areas =
        view.notes.empty() ? areas_without_notes(view, nodes, whole) : areas_with_notes(view, nodes, whole);
    areas.whole = whole;
    return areas;
}

float card_column_height(const View& view, int nodes, float width, float pitch) {
    const float em = view.font_size;
    const float table =
        pitch > kTightRowPitch ? cluster_logs_height(nodes, pitch, em) : log_table_height(nodes, pitch, em);
    return table + (2 * kLogPanelMargin + kCardMargin) * em + message_card_height(view, width);
}

bool fits_card_column(const View& view, int nodes, Point size) {
    constexpr float kMinScale = 0.78F;
    return size.y >= kMinScale * card_column_height(view, nodes, size.x, kTightRowPitch);
}

float table_width_beside_ring(Point size, float em) {
    constexpr float kMinWidth = 42; // em; in a narrower stage, the layout of the ring finds a place for the table
    constexpr float kMinAspectRatio = 1.3F;
    constexpr float kTableShare = 0.42F; // of the width
    return size.x >= std::max(kMinWidth * em, kMinAspectRatio * size.y) ? std::round(kTableShare * size.x) : 0;
}

} // namespace render
