#include "app/play/lesson/lesson_focus.h"

#include <algorithm>
#include <span>
#include <utility>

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
        if (lesson.step(i).log_view || lesson.step(i).open || !lesson.step(i).keep_as.empty()) return true;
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
    // A step in which no time passes talks about the step before it, so it still shows what that one has changed.
    const bool looks_back =
        compiled.start == compiled.end && step > 0 && lesson.steps[step - 1].episode == compiled.episode;
    const lesson::Marks& marks = compiled.marks;
    render::LessonStep subject{.nodes = compiled.subject_nodes,
                               .marks = {.votes = marks.votes,
                                         .replica_count = marks.replica_count,
                                         .commit_index = marks.commit_index,
                                         .match_index = marks.match_index},
                               .start = compiled.start,
                               .end = compiled.end,
                               .changes_since = (looks_back ? lesson.steps[step - 1].start : compiled.start) + 1};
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
    // A step that asks for the table of logs wants an overview, so its camera does not apply.
    const raft::NodeSet camera = content.log_view ? raft::NodeSet{} : lesson.steps[step].camera;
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
    return focus;
}

render::View view_with_focus(render::View view, const LessonFocus& focus) {
    view.visible = focus.layers;
    view.highlighted = focus.pointed_spots;
    view.dim_rest = focus.dim_rest;
    view.step = focus.step;
    view.kept_logs = focus.kept_logs;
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
