#include "render/term_table.h"

#include <algorithm>
#include <cmath>

#include "render/catalog.h"
#include "render/draw.h"
#include "render/format.h"
#include "render/text_layout.h"
#include "render/theme.h"

namespace render {
namespace {

// In em.
constexpr float kMinPitch = 0.9F;
constexpr float kMaxPitch = 4.4F;
constexpr float kHeaderHeight = 1.6F;
constexpr float kFooterHeight = 2.4F;
constexpr float kGap = 0.7F;

class TablePainter {
  public:
    TablePainter(const TermTable& table, const View& view, Point space)
        : table_(table), view_(view), theme_(*view.theme), em_(view.font_size) {
        float terms_width = 0;
        float votes_width = 0;
        for (const TermTable::Row& row : table.rows) {
            longest_ = std::max<raft::Index>(longest_, row.terms.size());
            terms_width = std::max(terms_width, column_width(current_term_text(row)));
            if (row.voters) {
                votes_width =
                    std::max({votes_width, column_width(voters_text(row)), column_width(text("exam.elected_by"))});
            }
        }
        columns_ = std::max<raft::Index>(1, longest_ + (longest_ < table.growable_to ? 1 : 0));
        const auto columns = static_cast<float>(columns_);
        const auto rows = static_cast<float>(table.rows.size());
        const float margins = em_ * (kHeaderHeight + (table.safe ? kFooterHeight : 0));
        const float by_width = (space.x - terms_width - votes_width) / (columns + 1);
        pitch_ =
            std::floor(std::clamp(std::min(by_width, (space.y - margins) / rows), em_ * kMinPitch, em_ * kMaxPitch));
        row_pitch_ = std::max(pitch_, std::round(em_ * 1.3F));
        terms_x_ = pitch_ * (columns + 1) + em_ * kGap;
        votes_x_ = terms_x_ + terms_width;
        scene_.area = {0, 0, votes_x_ - em_ * kGap + votes_width, margins + rows * row_pitch_};
    }

    Scene paint() && {
        const float baseline = em_ * (kHeaderHeight - 0.5F);
        const bool is_crowded = pitch_ < em_ * 1.3F;
        for (raft::Index index = 1; index <= columns_; index += is_crowded ? 2 : 1)
            write_small({cell(0, index).center().x, baseline}, std::to_string(index), Align::Center, theme_.muted_text);
        if (table_.rows.front().voters)
            write_small({votes_x_, baseline}, text("exam.elected_by"), Align::Left, theme_.muted_text);
        for (std::size_t row = 0; row < table_.rows.size(); ++row)
            draw_row(row);
        if (table_.safe) draw_legend();
        return std::move(scene_);
    }

  private:
    std::string text(std::string_view key) const { return std::string(view_.catalog->get(key)); }

    float column_width(const std::string& content) const {
        return content.empty() ? 0 : text_width(content, em_ * kSmallText, Weight::SemiBold) + em_ * kGap;
    }

    std::string current_term_text(const TermTable::Row& row) const {
        return row.current_term ? view_.catalog->fill("message.of_term", {{"term", std::to_string(*row.current_term)}})
                                : "";
    }

    std::string voters_text(const TermTable::Row& row) const {
        return row.voters->empty() ? text("exam.no_majority") : raft::names_of(*row.voters);
    }

    // Index 0 is the node's name.
    Rect cell(std::size_t row, raft::Index index) const {
        const Rect slot{pitch_ * static_cast<float>(index),
                        std::round(em_ * kHeaderHeight) + row_pitch_ * static_cast<float>(row), pitch_,
                        row_pitch_ - (table_.safe ? bar_height() + 1 : 0)};
        return grown(slot, -std::max(1.0F, std::round(pitch_ * 0.055F)));
    }

    void write_small(Point at, std::string content, Align align, Color color, Weight weight = Weight::Regular) {
        write(scene_, at, std::move(content), {em_ * kSmallText, weight, align, color});
    }

    void write_in(const Rect& rect, const std::string& content, float scale, Color color) {
        const float size =
            std::min(std::max(pitch_ * scale, em_ * kSmallText), pitch_ * 1.3F / static_cast<float>(content.size()));
        write(scene_, rect.center() + Point{0, size * kCapHeight / 2}, content,
              {size, Weight::SemiBold, Align::Center, color});
    }

