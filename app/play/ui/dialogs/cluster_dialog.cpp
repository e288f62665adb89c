#include "app/play/ui/dialogs/cluster_dialog.h"

#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/cluster_form.h"
#include "app/play/session/play_overlays.h"
#include "app/play/session/run_actions.h"
#include "app/play/text/unusual_settings_text.h"
#include "render/scene/format.h"

namespace app {
namespace {

constexpr float kLabelWidth = 12; // em
constexpr float kFieldWidth = 5.5F;
constexpr float kNarrowWidth = 34; // in a narrower dialog the labels are above the fields
constexpr float kTimingWidth = 44;
// Wide enough for the extensions to fit in two lines, which leaves space for warnings below the buttons.
constexpr float kNewClusterWidth = 70;
constexpr float kHeadingWidth = 10;
constexpr float kMinWidthForHeadings = 62; // in a narrower dialog the headings are above their groups

bool is_narrow(const Style& style) {
    return ImGui::GetWindowWidth() < style.em * kNarrowWidth;
}

// Returns where the labels begin: to the right of the group headings, or at 0 if the headings are above their groups.
float label_x(const Style& style) {
    return ImGui::GetWindowWidth() < style.em * kMinWidthForHeadings ? 0 : style.em * kHeadingWidth;
}

// Begins a group of rows. In a wide dialog, the heading is beside the first row to save height.
void group_heading(const Style& style, std::string_view key, bool is_first = false) {
    if (!is_first) {
        // The line is closer to its neighbors than a row, so that the warnings still fit in a window of 720 pixels.
        const float overlap = std::round(style.em * 0.15F);
        ImGui::SetCursorPosY(ImGui::GetCursorPosY() - overlap);
        ImGui::Separator();
        ImGui::SetCursorPosY(ImGui::GetCursorPosY() - overlap);
    }
    const bool beside = label_x(style) > 0;
    if (beside) ImGui::AlignTextToFramePadding();
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(style.text(key), style.theme.text);
    }
    if (beside) ImGui::SameLine();
}

// Draws a label, so that the fields start at the same horizontal position in every row.
void field_label(const Style& style, std::string_view key) {
    if (label_x(style) > 0) ImGui::SetCursorPosX(label_x(style));
    ImGui::AlignTextToFramePadding();
    text_colored(style.text(key), style.theme.muted_text);
    if (!is_narrow(style)) ImGui::SameLine(label_x(style) + style.em * kLabelWidth);
}

// A number field with two buttons that change it by one step. A narrow dialog has no space for the buttons.
bool cluster_number_field(const Style& style, ClusterForm& form, ClusterField field, const char* id, bool invalid) {
    ImGui::SetNextItemWidth(style.em * kFieldWidth);
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, invalid ? std::max(1.0F, 0.09F * style.em) : 0);
    ImGui::PushStyleColor(ImGuiCol_Border, to_u32(style.theme.trouble_text));
    const std::string name = std::string("###") + id;
    const bool entered = ImGui::InputText(name.c_str(), &form.text(field),
                                          ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_AutoSelectAll);
    describe_field(form.text(field));
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
    if (is_narrow(style)) return entered;
    const ImVec2 button_size{ImGui::GetFrameHeight(), ImGui::GetFrameHeight()};
    ImGui::PushItemFlag(ImGuiItemFlags_ButtonRepeat, true);
    for (const int direction : {-1, 1}) {
        ImGui::SameLine(0, style.em * 0.25F);
        const std::string button = std::string(direction < 0 ? "−###less_" : "+###more_") + id;
        if (ImGui::Button(button.c_str(), button_size)) step_field(form, field, direction);
        name_item(style.text(direction < 0 ? "spoken.decrease" : "spoken.increase"));
    }
    ImGui::PopItemFlag();
    return entered;
}

void unit_label(const Style& style, std::string_view text) {
    ImGui::SameLine(0, style.em * 0.5F);
    ImGui::AlignTextToFramePadding();
    text_colored(text, style.theme.muted_text);
}

