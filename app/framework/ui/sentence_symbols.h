#pragma once

// Nodes, entries and terms as symbols in the sentences of the window (render/scene/sentence.h).

#include "app/framework/ui/style.h"
#include "raft/sim/world.h"
#include "render/scene/text_layout.h"

#include <imgui.h>

#include <optional>

namespace app {

// While this object exists, the functions of rich_text.h draw symbols. Scopes can be nested.
class SymbolScope {
  public:
    // The sentences are about the moment that `world` shows, so their nodes have roles and their entries have terms.
    SymbolScope(const Style& style, const sim::World& world);
    // The sentences may be about any moment. With 0 `nodes` they stay plain.
    SymbolScope(const Style& style, int nodes);
    SymbolScope(const SymbolScope&) = delete;
    SymbolScope& operator=(const SymbolScope&) = delete;
    ~SymbolScope();

    // Returns the nodes of the innermost scope, or none outside of any.
    static render::SentenceNodes nodes();
    // Draws only the symbols of a sentence. `corner` is its top left corner on the screen.
    static void draw(const render::Paragraph& sentence, ImVec2 corner);

  private:
    const Style& style_;
    int nodes_;
    const sim::World* world_ = nullptr;
    const SymbolScope* outer_;
};

// In a sentence, "A" can be an article or a node (mentions.h). While this object exists, all sentences are taken to
// come from this catalog, which tells the two apart. With nullptr, or outside of any scope, the meaning is guessed from
// the grammar, as is necessary for an author's prose.
class CatalogScope {
  public:
    explicit CatalogScope(const render::Catalog* catalog);
    CatalogScope(const CatalogScope&) = delete;
    CatalogScope& operator=(const CatalogScope&) = delete;
    ~CatalogScope();

    // Returns the catalog of the innermost CatalogScope, or nullptr outside all of them.
    static const render::Catalog* catalog();

  private:
    const render::Catalog* outer_;
};

struct SymbolState {
    const SymbolScope* scope = nullptr;
    const render::Catalog* catalog = nullptr;
    std::optional<render::Mention> hovered;      // in this frame
    std::optional<render::Mention> last_hovered; // the stage is drawn before the sentences, so it shows this one
};

// Returns the symbol that was under the pointer in the last frame.
std::optional<render::Mention> hovered_mention();

} // namespace app
