#include "app/lab/ui/setting_controls.h"

#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/lab/lab_text.h"

namespace app {
namespace {

using lab::Setting;
using Stops = std::vector<std::int64_t>; // the values at which a slider rests, in ascending order

constexpr ImGuiTreeNodeFlags kSectionFlags =
    ImGuiTreeNodeFlags_NoTreePushOnOpen | ImGuiTreeNodeFlags_FramePadding | ImGuiTreeNodeFlags_SpanAvailWidth;

// --- Sliders ---

// Adds round durations between `min` and `max` as stops, at most ten for each power of ten. Below 10 ms, it adds only
// whole milliseconds and durations that are 1, 2 or 5 times a power of ten.
void add_round_times(Stops& stops, sim::Time min, sim::Time max) {
    for (sim::Time decade = 100; decade <= max; decade *= 10) {
        for (const sim::Time tenths : {10, 12, 15, 20, 25, 30, 40, 50, 60, 75}) {
            const sim::Time time = decade * tenths / 10;
            const bool is_round = time >= 10 * sim::kMillisecond || tenths == 10 || tenths == 20 || tenths == 50 ||
                                  time % sim::kMillisecond == 0;
            if (is_round && min <= time && time <= max) stops.push_back(time);
        }
    }
}

// The slider of a time reaches somewhat beyond the values of its sweep. The user can type any other value.
Stops stops_of(Setting setting, const lab::Settings& settings) {
    const lab::SettingInfo& info = lab::info(setting);
    Stops stops;
    if (!info.is_time()) {
        const bool is_percent = info.kind == lab::SettingInfo::Kind::Percent;
        std::int64_t value = info.limits.min;
        while (value <= settings.max_of(setting)) {
            stops.push_back(value);
            const bool has_coarse_steps = is_percent && value >= 5;
            value += has_coarse_steps ? 5 : 1;
        }
        return stops;
    }
    const std::vector<lab::Value> usual = lab::parse_values(setting, info.values);
    if (info.limits.min == 0 || !info.name_of_zero.empty()) stops.push_back(0);
    add_round_times(stops, std::max(info.limits.min, usual.front().min / 5), usual.back().min * 5);
    return stops;
}

// Returns the index of the first stop that is not below the value, or else of the last stop.
int index_of_stop(const Stops& stops, std::int64_t value) {
    return static_cast<int>(std::lower_bound(stops.begin(), stops.end() - 1, value) - stops.begin());
}

std::int64_t moved_by_stops(const Stops& stops, std::int64_t value, int steps) {
    // A value between two stops already has the index of the next one.
    if (steps == 1 && !std::ranges::binary_search(stops, value)) steps = 0;
    const int index = std::clamp(index_of_stop(stops, value) + steps, 0, static_cast<int>(stops.size()) - 1);
    return stops[static_cast<std::size_t>(index)];
}

// Returns the number of stops by which the arrow keys move the last item.
int arrow_steps() {
    if (!ImGui::IsItemFocused()) return 0;
    int steps = 0;
    for (const ImGuiKey key : {ImGuiKey_LeftArrow, ImGuiKey_RightArrow}) {
        ImGui::SetKeyOwner(key, ImGui::GetItemID()); // otherwise they would move the focus
        if (ImGui::IsKeyPressed(key)) steps += key == ImGuiKey_LeftArrow ? -1 : 1;
    }
    return steps;
}

// The parts of a slider on the screen.
struct SliderLayout {
    render::Rect track;
    float radius = 0;   // of a handle
    float pitch = 0;    // the distance between two stops
    float first_x = 0;  // the center of the first handle
    float second_x = 0; // equals `first_x` unless the value is a range
};

struct HandleMove {
    bool is_second_handle = false;
    int steps = 0; // the number of stops, to the right if it is positive
};

// Call while the slider is dragged. Returns the move that brings the grabbed handle to the mouse.
HandleMove dragged_handle_move(const SliderLayout& layout, bool is_range) {
    ImGuiStorage& drag = *ImGui::GetStateStorage();
    const float mouse = ImGui::GetIO().MousePos.x;
    if (ImGui::IsItemActivated()) {
        const bool grabs_second = is_range && mouse > (layout.first_x + layout.second_x) / 2;
        const float offset = mouse - (grabs_second ? layout.second_x : layout.first_x);
        drag.SetBool(ImGui::GetID("grabs_second"), grabs_second);
        drag.SetFloat(ImGui::GetID("grab_offset"), std::abs(offset) <= layout.radius ? offset : 0);
    }
    if (!ImGui::IsMousePosValid()) return {};

    const bool is_second = drag.GetBool(ImGui::GetID("grabs_second"));
    const float grab_offset = drag.GetFloat(ImGui::GetID("grab_offset"));
    const float handle_x = is_second ? layout.second_x : layout.first_x;
    const float wanted_x = std::clamp(mouse - grab_offset, layout.track.x, layout.track.right());
    return {is_second, static_cast<int>(std::lround((wanted_x - handle_x) / layout.pitch))};
}

void draw_setting_slider(const Style& style, const SliderLayout& layout) {
    const render::Theme& theme = style.theme;
    const float y = layout.track.y + layout.track.height / 2;
    const float half_height = 0.17F * style.em;
    const render::Rect rail{layout.track.x, y - half_height, layout.track.width, 2 * half_height};
    const render::Rect between_handles{layout.first_x, rail.y, layout.second_x - layout.first_x, rail.height};
    render::Scene scene{.shapes = {render::Box{rail, half_height, theme.ring_track, {}},
                                   render::Box{between_handles, 0, theme.text, {}}}};
    const render::Color fill = ImGui::IsItemHovered() ? theme.sunken : theme.surface;
    for (const float x : {layout.first_x, layout.second_x})
        scene.shapes.emplace_back(render::Circle{{x, y}, layout.radius - 1, fill, {theme.text, 0.11F * style.em}});
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {0, 0});
}

// Draws the slider and returns its new value. For a range, the first handle moves both ends, and the second sets the
// width on a scale of its own. On a common scale the ends of 150–155 ms would be one pixel apart.
lab::Value slider_track(const Style& style, Setting setting, const lab::Settings& settings) {
    const lab::SettingInfo& info = lab::info(setting);
    const bool is_range = info.kind == lab::SettingInfo::Kind::Range;
    const Stops starts = stops_of(setting, settings);
    Stops widths{0};
    if (is_range) add_round_times(widths, info.limits.min, starts.back());
    std::int64_t start = settings.get(setting).min;
    std::int64_t width = settings.get(setting).max - start;

    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 size{std::max(4 * style.em, ImGui::GetContentRegionAvail().x),
                      std::max(std::round(1.5F * style.em), style.touch_size)};
    const float radius = style.em * (style.touch_size > 0 ? 0.85F : 0.55F);
    const float gap = is_range ? 2 * radius : 0;
    const std::size_t intervals = std::max<std::size_t>(1, (starts.size() - 1) + (widths.size() - 1));
    const float pitch = (size.x - 2 * radius - gap) / static_cast<float>(intervals);
    const float first_x = corner.x + radius + pitch * static_cast<float>(index_of_stop(starts, start));
    const float second_x = first_x + gap + pitch * static_cast<float>(index_of_stop(widths, width));
    const SliderLayout layout{{corner.x, corner.y, size.x, size.y}, radius, pitch, first_x, second_x};
    const std::string label =
        settings_text(settings, {&setting, 1}, style.catalog) + "###slider_" + std::string(info.name);
    ImGui::InvisibleButton(label.c_str(), size, ImGuiButtonFlags_EnableNav);

    HandleMove move{.is_second_handle = is_range && ImGui::GetIO().KeyShift, .steps = arrow_steps()};
    if (collects_accessibility()) {
        move.steps += describe_slider(setting_name(setting, style.catalog),
                                      setting_value_text(setting, settings.get(setting), style.catalog),
                                      static_cast<double>((first_x - corner.x) / size.x));
    }
    if (ImGui::IsItemActive() && ImGui::IsMouseDown(ImGuiMouseButton_Left))
        move = dragged_handle_move(layout, is_range);
    if (move.steps != 0) {
        if (move.is_second_handle) {
            width = moved_by_stops(widths, width, move.steps);
        } else {
            start = moved_by_stops(starts, start, move.steps);
        }
    }

    draw_setting_slider(style, layout);
    return {start, std::min(start + width, info.limits.max)};
}

// --- Rows ---

// Draws a name, and leaves the cursor where a control of this width ends at the right edge, if necessary in the next
// row.
void row_name(const Style& style, std::string_view name, float control_width) {
    const float right = ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x;
    if (text_width(name) + control_width + 0.3F * style.em <= ImGui::GetContentRegionAvail().x) {
        ImGui::AlignTextToFramePadding();
        text_colored(name, style.theme.text);
        ImGui::SameLine();
    } else {
        text_wrapped(name, style.theme.text);
    }
    ImGui::SetCursorPosX(right - control_width);
}

// Returns the index of the choice that the user selects. Without a name, the box takes the whole row, and screen
// readers get the text "spoken.ID".
std::optional<std::size_t> choice_row(const Style& style, std::string_view name, std::string_view id,
                                      const std::vector<std::string>& choices, const std::string& current) {
    float width = ImGui::GetContentRegionAvail().x;
    if (!name.empty()) {
        width = std::min(width, text_width(current) + ImGui::GetFrameHeight() + 1.5F * style.em);
        row_name(style, name, width);
    }
    std::optional<std::size_t> selected;
    const std::string label = "###" + std::string(id);
    const ImGuiID combo = ImGui::GetID(label.c_str());
    const bool is_open = begin_combo(style, label.c_str(), current.c_str(), width);
    if (AccessibleNode* node = accessible_item(combo); node != nullptr && name.empty())
        node->name = style.text("spoken." + std::string(id));
    if (!is_open) return selected;
    for (std::size_t i = 0; i < choices.size(); ++i) {
        if (combo_item(choices[i] + "###choice" + std::to_string(i), choices[i] == current)) selected = i;
    }
    end_combo();
    return selected;
}

// Draws a numeric setting as a row with its name and a text field, and a slider below it.
void number_rows(const Style& style, Setting setting, LabView& view, std::optional<Setting>& mistyped) {
    const std::string current = setting_value_text(setting, view.settings.get(setting), style.catalog);
    const std::string id = "###value_" + std::string(lab::info(setting).name);
    const float padding = std::round(0.4F * style.em);
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {padding, row_padding_y(style, std::round(0.15F * style.em))});
    ImGui::PushStyleVarY(ImGuiStyleVar_ItemSpacing, std::round(0.1F * style.em));
    const float width =
        std::max(text_width(current) * 1.08F + 2 * padding, std::max(4.5F * style.em, style.touch_size));
    row_name(style, setting_name(setting, style.catalog), width);
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        std::string typed = current;
        ImGui::SetNextItemWidth(width);
        ImGui::InputText(id.c_str(), &typed, ImGuiInputTextFlags_AutoSelectAll);
        describe_field(typed);
        if (ImGui::IsItemDeactivatedAfterEdit() && typed != current) {
            if (const auto value = lab::parse_value(setting, typed)) {
                view.set(setting, *value);
            } else {
                mistyped = setting;
            }
        }
    }
    ImGui::PopStyleVar(2);
    if (const lab::Value value = slider_track(style, setting, view.settings); value != view.settings.get(setting))
        view.set(setting, value);
}

