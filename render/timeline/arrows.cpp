#include "render/timeline/arrows.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/core/message.h"
#include "render/scene/burst_filter.h"
#include "render/scene/draw.h"
#include "render/scene/role_style.h"
#include "render/scene/theme.h"

namespace render {

namespace {

// --- Categories and rounds ---

enum class MessageCategory : std::uint8_t { Vote, Client, Entries, Heartbeat };
constexpr std::size_t kMessageCategories = 4;

// Returns the index of `Alternative` among the types of a variant.
template <class Alternative, class... Bodies>
constexpr std::size_t index_of(std::type_identity<std::variant<Bodies...>>) {
    constexpr std::array<bool, sizeof...(Bodies)> kMatches{std::is_same_v<Alternative, Bodies>...};
    return static_cast<std::size_t>(std::find(kMatches.begin(), kMatches.end(), true) - kMatches.begin());
}

template <class Alternative>
bool is(const MessageArrow& arrow) {
    constexpr std::size_t kBodyIndex = index_of<Alternative>(std::type_identity<raft::Body>());
    return arrow.body == kBodyIndex;
}

bool is_refusal(const MessageArrow& arrow) {
    return is<raft::AppendEntriesReply>(arrow) && !arrow.positive;
}

// Returns the minimum distance in em between two rounds. A round is all the messages that a node sends at one time.
float min_round_gap(MessageCategory category) {
    switch (category) {
        case MessageCategory::Vote: return 0.15F;
        case MessageCategory::Client: return 0.3F;
        case MessageCategory::Entries: return 0.5F;
        case MessageCategory::Heartbeat: break; // only the interval counts, so that all heartbeats look the same
    }
    return 0;
}

// The minimum width in em of a heartbeat interval whose heartbeats are drawn as arrows. More nodes mean more messages
// per round.
float min_heartbeat_width(std::size_t nodes) {
    return 1 + 0.3F * static_cast<float>(std::max<std::size_t>(nodes, 2) - 1);
}

MessageCategory category_of(const MessageArrow& arrow) {
    if (is<raft::RequestVote>(arrow) || is<raft::RequestVoteReply>(arrow)) return MessageCategory::Vote;
    if (is<raft::RequestPreVote>(arrow) || is<raft::RequestPreVoteReply>(arrow)) return MessageCategory::Vote;
    if (is<raft::TimeoutNow>(arrow)) return MessageCategory::Vote; // it starts an election
    if (is<raft::ClientRequest>(arrow) || is<raft::ClientReply>(arrow)) return MessageCategory::Client;
    const bool is_snapshot = is<raft::InstallSnapshot>(arrow) || is<raft::InstallSnapshotReply>(arrow);
    return arrow.carries_entries || is_snapshot || is_refusal(arrow) ? MessageCategory::Entries
                                                                     : MessageCategory::Heartbeat;
}

// True for replies that only confirm their request. Refusals of AppendEntries do not count: they show that two logs
// differ.
bool is_routine_reply(const MessageArrow& arrow) {
    return is_reply(arrow) && !is_refusal(arrow);
}

// Decides which messages are drawn as arrows. All messages that a node sends at the same time form a round. If rounds
// are so close that their arrows could not be distinguished, each becomes a tick on the sender's lane, which also
// represents the replies.
class Rounds {
  public:
    explicit Rounds(const TimelineCanvas& canvas) : canvas_(canvas) {}

    // True if the message is drawn as an arrow. A reply is drawn like its request. Must be called for every message in
    // the order of sending. The result depends only on earlier messages, so that the common past of two branches looks
    // the same.
    bool fits(const MessageArrow& arrow);

  private:
    static constexpr std::size_t kEndpoints = raft::kMaxNodes + 1; // all clients count as one endpoint
    static std::size_t endpoint_of(raft::NodeId node) { return std::min<std::size_t>(node, raft::kMaxNodes); }

