#include "app/ui/side_panel/events_tab.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/text/short_text.h"
#include "app/ui/shared/context_menus.h"
#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

constexpr std::size_t kMaxCachedHeights = 5000;

// In em.
constexpr float kRowPadding = 0.26F;       // above and below the text
constexpr float kCurrentRowPadding = 0.5F; // the same for the current row
constexpr float kAboveHeading = 0.9F;
constexpr float kBelowHeading = 0.3F;
constexpr float kEventBarWidth = 0.27F;
constexpr float kBarX = 0.65F;
constexpr float kEventTextX = 1.6F;

render::Color tone_color(const render::Theme& theme, history::Tone tone) {
    switch (tone) {
        case history::Tone::Follower: return theme.follower;
        case history::Tone::Candidate: return theme.candidate;
        case history::Tone::Leader: return theme.leader;
        case history::Tone::Client: return theme.client;
        case history::Tone::Trouble: return theme.trouble;
        case history::Tone::Quiet: break;
    }
    return theme.border;
}

// Returns the padding in em. On a touch screen a one-line row is as tall as a touch target.
float padding_of(const Style& style, RowTime when) {
    if (when == RowTime::Now) return kCurrentRowPadding;
    return std::max(kRowPadding, (style.touch_size / style.em - kSmall) / 2);
}

float toggle_height(const Style& style) {
    return std::max(std::round(ImGui::GetTextLineHeight() * 1.2F), style.touch_size);
}

TextStyle piece_style(const Style& style, bool small, bool strong) {
    return {style, small ? kSmall : kNormal, strong ? render::Weight::SemiBold : render::Weight::Regular};
}

} // namespace

void EventRowPainter::begin_frame(const Style& style, float width, sim::Time latest, const LogClock& clock) {
    clock_ = clock;
    const TextStyle text_style(style, kSmall);
    // Wide enough for every time in the list.
    const float time_width = std::max(app::text_width("00.000 s"),
                                      app::text_width(clock.is_known() ? "00:00:00.000" : seconds_text(latest)));
    const Layout layout{.width = width, .em = style.em, .time_width = time_width};
    if (layout == layout_) return;
    layout_ = layout;
    for (auto& heights : height_cache_)
        heights.clear();
}

float EventRowPainter::text_x(PieceKind kind) const {
    if (kind == PieceKind::Heading) return layout_.em * kBarX;
    return layout_.em * (kind == PieceKind::Part ? kEventTextX + 1 : kEventTextX);
}

// Titles leave space for the time at the right end.
float EventRowPainter::text_width(PieceKind kind) const {
    const bool beside_time = kind == PieceKind::Title || kind == PieceKind::Bold || kind == PieceKind::Minor;
    return layout_.width - text_x(kind) - layout_.em * 0.6F -
           (beside_time ? layout_.time_width + layout_.em * 0.6F : 0);
}

float EventRowPainter::height_of(const Style& style, const Piece& piece) {
    const bool small = piece.kind >= PieceKind::Minor;
    const TextStyle font = piece_style(style, small, piece.kind == PieceKind::Heading || piece.kind == PieceKind::Bold);
    if (piece.kind == PieceKind::Toggle) return toggle_height(style);
    auto& cache = height_cache_.at(static_cast<std::size_t>(piece.kind));
    if (const auto found = cache.find(piece.text); found != cache.end()) return found->second;
    if (cache.size() > kMaxCachedHeights) cache.clear();
    return cache.emplace(piece.text, wrapped_height(piece.text, text_width(piece.kind))).first->second;
}

// Adds the clickable and expandable pieces, such as the inputs of an input group or the steps that one row summarizes.
void EventRowPainter::add_toggles(const Style& style, const ListedEvent& event, const Sentence& sentence,
                                  const history::ExpandedRows& expanded, std::vector<Piece>& pieces) {
    const render::Color muted = style.theme.muted_text;
    const auto add_toggle = [&](std::string text, const Action& action, bool is_open) -> Piece& {
        return pieces.emplace_back(Piece{
            .kind = PieceKind::Toggle, .text = std::move(text), .color = muted, .action = action, .is_open = is_open});
    };
    const auto with_count = [&](std::string_view key, std::size_t count) {
        return style.catalog.fill(key, {{"count", std::to_string(count)}});
    };
    add_toggle(std::string(style.text("why.title")), AskWhyNot{}, false).id = "###row_why";
    if (event.is_heartbeats) add_toggle(std::string(style.text("rounds.show")), ToggleMinorEvents{}, false);
    if (event.expand_key != 0) {
        add_toggle(with_count(event.steps_are_entries ? "act.entries" : "act.steps", event.step_count),
                   ToggleEventExpanded{event.expand_key}, event.is_child);
    }
    if (sentence.parts.empty()) return;
    const bool is_open = expanded.contains(sentence.number);
    add_toggle(with_count("act.parts", sentence.parts.size()), ToggleEventExpanded{sentence.number}, is_open);
    if (!is_open) return;
    for (const std::string& part : sentence.parts)
        pieces.push_back({.kind = PieceKind::Part, .text = part, .space_above = 0.1F, .color = style.theme.text});
}