void setting_control(const Style& style, Setting setting, LabView& view, std::optional<Setting>& mistyped) {
    const lab::SettingInfo& info = lab::info(setting);
    const std::string name = setting_name(setting, style.catalog);
    if (!info.has_names()) {
        number_rows(style, setting, view, mistyped);
        return;
    }
    const std::vector<lab::Value> values = lab::offered_values(setting);
    if (info.kind == lab::SettingInfo::Kind::Switch) {
        bool is_on = view.settings[setting] != 0;
        if (checkbox(style, (name + "###" + std::string(info.name)).c_str(), &is_on))
            view.set(setting, values[is_on ? 1 : 0]);
        return;
    }
    std::vector<std::string> texts;
    std::ranges::transform(values, std::back_inserter(texts),
                           [&](lab::Value value) { return setting_value_text(setting, value, style.catalog); });
    const std::string current = setting_value_text(setting, view.settings.get(setting), style.catalog);
    if (const auto chosen = choice_row(style, name, info.name, texts, current)) view.set(setting, values[*chosen]);
}

// Draws the choice of the experiment's setups. A setup stays selected while only the first slider has moved.
void setup_row(const Style& style, const lab::Experiment& experiment, LabView& view) {
    std::vector<std::string> titles;
    std::string current(style.text("lab.own_settings"));
    const Setting main = experiment.sliders.front();
    for (const lab::Setup& setup : experiment.setups) {
        titles.push_back(localized_text(setup.title, style.language));
        if (setup.settings.with(main, view.settings.get(main)) == view.settings) current = titles.back();
    }
    if (const auto chosen = choice_row(style, "", "setup", titles, current))
        view = {.settings = experiment.setups[*chosen].settings, .sweep = view.sweep, .trials = view.trials};
}

