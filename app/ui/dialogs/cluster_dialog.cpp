#include "app/ui/dialogs/cluster_dialog.h"

#include <imgui_stdlib.h>

#include <algorithm>
#include <utility>

#include "app/session/cluster_presets.h"
#include "app/text/unusual_settings_text.h"
#include "app/ui/shared/buttons.h"
#include "app/ui/shared/dialog_window.h"
#include "app/ui/shared/wrapped_text.h"
#include "render/short_words.h"

namespace app {
namespace {

constexpr float kLabels = 12; // em
constexpr float kField = 5.5F;
constexpr float kSmallestWide = 34; // in a narrower dialog the labels are above the fields
constexpr float kTimingWidth = 44;
constexpr float kNewClusterWidth = 60; // so that its rules take two lines, and warnings have room below the buttons

bool is_narrow(const Style& style) {
    return ImGui::GetWindowWidth() < style.em * kSmallestWide;
}

// Fields begin at the same horizontal position in every row.
void label(const Style& style, std::string_view key) {
    ImGui::AlignTextToFramePadding();
    text(style.word(key), style.theme.muted_text);
    if (!is_narrow(style)) ImGui::SameLine(style.em * kLabels);
}

// A number field with two buttons that change it by one step. A narrow dialog has no space for the buttons.
bool number(const Style& style, ClusterForm& draft, ClusterField field, const char* id, bool wrong) {
    ImGui::SetNextItemWidth(style.em * kField);
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, wrong ? std::max(1.0F, 0.09F * style.em) : 0);
    ImGui::PushStyleColor(ImGuiCol_Border, packed(style.theme.trouble_text));
    const std::string name = std::string("###") + id;
    const bool entered = ImGui::InputText(name.c_str(), &draft.text(field),
                                          ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_AutoSelectAll);
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
    if (is_narrow(style)) return entered;
    const ImVec2 side{ImGui::GetFrameHeight(), ImGui::GetFrameHeight()};
    ImGui::PushItemFlag(ImGuiItemFlags_ButtonRepeat, true);
    for (const int direction : {-1, 1}) {
        ImGui::SameLine(0, style.em * 0.25F);
        const std::string button = std::string(direction < 0 ? "−###less_" : "+###more_") + id;
        if (ImGui::Button(button.c_str(), side)) step(draft, field, direction);
    }
    ImGui::PopItemFlag();
    return entered;
}

void unit(const Style& style, std::string_view words) {
    ImGui::SameLine(0, style.em * 0.5F);
    ImGui::AlignTextToFramePadding();
    text(words, style.theme.muted_text);
}

// A button of a group of which exactly one is selected.
bool segment(const Style& style, const std::string& label, bool chosen) {
    ImGui::PushStyleColor(ImGuiCol_Button, packed(chosen ? style.theme.text : style.theme.sunken));
    ImGui::PushStyleColor(ImGuiCol_ButtonHovered, packed(chosen ? style.theme.text : style.theme.border));
    ImGui::PushStyleColor(ImGuiCol_Text, packed(chosen ? style.theme.surface : style.theme.text));
    const bool pressed = ImGui::Button(label.c_str(), {button_width(style, label), 0});
    ImGui::PopStyleColor(3);
    return pressed;
}

// The digit keys choose a number, too, unless the user is typing in a field. Returns whether one of the buttons has the
// keyboard focus.
bool choose_nodes(const Style& style, ClusterForm& draft, bool focus) {
    bool focused = false;
    label(style, "setup.nodes");
    for (int nodes = 1; nodes <= static_cast<int>(raft::kMaxNodes); ++nodes) {
        if (nodes > 1) ImGui::SameLine(0, style.em * 0.25F);
        if (ImGui::GetContentRegionAvail().x < button_width(style, "9")) ImGui::NewLine();
        const auto digit = static_cast<ImGuiKey>(ImGuiKey_0 + nodes);
        const auto on_pad = static_cast<ImGuiKey>(ImGuiKey_Keypad0 + nodes);
        const bool pressed = ImGui::IsKeyPressed(digit, false) || ImGui::IsKeyPressed(on_pad, false);
        const bool typed = pressed && !ImGui::GetIO().WantTextInput;
        if (typed) draft.nodes = nodes;
        if (typed || (focus && draft.nodes == nodes)) ImGui::SetKeyboardFocusHere();
        const std::string name = std::to_string(nodes);
        if (segment(style, name + "###nodes_" + name, draft.nodes == nodes)) draft.nodes = nodes;
        focused |= ImGui::IsItemFocused();
    }
    return focused;
}

// Who is no member yet runs, but has no vote until it joins.
void choose_members(const Style& style, ClusterForm& draft) {
    if (draft.nodes < 2) return;
    label(style, "setup.members");
    const int chosen = first_members(draft);
    for (int members = 1; members <= draft.nodes; ++members) {
        if (members > 1) ImGui::SameLine(0, style.em * 0.25F);
        if (ImGui::GetContentRegionAvail().x < button_width(style, "9")) ImGui::NewLine();
        const std::string name = std::to_string(members);
        // All stay all, also when the number of nodes changes later.
        if (segment(style, name + "###members_" + name, chosen == members))
            draft.members = members == draft.nodes ? 0 : members;
    }
    const std::string others(style.word("setup.members_unit"));
    const float used = ImGui::GetItemRectMax().x - ImGui::GetCursorScreenPos().x + style.em * 0.5F;
    const bool fits = used + ImGui::CalcTextSize(others.c_str()).x <= ImGui::GetContentRegionAvail().x;
    if (chosen < draft.nodes && fits) unit(style, others);
}

// Buttons of one field in as many lines as they need.
class Segments {
  public:
    Segments(const Style& style, std::string_view field) : style_(style) { label(style, field); }

