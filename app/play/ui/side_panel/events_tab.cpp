#include "app/play/ui/side_panel/events_tab.h"

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/context_menus.h"

namespace app {
namespace {

constexpr std::size_t kMaxCachedHeights = 5000;

// In em.
constexpr float kRowPadding = 0.36F; // above and below the text
constexpr float kAboveHeading = 0.9F;
constexpr float kBelowHeading = 0.3F;
constexpr float kEventMargin = 0.6F;
constexpr float kDotRadius = 0.25F;
constexpr float kEventTextX = 1.7F;
constexpr float kEventIndent = 1.1F;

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

// Returns the padding in pixels. On a touch screen a one-line row is as tall as a touch target.
float row_padding(const Style& style) {
    return std::max(kRowPadding * style.em, (style.touch_size - kSmall * style.em) / 2);
}

// What the arrow at the right end of a row does.
struct RowArrow {
    const char* id = nullptr; // null if the row has no arrow
    std::uint64_t key = 0;    // in ExpandedRows; 0 if the arrow lists every message instead
    std::string_view tooltip_key = {};
    std::size_t count = 0; // for the tooltip
};

RowArrow arrow_of(const ListedEvent& event) {
    if (event.fold_key == kLaterEventsKey) return {.id = "###later_events", .key = event.fold_key};
    if (event.fold_key != 0) return {.id = "###story", .key = event.fold_key};
    if (event.is_heartbeats) return {.id = "###rounds", .tooltip_key = "rounds.show"};
    if (event.expand_key != 0) {
        const std::string_view tooltip_key = event.steps_are_entries ? "act.entries" : "act.steps";
        return {.id = "###steps", .key = event.expand_key, .tooltip_key = tooltip_key, .count = event.step_count};
    }
    for (const Sentence& sentence : event.sentences) {
        if (sentence.parts.empty()) continue;
        return {.id = "###parts", .key = sentence.number, .tooltip_key = "act.parts", .count = sentence.parts.size()};
    }
    return {};
}

// Draws a triangle that points down if the row is expanded, and to the right otherwise.
void draw_row_arrow(ImDrawList& draw_list, ImVec2 center, float radius, bool is_expanded, ImU32 color) {
    const float x = center.x;
    const float y = center.y;
    const float to_base = radius * 0.6F;
    const float to_tip = radius * 0.7F;
    if (is_expanded) {
        draw_list.AddTriangleFilled({x - radius, y - to_base}, {x + radius, y - to_base}, {x, y + to_tip}, color);
    } else {
        draw_list.AddTriangleFilled({x - to_base, y - radius}, {x + to_tip, y}, {x - to_base, y + radius}, color);
    }
}

Action go_to_row(const ListedEvent& row) {
    return row.event != 0 ? Action(GoToEvent{row.event}) : GoTo{row.at};
}

// Names the row for screen readers. Usually the texts drawn on a control do that, but a row's drawing may be copied
// from an earlier frame without drawing any text.
void describe_row(const ListedEvent& event, bool is_current) {
    AccessibleNode* node = accessible_item();
    if (node == nullptr) return;
    node->role = AccessibleNode::Role::Button;
    node->name = seconds_text(event.at) + ":";
    node->is_current = is_current;
    for (const Sentence& sentence : event.sentences) {
        node->name += " " + sentence.title;
        if (!sentence.detail.empty()) node->description += sentence.detail + " ";
    }
}

} // namespace

void EventRowPainter::begin_frame(const Style& style, float width, sim::Time latest, const LogClock& clock) {
    clock_ = clock;
    const TextStyle text_style(style, kSmall);
    const std::string widest_time = clock.is_known() ? "00:00:00.000" : seconds_text(latest);
    const Layout layout{.width = width,
                        .em = style.em,
                        .time_width = std::max(text_width("00.000 s"), text_width(widest_time)),
                        .why_width = std::max(text_width(style.text("why.title")) + style.em, style.touch_size),
                        .arrow_width = std::max(std::round(1.7F * style.em), style.touch_size)};
    if (layout_ != layout) height_cache_.clear();
    layout_ = layout;
    small_line_height_ = height_of(style, Piece{.kind = PieceKind::Small, .text = "x", .color = {}});
    title_line_height_ = height_of(style, Piece{.kind = PieceKind::Title, .text = "x", .color = {}});
}

TextStyle EventRowPainter::font_of(const Style& style, PieceKind kind) {
    return {style, kind == PieceKind::Small ? kSmall : kNormal,
            kind == PieceKind::Bold ? render::Weight::SemiBold : render::Weight::Regular};
}

float EventRowPainter::height_of(const Style& style, const Piece& piece) {
    if (height_cache_.size() > kMaxCachedHeights) height_cache_.clear();
    const std::string key =
        piece.text + static_cast<char>(piece.kind) + std::to_string(static_cast<int>(piece.left + piece.right));
    float& height = height_cache_[key];
    if (height == 0) {
        const TextStyle font = font_of(style, piece.kind);
        height = wrapped_height(piece.text, layout_.width - piece.left - piece.right);
    }
    return height;
}

std::vector<EventRowPainter::Piece> EventRowPainter::pieces_of(const Style& style, const ListedEvent& event,
                                                               RowTime when,
                                                               const history::ExpandedRows& expanded) const {
    using enum ListedEvent::Weight;
    const render::Theme& theme = style.theme;
    const float em = layout_.em;
    const bool is_minor = event.weight == Quiet;
    const bool is_current = when == RowTime::Now;
    PieceKind title_kind = PieceKind::Title;
    if (is_minor) {
        title_kind = PieceKind::Small;
    } else if (event.weight == Heavy || is_current) {
        title_kind = PieceKind::Bold;
    }
    const float left = std::round(em * (kEventTextX + (event.is_in_story ? kEventIndent : 0)));
    std::vector<Piece> pieces;
    const auto add_small = [&](const std::string& text, render::Color color) {
        if (!text.empty()) pieces.push_back({PieceKind::Small, text, 0, color, left, em * kEventMargin});
    };
    const bool shows_parts = expanded.contains(arrow_of(event).key);
    for (const Sentence& sentence : event.sentences) {
        const bool muted = when == RowTime::Later || (is_minor && !is_current);
        const float why_width = is_current && pieces.empty() ? layout_.why_width : 0;
        pieces.push_back({.kind = title_kind,
                          .text = sentence.title,
                          .space_above = pieces.empty() ? 0 : 0.2F,
                          .color = muted ? theme.muted_text : theme.text,
                          .left = left,
                          .right = why_width + layout_.time_width + layout_.arrow_width,
                          .tone = when == RowTime::Later ? history::Tone::Quiet : sentence.tone});
        if (is_current) {
            add_small(sentence.detail, theme.text);
            add_small(sentence.citation, theme.follower_text);
        }
        if (shows_parts) {
            for (const std::string& part : sentence.parts)
                add_small(part, theme.text);
        }
    }
    if (!is_current && !event.always_shows_details) return pieces;
    for (const std::string& note : event.details)
        add_small(note, theme.muted_text);
    return pieces;
}

EventRowPainter::Piece EventRowPainter::heading_of(const Style& style, const ListedEvent& event) const {
    const float margin = layout_.em * kEventMargin;
    return {PieceKind::Bold, event.heading, 0, style.theme.text, margin, margin};
}

float EventRowPainter::height_of_heading(const Style& style, const ListedEvent& event) {
    if (event.heading.empty()) return 0;
    return std::round(height_of(style, heading_of(style, event)) + layout_.em * (kAboveHeading + kBelowHeading));
}

float EventRowPainter::height_of(const Style& style, const ListedEvent& event, RowTime when,
                                 const history::ExpandedRows& expanded) {
    float height = row_padding(style) * 2;
    for (const Piece& piece : pieces_of(style, event, when, expanded))
        height += height_of(style, piece) + piece.space_above * layout_.em;
    return std::round(height);
}

void EventRowPainter::draw_heading(const Style& style, const ListedEvent& event, ImVec2 corner) {
    draw(style, heading_of(style, event), {corner.x, corner.y + layout_.em * kAboveHeading});
}

void EventRowPainter::draw(const Style& style, const Piece& piece, ImVec2 corner) const {
    const TextStyle font = font_of(style, piece.kind);
    draw_wrapped({std::round(corner.x + piece.left), std::round(corner.y)}, layout_.width - piece.left - piece.right,
                 piece.text, piece.color);
}

// The dot, the time and the buttons are centered on the first line of a title.
float EventRowPainter::first_line_height(const ListedEvent& event) const {
    return event.weight == ListedEvent::Weight::Quiet ? small_line_height_ : title_line_height_;
}

void EventRowPainter::draw(const Style& style, const ListedEvent& event, RowTime when,
                           const history::ExpandedRows& expanded, ImVec2 corner, float height,
                           std::optional<render::Color> fill) {
    const float em = layout_.em;
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    if (fill) draw_list.AddRectFilled(corner, {corner.x + layout_.width, corner.y + height}, to_u32(*fill), em * 0.45F);
    const float top = corner.y + row_padding(style);
    const float line_height = first_line_height(event);
    float y = top;
    for (const Piece& piece : pieces_of(style, event, when, expanded)) {
        y += piece.space_above * em;
        if (piece.tone) {
            draw_list.AddCircleFilled({corner.x + piece.left - em * 0.85F, y + line_height / 2}, em * kDotRadius,
                                      to_u32(tone_color(style.theme, *piece.tone)));
        }
        draw(style, piece, {corner.x, y});
        y += height_of(style, piece);
    }
    if (event.fold_key == kLaterEventsKey) return;
    const TextStyle text_style(style, kSmall);
    const std::string time = clock_.brief(event.at);
    draw_list.AddText({corner.x + layout_.width - layout_.arrow_width - text_width(time),
                       std::round(top + (line_height - ImGui::GetTextLineHeight()) / 2)},
                      to_u32(style.theme.muted_text), time.c_str());
}

void EventRowPainter::draw_buttons(const Style& style, const ListedEvent& event, RowTime when,
                                   const RunContext& context, ImVec2 corner, Actions& actions) {
    const history::ExpandedRows& expanded = context.view_state.expanded;
    const float height = std::round(first_line_height(event) + 2 * row_padding(style));
    const float arrow_x = corner.x + layout_.width - layout_.arrow_width;
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    if (when == RowTime::Now) {
        const TextStyle text_style(style, kSmall);
        const float x = arrow_x - layout_.time_width - layout_.why_width;
        ImGui::SetCursorScreenPos({x, corner.y});
        if (ImGui::InvisibleButton("###row_why", {layout_.why_width, height}, ImGuiButtonFlags_EnableNav)) {
            // The tab would move on to later events if the run played.
            if (context.session.playing() && context.policy.controls_time) actions.emplace_back(PlayOrPause{});
            actions.emplace_back(AskWhyNot{});
            actions.emplace_back(ExplainEvent{event.event});
        }
        const std::string_view why = style.text("why.title");
        name_item(why);
        const ImVec2 at{std::round(x + layout_.em / 2),
                        std::round(corner.y + (height - ImGui::GetTextLineHeight()) / 2)};
        draw_list.AddText(at, to_u32(ImGui::IsItemHovered() ? style.theme.text : style.theme.accent), why.data(),
                          why.data() + why.size());
    }
    const RowArrow arrow = arrow_of(event);
    if (arrow.id == nullptr) return;
    ImGui::SetCursorScreenPos({arrow_x, corner.y});
    if (ImGui::InvisibleButton(arrow.id, {layout_.arrow_width, height}, ImGuiButtonFlags_EnableNav))
        actions.push_back(arrow.key == 0 ? Action(ToggleMinorEvents{}) : ToggleEventExpanded{arrow.key});
    name_item(style.text("menu.more"));
    mark_item_expanded(expanded.contains(arrow.key));
    const bool is_hovered = ImGui::IsItemHovered();
    if (is_hovered && !arrow.tooltip_key.empty())
        item_tooltip(style, style.catalog.fill(arrow.tooltip_key, {{"count", std::to_string(arrow.count)}}));
    const ImU32 color = to_u32(is_hovered ? style.theme.text : style.theme.muted_text);
    const ImVec2 center{arrow_x + layout_.arrow_width / 2, corner.y + height / 2};
    draw_row_arrow(draw_list, center, layout_.em * 0.24F, expanded.contains(arrow.key), color);
}

namespace {

// When the list scrolls to the current row, it leaves these fractions of its height free above the row and, if later
// events are unfolded, below it.
constexpr float kMarginAbove = 0.15F;
constexpr float kMarginBelow = 0.3F;

// Earlier rows are unloaded when those above the current row fill this many screens.
constexpr float kLoadedScreens = 6;
// A single story may have any number of events. Beyond this number, they are loaded only if the user scrolls to them.
constexpr std::size_t kMaxRowsToFillTheList = 960;

void empty_hint(const Style& style, bool playing) {
    ImGui::Spacing();
    text_wrapped(style.text("panel.no_events"), style.theme.muted_text);
    if (!playing) text_wrapped(style.text("panel.press_play"), style.theme.muted_text);
}

RowTime row_time_of(std::size_t line, const EventListData& events) {
    if (line >= events.past_line_count) return RowTime::Later;
    return line == events.current_line ? RowTime::Now : RowTime::Past;
}

} // namespace

void EventList::layout_rows(const Style& style, const RunContext& context) {
    const EventListData& events = *context.data.events;
    if (version_ == context.data.events_version && width_ == painter_.width() && em_ == style.em) return;
    version_ = context.data.events_version;
    width_ = painter_.width();
    em_ = style.em;
    row_layouts_.clear();
    painted_rows_.assign(events.lines.size(), {});
    float y = 0;
    for (std::size_t i = 0; i < events.lines.size(); ++i) {
        const ListedEvent& event = events.lines[i];
        const float row_y = y + painter_.height_of_heading(style, event);
        const float end_y =
            row_y + painter_.height_of(style, event, row_time_of(i, events), context.view_state.expanded);
        row_layouts_.push_back({.heading_y = y, .row_y = row_y, .end_y = end_y});
        y = end_y;
    }
}

// Returns the scroll position nearest to `scroll` that shows the current row with its margins.
float EventList::scroll_for_current_row(const RunContext& context, float scroll, float available_height) const {
    const EventListData& events = *context.data.events;
    // The current row may be a story that began earlier. The end of the past is shown too, if both fit.
    const float past_end = row_layouts_[std::min(events.past_line_count, events.lines.size() - 1)].end_y;
    const float min_scroll = past_end - available_height * (shows_later_events_ ? 1 - kMarginBelow : 1);
    const float max_scroll = row_layouts_[events.current_line].heading_y - available_height * kMarginAbove;

    // Scrolling up to an old story would hide the newest rows. It is worth that only if the user steps through it.
    const bool is_newest = events.current_line + 1 >= events.past_line_count;
    const bool steps_through_story = !context.session.playing() && events.lines[events.current_line].is_in_story;
    if (!is_newest && !steps_through_story) return min_scroll;
    return std::min(std::max(scroll, min_scroll), max_scroll);
}

// Updates the scroll position. The visible rows stay in position on the screen when rows are added or removed above
// them. If the time moves to another row, the list scrolls as little as necessary to show that row. If the current row
// grows or the list shrinks, it scrolls to keep the whole row visible.
void EventList::follow_current_row(const RunContext& context, float available_height) {
    const EventListData& events = *context.data.events;
    const std::vector<ListedEvent>& rows = events.lines;
    float scroll = scroll_;
    const auto first_visible = std::ranges::find(rows, first_visible_, &ListedEvent::id);
    if (first_visible != rows.end()) {
        scroll = row_layouts_[static_cast<std::size_t>(first_visible - rows.begin())].end_y - first_visible_end_;
    }
    const std::uint64_t current = rows[events.current_line].id;
    const bool time_jumped = context.session.now() != now_ && !context.session.playing();
    const RowLayout layout = row_layouts_[events.current_line];
    // The rows of another branch may all be different.
    const bool branch_changed = branch_ != context.session.identity();
    branch_ = context.session.identity();
    const bool showed_later_events = shows_later_events_;
    shows_later_events_ = rows.size() > events.past_line_count + 1;
    if (current != current_row_ || time_jumped || branch_changed || shows_later_events_ != showed_later_events) {
        // A story needs many loaded events. If they were unloaded too soon, its line would vanish for a frame.
        if (layout.row_y > kLoadedScreens * available_height)
            load_range_.before = std::max(RowLimits{}.before, load_range_.before / 2);
        load_range_.after = RowLimits{}.after;
        scroll = scroll_for_current_row(context, scroll, available_height);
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

// Remembers the scroll position for the next frame, and widens the range of rows to load if necessary.
void EventList::update_scroll_state(const EventListData& events, float available_height) {
    scroll_ = ImGui::GetScrollY();
    const RowLayout current = row_layouts_[events.current_line];
    was_fully_visible_ = current.row_y >= scroll_ - 1 && current.end_y <= scroll_ + available_height + 1;
    // The user has scrolled near an end of the loaded rows: load more.
    const bool near_start = load_range_.before < kMaxRowsToFillTheList ? scroll_ < available_height
                                                                       : scroll_ == 0 && ImGui::GetScrollMaxY() > 0;
    const bool may_have_earlier_rows = events.past_count == load_range_.before;
    if (near_start && may_have_earlier_rows) load_range_.before *= 2;
    const bool near_end = shows_later_events_ && scroll_ + 2 * available_height > row_layouts_.back().end_y;
    const bool may_have_later_rows = events.rows.size() - events.past_count == load_range_.after;
    if (near_end && may_have_later_rows) load_range_.after *= 2;
    const auto first =
        std::ranges::find_if(row_layouts_, [&](const RowLayout& layout) { return layout.end_y > scroll_; });
    if (first == row_layouts_.end()) return;
    first_visible_ = events.lines[static_cast<std::size_t>(first - row_layouts_.begin())].id;
    first_visible_end_ = first->end_y - scroll_;
}

void EventList::show(const Style& style, const RunContext& context, Actions& actions) {
    const EventListData& events = *context.data.events;
    // The time bar's menu turns minor events on. The checkbox appears only to turn them off again.
    if (context.view_state.minor_events) {
        bool is_on = true;
        if (checkbox(style, style.imgui_label("panel.every_message", "small_events").c_str(), &is_on))
            actions.emplace_back(ToggleMinorEvents{});
    }
    if (events.lines.empty()) {
        empty_hint(style, context.session.playing());
        return;
    }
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

float EventList::show_latest(const Style& style, const RunContext& context, const render::Rect& space,
                             Actions& actions) {
    const auto past = std::span(context.data.events->rows).first(context.data.events->past_count);
    if (past.empty()) return 0;
    painter_.begin_frame(style, space.width - ImGui::GetStyle().ScrollbarSize, past.back().at, LogClock(context.world));
    const auto height_of = [&](std::size_t row) { return painter_.height_of(style, past[row], RowTime::Past, {}); };
    std::size_t first = past.size() - 1;
    float height = height_of(first);
    while (first > 0 && height + height_of(first - 1) <= space.height) {
        --first;
        height += height_of(first);
    }
    // The answer stays where it is while rows of other heights pass above it.
    const float reserved_height = std::round(std::max(height, context.session.playing() ? space.height : 0));
    float y = space.y + reserved_height - height;
    for (std::size_t row = first; row < past.size(); ++row) {
        const bool is_current = row + 1 == past.size();
        ImGui::SetCursorPos({space.x, y});
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        const std::string id = "###latest_event" + std::to_string(past.size() - row);
        if (ImGui::InvisibleButton(id.c_str(), {painter_.width(), height_of(row)}))
            actions.push_back(is_current ? Action(ShowTab{Tab::Events}) : go_to_row(past[row]));
        describe_row(past[row], is_current);
        const auto fill = ImGui::IsItemHovered() ? std::optional(style.theme.sunken) : std::nullopt;
        painter_.draw(style, past[row], RowTime::Past, {}, corner, height_of(row), fill);
        y += height_of(row);
    }
    return reserved_height + std::round(style.em * kRowPadding);
}

void EventList::draw_row(const Style& style, const RunContext& context, std::size_t i, Actions& actions) {
    const EventListData& events = *context.data.events;
    const ListedEvent& event = events.lines[i];
    const RowLayout& layout = row_layouts_[i];
    const RowTime when = row_time_of(i, events);
    ImGui::SetCursorPos({0, layout.heading_y});
    const ImVec2 top = ImGui::GetCursorScreenPos();
    const ImVec2 size{painter_.width(), layout.end_y - layout.row_y};
    // With keyboard navigation every row needs its ImGui item, because the focus may move to any of them. Otherwise
    // invisible rows are skipped.
    const bool keyboard_navigation = (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NavEnableKeyboard) != 0;
    const bool visible = ImGui::IsRectVisible({size.x, layout.end_y - layout.heading_y});
    if (!keyboard_navigation && !visible) return;
    if (!event.heading.empty()) painter_.draw_heading(style, event, top);
    ImGui::SetCursorPos({0, layout.row_y});
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    // The Tab key stops only at the current row; the arrow keys move on from there.
    ImGui::PushItemFlag(ImGuiItemFlags_NoTabStop, when != RowTime::Now);
    ImGui::PushID(std::to_string(event.id).c_str());
    ImGui::SetNextItemAllowOverlap();
    const raft::NodeId node = event.sentences.front().node;
    const bool has_node = node < raft::kMaxNodes;
    const bool has_time = event.fold_key != kLaterEventsKey;
    const bool is_pressed =
        ImGui::InvisibleButton("###event", {size.x - painter_.arrow_width(), size.y}, ImGuiButtonFlags_EnableNav);
    describe_row(event, when == RowTime::Now);
    if (is_pressed) {
        actions.push_back(has_time ? go_to_row(event) : ToggleEventExpanded{event.fold_key});
        if (has_node) actions.emplace_back(Select{render::NodeTarget{node}});
    }
    const bool right_clicked = ImGui::IsItemHovered() && ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    const bool menu_key_used = keyboard_navigation && ImGui::IsItemFocused() && menu_key_pressed();
    if (has_time && (right_clicked || menu_key_used)) {
        actions.emplace_back(OpenMenu{render::TimeTarget{event.at}, has_node ? std::optional(node) : std::nullopt});
    }
    const history::ExpandedRows& expanded = context.view_state.expanded;
    const auto fill = when == RowTime::Now || ImGui::IsItemHovered() ? std::optional(style.theme.sunken) : std::nullopt;
    const auto draw = [&] { painter_.draw(style, event, when, expanded, corner, size.y, fill); };
    // The text of a filled row reacts to the pointer. All other rows can be copied from the cache.
    if (visible && fill) {
        draw();
    } else if (visible) {
        painted_rows_[i].draw(*ImGui::GetWindowDrawList(), {{corner.x, corner.y}, style.theme.dark}, draw);
    }
    painter_.draw_buttons(style, event, when, context, corner, actions);
    ImGui::PopID();
    ImGui::PopItemFlag();
}

} // namespace app
