#include "render/stage/node_layout.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <optional>
#include <utility>

#include "render/stage/log_rows.h"
#include "render/stage/stage_plan.h"
#include "render/stage/tally_picture.h"

namespace render {

namespace {

constexpr float kNarrowLabelWidth = 8.2F;   // in em; for two entries, while presenting
constexpr float kMaxLabelWidth = 22.8F;     // in em; for six entries
constexpr float kThreeEntriesWidth = 14.6F; // in em; for a label, while presenting
constexpr float kMinHeightToEnlarge = 34;   // in em; on a shorter stage nothing is drawn larger than requested
// Nothing is drawn larger than requested unless any two nodes are at least this far apart, in em. This holds for up to
// five nodes; more nodes may be closer together.
constexpr float kGapToEnlarge = 6.5F;
constexpr float kMinGapToEnlarge = 1.7F;
constexpr float kWideGap = 11;              // in em, between just two nodes, whose messages all share one link
constexpr float kPreferredRowWidth = 16.4F; // of log rows, in em; for three commands
constexpr float kPresentingGap = 3.6F;      // in em; from a distance, large circles matter more than long links

// Returns whether wider labels with more entries fit. Only then may everything be drawn larger than requested.
bool may_be_enlarged(const StageLayout& layout, Rect area, float font_scale) {
    if (area.height < kMinHeightToEnlarge * layout.em / font_scale) return false;
    return layout.detail == LabelDetail::OnlyName || labels_fit(layout, area, kPreferredLabelWidth);
}

// Widens the labels as far as possible, so that more entries are visible.
void widen_labels(StageLayout& layout, int nodes, Rect area) {
    const float margin = kMargin * layout.em;
    const Rect bounds{area.x + margin, area.y, layout.client_column.x - margin - area.x - margin, area.height};
    constexpr std::array kWidths{kMaxLabelWidth, 20.9F, 19.0F, 17.1F, kPreferredLabelWidth, 14.3F, 13.4F, 11.4F, 9.4F};
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        NodeLayout& node_layout = layout.nodes[i];
        if (node_layout.side == Side::Below) continue;
        const bool lowest = nodes % 2 == 1 && nodes > 1 && static_cast<int>(i) == (nodes + 1) / 2;
        const Rect narrow_label = node_layout.label;
        for (const float width : kWidths) {
            if (width * layout.em <= narrow_label.width) break;
            if (width * layout.em > max_label_width(node_layout, layout, bounds)) continue;
            set_label(node_layout, layout, lowest, width * layout.em);
            if (is_clear_of_all(i, layout)) break;
            node_layout.label = narrow_label;
        }
    }
}

// Moves the nodes to the middle of the stage and the clients near them, unless a log would show fewer entries.
StageLayout center_nodes(StagePlan plan, StageLayout layout, int nodes, Rect area) {
    constexpr float kClientDistance = 9; // em; enough for messages to be visible
    const bool only_names = plan.detail == LabelDetail::OnlyName;
    plan.centered = true;
    StageLayout centered = layout_for(plan, nodes, area);
    const float label_width = (only_names ? kNameLabelWidth : kPreferredLabelWidth) * plan.em;
    const Rect bounds{area.x, area.y, centered.client_column.x - area.x, area.height};
    const bool loses_entries =
        std::any_of(centered.nodes.begin(), centered.nodes.end(), [&](const NodeLayout& node_layout) {
            return node_layout.side != Side::Below && max_label_width(node_layout, centered, bounds) < label_width;
        });
    if (loses_entries || !fits(centered, area)) return layout;
    float right = area.x;
    for (const NodeLayout& node_layout : centered.nodes) {
        const float right_edge = node_layout.center.x + centered.outer_radius();
        const bool label_on_right = node_layout.side == Side::Right;
        right = std::max({right, right_edge + kClientDistance * plan.em,
                          label_on_right ? right_edge + (kLabelGap + 1.5F) * plan.em + label_width : area.x});
    }
    centered.client_column.x = std::min(centered.client_column.x, right);
    return centered;
}

// Moves the nodes towards the middle of the stage, as far as possible while each label at the right can still be
// `label_width` em wide.
void shift_to_middle(StageLayout& layout, Rect area, float label_width) {
    const Rect bounds{area.x, area.y, layout.client_column.x - kMargin * layout.em - area.x, area.height};
    const auto [left, right] =
        std::ranges::minmax(layout.nodes, {}, [](const NodeLayout& node_layout) { return node_layout.center.x; });
    float shift = area.center().x - (left.center.x + right.center.x) / 2;
    for (const NodeLayout& node_layout : layout.nodes) {
        if (node_layout.side == Side::Below) return;
        if (node_layout.side == Side::Right)
            shift = std::min(shift, max_label_width(node_layout, layout, bounds) - label_width * layout.em);
    }
    for (NodeLayout& node_layout : layout.nodes) {
        node_layout.center.x += std::max(shift, 0.0F);
        node_layout.label.x += std::max(shift, 0.0F);
    }
}

bool shows_only_names(const VisibleParts& visible) {
    return !visible.roles && !visible.rings && !visible.logs;
}

// Returns a plan with rings but only names as labels. It is used in a comparison, where a table shows the logs, and if
// nothing more fits.
std::optional<StagePlan> plan_with_names(int nodes, Rect area, float font_size, bool has_client_column) {
    for (const float ring_scale : {1.0F, 0.88F, 0.77F, 0.68F, 0.6F}) {
        for (const float evenness : {0.0F, 0.35F, 0.7F, 1.0F}) {
            const StagePlan plan{font_size,       ring_scale, evenness,         LabelDetail::WithoutLog,
                                 kNameLabelWidth, false,      has_client_column};
            if (fits(layout_for(plan, nodes, area), area)) return plan;
        }
    }
    return std::nullopt;
}

// Like plan_with_names(), but with the names below the nodes. See StagePlan for `evenness` and `max_aspect`.
std::optional<StagePlan> plan_with_names_below(int nodes, Rect area, float font_size, bool has_client_column,
                                               float evenness, float max_aspect) {
    for (const float ring_scale : {1.35F, 1.2F, 1.1F, 1.0F, 0.88F, 0.77F, 0.68F, 0.6F, 0.5F}) {
        const StagePlan plan{font_size,       ring_scale, evenness,          LabelDetail::WithoutLog,
                             kNameLabelWidth, false,      has_client_column, true,
                             false,           max_aspect};
        if (fits(layout_for(plan, nodes, area), area)) return plan;
    }
    return std::nullopt;
}

// Returns whether a node lies on the path of messages between two others.
bool has_node_on_path(const StageLayout& layout) {
    for (const NodeLayout& from : layout.nodes) {
        for (const NodeLayout& to : layout.nodes) {
            const Point along = to.center - from.center;
            const float length = std::hypot(along.x, along.y);
            if (length < 1) continue;
            const bool is_blocked = std::ranges::any_of(layout.nodes, [&](const NodeLayout& other) {
                const Point at = other.center - from.center;
                const float projection = (at.x * along.x + at.y * along.y) / length;
                const float side_distance = std::abs(at.x * along.y - at.y * along.x) / length;
                return projection > 1 && projection < length - 1 && side_distance < layout.outer_radius();
            });
            if (is_blocked) return true;
        }
    }
    return false;
}

// Rates a layout with log rows. Nodes should be large, rows should be long enough for three commands or a dozen terms,
// and messages and two clients should be visible.
float score_of(const StageLayout& layout, float font_size) {
    constexpr float kTwoClientsHeight = 13; // em
    const float row_width_ratio = std::min(1.0F, layout.log_rows.width / (kPreferredRowWidth * layout.em));
    const bool hides_client =
        layout.client_column.width > 0 && layout.client_column.height < kTwoClientsHeight * layout.em;
    return layout.ring_radius / font_size * std::sqrt(row_width_ratio) * (has_node_on_path(layout) ? 0.5F : 1) *
           (hides_client ? 0.93F : 1);
}

// Puts the log rows below or beside the nodes, whichever scores better. `detail` and `label_width` apply to the node
// labels.
std::optional<StageLayout> split_for_logs(int nodes, Rect area, float em, bool has_client_column, LabelDetail detail,
                                          float label_width, float max_aspect, float evenness) {
    constexpr float kMinRowWidth = 11; // in em
    const float margin = kMargin * em;
    const float height = log_rows_height(nodes) * em + margin;
    struct Split {
        Rect nodes;
        Rect logs;
    };
    const auto beside = [&](float width) {
        return Split{{area.x, area.y, area.width - width, area.height},
                     {area.right() - width, area.center().y - height / 2, width - margin, height - margin}};
    };
    const Split below{{area.x, area.y, area.width, area.height - height},
                      {area.x + margin, area.bottom() - height, area.width - 2 * margin, height - margin}};
    const float min_width = kMinRowWidth * em;
    const std::array<Split, 4> splits{below, beside(kPreferredRowWidth * em + margin),
                                      beside(std::max(min_width, 0.4F * area.width)), beside(min_width)};
    std::optional<StageLayout> best;
    for (const Split& split : splits) {
        if (split.nodes.width <= 0 || split.nodes.height <= 0 || height > area.height) continue;
        for (const float ring_scale : {1.0F, 0.88F, 0.77F, 0.68F, 0.6F, 0.5F, 0.42F}) {
            for (const bool labels_below : {false, true}) {
                const StagePlan plan{em,    ring_scale,        evenness,     detail, label_width,
                                     false, has_client_column, labels_below, false,  max_aspect};
                StageLayout layout = layout_for(plan, nodes, split.nodes);
                layout.log_rows = split.logs;
                if (best && score_of(layout, em) <= score_of(*best, em)) continue;
                if (fits(layout, split.nodes)) best = std::move(layout);
            }
        }
    }
    return best;
}

// Lays out a small stage: nodes with their names and roles or only their initials, and all logs in rows of their own.
std::optional<StageLayout> place_with_log_rows(int nodes, Rect area, float font_size, const VisibleParts& visible,
                                               bool presenting) {
    constexpr float kInitialLabelWidth = 1.7F;  // em
    constexpr float kMinScoreWithNames = 0.85F; // relative to the score of a layout with only initials
    constexpr float kMinVisibleGap = 1.6F;      // em between two nodes; larger nodes must not hide their messages
    const bool has_client_column = visible.client_column;
    const auto split = [&](LabelDetail detail, float em, float label_width) {
        auto layout = split_for_logs(nodes, area, em, has_client_column, detail, label_width, kRoundAspect, 0);
        if (!layout)
            layout = split_for_logs(nodes, area, em, has_client_column, detail, label_width, kRoundAspect, 0.35F);
        return layout ? layout : split_for_logs(nodes, area, em, has_client_column, detail, label_width, kAnyAspect, 1);
    };
    auto with_names = split(LabelDetail::WithoutLog, font_size, kNameLabelWidth);
    for (const float text_scale : {1.0F, 0.9F, 0.8F}) {
        if (presenting && text_scale < 1) break;
        auto with_initials = split(LabelDetail::OnlyInitial, text_scale * font_size, kInitialLabelWidth);
        const bool tight = with_initials && !has_gaps(*with_initials, kMinVisibleGap, 0);
        if (with_names &&
            (!with_initials || tight ||
             score_of(*with_names, font_size) >= kMinScoreWithNames * score_of(*with_initials, font_size)))
            return with_names;
        if (with_initials) return with_initials;
    }
    return with_names;
}

// Returns a plan with labels below the nodes, including timers and logs. On a portrait screen they fit nowhere else.
std::optional<StagePlan> plan_with_labels_below(int nodes, Rect area, float font_size, bool has_client_column) {
    struct Label {
        LabelDetail detail;
        float width;
    };
    constexpr std::array kLabels{Label{LabelDetail::Full, kMinLabelWidth},
                                 Label{LabelDetail::WithoutTimer, kMinLabelWidth},
                                 Label{LabelDetail::WithoutTimer, kNarrowLabelWidth}};
    for (const float text_scale : {1.0F, 0.92F, 0.84F}) {
        for (const Label& label : kLabels) {
            for (const float ring_scale : {1.0F, 0.88F, 0.77F, 0.68F, 0.6F, 0.52F}) {
                const StagePlan plan{text_scale * font_size, ring_scale, 1, label.detail, label.width, false,
                                     has_client_column,      true};
                if (fits(layout_for(plan, nodes, area), area)) return plan;
            }
        }
    }
    return std::nullopt;
}

bool is_phone(Rect area, float font_size) {
    // In em; a narrower portrait screen is a phone. Pictures of that size have small text.
    const float max_width = area.height > 1.2F * area.width ? 50 : 43;
    return area.height > area.width && area.width < max_width * font_size;
}

// Returns true for a phone in landscape, or one on which a lesson's card leaves less height than width.
bool is_small(Rect area, float font_size) {
    constexpr float kSide = 31.5F; // in em; the side of a square with the same area
    return area.width * area.height < kSide * kSide * font_size * font_size;
}

// Returns the preferred StagePlan::max_aspect. More nodes need a taller ellipse for their labels.
float max_aspect_for(int nodes) {
    return nodes <= 5 ? kRoundAspect : kAnyAspect;
}

// Tries the plans in order of preference: enlarged if there is plenty of space, then the requested size, then smaller
// circles, and only then smaller text.
StagePlan best_plan(int nodes, Rect area, float font_size, const VisibleParts& visible, const TextOptions& options) {
    const bool only_names = shows_only_names(visible);
    // On a phone the ring shows the remaining time, and without logs there is space for large nodes.
    const bool narrow = area.width < 36 * font_size && area.height > 0.65F * area.width;
    const bool small = !options.presenting && is_small(area, font_size);
    if ((narrow || small || is_phone(area, font_size)) && nodes > 2 && !visible.logs) {
        const auto plan = plan_with_names_below(nodes, area, font_size, visible.client_column, 0, kRoundAspect);
        const auto labels_beside =
            small ? plan_with_names(nodes, area, font_size, visible.client_column) : std::nullopt;
        if (labels_beside && (!plan || labels_beside->ring_scale > plan->ring_scale)) return *labels_beside;
        if (plan) return *plan;
    }
    constexpr std::array kLargerScales{1.8F, 1.65F, 1.5F, 1.4F, 1.3F, 1.2F, 1.1F, 1.05F, 1.0F};
    constexpr std::array kLargeRingScales{2.0F, 1.85F, 1.7F, 1.6F,  1.5F, 1.45F, 1.4F, 1.35F,
                                          1.3F, 1.25F, 1.2F, 1.15F, 1.1F, 1.05F, 1.0F};
    constexpr std::array kSmallerScales{1.0F, 0.92F, 0.84F, 0.77F, 0.7F};
    constexpr std::array kRingScales{1.0F, 0.88F, 0.77F, 0.68F, 0.6F};
    constexpr float kMinRingScale = 0.52F; // only to avoid hiding the logs
    constexpr std::array kEvenness{0.0F, 0.35F, 0.7F, 1.0F};
    const float preferred_gap =
        nodes <= 2 ? kWideGap : kGapToEnlarge - 1.2F * static_cast<float>(std::max(nodes - 5, 0));
    const float min_gap =
        options.presenting ? kPresentingGap : std::max(kMinGapToEnlarge, preferred_gap) / options.font_scale;
    // Larger circles fill the stage.
    const float max_ring_scale = only_names || options.presenting ? 2.0F : 1.35F;
    // This size rarely reduces the number of visible log entries.
    const float moderate_ring_scale = nodes == 5 ? 1.2F : nodes < 5 ? 1.1F : 1;
    // Enlarge circles before text.
    const float ring_scale_before_text = only_names ? 0 : options.presenting ? 1.5F : nodes <= 4 ? 1.2F : 0;
    const LabelDetail max_detail = only_names ? LabelDetail::OnlyName : LabelDetail::Full;
    const float min_label_width = options.presenting ? kThreeEntriesWidth : kMinLabelWidth;
    const auto plan_of = [&](LabelDetail detail, float text_scale, float ring_scale, float evenness, float label_width,
                             float max_aspect) {
        return StagePlan{.em = text_scale * font_size,
                         .ring_scale = ring_scale,
                         .evenness = evenness,
                         .detail = detail,
                         .min_label_width = label_width,
                         .has_client_column = visible.client_column,
                         .wide = options.presenting && nodes <= 5,
                         .max_aspect = max_aspect};
    };
    for (const float scale : kLargerScales) {
        for (const float ring_scale : kLargeRingScales) {
            if (ring_scale > max_ring_scale) continue;
            if (scale > 1 && ring_scale < ring_scale_before_text) continue;
            for (const float evenness : {0.0F, 0.35F}) {
                // Everything grows before the nodes move further apart than their logs allow.
                const float label_width = scale > 1 ? std::max(min_label_width, kPreferredLabelWidth) : min_label_width;
                const StagePlan plan =
                    plan_of(max_detail, scale, ring_scale, evenness, label_width, max_aspect_for(nodes));
                const StageLayout layout = layout_for(plan, nodes, area);
                // Long logs matter more than large circles, except from a distance.
                const bool logs_fit = options.presenting || ring_scale <= moderate_ring_scale ||
                                      max_detail == LabelDetail::OnlyName ||
                                      labels_fit(layout, area, nodes <= 4 ? kPreferredLabelWidth : kMaxLabelWidth);
                const bool may_grow = logs_fit && (scale <= 1 || may_be_enlarged(layout, area, options.font_scale));
                if (may_grow && fits(layout, area) && has_gaps(layout, min_gap, min_gap)) return plan;
            }
        }
    }
    const auto first_fitting = [&](LabelDetail detail, float text_scale, float ring_scale,
                                   float label_width = kMinLabelWidth,
                                   float max_aspect = kAnyAspect) -> std::optional<StagePlan> {
        for (const float evenness : kEvenness) {
            if (max_aspect <= kRoundAspect && evenness > 0.5F) break; // not round
            const StagePlan plan = plan_of(detail, text_scale, ring_scale, evenness, label_width, max_aspect);
            if (fits(layout_for(plan, nodes, area), area)) return plan;
        }
        return std::nullopt;
    };
    for (const float ring_scale : {1.2F, 1.15F, 1.1F, 1.05F, 1.0F, 0.94F, 0.88F, 0.82F}) {
        if (ring_scale > moderate_ring_scale) continue;
        if (const auto plan = first_fitting(max_detail, 1, ring_scale, min_label_width, max_aspect_for(nodes)))
            return *plan;
    }
    if (is_phone(area, font_size) && !only_names) {
        if (const auto plan = plan_with_labels_below(nodes, area, font_size, visible.client_column)) return *plan;
    }
    for (const LabelDetail detail : {max_detail, LabelDetail::WithoutTimer, LabelDetail::WithoutLog}) {
        if (options.presenting && detail == LabelDetail::WithoutTimer) {
            // From a distance, large circles matter more than a third entry.
            for (const float ring_scale : {1.0F, 0.88F, 0.77F}) {
                for (const float label_width : {kMinLabelWidth, kNarrowLabelWidth}) {
                    if (const auto plan = first_fitting(detail, 1, ring_scale, label_width)) return *plan;
                }
            }
        }
        for (const float text_scale : kSmallerScales) {
            if (options.presenting && text_scale < 1) break;
            for (const float ring_scale : kRingScales) {
                // Larger circles matter more than a line for the replicas of an entry.
                if (options.presenting && detail == max_detail && ring_scale < 0.77F) continue;
                if (const auto plan = first_fitting(detail, text_scale, ring_scale)) return *plan;
            }
        }
        if (!options.presenting || detail != LabelDetail::WithoutTimer) continue;
        for (const float label_width : {kMinLabelWidth, kNarrowLabelWidth}) {
            for (const float ring_scale : {kRingScales.front(), kRingScales.back(), kMinRingScale}) {
                if (const auto plan = first_fitting(detail, 1, ring_scale, label_width)) return *plan;
            }
        }
    }
    if (options.presenting) {
        if (const auto plan = plan_with_names(nodes, area, font_size, visible.client_column)) return *plan;
    }
    if (const auto plan = plan_with_names_below(nodes, area, font_size, visible.client_column, 1, kAnyAspect)) {
        return *plan;
    }
    // Too small to be readable: shrink until it fits, or nearly so.
    StagePlan plan{0.6F * font_size,     kRingScales.back(), 1, LabelDetail::WithoutLog, kMinLabelWidth, false,
                   visible.client_column};
    while (plan.em > 0.22F * font_size && !fits(layout_for(plan, nodes, area), area))
        plan.em *= 0.85F;
    return plan;
}

float ring_radius_of(const StagePlan& plan) {
    return plan.ring_scale * kRingInEm * plan.em;
}

// Returns the plan with the largest circles, up to its own `ring_scale`, that fit and are `min_gap` em apart.
std::optional<StagePlan> with_largest_circles(StagePlan plan, int nodes, Rect area, float min_gap) {
    constexpr float kStep = 0.025F;
    constexpr float kSmallest = 0.6F;
    const float largest = plan.ring_scale;
    for (int step = 0; largest - kStep * static_cast<float>(step) >= kSmallest; ++step) {
        plan.ring_scale = largest - kStep * static_cast<float>(step);
        const StageLayout layout = layout_for(plan, nodes, area);
        if (fits(layout, area) && has_gaps(layout, min_gap, min_gap)) return plan;
    }
    return std::nullopt;
}

// Replaces `plan` if the circles of `other` are larger by more than the factor `min_gain`.
void prefer_if_larger(StagePlan& plan, const std::optional<StagePlan>& other, float min_gain) {
    if (other && ring_radius_of(*other) > min_gain * ring_radius_of(plan)) plan = *other;
}

bool can_stack_labels(int nodes) {
    return nodes >= 3 && nodes <= 5;
}

// Enlarges circles that labels beside them keep small. A tall stage has space for the labels above and below the ring.
// On a flat stage for presenting, the rows are spaced more evenly, and the labels may become flat.
StagePlan with_larger_nodes(StagePlan plan, int nodes, Rect area, float font_size, bool presenting) {
    constexpr float kLargeEnough = 1.1F; // relative to kRingInEm
    constexpr float kMaxRingScale = 1.35F;
    constexpr float kMinGain = 1.1F;       // for another kind of label
    constexpr float kMinLinkLength = 1.6F; // em
    const bool only_names = plan.detail == LabelDetail::OnlyName;
    if (plan.detail == LabelDetail::WithoutLog || plan.labels_below || nodes < 3 ||
        ring_radius_of(plan) >= kLargeEnough * kRingInEm * font_size)
        return plan;
    StagePlan other = plan;
    other.em = font_size;
    other.ring_scale = kMaxRingScale;
    if (presenting && !only_names) {
        for (const LabelDetail detail : {plan.detail, LabelDetail::WithoutTimer}) {
            other.detail = detail;
            for (const float evenness : {0.0F, 0.2F, 0.35F, 0.5F}) {
                other.evenness = evenness;
                prefer_if_larger(plan, with_largest_circles(other, nodes, area, kMinLinkLength),
                                 detail == plan.detail ? 1 : kMinGain);
            }
        }
    }
    if (!can_stack_labels(nodes)) return plan;
    other.detail = only_names ? LabelDetail::OnlyName : LabelDetail::Full;
    other.stacks_labels = true;
    prefer_if_larger(plan, with_largest_circles(other, nodes, area, nodes == 5 ? kPresentingGap : kGapToEnlarge),
                     kMinGain);
    return plan;
}

// Returns the plan for one half of a comparison, where a table shows the logs and the clients.
std::optional<StagePlan> plan_for_comparison(int nodes, Rect area, float font_size) {
    constexpr float kMinLinkLength = 2.4F; // em
    std::optional<StagePlan> plan = plan_with_names(nodes, area, font_size, false);
    if (!can_stack_labels(nodes)) return plan;
    const auto stacked = with_largest_circles({.em = font_size,
                                               .ring_scale = 1.2F,
                                               .detail = LabelDetail::WithoutLog,
                                               .min_label_width = kNameLabelWidth,
                                               .has_client_column = false,
                                               .stacks_labels = true},
                                              nodes, area, kMinLinkLength);
    if (!plan) return stacked;
    prefer_if_larger(*plan, stacked, 1);
    return plan;
}

} // namespace

