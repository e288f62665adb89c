#include "app/play/panel_data/timeline_card_data.h"

#include <algorithm>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/text/event_list_text.h"
#include "raft/history/replay.h"

namespace app {
namespace {

render::CausePoint point_of(const history::Record& record) {
    const bool client = record.kind == history::Record::Kind::Client || record.node == raft::kClientSide;
    return {record.at, client ? raft::kClientSide : record.node, client ? record.peer : raft::kNobody};
}

bool has_lane(const render::CausePoint& point) {
    return point.node < raft::kMaxNodes || (point.node == raft::kClientSide && point.other < raft::kMaxNodes);
}

// Everything that a node did in one step is drawn at one position.
bool is_same_position(const render::CausePoint& a, const render::CausePoint& b) {
    return a.at == b.at && a.node == b.node && a.other == b.other;
}

} // namespace

void CausePath::add(const history::RecordedEvent& event, std::uint64_t effect) {
    render::CausePoint point = point_of(event.record);
    const auto later = point_at_.find(effect);
    const bool has_effect = later != point_at_.end();
    if (!has_lane(point)) return;
    // Only the first point, which is the explained event itself, leads to no other.
    if (!has_effect && !points.empty()) return;
    if (has_effect && is_same_position(points[later->second], point)) {
        point_at_[event.number()] = later->second;
        return;
    }
    if (has_effect) point.effect = later->second;
    point_at_[event.number()] = points.size();
    points.push_back(point);
}

namespace {

// Returns the points of the chain, newest first, back to `earliest`.
std::vector<render::CausePoint> cause_points(const history::Run& run, const why::EventAt& event, sim::Time earliest) {
    CausePath path;
    why::each_cause(run, event, earliest,
                    [&](const history::RecordedEvent& cause, std::uint64_t effect) { path.add(cause, effect); });
    return std::move(path.points);
}

using TimelineItemKind = render::TimelineItem::Kind;
using render::Catalog;

constexpr std::size_t kMaxSentences = 4;

// Fills in the card of a message. Returns the number of the event that sent it.
std::uint64_t describe_hovered_message(TimelineCard& card, const Session& session, const HoveredItem& hovered,
                                       const Catalog& catalog) {
    const render::TimelineItem& item = hovered.item;
    const sim::MessageId id = std::get<render::MessageTarget>(item.target).message;
    const history::History& history = session.run().history(hovered.branch);
    const int nodes = history.newest_world().node_count();
    sim::Time due = sim::kNever;
    std::uint64_t sent = 0;
    for (const auto& [page, record] : history.events(item.at, item.at)) {
        if (!record.is(sim::MessageEvent::Kind::Sent) || page.message_of(record) != id) continue;
        sent = page.number_of(record);
        due = page.due_of(record);
        card.title = sentence_of(page, record, nodes, catalog).title;
    }
    const auto add_line = [&](std::string_view name, std::string value) {
        card.lines.push_back({std::string(catalog.get(name)), std::move(value)});
    };
    const sim::Cursor then = history::replay(session.run(), {hovered.branch, item.at});
    if (const sim::InFlight* message = then.world().network.find(id)) card.title = title_of(message->message, catalog);
    add_line("facts.sent", seconds_text(item.at));
    if (item.ended == sim::kNever) {
        if (due != sim::kNever) add_line("facts.due", seconds_text(due));
        return sent;
    }
    for (const auto& [page, record] : history.events(item.ended, item.ended)) {
        const bool lost = record.is(sim::MessageEvent::Kind::Lost);
        const bool ends = lost || record.is(sim::MessageEvent::Kind::Delivered);
        if (!ends || page.message_of(record) != id) continue;
        const std::string reason = lost ? " · " + sentence_of(page, record, nodes, catalog).detail : std::string();
        add_line(lost ? "facts.lost_at" : "facts.arrived", seconds_text(record.at) + reason);
    }
    return sent;
}

// Fills in the card of a request. Returns the number of its latest event up to the current time.
std::uint64_t describe_request(TimelineCard& card, const Session& session, const HoveredItem& hovered, bool ended,
                               const Catalog& catalog) {
    const render::TimelineItem& item = hovered.item;
    const raft::ClientId client = std::get<render::ClientTarget>(item.target).client;
    card.title = client_name(client, catalog);
    const history::History& history = session.run().history(hovered.branch);
    if (const history::ClientOperations* operations = history.operations().find(client)) {
        const auto found = std::ranges::lower_bound(operations->all, item.at, {}, &history::Operation::started);
        if (found != operations->all.end() && found->started == item.at)
            card.lines = operation_facts(*found, ended, catalog);
    }
    std::uint64_t number = 0;
    const sim::Time at = ended ? item.ended : item.at;
    for (const auto& [page, record] : history.events(at, at)) {
        if (record.kind != history::Record::Kind::Client || record.client != client) continue;
        // The next request may start at the moment at which this one ends.
        const bool is_start = static_cast<sim::ClientEvent::Kind>(record.subkind) == sim::ClientEvent::Kind::Asks;
        const bool is_of_this_request = ended ? !is_start : is_start;
        if (is_of_this_request) number = page.number_of(record);
    }
    return number;
}

void describe_moment(TimelineCard& card, const Session& session, const HoveredItem& hovered, const Catalog& catalog) {
    const history::History& history = session.run().history(hovered.branch);
    card.sentences = text_of_moment(history, hovered.item.at, /*include_minor=*/false, catalog).sentences;
    if (card.sentences.empty())
        card.sentences = text_of_moment(history, hovered.item.at, /*include_minor=*/true, catalog).sentences;
    const auto node = sim::node_of(hovered.item.target);
    const auto is_from_other_node = [&](const Sentence& sentence) { return sentence.node != node; };
    if (node && !std::ranges::all_of(card.sentences, is_from_other_node))
        std::erase_if(card.sentences, is_from_other_node);
    if (card.sentences.size() > kMaxSentences) card.sentences.resize(kMaxSentences);
}

std::uint64_t commit_event_number(const Session& session, const HoveredItem& hovered) {
    const auto node = sim::node_of(hovered.item.target);
    const sim::Time at = hovered.item.at;
    for (const auto& [page, record] : session.run().history(hovered.branch).events(at, at)) {
        const bool commits = record.is(raft::NodeEventKind::Commits) || record.is(raft::NodeEventKind::LearnsCommit);
        if (commits && record.node == node) return page.number_of(record);
    }
    return 0;
}

std::string remark_on(const render::TimelineItem& item, const Catalog& catalog) {
    if (item.merged_count > 0) return catalog.fill("timeline.and_more", {{"count", std::to_string(item.merged_count)}});
    const bool lasts =
        item.kind == TimelineItemKind::PartitionLine || (item.kind == TimelineItemKind::Commit && item.ended > item.at);
    if (!lasts || item.ended == sim::kNever) return {};
    return catalog.fill(item.kind == TimelineItemKind::PartitionLine ? "timeline.lasts_until" : "timeline.more_until",
                        {{"time", seconds_text(item.ended)}});
}

TimelineCard make_timeline_card(const Session& session, const TimelineCardKey& key, const Catalog& catalog) {
    const HoveredItem& hovered = key.hovered;
    const render::TimelineItem& item = hovered.item;
    TimelineCard card;
    std::uint64_t number = item.number;
    history::BranchTime last{hovered.branch, item.at};
    switch (item.kind) {
        case TimelineItemKind::Message: number = describe_hovered_message(card, session, hovered, catalog); break;
        case TimelineItemKind::Request:
            number = describe_request(card, session, hovered, key.ended, catalog);
            if (key.ended) last.at = item.ended;
            break;
        case TimelineItemKind::Bookmark: {
            if (const sim::Bookmark* bookmark = session.bookmark_at(item.at)) card.title = bookmark->name;
            card.lines = {{std::string(catalog.get("facts.moment")), seconds_text(item.at)}};
            break;
        }
        case TimelineItemKind::Commit:
            number = commit_event_number(session, hovered);
            describe_moment(card, session, hovered, catalog);
            break;
        case TimelineItemKind::PartitionLine:
        case TimelineItemKind::Mark: describe_moment(card, session, hovered, catalog); break;
    }
    card.remark = remark_on(item, catalog);
    card.causes = cause_points(session.run(), {last, number}, key.earliest);
    return card;
}

} // namespace

const TimelineCard* timeline_card(TimelineCardCache& cache, const Session& session,
                                  const std::optional<HoveredItem>& hovered, sim::Time earliest, const Catalog& catalog,
                                  std::string_view language) {
    if (!hovered || !session.run().has(hovered->branch)) return nullptr;
    const TimelineCardKey key{.hovered = *hovered,
                              .inputs_identity = session.run().identity(hovered->branch),
                              .ended = hovered->item.ended <= session.now(),
                              .earliest = earliest,
                              .language = std::string(language)};
    return &cache.get(key, [&] { return make_timeline_card(session, key, catalog); });
}

} // namespace app
