#include "app/play/lesson/lesson_focus.h"

#include <algorithm>
#include <span>
#include <utility>

#include "app/framework/text/languages.h"
#include "render/scene/format.h"

namespace app {
namespace {

// Returns whether a step of this chapter shows the layer, or a step of any chapter if `chapter` is nullopt.
bool ever_shows(const lesson::CompiledLesson& lesson, std::optional<std::size_t> chapter, std::string_view layer) {
    return std::ranges::any_of(lesson.steps, [&](const lesson::CompiledStep& step) {
        const bool is_in_chapter = !chapter || step.chapter == *chapter;
        return is_in_chapter && !step.hidden.contains(layer);
    });
}

// A lesson keeps one layout, so a single step that needs the table decides for all.
bool has_log_table(const lesson::CompiledLesson& lesson) {
    if (lesson.lesson.log_view) return true;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        if (lesson.step(i).open || !lesson.step(i).keep_as.empty()) return true;
        if (pointer_at(lesson.step(i), Panel::LogTable) != nullptr) return true;
    }
    return false;
}

// The Code tab stays for the whole chapter, so that the stage keeps its size.
bool points_at_code(const lesson::Chapter& chapter) {
    return std::ranges::any_of(chapter.steps,
                               [](const lesson::Step& step) { return pointer_at(step, Panel::Code) != nullptr; });
}

// Returns the small pictures of logs that steps keep on the screen (Step::keep_as). A picture stays empty until its
// step has ended, so that it gives nothing away.
std::vector<render::KeptLogs> kept_logs_of(const lesson::CompiledLesson& lesson, std::size_t step, bool has_ended) {
    std::vector<render::KeptLogs> pictures;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        if (lesson.step(i).keep_as.empty()) continue;
        pictures.push_back({.label = lesson.step(i).keep_as, .is_current = i == step});
        if (i < step || (i == step && has_ended)) pictures.back().logs = lesson.steps[i].kept_logs;
    }
    return pictures;
}

// Returns the notes as the first `step_count` steps leave them. Those that were named last are the current ones.
std::vector<FocusedNote> notes_after(const lesson::CompiledLesson& lesson, std::size_t step_count) {
    std::vector<FocusedNote> notes;
    for (const lesson::Note& note : lesson.lesson.notes) {
        FocusedNote& focused = notes.emplace_back(FocusedNote{note});
        for (std::size_t i = 0; i < step_count; ++i) {
            const std::vector<std::string>& named = lesson.step(i).notes;
            if (!named.empty()) focused.is_current = std::ranges::count(named, note.id) > 0;
            focused.is_visible |= focused.is_current;
        }
    }
    return notes;
}

std::vector<render::LessonNote> localized_notes(const std::vector<FocusedNote>& notes, std::string_view language) {
    std::vector<render::LessonNote> localized;
    for (const auto& [note, is_visible, is_current] : notes) {
        localized.push_back({.title = lesson::strip_markup(localized_text(note.title, language)),
                             .reason = lesson::strip_markup(localized_text(note.reason, language)),
                             .is_visible = is_visible,
                             .is_current = is_current});
        for (std::size_t source = 0; source < notes.size(); ++source) {
            if (std::ranges::count(note.follows_from, notes[source].note.id) > 0)
                localized.back().follows_from.push_back(source);
        }
    }
    return localized;
}

LessonFocus visible_parts(const lesson::CompiledLesson& lesson, const lesson::CompiledStep& compiled) {
    const auto is_visible = [&](Panel panel) { return !compiled.hidden.contains(name_of(panel)); };
    LessonFocus focus;
    focus.request_box = false;
    focus.layers = layers_without(compiled.hidden);
    focus.layers.log_table = has_log_table(lesson);
    // Space for clients and logs is reserved from the start, so that the nodes do not move when they appear. A
    // lesson with a table reserves it in all chapters. Any other lesson does so only in the chapters that show them.
    const auto chapter = focus.layers.log_table ? std::nullopt : std::optional(compiled.chapter);
    focus.layers.client_column = ever_shows(lesson, chapter, "clients");
    focus.layers.log_space = ever_shows(lesson, chapter, "logs");
    focus.message = compiled.open_message;
    focus.has_symbols = lesson.lesson.has_symbols;
    focus.timeline = is_visible(Panel::Timeline);
    focus.tabs = {};
    if (is_visible(Panel::Events)) focus.tabs.insert(Tab::Events);
    if (is_visible(Panel::Inspector)) focus.tabs.insert(Tab::Node);
    if (is_visible(Panel::Inspector) && focus.layers.clients) focus.tabs.insert(Tab::Clients);
    // The tabs Why, Roles, Code and Safety cite the paper's summaries, which assume that roles, terms and logs are
    // known.
    const bool knows_basics = focus.layers.roles && focus.layers.terms && focus.layers.logs;
    if (is_visible(Panel::Inspector) && knows_basics) {
        focus.tabs.insert(Tab::Why);
        focus.tabs.insert(Tab::Roles);
        focus.tabs.insert(Tab::Code);
        focus.tabs.insert(Tab::Safety);
    }
    if (points_at_code(lesson.lesson.chapters[compiled.chapter])) focus.tabs.insert(Tab::Code);
    return focus;
}

