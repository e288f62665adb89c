#include "app/play/ui/notice_placement.h"

#include <algorithm>
#include <cmath>

namespace app {
namespace {

constexpr float kSpaceAboveCard = 0.15F; // em; as notice_card() leaves it

// Returns the rectangle of a card that hangs in this area, with the space above it.
render::Rect notice_bounds(const Style& style, const NoticePlan& plan, render::Rect area) {
    return {area.center().x - plan.card_width / 2, area.y, plan.card_width,
            plan.card_height + std::round(kSpaceAboveCard * style.em)};
}

// Returns whether the rectangle, in the scene's coordinates, covers a node or its log.
bool covers_node_or_log(const render::Scene& scene, render::Rect rect) {
    return std::ranges::any_of(scene.hits, [&](const render::HitArea& hit) {
        if (std::holds_alternative<render::NodeTarget>(hit.target))
            return overlap(rect, render::rect_around(hit.a, 2 * hit.radius, 2 * hit.radius));
        return std::holds_alternative<render::EntryTarget>(hit.target) && hit.rect && overlap(rect, *hit.rect);
    });
}

} // namespace

NoticePlacement::NoticePlacement(const Style& style, const RunContext& run, render::Rect stage)
    : style_(style),
      context_{run.window.overlays, &run},
      stage_(stage),
      usual_area_{stage.x, notice_covers_bar(style) ? 0 : stage.y, stage.width, stage.height},
      usual_plan_(plan_notice(style, context_, stage.width)),
      makes_way_id_(ImGui::GetID("makes_way_for_notice")),
      makes_way_(usual_plan_ && ImGui::GetStateStorage()->GetBool(makes_way_id_)) {}

float NoticePlacement::margin() const {
    if (!makes_way_ || !usual_plan_) return 0;
    return std::max(0.0F, std::ceil(notice_bounds(style_, *usual_plan_, usual_area_).bottom() - stage_.y));
}

render::Rect NoticePlacement::place(const render::Scene& scene, render::Point corner) {
    constexpr float kMinAreaWidth = 22; // em; a narrower card is hard to read
    ImGui::GetStateStorage()->SetBool(makes_way_id_, makes_way_);
    if (!usual_plan_ || makes_way_) return usual_area_;

    // In a comparison, the scene is that of the current branch, below its title.
    const float top = notice_covers_bar(style_) ? 0 : corner.y;
    const float full_width = std::min(stage_.width, scene.area.width);
    for (const float fraction : {1.0F, 0.5F, 0.4F, 0.3F}) {
        const float width = std::floor(fraction * full_width);
        if (fraction < 1 && width < kMinAreaWidth * style_.em) break;
        const std::optional<NoticePlan> plan = plan_notice(style_, context_, width);
        if (!plan || plan->text_scale < usual_plan_->text_scale) break;
        for (const float left : {full_width - width, 0.0F}) {
            const render::Rect card = notice_bounds(style_, *plan, {left, top - corner.y, width, 0});
            if (card.bottom() <= scene.area.bottom() && !covers_node_or_log(scene, card))
                return {corner.x + left, top, width, stage_.height};
        }
    }
    ImGui::GetStateStorage()->SetBool(makes_way_id_, true);
    return usual_area_;
}

} // namespace app
