#include "app/commands/client_commands.h"

#include "app/text/short_text.h"

namespace app {

std::vector<ClientCommand> client_commands(const render::Words& words, const ViewState& view_state,
                                           const sim::World& world, const sim::Client& client) {
    const bool may_ask = sim::changes(world, sim::Retry{client.id});
    std::vector<ClientCommand> acts;
    const bool is_next = may_ask && client.state != sim::Client::State::Waiting; // of its steady load
    const std::string_view help = is_next ? "help.next_of_load" : may_ask ? "help.retry" : "help.retry_idle";
    acts.push_back({imgui_label(words, is_next ? "menu.next_of_load" : "menu.retry", "retry"), {}, words.get(help)});
    if (may_ask) acts.back().actions = {ApplyInputs{sim::Retry{client.id}}};
    if (client.request > 0) {
        const std::string command = command_text(client.command);
        acts.push_back({words.fill("client.repeat", {{"op", command}}) + "###repeat",
                        {ApplyInputs{sim::Request{client.id, client.named, client.command}}}});
    }
    RequestForm draft = view_state.draft;
    draft.client = client.id;
    draft.per_second = 0;
    acts.push_back({imgui_label(words, "client.another", "another"), {draft, FocusRequestBox{}}});
    if (client.load.on()) {
        acts.push_back({imgui_label(words, "client.end_load", "end_load"), {ApplyInputs{sim::Load{client.id, 0}}}});
    } else {
        acts.push_back({imgui_label(words, "client.put_away", "put_away"), {}});
        if (render::can_be_hidden(client)) {
            acts.back().actions = {HideClients{{{client.id, client.request}}}, Select{}};
        }
    }
    return acts;
}

} // namespace app
