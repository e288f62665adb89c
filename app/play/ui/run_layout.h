// The layout of a run as a value: the rectangle of each region, and the plan of what is in it. Drawing (run_frame.h)
// and commands read it, and neither changes it.
#pragma once

#include <optional>
#include <variant>

#include "app/framework/ui/notice_card.h"
#include "app/framework/ui/style.h"
#include "app/play/commands/step_commands.h"
#include "app/play/ui/lesson/hands_dialog.h"
#include "app/play/ui/lesson/lesson_card.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/side_panel/next_events_list.h"
#include "app/play/ui/side_panel/side_panel.h"
#include "app/play/ui/stage/banners.h"
#include "app/play/ui/stage/comparison_view.h"
#include "app/play/ui/stage/corner_buttons.h"
#include "app/play/ui/stage/run_caption.h"
#include "app/play/ui/stage/stage.h"
#include "app/play/ui/stage/stage_controls.h"
#include "app/play/ui/status_bars.h"
#include "app/play/ui/timeline/branch_strip.h"
#include "app/play/ui/timeline/time_bar.h"
#include "app/play/ui/timeline/timeline_panel.h"

namespace app {

template <class Plan>
struct Placed {
    Plan plan;
    render::Rect rect = {}; // in the window, in pixels
};

// The region of the lesson card. A show of hands takes the card's place.
struct LessonRegionPlan {
    float height = 0;
    bool is_beside_stage = false; // instead of below it
    LessonCardPlan card;
    std::optional<HandsDialog::Plan> hands = {};
};

// The stage of one branch, with what lies on it and below its nodes.
struct SingleStagePlan {
    StagePlan stage;
    std::optional<CornerButtonPlan> corner_button = {};
    StageControlsPlan controls = {};
    RunCaptionPlan caption = {};
};

// The regions are listed from top to bottom. One that is nullopt is not shown.
struct RunLayout {
    std::optional<Placed<KeyboardHintPlan>> keyboard_hint;
    std::optional<Placed<ManualModeBarPlan>> manual_mode_bar;
    std::optional<Placed<KeyDisplayPlan>> key_display;
    std::optional<Placed<ScenarioHintPlan>> scenario_hint;

    // The rectangle leaves out the table of logs if that lies above the side panel (StagePlan::log_panel).
    Placed<std::variant<SingleStagePlan, ComparisonPlan>> stage;
    std::optional<Placed<NextEventsPlan>> next_events; // of manual mode
    std::optional<Placed<SidePanelPlan>> side_panel;

    std::optional<Placed<BranchStripPlan>> branches;
    std::optional<Placed<TimelinePlan>> timeline;
    std::optional<Placed<LessonRegionPlan>> lesson_card;
    std::optional<Placed<TimeBarPlan>> time_bar;

    PanelPlacement panels;
    LessonFocus focus; // RunContent::focus, without the panels that do not fit
    std::optional<ManualMode> manual_mode;
    NoticeContent notice;
};

// These only save time: the layout is the same with empty caches.
struct LayoutCaches {
    LessonCard lesson_card;
    render::LayoutCache node_positions;
};

// Computes the layout for a window of the size in `content.window`. It measures texts with Dear ImGui, which must have
// the fonts and the sizes of `style` (set_style), but it needs no frame.
RunLayout lay_out_run(const Style& style, const RunContent& content, LayoutCaches& caches);

} // namespace app