std::vector<EventRowPainter::Piece> EventRowPainter::pieces_of(const Style& style, const ListedEvent& event,
                                                               RowTime when, const history::ExpandedRows& expanded) {
    using enum ListedEvent::Weight;
    const render::Theme& theme = style.theme;
    const bool is_minor = event.weight == Quiet;
    const bool is_current = when == RowTime::Now;
    const PieceKind title = is_minor                              ? PieceKind::Minor
                            : event.weight == Heavy || is_current ? PieceKind::Bold
                                                                  : PieceKind::Title;
    std::vector<Piece> pieces;
    for (const Sentence& sentence : event.sentences) {
        const bool muted = when == RowTime::Later || (is_minor && !is_current);
        pieces.push_back({.kind = title,
                          .text = sentence.title,
                          .space_above = pieces.empty() ? 0 : 0.2F,
                          .color = muted ? theme.muted_text : theme.text,
                          .tone = when == RowTime::Later ? history::Tone::Quiet : sentence.tone});
        if (!is_current) continue;
        const auto add = [&](const std::string& text, render::Color color) {
            if (!text.empty())
                pieces.push_back({.kind = PieceKind::Small, .text = text, .space_above = 0.15F, .color = color});
        };
        add(sentence.detail, theme.text);
        add(sentence.citation, theme.follower_text);
        add_toggles(style, event, sentence, expanded, pieces);
    }
    if (!is_current && !event.always_shows_details) return pieces;
    for (const std::string& note : event.details)
        pieces.push_back({.kind = PieceKind::Small, .text = note, .space_above = 0.1F, .color = theme.muted_text});
    return pieces;
}

float EventRowPainter::height_of_heading(const Style& style, const ListedEvent& event) {
    if (event.heading.empty()) return 0;
    const float text_height = height_of(style, Piece{.kind = PieceKind::Heading, .text = event.heading});
    return std::round(text_height + layout_.em * (kAboveHeading + kBelowHeading));
}

float EventRowPainter::height_of(const Style& style, const ListedEvent& event, RowTime when,
                                 const history::ExpandedRows& expanded) {
    float height = layout_.em * padding_of(style, when) * 2;
    for (const Piece& piece : pieces_of(style, event, when, expanded))
        height += height_of(style, piece) + piece.space_above * layout_.em;
    return std::round(height);
}

void EventRowPainter::draw_heading(const Style& style, const ListedEvent& event, ImVec2 corner) {
    const TextStyle font = piece_style(style, false, true);
    draw_wrapped({corner.x + text_x(PieceKind::Heading), std::round(corner.y + layout_.em * kAboveHeading)},
                 text_width(PieceKind::Heading), event.heading, style.theme.text);
}

void EventRowPainter::draw(const Style& style, const Piece& piece, ImVec2 corner, Actions& actions) const {
    const TextStyle font = piece_style(style, piece.kind >= PieceKind::Minor,
                                       piece.kind == PieceKind::Heading || piece.kind == PieceKind::Bold);
    if (piece.kind != PieceKind::Toggle) {
        draw_wrapped(corner, text_width(piece.kind), piece.text, piece.color);
        return;
    }
    const float em = style.em;
    const float height = toggle_height(style);
    const ImVec2 saved_cursor = ImGui::GetCursorScreenPos();
    ImGui::SetCursorScreenPos(corner);
    const float content_width = std::max(app::text_width(piece.text) + em * 1.2F, style.touch_size);
    const ImVec2 size{std::min(text_width(PieceKind::Small), content_width), height};
    if (ImGui::InvisibleButton(piece.id, size, ImGuiButtonFlags_EnableNav)) actions.emplace_back(*piece.action);
    const ImU32 color = to_u32(ImGui::IsItemHovered() ? style.theme.text : piece.color);
    ImGui::SetCursorScreenPos(saved_cursor);
    ImGui::Dummy({0, 0});
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    const ImVec2 c{corner.x + em * 0.35F, corner.y + height / 2};
    const float r = em * 0.26F;
    if (piece.is_open) {
        draw_list.AddTriangleFilled({c.x - r, c.y - r * 0.6F}, {c.x, c.y + r * 0.7F}, {c.x + r, c.y - r * 0.6F}, color);
    } else {
        draw_list.AddTriangleFilled({c.x - r * 0.6F, c.y - r}, {c.x - r * 0.6F, c.y + r}, {c.x + r * 0.7F, c.y}, color);
    }
    draw_list.AddText({corner.x + em, corner.y + (height - ImGui::GetTextLineHeight()) / 2}, color, piece.text.c_str());
}

