// The state of the view: the selection, the open tab, and the timeline's range. None of it changes the world, and none
// of it is saved. Actions, time and the run change it; drawing never does.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/action.h"
#include "app/play/session/panel_placement.h"
#include "app/play/session/request_form.h"
#include "app/play/session/session.h"
#include "raft/sim/world.h"
#include "render/timeline/canvas.h"

namespace app {

// How long a pressed key is shown, in seconds.
inline constexpr double kKeyDisplaySeconds = 2.5;

// The view state that refers to the open run. Each run keeps its own while another screen is shown.
struct RunView {
    std::optional<render::Target> selected;
    Picture selected_in{};
    bool card_open = false;        // the action card of the selection is open on the stage
    raft::NodeSet multi_selection; // all selected nodes if there are two or more; one of them is `selected`
    std::optional<render::Target> hovered;
    Picture hovered_in{};
    double hovered_for = 0;                    // seconds
    std::optional<OpenMenu> menu;              // the context menu that is open, or that opens in the next frame
    std::optional<raft::Entry> question_entry; // the entry that the question is about; another one may replace it later
    std::optional<why::Claim> question;        // the claim for which the user asks "why not?"
    std::uint64_t explained_event = 0;         // see ExplainEvent; 0: the latest event
    raft::Index logs_from = 0; // the first column of the log table; 0: follow the selection or the newest entries
    // Whether the user wants the logs as a table or beside the nodes; nullopt: as the lesson says, or else as a table.
    std::optional<bool> log_table;
    // The messages of the exchange that the user has followed. The card of the last one is open.
    std::vector<sim::MessageId> exchange;

    std::set<std::uint64_t> expanded;                 // the numbers of the expanded events in the list
    std::optional<history::BranchId> compared_branch; // the branch shown next to the current one
    std::optional<raft::NodeId> zoomed_node;
    std::optional<sim::Input> selected_next; // in manual mode, the selected next event
    LineTool line_tool{};
    RequestForm request_form;
    std::vector<RequestForm> held_requests; // see HoldRequest
    bool is_hold_newest = false;            // the user has made no change since the last held request
    std::vector<render::HiddenClient> hidden_clients;
    bool hint_closed = false; // the user has dismissed the scenario's hint

    // The Code tab.
    std::optional<raft::NodeId> code_node; // see ShowCodeOf
    std::string code_line;                 // see SelectCodeLine
    std::string expanded_line;             // this and expanded_rule are set by ExpandCodeLine
    std::optional<raft::Rule> expanded_rule;

    bool has_rule_page() const { return expanded_rule || !expanded_line.empty(); }
};

// What actions have asked Dear ImGui to do once. The next frame takes it over.
struct FrameRequests {
    enum class Focus { Unchanged, NextPart, Card };
    Focus focus = Focus::Unchanged; // where the keyboard focus moves
    bool focuses_request_box = false;
    bool opens_menu = false;   // see RunView::menu
    int lesson_card_lines = 0; // how far the card's text scrolls down
};

struct ViewState : RunView {
    Tab tab = Tab::Events;
    int question_count = 0; // the number of questions asked so far
    PressedKey pressed_key; // the last key pressed
    double seconds_since_key_press = kKeyDisplaySeconds;
    bool minor_events = false;
    StepKind step_kind = StepKind::Election; // the kind of event that Shift+arrow steps to
    bool shows_all_code = false;
    std::optional<check::Property> expanded_property; // in the summary of Figure 3
    bool panel_revealed = false;                      // the user has opened the collapsed panel
    bool request_revealed = false; // the user has opened the request box, so it is shown even in a small window
    bool shows_variables = false;  // see ToggleVariables

    sim::MessageId open_message() const { return exchange.empty() ? 0 : exchange.back(); }

    // The user's question opens the Why tab even in a step of a lesson that hides it.
    bool is_why_revealed() const { return panel_revealed && tab == Tab::Why; }

    // Whether the arrow keys, Enter and Space navigate between controls instead of controlling the run.
    bool keyboard_focus = false;
    FrameRequests requests;

    // The timeline's visible range.
    sim::Time visible_from = 0;
    sim::Time visible_to = sim::kSecond;

    render::MessageFilter message_filter; // on the timeline

    double seeking_for = 0; // seconds that the current seek has lasted; 0: no seek

    // The state of the session at the last sync_with_session().
    history::Identity inputs_identity;
    std::uint64_t version = 0;
    sim::Position position;
    double seconds_unchanged = 0; // since any of the three fields above changed

    // Returns the selected node if a node or one of its entries is selected.
    std::optional<raft::NodeId> selected_node() const;
    raft::NodeSet selected_nodes() const;
    // Returns the nodes that a key acts on: the focused node if it is not selected, and otherwise the selected nodes.
    raft::NodeSet nodes_for_keys() const;
};

// The fraction of the timeline's width that is left free after the end when the whole run is shown.
inline constexpr double kTrailingMargin = 0.085;
inline sim::Time fraction_of(sim::Time span, double fraction) {
    return static_cast<sim::Time>(static_cast<double>(span) * fraction);
}
// Returns the range of the whole run plus the trailing margin.
ShowTimeRange full_time_range(const Session& session);

// `panels` belongs to the layout on which the user has acted.
void apply(ViewState& view_state, const ViewAction& action, const PanelPlacement& panels);

// The seconds after which a seek shows its progress. Most seeks finish sooner.
inline constexpr double kSeekProgressDelay = 0.25;

// Lets real time pass, so that tooltips appear.
void tick(ViewState& view_state, double seconds);

// Returns the seconds until tick() changes something visible, or infinity if it never does.
double seconds_until_view_change(const ViewState& view_state);

// Updates the view after any change to the run: keeps the playhead visible during playback, and forgets state that does
// not apply to another branch.
void sync_with_session(ViewState& view_state, const Session& session);

// Resets the state that refers to the open run.
void reset_for_new_screen(ViewState& view_state);

} // namespace app
