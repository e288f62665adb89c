#include "render/scene/free_space.h"

#include "render/scene/text_layout.h"

namespace render {

void write_over_links(Scene& scene, const FreeSpace& space, const Theme& theme, Point at, std::string text,
                      const TextFormat& style) {
    const Rect box = text_box({at, text, crisp_size(style.size), style.weight, style.align, style.color});
    if (space.is_crossed(box)) scene.shapes.emplace_back(Box{box, 0.2F * style.size, theme.background, {}});
    write(scene, at, std::move(text), style);
}

} // namespace render
