#include "render/figures/picture.h"

#include <algorithm>
#include <string>
#include <utility>

#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/sentence.h"
#include "render/scene/text_layout.h"
#include "render/stage/stage_scene.h"
#include "render/timeline/timeline.h"
#include "render/timeline/timeline_scene.h"

namespace render {

namespace {

Scene heading(sim::Time at, std::string_view name, const View& view, Rect area) {
    Scene scene{.area = area, .shapes = {}, .hits = {}};
    const Theme& theme = *view.theme;
    scene.shapes.emplace_back(Box{.rect = area, .rounding = 0, .fill = theme.surface, .stroke = {}});
    scene.shapes.emplace_back(Line{{area.x, area.bottom()}, {area.right(), area.bottom()}, {theme.border, 1}});
    const float em = view.font_size;
    const float size = crisp_size(1.1F * em);
    const float baseline = area.center().y + 0.5F * kCapHeight * size;
    const std::string time = view.catalog->fill("picture.time", {{"seconds", seconds(at, 3)}});
    write(scene, {area.right() - 1.2F * em, baseline}, time, {size, Weight::SemiBold, Align::Right, theme.text});

    const float available_width = area.width - 3.6F * em - text_width(time, size, Weight::SemiBold);
    const float width = text_width(name, size, Weight::Bold);
    const float scale = std::min(1.0F, available_width / std::max(width, 1.0F));
    constexpr float kMinReadableScale = 0.35F;
    if (scale < kMinReadableScale) return scene;
    write(scene, {area.x + 1.2F * em, baseline}, std::string(name),
          {size * scale, Weight::Bold, Align::Left, theme.text});
    return scene;
}

Scene timeline_part(const history::History& history, sim::Time at, const View& view, Rect area) {
    // Show the last 1.35 s, or everything since the start, and leave a little space after the current time.
    constexpr sim::Time kTimeBefore = 1'350 * sim::kMillisecond;
    constexpr sim::Time kTimeAfter = 150 * sim::kMillisecond;
    const sim::Time from = std::max<sim::Time>(0, at - kTimeBefore);
    const Timeline timeline = timeline_of(history, from, at);
    std::vector<Alarm> alarms;
    if (!view.violation.facts.empty()) alarms.push_back({view.violation.at, view.violation.title});
    TimelineOptions options;
    options.alarms = alarms;
    Scene content = timeline_scene(timeline, view, area, from, from + kTimeBefore + kTimeAfter, at, options);
    Scene scene{.area = area, .shapes = {}, .hits = std::move(content.hits)};
    scene.shapes.emplace_back(Box{.rect = area, .rounding = 0, .fill = view.theme->surface, .stroke = {}});
    scene.shapes.emplace_back(Line{{area.x, area.y}, {area.right(), area.y}, {view.theme->border, 1}});
    scene.shapes.insert(scene.shapes.end(), std::make_move_iterator(content.shapes.begin()),
                        std::make_move_iterator(content.shapes.end()));
    return scene;
}

// Uses the largest font size, at least `min_size`, at which the text fits into a third of the picture. Truncates text
// that does not fit into half of it.
Paragraph layout_narration(const std::vector<TextRun>& narration, const SentenceNodes& nodes, float em, float min_size,
                           Rect area) {
    Paragraph paragraph;
    for (const float scale : {1.25F, 1.0F, 0.8F, 0.65F}) {
        if (scale * em < min_size) break;
        paragraph = layout_sentence(narration, nodes, scale * em, std::max(em, area.width - 4 * em));
        if (paragraph.height() <= area.height / 3) return paragraph;
    }
    paragraph.line_count = std::min(paragraph.line_count, static_cast<int>(0.5F * area.height / paragraph.pitch));
    std::erase_if(paragraph.pieces, [&](const Paragraph::Piece& piece) { return piece.line >= paragraph.line_count; });
    return paragraph;
}

Scene narration_part(const Paragraph& narration, const sim::World& world, const View& view, Rect area) {
    Scene scene{.area = area, .shapes = {}, .hits = {}, .halos = {}};
    scene.shapes.emplace_back(Box{.rect = area, .rounding = 0, .fill = view.theme->surface, .stroke = {}});
    scene.shapes.emplace_back(Line{{area.x, area.y}, {area.right(), area.y}, {view.theme->border, 1}});
    const Point corner{area.x + 2 * view.font_size, area.y + (area.height - narration.height()) / 2};
    write(scene, narration, corner, view.theme->text);
    draw_symbols(scene, narration, corner, *view.theme, view.visible.roles ? &world : nullptr);
    return scene;
}

// Returns the text in the largest size, up to `size`, at which it is at most `height` high.
Paragraph layout_fitted(const std::vector<TextRun>& text, const SentenceNodes& nodes, const Catalog* catalog,
                        float size, float width, float height) {
    constexpr float kShrink = 0.9F;
    constexpr float kMinSize = 6;
    Paragraph paragraph = layout_sentence(text, nodes, size, width, catalog);
    while (paragraph.height() > height && size > kMinSize) {
        size *= kShrink;
        paragraph = layout_sentence(text, nodes, size, width, catalog);
    }
    return paragraph;
}

// Returns a film's caption: the narration, and the note in smaller text below it.
Scene caption_part(const PictureTexts& texts, const sim::World& world, const View& view, Rect area) {
    const float em = view.font_size;
    const float width = std::max(em, area.width - 4 * em);
    const Rect upper{area.x, area.y, area.width, 0.6F * area.height};
    const Paragraph text =
        layout_fitted(texts.narration, nodes_of(world), view.catalog, 1.4F * em, width, upper.height);
    Scene scene = narration_part(text, world, view, upper);
    const Rect lower{area.x, upper.bottom(), area.width, area.height - upper.height};
    scene.area = area;
    scene.shapes.insert(scene.shapes.begin(),
                        Box{.rect = area, .rounding = 0, .fill = view.theme->surface, .stroke = {}});
    const Paragraph note = layout_fitted(*texts.note, nodes_of(world), view.catalog, em, width, lower.height);
    write(scene, note, {area.x + 2 * em, lower.y}, view.theme->muted_text);
    draw_symbols(scene, note, {area.x + 2 * em, lower.y}, *view.theme, &world);
    return scene;
}

// The height of the timeline, or 0 for no timeline. `available_height` is for the stage and the timeline together. When
// presenting, the timeline is shown only if all its text fits, and if the nodes still fit on the stage or the narration
// refers to the timeline.
float timeline_height(int nodes, const PictureTexts& texts, const View& view, float available_height) {
    if (!texts.show_timeline) return 0;
    const float em = view.font_size;
    const auto lanes = static_cast<float>(nodes);
    const float max_height = 0.3F * available_height;
    if (!view.presenting) return max_height > 3 * em ? std::min(em * (3.4F + 2.0F * lanes), max_height) : 0;
    const float min_height = em * (3.5F + 1.15F * lanes);
    const float min_stage_height = em * std::max(18.0F, 3.3F * static_cast<float>(nodes + 1));
    return texts.refers_to_timeline || available_height - min_height >= min_stage_height ? min_height : 0;
}

} // namespace

std::vector<Scene> picture(const history::History& history, const sim::World& world, const PictureTexts& texts,
                           const View& view, Rect area) {
    // Slides are read from a distance: enlarge all text except that of the stage, which chooses its own size. When
    // presenting, the font size is large already.
    View large = view;
    if (!view.presenting) large.font_size = 1.2F * view.font_size;
    const float em = large.font_size;

    const SentenceNodes nodes_with_symbols = texts.has_symbols ? nodes_of(world) : SentenceNodes();
    const float min_narration_size = view.presenting ? em : 0;
    const Paragraph narration = layout_narration(texts.narration, nodes_with_symbols, em, min_narration_size, area);
    float narration_height = narration.line_count > 0 ? narration.height() + 1.6F * em : 0;
    if (texts.note) narration_height = std::min(5 * em, area.height / 4);
    const float heading_height = std::min(3 * em, 0.14F * area.height);
    const float lanes_height =
        timeline_height(world.node_count(), texts, large, area.height - heading_height - narration_height);
    const float narration_top = area.bottom() - narration_height;

    std::vector<Scene> scenes;
    scenes.push_back(stage_scene(
        world, view,
        {area.x, area.y + heading_height, area.width, narration_top - lanes_height - area.y - heading_height}));
    scenes.push_back(heading(world.now, texts.name, large, {area.x, area.y, area.width, heading_height}));
    if (lanes_height > 0) {
        scenes.push_back(
            timeline_part(history, world.now, large, {area.x, narration_top - lanes_height, area.width, lanes_height}));
    }
    const Rect narration_area{area.x, narration_top, area.width, narration_height};
    if (texts.note) {
        scenes.push_back(caption_part(texts, world, large, narration_area));
    } else if (narration.line_count > 0) {
        scenes.push_back(narration_part(narration, world, large, narration_area));
    }
    return scenes;
}

} // namespace render