LabelLines label_lines(LabelDetail detail, const VisibleParts& visible, bool presenting) {
    // When presenting, the larger entries need the space of the status line.
    const bool timer = detail == LabelDetail::Full && visible.rings && !presenting;
    const bool log = (detail == LabelDetail::Full || detail == LabelDetail::WithoutTimer) && visible.logs;
    LabelLines lines{.name = 1.1F, .height = 1.5F};
    float bottom = lines.height; // of the visible lines
    if (timer) {
        lines.timer = 2.2F;
        bottom = 2.6F;
    }
    if (log) {
        lines.entry_row = timer ? 2.55F : detail == LabelDetail::Full ? 1.75F : 1.45F;
        lines.entry_height = presenting ? 2.1F : 1.75F;
        if (presenting) lines.entry_text_scale = 1.3F;
        lines.index_line = lines.entry_row + lines.entry_height + (presenting ? 0.97F : 0.82F);
        bottom = lines.index_line + (detail == LabelDetail::Full ? kTallyBelow + 0.55F : 0.2F);
    }
    if (detail == LabelDetail::Full) lines.height = 6.9F;
    if (detail == LabelDetail::WithoutTimer) lines.height = 4.7F;
    const float offset = (lines.height - bottom) / 2;
    for (float* line : {&lines.name, &lines.timer, &lines.entry_row, &lines.index_line}) {
        if (*line > 0) *line += offset;
    }
    return lines;
}

