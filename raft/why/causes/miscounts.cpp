#include "raft/why/causes/miscounts.h"

namespace why {
RAFTARIUM_ABI_BEGIN

Miscount miscount_of(const history::History& history, const history::RecordedEvent& event) {
    using enum raft::NodeEventKind;
    const history::Record& result = event.record;
    const bool elected = result.is(BecomesLeader);
    Miscount miscount;
    if (history.newest_world().config.options.is_correct_raft() || (!elected && !result.is(Commits))) return miscount;
    const history::EventRange earlier(history, 1, event.number());
    for (auto next = earlier.end(); next != earlier.begin();) {
        const auto [page, record] = *--next;
        if (record.node != result.node) continue;
        if (record.is(elected ? StartsElection : BecomesLeader)) break;
        const bool counted = elected ? record.is(CountsVote) : record.is(MatchAdvances) && record.last >= result.last;
        if (!counted || !record.is(history::Record::kIgnored)) continue;
        const raft::NodeEvent count = page.node_event_of(record);
        miscount.disabled_rules.insert_all(count.disabled);
        miscount.mistakes.insert_all(count.mistakes);
    }
    const raft::NodeEvent own = event.page.node_event_of(result);
    return {miscount.disabled_rules.without(own.disabled), miscount.mistakes.without(own.mistakes)};
}

RAFTARIUM_ABI_END
} // namespace why
