#include "app/play/panel_data/why_data.h"

#include <algorithm>
#include <span>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/panel_data/timeline_card_data.h"
#include "app/play/text/event_list_text.h"
#include "app/play/text/event_text.h"
#include "app/play/text/flaw_text.h"
#include "app/play/text/target_facts.h"
#include "raft/sim/capabilities.h"
#include "raft/why/answers/idle_input.h"
#include "raft/why/answers/present_reasons.h"
#include "raft/why/causes/miscounts.h"

namespace app {
namespace {

// The approximate number of what-if events simulated per frame.
constexpr std::uint64_t kWhyEventsPerFrame = 20'000;

// An answer is found by simulating ahead. Until the full answer is ready, and during playback, a quick one is shown
// that simulates only this many events.
constexpr std::uint64_t kQuickAnswerEvents = 5'000;
// The quick answer copies the world, so it is omitted while more messages than this are in flight, as just after a long
// pause.
constexpr std::size_t kQuickAnswerMessages = 20'000;

// While time runs, causes are followed back only this far, so that no frame takes long.
constexpr sim::Time kCauseHorizon = 2 * sim::kSecond;

// Effects are listed if they occur within this time.
constexpr sim::Time kEffectHorizon = sim::kSecond;
constexpr std::size_t kMaxEffects = 8;

// Returns the user's latest input, or the latest one that affected `node` if it is given.
std::optional<Sentence> newest_input(const history::History& history, sim::Time now, std::optional<raft::NodeId> node,
                                     const render::Catalog& catalog) {
    const auto& marks = history.outline().marks();
    auto mark = std::ranges::upper_bound(marks, now, {}, &history::Mark::at);
    while (mark != marks.begin()) {
        --mark;
        if (mark->kind != history::Mark::Kind::ByUser || (node && mark->node != *node)) continue;
        const auto [page, record] = history.event(mark->number);
        return sentence_of(page, record, history.newest_world().node_count(), catalog);
    }
    return std::nullopt;
}

// Returns the latest event that has a row in the event list, preferring the latest one at `node` if it is given. Among
// simultaneous events, returns the last. Heartbeat rounds are skipped.
std::optional<Sentence> newest_listed(const history::History& history, const EventListData& list,
                                      std::optional<raft::NodeId> node, const render::Catalog& catalog) {
    const std::span<const ListedEvent> past = std::span(list.rows).first(list.past_count);
    std::optional<Sentence> newest;
    for (auto row = past.rbegin(); row != past.rend(); ++row) {
        if (row->is_heartbeats || row->sentences.empty()) continue;
        // A row may group several moments; only the last of them is explained.
        const bool is_group = row->step_count > 0 || row->steps_are_entries;
        const std::vector<Sentence> sentences =
            is_group ? text_of_moment(history, row->at, /*include_minor=*/false, catalog).sentences : row->sentences;
        if (sentences.empty()) continue;
        if (!newest) newest = sentences.back();
        if (!node) return newest;
        const auto at_node = std::find_if(sentences.rbegin(), sentences.rend(),
                                          [&](const Sentence& sentence) { return sentence.node == *node; });
        if (at_node != sentences.rend()) return *at_node;
    }
    return newest;
}

// Returns the latest event. A user input counts even if its result is too minor for the event list, such as a manually
// delivered heartbeat.
std::optional<Sentence> newest_event(const Session& session, const EventListData& list,
                                     std::optional<raft::NodeId> node, const render::Catalog& catalog) {
    const std::optional<Sentence> listed = newest_listed(session.past().history(), list, node, catalog);
    const std::optional<Sentence> input = newest_input(session.past().history(), session.now(), node, catalog);
    const bool is_input_newer = input && (!listed || listed->at < input->at);
    return is_input_newer ? input : listed;
}

// Returns the sentence that the event list has for an event, which may describe a whole group of inputs. An event that
// is not listed gets a sentence of its own.
Sentence sentence_in_moment(const history::History& history, std::uint64_t number, const render::Catalog& catalog) {
    const auto [page, record] = history.event(number);
    const MomentText moment = text_of_moment(history, record.at, /*include_minor=*/false, catalog);
    const auto listed = std::ranges::find(moment.sentences, number, &Sentence::number);
    if (listed != moment.sentences.end()) return *listed;
    return sentence_of(page, record, history.newest_world().node_count(), catalog);
}

// Adds the flaws that have led to the event, unless its sentence names them already.
void add_earlier_flaws(Sentence& sentence, const history::History& history, const render::Catalog& catalog) {
    const history::RecordedEvent event = history.event(sentence.number);
    const why::Miscount earlier = why::miscount_of(history, event);
    if (earlier.ignored_rules.empty()) return;
    const raft::NodeEvent own = event.page.node_event_of(event.record);
    sentence.detail +=
        flaws_text(earlier.disabled_rules.without(own.disabled), earlier.mistakes.without(own.mistakes), catalog);
    if (sentence.mistake || earlier.mistakes.empty()) return;
    sentence.mistake = earlier.mistakes.first();
    sentence.citation = citation_of(*sentence.mistake, catalog);
}

ExplainedEvent explain_event(const Session& session, const Sentence& sentence, const render::Catalog& catalog) {
    const history::Run& run = session.past().run;
    const why::EventAt event{{session.past().end.branch, sentence.at}, sentence.number};
    const sim::Time earliest = session.playing() ? event.position.at - kCauseHorizon : 0;
    ExplainedEvent explained{.sentence = sentence};
    add_earlier_flaws(explained.sentence, session.past().history(), catalog);
    if (const auto mistake = explained.sentence.mistake) {
        explained.rule = catalog.fill("practice.code_does", {{"does", card_of(*mistake, catalog).does}});
    } else if (sentence.rule) {
        explained.rule =
            catalog.fill("why.rule", {{"rule", catalog.get(rule_key(*sentence.rule, run.config().options))}});
    }
    CausePath path;
    explained.causes =
        cause_sentences(run, event, earliest, catalog,
                        [&](const history::RecordedEvent& cause, std::uint64_t effect) { path.add(cause, effect); });
    explained.path = std::move(path.points);
    if (session.playing()) return explained;
    // Finding the change replays the whole moment, which takes too long after a long pause.
    const bool can_replay = session.past().history().events(sentence.at, sentence.at).size() <= why::kMaxSearchedEvents;
    if (const auto change = can_replay ? why::change_by(run, event) : std::nullopt)
        explained.changes = node_change_lines(*change, catalog);
    remove_unknown(session.world(), sentence.node, sentence.at, explained.changes);
    sim::Time known = std::min(session.past().history().known_until(), event.position.at + kEffectHorizon);
    if (const std::uint64_t limit = event.number + why::kMaxSearchedEvents;
        limit <= session.past().history().event_count())
        known = std::clamp(session.past().history().event(limit).record.at - 1, sentence.at, known);
    explained.effects = effect_sentences(session.past().history(), event, known, kMaxEffects, catalog);
    return explained;
}

// Returns the newest input if it had no effect and is not older than the newest event.
std::optional<ExplainedEvent> explain_idle_input(const Session& session, const std::optional<Sentence>& newest,
                                                 std::optional<raft::NodeId> node, const render::Catalog& catalog) {
    const sim::InputSequence inputs = session.past().inputs().until(session.now());
    if (inputs.empty() || (newest && newest->at > inputs.back().at)) return std::nullopt;
    const auto idle = why::newest_input_if_idle(session.past().run, session.past().end);
    if (!idle || (node && idle->node != *node)) return std::nullopt;
    return ExplainedEvent{.sentence = {.at = idle->input.at,
                                       .title = input_text(idle->input.input, session.world().node_count(), catalog),
                                       .detail = idle_input_text(*idle, catalog)}};
}

// While time runs, an answer stays until the next event. This removes what may become false before then: durations that
// count from now, and the branch in which a timer fires now.
void remove_momentary(std::vector<why::Statement>& statements) {
    using enum why::Statement::Kind;
    statements.erase(std::ranges::find(statements, IfTimerFired, &why::Statement::kind), statements.end());
    std::erase_if(statements, [](const why::Statement& statement) {
        return statement.kind == NotReached || statement.kind == NothingSent;
    });
}

AnswerText answer_of(const Session& session, const why::Claim& claim, const std::optional<why::Answer>& full_answer,
                     const render::Catalog& catalog) {
    const sim::World& world = session.world();
    if (why::is_true(claim, world)) return true_claim_text(claim, world, catalog);
    const sim::InputSequence inputs = session.past().inputs();
    const bool is_slow =
        world.network.in_flight_count() > kQuickAnswerMessages && sim::Capabilities(world).can_simulate();
    if (!full_answer && is_slow) return {.title = question_text(claim, world, catalog)};
    why::Answer answer =
        full_answer ? *full_answer : why::answer_to(session.past().run, session.past().end, claim, kQuickAnswerEvents);
    if (session.playing()) remove_momentary(answer.statements);
    const auto present = why::present_reasons(session.past().run, session.past().end, world, claim, answer);
    const sim::Time end = answer.reached.value_or(world.now + why::kTrialDuration);
    const bool omits_inputs = inputs.count_until(end) > inputs.count_until(world.now);
    return answer_text(claim, present, answer, world, omits_inputs, catalog);
}

std::optional<Sentence> cached_newest_event(WhyCache& cache, const Session& session, const EventListData& list,
                                            const ViewState& view_state, std::string_view language,
                                            const render::Catalog& catalog) {
    const auto node = view_state.selected_node();
    NewestEventKey key{.inputs_identity = session.past().identity(),
                       .world = version_of(session.world()),
                       .listed_rows = list.past_count,
                       .minor_events = view_state.minor_events,
                       .playing = session.playing(),
                       .node = node,
                       .explained_event = view_state.explained_event,
                       .language = std::string(language)};
    return cache.newest_event.get(std::move(key), [&] {
        return view_state.explained_event != 0
                   ? sentence_in_moment(session.past().history(), view_state.explained_event, catalog)
                   : newest_event(session, list, node, catalog);
    });
}

// Returns nullopt if no trials can run: while time runs, and in an imported trace, which cannot be simulated further.
std::optional<WhatIfTrials::Question> trial_question_of(const Session& session, const why::Claim& claim,
                                                        std::string_view language) {
    if (session.playing() || session.step() != nullptr || !sim::Capabilities(session.world()).can_simulate())
        return std::nullopt;
    return WhatIfTrials::Question{.inputs_identity = session.past().identity(),
                                  .now = session.now(),
                                  .version = session.version(),
                                  .claim = claim,
                                  .language = std::string(language)};
}

} // namespace

const WhyData& why_data(WhyCache& cache, const Session& session, const EventListData& list, const ViewState& view_state,
                        std::string_view language, const render::Catalog& catalog, std::uint64_t captioned_event) {
    const sim::World& world = session.world();
    const bool has_question = view_state.question && why::is_applicable(*view_state.question, world);
    std::optional<Sentence> sentence;
    if (!has_question && captioned_event != 0 && !view_state.selected_node() && view_state.explained_event == 0) {
        const auto [page, record] = session.past().history().event(captioned_event);
        sentence = sentence_of(page, record, world.node_count(), catalog);
        if (history::is_wrong_answer(record, session.past().history().operations())) mark_as_wrong(*sentence, catalog);
    } else if (!has_question) {
        sentence = cached_newest_event(cache, session, list, view_state, language, catalog);
    }

    std::optional<WhatIfTrials::Question> trial_question;
    if (has_question) trial_question = trial_question_of(session, *view_state.question, language);
    cache.trials.set_question(session, std::move(trial_question));
    cache.trials.advance(session, catalog);
    const sim::InputSequence inputs = session.past().inputs();
    WhyKey key{.inputs_identity = session.past().identity(),
               .now = session.playing() ? std::nullopt : std::optional(session.now()),
               .world = has_question ? version_of(world) : WorldVersion{},
               .event = sentence ? sentence->number : 0,
               .version = session.version(),
               .selected = view_state.selected,
               .question = view_state.question,
               .has_full_answer = cache.trials.answer().has_value(),
               .inputs = inputs.count_until(session.now()),
               .language = std::string(language)};
    if (sentence && !session.playing())
        key.effects_end = session.past().history().first_event_at(sentence->at + kEffectHorizon);
    // The time changes in every frame of a step, but the explanation of an event does not depend on it.
    WhyKey event_key = key;
    if (sentence && event_key.now) event_key.now = sentence->at;
    return cache.data.get(std::move(key), [&] {
        WhyData result;
        if (has_question) {
            result.answer = answer_of(session, *view_state.question, cache.trials.answer(), catalog);
        } else {
            if (view_state.explained_event == 0)
                result.event = explain_idle_input(session, sentence, view_state.selected_node(), catalog);
            if (!result.event && sentence) {
                result.event =
                    cache.explained_event.get(event_key, [&] { return explain_event(session, *sentence, catalog); });
            }
        }
        for (const why::Claim& claim : why::false_claims(view_state.selected, world)) {
            if (claim != view_state.question)
                result.suggestions.push_back({claim, question_text(claim, world, catalog)});
        }
        return result;
    });
}

const std::vector<ReasonText>& missing_votes(WhyCache& cache, const Session& session, raft::NodeId candidate,
                                             std::string_view language, const render::Catalog& catalog) {
    MissingVotesKey key{session.past().identity(), version_of(session.world()), session.version(), candidate,
                        std::string(language)};
    return cache.missing_votes.get(std::move(key), [&] {
        return reason_texts(why::missing_votes(session.past().run, session.past().end, candidate), session.world(),
                            catalog);
    });
}

void WhatIfTrials::set_question(const Session& session, std::optional<Question> question) {
    if (question == question_) return;
    question_ = std::move(question);
    inquiry_.reset();
    answer_.reset();
    what_if_.reset();
    results_.clear();
    frames_until_start_.reset();
    if (question_ && !why::is_true(question_->claim, session.world()))
        frames_until_start_ = sim::has_burst(session.world()) ? 1 : 0;
}

void WhatIfTrials::advance(const Session& session, const render::Catalog& catalog) {
    // A world with a burst of messages is slow to copy, so each stage that does so gets a frame of its own.
    const bool has_burst = sim::has_burst(session.world());
    if (frames_until_start_) {
        if ((*frames_until_start_)-- > 0) return;
        frames_until_start_.reset();
        inquiry_.emplace(session.past().run, session.past().end, question_->claim);
        if (has_burst) return;
    }
    if (inquiry_) {
        answer_ = inquiry_->advance(session.past().run, kWhyEventsPerFrame);
        if (!answer_) return;
        inquiry_.reset();
        what_if_.emplace(session.past().run, session.past().end, question_->claim, *answer_);
        if (has_burst) return;
    }
    if (!what_if_) return;
    const bool is_finished = what_if_->advance(session.past().run, kWhyEventsPerFrame);
    if (!is_finished) return;
    const sim::InputSequence inputs = session.past().inputs();
    for (const why::Finding& finding : what_if_->findings())
        results_.push_back({finding, finding_text(finding, question_->claim, inputs, session.world(), catalog)});
    what_if_.reset();
}

} // namespace app
