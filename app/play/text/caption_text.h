// The caption under the ring: one sentence that says what has just happened, and a smaller line that says why.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "raft/history/event_rows.h"
#include "raft/history/history.h"
#include "render/picture.h"

namespace app {

// Its texts may contain **bold** words.
struct Caption {
    enum class Tone : std::uint8_t {
        Plain,
        Past,    // something newer is about to happen, or it happened a while ago
        Prompt,  // it asks or advises the user
        Trouble, // a flaw has acted
    };

    std::string text;
    std::string note = {}; // smaller; may be empty
    Tone tone = Tone::Plain;
    std::string warning = {};    // above the text, in place of the note
    raft::NodeSet subjects = {}; // the stage marks them

    friend bool operator==(const Caption&, const Caption&) = default;
};

// Gives the caption's subjects a halo.
void mark_subjects(render::View& view, const Caption& caption);

// Puts the caption below a picture, and marks its subjects. `texts` then refers to the caption.
void add_to_picture(const Caption& caption, render::PictureTexts& texts, render::View& view);

// Describes the last row of the event list up to this time, or the state of the cluster if there is none yet.
Caption caption_of_last_row(const history::History& history, sim::Time now, const history::ExpandedRows& expanded,
                            const render::Catalog& catalog);

// Describes what happened at exactly this time, even if it is too minor for a row.
Caption caption_of_moment(const history::History& history, sim::Time at, const render::Catalog& catalog);

// Returns the term of a split vote (§5.2): several candidates reach a majority of the nodes, but the votes are so
// divided that none of them can win. Returns nullopt if there is none, and always for a flawed cluster or a trace.
std::optional<raft::Term> split_term(const sim::World& world);

// `term` must be the result of split_term().
Caption caption_of_split_vote(const sim::World& world, raft::Term term, const render::Catalog& catalog);

} // namespace app
