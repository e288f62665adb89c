// The details and the chain of causes of an item on the timeline.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/cached.h"
#include "app/play/session/session.h"
#include "app/play/text/event_text.h"
#include "app/play/text/target_facts.h"
#include "raft/why/causes/causes.h"
#include "render/timeline/canvas.h"
#include "render/timeline/highlights.h"

namespace app {

// The chain of causes of an event on the timeline, back through messages and nodes to the timers and inputs that
// started it. It is built from the events that why::each_cause visits.
class CausePath {
  public:
    // `effect` is the number of the later event that `event` has caused.
    void add(const history::RecordedEvent& event, std::uint64_t effect);

    std::vector<render::CausePoint> points; // the newest first

  private:
    std::map<std::uint64_t, std::size_t> point_at_; // keyed by event number
};

struct HoveredItem {
    history::BranchId branch = 0; // the branch whose timeline it is on
    render::TimelineItem item;

    friend bool operator==(const HoveredItem&, const HoveredItem&) = default;
};

// The recorded details of an item on the timeline, for its card and for the line that leads back to its cause.
struct TimelineCard {
    std::string title; // may be empty if the sentences are enough
    std::vector<FactLine> lines;
    std::vector<Sentence> sentences; // the events at the item's time
    std::string remark;              // says how many items are merged with this one, or how long it lasts; may be empty
    std::vector<render::CausePoint> causes; // newest first, back to `earliest`
};

struct TimelineCardKey {
    HoveredItem hovered;
    history::Identity inputs_identity;
    bool ended = false;     // whether the item has ended by the current time
    sim::Time earliest = 0; // causes are followed back to this moment
    std::string language;

    friend bool operator==(const TimelineCardKey&, const TimelineCardKey&) = default;
};
using TimelineCardCache = Cached<TimelineCardKey, TimelineCard>;

// Returns nullptr if no item is hovered.
const TimelineCard* timeline_card(TimelineCardCache& cache, const Session& session,
                                  const std::optional<HoveredItem>& hovered, sim::Time earliest,
                                  const render::Catalog& catalog, std::string_view language);

} // namespace app
