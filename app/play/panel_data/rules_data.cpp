#include "app/play/panel_data/rules_data.h"

#include <algorithm>

namespace app {

RolesData roles_data(const history::History& history, sim::Time now, std::optional<raft::NodeId> node,
                     const render::Catalog& catalog) {
    const int nodes = history.newest_world().node_count();
    RolesData data;
    for (raft::NodeId id = 0; id < nodes; ++id) {
        const history::RoleChange* transition = history.roles().last_change(id, now);
        if (transition == nullptr) continue;
        data.transitions[id] = *transition;
        const bool is_newer = !data.node || data.transitions[*data.node]->number < transition->number;
        const bool is_selected = !node || id == *node;
        if (is_selected && is_newer) data.node = id;
    }
    if (!data.node) return data;
    const history::RecordedEvent event = history.event(data.transitions[*data.node]->number);
    data.explanation = sentence_of(event.page, event.record, nodes, catalog);
    return data;
}

namespace {

// At most about this many events are read to find individual occurrences. Beyond that, only time ranges are reported.
constexpr std::size_t kMaxEventsRead = 30'000;

bool includes_node(const RulesView& view, raft::NodeId node) {
    return !view.node || *view.node == node;
}

std::optional<RulesData::LatestUse> latest_use(const history::History& history, const RulesView& view, sim::Time at,
                                               const render::Catalog& catalog) {
    std::optional<RulesData::LatestUse> newest;
    const sim::World& world = history.newest_world();
    const history::History::Keyframe& keyframe = history.keyframe_at_or_before(std::max<sim::Time>(0, at - 1));
    const history::EventRange events(history, keyframe.page.first_number(), history.first_event_at(at + 1));
    for (const auto& [page, record] : events) {
        const history::JudgedRules judged = history::judged_rules(page, record);
        if (record.at != at) continue;
        if (!judged.all().contains(*view.expanded) || !includes_node(view, record.node)) continue;
        newest = RulesData::LatestUse{.sentence = sentence_of(page, record, world.node_count(), catalog),
                                      .ignored = judged.ignored.contains(*view.expanded),
                                      .decided = record.rule == *view.expanded};
    }
    return newest;
}

// Each keyframe counts the rule's earlier uses, so events are read only where that count changes.
class OccurrenceFinder {
  public:
    OccurrenceFinder(const history::History& history, const RulesView& view)
        : history_(history), view_(view), end_(std::min(view.to, history.known_until())) {}

    std::vector<render::Occurrence> find() && {
        std::size_t i = 0;
        while (i + 1 < history_.keyframe_count() && history_.keyframe(i + 1).start.now() < view_.from)
            ++i;
        for (; i < history_.keyframe_count() && history_.keyframe(i).start.now() <= end_; ++i) {
            const bool last = i + 1 == history_.keyframe_count();
            const history::RuleUses& after = last ? history_.rules() : history_.keyframe(i + 1).derived.rules;
            const sim::Time until = last ? history_.known_until() : history_.keyframe(i + 1).start.now();
            scan(history_.keyframe(i), after, until);
        }
        return std::move(found_);
    }

  private:
    // Collects the uses of the rule from this keyframe to the time `until`. `after` holds the counts at that time.
    void scan(const history::History::Keyframe& keyframe, const history::RuleUses& after, sim::Time until) {
        const raft::Rule rule = *view_.expanded;
        const history::RuleUses& before = keyframe.derived.rules;
        if (before.use_of(rule, view_.node).count() == after.use_of(rule, view_.node).count()) return;
        if (events_read_ < kMaxEventsRead) {
            read(keyframe);
            return;
        }
        // Too many events have been read, so each node gets only the range of time that contains its uses.
        for (raft::NodeId node = 0; node < history_.newest_world().node_count(); ++node) {
            const history::RuleUse old_use = before.use_of(rule, node);
            const history::RuleUse new_use = after.use_of(rule, node);
            if (!includes_node(view_, node) || new_use.count() == old_use.count()) continue;
            const bool once = new_use.count() == old_use.count() + 1;
            const sim::Time from = once ? new_use.last() : keyframe.start.now();
            const bool held = new_use.last_held >= new_use.last_failed;
            add(from, std::min(new_use.last(), until), node, held);
        }
    }

    void read(const history::History::Keyframe& keyframe) {
        const history::Page& page = history_.page_of(keyframe);
        for (const history::Record& record : page.records()) {
            const history::JudgedRules judged = history::judged_rules(page, record);
            if (includes_node(view_, record.node) && judged.all().contains(*view_.expanded))
                add(record.at, record.at, record.node, judged.held.contains(*view_.expanded));
        }
        events_read_ += page.size();
    }

    void add(sim::Time from, sim::Time to, raft::NodeId node, bool held) {
        if (to < view_.from || from > end_) return;
        found_.push_back({std::max(from, view_.from), std::min(to, end_), node, held});
    }

    const history::History& history_;
    const RulesView& view_;
    sim::Time end_;
    std::size_t events_read_ = 0;
    std::vector<render::Occurrence> found_;
};

} // namespace

RulesData rules_data(const history::History& history, const RulesView& view, const render::Catalog& catalog) {
    RulesData data{.node = view.node, .uses = history.rules_at(view.now), .latest_use = {}, .occurrences = {}};
    if (!view.expanded) return data;
    const sim::Time last = data.use(*view.expanded).last();
    if (last >= 0) data.latest_use = latest_use(history, view, last, catalog);
    data.occurrences = OccurrenceFinder(history, view).find();
    return data;
}

const SafetyData& safety_data(SafetyCache& cache, const Session& session) {
    const history::History& history = session.past().history();
    const auto violation_of = [&](std::size_t i) {
        return history.first_violation(static_cast<check::Property>(i), session.now());
    };
    SafetyKey key{.inputs_identity = session.past().identity(), .win = history.roles().highest_win(session.now())};
    for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
        if (const check::Violation* violation = violation_of(i)) key.violating_events[i] = violation->event;
    }
    for (const history::ClientOperations& client : history.operations().clients()) {
        // A client has one open request at a time.
        const auto after = std::ranges::upper_bound(client.all, session.now(), {}, &history::Operation::started);
        const auto sent = static_cast<std::size_t>(after - client.all.begin());
        const bool is_last_open = sent > 0 && client.all[sent - 1].ended > session.now();
        const std::size_t completed = is_last_open ? sent - 1 : sent;
        key.requests += sent + completed;
    }
    return cache.get(key, [&] {
        SafetyData data;
        data.clients = why::judge_clients(history, session.now());
        if (key.win.node != raft::kNobody) {
            data.win = why::win_of(session.past().run, session.past().end.branch, key.win);
        }
        for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
            if (const check::Violation* violation = violation_of(i))
                data.contradictions[i] = why::contradiction_of(history, *violation);
        }
        return data;
    });
}

} // namespace app
