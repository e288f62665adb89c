#include "render/timeline/timeline.h"

#include <algorithm>

#include "raft/sim/capabilities.h"

namespace render {
namespace {

// With more heartbeat rounds or messages than this, the timeline shows message density instead of each message.
constexpr sim::Time kMaxRounds = 512;
constexpr std::uint64_t kMaxMessages = 60'000;

// The style of a message depends on the one before it, so messages are also read from before the visible span. The
// extra time is at least the span divided by this number.
constexpr sim::Time kLookBackDivisor = 32;

} // namespace

Timeline timeline_of(const history::History& history, sim::Time from, sim::Time to, MessageCache* cache) {
    const history::Outline& outline = history.outline();
    const sim::Time known = history.known_until();
    const sim::Time span = std::max<sim::Time>(to - from, 1);
    Timeline timeline{.outline = &outline,
                      .operations = &history.operations(),
                      .known_until = known,
                      .to = std::clamp(known, from, from + span),
                      .detailed = span / kMaxRounds <= outline.longest_heartbeat(from, to) &&
                                  outline.message_count(from, to) <= kMaxMessages,
                      .messages = {},
                      .is_imported = !sim::Capabilities(history.newest_world()).accepts_inputs()};
    if (!timeline.detailed) return timeline;
    const sim::Time end = std::min(to, known);
    // The start moves in steps, so that the cache stays valid while old messages scroll out of view.
    const sim::Time look_back = std::max<sim::Time>(span / kLookBackDivisor, 1);
    const sim::Time start = std::clamp<sim::Time>((from / look_back - 1) * look_back, 0, end);
    if (cache == nullptr) {
        timeline.messages = messages_between(history, start, end);
        return timeline;
    }
    const std::pair events(history.first_event_at(start), history.first_event_at(end + 1));
    if (cache->branch != history.identity() || cache->events != events)
        *cache = {history.identity(), events, messages_between(history, start, end)};
    timeline.messages = cache->messages;
    return timeline;
}

} // namespace render
