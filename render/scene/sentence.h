// Sentences that show nodes, entries and terms as small symbols, like those on the stage.
#pragma once

#include <optional>
#include <vector>

#include "raft/sim/world.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"

namespace render {

inline SentenceNodes nodes_of(const sim::World& world) {
    return {world.node_count(), world.config.names};
}

// Splits the text so that each mention of a node, entry or term is its own TextRun. For `catalog`, see find_mentions().
std::vector<TextRun> with_symbols(const std::vector<TextRun>& runs, const SentenceNodes& nodes,
                                  const Catalog* catalog = nullptr);

// Returns the space in pixels that a symbol takes in a sentence of this font size.
float symbol_advance(const TextRun& symbol, float size);

// Splits `runs` with with_symbols(), and lays them out. The layout does not depend on any world, so a sentence keeps
// its lines while the run plays. Without `nodes` the text stays plain.
Paragraph layout_sentence(const std::vector<TextRun>& runs, const SentenceNodes& nodes, float size, float width,
                          const Catalog* catalog = nullptr);

// Draws the symbols into the gaps that write() leaves. Nodes get their roles and entries their terms from `world`,
// which is null if the sentence may be about another moment.
void draw_symbols(Scene& scene, const Paragraph& sentence, Point corner, const Theme& theme, const sim::World* world);

// Returns the mention whose symbol contains `at`, which is relative to the sentence's corner.
std::optional<Mention> mention_under(const Paragraph& sentence, Point at);

} // namespace render