// Returns what the stage emphasizes during the step. Returns nullopt if the step neither dims the rest nor chooses its
// marks; the stage then looks as it does outside a lesson.
std::optional<render::LessonStep> subject_of(const lesson::CompiledLesson& lesson, std::size_t step) {
    if (!lesson.step(step).dim_rest && !lesson.step(step).marks) return std::nullopt;
    const lesson::CompiledStep& compiled = lesson.steps[step];
    // A step in which no time passes talks about the step before it, so it still shows what that one has changed. A
    // series of such steps with one number all talk about the same step.
    std::size_t source = step;
    while (source > 0 && lesson.steps[source].start == compiled.end &&
           lesson.steps[source - 1].episode == compiled.episode) {
        --source;
        if (!lesson.step(source + 1).has_same_number) break;
    }
    const lesson::Marks& marks = compiled.marks;
    render::LessonStep subject{.nodes = compiled.subject_nodes,
                               .marks = {.votes = marks.votes,
                                         .replica_count = marks.replica_count,
                                         .commit_index = marks.commit_index,
                                         .match_index = marks.match_index},
                               .start = compiled.start,
                               .end = compiled.end,
                               .changes_since = lesson.steps[source].start + 1};
    for (const raft::Command& command : compiled.subject_commands)
        subject.commands.push_back(render::short_command(command));
    return subject;
}

void add_choice_targets(LessonFocus& focus, const lesson::Question& question) {
    for (const lesson::Choice& choice : question.choices) {
        if (choice.kind == lesson::Choice::Kind::Node)
            focus.pointed_spots.emplace_back(render::Target(render::NodeTarget{choice.node}));
        if (choice.kind == lesson::Choice::Kind::Entry) {
            focus.pointed_spots.emplace_back(render::Target(render::EntryTarget{choice.node, choice.index}));
        }
    }
}

// A question about logs points only at whole logs, because the step's other targets may give away the answer.
void add_logs(LessonFocus& focus, const lesson::Step& content, const sim::World& world) {
    for (const sim::TextTarget& spot : lesson::resolve(content.pointers, world).targets) {
        const auto* part = std::get_if<sim::PartTarget>(&spot);
        if (part != nullptr && part->part == sim::NodePart::Log) focus.pointed_spots.push_back(spot);
    }
}

} // namespace

const lesson::PartPointer* pointer_at(const lesson::Step& step, Panel panel) {
    const lesson::PartPointer* found = nullptr;
    for (const lesson::Pointer& pointer : step.pointers) {
        const auto* part = std::get_if<lesson::PartPointer>(&pointer);
        if (part != nullptr && part->name == name_of(panel) && (found == nullptr || found->line.empty())) found = part;
    }
    return found;
}

bool LessonFocus::points_at(Panel panel) const {
    return std::ranges::find(pointed_panels, panel) != pointed_panels.end();
}

TabSet LessonFocus::pointed_tabs() const {
    TabSet result;
    if (points_at(Panel::Events)) result.insert(Tab::Events);
    if (points_at(Panel::Inspector)) result.insert(Tab::Node);
    if (points_at(Panel::Code)) result.insert(Tab::Code);
    return result;
}

