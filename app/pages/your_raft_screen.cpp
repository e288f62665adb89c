#include "app/pages/your_raft_screen.h"

#include <imgui_stdlib.h>

#include "app/framework/ui/cards.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/play_state.h"
#include "raft/sim/capabilities.h"

namespace app {

YourRaftScreen::YourRaftScreen(const Workspace& workspace) : Screen(workspace) {
    const CourseItem* sample = workspace.course.find("trace=two-leaders");
    const auto text = read_text_file(sample == nullptr ? "" : sample->path);
    if (const auto* lines = std::get_if<std::string>(&text)) example_ = *lines;
}

ScreenLayout YourRaftScreen::draw(const Style& style, const WindowContext& context, Actions& actions) {
    draw_column(style, "###your_raft", kPageWidth, [&] {
        page_heading(style, "place.your-raft");
        topic_sections(style, context.course, topic(), actions);
        std::vector tools{tool_card(style, "trace.open", {ShowDialog{Dialog::Open}}),
                          tool_card(style, "trace.paste", {Paste{}}),
                          tool_card(style, "code.save", {SaveProgram{figure_2_options()}})};
        const bool is_last_run_imported = !sim::Capabilities(last_session(workspace()).world()).can_simulate();
        if (is_last_run_imported) tools.push_back(tool_card(style, "trace.last", {ShowRun{}}));
        card_grid(style, context.course, style.text("trace.yours"), tools, actions);
        card_grid(style, context.course, style.text("trace.recipe"), {}, actions); // only the heading
        prose(style, style.text("trace.recipe.about"), style.theme.text);
        const float height = ImGui::CalcTextSize(example_.c_str()).y + ImGui::GetFrameHeight();
        ImGui::InputTextMultiline("###example", &example_, {-FLT_MIN, height}, ImGuiInputTextFlags_ReadOnly);
        describe_text_area(example_, style.text("trace.recipe"));
        prose(style, style.text("trace.recipe.more"), style.theme.muted_text);
    });
    return {};
}

} // namespace app