void sweep_row(const Style& style, const lab::Experiment& experiment, LabView& view) {
    std::vector<std::optional<Setting>> sweeps(experiment.sliders.begin(), experiment.sliders.end());
    if (experiment.unit != lab::Unit::YesOrNo) sweeps.insert(sweeps.begin(), std::nullopt);
    sweeps.insert(sweeps.end(), experiment.more_sliders.begin(), experiment.more_sliders.end());
    const auto text_of = [&](std::optional<Setting> sweep) {
        return sweep ? style.catalog.fill("lab.sweep", {{"name", setting_name(*sweep, style.catalog)}})
                     : std::string(style.text("lab.distribution"));
    };
    std::vector<std::string> texts;
    std::ranges::transform(sweeps, std::back_inserter(texts), text_of);
    if (const auto chosen = choice_row(style, "", "sweep", texts, text_of(view.sweep))) view.sweep = sweeps[*chosen];
}

void keep_buttons(const Style& style, LabView& view) {
    const bool is_kept = std::ranges::count(view.kept, view.settings) > 0;
    ImGui::BeginDisabled(is_kept);
    if (ImGui::Button(style.imgui_label(is_kept ? "lab.kept" : "lab.keep", "keep").c_str())) view.keep(view.settings);
    ImGui::EndDisabled();
    if (view.kept.empty()) return;
    const std::string label = style.imgui_label("lab.clear", "clear");
    continue_row(style, label);
    if (ImGui::Button(label.c_str())) view.kept.clear();
}

