#include "render/stage/client_picture.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "raft/sim/logs.h"
#include "render/scene/annotations.h"
#include "render/scene/draw.h"
#include "render/scene/emphasis.h"
#include "render/scene/format.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "render/stage/message_text.h"

namespace render {

namespace {

// In em.
constexpr float kClientLineHeight = 1.2F;   // distance between two lines of a client's text
constexpr float kOverflowLineHeight = 1.5F; // for the number of the clients that do not fit
constexpr float kMinSingleLineWidth = 9.1F; // a narrower column cannot show the longest state in one line

bool has_third_line(const StageLayout& layout) {
    return layout.client_column.width < kMinSingleLineWidth * layout.em;
}

// The distance between the centres of two clients.
float client_spacing(const StageLayout& layout) {
    return (has_third_line(layout) ? 7.1F : 6.5F) * layout.em;
}

// The part of the column that the clients may use. The button that heals a partition is below it.
Rect client_area(const StageLayout& layout, const View& view) {
    Rect area = layout.client_column;
    if (view.interactive) area.height -= layout.heal_button.height;
    return area;
}

bool has_wrong_answer(const View& view, const sim::Client& client) {
    return client.state == sim::Client::State::Done && view.violation.is_wrong({client.id, client.ended});
}

// Returns how far a client that has nothing more to do has faded, 0 to 1. Like a lost entry, it fades with simulated
// time alone, so its answer stays for as long as playback rests on it.
float fade_progress(const View& view, const sim::Client& client, sim::Time now) {
    constexpr sim::Time kFullColorTime = 100 * sim::kMillisecond;
    constexpr sim::Time kFadingTime = 30 * sim::kMillisecond;
    const Target target = ClientTarget{client.id};
    const bool is_focused = is_highlighted(view, target) || view.selected == target || view.hovered == target;
    // Lessons and comparisons decide themselves what steps back, and any answer may be evidence of a violation.
    const bool has_own_emphasis =
        view.step || view.dim_rest || view.compared_with != nullptr || !view.violation.facts.empty();
    if (!can_be_hidden(client) || is_focused || has_own_emphasis || has_wrong_answer(view, client)) return 0;
    const sim::Time elapsed = std::clamp<sim::Time>(now - client.ended - kFullColorTime, 0, kFadingTime);
    return static_cast<float>(elapsed) / kFadingTime;
}

// The clients that the user has not hidden. On a projector, a client also goes once it has faded.
std::vector<const sim::Client*> visible_clients(const sim::World& world, const View& view) {
    std::vector<const sim::Client*> clients;
    clients.reserve(world.clients.size());
    for (const sim::Client& client : world.clients) {
        const bool has_gone = view.presenting && fade_progress(view, client, world.now) >= 1;
        if (!has_gone && !is_hidden(view.hidden_clients, client)) clients.push_back(&client);
    }
    return clients;
}

// The most important clients come first.
enum class ClientPriority { Focused, Waiting, SteadyLoad, Idle };

ClientPriority client_priority(const sim::Client& client, const View& view) {
    const Target target = ClientTarget{client.id};
    if (view.selected == target || is_highlighted(view, target)) return ClientPriority::Focused;
    if (client.load.is_active()) return ClientPriority::SteadyLoad;
    return client.state == sim::Client::State::Waiting ? ClientPriority::Waiting : ClientPriority::Idle;
}

// Returns the `capacity` clients with the highest priority. Clients with a steady load alternate quickly between
// waiting and not waiting, so their order does not depend on their state.
std::vector<const sim::Client*> highest_priority(std::vector<const sim::Client*> clients, const View& view,
                                                 std::size_t capacity) {
    if (clients.size() <= capacity) return clients;
    const auto last_event_time = [](const sim::Client* client) -> sim::Time {
        return client->load.is_active() ? 0 : std::max(client->since, client->ended);
    };
    const auto is_more_important = [&](const sim::Client* a, const sim::Client* b) {
        const ClientPriority priority_a = client_priority(*a, view);
        const ClientPriority priority_b = client_priority(*b, view);
        if (priority_a != priority_b) return priority_a < priority_b;
        if (last_event_time(a) != last_event_time(b)) return last_event_time(a) > last_event_time(b);
        return a->id < b->id;
    };
    std::sort(clients.begin(), clients.end(), is_more_important);
    clients.resize(capacity);
    return clients;
}

// The number of the clients that do not fit is at the top of the column.
Point overflow_point(const StageLayout& layout) {
    return {layout.client_column.center().x, layout.client_column.y + layout.em};
}

struct StateLabel {
    std::string text;
    Color color;
};

StateLabel waiting_label(const StageCanvas& canvas, const sim::Client& client) {
    if (const int count = retry_count(client); count > 0)
        return {canvas.catalog.fill("stage.retry", {{"count", std::to_string(count)}}), canvas.theme.text};
    return {std::string(canvas.catalog.get("stage.waiting")), canvas.theme.muted_text};
}

StateLabel answer_label(const StageCanvas& canvas, const sim::Client& client) {
    const bool is_wrong = has_wrong_answer(canvas.view, client);
    const char* key = is_wrong ? "stage.wrong" : retry_count(client) > 0 ? "stage.done_retried" : "stage.done";
    return {canvas.catalog.fill(key, {{"result", short_number(client.result)}}),
            is_wrong ? canvas.theme.trouble_text : canvas.theme.leader_text};
}

// Returns whether any node has applied the client's request, or has it in its log.
bool is_in_any_log(const sim::World& world, const sim::Client& client) {
    const auto last_applied = [](const sim::Server& server) { return server.node.last_applied; };
    const raft::Node& newest = std::ranges::max_element(world.servers, {}, last_applied)->node;
    const raft::ClientSession* session = raft::find_session(newest.machine, client.id);
    if (session != nullptr && session->request >= client.request) return true;
    return std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        const raft::Log& log = sim::log_of(server);
        // Skip the applied entries, which may be millions. The check of the session above has covered them.
        const raft::Index applied = std::min(newest.last_applied, raft::first_difference(log, newest.log) - 1);
        for (raft::Index index = applied + 1; index <= log.last_index(); ++index) {
            if (log.at(index).client == client.id && log.at(index).request == client.request) return true;
        }
        return false;
    });
}

