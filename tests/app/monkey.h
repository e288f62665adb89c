// Gives the interface random keys, clicks, drags and turns of the wheel. The seed determines them.
#pragma once

#include <random>
#include <string_view>

#include "app/play/commands/command_table.h"
#include "tests/app/interface.h"

namespace app_tests {

class Monkey {
  public:
    Monkey(unsigned seed, Interface& ui) : random_(seed), ui_(ui) {}

    void random_input() {
        if (ui_.program().is_on_page() && random_below(8) == 0) ui_.apply(app::ShowRun{}); // most input is for the run
        switch (random_below(12)) {
            case 0:
            case 1: return press_some_key();
            case 2: return ui_.type(kCharacters.substr(random_below(kCharacters.size()), 1));
            case 3: return ui_.click_at(random_point(), ImGuiMouseButton_Right);
            case 4: return ui_.click_at(random_point(), ImGuiMouseButton_Left, 2);
            case 5: return ui_.drag(random_point(), random_point());
            case 6: return ui_.wheel(random_point(), random_below(2) == 0 ? 1.0F : -1.0F);
            case 7: return ui_.click_at(random_target());
            case 8: return ui_.click_at(random_target(), ImGuiMouseButton_Right);
            default: return ui_.click_at(random_point());
        }
    }

  private:
    static constexpr std::string_view kCharacters = "123456789[]=?";

    void press_some_key() {
        const app::CommandInfo& command = app::all_commands()[random_below(app::all_commands().size())];
        const std::string key = app::label_of(command.keys[random_below(2)], /*digit=*/1);
        ui_.press(key.empty() || command.command == app::Command::Quit ? "Esc" : key);
    }

    std::size_t random_below(std::size_t end) { return random_() % end; }

    render::Point random_point() {
        const ImVec2 size = ImGui::GetIO().DisplaySize;
        return {static_cast<float>(random_below(static_cast<std::size_t>(size.x))),
                static_cast<float>(random_below(static_cast<std::size_t>(size.y)))};
    }

    render::Point random_target() {
        const auto& memory = ui_.memory();
        if (memory.stage.hits.empty()) return random_point();
        return ui_.on_stage(memory.stage.hits[random_below(memory.stage.hits.size())].target);
    }

    std::mt19937 random_;
    Interface& ui_;
};

} // namespace app_tests
