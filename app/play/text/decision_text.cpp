#include "app/play/text/decision_text.h"

#include <algorithm>

#include "app/play/text/event_text.h"

namespace app {
namespace {

std::string objection_text(const raft::Judgement& judgement, int nodes, const render::Catalog& catalog) {
    if (judgement.rule != raft::Rule::CommitOnlyCurrentTerm)
        return ignored_judgement_text(judgement, judgement.counted, nodes, catalog);
    // The usual text begins with the number of copies, which is no objection.
    return catalog.fill("story.old_entry",
                        {{"index", std::to_string(*value_of(judgement, raft::Fact::EntryIndex))},
                         {"entry_term", std::to_string(*value_of(judgement, raft::Fact::EntryTerm))}});
}

} // namespace

bool contradicts_judgement(const history::Decision& decision) {
    using enum raft::NodeEventKind;
    const raft::NodeEventKind kind = decision.event.kind;
    if (decision.broken_rule != decision.judgement.rule || kind == ErasesVote || kind == AnswersRead ||
        kind == AdoptsTerm)
        return false;
    if (kind == CountsVote && decision.judgement.rule == raft::Rule::LeadWithMajority)
        return false; // it has not won yet
    return !decision.judgement.held || kind == RefusesVote || kind == MatchAdvances;
}

std::string decision_sentence(std::string_view what, const history::Decision& decision,
                              const history::RecordedEvent& event, int nodes, const render::Catalog& catalog) {
    const raft::Judgement& judgement = decision.judgement;
    if (contradicts_judgement(decision))
        return catalog.fill("story.although", {{"what", what}, {"why", objection_text(judgement, nodes, catalog)}});
    // The event's own text also knows what is not in a judgement, such as why a voter refused.
    const std::string why = decision.broken_rule ? ""
                            : judgement.rule == decision.event.reason.rule
                                ? sentence_of(event.page, event.record, nodes, catalog).detail
                                : reason_text(decision, judgement.counted, nodes, catalog);
    return catalog.fill(why.empty() ? "story.sentence" : "story.because", {{"what", what}, {"why", why}});
}

std::string decision_rule(const history::Decision& decision, const render::Catalog& catalog) {
    if (const auto mistake = decision.event.mistakes.first()) {
        return catalog.fill("break.title_of_mistake", {{"name", mistake_name(*mistake, catalog)}}) + " · " +
               citation_of(decision, catalog);
    }
    const raft::Rule rule = decision.broken_rule.value_or(decision.rule());
    std::string citation = citation_of(decision, catalog);
    if (raft::info(rule).box <= raft::Box::AppendEntries)
        citation = catalog.fill("story.in_figure_2", {{"citation", citation}});
    return catalog.fill(decision.broken_rule ? "story.broken_rule" : "story.rule",
                        {{"name", catalog.get(rule_key(rule))}, {"citation", citation}});
}

bool is_surprising_vote(const history::History& history, const history::RecordedEvent& vote) {
    if (!vote.record.is(raft::NodeEventKind::GrantsVote) || vote.page.node_event_of(vote.record).repeated) return false;
    const raft::Judgement compared = vote.page.node_event_of(vote.record).reason;
    const auto fact = [&](raft::Fact name) { return value_of(compared, name).value_or(0); };
    const auto commits_more = [&](const history::RecordedEvent& event) {
        return event.record.is(raft::NodeEventKind::Commits) &&
               event.page.node_event_of(event.record).index > fact(raft::Fact::CandidateIndex);
    };
    return (fact(raft::Fact::LastIndex) > 0 && fact(raft::Fact::CandidateTerm) != fact(raft::Fact::LastTerm)) ||
           std::ranges::any_of(history.events(0, vote.record.at), commits_more);
}

} // namespace app