// Returns the label for a request whose outcome the client does not know. Users send a write without retries to see
// what becomes of it, so the label says if such a write is in no log.
StateLabel unknown_label(const StageCanvas& canvas, const sim::Client& client) {
    const bool is_gone = !client.retries && client.command.op != raft::Op::Get && !is_in_any_log(canvas.world, client);
    return {std::string(canvas.catalog.get(is_gone ? "stage.in_no_log" : "stage.unknown")), canvas.theme.trouble_text};
}

StateLabel state_label(const StageCanvas& canvas, const sim::Client& client) {
    const Theme& theme = canvas.theme;
    switch (client.state) {
        case sim::Client::State::Waiting: return waiting_label(canvas, client);
        case sim::Client::State::Done: return answer_label(canvas, client);
        case sim::Client::State::Failed: return {std::string(canvas.catalog.get("stage.failed")), theme.trouble_text};
        case sim::Client::State::Unknown: return unknown_label(canvas, client);
    }
    return {};
}

bool fits_in_column(const StageCanvas& canvas, const std::string& text, float size) {
    return text_width(text, crisp_size(canvas.em(size)), Weight::SemiBold) <= canvas.layout.client_column.width;
}

// Returns whether the text fits in the smallest size that is still readable, which is larger while presenting.
bool fits_when_shrunk(const StageCanvas& canvas, const std::string& text) {
    return fits_in_column(canvas, text, canvas.view.presenting ? kNormalText : kSmallText);
}

// Returns "SET 5 → C", or "SET 5 #2 → C" for a retried request. If that is too wide for the column, the number is
// abbreviated first, and then the node is omitted.
std::string request_text(const StageCanvas& canvas, const sim::Client& client) {
    const std::string suffix = number_suffix(canvas.world, client.id, client.request);
    const std::string brief = brief_command(client.command) + suffix;
    const auto with_node = [&](const std::string& command) {
        return canvas.catalog.fill("stage.client_request",
                                   {{"op", command}, {"node", canvas.catalog.names().brief(client.target)}});
    };
    std::string full = with_node(short_command(client.command) + suffix);
    if (fits_in_column(canvas, full, kNormalText)) return full;
    return fits_when_shrunk(canvas, with_node(brief)) ? with_node(brief) : brief;
}

