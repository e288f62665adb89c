// The settings that determine how a world is drawn, including hidden clients and animations.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/core/node.h"
#include "raft/core/types.h"
#include "raft/sim/world.h"
#include "render/scene/catalog.h"
#include "render/scene/mentions.h"
#include "render/scene/motion.h"
#include "render/scene/scene.h"
#include "render/scene/theme.h"
#include "render/scene/violation_marks.h"

namespace render {

// A hidden client, with its latest request at the time it was hidden.
struct HiddenClient {
    raft::ClientId client = 0;
    raft::RequestNumber request = 0;

    friend bool operator==(const HiddenClient&, const HiddenClient&) = default;
};

// A client can be hidden only if it is not waiting for a reply and has no requests scheduled.
bool can_be_hidden(const sim::Client& client);

bool is_hidden(std::span<const HiddenClient> hidden_clients, const sim::Client& client);

// Which parts of the stage are visible. A lesson begins with only a few of them.
struct VisibleParts {
    bool roles = true; // the appearance of the three roles and their names; without it, nodes look like databases
    bool values = true;
    bool terms = true;
    bool rings = true; // the timer rings, and the remaining time below a node
    bool logs = true;
    bool clients = true; // the clients, and the messages to and from them
    bool links = true;
    bool messages = true;
    bool client_column = true; // reserve space for clients even if there are none; otherwise the nodes are centred
    bool log_space = true;     // reserve space for logs even while they are hidden; visible logs need it
    bool log_table = false;    // the logs form a table, even if they would fit beside the nodes

    friend bool operator==(const VisibleParts&, const VisibleParts&) = default;
};

using sim::NodePart;
using sim::PartTarget;

// The nodes to zoom in on; empty: the whole stage. While the camera moves, it is between `from` and `to`.
struct Camera {
    raft::NodeSet from;
    raft::NodeSet to;
    float progress = 1; // progress of the movement: 0 at `from`, 1 at `to`

    friend bool operator==(const Camera&, const Camera&) = default;
};

// What the current step of a lesson is about.
struct LessonStep {
    raft::NodeSet nodes = {};               // they keep their colours, although the step may not point at them
    std::vector<std::string> commands = {}; // such as "SET 5"; their entries keep their colours and show the command
    // The details that the step shows; see lesson::Marks.
    struct Marks {
        bool votes = false;
        bool replica_count = false;
        bool commit_index = false;
        bool match_index = false;
    } marks = {};
    sim::Time start = 0;
    sim::Time end = 0;
    sim::Time changes_since = 0; // entries that were lost earlier are no longer shown
};

// A small picture of the logs that a lesson has kept from one of its steps.
struct KeptLogs {
    std::string label;
    std::vector<std::vector<raft::Term>> logs = {}; // empty until the lesson gets there; the picture's place stays free
    bool is_current = false;
};

// A statement that a lesson keeps beside the cluster; see lesson::Note.
struct LessonNote {
    std::string title;
    std::string reason = {};
    std::vector<std::size_t> follows_from = {}; // the indexes of earlier notes
    bool is_visible = false;                    // a note has its position before it appears, so that none moves
    bool is_current = false;
};

// The variables of a node that the table can show beside its log.
struct NodeVariables {
    raft::Term current_term = 0;
    raft::NodeId voted_for = raft::kNobody;
    raft::Index commit_index = 0;
    std::int64_t value = 0;
};
std::vector<NodeVariables> variables_of(const sim::World& world);

struct MessageCard;

struct View {
    const Theme* theme = nullptr;     // never null in use
    const Catalog* catalog = nullptr; // never null in use
    float font_size = 16;             // of ordinary text, in pixels; everything scales with it
    bool presenting = false; // no text may be smaller than the minimum sizes for presenting, even if it gets crowded
    double speed = 0.05;     // simulated seconds per real second; short effects last equally long at every speed
    // Real seconds since the simulated time last changed; short animations finish during this time. If `motion`
    // is set, its pause counts instead.
    double seconds_paused = 0;
    bool reduced_motion = false; // no pulses or easing; messages still move because that is information
    std::optional<Target> selected;
    raft::NodeSet selected_nodes; // additional nodes if several are selected
    std::optional<Target> hovered;
    std::vector<HiddenClient> hidden_clients;
    VisibleParts visible;
    std::vector<sim::TextTarget> highlighted; // items to highlight; those that do not exist are ignored
    std::vector<Target> numbered; // items that are numbered from 1, so that text next to the picture can refer to them
    bool dim_rest = false;        // dim everything else if anything is highlighted, instead of adding halos
    // Another world of the same cluster that is shown next to this one: dim what is the same in both.
    const sim::World* compared_with = nullptr;
    Camera camera;
    ViolationMarks violation;
    std::optional<Motion> motion = {}; // nullopt: a still picture

    raft::Index logs_from = 0; // the first column of the table of logs; 0: follow the focused or the newest entries
    // If not empty, the table of logs fills this panel outside the stage's area, and the scene includes the panel.
    Rect log_panel = {};
    Rect violation_panel = {}; // below the log panel, for the caption of a violation; if empty, the nodes make way
    std::vector<KeptLogs> kept_logs = {};                  // below the table
    bool shows_variables = false;                          // in the table of logs
    std::vector<NodeVariables> variables_before_step = {}; // by node; a value that has changed since stands out

    const MessageCard* message_card = nullptr; // below the table
    // The height in pixels of the card's buttons. Without buttons nobody can close the card, so a stage that is too
    // small leaves it out.
    float card_button_height = 0;

    bool interactive = false; // a click on the stage can heal a partition
    std::optional<LessonStep> step = {};
    std::optional<Mention> hovered_mention = {}; // in a sentence beside the picture
    std::vector<LessonNote> notes = {};
    bool is_about_notes = false; // a stage that is too small for both then shows the notes instead of the cluster

    // Returns whether the entries with this command belong to the subject of a lesson's step.
    bool is_about(std::string_view command) const;
    float motion_opacity() const { return motion ? motion->opacity : 1; }
};

// The durations of effects, in real seconds at any playback speed. An effect is a short animation for a recent event.
// It advances with simulated time. While playback is paused it finishes in real time, so that a paused picture is never
// left in mid-animation. It does not begin again when playback resumes.
inline constexpr double kRoleChangeDuration = 0.4;
inline constexpr double kCommitDuration = 0.25;
inline constexpr double kVoteLingerDuration = 0.25; // a new leader's votes stay this long, and during a pause
inline constexpr double kLongestEffect = kRoleChangeDuration;
static_assert(kLongestEffect <= kGlideSeconds, "the stage rests when the messages have glided");

// The progress (0 to 1) of an effect that began at `since`; 1 if it is over or motion is reduced.
//
// At progress 0 the picture must already show the new state, with the effect added to it: lessons often stop exactly at
// the time of an event, and must not show the old state then.
float effect_progress(const View& view, sim::Time now, sim::Time since, double duration = kRoleChangeDuration);

// Applies a cubic ease-out to the progress.
float eased(float progress);

} // namespace render
