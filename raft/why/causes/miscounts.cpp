#include "raft/why/causes/miscounts.h"

namespace why::inline abi {
namespace {

using history::Record;

// Goes back through the events of the same node until one satisfies `begins`, and collects the flaws of those that
// satisfy `contributes`.
Miscount flaws_before(const history::History& history, const history::RecordedEvent& event, auto begins,
                      auto contributes) {
    Miscount miscount;
    const history::EventRange earlier(history, 1, event.number());
    for (auto next = earlier.end(); next != earlier.begin();) {
        const auto [page, record] = *--next;
        if (record.node != event.record.node) continue;
        if (begins(record)) break;
        if (!contributes(record) || !record.is(Record::kIgnored)) continue;
        const raft::NodeEvent flawed = page.node_event_of(record);
        miscount.ignored_rules.insert_all(flawed.ignored);
        miscount.disabled_rules.insert_all(flawed.disabled);
        miscount.mistakes.insert_all(flawed.mistakes);
    }
    return miscount;
}

} // namespace

Miscount miscount_of(const history::History& history, const history::RecordedEvent& event) {
    using enum raft::NodeEventKind;
    if (history.newest_world().config.options.is_correct_raft()) return {};
    const Record& result = event.record;
    const auto is = [](raft::NodeEventKind kind) { return [kind](const Record& record) { return record.is(kind); }; };
    if (result.is(BecomesLeader)) return flaws_before(history, event, is(StartsElection), is(CountsVote));
    if (result.is(Commits)) {
        return flaws_before(history, event, is(BecomesLeader), [&](const Record& record) {
            return record.is(MatchAdvances) && record.last >= result.last;
        });
    }
    if (result.is(GrantsVote)) return flaws_before(history, event, is(AdoptsTerm), is(ErasesVote));
    if (!result.is(RefusesVote) || result.rule != raft::Rule::VoteOncePerTerm) return {};
    const auto casts_vote = [](const Record& record) { return record.is(StartsElection) || record.is(GrantsVote); };
    return flaws_before(history, event, casts_vote, is(AdoptsTerm));
}

} // namespace why::inline abi