// Splits the text at the space that makes the longer line as short as possible. Chinese has no spaces,
// and is split after a colon.
std::pair<std::string, std::string> split_in_two_lines(const std::string& text) {
    constexpr std::string_view kChineseColon = "：";
    if (const std::size_t colon = text.find(kChineseColon); colon != std::string::npos)
        return {text.substr(0, colon + kChineseColon.size()), text.substr(colon + kChineseColon.size())};
    std::size_t best = text.size();
    for (std::size_t i = text.find(' '); i != std::string::npos; i = text.find(' ', i + 1)) {
        if (std::max(i, text.size() - i) < std::max(best, text.size() - best)) best = i;
    }
    return {text.substr(0, best), best < text.size() ? text.substr(best + 1) : std::string()};
}

// Reduces the text size if the column is a little too narrow.
void write_fitting(const StageCanvas& canvas, Point at, const std::string& text, Color color) {
    const float size = crisp_size(canvas.em(kNormalText));
    const float scale = canvas.layout.client_column.width / text_width(text, size, Weight::SemiBold);
    write(canvas.scene, at, text, {size * std::min(scale, 1.0F), Weight::SemiBold, Align::Center, color});
}

void write_request(const StageCanvas& canvas, const sim::Client& client, Point center) {
    const StateLabel state = state_label(canvas, client);
    const float first_baseline = center.y + client_radius(canvas.layout) + canvas.em(1.36F); // below the halo
    write_fitting(canvas, {center.x, first_baseline}, request_text(canvas, client), canvas.theme.client_text);
    const Point second_line{center.x, first_baseline + canvas.em(kClientLineHeight)};
    if (!has_third_line(canvas.layout) || fits_when_shrunk(canvas, state.text)) {
        write_fitting(canvas, second_line, state.text, state.color);
    } else {
        const auto [upper, lower] = split_in_two_lines(state.text);
        write_fitting(canvas, second_line, upper, state.color);
        write_fitting(canvas, second_line + Point{0, canvas.em(kClientLineHeight)}, lower, state.color);
    }
}

void draw_client(const StageCanvas& canvas, const sim::Client& client, Point center, float outline_opacity) {
    const Theme& theme = canvas.theme;
    const float radius = client_radius(canvas.layout);
    const ClientTarget target{client.id};
    if (canvas.has_halo(target)) draw_halo(canvas.scene, canvas.theme, center, radius, canvas.em(0.44F));
    const bool selected = canvas.is_selected(target);
    if (selected || canvas.is_hovered(target)) {
        canvas.scene.shapes.emplace_back(
            Circle{.center = center,
                   .radius = radius + canvas.em(0.22F),
                   .fill = kNone,
                   .stroke = {faded(theme.text, selected ? 1 : 0.55F), canvas.em(selected ? 0.14F : 0.1F)}});
    }
    Stroke outline{has_wrong_answer(canvas.view, client) ? theme.trouble : theme.client, canvas.em(0.18F)};
    outline.color = faded(outline.color, outline_opacity);
    if (client.state == sim::Client::State::Unknown) outline.dash = outline.gap = canvas.em(0.3F);
    canvas.scene.shapes.emplace_back(Circle{center, radius, theme.surface, outline});
    const float size = crisp_size(canvas.em(kNormalText));
    write(canvas.scene, {center.x, center.y + 0.5F * kCapHeight * size}, std::to_string(client.id),
          {size, Weight::Bold, Align::Center, theme.client_text});

    // In manual mode, a client with a steady load may not have sent a request yet.
    if (client.request > 0) write_request(canvas, client, center);

    canvas.space.occupy(client_box(canvas.layout, center));
    canvas.scene.hits.push_back({.target = target, .a = center, .b = center, .radius = radius, .rect = {}});
}

} // namespace