    // The newest round of one category that a node sent, or that clients sent to it.
    struct Round {
        std::optional<sim::Time> sent;
        bool fits = true;
    };
    bool round_fits(const MessageArrow& arrow);
    std::optional<bool>& last_request_fits(const MessageArrow& arrow, raft::NodeId from, raft::NodeId to);

    const TimelineCanvas& canvas_;
    std::array<std::array<Round, kEndpoints>, kMessageCategories> rounds_{};
    // For each pair of endpoints: whether the last request between them was drawn as an arrow.
    std::array<std::array<std::array<std::optional<bool>, kEndpoints>, kEndpoints>, kMessageCategories>
        last_request_fits_{};
};

// Replies to heartbeats and to entries cannot be distinguished, so both requests count as one category.
std::optional<bool>& Rounds::last_request_fits(const MessageArrow& arrow, raft::NodeId from, raft::NodeId to) {
    const MessageCategory category =
        category_of(arrow) == MessageCategory::Entries ? MessageCategory::Heartbeat : category_of(arrow);
    return last_request_fits_[static_cast<std::size_t>(category)][endpoint_of(from)][endpoint_of(to)];
}

bool Rounds::fits(const MessageArrow& arrow) {
    if (is_routine_reply(arrow)) {
        const std::optional<bool> request_fits = last_request_fits(arrow, arrow.to, arrow.from);
        if (request_fits) return *request_fits;
        // The request predates the messages that were read.
        if (category_of(arrow) != MessageCategory::Heartbeat) return true;
    }
    const bool as_arrow = round_fits(arrow);
    if (!is_reply(arrow)) last_request_fits(arrow, arrow.from, arrow.to) = as_arrow;
    return as_arrow;
}

bool Rounds::round_fits(const MessageArrow& arrow) {
    const MessageCategory category = category_of(arrow);
    if (category == MessageCategory::Heartbeat) {
        const float interval = canvas_.width_of(canvas_.timeline.outline->timing_at(arrow.sent).heartbeat);
        return interval >= canvas_.em(min_heartbeat_width(canvas_.timeline.outline->node_count()));
    }
    const raft::NodeId node = arrow.from < raft::kMaxNodes ? arrow.from : arrow.to;
    Round& round = rounds_[static_cast<std::size_t>(category)][endpoint_of(node)];
    if (round.sent == arrow.sent) return round.fits;
    round.fits = !round.sent || canvas_.width_of(arrow.sent - *round.sent) >= canvas_.em(min_round_gap(category));
    round.sent = arrow.sent;
    return round.fits;
}

// --- Ticks ---

constexpr float kHeartbeatOpacity = 0.45F;  // opacity of heartbeat ticks
constexpr float kBandOpacity = 0.25F;       // opacity of the band into which they merge
constexpr float kMinBandWidth = 3;          // pixels
constexpr float kDimmedTickOpacity = 0.25F; // opacity of dimmed messages

// The height of ticks above and below the lane, in pixels. Heartbeat ticks are the shortest.
float half_height(const TimelineCanvas& canvas, MessageCategory category) {
    return canvas.pitch() * (category == MessageCategory::Heartbeat ? 0.27F : 0.4F);
}

Color arrow_color(const TimelineCanvas& canvas, MessageCategory category) {
    switch (category) {
        case MessageCategory::Vote: return canvas.theme.candidate;
        case MessageCategory::Client: return canvas.theme.client;
        case MessageCategory::Entries: return canvas.theme.leader;
        case MessageCategory::Heartbeat: return faded(canvas.theme.leader, kHeartbeatOpacity);
    }
    return kNone;
}

void draw_message_bar(const TimelineCanvas& canvas, float left, float right, float top, float bottom, Color color) {
    canvas.scene.shapes.emplace_back(
        Box{.rect = {left, top, right - left, bottom - top}, .rounding = 0, .fill = color, .stroke = {}});
}

// Draws rounds of messages whose arrows do not fit as ticks on the sender's lane. With even less space they become a
// band. Both have the same height and intensity, so that zooming changes one smoothly into the other.
class MessageTicks {
  public:
    explicit MessageTicks(const TimelineCanvas& canvas);

