// Draws below a leader's entry how many nodes store it, as far as the leader knows: a dot for each node, and a mark
// where a majority is reached. A majority alone does not commit an entry of an earlier term (§5.4.2): its dots are full
// beyond the mark, but the entry stays dashed.
#pragma once

#include <string>

#include "render/stage/canvas.h"

namespace render {

// In em: from the baseline of index and term down to the middle of the dots.
inline constexpr float kTallyBelow = 1.2F;

// True in low labels, where the dots take the place of index and term.
bool tally_for_position(const StagePlaces& places);

// True if the node leads and has not known for a while that the entry is committed.
bool has_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index);

// "2 of 5": how many nodes store the leader's newest entry; empty if it has no tally.
std::string copies_of_newest(const StageCanvas& canvas, raft::NodeId node);

// The votes of a candidate in joint consensus, in the place of a tally, if there is room: those in its circle are
// small.
void draw_joint_votes(const StageCanvas& canvas, raft::NodeId node);

// For an entry that has a tally. `box`: of the entry. `first`: no entry that is shown before it has one.
void draw_tally(const StageCanvas& canvas, raft::NodeId node, raft::Index index, Rect box, bool first);

} // namespace render
