// Draws progress towards a majority: the replicas of a leader's entry, and the votes of an election. Both are a dot for
// each member, with a mark where a majority is reached. Joint consensus has two rows, the old members first.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "render/stage/canvas.h"

namespace render {

// Returns the index whose replicas the leader's tally counts, or 0. It is an entry that the leader has not committed,
// or has only just committed: the first highlighted one, or else the newest.
raft::Index tallied_index(const StageCanvas& canvas, raft::NodeId node);

// Returns how many nodes the leader knows to store that entry, as "2 of 5 confirmed" and in ever shorter forms; none if
// there is no such entry. In joint consensus there are two counts, and the shorter forms have only the one that is
// further from a majority.
std::vector<std::string> replica_count_texts(const StageCanvas& canvas, raft::NodeId node);

// Returns whether the last line of the node's label is needed for draw_tally().
bool has_tally(const StageCanvas& canvas, raft::NodeId node);

// Draws below the entry at `x` how many nodes the leader knows to store it, or else the votes of a candidate in joint
// consensus. A majority alone does not commit an entry of an earlier term (§5.4.2): its dots are filled beyond the
// mark, but the entry stays dashed. Returns whether the tally has taken the line of the indexes.
bool draw_tally(const StageCanvas& canvas, raft::NodeId node, std::optional<float> x);

// Draws a plate at the bottom of the node, not above `min_top`, while an election matters to it. A candidate's plate
// has its votes: filled (granted), empty (no reply yet) or crossed (refused). Another node's plate says for whom it has
// voted, and a vote that it has lost is struck through. Returns the plate, which is empty if there is none.
Rect draw_ballot(const StageCanvas& canvas, raft::NodeId node, float min_top);

} // namespace render
