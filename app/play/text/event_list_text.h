// The text of the event list: its rows, grouped rows and headings.
#pragma once

#include <string>
#include <vector>

#include "app/play/text/event_text.h"
#include "raft/history/event_rows.h"
#include "raft/history/highlights.h"
#include "raft/history/history.h"
#include "render/scene/catalog.h"

namespace app {

// The text of everything that happens at one time of a run.
struct MomentText {
    std::vector<Sentence> sentences; // in order; mostly one for each input, and for each node and client between inputs
    bool has_input = false;          // the user did something
};

// With `include_minor`, heartbeats and other minor events are included.
MomentText text_of_moment(const history::History& history, sim::Time at, bool include_minor,
                          const render::Catalog& catalog);

// Joins the Sentence::other_titles of all sentences.
std::vector<std::string> other_titles_of(const std::vector<Sentence>& sentences);

// Changes the sentence of a client's answer to say that the answer is wrong.
void mark_as_wrong(Sentence& answer, const render::Catalog& catalog);

// Says that several nodes take the same step as the example, or that its node takes the step for each of them; see
// history::is_grouped_by_peer.
std::string title_of_similar_steps(raft::NodeSet nodes, const history::RecordedEvent& example,
                                   const render::Catalog& catalog);

// Describes several similar highlights in one row. `first` is the text of the first one.
Sentence sentence_of_grouped_row(const history::History& history, const history::EventRow& row, const MomentText& first,
                                 const render::Catalog& catalog);

// Describes a row of heartbeat rounds.
Sentence sentence_of_rounds(const history::EventRow& row, const render::Catalog& catalog);

// The heading of a period with one leader, without a leader, or with an election.
// `period` is the index of a period that began before `now`. Later events do not influence the text.
std::string leadership_text(const history::Highlights& highlights, std::size_t period, sim::Time now, int nodes,
                            const render::Catalog& catalog);

} // namespace app
