// The data for the Why tab: how the current state came about, or why something is not the case.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/play/panel_data/event_list_data.h"
#include "app/play/panel_data/world_version.h"
#include "app/play/session/session.h"
#include "app/play/session/view_state.h"
#include "app/play/text/event_text.h"
#include "app/play/text/target_facts.h"
#include "app/play/text/why_not_text.h"
#include "raft/why/what_if/what_if.h"
#include "render/timeline/highlights.h"

namespace app {

// An event with its causes and effects.
struct ExplainedEvent {
    Sentence sentence;
    std::string rule;              // "Rule: …"; empty if no rule decided
    std::vector<FactLine> changes; // of the node
    std::vector<Sentence> causes;  // the newest first
    std::vector<Sentence> effects;
    std::vector<render::CausePoint> path; // on the timeline, the newest first
};

struct SuggestedQuestion {
    why::Claim claim;
    std::string text;
};

struct TrialResult {
    why::Finding finding;
    std::string text;
};

struct WhyData {
    // The answer to the user's question; nullopt if there is no question or it makes no sense at this time.
    std::optional<AnswerText> answer;
    // Otherwise, the explanation of the latest event.
    std::optional<ExplainedEvent> event;
    // Further questions about the selection or the cluster.
    std::vector<SuggestedQuestion> suggestions;
};

// Plays the run on to answer a question, and then simulates what-if branches to find out which make the claim true.
class WhatIfTrials {
  public:
    // Everything that the trials depend on.
    struct Question {
        history::Identity inputs_identity;
        sim::Time now = 0;
        std::uint64_t version = 0; // of the session
        why::Claim claim;
        std::string language;

        friend bool operator==(const Question&, const Question&) = default;
    };

    // Starts the trials if the question is new. With nullopt, stops them.
    void set_question(const Session& session, std::optional<Question> question);
    // Simulates as much as fits into one frame.
    void advance(const Session& session, const render::Catalog& catalog);

    const std::vector<TrialResult>& results() const { return results_; }
    // The answer, once the run has been played on far enough.
    const std::optional<why::Answer>& answer() const { return answer_; }
    // Returns whether there is anything left to play.
    bool active() const { return frames_until_start_ || inquiry_ || what_if_; }

  private:
    std::optional<Question> question_;
    std::optional<int> frames_until_start_; // of the inquiry; nullopt: none is waiting
    std::optional<why::Inquiry> inquiry_;
    std::optional<why::Answer> answer_;
    std::optional<why::WhatIf> what_if_;
    std::vector<TrialResult> results_;
};

struct WhyKey {
    history::Identity inputs_identity;
    std::optional<sim::Time> now;  // set if the run is paused
    WorldVersion world;            // set if a question was asked
    std::uint64_t event = 0;       // the event that is explained if there is no question; 0: none
    std::uint64_t effects_end = 0; // the end of the range of event numbers searched for effects; 0 while playing
    std::uint64_t version = 0;     // of the session
    std::optional<render::Target> selected;
    std::optional<why::Claim> question;
    bool has_full_answer = false; // whether the run has been played on for the whole duration of a trial
    std::size_t inputs = 0;       // their number up to now, because an input without effect is no event
    std::string language;

    friend bool operator==(const WhyKey&, const WhyKey&) = default;
};

struct MissingVotesKey {
    history::Identity inputs_identity;
    WorldVersion world;
    std::uint64_t version = 0; // of the session
    raft::NodeId candidate = 0;
    std::string language;

    friend bool operator==(const MissingVotesKey&, const MissingVotesKey&) = default;
};

struct NewestEventKey {
    history::Identity inputs_identity;
    WorldVersion world;
    std::size_t listed_rows = 0; // up to now
    bool minor_events = false;
    bool playing = false;
    std::optional<raft::NodeId> node;
    std::uint64_t explained_event = 0;
    std::string language;

    friend bool operator==(const NewestEventKey&, const NewestEventKey&) = default;
};

struct WhyCache {
    Cached<NewestEventKey, std::optional<Sentence>> newest_event;
    Cached<MissingVotesKey, std::vector<ReasonText>> missing_votes;
    Cached<WhyKey, ExplainedEvent> explained_event;
    Cached<WhyKey, WhyData> data;
    WhatIfTrials trials;
};

// `list` is the event list at the current time; its newest event is explained. If no node is selected, the event
// with the number `captioned_event` is explained instead, unless that is 0. ExplainEvent overrides both.
const WhyData& why_data(WhyCache& cache, const Session& session, const EventListData& list, const ViewState& view_state,
                        std::string_view language, const render::Catalog& catalog, std::uint64_t captioned_event = 0);

// For the Node tab: what has become of a candidate's requests to the members whose votes it lacks.
const std::vector<ReasonText>& missing_votes(WhyCache& cache, const Session& session, raft::NodeId candidate,
                                             std::string_view language, const render::Catalog& catalog);

} // namespace app