void EventRowPainter::draw(const Style& style, const ListedEvent& event, RowTime when,
                           const history::ExpandedRows& expanded, ImVec2 corner, float height,
                           std::optional<render::Color> fill, Actions& actions) {
    const float em = layout_.em;
    const float padding = em * padding_of(style, when);
    const std::vector<Piece> pieces = pieces_of(style, event, when, expanded);
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    if (fill) draw_list.AddRectFilled(corner, {corner.x + layout_.width, corner.y + height}, to_u32(*fill), em * 0.45F);

    // A colored bar beside the texts of each event.
    float y = corner.y + padding;
    std::optional<history::Tone> tone;
    float bar_from = y;
    const float bar_x = corner.x + std::round(em * kBarX);
    const auto end_bar = [&](float to) {
        if (!tone) return;
        draw_list.AddRectFilled({bar_x, bar_from}, {bar_x + std::round(em * kEventBarWidth), to},
                                to_u32(tone_color(style.theme, *tone)), em * kEventBarWidth / 2);
    };
    ImGui::PushID("###pieces");
    for (std::size_t i = 0; i < pieces.size(); ++i) {
        const Piece& piece = pieces[i];
        if (piece.tone) end_bar(y);
        y += piece.space_above * em;
        if (piece.tone) {
            tone = piece.tone;
            bar_from = y;
        }
        if (piece.kind == PieceKind::Toggle) ImGui::PushID(static_cast<int>(i));
        draw(style, piece, {corner.x + text_x(piece.kind), std::round(y)}, actions);
        if (piece.kind == PieceKind::Toggle) ImGui::PopID();
        y += height_of(style, piece);
    }
    ImGui::PopID();
    end_bar(y);
    const TextStyle text_style(style, kSmall);
    const std::string time = clock_.brief(event.at);
    draw_list.AddText({corner.x + layout_.width - app::text_width(time) - em * 0.6F, corner.y + padding + em * 0.1F},
                      to_u32(style.theme.muted_text), time.c_str());
}

namespace {

// When the list scrolls to the current row, it leaves these fractions of its height free above the row and, if later
// events are known, below it.
constexpr float kMarginAbove = 0.15F;
constexpr float kMarginBelow = 0.3F;

render::Color fill_of(const render::Theme& theme, history::Tone tone) {
    switch (tone) {
        case history::Tone::Follower: return theme.follower_fill;
        case history::Tone::Candidate: return theme.candidate_fill;
        case history::Tone::Leader: return theme.leader_fill;
        default: return theme.sunken;
    }
}

void empty_hint(const Style& style, bool playing) {
    ImGui::Spacing();
    text_wrapped(style.text("panel.no_events"), style.theme.muted_text);
    if (!playing) text_wrapped(style.text("panel.press_play"), style.theme.muted_text);
}

RowTime row_time_of(std::size_t row, std::size_t past) {
    if (row >= past) return RowTime::Later;
    return row + 1 == past ? RowTime::Now : RowTime::Past;
}

} // namespace

void EventList::layout_rows(const Style& style, const PanelContext& context) {
    const EventListData& events = *context.data.events;
    const history::ExpandedRows& expanded = context.view_state.expanded;
    const bool up_to_date = version_ == context.data.events_version && width_ == painter_.width() && em_ == style.em &&
                            expanded_ == expanded;
    if (up_to_date) return;
    version_ = context.data.events_version;
    width_ = painter_.width();
    em_ = style.em;
    expanded_ = expanded;
    {
        const TextStyle text_style(style, kSmall);
        later_label_height_ = std::round(ImGui::GetTextLineHeight() + style.em * 0.9F);
    }
    row_layouts_.clear();
    painted_rows_.assign(events.rows.size(), {});
    float y = 0;
    for (std::size_t i = 0; i < events.rows.size(); ++i) {
        const ListedEvent& event = events.rows[i];
        if (i == events.past_count) y += later_label_height_;
        const float row = y + painter_.height_of_heading(style, event);
        row_layouts_.push_back(
            {y, row, row + painter_.height_of(style, event, row_time_of(i, events.past_count), expanded)});
        y = row_layouts_.back().end_y;
    }
}

