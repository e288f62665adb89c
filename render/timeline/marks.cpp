#include "render/timeline/marks.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>

#include "raft/sim/input_group.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/symbols.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "render/timeline/input_labels.h"
#include "render/timeline/mark_groups.h"

namespace render {

namespace {

// --- Placement of labels ---

constexpr float kLabelGap = 0.35F; // em from a mark's line to its label, and from a label to another line

// The x coordinate after a label from which lines are allowed again.
float end_of_label(const TimelineCanvas& canvas, const Rect& label) {
    return label.right() + canvas.em(kLabelGap);
}

// Places the labels of marks in the rows at the top. A label always touches the line of its mark, so that labels are in
// the order of time: it is to the right of the line if possible, and otherwise to the left. Labels keep their distance
// from each other and from each other's lines.
class LabelPlacer {
  public:
    // The x coordinate of a mark and the width of its label.
    struct Request {
        float x = 0;
        float width = 0;
    };

    // `requests` lists all labels that will be added.
    LabelPlacer(const TimelineCanvas& canvas, std::vector<Request> requests)
        : canvas_(canvas), requests_(std::move(requests)) {}

    // Places the label of a mark at `x` and returns its index for rect(), or nullopt if there is no space. Call rect()
    // only after the last add(), because labels may still move to make space for others.
    std::optional<std::size_t> add(float x, float width);
    const Rect& rect(std::size_t index) const { return labels_[index].box; }
    // Lets labels use the space that earlier marks have left free. Call it once every label has been tried.
    void release_unused_space() { requests_.clear(); }

  private:
    struct Label {
        float stem = 0; // x coordinate of the line from the lanes to the label
        int row = 0;    // 0: the lowest row, next to the lanes
        Rect box;
        bool on_left = false;
    };
    std::vector<Label> positions(float x, float width) const;
    bool conflict(const Label& a, const Label& b) const;
    bool make_space(std::size_t placed, int depth);

