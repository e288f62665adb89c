// The Events tab: the list of events and its rows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/panel_data/event_list_data.h"
#include "app/play/text/trace_text.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// The row's time compared with the current time.
enum class RowTime : std::uint8_t { Past, Now, Later };

// Measures and draws a row of the event list. A row consists of pieces of text, one below the other.
class EventRowPainter {
  public:
    // Call first in each frame. `latest` is the latest time in the list, whose text is the widest.
    void begin_frame(const Style& style, float width, sim::Time latest, const LogClock& clock);

    float height_of_heading(const Style& style, const ListedEvent& event);
    float height_of(const Style& style, const ListedEvent& event, RowTime when, const history::ExpandedRows& expanded);

    // `corner` is the top left corner on the screen.
    void draw_heading(const Style& style, const ListedEvent& event, ImVec2 corner);
    // `height` is the result of height_of().
    void draw(const Style& style, const ListedEvent& event, RowTime when, const history::ExpandedRows& expanded,
              ImVec2 corner, float height, std::optional<render::Color> fill);
    // Draws the buttons beside the first line of text: "Why?" in the current row, and the arrow that unfolds a row.
    void draw_buttons(const Style& style, const ListedEvent& event, RowTime when, const RunContext& context,
                      ImVec2 corner, Actions& actions);

    float width() const { return layout_.width; }
    float arrow_width() const { return layout_.arrow_width; }

  private:
    enum class PieceKind : std::uint8_t { Title, Bold, Small };
    struct Piece {
        PieceKind kind = PieceKind::Title;
        std::string text;
        float space_above = 0; // em
        render::Color color;
        float left = 0; // its margins in the row, in pixels
        float right = 0;
        std::optional<history::Tone> tone = std::nullopt; // the color of a dot before it
    };
    struct Layout {
        float width = 0;
        float em = 0;
        float time_width = 0;
        float why_width = 0;
        float arrow_width = 0;
        friend bool operator==(const Layout&, const Layout&) = default;
    };

    static TextStyle font_of(const Style& style, PieceKind kind);
    std::vector<Piece> pieces_of(const Style& style, const ListedEvent& event, RowTime when,
                                 const history::ExpandedRows& expanded) const;
    Piece heading_of(const Style& style, const ListedEvent& event) const;
    float height_of(const Style& style, const Piece& piece);
    float first_line_height(const ListedEvent& event) const;
    void draw(const Style& style, const Piece& piece, ImVec2 corner) const;

    LogClock clock_;
    Layout layout_;
    float small_line_height_ = 0;
    float title_line_height_ = 0;
    std::map<std::string, float> height_cache_; // by the text of a piece, followed by its kind and its margins
};

// Shows the lines of the event list as rows, oldest first. The row of the newest event is always visible. The object
// keeps the row heights and the scroll position between frames.
class EventList {
  public:
    // Fills the rest of the current ImGui window.
    void show(const Style& style, const RunContext& context, Actions& actions);

    // Draws the current row, and those before it that fit in `space`, above an answer. Returns the height used.
    float show_latest(const Style& style, const RunContext& context, const render::Rect& space, Actions& actions);

    // Returns how many rows to load before and after the current time. The numbers grow when an end of the list
    // comes near, and shrink again when the time changes.
    const RowLimits& load_range() const { return load_range_; }

  private:
    // Vertical positions, from the top of the list.
    struct RowLayout {
        float heading_y = 0;
        float row_y = 0; // below the heading
        float end_y = 0;
    };

    void layout_rows(const Style& style, const RunContext& context);
    float scroll_for_current_row(const RunContext& context, float scroll, float available_height) const;
    void follow_current_row(const RunContext& context, float available_height);
    void update_scroll_state(const EventListData& events, float available_height);
    void draw_row(const Style& style, const RunContext& context, std::size_t i, Actions& actions);

    EventRowPainter painter_;
    std::vector<RowLayout> row_layouts_;
    std::vector<render::PaintCache<std::pair<render::Point, bool>>> painted_rows_; // by position and theme
    // The version of the list. The layout is recomputed when it or one of the next two members changes.
    std::uint64_t version_ = 0;
    float width_ = 0;
    float em_ = 0;

    // The scroll position: the id of the first visible row, and the distance from the top edge to the end of that row.
    std::uint64_t first_visible_ = 0;
    float first_visible_end_ = 0;
    float scroll_ = 0;
    RowLimits load_range_;
    // The row and the time to which the list last scrolled.
    std::uint64_t current_row_ = 0;
    history::Identity branch_; // the branch that is listed
    sim::Time now_ = -1;
    bool shows_later_events_ = false;
    bool was_fully_visible_ = false; // the current row was visible from top to bottom
};

} // namespace app
