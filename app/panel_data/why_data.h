// What the tab "Why" tells: how the shown moment came about, or why something is not so.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/panel_data/event_list_data.h"
#include "app/session/session.h"
#include "app/session/view_state.h"
#include "app/text/event_text.h"
#include "app/text/thing_text.h"
#include "app/text/why_not_text.h"
#include "raft/why/what_if.h"
#include "render/timeline/causes.h"

namespace app {

// What happened, with what led to it and what came of it.
struct ExplainedEvent {
    Sentence said;
    std::string rule;              // "Rule: …"; empty: none decided
    std::vector<FactLine> changes; // of the node
    std::vector<Sentence> causes;  // the newest first
    std::vector<Sentence> effects;
    std::vector<render::CausePoint> path; // on the timeline, the newest first
};

struct SuggestedQuestion {
    why::Claim claim;
    std::string words;
};

struct TriedFuture {
    why::Finding finding;
    FindingText words;
};

struct WhyData {
    // To the question that was asked; nothing: none was, or it makes no sense at this moment.
    std::optional<Answer> answer;
    // Else how the shown moment came about.
    std::optional<ExplainedEvent> event;
    // What else can be asked, of what is selected or of the cluster.
    std::vector<SuggestedQuestion> open;
};

// Tries other futures until it is known which of them make a claim true.
class FutureTrials {
  public:
    // What is tried depends on this.
    struct Question {
        sim::Identity line;
        sim::Time now = 0;
        std::uint64_t version = 0; // of the session
        why::Claim claim;
        std::string language;

        friend bool operator==(const Question&, const Question&) = default;
    };

    // Nothing: no future is tried.
    void ask(const Session& session, std::optional<Question> question);
    // Plays as much as one frame has time for.
    void play_on(const Session& session, const render::Words& words);

    const std::vector<TriedFuture>& tried() const { return tried_; }
    // What comes if the user does nothing more, once that is known.
    const std::optional<why::Outlook>& outlook() const { return outlook_; }
    // Are there futures still to be tried?
    bool active() const { return what_if_.has_value(); }

  private:
    std::optional<Question> question_;
    std::optional<why::WhatIf> what_if_;
    std::optional<why::Outlook> outlook_;
    std::vector<TriedFuture> tried_;
    std::size_t looked_at_ = 0; // so many findings
};

struct WhyQuestion {
    sim::Identity line;
    std::optional<sim::Time> now; // of a question that was asked
    std::uint64_t event = 0;      // else: the one that is explained, 0: none
    std::uint64_t known = 0;      // events that may be among its effects; 0 while time runs
    std::uint64_t version = 0;    // of the session
    std::optional<render::Target> selected;
    std::optional<why::Claim> asked;
    bool outlook = false; // whether it is known what comes by itself
    std::string language;

    friend bool operator==(const WhyQuestion&, const WhyQuestion&) = default;
};

struct WhyCache {
    Cached<WhyQuestion, WhyData> data;
    FutureTrials trials;
};

// `list`: the event list at this moment, whose newest event is explained.
const WhyData& why_data(WhyCache& cache, const Session& session, const EventListData& list, const ViewState& view_state,
                        std::string_view language, const render::Words& words);

} // namespace app