// Draws a button for each cluster size.
// The digit keys also select a number, unless the user is typing in a field. Returns whether one of the buttons has the
// keyboard focus.
bool node_count_row(const Style& style, ClusterForm& form, bool focus) {
    bool focused = false;
    field_label(style, "setup.nodes");
    const AccessibleGroup group(style.text("setup.nodes"));
    for (int nodes = 1; nodes <= static_cast<int>(raft::kMaxNodes); ++nodes) {
        if (nodes > 1) ImGui::SameLine(0, style.em * 0.25F);
        if (ImGui::GetContentRegionAvail().x < button_width(style, "9")) ImGui::NewLine();
        const auto digit = static_cast<ImGuiKey>(ImGuiKey_0 + nodes);
        const auto keypad_digit = static_cast<ImGuiKey>(ImGuiKey_Keypad0 + nodes);
        const bool pressed = ImGui::IsKeyPressed(digit, false) || ImGui::IsKeyPressed(keypad_digit, false);
        const bool typed = pressed && !ImGui::GetIO().WantTextInput;
        if (typed) form.nodes = nodes;
        if (typed || (focus && form.nodes == nodes)) ImGui::SetKeyboardFocusHere();
        const std::string name = std::to_string(nodes);
        if (segment_button(style, name + "###nodes_" + name, form.nodes == nodes)) form.nodes = nodes;
        focused |= ImGui::IsItemFocused();
    }
    return focused;
}

// Selects the number of initial members. The other nodes are up, but cannot vote until they join.
void members_row(const Style& style, ClusterForm& form) {
    if (form.nodes < 2) return;
    field_label(style, "setup.members");
    const AccessibleGroup group(style.text("setup.members"));
    const int selected = initial_members(form);
    for (int members = 1; members <= form.nodes; ++members) {
        if (members > 1) ImGui::SameLine(0, style.em * 0.25F);
        if (ImGui::GetContentRegionAvail().x < button_width(style, "9")) ImGui::NewLine();
        const std::string name = std::to_string(members);
        // 0 means all nodes, even if the number of nodes changes later.
        if (segment_button(style, name + "###members_" + name, selected == members))
            form.members = members == form.nodes ? 0 : members;
    }
    const std::string suffix(style.text("setup.members_unit"));
    const float used = ImGui::GetItemRectMax().x - ImGui::GetCursorScreenPos().x + style.em * 0.5F;
    const bool fits = used + ImGui::CalcTextSize(suffix.c_str()).x <= ImGui::GetContentRegionAvail().x;
    if (selected < form.nodes && fits) unit_label(style, suffix);
}

// The buttons of one field, wrapped onto as many lines as necessary.
class SegmentGroup {
  public:
    SegmentGroup(const Style& style, std::string_view field) : style_(style), group_(style.text(field)) {
        field_label(style, field);
    }

    bool add(const std::string& name, bool selected) {
        if (!first_) ImGui::SameLine(0, style_.em * 0.25F);
        first_ = false;
        if (ImGui::GetContentRegionAvail().x < button_width(style_, name)) {
            ImGui::NewLine();
            if (!is_narrow(style_)) ImGui::SetCursorPosX(label_x(style_) + style_.em * kLabelWidth);
        }
        return segment_button(style_, name, selected);
    }

  private:
    const Style& style_;
    AccessibleGroup group_;
    bool first_ = true;
};

void preset_row(const Style& style, ClusterForm& form) {
    SegmentGroup presets(style, "setup.like");
    for (const sim::ClusterPreset& preset : sim::kClusterPresets) {
        const std::string key = "setup.like_" + std::string(preset.id);
        if (presets.add(style.imgui_label(key, "like_" + std::string(preset.id)), matches_preset(form, preset))) {
            apply_preset(form, preset);
        }
        item_tooltip(style, style.text(key + ".source"));
    }
}

template <class Choice>
void two_choice_row(const Style& style, std::string_view field, Choice& selected, std::string_view first,
                    Choice first_value, std::string_view second, Choice second_value) {
    SegmentGroup segments(style, field);
    for (const auto& [id, choice] : {std::pair(first, first_value), std::pair(second, second_value)}) {
        if (segments.add(style.imgui_label("setup." + std::string(id), id), selected == choice)) selected = choice;
    }
}

void back_up_row(const Style& style, ClusterForm& form) {
    using enum raft::BackUp;
    SegmentGroup segments(style, "setup.back_up");
    for (const auto& [id, choice] : {std::pair("back_up_decrement", Decrement), std::pair("back_up_by_one", ByOne),
                                     std::pair("back_up_by_term", ByTerm)}) {
        const std::string key = "setup." + std::string(id);
        if (segments.add(style.imgui_label(key, id), form.back_up == choice)) form.back_up = choice;
        item_tooltip(style, style.text(key + ".means"));
    }
}

// Leases require that nodes do not vote while they hear from a leader. Enabling leases enables that rule, and disabling
// the rule disables leases. Leases also enable the no-op entry, because a leader reads through the log until an entry
// of its own term is committed.
void keep_leases_safe(raft::RuleSet& extensions, raft::Rule changed) {
    const bool lease = extensions.contains(raft::Rule::ReadByLease);
    if (changed == raft::Rule::ReadByLease && lease) {
        extensions.insert(raft::Rule::DisregardCandidates);
        extensions.insert(raft::Rule::BeginTermWithNoOp);
    }
    if (!extensions.contains(raft::Rule::DisregardCandidates)) extensions.erase(raft::Rule::ReadByLease);
}

