// The text of single events: past events with their causes and effects, and possible next events.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/play/text/rule_reason_text.h"
#include "raft/core/events.h"
#include "raft/history/highlights.h"
#include "raft/history/record.h"
#include "raft/sim/choices.h"
#include "raft/why/causes/causes.h"
#include "render/scene/catalog.h"

namespace app {

// The text of an event: what happened, why, and by which rule of the paper.
struct Sentence {
    sim::Time at = 0;
    std::uint64_t number = 0; // The number of the event in its history.
    raft::NodeId node = raft::kNobody;
    history::Tone tone = history::Tone::Quiet;
    std::string title;
    std::string detail;                         // may be empty
    std::string citation;                       // "AppendEntries 2 · §5.3"; may be empty
    std::optional<raft::Rule> rule = {};        // the rule that decided, if there is one
    std::optional<raft::Mistake> mistake = {};  // the mistake that the node made, if any
    std::vector<std::string> parts = {};        // one text per input, if the sentence describes several inputs
    std::vector<std::string> other_titles = {}; // in the event list: what else its node does at the same position
};

// Which conditions the reason of a granted request names.
enum class Conditions : std::uint8_t { All, Deciding };

// Describes a record of the page; `nodes` is the size of the cluster.
Sentence sentence_of(const history::Page& page, const history::Record& record, int nodes,
                     const render::Catalog& catalog, Conditions conditions = Conditions::All);

// The key of an event's title. Tests check that every language has it.
std::string event_key(raft::NodeEventKind kind);

// Returns the causes of the event, newest first, back to the timers and inputs that began the chain, but not before
// `earliest`. The event itself is not included. `on_cause` is also called for each cause, so that the expensive search
// runs only once.
std::vector<Sentence> cause_sentences(const history::Run& run, const why::EventAt& event, sim::Time earliest,
                                      const render::Catalog& catalog, const why::Visit& on_cause);

// Returns the first `max_count` effects of the event up to `until`, without minor ones.
std::vector<Sentence> effect_sentences(const history::History& history, const why::EventAt& event, sim::Time until,
                                       std::size_t max_count, const render::Catalog& catalog);

// The text of an event that may happen next, in manual mode.
std::string next_event_text(const sim::Choice& choice, const sim::World& world, const render::Catalog& catalog);

} // namespace app