    const TimelineCanvas& canvas_;
    std::vector<Request> requests_;
    std::vector<Label> labels_;
};

// Returns the possible positions of a label, the preferred one first.
std::vector<LabelPlacer::Label> LabelPlacer::positions(float x, float width) const {
    std::vector<Label> found;
    for (const bool on_left : {false, true}) {
        // At the right edge a label moves left, above the line of its mark.
        const float left = on_left ? x - canvas_.em(kLabelGap + 0.02F) - width
                                   : std::min(x + canvas_.em(kLabelGap), canvas_.scene.area.right() - width);
        // A label does not take the space of an earlier mark, so that later events leave the past as it is.
        const auto is_covered = [&](const Request& other) {
            return other.x < x && other.x + other.width + canvas_.em(4 * kLabelGap) > left;
        };
        if (left < canvas_.lanes.x || (on_left && std::ranges::any_of(requests_, is_covered))) continue;
        for (int row = 0; row < canvas_.label_rows; ++row) {
            const float above = static_cast<float>(canvas_.label_rows - 1 - row) * canvas_.label_row_height();
            found.push_back({x, row, {left, canvas_.lanes.y + above, width, canvas_.label_row_height()}, on_left});
        }
    }
    return found;
}

// Returns whether the labels are too close in the same row, or the line of the upper one would cross the lower one.
bool LabelPlacer::conflict(const Label& a, const Label& b) const {
    if (a.row != b.row) {
        const Label& above = a.row > b.row ? a : b;
        const Label& below = a.row > b.row ? b : a;
        return above.stem > below.box.x - canvas_.em(0.12F) && above.stem < end_of_label(canvas_, below.box);
    }
    const Label& first = a.box.x < b.box.x ? a : b;
    const Label& second = a.box.x < b.box.x ? b : a;
    // Without a line between them, two labels need more distance.
    const float gap = canvas_.em(!first.on_left && second.on_left ? 2 * kLabelGap : kLabelGap);
    return second.box.x - gap < end_of_label(canvas_, first.box);
}

// Moves the label that conflicts with `labels_[placed]`, which in turn may move another, up to `depth` labels. Returns
// whether no conflict remains; otherwise no label has moved.
bool LabelPlacer::make_space(std::size_t placed, int depth) {
    std::optional<std::size_t> blocker;
    for (std::size_t i = 0; i < labels_.size(); ++i) {
        if (i == placed || !conflict(labels_[i], labels_[placed])) continue;
        const bool displaces_earlier = labels_[placed].on_left && labels_[i].stem < labels_[placed].stem;
        if (blocker || depth == 0 || displaces_earlier) return false;
        blocker = i;
    }
    if (!blocker) return true;
    const Label before = labels_[*blocker];
    for (const Label& moved : positions(before.stem, before.box.width)) {
        if (conflict(moved, labels_[placed])) continue;
        labels_[*blocker] = moved;
        if (make_space(*blocker, depth - 1)) return true;
    }
    labels_[*blocker] = before;
    return false;
}

std::optional<std::size_t> LabelPlacer::add(float x, float width) {
    constexpr int kMaxMoves = 3;
    const std::size_t index = labels_.size();
    const std::vector<Label> candidates = positions(x, width);
    labels_.emplace_back();
    for (int moves = 0; moves <= kMaxMoves; ++moves) {
        for (const Label& label : candidates) {
            labels_[index] = label;
            if (make_space(index, moves)) return index;
        }
    }
    labels_.pop_back();
    return std::nullopt;
}

// --- Marks ---

// The importance of a mark, from the lowest to the highest.
enum class MarkRank { NewTerm, MergedRequests, Leader, Request, Input, BookmarkOrLease, Alarm };

// How a mark is drawn: as a line through all lanes or a tick on some of them, with a label at the top. Marks with a
// higher rank get their labels placed first.
struct MarkStyle {
    sim::Time at = 0;
    MarkRank rank = MarkRank::NewTerm;
    bool spans_all_lanes = true;
    raft::NodeSet nodes; // lanes with a tick, if `spans_all_lanes` is false
    Color line;
    Color text_color;
    bool dashed = false;
    std::string label;
    std::uint32_t merged_count = 0; // number of other marks merged into this one
    bool in_client_row = false;     // also drawn in the row of its client, below the lanes
    std::optional<Rect> box;        // of the label
    TimelineItem item{};
    bool is_bookmark = false;
    raft::Term term = 0; // if the label names only this term, it lies on the term's plate
};

struct ToneColors {
    Color line;
    Color text_color;
};

ToneColors colors_of_tone(const Theme& theme, InputTone tone) {
    switch (tone) {
        case InputTone::Client: return {theme.client, theme.client_text};
        case InputTone::Timer: return {theme.candidate, theme.candidate_text};
        case InputTone::Harmless: return {theme.muted_text, theme.muted_text};
        case InputTone::Fault: return {theme.trouble, theme.trouble_text};
    }
    return {};
}

raft::NodeSet set_of(raft::NodeId node) {
    raft::NodeSet nodes;
    if (node < raft::kMaxNodes) nodes.insert(node);
    return nodes;
}

Target target_of(raft::NodeSet nodes, sim::Time at) {
    for (raft::NodeId node = 0; node < raft::kMaxNodes && nodes.size() == 1; ++node) {
        if (nodes.contains(node)) return NodeTarget{node};
    }
    return TimeTarget{at};
}

MarkRank rank_of(const MarkGroup& group) {
    const bool is_merged = group.merged_count > 0 && !group.unlabeled;
    switch (group.kind) {
        case MarkGroup::Kind::Input: return MarkRank::Input;
        case MarkGroup::Kind::Manual:
        case MarkGroup::Kind::Request: return is_merged ? MarkRank::MergedRequests : MarkRank::Request;
        case MarkGroup::Kind::Leader: return MarkRank::Leader;
        case MarkGroup::Kind::NewTerm: break;
    }
    return MarkRank::NewTerm;
}

std::string single_input_label(const TimelineCanvas& canvas, const history::Mark& mark, int nodes) {
    // A trace does not distinguish a crash from a clean shutdown.
    if (canvas.timeline.is_imported && std::holds_alternative<sim::Kill>(mark.input))
        return canvas.catalog.fill("trace.goes_down", {{"node", canvas.catalog.names().of(mark.node)}});
    return input_label(mark.input, nodes, canvas.catalog);
}

MarkStyle input_style(const TimelineCanvas& canvas, const MarkGroup& group) {
    const int nodes = static_cast<int>(canvas.timeline.outline->node_count());
    const history::Mark& last = group.mark();
    MarkStyle style{.at = group.at, .rank = rank_of(group), .merged_count = group.merged_count, .box = {}};
    if (group.marks.size() == 1) {
        if (!group.unlabeled) style.label = single_input_label(canvas, last, nodes);
        style.nodes = set_of(last.node);
    } else {
        std::vector<sim::Input> inputs;
        for (const history::Mark* mark : group.marks)
            inputs.push_back(mark->input);
        if (!group.unlabeled) style.label = input_group_label(inputs, nodes, last.groups, canvas.catalog);
        style.nodes = sim::input_group_of(inputs, nodes, last.groups).nodes;
    }
    const auto* request = std::get_if<sim::Request>(&last.input);
    style.item = {
        .at = group.at,
        .ended = group.at,
        .number = last.number,
        .target = request != nullptr ? Target{ClientTarget{request->client}} : target_of(style.nodes, group.at)};
    const InputTone tone = tone_of(last.input);
    const ToneColors colors = colors_of_tone(canvas.theme, tone);
    style.line = colors.line;
    style.text_color = colors.text_color;
    if (tone == InputTone::Client) style.nodes = {};
    style.in_client_row = group.kind == MarkGroup::Kind::Request && canvas.operations_height > 0;
    style.spans_all_lanes = tone != InputTone::Client && style.nodes.empty();
    style.dashed = tone != InputTone::Client;
    return style;
}

MarkStyle term_style(const TimelineCanvas& canvas, const MarkGroup& group) {
    const Theme& theme = canvas.theme;
    const bool is_leader = group.kind == MarkGroup::Kind::Leader;
    const raft::Term first = std::min(group.mark().term, group.last_term);
    const std::string term = std::to_string(first);
    MarkStyle style{.at = group.at,
                    .rank = rank_of(group),
                    .spans_all_lanes = is_leader && group.merged_count == 0,
                    .line = is_leader ? theme.leader : theme.candidate,
                    .text_color = is_leader ? theme.leader_text : theme.candidate_text,
                    .label = group.unlabeled ? std::string() : canvas.catalog.fill("timeline.term", {{"term", term}}),
                    .box = {}};
    for (const history::Mark* mark : group.marks)
        style.nodes.insert(mark->node);
    style.item = {
        .at = group.at, .ended = group.at, .number = group.mark().number, .target = target_of(style.nodes, group.at)};
    if (group.last_term == first) style.term = first;
    if (group.last_term > first && !group.unlabeled) {
        style.label =
            canvas.catalog.fill("timeline.terms", {{"first", term}, {"last", std::to_string(group.last_term)}});
    }
    return style;
}

MarkStyle bookmark_style(const TimelineCanvas& canvas, const sim::Bookmark& bookmark) {
    return {.at = bookmark.at(),
            .rank = MarkRank::BookmarkOrLease,
            .line = canvas.theme.accent,
            .text_color = canvas.theme.text,
            .label = bookmark.name,
            .box = {},
            .item = {.kind = TimelineItem::Kind::Bookmark,
                     .at = bookmark.at(),
                     .ended = bookmark.at(),
                     .target = TimeTarget{bookmark.at()}},
            .is_bookmark = true};
}

MarkStyle alarm_style(const TimelineCanvas& canvas, const Alarm& alarm) {
    const bool after_now = alarm.at > canvas.now;
    return {.at = alarm.at,
            .rank = MarkRank::Alarm,
            .line = faded(canvas.theme.trouble, after_now ? 0.35F : 1),
            .text_color = after_now ? canvas.theme.muted_text : canvas.theme.trouble_text,
            .label = alarm.label,
            .box = {},
            .item = {.at = alarm.at, .ended = alarm.at, .target = TimeTarget{alarm.at}}};
}

// Adds a mark wherever a later leader is elected while this node's lease still lasts.
void add_lease_overlaps(const TimelineCanvas& canvas, raft::NodeId node, std::vector<MarkStyle>& styles) {
    const history::SharedList<history::LeaseSpan>& leases = canvas.timeline.outline->leases(node);
    auto lease = std::ranges::upper_bound(leases, canvas.from, {}, &history::LeaseSpan::to);
    for (; lease != leases.end() && lease->from <= canvas.to; ++lease) {
        const sim::Time at = lease->succeeded_at;
        if (at >= lease->to || at < canvas.from || !canvas.is_visible(at)) continue;
        styles.push_back(
            {.at = at,
             .rank = MarkRank::BookmarkOrLease,
             .spans_all_lanes = false,
             .nodes = set_of(node),
             .line = canvas.theme.trouble,
             .text_color = canvas.theme.trouble_text,
             .label = canvas.catalog.fill("timeline.lease_overlaps", {{"node", canvas.catalog.names().of(node)}}),
             .box = {},
             .item = {.at = at, .ended = at, .target = NodeTarget{node}}});
    }
}

// All marks to draw, the most important ones first.
std::vector<MarkStyle> mark_styles(const TimelineCanvas& canvas) {
    std::vector<MarkStyle> styles;
    const MarkGroups groups(canvas);
    for (const MarkGroup& group : groups.all())
        styles.push_back(group.is_term() ? term_style(canvas, group) : input_style(canvas, group));
    for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node)
        add_lease_overlaps(canvas, static_cast<raft::NodeId>(node), styles);
    for (MarkStyle& style : styles) {
        if (style.at <= canvas.now) continue;
        style.line = faded(style.line, 0.35F); // after the current time
        style.text_color = canvas.theme.muted_text;
    }
    for (const sim::Bookmark& bookmark : canvas.bookmarks) {
        if (bookmark.at() >= canvas.from && bookmark.at() <= canvas.to)
            styles.push_back(bookmark_style(canvas, bookmark));
    }
    for (const Alarm& alarm : canvas.alarms) {
        if (alarm.at >= canvas.from && alarm.at <= canvas.to) styles.push_back(alarm_style(canvas, alarm));
    }
    std::ranges::stable_sort(styles, std::greater(), &MarkStyle::rank);
    return styles;
}

// The suffix for the label of a mark that includes others, such as " (+3)".
std::string count_suffix(std::uint32_t merged_count) {
    return merged_count == 0 ? std::string() : " (+" + std::to_string(merged_count) + ")";
}

float label_size(const TimelineCanvas& canvas) {
    return crisp_size(canvas.em(kNormalText));
}

// Places the labels of all marks, with `extra_width` more pixels for each. Returns false if some labels do not fit.
bool place_mark_labels(const TimelineCanvas& canvas, std::vector<MarkStyle>& styles, float extra_width) {
    const auto request_of = [&](const MarkStyle& style) {
        const float width =
            text_width(style.label + count_suffix(style.merged_count), label_size(canvas), Weight::SemiBold);
        return LabelPlacer::Request{canvas.x_of(style.at), width + extra_width};
    };
    std::vector<LabelPlacer::Request> requests;
    for (const MarkStyle& style : styles) {
        if (!style.label.empty()) requests.push_back(request_of(style));
    }
    LabelPlacer placer(canvas, std::move(requests));
    std::vector<std::optional<std::size_t>> indexes(styles.size());
    const auto add_missing = [&] {
        bool all_added = true;
        for (std::size_t i = 0; i < styles.size(); ++i) {
            if (styles[i].label.empty() || indexes[i]) continue;
            const auto [x, width] = request_of(styles[i]);
            indexes[i] = placer.add(x, width);
            all_added = all_added && indexes[i];
        }
        return all_added;
    };
    add_missing();
    placer.release_unused_space();
    const bool all_placed = add_missing();
    for (std::size_t i = 0; i < styles.size(); ++i)
        styles[i].box = indexes[i] ? std::optional(placer.rect(*indexes[i])) : std::nullopt;
    return all_placed;
}

// Counts each mark whose label does not fit towards the nearest mark that has a label.
void add_to_nearest(std::vector<MarkStyle>& styles) {
    for (const MarkStyle& style : styles) {
        if (style.label.empty() || style.box || style.in_client_row) continue;
        MarkStyle* nearest = nullptr;
        for (MarkStyle& other : styles) {
            if (!other.box || other.rank == MarkRank::Alarm) continue;
            const auto distance_to = [&](const MarkStyle& candidate) { return std::abs(candidate.at - style.at); };
            if (nearest == nullptr || distance_to(other) < distance_to(*nearest)) nearest = &other;
        }
        if (nearest != nullptr) nearest->merged_count += style.merged_count + 1;
    }
}

void write_labels(const TimelineCanvas& canvas, std::vector<MarkStyle>& styles) {
    if (canvas.label_rows == 0) return;
    const float size = label_size(canvas);
    if (!place_mark_labels(canvas, styles, 0)) {
        place_mark_labels(canvas, styles, text_width(" (+00)", size, Weight::SemiBold));
        add_to_nearest(styles);
    }
    for (MarkStyle& style : styles) {
        if (!style.box) continue;
        std::string text = style.label + count_suffix(style.merged_count);
        // The box may have space for a count. A label to the left of its mark ends at the mark all the same.
        const bool on_left = style.box->right() < canvas.x_of(style.at);
        const float x = on_left ? style.box->right() - text_width(text, size, Weight::SemiBold) : style.box->x;
        if (style.term > 0) {
            draw_term(canvas.scene, canvas.theme, style.term, text,
                      {x + text_width(text, size, Weight::SemiBold) / 2, style.box->center().y}, size);
            continue;
        }
        write(canvas.scene, {x, style.box->center().y + 0.36F * size}, std::move(text),
              {size, Weight::SemiBold, Align::Left, style.text_color});
    }
}

void draw_line(const TimelineCanvas& canvas, const MarkStyle& style, float x, float top) {
    Stroke stroke{style.line, canvas.em(0.1F)};
    if (style.dashed) {
        stroke.dash = canvas.em(0.38F);
        stroke.gap = canvas.em(0.3F);
    }
    canvas.scene.shapes.emplace_back(Line{{x, top}, {x, canvas.lanes.bottom()}, stroke});
}

void draw_tick(const TimelineCanvas& canvas, const MarkStyle& style, float x) {
    const float half = 0.4F * canvas.pitch();
    for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node) {
        if (!style.nodes.contains(static_cast<raft::NodeId>(node))) continue;
        const float y = canvas.y_of(static_cast<raft::NodeId>(node));
        canvas.scene.shapes.emplace_back(Line{{x, y - half}, {x, y + half}, {style.line, canvas.em(0.16F)}});
    }
}

