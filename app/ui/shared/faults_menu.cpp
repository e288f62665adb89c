#include "app/ui/shared/faults_menu.h"

#include <fmt/format.h>

#include <array>

#include "app/commands/link_commands.h"
#include "app/text/short_text.h"
#include "app/ui/shared/buttons.h"
#include "app/ui/shared/command_item.h"
#include "app/ui/shared/partition_chooser.h"
#include "app/ui/shared/submenu.h"
#include "render/short_words.h"

namespace app {
namespace {

constexpr std::array kLosses{0, 5, 10, 25, 50};
constexpr std::array kDuplicates{0, 10, 50};
constexpr std::array<sim::Range, 4> kLatencies{{{1 * sim::kMillisecond, 3 * sim::kMillisecond},
                                                {8 * sim::kMillisecond, 15 * sim::kMillisecond},
                                                {30 * sim::kMillisecond, 60 * sim::kMillisecond},
                                                {100 * sim::kMillisecond, 200 * sim::kMillisecond}}};

void partitions(const Style& style, const PanelContext& context, Actions& actions) {
    const sim::World& world = context.world;
    partition_chooser(style, context, actions);
    for (const PartitionPreset& preset : partition_presets(world)) {
        const std::string label = style.imgui_label("faults." + preset.id, preset.id);
        if (preset.partition) {
            const std::string groups = groups_text(*preset.partition, world.node_count());
            input_item(style, label, world, *preset.partition, actions, groups.c_str());
        } else {
            const auto leader = sim::leader_even_if_paused(world);
            const std::string_view why = !leader ? "faults.no_leader"
                                         : world.servers[*leader].node.configuration.is_joint()
                                             ? "faults.members_change"
                                             : "faults.leader_outside";
            ImGui::MenuItem(label.c_str(), std::string(style.word(why)).c_str(), false, false);
        }
    }
    line_item(style, "menu.hint_slash", "Ctrl", StageLine::Cut, actions);
    command_item(style, context, Command::Heal, actions, {.id = "heal"});
}

void processes(const Style& style, const sim::World& world, Actions& actions) {
    const auto leader = sim::leader_even_if_paused(world);
    const std::string kill = style.imgui_label("faults.kill_leader", "kill_leader");
    if (leader) {
        const std::string name = style.words.fill("facts.node_n", {{"node", node_name(*leader, style.words)}});
        input_item(style, kill, world, sim::Kill{*leader}, actions, name.c_str());
    } else {
        ImGui::MenuItem(kill.c_str(), std::string(style.word("faults.no_leader")).c_str(), false, false);
    }

    std::vector<sim::Input> restarts;
    for (int node = 0; node < world.node_count(); ++node) {
        const auto id = static_cast<raft::NodeId>(node);
        if (!world.servers[id].up) restarts.emplace_back(sim::Restart{id});
        if (world.servers[id].paused) restarts.emplace_back(sim::Resume{id});
    }
    if (ImGui::MenuItem(style.imgui_label("faults.restart_all", "restart_all").c_str(), nullptr, false,
                        !restarts.empty())) {
        actions.emplace_back(ApplyInputs{restarts});
    }
}

void set_pieces(const Style& style, Actions& actions) {
    constexpr std::array<std::pair<sim::SetPiece, std::string_view>, 5> kPieces{
        {{sim::SetPiece::SplitVote, "split_vote"},
         {sim::SetPiece::KillAfterFirstCopy, "kill_after_copy"},
         {sim::SetPiece::TwoAtOnce, "two_at_once"},
         {sim::SetPiece::TwoChanges, "two_changes"},
         {sim::SetPiece::DropInFlight, "drop_in_flight"}}};
    for (const auto& [piece, id] : kPieces) {
        const std::string label = style.imgui_label("faults." + std::string(id), id);
        if (ImGui::MenuItem(label.c_str())) actions.emplace_back(CreateSituation{piece});
    }
}

void network(const Style& style, const PanelContext& context, Actions& actions) {
    const auto row = [&](const std::string& label, const sim::Input& input) {
        const bool in_force = !sim::changes(context.world, input) && !why_unchangeable(context.world);
        return MenuRow{label, ApplyInputs{input}, in_force};
    };
    std::vector<MenuRow> losses;
    losses.reserve(kLosses.size());
    for (const int percent : kLosses)
        losses.push_back(row(fmt::format("{0} %###loss{0}", percent), sim::Loss{percent, {}, {}}));
    submenu_of_rows(style, style.imgui_label("faults.loss", "loss"), losses, actions);

    std::vector<MenuRow> latencies;
    for (const sim::Range& range : kLatencies) {
        const std::string id = "###latency" + std::to_string(range.least / sim::kMillisecond);
        latencies.push_back(row(render::milliseconds(range) + id, sim::Latency{range, {}, {}}));
    }
    submenu_of_rows(style, style.imgui_label("faults.latency", "latency"), latencies, actions);

    std::vector<MenuRow> duplicates;
    duplicates.reserve(kDuplicates.size());
    for (const int percent : kDuplicates)
        duplicates.push_back(row(fmt::format("{0} %###duplicate{0}", percent), sim::Duplicate{percent}));
    submenu_of_rows(style, style.imgui_label("faults.duplicates", "duplicates"), duplicates, actions);
    command_item(style, context, Command::Timing, actions, {.id = "timing"});
}

} // namespace

void line_item(const Style& style, std::string_view key, const char* keys, StageLine line, Actions& actions) {
    if (!ImGui::MenuItem(style.imgui_label(key, key).c_str(), shown_keys(style, keys))) return;
    actions.emplace_back(DrawNext{line});
    actions.emplace_back(ShowNotice{{.key = std::string(key), .values = {}}});
}

void faults_items(const Style& style, const PanelContext& context, Actions& actions) {
    const auto why_not = why_unchangeable(context.world);
    if (why_not) menu_heading(style, style.word(why_not->key));
    ImGui::BeginDisabled(why_not.has_value());
    menu_heading(style, style.word("faults.partition"));
    partitions(style, context, actions);
    menu_line();
    menu_heading(style, style.word("faults.processes"));
    processes(style, context.world, actions);
    menu_line();
    menu_heading(style, style.word("faults.set_pieces"));
    set_pieces(style, actions);
    menu_line();
    menu_heading(style, style.word("faults.network"));
    network(style, context, actions);
    ImGui::EndDisabled();
}

} // namespace app
