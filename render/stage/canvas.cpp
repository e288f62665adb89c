#include "render/stage/canvas.h"

#include <utility>

#include "render/text_layout.h"

namespace render {

float small_text_size(const StageCanvas& canvas) {
    return canvas.em(canvas.view.presenting ? kNormalText : kSmallText);
}

void write_over_links(const StageCanvas& canvas, Point at, std::string text, const TextFormat& style) {
    const Rect box = text_box({at, text, crisp_size(style.size), style.weight, style.align, style.color});
    if (canvas.space.is_crossed(box)) {
        canvas.scene.shapes.emplace_back(
            Box{.rect = box, .rounding = canvas.em(0.2F), .fill = canvas.theme.background, .stroke = {}});
    }
    write(canvas.scene, at, std::move(text), style);
}

} // namespace render
