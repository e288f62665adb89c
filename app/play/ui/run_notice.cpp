#include "app/play/ui/run_notice.h"

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/play/panel_data/branch_data.h"
#include "app/play/session/play_overlays.h"
#include "app/play/session/run_actions.h"

namespace app {
namespace {

NoticeContent progress_notice(const Style& style, const Session::Progress& progress) {
    const auto total = static_cast<float>(std::max<sim::Time>(1, progress.to - progress.from));
    return {.text = style.catalog.fill(progress.is_search ? "app.looks_ahead" : "app.way",
                                       {{"now", seconds_text(progress.now)}, {"goal", seconds_text(progress.to)}}),
            .buttons = {{"app.stop_here", "stop_here", {CancelSeek{}}}},
            .progress = std::clamp(static_cast<float>(progress.now - progress.from) / total, 0.0F, 1.0F)};
}

render::Rect usual_notice_area(const Style& style, const RunContent& context, render::Rect stage) {
    return {stage.x, notice_covers_bar(style, context.window.size) ? 0 : stage.y, stage.width, stage.height};
}

// Returns the rectangle of a card that hangs in this area, with the space above it.
render::Rect notice_bounds(const Style& style, const NoticePlan& plan, render::Rect area) {
    return {area.center().x - plan.card_width / 2, area.y, plan.card_width,
            plan.card_height + std::round(kNoticeMargin * style.em)};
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

NoticeContent run_notice(const Style& style, const RunContent& context) {
    const std::optional<Session::Progress> progress = context.session.progress();
    if (progress && context.view_state.seeking_for >= kSeekProgressDelay) return progress_notice(style, *progress);

    NoticeContent content = notice_content(style, context.window.overlays);
    const std::optional<Notice>& notice = context.window.overlays.notice;
    if (const LineExecuted* line = notice ? notice->about<LineExecuted>() : nullptr)
        content.buttons = {{"code.show_example", "show_example", {ShowRunWithLine{line->id}}}};
    const OfferedBranch* offered = notice ? notice->about<OfferedBranch>() : nullptr;
    if (offered == nullptr) return content;
    const bool is_replaced = *offered == OfferedBranch::Replaced;
    content.buttons = {
        {is_replaced ? "app.bring_back" : "app.own_future", "bring_back", {RestoreBranch{}, DismissNotice{}}}};
    // On a phone a second button would make the card taller than the bar that it covers, so only the menu offers the
    // comparison there.
    if (!is_replaced || !context.policy.has_branches || notice_covers_bar(style, context.window.size)) return content;
    if (const auto other = default_comparison_branch(context.session))
        content.buttons.push_back({"futures.compare_button", "compare_with_cut", {Compare{other}}});
    return content;
}

float reserved_notice_height(const Style& style, const RunContent& context) {
    constexpr float kSpaceAboveNodes = 0.6F; // em; the stage leaves this free anyway
    if (!context.policy.has_captions || context.data.comparison != nullptr || style.touch_size > 0) return 0;
    return std::round(short_notice_height(style) - style.em * kSpaceAboveNodes);
}

float notice_margin(const Style& style, const RunContent& context, const NoticeContent& notice, render::Rect stage) {
    if (!context.needs_notice_margin) return 0;
    const std::optional<NoticePlan> plan = plan_notice(style, notice, stage.width, context.window.size);
    if (!plan) return 0;
    const render::Rect card = notice_bounds(style, *plan, usual_notice_area(style, context, stage));
    return std::max(0.0F, std::ceil(card.bottom() - stage.y));
}

NoticePlacement place_notice(const Style& style, const RunContent& context, const NoticeContent& notice,
                             render::Rect stage, const render::Scene& scene, render::Point corner) {
    constexpr float kMinAreaWidth = 22; // em; a narrower card is hard to read
    const render::Rect usual_area = usual_notice_area(style, context, stage);
    const std::optional<NoticePlan> usual_plan = plan_notice(style, notice, stage.width, context.window.size);
    if (!usual_plan) return {usual_area};
    if (context.needs_notice_margin) return {usual_area, /*needs_margin=*/true};

    // In a comparison, the scene is that of the current branch, below its title.
    const float top = notice_covers_bar(style, context.window.size) ? 0 : corner.y;
    const float full_width = std::min(stage.width, scene.area.width);
    for (const float fraction : {1.0F, 0.5F, 0.4F, 0.3F}) {
        const float width = std::floor(fraction * full_width);
        if (fraction < 1 && width < kMinAreaWidth * style.em) break;
        const std::optional<NoticePlan> plan = plan_notice(style, notice, width, context.window.size);
        if (!plan || plan->text_scale < usual_plan->text_scale) break;
        for (const float left : {full_width - width, 0.0F}) {
            const render::Rect card = notice_bounds(style, *plan, {left, top - corner.y, width, 0});
            if (card.bottom() <= scene.area.bottom() && !covers_node_or_log(scene, card))
                return {{corner.x + left, top, width, stage.height}};
        }
    }
    return {usual_area, /*needs_margin=*/true};
}

} // namespace app