    void draw_row(std::size_t number) {
        const TermTable::Row& row = table_.rows[number];
        const Rect name = cell(number, 0);
        const float line = std::max(1.0F, em_ * 0.09F);
        if (pitch_ > em_ * 1.8F) {
            scene_.shapes.emplace_back(
                Circle{name.center(), pitch_ * 0.36F, theme_.follower_fill, {theme_.follower, line}});
        }
        write_in(name, node_name(row.node), 0.3F, theme_.text);
        const raft::Index last = row.terms.size() + (row.terms.size() < table_.growable_to ? 1 : 0);
        const auto [safe_count, is_rest_doomed] = safety_of(row);
        if (safe_count > 0) draw_safe_bar(cell(number, 1), cell(number, safe_count).right());
        for (raft::Index index = 1; index <= last; ++index) {
            const Rect box = cell(number, index);
            const float rounding = pitch_ * 0.1F;
            const Target target = EntryTarget{row.node, index};
            scene_.hits.push_back({.target = target, .a = box.center(), .b = box.center(), .rect = box});
            if (index > row.terms.size()) {
                scene_.shapes.emplace_back(Box{box, rounding, kNone, {theme_.link, line, 3 * line, 2 * line}});
                write_in(box, "+", 0.3F, theme_.muted_text);
                continue;
            }
            const raft::Term term = row.terms[static_cast<std::size_t>(index - 1)];
            const TermColors& colors = term_colors(theme_, term);
            const bool is_doomed = is_rest_doomed && index > safe_count;
            scene_.shapes.emplace_back(Box{box, rounding, is_doomed ? pale_fill(theme_, colors) : colors.fill, {}});
            if (is_doomed) draw_doomed_border(box);
            write_in(box, std::to_string(term), 0.42F, is_doomed ? theme_.text : colors.on_fill);
            if (view_.selected == target) {
                scene_.shapes.emplace_back(
                    Box{grown(box, pitch_ * 0.04F), rounding * 1.3F, kNone, {theme_.text, 2 * line}});
            }
        }
        const float baseline = name.center().y + em_ * kSmallText * kCapHeight / 2;
        if (row.current_term) write_small({terms_x_, baseline}, current_term_text(row), Align::Left, theme_.text);
        if (!row.voters) return;
        const bool wins = !row.voters->empty();
        write_small({votes_x_, baseline}, voters_text(row), Align::Left, wins ? theme_.leader_text : theme_.muted_text,
                    wins ? Weight::SemiBold : Weight::Regular);
    }

    // Returns the number of the row's safe entries, and whether its other entries conflict with safe ones.
    std::pair<raft::Index, bool> safety_of(const TermTable::Row& row) const {
        if (!table_.safe) return {0, false};
        const auto [own, safe] = std::ranges::mismatch(row.terms, *table_.safe);
        return {static_cast<raft::Index>(own - row.terms.begin()),
                own != row.terms.end() && safe != table_.safe->end()};
    }

    float bar_height() const { return std::max(2.0F, std::round(pitch_ * 0.08F)); }

    // Each row has its own bar, because logs may hold different entries at the same index.
    void draw_safe_bar(const Rect& first, float right) {
        const Rect bar{first.x, first.bottom() + std::ceil(bar_height() / 3), right - first.x, bar_height()};
        scene_.shapes.emplace_back(Box{bar, bar.height / 2, theme_.leader_text, {}});
    }

    void draw_doomed_border(const Rect& box) {
        const float line = std::max(1.0F, em_ * 0.11F);
        scene_.shapes.emplace_back(Box{box, box.width * 0.1F, kNone, {theme_.trouble_text, line, 3 * line, 2 * line}});
    }

    void draw_legend() {
        Rect sample{cell(0, 1).x, cell(table_.rows.size(), 1).y + em_ * 0.6F, em_, em_};
        const auto label = [&](std::string_view key, Color color) {
            write_small({sample.right() + em_ * 0.4F, sample.center().y + em_ * kSmallText * kCapHeight / 2}, text(key),
                        Align::Left, color, Weight::SemiBold);
            sample.x += em_ * 1.8F + column_width(text(key));
            scene_.area.width = std::max(scene_.area.width, sample.x - em_);
        };
        if (table_.safe->empty()) return;
        draw_safe_bar({sample.x, sample.y, em_, em_ / 2 - bar_height()}, sample.right());
        label("exam.safe", theme_.leader_text);
        if (std::ranges::none_of(table_.rows, [&](const TermTable::Row& row) { return safety_of(row).second; })) return;
        draw_doomed_border(sample);
        label("exam.will_be_lost", theme_.trouble_text);
    }

    const TermTable& table_;
    const View& view_;
    const Theme& theme_;
    float em_;
    raft::Index longest_ = 0;
    raft::Index columns_ = 0;
    float pitch_ = 0;
    float row_pitch_ = 0;
    float terms_x_ = 0;
    float votes_x_ = 0;
    Scene scene_;
};

} // namespace

Scene term_table_scene(const TermTable& table, const View& view, Point space) {
    return TablePainter(table, view, space).paint();
}

} // namespace render