// Toggles the extensions to Figure 2, individually or all at once.
void extensions_row(const Style& style, ClusterForm& form) {
    SegmentGroup segments(style, "box.additions");
    raft::RuleSet all;
    for (const raft::RuleInfo& rule : raft::kExtensions) {
        all.insert(rule.rule);
        const bool selected = form.extensions.contains(rule.rule);
        if (segments.add(style.imgui_label("setup." + std::string(rule.id), rule.id), selected)) {
            if (selected) {
                form.extensions.erase(rule.rule);
            } else {
                form.extensions.insert(rule.rule);
            }
            keep_leases_safe(form.extensions, rule.rule);
        }
        item_tooltip(style, style.text("rule." + std::string(rule.id) + ".says"));
    }
    const bool has_all = form.extensions == all;
    if (segments.add(style.imgui_label("setup.all_additions", "all_additions"), has_all)) {
        form.extensions = has_all ? raft::RuleSet() : all;
    }
}

void show_warnings(const Style& style, const std::vector<sim::TimingWarning>& warnings) {
    for (const sim::TimingWarning& warning : warnings) {
        text_wrapped(timing_warning_text(warning, style.catalog), style.theme.trouble_text);
    }
    if (warnings.empty()) return;
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.text("setup.rule"), style.theme.muted_text);
}

// Warns about values that are valid, but may not do what the user expects.
void show_new_cluster_warnings(const Style& style, const sim::Config& config) {
    show_warnings(style, sim::timing_warnings(config.timing, raft::initial_members(config.options).size()));
    const raft::RuleSet extensions = config.options.extensions;
    if (extensions.contains(raft::Rule::PreVote) && !extensions.contains(raft::Rule::CheckQuorum))
        text_wrapped(style.text("setup.pre_vote_alone"), style.theme.muted_text);
}

void show_timing_change_warnings(const Style& style, const sim::World& world, const sim::Config& config) {
    show_warnings(style, timing_warnings(world, config.timing));
    if (has_link_latencies(world)) text_wrapped(style.text("setup.own_latencies"), style.theme.muted_text);
}

// The answers of the set-up screen assume that all nodes are members. `cluster` is null if the form has an error.
void set_up_button(const Style& style, const Cluster* cluster, Actions& actions) {
    const std::string label = style.imgui_label("situation.open", "set_up");
    continue_row(style, label);
    const bool is_enabled = cluster != nullptr && cluster->config.options.initial_members.empty();
    ImGui::BeginDisabled(!is_enabled);
    if (flat_button(style, label.c_str()) && is_enabled) {
        actions.emplace_back(ShowDialog{Dialog::None});
        actions.emplace_back(OpenSetup{{}, *cluster});
    }
    ImGui::EndDisabled();
    item_tooltip(style, style.text(is_enabled ? "exam.title.about" : "situation.needs_members"));
}

} // namespace

void ClusterDialog::init(const DialogContext& context, Dialog dialog) {
    open_dialog_ = dialog;
    focus_requested_ = true;
    if (dialog == PlayDialog::Timing) {
        base_config_ = context.session.world().config;
        form_ = cluster_form_of({.config = base_config_});
    } else {
        base_config_ = {};
        form_ = last_cluster_form_;
        randomize_seed(form_);
    }
}

std::variant<Cluster, ClusterFormProblem> ClusterDialog::parse() const {
    return open_dialog_ == PlayDialog::Timing ? read_timing(form_, base_config_)
                                              : read_cluster_form(form_, base_config_);
}