    bool add(const std::string& name, bool chosen) {
        if (!std::exchange(first_, false)) ImGui::SameLine(0, style_.em * 0.25F);
        if (ImGui::GetContentRegionAvail().x < button_width(style_, name)) {
            ImGui::NewLine();
            if (!is_narrow(style_)) ImGui::SetCursorPosX(style_.em * kLabels);
        }
        return segment(style_, name, chosen);
    }

  private:
    const Style& style_;
    bool first_ = true;
};

void choose_preset(const Style& style, ClusterForm& draft) {
    Segments presets(style, "setup.like");
    for (const ClusterPreset& preset : kClusterPresets) {
        const std::string key = "setup.like_" + std::string(preset.id);
        if (presets.add(style.imgui_label(key, "like_" + std::string(preset.id)), is_like(draft, preset))) {
            set_like(draft, preset);
        }
        explain(style, style.word(key + ".source"));
    }
}

template <class Choice>
void choose(const Style& style, std::string_view field, Choice& chosen, std::string_view first, Choice if_first,
            std::string_view second, Choice if_second) {
    Segments segments(style, field);
    for (const auto& [id, choice] : {std::pair(first, if_first), std::pair(second, if_second)}) {
        if (segments.add(style.imgui_label("setup." + std::string(id), id), chosen == choice)) chosen = choice;
    }
}

// A lease rests on nodes that do not vote while they hear a leader: it brings that rule along, and goes off with it.
// It also brings the no-op: before an entry of its own term is committed, a leader reads through the log.
void keep_leases_safe(raft::RuleSet& additions, raft::Rule changed) {
    const bool lease = additions.contains(raft::Rule::ReadByLease);
    if (changed == raft::Rule::ReadByLease && lease) {
        additions.insert(raft::Rule::DisregardCandidates);
        additions.insert(raft::Rule::BeginTermWithNoOp);
    }
    if (!additions.contains(raft::Rule::DisregardCandidates)) additions.erase(raft::Rule::ReadByLease);
}

// Rules that Figure 2 lacks: each on or off, or all.
void choose_additions(const Style& style, ClusterForm& draft) {
    Segments segments(style, "box.additions");
    raft::RuleSet all;
    for (const raft::RuleInfo& rule : raft::kAdditions) {
        all.insert(rule.rule);
        const bool chosen = draft.additions.contains(rule.rule);
        if (segments.add(style.imgui_label("setup." + std::string(rule.id), rule.id), chosen)) {
            chosen ? draft.additions.erase(rule.rule) : draft.additions.insert(rule.rule);
            keep_leases_safe(draft.additions, rule.rule);
        }
        explain(style, style.word("rule." + std::string(rule.id) + ".says"));
    }
    const bool has_all = draft.additions == all;
    if (segments.add(style.imgui_label("setup.all_additions", "all_additions"), has_all)) {
        draft.additions = has_all ? raft::RuleSet() : all;
    }
}

void show_warnings(const Style& style, const std::vector<sim::TimingDoubt>& doubts) {
    for (const sim::TimingDoubt& doubt : doubts) {
        text_wrapped(doubt_text(doubt, style.words), style.theme.trouble_text);
    }
    if (doubts.empty()) return;
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.word("setup.rule"), style.theme.muted_text);
}

} // namespace

void ClusterDialog::begin(const PanelContext& context, Dialog dialog) {
    open_dialog_ = dialog;
    focus_requested_ = true;
    if (dialog == Dialog::Timing) {
        base_config_ = context.world.config;
        draft_ = cluster_form_of({.config = base_config_});
    } else {
        base_config_ = {};
        draft_ = new_cluster_;
        roll_seed(draft_);
    }
}

std::variant<Cluster, ClusterFormProblem> ClusterDialog::read() const {
    return open_dialog_ == Dialog::Timing ? read_timing(draft_, base_config_) : read_cluster_form(draft_, base_config_);
}

