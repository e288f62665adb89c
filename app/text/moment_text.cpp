#include "app/text/moment_text.h"

#include <algorithm>
#include <map>
#include <optional>

#include "app/text/act_text.h"
#include "app/text/short_text.h"
#include "raft/history/event_importance.h"

namespace app {
namespace {

// The most important event of one node at this time; of several that are equal, the newest.
struct MostImportant {
    std::size_t index = 0; // in the list of all events
    int weight = 0;
};

std::string op_of(const sim::Page& page, const sim::Record& record) {
    if (record.kind != sim::Record::Kind::Deed || record.last == 0) return {};
    const raft::Entry entry = page.deed_of(record).entry;
    return entry.term == 0 ? std::string() : command_text(entry.command);
}

// Several answers may arrive at one moment. That a leader could not commit after the first is no longer true then.
bool is_overtaken(const sim::History& history, const sim::Record& record) {
    if (!record.is(raft::NodeEventKind::KeepsUncommitted)) return false;
    return std::ranges::any_of(history.events(record.at, record.at), [&](const sim::RecordedEvent& event) {
        const sim::Record& other = event.record;
        return other.is(raft::NodeEventKind::Commits) && other.node == record.node && other.last >= record.last;
    });
}

// True for what must be seen although the same node does something more important at that moment.
bool has_own_line(const sim::Page& page, const sim::Record& record) {
    using raft::NodeEventKind;
    if (record.is(NodeEventKind::AppendsRequest)) return page.deed_of(record).entry.command.op == raft::Op::Members;
    return record.is(NodeEventKind::BacksUp) || record.is(NodeEventKind::LeadsOn) ||
           record.is(NodeEventKind::InstallsSnapshot) ||
           (record.is(NodeEventKind::StepsDown) && record.rule == raft::Rule::StepDownWhenRemoved);
}

// That a leader forgets a change of members is no event of its own.
std::optional<Sentence> forgotten_change(const sim::Highlights& highlights, sim::Time at, const render::Words& words) {
    const std::size_t after = highlights.first_after(at);
    if (after == 0) return std::nullopt;
    const sim::Highlight& last = highlights.all()[after - 1];
    if (last.at != at || last.forgets_change == raft::kNobody) return std::nullopt;
    return Sentence{.at = at,
                    .number = last.number,
                    .tone = sim::Tone::Trouble,
                    .title = words.fill("event.forgets_change", {{"node", node_name(last.forgets_change, words)}}),
                    .detail = {},
                    .citation = {}};
}

} // namespace

MomentText text_of_moment(const sim::History& history, sim::Time at, bool minor_ones, const render::Words& words) {
    const int nodes = history.newest_world().node_count();
    std::vector<Sentence> all;
    std::vector<bool> says_most;
    std::map<raft::NodeId, MostImportant> by_node;
    std::vector<TakenInput> inputs;
    MomentText text;
    int most = 0;
    for (const auto& [page, record] : history.events(at, at)) {
        const bool listed = minor_ones || !is_minor(page, record);
        if (record.kind == sim::Record::Kind::Taken) {
            inputs.push_back({.input = page.input_of(record),
                              .groups = page.groups_of(record),
                              .told = sentence_of(page, record, nodes, words),
                              .listed = listed,
                              .same_action = record.is(sim::Record::kSameAction)});
            continue;
        }
        if (!listed || is_overtaken(history, record)) continue;
        const int weight = weight_of(page, record);
        if (weight > most) text.op = op_of(page, record);
        most = std::max(most, weight);
        const std::size_t place = all.size();
        all.push_back(sentence_of(page, record, nodes, words));
        says_most.push_back(record.node >= raft::kMaxNodes || has_own_line(page, record));
        if (record.node >= raft::kMaxNodes) continue;
        MostImportant& important = by_node[record.node];
        if (weight >= important.weight) important = {place, weight};
    }
    for (const auto& [node, important] : by_node)
        says_most[important.index] = true;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (says_most[i]) {
            text.said.push_back(std::move(all[i]));
        } else if (std::ranges::count(text.also, all[i].title) == 0) {
            text.also.push_back(std::move(all[i].title));
        }
    }
    for (Sentence& act : sentences_of_user_actions(inputs, nodes, words)) {
        text.has_input = true;
        const auto place = std::ranges::upper_bound(text.said, act.number, {}, &Sentence::number);
        text.said.insert(place, std::move(act));
    }
    if (auto forgotten = forgotten_change(history.highlights(), at, words)) text.said.push_back(std::move(*forgotten));
    return text;
}

} // namespace app
