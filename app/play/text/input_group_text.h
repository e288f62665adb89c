// Names and sentences for input groups.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "app/play/text/event_text.h"
#include "raft/sim/input.h"
#include "raft/sim/input_group.h"
#include "render/scene/catalog.h"

namespace app {

// Returns the short name of the input group that begins at index `first`, in a cluster of `nodes` nodes, for the
// timeline and for branch names: "cut A B | C D E", "C crashes". It is derived from the inputs alone.
std::string input_group_name(const sim::InputSequence& sequence, std::size_t first, int nodes,
                             const render::Catalog& catalog);

// Capitalises the first letter, for a name that begins a line of text.
// The name of a node keeps its spelling.
std::string capitalized(std::string text, const sim::NodeNames& names = {});

struct AppliedInput {
    sim::Input input;
    sim::Groups groups;      // which nodes are connected after it
    Sentence sentence;       // The sentence for this input on its own.
    bool listed = true;      // Whether the event list shows this input on its own.
    bool same_group = false; // Whether it belongs to the same input group as the previous input.
};

// Returns one sentence per input group, in order: "A rejoins" instead of four sentences about restored links.
// `inputs` holds the inputs of one moment.
std::vector<Sentence> input_group_sentences(std::span<const AppliedInput> inputs, int nodes,
                                            const render::Catalog& catalog);

} // namespace app
