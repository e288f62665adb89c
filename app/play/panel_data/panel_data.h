// Everything that one frame shows of a run, computed before anything is drawn. It is a function of the known history,
// the current time and the view.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "app/play/panel_data/branch_data.h"
#include "app/play/panel_data/caption_track.h"
#include "app/play/panel_data/code_data.h"
#include "app/play/panel_data/event_list_data.h"
#include "app/play/panel_data/message_data.h"
#include "app/play/panel_data/rules_data.h"
#include "app/play/panel_data/timeline_card_data.h"
#include "app/play/panel_data/variables_cache.h"
#include "app/play/panel_data/why_data.h"
#include "app/play/session/view_state.h"
#include "render/scene/violation_marks.h"
#include "render/timeline/timeline.h"

namespace app {

struct PanelData {
    const Caption* caption = nullptr; // nullptr while a lesson is in control, whose card says what happens
    const EventListData* events = nullptr;
    std::uint64_t events_version = 0; // changes with the event list
    render::Timeline timeline;
    render::ViolationMarks violation;
    const TimelineCard* timeline_card = nullptr; // of the item under the mouse
    const SafetyData* safety = nullptr;          // nullptr if the tab is not open; likewise for the other tabs
    const WhyData* why = nullptr;
    const std::vector<TrialResult>* trials = nullptr; // what-if branches that would have changed the outcome
    std::span<const ReasonText> missing_votes;        // of the candidate in the Node tab
    bool trials_running = false;                      // more of them are still being simulated
    const CodeData* code = nullptr;
    std::uint64_t code_version = 0; // changes with the code
    std::optional<RulesData> rules; // if the Code tab shows a rule, or all the code
    std::optional<RolesData> roles;
    const Comparison* comparison = nullptr; // with another branch, while the user is comparing
    render::Timeline comparison_timeline;
    const render::MessageCard* message_card = nullptr;        // opened by the user, or else by the lesson
    const history::MessageJourney* message = nullptr;         // of that card, if the user has opened it
    std::vector<render::NodeVariables> variables_before_step; // empty unless the table shows the variables
};

// The caches that persist from frame to frame.
struct PanelDataCache {
    CaptionTrack captions;
    EventListCache events;
    render::MessageCache messages;
    TimelineCardCache timeline_card;
    SafetyCache safety;
    WhyCache why;
    CodeCache code;
    ComparisonCache comparison;
    MessageData message;
    VariablesCache variables;
};

struct PanelView {
    RowLimits limits;                   // of the event list
    std::optional<HoveredItem> hovered; // on the timeline
    const Caption* caption = nullptr;
};

// Leaves out the contents of the tabs, because the layout decides which of them is open, and depends on the rest.
PanelData panel_data(PanelDataCache& cache, const Session& session, const ViewState& view_state, const PanelView& view,
                     const render::Catalog& catalog, std::string_view language);

struct TabView {
    Tab tab{};
    const CodeLibrary& code_library;
    std::string_view pointed_line;   // of the listing, by a lesson
    bool is_arranged_by_user = true; // see RunPolicy::arranges_panels
};
void add_tab_data(PanelData& data, const TabView& view, PanelDataCache& cache, const Session& session,
                  const ViewState& view_state, const render::Catalog& catalog, std::string_view language);

} // namespace app
