#include "render/term_table.h"

#include <algorithm>

#include "render/log_table.h"

namespace render {
namespace {

// Returns the number of the row's safe entries, and whether its other entries conflict with safe ones.
std::pair<raft::Index, bool> safety_of(const TermTable& table, const TermTable::Row& row) {
    if (!table.safe) return {0, false};
    const auto [own, safe] = std::ranges::mismatch(row.terms, *table.safe);
    return {static_cast<raft::Index>(own - row.terms.begin()), own != row.terms.end() && safe != table.safe->end()};
}

LogRow plain_row(const TermTable& table, const TermTable::Row& row, const View& view) {
    const Theme& theme = *view.theme;
    LogRow plain{.node = {row.node}, .last = row.terms.size() + (row.terms.size() < table.growable_to ? 1 : 0)};
    if (!table.labels.empty()) plain.label = table.labels[row.node];
    if (row.is_leader) plain.node.role = DisplayedRole::Leader;
    plain.cell_at = [&row, &theme, safety = safety_of(table, row)](raft::Index index) {
        if (index > row.terms.size()) return LogCell{.entry = {}, .is_placeholder = true};
        LogCell cell{.entry = {row.terms[static_cast<std::size_t>(index - 1)]}};
        cell.has_halo = std::ranges::count(row.highlighted, index) > 0;
        cell.entry.is_configuration = index == row.configuration_index;
        if (row.commit_index) cell.entry.border = index <= *row.commit_index ? EntryBorder::Solid : EntryBorder::Dashed;
        if (row.sent_from != 0 && index >= row.sent_from) cell.underline = theme.text;
        if (index <= safety.first) cell.underline = theme.leader;
        if (index > safety.first && safety.second) {
            cell.underline = theme.trouble;
            cell.entry.border = EntryBorder::Dashed;
        }
        return cell;
    };
    plain.fields = {{row.current_term ? std::to_string(*row.current_term) : "", theme.text}, {}};
    if (row.match_index) plain.fields[1] = {std::to_string(*row.match_index), theme.text};
    if (!row.note_key.empty()) plain.fields[1] = {std::string(view.catalog->get(row.note_key)), theme.muted_text};
    if (row.voters) {
        // A list of labels would be wider than the logs.
        const std::string voters = table.labels.empty()
                                       ? raft::names_of(*row.voters)
                                       : std::to_string(row.voters->size()) + " / " + std::to_string(table.rows.size());
        plain.fields[1] = row.voters->empty()
                              ? LogNote{std::string(view.catalog->get("exam.no_majority")), theme.muted_text}
                              : LogNote{voters, theme.leader_text};
    }
    return plain;
}

} // namespace

Scene term_table_scene(const TermTable& table, const View& view, Point space) {
    constexpr float kLegendHeight = 1.8F; // em
    constexpr float kLegendItemWidth = 7; // em
    const float em = view.font_size;
    const float footer = table.safe || table.growable_to > 0 ? kLegendHeight * em : 0;
    const float min_height = (1 + 1.61F * static_cast<float>(table.rows.size())) * em;
    LogTableOptions options{.area = {1, 0, space.x - 2, std::max(space.y - footer, min_height)},
                            .large = true,
                            .has_markers = table.safe.has_value(),
                            .shows_all = true,
                            .headers = {"", ""}};
    std::vector<LogRow> rows;
    std::vector<LegendItem> legend;
    if (table.safe && !table.safe->empty())
        legend.push_back({LogMarker::Safe, std::string(view.catalog->get("exam.safe"))});
    for (const TermTable::Row& row : table.rows) {
        rows.push_back(plain_row(table, row, view));
        if (row.current_term) options.headers[0] = view.catalog->get("logs.term");
        if (row.match_index) options.headers[1] = view.catalog->get("logs.name_match");
        if (!row.note_key.empty()) options.has_markers = true;
        if (row.voters) options.headers[1] = view.catalog->get("exam.elected_by");
        if (safety_of(table, row).second && legend.size() == 1)
            legend.push_back({LogMarker::Conflict, std::string(view.catalog->get("exam.will_be_lost"))});
    }
    if (table.growable_to > 0)
        legend.push_back({LogMarker::NewEntry, std::string(view.catalog->get("exam.add_entry"))});
    LogTable drawn = log_table(rows, view, {*view.theme, *view.theme, *view.theme}, options);
    const float width =
        std::max(drawn.bounds.right() + 1, (2 + kLegendItemWidth * static_cast<float>(legend.size())) * em);
    drawn.scene.area = {0, 0, width, drawn.bounds.height + footer};
    draw_log_legend(drawn.scene, view, legend, {em, drawn.bounds.height + 0.3F * em, width - em, footer});
    std::erase_if(drawn.scene.hits,
                  [](const HitArea& area) { return !std::holds_alternative<EntryTarget>(area.target); });
    return std::move(drawn.scene);
}

} // namespace render
