// What a lesson shows, hides and points at, and how its camera moves.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/lesson_parts.h"
#include "app/framework/tab.h"
#include "app/play/lesson/lesson_player.h"
#include "raft/lesson/lesson.h"
#include "raft/sim/world.h"
#include "render/scene/view.h"

namespace app {

// A note of the lesson, in all its languages; see render::LessonNote.
struct FocusedNote {
    lesson::Note note;
    bool is_visible = false;
    bool is_current = false;
};

// Which parts of the stage and of the window a lesson shows, and what it points at.
struct LessonFocus {
    render::VisibleParts layers = {.log_table = true};
    std::vector<sim::TextTarget> pointed_spots;
    bool dim_rest = false;
    std::optional<render::LessonStep> step;
    std::vector<render::KeptLogs> kept_logs;
    std::vector<FocusedNote> notes;
    bool is_about_notes = false; // the step names notes, and points at nothing else
    sim::MessageId message = 0;  // whose card is open; 0: none
    bool has_symbols = false;    // in the text
    render::Camera camera;       // the target that the camera moves to

    // The parts of the window around the stage.
    bool timeline = true;
    bool request_box = true;
    TabSet tabs = TabSet::all(); // the side panel's tabs; the panel is hidden if there are none
    std::vector<Panel> pointed_panels;
    std::string code_line; // that the step points at; see Listing::find_line_or_flaw()

    bool side_panel() const { return !tabs.empty(); }
    bool points_at(Panel panel) const;
    TabSet pointed_tabs() const;
};

// Returns null if the step does not point at the panel. Of several pointers, the first that names a line counts.
const lesson::PartPointer* pointer_at(const lesson::Step& step, Panel panel);

// Returns the focus of a step in this state of the world. It depends on the world because messages come and go.
LessonFocus focus_of(const lesson::CompiledLesson& lesson, std::size_t step, const sim::World& world);

// Returns the focus while the question of this step waits for its answer. The step must have a question.
LessonFocus question_focus_of(const lesson::CompiledLesson& lesson, std::size_t step, const sim::World& world);

// Returns the current focus. While a question is open, it points at the choices and not at the answer.
LessonFocus focus_of(const LessonPlayer& lesson, const sim::World& world);

// Returns the view with the layers, pointers, notes and camera of the focus. `language` is a code.
render::View view_with_focus(render::View view, const LessonFocus& focus, std::string_view language);

// Returns the choice that this item on the stage represents, if any.
std::optional<std::size_t> choice_at(const lesson::Question& question, const render::Target& target);

// The duration of one camera move.
inline constexpr double kCameraMoveSeconds = 0.7;

// Returns the camera as it is `seconds` later, while it moves toward the `target` nodes.
render::Camera advance_camera(render::Camera camera, raft::NodeSet target, double seconds);

} // namespace app
