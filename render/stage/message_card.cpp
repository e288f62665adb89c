#include "render/stage/message_card.h"

#include <algorithm>
#include <cmath>

#include "raft/core/join.h"
#include "render/scene/sentence.h"

namespace render {
namespace {

// In em.
constexpr float kCardPadding = 0.5F;
constexpr float kCardTitleHeight = 1.7F;
constexpr float kCardCellHeight = 1.9F;
constexpr float kCardLinePitch = 1.25F;
constexpr float kCardRowGap = 0.22F;
constexpr float kCardSectionGap = 0.35F;
constexpr float kVerdictWidth = 1.5F;
constexpr float kCardColumnGap = 0.9F;

// Such a card leaves out its outcome: the lesson's large text tells it, and the table needs the space.
bool is_presented_by_lesson(const View& view) {
    return view.presenting && view.step && view.card_button_height <= 0;
}

Color verdict_color(Verdict verdict, const Theme& theme) {
    if (verdict == Verdict::Passed) return theme.leader;
    if (verdict == Verdict::Failed || verdict == Verdict::Flawed) return theme.trouble;
    return theme.accent; // a black outline would look like the border of a committed entry
}

void draw_verdict(Scene& scene, const Theme& theme, Verdict verdict, Point center, float em) {
    const Color color = verdict_color(verdict, theme);
    const Point half{0.45F * em, 0};
    switch (verdict) {
        case Verdict::None:
        case Verdict::NotChecked: break;
        case Verdict::Passed:
        case Verdict::Failed: draw_answer(scene, center, 0.75F * em, verdict == Verdict::Passed, color); break;
        case Verdict::Acted:
            scene.shapes.emplace_back(Line{center - half, center, {color, 0.14F * em}});
            draw_arrow_head(scene, center - half, center + half, 0.7F * em, color);
            break;
        case Verdict::NoAction:
            scene.shapes.emplace_back(Line{center - half * 0.7F, center + half * 0.7F, {theme.muted_text, 0.1F * em}});
            break;
        case Verdict::Flawed:
            scene.shapes.emplace_back(Circle{center, 0.58F * em, kNone, {color, 0.12F * em}});
            write_centered(scene, center, "!", {em, Weight::Bold, Align::Center, theme.trouble_text});
            break;
    }
}

// Draws the contents of a card from top to bottom, at one font size.
class CardPainter {
  public:
    CardPainter(const StageCanvas& canvas, Rect area, float em)
        : canvas_(canvas),
          card_(*canvas.view.message_card),
          theme_(canvas.themes.normal),
          area_(area),
          em_(em),
          y_(area.y) {}

    // Returns the y coordinate at which the contents end, which may be below the area.
    float paint(const LogGrid& grid) {
        draw_title();
        if (card_.comparison) draw_entries(grid);
        draw_rows();
        const bool has_outcome = !is_presented_by_lesson(canvas_.view);
        if (has_outcome || !card_.flaws.empty()) draw_separator();
        for (const std::string& flaw : card_.flaws)
            y_ += write_wrapped(flaw, area_.x, area_.width, /*is_strong=*/false, theme_.trouble_text);
        if (has_outcome) y_ += write_wrapped(card_.outcome, area_.x, area_.width, /*is_strong=*/true, theme_.text);
        return y_;
    }

  private:
    float small_text() const { return (canvas_.view.presenting ? kNormalText : kSmallText) * em_; }

    void draw_title() {
        // The letters in symbols are too small for a projector.
        const int nodes = canvas_.view.presenting ? 0 : canvas_.world.node_count();
        const float close_button = canvas_.view.card_button_height;
        const Paragraph title = layout_sentence({{card_.title, /*strong=*/true}}, {nodes, canvas_.catalog.names()},
                                                canvas_.view.font_size, area_.width - close_button, &canvas_.catalog);
        const float height = std::max({kCardTitleHeight * em_, close_button, title.height()});
        const Point corner{area_.x, y_ + (height - title.height()) / 2};
        write(canvas_.scene, title, corner, theme_.text);
        draw_symbols(canvas_.scene, title, corner, theme_, &canvas_.world);
        y_ += height;
    }

    void draw_entries(const LogGrid& grid) {
        const LogRow row = message_row_of(card_, theme_, canvas_.catalog.names());
        if (row.last == 0 || grid.columns.columns.empty()) return;
        const FreeSpace space(area_);
        LogCanvas cells{canvas_.scene, canvas_.view, canvas_.themes, space};
        cells.height = grid.cell_height;
        cells.text_size = grid.text_size;
        y_ += cells.message_label_height();
        draw_message_row(cells, row, grid.columns, {grid.x, y_}, area_.right());
        y_ += cells.height + kCardRowGap * em_;
    }

    void draw_separator() {
        y_ += kCardRowGap * em_;
        canvas_.scene.shapes.emplace_back(Box{{area_.x, std::round(y_), area_.width, 1}, 0, theme_.border, {}});
        y_ += kCardSectionGap * em_;
    }

    // Writes at `y_ + offset`, and returns the height of the text.
    float write_wrapped(const std::string& text, float x, float width, bool is_strong, Color color, float offset = 0) {
        Paragraph paragraph = layout_paragraph({{text, is_strong}}, em_, width);
        paragraph.pitch = kCardLinePitch * em_;
        write(canvas_.scene, paragraph, {x, y_ + offset}, color);
        return paragraph.height();
    }

    // A verdict can make a row bold, which must not move its text.
    float width_of(const std::string& text) const { return text_width(text, crisp_size(em_), Weight::SemiBold) + 1; }