LessonFocus focus_of(const lesson::CompiledLesson& lesson, std::size_t step, const sim::World& world) {
    const lesson::Step& content = lesson.step(step);
    LessonFocus focus = visible_parts(lesson, lesson.steps[step]);
    lesson::PointedAt pointed = lesson::resolve(content.pointers, world);
    focus.pointed_spots = std::move(pointed.targets);
    for (const std::string& part : pointed.parts) {
        if (const auto panel = panel_named(part)) focus.pointed_panels.push_back(*panel);
    }
    if (focus.points_at(Panel::LogTable)) {
        for (raft::NodeId node = 0; node < world.node_count(); ++node)
            focus.pointed_spots.emplace_back(sim::PartTarget{node, sim::NodePart::Log});
    }
    if (const lesson::PartPointer* code = pointer_at(content, Panel::Code)) focus.code_line = code->line;
    // Show the tabs that the lesson refers to, whichever tab the user had open.
    if (const TabSet tabs = focus.pointed_tabs(); !tabs.empty()) focus.tabs = tabs;
    focus.dim_rest = content.dim_rest;
    focus.step = subject_of(lesson, step);
    focus.kept_logs = kept_logs_of(lesson, step, world.now >= lesson.steps[step].end);
    focus.notes = notes_after(lesson, step + 1);
    focus.is_about_notes = !content.notes.empty() && content.pointers.empty();
    const raft::NodeSet camera = lesson.steps[step].camera;
    focus.camera = {.from = camera, .to = camera, .progress = 1};
    focus.request_box = focus.points_at(Panel::Request);
    return focus;
}

LessonFocus question_focus_of(const lesson::CompiledLesson& lesson, std::size_t step, const sim::World& world) {
    LessonFocus focus = visible_parts(lesson, lesson.steps[step]);
    // The card of a message that has not been sent yet could give the answer away.
    if (focus.message >= world.network.next_id()) focus.message = 0;
    focus.tabs.erase(Tab::Code); // it has the rule that the question asks for, and marks a flaw
    add_choice_targets(focus, *lesson.step(step).question);
    add_logs(focus, lesson.step(step), world);
    focus.step = subject_of(lesson, step);
    focus.kept_logs = kept_logs_of(lesson, step, /*has_ended=*/false);
    focus.notes = notes_after(lesson, step);
    return focus;
}

LessonFocus focus_of(const LessonPlayer& lesson, const sim::World& world) {
    if (lesson.taken_over()) {
        LessonFocus everything;
        everything.layers.log_table = has_log_table(lesson.lesson());
        return everything;
    }
    if (lesson.phase() == LessonPlayer::Phase::Asking) return question_focus_of(lesson.lesson(), lesson.step(), world);
    if (!lesson.expects_answer()) return focus_of(lesson.lesson(), lesson.step(), world);
    // The step is playing towards the answer to its question, which its pointers must not give away.
    LessonFocus focus = visible_parts(lesson.lesson(), lesson.compiled_step());
    focus.tabs.erase(Tab::Code);
    add_logs(focus, lesson.content(), world);
    focus.step = subject_of(lesson.lesson(), lesson.step());
    focus.kept_logs = kept_logs_of(lesson.lesson(), lesson.step(), /*has_ended=*/false);
    focus.notes = notes_after(lesson.lesson(), lesson.step());
    return focus;
}

render::View view_with_focus(render::View view, const LessonFocus& focus, std::string_view language) {
    view.visible = focus.layers;
    view.highlighted = focus.pointed_spots;
    view.dim_rest = focus.dim_rest;
    view.step = focus.step;
    view.kept_logs = focus.kept_logs;
    view.notes = localized_notes(focus.notes, language);
    view.is_about_notes = focus.is_about_notes;
    view.camera = focus.camera;
    return view;
}

std::optional<std::size_t> choice_at(const lesson::Question& question, const render::Target& target) {
    const auto matches = [&](const lesson::Choice& choice) {
        // A click on a node also chooses its entry, unless two of its entries are choices.
        const bool on_stage = choice.kind == lesson::Choice::Kind::Node || choice.kind == lesson::Choice::Kind::Entry;
        const bool is_entry = choice.kind == lesson::Choice::Kind::Entry;
        return (on_stage && target == render::Target(render::NodeTarget{choice.node})) ||
               (is_entry && target == render::Target(render::EntryTarget{choice.node, choice.index}));
    };
    if (std::ranges::count_if(question.choices, matches) != 1) return std::nullopt;
    return static_cast<std::size_t>(std::ranges::find_if(question.choices, matches) - question.choices.begin());
}

render::Camera advance_camera(render::Camera camera, raft::NodeSet target, double seconds) {
    const bool moving = camera.progress < 1;
    if (moving && target == camera.from) {
        // The new target is where the camera came from, so reverse the move.
        std::swap(camera.from, camera.to);
        camera.progress = 1 - camera.progress;
    }
    camera.progress = std::min(1.0F, camera.progress + static_cast<float>(seconds / kCameraMoveSeconds));
    // If the target changes during a move, the camera first completes that move.
    if (camera.progress >= 1 && target != camera.to) camera = {.from = camera.to, .to = target, .progress = 0};
    return camera;
}

} // namespace app