float client_radius(const StageLayout& layout) {
    return 1.4F * layout.em;
}

Rect client_text_rect(const StageLayout& layout, Point center) {
    const float half = layout.client_column.width / 2;
    const float radius = client_radius(layout);
    return {center.x - half, center.y + radius, 2 * half,
            (has_third_line(layout) ? 2.9F + kClientLineHeight : 2.9F) * layout.em};
}

Rect client_box(const StageLayout& layout, Point center) {
    const Rect text_rect = client_text_rect(layout, center);
    const float radius = client_radius(layout);
    return {text_rect.x, center.y - radius, text_rect.width, text_rect.bottom() - center.y + radius};
}

std::vector<ClientPosition> place_clients(const sim::World& world, const StageLayout& layout, const View& view) {
    // The column has fixed slots. Client 1 is at the same height as node A, if the column allows that.
    const Rect area = client_area(layout, view);
    const float spacing = client_spacing(layout);
    const float top = area.y + kOverflowLineHeight * layout.em + client_radius(layout);
    const float bottom = std::max(top, area.bottom() - spacing + client_radius(layout) + 0.6F * layout.em);
    const float client_1_y = std::clamp(layout.nodes.front().center.y - layout.em, top, bottom);
    const float top_slot_y = top + std::fmod(client_1_y - top, spacing);
    const auto slots = static_cast<std::size_t>((bottom - top_slot_y) / spacing) + 1;
    const auto client_1_slot = static_cast<std::size_t>((client_1_y - top) / spacing);

    // A client's number decides its slot, so it stays there whichever node it asks and while other clients come or go.
    // Only if there are more clients than slots can it find its slot taken, and then it uses the next free one.
    std::vector<const sim::Client*> clients = highest_priority(visible_clients(world, view), view, slots);
    std::ranges::sort(clients, {}, &sim::Client::id);
    std::vector<bool> is_taken(slots);
    std::vector<ClientPosition> positions;
    positions.reserve(clients.size());
    for (const sim::Client* client : clients) {
        std::size_t slot = (client_1_slot + client->id + slots - 1) % slots;
        while (is_taken[slot])
            slot = (slot + 1) % slots;
        is_taken[slot] = true;
        positions.push_back({client->id, {area.center().x, top_slot_y + spacing * static_cast<float>(slot)}});
    }
    return positions;
}

Point client_point(const std::vector<ClientPosition>& positions, const StageLayout& layout, raft::ClientId client) {
    const auto found = std::find_if(positions.begin(), positions.end(),
                                    [client](const ClientPosition& p) { return p.client == client; });
    return found == positions.end() ? overflow_point(layout) : found->center;
}

void draw_clients(const StageCanvas& canvas, const std::vector<ClientPosition>& positions) {
    constexpr float kFadedStrength = 0.35F;
    std::optional<Theme> faded_theme; // its text is still readable
    for (const ClientPosition& position : positions) {
        const sim::Client* client = sim::find_client(canvas.world, position.client);
        if (client == nullptr) continue;
        if (const float progress = fade_progress(canvas.view, *client, canvas.world.now); progress < 1) {
            draw_client(canvas.for_target(ClientTarget{position.client}), *client, position.center,
                        std::lerp(1.0F, kFadedStrength, progress));
        } else {
            if (!faded_theme) faded_theme = dimmed_theme(canvas.theme, kFadedStrength);
            draw_client(canvas.with_theme(*faded_theme), *client, position.center, /*outline_opacity=*/1);
        }
    }
    const std::size_t overflow_count = visible_clients(canvas.world, canvas.view).size() - positions.size();
    if (overflow_count == 0) return;
    const Text overflow_label{overflow_point(canvas.layout),
                              canvas.catalog.fill("stage.more_clients", {{"count", std::to_string(overflow_count)}}),
                              crisp_size(canvas.em(kNormalText)),
                              Weight::SemiBold,
                              Align::Center,
                              canvas.themes.dimmed.client_text};
    canvas.space.occupy(text_box(overflow_label));
    canvas.scene.shapes.emplace_back(overflow_label);
}

} // namespace render
