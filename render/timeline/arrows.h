// Draws the timeline's messages as arrows, ticks or density bands, depending on the zoom.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "render/timeline/canvas.h"

namespace render {

// Decides which messages are drawn as arrows. All messages that a node sends at the same time form a round. If rounds
// are so close that their arrows could not be distinguished, each becomes a tick on the sender's lane, which also
// represents the replies.

enum class MessageCategory : std::uint8_t { Vote, Client, Entries, Heartbeat };
inline constexpr std::size_t kMessageCategories = 4;

MessageCategory category_of(const MessageArrow& arrow);
bool is_reply(const MessageArrow& arrow);
// True for replies that only confirm their request. Refusals of AppendEntries do not count: they show that two logs
// differ.
bool is_routine_reply(const MessageArrow& arrow);

class Rounds {
  public:
    explicit Rounds(const TimelineCanvas& canvas) : canvas_(canvas) {}

    // True if the message is drawn as an arrow. A reply is drawn like its request. Must be called for every message in
    // the order of sending. The result depends only on earlier messages, so that the common past of two branches looks
    // the same.
    bool fits(const MessageArrow& arrow);

  private:
    static constexpr std::size_t kEnds = raft::kMaxNodes + 1; // all clients count as one end
    static std::size_t end_of(raft::NodeId node) { return std::min<std::size_t>(node, raft::kMaxNodes); }

    // The newest round of one category that a node sent, or that clients sent to it.
    struct Round {
        std::optional<sim::Time> sent;
        bool fits = true;
    };
    bool round_fits(const MessageArrow& arrow);
    std::optional<bool>& last_request(const MessageArrow& arrow, raft::NodeId from, raft::NodeId to);

    const TimelineCanvas& canvas_;
    std::array<std::array<Round, kEnds>, kMessageCategories> rounds_{};
    // For each pair of ends: whether the last request between them was an arrow.
    std::array<std::array<std::array<std::optional<bool>, kEnds>, kEnds>, kMessageCategories> last_requests_{};
};

// Draws rounds of messages whose arrows do not fit, on the sender's lane: as ticks or, with even less space, as a band.
// Both have the same height and intensity, so that zooming changes one smoothly into the other.

class MessageTicks {
  public:
    explicit MessageTicks(const TimelineCanvas& canvas);

    void draw(const MessageArrow& arrow);

  private:
    const TimelineCanvas& canvas_;
    // The x coordinate of the last tick for each category and lane, to omit ticks that would cover it. Dimmed ticks are
    // tracked separately.
    using Positions = std::array<std::array<float, raft::kMaxNodes>, kMessageCategories>;
    std::array<Positions, 2> last_{};
};

// Draws bands for the number of sent and lost messages, from the outline.
void draw_density(const TimelineCanvas& canvas);

// Draws messages between the lanes, from the time and lane of sending to those of arrival. With little space, a tick on
// the sender's lane replaces the arrows of a whole round; with even less, a band shows the message density.

// The point where a message was lost.
struct Loss {
    Point at;
    sim::Time time = 0;
    bool is_dimmed = false; // dimmed, like its message
};

// Returns the points where the drawn messages were lost.
std::vector<Loss> draw_arrows(const TimelineCanvas& canvas);

// Draws a cross at each loss, or one cross for several that are close to each other.
void draw_losses(const TimelineCanvas& canvas, std::vector<Loss> losses);

} // namespace render