// The settings that the experiment names come first. All others follow, because a preset or a link may have changed
// them.
void more_settings(const Style& style, const lab::Experiment& experiment, LabView& view,
                   std::optional<Setting>& mistyped) {
    constexpr std::array<std::size_t, 3> kCounts{100, 1000, kMaxWindowTrials};
    std::vector<std::string> texts;
    std::ranges::transform(kCounts, std::back_inserter(texts), count_text);
    if (const auto chosen = choice_row(style, style.text("lab.trials"), "trials", texts, count_text(view.trials))) {
        view.trials = kCounts[*chosen];
        view.trial.reset();
    }
    for (const Setting setting : experiment.more_sliders)
        setting_control(style, setting, view, mistyped);
    if (!ImGui::TreeNodeEx(style.imgui_label("lab.all_settings", "all_settings").c_str(), kSectionFlags)) return;
    for (const Setting setting : lab::kSettings) {
        const auto is_in = [setting](const std::vector<Setting>& list) {
            return std::ranges::count(list, setting) > 0;
        };
        if (!is_in(experiment.sliders) && !is_in(experiment.more_sliders) && !is_in(experiment.fixed))
            setting_control(style, setting, view, mistyped);
    }
}

} // namespace

LabView setting_controls(const Style& style, const lab::Experiment& experiment, LabView view,
                         std::optional<Setting>& mistyped) {
    if (!experiment.setups.empty()) setup_row(style, experiment, view);
    for (const Setting setting : experiment.sliders)
        setting_control(style, setting, view, mistyped);
    keep_buttons(style, view);
    sweep_row(style, experiment, view);
    if (ImGui::TreeNodeEx(style.imgui_label("lab.more", "more").c_str(), kSectionFlags))
        more_settings(style, experiment, view, mistyped);
    return view;
}

} // namespace app