bool ClusterDialog::draw_fields(const Style& style) {
    const auto parsed = parse();
    const auto* problem = std::get_if<ClusterFormProblem>(&parsed);
    bool entered = false;
    const auto field = [&](ClusterField form_field, const char* id) {
        const bool is_invalid = problem != nullptr && problem->field == form_field;
        entered |= cluster_number_field(style, form_, form_field, id, is_invalid);
    };
    const auto range_row = [&](std::string_view key, ClusterField min_field, ClusterField max_field, const char* min_id,
                               const char* max_id) {
        field_label(style, key);
        field(min_field, min_id);
        unit_label(style, style.text("setup.to"));
        ImGui::SameLine(0, style.em * 0.5F);
        field(max_field, max_id);
        unit_label(style, "ms");
    };
    const auto snapshots_row = [&] {
        field_label(style, "setup.snapshots");
        field(ClusterField::SnapshotEvery, "snapshots");
        unit_label(style, style.text("setup.snapshots_unit"));
    };

    const bool focus = std::exchange(focus_requested_, false);
    choice_focused_ = false;
    const bool is_new = open_dialog_ == PlayDialog::NewCluster;
    if (is_new) {
        if (shows_all_) group_heading(style, "setup.group_cluster", true);
        choice_focused_ = node_count_row(style, form_, focus);
        preset_row(style, form_);
        if (!shows_all_) return false;
        members_row(style, form_);
        field_label(style, "setup.seed");
        field(ClusterField::Seed, "seed");
        ImGui::SameLine(0, style.em * 0.5F);
        if (ImGui::Button(style.imgui_label("setup.roll", "roll").c_str())) randomize_seed(form_);
        group_heading(style, "setup.group_timers");
    } else if (focus) {
        ImGui::SetKeyboardFocusHere();
    }
    range_row("setup.election", ClusterField::ElectionMin, ClusterField::ElectionMax, "election_least",
              "election_most");
    field_label(style, "setup.heartbeat");
    field(ClusterField::Heartbeat, "heartbeat");
    unit_label(style, "ms");
    if (is_new) group_heading(style, "setup.group_network");
    range_row("setup.latency", ClusterField::LatencyMin, ClusterField::LatencyMax, "latency_least", "latency_most");
    field_label(style, "setup.disk");
    field(ClusterField::Disk, "disk");
    unit_label(style, "ms");
    if (!is_new) {
        snapshots_row();
        return entered;
    }
    field_label(style, "setup.loss");
    field(ClusterField::Loss, "loss");
    unit_label(style, "%");
    group_heading(style, "setup.group_snapshots");
    snapshots_row();
    field_label(style, "setup.snapshot_parts");
    field(ClusterField::SnapshotParts, "snapshot_parts");
    group_heading(style, "setup.group_algorithm");
    two_choice_row(style, "setup.replicate", form_.replicate, "with_heartbeat", raft::Replicate::Heartbeat, "at_once",
                   raft::Replicate::AtOnce);
    back_up_row(style, form_);
    extensions_row(style, form_);
    return entered;
}

void ClusterDialog::show(const Style& style, const DialogContext& context, Dialog dialog, Actions& actions) {
    if (open_dialog_ != dialog) init(context, dialog);
    const bool is_new = dialog == PlayDialog::NewCluster;
    const char* id = shows_all_ ? "cluster_window_all" : "cluster_window"; // the long form gets a position of its own
    const std::string_view title = style.text(is_new ? "setup.title" : "setup.timing_title");
    const float width = is_new && shows_all_ ? kNewClusterWidth : kTimingWidth;
    if (!begin_dialog(style, title, id, width, actions)) return;
    bool entered = false;
    {
        const DialogBody body(style);
        entered = draw_fields(style);
    }
    ImGui::Dummy({0, style.em * 0.2F});

    const auto result = parse();
    const auto* cluster = std::get_if<Cluster>(&result);
    const std::string button = style.imgui_label(is_new ? "setup.begin" : "setup.apply", "accept");
    const bool pressed = primary_button(style, button.c_str(), cluster != nullptr);
    cancel_button(style, actions);
    if (is_new && !shows_all_) {
        ImGui::SameLine();
        shows_all_ = flat_button(style, style.imgui_label("card.more", "more_settings").c_str());
    }
    if (is_new) set_up_button(style, cluster, actions);

    // Messages go below the buttons, so that the buttons do not move.
    if (is_new && form_.extensions.contains(raft::Rule::ReadByLease)) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.text("setup.lease_needs"), style.theme.muted_text);
    }
    if (cluster == nullptr) {
        const auto& problem = std::get<ClusterFormProblem>(result);
        text_wrapped(text_of(problem.notice, style.catalog), style.theme.trouble_text);
    } else if (is_new) {
        show_new_cluster_warnings(style, cluster->config);
    } else {
        show_timing_change_warnings(style, context.session.world(), cluster->config);
    }
    entered |= enter_accepts(choice_focused_);
    if (cluster != nullptr && (pressed || entered)) {
        actions.emplace_back(ShowDialog{Dialog::None});
        if (is_new) {
            last_cluster_form_ = form_;
            actions.emplace_back(CreateCluster{cluster->config, cluster->loss_percent});
        } else {
            actions.emplace_back(ApplyInputs({sim::SetTiming{cluster->config.timing},
                                              sim::SetSnapshotEvery{cluster->config.options.snapshot_every}}));
        }
    }
    end_dialog();
}

} // namespace app