// Updates the scroll position. The visible rows stay in position on the screen when rows are added or removed above
// them. If the time moves to another row, the list scrolls as little as necessary to show that row. If the current row
// grows or the list shrinks, it scrolls to keep the whole row visible.
void EventList::follow_current_row(const PanelContext& context, float available_height) {
    const EventListData& events = *context.data.events;
    const std::vector<ListedEvent>& rows = events.rows;
    float scroll = scroll_;
    const auto first_visible = std::ranges::find(rows, first_visible_, &ListedEvent::id);
    if (first_visible != rows.end()) {
        scroll = row_layouts_[static_cast<std::size_t>(first_visible - rows.begin())].end_y - first_visible_end_;
    }
    const std::uint64_t current = events.past_count == 0 ? 0 : rows[events.past_count - 1].id;
    const bool time_jumped = context.session.now() != now_ && !context.session.playing();
    const RowLayout layout = events.past_count == 0 ? RowLayout{} : row_layouts_[events.past_count - 1];
    // The rows of another branch may all be different.
    const bool branch_changed = branch_ != context.session.identity();
    branch_ = context.session.identity();
    if (current != current_row_ || time_jumped || branch_changed) {
        load_range_ = {};
        const bool has_later_events = events.past_count < rows.size();
        const float min_scroll = layout.end_y - available_height * (has_later_events ? 1 - kMarginBelow : 1);
        const float max_scroll = layout.heading_y - (events.past_count <= 1 ? 0 : available_height * kMarginAbove);
        scroll = std::min(std::max(scroll, min_scroll), max_scroll);
    } else if (was_fully_visible_) {
        const float revealing_scroll = std::min(std::max(scroll, layout.end_y - available_height), layout.row_y);
        // Ignore fractions of a pixel, or rounding would keep the list from scrolling.
        if (std::abs(revealing_scroll - scroll) > 1) scroll = revealing_scroll;
    }
    current_row_ = current;
    now_ = context.session.now();
    scroll = std::round(std::clamp(scroll, 0.0F, std::max(0.0F, row_layouts_.back().end_y - available_height)));
    if (scroll != scroll_) ImGui::SetNextWindowScroll({-1, scroll});
}

void EventList::update_scroll_state(const EventListData& events, float available_height) {
    scroll_ = ImGui::GetScrollY();
    const RowLayout current = events.past_count == 0 ? RowLayout{} : row_layouts_[events.past_count - 1];
    was_fully_visible_ = current.row_y >= scroll_ - 1 && current.end_y <= scroll_ + available_height + 1;
    // The user has scrolled near an end of the loaded rows: load more.
    if (scroll_ < available_height && events.past_count == load_range_.before) load_range_.before *= 2;
    const bool near_end = scroll_ + 2 * available_height > row_layouts_.back().end_y;
    if (near_end && events.rows.size() - events.past_count == load_range_.after) load_range_.after *= 2;
    const auto first =
        std::ranges::find_if(row_layouts_, [&](const RowLayout& layout) { return layout.end_y > scroll_; });
    if (first == row_layouts_.end()) return;
    first_visible_ = events.rows[static_cast<std::size_t>(first - row_layouts_.begin())].id;
    first_visible_end_ = first->end_y - scroll_;
}

void EventList::show(const Style& style, const PanelContext& context, Actions& actions) {
    const EventListData& events = *context.data.events;
    // The time bar's menu turns this on.
    if (bool is_on = context.view_state.minor_events;
        is_on && checkbox(style, style.imgui_label("panel.every_message", "small_events").c_str(), &is_on))
        actions.emplace_back(ToggleMinorEvents{});
    if (events.rows.empty()) {
        empty_hint(style, context.session.playing());
        return;
    }
    const SymbolScope symbols(style, context.world.node_count());
    const ImVec2 available = ImGui::GetContentRegionAvail();
    painter_.begin_frame(style, available.x - ImGui::GetStyle().ScrollbarSize, events.rows.back().at,
                         LogClock(context.world));
    layout_rows(style, context);
    follow_current_row(context, available.y);
    ImGui::SetNextWindowContentSize({0, row_layouts_.back().end_y});
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
    if (ImGui::BeginChild("###event_rows", available, ImGuiChildFlags_NavFlattened)) {
        update_scroll_state(events, available.y);
        for (std::size_t i = 0; i < row_layouts_.size(); ++i)
            draw_row(style, context, i, actions);
        ImGui::SetCursorPos({0, row_layouts_.back().end_y});
        ImGui::Dummy({0, 0});
    }
    ImGui::EndChild();
    ImGui::PopStyleVar();
}

