#include "render/stage/notes_picture.h"

#include <algorithm>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"

namespace render {
namespace {

// In em.
constexpr float kNotesMargin = 0.6F;
constexpr float kNotePadding = 0.4F;
constexpr float kNoteGap = 0.45F;
constexpr float kNoteArrowLength = 1.15F; // the gap between rows if there are arrows
constexpr float kMaxNotesWidth = 36;

struct NoteBox {
    std::size_t row = 0;
    Rect rect = {};
    Paragraph title = {};
    Paragraph reason = {};
};

struct NotesLayout {
    std::vector<NoteBox> boxes; // one for each note; the first row is at y = 0
    float height = 0;
    float em = 0;
};

bool has_arrows(const std::vector<LessonNote>& notes) {
    return std::ranges::any_of(notes, [](const LessonNote& note) { return !note.follows_from.empty(); });
}

// Without arrows, each note has its own row. With them, a note is in the row below the lowest one that it follows from.
std::vector<NoteBox> boxes_in_rows(const std::vector<LessonNote>& notes) {
    std::vector<NoteBox> boxes;
    for (const LessonNote& note : notes) {
        std::size_t row = has_arrows(notes) ? 0 : boxes.size();
        for (const std::size_t source : note.follows_from)
            row = std::max(row, boxes[source].row + 1);
        boxes.push_back({.row = row});
    }
    return boxes;
}

NotesLayout layout_notes(const View& view, Rect area, float em) {
    NotesLayout layout{.boxes = boxes_in_rows(view.notes), .em = em};
    const float width = std::min(area.width, kMaxNotesWidth * view.font_size);
    const float reason_size = (view.presenting ? kNormalText : kSmallText) * em;
    const std::size_t last_row = std::ranges::max(layout.boxes, {}, &NoteBox::row).row;
    for (std::size_t row = 0; row <= last_row; ++row) {
        if (row > 0) layout.height += (has_arrows(view.notes) ? kNoteArrowLength : kNoteGap) * em;
        const auto count = static_cast<float>(std::ranges::count(layout.boxes, row, &NoteBox::row));
        Rect next{area.center().x - width / 2, layout.height, (width - (count - 1) * kNoteGap * em) / count, 0};
        const float text_width = next.width - 3 * kNotePadding * em;
        for (std::size_t i = 0; i < layout.boxes.size(); ++i) {
            NoteBox& box = layout.boxes[i];
            if (box.row != row) continue;
            box.title = layout_paragraph({{view.notes[i].title, /*strong=*/true}}, em, text_width);
            if (!view.notes[i].reason.empty())
                box.reason = layout_paragraph({{view.notes[i].reason}}, reason_size, text_width);
            box.rect = next;
            next.x += next.width + kNoteGap * em;
            layout.height =
                std::max(layout.height, next.y + box.title.height() + box.reason.height() + 2 * kNotePadding * em);
        }
        for (NoteBox& box : layout.boxes) {
            if (box.row == row) box.rect.height = layout.height - box.rect.y;
        }
    }
    return layout;
}

NotesLayout fitting_notes_layout(const View& view, Rect area) {
    constexpr float kMinScale = 0.5F;
    constexpr float kShrinkFactor = 0.94F;
    NotesLayout layout = layout_notes(view, area, view.font_size);
    while (layout.height > area.height && layout.em > kMinScale * view.font_size)
        layout = layout_notes(view, area, kShrinkFactor * layout.em);
    return layout;
}

// The arrow is vertical if the middle of the narrower box is within the width of the other one.
void draw_note_arrow(Scene& scene, Rect from, Rect to, float em, Color color) {
    const float x = from.width < to.width ? from.center().x : to.center().x;
    const Point start{std::clamp(x, from.x, from.right()), from.bottom()};
    const Point tip{std::clamp(x, to.x, to.right()), to.y};
    const float head_length = 0.6F * em;
    scene.shapes.emplace_back(Line{start, tip - direction(start, tip) * (head_length / 2), {color, 0.13F * em}});
    draw_arrow_head(scene, start, tip, head_length, color);
}

void draw_note(Scene& scene, const Theme& theme, const LessonNote& note, const NoteBox& box, float em) {
    if (!note.is_visible) {
        scene.shapes.emplace_back(Box{box.rect, 0.4F * em, kNone, {theme.border, 1, 0.3F * em, 0.3F * em}});
        return;
    }
    const Stroke border = note.is_current ? Stroke{theme.text, 0.12F * em} : Stroke{theme.border, 1};
    scene.shapes.emplace_back(Box{box.rect, 0.4F * em, theme.surface, border});
    const Point corner{box.rect.x + 1.5F * kNotePadding * em, box.rect.y + kNotePadding * em};
    write(scene, box.title, corner, theme.text);
    write(scene, box.reason, corner + Point{0, box.title.height()}, theme.muted_text);
}

} // namespace

void draw_notes(Scene& scene, const View& view, Rect area) {
    if (area.width <= 0) return;
    // The background covers what the camera has moved here.
    scene.shapes.emplace_back(Box{area, 0, view.theme->background, {}});
    const Rect inner = grown(area, -kNotesMargin * view.font_size);
    NotesLayout layout = fitting_notes_layout(view, inner);
    for (NoteBox& box : layout.boxes)
        box.rect.y += std::max(inner.y, inner.center().y - layout.height / 2);
    // An arrow that skips a row passes behind the boxes of that row.
    for (std::size_t i = 0; i < view.notes.size(); ++i) {
        if (!view.notes[i].is_visible) continue;
        for (const std::size_t source : view.notes[i].follows_from)
            draw_note_arrow(scene, layout.boxes[source].rect, layout.boxes[i].rect, layout.em, view.theme->text);
    }
    for (std::size_t i = 0; i < view.notes.size(); ++i)
        draw_note(scene, *view.theme, view.notes[i], layout.boxes[i], layout.em);
}

} // namespace render
