#include "app/lesson/lesson_focus.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace app {
namespace {

using Layer = std::pair<std::string_view, bool render::VisibleParts::*>;
constexpr std::array kLayers{
    Layer{"roles", &render::VisibleParts::roles}, Layer{"values", &render::VisibleParts::values},
    Layer{"terms", &render::VisibleParts::terms}, Layer{"rings", &render::VisibleParts::rings},
    Layer{"logs", &render::VisibleParts::logs},   Layer{"clients", &render::VisibleParts::clients},
    Layer{"links", &render::VisibleParts::links}, Layer{"messages", &render::VisibleParts::messages},
};

// In the order of Panel. Only the first kHideablePanelCount can be hidden; the log table is hidden with the inspector.
constexpr std::array<std::string_view, 6> kPanels{"timeline", "inspector", "events", "top_bar", "request", "log_table"};
constexpr std::size_t kHideablePanelCount = 3;

constexpr auto kHideableNames = [] {
    std::array<std::string_view, kLayers.size() + kHideablePanelCount> names;
    auto end = std::ranges::transform(kLayers, names.begin(), &Layer::first).out;
    std::ranges::copy(std::span(kPanels).first<kHideablePanelCount>(), end);
    return names;
}();

} // namespace

lesson::PartNames lesson_parts() {
    return {.to_hide = kHideableNames, .to_point_at = kPanels};
}

namespace {

std::optional<Panel> panel_named(std::string_view name) {
    const auto found = std::ranges::find(kPanels, name);
    if (found == kPanels.end()) return std::nullopt;
    return static_cast<Panel>(found - kPanels.begin());
}

} // namespace

std::string_view name_of(Panel panel) {
    return kPanels[static_cast<std::size_t>(panel)];
}

namespace {

// All layers of the stage except the hidden ones.
render::VisibleParts layers_without(const lesson::HiddenParts& hidden) {
    render::VisibleParts layers;
    for (const auto& [name, layer] : kLayers)
        layers.*layer = !hidden.contains(name);
    return layers;
}

// A chapter that never shows clients or logs reserves no space for them. Other chapters reserve it from the start, so
// that the nodes do not move when they appear.
bool ever_shows(const lesson::CompiledLesson& lesson, std::size_t chapter, std::string_view layer) {
    return std::ranges::any_of(lesson.steps, [&](const lesson::CompiledStep& step) {
        return step.chapter == chapter && !step.hidden.contains(layer);
    });
}

LessonFocus visible_parts(const lesson::CompiledLesson& lesson, const lesson::CompiledStep& compiled) {
    const auto is_visible = [&](Panel panel) { return !compiled.hidden.contains(name_of(panel)); };
    LessonFocus focus;
    focus.request_box = false;
    focus.layers = layers_without(compiled.hidden);
    focus.layers.client_column = ever_shows(lesson, compiled.chapter, "clients");
    focus.layers.log_space = ever_shows(lesson, compiled.chapter, "logs");
    focus.has_symbols = lesson.lesson.has_symbols;
    focus.log_view = lesson.lesson.chapters[compiled.chapter].steps[compiled.index_in_chapter].log_view;
    focus.timeline = is_visible(Panel::Timeline);
    focus.tabs = {};
    if (is_visible(Panel::Events)) focus.tabs.insert(Tab::Events);
    if (is_visible(Panel::Inspector)) focus.tabs.insert(Tab::Node);
    if (is_visible(Panel::Inspector) && focus.layers.logs) focus.tabs.insert(Tab::Logs);
    if (is_visible(Panel::Inspector) && focus.layers.clients) focus.tabs.insert(Tab::Clients);
    // The tabs Why, Rules and Safety cite the paper's summaries, which assume that roles, terms and logs are known.
    const bool knows_basics = focus.layers.roles && focus.layers.terms && focus.layers.logs;
    if (is_visible(Panel::Inspector) && knows_basics) {
        focus.tabs.insert(Tab::Why);
        focus.tabs.insert(Tab::Rules);
        focus.tabs.insert(Tab::Safety);
    }
    return focus;
}

// Only a step that dims the rest has one subject. It also shows what the step before it has changed.
std::optional<render::Narration> narration_of(const lesson::CompiledLesson& lesson, std::size_t step,
                                              const lesson::Texts& texts, const sim::World& world) {
    // The stage looks for English keywords in the text, and only in lessons that set "symbols".
    const bool is_read = lesson.lesson.has_symbols && std::ranges::count(lesson.lesson.languages, "en") > 0;
    if (!is_read || !lesson.step(step).dim_rest) return std::nullopt;
    const lesson::CompiledStep& compiled = lesson.steps[step];
    const bool continues = step > 0 && lesson.steps[step - 1].episode == compiled.episode;
    render::Narration narration{.text = lesson::strip_markup(texts.in("en")),
                                .nodes = {},
                                .step_start = compiled.start,
                                .step_end = compiled.end,
                                .changes_since = continues ? lesson.steps[step - 1].start + 1 : compiled.start};
    for (const render::Mention& mention : render::find_mentions(narration.text, world.node_count())) {
        if (mention.kind == render::Mention::Kind::Node)
            narration.nodes.insert(static_cast<raft::NodeId>(mention.number()));
    }
    return narration;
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

bool LessonFocus::points_at(Panel panel) const {
    return std::ranges::find(pointed_panels, panel) != pointed_panels.end();
}

TabSet LessonFocus::pointed_tabs() const {
    TabSet result;
    if (points_at(Panel::Events)) result.insert(Tab::Events);
    if (points_at(Panel::Inspector)) result.insert(Tab::Node);
    if (points_at(Panel::LogTable)) result.insert(Tab::Logs);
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
    // Show the tabs that the lesson refers to, whichever tab the user had open.
    if (const TabSet tabs = focus.pointed_tabs(); !tabs.empty()) focus.tabs = tabs;
    focus.dim_rest = content.dim_rest;
    focus.narration = narration_of(lesson, step, content.text, world);
    const raft::NodeSet camera = lesson.steps[step].camera;
    focus.camera = {.from = camera, .to = camera, .progress = 1};
    focus.request_box = focus.points_at(Panel::Request);
    return focus;
}

LessonFocus question_focus_of(const lesson::CompiledLesson& lesson, std::size_t step, const sim::World& world) {
    LessonFocus focus = visible_parts(lesson, lesson.steps[step]);
    add_choice_targets(focus, *lesson.step(step).question);
    add_logs(focus, lesson.step(step), world);
    focus.narration = narration_of(lesson, step, lesson.step(step).question->text, world);
    return focus;
}

LessonFocus focus_of(const LessonPlayer& lesson, const sim::World& world) {
    if (lesson.taken_over()) return {};
    if (lesson.phase() == LessonPlayer::Phase::Asking) return question_focus_of(lesson.lesson(), lesson.step(), world);
    if (!lesson.expects_answer()) return focus_of(lesson.lesson(), lesson.step(), world);
    LessonFocus focus = visible_parts(lesson.lesson(), lesson.compiled_step());
    add_logs(focus, lesson.content(), world);
    focus.narration = narration_of(lesson.lesson(), lesson.step(), lesson.content().text, world);
    return focus;
}

render::View view_with_focus(render::View view, const LessonFocus& focus) {
    view.visible = focus.layers;
    view.highlighted = focus.pointed_spots;
    view.dim_rest = focus.dim_rest;
    view.narration = focus.narration;
    view.camera = focus.camera;
    view.log_view = focus.log_view;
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
