// The colours of a theme. Roles, faults and clients also differ in shape, so nothing depends on colour alone. Signs
// have a contrast of at least 3 : 1 to everything next to them, text of 4.5 : 1. Selected things have an outline in the
// text colour.
#pragma once

#include <array>

#include "render/scene.h"

namespace render {

// The colours of a term.
struct TermColors {
    Color fill; // of its entries
    Color on;   // of text on filled entries
    Color ink;  // of other text about the term
};

struct Theme {
    bool dark = false;

    Color background; // the stage
    Color surface;    // bars, panels, cards
    Color sunken;     // inactive buttons, the part of the timeline after the current time
    Color border;
    Color text;
    Color muted_text;
    Color link;       // a working link
    Color ring_track; // behind a timeout ring

    Color follower;
    Color candidate;
    Color leader;
    Color stopped;
    Color follower_fill;
    Color candidate_fill;
    Color leader_fill;
    Color stopped_fill;
    Color client;
    Color trouble; // cuts, losses, partitions
    Color accent;  // focus, and highlighted things

    // For text about the thing with that colour: contrast of at least 4.5 : 1 on `background` and `surface`.
    Color follower_text;
    Color candidate_text;
    Color leader_text;
    Color client_text;
    Color trouble_text;

    // Of terms 1, 2, …; after the last, the first follows. Dark ones with light text alternate with light ones with
    // dark text, and each pair differs for colour-blind people, too.
    std::array<TermColors, 6> terms;
    TermColors no_term; // grey, for a term that is not known
};

const Theme& light_theme();
const Theme& dark_theme();

// `term` 0: it is not known.
const TermColors& term_colors(const Theme& theme, raft::Term term);

// The fill of an entry that is committed although its node does not know it yet. Use the colour `text` on it.
Color pale(const Theme& theme, const TermColors& term);

// A stronger fill for an entry that its node has just learned to be committed, until the animation has replaced it by
// the ordinary fill.
Color fresh(const TermColors& term);

} // namespace render