// Draws a short line beside the label of a mark that has no line through the lanes. It starts below the labels of other
// marks.
void draw_stem(const TimelineCanvas& canvas, const MarkStyle& style, float x, float top) {
    const float to = std::max(canvas.lanes.y + canvas.labels_height(), top + canvas.em(0.4F));
    canvas.scene.shapes.emplace_back(Line{{x, top}, {x, to}, {style.line, canvas.em(0.1F)}});
}

// Draws the flag of a bookmark, on the side away from the label.
void draw_bookmark_flag(const TimelineCanvas& canvas, float x, float top) {
    const float size = canvas.em(0.62F);
    canvas.scene.shapes.emplace_back(Polygon{
        .points = {{x, top}, {x - size, top + size / 2}, {x, top + size}}, .fill = canvas.theme.accent, .stroke = {}});
}

void draw_mark(const TimelineCanvas& canvas, const MarkStyle& style, const std::vector<Rect>& labels) {
    const float x = canvas.x_of(style.at);
    // Start at the mark's own label or, if it has none, below the label rows.
    const float label_top = style.box ? style.box->y : canvas.lanes.y + canvas.labels_height();
    const float top = std::max(top_of_line(canvas, x, labels), label_top);

    if (style.spans_all_lanes) {
        draw_line(canvas, style, x, top);
    } else {
        draw_tick(canvas, style, x);
        draw_stem(canvas, style, x, top);
    }
    if (style.is_bookmark) draw_bookmark_flag(canvas, x, top);
    const Point rows_top{x, canvas.lanes.y};
    const Point rows_bottom{x, canvas.lanes.y + canvas.labels_height()};
    const float radius = canvas.em(0.35F);
    canvas.scene.hits.push_back(
        {.target = TimeTarget{style.at}, .a = rows_top, .b = rows_bottom, .radius = radius, .rect = {}});
    TimelineItem item = style.item;
    item.merged_count = style.merged_count;
    canvas.add_item(item, style.box ? rows_bottom : rows_top, rows_bottom, radius);
    if (style.box) canvas.add_item(item, *style.box);
}

} // namespace

float top_of_line(const TimelineCanvas& canvas, float x, const std::vector<Rect>& labels) {
    float top = canvas.lanes.y;
    for (const Rect& other : labels) {
        if (x > other.x - canvas.em(0.12F) && x < end_of_label(canvas, other)) top = std::max(top, other.bottom());
    }
    return top;
}

std::vector<Rect> draw_marks(const TimelineCanvas& canvas) {
    std::vector<MarkStyle> styles = mark_styles(canvas);
    write_labels(canvas, styles);
    std::vector<Rect> labels;
    for (const MarkStyle& style : styles) {
        if (style.box) labels.push_back(*style.box);
    }
    for (const bool is_alarm_pass : {false, true}) {
        for (const MarkStyle& style : styles) {
            if ((style.rank == MarkRank::Alarm) == is_alarm_pass) draw_mark(canvas, style, labels);
        }
    }
    return labels;
}

} // namespace render
