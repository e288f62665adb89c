#include "app/play/ui/side_panel/clients_tab.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/commands/cluster_commands.h"
#include "app/play/text/client_text.h"
#include "app/play/ui/shared/labels.h"

namespace app {
namespace {

using State = sim::Client::State;
using Clients = std::vector<const sim::Client*>;

constexpr float kAllColumnsWidth = 23; // em; below this width the last column is left out

std::string answer_text(State state, std::int64_t result) {
    return state == State::Done ? " → " + std::to_string(result) : std::string();
}

// `request` is a sim::Client or one of its past requests.
ClientStateLabel client_label_of(const Style& style, const RunContext& context, raft::ClientId client,
                                 const auto& request) {
    const history::LogOrder& answers = context.session.past().history().operations().log_order();
    if (request.state == State::Done && answers.is_wrong(client, request.ended))
        return {std::string(style.text("client.wrong")), style.theme.trouble_text};
    return client_state_label(style, request.state);
}

void current_request(const Style& style, const RunContext& context, const sim::Client& client) {
    const ClientStateLabel state = client_label_of(style, context, client.id, client);
    text_colored(request_text(client, style.catalog), style.theme.client_text);
    ImGui::SameLine(0, style.em);
    text_colored(state.text + answer_text(client.state, client.result), state.color);
    const std::string retries = retries_text(client, style.catalog);
    if (retries.empty()) return;
    ImGui::SameLine(0, style.em);
    text_colored(retries, style.theme.muted_text);
}

void past_requests(const Style& style, const RunContext& context, const sim::Client& client) {
    const bool has_past_requests = client.recent.past.front().request != 0;
    if (!has_past_requests) return;
    const TextStyle text_style(style, kSmall);
    text_colored(style.text("client.before"), style.theme.muted_text);
    constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_SizingStretchProp;
    if (!ImGui::BeginTable("###past", 3, kFlags)) return;
    setup_columns({1.3F, 1.5F, 0.9F});
    for (const sim::Client::PastRequest& past : client.recent.past) {
        if (past.request == 0) break; // the remaining slots are unused
        const ClientStateLabel state = client_label_of(style, context, client.id, past);
        ImGui::TableNextRow();
        ImGui::TableNextColumn();
        text_colored(ellipsize(command_text(past.command), ImGui::GetContentRegionAvail().x), style.theme.text);
        ImGui::TableNextColumn();
        text_colored(ellipsize(state.text + answer_text(past.state, past.result), ImGui::GetContentRegionAvail().x),
                     state.color);
        ImGui::TableNextColumn();
        text_colored(seconds_text(past.since), style.theme.muted_text);
    }
    ImGui::EndTable();
}

// Fills lines from left to right with as many buttons as fit.
void command_buttons(const Style& style, const RunContext& context, const sim::Client& client, Actions& actions) {
    const float right = ImGui::GetCursorScreenPos().x + ImGui::GetContentRegionAvail().x;
    const float gap = style.em * 0.4F;
    bool first = true;
    for (const ClientCommand& command : client_commands(style.catalog, context.view_state, context.world, client)) {
        const std::string_view text = std::string_view(command.label).substr(0, command.label.find("###"));
        const float width = text_width(text) + 2 * ImGui::GetStyle().FramePadding.x;
        if (!first && ImGui::GetItemRectMax().x + gap + width <= right) ImGui::SameLine(0, gap);
        first = false;
        ImGui::BeginDisabled(command.actions.empty());
        if (ImGui::Button(command.label.c_str()))
            actions.insert(actions.end(), command.actions.begin(), command.actions.end());
        ImGui::EndDisabled();
        if (!command.help.empty()) item_tooltip(style, command.help);
    }
}

// The details of a client: its current request, the queued and the past requests, and buttons for its commands.
void client_card(const Style& style, const RunContext& context, const sim::Client& client, Actions& actions) {
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(client_name(client.id, style.catalog), style.theme.text);
    }
    if (client.request > 0) current_request(style, context, client);
    for (const std::string& text :
         {steady_load_text(client, context.world.now, style.catalog), queued_requests_text(client, style.catalog)}) {
        if (!text.empty()) text_wrapped(text, style.theme.text);
    }
    past_requests(style, context, client);
    ImGui::Dummy({0, style.em * 0.1F});
    command_buttons(style, context, client, actions);
}

Clients visible_clients(const RunContext& context) {
    Clients clients;
    for (const sim::Client& client : context.world.clients) {
        if (!render::is_hidden(context.view_state.hidden_clients, client)) clients.push_back(&client);
    }
    return clients;
}

const sim::Client* find_selected_client(const RunContext& context) {
    if (!context.view_state.selected) return nullptr;
    const auto* target = std::get_if<render::ClientTarget>(&*context.view_state.selected);
    return target == nullptr ? nullptr : sim::find_client(context.world, target->client);
}

void clients_header(const Style& style, bool wide) {
    const TextStyle text_style(style, kSmall);
    ImGui::TableNextRow();
    const auto cell = [&](std::string_view key) {
        ImGui::TableNextColumn();
        text_colored(style.text(key), style.theme.muted_text);
    };
    cell("client.number");
    cell("client.request");
    cell("facts.state");
    cell("client.answer");
    if (!wide) return;
    cell("client.since");
}

void client_row(const Style& style, const RunContext& context, const sim::Client& client, bool wide, bool is_selected,
                Actions& actions) {
    const float padding_y = row_padding_y(style, 0);
    ImGui::TableNextRow();
    ImGui::TableNextColumn();
    const std::string number = std::to_string(client.id);
    {
        const TextStyle text_style(style, kNormal, render::Weight::Bold);
        const std::string label = number + "###client_row" + number;
        if (ImGui::Selectable(label.c_str(), is_selected, ImGuiSelectableFlags_SpanAllColumns,
                              {0, ImGui::GetTextLineHeight() + 2 * padding_y})) {
            actions.emplace_back(is_selected ? Select{} : Select{render::ClientTarget{client.id}});
        }
        if (ImGui::IsItemClicked(ImGuiMouseButton_Right)) {
            actions.emplace_back(Select{render::ClientTarget{client.id}});
            actions.emplace_back(OpenMenu{render::ClientTarget{client.id}});
        }
    }
    const auto cell = [&](const std::string& text, render::Color color) {
        ImGui::TableNextColumn();
        ImGui::SetCursorPosY(ImGui::GetCursorPosY() + padding_y);
        text_colored(ellipsize(text, ImGui::GetContentRegionAvail().x), color);
    };
    if (client.request == 0) return; // the client has a steady load and has not sent a request yet
    const ClientStateLabel state = client_label_of(style, context, client.id, client);
    cell(request_text(client, style.catalog), style.theme.client_text);
    cell(state.text, state.color);
    const std::size_t queued = client.queued.size();
    const std::string queued_text = queued == 0 ? "" : "+" + std::to_string(queued); // the number of queued requests
    cell(client.state == State::Done ? std::to_string(client.result) : queued_text, style.theme.text);
    if (!wide) return;
    cell(seconds_text(client.state == State::Waiting ? client.since : client.ended), style.theme.muted_text);
}

// The clipper draws only the visible rows, however many clients there are.
void clients_table(const Style& style, const RunContext& context, const Clients& clients, Actions& actions) {
    const bool wide = ImGui::GetContentRegionAvail().x >= kAllColumnsWidth * style.em;
    constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_SizingStretchSame | ImGuiTableFlags_BordersInnerH;
    if (!ImGui::BeginTable("###clients_table", wide ? 5 : 4, kFlags)) return;
    if (wide) {
        setup_columns({0.6F, 2, 1.6F, 1.1F, 1.8F});
    } else {
        setup_columns({0.6F, 2.1F, 1.7F, 1.2F});
    }
    clients_header(style, wide);
    const sim::Client* selected_client = find_selected_client(context);
    ImGuiListClipper clipper;
    clipper.Begin(static_cast<int>(clients.size()));
    while (clipper.Step()) {
        for (int i = clipper.DisplayStart; i < clipper.DisplayEnd; ++i) {
            const sim::Client* client = clients[static_cast<std::size_t>(i)];
            client_row(style, context, *client, wide, client == selected_client, actions);
        }
    }
    ImGui::EndTable();
}

// Buttons that affect many clients at once.
void bulk_buttons(const Style& style, const RunContext& context, const Clients& clients, Actions& actions) {
    std::vector<sim::Input> end_loads;
    HideClients hide_finished;
    for (const sim::Client* client : clients) {
        if (client->load.is_active()) end_loads.emplace_back(sim::Load{client->id, 0});
        if (render::can_be_hidden(*client)) hide_finished.clients.push_back({client->id, client->request});
    }
    const TextStyle text_style(style, kSmall);
    const auto button = [&](std::string_view key, std::string_view id, std::size_t count, const Action& action) {
        const std::string label = style.catalog.fill(key, {{"count", std::to_string(count)}}) + "###" + std::string(id);
        if (flat_button(style, label.c_str())) actions.push_back(action);
    };
    if (end_loads.size() > 1) button("client.end_loads", "end_loads", end_loads.size(), ApplyInputs{end_loads});
    if (hide_finished.clients.size() > 1)
        button("client.put_all_away", "put_all_away", hide_finished.clients.size(), hide_finished);
    const std::size_t hidden = context.world.clients.size() - clients.size();
    if (hidden > 0) button("client.show_all", "show_all", hidden, ShowAllClients{});
}

} // namespace

void clients_tab(const Style& style, const RunContext& context, Actions& actions) {
    if (context.world.clients.empty()) {
        text_wrapped(style.text("client.none"), style.theme.muted_text);
        text_wrapped(style.text("help.try_request"), style.theme.muted_text);
        return;
    }
    if (const sim::Client* client = find_selected_client(context)) {
        client_card(style, context, *client, actions);
        ImGui::Dummy({0, style.em * 0.5F});
    }
    const Clients clients = visible_clients(context);
    if (!clients.empty()) clients_table(style, context, clients, actions);
    bulk_buttons(style, context, clients, actions);
}

} // namespace app