float EventList::show_latest(const Style& style, const PanelContext& context, const render::Rect& space,
                             Actions& actions) {
    const auto past = std::span(context.data.events->rows).first(context.data.events->past_count);
    if (past.empty()) return 0;
    const SymbolScope symbols(style, context.world.node_count());
    painter_.begin_frame(style, space.width - ImGui::GetStyle().ScrollbarSize, past.back().at, LogClock(context.world));
    const auto height_of = [&](std::size_t row) { return painter_.height_of(style, past[row], RowTime::Past, {}); };
    std::size_t first = past.size() - 1;
    float height = height_of(first);
    while (first > 0 && height + height_of(first - 1) <= space.height)
        height += height_of(--first);
    // The answer stays where it is while rows of other heights pass above it.
    const float reserved_height = std::round(std::max(height, context.session.playing() ? space.height : 0));
    float y = space.y + reserved_height - height;
    for (std::size_t row = first; row < past.size(); y += height_of(row++)) {
        const bool is_current = row + 1 == past.size();
        ImGui::SetCursorPos({space.x, y});
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        const std::string id = "###latest_event" + std::to_string(past.size() - row);
        if (ImGui::InvisibleButton(id.c_str(), {painter_.width(), height_of(row)}))
            actions.push_back(is_current ? Action(ShowTab{Tab::Events}) : GoTo{past[row].at});
        const auto fill = ImGui::IsItemHovered() ? std::optional(style.theme.sunken) : std::nullopt;
        painter_.draw(style, past[row], RowTime::Past, {}, corner, height_of(row), fill, actions);
    }
    return reserved_height + std::round(style.em * kRowPadding);
}

void EventList::draw_row(const Style& style, const PanelContext& context, std::size_t i, Actions& actions) {
    const EventListData& events = *context.data.events;
    const ListedEvent& event = events.rows[i];
    const RowLayout& layout = row_layouts_[i];
    const RowTime when = row_time_of(i, events.past_count);
    ImGui::SetCursorPos({0, layout.heading_y});
    const ImVec2 top = ImGui::GetCursorScreenPos();
    const ImVec2 size{painter_.width(), layout.end_y - layout.row_y};
    // With keyboard navigation every row needs its ImGui item, because the focus may move to any of them. Otherwise
    // invisible rows are skipped.
    const bool keyboard_navigation = (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NavEnableKeyboard) != 0;
    const bool visible = ImGui::IsRectVisible({size.x, layout.end_y - layout.heading_y + later_label_height_});
    if (!keyboard_navigation && !visible) return;
    if (!event.heading.empty()) painter_.draw_heading(style, event, top);
    if (i == events.past_count) {
        const TextStyle text_style(style, kSmall);
        const float y = std::round(top.y - later_label_height_ + style.em * 0.5F);
        draw_wrapped({top.x + style.em * 0.65F, y}, size.x, style.text("panel.still_to_come"), style.theme.muted_text);
    }
    ImGui::SetCursorPos({0, layout.row_y});
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    // The Tab key stops only at the current row; the arrow keys move on from there.
    ImGui::PushItemFlag(ImGuiItemFlags_NoTabStop, when != RowTime::Now);
    ImGui::PushID(static_cast<int>(event.id));
    ImGui::SetNextItemAllowOverlap();
    const raft::NodeId node = event.sentences.front().node;
    const bool has_node = node < raft::kMaxNodes;
    if (ImGui::InvisibleButton("###event", size, ImGuiButtonFlags_EnableNav)) {
        actions.emplace_back(GoTo{event.at});
        if (has_node) actions.emplace_back(Select{render::NodeTarget{node}});
    }
    const bool right_clicked = ImGui::IsItemHovered() && ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    if (right_clicked || (keyboard_navigation && ImGui::IsItemFocused() && menu_key_pressed())) {
        actions.emplace_back(OpenMenu{render::TimeTarget{event.at}, has_node ? std::optional(node) : std::nullopt});
    }
    std::optional<render::Color> fill;
    if (when == RowTime::Now) fill = fill_of(style.theme, event.sentences.back().tone);
    if (when != RowTime::Now && ImGui::IsItemHovered()) fill = style.theme.sunken;
    const auto draw = [&] {
        painter_.draw(style, event, when, context.view_state.expanded, corner, size.y, fill, actions);
    };
    // Only a filled row has buttons or reacts to the pointer.
    if (visible && fill) draw();
    if (visible && !fill)
        painted_rows_[i].draw(*ImGui::GetWindowDrawList(), {{corner.x, corner.y}, style.theme.dark}, draw);
    ImGui::PopID();
    ImGui::PopItemFlag();
}

} // namespace app
