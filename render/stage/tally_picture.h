// Draws progress towards a majority: the tally of the replicas of a leader's entry, and the votes of a candidate.
#pragma once

#include <string>

#include "render/stage/canvas.h"

namespace render {

// In em: from the baseline of index and term down to the middle of the dots.
inline constexpr float kTallyBelow = 1.2F;

// Returns true for flat labels, where the dots replace the index and term.
bool tally_replaces_index(const StageLayout& layout);

// Returns whether the node is a leader that has not committed the entry, or has only just committed it.
bool has_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index);

// Returns how many nodes store the leader's newest entry, as "2 of 5"; empty if the entry has no tally.
std::string newest_replica_count_text(const StageCanvas& canvas, raft::NodeId node);

// Draws the votes of a candidate in joint consensus where a tally would be, if they fit, because the pips in its circle
// are small.
void draw_joint_votes(const StageCanvas& canvas, raft::NodeId node);

// Draws, below a leader's entry, how many nodes the leader knows to store it: a dot for each node, and a mark where a
// majority is reached. A majority alone does not commit an entry of an earlier term (§5.4.2): its dots are filled
// beyond the mark, but the entry stays dashed.
//
// The entry must have a tally. `box` is the entry's box. `is_first` means that no earlier visible entry has a tally.
void draw_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index, Rect box, bool is_first);

// Draws the votes of a candidate: a pip for each node, filled (granted), empty (no reply yet) or crossed (refused), and
// a mark where a majority is reached. A bar connects the granted votes; it crosses the mark when the candidate wins.
void draw_vote_pips(const StageCanvas& canvas, raft::NodeId node);

// The same for a node that collects pre-votes. Its pips are grey, because nothing is decided yet.
void draw_pre_vote_pips(const StageCanvas& canvas, raft::NodeId node);

// For a short time after an election, draws the votes that elected the leader instead of its star, with a ring around
// the deciding vote. Returns false if there is nothing to show.
bool draw_deciding_votes(const StageCanvas& canvas, raft::NodeId leader);

} // namespace render
