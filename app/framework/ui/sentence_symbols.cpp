#include "app/framework/ui/sentence_symbols.h"

#include "app/framework/ui/rich_text.h"
#include "render/scene/sentence.h"

#include <utility>

namespace app {
namespace {

SymbolState& symbol_state() {
    return current_text_state()->symbols;
}

const SymbolScope* current_scope() {
    return current_text_state() == nullptr ? nullptr : symbol_state().scope;
}

} // namespace

SymbolScope::SymbolScope(const Style& style, int nodes) : style_(style), nodes_(nodes), outer_(current_scope()) {
    if (current_text_state() != nullptr) symbol_state().scope = this;
}

SymbolScope::SymbolScope(const Style& style, const sim::World& world) : SymbolScope(style, world.node_count()) {
    world_ = &world;
}

SymbolScope::~SymbolScope() {
    if (current_text_state() != nullptr) symbol_state().scope = outer_;
}

render::SentenceNodes SymbolScope::nodes() {
    const SymbolScope* scope = current_scope();
    if (scope == nullptr) return {};
    return {scope->nodes_, scope->style_.catalog.names()};
}

void SymbolScope::draw(const render::Paragraph& sentence, ImVec2 corner) {
    const SymbolScope* scope = current_scope();
    if (scope == nullptr) return;
    render::Scene scene;
    render::draw_symbols(scene, sentence, {corner.x, corner.y}, scope->style_.theme, scope->world_);
    render::paint(scene, *ImGui::GetWindowDrawList(), scope->style_.fonts);
    if (!ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem)) return;
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    if (auto mention = render::mention_under(sentence, {mouse.x - corner.x, mouse.y - corner.y}))
        symbol_state().hovered = std::move(mention);
}

CatalogScope::CatalogScope(const render::Catalog* catalog) : outer_(CatalogScope::catalog()) {
    if (current_text_state() != nullptr) symbol_state().catalog = catalog;
}

CatalogScope::~CatalogScope() {
    if (current_text_state() != nullptr) symbol_state().catalog = outer_;
}

const render::Catalog* CatalogScope::catalog() {
    return current_text_state() == nullptr ? nullptr : symbol_state().catalog;
}

std::optional<render::Mention> hovered_mention() {
    return current_text_state() == nullptr ? std::nullopt : symbol_state().last_hovered;
}

} // namespace app
