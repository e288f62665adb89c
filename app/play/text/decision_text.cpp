#include "app/play/text/decision_text.h"

#include <algorithm>

#include "app/play/text/event_text.h"

namespace app {
namespace {

// Returns the clause after "although": why the rule forbids what the node did.
std::string objection_text(const raft::Judgement& judgement, int nodes, const render::Catalog& catalog) {
    if (judgement.rule != raft::Rule::CommitOnlyCurrentTerm)
        return ignored_judgement_text(judgement, judgement.counted, nodes, catalog);
    // The rule's usual text begins with the number of copies, but here only the entry's old term is the problem.
    return catalog.fill("story.old_entry",
                        {{"index", std::to_string(*value_of(judgement, raft::Fact::EntryIndex))},
                         {"entry_term", std::to_string(*value_of(judgement, raft::Fact::EntryTerm))}});
}

} // namespace

bool contradicts_judgement(const history::Decision& decision) {
    using enum raft::NodeEventKind;
    const raft::NodeEventKind kind = decision.event.kind;
    if (decision.broken_rule != decision.judgement.rule) return false;
    // The judgement of these events does not describe what is wrong with them.
    if (kind == ErasesVote || kind == AnswersRead || kind == AdoptsTerm) return false;
    if (kind == CountsVote && decision.judgement.rule == raft::Rule::LeadWithMajority)
        return false; // it has not won yet
    // These events contradict their judgement even if its condition held.
    if (kind == RefusesVote || kind == MatchAdvances) return true;
    return !decision.judgement.held;
}

std::string decision_sentence(std::string_view what, const history::Decision& decision,
                              const history::RecordedEvent& event, int nodes, const render::Catalog& catalog) {
    const raft::Judgement& judgement = decision.judgement;
    if (contradicts_judgement(decision))
        return catalog.fill("story.although", {{"what", what}, {"why", objection_text(judgement, nodes, catalog)}});
    if (decision.broken_rule) return catalog.fill("story.sentence", {{"what", what}});

    std::string why;
    if (judgement.rule == decision.event.reason.rule) {
        // The event's own text also knows what is not in a judgement, such as why a voter refused.
        why = sentence_of(event.page, event.record, nodes, catalog).detail;
    } else {
        why = reason_text(decision, judgement.counted, nodes, catalog);
    }
    return catalog.fill(why.empty() ? "story.sentence" : "story.because", {{"what", what}, {"why", why}});
}

std::string decision_rule(const history::Decision& decision, const render::Catalog& catalog) {
    if (const auto mistake = decision.event.mistakes.first()) {
        return catalog.fill("break.title_of_mistake", {{"name", mistake_name(*mistake, catalog)}}) + " · " +
               citation_of(decision, catalog);
    }
    const raft::Rule rule = decision.broken_rule.value_or(decision.rule());
    std::string citation = citation_of(decision, catalog);
    const bool is_box_of_figure_2 = raft::info(rule).box <= raft::Box::AppendEntries;
    if (is_box_of_figure_2) citation = catalog.fill("story.in_figure_2", {{"citation", citation}});
    return catalog.fill(decision.broken_rule ? "story.broken_rule" : "story.rule",
                        {{"name", catalog.get(rule_key(rule))}, {"citation", citation}});
}

bool is_surprising_vote(const history::History& history, const history::RecordedEvent& vote) {
    if (!vote.record.is(raft::NodeEventKind::GrantsVote) || vote.page.node_event_of(vote.record).repeated) return false;
    const raft::Judgement compared = vote.page.node_event_of(vote.record).reason;
    const auto fact = [&](raft::Fact name) { return value_of(compared, name).value_or(0); };
    const auto commits_beyond_candidates_log = [&](const history::RecordedEvent& event) {
        return event.record.is(raft::NodeEventKind::Commits) &&
               event.page.node_event_of(event.record).index > fact(raft::Fact::CandidateIndex);
    };
    const bool voter_has_entries = fact(raft::Fact::LastIndex) > 0;
    if (voter_has_entries && fact(raft::Fact::CandidateTerm) != fact(raft::Fact::LastTerm)) return true;
    return std::ranges::any_of(history.events(0, vote.record.at), commits_beyond_candidates_log);
}

} // namespace app