bool ClusterDialog::fields(const Style& style) {
    const auto before = read();
    const auto* problem = std::get_if<ClusterFormProblem>(&before);
    bool entered = false;
    const auto field = [&](ClusterField which, const char* id) {
        entered |= number(style, draft_, which, id, problem != nullptr && problem->field == which);
    };
    const auto range = [&](std::string_view key, ClusterField least, ClusterField most, const char* first,
                           const char* second) {
        label(style, key);
        field(least, first);
        unit(style, style.word("setup.to"));
        ImGui::SameLine(0, style.em * 0.5F);
        field(most, second);
        unit(style, "ms");
    };
    const auto snapshots = [&] {
        label(style, "setup.snapshots");
        field(ClusterField::SnapshotEvery, "snapshots");
        unit(style, style.word("setup.snapshots_unit"));
    };

    const bool focus = std::exchange(focus_requested_, false);
    choice_focused_ = false;
    if (open_dialog_ == Dialog::NewCluster) {
        choice_focused_ = choose_nodes(style, draft_, focus);
        choose_preset(style, draft_);
    } else if (focus) {
        ImGui::SetKeyboardFocusHere();
    }
    range("setup.election", ClusterField::ElectionLeast, ClusterField::ElectionMost, "election_least", "election_most");
    label(style, "setup.heartbeat");
    field(ClusterField::Heartbeat, "heartbeat");
    unit(style, "ms");
    range("setup.latency", ClusterField::LatencyLeast, ClusterField::LatencyMost, "latency_least", "latency_most");
    label(style, "setup.disk");
    field(ClusterField::Disk, "disk");
    unit(style, "ms");
    if (open_dialog_ == Dialog::Timing) {
        snapshots();
        return entered;
    }
    label(style, "setup.loss");
    field(ClusterField::Loss, "loss");
    unit(style, "%");
    choose(style, "setup.replicate", draft_.replicate, "with_heartbeat", raft::Replicate::Heartbeat, "at_once",
           raft::Replicate::AtOnce);
    choose(style, "setup.back_up", draft_.back_up, "back_up_by_one", raft::BackUp::ByOne, "back_up_by_term",
           raft::BackUp::ByTerm);
    snapshots();
    label(style, "setup.snapshot_parts");
    field(ClusterField::SnapshotParts, "snapshot_parts");
    choose_members(style, draft_);
    choose_additions(style, draft_);
    label(style, "setup.seed");
    field(ClusterField::Seed, "seed");
    ImGui::SameLine(0, style.em * 0.5F);
    if (ImGui::Button(style.imgui_label("setup.roll", "roll").c_str())) roll_seed(draft_);
    return entered;
}

void ClusterDialog::show(const Style& style, const PanelContext& context, Dialog dialog, Actions& actions) {
    if (open_dialog_ != dialog) begin(context, dialog);
    const bool is_new = dialog == Dialog::NewCluster;
    if (!begin_dialog(style, style.word(is_new ? "setup.title" : "setup.timing_title"), "cluster_window",
                      is_new ? kNewClusterWidth : kTimingWidth, actions)) {
        return;
    }
    bool entered = false;
    {
        const DialogBody body(style);
        entered = fields(style);
    }
    ImGui::Dummy({0, style.em * 0.2F});

    const auto result = read();
    const auto* cluster = std::get_if<Cluster>(&result);
    const std::string button = style.imgui_label(is_new ? "setup.begin" : "setup.apply", "accept");
    const bool pressed = primary_button(style, button.c_str(), cluster != nullptr);
    cancel_button(style, actions);

    // Below the buttons, so that these stay in their place.
    if (is_new && draft_.additions.contains(raft::Rule::ReadByLease)) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.word("setup.lease_needs"), style.theme.muted_text);
    }
    if (cluster != nullptr) {
        const sim::Config& config = cluster->config;
        show_warnings(style, is_new ? sim::doubts_about(config.timing, raft::first_members(config.options).size())
                                    : doubts_in(context.world, config.timing));
        if (!is_new && has_own_latencies(context.world))
            text_wrapped(style.word("setup.own_latencies"), style.theme.muted_text);
    } else {
        const auto& problem = std::get<ClusterFormProblem>(result);
        text_wrapped(text_of(problem.notice, style.words), style.theme.trouble_text);
    }
    entered |= enter_accepts(choice_focused_);
    if (cluster != nullptr && (pressed || entered)) {
        actions.emplace_back(ShowDialog{Dialog::None});
        if (is_new) {
            new_cluster_ = draft_;
            actions.emplace_back(BeginCluster{cluster->config, cluster->loss_percent});
        } else {
            actions.emplace_back(ApplyInputs({sim::SetTiming{cluster->config.timing},
                                              sim::SetSnapshotEvery{cluster->config.options.snapshot_every}}));
        }
    }
    end_dialog();
}

} // namespace app
