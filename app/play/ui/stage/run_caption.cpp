#include "app/play/ui/stage/run_caption.h"

#include <cmath>

#include "app/framework/ui/sentence_symbols.h"
#include "app/play/ui/shared/caption_card.h"

namespace app {
namespace {

// In em.
constexpr float kCaptionMargin = 0.5F;
constexpr float kMinWideCaptionWidth = 44; // both texts of a narrower caption may wrap
constexpr float kMinCaptionWidthBesideBox = 15;
constexpr float kOneHintWidth = 9;

// The height of a caption, and the minimum height that must remain for the nodes if it is shown. All are in em.
struct CaptionSize {
    float wide_height = 0;
    float narrow_height = 0;
    float min_node_height = 0;
};
constexpr CaptionSize kWithNote{4.7F, 6.4F, 20};
constexpr CaptionSize kWithoutNote{2.9F, 4, 11};

} // namespace

RunCaptionPlan plan_run_caption(const Style& style, ImVec2 stage_size, StageControlsPlan& controls) {
    const float em = style.em;
    const float margin = std::round(kCaptionMargin * em);
    const auto below_controls = [&](const CaptionSize& size) -> RunCaptionPlan {
        const bool is_wide = stage_size.x >= kMinWideCaptionWidth * em;
        const float height = std::round(em * (is_wide ? size.wide_height : size.narrow_height));
        if (stage_size.y - controls.height - height < size.min_node_height * em) return {};
        return {{margin, stage_size.y - height, stage_size.x - 2 * margin, height - margin}, height};
    };
    if (const RunCaptionPlan plan = below_controls(kWithNote); plan.height > 0) return plan;
    if (controls.request) {
        const render::Rect& box = controls.request->frame;
        const float hint_width = std::min(controls.hint_area.width, std::round(kOneHintWidth * em));
        const float left = box.right() + margin + hint_width;
        const float top = stage_size.y - controls.request->height + box.y;
        if (stage_size.x - left - margin >= kMinCaptionWidthBesideBox * em) {
            controls.hint_area.width = hint_width;
            return {.card = {left, top, stage_size.x - left - margin, box.height}};
        }
    }
    return below_controls(kWithoutNote);
}

void run_caption(const Style& style, const RunContext& context, const RunCaptionPlan& plan, Actions& actions) {
    if (plan.card.height <= 0) return;
    const SymbolScope symbols(style, context.world);
    ImGui::SetCursorPos({plan.card.x, plan.card.y});
    const Caption& caption = *context.data.caption;
    const CaptionCardPlan card{.size = {plan.card.width, plan.card.height}, .is_compact = true, .is_subtitle = true};
    if (!caption_card(style, caption, card)) return;
    // The Why tab would otherwise move on to later events, or explain the selected node.
    if (context.session.playing()) actions.emplace_back(PlayOrPause{});
    actions.emplace_back(Select{});
    actions.emplace_back(AskWhyNot{caption.question});
}

} // namespace app