    void draw(const MessageArrow& arrow);

  private:
    const TimelineCanvas& canvas_;
    // The x coordinate of the last tick for each category and lane, to omit ticks that would cover it. Dimmed ticks are
    // tracked separately.
    using Positions = std::array<std::array<float, raft::kMaxNodes>, kMessageCategories>;
    std::array<Positions, 2> last_x_{};
};

MessageTicks::MessageTicks(const TimelineCanvas& canvas) : canvas_(canvas) {
    for (Positions& positions : last_x_) {
        for (auto& lanes : positions)
            lanes.fill(canvas.scene.area.x - canvas.lanes.width);
    }
}

void MessageTicks::draw(const MessageArrow& arrow) {
    const raft::NodeId node = arrow.from < canvas_.timeline.outline->node_count() ? arrow.from : arrow.to;
    if (!canvas_.is_visible(arrow.sent) || is_routine_reply(arrow)) return;
    const MessageCategory category = category_of(arrow);
    const float width = std::max(1.0F, canvas_.em(category == MessageCategory::Heartbeat ? 0.07F : 0.11F));
    const float x = canvas_.x_of(arrow.sent);
    const bool is_dimmed = canvas_.filter.is_dimmed(arrow.from, arrow.to);
    float& last_x = last_x_[is_dimmed ? 1 : 0][static_cast<std::size_t>(category)][node];
    if (x - last_x < width) return;
    last_x = x;
    const float y = canvas_.y_of(node);
    const float half = half_height(canvas_, category);
    // Ticks of clients are only above the lane.
    draw_message_bar(canvas_, x - width / 2, x + width / 2, y - half,
                     category == MessageCategory::Client ? y : y + half,
                     faded(arrow_color(canvas_, category), is_dimmed ? kDimmedTickOpacity : 1));
}

// --- Density bands ---

struct SentCounts {
    std::uint64_t heartbeats = 0;
    std::uint64_t entries = 0;
    std::uint64_t lost = 0;

    void add(const history::Traffic::NodeCounts& node) {
        heartbeats += node.heartbeats;
        entries += node.entries;
        lost += node.lost;
    }
};

// The intensity of a band, quantised so that parts with nearly the same intensity become one band.
struct Level {
    bool sent = false;
    int entries = 0; // from 0 to kBandIntensitySteps
    int lost = 0;

    friend bool operator==(const Level&, const Level&) = default;
};
constexpr int kBandIntensitySteps = 8;

// Returns the intensity step for `count` messages in `intervals` heartbeat intervals. Any message gives at least step
// 1, and doubling the rate adds one step.
int step_of(std::uint64_t count, double intervals) {
    if (count == 0) return 0;
    const double steps = 3 + std::log2(static_cast<double>(count) / std::max(intervals, 1.0));
    return static_cast<int>(std::lround(std::clamp(steps, 1.0, static_cast<double>(kBandIntensitySteps))));
}

// Draws the band of one lane from left to right and joins parts of the same level.
class Band {
  public:
    void add(const TimelineCanvas& canvas, raft::NodeId node, float left, float right, Level level) {
        if (level != level_ || left > right_ + 0.01F) {
            flush(canvas, node);
            left_ = left;
            level_ = level;
        }
        right_ = right;
    }

    void flush(const TimelineCanvas& canvas, raft::NodeId node) {
        const bool is_dimmed = canvas.filter.is_dimmed(node, node);
        const Color leader = faded(canvas.theme.leader, is_dimmed ? kDimmedTickOpacity : 1);
        const float y = canvas.y_of(node);
        if (level_.sent)
            draw_around(canvas, y, half_height(canvas, MessageCategory::Heartbeat), faded(leader, kBandOpacity));
        const float max_half_height = half_height(canvas, MessageCategory::Entries);
        if (level_.entries > 0)
            draw_around(canvas, y, max_half_height * fraction_of(level_.entries), faded(leader, 2 * kBandOpacity));
        if (level_.lost > 0) {
            const float edge = y + 0.46F * canvas.pitch();
            draw_message_bar(canvas, left_, right_, edge - 0.4F * max_half_height * fraction_of(level_.lost), edge,
                             faded(canvas.theme.trouble, is_dimmed ? kDimmedTickOpacity : 1));
        }
        level_ = {};
    }

