#include "raft/why/causes/miscounts.h"

#include "raft/why/causes/past.h"

namespace why {

using history::Record;
using raft::NodeEventKind;

raft::RuleSet rules_against_count(const history::History& history, const history::RecordedEvent& event) {
    const Record& made = event.record;
    const bool elected = made.is(NodeEventKind::BecomesLeader);
    raft::RuleSet rules;
    if (history.newest_world().config.options.disabled_rules.empty()) return rules;
    if (!elected && !made.is(NodeEventKind::Commits)) return rules;
    const NodeEventKind counts = elected ? NodeEventKind::CountsVote : NodeEventKind::MatchAdvances;
    const NodeEventKind begins = elected ? NodeEventKind::StartsElection : NodeEventKind::BecomesLeader;
    Past(history, made.at, 0).scan_backward(event.number(), [&](const history::RecordedEvent& before) {
        const Record& one = before.record;
        if (one.node != made.node) return false;
        const bool counted = one.is(counts) && one.is(Record::kIgnored) && (elected || one.last >= made.last);
        if (counted) rules.insert_all(before.page.node_event_of(one).ignored);
        return one.is(begins);
    });
    return rules;
}

} // namespace why
