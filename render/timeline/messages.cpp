#include "render/timeline/messages.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iterator>
#include <variant>

#include "raft/sim/cuts.h"
#include "raft/sim/network.h"

namespace render {

namespace {

bool carries_entries(std::size_t body, raft::Index last) {
    return body == raft::Body(raft::AppendEntries{}).index() && last != 0;
}

constexpr float kHalfway = 0.5F;

// The fraction of its path at which a message is shown as lost if the network drops it on sending: at the boundary of
// the sender's group at that time, otherwise about halfway. It is always between two lanes, because on a lane the
// message would seem to have arrived at a third node.
float loss_fraction(const sim::Groups& groups, raft::NodeId from, raft::NodeId to) {
    if (from >= groups.by_node.size() || to >= groups.by_node.size() || from == to) return kHalfway;
    const int lanes = std::abs(int{to} - int{from});
    // Returns the fraction of the path at the middle of a gap between lanes. Gap 0 is next to the sender's lane.
    const auto in_gap = [lanes](int gap) { return (static_cast<float>(gap) + kHalfway) / static_cast<float>(lanes); };
    const int step = to > from ? 1 : -1;
    const bool partitioned = groups.by_node[from] != groups.by_node[to];
    for (int gap = 0; partitioned && gap < lanes; ++gap) {
        const int lane = from + step * gap;
        const int next = lane + step;
        if (groups.by_node.at(static_cast<std::size_t>(lane)) != groups.by_node.at(static_cast<std::size_t>(next)))
            return in_gap(gap);
    }
    return in_gap((lanes - 1) / 2);
}

MessageArrow arrow_of(const sim::InFlight& in_flight) {
    const raft::Message& message = in_flight.message;
    const sim::MessageSummary summary = sim::summarize(message.body);
    return {.id = in_flight.id,
            .from = message.from,
            .to = message.to,
            .sent = in_flight.sent,
            .ended = in_flight.due,
            .in_flight = true,
            .lost = in_flight.lost,
            .end_fraction = in_flight.lost ? loss_fraction(in_flight.groups, message.from, message.to) : 1,
            .sender_role = in_flight.sender_role,
            .body = static_cast<std::uint8_t>(message.body.index()),
            .carries_entries = carries_entries(message.body.index(), summary.last),
            .positive = summary.positive};
}

MessageArrow arrow_of(const sim::Groups& groups, const history::Page& page, const history::Record& record) {
    const bool lost = record.is(history::Record::kLost);
    const raft::NodeId from = record.is(history::Record::kFromClient) ? raft::kClientSide : record.node;
    return {.id = page.message_of(record),
            .from = from,
            .to = record.peer,
            .sent = record.at,
            .ended = page.due_of(record),
            .in_flight = true,
            .lost = lost,
            .end_fraction = lost ? loss_fraction(groups, from, record.peer) : 1,
            .sender_role = record.role(),
            .body = record.body,
            .carries_entries = carries_entries(record.body, record.last),
            .positive = record.is(history::Record::kPositive)};
}

// Returns `fraction`, moved back a little if the message would otherwise be lost on the lane of a third node.
float move_off_lane(float fraction, raft::NodeId from, raft::NodeId to, std::size_t nodes) {
    constexpr float kLaneClearance = 0.3F; // distance from the lane, as a fraction of the distance between lanes
    if (from >= nodes || to >= nodes || from == to) return fraction;
    const auto lanes = static_cast<float>(std::abs(int{to} - int{from}));
    const float lane = std::round(fraction * lanes);
    const bool on_other_lane = lane > 0 && lane < lanes && std::abs(fraction * lanes - lane) < kLaneClearance;
    return on_other_lane ? (lane - kLaneClearance) / lanes : fraction;
}

// The fraction of its path that a message has covered if it ends at `at`. At a stopped node it has covered all of it;
// on a link that is cut while it is in flight, it ends where it is. In manual mode it has no arrival time, so it is
// shown halfway.
float fraction_at(const MessageArrow& arrow, sim::Time at) {
    if (arrow.lost) return arrow.end_fraction;
    if (arrow.ended == sim::kNever) return kHalfway;
    if (at >= arrow.ended) return 1;
    return static_cast<float>(static_cast<double>(at - arrow.sent) / static_cast<double>(arrow.ended - arrow.sent));
}

template <class Arrows>
auto find_arrow(Arrows& arrows, sim::MessageId id) {
    const auto found = std::ranges::lower_bound(arrows, id, {}, &MessageArrow::id);
    return found != arrows.end() && found->id == id ? found : arrows.end();
}

// Collects messages and updates them with each record.
class Reader {
  public:
    // Starts with the messages in flight in the world of a keyframe.
    explicit Reader(const sim::World& world) : nodes_(world.servers.size()) {
        for (const sim::InFlight* in_flight : world.network.in_flight())
            result_.arrows.push_back(arrow_of(*in_flight));
        groups_ = sim::groups_of(world);
    }