  private:
    static float fraction_of(int steps) { return static_cast<float>(steps) / kBandIntensitySteps; }
    void draw_around(const TimelineCanvas& canvas, float y, float half, Color color) const {
        draw_message_bar(canvas, left_, right_, y - half, y + half, color);
    }

    float left_ = 0;
    float right_ = 0;
    Level level_;
};

// How many traffic buckets are drawn as one. Buckets are always grouped from the start of the run, so the picture does
// not change when the timeline scrolls. Each bucket is about two heartbeat intervals long.
std::size_t buckets_per_band(const TimelineCanvas& canvas) {
    const float bucket_width = canvas.width_of(2 * canvas.timeline.outline->timing_at(canvas.from).heartbeat);
    std::size_t count = 1;
    while (static_cast<float>(count) * bucket_width < kMinBandWidth)
        count *= 2;
    return count;
}

// Draws bands for the number of sent and lost messages, from the outline.
void draw_density(const TimelineCanvas& canvas) {
    const history::SharedList<history::Traffic>& traffic = canvas.timeline.outline->traffic();
    const std::size_t step = buckets_per_band(canvas);
    const sim::Time end = std::min(canvas.to, canvas.timeline.to);
    std::array<Band, raft::kMaxNodes> bands{};
    const auto after = std::ranges::upper_bound(traffic, canvas.from, {}, &history::Traffic::from);
    std::size_t first = static_cast<std::size_t>(after - traffic.begin());
    // Go back to the bucket that contains `canvas.from`, and from there to the first bucket of its group.
    first = (first > 0 ? first - 1 : 0) / step * step;
    for (; first < traffic.size() && traffic[first].from <= end; first += step) {
        const std::size_t next = std::min(first + step, traffic.size());
        std::array<SentCounts, raft::kMaxNodes> sent{};
        for (std::size_t i = first; i < next; ++i) {
            for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node)
                sent[node].add(traffic[i].nodes[node]);
        }
        // Extend the band to the next bucket, unless nothing was sent for a while.
        const sim::Time interval = canvas.timeline.outline->timing_at(traffic[first].from).heartbeat;
        const sim::Time max_end = traffic[next - 1].to + 2 * interval;
        const sim::Time band_end = next < traffic.size() ? std::min(traffic[next].from, max_end) : traffic[next - 1].to;
        const float left = canvas.clamped_x(traffic[first].from);
        const float right = canvas.clamped_x(std::min(band_end, end));
        if (right <= left) continue;
        const double intervals = static_cast<double>(band_end - traffic[first].from) / static_cast<double>(interval);
        for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node) {
            const SentCounts& counts = sent[node];
            const Level level{(canvas.filter.show_heartbeats ? counts.heartbeats : 0) + counts.entries > 0,
                              step_of(counts.entries, intervals), step_of(counts.lost, intervals)};
            bands[node].add(canvas, static_cast<raft::NodeId>(node), left, right, level);
        }
    }
    for (std::size_t node = 0; node < canvas.timeline.outline->node_count(); ++node)
        bands[node].flush(canvas, static_cast<raft::NodeId>(node));
}

// --- Arrows and losses ---

// Distances between the centres of two crosses, as multiples of their half size. Losses closer than the first are never
// drawn separately. Between the two values it depends on their times; see draw_losses.
constexpr float kMinCrossDistance = 2;
constexpr float kSeparateCrossDistance = 3;

