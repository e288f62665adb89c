#include "app/panel_data/rules_data.h"

#include <algorithm>

namespace app {
namespace {

// So many events are read to tell each occurrence; of what lies further away only stretches are told.
constexpr std::size_t kMostRead = 30'000;

std::optional<RulesData::Newest> newest_say(const sim::History& history, const RulesView& view, sim::Time at,
                                            const render::Words& words) {
    std::optional<RulesData::Newest> newest;
    const sim::World& world = history.newest_world();
    const sim::History::Keyframe& keyframe = history.keyframe_before(std::max<sim::Time>(0, at - 1));
    sim::RuleReader reader = keyframe.derived.rule_reader;
    const sim::EventRange events(history, keyframe.page.first_number(), history.first_event_at(at + 1));
    for (const auto& [page, record] : events) {
        const sim::JudgedRules judged = reader.read(page, record);
        if (record.at != at) continue;
        if (!judged.all().contains(*view.unfolded) || record.node != view.node.value_or(record.node)) continue;
        newest = RulesData::Newest{.said = sentence_of(page, record, world.node_count(), words),
                                   .ignored = judged.ignored.contains(*view.unfolded),
                                   .decided = record.rule == *view.unfolded};
    }
    return newest;
}

// Each keyframe knows how often the rule had a say before it, so events are read only where that changes.
class Occurrences {
  public:
    Occurrences(const sim::History& history, const RulesView& view)
        : history_(history), view_(view), end_(std::min(view.to, history.known_until())) {}

    std::vector<render::Occurrence> find() && {
        std::size_t i = 0;
        while (i + 1 < history_.keyframe_count() && history_.keyframe(i + 1).start.now() < view_.from)
            ++i;
        for (; i < history_.keyframe_count() && history_.keyframe(i).start.now() <= end_; ++i) {
            const bool last = i + 1 == history_.keyframe_count();
            const sim::RuleUses& after = last ? history_.rules() : history_.keyframe(i + 1).derived.rules;
            const sim::Time until = last ? history_.known_until() : history_.keyframe(i + 1).start.now();
            look_at(history_.keyframe(i), after, until);
        }
        return std::move(found_);
    }

  private:
    void look_at(const sim::History::Keyframe& keyframe, const sim::RuleUses& after, sim::Time until) {
        const raft::Rule rule = *view_.unfolded;
        const sim::RuleUses& before = keyframe.derived.rules;
        if (before.of(rule, view_.node).count() == after.of(rule, view_.node).count()) return;
        if (read_ < kMostRead) return read(keyframe);
        for (raft::NodeId node = 0; node < history_.newest_world().node_count(); ++node) {
            const sim::RuleUse was = before.of(rule, node);
            const sim::RuleUse is = after.of(rule, node);
            if (node != view_.node.value_or(node) || is.count() == was.count()) continue;
            const bool once = is.count() == was.count() + 1;
            add(once ? is.last() : keyframe.start.now(), std::min(is.last(), until), node,
                is.last_held >= is.last_failed);
        }
    }

    void read(const sim::History::Keyframe& keyframe) {
        sim::RuleReader reader = keyframe.derived.rule_reader;
        for (const sim::Record& record : keyframe.page.records()) {
            const sim::JudgedRules judged = reader.read(keyframe.page, record);
            const bool of_node = record.node == view_.node.value_or(record.node);
            if (of_node && judged.all().contains(*view_.unfolded))
                add(record.at, record.at, record.node, judged.held.contains(*view_.unfolded));
        }
        read_ += keyframe.page.size();
    }

    void add(sim::Time from, sim::Time to, raft::NodeId node, bool held) {
        if (to < view_.from || from > end_) return;
        found_.push_back({std::max(from, view_.from), std::min(to, end_), node, held});
    }

    const sim::History& history_;
    const RulesView& view_;
    sim::Time end_;
    std::size_t read_ = 0;
    std::vector<render::Occurrence> found_;
};

} // namespace

RulesData rules_data(const sim::History& history, const RulesView& view, const render::Words& words) {
    RulesData data{.node = view.node, .uses = history.rules_at(view.now), .newest = {}, .occurrences = {}};
    if (!view.unfolded) return data;
    const sim::Time last = data.use(*view.unfolded).last();
    if (last >= 0) data.newest = newest_say(history, view, last, words);
    data.occurrences = Occurrences(history, view).find();
    return data;
}

} // namespace app