    void add_record(const history::Page& page, const history::Record& record) {
        if (record.kind == history::Record::Kind::Message) return on_message(page, record);
        if (record.kind == history::Record::Kind::Input) return on_input(page, record);
        const bool by_follower =
            record.is(raft::NodeEventKind::LearnsCommit) || record.is(raft::NodeEventKind::InstallsSnapshot);
        if (by_follower || record.is(raft::NodeEventKind::Commits))
            result_.commits.push_back({record.at, record.node, record.last, by_follower});
    }

    // Returns the result without messages and commits that ended before `from`.
    Messages finish(sim::Time from) && {
        std::erase_if(result_.arrows, [from](const MessageArrow& arrow) { return arrow.ended < from; });
        std::erase_if(result_.commits, [from](const CommitMark& mark) { return mark.at < from; });
        return std::move(result_);
    }

  private:
    void on_message(const history::Page& page, const history::Record& record) {
        if (record.is(sim::MessageEvent::Kind::Sent)) {
            result_.arrows.push_back(arrow_of(groups_, page, record));
            return;
        }
        const auto found = find_arrow(result_.arrows, page.message_of(record));
        if (found == result_.arrows.end()) return;
        const bool lost = record.is(sim::MessageEvent::Kind::Lost);
        found->end_fraction = lost ? move_off_lane(fraction_at(*found, record.at), found->from, found->to, nodes_) : 1;
        found->ended = record.at;
        found->in_flight = false;
        found->lost = lost;
    }

    void on_input(const history::Page& page, const history::Record& record) {
        const sim::Input& input = page.input_of(record);
        if (const auto* delay = std::get_if<sim::Delay>(&input)) {
            const auto found = find_arrow(result_.arrows, std::get<sim::MessageId>(delay->message));
            if (found != result_.arrows.end() && found->ended != sim::kNever) found->ended += delay->by;
        }
        if (std::holds_alternative<sim::SetTimeMode>(input)) forget_due_times();
        groups_ = page.groups_of(record);
    }

    // When manual mode begins or ends, the arrival times of messages in flight are no longer known.
    void forget_due_times() {
        for (MessageArrow& arrow : result_.arrows) {
            if (arrow.in_flight) arrow.ended = sim::kNever;
        }
    }

    std::size_t nodes_;
    sim::Groups groups_;
    Messages result_;
};

} // namespace

Messages messages_between(const history::History& history, sim::Time from, sim::Time to) {
    const history::History::Keyframe& keyframe = history.keyframe_at_or_before(from);
    Reader reader(keyframe.start.world());
    const history::EventRange events(history, keyframe.page.first_number(), history.first_event_at(to + 1));
    for (const auto& [page, record] : events)
        reader.add_record(page, record);
    return std::move(reader).finish(from);
}

} // namespace render