bool is_arrow_visible(const TimelineCanvas& canvas, const MessageArrow& arrow) {
    return arrow.sent <= canvas.timeline.to && arrow.sent <= canvas.to && arrow.ended >= canvas.from;
}

// The style of an arrow. Heartbeats and their replies are routine, so they are fainter and thinner than other messages.
struct ArrowStyle {
    float opacity;
    float width; // em
    float head_length;
};

constexpr ArrowStyle kHighlighted{1, 0.2F, 0.75F};
constexpr float kDimmedOpacity = 0.16F; // opacity of dimmed messages

// True if the message is hovered or selected, on the stage or on the timeline.
bool is_arrow_highlighted(const TimelineCanvas& canvas, const MessageArrow& arrow) {
    const Target target = MessageTarget{arrow.id};
    return canvas.view.hovered == target || canvas.view.selected == target;
}

bool is_dimmed(const TimelineCanvas& canvas, const MessageArrow& arrow) {
    return canvas.filter.is_dimmed(arrow.from, arrow.to);
}

ArrowStyle style_of(const MessageArrow& arrow) {
    return category_of(arrow) == MessageCategory::Heartbeat ? ArrowStyle{0.5F, 0.07F, 0.42F}
                                                            : ArrowStyle{0.9F, 0.11F, 0.6F};
}

Color arrow_color(const TimelineCanvas& canvas, const MessageArrow& arrow) {
    const MessageCategory category = category_of(arrow);
    if (category == MessageCategory::Client) return canvas.theme.client;
    if (is_reply(arrow)) return colors_of(canvas.theme, displayed_role_of(arrow.sender_role, true)).line;
    return category == MessageCategory::Vote ? canvas.theme.candidate : canvas.theme.leader;
}

// The point where the message arrived or was lost.
Point end_of(const TimelineCanvas& canvas, const MessageArrow& arrow) {
    const float from = canvas.y_of(arrow.from, arrow.to);
    const float to = canvas.y_of(arrow.to, arrow.from);
    return {canvas.x_of(arrow.ended), from + (to - from) * arrow.end_fraction};
}

void draw_waiting(const TimelineCanvas& canvas, Point at, Color color) {
    canvas.scene.shapes.emplace_back(Circle{at, canvas.em(0.2F), canvas.theme.surface, {color, canvas.em(0.09F)}});
}

void draw_arrow(const TimelineCanvas& canvas, const MessageArrow& arrow, const ArrowStyle& style,
                std::vector<Loss>& losses) {
    const bool dimmed = is_dimmed(canvas, arrow);
    const Color color = faded(arrow_color(canvas, arrow), dimmed ? kDimmedOpacity : style.opacity);
    const Point start{canvas.x_of(arrow.sent), canvas.y_of(arrow.from, arrow.to)};
    const TimelineItem item{.kind = TimelineItem::Kind::Message,
                            .at = arrow.sent,
                            .ended = arrow.in_flight ? sim::kNever : arrow.ended,
                            .target = MessageTarget{arrow.id}};
    if (arrow.ended == sim::kNever) {
        if (!canvas.is_visible(arrow.sent)) return;
        draw_waiting(canvas, start, color);
        canvas.add_item(item, start, start, canvas.em(0.4F));
        return;
    }
    const Point end = end_of(canvas, arrow);

    // Clip the parts that are outside the picture or have not been simulated yet.
    const float left = canvas.lanes.x;
    const float right = canvas.clamped_x(std::min(canvas.timeline.to, canvas.to));
    const float width = std::max(end.x - start.x, 0.001F);
    const bool arrives = end.x <= right + 0.01F;
    const Point from = start.x < left ? between(start, end, (left - start.x) / width) : start;
    const Point to = arrives ? end : between(start, end, (right - start.x) / width);
    Stroke stroke{color, canvas.em(style.width)};
    if (arrow.lost || is_reply(arrow)) {
        stroke.dash = canvas.em(0.22F);
        stroke.gap = canvas.em(0.18F);
    }
    const float head_length =
        arrives && !arrow.lost ? std::min(canvas.em(style.head_length), 0.4F * canvas.pitch()) : 0;
    const Point body_end = head_length > 0 ? to - direction(start, end) * (0.7F * head_length) : to;
    canvas.scene.shapes.emplace_back(Line{from, body_end, stroke});
    if (!dimmed) canvas.add_item(item, from, to, canvas.em(0.35F));
    if (head_length > 0) draw_arrow_head(canvas.scene, start, end, head_length, color);
    if (arrives && arrow.lost) losses.push_back({end, arrow.ended, dimmed});
}

} // namespace

