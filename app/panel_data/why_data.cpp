#include "app/panel_data/why_data.h"

#include <algorithm>
#include <span>
#include <utility>

#include "app/panel_data/cause_path.h"
#include "app/text/cause_text.h"
#include "app/text/moment_text.h"
#include "app/text/node_change_text.h"
#include "raft/why/miscounts.h"

namespace app {
namespace {

// A future in which it is so only this much sooner is no remedy.
constexpr sim::Time kNoSooner = 50 * sim::kMillisecond;

// One frame plays about so many events of other futures.
constexpr std::uint64_t kEventsAtOnce = 20'000;

// While time runs, causes are followed back only this far, so that no frame takes long.
constexpr sim::Time kCausesWithin = 2 * sim::kSecond;

// Effects are told if they come this soon.
constexpr sim::Time kEffectsWithin = sim::kSecond;
constexpr std::size_t kMostEffects = 8;

// The last act of the user; where a node is selected, the last one that happened to it.
std::optional<Sentence> newest_act(const sim::History& history, sim::Time now, std::optional<raft::NodeId> node,
                                   const render::Words& words) {
    const auto& marks = history.outline().marks();
    auto mark = std::ranges::upper_bound(marks, now, {}, &sim::Mark::at);
    while (mark != marks.begin()) {
        --mark;
        if (mark->kind != sim::Mark::Kind::ByUser || (node && mark->node != *node)) continue;
        const auto [page, record] = history.event(mark->number);
        return sentence_of(page, record, history.newest_world().node_count(), words);
    }
    return std::nullopt;
}

// The last event that has a row in the event list; where a node is selected, the last one that happened to it. Of
// several events of one moment, that is the last one too. Rounds of heartbeats are no story.
std::optional<Sentence> newest_listed(const sim::History& history, const EventListData& list,
                                      std::optional<raft::NodeId> node, const render::Words& words) {
    const std::span<const ListedEvent> past = std::span(list.rows).first(list.past);
    std::optional<Sentence> newest;
    for (auto row = past.rbegin(); row != past.rend(); ++row) {
        if (row->rounds || row->said.empty()) continue;
        // A row may put several moments together; what led to the last of them can be told.
        const bool several = row->steps > 0 || row->of_entries;
        const std::vector<Sentence> said = several ? text_of_moment(history, row->at, false, words).said : row->said;
        if (said.empty()) continue;
        if (!newest) newest = said.back();
        if (!node) return newest;
        const auto own =
            std::find_if(said.rbegin(), said.rend(), [&](const Sentence& one) { return one.node == *node; });
        if (own != said.rend()) return *own;
    }
    return newest;
}

// What happened last. An act of the user counts even if what came of it is too small for the event list, such as a
// heartbeat that was delivered by hand.
std::optional<Sentence> newest_event(const Session& session, const EventListData& list,
                                     std::optional<raft::NodeId> node, const render::Words& words) {
    const std::optional<Sentence> listed = newest_listed(session.history(), list, node, words);
    const std::optional<Sentence> act = newest_act(session.history(), session.now(), node, words);
    return act && (!listed || listed->at < act->at) ? act : listed;
}

ExplainedEvent tell_event(const Session& session, const Sentence& said, const render::Words& words) {
    const sim::Run& run = session.run();
    const why::EventAt event{{session.place().branch, said.at}, said.number};
    const sim::Time earliest = session.playing() ? event.place.at - kCausesWithin : 0;
    ExplainedEvent told{.said = said};
    if (said.rule)
        told.rule = words.fill("why.rule", {{"rule", words.get(rule_key(*said.rule, run.config().options))}});
    const raft::RuleSet against = why::rules_against_count(session.history(), session.history().event(said.number));
    told.said.detail += ignored_text(against, words);
    CausePath path;
    told.causes =
        causes_in_words(run, event, earliest, words,
                        [&](const sim::RecordedEvent& cause, std::uint64_t led_to) { path.take(cause, led_to); });
    told.path = std::move(path.points);
    if (session.playing()) return told;
    if (const auto change = why::change_by(run, event)) told.changes = node_change_lines(*change, words);
    remove_unknown(session.world(), said.node, said.at, told.changes);
    const sim::Time known = std::min(session.history().known_until(), event.place.at + kEffectsWithin);
    told.effects = effects_in_words(session.history(), event, known, kMostEffects, words);
    return told;
}

} // namespace

const WhyData& why_data(WhyCache& cache, const Session& session, const EventListData& list, const ViewState& view_state,
                        std::string_view language, const render::Words& words) {
    const sim::World& world = session.world();
    const bool asked = view_state.asked && why::makes_sense(*view_state.asked, world);
    const std::optional<Sentence> said =
        asked ? std::nullopt : newest_event(session, list, view_state.selected_node(), words);
    // What another program told cannot be played on.
    std::optional<FutureTrials::Question> tried;
    if (asked && !session.playing() && !world.config.told) {
        tried = {session.identity(), session.now(), session.version(), *view_state.asked, std::string(language)};
    }
    cache.trials.ask(session, std::move(tried));
    cache.trials.play_on(session, words);
    WhyQuestion question{.line = session.identity(),
                         .now = asked || !session.playing() ? std::optional(session.now()) : std::nullopt,
                         .event = said ? said->number : 0,
                         .version = session.version(),
                         .selected = view_state.selected,
                         .asked = view_state.asked,
                         .outlook = cache.trials.outlook().has_value(),
                         .language = std::string(language)};
    if (said && !session.playing()) question.known = session.history().first_event_at(said->at + kEffectsWithin);
    return cache.data.get(std::move(question), [&] {
        WhyData told;
        if (asked) {
            const why::Claim& claim = *view_state.asked;
            const bool now = session.playing() && !why::is_true(claim, world); // no future is tried meanwhile
            told.answer = answer_to(
                claim, world,
                now ? why::outlook_of(session.run(), session.place(), claim, kEventsAtOnce) : cache.trials.outlook(),
                words);
        }
        if (said) told.event = tell_event(session, *said, words);
        for (const why::Claim& claim : why::false_claims(view_state.selected, world)) {
            if (claim != view_state.asked) told.open.push_back({claim, question_text(claim, world, words)});
        }
        return told;
    });
}

void FutureTrials::ask(const Session& session, std::optional<Question> question) {
    if (question == question_) return;
    question_ = std::move(question);
    what_if_.reset();
    outlook_.reset();
    tried_.clear();
    looked_at_ = 0;
    const bool open = question_ && !why::is_true(question_->claim, session.world());
    if (open) what_if_.emplace(session.run(), session.place(), question_->claim);
}

void FutureTrials::play_on(const Session& session, const render::Words& words) {
    if (!what_if_) return;
    const bool all = what_if_->look(session.run(), kEventsAtOnce);
    outlook_ = what_if_->outlook();
    const sim::Line line = session.run().line(session.place().branch);
    const auto found = what_if_->found();
    for (; looked_at_ < found.size(); ++looked_at_) {
        const why::Finding& finding = found[looked_at_];
        // An act that was not to blame is not told, and to lead an old term is no cure.
        if (finding.kind == why::Finding::Kind::Without && !finding.reached) continue;
        if (finding.kind != why::Finding::Kind::ByItself && finding.over) continue;
        // Nor is one without which it comes as soon.
        const auto& by_itself = found.front().reached;
        const bool as_soon =
            looked_at_ > 0 && by_itself && finding.reached && *by_itself <= *finding.reached + kNoSooner;
        if (as_soon) continue;
        const int nodes = session.world().node_count();
        tried_.push_back({finding, finding_text(finding, question_->claim, line, nodes, words)});
    }
    if (all) what_if_.reset();
}

} // namespace app
