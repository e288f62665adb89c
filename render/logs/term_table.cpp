#include "render/logs/term_table.h"

#include <algorithm>

#include "render/logs/log_table.h"

namespace render {
namespace {

struct RowSafety {
    raft::Index safe_entries = 0;
    bool rest_conflicts = false; // the entries after those conflict with safe ones, and will be lost
};

RowSafety safety_of(const TermTable& table, const TermTable::Row& row) {
    if (!table.safe) return {};
    const auto [in_row, in_safe] = std::ranges::mismatch(row.terms, *table.safe);
    return {.safe_entries = static_cast<raft::Index>(in_row - row.terms.begin()),
            .rest_conflicts = in_row != row.terms.end() && in_safe != table.safe->end()};
}

LogCell term_cell(const TermTable::Row& row, RowSafety safety, const Theme& theme, raft::Index index) {
    LogCell cell{.entry = {row.terms[static_cast<std::size_t>(index - 1)]}};
    cell.has_halo = std::ranges::count(row.highlighted, index) > 0;
    cell.entry.is_configuration = index == row.configuration_index;
    if (row.commit_index) cell.entry.border = index <= *row.commit_index ? EntryBorder::Solid : EntryBorder::Dashed;
    if (index <= safety.safe_entries) {
        cell.underline = theme.leader;
    } else if (safety.rest_conflicts) {
        cell.underline = theme.trouble;
        cell.entry.border = EntryBorder::Dashed;
    }
    return cell;
}

// A row has two fields: its current term, and a detail. The detail is its voters, its note or its matchIndex.
LogNote detail_field(const TermTable::Row& row, const View& view) {
    const Theme& theme = *view.theme;
    if (row.voters) {
        if (row.voters->empty()) return {std::string(view.catalog->get("exam.no_majority")), theme.muted_text};
        return {raft::names_of(*row.voters), theme.leader_text};
    }
    if (!row.note_key.empty()) return {std::string(view.catalog->get(row.note_key)), theme.muted_text};
    if (row.match_index) return {std::to_string(*row.match_index), theme.text};
    return {};
}

std::vector<std::string> field_headers(const TermTable& table, const Catalog& catalog) {
    std::string term_header;
    std::string detail_header;
    for (const TermTable::Row& row : table.rows) {
        if (row.current_term) term_header = catalog.get("logs.term");
        if (row.match_index) detail_header = catalog.get("logs.name_match");
        if (row.voters) detail_header = catalog.get("exam.elected_by");
    }
    return {term_header, detail_header};
}

LogRow to_log_row(const TermTable& table, const TermTable::Row& row, const View& view) {
    const Theme& theme = *view.theme;
    LogRow log_row{.node = {row.node}, .last = row.terms.size()};
    log_row.message = row.message;
    log_row.outline = {row.compared, theme.accent};
    if (row.is_leader) log_row.node.role = DisplayedRole::Leader;
    log_row.cell_at = [&row, &theme, safety = safety_of(table, row)](raft::Index index) {
        return term_cell(row, safety, theme, index);
    };
    const LogNote term_field{row.current_term ? std::to_string(*row.current_term) : "", theme.text};
    log_row.fields = {term_field, detail_field(row, view)};
    return log_row;
}

std::vector<LegendItem> term_table_legend(const TermTable& table, const Catalog& catalog) {
    std::vector<LegendItem> legend;
    if (table.safe && !table.safe->empty()) legend.push_back({LogMarker::Safe, std::string(catalog.get("exam.safe"))});
    const auto has_conflict = [&](const TermTable::Row& row) { return safety_of(table, row).rest_conflicts; };
    if (std::ranges::any_of(table.rows, has_conflict))
        legend.push_back({LogMarker::Conflict, std::string(catalog.get("exam.will_be_lost"))});
    return legend;
}

} // namespace

Scene term_table_scene(const TermTable& table, const View& view, Point space) {
    // In em.
    constexpr float kFooterHeight = 1.8F;
    constexpr float kLegendItemWidth = 7;
    constexpr float kMinTermRowHeight = 1.61F;
    const float em = view.font_size;
    const float footer = table.safe ? kFooterHeight * em : 0;
    float min_height = em;
    for (const TermTable::Row& row : table.rows)
        min_height += (kMinTermRowHeight + (row.message ? kMessageLabelHeight : 0)) * em;
    const LogTableOptions options{.area = {1, 0, space.x - 2, std::max(space.y - footer, min_height)},
                                  .large = true,
                                  .has_markers = table.safe.has_value(),
                                  .shows_all = true,
                                  .headers = field_headers(table, *view.catalog)};
    std::vector<LogRow> rows;
    rows.reserve(table.rows.size());
    for (const TermTable::Row& row : table.rows)
        rows.push_back(to_log_row(table, row, view));
    const StageThemes undimmed{*view.theme, *view.theme, *view.theme};
    LogTable drawn = log_table(rows, view, undimmed, options);

    const std::vector<LegendItem> legend = term_table_legend(table, *view.catalog);
    const float legend_width = (2 + kLegendItemWidth * static_cast<float>(legend.size())) * em;
    const float width = std::max(drawn.bounds.right() + 1, legend_width);
    drawn.scene.area = {0, 0, width, drawn.bounds.height + footer};
    draw_log_legend(drawn.scene, view, legend, {em, drawn.bounds.height + 0.3F * em, width - em, footer});
    std::erase_if(drawn.scene.hits,
                  [](const HitArea& area) { return !std::holds_alternative<EntryTarget>(area.target); });
    return std::move(drawn.scene);
}

} // namespace render