bool is_reply(const MessageArrow& arrow) {
    return is<raft::RequestVoteReply>(arrow) || is<raft::RequestPreVoteReply>(arrow) ||
           is<raft::AppendEntriesReply>(arrow) || is<raft::InstallSnapshotReply>(arrow) || is<raft::ClientReply>(arrow);
}

std::vector<Loss> draw_arrows(const TimelineCanvas& canvas) {
    std::vector<Loss> losses;
    if (!canvas.timeline.detailed) {
        draw_density(canvas);
        return losses;
    }
    Rounds rounds(canvas);
    MessageTicks ticks(canvas);
    BurstFilter bursts;
    std::vector<const MessageArrow*> highlighted;
    for (const MessageArrow& arrow : canvas.timeline.messages.arrows) {
        const bool fits = rounds.fits(arrow); // must also be called for messages before the visible part
        if (!is_arrow_visible(canvas, arrow)) continue;
        if (is_arrow_highlighted(canvas, arrow)) {
            highlighted.push_back(&arrow); // drawn as an arrow even if its round does not fit
            continue;
        }
        if (!canvas.filter.show_heartbeats && category_of(arrow) == MessageCategory::Heartbeat) continue;
        if (!bursts.passes(arrow.from, arrow.to, arrow.sent)) continue;
        if (fits) {
            draw_arrow(canvas, arrow, style_of(arrow), losses);
        } else {
            ticks.draw(arrow);
            // Draw the cross of a lost message even if its arrow is left out.
            if (arrow.lost && canvas.is_visible(arrow.ended))
                losses.push_back({end_of(canvas, arrow), arrow.ended, is_dimmed(canvas, arrow)});
        }
    }
    for (const MessageArrow* arrow : highlighted)
        draw_arrow(canvas, *arrow, kHighlighted, losses);
    return losses;
}

// Messages to several nodes are often lost at the same partition in quick succession, and one cross is as informative
// as several overlapping ones. The first loss in each fixed time bucket is drawn, so the choice does not change when
// the timeline scrolls.
void draw_losses(const TimelineCanvas& canvas, std::vector<Loss> losses) {
    const float half_size = std::min(canvas.em(0.24F), 0.2F * canvas.pitch());
    const sim::Time bucket = std::max<sim::Time>(1, canvas.time_of(kSeparateCrossDistance * half_size));
    std::ranges::stable_sort(losses, {}, &Loss::time);
    std::vector<Loss> crosses;
    const auto has_cross = [&](const Loss& loss) {
        for (auto other = crosses.rbegin(); other != crosses.rend(); ++other) {
            if (loss.at.x - other->at.x > kSeparateCrossDistance * half_size) return false;
            const float separation = distance(loss.at, other->at);
            const bool same_bucket =
                other->time / bucket == loss.time / bucket && separation < kSeparateCrossDistance * half_size;
            if (same_bucket || separation < kMinCrossDistance * half_size) return true;
        }
        return false;
    };
    for (const Loss& loss : losses) {
        if (has_cross(loss)) continue;
        crosses.push_back(loss);
        const Color color = faded(canvas.theme.trouble, loss.is_dimmed ? kDimmedOpacity : 1);
        draw_cross(canvas.scene, loss.at, half_size, {color, canvas.em(0.11F)});
    }
}

} // namespace render