    // Writes the parts in one line if they fit, and otherwise one below the other. Returns their height.
    float write_parts(const std::vector<std::string>& parts, float x, float width, Verdict verdict) {
        const bool is_strong = verdict == Verdict::Failed || verdict == Verdict::Flawed;
        const Color color = verdict == Verdict::NotChecked ? theme_.muted_text : theme_.text;
        const std::string line = raft::join(parts, ", ");
        if (width_of(line) <= width) return write_wrapped(line, x, width, is_strong, color);
        float height = 0;
        for (const std::string& part : parts)
            height += write_wrapped(part, x, width, is_strong, color, height);
        return height;
    }

    // The fields of a row share a line only if that leaves enough space for the receiver's state.
    float fields_width(float width) const {
        constexpr float kMinStateWidth = 11.5F; // em
        constexpr float kMinFieldsWidth = 11;   // em; for the rows that appear at the landing
        if (card_.state_header.empty()) return width;
        float widest = kMinFieldsWidth * em_;
        for (const MessageCard::Row& row : card_.rows)
            widest = std::max(widest, width_of(raft::join(row.fields, ", ")));
        return width - widest >= kMinStateWidth * em_ ? widest : std::min(kMinFieldsWidth * em_, width / 2);
    }

    void draw_rows() {
        draw_separator();
        const float fields_x = area_.x + kVerdictWidth * em_;
        const float width = fields_width(area_.right() - fields_x - kCardColumnGap * em_);
        const float state_x = fields_x + width + kCardColumnGap * em_;
        const float half_line = kCardLinePitch * em_ / 2;
        const TextFormat header{small_text(), Weight::Regular, Align::Left, theme_.muted_text};
        write_centered(canvas_.scene, {fields_x, y_ + half_line}, std::string(canvas_.catalog.get("opened.fields")),
                       header);
        if (!card_.state_header.empty())
            write_centered(canvas_.scene, {state_x, y_ + half_line}, card_.state_header, header);
        y_ += 2 * half_line;
        for (const MessageCard::Row& row : card_.rows) {
            y_ += kCardRowGap * em_;
            draw_verdict(canvas_.scene, theme_, row.verdict, {area_.x + 0.55F * em_, y_ + half_line}, em_);
            const float fields_height = write_parts(row.fields, fields_x, width, row.verdict);
            const float state_height = write_parts(row.state, state_x, area_.right() - state_x, row.verdict);
            y_ += std::max(fields_height, state_height);
        }
    }

    const StageCanvas& canvas_;
    const MessageCard& card_;
    const Theme& theme_;
    Rect area_;
    float em_;
    float y_;
};

} // namespace

float message_card_height(const View& view, float width) {
    // In em. The body has the entries, four rows and the outcome; in a narrow card, more of these take two lines.
    constexpr float kBodyHeight = 13.3F;
    constexpr float kNarrowBodyHeight = 14.6F;
    constexpr float kMinWideWidth = 31;
    constexpr float kSpareHeight = 2.6F; // for a flaw, in a card that the user has opened
    const float em = view.font_size;
    float body = width >= kMinWideWidth * em ? kBodyHeight : kNarrowBodyHeight;
    if (is_presented_by_lesson(view)) body -= kCardRowGap + kCardSectionGap + kCardLinePitch;
    const float buttons = view.card_button_height > 0 ? view.card_button_height + kSpareHeight * em : 0;
    return std::max(kCardTitleHeight * em, view.card_button_height) + (body + 2 * kCardPadding) * em + buttons;
}

LogRow message_row_of(const MessageCard& card, const Theme& theme, const sim::NodeNames& names) {
    const MessageCard::Comparison& comparison = *card.comparison;
    const raft::Index named = comparison.named.index;
    const auto* request = std::get_if<raft::AppendEntries>(&card.message.body);
    LogRow row{.node = {card.message.from}, .last = named + (request == nullptr ? 0 : request->entries.size())};
    row.cell_at = [request, named, names, term = comparison.term](raft::Index index) -> LogCell {
        if (request == nullptr || index == named) return {.entry = {term}};
        return {.entry = symbol_of(request->entries.entries()[static_cast<std::size_t>(index - named - 1)], names)};
    };
    row.message = comparison.named;
    row.outline = {named, verdict_color(comparison.verdict, theme)};
    return row;
}

void draw_message_card(const StageCanvas& canvas, Rect area, LogGrid grid) {
    constexpr int kMaxShrinkSteps = 8;
    constexpr float kShrinkStep = 1.0F / 16; // of the em
    Scene& scene = canvas.scene;
    const float em = canvas.view.font_size;
    const Theme& theme = canvas.themes.normal;
    scene.shapes.emplace_back(Box{area, 0.6F * em, theme.surface, {theme.border, std::max(1.0F, em / 12)}});

    Rect contents = grown(area, -kCardPadding * em);
    scene.card.area = area;
    if (const float size = canvas.view.card_button_height; size > 0) {
        scene.card.close_button = {contents.right() - size, contents.y, size, size};
        scene.card.buttons = {contents.x, contents.bottom() - size, contents.width, size};
        contents.height -= size + kCardSectionGap * em;
    }
    const std::size_t first_shape = scene.shapes.size();
    const auto try_to_paint = [&](float text_size) {
        scene.shapes.resize(first_shape);
        return CardPainter(canvas, contents, text_size).paint(grid) <= contents.bottom() + 1;
    };
    if (try_to_paint(em)) return;
    // The cells get lower first, even if they lose their commands.
    grid.cell_height = std::min(grid.cell_height, kCardCellHeight * em);
    for (int step = 0; step <= kMaxShrinkSteps; ++step) {
        if (try_to_paint(em * (1 - kShrinkStep * static_cast<float>(step)))) return;
    }
}

} // namespace render