Rect label_bounds(const StageLayout& layout, const NodeLayout& node_layout) {
    const LabelLines& lines = layout.lines;
    if (lines.entry_row > 0) return node_layout.label;
    const float em = layout.em;
    const float width =
        std::min(node_layout.label.width, (lines.timer > 0 ? kMinLabelWidth : kNameLabelWidth + 0.8F) * em);
    const float top = node_layout.label.y + (lines.name - 1.1F) * em;
    const float bottom = node_layout.label.y + (std::max(lines.name, lines.timer) + 0.4F) * em;
    float left = node_layout.label.x;
    if (node_layout.side == Side::Left) left = node_layout.label.right() - width;
    if (node_layout.side == Side::Below) left = node_layout.label.center().x - width / 2;
    return {left, top, width, bottom - top};
}

StageLayout layout_nodes(int nodes, Rect area, float font_size, const VisibleParts& visible,
                         const TextOptions& text_options) {
    assert(nodes >= 1);
    const bool only_names = shows_only_names(visible);
    StagePlan plan = best_plan(nodes, area, font_size, visible, text_options);
    if (text_options.presenting || !is_small(area, font_size))
        plan = with_larger_nodes(plan, nodes, area, font_size, text_options.presenting);
    StageLayout layout = layout_for(plan, nodes, area);
    // On a phone, logs below the nodes push them apart, so that the ring is not round, and logs beside them leave space
    // only for small nodes.
    const bool crowded = visible.logs && (plan.detail == LabelDetail::WithoutLog || (nodes > 2 && plan.labels_below));
    const bool small = visible.logs && nodes > 1 && !text_options.presenting && is_small(area, font_size);
    auto with_log_rows =
        crowded || small ? place_with_log_rows(nodes, area, font_size, visible, text_options.presenting) : std::nullopt;
    if (with_log_rows && (crowded || with_log_rows->ring_radius > layout.ring_radius)) {
        with_log_rows->lines = label_lines(with_log_rows->detail, visible, text_options.presenting);
        with_log_rows->has_rings = visible.rings;
        return *with_log_rows;
    }
    if ((nodes <= 4 || only_names) && !plan.stacks_labels) {
        layout = center_nodes(plan, std::move(layout), nodes, area);
    } else {
        shift_to_middle(layout, area, text_options.presenting ? kThreeEntriesWidth : kMaxLabelWidth);
    }
    if (layout.detail != LabelDetail::OnlyName) widen_labels(layout, nodes, area);
    layout.lines = label_lines(layout.detail, visible, text_options.presenting);
    layout.has_rings = visible.rings;
    return layout;
}

const StageLayout& LayoutCache::get(int nodes, Rect area, const View& view) {
    const TextOptions text_options{view.font_scale, view.presenting};
    const bool same = nodes == nodes_ && area == area_ && view.font_size == font_size_ && view.visible == visible_ &&
                      text_options == text_options_;
    if (same) return layout_;
    nodes_ = nodes;
    area_ = area;
    font_size_ = view.font_size;
    visible_ = view.visible;
    text_options_ = text_options;
    layout_ = layout_nodes(nodes, area, font_size_, visible_, text_options_);
    if (view.compared_with == nullptr || visible_.logs) return layout_;
    if (const auto plan = plan_for_comparison(nodes, area, font_size_)) {
        layout_ = layout_for(*plan, nodes, area);
        layout_.lines = label_lines(layout_.detail, visible_);
        layout_.has_rings = visible_.rings;
    }
    return layout_;
}

} // namespace render
