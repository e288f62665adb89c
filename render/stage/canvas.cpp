#include "render/stage/canvas.h"

#include <utility>

#include "render/scene/text_layout.h"

namespace render {

float small_text_size(const StageCanvas& canvas) {
    return canvas.em(canvas.view.presenting ? kNormalText : kSmallText);
}

void write_over_links(const StageCanvas& canvas, Point at, std::string text, const TextFormat& style) {
    write_over_links(canvas.scene, canvas.space, canvas.theme, at, std::move(text), style);
}

} // namespace render
