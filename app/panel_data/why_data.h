// The data for the Why tab: how the current state came about, or why something is not the case.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/panel_data/event_list_data.h"
#include "app/session/session.h"
#include "app/session/view_state.h"
#include "app/text/event_text.h"
#include "app/text/target_facts.h"
#include "app/text/why_not_text.h"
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
    FindingText text;
};

struct WhyData {
    // The answer to the user's question; nullopt if there is no question or it makes no sense at this time.
    std::optional<Answer> answer;
    // Otherwise, the explanation of the latest event.
    std::optional<ExplainedEvent> event;
    // Further questions about the selection or the cluster.
    std::vector<SuggestedQuestion> suggestions;
};

// Simulates what-if branches to find out which of them make a claim true.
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
    // What happens if the user does nothing more, once that is known.
    const std::optional<why::Outlook>& outlook() const { return outlook_; }
    // Returns whether there are branches left to try.
    bool active() const { return what_if_.has_value(); }

  private:
    std::optional<Question> question_;
    std::optional<why::WhatIf> what_if_;
    std::optional<why::Outlook> outlook_;
    std::vector<TrialResult> results_;
    std::size_t processed_ = 0; // the number of findings processed so far
};

struct WhyKey {
    history::Identity inputs_identity;
    std::optional<sim::Time> now;  // set if a question was asked or the run is paused
    std::uint64_t event = 0;       // the event that is explained if there is no question; 0: none
    std::uint64_t effects_end = 0; // the end of the range of event numbers searched for effects; 0 while playing
    std::uint64_t version = 0;     // of the session
    std::optional<render::Target> selected;
    std::optional<why::Claim> question;
    bool has_outlook = false; // whether the outcome without further inputs is known
    std::string language;

    friend bool operator==(const WhyKey&, const WhyKey&) = default;
};

struct WhyCache {
    Cached<WhyKey, WhyData> data;
    WhatIfTrials trials;
};

// `list` is the event list at the current time; its newest event is explained.
const WhyData& why_data(WhyCache& cache, const Session& session, const EventListData& list, const ViewState& view_state,
                        std::string_view language, const render::Catalog& catalog);

} // namespace app
